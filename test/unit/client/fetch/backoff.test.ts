/**
 * How often an `HttpClient` tries again. The client of manual-http.ts always draws the longest
 * pause.
 */
import { describe, expect, test } from "vitest";

import type { HttpClient } from "../../../../src/client/http.ts";
import { manualHttp } from "./manual-http.ts";

test.each([
  ["produce", "no-leader", [11, 38]],
  ["endOffset", "no-leader", [12, 25]],
  ["produce", "overloaded", [2, 8]],
] as const)("%s after %s: tries within 0.5 s and 10 s", async (call, code, counts) => {
  let count = 0;
  const problem = { code, detail: "No.", retryable: true, outcome: "not_applied" };
  const headers = { "content-type": "application/problem+json" };
  const { client, clock } = manualHttp({
    fetch: async (url) => {
      if (!/\/data/i.test(url as string)) return Response.json({ ready: true });
      count += 1;
      return Response.json(problem, { status: 503, headers });
    },
  });
  (call === "produce" ? client.produce("x") : client.endOffset()).catch(() => undefined);
  await clock.advance(500);
  const early = count;
  await clock.advance(9500);
  expect([early, count]).toEqual(counts);
});

const overloaded = { code: "overloaded", detail: "No.", retryable: true, outcome: "not_applied" };
const calls = {
  produce: async (client: HttpClient) => client.produce("x"),
  endOffset: async (client: HttpClient) => client.endOffset(),
  consume: async (client: HttpClient) => client.consume({ from: 0, follow: true }).next(),
  createLog: async (client: HttpClient) => client.createLog("a"),
};

/** Starts a call that is always refused. The result lets time pass, and counts the tries so far. */
function refused(call: keyof typeof calls, servers: string[], status: number, body: object) {
  let count = 0;
  const { client, clock } = manualHttp({
    servers,
    fetch: async (url) => {
      if (!/\/(data|logs)/i.test(url as string)) return Response.json({ ready: true, ticket: "1" });
      count += 1;
      const date = new Date(clock.wallNow() + 3000).toUTCString();
      const headers = { "retry-after": "hasDate" in body ? date : "3" };
      return Response.json(body, { status, headers });
    },
  });
  calls[call](client).catch(() => undefined);
  return async (ms: number): Promise<number> => clock.advance(ms).then(() => count);
}

const [one, two] = [["http://a.test"], ["http://a.test", "http://b.test"]];

describe.each(["produce", "endOffset", "consume", "createLog"] as const)("%s", (call) => {
  test.each([
    ["a node's 429", 429, overloaded],
    ["a proxy's 429", 429, {}],
    ["a proxy's 503 with a date", 503, { hasDate: true }],
  ])("obeys the Retry-After of %s", async (_, status, body) => {
    const triesAfter = refused(call, one, status, body);
    expect([await triesAfter(1900), await triesAfter(1600)]).toEqual([1, 2]);
  });

  test.each([
    ["an election", one, { ...overloaded, code: "no-leader" }],
    ["a proxy's 503, if there is another server", two, {}],
  ])("doesn't wait for the Retry-After of %s", async (_, servers, body) => {
    expect(await refused(call, servers, 503, body)(900)).toBeGreaterThan(2);
  });
});

test.each(["endOffset", "consume"] as const)(
  "%s tries each server before it waits",
  async (call) => {
    expect(await refused(call, two, 429, overloaded)(1900)).toBe(2);
  },
);
