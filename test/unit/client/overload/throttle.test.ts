/** When the throttle holds calls back, with a server that is modelled by its latency. */
import { expect, test } from "vitest";

import { Throttle } from "../../../../src/client/core/overload/throttle.ts";
import { sleep } from "../../../../src/common/clock.ts";
import type { Clock } from "../../../../src/common/clock.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

const timeoutMs = 1000;
const { signal } = new AbortController();

interface Call {
  readonly startMs: number;
  waitMs?: number;
  result?: "good" | "late" | ProglogError;
}

async function start() {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  const clock = cluster.clock as unknown as Clock;
  const health = { busyAtMs: -Infinity };
  const throttle = new Throttle({ clock, outcome: null, health });
  const server = { freeMs: 0, callMs: 10, delayMs: (): number => 0 };
  const run = async (call: Call): Promise<void> => {
    const deadlineMs = call.startMs + timeoutMs;
    const permit =
      throttle.tryEnter(timeoutMs) ?? (await throttle.enter(signal, timeoutMs, deadlineMs));
    call.waitMs = clock.now() - call.startMs;
    server.freeMs = Math.max(server.freeMs, clock.now()) + server.callMs;
    const answerMs = server.freeMs + server.delayMs();
    if (server.freeMs - clock.now() > 200) health.busyAtMs = clock.now();
    await sleep(clock, Math.min(answerMs, deadlineMs) - clock.now());
    throttle.leave(permit, answerMs <= deadlineMs);
    call.result = answerMs <= deadlineMs ? "good" : "late";
  };
  const offer = async (perSecond: number, seconds: number): Promise<Call[]> => {
    const calls: Call[] = [];
    while (calls.length < perSecond * seconds) {
      const call: Call = { startMs: clock.now() };
      calls.push(call);
      run(call).catch((error: unknown) => (call.result = error as ProglogError));
      await cluster.advance(1000 / perSecond);
    }
    return calls;
  };
  await offer(50, 2);
  return { cluster, throttle, health, server, offer };
}

const good = (calls: readonly Call[]) => calls.filter(({ result }) => result === "good").length;
const held = (calls: readonly Call[]) => calls.filter(({ waitMs }) => waitMs !== 0).length;

test.each([2, 5])(
  "%i times the capacity keeps most of it, and the excess is refused",
  async (n) => {
    const { cluster, offer } = await start();
    await using _ = cluster;
    await offer(n * 100, 2);
    const during = await offer(n * 100, 3);
    const after = await offer(50, 3);
    await cluster.advance(timeoutMs);
    expect(good(during)).toBeGreaterThan(0.8 * 300);
    expect(during.filter(({ result }) => result === "late")).toEqual([]);
    expect(during.find(({ result }) => result !== "good")?.result).toMatchObject({
      code: "overloaded",
      retryable: true,
      message: expect.stringMatching(/wasn't sent.* busy/),
    });
    expect(good(after)).toBe(after.length);
  },
);

test("a loss of capacity is noticed before many calls have timed out", async () => {
  const { cluster, server, offer } = await start();
  await using _ = cluster;
  server.callMs = 40;
  const calls = await offer(50, 4);
  await cluster.advance(timeoutMs);
  expect(calls.filter(({ result }) => result === "late").length).toBeLessThan(10);
});

test("a server that has become slow at any load holds no call back", async () => {
  const { cluster, server, offer } = await start();
  await using _ = cluster;
  server.delayMs = () => 850;
  expect(held(await offer(50, 8))).toBe(0);
});

test("a server that was always slow holds no call back when the load rises", async () => {
  const { cluster, server, offer } = await start();
  await using _ = cluster;
  Object.assign(server, { callMs: 0, delayMs: () => 700 });
  await offer(50, 6);
  expect(held(await offer(500, 2))).toBe(0);
});

test("calls that hang by themselves hold no others back", async () => {
  const { cluster, server, offer } = await start();
  await using _ = cluster;
  let count = 0;
  Object.assign(server, { callMs: 1, delayMs: () => (count++ % 2 === 0 ? Infinity : 0) });
  expect(held(await offer(300, 4))).toBe(0);
});

test("if nothing answers, no call is held back", async () => {
  const { cluster, server, offer } = await start();
  await using _ = cluster;
  Object.assign(server, { callMs: 0, delayMs: () => Infinity });
  expect(held(await offer(200, 4))).toBe(0);
});

test("a burst stops before its first timeout if a busy node falls silent", async () => {
  const { cluster, health, server, offer } = await start();
  await using _ = cluster;
  health.busyAtMs = cluster.clock.now();
  Object.assign(server, { callMs: 0, delayMs: () => Infinity });
  const calls = await offer(500, 0.8);
  expect(calls.length - held(calls)).toBeLessThan(100);
});

test("the limit ends when the mark is forgotten", async () => {
  const { cluster, server, offer } = await start();
  await using _ = cluster;
  await offer(500, 2);
  Object.assign(server, { callMs: 0, delayMs: () => 700 });
  await cluster.advance(6000);
  expect(held(await offer(500, 1))).toBe(0);
});

test("a slow answer without a mark sets no limit, although an earlier one had the mark", async () => {
  const { cluster, throttle, health } = await start();
  await using _ = cluster;
  health.busyAtMs = cluster.clock.now();
  await cluster.advance(10);
  const permit = throttle.tryEnter(timeoutMs);
  await cluster.advance(900);
  throttle.leave(permit, true);
  expect(Array.from({ length: 10 }, () => throttle.tryEnter(timeoutMs))).not.toContain(undefined);
});

test("at a busy node, a call has no place while its function runs, and that time doesn't count", async () => {
  const { cluster, throttle, health, offer } = await start();
  await using _ = cluster;
  await offer(500, 1);
  await offer(20, 2);
  const slow = Array.from({ length: 1000 }, () => {
    const permit = throttle.tryEnter(timeoutMs);
    throttle.enterState(permit, "paused");
    return permit;
  });
  expect(slow).not.toContain(undefined);
  await cluster.advance(900);
  health.busyAtMs = cluster.clock.now();
  for (const permit of slow) {
    throttle.enterState(permit, "open");
    throttle.checkCommit(permit);
    throttle.leave(permit, true);
  }
  expect(held(await offer(90, 1))).toBe(0);
});

test("a commit isn't sent to a busy node with less time than the reads took", async () => {
  const { cluster, throttle, health } = await start();
  await using _ = cluster;
  const permit = throttle.tryEnter(timeoutMs);
  await cluster.advance(600);
  throttle.enterState(permit, "paused");
  throttle.enterState(permit, "open");
  throttle.checkCommit(permit);
  health.busyAtMs = cluster.clock.now();
  expect(() => throttle.checkCommit(permit)).toThrow("wasn't sent");
});

test.each([
  [100, 10_000],
  [10_000, 100],
])("a slow call with a timeout of %i ms doesn't stall one with %i ms", async (firstMs, nextMs) => {
  const { cluster, throttle, health } = await start();
  await using _ = cluster;
  const permit = throttle.tryEnter(firstMs);
  await cluster.advance(0.6 * firstMs);
  health.busyAtMs = cluster.clock.now();
  throttle.leave(permit, true);
  await cluster.advance(10);
  expect(throttle.tryEnter(nextMs)).toBeDefined();
});

test("a signal ends a wait", async () => {
  const { cluster, throttle, offer } = await start();
  await using _ = cluster;
  await offer(500, 1);
  const caller = new AbortController();
  const waiting = throttle.enter(caller.signal, timeoutMs, cluster.clock.now() + timeoutMs);
  caller.abort("left");
  await expect(waiting).rejects.toBe("left");
});
