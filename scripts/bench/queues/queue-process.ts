/** Runs queue-program.mjs in a process of its own, and gives it one task at a time. */
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";

import { Client } from "../../../src/client/client.ts";
import type { QueueSettings } from "../../../src/common/api/queues/queues.ts";
import type { TestCluster } from "../../../test/support/cluster/harness.ts";

/** proglog's nodes, or BullMQ's Redis on this machine. */
type Place = { readonly servers: readonly string[] } | { readonly redisPort: number };

/** The terms and the result of each task. `add` and `process` return jobs per second. */
interface Tasks {
  readonly add: [{ readonly count: number }, number];
  readonly process: [{ readonly count: number }, number];
  readonly startTimes: [{ readonly count: number }, number[]];
  readonly work: [{ readonly runsPath: string }, undefined];
  readonly dieInNextJob: [object, undefined];
}

/** Long enough for a machine that is busy with other work. */
export const patience = { timeoutMs: 150_000 };

export class QueueProcess {
  readonly #child: ChildProcess;
  readonly #ended = new AbortController();
  readonly #ready: Promise<unknown>;

  constructor(place: Place) {
    const program = join(import.meta.dirname, "queue-program.mjs");
    // The options of this process would load the TypeScript compiler into the program.
    this.#child = fork(program, [JSON.stringify(place)], { execArgv: [] });
    this.#child.once("exit", () => this.#ended.abort(new Error("the queue's program has ended")));
    this.#ready = this.#answer();
    // The first task reports the error.
    this.#ready.catch(() => undefined);
  }

  get hasEnded(): boolean {
    return this.#ended.signal.aborted;
  }

  async run<Task extends keyof Tasks>(task: Task, terms: Tasks[Task][0]): Promise<Tasks[Task][1]> {
    await this.#ready;
    this.#child.send({ task, terms });
    return (await this.#answer()) as Tasks[Task][1];
  }

  async #answer(): Promise<unknown> {
    const limit = setTimeout(() => this.kill(), patience.timeoutMs);
    const answer = once(this.#child, "message", { signal: this.#ended.signal });
    const [message] = (await answer.finally(() => clearTimeout(limit))) as [{ result: unknown }];
    return message.result;
  }

  kill(): void {
    this.#child.kill("SIGKILL");
  }
}

export function serversOf(cluster: TestCluster): { readonly servers: string[] } {
  return { servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) };
}

/** Creates the logs and the queue that the program uses. */
export async function createQueue(
  cluster: TestCluster,
  settings: Partial<QueueSettings> = {},
): Promise<Client> {
  const client = new Client({ ...serversOf(cluster), deliveryTimeoutMs: patience.timeoutMs });
  await Promise.all([client.createLog("jobs"), client.createLog("results")]);
  await client.log("jobs").queue("bench").set(settings);
  return client;
}

/** A figure, and whether it meets its goal. */
export interface Verdict {
  readonly text: string;
  readonly isMet: boolean;
}

/** Prints the verdicts. If a goal is missed, the process will end with 1. */
export function tell(verdicts: readonly Verdict[], say: (line: string) => void): void {
  for (const { text, isMet } of verdicts) say(`${isMet ? "met   " : "MISSED"}  ${text}`);
  if (verdicts.some(({ isMet }) => !isMet)) process.exitCode = 1;
}
