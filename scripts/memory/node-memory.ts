/** Measures the memory that a node holds, through memory-probe.mjs in its process. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";

import type { NodeProcess, TestCluster } from "../../test/support/cluster/harness.ts";
import { until } from "../../test/support/cluster/poll.ts";
import { patienceMs } from "../bench/loads/bulk.ts";

const probe = new URL("memory-probe.mjs", import.meta.url).href;

/** The variables with which a node must start. */
export function probeVariables({ directory }: TestCluster): Record<string, string> {
  const NODE_OPTIONS = `${process.env["NODE_OPTIONS"] ?? ""} --import ${probe}`;
  return { NODE_OPTIONS, PROBE_DIRECTORY: directory };
}

/** A node's memory after a garbage collection. */
export async function memoryOf(
  cluster: TestCluster,
  { pid }: NodeProcess,
): Promise<NodeJS.MemoryUsage> {
  const path = join(cluster.directory, `${pid}.memory`);
  rmSync(path, { force: true });
  process.kill(pid, "SIGUSR2");
  const read = async () => (existsSync(path) && readFileSync(path, "utf8")) || undefined;
  const text = await until("the node's memory", read, { timeoutMs: patienceMs });
  return JSON.parse(text) as NodeJS.MemoryUsage;
}
