/**
 * Programs that use the package's own client on the simulated network. The client finds the leader,
 * retries, and continues streams at other nodes. What it tells the program goes into the history
 * for the checker.
 *
 * Each program draws from random streams of its own, so that it doesn't change what others do.
 */
import { InternalClient } from "../../../src/client/client.ts";
import type { Client } from "../../../src/client/client.ts";
import type { ConsumedRecord } from "../../../src/client/grpc/record.ts";
import type { From } from "../../../src/client/core/options/read-options.ts";
import { ProcessKeepAlive } from "../../../src/client/core/support/process-keep-alive.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedChannels } from "../../../src/testing/simulated/channel.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { AppendOutcome } from "../history/history.ts";
import type { ObservedLog } from "../observed-log.ts";
import type { World } from "../world.ts";

/** Maximum number of appends that a program sends at once, without waiting for an answer. */
const togetherMax = 6;
/** How long a loop that doesn't follow the log may wait for an answer. */
const readTimeoutMs = 5000;

export class SimulatedProgram {
  readonly name: string;
  readonly #world: World;
  readonly #log: ObservedLog;
  readonly #random: SeededRandom;
  readonly #process: SimulatedProcess;
  readonly #client: Client;
  readonly #stopping = new AbortController();
  #valueCount = 0;
  /** The offset of the next record that the program follows. */
  next = 0;

  constructor(world: World, name: string) {
    this.name = name;
    this.#world = world;
    this.#log = world.log;
    this.#random = new SeededRandom(world.plan.seed, `program ${name}`);
    this.#process = new SimulatedProcess(world.simulation);
    const appendsInFlightMax = this.#random.pick([1, 5]);
    const { network, nodes, plan } = world;
    const hold = new ProcessKeepAlive();
    hold.release();
    this.#client = new InternalClient(
      {
        servers: nodes.map(({ host }) => `${host}:8400`),
        // Nodes are down on purpose.
        onWarning: () => undefined,
        clock: this.#process,
        random: new SeededRandom(plan.seed, `client of ${name}`),
        deliveryTimeoutMs: plan.clients.timeoutMs * 4,
        requestTimeoutMs: plan.clients.timeoutMs,
        readTimeoutMs,
        appendsInFlightMax,
        batchRecordsMax: this.#random.pick([1, 3, 4096]),
      },
      {
        channels: new SimulatedChannels({ network, host: name, process: this.#process }),
        hold,
        attend: async (work) => work,
      },
    );
  }

  /** Ends the loops after the calls under way. */
  stop(): void {
    this.#stopping.abort();
  }

  async close(): Promise<void> {
    this.stop();
    await this.#client.close();
    this.#process.end();
  }

  get #isStopped(): boolean {
    return this.#stopping.signal.aborted;
  }

  get #now(): number {
    return this.#world.simulation.nowMs;
  }

  async #pause(): Promise<void> {
    const ms = this.#random.exponential(this.#world.plan.clients.thinkMs);
    await new Promise<void>((resolve) => {
      this.#process.setTimer(ms, resolve);
    });
  }

  /** Repeats work with the client until it succeeds. */
  async insist(work: (client: Client) => Promise<void>): Promise<void> {
    for (;;) {
      try {
        await work(this.#client);
        return;
      } catch (error) {
        if (!(error instanceof ProglogError)) throw error;
        this.#world.checkRefusal(error);
        this.#world.note(this.name, "call", `${error.code}: ${error.message}`);
      }
      await this.#pause();
    }
  }

  /** Appends several records at once, again and again. */
  async write(): Promise<void> {
    while (!this.#isStopped) {
      await this.#pause();
      const count = this.#random.integer(1, togetherMax);
      await Promise.all(Array.from({ length: count }, async () => this.#append()));
    }
  }

  async #append(): Promise<void> {
    const { batchMax, conditionalRate } = this.#world.plan.clients;
    const count = this.#random.chance(0.3) ? this.#random.integer(1, batchMax) : 1;
    const values = Array.from({ length: count }, () => {
      this.#valueCount += 1;
      return `${this.name}-${this.#valueCount}`;
    });
    const isConditional = this.#random.chance(conditionalRate / 4);
    const terms = isConditional ? { expectedOffset: this.#log.endOffsetSeen } : {};
    const producer = { id: `calls of ${this.name}`, sequence: this.#valueCount };
    const attempt = this.#log.history.beginAppend({
      client: this.name,
      values,
      invokedAt: this.#now,
      producer,
      ...terms,
    });
    const outcome = await this.#client.produceBatch(values, terms).then(
      ({ offset, timestampMs }): AppendOutcome => {
        this.#log.endOffsetSeen = Math.max(this.#log.endOffsetSeen, offset + count);
        this.#log.times.told(timestampMs);
        return { type: "ok", offset };
      },
      (error: unknown) => outcomeOf(error),
    );
    this.#log.history.endAppend(attempt, { returnedAt: this.#now, outcome });
  }

  /** Follows the log from its start, and sees each record once and in order. */
  async follow(): Promise<void> {
    const { signal } = this.#stopping;
    while (!this.#isStopped) {
      const from = this.next === 0 ? "earliest" : this.next;
      try {
        await this.#readOn(from, this.#client.consume({ from, follow: true, signal }));
      } catch (error) {
        if (this.#isStopped) return;
        if (!(error instanceof ProglogError)) throw error;
        // It fell behind, and the records that it needs were trimmed.
        const { startOffset } = error.fields;
        if (error.code !== "offset-trimmed" || typeof startOffset !== "number") throw error;
        this.next = startOffset;
      }
    }
  }

  /** Reads up to the end of the log from any start, again and again. */
  async read(): Promise<void> {
    while (!this.#isStopped) {
      await this.#pause();
      const from = this.#anyStart();
      const invokedAt = this.#now;
      try {
        const { signal } = this.#stopping;
        const next = await this.#readOn(from, this.#client.consume({ from, signal }));
        if (next !== undefined) this.#noteEnd(invokedAt, next);
      } catch (error) {
        if (!this.#isStopped && !(error instanceof ProglogError)) throw error;
      }
    }
  }

  #anyStart(): From {
    const end = this.#log.endOffsetSeen;
    switch (this.#random.integer(0, 3)) {
      case 0:
        return -this.#random.integer(1, 20);
      case 1:
        return new Date(this.#log.times.any(this.#random));
      default:
        return Math.max(0, end - this.#random.integer(0, 30));
    }
  }

  /** @returns The offset after the last record, or undefined if there was none. */
  async #readOn(from: From, records: AsyncIterable<ConsumedRecord>): Promise<number | undefined> {
    let next = typeof from === "number" && from >= 0 ? from : undefined;
    let hasBegun = false;
    const { endOffsetSeen: endOffset } = this.#log;
    for await (const { offset, timestampMs, value } of records) {
      if (next !== undefined && offset !== next) {
        this.#world.violate("stream", `${this.name} reads offset ${offset} instead of ${next}`);
      }
      if (!hasBegun && from instanceof Date) {
        const read = { by: this.name, timestampMs: from.getTime(), offset, endOffset };
        this.#log.times.read(read);
      }
      hasBegun = true;
      this.#log.times.record(offset, timestampMs);
      this.#log.history.read({
        client: this.name,
        node: "",
        invokedAt: this.#now,
        returnedAt: this.#now,
        from: offset,
        consistency: "local",
        result: { type: "hit", offset, values: [Buffer.from(value).toString()] },
      });
      next = offset + 1;
      this.next = Math.max(this.next, next);
    }
    return next;
  }

  /** A loop that doesn't follow the log must return every record acknowledged before it began. */
  #noteEnd(invokedAt: number, endOffset: number): void {
    this.#log.history.read({
      client: this.name,
      node: "",
      invokedAt,
      returnedAt: this.#now,
      from: endOffset,
      consistency: "linearizable",
      result: { type: "miss", endOffset },
    });
  }
}

function outcomeOf(error: unknown): AppendOutcome {
  if (!(error instanceof ProglogError)) throw error;
  const { outcome, fields } = error;
  if (outcome === "not_applied") return { type: "rejected" };
  const { offset } = fields;
  return outcome === "applied" && typeof offset === "number"
    ? { type: "ok", offset }
    : { type: "unknown" };
}
