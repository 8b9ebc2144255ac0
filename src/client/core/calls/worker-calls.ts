/**
 * Repeats the calls of a worker until they are answered.
 *
 * Each try has a fresh request, because leases begin and end between tries, and count from the try
 * that is answered. Pauses stay short, because a new leader waits for every worker.
 */
import type { In, Out } from "../../../common/api/operations.ts";
import { waitMsOf } from "../../../common/api/operations.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Calls } from "./calls.ts";
import { readRules, withRetries } from "../servers/retries.ts";
import type { Deadline, Route } from "../servers/retries.ts";
import { ServerRoute } from "../servers/route.ts";

export interface WorkerContext {
  readonly calls: Calls;
  /** Aborts when the worker has ended. */
  readonly signal: AbortSignal;
  /** Called once if a call has kept failing for the client's `readTimeoutMs`. */
  readonly onError: (error: unknown) => void;
}

/** An election ends within the first tries, because nodes hold each of them back for a while. */
const pauses = { earlyMs: 40, earlyTries: 20, lateMs: 200 };
/** The response timeout, as a share of the lease. It doubles each time it expires. */
const silence = { share: 1 / 5, leastMs: 1000, mostMs: 10_000 };

/** True if a later try may succeed. */
export function isTransient(error: unknown): boolean {
  return error instanceof ProglogError && (error.retryable || error.outcome === "unknown");
}

interface RetryOptions<N> {
  readonly name: N;
  readonly leaseMs: number;
  /** The server for the first try; by default, the route chooses. */
  readonly first?: string | undefined;
  /** Called before each further try. */
  readonly onFailure?: () => void;
}

/** @throws ProglogError that a retry can't fix; what `requestNow` throws; the signal's reason. */
export function retryUntilAnswered<N extends "takeJobs" | "settleJobs">(
  { calls, signal, onError }: WorkerContext,
  { name, leaseMs, first, onFailure }: RetryOptions<N>,
  requestNow: () => In<N>,
): Promise<{ readonly answer: Out<N>; readonly sentMs: number; readonly server: string }> {
  const { transport, servers, clock, readTimeoutMs } = calls.parts;
  const usual = new ServerRoute(servers, "call");
  let silenceMs = Math.max(silence.leastMs, leaseMs * silence.share);
  let lateMs = Infinity;
  let reportMs: number | undefined;
  const route: Route = {
    note: (server, error) => usual.note(server, error),
    next: (one: Deadline) => (reportMs === undefined ? first : undefined) ?? usual.next(one),
    pauseMs: (attempt) =>
      Math.min(
        attempt < pauses.earlyTries ? pauses.earlyMs : pauses.lateMs,
        usual.pauseMs(attempt),
      ),
  };
  const check = async (error: ProglogError): Promise<void> => {
    if (!isTransient(error)) return Promise.reject(error);
    onFailure?.();
    if (clock.now() >= lateMs) silenceMs *= 2;
    lateMs = Infinity;
    if (clock.now() < (reportMs ??= clock.now() + readTimeoutMs)) return;
    reportMs = Infinity;
    onError(error);
  };
  const limits = { signal, deadlineMs: Infinity };
  return withRetries({ clock, route, rules: readRules, check }, limits, async (server) => {
    const request = requestNow();
    const sentMs = clock.now();
    const timeoutMs = waitMsOf(name, request) + Math.ceil(Math.min(silenceMs, silence.mostMs));
    lateMs = sentMs + timeoutMs - silence.leastMs / 2;
    return {
      answer: await transport.call(server, name, request, { timeoutMs, ...limits }),
      sentMs,
      server,
    };
  });
}
