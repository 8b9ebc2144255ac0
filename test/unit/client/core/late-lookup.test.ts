/** Lookups of a log that overlap: a late "unknown" doesn't undo what another one has found. */
import { expect, test } from "vitest";

import type { Calls } from "../../../../src/client/core/calls.js";
import { LogLookup } from "../../../../src/client/core/log-lookup.js";
import { ProglogError } from "../../../../src/common/errors.js";

test.each(["append", undefined] as const)("a late answer for %s finds the new log", async (use) => {
  const refusals: ((error: Error) => void)[] = [];
  const idOf = async (): Promise<number> => new Promise((_, reject) => refusals.push(reject));
  const calls = { parts: { transport: { idOf } }, ask: async () => ({ log: { id: 7 } }) };
  const log = new LogLookup("mails", calls as unknown as Calls);
  log.mayCreate = true;
  log.onMissing(() => expect.unreachable("the log counts as deleted"));
  const limits = { signal: new AbortController().signal, deadlineMs: Infinity };
  const [first, late] = [log.find(limits, undefined, "loop"), log.find(limits, undefined, use)];
  refusals[0]?.(new ProglogError("unknown-log", "There is no such log."));
  expect(await first).toBe(7);
  refusals[1]?.(new ProglogError("unknown-log", "There is no such log."));
  expect(await late).toBe(7);
});
