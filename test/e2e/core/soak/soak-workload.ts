/**
 * Writers and readers of a soak test, over HTTP and gRPC, each with random choices from its own
 * seed.
 *
 * A writer sends one new message at a time to a random node. It never sends a message twice, so
 * that each has one outcome for the checker.
 */
import { performance } from "node:perf_hooks";

import { HistoryRecorder } from "../../../simulation/history/history.ts";
import { Chance } from "../../../simulation/history/random.ts";
import type { NodeProcess } from "../../../support/cluster/harness.ts";
import { produce } from "../../../support/cluster/http-client.ts";
import type { ProduceResult } from "../../../support/cluster/http-client.ts";
import { briefly, until } from "../../../support/cluster/poll.ts";
import { LogStub } from "./log-stub.ts";
import { messageOf, nameOfMessage } from "./messages.ts";
import { followLog, readOffsets } from "./readers.ts";
import type { ReaderParts } from "./readers.ts";

const tailTypes = ["ndjson", "grpc", "sse", "grpc", "ndjson"] as const;

/** Small files and frequent checkpoints, so that nodes that were away receive snapshots. */
export const soakFlags = [
  ...["--checkpoint-bytes", "1MiB", "--raft-log-keep-bytes", "0", "--raft-log-file-bytes", "1MiB"],
  ...["--segment-bytes", "1MiB", "--max-record-bytes", "64KiB", "--tail-cache-bytes", "256KiB"],
];

export interface SoakCounts {
  readonly writers: number;
  readonly tails: number;
  readonly readers: number;
}

export interface SoakOptions {
  /** For each request. Default: 3 s. */
  readonly timeoutMs?: number;
  /** True if a writer stays with its node until an append fails, as most programs do. */
  readonly isSticky?: boolean;
}

export interface Writer {
  readonly client: string;
  readonly over: "http" | "grpc";
}

export class SoakWorkload {
  readonly recorder = new HistoryRecorder();
  /** When each acknowledgement arrived. */
  readonly ackTimesMs: number[] = [];
  /** Why writes weren't acknowledged and reads weren't answered. */
  readonly refusals = new Map<string, number>();
  readonly readFailures = new Map<string, number>();
  readonly #nodes: readonly NodeProcess[];
  readonly #seed: number;
  readonly #timeoutMs: number;
  readonly #isSticky: boolean;
  readonly #stubs = new Map<NodeProcess, LogStub>();
  /** The next offset of each client that follows the log. */
  readonly #nextOffsets = new Map<string, number>();
  readonly #over = new AbortController();
  #loops: Promise<void>[] = [];
  #clientCount = 0;

  constructor(nodes: readonly NodeProcess[], seed: number, options: SoakOptions = {}) {
    this.#nodes = nodes;
    this.#seed = seed;
    this.#timeoutMs = options.timeoutMs ?? 3_000;
    this.#isSticky = options.isSticky ?? false;
  }

  start({ writers, tails, readers }: SoakCounts): void {
    for (let at = 0; at < writers; at += 1) {
      this.#loops.push(
        this.#write({ client: `writer-${at}`, over: at % 2 === 0 ? "http" : "grpc" }),
      );
    }
    for (let at = 0; at < tails; at += 1) {
      const type = tailTypes[at % tailTypes.length] ?? "ndjson";
      const client = `tail-${at}`;
      const onNext = (offset: number): void => {
        this.#nextOffsets.set(client, offset);
      };
      onNext(0);
      this.#loops.push(followLog(type, this.#reader(client), onNext));
    }
    for (let at = 0; at < readers; at += 1) {
      this.#loops.push(readOffsets(this.#reader(`reader-${at}`)));
    }
  }

  /** Sends a message once, and records the outcome. No other append may have the same message. */
  async append(
    { client, over }: Writer,
    node: NodeProcess,
    message: string,
  ): Promise<ProduceResult> {
    const request = { client, values: [nameOfMessage(message)], invokedAt: performance.now() };
    const attempt = this.recorder.beginAppend(request);
    const result = await (over === "http"
      ? produce(node.httpUrl, message, this.#timeoutMs)
      : this.#stubOf(node).produce(message, this.#timeoutMs));
    const returnedAt = performance.now();
    if (result.kind === "acknowledged") {
      const outcome = { type: "ok", offset: result.offset } as const;
      this.recorder.endAppend(attempt, { returnedAt, outcome });
      this.ackTimesMs.push(returnedAt);
    } else {
      this.recorder.endAppend(attempt, { returnedAt, outcome: { type: result.kind } });
      count(this.refusals, `${over} ${result.why}`);
    }
    return result;
  }

  /** Waits for this many more acknowledged writes. */
  async untilAcknowledged(more: number): Promise<void> {
    const goal = this.ackTimesMs.length + more;
    await until(`${more} more acknowledged writes`, async () => {
      return this.ackTimesMs.length >= goal ? true : undefined;
    });
  }

  /**
   * Waits until all clients that follow the log have received everything that is acknowledged so
   * far.
   */
  async untilFollowed(): Promise<void> {
    let end = 0;
    for (const { outcome } of this.recorder.appends) {
      if (outcome.type === "ok") end = Math.max(end, outcome.offset + 1);
    }
    await until(`all tails to reach ${end}`, async () => {
      const next = [...this.#nextOffsets.values()];
      if (next.every((offset) => offset >= end)) return true;
      throw new Error(`they are at ${next.join(", ")}`);
    });
  }

  /** Lets all clients finish their current requests. */
  async end(): Promise<void> {
    this.#over.abort();
    const loops = this.#loops;
    this.#loops = [];
    await Promise.all(loops);
    for (const stub of this.#stubs.values()) stub.close();
    this.#stubs.clear();
  }

  #stubOf(node: NodeProcess): LogStub {
    const stub = this.#stubs.get(node) ?? new LogStub(node.rpcAddr);
    this.#stubs.set(node, stub);
    return stub;
  }

  #chance(): Chance {
    this.#clientCount += 1;
    return new Chance(this.#seed + 1_000 * this.#clientCount);
  }

  #reader(client: string): ReaderParts {
    return {
      client,
      nodes: this.#nodes,
      recorder: this.recorder,
      timeoutMs: this.#timeoutMs,
      stubOf: (node) => this.#stubOf(node),
      chance: this.#chance(),
      signal: this.#over.signal,
      onFailure: (why) => {
        count(this.readFailures, why);
      },
    };
  }

  async #write(writer: Writer): Promise<void> {
    const chance = this.#chance();
    let kept: NodeProcess | undefined;
    for (let at = 0; !this.#over.signal.aborted; at += 1) {
      const node = kept ?? chance.of(this.#nodes);
      const { kind } = await this.append(writer, node, messageOf(`${writer.client}:${at}`));
      kept = this.#isSticky && kind === "acknowledged" ? node : undefined;
      await briefly(chance.between(5, 40));
    }
  }
}

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
