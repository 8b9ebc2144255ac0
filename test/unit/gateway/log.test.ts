/** A gateway's log, and what the gateway knows about the members, which do as the test says. */
import { expect, onTestFinished, test, vi } from "vitest";

import { ServerHealth } from "../../../src/client/core/servers/health.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { holeOf } from "../../../src/common/holes.ts";
import { encodeRecords, recordBytes } from "../../../src/common/record.ts";
import type { RecordBatch } from "../../../src/common/record.ts";
import { systemBudget, systemClock, systemRandom } from "../../../src/common/system.ts";
import { gatewayCall } from "../../../src/gateway/call.ts";
import { GatewayCluster } from "../../../src/gateway/cluster.ts";
import type { GatewayLog } from "../../../src/gateway/log.ts";
import { GatewayLogs } from "../../../src/gateway/logs.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import { MembershipHistory } from "../../../src/service/cluster/membership-history.ts";
import { PulledBatches } from "../../../src/testing/simulated/pulled-batches.ts";
import { anybody } from "../service/calls.ts";
import { clusterId, GatewayWorld } from "./gateway-world.ts";

interface Scene {
  readonly world: GatewayWorld;
  readonly members: GatewayMembers;
  readonly log: GatewayLog;
  readonly cluster: GatewayCluster;
  readonly events: string[];
  readonly call: ReturnType<typeof gatewayCall>;
}

/** A gateway that knows the members of the world. */
async function begin(world: GatewayWorld, join = ["cluster:1"]): Promise<Scene> {
  const events: string[] = [];
  const note = (_: object, event: string): void => void events.push(event);
  const members = new GatewayMembers({
    channels: world,
    join,
    clock: systemClock,
    random: systemRandom,
    logger: { info: note, warn: note },
    options: { askMs: 20, urgentAskMs: 5, joinMs: 40 },
  });
  const logs = new GatewayLogs({
    budget: systemBudget,
    members,
    peers: world,
    channels: world,
    random: systemRandom,
    clock: systemClock,
    nodeName: "gw",
    requestTimeoutMs: 500,
  });
  members.start();
  onTestFinished(() => members.close());
  await expect.poll(() => members.answeringCount).toBe(world.listed.length);
  const cluster = new GatewayCluster({
    members,
    peers: world,
    name: "gw",
    history: new MembershipHistory(0),
  });
  const call = gatewayCall({ logs, cluster, members, peers: world });
  return { world, members, log: logs.default, cluster, events, call };
}

const append = { records: encodeRecords([{ value: Buffer.from("a") }]) };

async function failureOf(failing: Promise<unknown>): Promise<ProglogError> {
  return failing.then(
    () => {
      throw new Error("it didn't fail");
    },
    (error: unknown) => ProglogError.from(error),
  );
}

async function offsetsIn(stream: AsyncIterable<{ readonly offset: number }>): Promise<number[]> {
  const offsets: number[] = [];
  for await (const { offset } of stream) offsets.push(offset);
  return offsets;
}

const confirmation = () => new ProglogError("cannot-confirm", "No leader.");

test("an append goes to the leader, marked as relayed", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  expect(await log.produce(append)).toMatchObject({ offset: 10 });
  expect(world.members.map(({ appendCount }) => appendCount)).toEqual([1, 0, 0]);
  expect(log.position()).toEqual({ nodeName: "gw", term: 1, endOffset: 11, position: 0 });
});

test("an append reaches the leader with the caller's time limit and signal", async () => {
  const { log, world } = await begin(new GatewayWorld(1));
  const { signal } = new AbortController();
  const produce = vi.spyOn(world, "produce");
  await log.produce({ ...append, timeoutMs: 70 }, { signal });
  await log.produce(append);
  const leader = expect.objectContaining({ id: "id-1" }) as unknown;
  const sent = { ...append, forwarded: true, log: undefined };
  expect(produce.mock.calls).toEqual([
    [leader, { ...sent, timeoutMs: 70 }, signal],
    [leader, { ...sent, timeoutMs: 500 }, undefined],
  ]);
});

test("an append follows the leader, and no client sees not-leader", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  world.elect(world.member(1));
  await log.produce(append);
  world.kill(world.member(1));
  world.elect(world.member(2));
  await log.produce(append);
  expect(world.members.map(({ appendCount }) => appendCount)).toEqual([0, 1, 1]);
  const hint = { id: "id-9", name: "m9", rpcAddr: "10.0.0.9:8400", httpAddr: "" };
  const refusal = new ProglogError("not-leader", "m9 leads.", { fields: { leader: hint } });
  for (const member of world.members) member.appendErrors.push(refusal, refusal, refusal);
  const error = await failureOf(log.produce(append));
  expect(error).toMatchObject({ outcome: "not_applied", http: 503 });
});

test("an append that may have been applied is never sent again", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  world.member(0).appendErrors.push(new ProglogError("outcome-unknown", "It broke."));
  expect((await failureOf(log.produce(append))).code).toBe("outcome-unknown");
  expect(world.members.map(({ appendCount }) => appendCount)).toEqual([0, 0, 0]);
});

test("asks the leader for an outcome, and the next leader if that one is gone", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const producer = { id: "p/a", sequence: 1 };
  expect(await log.outcome(producer)).toEqual({ type: "never" });
  world.kill(world.member(0));
  world.elect(world.member(1));
  expect(await log.outcome(producer)).toEqual({ type: "never" });
});

test("an append fails with no-quorum if there is neither a leader nor a quorum", async () => {
  const { log, world, members } = await begin(new GatewayWorld(3));
  for (const member of world.members) member.leaderId = null;
  await expect.poll(() => members.leader).toBeUndefined();
  expect((await failureOf(log.produce(append))).code).toBe("no-quorum");
  for (const member of world.members) world.kill(member);
  expect(await failureOf(log.produce(append))).toMatchObject({
    code: "no-quorum",
    outcome: "not_applied",
    retryAfterMs: 1000,
  });
});

test("spreads reads over all members that answer", async () => {
  // On a busy machine, any member can look slow, and would then be avoided.
  const latencies = vi.spyOn(ServerHealth.prototype, "noteRead").mockReturnValue();
  onTestFinished(() => latencies.mockRestore());
  const { log, world } = await begin(new GatewayWorld(3));
  for (let count = 0; count < 30; count += 1) {
    expect((await log.read(count % 10)).value.toString()).toBe(String(count % 10));
  }
  expect(world.members.map(({ readCount }) => readCount)).toEqual([10, 10, 10]);
});

test("asks another member if one can't answer a read", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  for (const code of ["unavailable", "data-damaged", "cannot-confirm", "overloaded"] as const) {
    for (const { readErrors } of world.members.slice(1)) {
      readErrors.push(new ProglogError(code, "Not here."));
    }
    expect((await log.read(3)).offset).toBe(3);
    for (const { readErrors } of world.members) readErrors.length = 0;
  }
  for (const { readErrors } of world.members) readErrors.push(confirmation());
  expect((await failureOf(log.read(99))).code).toBe("cannot-confirm");
});

test("a client doesn't notice that a member refuses the gateway's token", async () => {
  const { log, world } = await begin(new GatewayWorld(2));
  const refusal = new ProglogError("unauthenticated", "Who are you?");
  world.member(0).readErrors.push(refusal, refusal);
  for (let count = 0; count < 2; count += 1) expect((await log.read(3)).offset).toBe(3);
  for (const { readErrors } of world.members) readErrors.push(refusal, refusal, refusal);
  const error = await failureOf(log.read(3));
  expect(error).toMatchObject({ code: "unavailable" });
  expect(error.message).toContain("access file");
});

test("a read of a missing record gets a member's answer, which is confirmed unless the read is local", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  world.grow(5, [world.member(0)]);
  expect((await log.read(14)).offset).toBe(14);
  expect(log.bounds()).toEqual({ startOffset: 0, endOffset: 15 });
  const error = await failureOf(log.read(15));
  expect(error).toMatchObject({ code: "offset-out-of-range", fields: { endOffset: 15 } });
  world.startOffset = 4;
  const trimmed = await failureOf(log.read(3, { consistency: "local" }));
  expect(trimmed).toMatchObject({ code: "offset-trimmed", fields: { startOffset: 4 } });
});

test("all readers that wait for records share one stream of a member", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const offsets = Array.from({ length: 100 }, (_, at) => 10 + (at % 2));
  const waits = offsets.map((offset) =>
    log.read(offset, { waitMs: 5_000, consistency: offset === 10 ? "local" : "linearizable" }),
  );
  await expect.poll(() => world.openStreams).toBe(1);
  const readCount = (): number => world.members.reduce((sum, member) => sum + member.readCount, 0);
  const readBefore = readCount();
  // One member has the records first. The others must not say that the records don't exist.
  world.grow(2, [world.member(0)]);
  expect((await Promise.all(waits)).map(({ offset }) => offset)).toEqual(offsets);
  await expect.poll(() => world.openStreams).toBe(0);
  // The record is read once, not once for each reader that waited for it.
  expect(readCount() - readBefore).toBeLessThan(10);
});

test("a waiting reader gets its record although no member answers for a moment", async () => {
  const { log, world } = await begin(new GatewayWorld(1));
  const waiting = log.read(10, { waitMs: 5_000 });
  await expect.poll(() => world.openStreams).toBe(1);
  world.member(0).readErrors.push(new ProglogError("unavailable", "Member m1 does not answer."));
  world.grow(1);
  expect((await waiting).offset).toBe(10);
});

test("a reader that waits for a distant record isn't sent everything before it", async () => {
  const { log, world } = await begin(new GatewayWorld(1));
  const waiting = log.read(5_000, { waitMs: 5_000 });
  for (let count = 0; count < 10; count += 1) {
    world.grow(300);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  expect(world.member(0).readCount).toBeLessThan(10);
  world.grow(2_000);
  expect((await waiting).offset).toBe(5_000);
  await expect.poll(() => world.openStreams).toBe(0);
});

test("a reader that leaves during the read ends at once, and the others get the record", async () => {
  const { log, world } = await begin(new GatewayWorld(1));
  const leaving = new AbortController();
  const [gone, staying] = [
    log.read(10, { waitMs: 5_000, signal: leaving.signal }),
    log.read(10, { waitMs: 5_000 }),
  ];
  await expect.poll(() => world.openStreams).toBe(1);
  const silence = new ProglogError("unavailable", "Member m1 does not answer.");
  world.member(0).readErrors.push(silence, silence);
  world.grow(1);
  await expect.poll(() => world.member(0).readErrors.length).toBeLessThan(2);
  const reason = new ProglogError("unavailable", "The reader has left.");
  leaving.abort(reason);
  expect(await failureOf(gone)).toBe(reason);
  expect((await staying).offset).toBe(10);
});

test("waiting readers get their record although the member whose log the gateway followed has died", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const waiting = log.read(10, { waitMs: 5_000 });
  await expect.poll(() => world.openStreams).toBe(1);
  for (const at of [1, 2]) world.kill(world.member(at));
  await expect.poll(() => world.openStreams).toBe(1);
  world.grow(1);
  expect((await waiting).offset).toBe(10);
});

test("a read waits for its record, but not longer than asked to", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const waiting = log.read(10, { waitMs: 5_000 });
  world.grow(1);
  expect((await waiting).offset).toBe(10);
  expect((await failureOf(log.read(11, { waitMs: 20 }))).code).toBe("offset-out-of-range");
  await expect.poll(() => world.openStreams).toBe(0);
});

test("a page ends at a confirmed end, or when it is full", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  world.grow(2, [world.member(0)]);
  const range = { limit: 100, bytesMax: 1_000 };
  for (let count = 0; count < 3; count += 1) {
    world.member(1).endOffset = 10;
    world.member(2).endOffset = 10;
    const page = await log.list({ from: { kind: "offset", offset: 8 }, ...range });
    expect(page.records.map(({ offset }) => offset)).toEqual([8, 9, 10, 11]);
    expect(page).toMatchObject({ next: 12, endOffset: 12, startOffset: 0 });
  }
  const few = await log.list({ from: { kind: "earliest" }, limit: 3, bytesMax: 1_000 });
  expect(few).toMatchObject({ next: 3, records: [{ offset: 0 }, { offset: 1 }, { offset: 2 }] });
  const bytesMax = 2 * recordBytes({ value: Buffer.from("0") });
  const small = await log.list({ from: { kind: "earliest" }, limit: 100, bytesMax });
  expect(small.records).toHaveLength(2);
  await expect.poll(() => world.openStreams).toBe(0);
});

test("only a page that reaches the end of the log needs a leader", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  for (const member of world.members) member.leaderId = null;
  const page = await log.list({ from: { kind: "earliest" }, limit: 5, bytesMax: 1_000 });
  expect(page.next).toBe(5);
  const error = await failureOf(log.list({ from: { kind: "earliest" }, limit: 50, bytesMax: 99 }));
  expect(error.code).toBe("cannot-confirm");
  const local = { consistency: "local", limit: 50, bytesMax: 1_000 } as const;
  expect((await log.list({ from: { kind: "earliest" }, ...local })).next).toBe(10);
});

test("a page can start at the log's end, some records before the end, at a time, or at the trimmed start", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const starts = [
    [{ kind: "latest" }, 10],
    [{ kind: "before-end", count: 0 }, 10],
    [{ kind: "before-end", count: 4 }, 6],
    [{ kind: "before-end", count: 40 }, 0],
    [{ kind: "timestamp", timestampMs: 7 }, 7],
    [{ kind: "timestamp", timestampMs: 0 }, 0],
    [{ kind: "timestamp", timestampMs: 99 }, 10],
  ] as const;
  for (const [from, start] of starts) {
    const { records } = await log.list({ from, limit: 1, bytesMax: 100 });
    expect(records.map(({ offset }) => offset)).toEqual(start === 10 ? [] : [start]);
    const [first] = await offsetsIn(log.stream({ from, follow: false }));
    expect(first).toBe(start === 10 ? undefined : start);
  }
  world.startOffset = 5;
  const page = await log.list({ from: { kind: "earliest" }, limit: 1, bytesMax: 100 });
  expect(page).toMatchObject({ records: [{ offset: 5 }], next: 6 });
  // The gateway doesn't know yet that the log starts at 5.
  const late = await log.list({
    from: { kind: "before-end", count: 40 },
    limit: 1,
    bytesMax: 100,
  });
  expect(late).toMatchObject({ records: [{ offset: 5 }], next: 6 });
  for (const from of [{ kind: "earliest" }, { kind: "before-end", count: 40 }] as const) {
    expect(await offsetsIn(log.stream({ from, follow: false }))).toEqual([5, 6, 7, 8, 9]);
  }
  const below = { kind: "offset", offset: 4 } as const;
  for (const call of [
    log.stream({ from: below, follow: false }).next(),
    log.list({ from: below, limit: 1, bytesMax: 100 }),
  ]) {
    expect(await failureOf(call)).toMatchObject({ code: "offset-trimmed" });
  }
});

test("a page has the records that were read before the next ones were trimmed", async () => {
  const world = new GatewayWorld(1);
  const to = world.to.bind(world);
  const found: RecordBatch[] = [{ offset: 0, count: 1, timestampMs: 0, ...append }];
  const next = async (): Promise<IteratorResult<RecordBatch, void>> => {
    const value = found.shift();
    if (value !== undefined) return Promise.resolve({ value });
    throw new ProglogError("offset-trimmed", "Too late.", { fields: { startOffset: 5 } });
  };
  const consumeBatches = () => new PulledBatches(next, () => undefined);
  world.to = (address) => ({ ...to(address), consumeBatches });
  const { log } = await begin(world);
  const page = await log.list({ from: { kind: "earliest" }, limit: 9, bytesMax: 100 });
  expect(page).toMatchObject({ records: [{ offset: 0 }], next: 1 });
});

test("holes and purgeCount pass through, and a page leaves the holes out", async () => {
  const world = new GatewayWorld(1);
  const to = world.to.bind(world);
  const stored = [holeOf(0, 9, 0), { offset: 9, count: 1, timestampMs: 0, ...append }];
  const consumeBatches = ({ purgeCount }: { readonly purgeCount?: number | undefined }) => {
    const left = stored.values();
    const next = async (): Promise<IteratorResult<RecordBatch, void>> => {
      if (purgeCount === 2) return left.next();
      throw new ProglogError("tombstones-purged", "Too late.");
    };
    return new PulledBatches(next, () => undefined);
  };
  world.to = (address) => ({ ...to(address), consumeBatches });
  const { log } = await begin(world);
  const request = { from: { kind: "earliest" }, limit: 9, bytesMax: 100, purgeCount: 2 } as const;
  expect(await log.list(request)).toMatchObject({ records: [{ offset: 9 }], next: 10 });
  expect(await offsetsIn(log.stream({ ...request, follow: false }))).toEqual([0, 9]);
  const refusal = await failureOf(log.list({ ...request, purgeCount: 1 }));
  expect(refusal.code).toBe("tombstones-purged");
});

test("a page from beyond the end doesn't change where the log ends, and later readers still wait", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  for (const match of [undefined, { key: "99" }]) {
    const from = { kind: "offset", offset: 99 } as const;
    const page = await log.list({ from, match, limit: 5, bytesMax: 100 });
    expect(page).toEqual({ records: [], next: 99, startOffset: 0, endOffset: 10 });
  }
  const waiting = log.read(10, { waitMs: 5_000 });
  await expect.poll(() => world.openStreams).toBe(1);
  world.grow(1);
  expect((await waiting).offset).toBe(10);
});

test("a stream continues at another member if the one that served it has died", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const stop = new AbortController();
  const seen: number[] = [];
  const from = { kind: "earliest" } as const;
  const reading = (async () => {
    for await (const { offset } of log.stream({ from, follow: true, signal: stop.signal })) {
      seen.push(offset);
    }
  })();
  await expect.poll(() => seen.length).toBe(10);
  for (const victim of [1, 2]) {
    world.kill(world.member(victim));
    world.grow(5);
    await expect.poll(() => seen.length).toBe(10 + victim * 5);
  }
  stop.abort();
  await reading;
  expect(seen).toEqual(Array.from({ length: 20 }, (_, at) => at));
  expect(world.openStreams).toBe(0);
});

// If the answer were `true`, a stream without new records would keep changing its member.
test("it's unknown whether a member has the record after the end of its log", async () => {
  const { members, world } = await begin(new GatewayWorld(1, 10));
  const { rpcAddr } = world.member(0);
  expect([members.holds(rpcAddr, 9), members.holds(rpcAddr, 10)]).toEqual([true, undefined]);
});

test("a range ends where the log ended at the request, even on a member that is behind", async () => {
  const { log, world } = await begin(new GatewayWorld(2));
  world.grow(2, [world.member(0)]);
  const seen: number[] = [];
  const from = { kind: "offset", offset: 7 } as const;
  for await (const { offset } of log.stream({ from, follow: false })) {
    seen.push(offset);
    if (offset === 9) world.grow(5);
  }
  expect(seen).toEqual([7, 8, 9, 10, 11]);
});

test("a stream that no member can serve fails when its time is up", async () => {
  const { log, world } = await begin(new GatewayWorld(2));
  const stream = log.stream({ from: { kind: "earliest" }, follow: true });
  expect((await stream.next()).value).toMatchObject({ offset: 0 });
  for (const member of world.members) world.kill(member);
  expect((await failureOf(stream.next())).code).toBe("unavailable");
});

test("a reader moves from a member that has lost the leader to one that still hears the leader", async () => {
  const { log, world, members } = await begin(new GatewayWorld(2));
  const stop = new AbortController();
  const request = { from: { kind: "latest" }, follow: true, signal: stop.signal } as const;
  const streams = [log.stream(request), log.stream(request)].map(async (stream) => stream.next());
  await expect.poll(() => world.openStreams).toBe(2);
  world.member(1).leaderId = null;
  await expect.poll(() => members.servers.readTarget()).toBe("10.0.0.1:8400");
  world.grow(1, [world.member(0)]);
  for (const next of streams) expect((await next).value).toMatchObject({ offset: 10 });
  stop.abort();
});

test("learns the members from any one of them, and forgets removed ones", async () => {
  const world = new GatewayWorld(4);
  world.listed = ["id-1", "id-2", "id-3"];
  const { members, events } = await begin(world, ["10.0.0.2:8400"]);
  expect(members.count).toBe(3);
  world.listed = ["id-1", "id-2", "id-4"];
  world.grow(1);
  await expect.poll(() => events).toContain("member-gone");
  expect(members.count).toBe(3);
  await expect.poll(() => members.answeringCount).toBe(3);
});

test("finds a cluster again by its name after all its addresses have changed", async () => {
  const { members, world, log } = await begin(new GatewayWorld(3));
  for (const [at, member] of world.members.entries()) member.rpcAddr = `10.0.1.${at + 1}:8400`;
  await expect.poll(() => members.answeringCount).toBe(0);
  world.resolved = world.members.map(({ rpcAddr }) => rpcAddr);
  await expect.poll(() => members.answeringCount).toBe(3);
  expect(await log.produce(append)).toMatchObject({ offset: 10 });
});

test("ignores another cluster behind the same name", async () => {
  const { world, members, events } = await begin(new GatewayWorld(2));
  const stranger = { ...world.member(1), id: "id-x", name: "x", rpcAddr: "10.9.9.9:8400" };
  world.members.push({ ...stranger, clusterId: "another", term: 99, leaderId: "id-x" });
  world.resolved.push(stranger.rpcAddr);
  await expect.poll(() => events).toContain("cluster-refused");
  expect(members.leader?.id).toBe("id-1");
  expect(members.term).toBe(1);
  expect(members.count).toBe(2);
});

test("names both clusters if only another one answers, and doesn't read from it", async () => {
  const { world, members, log, cluster, call } = await begin(new GatewayWorld(3));
  for (const member of world.members) member.clusterId = "another";
  world.kill(world.member(2));
  await expect.poll(() => members.answeringCount).toBe(0);
  const readCounts = world.members.map(({ readCount }) => readCount);
  const failures = [
    await failureOf(log.read(0)),
    await failureOf(log.read(0, { consistency: "local" })),
    await failureOf(log.produce(append)),
    await failureOf(call("removeMember", { id: "id-1" }, anybody)),
  ];
  const both = /another.*c0ffee00.*switched clusters/;
  for (const { code, message } of failures) {
    expect(code).toBe("unavailable");
    expect(message).toMatch(both);
  }
  expect(world.members.map(({ readCount }) => readCount)).toEqual(readCounts);
  const { ready, checks } = cluster.readiness();
  expect(ready).toBe(false);
  expect(checks.find(({ name }) => name === "cluster")).toMatchObject({ ok: false });
  expect(checks.find(({ name }) => name === "cluster")?.detail).toMatch(both);
  expect((await cluster.explain()).summary).toMatch(both);
  world.member(0).clusterId = clusterId;
  await expect.poll(() => members.answeringCount).toBe(1);
  expect(cluster.readiness().ready).toBe(true);
  expect(await log.read(0)).toMatchObject({ offset: 0 });
});

test("shows the cluster as the leader describes it, or as it was last known", async () => {
  const { world, cluster } = await begin(new GatewayWorld(3));
  expect(await cluster.status()).toMatchObject({ source: "leader", leader: { id: "id-1" } });
  expect(cluster.readiness().ready).toBe(true);
  for (const member of world.members) world.kill(member);
  const lost = await cluster.status();
  expect(lost).toMatchObject({ leader: null, quorum: false, readOnly: true, source: "local" });
  expect(lost.members.map(({ alive }) => alive)).toEqual([false, false, false]);
  expect(cluster.readiness().ready).toBe(false);
});

test("changes go to the leader, even to one that has just taken over", async () => {
  const { world, cluster, members, call } = await begin(new GatewayWorld(3));
  await call("transferLeader", { id: "id-2" }, anybody);
  expect(cluster.localStatus().leader?.id).toBe("id-2");
  world.kill(world.member(1));
  world.elect(world.member(2));
  await call("promoteMember", { id: "id-3" }, anybody);
  expect(world.promoted).toEqual(["id-3"]);
  await call("removeMember", { id: "id-2" }, anybody);
  world.grow(1);
  await expect.poll(() => members.count).toBe(2);
  for (const member of world.members) world.kill(member);
  expect((await failureOf(call("removeMember", { id: "id-1" }, anybody))).code).toBe("no-quorum");
});

test.each([0, -1, 2 ** 32, 1e15])("refuses %d copies before sending the request", async (w) => {
  const { log, world } = await begin(new GatewayWorld(3));
  const error = await failureOf(log.produce({ ...append, writeConcern: w }));
  expect(error).toMatchObject({ code: "write-concern-unsatisfiable", outcome: "not_applied" });
  expect(world.member(0).appendCount).toBe(0);
});

test("reads by key go on after the last progress if a member fails", async () => {
  const { log, world } = await begin(new GatewayWorld(3));
  const from = { kind: "offset", offset: 2 } as const;
  const match = { key: "7" };
  const page = await log.list({ from, match, limit: 10, bytesMax: 100 });
  expect([page.records.map(({ offset }) => offset), page.next]).toEqual([[7], 10]);
  expect(await log.list({ from, match, limit: 1, bytesMax: 100 })).toMatchObject({ next: 8 });
  const stop = new AbortController();
  const { signal } = stop;
  const stream = log.stream({ from, match: { key: "11" }, follow: true, signal });
  for (let next = 3; next <= 10; next += 1) {
    expect((await stream.next()).value).toMatchObject({ offset: next, count: 0 });
  }
  // If the next member began again at the start, it would say that those records are gone.
  world.startOffset = 10;
  const coming = stream.next();
  for (const member of world.members.slice(1)) world.kill(member);
  world.grow(2);
  const found = [(await coming).value, (await stream.next()).value];
  expect(found).toMatchObject([
    { offset: 11, count: 0 },
    { offset: 11, count: 1 },
  ]);
  stop.abort();
  await stream.return();
});

test("an append's conditions reach the leader", async () => {
  const { log, world } = await begin(new GatewayWorld(1));
  const ifUnchanged = [{ key: "a", lastOffset: null }];
  await log.produce({ ...append, ifUnchanged });
  expect(world.conditions).toEqual([ifUnchanged]);
});

test("reads avoid a follower that answers slowly", async () => {
  const world = new GatewayWorld(3);
  const slow = world.member(2);
  let lostMs = 0;
  const now = systemClock.now.bind(systemClock);
  const to = world.to.bind(world);
  vi.spyOn(world, "to").mockImplementation((address) => ({
    ...to(address),
    read: async (...request) => {
      if (address === slow.rpcAddr) lostMs += 400;
      return to(address).read(...request);
    },
  }));
  const time = vi.spyOn(systemClock, "now").mockImplementation(() => now() + lostMs);
  onTestFinished(() => time.mockRestore());
  const { log } = await begin(world);
  for (let count = 0; count < 40; count += 1) await log.read(1);
  expect(slow.readCount).toBeGreaterThan(0);
  expect(slow.readCount).toBeLessThan(10);
});
