/**
 * Calls keep succeeding while clients offer several times what the cluster can serve, and all
 * succeed again soon afterwards (ADR-0122). Real clients call real servers in simulated time.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { stride } from "../../../support/sample.ts";
import { measure } from "./model/load.ts";
import type { Phase, Scenario } from "./model/load.ts";

/** A single client gets its answers in waves, so a shorter overload would be measured by chance. */
const forOne: readonly Phase[] = [
  { load: 0.5, seconds: 2 },
  { load: 2, seconds: 5 },
  { load: 5, seconds: 7 },
  { load: 0.5, seconds: 6 },
];
const forFew: readonly Phase[] = [
  { load: 0.5, seconds: 2 },
  { load: 2, seconds: 4 },
  { load: 5, seconds: 3 },
  { load: 0.5, seconds: 6 },
];
/** Each of many clients makes few calls. So they take longer to open streams, and to adapt. */
const forMany: readonly Phase[] = [
  { load: 0.25, seconds: 16 },
  { load: 2, seconds: 10 },
  { load: 5, seconds: 3 },
  { load: 0.25, seconds: 6 },
];
const kinds = ["update", "transaction", "last", "produce"] as const;
const rows: readonly Omit<Scenario, "nodeCount" | "seed">[] = [
  { kind: "update", clientCount: 1, unitMs: 3, phases: forOne },
  { kind: "transaction", clientCount: 1, unitMs: 3, phases: forOne },
  { kind: "last", clientCount: 1, unitMs: 5, phases: forOne },
  { kind: "produce", clientCount: 1, unitMs: 5, isLarge: true, phases: forOne },
  ...kinds.map((kind) => ({ kind, clientCount: 20, unitMs: 1, phases: forFew })),
  ...kinds.map((kind) => ({ kind, clientCount: 200, unitMs: 0.5, phases: forMany })),
];
const seed = Number(process.env["PROGLOG_SEED"] ?? 1);

// Most calls fail, and their stacks would be costly.
const { stackTraceLimit } = Error;
beforeAll(() => void (Error.stackTraceLimit = 0));
afterAll(() => void (Error.stackTraceLimit = stackTraceLimit));

describe.each([1, 3])("in a cluster of %i", (nodeCount) => {
  const sample = rows.filter((_, nth) => nth % stride(3) === nodeCount % stride(3));
  test.each(sample)("$kind from $clientCount client(s) keeps half the capacity", async (row) => {
    const outcome = await measure({ ...row, nodeCount, seed });
    expect(Math.min(...outcome.goodputs), JSON.stringify(outcome)).toBeGreaterThanOrEqual(0.5);
    expect(outcome.recoveryMs).toBeLessThanOrEqual(5000);
  });
});
