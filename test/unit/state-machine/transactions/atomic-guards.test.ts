/** Atomic entries for a log that was just deleted, or from a clock that is behind. */
import { afterEach, expect, test } from "vitest";

import { formatFor } from "../../../../src/common/formats.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { encodeAtomic, encodeSettings } from "../../../../src/state-machine/command.ts";
import { StateMachine } from "../../../../src/state-machine/state-machine.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { closeAll, open } from "../../storage/commit-log/commit-logs-fixture.ts";
import { encodeFormat, encodeLogChanges, firstPart } from "../commands.ts";

afterEach(closeAll);

/** A machine with the logs 0 and 1. */
async function start() {
  const { logs, clock } = await open();
  const machine = new StateMachine(logs, emptyCheckpoint, clock);
  const apply = (frame: Buffer) =>
    machine.apply({ index: machine.appliedIndex + 1, term: 1, kind: "command", frame });
  apply(encodeSettings({ clusterId: "c1", segmentBytes: 2048 }, 1));
  apply(encodeFormat(formatFor.atomicAppends, 1));
  apply(encodeLogChanges({ create: [{ name: "a", retentionBytes: 0, retentionMs: 0 }] }, 1));
  return { logs, apply };
}

function atomic(logs: readonly number[], timestampMs: number): Buffer {
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  return encodeAtomic({ parts: logs.map((log) => ({ log, records, count: 1 })) }, timestampMs);
}

test.each([0, 1])("an entry changes nothing if the log of part %i is gone", async (part) => {
  const { logs, apply } = await start();
  apply(encodeLogChanges({ delete: [1] }, 1));
  expect(apply(atomic(part === 0 ? [1, 0] : [0, 1], 1)).parts?.[0]?.dropped).toMatchObject([
    { why: { drop: { type: "gone", part } } },
  ]);
  expect(logs.default.endOffset).toBe(0);
});

test("timestamps never fall", async () => {
  const { apply } = await start();
  const times = [2000, 1000, 3000].map((ms) => firstPart(apply(atomic([0, 1], ms))).timestampMs);
  expect(times).toEqual([2000, 2000, 3000]);
});
