/** How a node starts from its Raft log and its checkpoint, whichever entries each of them has. */
import { describe, expect, test } from "vitest";

import { WorkBudget } from "../../../src/common/work-budget.ts";
import { raftDefaults } from "../../../src/raft/index.ts";
import type { Configuration, Entry } from "../../../src/raft/index.ts";
import { frameOf } from "../../../src/replica/entry-frame.ts";
import { openReplica } from "../../../src/replica/open-replica.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { storeName } from "../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import type { Disk } from "../../../src/storage/disk/disk.ts";
import { controlFrame, frameKinds } from "../../../src/storage/frame.ts";
import { raftLogDefaults } from "../../../src/storage/raft-log/raft-log.ts";
import { add, openCommitLog, smallLog } from "../storage/commit-log/commit-log-fixture.ts";
import { append, openLog } from "../storage/raft-log/raft-log-fixture.ts";
import { manualClock, quickDisk, randomFrom } from "../storage/simulated.ts";
import { testReplicaOptions } from "./replica-net.ts";

const raftLogOptions = { ...raftLogDefaults, fileBytes: 64 * 1024 };

function configurationOf(...ids: string[]): Configuration {
  const member = (id: string) => ({ id, name: id, rpcAddr: `${id}:1`, httpAddr: `${id}:2` });
  return { voters: ids.map(member), learners: [] };
}

/** Entries up to 6 are of term 1, and later ones of term 2. */
const termOf = (index: number): number => (index <= 6 ? 1 : 2);

/** Writes a Raft log with these entries. The one at `configuredAt` has members a and b. */
async function writeLog(disk: Disk, from: number, to: number, configuredAt = 0): Promise<void> {
  const { log } = await openLog(disk, raftLogOptions);
  const frames = Array.from({ length: to - from + 1 }, (_, nth) => {
    const [index, data] = [from + nth, Buffer.alloc(0)];
    const place = { index, term: termOf(index), data };
    const entry: Entry =
      index === configuredAt
        ? { ...place, kind: "configuration", configuration: configurationOf("a", "b") }
        : { ...place, kind: "noop" };
    return { ...place, frame: frameOf(entry) };
  });
  await append(log, { hardState: { term: 3, vote: "" }, frames });
  await log.close();
}

function checkpointAt(appliedIndex: number, appliedTerm = termOf(appliedIndex)): Checkpoint {
  const configuration = JSON.stringify(configurationOf("a", "b", "c"));
  return { ...emptyCheckpoint, appliedIndex, appliedTerm, configurationIndex: 1, configuration };
}

async function open(
  disk: Disk,
  checkpoint: Checkpoint,
  acceptsDamage = false,
  clock = manualClock(),
): Promise<Replica> {
  const nothing = (): void => undefined;
  const later = async (): Promise<void> => Promise.resolve();
  return openReplica({
    nodeId: "a",
    acceptsDamage,
    disk,
    checkpoints: { load: async () => Promise.resolve(checkpoint), save: later, close: later },
    transport: {
      send: () => false,
      setPeers: nothing,
      onMessage: nothing,
      onUnreachable: nothing,
      lastContact: () => undefined,
      close: later,
    },
    clock,
    budget: new WorkBudget(manualClock()),
    random: randomFrom(2),
    logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
    raftOptions: raftDefaults,
    raftLogOptions,
    commitLogOptions: smallLog,
    options: testReplicaOptions,
  });
}

describe("a replica", () => {
  test.each([
    ["starts with the first entry", 1, 4],
    ["starts with the first entry, which is all that is applied", 1, 1],
    ["starts before the checkpoint ends", 3, 8],
    ["starts with the last entry of the checkpoint", 4, 4],
    ["starts after the checkpoint", 5, 4],
    ["starts after the checkpoint, with another term", 7, 6],
    ["ends with the checkpoint", 1, 10],
  ])("knows the term of each entry if its log %s", async (_how, from, appliedIndex) => {
    const disk = quickDisk();
    await writeLog(disk, from, 10);
    const replica = await open(disk, checkpointAt(appliedIndex));
    const first = Math.min(from, appliedIndex + 1 === from ? appliedIndex : from);
    for (let index = 1; index <= 11; index += 1) {
      const isKnown = index >= first && index <= 10;
      expect(replica.termAt(index), String(index)).toBe(isKnown ? termOf(index) : undefined);
    }
    expect(replica.status()).toMatchObject({ lastIndex: 10, appliedIndex, durableIndex: 10 });
    await replica.close();
  });

  test("takes its members from the newest entry that has them, in the log or the checkpoint", async () => {
    for (const [configuredAt, count] of [
      [0, 3],
      [9, 2],
    ] as const) {
      const disk = quickDisk();
      await writeLog(disk, 1, 10, configuredAt);
      const replica = await open(disk, checkpointAt(8));
      expect(replica.status().configuration.voters).toHaveLength(count);
      await replica.close();
    }
  });

  test("drops a log that a snapshot has replaced, and takes the members from the snapshot", async () => {
    for (const snapshot of [checkpointAt(20), checkpointAt(8, 3)]) {
      const disk = quickDisk();
      await writeLog(disk, 1, 10, 9);
      for (let start = 0; start < 2; start += 1) {
        const replica = await open(disk, snapshot);
        const { appliedIndex: lastIndex } = snapshot;
        expect(replica.status()).toMatchObject({ lastIndex, snapshotIndex: lastIndex });
        expect(replica.status().configuration.voters).toHaveLength(3);
        await replica.close();
      }
      await expect(open(disk, checkpointAt(4))).rejects.toThrow(DamageError);
    }
  });

  test.each([
    ["nobody else", false, configurationOf("a")],
    ["another voter", true, configurationOf("a", "b")],
    ["a learner", true, { ...configurationOf("a"), learners: configurationOf("b").voters }],
  ])("opens with a damaged segment and %s to repair it: %s", async (_who, opens, members) => {
    const disk = quickDisk();
    const { log } = await openCommitLog(disk);
    while (log.state().segments.length < 3) add(log, 20);
    const state = log.state();
    await log.close();
    await disk.remove(`log/${storeName(0)}`);
    await writeLog(disk, 1, 10);
    const configuration = JSON.stringify(members);
    const checkpoint = { ...checkpointAt(10), ...state, configuration };
    await expect(open(disk, checkpoint, false)).rejects.toThrow(DamageError);
    const opening = open(disk, checkpoint, true);
    if (opens) await (await opening).close();
    else await expect(opening).rejects.toThrow(DamageError);
  });
});

test.each([
  ["b", "b"],
  ["", null],
])("a replica starts with the term and the vote on its disk: %j", async (stored, vote) => {
  const disk = quickDisk();
  const { log } = await openLog(disk, raftLogOptions);
  await append(log, { hardState: { term: 3, vote: stored }, frames: [] });
  await log.close();
  const replica = await open(disk, emptyCheckpoint);
  expect(replica.status()).toMatchObject({ term: 3, vote });
  await replica.close();
});

test("a replica doesn't take a Raft log that has lost its newest file for one that a snapshot has replaced", async () => {
  const disk = quickDisk();
  await writeLog(disk, 1, 10);
  await expect(open(disk, { ...checkpointAt(20), raftFile: 9 })).rejects.toThrow(DamageError);
});

test("a replica starts if a power cut has kept applied records, but none of their entries", async () => {
  const disk = quickDisk();
  const { log } = await openCommitLog(disk);
  add(log, 20);
  await log.sync();
  await log.close();
  const replica = await open(disk, emptyCheckpoint);
  expect(replica.logs.default.endOffset).toBe(0);
  await replica.close();
});

test("a replica judges clocks by its last stored entry, although no record has that time", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk, raftLogOptions);
  const clock = manualClock();
  const aheadMs = 3_600_000;
  const slot = { key: 2, term: 1, timestampMs: clock.wallNow() + aheadMs };
  const frames = [
    { index: 2, term: 1, frame: controlFrame(frameKinds.noop, slot, Buffer.alloc(0)) },
  ];
  await append(log, { hardState: { term: 1, vote: "" }, frames });
  await log.close();
  const configuration = JSON.stringify(configurationOf("a"));
  const replica = await open(disk, { ...checkpointAt(1), configuration }, false, clock);
  replica.start();
  await expect
    .poll(
      () => {
        clock.advance(testReplicaOptions.tickMs);
        return replica.isLeader;
      },
      { interval: 1, timeout: 20_000 },
    )
    .toBe(true);
  expect(replica.timestampsAheadMs).toBe(aheadMs - clock.now());
  await replica.close();
});
