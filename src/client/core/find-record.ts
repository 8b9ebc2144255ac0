/**
 * When a stream is silent, finds a server that has the next record.
 *
 * A server that hangs or is cut off from its cluster looks like one with no new records. So a
 * reader that has received nothing for some seconds asks the other servers for the next record. The
 * search stops at the first server that answers, so that quiet streams cost little. The next search
 * starts with the following server. Servers that don't answer are skipped, so the search succeeds
 * even if only one of many servers works. If no other server answers, the reader asks its own
 * server over a new connection, because a load balancer or a firewall may have forgotten the
 * connection of the stream.
 */
import { ProglogError } from "../../common/errors.js";

/** Asks whether a server has the record, or had it before it was deleted; undefined if unknown. */
export type AskForRecord = (
  server: string,
  offset: number,
  signal: AbortSignal,
) => Promise<boolean | undefined>;

export class RecordFinder {
  readonly #ask: AskForRecord;
  #lastAsked: string | undefined;

  constructor(ask: AskForRecord) {
    this.#ask = ask;
  }

  /**
   * @param last Asked only if none of the others answers, such as the reader's own server.
   * @returns A server that has the record, or undefined if the search didn't find one.
   */
  async find(
    servers: readonly string[],
    offset: number,
    signal: AbortSignal,
    last?: string,
  ): Promise<string | undefined> {
    const first = servers.indexOf(this.#lastAsked ?? "") + 1;
    for (const server of [...servers.slice(first), ...servers.slice(0, first)]) {
      this.#lastAsked = server;
      const isThere = await this.#ask(server, offset, signal);
      if (isThere !== undefined) return isThere ? server : undefined;
    }
    const isThere = last !== undefined && (await this.#ask(last, offset, signal)) === true;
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
