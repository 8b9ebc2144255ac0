/** A watch tells a dead connection from a slow one, and fits the window to the link. */
import { expect, test } from "vitest";

import { LinkWatch } from "../../../../src/wire/link/link-watch.ts";
import type { LinkRules } from "../../../../src/wire/link/link-watch.ts";
import { manualClock } from "../../storage/simulated.ts";

const mebibyte = 2 ** 20;

function watched(roundTripMs: number, rules: Partial<LinkRules> = {}) {
  const clock = manualClock();
  const traffic = { receivedBytes: 0, sentBytes: 0, isBlocked: false };
  const seen = { deadMs: Infinity, receipts: new Set<number>(), windowBytes: mebibyte };
  const link = {
    traffic: () => ({ ...traffic }),
    ping: (answer: () => void) => void clock.setTimer(roundTripMs, answer),
    setConnectionWindow: (bytes: number) => void seen.receipts.add(bytes),
    setStreamWindow: (bytes: number) => void (seen.windowBytes = bytes),
  };
  const watch = new LinkWatch(link, clock, {
    checkMs: 250,
    pingMs: 2000,
    timeoutMs: 2000,
    windowBytes: mebibyte,
    windowBytesMax: () => 8 * mebibyte,
    isInUse: () => true,
    onDead: () => (seen.deadMs = clock.now()),
    ...rules,
  });
  const pass = (ms: number, eachMs = (): unknown => undefined): void => {
    for (let at = 0; at < ms; at += 1) {
      eachMs();
      clock.advance(1);
    }
  };
  return { clock, traffic, seen, watch, pass };
}

test("a connection lives while bytes arrive, and is dead one timeout after the last", () => {
  const { traffic, seen, watch, pass } = watched(Infinity);
  pass(10_000, () => (traffic.receivedBytes += 10));
  expect(watch.isMoving).toBe(true);
  pass(1000);
  expect(watch.isMoving).toBe(false);
  pass(3000);
  expect(seen.deadMs).toBe(12_000);
  expect(seen.receipts.size).toBe(40);
});

test.each([
  [true, Infinity],
  [false, 4000],
])("sent bytes show life only if they had to wait for room (%s)", (isBlocked, deadMs) => {
  const { traffic, seen, pass } = watched(Infinity);
  traffic.isBlocked = isBlocked;
  pass(10_000, () => (traffic.sentBytes += 10));
  expect(seen.deadMs).toBe(deadMs);
});

test("a pause of this process isn't the silence of its peer", () => {
  const { clock, seen, pass } = watched(Infinity);
  pass(2000);
  clock.advance(60_000);
  expect(seen.deadMs).toBe(Infinity);
});

test("a connection without calls is left alone", () => {
  const { clock, seen, watch, pass } = watched(Infinity, {
    isInUse: () => false,
    windowBytesMax: () => 0,
  });
  pass(10_000);
  watch.stop();
  expect([seen.deadMs, clock.pendingCount]).toEqual([Infinity, 0]);
});

test.each([
  ["long and fast", 8, 40, Infinity],
  ["short and fast", 1, 1, 125_000],
  ["thin, with a long queue", 1, 1500, 250],
])("on a link that is %s, the window ends at %d MiB", (_, expected, roundTripMs, bytesPerMs) => {
  const { traffic, seen, pass } = watched(roundTripMs);
  pass(
    5000,
    () => (traffic.receivedBytes += Math.min(bytesPerMs, seen.windowBytes / 2 / roundTripMs)),
  );
  expect(seen.windowBytes).toBe(expected * mebibyte);
});

test.each([
  [40, false],
  [3000, true],
])("with pings of %d ms, arriving data is a backlog: %s", (pingMs, expected) => {
  const { traffic, watch, pass } = watched(pingMs);
  pass(1000, () => (traffic.receivedBytes += 100));
  expect(watch.isBacklogged).toBe(expected);
  pass(500);
  expect(watch.isBacklogged).toBe(false);
});
