/** The log as clients use it, over whole replicas: hits, misses and the ends of ranges. */
import { afterEach, describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { Replica } from "../../../../src/replica/replica.ts";
import type {
  AppendRequest,
  CommittedAppend,
  RangeStart,
  StreamRequest,
} from "../../../../src/service/api.ts";
import type { PeerCalls } from "../../../../src/service/peer-calls.ts";
import { ReplicatedLog } from "../../../../src/service/records/replicated-log.ts";
import { producerLimits } from "../../../../src/state-machine/producers.ts";
import { storeName } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { ReplicaNet, append, until } from "../../replica/replica-net.ts";
import { settled } from "../../storage/simulated.ts";
import { answering } from "../calls.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

async function unreachable(): Promise<never> {
  throw new ProglogError("unavailable", "No node answers.");
}

const noPeers: PeerCalls = {
  identify: unreachable,
  form: unreachable,
  join: unreachable,
  call: unreachable,
  produce: unreachable,
};

const options = {
  recordBytesMax: 100_000,
  appendBytesMax: 400_000,
  requestTimeoutMs: 2000,
  forwardsWrites: false,
};

function serviceOf(
  replica: Replica,
  fields: Partial<typeof options> = {},
  peers = noPeers,
  onDamage: (error: DamageError) => void = () => undefined,
) {
  return new ReplicatedLog({
    replica,
    peers,
    clock: systemClock,
    nodeName: "n1",
    options: { ...options, ...fields },
    onDamage,
  });
}

function request(...texts: string[]): CommittedAppend {
  return { records: encodeRecords(texts.map((text) => ({ value: Buffer.from(text) }))) };
}

async function one(seed: number, texts: readonly string[] = []): Promise<ReplicatedLog> {
  net = new ReplicaNet(1, seed);
  await net.start("n1");
  const leader = await net.leader();
  for (const text of texts) await append(leader, [text]);
  return serviceOf(leader);
}

async function three(seed: number): Promise<Replica> {
  net = new ReplicaNet(3, seed);
  return net.startVoters();
}

async function failure(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => "no failure",
    (error: unknown) => error,
  );
}

async function valuesOf(log: ReplicatedLog, stream: StreamRequest): Promise<string[]> {
  const found: string[] = [];
  const { decodeBatch } = await import("../../../../src/common/record.ts");
  for await (const batch of log.stream(stream)) {
    for (const record of decodeBatch(batch)) found.push(record.value.toString());
  }
  return found;
}

const texts = (records: readonly { readonly value: Buffer }[]): string[] =>
  records.map(({ value }) => value.toString());

test("reads a record back with its offset and time", async () => {
  const log = await one(1);
  const receipt = await log.produce(request("a", "b"));
  expect(receipt).toMatchObject({ offset: 0, count: 2 });
  expect(await log.read(1)).toMatchObject({ offset: 1, timestampMs: receipt.timestampMs });
  expect((await log.read(1)).value.toString()).toBe("b");
});

test.each([
  ["no record", { records: Buffer.alloc(0) }, "invalid-request"],
  ["bytes that aren't records", { records: Buffer.from("abc") }, "invalid-request"],
  ["a record too large", request("x".repeat(110_000)), "record-too-large"],
  ["too many bytes at once", request(...Array(5).fill("x".repeat(90_000))), "record-too-large"],
  ["an expected offset below zero", { ...request("a"), expectedOffset: -1 }, "invalid-request"],
  ["a fractional expected offset", { ...request("a"), expectedOffset: 0.5 }, "invalid-request"],
  ["no time to wait", { ...request("a"), timeoutMs: 0 }, "invalid-request"],
  ["a time that isn't a number", { ...request("a"), timeoutMs: Number.NaN }, "invalid-request"],
])("an append with %s is refused before it reaches a log", async (_what, bad, code) => {
  const log = await one(2);
  expect(await failure(log.produce(bad))).toMatchObject({ code, outcome: "not_applied" });
  expect(log.bounds().endOffset).toBe(0);
});

test("a miss says where the log ends, and a bad offset is an invalid request", async () => {
  const log = await one(3, ["a"]);
  expect(await failure(log.read(1))).toMatchObject({
    code: "offset-out-of-range",
    fields: { endOffset: 1 },
  });
  for (const offset of [-1, 0.5, 2 ** 53, Number.NaN]) {
    expect(await failure(log.read(offset))).toMatchObject({ code: "invalid-request" });
  }
});

test("a waiting read returns the record when it comes, or fails when time is up", async () => {
  const log = await one(4, ["a"]);
  const waiting = log.read(1, { waitMs: 10_000 });
  await log.produce(request("b"));
  expect((await waiting).value.toString()).toBe("b");
  expect(await failure(log.read(9, { waitMs: 30 }))).toMatchObject({ code: "offset-out-of-range" });
});

test("a page includes every record that was acknowledged before the request", async () => {
  const leader = await three(5);
  const writer = serviceOf(leader);
  const readers = net.members.map(({ id }) => serviceOf(net.replica(id)));
  for (let at = 0; at < 20; at += 1) {
    await writer.produce(request(String(at)));
    for (const reader of readers) {
      const page = await reader.list({
        from: { kind: "earliest" },
        limit: 1000,
        bytesMax: 1_000_000,
      });
      expect(page.next).toBeGreaterThan(at);
      expect(page.records).toHaveLength(page.next);
      expect(page.endOffset).toBeGreaterThanOrEqual(page.next);
    }
  }
});

test("reads and streams on every node include what was acknowledged before the request", async () => {
  const writer = serviceOf(await three(18));
  const readers = net.members.map(({ id }) => serviceOf(net.replica(id)));
  const all: string[] = [];
  for (let at = 0; at < 20; at += 1) {
    all.push(String(at));
    await writer.produce(request(String(at)));
    const found = readers.map(async (log) => {
      const from = { kind: "earliest" } as const;
      return at % 2 === 0 ? valuesOf(log, { from, follow: false }) : texts([await log.read(at)]);
    });
    for (const values of await Promise.all(found)) {
      expect(values).toEqual(at % 2 === 0 ? all : [String(at)]);
    }
  }
});

test("a stream that starts within a batch continues with the batch after it", async () => {
  const log = await one(19);
  await log.produce(request("a", "b", "c", "d"));
  await log.produce(request("e"));
  await log.produce(request("f"));
  const from = { kind: "offset", offset: 2 } as const;
  const values = await valuesOf(log, { from, follow: false });
  expect(values.slice(-4)).toEqual(["c", "d", "e", "f"]);
});

test("serves the intact records before damaged ones, and reports the damage once it is reached", async () => {
  await one(20, ["a", "b", "c"]);
  const replica = await net.leader();
  const commitLog = replica.logs.default;
  const read = commitLog.read.bind(commitLog);
  commitLog.read = async (offset, bytesMax) => {
    if (offset < 2 && bytesMax === 1) return read(offset, bytesMax);
    throw new DamageError("segment", 70, "wrong checksum");
  };
  const damages: DamageError[] = [];
  const log = serviceOf(replica, {}, noPeers, (error) => damages.push(error));
  const from = { kind: "earliest" } as const;
  const stream = log.stream({ from, follow: false });
  expect((await stream.next()).value).toMatchObject({ offset: 0 });
  expect((await stream.next()).value).toMatchObject({ offset: 1 });
  expect(texts((await log.list({ from, limit: 2, bytesMax: 1000 })).records)).toEqual(["a", "b"]);
  expect(damages).toEqual([]);
  expect(await failure(stream.next())).toMatchObject({ code: "data-damaged", retryable: true });
  expect(damages).toHaveLength(1);
});

test("confirms the end of the log before a range starts from it", async () => {
  const leader = await three(6);
  const writer = serviceOf(leader);
  for (let at = 0; at < 20; at += 1) {
    await writer.produce(request(String(at)));
    for (const { id } of net.members) {
      const from = { kind: "before-end", count: 1 } as const;
      const page = await serviceOf(net.replica(id)).list({ from, limit: 1, bytesMax: 1000 });
      expect(texts(page.records)).toEqual([String(at)]);
    }
  }
});

test("a range that starts at the end or at a time starts at the same record on a node that is behind", async () => {
  const writer = serviceOf(await three(22));
  const reader = serviceOf(net.replica("n2"));
  const firstOffsets = {
    page: async (from: RangeStart) => {
      const { records, next } = await reader.list({ from, limit: 9, bytesMax: 1000 });
      return records[0]?.offset ?? next;
    },
    stream: async (from: RangeStart) => {
      const { value } = await reader.stream({ from, follow: true }).next();
      return value?.offset;
    },
  };
  for (const [way, firstOffset] of Object.entries(firstOffsets)) {
    for (const kind of ["latest", "before-end", "timestamp"] as const) {
      // The node still hears its leader, but gets no records.
      net.passes = ({ to, ...message }) =>
        to !== "n2" || message.type !== "appendRequest" || message.entries.length === 0;
      const { timestampMs } = await writer.produce(request("early"));
      while (systemClock.wallNow() <= timestampMs) await settled(1);
      const late = await writer.produce(request("late"));
      const found = firstOffset({ kind, count: 1, timestampMs: late.timestampMs });
      await settled();
      net.passes = () => true;
      await writer.produce(request("next"));
      expect(await found, `${way} from ${kind}`).toBe(late.offset + (kind === "latest" ? 1 : 0));
    }
  }
});

test("a cut-off node answers hits and local reads, but can't confirm a miss", async () => {
  const leader = await three(7);
  await append(leader, ["a"]);
  const follower = net.replica("n3");
  await follower.confirm();
  net.cut("n3");
  const log = serviceOf(follower);
  expect((await log.read(0)).value.toString()).toBe("a");
  expect(await failure(log.read(1))).toMatchObject({ code: "cannot-confirm", retryable: true });
  const local = { consistency: "local" } as const;
  expect(await failure(log.read(1, local))).toMatchObject({ code: "offset-out-of-range" });
  const list = { from: { kind: "earliest" }, limit: 10, bytesMax: 1000 } as const;
  expect(await failure(log.list(list))).toMatchObject({ code: "cannot-confirm" });
  expect(texts((await log.list({ ...list, ...local })).records)).toEqual(["a"]);
  const stream = log.stream({ from: { kind: "earliest" }, follow: false });
  expect(await stream.next()).toMatchObject({ done: false, value: { offset: 0, count: 1 } });
  expect(await failure(stream.next())).toMatchObject({ code: "cannot-confirm" });
});

test("pages end at their limits, and the next one continues without a gap or repeat", async () => {
  const words = Array.from({ length: 50 }, (_, at) => `${at} ${"x".repeat(at * 10)}`);
  const log = await one(8, words);
  for (const limits of [
    { limit: 7, bytesMax: 1_000_000 },
    { limit: 1000, bytesMax: 900 },
    { limit: 1, bytesMax: 1 },
  ]) {
    const found: string[] = [];
    for (let next = 0; next < 50;) {
      const page = await log.list({ from: { kind: "offset", offset: next }, ...limits });
      expect(page.records.length).toBeGreaterThan(0);
      expect(page.records.length).toBeLessThanOrEqual(limits.limit);
      const bytes = page.records.reduce((sum, { value }) => sum + value.length, 0);
      if (page.records.length > 1) expect(bytes).toBeLessThanOrEqual(limits.bytesMax);
      expect(page.records[0]?.offset).toBe(next);
      found.push(...texts(page.records));
      next = page.next;
    }
    expect(found).toEqual(words);
  }
});

test("a page can start in the middle of a batch", async () => {
  const log = await one(9);
  await log.produce(request("a", "b", "c", "d"));
  const page = await log.list({
    from: { kind: "offset", offset: 2 },
    limit: 1,
    bytesMax: 1000,
  });
  expect(texts(page.records)).toEqual(["c"]);
  expect(page.next).toBe(3);
});

test("a page past the end is empty, and continues at the same offset", async () => {
  const log = await one(10, ["a"]);
  const page = await log.list({ from: { kind: "offset", offset: 5 }, limit: 9, bytesMax: 99 });
  expect(page).toMatchObject({ records: [], next: 5, startOffset: 0, endOffset: 1 });
});

test("a stream without follow ends where the log ended at the request", async () => {
  const log = await one(11, ["a", "b", "c"]);
  expect(await valuesOf(log, { from: { kind: "earliest" }, follow: false })).toEqual([
    "a",
    "b",
    "c",
  ]);
  expect(await valuesOf(log, { from: { kind: "latest" }, follow: false })).toEqual([]);
  expect(await valuesOf(log, { from: { kind: "before-end", count: 2 }, follow: false })).toEqual([
    "b",
    "c",
  ]);
});

test("a stream that follows gets every record once and in order, new ones too", async () => {
  const log = await one(12, ["0", "1"]);
  const stop = new AbortController();
  const found: number[] = [];
  const reading = (async () => {
    const from = { kind: "offset", offset: 1 } as const;
    for await (const batch of log.stream({ from, follow: true, signal: stop.signal })) {
      for (let at = 0; at < batch.count; at += 1) found.push(batch.offset + at);
    }
  })();
  for (let at = 2; at < 40; at += 1) {
    await log.produce(at % 3 === 0 ? request("x", "y") : request("x"));
  }
  const { endOffset } = log.bounds();
  await until(() => (found.length === endOffset - 1 ? true : undefined));
  stop.abort();
  await reading;
  expect(found).toEqual(Array.from({ length: endOffset - 1 }, (_, at) => at + 1));
});

test("an aborted signal ends a stream and a waiting read at once", async () => {
  const log = await one(13, ["a"]);
  const stop = new AbortController();
  const { signal } = stop;
  const waiting = failure(log.read(5, { waitMs: 60_000, signal }));
  const from = { kind: "offset", offset: 0 } as const;
  const stream = log.stream({ from, follow: true, signal });
  expect((await stream.next()).done).toBe(false);
  const next = stream.next();
  await new Promise((resolve) => setImmediate(resolve));
  stop.abort();
  expect(await waiting).toBeInstanceOf(ProglogError);
  expect((await next).done).toBe(true);
});

test("stops reading for a page once its caller has left", async () => {
  const log = await one(17, ["a"]);
  const gone = new AbortController();
  const { signal } = gone;
  const list = { from: { kind: "earliest" }, consistency: "local", limit: 1 } as const;
  const listing = failure(log.list({ ...list, bytesMax: 10, signal }));
  gone.abort(new Error("gone"));
  expect(await listing).toEqual(new Error("gone"));
});

// Vitest fails the run on an unhandled rejection. A node would exit.
test("a caller that has left causes no unhandled rejection", async () => {
  const leader = await three(16);
  net.cut("n3");
  const cutOff = net.replica("n3");
  await until(() => (cutOff.contact().leaderId === null ? true : undefined));
  const log = serviceOf(cutOff);
  const { signal } = { signal: AbortSignal.abort() };
  expect(await failure(log.read(9, { signal }))).toBeInstanceOf(ProglogError);
  const list = { from: { kind: "latest" }, limit: 1, bytesMax: 10, signal } as const;
  expect(await failure(log.list(list))).toBeInstanceOf(ProglogError);
  expect(leader.isLeader).toBe(true);
  await new Promise((resolve) => setTimeout(resolve, 50));
});

test("a node that doesn't lead names the leader, and relays an append only if asked to, and only once", async () => {
  const leader = await three(14);
  await append(leader, ["a"]);
  const follower = net.replica("n2");
  await follower.confirm();
  const refused = await failure(serviceOf(follower).produce(request("b")));
  const { id } = leader.status();
  expect(refused).toMatchObject({ code: "not-leader", outcome: "not_applied" });
  expect((refused as ProglogError).leader).toMatchObject({ id });
  const relayed: AppendRequest[] = [];
  const peers: PeerCalls = {
    ...noPeers,
    produce: async (hint, relayedRequest) => {
      expect(hint.id).toBe(id);
      relayed.push(relayedRequest);
      return { offset: 7, count: 1, timestampMs: 1 };
    },
  };
  const forwarding = serviceOf(follower, { forwardsWrites: true }, peers);
  expect(await forwarding.produce(request("b"))).toMatchObject({ offset: 7 });
  expect(await serviceOf(follower, {}, peers).produce(request("c"), { relay: true })).toBeDefined();
  expect(relayed).toHaveLength(2);
  expect(relayed.every(({ forwarded }) => forwarded === true)).toBe(true);
  const again = await failure(forwarding.produce({ ...request("d"), forwarded: true }));
  expect(again).toMatchObject({ code: "not-leader" });
  expect(relayed).toHaveLength(2);
  // A platform timer that is set for more than 24 days fires at once.
  await forwarding.produce({ ...request("e"), timeoutMs: 2 ** 32 - 1 });
  expect(relayed[2]?.timeoutMs).toBe(600_000);
});

test("the outcome of an append is its offset, or that it will never be applied", async () => {
  const log = await one(31);
  const sent = { id: "p/a", sequence: 1 };
  const lost = { id: "p/a", sequence: 2 };
  await log.produce({ ...request("a", "b"), producer: sent });
  const applied = { type: "applied", offset: 0, count: 2 };
  expect(await log.outcome(sent)).toMatchObject(applied);
  expect(await log.outcome(lost)).toEqual({ type: "never" });
  expect(await log.outcome(lost)).toEqual({ type: "never" });
  const late = await failure(log.produce({ ...request("late"), producer: lost }));
  expect(late).toMatchObject({ code: "sequence-too-old", outcome: "not_applied" });
  expect(await log.outcome(sent)).toMatchObject(applied);
  const next = { id: "p/a", sequence: 3 };
  expect(await log.produce({ ...request("c"), producer: next })).toMatchObject({ offset: 2 });
  expect(log.bounds().endOffset).toBe(3);
});

test("an outcome that is asked for during the append waits for it", async () => {
  const log = await one(32);
  const producer = { id: "k/order 7", sequence: 0 };
  const [receipt, outcome] = await Promise.all([
    log.produce({ ...request("a"), producer }),
    log.outcome(producer),
  ]);
  expect(receipt).toMatchObject({ offset: 0 });
  expect(outcome).toMatchObject({ type: "applied", offset: 0, count: 1 });
});

test("an append whose producer has gone on meanwhile will never be applied", async () => {
  const log = await one(37);
  const nth = (sequence: number) => ({ id: "p/a", sequence });
  await log.produce({ ...request("a"), producer: nth(1) });
  const [receipt, outcome] = await Promise.all([
    log.produce({ ...request("b"), producer: nth(3) }),
    log.outcome(nth(2)),
  ]);
  expect(receipt).toMatchObject({ offset: 1 });
  expect(outcome).toEqual({ type: "never" });
});

test("an outcome that can't be decided in time can be asked for again", async () => {
  const leader = await three(38);
  const log = serviceOf(leader, { requestTimeoutMs: 20 });
  net.passes = (message) => message.type !== "appendRequest" || message.entries.length === 0;
  const producer = { id: "p/a", sequence: 1 };
  expect(await failure(log.outcome(producer))).toMatchObject({
    code: "cannot-confirm",
    retryable: true,
  });
  net.passes = () => true;
  expect(await serviceOf(leader).outcome(producer)).toEqual({ type: "never" });
});

test("finds an outcome or answers `unknown`, but not `never`, even if keys are forgotten quickly", async () => {
  const keyCountMax = 2048;
  net = new ReplicaNet(1, 36, { producers: { ...producerLimits, keys: keyCountMax } });
  await net.start("n1");
  const log = serviceOf(await net.leader());
  const orderOf = (at: number) => ({ id: `k/order ${at}`, sequence: 0 });
  await log.produce({ ...request("first"), producer: orderOf(-1) });
  for (let at = 0; at < keyCountMax; at += 1024) {
    const keys = Array.from({ length: 1024 }, (_, nth) => orderOf(at + nth));
    await Promise.all(keys.map(async (producer) => log.produce({ ...request("a"), producer })));
  }
  expect(await log.outcome(orderOf(-1))).toEqual({ type: "unknown" });
  const producer = { id: "k/now", sequence: 0 };
  const late = log.outcome(producer);
  const [receipt, outcome] = await Promise.all([
    log.produce({ ...request("b"), producer }),
    log.outcome(producer),
  ]);
  expect(outcome).toMatchObject({ type: "applied", offset: receipt.offset });
  expect((await late).type).toMatch(/^(unknown|applied)$/);
  expect(await log.outcome(producer)).toEqual(outcome);
});

test("a node that doesn't lead knows decided outcomes, and asks the leader for others", async () => {
  const leader = await three(33);
  const follower = net.replica("n2");
  await follower.confirm();
  const asked: unknown[] = [];
  const peers: PeerCalls = {
    ...noPeers,
    call: answering({
      outcome: async ({ producer }, rpcAddr, terms) => {
        asked.push([rpcAddr, producer, terms]);
        return serviceOf(leader).outcome(producer, { forwarded: true });
      },
    }),
  };
  const log = serviceOf(follower, {}, peers);
  const sent = { id: "p/a", sequence: 1 };
  const receipt = await serviceOf(leader).produce({ ...request("a"), producer: sent });
  await until(() => (log.bounds().endOffset > receipt.offset ? true : undefined));
  expect(await log.outcome(sent)).toMatchObject({ type: "applied", offset: receipt.offset });
  expect(asked).toEqual([]);
  const lost = { id: "p/a", sequence: 2 };
  expect(await log.outcome(lost)).toEqual({ type: "never" });
  expect(asked).toEqual([[net.members[0]?.rpcAddr, lost, { isForwarded: true }]]);
  const again = await failure(log.outcome({ id: "p/b", sequence: 1 }, { forwarded: true }));
  expect(again).toMatchObject({ code: "no-leader" });
});

test("without a quorum, only decided outcomes are known", async () => {
  const leader = await three(34);
  const log = serviceOf(leader);
  const sent = { id: "p/a", sequence: 1 };
  await log.produce({ ...request("a"), producer: sent });
  const { id } = leader.status();
  for (const member of net.members) if (member.id !== id) net.crash(member.id);
  await until(() => (leader.contact().hasQuorum ? undefined : true));
  expect(await log.outcome(sent)).toMatchObject({ type: "applied", offset: 0 });
  const undecided = await failure(log.outcome({ id: "p/a", sequence: 2 }));
  expect(undecided).toMatchObject({ retryable: true });
  expect((undecided as ProglogError).code).toMatch(/^(no-quorum|no-leader|cannot-confirm)$/);
});

test("without a quorum, writes fail at once and reads of existing records work", async () => {
  const leader = await three(15);
  await append(leader, ["a"]);
  const { id } = leader.status();
  for (const member of net.members) if (member.id !== id) net.crash(member.id);
  await until(() => (leader.contact().hasQuorum ? undefined : true));
  const log = serviceOf(leader);
  expect(await failure(log.produce(request("b")))).toMatchObject({
    code: "no-quorum",
    outcome: "not_applied",
  });
  expect((await log.read(0)).value.toString()).toBe("a");
});

test("repeats its answer to a repeated append, and refuses other records with the same sequence or key", async () => {
  const log = await one(7, ["before"]);
  for (const id of ["p/orders", "k/order-7"]) {
    const producer = { id, sequence: 0 };
    const first = await log.produce({ ...request("a", "b"), producer });
    expect(await log.produce({ ...request("a", "b"), producer })).toEqual({
      ...first,
      isDuplicate: true,
    });
    for (const other of [request("a", "c"), request("a"), request("a", "b", "c")]) {
      expect(await failure(log.produce({ ...other, producer }))).toMatchObject({
        code: "sequence-reused",
        outcome: "not_applied",
        fields: { offset: first.offset },
      });
    }
  }
  expect(log.bounds().endOffset).toBe(5);
});

test("recognizes a repeated append among others that share its batch, and after it was trimmed", async () => {
  const log = await one(21);
  const producer = { id: "p/a", sequence: 1 };
  const appends = [request("x"), { ...request("a", "b"), producer }, request("y")];
  const receipts = await Promise.all(appends.map(async (each) => log.produce(each)));
  expect(receipts.map(({ offset }) => offset)).toEqual([0, 1, 3]);
  const repeat = { ...request("a", "b"), producer };
  expect(await log.produce(repeat)).toMatchObject({ offset: 1, count: 2, isDuplicate: true });
  expect(await failure(log.produce({ ...request("x", "a"), producer }))).toMatchObject({
    code: "sequence-reused",
    fields: { offset: 1 },
  });
  await (await net.leader()).trim([[0, 4]]);
  expect(await log.produce(repeat)).toMatchObject({ offset: 1, count: 2, isDuplicate: true });
  expect(log.bounds().endOffset).toBe(4);
});

describe("a log that is trimmed", () => {
  const all = ["a", "b", "c", "d", "e"];

  /** A single node with five records, and its services. */
  async function five(seed: number): Promise<{ log: ReplicatedLog; leader: Replica }> {
    const log = await one(seed, all);
    return { log, leader: await net.leader() };
  }

  const trimmedTo = (startOffset: number): object => ({
    code: "offset-trimmed",
    fields: { startOffset },
  });

  test("is read from its new start unless an offset is given, and refuses offsets before the start", async () => {
    const { log, leader } = await five(31);
    await leader.trim([[0, 2]]);
    expect(log.bounds()).toEqual({ startOffset: 2, endOffset: 5 });
    await expect(log.read(1)).rejects.toMatchObject(trimmedTo(2));
    const from = { kind: "offset", offset: 1 } as const;
    await expect(log.list({ from, limit: 9, bytesMax: 99 })).rejects.toMatchObject(trimmedTo(2));
    await expect(valuesOf(log, { from, follow: false })).rejects.toMatchObject(trimmedTo(2));
    const starts = [
      { kind: "earliest" },
      { kind: "before-end", count: 100 },
      { kind: "timestamp", timestampMs: 0 },
    ] as const;
    for (const start of starts) {
      expect(await valuesOf(log, { from: start, follow: false })).toEqual(["c", "d", "e"]);
      const page = await log.list({ from: start, limit: 1, bytesMax: 99 });
      expect(page).toMatchObject({ records: [{ offset: 2 }], startOffset: 2, next: 3 });
    }
    expect(
      await valuesOf(log, { from: { kind: "offset", offset: 2 }, follow: false }),
    ).toHaveLength(3);
  });

  test("ends a reader that trimming overtakes with offset-trimmed, instead of skipping records", async () => {
    const { log, leader } = await five(32);
    const from = { kind: "earliest" } as const;
    const stop = new AbortController();
    const reading = log.stream({ from, follow: true, signal: stop.signal });
    expect((await reading.next()).value).toMatchObject({ offset: 0 });
    // What was already read is still returned. The records after that are gone.
    for (const text of ["f", "g", "h"]) await log.produce(request(text));
    await leader.trim([[0, 7]]);
    const rest = async (): Promise<number[]> => {
      const offsets: number[] = [];
      for (;;) {
        const { value, done } = await reading.next();
        if (done === true) return offsets;
        offsets.push(value.offset);
      }
    };
    await expect(rest()).rejects.toMatchObject(trimmedTo(7));
  });

  test("gives the next record to a stream that waits at the end", async () => {
    const { log, leader } = await five(33);
    const stop = new AbortController();
    const from = { kind: "latest" } as const;
    const reading = log.stream({ from, follow: true, signal: stop.signal });
    const first = reading.next();
    await leader.trim([[0, 5]]);
    await log.produce(request("f"));
    expect((await first).value).toMatchObject({ offset: 5 });
    stop.abort();
  });

  test("is only trimmed by its leader", async () => {
    await three(34);
    const leader = await net.leader();
    for (const text of all) await append(leader, [text]);
    const [follower] = net.members
      .map(({ id }) => net.replica(id))
      .filter((each) => !each.isLeader);
    await expect(follower?.trim([[0, 3]])).rejects.toMatchObject({ code: "no-leader" });
    await leader.trim([[0, 3]]);
    await until(() =>
      net.members.every(({ id }) => net.replica(id).logs.default.startOffset === 3),
    );
  });
});

test("a read by time reports damage as a read by offset does", async () => {
  const log = await one(1, ["a"]);
  const disk = net.disk("n1");
  const path = `log/${storeName(0)}`;
  await until(() => ((disk.snapshotBytes(path)?.length ?? 0) > 0 ? true : undefined));
  disk.corrupt(path, 70, 0);
  const from = { kind: "timestamp", timestampMs: Date.now() + 60_000 } as const;
  expect(await failure(log.list({ from, limit: 10, bytesMax: 1000 }))).toMatchObject({
    code: "data-damaged",
    retryable: true,
  });
});

test("a page skips records that are trimmed meanwhile, but fails if the request named one as its start", async () => {
  const limits = { limit: 10, bytesMax: 1000 };
  const pageFrom = async (from: RangeStart) => {
    const log = await one(1, ["a", "b", "c"]);
    const commitLog = (await net.leader()).logs.default;
    const read = commitLog.read.bind(commitLog);
    commitLog.read = async (offset, bytesMax) => {
      commitLog.trim(2);
      return read(offset, bytesMax);
    };
    return log.list({ from, ...limits });
  };
  const { records } = await pageFrom({ kind: "earliest" });
  expect(records.map(({ offset }) => offset)).toEqual([2]);
  await net.close();
  expect(await failure(pageFrom({ kind: "offset", offset: 1 }))).toMatchObject({
    code: "offset-trimmed",
    fields: { startOffset: 2 },
  });
});

test("relays an append once, even if the leader's answer is lost", async () => {
  const leader = await three(3);
  const replicas = net.members.map(({ id }) => net.replica(id));
  const follower = await until(() =>
    replicas.find((replica) => replica !== leader && replica.status().leaderId !== null),
  );
  let relays = 0;
  const peers = {
    ...noPeers,
    produce: async () => {
      relays += 1;
      throw new ProglogError("outcome-unknown", "The answer was lost.");
    },
  };
  const log = serviceOf(follower, { forwardsWrites: true }, peers);
  expect(await failure(log.produce(request("a")))).toMatchObject({ outcome: "unknown" });
  expect(relays).toBe(1);
});
