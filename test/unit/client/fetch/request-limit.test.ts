/** The bound on an `HttpClient`'s open requests. */
import { expect, test } from "vitest";

import { RequestLimit, requestsMax } from "../../../../src/client/core/servers/request-limit.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { ManualClock, turns } from "../manual-clock.ts";

function start() {
  const clock = new ManualClock();
  const limit = new RequestLimit(clock, { isAnyBusy: false });
  const started: string[] = [];
  const errors: unknown[] = [];
  const send = async (kind: string, count: number, signal = new AbortController().signal) => {
    for (let nth = 0; nth < count; nth += 1) {
      limit.take(kind, { signal, deadlineMs: clock.now() + 700, outcome: "not_applied" }).then(
        () => started.push(kind),
        (error: unknown) => errors.push(error),
      );
    }
    await turns();
  };
  return { clock, limit, started, errors, send };
}

test("requests of one kind that hang leave places for other kinds", async () => {
  const { started, send } = start();
  for (const kind of ["archive", "attic", "wallets"]) await send(kind, 1000);
  const countOf = (kind: string) => started.filter((one) => one === kind).length;
  expect(["archive", "attic", "wallets"].map(countOf)).toEqual([256, 86, 28]);
});

test("kinds take turns once all places are taken", async () => {
  const { limit, started, send } = start();
  for (let nth = 0; nth < requestsMax; nth += 1) expect(limit.tryTake(`${nth}`)).toBe(true);
  await send("a", 2);
  await send("b", 2);
  for (const kind of ["0", "a", "b", "a"]) limit.give(kind);
  await turns();
  expect(started).toEqual(["a", "b", "a", "b"]);
});

test("a wait ends at its deadline or signal, and then holds no place", async () => {
  const { clock, limit, errors, send } = start();
  await send("a", 257);
  const caller = new AbortController();
  await send("a", 1, caller.signal);
  caller.abort("left");
  await clock.advance(700);
  expect(errors).toMatchObject(["left", { code: "unavailable", outcome: "not_applied" }]);
  limit.give("a");
  expect(limit.tryTake("a")).toBe(true);
});

test.each([
  ["reads", (client: HttpClient) => client.read(0), 256],
  ["consumers", (client: HttpClient) => client.consume({ from: 0 }).next(), 256],
  [
    "consumers that follow",
    (client: HttpClient) => client.consume({ from: 0, follow: true }).next(),
    500,
  ],
])("500 %s that get no answer have the expected open requests", async (_, call, expected) => {
  let openCount = 0;
  const fetch = async (url: unknown) => {
    if (!String(url).includes("/Data")) return new Response("ok");
    openCount += 1;
    return new Promise<Response>(() => undefined);
  };
  const client = new HttpClient({ servers: ["http://a"], fetch, clock: new ManualClock() });
  for (let nth = 0; nth < 500; nth += 1) call(client).catch(() => undefined);
  await expect.poll(() => openCount).toBeGreaterThanOrEqual(expected);
  await turns();
  expect(openCount).toBe(expected);
  await client.close();
});

test("a consumer that the program has paused holds no place", async () => {
  const line = '{"offset":0,"message":"x","timestamp":"2026-01-31T12:00:00.000Z"}\n';
  const headers = { "content-type": "application/x-ndjson" };
  const fetch = async (url: unknown) => {
    if (!String(url).includes("/Data")) return new Response("ok");
    const body = new ReadableStream({ start: (own) => own.enqueue(Buffer.from(line)) });
    return new Response(body, { headers });
  };
  const client = new HttpClient({ servers: ["http://a"], fetch, clock: new ManualClock() });
  const firsts = Array.from({ length: 500 }, async () => client.consume({ from: 0 }).next());
  expect((await Promise.all(firsts)).filter(({ done }) => !done)).toHaveLength(500);
  await client.close();
});

test("reads that have waited for a place avoid a server that has fallen silent meanwhile", async () => {
  const clock = new ManualClock();
  const headers = { "x-proglog-term": "1" };
  const record = { offset: 0, message: "x", timestamp: "2026-01-31T12:00:00.000Z" };
  let silentCount: number | undefined;
  const fetch = async (url: unknown, init?: RequestInit) => {
    if (silentCount === undefined || !String(url).startsWith("http://a"))
      return Response.json(record, { headers });
    silentCount += 1;
    return new Promise<Response>((_, reject) => {
      init?.signal?.addEventListener("abort", () => reject(new Error("aborted")));
    });
  };
  const client = new HttpClient({ servers: ["http://a", "http://b"], fetch, clock });
  await client.read(0);
  silentCount = 0;
  const reads = Promise.all(Array.from({ length: 400 }, async () => client.read(0)));
  let count = 0;
  void reads.then(({ length }) => (count = length));
  for (let nth = 0; nth < 50 && count === 0; nth += 1) await clock.advance(100);
  expect(silentCount).toBeLessThan(300);
  expect(count).toBe(400);
  await client.close();
});
