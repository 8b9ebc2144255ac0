import { expect, test } from "vitest";

import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { manualClock, quickDisk } from "../simulated.ts";
import { add, smallLog } from "./commit-log-fixture.ts";

test.each([0, 1])("log %i relies on peers that joined after it was opened", async (log) => {
  const [disk, options] = [quickDisk(), { ...smallLog, isRepairable: false }];
  const events: string[] = [];
  const logs = await CommitLogs.open(disk, manualClock(), emptyCheckpoint, options, () =>
    events.push("failed"),
  );
  logs.onDamage(() => events.push("repair"));
  logs.create(1);
  add(logs.at(log), 2);
  logs.seal(log);
  await logs.sync();
  options.isRepairable = true;
  disk.corrupt(segmentPath({ log, baseOffset: 0 }), 100, 0);
  const result = { generation: 1, bytes: 256, checksum: 0 };
  logs.rewrite(log, { inputs: [[0, 0]], runs: [0, 1], result });
  await logs.sync();
  expect(events).toEqual(["repair"]);
  await logs.close();
});
