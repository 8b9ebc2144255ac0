/** A simulated node with the topic `t`, and requests to its APIs for records and topics. */
import { Readable } from "node:stream";

import type { NodeCore, NodeLimits } from "../../../../src/agent/node-core.ts";
import { restore } from "../../../../src/restore/restore.ts";
import { nodeOptions } from "../../../../src/agent/options/options.ts";
import { present } from "../../../../src/common/assert.ts";
import { adminApis } from "../../../../src/kafka/admin/apis.ts";
import type { Api, KafkaCall } from "../../../../src/kafka/api.ts";
import { Brokers } from "../../../../src/kafka/brokers.ts";
import { recordApis } from "../../../../src/kafka/records/apis.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { leaderEpochOf } from "../../../../src/service/leader.ts";
import { ClusterBackups } from "../../../../src/service/logs/cluster-backups.ts";
import { BackupReader } from "../../../../src/storage/backup-file.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../../src/testing/simulated/node.ts";
import type { NodeLife } from "../../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../../src/testing/simulation.ts";
import { batchOf, recordWith } from "../../../support/kafka-batches.ts";
import type { KafkaRecord } from "../../../support/kafka-batches.ts";
import { manualClock, quickDisk } from "../../storage/simulated.ts";

const mebibyte = 2 ** 20;

export interface RequestOptions {
  /** A number stands for some producer of this cluster, and a bigint for exactly this id. */
  readonly id?: number | bigint;
  readonly epoch?: number;
  readonly timeoutMs?: number;
  readonly version?: number;
  /** Stands for the connection. */
  readonly signal?: AbortSignal;
}

type Options = Parameters<typeof nodeOptions>[0];

export class RecordNode {
  /** What Kafka's APIs are told. */
  isLeader = true;
  readonly newTopics = { partitions: 1, isOnDemand: true };
  readonly #simulation = new Simulation(setImmediate);
  /** How long each call of a new node's disk takes. */
  diskMs = 0;
  readonly #node: SimulatedNode;
  readonly #signal = new AbortController().signal;
  #apis: readonly Api[] = [];
  /** Resolves when the connection may start its next request. */
  #proceeded: Promise<unknown> = Promise.resolve();

  private constructor(limits: NodeLimits, disk?: SimulatedDisk, options?: Options) {
    const schedule = (_: number, run: () => void): void =>
      void this.#simulation.schedule(this.diskMs, run);
    const addresses = { nodeName: "n1", httpAddr: "n1:80", rpcAddr: "n1:81" };
    const sizes = { raftLogFileBytes: 2 * mebibyte, pendingBytesMax: mebibyte };
    this.#node = new SimulatedNode({
      simulation: this.#simulation,
      disk: disk ?? quickDisk(1, { schedule }),
      limits,
      network: new SimulatedNetwork(this.#simulation, new SeededRandom(3)),
      random: new SeededRandom(4),
      options: nodeOptions({ ...addresses, ...sizes, diskFreeBytesMin: 0, ...options }, "host"),
      onFailed: (_, error) => {
        throw error;
      },
    });
  }

  static async start(
    limits: NodeLimits = {},
    disk?: SimulatedDisk,
    options?: Options,
  ): Promise<RecordNode> {
    const node = new RecordNode(limits, disk, options);
    await node.#start();
    const { topics, logs } = node.core;
    const create = [{ name: "t", retentionBytes: 0, retentionMs: 0 }];
    await node.run(logs.catchUp());
    if (topics.get("t") === undefined) await node.run(node.core.replica.changeLogs({ create }));
    return node;
  }

  async #start(): Promise<void> {
    this.#node.start();
    await this.#simulation.run(() => this.#node.life?.core.replica.isLeader === true);
    const { core, process } = this.#life;
    const parts = {
      services: core,
      brokers: new Brokers({
        cluster: core.cluster,
        isLeader: () => this.isLeader,
        term: () => leaderEpochOf(core.replica),
        kafkaAddrOf: () => "n1:9092",
        hasFailed: () => false,
      }),
      newTopics: this.newTopics,
      protocol: "PLAINTEXT",
      limits: { recordBytesMax: mebibyte, appendBytesMax: 4 * mebibyte },
      clock: process,
      budget: core.replica.budget,
      random: new SeededRandom(5),
      logger: silentLogger,
      stopping: new AbortController().signal,
    };
    this.#apis = [...recordApis(parts), ...adminApis(parts)];
  }

  get #life(): NodeLife {
    return present(this.#node.life, "the node runs");
  }

  get core(): NodeCore {
    return this.#life.core;
  }

  get log(): number {
    return present(this.core.topics.logOf("t", 0), "the topic exists");
  }

  /** Lets time pass until the promise has settled. */
  async run<Result>(promise: Promise<Result>): Promise<Result> {
    let isOver = false;
    const end = (): boolean => (isOver = true);
    promise.then(end, end);
    await this.#simulation.run(() => isOver);
    return promise;
  }

  async restart(): Promise<void> {
    await this.run(this.#node.stop());
    await this.#start();
  }

  async backup(): Promise<Buffer> {
    const { core, process: clock } = this.#life;
    const parts = { replica: core.replica, sending: core.snapshots, random: new SeededRandom(6) };
    const pieces: Buffer[] = [];
    const sink = async (bytes: Buffer): Promise<void> => void pieces.push(Buffer.from(bytes));
    await this.run(new ClusterBackups({ ...parts, clock }).send(sink));
    return Buffer.concat(pieces);
  }

  static async restore(backup: Buffer): Promise<RecordNode> {
    const disk = quickDisk();
    await restore({
      disk,
      openCheckpoints: async () => new SimulatedCheckpoints(disk),
      backup: await BackupReader.open("backup", Readable.from([backup])),
      clock: manualClock(),
      random: new SeededRandom(2),
      nodeName: "n1",
      segmentBytes: mebibyte,
      raftLogFileBytes: 2 * mebibyte,
    });
    return RecordNode.start({}, disk);
  }

  /**
   * Asks about the topic's partition, when the request before has proceeded, as a connection does.
   *
   * @returns The partition's part of the answer.
   */
  async ask(
    name: string,
    request: object,
    terms: RequestOptions = {},
  ): Promise<Record<string, unknown>> {
    const answer = await this.request(name, request, terms);
    const { topics } = answer as { topics: { partitions: Record<string, unknown>[] }[] };
    return topics[0]?.partitions[0] ?? {};
  }

  /** Like `ask`, but returns the whole answer. */
  async request(name: string, request: object, terms: RequestOptions = {}): Promise<unknown> {
    const api = present(
      this.#apis.find((one) => one.name === name),
      "the API is offered",
    );
    const { version = api.versions[1], signal = this.#signal } = terms;
    const before = this.#proceeded;
    let proceed = (): void => undefined;
    this.#proceeded = new Promise<void>((resolve) => (proceed = resolve));
    await before;
    const answer = await api.handle(request, { ...anyCall, version, signal, proceed });
    proceed();
    return answer;
  }

  /** Starts a Produce. A text has one record for each letter. @returns The offset, or the code. */
  async post(sequence: number, given: string | readonly KafkaRecord[], terms: RequestOptions = {}) {
    const { id = 7, epoch = 0, timeoutMs = 30_000 } = terms;
    const records =
      typeof given === "string" ? given.split("").map((one) => recordWith(one)) : given;
    const producer = { id: typeof id === "number" ? 2 ** 40 + id : id, epoch, sequence };
    const batch = batchOf(records, { producer });
    const topics = [{ name: "t", partitions: [{ index: 0, batch }] }];
    const request = { transactionalId: null, acks: -1, timeoutMs, topics };
    const { errorCode, offset } = await this.ask("Produce", request, terms);
    return errorCode === 0
      ? offset
      : Object.entries(codes).find(([, one]) => one === errorCode)?.[0];
  }

  async send(...batch: Parameters<RecordNode["post"]>): Promise<unknown> {
    return this.run(this.post(...batch));
  }

  /** The values of all records. */
  async text(): Promise<string> {
    const request = { from: { kind: "earliest" }, limit: 1000, bytesMax: 8 * mebibyte } as const;
    const { records } = await this.run(this.core.logs.records(this.log).list(request));
    return records.map(({ value }) => value.toString("latin1", 0, 1)).join("");
  }
}

export const anyCall: Omit<KafkaCall, "version" | "signal" | "proceed"> = {
  clientId: "c",
  clientHost: "",
  may: () => true,
  reserve: async () => undefined,
  shareBytes: () => Infinity,
  turn: () => undefined,
};
