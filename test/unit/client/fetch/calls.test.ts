/** Which calls of the HTTP client are repeated, and what they report if they fail. */
import { expect, test } from "vitest";

import { HttpCalls } from "../../../../src/client/fetch/calls.js";
import { HttpServers } from "../../../../src/client/fetch/servers.js";
import type { ProglogError } from "../../../../src/common/errors.js";
import { refusal } from "../grpc/fake-cluster.js";
import { randomFrom } from "../../storage/simulated.js";
import { HandClock } from "../hand-clock.js";

const clock = new HandClock();
const urls = ["http://a.test", "http://b.test"];
const servers = new HttpServers({ urls, fetch, clock, traceparent: () => undefined });
const closing = new AbortController().signal;
const calls = new HttpCalls({
  servers,
  clock,
  random: randomFrom(1),
  readTimeoutMs: 5000,
  closing,
});

const broken = new TypeError("the connection broke");
const noLeader = refusal("no-leader");
const taken = refusal("cursor-taken");
/** More refusals than there is time for. */
const always = Array.from({ length: 1000 }, () => noLeader);

test.each([
  ["a read", "is tried again after any passing error", "read", [broken, noLeader], "the answer"],
  ["a read", "fails with the last error", "read", [broken, ...always], "no-leader"],
  ["a read", "ends with an error that no retry changes", "read", [noLeader, taken], "cursor-taken"],
  ["a change", "is repeated if that is harmless", "repeatable", [broken, noLeader], "the answer"],
  ["a change", "stays unknown", "repeatable", [broken, ...always], "outcome-unknown"],
  ["a change", "that was always refused isn't unknown", "repeatable", always, "no-leader"],
  ["another change", "is tried again after refusals", "write", [noLeader, noLeader], "the answer"],
  ["another change", "is never repeated", "write", [noLeader, broken], "outcome-unknown"],
] as const)("%s %s", async (_what, _does, pace, errors, expected) => {
  const left = [...errors];
  const ask = async (): Promise<string> => {
    const error = left.shift();
    return error === undefined ? Promise.resolve("the answer") : Promise.reject(error);
  };
  const end = calls.run({}, ask, pace).catch((error: unknown) => (error as ProglogError).code);
  await clock.advance(6000);
  expect(await end).toBe(expected);
});

test("a change stays unknown if its repeat is refused for a lasting reason", async () => {
  const left = [broken, taken];
  const ask = async (): Promise<never> => Promise.reject(left.shift() ?? taken);
  const end = calls.run({}, ask, "repeatable").catch((error: unknown) => error);
  await clock.advance(6000);
  expect(await end).toMatchObject({ code: "cursor-taken", outcome: "unknown" });
});
