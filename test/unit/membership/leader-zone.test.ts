/**
 * Where leadership goes with `--leader-zone`. Node n1 bootstraps the cluster, and leads in term 2.
 */
import { expect, test, vi } from "vitest";

import { tunedCluster } from "../../support/tuned-cluster.ts";
import { coreOf } from "../service/cleaning/world.ts";

/** Each text has one letter for each node. */
async function zoned(zones: string, wishes: string) {
  const cluster = await tunedCluster(zones.length, (name) => {
    const at = Number(name.slice(1)) - 1;
    return { tag: { zone: zones[at] ?? "" }, leaderZone: wishes[at], diskFreeBytesMin: 2e6 };
  });
  const client = cluster.client();
  const findings = async () =>
    (await client.cluster.explain()).findings.map(({ code, detail }) => `${code}: ${detail}`);
  const leader = () => `${cluster.leader()?.name} in term ${cluster.leader()?.status().term}`;
  return { cluster, client, findings, leader };
}

const optionsDiffer: unknown = expect.stringMatching(/^options-differ: .*leader-zone/);

test.each(["ccc", "c"])("moves into the zone once, with the options %s", async (wishes) => {
  const { cluster, findings, leader } = await zoned("abc", wishes);
  const differing = wishes === "c" ? [optionsDiffer] : [];
  await cluster.advance(40_000);
  expect([leader(), await findings()]).toEqual(["n3 in term 3", differing]);
});

test("stays, and says why, if the options differ", async () => {
  const { cluster, findings, leader } = await zoned("abc", "bca");
  await cluster.advance(40_000);
  expect(leader()).toBe("n1 in term 2");
  expect((await findings()).sort()).toEqual([
    expect.stringMatching(/^leader-outside-zone: .* has the same --leader-zone/),
    optionsDiffer,
    optionsDiffer,
  ]);
});

test("doesn't move to a disk that hangs, even in an idle cluster", async () => {
  const { cluster, leader } = await zoned("abc", "ccc");
  await cluster.advance(5000);
  cluster.node("n3").slowDisk({ ms: 25_000 });
  await cluster.advance(20_000);
  cluster.node("n3").healDisk();
  await cluster.advance(40_000);
  expect(leader()).toBe("n1 in term 2");
});

test("returns to a node whose disk hung only after two calm minutes", async () => {
  const { cluster, client, findings, leader } = await zoned("abc", "aaa");
  cluster.node("n1").slowDisk({ ms: 3000 });
  await client.produce("a");
  cluster.node("n1").healDisk();
  await cluster.advance(40_000);
  expect(leader()).toMatch(/n[23] in term 3/);
  expect((await findings())[0]).toMatch(/n1 has the finding disk-slow/);
  await cluster.advance(90_000);
  await cluster.until(() => cluster.leader()?.name === "n1");
  expect(leader()).toBe("n1 in term 4");
});

test.each(["crash", "cut"])("avoids a leader after a %s, twice as long each time", async (how) => {
  const { cluster, findings } = await zoned("abc", "aaa");
  const first = cluster.node("n1");
  for (const waitMs of [60_000, 120_000]) {
    if (how === "crash") first.crash();
    else cluster.partition([first], cluster.followers());
    await cluster.advance(3000);
    if (how === "crash") await first.restart();
    else cluster.heal();
    await cluster.advance(waitMs - 10_000);
    expect(cluster.leader()).not.toBe(first);
    expect((await findings())[0]).toMatch(/n1 has (recently failed|the finding leader-failed)/);
    await cluster.until(() => cluster.leader() === first, { timeoutMs: 30_000 });
    await cluster.advance(1000);
  }
});

test("doesn't move to a voter until it has built its indexes", async () => {
  const { cluster, findings, leader } = await zoned("abc", "ccc");
  const { keys } = coreOf(cluster.node("n3")).replica;
  const building = vi.spyOn(keys, "building").mockReturnValue([{ log: 0, lag: 1e6 }]);
  await cluster.advance(40_000);
  expect((await findings())[0]).toMatch(/n3 has the finding index-building/);
  building.mockRestore();
  await cluster.advance(20_000);
  expect(leader()).toBe("n3 in term 3");
});

test("a leader that stops hands over within the zone", async () => {
  const { cluster, leader } = await zoned("aba", "aaa");
  await cluster.advance(1000);
  await cluster.node("n1").stop();
  await cluster.advance(200);
  expect(leader()).toBe("n3 in term 3");
});

test("a leader that stops passes over a voter in the zone whose disk is low", async () => {
  const { cluster, leader } = await zoned("aba", "aaa");
  cluster.node("n3").fillDisk({ leaveBytes: 1e6 });
  await cluster.advance(6000);
  await cluster.node("n1").stop();
  await cluster.advance(200);
  expect(leader()).toBe("n2 in term 3");
});

test("doesn't keep handing over to a voter that can't win", async () => {
  const { cluster } = await zoned("aaaac", "ccccc");
  const [first, target] = [cluster.node("n1"), cluster.node("n5")];
  for (const name of ["n2", "n3", "n4"]) {
    cluster.cut(target, cluster.node(name));
    cluster.cut(cluster.node(name), target);
  }
  await cluster.advance(20_000);
  if (cluster.leader() !== first)
    await cluster.client().cluster.transferLeader(first.life?.self.id);
  const { term } = first.status();
  expect(term).toBeGreaterThan(2);
  await cluster.advance(25_000);
  expect(first.status().term).toBe(term);
  await cluster.advance(45_000);
  expect(first.status().term).toBeGreaterThan(term);
});

test("waits while other voters restart", async () => {
  const { cluster, leader } = await zoned("abc", "ccc");
  for (let count = 0; count < 3; count += 1) {
    await cluster.node("n2").stop();
    await cluster.advance(3000);
    await cluster.node("n2").restart();
    await cluster.advance(7000);
  }
  expect(leader()).toBe("n1 in term 2");
  await cluster.advance(12_000);
  expect(leader()).toBe("n3 in term 3");
});
