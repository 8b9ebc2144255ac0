/** Incomplete messages use a limited amount of memory, in any number of calls. */
import { EventEmitter } from "node:events";
import { connect, constants } from "node:http2";
import type { ClientHttp2Session, ClientHttp2Stream } from "node:http2";

import { expect, onTestFinished, test } from "vitest";

import type { ProduceBatchResponse } from "../../../../src/gen/log/v1/log.ts";
import { partialMessageInterceptor } from "../../../../src/rpc/server/partial-messages.ts";
import { Access } from "../../../../src/security/access.ts";
import { accessContent, bearer } from "../../../support/security/tokens.ts";
import { manualClock } from "../../storage/simulated.ts";
import { ask, Collected, produceRequest, recordsOf, startLoopback, until } from "../loopback.ts";

const kibibyte = 1024;
const options = { messageBytesMax: 1024 * kibibyte, partialBytesMax: 1024 * kibibyte };

function sessionTo(address: string): ClientHttp2Session {
  const session = connect(`http://${address}`);
  onTestFinished(() => session.destroy());
  return session;
}

/** Starts a message of 1 MiB and sends only some of its bytes. */
function begin(session: ClientHttp2Session, bytes: number): ClientHttp2Stream {
  const stream = session.request({
    ":method": "POST",
    ":path": "/log.v1.Log/ProduceBatch",
    "content-type": "application/grpc",
    te: "trailers",
    ...bearer("write"),
  });
  stream.on("error", () => undefined);
  stream.write(Buffer.from([0, 0, 16, 0, 0]));
  stream.write(Buffer.alloc(bytes));
  return stream;
}

test.each([undefined, new Access(accessContent)])(
  "over the limit, the call with the oldest incomplete message is ended",
  async (access) => {
    const { address } = await startLoopback({ options, access });
    const session = sessionTo(address);
    const streams: ClientHttp2Stream[] = [];
    for (let count = 0; count < 6; count += 1) {
      const stream = begin(session, 300 * kibibyte);
      streams.push(stream);
      await until("its bytes are sent", () => stream.writableLength === 0);
      await until("the oldest call is ended", () => streams.filter(isOpen).length <= 3);
    }
    expect(streams.map(isOpen)).toEqual([false, false, false, true, true, true]);
    expect(streams[0]?.rstCode).toBe(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  },
);

test("incomplete messages of others don't block complete ones", async () => {
  const { address, logClient } = await startLoopback({ options });
  const session = sessionTo(address);
  for (let count = 0; count < 3; count += 1) begin(session, 300 * kibibyte);
  for (let count = 0; count < 10; count += 1) {
    const value = Buffer.alloc(500 * kibibyte);
    const answer = await ask((done) => logClient.produce(produceRequest(value), done));
    expect(answer).toMatchObject({ offset: BigInt(count) });
  }
});

test("a stream may send any number of complete messages", async () => {
  const { logClient } = await startLoopback({ options });
  const stream = logClient.produceBatch();
  const answers = new Collected<ProduceBatchResponse>(stream);
  const records = recordsOf(Buffer.alloc(500 * kibibyte));
  for (let id = 1; id <= 10; id += 1) {
    const terms = { expectedOffset: undefined, timeoutMs: 0, traceparents: [] };
    stream.write({ id: BigInt(id), records, count: 1, ...terms });
  }
  await answers.count(10);
  stream.end();
});

function isOpen(stream: ClientHttp2Stream): boolean {
  return !stream.closed;
}

/** What each part costs in addition to its bytes. */
const overheadBytes = 256;

/** Returns a function that opens calls without a network, which share a limit of 10 000 bytes. */
function callsWithLimit() {
  const intercept = partialMessageInterceptor(10_000, manualClock());
  return () => {
    const state = { isEnded: false };
    const stream = Object.assign(new EventEmitter(), { close: () => (state.isEnded = true) });
    let whole: Buffer[] = [];
    const decoder = { write: (_part: Buffer): Buffer[] => whole };
    intercept({} as never, { stream, decoder } as never);
    /** Receives a part, which completes messages of these sizes. */
    const receive = (bytes: number, ...completed: readonly number[]): void => {
      whole = completed.map((length) => Buffer.alloc(length));
      decoder.write(Buffer.alloc(bytes));
    };
    return Object.assign(state, { stream, receive });
  };
}

test("complete messages and closed calls don't count, and the limit stays exact", () => {
  const open = callsWithLimit();
  const [done, closed, last] = [open(), open(), open()];
  done.receive(3000);
  done.receive(3000);
  done.receive(1000, 6500, 500);
  closed.receive(3000);
  closed.receive(3000);
  closed.stream.emit("close");
  last.receive(5000 - overheadBytes);
  last.receive(5000 - overheadBytes);
  expect([done, closed, last].map(({ isEnded }) => isEnded)).toEqual([false, false, false]);
  last.receive(1);
  expect([done, closed, last].map(({ isEnded }) => isEnded)).toEqual([false, false, true]);
});

test("the rest of a part counts as the newest message, and as many calls end as it takes", () => {
  const open = callsWithLimit();
  const [busy, first, second, large] = [open(), open(), open(), open()];
  const ended = (): boolean[] => [busy, first, second, large].map(({ isEnded }) => isEnded);
  for (const call of [busy, first, second]) call.receive(2000);
  busy.receive(3000, 4000);
  large.receive(8000);
  expect(ended()).toEqual([false, true, true, false]);
  large.receive(500);
  expect(ended()).toEqual([true, true, true, false]);
});

test("a message that arrives byte by byte counts with the memory of its parts", () => {
  const call = callsWithLimit()();
  for (let count = 0; count < 100; count += 1) call.receive(1);
  expect(call.isEnded).toBe(true);
});

test("whole requests that wait count too, but one that never ends gives way", () => {
  const clock = manualClock();
  const deferred: (() => void)[] = [];
  const defer = (run: () => void): void => void deferred.push(run);
  const intercept = partialMessageInterceptor(100_000, { ...clock, defer });
  const send = (bytes: number) => {
    const state = { end: "" };
    const stream = Object.assign(new EventEmitter(), { close: () => (state.end = "cut") });
    const decoder = { write: (part: Buffer) => [part] };
    intercept({} as never, { stream, decoder, sendStatus: () => (state.end = "refused") } as never);
    decoder.write(Buffer.alloc(bytes));
    return Object.assign(state, { stream });
  };
  send(100_000).stream.emit("close");
  // A closed request stays in memory until the end of the turn.
  expect(send(50_000).end).toBe("refused");
  for (const run of deferred) run();
  const calls = [send(100_000), send(50_000), send(100)];
  clock.advance(5000);
  calls.push(send(50_000));
  expect(calls.map(({ end }) => end)).toEqual(["cut", "refused", "", ""]);
});
