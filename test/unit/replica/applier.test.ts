/**
 * When committed entries are applied, and what is reported about it. Only the applier is real. The
 * tests decide when a read from disk ends, and with what, and whether the commit log is behind.
 */
import { expect, test } from "vitest";

import type { Entry } from "../../../src/raft/index.ts";
import { Applier } from "../../../src/replica/applier.ts";
import type { StateMachine } from "../../../src/state-machine/state-machine.ts";
import { manualClock, settled } from "../storage/simulated.ts";
import type { ManualClock } from "../storage/simulated.ts";

/** A state machine that only counts. */
function machineAt(index: number): StateMachine {
  const machine = {
    appliedIndex: index,
    apply: (input: { readonly index: number }) => {
      machine.appliedIndex = input.index;
      return { offset: 0, timestampMs: 0, dropped: [] };
    },
  };
  return machine as unknown as StateMachine;
}

function noop(index: number): Entry {
  return { index, term: 1, kind: "noop", data: Buffer.alloc(0) };
}

/** A read from disk that waits until the test ends it. */
interface Read {
  readonly from: number;
  readonly end: (entries: Entry[]) => void;
  readonly fail: (error: Error) => void;
}

interface Bench {
  readonly applier: Applier;
  readonly reads: Read[];
  readonly failures: Error[];
  readonly clock: ManualClock;
  readonly commitLog: { isBehind: boolean; startOffset: number; hasTrimmed: boolean };
  /** The index up to which everything was applied, each time that it was announced. */
  readonly announced: number[];
  /** The entries that have moved the start of a log, or deleted a log. */
  readonly trims: number[];
}

/** @param held Indexes of the entries that are in memory. All others are on disk only. */
function applierAt(index: number, held: readonly number[] = []): Bench {
  const reads: Read[] = [];
  const failures: Error[] = [];
  const announced: number[] = [];
  const trims: number[] = [];
  const clock = manualClock();
  const commitLog = { isBehind: false, startOffset: 0, hasTrimmed: false };
  const applier: Applier = new Applier(machineAt(index), {
    raft: { entry: (at) => (held.includes(at) ? noop(at) : undefined), termAt: () => 1 },
    logs: {
      get hasTrimmed() {
        return commitLog.hasTrimmed;
      },
      get isBehind() {
        return commitLog.isBehind;
      },
    },
    clock,
    read: async (from) => new Promise((end, fail) => reads.push({ from, end, fail })),
    onEntry: () => undefined,
    onTrimmed: () => trims.push(applier.machine.appliedIndex),
    onApplied: () => announced.push(applier.machine.appliedIndex),
    onFailed: (error) => failures.push(error),
  });
  return { applier, reads, failures, clock, commitLog, announced, trims };
}

test("a snapshot may replace entries that are being read", async () => {
  const { applier, reads, failures } = applierAt(0);
  applier.committed(5);
  applier.pause();
  applier.replace(machineAt(20));
  applier.resume();
  // The log no longer has these entries.
  reads[0]?.end([]);
  await settled();
  expect(failures).toEqual([]);
  applier.committed(21);
  expect(reads[1]?.from).toBe(21);
  reads[1]?.end([noop(21)]);
  await settled();
  expect(applier.machine.appliedIndex).toBe(21);
});

test("entries that are read while a snapshot is being installed aren't applied", async () => {
  const { applier, reads } = applierAt(0);
  applier.committed(2);
  applier.pause();
  reads[0]?.end([noop(1), noop(2)]);
  await settled();
  expect(applier.machine.appliedIndex).toBe(0);
  applier.resume();
  reads[1]?.end([noop(1), noop(2)]);
  await settled();
  expect(applier.machine.appliedIndex).toBe(2);
});

test("a committed entry that is missing on disk stops the node", async () => {
  const { applier, reads, failures } = applierAt(0);
  applier.committed(1);
  reads[0]?.end([]);
  await settled();
  expect(failures.map(({ message }) => message)).toContain(
    "a committed entry is no longer in the log",
  );
  applier.stop();
});

test("applies what was committed while a snapshot was installed", () => {
  const { applier } = applierAt(0, [21, 22]);
  applier.pause();
  applier.committed(22);
  applier.replace(machineAt(20));
  applier.resume();
  expect(applier.machine.appliedIndex).toBe(22);
});

test("waits for a commit log that is behind, however long that takes", () => {
  const { applier, clock, commitLog, announced } = applierAt(0, [1, 2]);
  commitLog.isBehind = true;
  applier.committed(2);
  for (let look = 0; look < 3; look += 1) clock.advance(1);
  expect(applier.machine.appliedIndex).toBe(0);
  commitLog.isBehind = false;
  clock.advance(1);
  expect(applier.machine.appliedIndex).toBe(2);
  expect(announced).toEqual([2]);
  expect(clock.pendingCount).toBe(0);
});

test("continues after each part that it reads from disk, until everything is applied", async () => {
  const { applier, reads, announced } = applierAt(0);
  applier.committed(3);
  for (const index of [1, 2, 3]) {
    await settled();
    reads[index - 1]?.end([noop(index)]);
  }
  await settled();
  expect(reads.map(({ from }) => from)).toEqual([1, 2, 3]);
  expect(announced).toEqual([1, 2, 3]);
});

test("announces what it has applied before it waits for the disk or the commit log", () => {
  const reading = applierAt(0, [1]);
  reading.applier.committed(2);
  expect(reading.announced).toEqual([1]);
  const behind = applierAt(0, [1, 2]);
  const { machine } = behind.applier;
  const apply = machine.apply.bind(machine);
  machine.apply = (input) => {
    behind.commitLog.isBehind = true;
    return apply(input);
  };
  behind.applier.committed(2);
  expect(behind.announced).toEqual([1]);
});

test("reports each change of logs that leaves files to delete", () => {
  const { applier, commitLog, trims } = applierAt(0, [1, 2, 3]);
  const { machine } = applier;
  const apply = machine.apply.bind(machine);
  machine.apply = (input) => {
    commitLog.hasTrimmed = input.index >= 2;
    // The last entry changes no log.
    return { ...apply(input), changed: input.index === 3 ? [] : [1] };
  };
  applier.committed(3);
  expect(trims).toEqual([2]);
});

test("runs one read at a time, and applies only what is committed when the read ends", async () => {
  const { applier, reads } = applierAt(0);
  applier.committed(1);
  applier.committed(2);
  expect(reads).toHaveLength(1);
  reads[0]?.end([1, 2, 3].map(noop));
  await settled();
  expect(applier.machine.appliedIndex).toBe(2);
});

test("applies nothing after a stop, whatever it was waiting for", async () => {
  const reading = applierAt(0, [2]);
  reading.applier.committed(2);
  reading.applier.stop();
  reading.reads[0]?.end([noop(1)]);
  await settled();
  expect([reading.applier.machine.appliedIndex, reading.reads.length]).toEqual([0, 1]);
  const behind = applierAt(0, [1, 2]);
  behind.commitLog.isBehind = true;
  for (const index of [1, 2]) behind.applier.committed(index);
  behind.applier.stop();
  expect(behind.clock.pendingCount).toBe(0);
});

test("a failed read stops the node, unless a snapshot replaces its entries", async () => {
  const error = new Error("the file is gone");
  const [plain, installing, installed] = [applierAt(0), applierAt(0), applierAt(0)];
  const all = [plain, installing, installed];
  for (const { applier } of all) applier.committed(5);
  installing.applier.pause();
  installed.applier.replace(machineAt(20));
  for (const { reads } of all) reads[0]?.fail(error);
  await settled();
  expect(all.map(({ failures }) => failures)).toEqual([[error], [], []]);
});

test("an entry that can't be applied after a pause stops the node", () => {
  const { applier, failures } = applierAt(0, [1]);
  const error = new Error("the entry makes no sense");
  applier.machine.apply = () => {
    throw error;
  };
  applier.pause();
  applier.committed(1);
  applier.resume();
  expect(failures).toEqual([error]);
});
