/**
 * A log as clients use it, on top of this node's replica. It joins the log's reads (log-reads.ts)
 * and its appends (log-appends.ts).
 */
import type { ProducerSequence } from "../../state-machine/producers.ts";
import type {
  AppendAnswer,
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  CommittedAppend,
  LogService,
  ProduceOptions,
} from "../api.ts";
import { LogAppends } from "./log-appends.ts";
import { LogHandle } from "./log-handle.ts";
import type { ReplicatedLogParts } from "./log-handle.ts";
import { LogReads } from "./log-reads.ts";

export class ReplicatedLog extends LogReads implements LogService {
  readonly #appends: LogAppends;

  /** @param name The name that the caller expects this log to have, if it sent one. */
  constructor(parts: ReplicatedLogParts, log = 0, name?: string) {
    const handle = new LogHandle(parts, log, name);
    super(parts, handle);
    this.#appends = new LogAppends(parts, handle);
  }

  produce(request: CommittedAppend, options?: ProduceOptions): Promise<AppendReceipt>;
  produce(request: AppendRequest, options?: ProduceOptions): Promise<AppendAnswer>;
  produce(request: AppendRequest, options?: ProduceOptions): Promise<AppendAnswer> {
    return this.#appends.produce(request, options);
  }

  async outcome(
    producer: ProducerSequence,
    options?: { readonly forwarded?: boolean },
  ): Promise<AppendOutcome> {
    return this.#appends.outcome(producer, options);
  }
}
