/**
 * The replica's loop: whole replicas on simulated disks, an in-memory network and the real clock.
 */
import { afterEach, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { Replica } from "../../../src/replica/replica.ts";
import { tableKinds } from "../../../src/state-machine/table.ts";
import { ReplicaNet, append, texts, until } from "./replica-net.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

/** Three voters. */
async function three(seed: number, options = {}): Promise<void> {
  net = new ReplicaNet(3, seed, options);
  await net.startVoters();
}

test("a replica has at most 50 public members, and none for a table", async () => {
  net = new ReplicaNet(1, 1);
  const replica = await net.start("n1");
  const members = [replica, Replica.prototype]
    .flatMap((holder) => Object.getOwnPropertyNames(holder))
    .filter((name) => name !== "constructor");
  expect(members.length).toBeLessThanOrEqual(50);
  expect(members.filter((name) => name in tableKinds)).toEqual([]);
});

test("a single node assigns consecutive offsets, and remembers them after a power cut", async () => {
  net = new ReplicaNet(1, 1);
  await net.start("n1");
  const leader = await net.leader();
  expect(await append(leader, ["a", "b"])).toMatchObject({ offset: 0, count: 2 });
  expect(await append(leader, ["c"])).toMatchObject({ offset: 2, count: 1 });
  net.crash("n1");
  await net.start("n1");
  const again = await net.leader();
  await until(() => (again.logs.default.endOffset === 3 ? true : undefined));
  expect(await texts(again)).toEqual(["a", "b", "c"]);
});

test("drops an append whose expected offset doesn't match, and keeps the others of its turn", async () => {
  net = new ReplicaNet(1, 2);
  await net.start("n1");
  const leader = await net.leader();
  const results = await Promise.all([
    append(leader, ["a"], 0),
    append(leader, ["b"], 7),
    append(leader, ["c"]),
    append(leader, ["d"], 2),
  ]);
  const [first, second, third, fourth] = results;
  expect(first).toMatchObject({ offset: 0 });
  expect(second).toBeInstanceOf(ProglogError);
  expect(second).toMatchObject({ code: "expected-offset-mismatch", fields: { actualOffset: 1 } });
  expect(third).toMatchObject({ offset: 1 });
  expect(fourth).toMatchObject({ offset: 2 });
  expect(await texts(leader)).toEqual(["a", "c", "d"]);
});

test("three nodes hold the same records, even after a power cut on each of them", async () => {
  await three(3);
  const acked: string[] = [];
  for (const [round, { id }] of net.members.entries()) {
    const leader = await net.leader();
    for (let at = 0; at < 20; at += 1) {
      const text = `${String(round)}-${String(at)}`;
      const result = await append(leader, [text]);
      expect(result).not.toBeInstanceOf(ProglogError);
      acked.push(text);
    }
    net.crash(id);
    await net.leader();
    await net.start(id);
  }
  const leader = await net.leader();
  await append(leader, ["last"]);
  acked.push("last");
  for (const { id } of net.members) {
    const replica = net.replica(id);
    await until(() => (replica.logs.default.endOffset === acked.length ? true : undefined));
    expect(await texts(replica)).toEqual(acked);
  }
});

test("a confirmed read on a follower sees what was acknowledged before it", async () => {
  await three(4);
  const leader = await net.leader();
  for (let at = 0; at < 30; at += 1) {
    const result = await append(leader, [String(at)]);
    expect(result).toMatchObject({ offset: at });
    for (const { id } of net.members) {
      await net.replica(id).confirm();
      expect(net.replica(id).logs.default.endOffset).toBeGreaterThan(at);
    }
  }
});

test("checkpoints shorten the Raft log, and a start continues from the last one", async () => {
  await three(5, { checkpointBytes: 100_000, keepBytes: 300_000 });
  const leader = await net.leader();
  const big = "x".repeat(5000);
  for (let at = 0; at < 400; at += 1) {
    expect(await append(leader, [`${String(at)} ${big}`])).toMatchObject({ offset: at });
  }
  await until(() => (leader.status().snapshotIndex > 50 ? true : undefined));
  for (const { id } of net.members) {
    net.crash(id);
    await net.start(id);
  }
  const next = await net.leader();
  await until(() => (next.logs.default.endOffset === 400 ? true : undefined));
  expect((await texts(next)).map((text) => Number(text.split(" ")[0]))).toEqual(
    Array.from({ length: 400 }, (_, at) => at),
  );
});

/** A single voter whose Raft log no longer has its first entries. */
async function compacted(seed: number, count: number): Promise<Replica> {
  net = new ReplicaNet(2, seed, { checkpointBytes: 100_000, keepBytes: 100_000 });
  const leader = await (await net.start("n1"), net.leader());
  const big = "x".repeat(5000);
  for (let at = 0; at < count; at += 1) {
    expect(await append(leader, [`${String(at)} ${big}`])).toMatchObject({ offset: at });
  }
  await until(() => (leader.status().snapshotIndex > 50 ? true : undefined));
  return leader;
}

test("§7: a new node takes a snapshot if the log can't serve it any more, and goes on", async () => {
  const leader = await compacted(6, 400);
  const [, member] = net.members;
  if (member === undefined) throw new Error("there are two members");
  const learner = await net.start(member.id);
  await leader.changeConfiguration({ type: "addLearner", member });
  await until(() => (learner.logs.default.endOffset === 400 ? true : undefined));
  expect(await append(leader, ["after"])).toMatchObject({ offset: 400 });
  await until(() => (learner.logs.default.endOffset === 401 ? true : undefined));
  expect(await texts(learner)).toEqual(await texts(leader));
  expect(learner.state.clusterId).toBe("c1");
  net.crash(member.id);
  const again = await net.start(member.id);
  await until(() => (again.logs.default.endOffset === 401 ? true : undefined));
  expect(await texts(again)).toEqual(await texts(leader));
});

test("a snapshot transfer that breaks continues where it stopped", async () => {
  const leader = await compacted(7, 400);
  const [, member] = net.members;
  if (member === undefined) throw new Error("there are two members");
  net.snapshotPartsMax = 4;
  const learner = await net.start(member.id);
  await leader.changeConfiguration({ type: "addLearner", member });
  await until(() => (learner.logs.default.endOffset === 400 ? true : undefined));
  expect(await texts(learner)).toEqual(await texts(leader));
  // 2 MB in chunks of 256 KiB, plus a checkpoint for each try: nothing was sent twice.
  expect(net.snapshotParts).toBeLessThan(20);
});
