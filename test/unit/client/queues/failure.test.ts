/** What a queue keeps of the error that a handler has thrown. */
import { PassThrough } from "node:stream";

import { expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { failureOf } from "../../../../src/client/core/queues/failure.ts";
import { errorSummary, jobErrorOf } from "../../../../src/common/api/queues/job-error.ts";
import type { JobError } from "../../../../src/common/api/queues/job-error.ts";
import { RetryAfter } from "../../../../src/index.ts";
import { drained } from "../../../support/drained.ts";
import { surroundingsOf } from "../../cli/proglog/run-with.ts";
import { all, fail, start } from "./cluster.ts";

const refused = (host: string): Error =>
  Object.assign(new Error(`connect to ${host}`), { code: "ECONNREFUSED" });

function kept(thrown: unknown): JobError {
  const { error = "" } = failureOf("lease", thrown);
  expect(Buffer.byteLength(error)).toBeLessThanOrEqual(1024);
  expect(error.isWellFormed()).toBe(true);
  return jobErrorOf(error);
}

test("a dead job has the message, and apart from it the causes and the stack", async () => {
  const { cluster, log, queue, until } = await start({ attempts: 1 });
  await log.produce("a");
  const callPartner = (): never => {
    throw new TypeError("fetch failed", { cause: new AggregateError([refused("a")]) });
  };
  queue.work(() => callPartner(), { onError() {} });
  await until("dead", 1);
  const [{ error, errorDetails = "" } = fail("no job is dead")] = await all(queue.dead());
  expect(error).toBe("fetch failed");
  expect(errorDetails.split("\n").slice(0, 4)).toEqual([
    "TypeError",
    "caused by AggregateError",
    "caused by Error [ECONNREFUSED]: connect to a",
    expect.stringMatching(/^at callPartner .*failure\.test\.ts(\?vitest=\d+)?:\d+/),
  ]);

  const run = async (flags: string): Promise<string> => {
    const stdout = new PassThrough();
    await runProglog(
      `queues dead q ${flags}`.split(" "),
      surroundingsOf(cluster.client(), [], stdout),
    );
    return drained(stdout);
  };
  expect(await run("--log jobs")).toMatch(
    /^0 .* {2}fetch failed, caused by Error \[ECONNREFUSED\]: connect to a\n$/,
  );
  expect(JSON.parse(await run("--log jobs --json"))).toMatchObject({ error, errorDetails });
});

test.each([
  [refused("a"), "connect to a [ECONNREFUSED]"],
  [new AggregateError([refused("a")]), "connect to a"],
  [new Error("one\n--\ntwo"), "one"],
  [new Error("outer", { cause: "inner" }), "outer, caused by inner"],
  [new Error(), "The attempt has failed."],
  ["a text", "a text"],
  [{ status: 503 }, '{"status":503}'],
  [undefined, "undefined"],
  [null, "null"],
  [7n, "7"],
])("a list shows %o as %s", (thrown, line) => {
  expect(errorSummary(kept(thrown))).toBe(line);
});

test("a message of several lines stays as it is", () => {
  const message = "one\n--\n    at two (file.js:1:1)\n";
  const { error, errorDetails } = kept(new Error(message));
  expect(error).toBe(message);
  expect(errorDetails).not.toContain("at two");
});

test("long messages and chains leave room for the deepest cause and the first frame", () => {
  let cause = refused("the root");
  for (let depth = 0; depth < 20; depth += 1) cause = new Error(`${depth}é`.repeat(99), { cause });
  const { error, errorDetails } = kept(new Error(`\ud800${"😀".repeat(5000)}`, { cause }));
  expect(error).toMatch(/^\ufffd😀{150}/u);
  expect(errorDetails).toMatch(/\[ECONNREFUSED\]: connect to the root\nat .*failure\.test/);
});

test("cycles, endless chains and getters that throw do no harm", () => {
  const cycle = new Error("first");
  cycle.cause = new AggregateError([cycle], "second", { cause: cycle });
  expect(kept(cycle).errorDetails?.match(/caused by.*/g)).toEqual([
    "caused by AggregateError: second",
  ]);
  const endless = (): object =>
    Object.defineProperty({ message: "again" }, "cause", { get: endless });
  expect(kept(endless())).toEqual({ error: "again", errorDetails: "caused by again" });
  const broken = Object.defineProperty(refused("a"), "cause", { get: () => fail("a getter") });
  expect(errorSummary(kept(broken))).toBe("connect to a [ECONNREFUSED]");
});

test("a worker survives an error that can't even be looked at", async () => {
  const { log, queue, until } = await start({ attempts: 1 });
  await log.produce("a");
  const { proxy, revoke } = Proxy.revocable(new Error("gone"), {});
  revoke();
  const handler = (): never => {
    throw proxy;
  };
  queue.work(handler, { onError() {} });
  await until("dead", 1);
  expect(await all(queue.dead())).toMatchObject([{ error: "an object that isn't JSON" }]);
});

test("RetryAfter keeps its cause, but no stack", () => {
  expect(kept(new RetryAfter(5, { cause: "429" })).errorDetails).toBe("RetryAfter\ncaused by 429");
});

test("a timeout is kept without the legacy number of its DOMException", () => {
  const { error } = failureOf("lease", new DOMException("Too late.", "TimeoutError"));
  expect(error).toContain("TimeoutError");
  expect(error).not.toContain("[23]");
});

test("a SuppressedError among the causes shows both of its errors", () => {
  const cause = new SuppressedError(new Error("no rollback"), new TypeError("deadlock"));
  expect(kept(new Error("not saved", { cause })).errorDetails).toContain(
    "caused by TypeError: deadlock\ncaused by Error: no rollback",
  );
});
