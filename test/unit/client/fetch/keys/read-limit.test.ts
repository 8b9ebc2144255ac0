/** How many reads of keys an `HttpClient` has in flight, and how long the others wait. */
import { expect, onTestFinished, test, vi } from "vitest";

import type { HttpLog } from "../../../../../src/client/fetch/log.ts";
import { manualHttp } from "../manual-http.ts";

/** Starts reads of keys that never get an answer. @returns The paths of their requests. */
function start(headers: Record<string, string> = {}) {
  const paths: string[] = [];
  const { client, clock } = manualHttp({
    servers: ["http://a.test"],
    fetch: async (url) => {
      const { pathname, searchParams } = new URL(url as string);
      if (!searchParams.has("key"))
        return Response.json({}, { headers: { "x-proglog-log": "1", ...headers } });
      paths.push(pathname);
      return new Promise<never>(() => undefined);
    },
  });
  const read = (name: string, count: number, timeoutMs = 900) =>
    Array.from({ length: count }, async (_, nth) =>
      client
        .log(name)
        .stream(`k${nth}`)
        .last({ timeoutMs })
        .catch((error: unknown) => error),
    );
  return { clock, read, paths };
}

test("in a browser, all logs share six reads, and further ones wait until their deadline", async () => {
  vi.stubGlobal("document", {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const { clock, read, paths } = start();
  void read("a", 6);
  await clock.advance(1);
  const waiting = read("b", 2, 300);
  await clock.advance(400);
  expect(paths).toHaveLength(6);
  expect(await Promise.all(waiting)).toMatchObject([
    { code: "unavailable" },
    { code: "unavailable" },
  ]);
});

test("elsewhere, a burst opens 64 requests for a log, and 100 in all", async () => {
  const { clock, read, paths } = start();
  void read("a", 1000);
  await clock.advance(1);
  expect(paths).toHaveLength(64);
  void read("b", 1000);
  await clock.advance(300);
  expect(paths).toHaveLength(100);
});

test("slow reads make way for others, but have a bound, and delay no other log", async () => {
  const { clock, read, paths } = start();
  void read("a", 1000, 60_000);
  await clock.advance(1);
  await clock.advance(450);
  expect(paths).toHaveLength(128);
  for (let step = 0; step < 20; step += 1) await clock.advance(100);
  expect(paths).toHaveLength(256);
  void read("b", 1);
  await clock.advance(100);
  expect(paths.slice(256)).toEqual(["/logs/b/data"]);
});

test("slow reads keep their places while a node says that it's busy", async () => {
  const { clock, read, paths } = start({ "x-proglog-busy": "1" });
  void read("a", 1000, 60_000);
  await clock.advance(1);
  await clock.advance(450);
  expect(paths).toHaveLength(64);
});

test.each(["read", "last", "history"] as const)(
  "a new client's burst of %s() looks up the log once",
  async (call) => {
    const paths: string[] = [];
    const { client, clock } = manualHttp({
      servers: ["http://a.test"],
      fetch: async (url) => {
        const { pathname, search } = new URL(url as string);
        if (!pathname.startsWith("/logs")) return Response.json({});
        paths.push(search);
        return new Promise<never>(() => undefined);
      },
    });
    const stream = client.log("a").stream("k");
    for (let nth = 0; nth < 500; nth += 1) stream[call]().catch(() => undefined);
    for (let step = 0; step < 30; step += 1) await clock.advance(10);
    expect(paths).toEqual([expect.stringContaining("from=latest")]);
  },
);

test("the read of a long history keeps its place until its last record", async () => {
  const bodies: ReadableStreamDefaultController<Uint8Array>[] = [];
  const line = JSON.stringify({ offset: 0, message: "a", timestamp: new Date(0).toISOString() });
  const { client, clock } = manualHttp({
    servers: ["http://a.test"],
    fetch: async (url) => {
      if (!new URL(url as string).searchParams.has("key"))
        return Response.json({}, { headers: { "x-proglog-log": "1" } });
      const body = new ReadableStream<Uint8Array>({
        start: (controller) => {
          bodies.push(controller);
          controller.enqueue(new TextEncoder().encode(`${line}\n`));
        },
      });
      return new Response(body, { headers: { "content-type": "application/x-ndjson" } });
    },
  });
  const log = client.log("a");
  const reads = Array.from({ length: 100 }, (_, nth) => log.stream(`k${nth}`).read());
  for (const read of reads) read.catch(() => undefined);
  for (let step = 0; step < 10; step += 1) await clock.advance(10);
  expect(bodies).toHaveLength(64);
  bodies[0]?.close();
  for (let step = 0; step < 10; step += 1) await clock.advance(10);
  expect(bodies).toHaveLength(65);
});

test.each([
  ["read()", (log, timeoutMs) => log.stream(`k${timeoutMs}`).read({ timeoutMs }), 64],
  ["last()", (log, timeoutMs) => log.stream(`k${timeoutMs}`).last({ timeoutMs }), 64],
  ["consume()", (log, timeoutMs) => log.consume({ from: 0, timeoutMs }).next(), 256],
] satisfies [string, (log: HttpLog, timeoutMs: number) => Promise<unknown>, number][])(
  "a burst of %s that times out doesn't open a connection for each call",
  async (_name, read, places) => {
    let count = 0;
    const { client, clock } = manualHttp({
      servers: ["http://a.test"],
      fetch: async (url, init) => {
        const { pathname, searchParams } = new URL(url as string);
        if (!pathname.endsWith("/data") || searchParams.get("from") === "latest")
          return Response.json({}, { headers: { "x-proglog-log": "1" } });
        count += 1;
        return new Promise<never>((_resolve, reject) => {
          init?.signal?.addEventListener("abort", () => reject(new Error("aborted")));
        });
      },
    });
    const log = client.log("a");
    // The calls time out one after another, within 90 ms.
    const reads = Array.from({ length: 900 }, async (_, nth) =>
      read(log, 200 + Math.floor(nth / 10)).catch((error: unknown) => error),
    );
    for (let step = 0; step < 400; step += 1) await clock.advance(1);
    // A stream gives up a silent server before its timeout, so its place can pass on once.
    expect(count).toBeLessThanOrEqual(2 * places);
    for (const error of await Promise.all(reads))
      expect(error).toMatchObject({ code: "unavailable" });

    // All places are free again.
    count = 0;
    for (let nth = 0; nth < 900; nth += 1) read(log, 200).catch(() => undefined);
    await clock.advance(1);
    expect(count).toBe(places);
  },
);
