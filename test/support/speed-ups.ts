/**
 * Runs before each file of tests, and removes three costs of the test runner. None of this changes
 * what a test accepts.
 */
import { beforeAll, expect } from "vitest";
import type { WorkerGlobalState } from "vitest";

import { keepTicksQuick } from "../../src/cli/proglog-node/gc-tuning.js";

const globals = globalThis as unknown as {
  __vitest_worker__: WorkerGlobalState;
  hasSpeedUps?: boolean;
};

/**
 * Vitest compares buffers byte by byte and then key by key, which takes seconds for a megabyte. It
 * still decides all other cases, so failures look as usual.
 */
function areEqualBuffers(one: unknown, other: unknown): true | undefined {
  return Buffer.isBuffer(one) && Buffer.isBuffer(other) && one.equals(other) ? true : undefined;
}

/**
 * Vitest turns each use of an import into a getter call on a slow kind of object. Plain values are
 * equivalent, because no export of src/ is ever reassigned (test/repo/tidy/tidy.test.ts).
 */
function flatten(exports: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(exports))
    Object.defineProperty(exports, name, { value });
  // V8 optimizes an object once it's a prototype whose keys have been listed.
  for (const _name in Object.create(exports)) break;
}

// A process may run many files.
if (globals.hasSpeedUps !== true) {
  globals.hasSpeedUps = true;
  expect.addEqualityTesters([areEqualBuffers]);
  // Each event of a simulated cluster takes two ticks.
  keepTicksQuick();
}

beforeAll(() => {
  const worker = globals.__vitest_worker__;
  for (const module of worker.evaluatedModules.idToModuleMap.values()) {
    if (module.evaluated && module.id.startsWith(`${worker.config.root}/src/`))
      flatten(module.exports as Record<string, unknown>);
  }
});
