/** Lookups of a log that overlap: a late answer doesn't undo what another one has found. */
import { expect, test } from "vitest";

import type { Calls } from "../../../../src/client/core/calls/calls.ts";
import { LogLookup } from "../../../../src/client/core/calls/log-lookup.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { serversOf } from "../answers.ts";
import { ManualClock } from "../manual-clock.ts";

/** The parts of a client that has already chosen its cluster. */
function partsOf(idOf: () => Promise<number>) {
  const clock = new ManualClock();
  const servers = Object.assign(serversOf(clock), { prepare: () => undefined });
  return { clock, servers, transport: { findLog: async () => ({ id: await idOf() }) } };
}

test.each(["topic", undefined] as const)("a late answer for %s finds the new log", async (use) => {
  const refusals: ((error: Error) => void)[] = [];
  const idOf = async (): Promise<number> => new Promise((_, reject) => refusals.push(reject));
  const calls = {
    parts: partsOf(idOf),
    ask: async () => ({ log: { id: 7 } }),
  };
  const log = new LogLookup("mails", calls as unknown as Calls);
  log.allowCreation({});
  log.onMissing(() => expect.unreachable("the log counts as deleted"));
  const limits = { signal: new AbortController().signal, deadlineMs: Infinity };
  const [first, late] = [log.find(limits), log.find(limits, undefined, use)];
  refusals[0]?.(new ProglogError("unknown-log", "There is no such log."));
  expect(await first).toBe(7);
  refusals[1]?.(new ProglogError("unknown-log", "There is no such log."));
  expect(await late).toBe(7);
});

test("a late answer about an earlier log of the name leaves the live log alone", async () => {
  const answers: ((id: number) => void)[] = [];
  const idOf = async (): Promise<number> => new Promise((resolve) => answers.push(resolve));
  const log = new LogLookup("mails", {
    parts: partsOf(idOf),
  } as unknown as Calls);
  log.onMissing(() => expect.unreachable("the log counts as deleted"));
  const limits = { signal: new AbortController().signal, deadlineMs: Infinity };
  const [late, first] = [log.find(limits), log.find(limits)];
  answers[1]?.(3);
  expect(await first).toBe(3);
  answers[0]?.(2);
  expect(await late).toBe(3);
});

test("late errors about an earlier log of the name leave the live log alone", async () => {
  const gone = new ProglogError("unknown-log", "The log was deleted right after it was created.");
  let refuse = (_: unknown): void => undefined;
  const creation = new Promise((_, reject) => (refuse = reject));
  const ids = [6, undefined, 7];
  const idOf = async () => ids.shift() ?? Promise.reject(gone);
  const parts = partsOf(idOf);
  const calls = { parts, ask: async () => creation } as unknown as Calls;
  const limits = { signal: new AbortController().signal, deadlineMs: Infinity };
  const [earlier, log] = [new LogLookup("mails", calls), new LogLookup("mails", calls)];
  await earlier.find(limits);
  log.allowCreation({});
  log.onMissing(() => expect.fail("the log exists"));
  const creating = log.find(limits);
  await new Promise(setImmediate);
  expect(await log.find(limits)).toBe(7);
  refuse(gone);
  expect(await creating).toBe(7);
  log.note(earlier.owned(gone));
});

test("a lookup asks again if its client has deleted the log meanwhile", async () => {
  const ids = [1, 2];
  const parts = partsOf(async () => ids.shift() ?? 0);
  const log = new LogLookup("mails", { parts } as unknown as Calls);
  const finding = log.find({ signal: new AbortController().signal, deadlineMs: Infinity });
  log.changed({ id: 1, isDeleted: true, askedMs: 0 });
  expect(await finding).toBe(2);
});
