/**
 * Nodes in memory that a test answers by hand, and a client that uses them. Time passes only when
 * the test advances the clock, so a test can choose any order of events.
 */
import { EventEmitter } from "node:events";

import { Metadata, status } from "@grpc/grpc-js";
import { onTestFinished } from "vitest";

import { InternalClient } from "../../../../src/client/client.ts";
import type { Client } from "../../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../../src/client/core/support/process-keep-alive.ts";
import type { ClusterStatus } from "../../../../src/common/api/cluster-status.ts";
import type {
  BatchesRequest,
  ClientChannels,
  NodeCalls,
} from "../../../../src/client/grpc/node-calls.ts";
import type { ClientOptions } from "../../../../src/client/grpc/options.ts";
import { present } from "../../../../src/common/assert.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import { produceErrorFrom, statusFrom } from "../../../../src/rpc/server/grpc-errors.ts";
import type { BatchRequest, Multiplexed } from "../../../../src/wire/log-codec.ts";
import { separate } from "../../../../src/wire/log-codec.ts";
import { refusal, statusOf } from "./fake-cluster.ts";
import { nodeOf } from "../answers.ts";
import type { NodeAnswers } from "../answers.ts";
import { ManualClock, turns } from "../manual-clock.ts";

/** How a stream ends: with a node's error, with a lost connection, or without an error. */
export type StreamEnd = ProglogError | "broken" | "finished";

class HandStream extends EventEmitter {
  readonly address: string;
  readableEnded = false;
  isCancelled = false;

  constructor(address: string) {
    super();
    this.address = address;
  }

  cancel(): void {
    this.isCancelled = true;
  }

  /** Reports the status. Data that was buffered may follow, until `drain()`. */
  report(how: StreamEnd): void {
    const broken = { code: status.UNAVAILABLE, details: "broken", metadata: new Metadata() };
    if (how !== "finished") {
      const parts = how instanceof ProglogError ? statusFrom(how) : broken;
      this.emit("error", Object.assign(new Error(parts.details), parts));
    }
    this.emit("status");
  }

  async drain(): Promise<void> {
    this.readableEnded = true;
    this.emit("end");
    await turns();
  }

  async end(how: StreamEnd): Promise<void> {
    this.report(how);
    await this.drain();
  }
}

export class AppendStream extends HandStream {
  readonly requests: BatchRequest[] = [];

  write(message: BatchRequest | Multiplexed<BatchRequest>): boolean {
    this.requests.push(...separate(message));
    for (const request of separate(message)) this.emit("request", request);
    return true;
  }

  /** The values of each append, in the order in which they were sent. */
  get texts(): string[][] {
    return this.requests.map(({ records, count }) =>
      [...decodeBatch({ offset: 0, timestampMs: 0, records, count })].map(({ value }) =>
        value.toString(),
      ),
    );
  }

  /** Answers that the last append is in the log. */
  async apply(offset: number, more: object = {}): Promise<void> {
    const { id, count } = present(this.requests.at(-1), "an append was sent");
    this.emit("data", { id, offset, count, timestampMs: 1, ...more });
    await turns();
  }

  /** Answers an append with an error, by default the last one. */
  async refuse(error: ProglogError, at = -1): Promise<void> {
    const { id } = present(this.requests.at(at), "an append was sent");
    this.emit("data", { id, error: produceErrorFrom(error) });
    await turns();
  }
}

export class ReadStream extends HandStream {
  readonly request: BatchesRequest;

  constructor(address: string, request: BatchesRequest) {
    super(address);
    this.request = request;
  }

  pause(): void {
    // The test decides when data arrives.
  }

  resume(): void {
    // The test decides when data arrives.
  }

  async give(offset: number, texts: readonly string[], count = texts.length): Promise<void> {
    const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
    this.emit("data", { offset, count, timestampMs: 1, records });
    await turns();
  }
}

/** Counts what keeps the process alive. */
class CountedHold extends ProcessKeepAlive {
  count = 0;

  override take(): void {
    this.count += 1;
  }

  override give(): void {
    this.count -= 1;
  }
}

export class ManualNodes implements ClientChannels {
  readonly clock = new ManualClock();
  readonly hold = new CountedHold();
  readonly appendStreams: AppendStream[] = [];
  readonly readStreams: ReadStream[] = [];
  members = ["a:1", "b:1", "c:1"];
  leader = "a:1";
  term = 1;
  /** How long a node takes to accept a stream of appends. */
  acceptMs = 0;
  /** The calls of the node at an address, apart from its streams. */
  calls: (address: string) => NodeAnswers = () => ({});
  /** Hears of each append on a stream. */
  onAppend: ((stream: AppendStream, request: BatchRequest) => void) | undefined;

  client(options: Partial<ClientOptions> = {}): Client {
    const { clock, hold } = this;
    // Every pause is nearly as long as it can be.
    const random = { next: () => 0.99, uuid: () => "00000000-0000-4000-8000-000000000000" };
    const parts = { channels: this, hold, attend: <T>(work: Promise<T>) => work };
    const client = new InternalClient({ servers: this.members, clock, random, ...options }, parts);
    onTestFinished(async () => client.close());
    return client;
  }

  /** Makes a first append, whose answer lets the client chain the next ones. Then forgets it. */
  async allowChains(client: Client): Promise<void> {
    watch(client.produce("first"));
    await turns();
    await this.appends.apply(0, { canChain: true });
    this.appends.requests.length = 0;
  }

  /** The newest stream of appends. */
  get appends(): AppendStream {
    return present(this.appendStreams.at(-1), "a stream of appends was opened");
  }

  /** The newest stream of records. */
  get reads(): ReadStream {
    return present(this.readStreams.at(-1), "a stream of records was opened");
  }

  status(): ClusterStatus {
    return statusOf(
      this.members.map((id) => ({ ...hintOf(id), voter: true, isLeader: id === this.leader })),
      this.term,
    );
  }

  to(address: string): NodeCalls {
    const calls: NodeAnswers = {
      address,
      status: async () => Promise.resolve(this.status()),
      produceBatch: () => {
        const stream = new AppendStream(address);
        this.appendStreams.push(stream);
        stream.on("request", (request: BatchRequest) => this.onAppend?.(stream, request));
        const accept = (): void => void stream.emit("metadata");
        if (this.acceptMs === 0) queueMicrotask(accept);
        else this.clock.setTimer(this.acceptMs, accept);
        return stream;
      },
      consumeBatches: (request) => {
        const stream = new ReadStream(address, request);
        this.readStreams.push(stream);
        return stream;
      },
      ...this.calls(address),
    };
    return nodeOf(calls);
  }

  keepOnly(): void {
    // These nodes have no connections.
  }

  async close(): Promise<void> {
    return Promise.resolve();
  }
}

function hintOf(address: string) {
  return { id: address, name: address, rpcAddr: address, httpAddr: "" };
}

/** The refusal of a node that names the leader. */
export function leaderIs(address: string): ProglogError {
  return refusal("not-leader", { fields: { leader: hintOf(address) } });
}

/** Shows how a call stands: `end` is "open" at first, and then the call's result or error. */
export function watch(call: Promise<unknown>): { readonly end: unknown } {
  const state: { end: unknown } = { end: "open" };
  const note = (end: unknown): void => {
    state.end = end;
  };
  call.then(note, note);
  return state;
}
