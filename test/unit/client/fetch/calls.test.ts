/** What all calls over HTTP share: tries, deadlines, options and the platform. */
import { expect, onTestFinished, test, vi } from "vitest";

import { webClock, webRandom } from "../../../../src/client/core/support/web-system.ts";
import type { HttpCallOptions, HttpClient } from "../../../../src/client/http.ts";
import { turns } from "../manual-clock.ts";
import { linesOf, manualHttp, shown, timestampMs, watch } from "./manual-http.ts";

test("each try of a read gets twice the time of the one before, up to 8 seconds", async () => {
  const { client, clock, next } = manualHttp();
  watch(client.read(0, { timeoutMs: 60_000 }));
  // The first round has two servers. Each later one leaves out the one that has just failed.
  for (const [nth, tryMs] of [1000, 2000, 4000, 8000, 8000].entries()) {
    const { init } = await next(nth < 2 ? 0 : 50);
    await clock.advance(tryMs - 1);
    expect(init.signal?.aborted).toBe(false);
    await clock.advance(1);
    expect(init.signal?.aborted).toBe(true);
  }
});

type Call = (client: HttpClient, options: HttpCallOptions) => Promise<unknown>;

const changes: readonly (readonly [string, Call])[] = [
  ["deleteLog", async (client, options) => client.deleteLog("orders", options)],
  ["setCursor", async (client, options) => client.setCursor("till", 0, options)],
  ["deleteCursor", async (client, options) => client.deleteCursor("till", options)],
];

test.each(changes)(
  "%s goes once to a server that answers, waits for all its time, and then is unknown",
  async (_, change) => {
    const { client, clock, next, requests } = manualHttp();
    const call = watch(change(client, { timeoutMs: 20_000 }));
    expect((await next()).line).toMatch(/^a GET/);
    await (
      await next(1050)
    ).respond(Response.json({ id: 0 }, { headers: { "x-proglog-log": "1" } }));
    expect((await next()).line).toMatch(/^b (PUT|DELETE)/);
    await clock.advance(15_000);
    expect(call.isDone).toBe(false);
    await clock.advance(5000);
    expect(call.error).toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
    expect(requests).toHaveLength(3);
  },
);

test.each<readonly [string, Call]>([
  ...changes,
  ["read", async (client, options) => client.read(0, options)],
  ["status", async (client, options) => client.status(options)],
  ["logs", async (client, options) => client.logs(options)],
  ["createLog", async (client, options) => client.createLog("orders", options)],
  ["cursors", async (client, options) => client.cursors(options)],
  ["cursor", async (client, options) => client.cursor("till", options)],
  ["a loop", async (client, options) => client.consume(options).next()],
  [
    "a loop with a cursor",
    async (client, options) => client.consume({ ...options, cursor: "till" }).next(),
  ],
  [
    "a loop that claims a cursor",
    async (client, options) => client.consume({ ...options, cursor: "a", exclusive: true }).next(),
  ],
  ["the read of a key", async (client, options) => client.stream("k").read(options)],
  ["the update of a key", async (client, options) => client.stream("k").update(() => "x", options)],
])("%s ends at its signal, at its timeout, and when the client closes", async (name, call) => {
  const { client, clock } = manualHttp();
  const leaving = new AbortController();
  const left = watch(call(client, { signal: leaving.signal }));
  await turns();
  leaving.abort("enough");
  await turns();
  expect(left.error).toBe("enough");
  const late = watch(call(client, { timeoutMs: 500 }));
  await clock.advance(500);
  const isChange = changes.some(([change]) => change === name);
  expect(late.error).toMatchObject(
    name === "createLog"
      ? { code: "outcome-unknown", outcome: "unknown" }
      : { code: "unavailable", outcome: isChange ? "not_applied" : null },
  );
  const closed = watch(call(client, {}));
  await turns();
  void client.close();
  await turns();
  expect(closed.error).toMatchObject({ message: "The client is closed.", retryable: false });
  expect(clock.timerCount).toBe(0);
});

test("a node's error keeps its message, its outcome and its own fields", async () => {
  const { client, next } = manualHttp();
  const call = watch(client.produce("x"));
  const told = { detail: "Too few copies.", type: "about:blank", title: "Late", offset: 7 };
  await (await next()).refuse("write-concern-timeout", told);
  expect(call.error).toMatchObject({
    message: `${told.detail} Context: log "default".`,
    outcome: "applied",
    retryable: false,
  });
  expect(call.error).toHaveProperty("fields", { log: "default", offset: 7 });
});

test.each(["null", '"busy"', '{"code":503}', '{"code":"BUSY"}', '{"code":"toString"}'])(
  "an append that a proxy answers with the error %s is sent again, and may have been applied",
  async (body) => {
    const { client, next } = manualHttp();
    const call = watch(client.produce("x"));
    await (await next()).respond(new Response(body, { status: 503 }));
    await (await next(50)).refuse("permission-denied");
    expect(call.error).toMatchObject({ code: "outcome-unknown" });
  },
);

test("an answer whose body never arrives counts as no answer", async () => {
  const { client, next } = manualHttp();
  const read = watch(client.read(0));
  const first = await next();
  const { signal } = first.init;
  const start = (body: ReadableStreamDefaultController): void => {
    signal?.addEventListener("abort", () => body.error(signal.reason));
  };
  await first.respond(new Response(new ReadableStream({ start })));
  expect(signal?.aborted).toBe(false);
  await (await next(1050)).answer(shown(0));
  expect(read.value).toMatchObject({ offset: 0 });
});

test.each([false, true])(
  "a loop that follows a cursor waits for a server without a limit (exclusive: %j)",
  async (exclusive) => {
    const { client, clock } = manualHttp();
    const call = watch(client.consume({ cursor: "till", follow: true, exclusive }).next());
    await clock.advance(120_000);
    expect(call.isDone).toBe(false);
  },
);

test("a loop with a cursor keeps its other options and all parts of a record, and releases by id", async () => {
  const { client, next } = manualHttp();
  const options = { key: "k", consistency: "local" } as const;
  const loop = client.consume({ cursor: "till", exclusive: true, ...options });
  const first = watch(loop.next());
  await (await next()).answer({ id: 3, offset: 4, epoch: 5, holder: null });
  // It claims the cursor only once it has seen that there is a record.
  await (await (await next()).stream()).write(`${JSON.stringify({ ...shown(4), key: "k" })}\n`);
  await (await next()).answer({ id: 3, offset: 4, epoch: 6 });
  const asked = await next();
  expect(asked.query).toEqual({ from: "4", follow: "false", ...options });
  const parts = { key: "k", headers: { a: "b" } };
  await (await asked.stream()).write(`${JSON.stringify({ ...shown(4), ...parts })}\n`);
  expect(first.value?.value).toMatchObject({ offset: 4, timestampMs, epoch: 6, ...parts });
  watch(loop.return());
  expect((await next()).query).toEqual({ id: "3", epoch: "6" });
});

test("an append with `after` waits for a commit, but delays no other once it is given up", async () => {
  const { client, next, requests } = manualHttp();
  const loop = client.consume({ cursor: "till", exclusive: false });
  const taken = Promise.all([loop.next(), loop.next()]);
  await (await next()).answer({ id: 3, offset: 0, epoch: 0, holder: null });
  await (await (await next()).stream()).write(linesOf(0, 1));
  const [first, second] = (await taken).map(({ value }) => value ?? undefined);
  const commit = watch(Promise.resolve(first?.commit()));
  expect((await next()).body).toEqual({ id: 3, offset: 1 });
  const leaving = new AbortController();
  const given = watch(client.produce("given up", { after: second, signal: leaving.signal }));
  watch(client.produce("next"));
  await turns();
  expect(requests).toHaveLength(3);
  leaving.abort();
  const { body } = await next();
  expect([body["message"], body["cursor"]]).toEqual(["next", undefined]);
  expect(given.error).toMatchObject({ outcome: "not_applied" });
  void client.close();
  await turns();
  expect(commit.error).toMatchObject({ message: "The client is closed." });
});

test.each(["deliveryTimeoutMs", "readTimeoutMs", "appendsWaitingMax"])(
  "the option %s is an integer from 1 to 2^31-1",
  (name) => {
    const optionsOf = (value: number): object => ({ [name]: value });
    for (const value of [1, 2 ** 31 - 1]) manualHttp(optionsOf(value));
    for (const value of [0, 1.5, 2 ** 31]) {
      expect(() => manualHttp(optionsOf(value))).toThrow(`Option ${name} must be`);
    }
  },
);

test("one wrong server among right ones is refused", () => {
  expect(() => manualHttp({ servers: ["http://a.test", "b.test"] })).toThrow("Option servers");
});

const timeoutMs = 1000;
type Steps = (client: HttpClient) => Promise<unknown>;

const calls: readonly (readonly [string, Steps])[] = [
  ["produce", async (client) => client.log("orders").produce("x", { timeoutMs })],
  ["read", async (client) => client.log("orders").read(0, { timeoutMs })],
  ["deleteLog", async (client) => client.deleteLog("orders", { timeoutMs })],
  ["setCursor", async (client) => client.log("orders").setCursor("mails", 1, { timeoutMs })],
  ["deleteCursor", async (client) => client.log("orders").deleteCursor("mails", { timeoutMs })],
];

test.each(calls)("the time for a slow lookup counts towards the timeout of %s", async (_, call) => {
  const { client, clock, next } = manualHttp();
  const watched = watch(call(client));
  const lookup = await next();
  await clock.advance(900);
  await lookup.findLog(1);
  await next(99);
  expect(watched.isDone).toBe(false);
  await clock.advance(1);
  expect(watched.error).toBeInstanceOf(Error);
});

test.each(calls)("a pause between tries of %s ends at the deadline", async (_, call) => {
  const { client, clock, next, requests } = manualHttp({ servers: ["http://a.test"] });
  const watched = watch(call(client));
  await (await next()).findLog(1);
  await (await next(990)).refuse("no-quorum");
  await clock.advance(10);
  expect(watched.error).toMatchObject({ code: "no-quorum" });
  await clock.advance(10_000);
  expect(requests).toHaveLength(2);
});

test("a pause after a try with an unknown outcome ends at the deadline", async () => {
  const { client, clock, next } = manualHttp();
  const watched = watch(client.produce("x", { timeoutMs }));
  const asked = await next();
  await clock.advance(990);
  await asked.breakOff();
  await clock.advance(10);
  expect(watched.error).toMatchObject({ outcome: "unknown" });
});

test("an append that waits for a commit of its cursor is never sent after its deadline", async () => {
  const { client, clock, next, requests } = manualHttp();
  const loop = client.consume({ cursor: "till", exclusive: false });
  const taken = Promise.all([loop.next(), loop.next()]);
  await (await next()).answer({ id: 3, offset: 0, epoch: 0, holder: null });
  await (await (await next()).stream()).write(linesOf(0, 1));
  const [first, second] = (await taken).map(({ value }) => value ?? undefined);
  watch(Promise.resolve(first?.commit()));
  const append = watch(client.produce("late", { after: second, timeoutMs }));
  await clock.advance(timeoutMs);
  expect(append.error).toMatchObject({ outcome: "not_applied" });
  await clock.advance(20_000);
  expect(requests.filter(({ body }) => "message" in body)).toEqual([]);
});

test("a timer fires after its delay unless it is cancelled, and time ignores the date", () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const startMs = webClock.now();
  const fired: number[] = [];
  const fire = (): void => void fired.push(webClock.now() - startMs);
  webClock.setTimer(100, fire);
  webClock.setTimer(50, fire).cancel();
  vi.setSystemTime(0);
  vi.advanceTimersByTime(200);
  expect([fired, webClock.wallNow()]).toEqual([[100], 200]);
});

test("ids are UUIDs of version 4, and differ", () => {
  const ids = new Set(Array.from({ length: 200 }, () => webRandom.uuid()));
  expect(ids.size).toBe(200);
  for (const id of ids) {
    expect(id).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  }
});
