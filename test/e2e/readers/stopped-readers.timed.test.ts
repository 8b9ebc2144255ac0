/**
 * Some readers stop reading while the log grows. The node's memory for them must stay within the
 * documented limit, other readers must not slow down, and everything must be freed when they leave.
 *
 * The cluster has one node, whose memory then shows only reads and writes. Needs /proc, so Linux
 * only.
 */
import { createConnection } from "node:net";
import type { Socket } from "node:net";
import { performance } from "node:perf_hooks";

import { afterAll, beforeAll, expect, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { ownProto, StubClient } from "../../support/cluster/rpc-client.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { linesOf } from "./tails/lines.ts";
import {
  processorMs,
  ResidentPeak,
  residentMebibytes,
  socketCount,
} from "./tails/process-usage.ts";
import { batchOf } from "./tails/surfaces.ts";

const perSurface = 10;
/**
 * Maximum number of streams that the node allows, for HTTP and gRPC each. If streams stayed open
 * after their readers left, the second round would exceed it.
 */
const streamsMax = 2 * perSurface + 2;
const recordBytes = 1_000;
const batchCount = 1_000;
/** The memory for a reader that has stopped (docs/operate/machines.md#memory-for-readers). */
const stoppedMebibytesMax = 2;
/** Normal changes of the heap while 100 MB are appended and read. */
const breathMebibytes = 160;

let cluster: TestCluster;
let node: NodeProcess;
let client: Client;
showLogsOnFailure(() => cluster);

const isLinux = process.platform === "linux";

beforeAll(async () => {
  if (!isLinux) return;
  const flags = ["--streams-max", String(streamsMax)];
  cluster = await TestCluster.start({ nodeCount: 1, flags });
  node = cluster.node(0);
  client = new Client({ servers: [node.rpcAddr] });
});

afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

/** Appends small records in large batches. Returns the offset of the last one. */
async function append(megabytes: number): Promise<number> {
  const value = Buffer.alloc(recordBytes, "r");
  const batch = Array.from({ length: batchCount }, () => value);
  let last = -1;
  let left = (megabytes * 1_000_000) / (recordBytes * batchCount);
  const write = async (): Promise<void> => {
    while (left > 0) {
      left -= 1;
      const { offset } = await client.produceBatch(batch);
      last = Math.max(last, offset + batchCount - 1);
    }
  };
  await Promise.all([write(), write(), write(), write()]);
  return last;
}

/**
 * Two readers that keep up: one of gRPC batches, on a given connection, and one of NDJSON lines.
 */
class Readers {
  readonly #next = { batches: 0, lines: 0 };
  readonly #over = new AbortController();
  readonly #lines: Promise<void>;
  readonly #batches: { cancel(): void };

  constructor(stub: StubClient, from: number) {
    this.#next = { batches: from, lines: from };
    const stream = stub.read("ConsumeBatches", { offset: from, follow: true });
    stream.on("error", () => undefined);
    stream.on("data", (message) => {
      const { offset, count } = batchOf(message as Record<string, unknown>);
      this.#take("batches", offset, count);
    });
    this.#batches = stream;
    this.#lines = this.#readLines(from);
  }

  async untilRead(offset: number): Promise<void> {
    await until(`both readers to have read ${offset}`, async () => {
      if (Math.min(this.#next.batches, this.#next.lines) > offset) return true;
      throw new Error(JSON.stringify(this.#next));
    });
  }

  async end(): Promise<void> {
    this.#batches.cancel();
    this.#over.abort();
    await this.#lines;
  }

  #take(kind: "batches" | "lines", offset: number, count: number): void {
    if (offset !== this.#next[kind])
      throw new Error(`${kind}: ${offset} after ${this.#next[kind]}`);
    this.#next[kind] += count;
  }

  async #readLines(from: number): Promise<void> {
    const url = `${node.httpUrl}/Data?from=${from}&follow=true`;
    const headers = { accept: "application/x-ndjson" };
    for await (const line of linesOf(url, headers, this.#over.signal)) {
      const [, offset = ""] = /"offset":(\d+)/.exec(line) ?? [];
      this.#take("lines", Number(offset), 1);
    }
  }
}

/** Readers of each kind of stream that start at an offset and then stop reading. */
class StoppedReaders {
  readonly #streams: { cancel(): void }[] = [];
  readonly #sockets: Socket[] = [];

  static async open(stub: StubClient, from: number): Promise<StoppedReaders> {
    const stopped = new StoppedReaders();
    const begun: Promise<void>[] = [];
    for (let at = 0; at < perSurface; at += 1) {
      begun.push(stopped.#stopStream(stub, "ConsumeStream", from));
      begun.push(stopped.#stopStream(stub, "ConsumeBatches", from));
      begun.push(stopped.#stopSocket("application/x-ndjson", from));
      begun.push(stopped.#stopSocket("text/event-stream", from));
    }
    await Promise.all(begun);
    return stopped;
  }

  leave(): void {
    for (const stream of this.#streams) stream.cancel();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Resolves when the first message has arrived. It is never read. */
  async #stopStream(stub: StubClient, method: string, from: number): Promise<void> {
    const stream = stub.read(method, { offset: from, follow: true });
    this.#streams.push(stream);
    await new Promise<void>((resolve, reject) => {
      stream.once("readable", resolve);
      stream.on("error", reject);
    });
  }

  /** Resolves when the answer has started. The rest is never read. */
  async #stopSocket(accept: string, from: number): Promise<void> {
    const { hostname, port } = new URL(node.httpUrl);
    const socket = createConnection({ host: hostname, port: Number(port) });
    this.#sockets.push(socket);
    socket.write(
      `GET /Data?from=${from}&follow=true HTTP/1.1\r\nHost: a\r\nAccept: ${accept}\r\n\r\n`,
    );
    const head = await new Promise<string>((resolve, reject) => {
      socket.once("data", (chunk: Buffer) => {
        socket.pause();
        resolve(chunk.toString("latin1"));
      });
      socket.on("error", reject);
    });
    expect(head).toMatch(/^HTTP\/1.1 200 /);
  }
}

interface Timing {
  readonly elapsedMs: number;
  readonly processorMs: number;
}

/** Appends and reads this much data. Returns the time that 100 MB of it took. */
async function paceOf(readers: Readers, megabytes: number): Promise<Timing> {
  const startMs = performance.now();
  const computedMs = processorMs(node.pid);
  await readers.untilRead(await append(megabytes));
  return {
    elapsedMs: ((performance.now() - startMs) * 100) / megabytes,
    processorMs: ((processorMs(node.pid) - computedMs) * 100) / megabytes,
  };
}

function textOf({ elapsedMs, processorMs: computedMs }: Timing): string {
  return `${Math.round(elapsedMs)} ms, ${Math.round(computedMs)} ms of the node's processor`;
}

test.runIf(isLinux)(
  "stopped readers need limited memory, don't slow down others, and free everything at the end",
  async () => {
    const stub = new StubClient(ownProto, "log.v1.Log", node.rpcAddr);
    const readers = new Readers(stub, 0);
    // Fill the cache of the newest records first, so that its memory doesn't count.
    await readers.untilRead(await append(70));
    const before = residentMebibytes(node.pid);
    const sockets = socketCount(node.pid);
    const boundMebibytes = 4 * perSurface * stoppedMebibytesMax + breathMebibytes;
    // The second round would show what the first one didn't free.
    for (const round of [1, 2]) {
      const alone = await paceOf(readers, 30);
      const end = await client.endOffset();
      const peak = new ResidentPeak(node.pid);
      const stopped = await StoppedReaders.open(stub, end - 1);
      // The readers have stopped once the socket buffers between them and the node are full.
      await readers.untilRead(await append(70));
      const beside = await paceOf(readers, 30);
      const grownMebibytes = Math.round(peak.end() - before);
      report(
        `round ${round}: ${4 * perSurface} stopped readers, 100 MB: grown by ${grownMebibytes} ` +
          `of ${boundMebibytes} MiB; ${textOf(beside)}; without them ${textOf(alone)}`,
      );
      expect(grownMebibytes).toBeLessThan(boundMebibytes);
      expect(beside.processorMs).toBeLessThan(2 * alone.processorMs);
      // Elapsed time depends on what else the machine does, so its limit is generous.
      expect(beside.elapsedMs).toBeLessThan(5 * alone.elapsedMs + 5_000);
      stopped.leave();
      await until("their sockets to go", async () =>
        socketCount(node.pid) <= sockets ? true : undefined,
      );
    }
    await readers.end();
    stub.close();
  },
);
