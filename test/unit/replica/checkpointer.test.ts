/** Checkpoints: when one is taken, and that each part is durable before the next relies on it. */
import { beforeEach, expect, test } from "vitest";

import { Checkpointer } from "../../../src/replica/checkpointer.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { CommitLog } from "../../../src/storage/commit-log/commit-log.ts";
import { EntryLocations } from "../../../src/storage/raft-log/entry-locations.ts";
import type { RaftLogStore } from "../../../src/storage/raft-log/raft-log.ts";
import { settled } from "../storage/simulated.ts";

/** What was done, in order. */
let steps: string[];
let appliedIndex: number;
let startOffset: number;
/** True while files of trimmed segments are still on the disk. */
let hasTrimmed: boolean;
/** The last entry that slow followers don't need. */
let behindIndex: number;
/** The steps that wait, by name. Calling a step's function lets it go on. */
let held: Map<string, () => void>;
let faults: Set<string>;
/** The number of named logs with records that may not be durable. */
let unsyncedCount: number;
/** For each attempt that was reported, whether it has saved a checkpoint. */
let reported: boolean[];
let checkpointer: Checkpointer;

async function step(name: string, holds: string): Promise<void> {
  steps.push(name);
  if (faults.has(holds)) throw new Error(`no ${holds}`);
  if (!held.has(holds)) return;
  await new Promise<void>((resolve) => held.set(holds, resolve));
}

beforeEach(() => {
  steps = [];
  appliedIndex = 0;
  startOffset = 0;
  hasTrimmed = false;
  behindIndex = 1000;
  held = new Map();
  faults = new Set();
  unsyncedCount = 0;
  reported = [];
  checkpointer = new Checkpointer({
    logs: {
      isHurried: false,
      sync: () => step("sync", "sync"),
      removeTrimmed: async ({ startOffset: start }: Checkpoint) => {
        if (start > 0) await step(`remove ${String(start)}`, "remove");
        hasTrimmed = false;
      },
      default: {
        get startOffset() {
          return startOffset;
        },
      } as unknown as CommitLog,
      get hasTrimmed() {
        return hasTrimmed;
      },
      get unsyncedCount() {
        return unsyncedCount;
      },
    },
    raftLog: {
      locations: new EntryLocations(),
      indexBehind: (bytes: number) => (bytes === 50 ? behindIndex : 1000),
      truncatePrefix: (index: number) => steps.push(`truncate ${String(index)}`),
    } as unknown as RaftLogStore,
    checkpoints: {
      load: async () => undefined,
      save: (checkpoint: Checkpoint) => step(`save ${String(checkpoint.appliedIndex)}`, "save"),
      close: async () => undefined,
    },
    options: { checkpointBytes: 100, keepBytes: 50 },
    clock: { now: () => 0 },
    observer: { checkpointEnded: (_ms, isSaved) => reported.push(isSaved) },
    logger: { debug: () => undefined, error: (_fields, event) => steps.push(event) },
    capture: () => ({ ...emptyCheckpoint, appliedIndex, startOffset }),
    whenDurable: (index) => step(`durable ${String(index)}`, "durable"),
    compact: (index) => steps.push(`compact ${String(index)}`),
  });
});

const whole = (index: number): string[] => [
  "sync",
  `durable ${String(index)}`,
  `save ${String(index)}`,
  `compact ${String(index)}`,
  `truncate ${String(index)}`,
];

test("R-S3: records and Raft log are durable before the checkpoint, and the Raft log is cut last", async () => {
  appliedIndex = 7;
  checkpointer.applied(100);
  await settled();
  expect(steps).toEqual(whole(7));
});

test("the Raft log keeps what slow followers may need", async () => {
  [appliedIndex, behindIndex] = [7, 0];
  checkpointer.applied(100);
  await settled();
  expect(steps.at(-1)).toBe("save 7");
  [appliedIndex, behindIndex] = [9, 4];
  checkpointer.applied(100);
  await settled();
  expect(steps.slice(-2)).toEqual(["compact 4", "truncate 4"]);
});

test("waits for enough bytes, and starts counting again after each checkpoint", async () => {
  appliedIndex = 7;
  checkpointer.applied(99);
  await settled();
  expect(steps).toEqual([]);
  checkpointer.applied(1);
  await settled();
  expect(steps).toHaveLength(5);
  checkpointer.applied(99);
  await settled();
  expect(steps).toHaveLength(5);
});

test("what is applied during a checkpoint is left to the next one, and nothing is lost (R-S6)", async () => {
  held.set("save", () => undefined);
  appliedIndex = 7;
  checkpointer.applied(100);
  await settled();
  appliedIndex = 9;
  checkpointer.applied(100);
  await settled();
  expect(steps).toEqual(whole(7).slice(0, 3));
  held.get("save")?.();
  held.clear();
  await settled();
  checkpointer.applied(1);
  await settled();
  expect(steps).toEqual([...whole(7), ...whole(9)]);
});

test.each(["sync", "durable", "save"])(
  "if %s fails, the Raft log keeps everything",
  async (what) => {
    faults.add(what);
    appliedIndex = 7;
    checkpointer.applied(100);
    await settled();
    expect(steps.at(-1)).toBe("checkpoint-failed");
    expect(steps.some((name) => name.startsWith("truncate"))).toBe(false);
    faults.clear();
    checkpointer.applied(100);
    await settled();
    expect(steps.slice(-5)).toEqual(whole(7));
  },
);

test("a peer gets the newest checkpoint, and a new one only if that is too old", async () => {
  appliedIndex = 7;
  expect(await checkpointer.atLeast(5)).toMatchObject({ appliedIndex: 7 });
  appliedIndex = 9;
  expect(await checkpointer.atLeast(7)).toMatchObject({ appliedIndex: 7 });
  expect(await checkpointer.atLeast(8)).toMatchObject({ appliedIndex: 9 });
});

test("two peers that ask at once share a checkpoint, and a pause waits for it", async () => {
  held.set("save", () => undefined);
  appliedIndex = 7;
  checkpointer.applied(100);
  const both = [checkpointer.atLeast(9), checkpointer.atLeast(9)];
  await settled();
  appliedIndex = 9;
  held.get("save")?.();
  await settled();
  let isPaused = false;
  const paused = checkpointer.pause().then(() => {
    isPaused = true;
  });
  await settled();
  expect(isPaused).toBe(false);
  expect(steps.filter((name) => name === "save 9")).toHaveLength(1);
  held.get("save")?.();
  held.clear();
  await paused;
  for (const one of both) expect(await one).toMatchObject({ appliedIndex: 9 });
});

test("takes no checkpoint while it is paused, not even for a peer", async () => {
  await checkpointer.pause();
  appliedIndex = 7;
  checkpointer.applied(1000);
  expect(await checkpointer.atLeast(1)).toBeUndefined();
  expect(steps).toEqual([]);
  checkpointer.resume();
  expect(await checkpointer.atLeast(1)).toMatchObject({ appliedIndex: 7 });
});

test("takes a last checkpoint at a stop", async () => {
  appliedIndex = 7;
  await checkpointer.finish();
  expect(steps).toEqual(whole(7));
});

test("takes no checkpoint at a stop while a snapshot is being installed: the state is half old, half new", async () => {
  appliedIndex = 7;
  await checkpointer.pause();
  await checkpointer.finish();
  expect(steps).toEqual([]);
});

test("a last checkpoint that fails doesn't keep the node from stopping", async () => {
  faults.add("save");
  appliedIndex = 7;
  await checkpointer.finish();
  expect(steps.at(-1)).toBe("checkpoint-failed");
});

test("deletes trimmed segments at once, with a checkpoint that no longer names them", async () => {
  [appliedIndex, startOffset, hasTrimmed] = [7, 40, true];
  checkpointer.trimmed();
  await settled();
  expect(steps).toEqual([...whole(7), "remove 40"]);
});

test("a trim during a checkpoint is followed by another one, which deletes the segments", async () => {
  held.set("save", () => undefined);
  appliedIndex = 7;
  checkpointer.applied(100);
  await settled();
  [appliedIndex, startOffset, hasTrimmed] = [8, 40, true];
  checkpointer.trimmed();
  checkpointer.trimmed();
  await settled();
  expect(steps).toEqual(whole(7).slice(0, 3));
  held.get("save")?.();
  held.clear();
  await settled();
  expect(steps).toEqual([...whole(7), ...whole(8), "remove 40"]);
});

test.each(["sync", "durable", "save", "remove"])(
  "if %s fails, the checkpoint is tried again at the next trim, or when enough is applied",
  async (what) => {
    faults.add(what);
    [appliedIndex, startOffset, hasTrimmed] = [7, 40, true];
    checkpointer.trimmed();
    await settled();
    expect(steps.at(-1)).toBe("checkpoint-failed");
    expect(steps.includes("remove 40")).toBe(what === "remove");
    checkpointer.applied(10);
    await settled();
    expect(steps.filter((name) => name === "checkpoint-failed")).toHaveLength(2);
    faults.clear();
    checkpointer.trimmed();
    await settled();
    expect(steps.at(-1)).toBe("remove 40");
    expect(hasTrimmed).toBe(false);
  },
);

test("a peer never gets a checkpoint that names trimmed segments", async () => {
  appliedIndex = 7;
  await checkpointer.atLeast(7);
  [appliedIndex, startOffset] = [8, 40];
  expect(await checkpointer.atLeast(7)).toMatchObject({ appliedIndex: 8, startOffset: 40 });
});

test("a failed checkpoint isn't tried again at each entry, even if it would free space", async () => {
  hasTrimmed = true;
  faults.add("save");
  checkpointer.trimmed();
  await settled();
  for (let at = 0; at < 20; at += 1) {
    appliedIndex += 1;
    checkpointer.applied(1);
    await settled();
  }
  expect(steps.filter((name) => name === "checkpoint-failed")).toHaveLength(3);
});

test("each named log with unsynced records delays the next checkpoint by 64 KiB", async () => {
  [appliedIndex, unsyncedCount] = [7, 3];
  checkpointer.applied(99 + 3 * 64 * 1024);
  await settled();
  expect(steps).toEqual([]);
  checkpointer.applied(1);
  await settled();
  expect(steps).toEqual(whole(7));
});

test("a checkpoint that wasn't saved is reported as failed, and no peer gets it", async () => {
  appliedIndex = 7;
  await checkpointer.atLeast(7);
  faults.add("save");
  appliedIndex = 9;
  expect(await checkpointer.atLeast(9)).toMatchObject({ appliedIndex: 7 });
  faults.clear();
  expect(await checkpointer.atLeast(9)).toMatchObject({ appliedIndex: 9 });
  expect(reported).toEqual([true, false, true]);
});

test("a trim starts no checkpoint during a pause, and gets its checkpoint afterwards", async () => {
  // An earlier failure, which a success has followed, delays nothing.
  faults.add("save");
  appliedIndex = 7;
  await checkpointer.atLeast(7);
  faults.clear();
  steps = [];
  checkpointer.trimmed();
  [appliedIndex, startOffset, hasTrimmed] = [8, 40, true];
  checkpointer.trimmed();
  await checkpointer.pause();
  checkpointer.trimmed();
  await settled();
  expect(steps).toEqual(whole(7));
  checkpointer.resume();
  checkpointer.applied(1);
  await settled();
  expect(steps).toEqual([...whole(7), ...whole(8), "remove 40"]);
});

test.each(["atLeast", "tidy"] as const)("%s ends although checkpoints never stop", async (call) => {
  held.set("save", () => undefined);
  appliedIndex = 1;
  checkpointer.trimmed();
  appliedIndex = 2;
  let savedIndex: number | undefined;
  void checkpointer[call](2).then(() => (savedIndex = checkpointer.saved?.appliedIndex));
  for (let count = 0; count < 4; count += 1) {
    await settled();
    appliedIndex += 1;
    checkpointer.trimmed();
    held.get("save")?.();
  }
  expect(savedIndex).toBe(3);
});
