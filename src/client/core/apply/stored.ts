/**
 * Reads the logs, queues and schedules that a cluster has, for `apply` and `describe`.
 * Each request has its own time limit, because there can be thousands.
 */
import type { LogDescription } from "../../../common/api/log-description.js";
import type { In, Out } from "../../../common/api/operations.js";
import type { QueueStatus } from "../../../common/api/queues.js";
import { ProglogError } from "../../../common/errors.js";
import type { CallOptions, Calls, ClientName } from "../calls.js";
import { hasCode } from "../errors.js";
import { queuesOf } from "../queues/queue.js";
import type { WholeSchedule } from "./schedule-fields.js";

export class Stored {
  readonly #calls: Calls;
  readonly #options: CallOptions;

  constructor(calls: Calls, options: CallOptions) {
    this.#calls = calls;
    this.#options = options;
  }

  async ask<N extends ClientName>(name: N, request: In<N>): Promise<Out<N>> {
    const calls = this.#calls;
    return calls.run(this.#options, [], async (limits) => calls.ask(name, request, limits));
  }

  async log(log: string): Promise<LogDescription | undefined> {
    return this.ask("findLog", { log }).catch((error: unknown) => {
      if (hasCode(error, "unknown-log")) return undefined;
      throw error;
    });
  }

  async queue(log: string, name: string): Promise<QueueStatus | undefined> {
    return this.ask("findQueue", { log, name }).catch((error: unknown) => {
      if (hasCode(error, "unknown-queue")) return undefined;
      throw error;
    });
  }

  async allQueues(): Promise<QueueStatus[]> {
    return this.#calls.run(this.#options, [], async (limits) => queuesOf(this.#calls, limits));
  }

  async schedule(log: string, name: string): Promise<WholeSchedule | undefined> {
    const page = await this.ask("listSchedules", { log, name }).catch((error: unknown) => {
      // Over HTTP, release 0.4.0 refuses the name. Over gRPC, it ignores it.
      throw hasCode(error, "invalid-request") ? tooOld(error) : error;
    });
    const [found] = page.schedules;
    if (found === undefined) return undefined;
    if (found.content !== undefined) return { ...found, ...found.content };
    throw tooOld();
  }
}

function tooOld(cause?: unknown): ProglogError {
  const detail = "A server is too old to show the value of a schedule. Upgrade it first.";
  return new ProglogError("unsafe-change", detail, { retryable: false, cause });
}
