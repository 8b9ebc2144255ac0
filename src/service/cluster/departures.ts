/**
 * On the leader, keeps track of the members that are stopping permanently. Before the leader
 * removes such a member, it waits a little, to learn which others are stopping too.
 *
 * A cluster that is stopped as a whole must not remove its members one by one. Otherwise the last
 * member would hold the only vote. So a member leaves only if another member is in contact and
 * stays.
 */
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";

export interface DepartureOptions {
  /** How long other members that are stopping may take to say so, in milliseconds. */
  readonly settleMs: number;
  /** A member that said it was stopping counts as staying again after this many milliseconds. */
  readonly forgetMs: number;
}

const departureDefaults: DepartureOptions = Object.freeze({
  settleMs: 1000,
  forgetMs: 30_000,
});

/** Both fields are times as given by `Clock.now()`. */
interface Departure {
  /** The end of the wait for other members to say that they are stopping too. */
  readonly settledMs: number;
  /** When the announcement expires. */
  readonly untilMs: number;
}

interface RemainingMember {
  readonly id: string;
  readonly alive: boolean;
}

export class Departures {
  readonly #clock: Clock;
  readonly #options: DepartureOptions;
  /**
   * Members that have announced that they are stopping. Old announcements are deleted, so the map
   * is no larger than the number of recent members.
   */
  readonly #leaving = new Map<string, Departure>();
  /** Requests to leave that haven't been answered yet. */
  readonly #asked = new Set<Promise<void>>();

  constructor(clock: Clock, options = departureDefaults) {
    this.#clock = clock;
    this.#options = options;
  }

  /** A member says that it is stopping. Resolves when the others have had time to say so too. */
  async announce(id: string): Promise<void> {
    const now = this.#clock.now();
    for (const [other, { untilMs }] of this.#leaving) {
      if (untilMs <= now) this.#leaving.delete(other);
    }
    const settledMs = this.#leaving.get(id)?.settledMs ?? now + this.#options.settleMs;
    this.#leaving.set(id, { settledMs, untilMs: now + this.#options.forgetMs });
    if (settledMs > now) await sleep(this.#clock, settledMs - now);
  }

  /** Keeps track of a request until it's answered, for `othersAnswered`. */
  async answer(asked: Promise<void>): Promise<void> {
    this.#asked.add(asked);
    try {
      await asked;
    } finally {
      this.#asked.delete(asked);
    }
  }

  /**
   * Resolves when all earlier requests to leave have been answered, or after a time limit. A leader
   * that is stopping must leave last. Otherwise its successor, which doesn't know who is stopping,
   * would count members that have just stopped as staying.
   */
  async othersAnswered(): Promise<void> {
    const answered = new AbortController();
    const late = sleep(this.#clock, 2 * this.#options.settleMs, answered.signal);
    const isLate = late.catch(() => undefined);
    await Promise.race([Promise.allSettled(this.#asked), isLate]);
    answered.abort();
  }

  /**
   * Forgets that a member was stopping, because it has started again and asks to join. Otherwise it
   * would be removed while it's running.
   */
  cancel(id: string): void {
    this.#leaving.delete(id);
  }

  isLeaving(id: string): boolean {
    return (this.#leaving.get(id)?.untilMs ?? -Infinity) > this.#clock.now();
  }

  /**
   * Returns those of `members` that are in contact and haven't said that they are stopping.
   *
   * @throws ProglogError unsafe-change if there are none.
   */
  stayers<M extends RemainingMember>(members: readonly M[]): readonly M[] {
    const staying = members.filter(({ id, alive }) => alive && !this.isLeaving(id));
    if (staying.length > 0) return staying;
    const detail = "All members that can be reached are stopping, so all of them stay members.";
    throw new ProglogError("unsafe-change", detail, { retryable: false });
  }
}
