/**
 * How the benchmark charges work to the sides of a comparison, and how it detects slowdowns and
 * leaks over time.
 */
import { expect, test } from "vitest";

import { costVerdict, heapVerdict } from "../../../scripts/bench/age/verdicts.ts";
import { resultOf } from "../../../scripts/bench/paired/figures.ts";
import type { Result } from "../../../scripts/bench/paired/figures.ts";
import { planSlices, slowed, takeSlices, warmUp } from "../../../scripts/bench/paired/slices.ts";
import type { Runner } from "../../../scripts/bench/paired/slices.ts";

/** A system whose leader does `now` µs of a call's work in its slice, and `later` µs after it. */
function system({ now = 100, later = 0, callMs = 1, idle = 0 } = {}): Runner {
  let supplied = 0;
  let laps = [1e9];
  return {
    supply: async (calls) => (supplied += calls),
    async run(calls) {
      supplied -= calls;
      if (supplied < 0) throw new Error("The jobs have run out.");
      laps = [(laps[0] ?? 0) + calls * now, calls * later];
      return { ms: calls * callMs, latenciesMs: [callMs] };
    },
    lap: () => ({ client: 0, gateway: 0, leader: laps.shift() ?? 0, followers: idle }),
  };
}

async function compare(...runners: Runner[]): Promise<Result> {
  const plan = await planSlices(runners, { callsMin: 10, measureMs: 7000 });
  return resultOf("row", [await takeSlices(runners, plan, async () => 350)]);
}

test("postponed work is charged to its own side, whichever goes first", async () => {
  const lazy = { now: 60, later: 40 };
  expect(await compare(system(lazy), system())).toMatchObject({
    microseconds: { own: 100, other: 100 },
    waitingMicroseconds: { own: 40, other: 0 },
  });
  expect(await compare(system(), system(lazy))).toMatchObject({
    microseconds: { own: 100, other: 100 },
    waitingMicroseconds: { own: 0, other: 40 },
  });
});

test("a waiting side pays only for the idle cost that the other side doesn't have", async () => {
  const { waitingMicroseconds } = await compare(system({ idle: 3500 }), system({ idle: 700 }));
  expect(waitingMicroseconds).toMatchObject({ own: 8, other: 0 });
});

test("the servers' time includes the gateway's, but not the client's", () => {
  const slice = (gateway: number) => ({
    calls: 1,
    ms: 1,
    latenciesMs: [],
    waitingMicroseconds: 0,
    microseconds: { client: 500, gateway, leader: 20, followers: 10 },
  });
  expect(resultOf("row", [[[slice(70), slice(370)]]])).toMatchObject({
    microseconds: { own: 600, other: 900 },
    serversMicroseconds: { own: 100, other: 400 },
  });
});

test("a planted slowdown wastes a share of each slice's own time, after the warm-up", async () => {
  const runner = system();
  const wasted: number[] = [];
  const planted = slowed(runner, {
    percent: 5,
    lap: () => Object.values(runner.lap()).reduce((sum, one) => sum + one),
    waste: async (microseconds) => wasted.push(microseconds),
  });
  await planted.supply(1010);
  await planted.run(1000, true);
  await planted.run(10);
  expect(wasted).toEqual([50]);
});

test("the slower side sets the size of a slice", async () => {
  const plan = await planSlices([system(), system({ callMs: 5 })], {
    callsMin: 1,
    measureMs: 3500,
  });
  expect(plan).toEqual({ calls: 70, pairs: 10 });
});

test("a warm-up ends after its calls or its time", async () => {
  const terms = { calls: 1000, callsMin: 1, msMax: 5000 };
  expect(await warmUp([system(), system()], terms)).toBe(1000);
  expect(await warmUp([system(), system({ callMs: 1000 })], terms)).toBe(5);
});

test("age may make a call 1.5 times as expensive", async () => {
  expect(costVerdict(await compare(system({ now: 150 }), system())).isMet).toBe(true);
  expect(costVerdict(await compare(system({ later: 51 }), system())).isMet).toBe(false);
});

test("a heap may warm up and fluctuate, but not keep two bytes per call", () => {
  const flat = [10, 15, 20, 25, 20, 21, 20, 20, 20, 26].map((size) => size * 2 ** 20);
  expect(heapVerdict(flat).isMet).toBe(true);
  expect(heapVerdict(flat.map((bytes, at) => bytes + 2 * 200_000 * at)).isMet).toBe(false);
});
