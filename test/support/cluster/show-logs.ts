/**
 * Prints the nodes' output when a test fails: a failure of real processes is hard to explain
 * without it. This isn't in harness.ts, so that programs outside vitest can start clusters too.
 */
import { afterEach } from "vitest";

import type { TestCluster } from "./harness.ts";

/** Prints the nodes' output after each failed test in the file. */
export function showLogsOnFailure(cluster: () => TestCluster | undefined): void {
  afterEach((context) => {
    if (context.task.result?.state !== "fail") return;
    process.stderr.write(`${cluster()?.logs() ?? "no cluster was started"}\n`);
  });
}
