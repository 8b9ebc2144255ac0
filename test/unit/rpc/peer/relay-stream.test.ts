/** The relay of appends, over a connection and with a clock that the test controls. */
import { EventEmitter, getEventListeners } from "node:events";

import { expect, test } from "vitest";

import type { ProduceBatchCall } from "../../../../src/client/grpc/node-calls.ts";
import { perMessageMax } from "../../../../src/common/api/append-batching.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { tracesMax } from "../../../../src/common/traceparent.ts";
import type { Span } from "../../../../src/observability/tracing.ts";
import { RelayStream } from "../../../../src/rpc/peer/relay-stream.ts";
import type { RelayLimits } from "../../../../src/rpc/peer/relay-stream.ts";
import { produceErrorFrom, statusFrom } from "../../../../src/rpc/server/grpc-errors.ts";
import type { AppendAnswer, AppendRequest } from "../../../../src/service/api.ts";
import type { BatchRequest, BatchResponse } from "../../../../src/wire/log-codec.ts";
import { ManualClock, turns } from "../../client/manual-clock.ts";
import { recordsOf } from "../loopback.ts";

/** A connection to the leader. It takes `room` messages before its buffer is full. */
class Link extends EventEmitter implements ProduceBatchCall {
  readonly written: BatchRequest[] = [];
  room = Infinity;
  readableEnded = false;
  isCancelled = false;
  isDropped = false;

  write(request: BatchRequest): boolean {
    this.written.push(request);
    this.room -= 1;
    return this.room > 0;
  }

  cancel(): void {
    this.isCancelled = true;
  }

  answer(position: number, offset: number): void {
    const { id = 0, count = 0 } = this.written[position] ?? {};
    const response: BatchResponse = { id, offset, count, timestampMs: 1 };
    this.emit("data", response);
  }

  refuse(position: number, error: ProglogError): void {
    this.emit("data", { id: this.written[position]?.id, error: produceErrorFrom(error) });
  }

  /** Ends the stream with an error, as grpc-js does. */
  fail(error: Error): void {
    this.emit("error", error);
    this.emit("status");
  }
}

const limits: RelayLimits = {
  relayCountMax: 100,
  relayBytesMax: 10_000,
  relayConnectMsMax: 3000,
  relayTimeoutMs: 10_000,
  messageBytesMax: 10_000,
};

class Relay {
  readonly clock = new ManualClock();
  readonly links: Link[] = [];
  readonly stream: RelayStream;

  constructor(changed: Partial<RelayLimits> = {}) {
    const open = () => {
      const call = new Link();
      this.links.push(call);
      const drop = async (): Promise<void> => {
        await new Promise(setImmediate);
        call.isDropped = true;
      };
      return { address: "a:1", produceBatch: () => call, drop };
    };
    const parts = { clock: this.clock, limits: { ...limits, ...changed } };
    this.stream = new RelayStream(open, parts);
  }

  /** The newest connection. */
  get link(): Link {
    const link = this.links.at(-1);
    if (link === undefined) throw new Error("Nothing is connected.");
    return link;
  }

  /** Relays an append. Resolves to its offset, or to the code of its error. */
  async produce(request: Partial<AppendRequest> = {}, signal?: AbortSignal): Promise<unknown> {
    const append = { records: recordsOf("a"), ...request };
    const offsetOf = (answer: AppendAnswer): unknown => "offset" in answer && answer.offset;
    const codeOf = (error: unknown): unknown => ProglogError.from(error).code;
    return this.stream.produce(append, signal).then(offsetOf, codeOf);
  }

  /** Starts the relay with a connection that the leader has accepted. */
  async accepted(): Promise<Link> {
    const first = this.produce();
    await turns();
    this.link.emit("metadata");
    this.link.answer(0, 0);
    expect(await first).toBe(0);
    this.link.written.length = 0;
    return this.link;
  }
}

test("a stream that the leader has accepted stays open", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const append = relay.produce({ timeoutMs: 600_000 });
  await relay.clock.advance(500_000);
  link.answer(0, 7);
  expect(await append).toBe(7);
  expect([relay.links.length, relay.clock.timerCount]).toEqual([1, 0]);
});

test("appends that have ended no longer count toward the limits", async () => {
  for (const changed of [{ relayCountMax: 2 }, { relayBytesMax: 20 }]) {
    const relay = new Relay(changed);
    const link = await relay.accepted();
    for (let offset = 1; offset < 10; offset += 1) {
      const append = relay.produce();
      await turns();
      link.answer(offset - 1, offset);
      expect(await append).toBe(offset);
      expect(relay.stream.isIdle).toBe(true);
    }
  }
});

test("messages wait while the connection's buffer is full, and each is sent once", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  link.room = 2;
  const appends = [0, 1, 2, 3, 4].map(async (expectedOffset) => relay.produce({ expectedOffset }));
  const sent = (): unknown[] => link.written.map(({ expectedOffset }) => expectedOffset);
  await turns();
  expect(sent()).toEqual([0, 1]);
  link.room = 2;
  link.emit("drain");
  expect(sent()).toEqual([0, 1, 2, 3]);
  link.room = 2;
  link.emit("drain");
  expect(sent()).toEqual([0, 1, 2, 3, 4]);
  for (const position of appends.keys()) link.answer(position, position + 10);
  expect(await Promise.all(appends)).toEqual([10, 11, 12, 13, 14]);
});

test("appends share a message if they have the same timeout and no condition, producer or write concern", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const producer = { id: "p/a", sequence: 1 };
  const requests: readonly Partial<AppendRequest>[] = [
    ...[{}, {}, { timeoutMs: 5 }, { timeoutMs: 5 }, {}, { writeConcern: 2 }, {}, { producer }, {}],
    ...[{ expectedOffset: 1 }, {}],
  ];
  const appends = requests.map(async (request) => relay.produce(request));
  await turns();
  const terms = link.written.map(({ count, timeoutMs, copies, sequence, expectedOffset }) => {
    return { count, timeoutMs, copies, sequence, expectedOffset };
  });
  const plain = { count: 1, timeoutMs: 0 };
  expect(terms).toEqual([
    { count: 2, timeoutMs: 0 },
    { count: 2, timeoutMs: 5 },
    ...[plain, { ...plain, copies: 2 }, plain, { ...plain, sequence: 1 }],
    ...[plain, { ...plain, expectedOffset: 1 }, plain],
  ]);
  await relay.stream.close();
  expect(new Set(await Promise.all(appends))).toEqual(new Set(["outcome-unknown"]));
});

test("if the caller has gone, an unsent append isn't sent, and a sent one no longer waits for copies", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const early = relay.produce({ writeConcern: "all" }, AbortSignal.abort());
  expect(await early).toBe("unavailable");
  const gone = new AbortController();
  const sent = relay.produce({ writeConcern: "all" }, gone.signal);
  await turns();
  gone.abort();
  expect(link.written).toMatchObject([{ allCopies: true }, { isWithdrawn: true }]);
  expect(link.written[1]?.id).toBe(link.written[0]?.id);
  link.answer(0, 5);
  expect(await sent).toBe(5);

  link.room = 1;
  const last = new AbortController();
  const [full, waiting] = [relay.produce({ writeConcern: 2 }), relay.produce({}, last.signal)];
  await turns();
  last.abort();
  expect(await waiting).toBe("unavailable");
  link.emit("drain");
  expect(link.written).toHaveLength(3);
  link.answer(2, 6);
  expect(await full).toBe(6);
});

test("a broken stream still delivers the answers that had arrived, and nothing more is sent on it", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const [answered, lost] = [relay.produce({ writeConcern: 2 }), relay.produce()];
  await turns();
  link.fail(new Error("The connection is gone."));
  const late = relay.produce();
  await turns();
  expect(link.written).toHaveLength(2);
  link.answer(0, 3);
  link.emit("end");
  expect(await Promise.all([answered, lost, late])).toEqual([
    ...[3, "outcome-unknown", "unavailable"],
  ]);
  expect(link.isCancelled).toBe(true);
  const next = relay.produce({ timeoutMs: 7 });
  await turns();
  relay.link.emit("metadata");
  expect(relay.link.written).toMatchObject([{ timeoutMs: 7 }]);
  relay.link.answer(0, 4);
  expect(await next).toBe(4);
});

test("if a leader refuses the stream, no append was applied", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const append = relay.produce();
  await turns();
  const refusal = statusFrom(new ProglogError("overloaded", "Too many streams."));
  link.fail(Object.assign(new Error("refused"), refusal));
  link.emit("end");
  expect(await append).toBe("overloaded");
  const next = relay.produce();
  await turns();
  expect(relay.links).toHaveLength(2);
  relay.link.emit("metadata");
  relay.link.answer(0, 1);
  expect(await next).toBe(1);
});

test.each([{ relayCountMax: 2 }, { relayBytesMax: 2 * recordsOf("a").length }])(
  "exactly as many appends wait as %o allows, however many were refused or failed",
  async (changed) => {
    const relay = new Relay(changed);
    const link = await relay.accepted();
    for (let round = 0; round < 3; round += 1) {
      const appends = [relay.produce(), relay.produce(), relay.produce(), relay.produce()];
      await turns();
      link.refuse(round, new ProglogError("no-quorum", "Too few answer."));
      await relay.clock.advance(20_000);
      expect(await Promise.all(appends)).toEqual([
        "no-quorum",
        "no-quorum",
        "overloaded",
        "overloaded",
      ]);
      expect(relay.stream.isIdle).toBe(true);
    }
  },
);

test("records that leave no room for the rest of a message aren't sent", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const append = relay.produce({ records: recordsOf(Buffer.alloc(limits.messageBytesMax - 100)) });
  await relay.clock.advance(20_000);
  expect([await append, link.written]).toEqual(["record-too-large", []]);
});

test("a message is filled up to its limits of bytes and of appends, and no further", async () => {
  const relay = new Relay({ relayCountMax: 10_000, relayBytesMax: 1e7, messageBytesMax: 1e7 });
  const link = await relay.accepted();
  const half = recordsOf(Buffer.alloc(perMessageMax.bytes / 2 - recordsOf("").length));
  const appends = Array.from({ length: 7 }, async () => relay.produce({ records: half }));
  await turns();
  appends.push(...Array.from({ length: perMessageMax.count + 1 }, async () => relay.produce()));
  await turns();
  expect(link.written.map(({ count }) => count)).toEqual([2, 2, 2, 1, perMessageMax.count, 1]);
  await relay.stream.close();
  await Promise.all(appends);
});

test("appends of different sizes that share a message get their own offsets and counts", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const appends = [recordsOf("a", "b", "c"), recordsOf("d"), recordsOf("e", "f")].map(
    async (records) => relay.stream.produce({ records }),
  );
  await turns();
  expect(link.written).toMatchObject([
    { count: 6, records: recordsOf("a", "b", "c", "d", "e", "f") },
  ]);
  link.answer(0, 10);
  expect(await Promise.all(appends)).toEqual([
    { offset: 10, count: 3, timestampMs: 1 },
    { offset: 13, count: 1, timestampMs: 1 },
    { offset: 14, count: 2, timestampMs: 1 },
  ]);
});

test("a message names the log, the cursor and the keys of its append", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const cursor = { log: "orders", name: "till", from: 1, to: 2 };
  const ifUnchanged = [{ key: "k", lastOffset: null }];
  const requests = [{ log: 1 }, { log: 2 }, { log: 2, cursor }, { log: 2, ifUnchanged }];
  const appends = requests.map(async (request) => relay.produce(request));
  await turns();
  expect(link.written).toMatchObject(requests);
  await relay.stream.close();
  await Promise.all(appends);
});

test("an append that only the leader has is answered without an offset", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const append = relay.stream.produce({ records: recordsOf("a"), writeConcern: 1 });
  await turns();
  expect(link.written).toMatchObject([{ copies: 1 }]);
  link.emit("data", { id: link.written[0]?.id, isCommitted: false });
  expect(await append).toEqual({ isCommitted: false });
});

test.each([
  ["invalid-request", "not_applied", true],
  ["record-too-large", "not_applied", true],
  ["invalid-request", "unknown", false],
  ["outcome-unknown", "unknown", false],
  ["not-leader", "not_applied", false],
] as const)(
  "if a shared message fails as %s and %s, its appends are sent again one by one: %s",
  async (code, outcome, isRepeated) => {
    const relay = new Relay();
    const link = await relay.accepted();
    const appends = [relay.produce(), relay.produce(), relay.produce()];
    await turns();
    const error = new ProglogError(code, "It failed.", { outcome });
    link.refuse(0, error);
    if (isRepeated) {
      link.answer(1, 5);
      link.refuse(2, error);
      link.answer(3, 6);
    }
    expect(link.written.map(({ count }) => count)).toEqual(isRepeated ? [3, 1, 1, 1] : [3]);
    expect(await Promise.all(appends)).toEqual(isRepeated ? [5, code, 6] : [code, code, code]);
    expect(relay.clock.timerCount).toBe(0);
  },
);

test.each([
  [{ timeoutMs: 500 }, 1500],
  [{}, limits.relayTimeoutMs + 1000],
])("appends with %o wait a second longer than the leader does", async (request, waitMs) => {
  const relay = new Relay();
  const link = await relay.accepted();
  const ends: unknown[] = [];
  for (let count = 0; count < 2; count += 1)
    void relay.produce(request).then((end) => ends.push(end));
  await relay.clock.advance(waitMs - 1);
  expect(ends).toEqual([]);
  await relay.clock.advance(1);
  expect(ends).toEqual(["outcome-unknown", "outcome-unknown"]);
  // A late answer isn't taken for the answer to the next append.
  const next = relay.produce();
  await turns();
  link.answer(0, 3);
  link.answer(1, 5);
  expect(await next).toBe(5);
});

test("an append that failed with its stream before it was sent isn't sent on the next stream", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  link.room = 1;
  const appends = [1, 2, 3].map(async (expectedOffset) => relay.produce({ expectedOffset }));
  await turns();
  link.fail(new Error("The connection is gone."));
  link.emit("end");
  expect(await Promise.all(appends)).toEqual(["outcome-unknown", "unavailable", "unavailable"]);
  expect(relay.clock.timerCount).toBe(0);
  const next = relay.produce({ expectedOffset: 4 });
  await turns();
  relay.link.emit("metadata");
  expect(relay.link.written).toMatchObject([{ expectedOffset: 4 }]);
  relay.link.answer(0, 4);
  expect([await next, link.isDropped]).toEqual([4, true]);
});

test("a caller that goes doesn't affect the appends of others", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  link.room = 1;
  const [gone, staying] = [new AbortController(), new AbortController()];
  const appends = [
    relay.produce({ writeConcern: 2 }, staying.signal),
    relay.produce({}, AbortSignal.abort()),
    relay.produce({}, gone.signal),
    relay.produce(),
  ];
  await turns();
  gone.abort();
  link.emit("drain");
  expect(link.written).toMatchObject([{ copies: 2 }, { count: 2 }]);
  link.answer(0, 1);
  link.answer(1, 2);
  expect(await Promise.all(appends)).toEqual([1, "unavailable", 2, 3]);
  expect(getEventListeners(staying.signal, "abort")).toEqual([]);
});

test("a message names the traces of its appends, up to the limit", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  const traces = Array.from({ length: tracesMax + 1 }, (_, at) => `trace ${at}`);
  const spans = [undefined, ...traces.map((one) => ({ traceparents: [one] }) as unknown as Span)];
  const appends = spans.map(async (span) => relay.produce({ span }));
  await turns();
  expect(link.written).toMatchObject([{ traceparents: traces.slice(0, tracesMax) }]);
  link.answer(0, 1);
  await Promise.all(appends);
});

test("close waits for the connection to close, and later appends don't open another", async () => {
  const relay = new Relay();
  const link = await relay.accepted();
  await relay.stream.close();
  expect(link.isDropped).toBe(true);
  const late = relay.produce();
  await turns();
  expect([relay.stream.isIdle, relay.links.length]).toEqual([true, 1]);
  expect(await late).toBe("unavailable");
});
