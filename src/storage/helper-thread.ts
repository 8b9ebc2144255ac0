/**
 * Starts the worker threads that take work off a node's main thread. Their programs are strings, so
 * that they need no file of their own, even if a user bundles proglog.
 */
import { Worker } from "node:worker_threads";
import type { WorkerOptions } from "node:worker_threads";

/** V8 would reserve up to 512 MiB for code, and abort the process if `ulimit -v` forbids that. */
const codeRangeSizeMb = 16;

/**
 * The thread loads none of the application's hooks, and leaves its output alone.
 *
 * @throws Error if the runtime doesn't allow threads.
 */
export function startHelperThread(program: string, options: WorkerOptions): Worker {
  const isolation = { execArgv: [], env: {}, stdout: true, stderr: true };
  const resourceLimits = { codeRangeSizeMb, ...options.resourceLimits };
  return new Worker(program, { eval: true, ...isolation, ...options, resourceLimits });
}
