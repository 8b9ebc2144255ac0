/** Writes CPU profiles of running processes, each of which has loaded profile-probe.mjs. */
import { mkdirSync, renameSync, statSync } from "node:fs";
import { join } from "node:path";

import { until } from "../../../test/support/cluster/poll.ts";
import { patience } from "../queues/queue-process.ts";

/** Adds the variables that make a process load the probe, if there is a directory. */
export function withProbe(
  directory: string | undefined,
  variables: Record<string, string> = {},
): Record<string, string> {
  if (directory === undefined) return variables;
  const probe = new URL("profile-probe.mjs", import.meta.url).href;
  const given = variables["NODE_OPTIONS"] ?? process.env["NODE_OPTIONS"] ?? "";
  return { ...variables, NODE_OPTIONS: `${given} --import ${probe}`, BENCH_PROFILES: directory };
}

/** @param pids The processes, by the names of their profiles. */
export async function withProfiles<T>(
  directory: string,
  pids: Readonly<Record<string, number>>,
  run: () => Promise<T>,
): Promise<T> {
  const pathOf = (pid: number): string => join(directory, String(pid));
  const toggle = async (bytesMin: number): Promise<void> => {
    const all = Object.values(pids);
    for (const pid of all) process.kill(pid, "SIGUSR2");
    const isDone = () => all.every((pid) => statSync(pathOf(pid)).size >= bytesMin) || undefined;
    await until("the profilers", async () => Promise.resolve(isDone()), patience);
  };
  mkdirSync(directory, { recursive: true });
  await toggle(0);
  const result = await run();
  await toggle(1);
  for (const [name, pid] of Object.entries(pids)) {
    renameSync(pathOf(pid), join(directory, `${name}.cpuprofile`));
  }
  return result;
}
