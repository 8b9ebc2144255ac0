/**
 * Sends a call of an HTTP client to one server after another, until one answers or refuses
 * permanently.
 *
 * Invariant: every call ends, at the latest when its deadline passes, its signal aborts, or the
 * client closes.
 */
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import type { Random } from "../../common/random.js";
import { backoffMs } from "../../common/random.js";
import { closedError, stillUnknown } from "../grpc/call-errors.js";
import { asError } from "./errors.js";
import type { CursorPace } from "../grpc/cursor-calls.js";
import type { HttpServers } from "./servers.js";
import { linkedAbort } from "../core/linked-abort.js";
import { pauseBeforeTry } from "../core/try-pause.js";

export interface HttpCallsParts {
  readonly servers: HttpServers;
  readonly clock: Clock;
  readonly random: Random;
  /** How long a call is tried, unless the call has its own `timeoutMs`. */
  readonly readTimeoutMs: number;
  /** Aborts when the client closes. */
  readonly closing: AbortSignal;
}

/** Options of a call. */
export interface HttpCallOptions {
  /** Ends the call, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** How long the call is tried, in milliseconds; default `readTimeoutMs` of the client. */
  readonly timeoutMs?: number | undefined;
}

/** One try of a call. */
export interface HttpTry {
  readonly server: string;
  /** How long each request of the try may take. */
  readonly timeoutMs: number;
  /** When the whole call ends. */
  readonly deadlineMs?: number;
  readonly signal: AbortSignal;
}

/**
 * `read` and `repeatable` calls may be made twice. A `write` is sent again only if it certainly
 * wasn't applied. After a timeout the outcome is unknown, so each try of a `write` may take all the
 * time that is left.
 */
export type Pace = CursorPace;

const backoff = { baseMs: 50, maxMs: 1000 };
/** How long one try may take. The first is short, in case the server hangs. */
const tryMs = { baseMs: 1000, maxMs: 8000 };

export class HttpCalls {
  readonly parts: HttpCallsParts;

  constructor(parts: HttpCallsParts) {
    this.parts = parts;
  }

  /**
   * @param ask Makes one try. If it throws an error that a retry may fix, another server is asked.
   * @throws ProglogError, which is `outcome-unknown` if a change may have been made; the signal's
   *   reason.
   */
  async run<T>(
    options: HttpCallOptions,
    ask: (one: HttpTry) => Promise<T>,
    pace: Pace = "read",
  ): Promise<T> {
    const { servers, clock, random, closing, readTimeoutMs } = this.parts;
    const { timeoutMs = readTimeoutMs } = options;
    const deadlineMs = clock.now() + timeoutMs;
    if (pace !== "read" && closing.aborted) throw closedError("not_applied");
    const call = linkedAbort(closing, options.signal);
    const { signal } = call;
    /** The error of a try that may have made the change. Later refusals don't undo the change. */
    let unsure: ProglogError | undefined;
    try {
      for (let tries = 0; ; tries += 1) {
        const server = servers.current;
        let error: ProglogError;
        try {
          const leftMs = Math.max(1, deadlineMs - clock.now());
          const shortMs = Math.min(tryMs.maxMs, tryMs.baseMs * 2 ** Math.min(tries, 10));
          const patienceMs = pace === "write" ? leftMs : shortMs;
          return await ask({ server, timeoutMs: Math.min(leftMs, patienceMs), deadlineMs, signal });
        } catch (thrown) {
          // The request was on its way when the client was closed.
          if (pace !== "read" && closing.aborted) throw closedError("unknown");
          signal.throwIfAborted();
          error = asError(thrown, pace === "read" ? null : "unknown");
          const isUnsure = pace !== "read" && error.outcome === "unknown";
          if (isUnsure) unsure = changeUnknown(error);
          const isPassing = isUnsure ? pace === "repeatable" : error.retryable;
          if (!isPassing && !isUnsure) throw unsure === undefined ? error : stillUnknown(error);
          if (!isPassing || clock.now() >= deadlineMs) throw unsure ?? error;
        }
        servers.failed(server);
        const pauseMs = backoffMs(random, tries, backoff);
        if (!(await pauseBeforeTry(clock, pauseMs, { deadlineMs, signal }))) throw unsure ?? error;
      }
    } catch (error) {
      const isCutShort = unsure !== undefined && error === closing.reason;
      throw isCutShort ? closedError("unknown") : error;
    } finally {
      call.end();
    }
  }

  /** Like `run`, for one of several steps of a call that has a single deadline. */
  async until<T>(
    {
      signal,
      deadlineMs,
    }: { readonly signal?: AbortSignal | undefined; readonly deadlineMs: number },
    ask: (one: HttpTry) => Promise<T>,
    pace: Pace = "read",
  ): Promise<T> {
    const timeoutMs = Math.max(1, deadlineMs - this.parts.clock.now());
    return this.run({ signal, timeoutMs }, ask, pace);
  }
}

function changeUnknown(cause: ProglogError): ProglogError {
  const detail = `The change may or may not have been made: ${cause.message}`;
  return new ProglogError("outcome-unknown", detail, { cause });
}
