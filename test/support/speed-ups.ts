/**
 * Runs before each file of tests, and removes needless costs. None of this changes
 * what a test accepts.
 */
import { registerHooks } from "node:module";

import { expect } from "vitest";

import { keepNextTickOptimized } from "../../src/cli/proglog-node/v8-tuning.ts";

const globals = globalThis as unknown as { hasSpeedUps?: boolean };

/**
 * Vitest compares buffers byte by byte and then key by key, which takes seconds for a megabyte. It
 * still decides all other cases, so failures look as usual.
 */
function areEqualBuffers(one: unknown, other: unknown): true | undefined {
  return Buffer.isBuffer(one) && Buffer.isBuffer(other) && one.equals(other) ? true : undefined;
}

const textWidth = import.meta.resolve("../../src/cli/text-width.ts");

// A process may run many files.
if (globals.hasSpeedUps !== true) {
  globals.hasSpeedUps = true;
  expect.addEqualityTesters([areEqualBuffers]);
  // Each event of a simulated cluster takes two ticks.
  keepNextTickOptimized();
  // As in the built commands. yargs lays out the help for each command line, which is slow.
  registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier === "string-width" ? textWidth : specifier, context),
  });
}
