/**
 * Writers and readers that use a cluster while a test breaks it, and record a history.
 *
 * A writer posts one unique message at a time to a random node, follows redirects, and records the
 * answer. It never retries a message, so that each has one outcome for the checker.
 */
import { performance } from "node:perf_hooks";

import { expect } from "vitest";

import { check } from "../../simulation/history/check.ts";
import { HistoryRecorder } from "../../simulation/history/history.ts";
import type { AppendAttempt, FinalLog, HeldRecord } from "../../simulation/history/history.ts";
import type { NodeProcess, TestCluster } from "./harness.ts";
import { ask, produce, readAll } from "./http-client.ts";
import type { Page } from "./http-client.ts";
import { briefly, deadlineMs, givingWayMs, until } from "./poll.ts";

let workloadCount = 0;

export class Workload {
  readonly #cluster: TestCluster;
  readonly #prefix: string;
  readonly #valueBytes: number;
  readonly #restMs: number;
  readonly #recorder = new HistoryRecorder();
  /** How often each reason for not acknowledging a write was given. */
  readonly refusals = new Map<string, number>();
  readonly #loops: Promise<void>[] = [];
  #isOver = false;
  #acknowledgedCount = 0;
  /** How many calls of `untilMore` are waiting. */
  #waitCount = 0;

  /**
   * @param valueBytes Minimum length of each value.
   * @param restMs How long a writer pauses after each acknowledgement. Writers that never pause
   *   take all processors from the nodes and from other tests.
   */
  constructor(cluster: TestCluster, valueBytes = 0, restMs = 10) {
    this.#cluster = cluster;
    this.#valueBytes = valueBytes;
    this.#restMs = restMs;
    workloadCount += 1;
    this.#prefix = `w${workloadCount}`;
  }

  get acknowledgedCount(): number {
    return this.#acknowledgedCount;
  }

  start(counts: { writers: number; readers?: number }): void {
    for (let at = 0; at < counts.writers; at += 1) this.#loops.push(this.#write(at));
    for (let at = 0; at < (counts.readers ?? 0); at += 1) this.#loops.push(this.#read());
  }

  /** Waits until this many more writes have been acknowledged. */
  async untilMore(count: number, timeoutMs = deadlineMs): Promise<void> {
    const goal = this.#acknowledgedCount + count;
    this.#waitCount += 1;
    await until(
      `${count} more acknowledged writes`,
      async () => {
        if (this.#acknowledgedCount >= goal) return true;
        throw new Error(`${this.#acknowledgedCount} of ${goal}`);
      },
      { timeoutMs },
    ).finally(() => (this.#waitCount -= 1));
  }

  /**
   * Posts one value to a random node, and records the answer.
   *
   * @param value No other write may have it.
   * @returns True if it was acknowledged.
   */
  async writeOnce(client: string, value: string): Promise<boolean> {
    const begun = { client, values: [value], invokedAt: performance.now() };
    const attempt = this.#recorder.beginAppend(begun);
    const result = await produce(anyOf(this.#cluster.nodes).httpUrl, value);
    const returnedAt = performance.now();
    if (result.kind === "acknowledged") {
      this.#acknowledgedCount += 1;
      const outcome = { type: "ok", offset: result.offset } as const;
      this.#recorder.endAppend(attempt, { returnedAt, outcome });
      return true;
    }
    this.#recorder.endAppend(attempt, { returnedAt, outcome: { type: result.kind } });
    this.refusals.set(result.why, (this.refusals.get(result.why) ?? 0) + 1);
    return false;
  }

  /** Lets writers and readers finish their current requests. */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
  }

  /**
   * Reads every node's log and checks the history against it. `before` lists the records from
   * before the workload.
   */
  async check(before: readonly string[] = []): Promise<void> {
    await this.#cluster.untilLevel();
    const logs: FinalLog[] = [];
    for (const node of this.#cluster.awake) {
      logs.push({ node: node.name, records: await heldBy(node) });
    }
    const { appends, reads } = this.#recorder;
    expect(check({ appends: [...heldBefore(before), ...appends], reads, logs })).toEqual([]);
  }

  summary(): string {
    const { appends, reads } = this.#recorder;
    const refusals = [...this.refusals].map(([why, count]) => `${why} ${count}`).join(", ");
    return (
      `${this.#acknowledgedCount} of ${appends.length} writes acknowledged` +
      `, ${reads.length} reads${refusals === "" ? "" : `; not acknowledged: ${refusals}`}`
    );
  }

  async #write(writer: number): Promise<void> {
    let failedInRow = 0;
    for (let count = 0; !this.#isOver; count += 1) {
      const value = `${this.#prefix}-${writer}-${count}`.padEnd(this.#valueBytes, ".");
      const start = performance.now();
      failedInRow = (await this.writeOnce(`writer-${writer}`, value)) ? 0 : failedInRow + 1;
      // While the cluster is down, attempts only slow down the nodes that are starting.
      if (failedInRow > 0) await briefly(20 * Math.min(failedInRow, 8));
      else if (this.#restMs > 0) {
        await briefly(this.#restMs + this.#givingWayMs(performance.now() - start));
      }
    }
  }

  async #read(): Promise<void> {
    while (!this.#isOver) {
      const node = anyOf(this.#cluster.nodes);
      const invokedAt = performance.now();
      const answer = await ask(`${node.httpUrl}/Data?from=-1`, { timeoutMs: 15_000 }).catch(
        () => undefined,
      );
      const returnedAt = performance.now();
      if (answer?.status === 200) {
        const { endOffset, messages } = answer.body as Page;
        const base = { client: "reader", node: node.name, invokedAt, returnedAt };
        const read = { ...base, consistency: "linearizable" } as const;
        // The page says two things: where the log ends, and which records are there.
        this.#recorder.read({ ...read, from: endOffset, result: { type: "miss", endOffset } });
        for (const { offset, message } of messages) {
          const result = { type: "hit", offset, values: [String(message)] } as const;
          this.#recorder.read({ ...read, from: offset, result });
        }
      }
      await briefly(20 + this.#givingWayMs(returnedAt - invokedAt));
    }
  }

  /** Clients keep their pace if the test waits for their writes, wants no rests, or fills files. */
  #givingWayMs(tookMs: number): number {
    const keepsPace = this.#waitCount > 0 || this.#restMs === 0 || this.#valueBytes > 0;
    return keepsPace ? 0 : givingWayMs(tookMs);
  }
}

/** Earlier records, as one batch that was appended before everything else. */
function heldBefore(values: readonly string[]): AppendAttempt[] {
  if (values.length === 0) return [];
  const outcome = { type: "ok", offset: 0 } as const;
  return [{ client: "before", attempt: -1, values, invokedAt: -1, returnedAt: -1, outcome }];
}

/** The records of a node, in the checker's form. */
export async function heldBy(node: NodeProcess): Promise<HeldRecord[]> {
  const records = await readAll(node.httpUrl);
  return records.map(({ offset, message }) => ({ offset, value: String(message) }));
}

/** A random item. */
export function anyOf<T>(items: readonly T[]): T {
  const item = items[Math.floor(Math.random() * items.length)];
  if (item === undefined) throw new Error("there is nothing to choose from");
  return item;
}
