/**
 * Limits the open streams of a server, and tells the operator when it refuses some.
 *
 * Each kind has a limit of its own. So long-lived followers can't crowd out the short reads of
 * `update()`, and followers of keys can't crowd out followers of whole logs.
 */
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Logger } from "../../observability/logger.ts";

export type StreamKind = "reads" | "followers" | "filtered followers" | "appends" | "relays";

/** How long a refusal counts as recent, and the least time between two log events of one kind. */
const recentMs = 60_000;

/** @param filter Undefined if the reader wants all records. */
export function kindOfRead(follow: boolean, filter: unknown): StreamKind {
  if (!follow) return "reads";
  return filter === undefined ? "followers" : "filtered followers";
}

/** The streams that the servers of a process have refused. */
export class StreamRefusals {
  readonly #clock: Pick<Clock, "now">;
  readonly #logger: Pick<Logger, "warn">;
  readonly #last = new Map<StreamKind, Readonly<Record<"refusedMs" | "loggedMs", number>>>();

  constructor(clock: Pick<Clock, "now">, logger: Pick<Logger, "warn">) {
    this.#clock = clock;
    this.#logger = logger;
  }

  note(kind: StreamKind, open: number): void {
    const refusedMs = this.#clock.now();
    const { loggedMs = -Infinity } = this.#last.get(kind) ?? {};
    const isDue = refusedMs - loggedMs >= recentMs;
    if (isDue) this.#logger.warn({ kind, open }, "streams-refused");
    this.#last.set(kind, { refusedMs, loggedMs: isDue ? refusedMs : loggedMs });
  }

  /** The kinds that were refused in the last minute. */
  recent(): StreamKind[] {
    const sinceMs = this.#clock.now() - recentMs;
    return [...this.#last].flatMap(([kind, { refusedMs }]) => (refusedMs > sinceMs ? kind : []));
  }
}

/** Counts the open streams of one server. */
export class StreamPermits {
  readonly #refusals: StreamRefusals | undefined;
  readonly #followersMax: number;
  readonly #open = { reads: 0, followers: 0, "filtered followers": 0, appends: 0, relays: 0 };

  /** @param followersMax Limits both kinds of followers together. */
  constructor(refusals: StreamRefusals | undefined, followersMax = Infinity) {
    this.#refusals = refusals;
    this.#followersMax = followersMax;
  }

  /** Counts a stream as open until `free` is called. @returns An error if a limit is reached. */
  take(kind: StreamKind, max: number): ProglogError | undefined {
    const open = this.#open;
    const followers = kind.endsWith("followers") ? open.followers + open["filtered followers"] : 0;
    if (open[kind] < max && followers < this.#followersMax) {
      open[kind] += 1;
      return undefined;
    }
    this.#refusals?.note(kind, open[kind]);
    const option = open[kind] < max ? "--http-connections-max" : "--streams-max";
    const advice = kind === "relays" ? "" : ` See its option ${option}.`;
    const detail = `The server has too many open streams for ${kind}.${advice}`;
    return new ProglogError("overloaded", detail);
  }

  free(kind: StreamKind): void {
    this.#open[kind] -= 1;
  }
}
