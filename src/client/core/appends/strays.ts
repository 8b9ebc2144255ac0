/**
 * The appends of one producer whose calls have ended, but which may still arrive. A later append
 * with the same id shuts such a stray out. Before one with another id, as in a series, the stray's
 * sequence is used up. Otherwise, its records could come after those of later calls.
 */
import { ProglogError } from "../../../common/errors.js";
import type { LogLookup } from "../log-lookup.js";
import type { AppendName, Delivery } from "./delivery.js";
import { outcomeOf } from "./rule-out.js";

/** If the cluster can't be asked for this long, later calls go on. */
const patienceMs = 60_000;

export class Strays {
  readonly #log: LogLookup;
  /** The highest sequence of each id. A producer has a limited number of ids. */
  readonly #sequences = new Map<string, number>();
  #untilMs: number | undefined;

  constructor(log: LogLookup) {
    this.#log = log;
  }

  get isEmpty(): boolean {
    return this.#sequences.size === 0;
  }

  add({ id, sequence }: AppendName): void {
    this.#sequences.set(id, Math.max(sequence, this.#sequences.get(id) ?? 0));
  }

  /** Notes that a call has failed, which may be part of a shared append. */
  addShared(shared: Delivery | undefined): void {
    if (shared?.name !== undefined && shared.mayBeApplied) this.add(shared.name);
  }

  /** Notes that the log has an append, which shuts out lower sequences. */
  passed({ id, sequence }: AppendName): void {
    if (sequence >= (this.#sequences.get(id) ?? Infinity)) this.#sequences.delete(id);
    if (this.isEmpty) this.#untilMs = undefined;
  }

  /** True if an append with this id must wait for `shutOut`. */
  blocks(id: string): boolean {
    return this.#sequences.size > (this.#sequences.has(id) ? 1 : 0);
  }

  /** Never rejects. @returns The error, if it's worth another try. */
  async shutOut(): Promise<ProglogError | undefined> {
    const { clock } = this.#log.calls.parts;
    const untilMs = (this.#untilMs ??= clock.now() + patienceMs);
    const names = [...this.#sequences].map(([id, sequence]) => ({ id, sequence }));
    try {
      // During an outage, only one question waits.
      for (const some of [names.slice(0, 1), names.slice(1)])
        await Promise.all(some.map(async (name) => outcomeOf(this.#log, name)));
    } catch (thrown) {
      const error = ProglogError.from(thrown);
      if ((error.retryable || error.outcome === "unknown") && clock.now() < untilMs) return error;
    }
    for (const name of names) this.passed(name);
    return undefined;
  }
}
