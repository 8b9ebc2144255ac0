/** This version works with the queues and topics that release 0.3.0 left (write-work.ts). */
import { expect, onTestFinished, test } from "vitest";

import { codes } from "../../src/kafka/wire/codes.ts";
import { LevelDbCheckpointStore } from "../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { kafkaJs } from "../e2e/kafka/kafka-cluster.ts";
import { ask, everything, queuesOf } from "./answers.ts";
import type { Answer, LogAnswers, QueueAnswers } from "./answers.ts";
import { pathOf, restoreInto, unpackForEach, withNode } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import { sendPair } from "./sequenced.ts";

let answers: {
  readonly writtenMs: number;
  readonly logs: Record<string, LogAnswers>;
  readonly queues: Record<string, QueueAnswers>;
  /** By log: the lease that the worker `w` has for job 5. */
  readonly leases: Record<string, string>;
};

unpackForEach("3-work", (given) => (answers = given as typeof answers));

async function expectSameState({ httpAddr }: Addresses): Promise<void> {
  const logs = await everything(httpAddr);
  expect(Object.keys(logs)).toEqual(Object.keys(answers.logs));
  expect(logs).toMatchObject(answers.logs);
  const queues = await queuesOf(httpAddr);
  expect(Object.keys(queues)).toEqual(Object.keys(answers.queues));
  for (const [path, { queue, dead, delayed }] of Object.entries(answers.queues)) {
    // A new leader doesn't know which jobs run until their workers call.
    const { waiting, active, workers: _workers, oldestMs: _oldestMs, ...stored } = queue;
    expect(queues[path]).toMatchObject({ queue: stored, dead, delayed });
    const found = queues[path]?.queue ?? {};
    const open = Number(found["waiting"]) + Number(found["active"]);
    expect(open).toBe(Number(waiting) + Number(active));
  }
}

/**
 * Finishes `count` jobs, and any others that may start.
 *
 * @returns The offset and attempt of each job, round by round.
 */
async function drain(httpAddr: string, path: string, count: number): Promise<string[][]> {
  const rounds: string[][] = [];
  for (;;) {
    const waitMs = rounds.flat().length < count ? 10_000 : 50;
    const { jobs } = await ask(httpAddr, `POST ${path}/take`, { worker: "w", max: 9, waitMs });
    const taken = jobs as Answer[];
    if (taken.length === 0) return rounds;
    rounds.push(taken.map((job) => `${String(job["offset"])}#${String(job["attempt"])}`).sort());
    await ask(httpAddr, `POST ${path}/settle`, { worker: "w", done: taken.map((j) => j["lease"]) });
  }
}

function roundOf(rounds: readonly string[][], job: string): number {
  return rounds.findIndex((round) => round.includes(job));
}

/** Runs all jobs that are left after job 5. */
async function expectRestInOrder(httpAddr: string, log: string): Promise<void> {
  const path = `/logs/${log}/queues/senders`;
  expect(await ask(httpAddr, `POST ${path}/delayed/run`, {})).toMatchObject({ count: 2 });
  const rounds = await drain(httpAddr, path, 3);
  expect(rounds.flat().sort()).toEqual(["2#2", "3#1", "4#1"]);
  expect(roundOf(rounds, "3#1")).toBeGreaterThan(roundOf(rounds, "2#2"));
  expect(await ask(httpAddr, `POST ${path}/dead/retry`, { key: "bob" })).toMatchObject({
    count: 1,
  });
  expect(await drain(httpAddr, path, 1)).toEqual([["1#1"]]);
  const counts = { done: 8, waiting: 0, active: 0, delayed: 0, dead: 0, skipped: 0 };
  expect(await ask(httpAddr, `GET ${path}`)).toMatchObject(counts);

  const paused = `/logs/${log}/queues/archivers`;
  expect(await drain(httpAddr, paused, 0)).toEqual([]);
  await ask(httpAddr, `PUT ${paused}`, { paused: false });
  expect((await drain(httpAddr, paused, 7)).flat()).toHaveLength(7);
}

async function expectTopicsInUse({ kafkaAddr }: Addresses): Promise<void> {
  const admin = kafkaJs([kafkaAddr]).admin();
  await admin.connect();
  onTestFinished(async () => admin.disconnect());
  for (const topic of ["topic-before", "topic-after"]) {
    const [offsets] = await admin.fetchOffsets({ groupId: "mailers", topics: [topic] });
    expect(offsets?.partitions.find(({ partition }) => partition === 1)?.offset).toBe("3");
    const send = async (epoch: number, sequence: number) =>
      sendPair(kafkaAddr, topic, { epoch, sequence });
    expect(await send(1, 2)).toMatchObject({ code: 0, offset: 2 });
    expect(await send(0, 4)).toMatchObject({ code: codes.invalidProducerEpoch });
    expect(await send(1, 4)).toMatchObject({ code: 0, offset: 4 });
    // Only a producer's first append after a restore may leave a gap.
    expect(await send(1, 8)).toMatchObject({ code: codes.outOfOrderSequenceNumber });
  }
}

test("the directory is sound, and half of its logs are only in the Raft log", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const store = await LevelDbCheckpointStore.open(pathOf("data/checkpoint"));
  const checkpoint = await store.load().finally(async () => store.close());
  const names = checkpoint?.named?.logs.map(({ row }) => row.name);
  expect(names).toEqual(["mails-before", "topic-before", "topic-before~1"]);
});

test("the directory has everything, and the worker keeps its job", async () => {
  await withNode("data", expectSameState);
  // The second start reads the checkpoint that this version has saved.
  await withNode("data", async (node) => {
    const { httpAddr } = node;
    await expectSameState(node);
    for (const [log, lease] of Object.entries(answers.leases)) {
      const path = `/logs/${log}/queues/senders`;
      await ask(httpAddr, `POST ${path}/take`, { worker: "w", max: 0, holding: [lease] });
      expect(await drain(httpAddr, path, 1)).toEqual([["7#1"]]);
      const settled = await ask(httpAddr, `POST ${path}/settle`, { worker: "w", done: [lease] });
      expect(settled).toMatchObject({ lost: [] });
      expect(await drain(httpAddr, path, 1)).toEqual([["6#1"]]);
      await expectRestInOrder(httpAddr, log);
    }
    await expectTopicsInUse(node);
  });
});

test("the backup has everything, and the worker's job runs again", async () => {
  await restoreInto(pathOf("restored"), pathOf("all.backup"));
  await withNode("restored", async (node) => {
    await expectSameState(node);
    for (const log of Object.keys(answers.leases)) {
      const rounds = await drain(node.httpAddr, `/logs/${log}/queues/senders`, 3);
      expect(rounds.flat().sort()).toEqual(["5#1", "6#1", "7#1"]);
      expect(roundOf(rounds, "6#1")).toBeGreaterThan(roundOf(rounds, "5#1"));
      await expectRestInOrder(node.httpAddr, log);
    }
    await expectTopicsInUse(node);
  });
});
