/** Clients that ask more of a node or a gateway than fits into its memory. They need records. */
import { randomBytes } from "node:crypto";
import { connect } from "node:net";

import { Kafka, logLevel, Partitioners } from "kafkajs";

import { ProglogError } from "../../../src/common/errors.ts";
import { systemClock } from "../../../src/common/system.ts";
import { Channels } from "../../../src/client/grpc/channel.ts";
import { LogService, ProduceRequest } from "../../../src/gen/log/v1/log.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import { briefly } from "../../support/cluster/poll.ts";

export const value = randomBytes(1e6);
export const recordCount = 40;
const parts = { clock: systemClock, credentials: () => credentialsWith({}) };
const timeoutMs = 60_000;
const rounds = Number(process.env["PROGLOG_OVERLOAD_ROUNDS"] ?? 1);

export class Overload {
  /** How often each kind of call has ended in each way. */
  readonly outcomes: Record<string, number> = {};
  readonly #ends: (() => unknown)[] = [];

  /** 200 writers, 100 readers of pages, and 200 streams and pages that nobody reads. */
  async http(url: string): Promise<void> {
    for (let nth = 0; nth < 200; nth += 1) {
      const socket = connect(Number(new URL(url).port), "127.0.0.1").on("error", () => undefined);
      const accept = nth % 4 === 0 ? "application/json" : "application/x-ndjson";
      socket.write(
        `GET /Data?from=${nth % 20} HTTP/1.1\r\nhost: 127.0.0.1\r\naccept: ${accept}\r\n\r\n`,
      );
      this.#ends.push(() => socket.destroy());
    }
    const ask = async (path: string, init?: RequestInit): Promise<void> => {
      const answer = await fetch(url + path, init);
      if (!answer.ok) throw new Error(((await answer.json()) as { code: string }).code);
      await answer.arrayBuffer();
    };
    const headers = { "content-type": "application/octet-stream" };
    await Promise.all([
      this.#many("HTTP append", 200, async () =>
        ask("/Data", { method: "POST", headers, body: value }),
      ),
      this.#many("HTTP page", 100, async (nth) => ask(`/Data?from=${nth % recordCount}&limit=1`)),
    ]);
  }

  /** 200 writers, 200 readers of single records, and 150 streams that nobody reads. */
  async grpc(address: string): Promise<void> {
    const channels = new Channels(parts);
    this.#ends.push(async () => channels.close());
    const node = channels.to(address);
    const consistency = "local";
    for (let nth = 0; nth < 150; nth += 1) {
      node
        .consumeBatches({ offset: nth % 20, follow: true, consistency })
        .on("error", () => undefined);
    }
    const request = ProduceRequest.decode(Buffer.from([0x0a, 0]));
    Object.assign(request.record ?? {}, { value });
    await Promise.all([
      this.#many("gRPC append", 200, async () => {
        const writer = new NodeConnection(address, parts);
        await writer
          .ask(LogService.produce, request, { kind: "write", timeoutMs })
          .finally(async () => writer.drop());
      }),
      this.#many("gRPC read", 200, async (nth) =>
        node.read({ offset: nth % recordCount, consistency }, { timeoutMs }),
      ),
    ]);
  }

  /** 40 writers. */
  async kafka(address: string, topic: string): Promise<void> {
    const kafka = new Kafka({
      brokers: [address],
      logLevel: logLevel.NOTHING,
      connectionTimeout: timeoutMs,
    });
    await this.#many("Kafka append", 40, async () => {
      const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
      await producer.connect();
      await producer
        .send({ topic, messages: [{ value }] })
        .finally(async () => producer.disconnect());
    });
  }

  async close(): Promise<void> {
    for (const end of this.#ends) await end();
  }

  async #many(kind: string, count: number, call: (nth: number) => Promise<unknown>): Promise<void> {
    const repeat = async (_: unknown, nth: number): Promise<void> => {
      for (let round = 0; round < rounds; round += 1) {
        const outcome = await call(nth).then(
          () => "done",
          (error: unknown) =>
            error instanceof ProglogError ? error.code : (error as Error).message,
        );
        const name = `${kind}: ${outcome}`;
        this.outcomes[name] = (this.outcomes[name] ?? 0) + 1;
        await briefly();
      }
    };
    await Promise.all(Array.from({ length: count }, repeat));
  }
}
