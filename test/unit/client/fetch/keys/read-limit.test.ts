/** How many reads of keys an `HttpClient` has in flight, and how long the others wait. */
import { expect, onTestFinished, test, vi } from "vitest";

import { manualHttp } from "../manual-http.js";

/** Starts reads of keys that never get an answer. @returns The paths of their requests. */
function start() {
  const paths: string[] = [];
  const { client, clock } = manualHttp({
    servers: ["http://a.test"],
    fetch: async (url) => {
      const { pathname, searchParams } = new URL(url as string);
      if (!searchParams.has("key")) return Response.json({}, { headers: { "x-proglog-log": "1" } });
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
