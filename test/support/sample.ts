/**
 * The slowest tests try a fixed sample of their crash points and seeds. With PROGLOG_TEST_ALL=yes,
 * which `.ci/run --all` sets, they try all of them.
 */

const triesAll = process.env["PROGLOG_TEST_ALL"] === "yes";

/**
 * The step from one tried case to the next: `step` for a sample, or 1 for all cases. Choose an odd
 * step for disk calls, because writes and syncs alternate. Start each variant of a test at its own
 * offset, `turn % stride(step)`, so that the variants try different cases.
 */
export function stride(step: number): number {
  return triesAll ? 1 : step;
}
