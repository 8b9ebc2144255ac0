/**
 * Runs before each file of tests, and removes two costs of the test runner. None of this changes
 * what a test accepts.
 */
import { expect } from "vitest";

import { keepNextTickOptimized } from "../../src/cli/proglog-node/gc-tuning.ts";

const globals = globalThis as unknown as { hasSpeedUps?: boolean };

/**
 * Vitest compares buffers byte by byte and then key by key, which takes seconds for a megabyte. It
 * still decides all other cases, so failures look as usual.
 */
function areEqualBuffers(one: unknown, other: unknown): true | undefined {
  return Buffer.isBuffer(one) && Buffer.isBuffer(other) && one.equals(other) ? true : undefined;
}

// A process may run many files.
if (globals.hasSpeedUps !== true) {
  globals.hasSpeedUps = true;
  expect.addEqualityTesters([areEqualBuffers]);
  // Each event of a simulated cluster takes two ticks.
  keepNextTickOptimized();
}
