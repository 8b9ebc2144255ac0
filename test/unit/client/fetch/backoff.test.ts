/**
 * How often an `HttpClient` tries again. The client of manual-http.ts always draws the longest
 * pause.
 */
import { expect, test } from "vitest";

import { manualHttp } from "./manual-http.js";

test.each([
  ["produce", "no-leader", [11, 25]],
  ["endOffset", "no-leader", [11, 25]],
  ["produce", "overloaded", [4, 14]],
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
