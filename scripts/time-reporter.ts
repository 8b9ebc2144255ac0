/**
 * Prints where the time of a test run goes: the seconds of each suite, and of the slowest files.
 *
 * Each suite also gets the share of the processors that nothing used, except for programs with a
 * lowered priority. If that share is small, only less work makes the suite quicker.
 *
 * With PROGLOG_SORT_TESTS set, it lists every file, and writes test/lengthy.txt.
 */
import { cpus } from "node:os";

import type { Reporter, TestModule } from "vitest/node";

import { writeLengthyTests } from "./lengthy-tests.ts";

const isSorting = process.env["PROGLOG_SORT_TESTS"] !== undefined;
const slowFileCount = isSorting ? Infinity : 20;
/** The suites whose files are sorted by their cost. */
const sortedSuites = new Set(["unit", "lengthy"]);
const restHint = "These were the quick tests. `.ci/run --all` runs the rest too.";

interface Moment {
  readonly atMs: number;
  /** Processor time since the machine started: all of it, and the part that was spare. */
  readonly allMs: number;
  readonly spareMs: number;
}

function now(): Moment {
  let [allMs, spareMs] = [0, 0];
  for (const { times } of cpus()) {
    allMs += times.user + times.sys + times.irq + times.nice + times.idle;
    spareMs += times.nice + times.idle;
  }
  return { atMs: performance.now(), allMs, spareMs };
}

function row(ms: number, text: string, digits = 0): string {
  return `${(ms / 1000).toFixed(digits).padStart(6)} s  ${text}`;
}

function processorMsOf(file: TestModule): number {
  return file.meta().processorMs ?? 0;
}

export default class TimeReporter implements Reporter {
  /** When the first file of each suite started, and when the last one ended. */
  readonly #suites = new Map<string, { readonly start: Moment; end: Moment }>();

  onTestModuleStart({ project }: TestModule): void {
    if (this.#suites.has(project.name)) return;
    const start = now();
    this.#suites.set(project.name, { start, end: start });
  }

  onTestModuleEnd({ project }: TestModule): void {
    const suite = this.#suites.get(project.name);
    if (suite !== undefined) suite.end = now();
  }

  onTestRunEnd(testModules: readonly TestModule[]): void {
    if (isSorting) {
      const sorted = testModules.filter((file) => sortedSuites.has(file.project.name) && file.ok());
      writeLengthyTests(
        new Map(
          sorted.map((file) => [
            file.relativeModuleId,
            { processorMs: processorMsOf(file), clockMs: file.diagnostic().duration },
          ]),
        ),
      );
    }
    if (testModules.length < 2) return;
    const files = testModules
      .map((file) => ({
        text: row(processorMsOf(file), file.relativeModuleId, 1),
        ms: file.diagnostic().duration,
      }))
      .sort((one, other) => other.ms - one.ms)
      .slice(0, slowFileCount);
    const suites = Array.from(this.#suites, ([name, { start, end }]) => {
      const spare = (end.spareMs - start.spareMs) / Math.max(1, end.allMs - start.allMs);
      const text = `${name}, with ${Math.round(100 * spare)} % of the processors to spare`;
      return row(end.atMs - start.atMs, text);
    });
    const lines = [
      "The slowest files, and their processor time:",
      ...files.map(({ text, ms }) => row(ms, text)),
      "The suites, some of which run at the same time:",
      ...suites,
      ...(process.env["npm_lifecycle_event"] === "test" ? [restHint] : []),
    ];
    process.stdout.write(`${lines.join("\n")}\n`);
  }
}
