/**
 * Writers that append records one after another to a URL, and remember which were acknowledged.
 * They rest after each, because without a rest they would take the processors from the pods.
 *
 * Each message is sent once. A record that was neither acknowledged nor refused may be in the log
 * once or not at all.
 */
import { performance } from "node:perf_hooks";

import { expect } from "vitest";

import { produce, readAll } from "../../support/cluster/http-client.ts";
import { briefly, givingWayMs, until } from "../../support/cluster/poll.ts";

const restMs = 100;

export class Load {
  readonly acknowledged = new Map<number, string>();
  /** Messages that must not be in the log. */
  readonly #refused = new Set<string>();
  readonly refusals = new Map<string, number>();
  /** Longest time between two acknowledged appends. */
  longestGapMs = 0;
  #sentCount = 0;
  #lastAt = performance.now();
  #isOver = true;
  #loops: Promise<void>[] = [];

  start(url: string, writerCount: number): void {
    this.#isOver = false;
    this.#lastAt = performance.now();
    this.longestGapMs = 0;
    this.#loops = Array.from({ length: writerCount }, async () => {
      while (!this.#isOver) {
        const start = performance.now();
        await this.#append(url);
        await briefly(restMs + givingWayMs(performance.now() - start));
      }
    });
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops.splice(0));
  }

  /** Appends until this many more records have been acknowledged. */
  async append(url: string, count: number): Promise<void> {
    const goal = this.acknowledged.size + count;
    await until(
      `${count} appends`,
      async () => {
        const before = this.acknowledged.size;
        while (this.acknowledged.size < goal) {
          await this.#append(url);
          if (this.acknowledged.size === before) break;
        }
        return this.acknowledged.size >= goal ? true : undefined;
      },
      { timeoutMs: 60_000 },
    );
  }

  /**
   * Reads a node's own log to its end. Every acknowledged record must be at its offset, and no
   * refused one may be there.
   */
  async check(url: string): Promise<void> {
    const held = new Map((await readAll(url)).map(({ offset, message }) => [offset, message]));
    const lost = [...this.acknowledged].filter(([offset, message]) => held.get(offset) !== message);
    expect(lost).toEqual([]);
    expect([...held.values()].filter((message) => this.#refused.has(String(message)))).toEqual([]);
    expect(new Set(held.values()).size).toBe(held.size);
  }

  summary(): string {
    const why = [...this.refusals].map(([code, count]) => `${code} ${count}`).join(", ");
    const gap = Math.round(this.longestGapMs);
    return `${this.acknowledged.size} acknowledged, longest pause ${gap} ms; others: ${why || "none"}`;
  }

  async #append(url: string): Promise<void> {
    this.#sentCount += 1;
    const message = `record ${this.#sentCount}`;
    const result = await produce(url, message);
    if (result.kind === "acknowledged") {
      const now = performance.now();
      this.longestGapMs = Math.max(this.longestGapMs, now - this.#lastAt);
      this.#lastAt = now;
      this.acknowledged.set(result.offset, message);
      return;
    }
    if (result.kind === "rejected") this.#refused.add(message);
    this.refusals.set(result.why, (this.refusals.get(result.why) ?? 0) + 1);
    await briefly();
  }
}
