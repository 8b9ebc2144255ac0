/**
 * When a stream is silent, finds a server that has the next record.
 *
 * A server that hangs or is cut off from its cluster looks like one with no new records. So a
 * reader that has received nothing for some seconds asks the other servers for the next record. The
 * search stops at the first server that answers, so that quiet streams cost little. The next search
 * starts with the following server. Servers that don't answer are skipped, so the search succeeds
 * even if only one of many servers works. If no other server answers, a reader without pings asks
 * its own server over a new connection, because a load balancer or a firewall may have forgotten
 * the connection of the stream.
 */
import { ProglogError } from "../../../common/errors.ts";
import type { Range } from "./range.ts";
import type { Batch, ReadSource } from "./read-source.ts";

/** How long a server may take to say whether it has a record. */
export const askMs = 1000;
/**
 * The first searches of a silent stream ask all servers in turn. After that, the leader gets only
 * one in this many, unless no follower answers. Thousands of idle consumers would otherwise keep it
 * busy.
 */
const leaderSearches = { firstCount: 2, oneIn: 8 };

type Source = Pick<ReadSource<Batch>, "parts" | "lag" | "holds">;

export class RecordFinder {
  readonly #source: Source;
  readonly #range: Range;
  #lastAsked: string | undefined;
  /** The searches since the last batch. */
  #count = 0;

  constructor(source: Source, range: Range) {
    this.#source = source;
    this.#range = range;
  }

  /** Call this when a batch has arrived. */
  reset(): void {
    this.#count = 0;
  }

  /** @returns A server at which a reader at `next` should continue, if the search finds one. */
  async betterThan(
    address: string,
    next: number,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const { parts, lag } = this.#source;
    const { servers } = parts;
    const nth = (this.#count += 1) - leaderSearches.firstCount;
    const spared = nth > 0 && servers.leader !== address ? servers.leader : undefined;
    const isLeadersTurn = spared !== undefined && nth % leaderSearches.oneIn === 0;
    const others = [
      ...(isLeadersTurn ? [spared] : servers.othersThan(address).filter((one) => one !== spared)),
      ...servers.liveness.turnsAt(address),
    ];
    if (others.length === 0) servers.lookBehind(address);
    const last = servers.isPinged ? (isLeadersTurn ? undefined : spared) : address;
    const holderOf = async (offset: number) => this.#find(others, last, offset, signal);
    const { match } = this.#range;
    // With only shards as its filter, a stream is silent only at the end of the log.
    const mayBeSilent = ["key", "keyPrefix", "contains"].some((name) => name in (match ?? {}));
    const isFiltered = mayBeSilent && !servers.liveness.isBalanced(address);
    if (lag === undefined || !isFiltered) return holderOf(next);
    return lag.betterThan(address, { next, signal, holderOf });
  }

  /** @param last Asked only if none of the others answers. */
  async #find(
    servers: readonly string[],
    last: string | undefined,
    offset: number,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const range = { ...this.#range, signal };
    const first = servers.indexOf(this.#lastAsked ?? "") + 1;
    for (const server of [...servers.slice(first), ...servers.slice(0, first)]) {
      this.#lastAsked = server;
      const isThere = await this.#source.holds(server, offset, range);
      if (isThere !== undefined) return isThere ? server : undefined;
    }
    const isThere = last !== undefined && (await this.#source.holds(last, offset, range)) === true;
    return isThere ? last : undefined;
  }
}

/**
 * Given the error of a local read, returns whether the record exists or existed; undefined if
 * unknown.
 */
export function isThereAfter(error: unknown): boolean | undefined {
  if (!(error instanceof ProglogError)) return undefined;
  if (error.code === "offset-trimmed") return true;
  return error.code === "offset-out-of-range" ? false : undefined;
}
