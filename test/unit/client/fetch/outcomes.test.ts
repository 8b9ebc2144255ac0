/**
 * What a failed append over HTTP reports, and what becomes of the appends around it, with servers
 * that answer as the test says.
 */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.js";
import type { HttpClientOptions } from "../../../../src/client/http.js";
import type { ErrorCode, Outcome } from "../../../../src/common/errors.js";
import { failureOf } from "../grpc/fake-cluster.js";
import { FakeWeb } from "./fake-web.js";
import { HandClock, turns } from "../hand-clock.js";

/** What a server does with a request. */
type Answer = (
  apply: () => Promise<Response>,
  signal: AbortSignal | null | undefined,
) => Promise<Response>;

const hang: Answer = async (_, signal) =>
  new Promise<never>((_resolve, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason as Error));
  });

const loseAnswer: Answer = async (apply) => {
  await apply();
  throw new TypeError("the connection broke");
};

function refuse(code: ErrorCode, outcome: Outcome = "not_applied"): Answer {
  return async () =>
    Response.json({ code, detail: "", outcome, retryable: false }, { status: 400 });
}

/** A client whose first requests get these answers. Later ones are applied. */
function start(answers: readonly Answer[], options: Partial<HttpClientOptions> = {}) {
  const web = new FakeWeb(1);
  const clock = new HandClock();
  const left = [...answers];
  const client = new HttpClient({
    servers: web.servers.map(({ url }) => url),
    clock,
    fetch: async (input, init) => {
      const apply = async (): Promise<Response> => web.fetch(input, init);
      const answer = left.shift();
      return answer === undefined ? apply() : answer(apply, init?.signal);
    },
    ...options,
  });
  onTestFinished(() => client.close());
  return { web, clock, client };
}

test.each([
  ["write-concern-timeout", "applied", "write-concern-timeout", "applied"],
  ["key-changed", "not_applied", "key-changed", "not_applied"],
  ["expected-offset-mismatch", "not_applied", "outcome-unknown", "unknown"],
  ["record-too-large", "not_applied", "outcome-unknown", "unknown"],
] as const)(
  "if a lost append gets the answer %s (%s) in its next try, it fails with %s (%s)",
  async (code, told, reported, outcome) => {
    const { clock, client } = start([loseAnswer, refuse(code, told)]);
    const failure = failureOf(client.produce("x"));
    await clock.advance(2000);
    expect(await failure).toMatchObject({ code: reported, outcome });
  },
);

test("appends that may be in the log aren't sent again one by one after a refusal", async () => {
  const { web, clock, client } = start([loseAnswer, refuse("invalid-request")]);
  const failures = ["a", "b"].map(async (value) => failureOf(client.produce(value)));
  await clock.advance(20_000);
  expect(web.log).toEqual(["a", "b"]);
  for (const failure of failures) expect((await failure).outcome).toBe("unknown");
});

test("appends that are sent again one by one still end at their deadline", async () => {
  const { clock, client } = start([refuse("record-too-large"), hang]);
  const [first, second] = ["a", "b"].map(async (value) =>
    failureOf(client.produce(value, { timeoutMs: 5000 })),
  );
  await clock.advance(6000);
  expect(await first).toMatchObject({ code: "outcome-unknown" });
  expect(await second).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test("an append doesn't wait for a request whose callers have all left or timed out", async () => {
  const { web, clock, client } = start([hang]);
  const leaving = new AbortController();
  const { signal } = leaving;
  const left = failureOf(client.produce("left", { signal, timeoutMs: 60_000 }));
  const late = failureOf(client.produce("late", { timeoutMs: 1000 }));
  await turns();
  leaving.abort();
  const next = client.produce("next");
  await clock.advance(1000);
  for (const failure of [left, late]) expect((await failure).outcome).toBe("unknown");
  await next;
  expect(web.log).toEqual(["next"]);
});

test.each([
  ["nothing answers", async () => Promise.reject(new TypeError("fetch failed"))],
  ["a proxy answers", async () => Promise.resolve(new Response("<html>", { status: 502 }))],
] as const)("an append to a named log wasn't applied if %s", async (_, fetch) => {
  const { clock, client } = start([], { fetch });
  const failure = failureOf(client.log("orders").produce("x", { timeoutMs: 1000 }));
  await clock.advance(2000);
  expect(await failure).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test("a request has at most 256 KiB of text, unless a single record is larger", async () => {
  const { web, client } = start([]);
  const sizes = [200_000, 200_000, 10, 300_000, 10];
  await Promise.all(sizes.map(async (size) => client.produce("x".repeat(size))));
  expect(web.log.map(({ length }) => length)).toEqual(sizes);
  expect(web.servers[0]?.asked("POST")).toBe(4);
});
