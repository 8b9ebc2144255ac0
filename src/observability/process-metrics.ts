/**
 * The metrics of the Node.js process. They are prom-client's, but the delay of the event loop is
 * sampled here, because prom-client's timer would wake an idle node 100 times a second.
 *
 * As in prom-client, a sample is the time between two runs of a timer of 10 ms. While the loop is
 * idle, one run of a slower timer stands for ten samples.
 */
/* eslint-disable no-restricted-imports -- These metrics describe the real process. */
import { createHistogram, performance } from "node:perf_hooks";
import type { RecordableHistogram } from "node:perf_hooks";
import { setTimeout as setRealTimer } from "node:timers";
/* eslint-enable no-restricted-imports */

import { collectDefaultMetrics, Gauge, Registry } from "prom-client";

import { present } from "../common/assert.js";

const sampleMs = 10;
const idleMs = 100;
/** The loop is busy if the process uses more than this share of a processor. */
const busyShare = 0.25;
/** Samples are taken at the full rate for this long after the loop was busy. */
const alertMs = 500;

/** The times of the event loop, in milliseconds since any fixed moment. */
export interface LoopTimes {
  readonly nowMs: number;
  /** The part in which the loop didn't wait for events. */
  readonly activeMs: number;
  /** Unlike the active time, this doesn't grow while other programs have the processor. */
  readonly cpuMs: number;
}

/** Turns the runs of a timer into samples, and decides when the timer runs next. */
export class DelaySampler {
  readonly #record: (sampleMs: number) => void;
  #last: LoopTimes;
  /** The start of the time over which the loop is judged to be busy or not. */
  #judged: LoopTimes;
  #alertUntilMs = 0;
  #waitMs = sampleMs;

  constructor(start: LoopTimes, record: (sampleMs: number) => void) {
    this.#record = record;
    this.#last = this.#judged = start;
  }

  /** @returns How long to wait for the next run. The first wait is 10 ms. */
  run(times: LoopTimes): number {
    const { nowMs, activeMs, cpuMs } = times;
    const passedMs = nowMs - this.#last.nowMs;
    const ownMs = passedMs - (this.#waitMs - sampleMs);
    // A turn that delays the slow timer may have started long before the timer was due.
    const longestMs =
      ownMs > 2 * sampleMs ? Math.max(ownMs, activeMs - this.#last.activeMs) : ownMs;
    this.#record(longestMs);
    for (let rest = Math.round((passedMs - longestMs) / sampleMs); rest > 0; rest -= 1) {
      this.#record(sampleMs);
    }
    this.#last = times;
    const judgedMs = nowMs - this.#judged.nowMs;
    if (judgedMs >= idleMs - sampleMs) {
      if (cpuMs - this.#judged.cpuMs > busyShare * judgedMs) {
        this.#alertUntilMs = nowMs + alertMs;
      }
      this.#judged = times;
    }
    this.#waitMs = nowMs < this.#alertUntilMs ? sampleMs : idleMs;
    return this.#waitMs;
  }
}

const delayFigures: Readonly<Record<string, (samples: RecordableHistogram) => number>> = {
  min: ({ min }) => min,
  max: ({ max }) => max,
  mean: ({ mean }) => mean,
  stddev: ({ stddev }) => stddev,
  p50: (samples) => samples.percentile(50),
  p90: (samples) => samples.percentile(90),
  p99: (samples) => samples.percentile(99),
};

/** All nodes and gateways of a process share these, because prom-client's observers never stop. */
let defaults: Registry | undefined;

function defaultMetrics(): Registry {
  const registry = new Registry();
  // prom-client's timer can't be turned off, but it can be set to 24 days.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: 2 ** 31 - 1 });
  return registry;
}

/** Registers the metrics. @returns A function to call before each scrape. */
export function processMetrics(registry: Registry): () => void {
  defaults ??= defaultMetrics();
  for (const { name } of defaults.getMetricsAsArray()) {
    registry.registerMetric(present(defaults.getSingleMetric(name), "a listed metric exists"));
  }
  const gauges = Object.entries(delayFigures).map(([figure, read]) => {
    const name = `nodejs_eventloop_lag_${figure}_seconds`;
    const { help } = registry.getSingleMetric(name) as unknown as { readonly help: string };
    registry.removeSingleMetric(name);
    return { gauge: new Gauge({ name, help, registers: [registry] }), read };
  });
  const samples = createHistogram();
  sampleInto(new WeakRef(samples));
  return () => {
    // A scrape right after another one shows the same figures.
    if (samples.count === 0) return;
    for (const { gauge, read } of gauges) gauge.set(read(samples) / 1e6);
    samples.reset();
  };
}

/** Records microseconds, until nothing else refers to the histogram. */
function sampleInto(samples: WeakRef<RecordableHistogram>): void {
  const times = (): LoopTimes => {
    const { user, system } = process.cpuUsage();
    const { active } = performance.eventLoopUtilization();
    return { nowMs: performance.now(), activeMs: active, cpuMs: (user + system) / 1000 };
  };
  const sampler = new DelaySampler(times(), (ms) => {
    samples.deref()?.record(Math.max(1, Math.round(ms * 1000)));
  });
  const run = (): void => {
    if (samples.deref() !== undefined) setRealTimer(run, sampler.run(times())).unref();
  };
  setRealTimer(run, sampleMs).unref();
}
