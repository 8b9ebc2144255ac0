/**
 * Writes records that stand for personal data. Each key is used for a while, in only one log. So
 * after its erasure, or after its tombstone has expired, nothing of it may be left.
 */
import { json } from "../../../../src/client/grpc/record.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import { anyKeys } from "../keys.ts";
import type { Program } from "../program.ts";
import { nameHeader, personKey } from "./names.ts";
import type { RemovalPlan } from "./plan.ts";

const keysAtATime = 4;

export class People {
  readonly #scene: Scene;
  readonly #plan: RemovalPlan;
  /** By the name of the log, oldest first. */
  readonly #keys = new Map<string, readonly string[]>();
  #count = 0;

  constructor(scene: Scene, plan: RemovalPlan) {
    this.#scene = scene;
    this.#plan = plan;
  }

  #keysOf({ name }: Handle): readonly string[] {
    const keys = [...(this.#keys.get(name) ?? [])];
    while (keys.length < keysAtATime) keys.push(personKey((this.#count += 1)));
    this.#keys.set(name, keys);
    return keys;
  }

  /** The key gets no more records. */
  retire(handle: Handle, key: string): void {
    const others = this.#keysOf(handle).filter((other) => other !== key);
    this.#keys.set(handle.name, others);
  }

  /** Picks a key to delete or to erase. Some go on getting records. */
  toRemove(program: Program, handle: Handle): string {
    const { random } = program;
    const keys = this.#keysOf(handle);
    const [oldest = ""] = keys;
    if (random.chance(0.4)) return anyKeys(program)[0] ?? random.pick(keys);
    this.retire(handle, oldest);
    return oldest;
  }

  async put(program: Program): Promise<void> {
    const { writes } = this.#scene;
    const { random } = program;
    const handle = program.anyHandle();
    if (random.chance(this.#plan.tombstoneRate)) {
      await this.delete(program, handle, this.toRemove(program, handle));
      return;
    }
    const keys = this.#keysOf(handle);
    const some = Array.from({ length: random.pick([1, 1, 2, 6]) }, () => random.pick(keys));
    await writes.send(program, writes.make(handle, some));
  }

  /** Appends a tombstone. */
  async delete(program: Program, handle: Handle, key: string): Promise<void> {
    const { writes } = this.#scene;
    const write = writes.make(handle, [key]);
    const value = program.random.pick(["", json(null)]);
    const records = write.records.map((each) => {
      return { key, value, headers: { [nameHeader]: each.value } };
    });
    await writes.follow(program, write, handle.api.produceBatch(records));
  }
}
