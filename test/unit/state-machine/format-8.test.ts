/** The rules of disk format 8 start with its entry, and survive a restart after any entry. */
import { expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { encodeAppends, encodeSettings } from "../../../src/state-machine/command.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";
import { encodeFormat, firstPart } from "./commands.ts";

const records = encodeRecords([{ value: Buffer.from("a") }]);

test("after the upgrade and a restart, a late retry of a forgotten key is refused", async () => {
  const logs = await CommitLogs.open(
    quickDisk(),
    manualClock(),
    emptyCheckpoint,
    { ...commitLogDefaults, tailCacheBytes: 0 },
    () => 0,
  );
  onTestFinished(async () => logs.close());
  const limits = { named: 2, clients: 2, keys: 2 };
  let machine = new StateMachine(logs, emptyCheckpoint, systemClock, limits);
  const apply = (frame: Buffer) =>
    machine.apply({ index: machine.appliedIndex + 1, term: 1, kind: "command", frame });
  const append = (key: string, since: number) => {
    const producer = { id: `k/${key}`, sequence: 0, since };
    const { dropped } = firstPart(
      apply(encodeAppends([{ log: 0, records, count: 1, producer }], 1)),
    );
    return dropped[0]?.why.type ?? "added";
  };
  apply(encodeSettings({ clusterId: "c1", segmentBytes: 4096, format: 7 }, 1));
  expect(["a", "b", "c"].map(append)).toEqual(["added", "added", "added"]);
  expect(machine.capture().keyPages).toEqual([]);
  apply(encodeFormat(8, 1));
  const saved = decodeCheckpoint(encodeCheckpoint(machine.capture())) ?? emptyCheckpoint;
  expect(saved).toMatchObject({ producers: [], keyPages: [{ page: 0 }] });
  // With the released limit, the table is no longer full, as after a real upgrade.
  machine = new StateMachine(logs, saved, systemClock);
  expect(machine.capture()).toEqual(saved);
  expect(["a", "b", "d"].map(append)).toEqual(["forgotten", "duplicate", "added"]);
});
