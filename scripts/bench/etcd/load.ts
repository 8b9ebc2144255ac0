/**
 * Puts keys into etcd over gRPC, with a fixed number of puts in flight on several connections.
 *
 * It writes the frames of each call itself. A general gRPC client for Node.js would take much more
 * of the processors, which the servers share with the client.
 */
import { Socket } from "node:net";
import { performance } from "node:perf_hooks";

import type { Load, Meter } from "../loads/load.ts";
import { encodeFrame, frameFlags, FrameReader, frameTypes, preface } from "./http2-frames.ts";
import type { Frame } from "./http2-frames.ts";
import { EtcdPut } from "./put.ts";

export interface EtcdLoadOptions {
  /** The leader's address for clients. */
  readonly address: string;
  readonly inFlight: number;
  /** How many connections the puts are divided among. */
  readonly connections: number;
  readonly valueBytes: number;
}

/** The puts write this many keys in turn. */
const keyCount = 100_000;
/** What either side may send on a new connection before the other allows more. */
const windowBytes = 65_535;
/** The server may send this much on a connection, which is more than a run needs. */
const answerBytesMax = 2 ** 30;
/** A setting that makes the server write all headers in full, so that equal ones are equal bytes. */
const noHeaderTable = Buffer.from([0x00, 0x01, 0x00, 0x00, 0x00, 0x00]);
/** The error `etcdserver: too many requests` in the Huffman code of RFC 7541. */
const tooManyRequests = Buffer.from("2a49220b6772d971449cea523abd29617b5a54251f", "hex");

export class EtcdLoad implements Load {
  readonly #options: EtcdLoadOptions;
  readonly #connections: Connection[] = [];

  constructor(options: EtcdLoadOptions) {
    this.#options = options;
  }

  async start(meter: Meter): Promise<void> {
    const { address, connections, inFlight, valueBytes } = this.#options;
    const put = new EtcdPut(address, valueBytes);
    for (let at = 0; at < connections; at += 1) {
      const connection = new Connection(put, Math.floor((inFlight + at) / connections), meter);
      this.#connections.push(connection);
      await connection.start(address);
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.#connections.map(async (connection) => connection.end()));
  }
}

/** One HTTP/2 connection. Each put is a stream of its own. */
class Connection {
  readonly #socket: Socket = new Socket();
  readonly #put: EtcdPut;
  readonly #meter: Meter;
  readonly #reader = new FrameReader();
  /** The streams of the puts without an answer, and when each was sent. */
  readonly #sent = new Map<number, number>();
  /** How many puts to send as soon as the server's window has room for them. */
  #ready: number;
  #window = windowBytes;
  #nextStream = 1;
  #nextKey = Math.floor(Math.random() * keyCount);
  #isOver = false;
  #drained: (() => void) | undefined;

  constructor(put: EtcdPut, inFlight: number, meter: Meter) {
    this.#put = put;
    this.#ready = inFlight;
    this.#meter = meter;
  }

  async start(address: string): Promise<void> {
    const [host = "", port] = address.split(":");
    this.#socket.setNoDelay(true);
    await new Promise<void>((resolve, reject) => {
      this.#socket.once("error", reject);
      this.#socket.connect(Number(port), host, resolve);
    });
    this.#socket.on("error", (error) => {
      this.#fail(error);
    });
    this.#socket.on("data", (chunk: Buffer) => {
      for (const frame of this.#reader.take(chunk)) this.#receive(frame);
      this.#send();
    });
    const room = Buffer.alloc(4);
    room.writeUInt32BE(answerBytesMax);
    this.#socket.write(preface);
    this.#socket.write(encodeFrame({ type: frameTypes.settings, content: noHeaderTable }));
    this.#socket.write(encodeFrame({ type: frameTypes.windowUpdate, content: room }));
    this.#send();
  }

  async end(): Promise<void> {
    this.#isOver = true;
    if (this.#sent.size > 0 && this.#meter.failure === undefined) {
      await new Promise<void>((resolve) => {
        this.#drained = resolve;
      });
    }
    this.#socket.destroy();
  }

  #send(): void {
    const { length, windowBytes: needed } = this.#put;
    const count = Math.min(this.#ready, Math.floor(this.#window / needed));
    if (this.#isOver || count === 0) return;
    this.#ready -= count;
    this.#window -= count * needed;
    const puts = Buffer.allocUnsafe(count * length);
    const nowMs = performance.now();
    for (let at = 0; at < puts.length; at += length) {
      this.#put.write(puts, at, { stream: this.#nextStream, key: this.#nextKey });
      this.#sent.set(this.#nextStream, nowMs);
      this.#nextStream += 2;
      this.#nextKey = (this.#nextKey + 1) % keyCount;
    }
    this.#socket.write(puts);
  }

  #receive({ type, flags, stream, content }: Frame): void {
    const isAcknowledgement = (flags & frameFlags.acknowledgement) !== 0;
    if (type === frameTypes.data) {
      const sentMs = this.#sent.get(stream);
      if (sentMs === undefined) return;
      this.#meter.acknowledged(sentMs, 1);
      this.#ready += 1;
      this.#forget(stream);
    } else if (type === frameTypes.headers) {
      // A successful call has an answer before its last headers.
      const isRefused = (flags & frameFlags.endStream) !== 0 && this.#sent.has(stream);
      if (isRefused) this.#refused(stream, content);
    } else if (type === frameTypes.windowUpdate) {
      if (stream === 0) this.#window += content.readUInt32BE();
    } else if (type === frameTypes.settings || type === frameTypes.ping) {
      if (isAcknowledgement) return;
      const answer = type === frameTypes.ping ? { type, content } : { type };
      this.#socket.write(encodeFrame({ ...answer, flags: frameFlags.acknowledgement }));
    } else if (type === frameTypes.reset || type === frameTypes.goAway) {
      this.#fail(new Error(`etcd ended a call or the connection: ${content.toString("hex")}`));
    }
  }

  /**
   * If etcd has too many puts already, this one isn't replaced. So the number in flight falls to
   * what etcd accepts.
   */
  #refused(stream: number, headers: Buffer): void {
    if (!headers.includes(tooManyRequests)) {
      this.#fail(new Error(`etcd refused a put: ${headers.toString("hex")}`));
      return;
    }
    this.#forget(stream);
    if (this.#sent.size === 0) this.#ready = Math.max(1, this.#ready);
  }

  #forget(stream: number): void {
    this.#sent.delete(stream);
    if (this.#isOver && this.#sent.size === 0) this.#drained?.();
  }

  #fail(error: Error): void {
    this.#meter.failed(error);
    this.#drained?.();
  }
}
