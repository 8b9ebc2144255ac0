/**
 * Appends over one ProduceBatch stream, with a fixed number of records in flight.
 *
 * Batches form without a timer. All records that become ready in one turn of the event loop are
 * sent together at its end. A batch holds at most a fixed share of the records in flight, so
 * several batches are always on their way and none waits for all others.
 */
import { performance } from "node:perf_hooks";

import { Client } from "@grpc/grpc-js";
import type { ClientDuplexStream } from "@grpc/grpc-js";

import { recordHeaderBytes, writeRecord } from "../../../src/common/record.ts";
import { LogService, ProduceBatchResponse } from "../../../src/gen/log/v1/log.ts";
import { channelOptions } from "../../../src/wire/managed-channel.ts";
import { rpcSecrets } from "../../../test/support/cluster/secrets.ts";
import type { Load, Meter } from "./load.ts";

/**
 * Number of batches that the records in flight are divided into. `batchBytesMax` can raise it.
 */
const batchesInFlight = 2;
const batchBytesMax = 256 * 1024;
/**
 * Maximum size of a message without its records: the message's id, and the records' byte length
 * and count, each with its tag.
 */
const framingBytesMax = 8 + 6 + 6;

export interface RpcLoadOptions {
  readonly rpcAddr: string;
  readonly inFlight: number;
  /** Size of each record's value. */
  readonly valueBytes: number;
  /** The highest average rate. By default, there is no limit. */
  readonly recordsPerSecond?: number;
}

interface Sent {
  readonly issuedMs: number;
  readonly count: number;
}

export class RpcLoad implements Load {
  readonly #client: Client;
  readonly #options: RpcLoadOptions;
  readonly #batchCountMax: number;
  readonly #value: Buffer;
  readonly #sent = new Map<number, Sent>();
  #stream: ClientDuplexStream<Buffer, ProduceBatchResponse> | undefined;
  #meter: Meter | undefined;
  #lastId = 0;
  #ready = 0;
  /** When the rate allows the next batch. */
  #dueMs = 0;
  #pause: NodeJS.Timeout | undefined;
  #isScheduled = false;
  #isOver = false;
  #drained: (() => void) | undefined;

  constructor(options: RpcLoadOptions) {
    this.#options = options;
    const share = Math.ceil(options.inFlight / batchesInFlight);
    const fitting = Math.floor(batchBytesMax / (options.valueBytes + recordHeaderBytes));
    this.#batchCountMax = Math.max(1, Math.min(share, fitting));
    this.#value = Buffer.alloc(options.valueBytes, 0x61);
    const [secrets, names] = rpcSecrets();
    this.#client = new Client(options.rpcAddr, secrets, { ...channelOptions(), ...names });
  }

  async start(meter: Meter): Promise<void> {
    this.#meter = meter;
    this.#stream = this.#client.makeBidiStreamRequest(
      LogService.produceBatch.path,
      (bytes: Buffer) => bytes,
      (bytes: Buffer) => ProduceBatchResponse.decode(bytes),
    );
    this.#stream.on("data", (answer: ProduceBatchResponse) => {
      this.#answered(answer);
    });
    this.#stream.on("error", (error: Error) => {
      if (!this.#isOver) meter.failed(error);
      this.#drained?.();
    });
    this.#ready = this.#options.inFlight;
    this.#dueMs = performance.now();
    this.#send();
  }

  async end(): Promise<void> {
    this.#isOver = true;
    if (this.#sent.size > 0 && this.#meter?.failure === undefined) {
      await new Promise<void>((resolve) => {
        this.#drained = resolve;
      });
    }
    this.#stream?.end();
    this.#client.close();
  }

  #answered(answer: ProduceBatchResponse): void {
    const id = Number(answer.id);
    const sent = this.#sent.get(id);
    if (sent === undefined) return;
    this.#sent.delete(id);
    if (answer.error !== undefined) {
      this.#meter?.failed(new Error(`${answer.error.code}: ${answer.error.detail}`));
      return;
    }
    this.#meter?.acknowledged(sent.issuedMs, sent.count);
    if (this.#isOver) {
      if (this.#sent.size === 0) this.#drained?.();
      return;
    }
    this.#ready += sent.count;
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#send();
    });
  }

  #send(): void {
    if (this.#isOver) return;
    const issuedMs = performance.now();
    while (this.#ready > 0) {
      if (this.#dueMs > issuedMs) {
        clearTimeout(this.#pause);
        this.#pause = setTimeout(() => this.#send(), this.#dueMs - issuedMs);
        return;
      }
      const count = Math.min(this.#ready, this.#batchCountMax);
      this.#dueMs += (1000 * count) / (this.#options.recordsPerSecond ?? Infinity);
      this.#ready -= count;
      this.#lastId += 1;
      this.#sent.set(this.#lastId, { issuedMs, count });
      this.#stream?.write(this.#message(this.#lastId, count));
    }
  }

  /** Encodes a ProduceBatchRequest and its records in one buffer, as a fast client would. */
  #message(id: number, count: number): Buffer {
    const recordsBytes = count * (this.#value.length + recordHeaderBytes);
    const message = Buffer.allocUnsafe(recordsBytes + framingBytesMax);
    let at = writeVarint(id, message, writeTag(0x08, message, 0));
    at = writeVarint(recordsBytes, message, writeTag(0x12, message, at));
    for (let record = 0; record < count; record += 1) {
      at = writeRecord({ value: this.#value }, message, at);
    }
    at = writeVarint(count, message, writeTag(0x18, message, at));
    return message.subarray(0, at);
  }
}

/** Writes a field number and wire type that fit into one byte. */
function writeTag(tag: number, target: Buffer, position: number): number {
  target[position] = tag;
  return position + 1;
}

function writeVarint(value: number, target: Buffer, position: number): number {
  let rest = value;
  let at = position;
  for (; rest > 0x7f; at += 1) {
    target[at] = (rest & 0x7f) | 0x80;
    rest = Math.floor(rest / 0x80);
  }
  target[at] = rest;
  return at + 1;
}
