/** How many reads of keys an `HttpClient` has in flight, and how long the others wait. */
import { expect, test, vi } from "vitest";

import { LogLookup } from "../../../../src/client/core/log-lookup.js";
import { KeyReadLimit } from "../../../../src/client/fetch/key-read-limit.js";
import { callsOf } from "../answers.js";
import { ManualClock, turns } from "../manual-clock.js";

function start(global: string) {
  const clock = new ManualClock();
  vi.stubGlobal(global, {});
  const limit = new KeyReadLimit();
  vi.unstubAllGlobals();
  /** Starts reads of a new log. */
  const read = async (name: string, count: number) => {
    const log = new LogLookup(name, callsOf(clock, {}));
    const limits = { signal: new AbortController().signal, deadlineMs: clock.now() + 700 };
    const [admitted, errors]: [(() => void)[], unknown[]] = [[], []];
    for (let nth = 0; nth < count; nth += 1) {
      limit.admit(log, limits).then(
        (end) => admitted.push(end),
        (error: unknown) => errors.push(error),
      );
    }
    await turns();
    return { admitted, errors };
  };
  return { clock, read };
}

test("in a browser, all logs share six reads, and further ones wait until their deadline", async () => {
  const { clock, read } = start("document");
  const [first, second] = [await read("a", 6), await read("b", 2)];
  expect(second.admitted).toEqual([]);
  first.admitted[0]?.();
  await clock.advance(700);
  expect(second).toMatchObject({ admitted: { length: 1 }, errors: [{ code: "unavailable" }] });
});

test("elsewhere, slow reads delay no other log, and their own only until they are overdue", async () => {
  const { clock, read } = start("other");
  const slow = await read("archive", 129);
  expect(slow.admitted).toHaveLength(64);
  expect((await read("wallets", 1)).admitted).toHaveLength(1);
  await clock.advance(400);
  slow.admitted[0]?.();
  await clock.advance(300);
  expect(slow).toMatchObject({ admitted: { length: 128 }, errors: [{ code: "unavailable" }] });
});
