/** Named logs over three real replicas: created, changed, deleted, and copied by snapshots. */
import { afterEach, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import type { LogService } from "../../../src/service/api.ts";
import { ReplicatedLogs } from "../../../src/service/logs/replicated-logs.ts";
import type { ReplicatedLogsParts } from "../../../src/service/logs/replicated-logs.ts";
import type { PeerCalls } from "../../../src/service/peer-calls.ts";
import { ReplicaNet, until } from "../replica/replica-net.ts";
import { settled } from "../storage/simulated.ts";
import { answering } from "./calls.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

const options = {
  recordBytesMax: 100_000,
  appendBytesMax: 400_000,
  requestTimeoutMs: 5000,
  forwardsWrites: true,
};

/** Asks the leader for outcomes. */
function peersOf(logsOfLeader: () => ReplicatedLogs): PeerCalls {
  const call = answering({
    outcome: async ({ log, producer }) => logsOfLeader().records(log).outcome(producer),
  });
  return { call } as PeerCalls;
}

async function cluster(
  count = 3,
  retention = { retentionBytes: 0, retentionMs: 0 },
): Promise<ReplicatedLogs[]> {
  net = new ReplicaNet(count, 5, { checkpointBytes: 20_000, keepBytes: 1000 });
  await net.startVoters();
  const peers = peersOf(() => leaderOf(all));
  const all = net.members.map(({ id }) =>
    serviceOn(net.replica(id), { id, peers, retention: () => retention }),
  );
  return all;
}

function serviceOn(
  replica: Replica,
  own: Pick<ReplicatedLogsParts, "peers" | "retention"> & { id: string },
): ReplicatedLogs {
  return new ReplicatedLogs({
    random: systemRandom,
    ...own,
    replica,
    clock: systemClock,
    nodeName: own.id,
    options,
    logsMax: 3,
    onDamage: () => undefined,
  });
}

function leaderOf([leader]: readonly ReplicatedLogs[]): ReplicatedLogs {
  if (leader === undefined) throw new Error("the first node leads");
  return leader;
}

function recordsOf(...texts: string[]): { readonly records: Buffer } {
  return { records: encodeRecords(texts.map((text) => ({ value: Buffer.from(text) }))) };
}

/** Until the leader misses n3, it keeps the entries that would spare n3 a snapshot. */
async function healOnceMissed(): Promise<void> {
  const { lastIndex } = net.replica("n3").status();
  await until(() => (net.replica("n1").status().snapshotIndex > lastIndex ? true : undefined));
  net.heal();
}

async function textsIn(log: LogService): Promise<string[]> {
  const request = { from: { kind: "earliest" }, limit: 10_000, bytesMax: 1e7 } as const;
  const { records } = await log.list(request);
  return records.map(({ value }) => value.toString());
}

test("a log can be created, changed and deleted by the leader, and each holds its own records", async () => {
  const [leader, follower] = await cluster();
  if (leader === undefined || follower === undefined) throw new Error("there are three nodes");
  await expect(follower.put("orders", {})).rejects.toMatchObject({ outcome: "not_applied" });
  const created = await leader.put("orders", { retentionMs: 60_000 });
  expect(created).toMatchObject({ isNew: true, log: { name: "orders", id: 1, endOffset: 0 } });
  expect(await leader.put("orders", { retentionMs: 60_000 })).toMatchObject({ isNew: false });
  expect((await leader.put("orders", { retentionBytes: 5 })).log).toMatchObject({
    retentionBytes: 5,
    retentionMs: 60_000,
  });
  const unlimited = await leader.put("orders", { retentionBytes: 0 });
  expect(unlimited.log).toMatchObject({ retentionBytes: 0, retentionMs: 60_000 });
  const first = await leader.records(1).produce(recordsOf("a", "b"));
  expect(first).toMatchObject({ offset: 0, count: 2 });
  await leader.default.produce(recordsOf("default"));
  expect((await follower.find("orders")).endOffset).toBeGreaterThanOrEqual(0);
  expect(await textsIn(follower.records(1))).toEqual(["a", "b"]);
  expect(await textsIn(follower.default)).toEqual(["default"]);
  const { logs } = await leader.list({ limit: 10 });
  expect(logs.map(({ name, id, endOffset }) => [name, id, endOffset])).toEqual([
    ["default", 0, 1],
    ["orders", 1, 2],
  ]);
  await leader.delete("orders");
  await expect(leader.records(1).produce(recordsOf("late"))).rejects.toMatchObject({
    code: "unknown-log",
    outcome: "not_applied",
  });
  // A new log with the same name has a new number, so the old number never leads to its records.
  expect((await leader.put("orders", {})).log).toMatchObject({ id: 2, endOffset: 0 });
  await expect(textsIn(leader.records(1))).rejects.toMatchObject({ code: "unknown-log" });
});

test("a node that has just become leader changes the log that has the name now", async () => {
  const all = await cluster();
  const names = ["orders", "bills"];
  for (const name of names) await leaderOf(all).put(name, {});
  const leader = net.replica("n1");
  const { appliedIndex } = leader;
  const isLevel = (id: string): boolean => net.replica(id).appliedIndex === appliedIndex;
  await until(() => (isLevel("n2") && isLevel("n3") ? true : undefined));
  const { commitIndex } = leader.status();
  // The other nodes get the next two entries, but don't learn that they are committed.
  net.passes = (message) =>
    message.type !== "appendRequest" || message.from !== "n1" || message.commitIndex <= commitIndex;
  const retention = { retentionBytes: 0, retentionMs: 0 };
  await Promise.all([
    leader.changeLogs({ delete: [1, 2] }),
    leader.changeLogs({ create: names.map((name) => ({ name, ...retention })) }),
  ]);
  const elected = new Promise<readonly [ReplicatedLogs, unknown, Promise<unknown>]>((resolve) => {
    for (const [at, logs] of all.entries()) {
      const replica = net.replica(`n${String(at + 1)}`);
      const end = replica.onChange(() => {
        if (replica === leader || !replica.isLeader) return;
        end();
        const known = names.map((name) => replica.state.logTable.find(name));
        resolve([logs, known, Promise.all([logs.put("orders", {}), logs.delete("bills")])]);
      });
    }
  });
  net.crash("n1");
  const [logs, known, answers] = await elected;
  expect(known).toEqual([1, 2]);
  expect(await answers).toMatchObject([{ isNew: false, log: { id: 3 } }, undefined]);
  await expect(logs.find("bills")).rejects.toMatchObject({ code: "unknown-log" });
});

test("the settings of the default log are those that were given last, or the node's options", async () => {
  const [leader] = await cluster(1);
  if (leader === undefined) throw new Error("there is a node");
  for (const retentionBytes of [5, 7, 0]) {
    const { log } = await leader.put("default", { retentionBytes });
    expect(log).toMatchObject({ retentionBytes, retentionMs: 0 });
    expect((await leader.find("default")).retentionBytes).toBe(retentionBytes);
  }
});

test("a new log takes settings that aren't given from the node's options", async () => {
  const retention = { retentionBytes: 5000, retentionMs: 60_000 };
  const [leader] = await cluster(1, retention);
  if (leader === undefined) throw new Error("there is a node");
  expect((await leader.put("a", {})).log).toMatchObject(retention);
  const { log } = await leader.put("b", { retentionMs: 0 });
  expect(log).toMatchObject({ retentionBytes: 5000, retentionMs: 0 });
});

test("records are found by key and by prefix, wherever the page or stream starts", async () => {
  const [leader] = await cluster(1);
  if (leader === undefined) throw new Error("there is a node");
  const { default: log } = leader;
  const all = { from: { kind: "earliest" }, limit: 100, bytesMax: 1e6 } as const;
  const match = { key: "order-7" };
  await expect(log.list({ ...all, match })).rejects.toMatchObject({ code: "keys-not-kept" });
  await leader.put("default", { keys: true });
  expect((await leader.find("default")).keys).toBe(true);
  const keys = ["order-7", "order-70", undefined, "order-7", "customer-é", "order-7", ""];
  for (const [at, key] of keys.entries()) {
    const value = Buffer.from(String(at));
    const content = key === undefined ? { value } : { value, key };
    // Some records share an append.
    await log.produce({ records: encodeRecords([content, { value: Buffer.from("no key") }]) });
  }
  const found = async (request: object): Promise<unknown[]> => {
    const { records, next } = await log.list({ ...all, match, ...request });
    return [...records.map(({ offset }) => offset), next];
  };
  expect(await found({})).toEqual([0, 6, 10, 14]);
  expect(await found({ limit: 2 })).toEqual([0, 6, 7]);
  expect(await found({ from: { kind: "offset", offset: 7 } })).toEqual([10, 14]);
  expect(await found({ from: { kind: "latest" } })).toEqual([14]);
  expect(await found({ match: { keyPrefix: "order-7" } })).toEqual([0, 2, 6, 10, 14]);
  expect(await found({ match: { key: "customer-é" } })).toEqual([8, 14]);
  expect(await found({ match: { key: "" } })).toEqual([12, 14]);
  expect(await found({ match: { keyPrefix: "" } })).toEqual([0, 2, 6, 8, 10, 12, 14]);
  expect(await found({ match: { key: "other" } })).toEqual([14]);
  const places: unknown[] = [];
  const stream = log.stream({ from: { kind: "offset", offset: 1 }, follow: false, match });
  for await (const { offset, count } of stream) places.push([offset, count]);
  expect(places).toEqual([
    [6, 1],
    [10, 1],
    [14, 0],
  ]);
});

test("a stream by key says how far it has got, even if the log then stays quiet", async () => {
  const [leader] = await cluster(1);
  if (leader === undefined) throw new Error("there is a node");
  await leader.put("default", { keys: true });
  await leader.default.produce(recordsOf("a", "b"));
  const request = { from: { kind: "earliest" }, follow: true, match: { key: "mine" } } as const;
  const stream = leader.default.stream(request)[Symbol.asyncIterator]();
  expect((await stream.next()).value).toMatchObject({ offset: 2, count: 0 });
  await stream.return?.();
});

test("each log remembers its own producers", async () => {
  const [leader] = await cluster(1);
  if (leader === undefined) throw new Error("there is a node");
  await leader.put("a", {});
  await leader.put("b", {});
  const producer = { id: "p/till", sequence: 7 };
  for (const id of [2, 1, 0]) {
    const log = leader.records(id);
    expect(await log.produce({ ...recordsOf(String(id)), producer })).toEqual(
      expect.not.objectContaining({ isDuplicate: true }),
    );
    const again = await log.produce({ ...recordsOf(String(id)), producer });
    expect(again).toMatchObject({ offset: 0, isDuplicate: true });
    expect(await log.outcome(producer)).toMatchObject({ type: "applied", offset: 0 });
    // The append wants more copies than there are members, but it's already in the log.
    const wanted = { ...recordsOf(String(id)), producer, writeConcern: 2 };
    await expect(log.produce(wanted)).rejects.toMatchObject({
      code: "write-concern-timeout",
      fields: { offset: 0 },
    });
    expect(await log.outcome({ ...producer, sequence: 6 })).toMatchObject({ type: "unknown" });
  }
});

test("a node that is behind asks the leader about the outcome in the same log", async () => {
  const [leader, behind] = await cluster();
  if (leader === undefined || behind === undefined) throw new Error("there are three nodes");
  await leader.put("a", {});
  await until(() => (net.replica("n2").logs.has(1) ? true : undefined));
  holdBack("n2");
  const producer = { id: "p/till", sequence: 1 };
  const { offset } = await leader.records(1).produce({ ...recordsOf("x"), producer });
  expect(await behind.records(1).outcome(producer)).toMatchObject({ type: "applied", offset });
});

test("a node that is behind reads by key as soon as the log keeps keys", async () => {
  const [leader, behind] = await cluster();
  if (leader === undefined || behind === undefined) throw new Error("there are three nodes");
  holdBack("n2");
  await leader.put("default", { keys: true });
  const records = encodeRecords([{ key: "a", value: Buffer.from("x") }]);
  await leader.default.produce({ records });
  const request = { from: { kind: "earliest" }, limit: 9, bytesMax: 100 } as const;
  const match = { key: "a" };
  const local = behind.default.list({ ...request, match, consistency: "local" });
  await expect(local).rejects.toMatchObject({ code: "keys-not-kept" });
  const page = behind.default.list({ ...request, match });
  net.passes = () => true;
  expect((await page).records).toMatchObject([{ offset: 0, key: "a" }]);
});

/** From now on, the node gets no entries. It still hears its leader. */
function holdBack(id: string): void {
  net.passes = ({ to, ...message }) =>
    to !== id || message.type !== "appendRequest" || message.entries.length === 0;
}

test("readers that wait for a deleted log get unknown-log", async () => {
  const [leader] = await cluster(1);
  if (leader === undefined) throw new Error("there is a node");
  await leader.put("a", {});
  const stream = leader.records(1).stream({ from: { kind: "earliest" }, follow: true });
  const waiting = [stream.next(), leader.records(1).read(0, { waitMs: 600_000 })];
  const ended = Promise.allSettled(waiting);
  await new Promise((resolve) => setTimeout(resolve, 20));
  await leader.delete("a");
  for (const end of await ended) expect(end).toMatchObject({ reason: { code: "unknown-log" } });
});

test("refuses a log above the limit, and one with an invalid name", async () => {
  const [leader] = await cluster(1);
  if (leader === undefined) throw new Error("there is a node");
  for (const name of ["a", "b", "c"]) await leader.put(name, {});
  await expect(leader.put("d", {})).rejects.toMatchObject({ code: "too-many-logs" });
  await leader.delete("b");
  await leader.put("d", {});
  for (const name of ["", "..", "a b", "x".repeat(250), "ä"]) {
    await expect(leader.put(name, {})).rejects.toMatchObject({ code: "invalid-request" });
  }
  await expect(leader.delete("default")).rejects.toThrow(ProglogError);
});

test("a read of a new log waits until the node knows the log", async () => {
  const [leader, , behind] = await cluster();
  if (leader === undefined || behind === undefined) throw new Error("there are three nodes");
  net.cut("n3");
  await leader.put("a", {});
  await leader.records(1).produce(recordsOf("first"));
  net.heal();
  expect(net.replica("n3").logs.has(1)).toBe(false);
  const local = {
    from: { kind: "earliest" },
    limit: 1,
    bytesMax: 1,
    consistency: "local",
  } as const;
  expect((await behind.records(1).list(local)).records).toHaveLength(1);
  expect(await textsIn(behind.records(1))).toEqual(["first"]);
  await expect(textsIn(behind.records(2))).rejects.toMatchObject({ code: "unknown-log" });
});

test("a snapshot can have logs without records", async () => {
  const [leader] = await cluster();
  if (leader === undefined) throw new Error("there are three nodes");
  net.cut("n3");
  await leader.put("empty", {});
  const long = "x".repeat(10_000);
  for (let at = 0; at < 40; at += 1)
    await leader.default.produce(recordsOf(`${String(at)}${long}`));
  await healOnceMissed();
  await until(() => (net.replica("n3").logs.has(1) ? true : undefined));
  expect(net.snapshotParts).toBeGreaterThan(0);
  expect(net.replica("n3").logs.default.endOffset).toBe(40);
});

test("a reader that waits is told of records that come with a snapshot", async () => {
  const [leader, , behind] = await cluster();
  if (leader === undefined || behind === undefined) throw new Error("there are three nodes");
  await leader.put("a", {});
  await until(() => (net.replica("n3").logs.has(1) ? true : undefined));
  const stream = behind.records(1).stream({ from: { kind: "earliest" }, follow: true });
  const first = stream.next();
  await settled();
  net.cut("n3");
  await leader.records(1).produce(recordsOf("last"));
  // No entry after the snapshot changes the log.
  const long = "x".repeat(10_000);
  for (let at = 0; at < 40; at += 1) await leader.default.produce(recordsOf(long));
  await healOnceMissed();
  expect((await first).value).toMatchObject({ offset: 0, count: 1 });
  expect(net.snapshotParts).toBeGreaterThan(0);
  await stream.return();
});

test("a node that was away gets all logs by a snapshot, and drops deleted ones", async () => {
  const [leader, , behind] = await cluster();
  if (leader === undefined || behind === undefined) throw new Error("there are three nodes");
  for (const name of ["a", "b"]) await leader.put(name, {});
  for (const id of [1, 2]) await leader.records(id).produce(recordsOf("before"));
  await until(() => (net.replica("n3").logs.has(2) ? true : undefined));
  net.cut("n3");
  await leader.delete("b");
  await leader.put("c", {});
  const long = "x".repeat(10_000);
  for (let at = 0; at < 40; at += 1) {
    for (const id of [0, 1, 3]) await leader.records(id).produce(recordsOf(`${String(at)}${long}`));
  }
  await healOnceMissed();
  await until(() => {
    const { logs } = net.replica("n3");
    return logs.has(3) && logs.stateOf(3).endOffset === 40 ? true : undefined;
  });
  expect(net.snapshotParts).toBeGreaterThan(3);
  expect(await textsIn(behind.records(1))).toEqual(await textsIn(leader.records(1)));
  expect(await textsIn(behind.records(3))).toHaveLength(40);
  await expect(textsIn(behind.records(2))).rejects.toMatchObject({ code: "unknown-log" });
  expect(await behind.records(1).produce(recordsOf("x")).catch(ProglogError.from)).toBeDefined();
});

test("a node doesn't report its logs as unknown while it installs a snapshot", async () => {
  const [leader, , behind] = await cluster();
  if (leader === undefined || behind === undefined) throw new Error("there are three nodes");
  await leader.put("a", {});
  await leader.records(1).produce(recordsOf("first"));
  await until(() => (net.replica("n3").logs.has(1) ? true : undefined));
  const [busy, follower] = [1, 2].map(() =>
    behind.records(1).stream({ from: { kind: "earliest" }, follow: true }),
  ) as [ReturnType<LogService["stream"]>, ReturnType<LogService["stream"]>];
  await busy.next();
  await follower.next();
  const idle = follower.next();
  const disk = net.disk("n3");
  const makeDirectory = disk.makeDirectory.bind(disk);
  let goOn = (): void => undefined;
  const held = new Promise<void>((resolve) => (goOn = resolve));
  disk.makeDirectory = async (name) => {
    if (!net.replica("n3").logs.has(1)) await held;
    return makeDirectory(name);
  };
  net.cut("n3");
  // A log is missing only while it gets new files, so this fills more than a segment.
  const long = "x".repeat(30_000);
  for (let at = 0; at < 40; at += 1) {
    for (const id of [0, 1]) await leader.records(id).produce(recordsOf(`${String(at)}${long}`));
  }
  await healOnceMissed();
  await until(() => (net.replica("n3").logs.has(1) ? undefined : true));
  const local = { from: { kind: "earliest" }, limit: 1, bytesMax: 1 } as const;
  const reading = behind.records(1).list({ ...local, consistency: "local" });
  const passing = { code: "cannot-confirm", retryable: true };
  await expect(reading).rejects.toMatchObject(passing);
  await expect(busy.next()).rejects.toMatchObject(passing);
  const [found, listed] = [behind.find("a"), behind.list({ limit: 10 })];
  goOn();
  expect(await found).toMatchObject({ id: 1, endOffset: 41 });
  expect((await listed).logs.map(({ name }) => name)).toEqual(["a", "default"]);
  expect((await idle).value).toMatchObject({ offset: 1 });
  await follower.return();
});
