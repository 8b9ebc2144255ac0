/** ProduceStream, ProduceBatch and the `CallGate` that admits their calls, without a network. */
import { EventEmitter } from "node:events";

import { status } from "@grpc/grpc-js";
import { describe, expect, test } from "vitest";

import { perMessageMax } from "../../../../src/common/api/append-batching.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { countRecords } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { ProduceRequest, ProduceResponse } from "../../../../src/gen/log/v1/log.ts";
import { ProduceBatchStream } from "../../../../src/rpc/log/produce-batch.ts";
import type { ProduceBatchCall } from "../../../../src/rpc/log/produce-batch.ts";
import { ProduceStream } from "../../../../src/rpc/log/produce-stream.ts";
import type { ProduceStreamCall } from "../../../../src/rpc/log/produce-stream.ts";
import { resolveRpcOptions } from "../../../../src/rpc/options.ts";
import { CallGate } from "../../../../src/rpc/server/call-gate.ts";
import type { CallContext } from "../../../../src/rpc/server/call-gate.ts";
import { AuthContext } from "../../../../src/security/auth-context.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { encodeBatchRequest } from "../../../../src/wire/log-codec.ts";
import type { BatchRequest, BatchResponse } from "../../../../src/wire/log-codec.ts";
import { forwardedKey } from "../../../../src/wire/node-connection.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { refusedWith } from "../../../support/refused.ts";
import { turns } from "../../client/manual-clock.ts";
import {
  marked,
  nodeLimits,
  produceRequest,
  recordsOf,
  testClusterId,
  wireRecord,
} from "../loopback.ts";

const member = { id: "a", name: "one", rpcAddr: "127.0.0.1:1", httpAddr: "" };
const options = resolveRpcOptions({
  ...nodeLimits,
  ...{ recordBytesMax: 1000, messageBytesMax: 1000, appendBytesInFlightMax: 1000 },
  ...{ streamsMax: 2, streamRecordsInFlightMax: 10, streamBytesInFlightMax: 500 },
});

function newGate(limits = options): CallGate {
  const identify = () => ({ clusterId: testClusterId, member });
  return new CallGate(limits, { error: () => undefined }, identify);
}

/** A call on the server. Its connection takes each answer at once, unless it is stalled. */
class Call<Answer> extends EventEmitter {
  readonly answers: Answer[] = [];
  readonly getPath = () => "";
  readonly metadata = { get: (): unknown[] => [] };
  cancelled = false;
  isPaused = false;
  hasEnded = false;
  isStalled = false;
  readonly #untaken: (() => void)[] = [];

  write(answer: Answer, done?: () => void): boolean {
    this.answers.push(answer);
    if (done !== undefined) this.#untaken.push(done);
    if (!this.isStalled) this.take();
    return true;
  }

  /** Lets the connection take the answers so far. */
  take(): void {
    for (const done of this.#untaken.splice(0)) done();
  }

  sendMetadata(): void {
    // There is no client to get it.
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    this.isPaused = false;
  }

  end(): void {
    this.hasEnded = true;
  }
}

/** Serves a call of one kind. `send` sends records to it. */
function serve(kind: "stream" | "batch", limits = options) {
  const log = new MemoryLog();
  const named = new MemoryLog();
  const logs = { records: (id: number) => (id === 0 ? log : named) };
  const gate = newGate(limits);
  const parts = { logs, logNameOf: () => undefined, clock: systemClock, gate, options: limits };
  const stop = new AbortController();
  const marks = {
    isForwarded: false,
    isLocal: false,
    controller: new AbortController(),
    cut: () => undefined,
  };
  const context: CallContext = {
    signal: stop.signal,
    ...marks,
    scope: everyLog,
    auth: new AuthContext({}, "grpc", () => ""),
  };
  const call = new Call<ProduceResponse | BatchResponse>();
  const served =
    kind === "stream"
      ? new ProduceStream(call as unknown as ProduceStreamCall, context, parts)
      : new ProduceBatchStream(call as unknown as ProduceBatchCall, context, parts);
  let id = 0;
  const send = (
    terms: { readonly copies?: number; readonly timeoutMs?: number; readonly log?: number },
    count = 1,
  ) => {
    const values = Array<string>(count).fill("x".repeat(20));
    if (kind === "stream") {
      for (const value of values) call.emit("data", { ...produceRequest(value), ...terms });
      return;
    }
    const request = { id: (id += 1), records: recordsOf(...values), count, timeoutMs: 0, ...terms };
    call.emit("data", encodeBatchRequest(request));
  };
  return { call, send, log, named, gate, stop, ended: served.run() };
}

/** Checks that no bytes count toward the gate's limits, and that the limits haven't grown. */
function expectEmpty(gate: CallGate): void {
  const half = options.appendBytesInFlightMax / 2;
  gate.enter(1, true);
  gate.enter(half - 1, true);
  expect(() => gate.enter(1, true)).toThrow(refusedWith("overloaded"));
  gate.enter(half, false);
  expect(() => gate.enter(1, false)).toThrow(refusedWith("overloaded"));
  gate.leave(half, true);
  gate.leave(half, false);
}

describe.each(["stream", "batch"] as const)("a %s of appends", (kind) => {
  test("is read again once its appends are answered, and they no longer count toward the limits", async () => {
    const { call, send, log, gate, ended } = serve(kind);
    for (const terms of [{}, { copies: 2 }, {}, { copies: 2 }, {}]) {
      log.hold();
      send(terms, 9);
      expect(call.isPaused).toBe(false);
      send(terms, 1);
      // A batch that waits for copies counts as one record, so that it doesn't stop the others.
      expect(call.isPaused).toBe(kind === "stream" || !("copies" in terms));
      log.release();
      await turns();
      expect(call.isPaused).toBe(false);
    }
    expect(log.endOffset).toBe(50);
    gate.enter(options.appendBytesInFlightMax, true);
    call.emit("end");
    await ended;
  });

  test("isn't read while too many bytes wait", async () => {
    const { call, log, ended } = serve(kind);
    log.hold();
    for (let count = 0; count < 4; count += 1) {
      expect(call.isPaused).toBe(false);
      const value = "x".repeat(130);
      if (kind === "stream") call.emit("data", produceRequest(value));
      else call.emit("data", encodeBatchRequest(batch(count, value)));
    }
    expect(call.isPaused).toBe(true);
    log.release();
    call.emit("end");
    await ended;
    expect(call.answers).toHaveLength(4);
    expect(call.isPaused).toBe(false);
  });

  test("answers everything that it accepted before it ends because the node stops", async () => {
    const { call, send, log, stop, ended } = serve(kind);
    log.hold();
    send({}, 2);
    await turns();
    stop.abort(new Error("The node is stopping."));
    send({}, 3);
    log.release();
    await expect(ended).rejects.toThrow("stopping");
    expect(log.endOffset).toBe(2);
    expect(call.answers).toHaveLength(kind === "stream" ? 2 : 1);
  });

  test("ends the wait for copies when the node stops", async () => {
    const { send, log, stop, ended } = serve(kind);
    send({ copies: 2 });
    send({});
    await turns();
    expect(log.terms.map((terms) => terms?.signal?.aborted)).toEqual([false, undefined]);
    log.hold();
    send({ copies: 2 });
    await turns();
    stop.abort(new Error("The node is stopping."));
    expect(log.terms.at(-1)?.signal?.aborted).toBe(true);
    log.release();
    await expect(ended).rejects.toThrow("stopping");
  });

  test("gives back exactly its bytes, whether its appends succeed, are refused or fail", async () => {
    for (const terms of [{}, { copies: 2 }]) {
      const { call, send, log, gate, ended } = serve(kind);
      send(terms, 3);
      await turns();
      log.errors.push(new ProglogError("no-quorum", "Too few answer."));
      send(terms, 3);
      send(terms, 50);
      call.emit("end");
      await Promise.allSettled([ended]);
      await turns();
      expectEmpty(gate);
    }
  });

  test("isn't read while its client doesn't read the answers", async () => {
    const { call, send, ended } = serve(kind);
    call.isStalled = true;
    for (let round = 0; round < 3; round += 1) {
      send({}, 9);
      await turns();
      expect(call.isPaused).toBe(false);
      send({}, 1);
      await turns();
      expect(call.isPaused).toBe(true);
      call.take();
      expect(call.isPaused).toBe(false);
    }
    call.emit("end");
    await ended;
  });

  test("stays paused if an answer leaves too many appends waiting", async () => {
    const { call, send, log, ended } = serve(kind);
    call.isStalled = true;
    send({});
    await turns();
    log.hold();
    send({}, 10);
    call.take();
    expect(call.isPaused).toBe(true);
    log.release();
    call.emit("end");
    await ended;
  });

  test("ends at once if its client has gone, and its bytes count until its appends end", async () => {
    const { call, send, log, gate, stop, ended } = serve(kind);
    const ends: unknown[] = [];
    ended.catch((error: unknown) => ends.push(error));
    log.hold();
    send({}, 2);
    await turns();
    call.cancelled = true;
    stop.abort(new Error("The client has gone."));
    await turns();
    expect(ends).toEqual([stop.signal.reason]);
    expect(() => gate.enter(options.appendBytesInFlightMax, false)).toThrow(
      refusedWith("overloaded"),
    );
    log.release();
    await turns();
    expect(call.answers).toEqual([]);
    expectEmpty(gate);
  });

  test("appends each record to the log that it names", async () => {
    const { call, send, log, named, ended } = serve(kind);
    for (const terms of [{}, { log: 1 }, { log: 1 }, { log: 0 }, { log: 1 }]) send(terms);
    call.emit("end");
    await ended;
    expect([log.endOffset, named.endOffset]).toEqual([2, 3]);
  });

  test("takes a record of exactly the largest size, and refuses one more byte", async () => {
    const { call, log, ended } = serve(kind, { ...options, recordBytesMax: 100 });
    for (const value of ["x".repeat(100), "x".repeat(101)]) {
      call.emit("data", kind === "stream" ? keyless(value) : encodeBatchRequest(batch(1, value)));
    }
    call.emit("end");
    await Promise.allSettled([ended]);
    expect(log.requests.map(({ records }) => records)).toEqual([recordsOf("x".repeat(100))]);
  });
});

/** A request whose record has the same size as one from `recordsOf`. */
function keyless(value: string | Buffer): ProduceRequest {
  return { ...produceRequest(value), record: { ...wireRecord(value), key: undefined } };
}

function batch(id: number, ...values: readonly string[]): BatchRequest {
  return { id, records: recordsOf(...values), count: values.length, timeoutMs: 0 };
}

test("a ProduceBatch answers its last batch before it ends, even if that batch was refused", async () => {
  const { call, ended } = serve("batch");
  call.emit("data", encodeBatchRequest({ ...batch(1, "a"), count: 7 }));
  call.emit("end");
  await ended;
  expect(call.answers).toMatchObject([{ id: 1, error: { code: "invalid-request" } }]);
});

test("refused batches don't count toward the limits once they are answered", async () => {
  const { call, send, ended } = serve("batch");
  for (let refused = 0; refused < 5; refused += 1) {
    call.emit("data", encodeBatchRequest({ ...batch(refused, "x"), count: 4 }));
    await turns();
  }
  expect(call.isPaused).toBe(false);
  expect(call.answers).toHaveLength(5);
  send({});
  await turns();
  expect(call.answers).toHaveLength(6);
  call.emit("end");
  await ended;
});

test("a batch is appended with the expected offset, timeout and producer that it names", async () => {
  const { call, log, ended } = serve("batch");
  const terms = { expectedOffset: 0, timeoutMs: 5, producerId: "a", sequence: 0, copies: 0 };
  call.emit("data", encodeBatchRequest({ ...batch(1, "a"), ...terms }));
  call.emit("data", encodeBatchRequest(batch(2, "a")));
  call.emit("end");
  await ended;
  const producer = { id: "p/a", sequence: 0 };
  expect(log.requests).toEqual([
    { records: recordsOf("a"), expectedOffset: 0, timeoutMs: 5, producer, relay: true },
    { records: recordsOf("a"), relay: true },
  ]);
});

test("batches that come in one message are appended in order, and answered together", async () => {
  const { call, log, ended } = serve("batch");
  const values = ["a", "b", "c"];
  const together = values.map((value, id) => ({ ...batch(id, value), count: id === 1 ? 7 : 1 }));
  log.hold();
  call.emit("data", encodeBatchRequest({ together }));
  await turns();
  log.release();
  await turns();
  expect(log.requests.map(({ records }) => records)).toEqual([recordsOf("a"), recordsOf("c")]);
  expect(call.answers).toMatchObject([
    { id: 1, error: { code: "invalid-request" } },
    {
      together: [
        { id: 0, offset: 0 },
        { id: 2, offset: 1 },
      ],
    },
  ]);
  call.emit("end");
  await ended;
});

test("a message with 4096 batches takes several turns, and later ones wait for it", async () => {
  const { call, log, ended } = serve("batch", resolveRpcOptions(nodeLimits));
  const batches = Array.from({ length: 4097 }, (_, id) => batch(id, String(id)));
  call.emit("data", encodeBatchRequest({ together: batches.slice(0, 4096) }));
  call.emit("data", encodeBatchRequest(batch(4096, "4096")));
  call.emit("end");
  await new Promise((resolve) => setImmediate(resolve));
  expect(log.requests.length).toBeLessThanOrEqual(1024);
  await ended;
  const textsOf = (all: readonly { readonly records: Buffer }[]): string[] =>
    all.map(({ records }) => records.toString());
  expect(textsOf(log.requests)).toEqual(textsOf(batches));
});

test("a message with more than 4096 batches ends the stream", async () => {
  const { call, log, ended } = serve("batch");
  const together = Array.from({ length: 4097 }, (_, id) => batch(id, ""));
  call.emit("data", encodeBatchRequest({ together }));
  await expect(ended).rejects.toThrow(refusedWith("invalid-request", "4096"));
  expect(log.requests).toEqual([]);
});

test("a client can end the wait for copies of one batch", async () => {
  const { call, log, ended } = serve("batch");
  log.hold();
  for (const id of [1, 2]) call.emit("data", encodeBatchRequest({ ...batch(id, "a"), copies: 2 }));
  const withdrawal = { id: 2, records: Buffer.alloc(0), count: 0, timeoutMs: 0, isWithdrawn: true };
  call.emit("data", encodeBatchRequest(withdrawal));
  expect(log.terms.map((terms) => terms?.signal?.aborted)).toEqual([false, true]);
  log.release();
  call.emit("end");
  await ended;
  expect(call.answers).toHaveLength(2);
});

test("a ProduceStream appends records together if they have the same timeout and no write concern", async () => {
  const { call, log, ended } = serve("stream");
  const requests: readonly Partial<ProduceRequest>[] = [
    ...[{}, {}, { timeoutMs: 5 }, { timeoutMs: 5 }, {}, { copies: 2 }, {}],
  ];
  for (const terms of requests) call.emit("data", { ...produceRequest("a"), ...terms });
  call.emit("end");
  await ended;
  const appended = log.requests.map(({ records, timeoutMs, writeConcern }) => [
    ...[countRecords(records, 1000), timeoutMs, writeConcern],
  ]);
  expect(appended).toEqual([
    [2, undefined, undefined],
    [2, 5, undefined],
    [1, undefined, undefined],
    [1, undefined, 2],
    [1, undefined, undefined],
  ]);
});

test("a ProduceStream answers a slow append before it reports the error of a later one", async () => {
  const { call, send, log, ended } = serve("stream");
  const failed = expect(ended).rejects.toMatchObject({ code: "no-quorum" });
  log.hold();
  send({});
  await turns();
  log.errors.push(new ProglogError("no-quorum", "Too few answer."));
  send({});
  await turns();
  expect(call.answers).toEqual([]);
  log.release();
  await failed;
  expect(call.answers).toMatchObject([{ offset: 0n }]);
});

test("after a failed append, a ProduceStream answers nothing and appends no new request", async () => {
  const { call, send, log, ended } = serve("stream");
  log.errors.push(new ProglogError("no-quorum", "Too few answer."));
  send({});
  send({ timeoutMs: 5 });
  await expect(ended).rejects.toMatchObject({ code: "no-quorum" });
  send({});
  await turns();
  expect([call.answers.length, log.requests.length]).toEqual([0, 2]);
});

test("a ProduceStream fills an append up to its limits of bytes and of records, and no further", async () => {
  const { call, send, log, ended } = serve("stream", resolveRpcOptions(nodeLimits));
  const half = Buffer.alloc(perMessageMax.bytes / 2 - recordsOf("").length);
  for (let count = 0; count < 5; count += 1) call.emit("data", keyless(half));
  await turns();
  send({}, perMessageMax.count + 1);
  call.emit("end");
  await ended;
  expect(log.batches.map(({ count }) => count)).toEqual([2, 2, 1, perMessageMax.count, 1]);
});

test("a client that never sends batches together gets each answer in a message of its own", async () => {
  const { call, send, log, ended } = serve("batch");
  log.hold();
  for (let count = 0; count < 3; count += 1) send({});
  log.release();
  call.emit("end");
  await ended;
  expect(call.answers).toMatchObject([{ id: 1 }, { id: 2 }, { id: 3 }]);
});

test("batches that are answered together no longer count toward the limits", async () => {
  const { call, log, ended } = serve("batch");
  const together = Array.from({ length: 5 }, (_, id) => batch(id, "x".repeat(30), "y"));
  for (let round = 0; round < 5; round += 1) {
    log.hold();
    call.emit("data", encodeBatchRequest({ together }));
    expect(call.isPaused).toBe(true);
    log.release();
    await turns();
    expect(call.isPaused).toBe(false);
  }
  call.emit("end");
  await ended;
});

test("a client that doesn't read the refusals of its batches isn't read either", async () => {
  const { call, ended } = serve("batch");
  call.isStalled = true;
  for (let id = 0; id < 10; id += 1) {
    expect(call.isPaused).toBe(false);
    call.emit("data", encodeBatchRequest({ ...batch(id, "a"), count: 7 }));
    await turns();
  }
  expect(call.isPaused).toBe(true);
  call.emit("end");
  await ended;
});

test("a batch can be withdrawn after an earlier batch with the same id is answered", async () => {
  const { call, log, ended } = serve("batch");
  const request = encodeBatchRequest({ ...batch(1, "a"), copies: 2 });
  call.emit("data", request);
  log.hold();
  call.emit("data", request);
  await turns();
  call.emit("data", encodeBatchRequest({ ...batch(1), isWithdrawn: true }));
  expect(log.terms.map((terms) => terms?.signal?.aborted)).toEqual([false, true]);
  log.release();
  call.emit("end");
  await ended;
});

describe("the gate", () => {
  test("lets one append that waits for copies use more than half of the limit, but not two", () => {
    const gate = newGate();
    gate.enter(100, false);
    gate.enter(800, true);
    expect(() => gate.enter(1, true)).toThrow(refusedWith("overloaded"));
    gate.leave(100, false);
    gate.leave(800, true);
    expectEmpty(gate);
  });

  test("admits the same number of calls after calls that failed or were refused", async () => {
    const gate = newGate({ ...options, callsInFlightMax: 2 });
    const fails: ((error: Error) => void)[] = [];
    const handle = gate.unary(async () => new Promise((_, reject) => fails.push(reject)));
    for (let round = 0; round < 3; round += 1) {
      for (let count = 0; count < 4; count += 1) handle(new Call() as never, () => undefined);
      await turns();
      expect(fails).toHaveLength(2);
      for (const fail of fails.splice(0)) fail(new ProglogError("no-quorum", "Too few answer."));
      await turns();
    }
  });

  test("admits open services to a quarter of the streams, and reads them again after a pause", async () => {
    const gate = newGate({ ...options, streamsMax: 8 });
    const served: unknown[] = [];
    const { Echo } = gate.guard({ Echo: { responseStream: true } } as never, {
      Echo: (call: unknown) => void served.push(call),
    });
    for (let round = 0; round < 3; round += 1) {
      const first = Object.assign(new Call(), { writableNeedDrain: true });
      const calls = [first, new Call(), new Call(), new Call()];
      for (const call of calls)
        (Echo as (call: unknown) => void)(call.on("error", () => undefined));
      await turns();
      expect(served.splice(0)).toHaveLength(2);
      first.emit("data");
      expect(first.isPaused).toBe(true);
      first.emit("drain");
      expect(first.isPaused).toBe(false);
      for (const call of calls) call.emit("finish");
      await turns();
      expect(gate.streams).toBe(0);
    }
  });

  const open = (gate: CallGate, appends: boolean, isRelay = false) => {
    const call = new Call();
    if (isRelay) Reflect.set(call, "metadata", marked(forwardedKey));
    const end = new AbortController();
    const refusal: unknown[] = [];
    call.on("error", (error) => refusal.push(error));
    const handler = async (): Promise<void> =>
      new Promise((resolve) => {
        end.signal.addEventListener("abort", () => resolve());
      });
    gate.stream(handler, () => (appends ? "appends" : "reads"))(call as never);
    return { call, refusal, end: () => end.abort() };
  };

  test("counts each kind of stream separately, and doesn't count refused streams", async () => {
    const gate = newGate();
    for (const appends of [true, false, true]) {
      for (let round = 0; round < 3; round += 1) {
        const streams = [open(gate, appends), open(gate, appends)];
        const refused = [open(gate, appends), open(gate, appends), open(gate, appends)];
        await turns();
        expect(streams.map(({ refusal }) => refusal.length)).toEqual([0, 0]);
        expect(refused.map(({ refusal }) => refusal.length)).toEqual([1, 1, 1]);
        const other = open(gate, !appends);
        await turns();
        expect(other.refusal).toEqual([]);
        for (const { end } of [...streams, other]) end();
        await turns();
        expect(gate.streams).toBe(0);
      }
    }
  });

  test("keeps streams for relays while clients hold all of theirs, up to a limit", async () => {
    const gate = newGate({ ...options, relayStreamsMax: 3 });
    const ofClients = [1, 2, 3].map(() => open(gate, true));
    const relays = [1, 2, 3, 4].map(() => open(gate, true, true));
    await turns();
    expect(ofClients.map(({ refusal }) => refusal.length)).toEqual([0, 0, 1]);
    expect(relays.map(({ refusal }) => refusal.length)).toEqual([0, 0, 0, 1]);
  });

  test("tells a handler if the client left before the handler started", async () => {
    const call = Object.assign(new Call(), { cancelled: true });
    const signals: AbortSignal[] = [];
    const handler = async (_call: unknown, { signal }: CallContext): Promise<void> => {
      signals.push(signal);
      return Promise.resolve();
    };
    newGate().stream(handler)(call as never);
    await turns();
    expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
  });

  test("refuses streams once the node stops", async () => {
    const gate = newGate();
    gate.close();
    const late = open(gate, false);
    await turns();
    expect(late.refusal).toMatchObject([{ code: status.UNAVAILABLE }]);
  });
});
