/** The single node whose memory is measured, and the calls that fill it. */
import { Agent, request } from "node:http";
import type { IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { buffer } from "node:stream/consumers";

import { credentials } from "@grpc/grpc-js";

import { LogClient } from "../../src/gen/log/v1/log.ts";
import { channelOptions } from "../../src/wire/managed-channel.ts";
import { TestCluster } from "../../test/support/cluster/harness.ts";
import type { NodeProcess } from "../../test/support/cluster/harness.ts";
import { until } from "../../test/support/cluster/poll.ts";
import { mebibyte, oneRecord, patienceMs, produceMessages } from "../bench/loads/bulk.ts";
import type { Batch } from "../bench/loads/bulk.ts";
import { probeVariables } from "./node-memory.ts";

interface HttpCall {
  readonly body?: string | Buffer | object;
}

const nodeFlags = ["--log-level", "warn", "--voters", "1", "--request-timeout-ms", `${patienceMs}`];

export class Stage {
  readonly cluster = new TestCluster({ within: tmpdir() });
  readonly #ids = new Map<string, number>();
  /** A connection that is replaced would count twice for a moment, and could exceed the limit. */
  readonly #agent = new Agent({ keepAlive: true, maxFreeSockets: Infinity });
  readonly #clients: LogClient[] = [];

  get leader(): NodeProcess {
    return this.cluster.node(0);
  }

  async start(flags: readonly string[]): Promise<void> {
    const env = probeVariables(this.cluster);
    await this.cluster.prepare([...nodeFlags, ...flags], { launch: { env } });
    await this.#launch();
  }

  async restart(whileStopped?: () => Promise<void>): Promise<void> {
    await this.leader.terminate();
    await whileStopped?.();
    await this.#launch();
  }

  async #launch(): Promise<void> {
    this.leader.start();
    const isReady = async () => (await fetch(`${this.leader.httpUrl}/readyz`)).ok || undefined;
    await until("the node to be ready", isReady, { timeoutMs: patienceMs });
  }

  /** @throws Error unless the status is below 300. */
  async http(method: string, path: string, { body }: HttpCall = {}): Promise<Buffer> {
    const isRaw = body === undefined || Buffer.isBuffer(body);
    const headers = isRaw ? {} : { "content-type": "application/json" };
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      request(`${this.leader.httpUrl}${path}`, { method, headers, agent: this.#agent }, resolve)
        .on("error", reject)
        .end(isRaw || typeof body === "string" ? body : JSON.stringify(body));
    });
    const { statusCode = 0 } = answer;
    const bytes = await buffer(answer);
    if (statusCode < 300) return bytes;
    const text = bytes.toString("utf8", 0, 300);
    throw new Error(`${method} ${path.slice(0, 80)} answered ${statusCode}: ${text}`);
  }

  async json<T>(method: string, path: string, call?: HttpCall): Promise<T> {
    return JSON.parse((await this.http(method, path, call)).toString()) as T;
  }

  /** Creates a log, unless it exists. @returns Its number. */
  async log(name: string, settings: object = {}): Promise<number> {
    const known = this.#ids.get(name);
    if (known !== undefined) return known;
    const { id } = await this.json<{ id: number }>("PUT", `/logs/${name}`, { body: settings });
    this.#ids.set(name, id);
    return id;
  }

  async produce(...messages: readonly (readonly Batch[])[]): Promise<void> {
    const options = channelOptions({ messageBytesMax: 32 * mebibyte });
    const client = new LogClient(this.leader.rpcAddr, credentials.createInsecure(), options);
    this.#clients.push(client);
    await produceMessages(client, messages);
  }

  /** Makes the node save a checkpoint, by trimming a new log. */
  async checkpoint(): Promise<void> {
    const before = await this.#checkpointCount();
    await this.produce([{ log: await this.log("trimmed"), records: oneRecord }]);
    await this.http("PUT", "/logs/trimmed", { body: { retentionMs: 1000 } });
    const isSaved = async () => (await this.#checkpointCount()) > before || undefined;
    await until("a checkpoint", isSaved, { timeoutMs: patienceMs, everyMs: 1000 });
  }

  async #checkpointCount(): Promise<number> {
    const metrics = (await this.http("GET", "/metrics")).toString();
    const counts = metrics.matchAll(/^proglog_checkpoint\w*_count\S* (\d+)$/gm);
    return [...counts].reduce((sum, [, count]) => sum + Number(count), 0);
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    this.#agent.destroy();
    await this.cluster.close();
  }
}
