/** Producers that share one stream to a node, with a call that the test answers by hand. */
import { EventEmitter } from "node:events";

import { expect, test } from "vitest";

import type { ProduceBatchCall } from "../../../../src/client/grpc/node-calls.ts";
import { sharedStreams } from "../../../../src/client/grpc/produce/shared-streams.ts";
import type { Clock } from "../../../../src/common/clock.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import type { BatchRequest, BatchResponse, Multiplexed } from "../../../../src/wire/log-codec.ts";
import { separate } from "../../../../src/wire/log-codec.ts";
import { ManualClock, turns } from "../manual-clock.ts";

class Call extends EventEmitter {
  readableEnded = true;
  isCancelled = false;
  readonly messages: (BatchRequest | Multiplexed<BatchRequest>)[] = [];

  write(message: BatchRequest | Multiplexed<BatchRequest>): boolean {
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
function streams(clock: Clock = new ManualClock(), isAccepted = true) {
  const calls: Call[] = [];
  const produceBatch = (): ProduceBatchCall => {
    const call = new Call();
    calls.push(call);
    return call;
  };
  const channels = { to: (address: string) => ({ address, produceBatch }) as never };
  const streamTo = sharedStreams(channels, clock, () => "");
  const open = () => {
    const stream = streamTo("a:1", 5000);
    const events: string[] = [];
    const answers: BatchResponse[] = [];
    const producer = {
      accepted: () => events.push("accepted"),
      answered: (answer: BatchResponse) => answers.push(answer),
      ended: ({ code }: ProglogError) => events.push(code),
    };
    if (isAccepted && !stream.isAccepted) calls.at(-1)?.emit("metadata");
    stream.join(producer);
    const call = {
      write: (request: Omit<BatchRequest, "id">) =>
        stream.append(producer, { ...request, id: stream.nextId++ }),
      cancel: () => stream.leave(producer),
    };
    return { stream, call, events, answers };
  };
  return { calls, open };
}

function batch(value = "x"): Omit<BatchRequest, "id"> {
  return { records: Buffer.from(value), count: 1, timeoutMs: 0, log: 1 };
}

test("what several producers send in one turn travels in one message, and each gets its answers", async () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  expect(calls).toHaveLength(1);
  calls[0]?.emit("metadata");
  one.call.write(batch("a"));
  other.call.write(batch("b"));
  one.call.write(batch("c"));
  await turns();
  expect(calls[0]?.messages).toHaveLength(1);
  expect(calls[0]?.batches.map(({ records }) => String(records))).toEqual(["a", "b", "c"]);
  const ids = calls[0]?.batches.map(({ id }) => id) ?? [];
  const answer = (at: number) => ({ id: ids[at] ?? 0, offset: at, count: 1, timestampMs: 5 });
  calls[0]?.emit("data", { together: [answer(1), answer(2)] });
  calls[0]?.emit("data", answer(0));
  expect(one.answers).toMatchObject([
    { id: 3, offset: 2 },
    { id: 1, offset: 0 },
  ]);
  expect(other.answers).toMatchObject([{ id: 2, offset: 1 }]);
});

test("producers learn that the stream was accepted, unless they have given it up", () => {
  const { calls, open } = streams(new ManualClock(), false);
  const [one, other] = [open(), open()];
  one.call.cancel();
  calls[0]?.emit("metadata");
  expect([one.events, other.events, open().stream.isAccepted]).toEqual([[], ["accepted"], true]);
});

test("what a producer sent is written although another one gives the stream up first", async () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  other.call.write(batch("a"));
  one.call.cancel();
  await turns();
  expect(calls[0]?.batches.map(({ records }) => String(records))).toEqual(["a"]);
});

test("a stream that isn't accepted in time gets no more producers", async () => {
  const clock = new ManualClock();
  const { calls, open } = streams(clock, false);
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
  expect([one.events, other.events]).toEqual([["internal"], ["internal"]]);
  open();
  expect(calls).toHaveLength(2);
});

test("a producer that gives up an append without an answer opens no more streams, and gets no late answer", async () => {
  const { calls, open } = streams();
  const [one, other] = [open(), open()];
  one.call.write(batch());
  await turns();
  one.call.cancel();
  const next = open();
  expect(calls).toHaveLength(1);
  next.call.write(batch());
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
  for (const value of [half, half, half + half, "x", "y"]) {
    call.write(batch(value));
  }
  await turns();
  expect(calls[0]?.messages.map((message) => separate(message).length)).toEqual([1, 1, 1, 2]);
});

test("a message has at most 4096 batches, which is all that a node accepts", async () => {
  const { calls, open } = streams();
  const [{ call }] = [open(), open()];
  for (let at = 0; at < 4097; at += 1) call.write(batch());
  await turns();
  expect(calls[0]?.messages.map((message) => separate(message).length)).toEqual([4096, 1]);
});

test("the keys of conditions count towards the size of a message", async () => {
  const { calls, open } = streams();
  const [{ call }] = [open(), open()];
  const ifUnchanged = [{ key: "k".repeat(60_000), lastOffset: null }];
  for (let at = 0; at < 20; at += 1) call.write({ ...batch(), ifUnchanged });
  await turns();
  expect(calls[0]?.messages.length).toBeGreaterThan(1);
});

test("a producer learns of the end of a stream only after the answers that were buffered", () => {
  const { calls, open } = streams();
  const { events } = open();
  for (const each of calls) each.readableEnded = false;
  calls[0]?.emit("status");
  expect(events).toEqual([]);
  calls[0]?.emit("end");
  expect(events).toEqual(["unavailable"]);
});

test("a producer that joins just before the stream ends isn't told that it was accepted", async () => {
  const { calls, open } = streams();
  open();
  calls[0]?.emit("metadata");
  const { events } = open();
  calls[0]?.emit("status");
  await turns();
  expect(events).toEqual(["unavailable"]);
});

test("a producer whose appends were answered can leave without ending the sharing", async () => {
  const { calls, open } = streams();
  const [one] = [open(), open()];
  calls[0]?.emit("metadata");
  one.call.write(batch());
  await turns();
  calls[0]?.emit("data", { id: calls[0].batches[0]?.id, offset: 0, count: 1, timestampMs: 5 });
  one.call.cancel();
  open();
  expect(calls).toHaveLength(1);
});

test("batches for the default log share a message too", async () => {
  const { calls, open } = streams();
  for (const { call } of [open(), open()]) call.write({ ...batch(), log: undefined });
  await turns();
  expect(calls[0]?.messages).toMatchObject([{ together: [{ count: 1 }, { count: 1 }] }]);
});

test("a producer ends only its own waits for copies, by a withdrawal or by leaving", async () => {
  const { calls, open } = streams();
  const shares = [open(), open(), open()];
  for (const { call } of shares) call.write({ ...batch(), allCopies: true });
  await turns();
  shares[1]?.stream.withdraw(2);
  shares[2]?.call.cancel();
  await turns();
  const [, second, third, ...withdrawals] = calls[0]?.batches ?? [];
  expect(withdrawals).toMatchObject([
    { id: second?.id, isWithdrawn: true },
    { id: third?.id, isWithdrawn: true },
  ]);
});

test("only the producer with the largest batch hears that a message was too large", async () => {
  const { calls, open } = streams();
  const codes = ["x", "large", "y"].map((value) => {
    const { call, events } = open();
    call.write(batch(value));
    return events;
  });
  await turns();
  calls[0]?.emit("error", new ProglogError("record-too-large", "It is too large."));
  calls[0]?.emit("status");
  expect(codes.flat()).toEqual(["outcome-unknown", "record-too-large", "outcome-unknown"]);
});
