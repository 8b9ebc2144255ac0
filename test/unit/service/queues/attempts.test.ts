/** The rules for a job's attempts, as tables. */
import { expect, test } from "vitest";

import {
  afterFailure,
  crash,
  expiry,
  mayLease,
  risksOf,
} from "../../../../src/service/queues/attempts.ts";
import type { Lease } from "../../../../src/service/queues/leases.ts";

const usual = {
  settings: { attempts: 3, backoffMs: 100, backoffMsMax: 150 },
  rules: undefined,
  parked: undefined,
  isSuspect: false,
  nowMs: 0,
  random: { next: () => 0 },
};
const first = { reportsLeases: true, sinceMs: -250, leases: [] };
const behind = { ...first, leases: [{} as Lease] };
const old = { ...first, sinceMs: -251 };
const plain = { ...behind, sinceMs: -251, reportsLeases: false };

// Each row has an attempt, their limit, the last error and the call. It ends with why the call
// doesn't get the job, or else with what the job becomes if its lease expires.
test.each([
  ["a last attempt after an expiry isn't behind others", 2, 2, expiry.error, behind, "only-first"],
  ["a last attempt after an expiry comes first", 2, 2, expiry.error, first, "dead"],
  ["an earlier attempt may be behind others", 2, 3, expiry.error, behind, "retry"],
  ["a job that has run may be behind others", 2, 2, "failed", behind, "dead"],
  ["an only attempt behind others gets no second", 1, 1, undefined, behind, "dead"],
  ["an only attempt that comes first gets no second", 1, 1, undefined, first, "dead"],
  ["a last attempt needs a new call", 2, 2, "failed", old, "only-to-a-new-call"],
  ["an earlier attempt takes an old call", 1, 2, undefined, old, "retry"],
  ["a worker that reports no leases gets any job", 2, 2, expiry.error, plain, "dead"],
])("a job that is taken ahead: %s", (_, attempt, attemptsMax, error, call, expected) => {
  const risks = risksOf(call, 0);
  const answer = mayLease({ attempt, attemptsMax, error }, risks);
  const lease = { offset: 0, hash: 0, attempt, ...risks };
  const { state } = afterFailure(lease, expiry, { ...usual, rules: { attempts: attemptsMax } });
  expect(answer === "yes" ? state : answer).toBe(expected);
});

test.each([
  ["the first pause is the queue's", 1, {}, {}, ["retry", 1, 100]],
  ["the pause has a limit", 2, {}, {}, ["retry", 2, 150]],
  ["a job's own pause raises it", 2, {}, { rules: { backoffMs: 500 } }, ["retry", 2, 500]],
  ["a worker's pause is exact", 1, { backoffMs: 7 }, {}, ["retry", 1, 7]],
  ["the last attempt ends the job", 3, { backoffMs: 7 }, {}, ["dead", 3, 0]],
  ["so does an only one that has run", 1, {}, { rules: { attempts: 1 } }, ["dead", 1, 0]],
  ["a postponed attempt isn't counted", 3, { retryMs: 9 }, {}, ["retry", 2, 9]],
  ["giving up comes first", 1, { retryMs: 9, giveUp: true }, {}, ["dead", 1, 0]],
  ["a crash spares a last attempt", 3, crash, {}, ["retry", 2, 0]],
  ["a crash ends a suspect", 3, crash, { isSuspect: true }, ["dead", 3, 0]],
])("after a failure: %s", (_, attempt, failure, more, expected) => {
  const lease = { offset: 0, hash: 0, attempt };
  const { state, attempts, atMs } = afterFailure(lease, failure, { ...usual, ...more });
  expect([state, attempts, atMs]).toEqual(expected);
});
