/**
 * The delay of the event loop is sampled with few wake-ups, and no metric of the process is lost.
 */
import { collectDefaultMetrics, Registry } from "prom-client";
import { expect, test } from "vitest";

import { DelaySampler, processMetrics } from "../../../src/observability/process-metrics.js";
import { until } from "../../support/cluster/poll.js";

/** Runs the sampler's timer for ten seconds on a loop that works during these spans of time. */
function sample(spans: readonly (readonly [fromMs: number, toMs: number])[]) {
  const samples: number[] = [];
  const sampler = new DelaySampler({ nowMs: 0, activeMs: 0, cpuMs: 0 }, (ms) => samples.push(ms));
  let runs = 0;
  for (let dueMs = 10; dueMs <= 10_000; runs += 1) {
    const nowMs = spans.find(([fromMs, toMs]) => fromMs < dueMs && dueMs < toMs)?.[1] ?? dueMs;
    const activeMs = spans.reduce((sum, [from, to]) => sum + (to <= nowMs ? to - from : 0), 0);
    dueMs = nowMs + sampler.run({ nowMs, activeMs, cpuMs: activeMs });
  }
  return { samples, runs, maxMs: Math.max(...samples) };
}

test("an idle loop wakes ten times a second, and has the samples of a timer of 10 ms", () => {
  const { samples, runs } = sample([]);
  expect(runs).toBe(100);
  expect(samples).toEqual(new Array(991).fill(10));
});

test.each([1011, 1060, 1109])("a stall of 150 ms from %i ms on shows in full", (fromMs) => {
  const { samples, maxMs } = sample([[fromMs, fromMs + 150]]);
  expect(maxMs).toBeGreaterThanOrEqual(150);
  expect(maxMs).toBeLessThanOrEqual(160);
  expect(samples.filter((ms) => ms > 10)).toHaveLength(1);
});

test("a busy loop is sampled every 10 ms, and its short turns don't add up to a stall", () => {
  const turns = Array.from({ length: 1000 }, (_, at) => [1000 + 5 * at, 1004 + 5 * at] as const);
  const { runs, maxMs } = sample(turns);
  expect(runs).toBeGreaterThan(500);
  expect(runs).toBeLessThan(650);
  expect(maxMs).toBeLessThan(15);
});

test("the metrics are those of prom-client, and show a real stall", async () => {
  const [ours, theirs] = [new Registry(), new Registry()];
  const refresh = processMetrics(ours);
  collectDefaultMetrics({ register: theirs });
  const headsOf = async (registry: Registry) => (await registry.metrics()).match(/^#.*/gm)?.sort();
  expect(await headsOf(ours)).toEqual(await headsOf(theirs));
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await until("the stall to show", async () => {
    refresh();
    const text = await ours.metrics();
    return Number(/^nodejs_eventloop_lag_max_seconds (.*)/m.exec(text)?.[1]) >= 0.29 || undefined;
  });
});

test("further nodes of a process add no observer of garbage collections", () => {
  const [first, second] = [new Registry(), new Registry()].map((registry) => {
    processMetrics(registry);
    return registry.getSingleMetric("nodejs_gc_duration_seconds");
  });
  expect(first).toBeDefined();
  expect(second).toBe(first);
});
