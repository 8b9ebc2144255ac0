/**
 * Tries a call at one server after another, until one answers or refuses permanently. Every unary
 * call of both clients goes through this loop. A `Route` chooses the servers and the pauses.
 *
 * Invariants: a change is sent again only if it certainly wasn't made, or if making it twice does
 * no harm. If any try may have made it, the error has the outcome `unknown`.
 */
import type { Limits, Operation } from "../../../common/api/operations.ts";
import { sleep } from "../../../common/clock.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { closedError, isClosing, withOutcome } from "../support/errors.ts";
import type { Health, ServerHealth } from "./health.ts";

/** How long a call may take, including all its tries. */
export interface Deadline {
  readonly signal: AbortSignal;
  /** The deadline, on the monotonic clock. */
  readonly deadlineMs: number;
  /** The trace that the calls belong to, if it isn't that of the calling code. */
  readonly traceparent?: string | undefined;
  /** Reports why the call is still in flight, to a caller that may give up before the deadline. */
  readonly onFailure?: (error: ProglogError) => void;
}

/** The limits of one try. */
export interface Try extends Deadline, Omit<Limits, "signal"> {
  /** True if the call is sent again after a try without an answer. */
  readonly isRepeatable?: boolean;
  /** True if the client can do without the call. If a proxy blocks it, it throws `not-found`. */
  readonly isOptional?: boolean;
}

/** Chooses the servers for the tries of one call (servers/route.ts). */
export interface Route {
  /** With this, a busy server gets longer tries, and isn't blamed for a late answer. */
  readonly health?: Health | undefined;
  /** Returns the server for the next try. @throws ProglogError if there is none. */
  next(limits: Deadline): string | Promise<string>;
  /** Records the result of a try. `error` is undefined after a success. */
  note(server: string, error: ProglogError | undefined, waitedMs?: number): void;
  /** How long to pause after a failed try: 0 for no pause, and Infinity to give up. */
  pauseMs(attempt: number): number;
  /** Says whether the call should fail, or returns undefined for the usual rule. */
  isHopeless?(error: ProglogError): boolean | undefined;
  /** True: a change is sent again after every retryable refusal, not only after the usual ones. */
  readonly isPatient?: boolean;
}

export interface RetryParts {
  readonly clock: Clock;
  readonly route: Route;
  readonly rules: Rules;
  /** Replaces the usual rule for errors: throws the error, unless a later try may succeed. */
  readonly check?: (error: ProglogError, limits: Deadline) => Promise<void>;
}

/** What the table of operations says about a call. */
export interface Rules extends Pick<Operation, "kind" | "repeat"> {
  readonly isSlow?: true | undefined;
  /** How long the server may hold the call on purpose. */
  readonly waitMs?: number;
  /** Limits the try of a call that is never repeated. By default, it may take all the time. */
  readonly tryMsMax?: number | undefined;
}

export const readRules: Rules = { kind: "read", repeat: "safe" };

/** How long a try may take. The first is short, in case the server hangs. Each next one doubles. */
const tryMs = { baseMs: 1000, slowMs: 4000, maxMs: 8000 };

/** Refusals of a change that may go away soon, or at another server. */
const transientCodes: ReadonlySet<string> = new Set([
  ...["not-leader", "no-leader", "no-quorum", "cannot-confirm", "unavailable", "overloaded"],
]);

/** @param ask Makes one try. @throws ProglogError; the signal's reason. */
export async function withRetries<T>(
  { clock, route, rules, check }: RetryParts,
  limits: Deadline,
  ask: (server: string, limits: Try) => Promise<T>,
): Promise<T> {
  const { signal, deadlineMs, traceparent } = limits;
  const isWrite = rules.kind === "write";
  let last: ProglogError | undefined;
  /** The error of a try that may have made the change. Later refusals don't undo the change. */
  let unsure: ProglogError | undefined;
  let server: string | undefined;
  try {
    for (let attempt = 0; ; attempt += 1) {
      let isOverloaded: boolean;
      let sentMs = 0;
      let record: ServerHealth | undefined;
      try {
        const next = route.next(limits);
        const chosen = typeof next === "string" ? next : await next;
        signal.throwIfAborted();
        server = chosen;
        record = route.health?.of(server);
        sentMs = clock.now();
        const leftMs = Math.max(1, deadlineMs - sentMs);
        // Half of the time stays for another server, in case this one hangs now.
        const busyMs = Math.min(leftMs / 2, record?.patienceMs(sentMs) ?? 0);
        const timeoutMs = Math.min(leftMs, Math.max(busyMs, tryMsOf(rules, attempt)));
        const isRepeatable = rules.repeat === "safe";
        let answer: T;
        if (record !== undefined) record.openCount += 1;
        try {
          answer = await ask(server, { timeoutMs, signal, deadlineMs, traceparent, isRepeatable });
        } finally {
          if (record !== undefined) record.openCount -= 1;
        }
        const nowMs = clock.now();
        if (isQuick(rules)) record?.noteAnswer(nowMs - sentMs, nowMs);
        route.note(server, undefined, nowMs - sentMs);
        return answer;
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof ProglogError)) throw error;
        const nowMs = clock.now();
        // A timer may fire a millisecond early.
        const isExcused =
          nowMs >= deadlineMs - 1 && (record?.patienceMs(nowMs) ?? 0) > nowMs - sentMs;
        if (server !== undefined && !isExcused) route.note(server, error, nowMs - sentMs);
        server = undefined;
        if (isWrite && error.outcome === "unknown") unsure = error;
        if (check !== undefined) await check(error, limits);
        else if (route.isHopeless?.(error) ?? !isTransient(error, rules, route))
          throw unsure ? withOutcome(error, "unknown") : error;
        // Keep the more useful error: a node's answer, or that of a try that wasn't cut short.
        const isKept = last?.code !== "unavailable" || clock.now() >= deadlineMs;
        last = isKept && error.code === "unavailable" ? (last ?? error) : error;
        limits.onFailure?.(last);
        isOverloaded = error.code === "overloaded";
      }
      let pauseMs = route.pauseMs(attempt);
      if (pauseMs > 0 && isOverloaded) pauseMs = Math.max(pauseMs, overloadPauseMs(attempt));
      if (pauseMs === 0 && clock.now() < deadlineMs) continue;
      const shouldRetry = pauseMs < Infinity && (await backOffBeforeRetry(clock, pauseMs, limits));
      if (!shouldRetry) throw unsure ?? last;
    }
  } catch (error) {
    if (!isWrite || !isClosing(error)) throw error;
    throw closedError(server === undefined && unsure === undefined ? "not_applied" : "unknown");
  }
}

/**
 * Waits between two tries, but never beyond the deadline.
 *
 * @returns False if the pause has reached the deadline. The caller must not try again then: a try
 *   without time can only fail, and would leave the outcome of a write unknown.
 * @throws The signal's reason.
 */
export async function backOffBeforeRetry(
  clock: Clock,
  pauseMs: number,
  { deadlineMs, signal }: Deadline,
): Promise<boolean> {
  const leftMs = deadlineMs - clock.now();
  if (leftMs > 0) await sleep(clock, Math.min(pauseMs, leftMs), signal);
  return pauseMs < leftMs;
}

/** The least pause after `overloaded`. Some routes keep their own pauses short. */
function overloadPauseMs(attempt: number): number {
  return Math.min(500, 10 * 2 ** attempt);
}

/** True if an idle server would answer at once. */
function isQuick({ isSlow, waitMs = 0 }: Rules): boolean {
  return isSlow !== true && waitMs === 0;
}

function tryMsOf({ repeat, isSlow, waitMs = 0, tryMsMax }: Rules, attempt: number): number {
  if (repeat === "never") return waitMs + (tryMsMax ?? Infinity);
  const baseMs = isSlow === true ? tryMs.slowMs : tryMs.baseMs;
  return waitMs + Math.min(tryMs.maxMs, baseMs * 2 ** Math.min(attempt, 10));
}

function isTransient(error: ProglogError, { kind, repeat }: Rules, route: Route): boolean {
  const { code, outcome, retryable } = error;
  if (kind === "read") return retryable;
  if (repeat === "safe") return outcome === "unknown" || retryable;
  return (
    outcome !== "unknown" && retryable && (route.isPatient === true || transientCodes.has(code))
  );
}
