/**
 * Reads the records of a key with one request, and limits how many such reads are in flight. A
 * browser queues the requests beyond its six connections, and the client would take that wait for a
 * silent server.
 *
 * If the request is refused, or its answer is incomplete, a consumer takes over. That has the rules
 * for trims, damage, slow links and older releases.
 */
import type { KeyReadRequest } from "../../common/api/keys.js";
import { ProglogError } from "../../common/errors.js";
import { Semaphore } from "../../common/semaphore.js";
import type { FirstRecords } from "../core/keys/key-stream.js";
import type { LogLookup } from "../core/log-lookup.js";
import type { Deadline } from "../core/retries.js";
import { dataPath } from "./bindings.js";
import { notOfNode } from "./errors.js";
import { recordOf } from "./record.js";
import type { HttpConsumedRecord } from "./record.js";
import { toJson } from "./servers.js";
import type { FetchTransport } from "./transport.js";

type First = FirstRecords<HttpConsumedRecord>;

const inFlightMax = { browser: 6, elsewhere: 64 };
const pageLimit = 1000;

export class HttpKeyReads {
  readonly #transport: FetchTransport;
  /** A read waits only until its deadline. */
  readonly #places: Semaphore;

  constructor(transport: FetchTransport) {
    const isBrowser = "document" in globalThis || "importScripts" in globalThis;
    const placesMax = isBrowser ? inFlightMax.browser : inFlightMax.elsewhere;
    this.#transport = transport;
    this.#places = new Semaphore({ placesMax, waitingMax: Infinity });
  }

  /**
   * @returns Undefined if a consumer must take over.
   * @throws ProglogError if no server has answered by the deadline; the signal's reason.
   */
  async read(
    log: LogLookup,
    { key, last }: KeyReadRequest,
    limits: Deadline,
  ): Promise<First | undefined> {
    const { clock } = log.calls.parts;
    const ms = Math.max(1, limits.deadlineMs - clock.now());
    const query = new URLSearchParams({ key, ...(last !== undefined && { last: `${last}` }) });
    await this.#places.take(1, limits.signal, { clock, ms, error: lateError });
    try {
      // Outside of the limit, each of a log's first reads would look the log up.
      await log.find(limits, "linearizable", "loop");
      const path = dataPath(log, `from=earliest&limit=${pageLimit}&${query.toString()}`);
      return await this.#page(path, limits);
    } finally {
      this.#places.give(1);
    }
  }

  async #page(path: string, limits: Deadline): Promise<First | undefined> {
    const begun = { count: 0 };
    try {
      return await this.#transport.get(path, limits, async (answer) => {
        begun.count += 1;
        return firstOf(await toJson(answer));
      });
    } catch (error) {
      if (limits.signal.aborted || !(error instanceof ProglogError)) throw error;
      // The time is over, and a consumer wouldn't get an answer either.
      if (error.retryable && begun.count === 0) throw error;
      return undefined;
    }
  }
}

function firstOf(page: unknown): First {
  const { messages, next, endOffset } = Object(page) as Readonly<Record<string, unknown>>;
  if (!Array.isArray(messages) || typeof next !== "number") throw notOfNode();
  return { records: messages.map((one) => recordOf(one)), isWhole: next >= Number(endOffset) };
}

function lateError(): ProglogError {
  const detail = "The read timed out while it waited for the client's earlier reads of keys.";
  return new ProglogError("unavailable", detail, { outcome: null });
}
