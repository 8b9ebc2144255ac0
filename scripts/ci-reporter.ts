/**
 * A test reporter for CI. Its last line is always `N passed, N failed, N skipped`. Before that it
 * prints `failed: TEST: WHY` for each failure, which .ci/run repeats at its end.
 *
 * In CI (`CI=true`), a skipped test fails the run unless the machine lacks something that the test
 * needs (test/support/needs.ts). Otherwise a test could stop running without anybody noticing. PROGLOG_HAS
 * lists what the machine has.
 */
import { writeSync } from "node:fs";

import type { Reporter, TestCase, TestModule } from "vitest/node";

import { isExpectedSkip } from "../test/support/needs.ts";

interface Counts {
  passed: number;
  failed: number;
  readonly skipped: TestCase[];
}

/** Counts the tests. A file that fails outside its tests counts as one failure. */
function count(testModules: readonly TestModule[]): Counts {
  const counts: Counts = { passed: 0, failed: 0, skipped: [] };
  for (const testModule of testModules) {
    let failedHere = 0;
    for (const test of testModule.children.allTests()) {
      const { state } = test.result();
      if (state === "passed") counts.passed += 1;
      else if (state === "skipped") counts.skipped.push(test);
      else failedHere += 1;
    }
    if (failedHere === 0 && testModule.state() === "failed") failedHere = 1;
    counts.failed += failedHere;
  }
  return counts;
}

function fullName(test: TestCase): string {
  return `${test.module.relativeModuleId} > ${test.fullName}`;
}

/** Prints each skipped test with its reason. Returns true if CI can't accept one of them. */
function reportSkips(skipped: readonly TestCase[]): boolean {
  const has = (process.env["PROGLOG_HAS"] ?? "").split(",");
  let isUnexpected = false;
  for (const test of skipped) {
    const result = test.result();
    const why = result.state === "skipped" ? (result.note ?? "no reason given") : "";
    const isExpected = isExpectedSkip(why, has);
    isUnexpected ||= !isExpected;
    process.stderr.write(
      `${isExpected ? "skipped" : "must not skip"}: ${fullName(test)}: ${why}\n`,
    );
  }
  return isUnexpected;
}

/** Returns the first line of a thrown value's message. */
function firstLine(error: unknown): string {
  const said =
    typeof error === "object" && error !== null && "message" in error ? error.message : error;
  return String(said).split("\n", 1)[0] ?? "";
}

/** Prints each failure on one line, because often only the end of a log is kept. */
function reportFailures(
  testModules: readonly TestModule[],
  unhandledErrors: readonly unknown[],
): void {
  const say = (name: string, errors: readonly unknown[]): void => {
    process.stderr.write(`failed: ${name}: ${errors.map(firstLine).join("; ")}\n`);
  };
  for (const testModule of testModules) {
    const outside = testModule.errors();
    if (outside.length > 0) say(testModule.relativeModuleId, outside);
    for (const test of testModule.children.allTests()) {
      const result = test.result();
      if (result.state === "failed") say(fullName(test), result.errors);
    }
  }
  if (unhandledErrors.length > 0) say("outside of tests", unhandledErrors);
}

export default class CiReporter implements Reporter {
  onTestRunEnd(testModules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const { passed, failed, skipped } = count(testModules);
    reportFailures(testModules, unhandledErrors);
    const isRefused = reportSkips(skipped) && process.env["CI"] === "true";
    const failures = failed + unhandledErrors.length;
    const line = `${passed} passed, ${failures} failed, ${skipped.length} skipped\n`;
    // Printed when the process exits, so that no other reporter prints after it.
    process.once("exit", () => {
      if (isRefused) process.exitCode = 1;
      writeSync(1, line);
    });
  }
}
