/**
 * A gateway's reads from the members. They differ from a client's, because a gateway reads for
 * others, and knows more about the members.
 *
 * Invariant: a gateway never waits out an outage. It fails, and leaves the waiting to its caller.
 */
import { RangeReader } from "../client/core/consumers/range-reader.ts";
import type { RelayRules } from "../client/core/consumers/range-reader.ts";
import type { Range } from "../client/core/consumers/range.ts";
import type { Deadline } from "../client/core/servers/retries.ts";
import { LogReads } from "../client/grpc/consume/log-reads.ts";
import type { Ask, ReadParts } from "../client/grpc/consume/log-reads.ts";
import type { ProglogError } from "../common/errors.ts";
import type { RecordBatch } from "../common/record.ts";
import { isRefusal } from "../wire/call-errors.ts";
import type { GatewayMembers } from "./members.ts";
import { withOverlappingTries } from "./overlapping-tries.ts";

export interface GatewayReadsParts extends Omit<ReadParts, "servers"> {
  readonly members: GatewayMembers;
  /** How long a stream that follows the log may go on failing. */
  readonly requestTimeoutMs: number;
  /** True if the members' status says which records they have, as it does for the default log. */
  readonly isReported?: boolean;
}

/** If the members report their records, a silent stream looks for more after this time. */
const reportedQuietMs = 1000;

export class GatewayReads extends LogReads {
  readonly #parts: GatewayReadsParts;

  constructor(parts: GatewayReadsParts) {
    super({ ...parts, servers: parts.members.servers });
    this.#parts = parts;
  }

  /** Members may refuse the gateway's own token for a moment while they get a new access file. */
  override isFinal(error: ProglogError): boolean {
    return !isRefusal(error) && super.isFinal(error);
  }

  /** A stream without `follow` asks, because a record in the bucket is slow at any member. */
  override async holds(
    address: string,
    offset: number,
    range: Range,
  ): Promise<boolean | undefined> {
    const { members, isReported = false } = this.#parts;
    if (isReported && range.follow) return members.holds(address, offset);
    return super.holds(address, offset, range);
  }

  override async ask<T>(limits: Deadline, ask: Ask<T>, first?: string): Promise<T> {
    const { members, channels } = this.#parts;
    const isFinal = (error: ProglogError): boolean => this.isFinal(error);
    const parts = { ...this.retryParts(first), isAnswering: members.isAnswering, isFinal };
    // It gives up where a client would pause.
    const { route } = parts;
    const pauseMs = route.pauseMs.bind(route);
    route.pauseMs = (attempt) => (pauseMs(attempt) === 0 ? 0 : Infinity);
    return withOverlappingTries(parts, limits, (to, one) => ask(channels.to(to), one));
  }

  /** Makes a reader that ends once all members have failed, or with `follow`, after some time. */
  reader(range: Range): RangeReader<RecordBatch> {
    const { members, requestTimeoutMs, isReported = false } = this.#parts;
    /** Why streams have failed since the last batch, and since when. */
    let trouble: { readonly error: ProglogError; readonly sinceMs: number } | undefined;
    const onFailure: RelayRules["onFailure"] = (error, { openedMs, isFirst, hasUntried }) => {
      const nowMs = members.clock.now();
      const hasWorked = isFirst || nowMs - openedMs > requestTimeoutMs;
      if (hasWorked || trouble === undefined) trouble = { sinceMs: nowMs, error };
      // `cannot-confirm` explains more than the later error of a node that doesn't answer.
      else if (trouble.error.code !== "cannot-confirm") trouble = { ...trouble, error };
      const isOver = range.follow ? nowMs - trouble.sinceMs > requestTimeoutMs : !hasUntried;
      if (isOver) throw trouble.error;
    };
    const quietMs = isReported ? reportedQuietMs : undefined;
    return new RangeReader(this, range, { quietMs, onFailure });
  }
}
