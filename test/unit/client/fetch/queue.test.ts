/** Which appends over HTTP share a request, and what becomes of those that end early. */
import { expect, test } from "vitest";

import { json } from "../../../../src/client/http.js";
import type { HttpProduceOptions, HttpValue } from "../../../../src/client/http.js";
import { turns } from "../hand-clock.js";
import { openDesk, timestampMs, watch } from "./http-desk.js";
import type { Asked } from "./http-desk.js";

function valuesOf({ body }: Asked): unknown[] {
  return (body["messages"] as unknown[] | undefined) ?? [body["message"]];
}

test.each<readonly [string, HttpValue, HttpProduceOptions]>([
  ["a key", "x", { key: "k" }],
  ["an empty key", "x", { key: "" }],
  ["headers", "x", { headers: { a: "b" } }],
  ["the expected offset 0", "x", { expectedOffset: 0 }],
  ["bytes", new Uint8Array([1]), {}],
])("an append with %s shares no request with its neighbours", async (_, value, options) => {
  const { client, next } = openDesk();
  const calls = [client.produce("before"), client.produce(value, options), client.produce("after")];
  const watched = calls.map(watch);
  for (const [offset, sent] of ["before", value === "x" ? "x" : undefined, "after"].entries()) {
    const asked = await next();
    expect(valuesOf(asked)).toEqual([sent]);
    await asked.accept(offset);
  }
  expect(watched.map((call) => call.value)).toEqual(
    [0, 1, 2].map((offset) => ({ offset, timestampMs })),
  );
});

const half = "x".repeat(128 * 1024);

test.each<readonly [string, readonly HttpValue[], readonly number[]]>([
  ["1000 records", Array.from({ length: 1001 }, () => "x"), [1000, 1]],
  ["256 KiB of text", [half, half, "x"], [2, 1]],
  ["256 KiB of JSON", [json(half.slice(2)), json(half.slice(2)), json(1)], [2, 1]],
])("a request is full with exactly %s", async (_, values, counts) => {
  const { client, next } = openDesk();
  for (const value of values) watch(client.produce(value));
  for (const count of counts) {
    const asked = await next();
    expect(valuesOf(asked).length).toBe(count);
    await asked.accept();
  }
});

test.each([
  ["invalid-request", 3],
  ["record-too-large", 3],
  ["permission-denied", 1],
] as const)("two appends that are always refused with %s take %i requests", async (code, count) => {
  const { client, clock, next, requests } = openDesk();
  const calls = ["a", "b"].map((value) => watch(client.produce(value)));
  for (let nth = 0; nth < count; nth += 1) await (await next()).refuse(code);
  await clock.advance(5000);
  const error = { code, outcome: "not_applied" };
  expect(calls).toMatchObject([{ error }, { error }]);
  expect(new Set(requests.map(({ body }) => body["sequence"])).size).toBe(count);
});

test("a waiting append that is given up or times out frees its place, and causes no request", async () => {
  const { client, clock, next, requests } = openDesk({ appendsWaitingMax: 2 });
  watch(client.produce("sent"));
  const sent = await next();
  const leaving = new AbortController();
  watch(client.produce("given up", { key: "k", signal: leaving.signal }));
  watch(client.produce("late", { key: "k", timeoutMs: 100 }));
  leaving.abort();
  await clock.advance(100);
  for (const value of ["a", "b"]) watch(client.produce(value));
  await sent.accept();
  await (await next()).accept(1);
  expect(requests.map(valuesOf)).toEqual([["sent"], ["a", "b"]]);
});

test.each([
  ["was refused", { code: "no-leader", outcome: "not_applied" }, ["kept"], 7],
  ["broke off", { code: "outcome-unknown", outcome: "unknown" }, ["late", "kept"], 8],
])(
  "an append that times out in the pause after a try that %s reports what is known",
  async (how, error, values, offset) => {
    const { client, next } = openDesk();
    const late = watch(client.produce("late", { timeoutMs: 20 }));
    const kept = watch(client.produce("kept"));
    const first = await next();
    await (how === "was refused" ? first.refuse("no-leader") : first.breakOff());
    const second = await next(50);
    expect(late.error).toMatchObject(error);
    expect(valuesOf(second)).toEqual(values);
    await second.accept(7);
    expect(kept.value).toMatchObject({ offset });
  },
);

test("an append that ends while its log is looked up is not applied, and is never sent", async () => {
  const { client, clock, next } = openDesk();
  const log = client.log("orders");
  const leaving = new AbortController();
  const ended = [
    watch(log.produce("given up", { signal: leaving.signal })),
    watch(log.produce("late", { timeoutMs: 100 })),
  ];
  watch(log.produce("kept"));
  const lookup = await next();
  leaving.abort();
  await clock.advance(100);
  const error = { outcome: "not_applied" };
  expect(ended).toMatchObject([{ error }, { error }]);
  await lookup.findLog(1);
  expect(valuesOf(await next())).toEqual(["kept"]);
});

test("the pauses between the tries of an append grow to a second, and end at a close", async () => {
  const { client, clock, next, requests } = openDesk();
  const call = watch(client.produce("x"));
  await (await next()).refuse("no-leader");
  for (const [nth, pauseMs] of [50, 100, 200, 400, 800, 1000, 1000].entries()) {
    await clock.advance(pauseMs - 1);
    expect(requests).toHaveLength(nth + 1);
    await (await next(1)).refuse("no-leader");
  }
  client.close();
  await turns();
  expect([call.error, clock.timerCount]).toMatchObject([{ outcome: "not_applied" }, 0]);
});

test("at most three appends with conditions are under way, and they don't delay plain ones", async () => {
  const { client, next, requests } = openDesk();
  const ifUnchanged = { k: 1 };
  for (const value of ["a", "b", "c", "d"]) watch(client.produce(value, { ifUnchanged }));
  watch(client.produce("plain"));
  ifUnchanged.k = 2;
  const first = await next();
  expect(requests.flatMap(valuesOf)).toEqual(["a", "b", "c", "plain"]);
  expect(new Set(requests.map(({ body }) => body["producerId"])).size).toBe(4);
  await first.accept();
  expect(requests[4]?.body).toMatchObject({ message: "d", ifUnchanged: { k: 1 } });
});

test.each<HttpProduceOptions>([{ w: 1 }, { w: Number.NaN }, { timeoutMs: 0 }, { key: 7 as never }])(
  "an append with %o is refused without a request",
  async (options) => {
    const { client, requests } = openDesk();
    const call = watch(client.produce("x", options));
    await turns();
    expect([call.error, requests]).toMatchObject([{ code: "invalid-request" }, []]);
  },
);

function traceOf(digit: number): string {
  return `00-${String(digit).repeat(32)}-${"1".repeat(16)}-01`;
}

test("an append belongs to the trace of its call, not to the one that is active when it is sent", async () => {
  let active: string | undefined = traceOf(1);
  const { client, next, requests } = openDesk({ traceparent: () => active });
  watch(client.produce("traced", { key: "k" }));
  active = undefined;
  watch(client.produce("untraced"));
  active = traceOf(2);
  await (await next()).accept();
  const traces = requests.map(({ init }) => new Headers(init.headers).get("traceparent"));
  expect(traces).toEqual([traceOf(1), null]);
});

test("the token and the trace are added to the headers of every kind of request", async () => {
  const token = "t".repeat(32);
  const { client, requests } = openDesk({ token, traceparent: traceOf(1) });
  const calls = [
    async () => client.produce(new Uint8Array([1])),
    async () => client.read(0),
    async () => client.consume({ from: 0 }).next(),
  ];
  for (const call of calls) {
    watch<unknown>(call());
    await turns();
  }
  const added = { authorization: `Bearer ${token}`, traceparent: traceOf(1) };
  expect(requests.map(({ init }) => Object.fromEntries(new Headers(init.headers)))).toEqual([
    { ...added, "content-type": "application/octet-stream" },
    added,
    { ...added, accept: "application/x-ndjson" },
  ]);
});
