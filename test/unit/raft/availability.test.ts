/**
 * The README's promise: appends work again within 5 s if a majority of the voters is healthy and
 * connected (rule R-E16). RAFT_CASE_COUNT=5000 tries more cases with five nodes.
 */
import { expect, test } from "vitest";

import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { TimedCluster } from "./timed-cluster.ts";

const promisedMs = 5000;
const caseCount = Number(process.env["RAFT_CASE_COUNT"] ?? 100);
/** Longer than one election timeout, longer than three, and hung. */
const badSyncsMs = [800, 2500, Infinity];

interface Faults {
  readonly cuts: readonly string[];
  readonly syncMs: Readonly<Record<string, number>>;
}

function linksOf(ids: readonly string[]): string[] {
  return ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => `${from}>${to}`));
}

/** @returns What went wrong, if anything did. */
function breaches(count: number, seed: number, { cuts, syncMs }: Faults): string[] {
  const cluster = new TimedCluster(count, seed);
  for (const cut of cuts) cluster.cuts.add(cut);
  for (const [id, ms] of Object.entries(syncMs)) cluster.syncMs.set(id, ms);
  const firstGapMs = cluster.run(12_000);
  const { leaderCount } = cluster;
  const gapMs = Math.max(firstGapMs, cluster.run(12_000));
  const lateCount = cluster.leaderCount - leaderCount;
  if (gapMs <= promisedMs && lateCount === 0) return [];
  const faults = `cuts ${cuts.join()}, syncs ${Object.entries(syncMs).join(" ")}`;
  return [`seed ${seed}, ${faults}: a gap of ${gapMs} ms, ${lateCount} late leaders`];
}

test("three nodes serve with every set of one-way cuts, and a slow or hung disk", () => {
  const ids = ["1", "2", "3"];
  const disks = [{}, ...["1", "2"].flatMap((id) => badSyncsMs.map((ms) => ({ [id]: ms })))];
  const cases = Array.from({ length: 2 ** 6 }, (_, bits) =>
    linksOf(ids).filter((_link, at) => (bits >> at) % 2 === 1),
  ).flatMap((cuts) => disks.map((syncMs) => ({ cuts, syncMs })));
  const pairs = ids.map((out) => ids.filter((id) => id !== out));
  const promised = cases.filter(({ cuts, syncMs }) =>
    pairs.some(
      (pair) =>
        !pair.some((id) => id in syncMs) && !linksOf(pair).some((link) => cuts.includes(link)),
    ),
  );
  expect(promised).toHaveLength(37 + 6 * 16);
  expect(promised.flatMap((faults, seed) => breaches(3, seed, faults))).toEqual([]);
});

test("three healthy nodes of five serve, whatever the other two do", { timeout: 900_000 }, () => {
  const ids = ["1", "2", "3", "4", "5"];
  const found = Array.from({ length: caseCount }, (_, seed) => {
    const random = new SeededRandom(seed, "faults");
    const faulty = random.chance(0.9) ? ["1", random.pick(ids.slice(1))] : ["2", "3"];
    const good = linksOf(ids.filter((id) => !faulty.includes(id)));
    const cutRate = random.pick([0.1, 0.3, 0.6]);
    const cuts = linksOf(ids).filter((link) => !good.includes(link) && random.chance(cutRate));
    const syncMs = Object.fromEntries(faulty.map((id) => [id, random.pick([0, ...badSyncsMs])]));
    return breaches(5, seed, { cuts, syncMs });
  });
  expect(found.flat()).toEqual([]);
});

test.each([3, 5].flatMap((count) => [400, 800, 2000, 4000].map((ms) => [count, ms] as const)))(
  "%i nodes whose syncs take %i ms elect a leader, and keep it",
  (count, ms) => {
    for (let seed = 0; seed < caseCount / 50; seed += 1) {
      const cluster = new TimedCluster(count, seed);
      for (const id of cluster.network.ids) cluster.syncMs.set(id, ms);
      cluster.network.crash("1");
      cluster.network.start("1");
      cluster.run(promisedMs + 10 * ms);
      const { leaderCount } = cluster;
      expect(cluster.run(5 * ms), `seed ${seed}`).toBeLessThan(3 * ms);
      expect(cluster.leaderCount).toBe(leaderCount);
    }
  },
);

test("with two of five nodes down, leadership settles although a third has a slow disk", () => {
  const cluster = new TimedCluster(5, 1);
  for (const id of ["4", "5"]) cluster.network.crash(id);
  cluster.syncMs.set("3", 2500);
  cluster.run(60_000);
  const { leaderCount } = cluster;
  expect(cluster.run(120_000)).toBeLessThan(6000);
  expect(cluster.leaderCount).toBe(leaderCount);
});
