/** Producers over gRPC: how each kind of call names them, and how repeated appends are answered. */
import type { ServiceError } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { Outcome } from "../../../../src/gen/log/v1/log.ts";
import type {
  GetOutcomeResponse,
  ProduceBatchRequest,
  ProduceBatchResponse,
  ProduceRequest,
  ProduceResponse,
} from "../../../../src/gen/log/v1/log.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import { keyedProducer, namedProducer } from "../../../../src/service/records/producer.ts";
import { fromServiceError } from "../../../../src/wire/call-errors.ts";
import { fromProduceError } from "../../../../src/wire/described-error.ts";
import {
  ask,
  Collected,
  detailsOf,
  failureOf,
  marked,
  produceRequest,
  recordsOf,
  startLoopback,
  until,
} from "../loopback.ts";
import type { Loopback } from "../loopback.ts";
import { startProxy } from "../peer/peer-net.ts";

const invalidArgument = 3;
const forwarded = "proglog-forwarded";

interface ProducerFields {
  readonly producerId?: string;
  readonly sequence?: bigint;
}

async function produce(
  node: Loopback,
  fields: Partial<ProduceRequest>,
  ...marks: readonly string[]
): Promise<ProduceResponse> {
  const request = { ...produceRequest("a"), ...fields };
  return await ask((answer) => node.logClient.produce(request, marked(...marks), answer));
}

function batch(
  id: number,
  fields: Partial<ProduceBatchRequest>,
  ...values: readonly string[]
): ProduceBatchRequest {
  const records = recordsOf(...values);
  const terms = { expectedOffset: undefined, timeoutMs: 0, traceparents: [] };
  return { id: BigInt(id), records, count: values.length, ...terms, ...fields };
}

/** Sends each batch after the one before it is answered, and returns all answers. */
async function produceBatches(
  node: Loopback,
  requests: readonly ProduceBatchRequest[],
  ...marks: readonly string[]
): Promise<readonly ProduceBatchResponse[]> {
  const stream = node.logClient.produceBatch(marked(...marks));
  const answers = new Collected<ProduceBatchResponse>(stream);
  for (const [ordinal, request] of requests.entries()) {
    stream.write(request);
    await answers.count(ordinal + 1);
  }
  stream.end();
  await answers.end();
  return answers.messages;
}

function producersOf(node: Loopback): unknown[] {
  return node.log.requests.map(({ producer }) => producer);
}

function peerCalls(): GrpcPeerCalls {
  const calls = new GrpcPeerCalls({ clock: systemClock });
  onTestFinished(() => calls.close());
  return calls;
}

function hint(rpcAddr: string) {
  return { id: "leader", name: "leader", rpcAddr, httpAddr: "" };
}

async function startFollower(leaderAddress: string): Promise<Loopback> {
  const follower = await startLoopback();
  follower.log.leader = hint(leaderAddress);
  follower.log.peers = peerCalls();
  return follower;
}

test("a repeated Produce is answered with the original's offset", async () => {
  const node = await startLoopback();
  await produce(node, {});
  const fields = { producerId: "orders", sequence: 0n };
  const first = await produce(node, fields);
  expect(first).toMatchObject({ offset: 1n, duplicate: false });
  expect(await produce(node, fields)).toEqual({ ...first, duplicate: true });
  expect(await produce(node, { ...fields, expectedOffset: 99n })).toMatchObject({ offset: 1n });
  expect(await produce(node, { ...fields, sequence: 7n })).toMatchObject({
    offset: 2n,
    duplicate: false,
  });
  expect(node.log.endOffset).toBe(3);
  expect(producersOf(node)[1]).toEqual({ id: "p/orders", sequence: 0 });
});

test("a sequence that's too old is answered with ABORTED", async () => {
  const node = await startLoopback();
  for (const sequence of [1n, 3n]) await produce(node, { producerId: "orders", sequence });
  const error = await failureOf(produce(node, { producerId: "orders", sequence: 2n }));
  expect(error.code).toBe(10);
  expect(detailsOf(error).info).toMatchObject({
    reason: "sequence-too-old",
    metadata: { outcome: "not_applied", retryable: "false" },
  });
});

const halves: readonly (readonly [string, ProducerFields])[] = [
  ["a producer_id without a sequence", { producerId: "orders" }],
  ["a sequence without a producer_id", { sequence: 0n }],
  ["an empty producer_id", { producerId: "", sequence: 0n }],
  ["a producer_id of 127 bytes", { producerId: "é".repeat(63) + "x", sequence: 0n }],
];

test.each(halves)("%s is an invalid request", async (_name, fields) => {
  const node = await startLoopback();
  const error = await failureOf(produce(node, fields));
  expect(error.code).toBe(invalidArgument);
  expect(detailsOf(error).info.reason).toBe("invalid-request");

  const answers = await produceBatches(node, [batch(1, fields, "a"), batch(2, {}, "b")]);
  expect(answers.map(({ error: refusal }) => refusal?.code)).toEqual([
    "invalid-request",
    undefined,
  ]);

  const stream = node.logClient.produceStream();
  const ended = new Collected<ProduceResponse>(stream);
  stream.write({ ...produceRequest("a"), ...fields });
  expect((await ended.end()).code).toBe(invalidArgument);
  expect(producersOf(node)).toEqual([undefined]);
});

test("a sequence above 2^53-1 is refused, not rounded", async () => {
  const node = await startLoopback();
  const error = await failureOf(produce(node, { producerId: "orders", sequence: 2n ** 53n }));
  expect(error.code).toBe(invalidArgument);
  expect(error.details).toContain("sequence");
});

test("a producer_id that isn't UTF-8 is refused", async () => {
  const node = await startLoopback();
  const send = async (idHex: string): Promise<unknown> =>
    new Promise((resolve, reject) => {
      node.logClient.makeUnaryRequest(
        "/log.v1.Log/Produce",
        (wire: Buffer) => wire,
        (wire) => wire,
        Buffer.from(`0a030a0161${idHex}2801`, "hex"),
        (failure, answer) => (failure === null ? resolve(answer) : reject(failure)),
      );
    });
  await send("220161");
  expect((await failureOf(send("2201ff"))).code).toBe(invalidArgument);
  expect(producersOf(node)).toEqual([{ id: "p/a", sequence: 1 }]);
});

test("a ProduceStream appends each request of a producer alone, with its own answer", async () => {
  const node = await startLoopback();
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  const orders = (sequence: bigint): ProduceRequest => ({
    ...produceRequest(`orders ${sequence}`),
    producerId: "orders",
    sequence,
  });
  stream.write(produceRequest("a"));
  stream.write(orders(1n));
  stream.write(orders(2n));
  stream.write(produceRequest("b"));
  stream.write(orders(1n));
  stream.write(produceRequest("c"));
  stream.end();
  await answers.end();
  expect(answers.messages.map(({ offset, duplicate }) => [offset, duplicate])).toEqual([
    [0n, false],
    [1n, false],
    [2n, false],
    [3n, false],
    [1n, true],
    [4n, false],
  ]);
  expect(node.log.at(2).value.toString()).toBe("orders 2");
  expect(node.log.at(4).value.toString()).toBe("c");
});

test("a repeated batch is answered with the original's offset and count", async () => {
  const node = await startLoopback();
  const fields = { producerId: "orders", sequence: 1n };
  const answers = await produceBatches(node, [
    batch(1, fields, "a", "b"),
    batch(2, {}, "c"),
    batch(3, fields, "other"),
    batch(4, { ...fields, sequence: 2n }, "d"),
  ]);
  expect(answers.map(({ offset, count, duplicate }) => ({ offset, count, duplicate }))).toEqual([
    { offset: 0n, count: 2, duplicate: false },
    { offset: 2n, count: 1, duplicate: false },
    { offset: 0n, count: 2, duplicate: true },
    { offset: 3n, count: 1, duplicate: false },
  ]);
  expect(node.log.endOffset).toBe(4);
});

test("every kind of call relays a producer's id in the form that it has in the log", async () => {
  const leader = await startLoopback();
  const follower = await startFollower(leader.address);
  const fields = { producerId: "k/orders", sequence: 5n };
  const first = await produce(follower, fields);
  expect(await produce(leader, fields)).toEqual({ ...first, duplicate: true });
  expect(await produce(follower, fields)).toEqual({ ...first, duplicate: true });
  const [again] = await produceBatches(follower, [batch(1, fields, "x", "y")]);
  expect(again).toMatchObject({ offset: first.offset, count: 1, duplicate: true });
  const own = { id: "p/k/orders", sequence: 5 };
  expect(producersOf(leader)).toEqual([own, own, own, own]);
});

test("the longest ids and keys are relayed unchanged", async () => {
  const leader = await startLoopback();
  const calls = peerCalls();
  const name = "é".repeat(63);
  const producers = [
    namedProducer(name, Number.MAX_SAFE_INTEGER),
    keyedProducer(name),
    namedProducer("\u{1f980}\ufeff", 0),
    keyedProducer("p/x"),
  ];
  for (const producer of producers) {
    await calls.produce(hint(leader.address), { records: recordsOf("a"), producer });
  }
  expect(producersOf(leader)).toEqual(producers);
});

test("appends of a producer are relayed alone, and each gets its own answer", async () => {
  const leader = await startLoopback();
  const calls = peerCalls();
  const at = hint(leader.address);
  const key = keyedProducer("order-7");
  const original = await calls.produce(at, { records: recordsOf("a", "b", "c"), producer: key });
  const receipts = await Promise.all([
    calls.produce(at, { records: recordsOf("d") }),
    calls.produce(at, { records: recordsOf("a"), producer: key }),
    calls.produce(at, { records: recordsOf("e"), producer: namedProducer("order-7", 0) }),
    calls.produce(at, { records: recordsOf("f") }),
  ]);
  expect(receipts[0]).toMatchObject({ offset: 3, count: 1 });
  expect(receipts[1]).toEqual({ ...original, isDuplicate: true });
  expect(receipts[2]).toMatchObject({ offset: 4 });
  expect(receipts[2]).not.toHaveProperty("isDuplicate");
  expect(receipts[3]).toMatchObject({ offset: 5 });
});

test("a relayed producer id must have the form that it has in the log", async () => {
  const node = await startLoopback();
  const answers = await produceBatches(
    node,
    [
      batch(1, { producerId: "orders", sequence: 1n }, "a"),
      batch(2, { producerId: "p/", sequence: 1n }, "a"),
      batch(3, { producerId: "k/orders", sequence: 1n }, "a"),
      batch(4, { producerId: `p/${"x".repeat(127)}`, sequence: 1n }, "a"),
      batch(5, { producerId: "p/orders" }, "a"),
      batch(6, { producerId: "p/orders", sequence: 1n }, "a"),
    ],
    forwarded,
  );
  expect(answers.map(({ error }) => error?.code)).toEqual([
    ...Array.from({ length: 5 }, () => "invalid-request"),
    undefined,
  ]);
  expect(producersOf(node)).toEqual([{ id: "p/orders", sequence: 1 }]);
});

test("the producer id in a Produce is read as a client's, even if the call is marked as relayed", async () => {
  const node = await startLoopback();
  await produce(node, { producerId: "k/orders", sequence: 0n }, forwarded);
  const stream = node.logClient.produceStream(marked(forwarded));
  const answers = new Collected<ProduceResponse>(stream);
  stream.write({ ...produceRequest("a"), producerId: "k/orders", sequence: 0n });
  expect(await answers.count(1)).toMatchObject([{ offset: 0n, duplicate: true }]);
  stream.end();
  const own = { id: "p/k/orders", sequence: 0 };
  expect(producersOf(node)).toEqual([own, own]);
});

const unknownOutcome = { code: "outcome-unknown", outcome: "unknown" } as const;

test("an unknown outcome says whether to retry, on every kind of call", async () => {
  const leader = await startLoopback();
  const follower = await startFollower(leader.address);
  for (const node of [leader, follower]) {
    for (const retryable of [true, false]) {
      const fields = retryable ? { producerId: "orders", sequence: 1n } : {};
      const fail = (): void => {
        leader.log.errors.push(new ProglogError("outcome-unknown", "Too late.", { retryable }));
      };
      fail();
      const unary = await failureOf(produce(node, fields));
      expect(unary.code).toBe(4);
      expect(detailsOf(unary).info.metadata["retryable"]).toBe(String(retryable));
      expect(detailsOf(unary).retry !== undefined).toBe(retryable);
      expect(fromServiceError(unary)).toMatchObject({ ...unknownOutcome, retryable });

      fail();
      const stream = node.logClient.produceStream();
      const ended = new Collected<ProduceResponse>(stream);
      stream.write({ ...produceRequest("a"), ...fields });
      await ended.end();
      expect(fromServiceError(ended.error)).toMatchObject({ ...unknownOutcome, retryable });

      fail();
      const [answer] = await produceBatches(node, [batch(1, fields, "a")]);
      if (answer?.error === undefined) throw new Error("the batch did not fail");
      expect(fromProduceError(answer.error)).toMatchObject({ ...unknownOutcome, retryable });
    }
  }
});

test("if the leader dies, an append with a producer can be retried, and the retry finds the original", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const proxy = await startProxy(leader.port);
  const follower = await startFollower(`127.0.0.1:${proxy.port}`);
  const fields = { producerId: "orders", sequence: 1n };
  const pending: Promise<ServiceError>[] = [
    failureOf(produce(follower, fields)),
    failureOf(produce(follower, {})),
  ];
  await until("both are under way", () => leader.log.requests.length === 2);
  await proxy.close();
  const [withProducer, without] = await Promise.all(pending);
  expect(fromServiceError(withProducer)).toMatchObject({ ...unknownOutcome, retryable: true });
  expect(fromServiceError(without)).toMatchObject({ ...unknownOutcome, retryable: false });

  leader.log.release();
  await until("both are applied", () => leader.log.endOffset === 2);
  follower.log.leader = hint(leader.address);
  expect(await produce(follower, fields)).toMatchObject({ duplicate: true });
  expect(leader.log.endOffset).toBe(2);
});

test("if the leader doesn't answer in time, only an append with a producer can be retried", async () => {
  const leader = await startLoopback();
  leader.log.hold();
  const calls = peerCalls();
  const request = { records: recordsOf("a"), timeoutMs: 10 };
  const results = await Promise.allSettled([
    calls.produce(hint(leader.address), { ...request, producer: keyedProducer("order-7") }),
    calls.produce(hint(leader.address), request),
  ]);
  expect(results).toMatchObject([
    { reason: { ...unknownOutcome, retryable: true } },
    { reason: { ...unknownOutcome, retryable: false } },
  ]);
  leader.log.release();
});

test("GetOutcome returns an append's offset, or says that it's never applied", async () => {
  const node = await startLoopback();
  await produce(node, { producerId: "a", sequence: 4n });
  const outcomeOf = async (producerId: string, sequence: bigint): Promise<GetOutcomeResponse> =>
    ask((answer) => node.logClient.getOutcome({ producerId, sequence }, answer));
  expect(await outcomeOf("a", 4n)).toMatchObject({
    outcome: Outcome.APPLIED,
    offset: 0n,
    count: 1,
  });
  expect(await outcomeOf("a", 5n)).toMatchObject({ outcome: Outcome.NEVER });
  const nameless = await failureOf(outcomeOf("", 1n));
  expect(nameless).toMatchObject({ code: invalidArgument });
});

test("a node that asks another for an outcome sends the producer's id in the form that it has in the log", async () => {
  const node = await startLoopback();
  const calls = new GrpcPeerCalls({ clock: systemClock });
  onTestFinished(async () => calls.close());
  await produce(node, { producerId: "a", sequence: 4n });
  const outcome = async (producer: { id: string; sequence: number }) =>
    calls.call(node.address, "outcome", { log: 0, producer }, { isForwarded: true });
  expect(await outcome(namedProducer("a", 4))).toMatchObject({
    type: "applied",
    offset: 0,
    count: 1,
  });
  expect(await outcome(keyedProducer("a"))).toEqual({ type: "never" });
  node.log.errors.push(new ProglogError("no-leader", "Nobody leads."));
  await expect(outcome(keyedProducer("b"))).rejects.toMatchObject({
    code: "no-leader",
  });
});
