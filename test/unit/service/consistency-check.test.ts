/**
 * Members compare their state, in virtual time. A change behind Raft's back stands in for a bug.
 */
import { expect, onTestFinished, test } from "vitest";

import type { NodeCore } from "../../../src/agent/node-core.ts";
import { present } from "../../../src/common/assert.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { decodeBatch } from "../../../src/common/record.ts";
import type { CursorTable } from "../../../src/state-machine/cursors/table.ts";
import type { LogTable } from "../../../src/state-machine/log-table.ts";
import { readWholeFile, replaceFile } from "../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../src/storage/disk/disk.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestNode } from "../../../src/testing/index.ts";
import { insidesOf } from "../../../src/testing/insides.ts";

const compareMs = 3000;
const coreOf = (node: TestNode | undefined): NodeCore => present(node?.life, "it runs").core;

async function start(nodes = 3, intervalMs = compareMs) {
  const options = { nodes };
  const disks = new Map<string, Disk>();
  insidesOf.set(options, () => (parts) => {
    disks.set(parts.directory.identity.nodeId, parts.directory.disk);
    return { ...parts, limits: { ...parts.limits, compareMs: intervalMs } };
  });
  const cluster = await TestCluster.start(options);
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const orders = client.log("orders", { create: true });
  await orders.produce("first");
  await cluster.advance(2500);
  const run = async <T>(call: Promise<T>): Promise<T> => {
    let isOver = false;
    void call.catch(() => undefined).then(() => (isOver = true));
    await cluster.until(() => isOver);
    return call;
  };
  return {
    cluster,
    disks,
    orders,
    run,
    leader: present(cluster.leader(), "a node leads"),
    follower: present(cluster.followers()[0], "a node follows"),
    /** Changes something, and waits for the comparisons that follow. */
    async compare() {
      // This keeps the cluster from resting.
      cluster.network({});
      await orders.produce("more");
      await cluster.advance(3 * compareMs);
    },
    async findings(node = cluster.leader()) {
      const { findings } = await run(coreOf(node).cluster.explain());
      return findings.filter(({ code }) => code === "members-differ");
    },
    stopped: () =>
      cluster.nodes
        .filter((node) => node.life?.core.replica.outvotedMembers.isOutvoted)
        .map(({ name }) => name),
  };
}

function addCursor(node: TestNode | undefined, name = "ghost"): void {
  (coreOf(node).replica.state.cursors as CursorTable).apply(
    { type: "create", log: 0, name, offset: 0 },
    1,
  );
}

test("an outvoted follower stops serving, even after a restart, but still votes", async () => {
  const { cluster, orders, follower, leader, compare, findings, stopped, run } = await start();
  const waiting = coreOf(follower)
    .log.read(99, { waitMs: 600_000 })
    .catch((error: unknown) => error);
  addCursor(follower);
  await compare();
  expect(stopped()).toEqual([follower.name]);
  const [finding, ...more] = await findings();
  expect([finding?.severity, finding?.member?.name, more]).toEqual(["error", follower.name, []]);
  expect(finding?.detail).toMatch(/the table cursors.*n1 and n3 against n2/);
  expect(await run(waiting)).toMatchObject({ code: "unavailable" });
  await expect(run(coreOf(leader).replica.transfer(follower.life?.self.id))).rejects.toThrow(
    "can't lead",
  );

  await follower.restart();
  const { logs, replica, cluster: service } = coreOf(follower);
  await expect(logs.records(1).read(0)).rejects.toThrow("stopped serving");
  await expect(replica.snapshot({ indexMin: 0, held: [] }).next()).rejects.toThrow(
    "stopped serving",
  );
  await cluster.advance(1000);
  expect(service.readiness().checks.filter(({ ok }) => !ok)).toMatchObject([
    { name: "same-state" },
  ]);
  leader.crash();
  const { offset } = await orders.produce("with its vote");
  for (let count = 0; count < 6; count += 1) expect((await orders.read(offset)).offset).toBe(2);
});

test("an outvoted leader hands over, and the finding names the log", async () => {
  const { cluster, leader, compare, findings, stopped } = await start();
  (coreOf(leader).replica.state.logTable as LogTable).apply({
    change: [{ log: 1, retentionMs: 1e9 }],
  });
  await compare();
  expect(stopped()).toEqual([leader.name]);
  expect(cluster.leader()?.name).toMatch(/n[23]/);
  expect((await findings(leader))[0]?.detail).toContain("differ in the log orders,");
});

test("an outvoted member with the longest log passes it on, and then hands over", async () => {
  const { cluster, orders, leader, follower, compare } = await start();
  addCursor(follower);
  await compare();
  cluster.node("n3").crash();
  await orders.produce("n3 lacks this");
  leader.crash();
  await cluster.node("n3").restart();
  expect((await orders.produce("next")).offset).toBe(3);
  expect(cluster.leader()?.name).toBe("n3");
});

test("a member that is kept after its difference has ended can lead again", async () => {
  const { cluster, disks, leader, follower, compare, stopped, run } = await start();
  const { id = "" } = follower.life?.self ?? {};
  for (const nodes of [[follower], cluster.nodes]) {
    for (const { replica } of nodes.map(coreOf)) {
      (replica.state.logTable as LogTable).apply({ change: [{ log: 1, retentionMs: 1e9 }] });
    }
    await compare();
    expect(stopped()).toEqual([follower.name]);
  }
  await run(present(disks.get(id), "it has a disk").remove("outvoted.json"));
  await follower.restart();
  cluster.network({});
  await cluster.advance(3 * compareMs);
  await run(coreOf(leader).replica.transfer(id));
  await cluster.until(() => cluster.leader() === follower);
  expect(stopped()).toEqual([]);
});

test("no snapshot replaces the state of an outvoted member", async () => {
  const { cluster, orders, follower, compare } = await start();
  addCursor(follower);
  await compare();
  await follower.stop();
  for (let count = 0; count < 8; count += 1) await orders.produce(Buffer.alloc(600_000));
  await follower.restart();
  await cluster.advance(5000);
  expect(
    coreOf(cluster.leader())
      .replica.status()
      .followers.map(({ state }) => state),
  ).toContain("snapshot");
  expect(coreOf(follower).replica.state.cursors.size).toBe(1);
});

test("a member is compared soon after its start, and after a snapshot", async () => {
  const { cluster, orders, follower, stopped } = await start(3, 3_600_000);
  cluster.partition([follower]);
  for (let count = 0; count < 8; count += 1) await orders.produce(Buffer.alloc(600_000));
  // Until the leader misses the follower, it keeps these entries.
  await cluster.advance(1000);
  cluster.heal();
  await cluster.advance(8000);
  const { replica, consistencyCheck } = coreOf(follower);
  expect([replica.snapshotCount, consistencyCheck.comparedIndex]).toEqual([
    1,
    replica.appliedIndex,
  ]);
  addCursor(follower);
  await orders.produce("more", { w: "all" });
  await cluster.settle();
  await follower.restart();
  await cluster.advance(5000);
  expect(stopped()).toEqual([follower.name]);
});

test.each([2, 3])("nobody stops if all %i members differ", async (nodes) => {
  const { cluster, compare, findings, stopped } = await start(nodes);
  for (const node of cluster.nodes) addCursor(node, node.name);
  await compare();
  expect(stopped()).toEqual([]);
  expect((await findings()).map(({ detail }) => detail)).toEqual([
    expect.stringContaining("No side has a majority"),
  ]);
});

test("nobody stops in a mixed cluster, and its old leader needn't take part", async () => {
  const { cluster, leader, follower, compare, findings, stopped } = await start(5);
  const { self, core } = present(leader.life, "it runs");
  core.consistencyCheck.answer = async () => Promise.reject(new ProglogError("not-found", "Old."));
  core.stopServices();
  for (const node of cluster.followers()) coreOf(node).replica.hearAddress({ ...self, format: 4 });
  addCursor(follower);
  await compare();
  expect(stopped()).toEqual([]);
  expect((await findings(follower))[0]?.detail).toContain("Their releases differ");
});

test("the finding stays while the member is down, and ends with its removal", async () => {
  const { leader, follower, compare, findings, run } = await start();
  const { id = "" } = follower.life?.self ?? {};
  addCursor(follower);
  await compare();
  follower.crash();
  await compare();
  expect(await findings()).toHaveLength(1);
  await run(coreOf(leader).cluster.change({ type: "remove", id }));
  expect(await findings()).toEqual([]);
});

test("members find a common entry under constant load, and write nothing when idle", async () => {
  const { cluster, orders, leader, findings } = await start();
  cluster.network({ delayMs: [5, 40] });
  const { replica } = coreOf(leader);
  const before = replica.appliedIndex;
  const compared = (): number[] =>
    cluster.nodes.map((node) => coreOf(node).consistencyCheck.comparedIndex);
  // These calls are slower than Raft's messages, so the first try always comes too late.
  for (const { consistencyCheck } of cluster.nodes.map(coreOf)) {
    const answer = consistencyCheck.answer.bind(consistencyCheck);
    consistencyCheck.answer = async (request) =>
      cluster.clock.sleep(300).then(async () => answer(request));
  }
  const untilMs = cluster.nowMs + 3 * compareMs;
  while (cluster.nowMs < untilMs) await orders.produce("load");
  expect(Math.min(...compared())).toBeGreaterThan(before);
  const { lastIndex } = replica.status();
  cluster.network({});
  await cluster.advance(5 * compareMs);
  expect([...compared(), replica.status().lastIndex]).toEqual(Array(4).fill(lastIndex));
  expect(await findings()).toEqual([]);
});

/** n2 differs from the leader n1, while n3 is away until it needs a snapshot. */
async function startDisputed(intervalMs = compareMs) {
  const started = await start(3, intervalMs);
  const { cluster, orders } = started;
  await cluster.node("n3").stop();
  for (let count = 0; count < 8; count += 1) await orders.produce(Buffer.alloc(600_000));
  await cluster.settle();
  addCursor(cluster.node("n2"));
  const cursorCounts = (): number[] =>
    cluster.nodes.map((node) => coreOf(node).replica.state.cursors.size);
  return { ...started, cursorCounts, away: cluster.node("n3") };
}

test("members that differ without a majority send no snapshot or backup", async () => {
  const { cluster, away, leader, follower, compare, stopped, findings, run } =
    await startDisputed();
  await compare();
  await away.restart();
  await compare();
  expect([stopped(), coreOf(away).replica.snapshotCount]).toEqual([[], 0]);
  expect((await findings())[0]?.detail).toContain("send no snapshots or backups");
  const refusal = "sends no snapshot or backup";
  const backUp = async (node: TestNode): Promise<unknown> =>
    run(coreOf(node).snapshots.send({ indexMin: 0, held: [], isWhole: true }).next());
  await expect(backUp(leader)).rejects.toThrow(refusal);

  // A restart doesn't make a member forget, even if the other side is gone.
  leader.crash();
  await follower.restart();
  await cluster.advance(3 * compareMs);
  await expect(backUp(follower)).rejects.toThrow(refusal);
  expect(coreOf(away).replica.snapshotCount).toBe(0);
});

test("a member that has just started is compared before it sends a snapshot", async () => {
  const { cluster, away, follower, orders, stopped } = await startDisputed(3_600_000);
  await orders.produce("for the checkpoint");
  await cluster.settle();
  await follower.stop();
  await Promise.all([follower.restart(), away.restart()]);
  cluster.network({});
  await cluster.advance(10_000);
  expect([stopped(), coreOf(away).replica.snapshotCount]).toEqual([[], 0]);
});

test("an operator can name the right side, whose state then reaches the others", async () => {
  const { cluster, disks, away, leader, follower, compare, stopped, cursorCounts, run } =
    await startDisputed();
  await compare();
  await away.restart();
  await follower.stop();
  await run(present(disks.get(leader.life?.self.id ?? ""), "a disk").remove("disputed.json"));
  await leader.restart();
  await cluster.until(() => coreOf(away).replica.snapshotCount === 1);
  await follower.restart();
  await compare();
  expect([stopped(), cursorCounts()]).toEqual([[follower.name], [0, 1, 0]]);
});

test("a dispute ends once the states agree again, and its file goes", async () => {
  const { disks, leader, compare, run } = await startDisputed();
  await compare();
  const names = async () => run(present(disks.get(leader.life?.self.id ?? ""), "a disk").list(""));
  expect(await names()).toContain("disputed.json");
  addCursor(leader);
  await compare();
  expect(await names()).not.toContain("disputed.json");
});

test("a member keeps committed entries that the others have lost, and says what to do", async () => {
  const { cluster, disks, orders, leader, follower, findings, stopped, run } = await start();
  const disk = present(disks.get(follower.life?.self.id ?? ""), "it has a disk");
  await cluster.node("n3").stop();
  const names = await run(disk.list("raft"));
  const olderCopies = await Promise.all(
    names.map(async (name) => run(readWholeFile(disk, `raft/${name}`))),
  );
  const { offset } = await orders.produce("the payment");
  // The follower's whole Raft log goes back in time, and then the leader is cut off.
  for (const [at, name] of names.entries())
    await run(replaceFile(disk, `raft/${name}`, olderCopies[at] ?? expect.unreachable()));
  cluster.partition([leader]);
  follower.crash();
  await Promise.all([follower.restart(), cluster.node("n3").restart()]);
  await cluster.until(() => ![undefined, leader].includes(cluster.leader()));
  expect((await orders.produce("another record")).offset).toBe(offset);
  cluster.heal();
  await cluster.advance(3000);

  for (const step of ["running", "restarted"]) {
    expect(stopped(), step).toEqual([leader.name]);
    const [finding] = await findings(leader);
    expect(finding?.detail).toContain("n1 has committed entries that the leader lacks");
    expect(finding?.action).toContain("damage.md#the-cluster-has-lost-entries");
    const [batch] = await run(coreOf(leader).replica.logs.at(1).read(offset, 4096));
    const [record] = decodeBatch(batch ?? expect.unreachable());
    expect(record?.value.toString()).toBe("the payment");
    // Neither these entries nor a snapshot may replace the payment.
    leader.crash({ loseUnsynced: true });
    for (let count = 0; count < 8; count += 1) await orders.produce(Buffer.alloc(600_000));
    await leader.restart();
    await cluster.advance(5000);
  }
});
