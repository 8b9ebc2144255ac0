/**
 * A node that restarts from a checkpoint after any entry gives every later entry the same result as
 * a node that never stops.
 */
import { expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { encodeAppends, encodeParts, encodeSettings } from "../../../src/state-machine/command.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";
import { encodeCursorChanges, encodeLogChanges } from "./commands.ts";

const records = encodeRecords(["a", "b", "c"].map((text) => ({ value: Buffer.from(text) })));
const append = { log: 0, records, count: 3 };
const place = { retentionBytes: 0, retentionMs: 0 };
const claimed = { cursor: 2, epoch: 1 };

/** Entries and their results. The timestamp of an entry is its number. */
const entries: readonly (readonly [(timestampMs: number) => Buffer, object])[] = [
  [(at) => encodeSettings({ clusterId: "c1", segmentBytes: 4096 }, at), { format: 1 }],
  [(at) => encodeAppends([append], at), { format: 1, timestampMs: 2 }],
  [
    (at) => encodeCursorChanges([{ type: "create", log: 0, name: "till", offset: 3 }], at),
    { format: 2, cursors: [{ cursor: 1, offset: 3, movedMs: 3 }] },
  ],
  [(at) => encodeLogChanges({ create: [{ name: "orders", ...place }] }, at), { logs: ["orders"] }],
  [(at) => encodeLogChanges({ change: [{ log: 0, retentionMs: 70 }] }, at), {}],
  [
    (at) => encodeLogChanges({ change: [{ log: 0, retentionBytes: 80 }] }, at),
    { defaultRetention: { retentionMs: 70, retentionBytes: 80 } },
  ],
  [
    (at) => encodeParts([{ log: 1, appends: [append] }], at),
    { timestampMs: 7, applied: { parts: [{ log: 1, offset: 0, timestampMs: 7 }] } },
  ],
  [
    (at) => encodeCursorChanges([{ type: "create", log: 1, name: "till", offset: 0 }], at),
    { cursors: [{ cursor: 1 }, { cursor: 2, offset: 0 }] },
  ],
  [(at) => encodeCursorChanges([{ type: "claim", cursor: 2, holder: "x", epoch: 0 }], at), {}],
  [
    (at) => encodeCursorChanges([{ type: "set", ...claimed, offset: 2 }], at),
    { cursors: [{ movedMs: 3 }, { offset: 2, epoch: 1, holder: "x", movedMs: 10 }] },
  ],
  [
    (at) =>
      encodeLogChanges(
        {
          trim: [
            [0, 1],
            [1, 2],
            [9, 3],
          ],
        },
        at,
      ),
    { applied: { changed: [0, 1] }, starts: [1, 2] },
  ],
  [
    (at) => encodeLogChanges({ delete: [1] }, at),
    { applied: { changed: [1] }, logs: [], cursors: [{ cursor: 1 }] },
  ],
  // The numbers of deleted logs and cursors are never used again.
  [
    (at) => encodeCursorChanges([{ type: "create", log: 0, name: "new", offset: 0 }], at),
    { cursors: [{ cursor: 1 }, { cursor: 3 }] },
  ],
  [
    (at) => encodeLogChanges({ create: [{ name: "orders", ...place }] }, at),
    { logs: ["orders"], numbers: [2] },
  ],
];

async function open(disk: SimulatedDisk, checkpoint: Checkpoint) {
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const logs = await CommitLogs.open(disk, manualClock(), checkpoint, options, (error) => {
    throw error;
  });
  onTestFinished(async () => logs.close());
  return { logs, machine: new StateMachine(logs, checkpoint, systemClock) };
}

test.each([...entries.keys()])(
  "a node that restarts after entry %i gives later entries the same results",
  async (restartAt) => {
    let disk = quickDisk();
    let { logs, machine } = await open(disk, emptyCheckpoint);
    for (const [before, [encode, expected]] of entries.entries()) {
      if (before === restartAt) {
        const checkpoint = structuredClone(machine.capture());
        await logs.sync();
        disk = disk.crash("lose-unsynced");
        ({ logs, machine } = await open(disk, checkpoint));
      }
      const index = before + 1;
      const applied = machine.apply({ index, term: 1, kind: "command", frame: encode(index) });
      const { format, timestampMs, logTable: table } = machine;
      const rows = [...table.rows()];
      const state = {
        ...{ applied, format, timestampMs, defaultRetention: table.defaultRetention },
        logs: rows.map(({ name }) => name),
        numbers: rows.map(({ log }) => log),
        starts: logs.all().map((log) => logs.stateOf(log).startOffset),
        cursors: machine.cursors.rows(),
      };
      expect(state, `entry ${String(index)}`).toMatchObject(expected);
    }
  },
);
