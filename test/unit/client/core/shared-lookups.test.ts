/** Callers share a look-up only if its answer can't be stale for any of them. */
import { expect, test } from "vitest";

import { SharedLookups } from "../../../../src/client/core/calls/shared-lookups.ts";
import { turns } from "../manual-clock.ts";

test("a caller never joins a request that is already sent", async () => {
  const lookups = new SharedLookups();
  const limits = { signal: new AbortController().signal, deadlineMs: 1000 };
  const sent: ((answer: number) => void)[] = [];
  const ask = async () =>
    lookups.share("queue", limits, async () => new Promise((answer) => sent.push(answer)));
  const calls = [ask(), ask()];
  await turns();
  calls.push(ask(), ask());
  await turns();
  for (const [nth, answer] of sent.entries()) answer(nth);
  expect(await Promise.all(calls)).toEqual([0, 0, 1, 1]);
});
