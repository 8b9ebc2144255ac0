/** A simulated cluster of one node with a log of jobs, for the tests of workers. */
import { onTestFinished, vi } from "vitest";

import type { QueueOptions } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

export async function start(options: QueueOptions = {}, nodes = 1) {
  const cluster = await TestCluster.start({ nodes, seed: 1, realWaitMs: 20 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const log = client.log("jobs", { create: true });
  const queue = log.queue("q", { create: true, ...options });
  await queue.status();
  const until = async (name: "done" | "dead", count: number): Promise<void> =>
    cluster.until(async () => (await queue.status())[name] === count);
  return { cluster, client, log, queue, until };
}

export async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

/** Collects what the test prints with `console.error`. */
export function printed(): unknown[][] {
  const lines: unknown[][] = [];
  const spy = vi.spyOn(console, "error").mockImplementation((...line) => void lines.push(line));
  onTestFinished(() => spy.mockRestore());
  return lines;
}

export function fail(message: string): never {
  throw new Error(message);
}
