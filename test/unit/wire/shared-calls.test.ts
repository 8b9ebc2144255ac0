/** When a caller opens and ends the stream that frequent calls share, with a scripted node. */
import { EventEmitter } from "node:events";

import { Metadata, status } from "@grpc/grpc-js";
import { expect, test, vi } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { AnswerKind, CallsResponse, ProduceError } from "../../../src/gen/log/v1/log.ts";
import { produceErrorFrom } from "../../../src/rpc/server/grpc-errors.ts";
import { CallStream, streamIdleMs } from "../../../src/wire/call-stream.ts";
import { busyMark, decodeCalls, encodeAnswer, noBytes } from "../../../src/wire/calls-codec.ts";
import { SharedCalls } from "../../../src/wire/shared-calls.ts";
import { ManualClock, turns } from "../client/manual-clock.ts";

/** Makes calls until the caller opens a stream, which the node hasn't accepted yet. */
async function start(isDirect = false) {
  const clock = new ManualClock();
  const call = Object.assign(new EventEmitter(), {
    readableEnded: true,
    write: vi.fn<(wire: Buffer) => void>(),
    cancel: vi.fn(),
  });
  const [onBusy, keepProcess] = [vi.fn(), vi.fn()];
  const open = vi.fn(
    () =>
      new CallStream({
        address: "a:1",
        clock,
        call,
        watchLate: () => () => false,
        isDirect: () => isDirect,
        onBusy,
        keepProcess,
      }),
  );
  const shared = new SharedCalls({ clock, open, clusterId: () => null });
  const read = async (message = noBytes) =>
    shared.call(
      { name: "readKey", request: { key: "k" }, message },
      { kind: "read", timeoutMs: 1000 },
      async () => Promise.resolve({ batches: [], isWhole: true }),
    );
  while (open.mock.calls.length === 0) await read();
  return { clock, call, open, read, onBusy, keepProcess };
}

test("an idle stream ends, and leaves no timer that keeps a process alive", async () => {
  const { clock, call } = await start();
  call.emit("metadata");
  await clock.advance(2 * streamIdleMs);
  expect([call.cancel.mock.calls.length, clock.timerCount]).toEqual([1, 0]);
});

test("calls with long pauses between them open no stream", async () => {
  const { clock, call, open, read } = await start();
  call.emit("metadata");
  for (let nth = 0; nth < 20; nth += 1) {
    await clock.advance(2 * streamIdleMs);
    await read();
  }
  expect(open).toHaveBeenCalledOnce();
});

test("a node that has refused the stream is asked again only after a pause", async () => {
  const { clock, call, open, read } = await start();
  call.emit("status");
  for (const count of [1, 2]) {
    for (let nth = 0; nth < 3; nth += 1) await read();
    expect(open).toHaveBeenCalledTimes(count);
    await clock.advance(10_000);
  }
});

test.each([
  ["no-leader", 1],
  ["key-changed", 0],
] as const)("the error %s ends %i streams", async (code, count) => {
  const { call, read } = await start();
  call.emit("metadata");
  const reading = read();
  const body = ProduceError.encode(produceErrorFrom(new ProglogError(code, "No."))).finish();
  call.emit("data", encodeAnswer({ id: 1, kind: AnswerKind.ERROR, body: Buffer.from(body) }));
  await expect(reading).rejects.toMatchObject({ code });
  expect(call.cancel).toHaveBeenCalledTimes(count);
});

test("the calls of one turn share messages that a node accepts", async () => {
  const { call, read } = await start();
  call.emit("metadata");
  for (let nth = 0; nth < 5; nth += 1) void read(Buffer.alloc(16_000));
  await turns();
  expect(call.write.mock.calls.map(([wire]) => decodeCalls(wire).length)).toEqual([4, 1]);
});

test.each([
  ["not_applied", { isWhole: true }],
  ["unknown", { code: "unauthenticated", outcome: "unknown" }],
] as const)(
  "a call whose token is refused with the outcome %s ends as %o",
  async (outcome, end) => {
    const { call, read } = await start();
    call.emit("metadata");
    const reading = read().catch((error: unknown) => error);
    const error = new ProglogError("unauthenticated", "No.", { outcome });
    const body = Buffer.from(ProduceError.encode(produceErrorFrom(error)).finish());
    call.emit("data", encodeAnswer({ id: 1, kind: AnswerKind.ERROR, body }));
    expect(await reading).toMatchObject(end);
  },
);

test("behind a proxy that holds streams, calls are unary, and new streams are rare", async () => {
  const { clock, call, open, read } = await start();
  for (let nth = 0; nth < 100; nth += 1) await clock.advance(200).then(async () => read());
  expect([open.mock.calls.length, call.write.mock.calls.length]).toEqual([2, 0]);
});

const answerTo = (id: number) => encodeAnswer({ id, kind: AnswerKind.RESPONSE, body: noBytes });

test.each([
  ["earlier calls", 0, 1],
  ["later calls", 1, 3],
])("a timeout while the node answers %s ends %i streams", async (_, count, id) => {
  const { clock, call, read } = await start();
  call.emit("metadata");
  const reads = [read(), read()];
  await clock.advance(900);
  reads.push(read());
  const ended = Promise.allSettled(reads);
  call.emit("data", answerTo(id));
  await clock.advance(101);
  if (id === 1) call.emit("data", answerTo(3));
  await ended;
  expect(call.cancel).toHaveBeenCalledTimes(count);
});

test("a timeout doesn't end a stream to a member's own address", async () => {
  const { clock, call, read } = await start(true);
  call.emit("metadata");
  const reading = read().catch(() => undefined);
  await clock.advance(1000);
  await reading;
  expect(call.cancel).not.toHaveBeenCalled();
});

test("a node's word that it's busy is passed on, with the answers beside it", async () => {
  const { call, read, onBusy } = await start();
  call.emit("metadata");
  const reading = read();
  const wire = Buffer.concat([busyMark, answerTo(1)]);
  call.emit("data", wire);
  await reading;
  expect(onBusy).toHaveBeenCalledOnce();
  expect(CallsResponse.decode(wire)).toMatchObject({ busy: true, answers: [{ id: 1 }] });
});

/** Starts a burst of calls, whose unary ones get their answers only by hand. */
function startBurst(count: number, { isDirect = false, kind = "read", waitMs = 0 } = {}) {
  const clock = new ManualClock();
  const calls: (EventEmitter & { write: ReturnType<typeof vi.fn> })[] = [];
  const open = () => {
    const parts = { readableEnded: true, write: vi.fn(), cancel: vi.fn() };
    const call = Object.assign(new EventEmitter(), parts);
    calls.push(call);
    const watchLate = () => () => false;
    return new CallStream({ address: "a:1", clock, call, watchLate, isDirect: () => isDirect });
  };
  const shared = new SharedCalls({ clock, open, clusterId: () => null });
  const unary: ((error?: Error) => void)[] = [];
  const errors: unknown[] = [];
  for (let nth = 0; nth < count; nth += 1) {
    shared
      .call(
        { name: "findJob", request: { log: "a", name: "q", offset: 0, waitMs }, message: noBytes },
        { kind: kind as "read" | "write", timeoutMs: 10_000 },
        async () =>
          new Promise((resolve, reject) => {
            unary.push((error) => (error ? reject(error) : resolve({} as never)));
          }),
      )
      .catch((error: unknown) => errors.push(error));
  }
  return { clock, calls, unary, errors };
}

test("a burst waits for streams, even through a stall, instead of making unary calls", async () => {
  const { clock, calls, unary } = startBurst(6000);
  await clock.advance(3000);
  for (const call of calls) call.emit("metadata");
  const sent = calls.flatMap(({ write }) =>
    write.mock.calls.flatMap(([wire]) => decodeCalls(wire)),
  );
  expect([calls.length, unary.length, sent.length]).toEqual([6, 18, 5982]);
});

test.each([
  ["an answer", undefined, 100],
  ["a refusal", new ProglogError("key-changed", "No."), 100],
  ["no answer", new ProglogError("unavailable", "Late."), 3],
])("a burst whose witness has %s makes the right number of unary calls", async (_, end, count) => {
  const { unary } = startBurst(100);
  unary[0]?.();
  await turns();
  expect(unary).toHaveLength(3);
  unary[2]?.(end);
  await turns();
  expect(unary).toHaveLength(count);
});

test("after a witness was aborted, calls wait no longer than without one", async () => {
  const { clock, unary } = startBurst(100);
  unary[2]?.(new Error("Enough."));
  await clock.advance(999);
  expect(unary).toHaveLength(3);
  await clock.advance(1);
  expect(unary).toHaveLength(100);
});

test("calls that wait on purpose aren't witnesses, and wait a second for a stream", async () => {
  const { clock, unary } = startBurst(100, { waitMs: 5000 });
  await clock.advance(999);
  expect(unary).toHaveLength(2);
  await clock.advance(1);
  expect(unary).toHaveLength(100);
});

/** Ends the first stream of a burst of 100 calls before the node has accepted it. */
async function failBurst(code: status, options: Parameters<typeof startBurst>[1]) {
  const burst = startBurst(100, options);
  const failure = { code, details: "Connection dropped", metadata: new Metadata() };
  burst.calls[0]?.emit("error", Object.assign(new Error("No."), failure));
  burst.calls[0]?.emit("status");
  await turns();
  return burst;
}

test.each([
  ["read", null],
  ["write", "not_applied"],
])(
  "a waiting %s fails with the connection to a member, and doesn't redial",
  async (kind, outcome) => {
    const { unary, errors } = await failBurst(status.UNAVAILABLE, { isDirect: true, kind });
    expect([unary.length, errors.length]).toEqual([3, 97]);
    for (const error of errors) expect(error).toMatchObject({ code: "unavailable", outcome });
  },
);

test.each([
  ["a load balancer's connection fails", status.UNAVAILABLE, false],
  ["a member lacks the stream", status.UNIMPLEMENTED, true],
])("a burst makes unary calls if %s", async (_, code, isDirect) => {
  const { unary, errors } = await failBurst(code, { isDirect });
  expect([unary.length, errors.length]).toEqual([100, 0]);
});

test("a stream outlasts a pause of seconds, and keeps the process alive only for calls", async () => {
  const { clock, call, open, read, keepProcess } = await start();
  call.emit("metadata");
  await clock.advance(5000);
  expect(keepProcess).toHaveBeenLastCalledWith(false);
  const reading = read();
  expect(keepProcess).toHaveBeenLastCalledWith(true);
  call.emit("data", answerTo(1));
  await reading;
  expect([open.mock.calls.length, call.cancel.mock.calls.length]).toEqual([1, 0]);
});

test.each([
  [100, 0],
  [10_000, 1],
])("two answers of %i bytes after their timeouts count as %i marks", async (bytes, count) => {
  const { clock, call, read, onBusy } = await start(true);
  call.emit("metadata");
  const reads = Promise.allSettled([read(), read()]);
  await clock.advance(1001);
  await reads;
  for (const id of [1, 2])
    call.emit("data", encodeAnswer({ id, kind: AnswerKind.RESPONSE, body: Buffer.alloc(bytes) }));
  expect(onBusy).toHaveBeenCalledTimes(count);
});

test("late answers don't add up to a mark if one in time comes between them", async () => {
  const { clock, call, read, onBusy } = await start(true);
  call.emit("metadata");
  const reads = Promise.allSettled([read(), read()]);
  await clock.advance(1001);
  await reads;
  const late = { kind: AnswerKind.RESPONSE, body: Buffer.alloc(10_000) };
  const reading = read();
  call.emit("data", encodeAnswer({ id: 1, ...late }));
  call.emit("data", answerTo(3));
  call.emit("data", encodeAnswer({ id: 2, ...late }));
  await reading;
  expect(onBusy).not.toHaveBeenCalled();
});
