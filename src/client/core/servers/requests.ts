/**
 * Admits and times the requests of a client whose connections have no pings. Each needs a
 * connection of its own, and only a missing answer shows that its server has frozen.
 *
 * Invariant: a request's timers start after its wait for a place, or the server would be blamed.
 */
import { forwardAbort } from "../../../common/abort.ts";
import { ProglogError } from "../../../common/errors.ts";
import { setIdleTimer } from "../../../common/idle-timeout.ts";
import { silent } from "../support/errors.ts";
import { lateToken } from "./token.ts";
import type { TokenSource } from "./token.ts";
import { RequestLimit } from "./request-limit.ts";
import type { Servers } from "./servers.ts";

/** The limits of one request. */
export interface RequestLimits {
  readonly timeoutMs: number;
  /** Only for a request that is safe to repeat: when it's overdue (liveness-probe.ts). */
  readonly patienceMs?: number | undefined;
  /** How long the server may hold the request on purpose. */
  readonly heldMs?: number | undefined;
  /** When the whole call ends. The request ends then too, even before `timeoutMs`. */
  readonly deadlineMs?: number;
  readonly signal: AbortSignal;
  /** True if the answer goes on until `signal` aborts. Its caller has already taken a place. */
  readonly isStream?: true;
}

/** What a transport gets for one request. */
export interface Exchange {
  readonly signal: AbortSignal;
  /** Call this when the answer begins. */
  readonly onAnswer: () => void;
  /** While bytes arrive, only the deadline ends the request. */
  readonly onBytes: (count: number) => void;
}

export class Requests {
  readonly limit: RequestLimit;
  readonly #servers: Servers;
  readonly #tokens: Pick<TokenSource, "isAwaited"> | undefined;
  /**
   * A server writes an answer in one go, so a timeout in the middle of one shows an outage or a
   * full link. If that also happens to an answer that begins afterwards, the link is full. That
   * explains all timeouts until an answer arrives whole.
   */
  #link: "clear" | "doubtful" | "full" = "clear";

  constructor(servers: Servers, tokens: Pick<TokenSource, "isAwaited"> | undefined) {
    this.#servers = servers;
    this.#tokens = tokens;
    this.limit = new RequestLimit(servers.clock, servers.health);
  }

  /** @throws ProglogError `unavailable` if there is no answer in time; what `send` throws. */
  async run<T>(
    { server, kind, isRead }: { server: string; kind: string; isRead: boolean },
    limits: RequestLimits,
    send: (exchange: Exchange) => Promise<T>,
  ): Promise<T> {
    const { choice, health, liveness, clock } = this.#servers;
    const { signal, deadlineMs = Infinity, timeoutMs, patienceMs, heldMs = 0, isStream } = limits;
    // A read doesn't name its cluster, so the server must have voted.
    if (!choice.mayCall() || choice.lateAnswerOf(server) !== undefined)
      await choice.confirm({ signal, deadlineMs }, server);
    const isCounted = heldMs === 0 && isStream !== true;
    if (isCounted && !this.limit.tryTake(kind)) {
      const outcome = isRead ? null : "not_applied";
      const { silentUntilMs } = health.of(server);
      await this.limit.take(kind, { signal, deadlineMs, outcome });
      // The server has fallen silent during the wait, so the caller must choose again.
      if (health.of(server).silentUntilMs !== silentUntilMs) {
        this.limit.give(kind);
        throw new ProglogError("unavailable", silent(server).message, { outcome });
      }
    }
    const release = isCounted ? this.limit.hold(kind) : undefined;
    let bytes = 0;
    /** The state of the link if this request times out; undefined until its answer begins. */
    let linkIfLate: "doubtful" | "full" | undefined;
    const request = new AbortController();
    const forget = forwardAbort([signal], request);
    const giveUp = (): void => {
      if (this.#tokens?.isAwaited === true) request.abort(lateToken({ outcome: null }));
      if (request.signal.aborted) return;
      if (this.#link !== "full") this.#link = linkIfLate ?? this.#link;
      if (this.#link === "full") health.noteBusy(server);
      request.abort(silent(server));
    };
    const timer = setIdleTimer(
      clock,
      { timeoutMs, deadlineMs, receivedBytes: () => bytes },
      giveUp,
    );
    const watch = liveness.watch({ server, kind, patienceMs: patienceMs ?? 0, heldMs }, giveUp);
    if (patienceMs !== undefined) watch.begin();
    const onAnswer = (): void => {
      watch.close();
      liveness.forget(server);
      linkIfLate = this.#link === "clear" ? "doubtful" : "full";
    };
    try {
      const onBytes = (count: number): void => void (bytes += count);
      const answer = await send({ signal: request.signal, onAnswer, onBytes });
      if (isStream !== true) this.#link = "clear";
      return answer;
    } finally {
      watch.close();
      timer.cancel();
      release?.(request.signal.aborted);
      if (isStream !== true) {
        forget();
        request.abort(requestEnded);
      }
    }
  }
}

/** The reason for ending a request. A new error would cost more than the request. */
export const requestEnded = new ProglogError("unavailable", "The request has ended.", {
  outcome: null,
});
