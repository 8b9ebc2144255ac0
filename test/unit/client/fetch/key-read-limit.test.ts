/** How many reads of keys an `HttpClient` has in flight, and how long the others wait. */
import { expect, test, vi } from "vitest";

import { LogLookup } from "../../../../src/client/core/log-lookup.js";
import { KeyReadLimit } from "../../../../src/client/fetch/key-read-limit.js";
import { callsOf } from "../answers.js";
import { ManualClock, turns } from "../manual-clock.js";

function start(global: string) {
  const clock = new ManualClock();
  vi.stubGlobal(global, {});
  const servers = { isReconnecting: false };
  const limit = new KeyReadLimit(servers);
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
  return { clock, read, servers };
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

test("all logs together have 100 reads in flight", async () => {
  const { read } = start("other");
  const logs = [await read("a", 60), await read("b", 60), await read("c", 60)];
  expect(logs.map(({ admitted }) => admitted.length)).toEqual([60, 40, 0]);
});

test("reads that only retry a broken connection keep counting", async () => {
  const { clock, read, servers } = start("other");
  const { admitted } = await read("a", 100);
  servers.isReconnecting = true;
  await clock.advance(600);
  expect(admitted).toHaveLength(64);
  servers.isReconnecting = false;
  const later = await read("a", 1);
  await clock.advance(200);
  expect(later.admitted).toHaveLength(1);
});
