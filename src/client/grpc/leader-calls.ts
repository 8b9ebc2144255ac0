/**
 * Calls that the leader answers. Any node accepts them, and passes them on to the leader.
 *
 * The client still asks the leader first, and follows the hint if a node names another leader. The
 * client sends a change again only if the change certainly wasn't made, or if making it twice does
 * no harm.
 */
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import type { Random } from "../../common/random.js";
import { backoffMs } from "../../common/random.js";
import type { CallLimits, ClientChannels, NodeCalls } from "./node-calls.js";
import type { Attend, Operations } from "../core/open-calls.js";
import { checkTimeout } from "../core/read-options.js";
import type { Servers, Deadline } from "./servers.js";
import { stillUnknown } from "./call-errors.js";
import { pauseBeforeTry } from "../core/try-pause.js";

/** Options of calls about the cluster and its logs. */
export interface AdminOptions {
  /** Ends the call, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** How long the client tries, in milliseconds; default `readTimeoutMs` of the client. */
  readonly timeoutMs?: number | undefined;
}

export interface LeaderCallsParts {
  readonly servers: Servers;
  readonly channels: ClientChannels;
  readonly operations: Operations;
  readonly attend: Attend;
  readonly clock: Clock;
  readonly random: Random;
  readonly timeoutMs: number;
}

type Ask<T> = (channel: NodeCalls, limits: CallLimits) => Promise<T>;

/**
 * The kind of a call, which decides how long one node may take to answer. A write may take all the
 * time that is left. A repeatable write does no harm if it's made twice, so it's sent again even if
 * it may have been applied.
 */
type Pace = "read" | "long-read" | "write" | "repeatable";

const backoff = { baseMs: 25, maxMs: 1000 };
/**
 * How long one try may take, unless it's a `write`. The first try is short, in case the node hangs:
 * `baseMs` for a `read`, and `longMs` for other calls. The limit doubles with each further try, up
 * to `maxMs`.
 */
const tryMs = { baseMs: 1000, longMs: 4000, maxMs: 8000 };

/** Errors that may go away at another node, or later. */
const passing: ReadonlySet<string> = new Set([
  "not-leader",
  "no-leader",
  "no-quorum",
  "cannot-confirm",
  "unavailable",
  "overloaded",
]);

export class LeaderCalls {
  readonly #parts: LeaderCallsParts;

  constructor(parts: LeaderCallsParts) {
    this.#parts = parts;
  }

  /** Makes a call with the caller's options. @throws ProglogError; the signal's reason. */
  async run<T>(pace: Pace, options: AdminOptions, ask: Ask<T>): Promise<T> {
    return this.#parts.attend(this.#run(pace, options, ask));
  }

  async #run<T>(pace: Pace, options: AdminOptions, ask: Ask<T>): Promise<T> {
    const { operations, clock } = this.#parts;
    checkTimeout(options);
    const { timeoutMs = this.#parts.timeoutMs } = options;
    const operation = operations.begin(options.signal);
    try {
      const limits = { signal: operation.signal, deadlineMs: clock.now() + timeoutMs };
      return await this.ask(pace, limits, ask);
    } finally {
      operation.end();
    }
  }

  /** Asks one node after another. @throws ProglogError; the signal's reason. */
  async ask<T>(pace: Pace, limits: Deadline, ask: Ask<T>): Promise<T> {
    const { servers, clock, random } = this.#parts;
    const { signal, deadlineMs } = limits;
    let last: ProglogError | undefined;
    /** The error of a try that may have made the change. Later refusals don't undo the change. */
    let unsure: ProglogError | undefined;
    for (let attempt = 0; clock.now() < deadlineMs; attempt += 1) {
      const pause = async (): Promise<boolean> =>
        pauseBeforeTry(clock, backoffMs(random, attempt, backoff), limits);
      if (!(await this.#learn(attempt, limits))) {
        last = servers.noAnswer({});
        if (await pause()) continue;
        break;
      }
      try {
        const mostMs = Math.max(1, deadlineMs - clock.now());
        const baseMs = pace === "read" ? tryMs.baseMs : tryMs.longMs;
        const shortMs = Math.min(tryMs.maxMs, baseMs * 2 ** Math.min(attempt, 10));
        const tryTimeoutMs = pace === "write" ? mostMs : Math.min(mostMs, shortMs);
        return await this.#try(ask, { timeoutMs: tryTimeoutMs, signal });
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof ProglogError)) throw error;
        if (!isPassing(error, pace)) throw unsure === undefined ? error : stillUnknown(error);
        last = error;
        if (error.outcome === "unknown") unsure = error;
      }
      if (attempt > 0 && !(await pause())) break;
    }
    throw unsure ?? last ?? servers.noAnswer({});
  }

  /** Finds the leader, unless it is known. @returns False if no node answered in time. */
  async #learn(attempt: number, limits: Deadline): Promise<boolean> {
    const { servers } = this.#parts;
    if (attempt === 0 && servers.leader !== undefined && !servers.isStale) return true;
    try {
      return await servers.learn(limits);
    } catch {
      limits.signal.throwIfAborted();
      return false;
    }
  }

  async #try<T>(ask: Ask<T>, limits: CallLimits): Promise<T> {
    const { servers, channels } = this.#parts;
    const address = servers.writeTarget();
    try {
      const answer = await ask(channels.to(address), limits);
      servers.succeeded(address);
      return answer;
    } catch (error) {
      if (error instanceof ProglogError) {
        if (error.leader !== undefined) servers.learnLeader(error.leader);
        else if (error.code === "unavailable") servers.failed(address);
      }
      throw error;
    }
  }
}

function isPassing({ code, outcome }: ProglogError, pace: Pace): boolean {
  return outcome === "unknown" ? pace === "repeatable" : passing.has(code);
}
