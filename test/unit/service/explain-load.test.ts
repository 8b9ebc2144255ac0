/** What any node explains about a busy leader, and about forgotten idempotency keys. */
import { expect, onTestFinished, test, vi } from "vitest";

import { readingOf } from "../../../src/agent/node-metrics.ts";
import { explainLoad } from "../../../src/service/explain/load-findings.ts";
import { keyCountMax, producerLimits, Producers } from "../../../src/state-machine/producers.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestNode } from "../../../src/testing/index.ts";

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ seed: 1 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

function coreOf(node: TestNode | undefined) {
  return node?.life?.core ?? expect.unreachable();
}

/** The findings that each node reports. */
async function findingsOf(cluster: TestCluster): Promise<string[][]> {
  const asked = Promise.all(cluster.nodes.map(async (node) => coreOf(node).cluster.explain()));
  await cluster.advance(1000);
  return (await asked).map(({ findings }) => findings.map((one) => `${one.code}: ${one.detail}`));
}

test("every node reports a saturated leader, and none a busy follower", async () => {
  const cluster = await start();
  const leader = cluster.leader();
  vi.spyOn(coreOf(cluster.followers()[0]), "busyShare", "get").mockReturnValue(1);
  const share = vi.spyOn(coreOf(leader), "busyShare", "get").mockReturnValue(0.85);
  expect(await findingsOf(cluster)).toEqual([[], [], []]);
  share.mockReturnValue(0.97);
  const finding = [expect.stringMatching(`^leader-saturated: .* ${leader?.name} .* 97 % .* 30 s`)];
  expect(await findingsOf(cluster)).toEqual([finding, finding, finding]);
  expect(readingOf(coreOf(leader), undefined, undefined).busyShare).toBe(0.97);
});

test("the metrics have the age of the oldest key, even after a restart", async () => {
  const cluster = await start();
  const [node] = cluster.followers();
  const reading = () => readingOf(coreOf(node), undefined, undefined);
  expect(reading()).toMatchObject({ idempotencyKeyCount: 0, idempotencyKeyOldestMs: 0 });
  const client = cluster.client();
  await client.produce("a", { idempotencyKey: "a" });
  await cluster.advance(20_000);
  await client.produce("b", { idempotencyKey: "b" });
  await node?.restart();
  await cluster.until(() => reading().idempotencyKeyCount === 2);
  expect(reading().idempotencyKeyOldestMs).toBeGreaterThanOrEqual(20_000);
  expect(reading().idempotencyKeyOldestMs).toBeLessThan(30_000);
  // No key has been forgotten, so their age doesn't matter.
  expect(await findingsOf(cluster)).toEqual([[], [], []]);

  const keys = {
    count: keyCountMax,
    countMax: keyCountMax,
    oldestAgeMs: 20_000,
    hasForgotten: true,
  };
  vi.spyOn(coreOf(cluster.leader()).replica.state, "keyMemory").mockReturnValue(keys);
  const finding = [expect.stringMatching(/^keys-forgotten: .* after 20 s, .* newest 1048576\./)];
  expect(await findingsOf(cluster)).toEqual([finding, finding, finding]);
});

const limits = { ...producerLimits, keys: 100 };

/** A full list of keys that were all appended at the time 0. */
function fullList() {
  const clock = { ms: 0, now: () => clock.ms };
  const producers = new Producers([], clock, limits);
  const add = (offset: number): void => {
    producers.note(`k/${offset}`, { sequence: 0, offset, count: 1, timestampMs: 0 });
  };
  for (let offset = 0; offset < limits.keys; offset += 1) add(offset);
  return { clock, producers, add };
}

function isReported(producers: Producers, nowMs: number): boolean {
  const facts = { busyShare: 0, keys: producers.keyMemory(nowMs) };
  return explainLoad(facts, { id: "1", name: "n1" }).length > 0;
}

test("keys are reported from the first forgotten one until the oldest is ten minutes old", () => {
  const { clock, producers, add } = fullList();
  expect(isReported(producers, 0)).toBe(false);
  add(limits.keys);
  expect([0, 599_999, 600_000].map((ms) => isReported(producers, ms))).toEqual([true, true, false]);
  // A node that has just started knows that the keys are old.
  expect(isReported(new Producers(producers.states(), clock, limits), 600_000)).toBe(false);
});

test("old keys aren't reported if their timestamps are ahead of the cluster's time", () => {
  const { clock, producers, add } = fullList();
  add(limits.keys);
  clock.ms = 600_000;
  expect(isReported(producers, -3_600_000)).toBe(false);
});
