/**
 * Lets a request that spans many logs wait on the leader, for new records or for append capacity.
 * No wait polls, and each ends when the node loses leadership.
 */
import type { Clock } from "../../common/clock.ts";
import type { Replica } from "../../replica/replica.ts";
import { waitForCall } from "../waiting.ts";
import type { WaitEnd, WaitLimits } from "../waiting.ts";

/** An upper bound on what an append adds to the pending bytes, apart from its records. */
const overheadBytes = 1024;

export class LogWaits {
  readonly #replica: Replica;
  readonly #clock: Clock;
  readonly #pendingBytesMax: number;

  constructor(replica: Replica, clock: Clock, options: { readonly pendingBytesMax: number }) {
    this.#replica = replica;
    this.#clock = clock;
    this.#pendingBytesMax = options.pendingBytesMax;
  }

  /** Waits until one of the logs has changed. */
  async forChange(logs: Iterable<number>, limits: WaitLimits): Promise<WaitEnd> {
    return this.#wait([...new Set(logs)], () => true, limits);
  }

  /** True unless an append of this size would be refused as `overloaded` now. */
  hasRoom(bytes: number): boolean {
    const { pendingAppendBytes: pending, isLeader } = this.#replica;
    return pending === 0 || !isLeader || pending + bytes + overheadBytes <= this.#pendingBytesMax;
  }

  /** Waits until `hasRoom` is true. Another caller may use up the capacity first. */
  async forRoom(bytes: number, limits: WaitLimits): Promise<WaitEnd> {
    return this.#wait([undefined], () => this.hasRoom(bytes), limits);
  }

  /** @param logs The logs to watch. An undefined item watches every applied entry. */
  async #wait(
    logs: readonly (number | undefined)[],
    isOver: () => boolean,
    limits: WaitLimits,
  ): Promise<WaitEnd> {
    const replica = this.#replica;
    if (!replica.isLeader) return "done";
    const subscribe = (listener: () => void): (() => void) => {
      const onApplied = (): void => {
        if (isOver()) listener();
      };
      const ends = logs.map((log) => replica.onApplied(onApplied, log));
      ends.push(replica.onChange(listener));
      return () => {
        for (const end of ends) end();
      };
    };
    return waitForCall(this.#clock, subscribe, limits);
  }
}
