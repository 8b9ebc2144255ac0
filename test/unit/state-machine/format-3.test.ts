/** The rules of disk format 3 start with its entry, and survive a restart after any entry. */
import { describe, expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { encodeAppends, encodeSettings } from "../../../src/state-machine/command.ts";
import type { CursorAnswer, CursorChange } from "../../../src/state-machine/cursors/table.ts";
import type { ProducerSequence } from "../../../src/state-machine/producers.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint, formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";
import { encodeCursorChanges, encodeFormat, encodeLogChanges } from "./commands.ts";

const records = encodeRecords([{ value: Buffer.from("a") }]);
const limits = { named: 2, clients: 3, keys: 2 };

/** A machine that goes through a snapshot after each entry, if `restarts` is true. */
async function start(format: number | undefined, restarts: boolean) {
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const logs = await CommitLogs.open(quickDisk(), manualClock(), emptyCheckpoint, options, () => 0);
  onTestFinished(async () => logs.close());
  let machine = new StateMachine(logs, emptyCheckpoint, systemClock, limits);
  const apply = (frame: Buffer) => {
    const index = machine.appliedIndex + 1;
    const applied = machine.apply({ index, term: 1, kind: "command", frame });
    const checkpoint = decodeCheckpoint(encodeCheckpoint(machine.capture())) ?? emptyCheckpoint;
    if (restarts) machine = new StateMachine(logs, checkpoint, systemClock, limits);
    return applied;
  };
  apply(encodeSettings({ clusterId: "c1", segmentBytes: 4096, format }, 1));
  return {
    apply,
    machine: () => machine,
    change: (change: CursorChange) =>
      apply(encodeCursorChanges([change], 1)).answers?.[0] as CursorAnswer | undefined,
    /** @returns Why the append added nothing; undefined if it was added. */
    append: (id: string, sequence = 0, since?: ProducerSequence["since"]) =>
      apply(encodeAppends([{ log: 0, records, count: 1, producer: { id, sequence, since } }], 1))
        .parts?.[0]?.dropped[0]?.why,
  };
}

const mails = { type: "create", log: 0, name: "mails", offset: 0 } as const;

describe.each([false, true])("with restarts: %s", (restarts) => {
  test("an epoch starts again after a deletion only before the format is raised", async () => {
    const { apply, change, machine } = await start(undefined, restarts);
    const claimAndDelete = (): number | undefined => {
      const { cursor = 0, epoch = 0 } = change(mails)?.row ?? {};
      const claimed = change({ type: "claim", cursor, epoch, holder: "a" })?.row?.epoch;
      change({ type: "delete", cursor });
      return claimed;
    };
    expect([claimAndDelete(), claimAndDelete(), machine().format]).toEqual([1, 1, 2]);
    apply(encodeFormat(3, 1));
    expect([claimAndDelete(), claimAndDelete(), machine().format]).toEqual([1, 2, 3]);
    apply(encodeFormat(3, 1));
    expect(claimAndDelete()).toBe(3);
  });

  test("an unknown producer of Kafka starts at 0, until one may have been forgotten", async () => {
    const { append } = await start(3, restarts);
    expect([append("p/own"), append("q/1"), append("q/2")]).toEqual(Array(3).fill(undefined));
    expect(append("q/3", 5)).toEqual({ type: "out-of-sequence", nextSequence: 0 });
    expect([append("q/3"), append("q/4", 5), append("q/1", 1)]).toEqual(Array(3).fill(undefined));
    expect(append("q/4", 7)).toEqual({ type: "out-of-sequence", nextSequence: 6 });
    expect(append("p/own")).toMatchObject({ type: "duplicate" });
  });

  test("a topic keeps its partitions and settings", async () => {
    const { apply, machine } = await start(3, restarts);
    const topic = { name: "shop", retentionBytes: 0, retentionMs: 0, config: { a: "1" } };
    apply(encodeLogChanges({ create: [{ ...topic, partitions: 2 }] }, 1));
    apply(encodeLogChanges({ change: [{ log: 1, partitions: 3 }] }, 1));
    apply(encodeLogChanges({ change: [{ log: 1, partitions: 2 }], delete: [2] }, 1));
    expect(machine().logTable.settingsOf(1)).toEqual({ ...topic, log: 1, partitions: 3 });
    expect(apply(encodeLogChanges({ delete: [1] }, 1)).changed).toEqual([1, 2, 3]);
  });

  test("an epoch doesn't fall if the cursor's log is deleted", async () => {
    const { apply, change } = await start(3, restarts);
    const create = [{ name: "shop", retentionBytes: 0, retentionMs: 0 }];
    for (const log of [1, 2]) {
      apply(encodeLogChanges({ create }, 1));
      change({ ...mails, log });
      expect(change({ type: "claim", cursor: log, epoch: 0, holder: "a" })?.row?.epoch).toBe(log);
      apply(encodeLogChanges({ delete: [log] }, 1));
    }
  });

  test("a move is refused if the cursor was set back below where its reader saw it", async () => {
    const { change, append } = await start(3, restarts);
    for (const sequence of [1, 2, 3]) append("p/a", sequence);
    change({ ...mails, offset: 2 });
    const move = { type: "move", cursor: 1, epoch: 0, offset: 3 } as const;
    change({ type: "set", cursor: 1, epoch: 0, offset: 1 });
    expect(change({ ...move, from: 2 })).toMatchObject({ fault: "moved", row: { offset: 1 } });
    expect(change({ ...move, from: 0 })).toEqual({
      row: expect.objectContaining({ offset: 3 }) as object,
    });
  });

  test.each([
    [3, undefined],
    [undefined, "taken"],
  ])("in format %s, a move with the epoch of a release gives %s", async (format, fault) => {
    const { change } = await start(format, restarts);
    change(mails);
    change({ type: "claim", cursor: 1, epoch: 0, holder: "a" });
    change({ type: "release", cursor: 1, epoch: 1 });
    expect(change({ type: "move", cursor: 1, epoch: 2, offset: 0 })?.fault).toBe(fault);
    expect(change({ type: "move", cursor: 1, epoch: 1, offset: 0 })?.fault).toBe("taken");
  });

  test.each([
    [3, "duplicate"],
    [undefined, undefined],
  ])(
    "in format %s, a named producer's repeat after many clients gives %s",
    async (format, type) => {
      const { append } = await start(format, restarts);
      append("p/till");
      for (const id of ["a", "b", "c", "d"]) append(`p/~${id}`);
      expect(append("p/till")?.type).toBe(type);
    },
  );

  test("an append that may have been forgotten is refused, and a newer one isn't", async () => {
    const { append } = await start(3, restarts);
    expect(["a", "b", "c"].map((id) => append(`p/~${id}`, 0, 0))).toEqual(Array(3).fill(undefined));
    expect(append("p/~d", 0, 3)).toBeUndefined();
    expect(append("p/~a", 0, 0)).toEqual({ type: "forgotten", position: 4 });
    expect(append("p/~b", 0, 0)).toMatchObject({ type: "duplicate" });
    expect(append("p/~b", 1, 0)).toBeUndefined();
    expect(append("p/~a", 1, 4)).toBeUndefined();
    expect(append("p/~a", 0, 0)).toEqual({ type: "too-old", mayBeApplied: true });
  });

  test("what was forgotten before the format was raised still counts as forgotten", async () => {
    const { apply, append } = await start(undefined, restarts);
    for (const id of ["~a", "b", "~c"]) append(`p/${id}`);
    apply(encodeFormat(3, 1));
    expect(append("p/~a", 0, 0)).toEqual({ type: "forgotten", position: 3 });
    expect(append("p/~c", 0, 0)).toMatchObject({ type: "duplicate" });
  });

  test("a sequence that is too old may have been applied only if it can't be remembered", async () => {
    const { append } = await start(3, restarts);
    append("p/a", 10);
    expect(append("p/a", 9)).toEqual({ type: "too-old", mayBeApplied: false });
    for (const sequence of [12, 13, 14, 15, 17]) append("p/a", sequence);
    expect(append("p/a", 16)).toEqual({ type: "too-old", mayBeApplied: false });
    expect(append("p/a", 10)).toEqual({ type: "too-old", mayBeApplied: true });
  });
});

test("a snapshot of format 3 lacks a field that older releases require", async () => {
  const { machine } = await start(3, false);
  expect(JSON.parse(encodeCheckpoint(machine().capture()).toString())).not.toHaveProperty(
    "producers",
  );
});

test("an entry of an unknown format stops the node", async () => {
  const { apply } = await start(3, false);
  expect(() => apply(encodeFormat(formatVersionMax + 1, 1))).toThrow("the disk format is known");
});

test("format 4 lasts through a snapshot, which lacks a field that 0.3.0 requires", async () => {
  const { apply, machine } = await start(3, false);
  apply(encodeFormat(4, 1));
  const text = encodeCheckpoint(machine().capture());
  expect(JSON.parse(text.toString())).not.toHaveProperty("rowCount");
  expect([machine().format, decodeCheckpoint(text)?.format]).toEqual([4, 4]);
});
