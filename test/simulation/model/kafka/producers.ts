/**
 * Idempotent producers with up to five requests in flight. Each leaves its records once, in order
 * and without gaps, unless the cluster has too many producers to remember them.
 *
 * Every third producer is like kafkajs: it gives the sequence of a failed batch to other records.
 * Its acknowledged records must be in the log too.
 */
import { encodeRecords } from "../../../../src/common/record.ts";
import { gaplessProducer } from "../../../../src/service/records/producer.ts";
import type { Scene } from "../feature.ts";
import type { TrueLog } from "../ledger.ts";
import type { Program } from "../program.ts";
import { Connection } from "./connection.ts";

interface Batch {
  readonly epoch: number;
  readonly sequence: number;
  readonly values: readonly string[];
  isAcknowledged?: true;
}

interface Producer {
  readonly id: number;
  readonly reuses: boolean;
  readonly log: TrueLog;
  /** All that it has made, in order. */
  readonly values: string[];
  /** From the oldest batch that isn't acknowledged. */
  readonly open: Batch[];
  epoch: number;
  sequence: number;
}

const underWayMax = 5;
const timeoutMs = 3000;

export class Producers {
  readonly #scene: Scene;
  readonly #all: Producer[] = [];
  /** The most rows that the cluster can have for these producers. */
  #rowCount = 0;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** True if the cluster may have forgotten producers. It then promises nothing, as Kafka does. */
  get #isExcused(): boolean {
    return this.#rowCount >= (this.#scene.world.plan.limits.producers?.clients ?? Infinity);
  }

  async run(program: Program, log: TrueLog): Promise<void> {
    const { random } = program;
    const id = this.#all.length + 1;
    const producer: Producer = {
      id,
      reuses: id % 3 === 0,
      log,
      values: [],
      open: [],
      epoch: 0,
      sequence: 0,
    };
    this.#all.push(producer);
    this.#rowCount += producer.reuses ? 2 : 1;
    const connection = new Connection(this.#scene.world, program);
    if (producer.reuses) return this.#runReusing(program, connection, producer);
    for (let left = random.integer(2, 8); left > 0 || this.#isWaiting(producer); left -= 1) {
      if (program.isStopped) return;
      if (producer.open.length === 0 && random.chance(0.15)) {
        producer.epoch += 1;
        producer.sequence = 0;
      }
      const wanted = left > 0 ? random.integer(1, underWayMax) : 0;
      while (producer.open.length < wanted) this.#add(producer, random.integer(1, 2));
      const [oldest] = producer.open;
      await this.#send(program, connection, producer);
      await program.pause(producer.open[0] === oldest ? 400 : random.pick([20, 150]));
    }
  }

  async #runReusing(program: Program, connection: Connection, producer: Producer): Promise<void> {
    const { random } = program;
    for (let left = random.integer(4, 16); left > 0 && !program.isStopped; left -= 1) {
      this.#add(producer, random.integer(1, 3));
      await this.#send(program, connection, producer);
      const failed = producer.open.pop();
      producer.sequence = failed?.sequence ?? producer.sequence;
      // Each record of a failed batch may lead to an append under a producer of its own.
      this.#rowCount += 2 * (failed?.values.length ?? 0);
      await program.pause(random.pick([20, 150]));
    }
  }

  #isWaiting({ open, log }: Producer): boolean {
    return open.length > 0 && log.deletedAt === Infinity && !this.#isExcused;
  }

  #add(producer: Producer, count: number): void {
    const { id, epoch, sequence, values: all } = producer;
    const values = Array.from({ length: count }, (_, nth) => `k${id}-${all.length + nth}`);
    all.push(...values);
    this.#scene.writes.expect(values);
    producer.open.push({ epoch, sequence, values });
    producer.sequence += count;
  }

  /** Sends all open batches at once. The network doesn't keep their order. */
  async #send(program: Program, connection: Connection, producer: Producer): Promise<void> {
    const { id, log, open } = producer;
    const sending = open.map(async (batch, place) => {
      const { epoch, sequence, values } = batch;
      const records = encodeRecords(values.map((value) => ({ value: Buffer.from(value) })));
      const named = gaplessProducer(id, epoch, sequence);
      const request = { log: log.id, records, count: values.length, producer: named, timeoutMs };
      const what = `append of ${values.join(" ")} as ${epoch}/${sequence} to ${log.name}`;
      const producing = connection.run(async ({ gapless, replica }) => {
        // A producer's first batch in a new cluster may skip sequences. Only the order of a real
        // connection keeps it from overtaking, and this network has no such order.
        const mayOvertake = place > 0 && replica.state.standingOf(named, log.id).mayBeLost;
        if (!replica.isLeader || mayOvertake) return undefined;
        return gapless.append(await gapless.compare(request));
      });
      const { answer } = await program.call(what, producing);
      const offset = answer?.value?.offset;
      if (answer !== undefined && offset === undefined) connection.close();
      if (offset === undefined) return;
      batch.isAcknowledged = true;
      const isHeld = (value: string, nth: number): boolean =>
        offset < 0
          ? log.records.some((record) => record.value === value)
          : log.records[offset + nth]?.value === value;
      if (values.every(isHeld)) return;
      this.#scene.world.violate("lost", `the ${what} isn't at offset ${offset}`);
    });
    await Promise.all(sending);
    while (open[0]?.isAcknowledged === true) open.shift();
  }

  /** Every batch that a producer has made must get in. */
  async probe(program: Program): Promise<boolean> {
    this.judge();
    const connection = new Connection(this.#scene.world, program);
    const waiting = (): Producer[] => this.#all.filter((one) => this.#isWaiting(one));
    await Promise.all(waiting().map(async (one) => this.#send(program, connection, one)));
    return waiting().length === 0;
  }

  judge(): void {
    if (this.#isExcused) return;
    for (const { id, log, values } of this.#all.filter(({ reuses }) => !reuses)) {
      const held = log.records.flatMap(({ value }) => (value.startsWith(`k${id}-`) ? value : []));
      if (held.every((value, nth) => value === values[nth])) continue;
      this.#scene.world.violate("order", `${String(log)} holds ${held.join(" ")}`);
    }
  }
}
