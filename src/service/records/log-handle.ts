/**
 * A reference to the log that a request is for, shared by appends and reads.
 *
 * If this node doesn't know the log, the log may have been deleted, or this node may not have
 * applied its creation yet. So the handle checks with the leader before it reports `unknown-log`.
 */
import { listedName } from "../../common/api/log-description.ts";
import type { JobFinish } from "../../common/api/queues/queues.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Span } from "../../observability/tracing.ts";
import { unknownLog } from "../../replica/refusals.ts";
import type { Replica } from "../../replica/replica.ts";
import type { JobStep } from "../../state-machine/queues/table.ts";
import type { CommitLog } from "../../storage/commit-log/commit-log.ts";
import type { DamageError } from "../../storage/damage.ts";
import type { ReadOptions } from "../api.ts";
import type { PeerCalls } from "../peer-calls.ts";
import { refuseTopicName } from "../topic-names.ts";
import { waitFor } from "../waiting.ts";
import type { JobIds, KeyGuard } from "../keys/guard.ts";
import type { ShardChunks } from "../keys/shard-chunks.ts";
import { readAttributes } from "./record-span.ts";

export interface ReplicatedLogOptions {
  /** Maximum bytes of one record's value, key and headers. */
  readonly recordBytesMax: number;
  /** Maximum bytes of all records of one append. */
  readonly appendBytesMax: number;
  /** How long to wait for an append or a confirmation, unless the request says otherwise. */
  readonly requestTimeoutMs: number;
  /** True if a node that doesn't lead relays appends. */
  readonly forwardsWrites: boolean;
}

export interface ReplicatedLogParts {
  readonly replica: Replica;
  readonly peers: PeerCalls;
  readonly clock: Clock;
  readonly nodeName: string;
  readonly options: ReplicatedLogOptions;
  /** Shared by all logs of a node. */
  readonly guard?: KeyGuard;
  /** Lets the consumers of groups share their reads. */
  readonly chunks?: ShardChunks;
  /** The queues, whose jobs an append can finish. */
  readonly jobs?: () => {
    stepOf(job: JobFinish): JobStep | ProglogError;
    readFor(job: JobFinish): (() => Promise<void>) | undefined;
    idsIn(log: number, queue: string): JobIds | undefined;
    keep(step: JobStep): (isOpen: boolean) => void;
  };
  /** Called when a read finds damaged data. */
  readonly onDamage: (error: DamageError) => void;
  /** Called on the leader when an append ends, with "applied" or the error's code. */
  readonly onAppend?: (seconds: number, outcome: string, count: number) => void;
}

export class LogHandle {
  /** The log's id, which is 0 for the default log. */
  readonly id: number;
  /** The name that the caller expects this log to have, if it sent one. */
  readonly meantName: string | undefined;
  readonly #parts: ReplicatedLogParts;
  readonly #replica: Replica;

  constructor(parts: ReplicatedLogParts, id: number, meantName: string | undefined) {
    this.id = id;
    this.meantName = meantName;
    this.#parts = parts;
    this.#replica = parts.replica;
    this.refuseTopicName();
  }

  /** @throws ProglogError `invalid-request` if the caller's name is that of several partitions. */
  refuseTopicName(): void {
    if (this.meantName === undefined || this.isOther) return;
    refuseTopicName(this.#replica.state.logTable, this.meantName, { hasId: true });
  }

  /** The name of the log, if this node knows it. */
  get name(): string | undefined {
    return this.#replica.state.logTable.nameOf(this.id);
  }

  get end(): number {
    return this.records.endOffset;
  }

  /** True if the log was deleted, or this node doesn't have it yet. */
  get isGone(): boolean {
    // Installing a snapshot adds a log's records before its name. Permissions are checked by name,
    // so the log counts as missing until it has one.
    return !this.#replica.logs.has(this.id) || this.name === undefined || this.isOther;
  }

  /**
   * True if the log doesn't have the expected name. The caller then got the id from another
   * cluster, where it belonged to a different log.
   */
  get isOther(): boolean {
    const { meantName, name } = this;
    return meantName !== undefined && name !== undefined && listedName(meantName) !== name;
  }

  /**
   * Makes sure that the log exists. If this node doesn't know the log, the log may be new. So even
   * a local read then asks the leader.
   *
   * @throws ProglogError `unknown-log`; `cannot-confirm` if no leader can say whether it exists.
   */
  async find({ signal, span }: ReadOptions): Promise<void> {
    span?.set(readAttributes(this.name));
    this.#replica.outvotedMembers.check();
    if (!this.isGone) return;
    await this.confirm(signal, span);
    this.refuseUnknown();
  }

  /**
   * @throws ProglogError `unknown-log`; `cannot-confirm` while a snapshot is being installed;
   *   `unavailable` if this node has stopped serving.
   */
  refuseUnknown(): void {
    this.#replica.outvotedMembers.check();
    if (!this.isGone) return;
    this.requireTables();
    throw unknownLog("The log was deleted, or never existed.");
  }

  /**
   * Call this before using a table of the state machine to interpret records. While a snapshot is
   * being installed, the tables lag behind the records.
   *
   * @throws ProglogError `cannot-confirm`
   */
  requireTables(): void {
    if (!this.#replica.areTablesBehind) return;
    throw new ProglogError("cannot-confirm", "This node is installing a snapshot. Retry.");
  }

  /** @throws ProglogError as `refuseUnknown` does. */
  get records(): CommitLog {
    this.refuseUnknown();
    return this.#replica.logs.at(this.id);
  }

  /** Waits until this node has everything that was acknowledged before the call. */
  async confirm(signal?: AbortSignal, span?: Span): Promise<void> {
    this.#replica.outvotedMembers.check();
    const confirming = span?.start("confirmed");
    let end = "aborted";
    try {
      if (signal?.aborted !== true)
        end = await waitFor(this.#parts.clock, this.confirmTurn(), { signal });
    } finally {
      confirming?.end(end === "done" ? undefined : "cannot-confirm");
    }
    if (end !== "done") throw notConfirmed();
  }

  /** Like `confirm`, without a signal. So the reads of a turn share one promise and one timer. */
  confirmTurn(): Promise<void> {
    this.#replica.outvotedMembers.check();
    const { clock, options } = this.#parts;
    return limitedWaits.getOrInsertComputed(this.#replica.confirm(), async (turn) => {
      const end = await waitFor(clock, turn, { timeoutMs: options.requestTimeoutMs });
      if (end !== "done") throw notConfirmed();
    });
  }
}

/** For the confirmation of each turn: the same with a time limit. */
const limitedWaits = new WeakMap<Promise<void>, Promise<void>>();

function notConfirmed(): ProglogError {
  const detail = "The leader didn't confirm the end of the log in time.";
  return new ProglogError("cannot-confirm", detail);
}

export function isOffset(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
