/**
 * Tracks the highest record position that a client has seen. The position is the number of records
 * in all logs of the cluster, and serves as a logical clock for deduplication.
 *
 * Each append carries the position as `since`. The cluster remembers only a limited number of
 * appends. If it has forgotten an append at or after `since`, it can't tell whether an unrecognized
 * append is new or a duplicate, and refuses it. So the newer the position, the longer an unanswered
 * append can be retried.
 *
 * Invariant: the position of one cluster is never used for another.
 */
import type { Clock } from "../../../common/clock.ts";
import type { ProglogError } from "../../../common/errors.ts";

/**
 * How long a reported position counts as fresh (see `isStale`). The time is short, because a busy
 * cluster forgets an idempotency key within seconds.
 */
const freshMs = 2000;
/** The timeout for asking one server for its position. */
const askMs = 500;

export interface KnownPositionParts {
  readonly clock: Pick<Clock, "now">;
  readonly clusterId: () => string | null;
  /** The servers to ask, one after the other. */
  readonly servers: () => readonly string[];
  /** Requests a server's position. The transport passes the answer to `hear`. */
  readonly ask: (server: string, timeoutMs: number) => Promise<unknown>;
}

export class KnownPosition {
  readonly #parts: KnownPositionParts;
  #clusterId: string | null = null;
  #position = 0;
  /** Undefined until a server reports a position. */
  #freshUntilMs: number | undefined;
  #renewal: Promise<void> | undefined;

  constructor(parts: KnownPositionParts) {
    this.#parts = parts;
  }

  get clusterId(): string | null {
    return this.#parts.clusterId();
  }

  get value(): number {
    return this.#clusterId === this.clusterId ? this.#position : 0;
  }

  /** Records the position that a server has reported in any answer. */
  hear(clusterId: string | null, position: number | undefined): void {
    if (clusterId === null || !this.#raise(clusterId, position)) return;
    this.#freshUntilMs = this.#parts.clock.now() + freshMs;
  }

  /**
   * Records the position in an append's error, if it has one.
   *
   * @param clusterId The cluster that the append was sent to.
   */
  hearRefusal(clusterId: string | null, error: ProglogError): void {
    this.#raise(clusterId, positionIn(error));
  }

  #raise(clusterId: string | null, position = NaN): boolean {
    const isOwn = (this.clusterId ?? clusterId) === clusterId;
    if (!isOwn || !Number.isSafeInteger(position)) return false;
    this.#position = Math.max(position, this.#clusterId === clusterId ? this.#position : 0);
    this.#clusterId = clusterId;
    return true;
  }

  /** True if an append with an idempotency key should wait for `renew` before its first try. */
  get isStale(): boolean {
    return this.#parts.clock.now() > (this.#freshUntilMs ?? Infinity);
  }

  /** Fetches a fresh position. Concurrent callers share one request. Never rejects. */
  async renew(): Promise<void> {
    this.#renewal ??= this.#ask().finally(() => (this.#renewal = undefined));
    return this.#renewal;
  }

  async #ask(): Promise<void> {
    const { clock, servers, ask } = this.#parts;
    for (const server of servers()) {
      // A failure is harmless, because a stale position is still safe to use.
      await ask(server, askMs).catch(() => undefined);
      if (!this.isStale) return;
    }
    this.#freshUntilMs = clock.now() + freshMs;
  }
}

/**
 * Returns the record position in a `sequence-too-old` error, or undefined. The error has a position
 * only if the cluster may have forgotten the producer.
 */
export function positionIn({ code, fields: { position } }: ProglogError): number | undefined {
  return code === "sequence-too-old" && typeof position === "number" ? position : undefined;
}
