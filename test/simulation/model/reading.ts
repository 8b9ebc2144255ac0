/**
 * Checks one consumer. It gets each wanted record once and in order, and never skips one silently,
 * unless it was removed. Without `follow`, it ends only after all records that were there when it
 * began.
 */
import type { ConsumedRecord } from "../../../src/client/grpc/record.ts";
import type { Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import type { Filter, TrueLog } from "./ledger.ts";
import { valueOf } from "./removal/names.ts";

/** Returns the offsets at which a loop may have started. The log began at `earliest`. */
export type Starts = (log: TrueLog, beganAt: number, earliest: number) => readonly number[];

export class Reading {
  readonly beganAt: number;
  readonly #scene: Scene;
  readonly #handle: Handle;
  readonly #filter: Filter;
  /** Undefined if the loop starts at the first record that is left. */
  readonly #starts: Starts | undefined;
  #next: number | undefined;

  constructor(scene: Scene, handle: Handle, filter: Filter, starts?: Starts) {
    this.beganAt = scene.ledger.now;
    this.#scene = scene;
    this.#handle = handle;
    this.#filter = filter;
    this.#starts = starts;
  }

  got(record: ConsumedRecord): void {
    const { offset, key } = record;
    const value = valueOf(record, record.text());
    const copies = this.#scene.ledger.byValue.get(value)?.filter((copy) => copy.offset === offset);
    // Schedules of two logs can append the same value.
    const held = copies?.findLast(({ log }) => this.#handle.mayUse(log)) ?? copies?.[0];
    if (held === undefined || held.key !== key) {
      this.#violate("wrong-read", `gets ${value} at ${offset}, which isn't there`);
    }
    if (copies?.some(({ timestampMs }) => timestampMs === record.timestampMs) !== true) {
      this.#violate("wrong-read", `gets ${value} at ${offset} with the time ${record.timestampMs}`);
    }
    const { log } = held;
    this.#handle.used(log, "a loop");
    const places = this.#places(log, Math.min(offset, log.startOffset));
    // A node that is behind may still have a removed record.
    const isWanted = log.next(this.#filter, offset, 0) === held;
    const isNext = (from: number): boolean =>
      from <= offset && (log.next(this.#filter, from)?.offset ?? Infinity) >= offset;
    if (!isWanted || !places.some(isNext)) {
      this.#violate("skipped", `goes from offset ${places.join(" or ")} to ${offset}`);
    }
    this.#next = offset + 1;
    this.#scene.tally.reads += 1;
  }

  /** Called if the loop has ended by itself, without an error. */
  reachedEnd(): void {
    const { log } = this.#handle;
    if (log === undefined) return;
    const places = this.#places(log, log.startOffset);
    const isAtEnd = (from: number): boolean =>
      (log.next(this.#filter, from)?.at ?? Infinity) >= this.beganAt;
    if (!places.some(isAtEnd)) this.#violate("skipped", `ends at offset ${places.join(" or ")}`);
  }

  /** Returns the offsets from which the loop may go on. */
  #places(log: TrueLog, earliest: number): readonly number[] {
    if (this.#next !== undefined) return [this.#next];
    return this.#starts?.(log, this.beganAt, earliest) ?? [earliest];
  }

  #violate(promise: string, what: string): never {
    const loop = `a loop with ${JSON.stringify(this.#filter)} through ${String(this.#handle)}`;
    return this.#scene.world.violate(promise, `${loop}, from step ${this.beganAt}, ${what}`);
  }
}
