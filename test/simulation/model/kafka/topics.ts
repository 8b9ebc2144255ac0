/** Creating, growing and deleting topics. A topic's partitions come and go together. */
import { partitionName, topicOf } from "../../../../src/common/api/log-description.ts";
import { mayActAt } from "../call.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Ledger, TrueLog } from "../ledger.ts";
import type { Program } from "../program.ts";
import { Connection } from "./connection.ts";
import type { KafkaPlan } from "./plan.ts";

/** The logs that a topic has now. */
export function partitionsOf(ledger: Ledger, topic: string): TrueLog[] {
  return ledger.liveLogs().filter(({ name }) => topicOf(name) === topic);
}

export class TopicKeeper {
  readonly #scene: Scene;
  readonly #plan: KafkaPlan;
  readonly #asked: { readonly topic: string; readonly count: number; readonly call: Call }[] = [];

  constructor(scene: Scene, plan: KafkaPlan) {
    this.#scene = scene;
    this.#plan = plan;
  }

  /** Without a topic, producers and groups have nothing to work with. */
  async keepOne(program: Program): Promise<void> {
    const [topic] = this.#plan.topics;
    while (!program.isStopped && this.#scene.ledger.liveLog(topic) === undefined) {
      await this.change(program, topic);
      await program.pause(50);
    }
  }

  /** Creates a topic, or gives it more partitions. */
  async change(program: Program, topic = program.random.pick(this.#plan.topics)): Promise<void> {
    const { ledger, world } = this.#scene;
    const isNew = ledger.liveLog(topic) === undefined || program.random.chance(0.3);
    const count = program.random.integer(2, isNew ? 3 : 4);
    const what = `${isNew ? "creation" : "growth"} of ${topic} with ${count} partitions`;
    const config = world.plan.bucket ? { "local.retention.bytes": "1" } : {};
    const changing = new Connection(world, program).run(async ({ topics }) =>
      isNew ? topics.create(topic, count, { config }) : topics.grow(topic, count).then(() => true),
    );
    const call = program.begin(what, changing);
    this.#asked.push({ topic, count, call });
    await call.ended;
    if (call.answer === undefined) return;
    const name = call.answer.value ? partitionName(topic, count - 1) : topic;
    const logs = [...ledger.logs.values()];
    if (logs.some((log) => log.name === name && log.deletedAt >= call.beganAt)) return;
    // It may have grown just before a deletion that was under way.
    if (logs.some((log) => log.name === topic && mayActAt(call, log.deletedAt))) return;
    world.violate("lost", `the ${what} was answered, but there was no log ${name}`);
  }

  async replace(program: Program): Promise<void> {
    const name = program.random.pick(this.#plan.topics);
    const call = program.begin(`deletion of ${name}`, program.client.deleteLog(name));
    this.#scene.deletions.push({ name, call });
    await call.ended;
    await this.keepOne(program);
  }

  judge(): void {
    const { ledger, world, creations } = this.#scene;
    const plain = creations.map(({ name, call }) => ({ topic: name, count: 1, call }));
    const asked = [...this.#asked, ...plain];
    for (const topic of this.#plan.topics) {
      const lives: TrueLog[][] = [];
      for (const log of ledger.logs.values()) {
        if (log.name === topic) lives.push([]);
        if (topicOf(log.name) === topic) (lives.at(-1) ?? []).push(log);
      }
      for (const logs of lives) {
        for (const [nth, log] of logs.entries()) {
          const isLast = logs[nth + 1]?.createdAt !== log.createdAt;
          const isAsked = asked.some(
            (one) =>
              one.topic === topic && one.count === nth + 1 && mayActAt(one.call, log.createdAt),
          );
          const isInPlace = log.name === partitionName(topic, nth) && (isAsked || !isLast);
          if (isInPlace && log.deletedAt === logs[0]?.deletedAt) continue;
          world.violate("torn-topic", `${String(log)} didn't come and go with its topic`);
        }
      }
    }
  }
}
