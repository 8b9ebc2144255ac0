/** Producers that share one stream to a node, with a call that the test answers by hand. */
import { EventEmitter } from "node:events";

import { expect, test } from "vitest";

import type { ProduceBatchCall } from "../../../../src/client/grpc/node-calls.js";
import { sharedStreams } from "../../../../src/client/grpc/produce/shared-streams.js";
import type { Clock } from "../../../../src/common/clock.js";
import { ProglogError } from "../../../../src/common/errors.js";
import { systemClock } from "../../../../src/common/system.js";
import type { BatchRequest, BatchResponse, Together } from "../../../../src/wire/log-codec.js";
import { separate } from "../../../../src/wire/log-codec.js";
import { HandClock, turns } from "../hand-clock.js";

class Call extends EventEmitter {
  readableEnded = true;
  isCancelled = false;
  readonly messages: (BatchRequest | Together<BatchRequest>)[] = [];

  write(message: BatchRequest | Together<BatchRequest>): boolean {
    this.messages.push(message);
    return true;
  }

  cancel(): void {
    this.isCancelled = true;
  }

  /** The batches that were sent, in order. */
  get batches(): readonly BatchRequest[] {
    return this.messages.flatMap((message) => separate(message));
  }
}

/** Opens streams to one node. `calls` has the real ones. */
function streams(clock: Clock = systemClock) {
  const calls: Call[] = [];
  const produceBatch = (): ProduceBatchCall => {
    const call = new Call();
    calls.push(call);
    return call;
  };
  const channels = sharedStreams({ to: (address) => ({ address, produceBatch }) as never }, clock);
  const open = () => {
    const call = channels.to("a:1").produceBatch();
    const events: string[] = [];
    const answers: BatchResponse[] = [];
    call.on("data", (message) => answers.push(...separate(message)));
    for (const event of ["metadata", "status"] as const) call.on(event, () => events.push(event));
    call.on("error", () => events.push("error"));
    return { call, events, answers };
  };
  return { calls, open };
}

function batch(id: number, value = "x"): BatchRequest {
  return { id, records: Buffer.from(value), count: 1, timeoutMs: 0, log: 1 };
}

test("what several producers send in one turn travels in one message, and each gets its answers", async () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  expect(calls).toHaveLength(1);
  calls[0]?.emit("metadata");
  one.call.write(batch(1, "a"));
  other.call.write(batch(1, "b"));
  one.call.write(batch(2, "c"));
  await turns();
  expect(calls[0]?.messages).toHaveLength(1);
  expect(calls[0]?.batches.map(({ records }) => String(records))).toEqual(["a", "b", "c"]);
  const ids = calls[0]?.batches.map(({ id }) => id) ?? [];
  const answer = (at: number) => ({ id: ids[at] ?? 0, offset: at, count: 1, timestampMs: 5 });
  calls[0]?.emit("data", { together: [answer(1), answer(2)] });
  calls[0]?.emit("data", answer(0));
  expect(one.answers).toMatchObject([
    { id: 2, offset: 2 },
    { id: 1, offset: 0 },
  ]);
  expect(other.answers).toMatchObject([{ id: 1, offset: 1 }]);
});

test("a producer that joins later learns that the node has accepted the stream", async () => {
  const { calls, open } = streams();
  const one = open();
  calls[0]?.emit("metadata");
  const other = open();
  await turns();
  expect([one.events, other.events]).toEqual([["metadata"], ["metadata"]]);
});

test("a producer learns that the stream was accepted although another one gives it up", async () => {
  const { calls, open } = streams();
  const one = open();
  calls[0]?.emit("metadata");
  one.call.write(batch(1));
  await turns();
  const other = open();
  one.call.cancel();
  await turns();
  expect(other.events).toEqual(["metadata"]);
});

test("what a producer sent is written although another one gives the stream up first", async () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  other.call.write(batch(1, "a"));
  one.call.cancel();
  await turns();
  expect(calls[0]?.batches.map(({ records }) => String(records))).toEqual(["a"]);
});

test("a stream that isn't accepted in time gets no more producers", async () => {
  const clock = new HandClock();
  const { calls, open } = streams(clock);
  const [one] = [open(), open()];
  one.call.cancel();
  open();
  expect(calls).toHaveLength(1);
  await clock.advance(1000);
  open();
  expect(calls).toHaveLength(2);
});

test("the end of the stream reaches all producers, and the next one gets a new stream", () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  calls[0]?.emit("error", new Error("gone"));
  calls[0]?.emit("status");
  expect([one.events, other.events]).toEqual([
    ["error", "status"],
    ["error", "status"],
  ]);
  open();
  expect(calls).toHaveLength(2);
});

test("a producer that gives up an append without an answer opens no more streams, and gets no late answer", async () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  one.call.write(batch(1));
  await turns();
  one.call.cancel();
  const next = open();
  expect(calls).toHaveLength(1);
  next.call.write(batch(1));
  await turns();
  calls[0]?.emit("data", { id: calls[0].batches[0]?.id, offset: 0, count: 1, timestampMs: 5 });
  expect([one.answers, next.answers]).toEqual([[], []]);
  expect(calls[0]?.isCancelled).toBe(false);
  other.call.cancel();
  next.call.cancel();
  expect(calls[0]?.isCancelled).toBe(true);
});

test("a producer that has all answers leaves the stream open for the others", () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  calls[0]?.emit("metadata");
  one.call.cancel();
  open();
  expect(calls).toHaveLength(1);
  other.call.cancel();
  expect(calls[0]?.isCancelled).toBe(false);
});

test("a message has at most 1 MiB of records, unless a single batch is larger", async () => {
  const { calls, open } = streams();
  const [{ call }] = [open(), open()];
  const half = "x".repeat(600_000);
  for (const [at, value] of [half, half, half + half, "x", "y"].entries()) {
    call.write(batch(at, value));
  }
  await turns();
  expect(calls[0]?.messages.map((message) => separate(message).length)).toEqual([1, 1, 1, 2]);
});

test("a message has at most 4096 batches, which is all that a node accepts", async () => {
  const { calls, open } = streams();
  const [{ call }] = [open(), open()];
  for (let at = 0; at < 4097; at += 1) call.write(batch(at));
  await turns();
  expect(calls[0]?.messages.map((message) => separate(message).length)).toEqual([4096, 1]);
});

test("the keys of conditions count towards the size of a message", async () => {
  const { calls, open } = streams();
  const [{ call }] = [open(), open()];
  const ifUnchanged = [{ key: "k".repeat(60_000), lastOffset: null }];
  for (let at = 0; at < 20; at += 1) call.write({ ...batch(at), ifUnchanged });
  await turns();
  expect(calls[0]?.messages.length).toBeGreaterThan(1);
});

test("a producer learns of the end of a stream only after the answers that were buffered", () => {
  const { calls, open } = streams();
  const { call, events } = open();
  call.once("end", () => events.push("end"));
  for (const each of calls) each.readableEnded = false;
  calls[0]?.emit("status");
  expect(call.readableEnded).toBe(false);
  calls[0]?.emit("end");
  expect(events).toEqual(["status", "end"]);
});

test("a producer that joins just before the stream ends isn't told that it was accepted", async () => {
  const { calls, open } = streams();
  open();
  calls[0]?.emit("metadata");
  const { events } = open();
  calls[0]?.emit("status");
  await turns();
  expect(events).toEqual(["status"]);
});

test("a producer whose appends were answered can leave without ending the sharing", async () => {
  const { calls, open } = streams();
  const [one] = [open(), open()];
  calls[0]?.emit("metadata");
  one.call.write(batch(1));
  await turns();
  calls[0]?.emit("data", { id: calls[0].batches[0]?.id, offset: 0, count: 1, timestampMs: 5 });
  one.call.cancel();
  open();
  expect(calls).toHaveLength(1);
});

test("batches for the default log leave at once and alone, as release 0.1.0 needs them", () => {
  const { calls, open } = streams();
  for (const { call } of [open(), open()]) call.write({ ...batch(1), log: undefined });
  expect(calls[0]?.messages).toMatchObject([{ count: 1 }, { count: 1 }]);
});

test("a batch that leaves at once doesn't overtake those that wait for the end of the turn", () => {
  const { calls, open } = streams();
  const [{ call }] = [open(), open()];
  call.write({ ...batch(1, "a"), log: undefined, ifUnchanged: [] });
  call.write({ ...batch(2, "b"), log: undefined });
  expect(calls[0]?.batches.map(({ records }) => String(records))).toEqual(["a", "b"]);
});

test("a producer ends only its own waits for copies, by a withdrawal or by leaving", async () => {
  const { calls, open } = streams();
  const shares = [open(), open(), open()];
  for (const { call } of shares) call.write({ ...batch(1), allCopies: true });
  await turns();
  shares[1]?.call.write({ ...batch(1), isWithdrawn: true });
  shares[2]?.call.cancel();
  const [, second, third, ...withdrawals] = calls[0]?.batches ?? [];
  expect(withdrawals).toMatchObject([
    { id: second?.id, isWithdrawn: true },
    { id: third?.id, isWithdrawn: true },
  ]);
});

test("only the producer with the largest batch hears that a message was too large", async () => {
  const { calls, open } = streams();
  const codes: unknown[] = [];
  for (const value of ["x", "large", "y"]) {
    const { call } = open();
    call.on("error", (error) => codes.push(ProglogError.from(error).code));
    call.write(batch(1, value));
  }
  await turns();
  calls[0]?.emit("error", new ProglogError("record-too-large", "It is too large."));
  expect(codes).toEqual(["outcome-unknown", "record-too-large", "outcome-unknown"]);
});
