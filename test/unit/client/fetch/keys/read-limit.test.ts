/** How many reads of keys an `HttpClient` has in flight, and how long the others wait. */
import { expect, test, vi } from "vitest";

import { LivenessProbe } from "../../../../../src/client/core/liveness-probe.js";
import { LogLookup } from "../../../../../src/client/core/log-lookup.js";
import { KeyReadLimit } from "../../../../../src/client/fetch/keys/read-limit.js";
import { sleep } from "../../../../../src/common/clock.js";
import { callsOf } from "../../answers.js";
import { ManualClock, turns } from "../../manual-clock.js";

function start(global: string) {
  const clock = new ManualClock();
  vi.stubGlobal(global, {});
  const server = { answerMs: 0, isDown: false, probeCount: 0 };
  const ask = async () => {
    server.probeCount += 1;
    if (server.isDown) throw new Error("The connection was refused.");
    if (server.answerMs > 0) await sleep(clock, server.answerMs);
    return { term: 1, node: "a" };
  };
  const liveness = new LivenessProbe({ clock, ask, isShared: () => false, othersThan: () => [] });
  const limit = new KeyReadLimit({ liveness, current: "a" });
  vi.unstubAllGlobals();
  /** Starts reads of a new log. */
  const read = async (name: string, count: number, timeoutMs = 700) => {
    const log = new LogLookup(name, callsOf(clock, {}));
    const limits = { signal: new AbortController().signal, deadlineMs: clock.now() + timeoutMs };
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
  return { clock, read, server };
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

test.each([{ isDown: true }, { answerMs: 300 }])(
  "overdue reads keep counting, and share their probes, while the server has %j",
  async (trouble) => {
    const { clock, read, server } = start("other");
    Object.assign(server, trouble);
    const { admitted } = await read("a", 100, 10_000);
    await clock.advance(3000);
    expect(admitted).toHaveLength(64);
    expect(server.probeCount).toBeLessThan(10);
    Object.assign(server, { isDown: false, answerMs: 0 });
    await clock.advance(1000);
    expect(admitted).toHaveLength(100);
  },
);
