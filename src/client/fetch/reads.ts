/**
 * The requests that read one log over HTTP. core/consumers/range-reader.ts decides which of them a
 * consumer makes.
 *
 * A server silently omits removed records. If it breaks off an answer, `fetch` drops the records
 * that have already arrived.
 */
import type { ProglogError } from "../../common/errors.ts";
import { hiddenFingerprintIn } from "../core/consumers/bookmark.ts";
import type { Fingerprint } from "../core/consumers/bookmark.ts";
import { askMs, isThereAfter } from "../core/consumers/find-record.ts";
import type {
  AskLimits,
  OpenStream,
  ReadSource,
  StreamFailure,
} from "../core/consumers/read-source.ts";
import type { Range } from "../core/consumers/range.ts";
import type { LogLookup } from "../core/calls/log-lookup.ts";
import type { Consistency, Start } from "../core/options/read-options.ts";
import type { Deadline } from "../core/servers/retries.ts";
import { kindOf } from "../core/servers/request-limit.ts";
import { askAny } from "../core/servers/route.ts";
import type { Servers } from "../core/servers/servers.ts";
import { dataPath } from "./bindings.ts";
import { asError } from "./errors.ts";
import { fingerprintOf, lineFormat } from "./lines.ts";
import type { LineBatch } from "./lines.ts";
import { pageStartOf, parseRecord } from "./record.ts";
import type { HttpConsumedRecord } from "./record.ts";
import { HttpStream } from "./stream.ts";
import { toJson } from "./transport.ts";
import type { FetchTransport } from "./transport.ts";

export class HttpReads implements ReadSource<LineBatch> {
  readonly parts: { servers: Servers; transport: FetchTransport; log: LogLookup };
  readonly format = lineFormat;
  readonly losesBuffered = true;

  constructor(transport: FetchTransport, log: LogLookup) {
    this.parts = { servers: transport.servers, transport, log };
  }

  /** Reads a path at any server. @param take If it throws, another server is asked. */
  get<T>(path: string, limits: Deadline, take: (from: Response) => Promise<T>): Promise<T> {
    const { servers, transport } = this.parts;
    return askAny(servers, limits, (server, one) => transport.get(server, path, one, take));
  }

  #path(query: Readonly<Record<string, string | number | boolean | undefined>>): string {
    const given = Object.entries(query).filter(([, value]) => value !== undefined);
    const search = new URLSearchParams(given.map(([name, value]) => [name, `${value}`]));
    return dataPath(this.parts.log, search.toString());
  }

  /** Reads a record. @throws ProglogError; the signal's reason. */
  read(offset: number, consistency: Consistency, limits: Deadline): Promise<HttpConsumedRecord> {
    const path = dataPath(this.parts.log, `offset=${offset}&consistency=${consistency}`);
    return this.get(path, limits, async (answer) => parseRecord(await answer.text()));
  }

  /** Finds where a consumer starts, and where the log ends. The end is Infinity if not fetched. */
  async placeOf(
    from: Start,
    consistency: Consistency,
    limits: Deadline,
  ): Promise<ReturnType<typeof pageStartOf>> {
    if (typeof from === "number" && from >= 0) return { start: from, end: Infinity, logStart: 0 };
    const start = typeof from === "object" ? `timestamp:${from.toISOString()}` : from;
    const path = this.#path({ from: start, limit: 1, consistency });
    return this.get(path, limits, async (answer) => pageStartOf(await toJson(answer)));
  }

  async startOf(range: Range): Promise<{ readonly start: number; readonly end: number }> {
    const { from, consistency, match } = range;
    if (findsOwnStart(range)) return { start: 0, end: Infinity };
    if (from !== "earliest" || match === undefined) return this.placeOf(from, consistency, range);
    // A page at the start would bring the log's oldest record, which the filter may not want.
    const { logStart, end } = await this.placeOf("latest", consistency, range);
    return { start: logStart, end };
  }

  /**
   * Counts a stream without `follow` among the client's open requests. If the program decides how
   * long it stays open, it counts only until its first data.
   */
  async prepare({ signal, follow, match, isCollected }: Range): Promise<OpenStream<LineBatch>> {
    const { transport, log } = this.parts;
    const places = transport.requests.limit;
    const kind = kindOf("GET", this.#path({ ...match, shards: undefined }));
    if (!follow) await places.take(kind, { signal, deadlineMs: Infinity, outcome: null });
    const isKept = isCollected === true;
    const place = follow ? undefined : { release: places.hold(kind), isKept };
    return (server, offset, range) => {
      const { consistency, purgeCount, limit } = range;
      const from = offset === 0 && findsOwnStart(range) ? "earliest" : offset;
      const shards = match?.shards && [...match.shards.keys()].join();
      const path = this.#path({ from, follow, consistency, purgeCount, ...range.match, shards });
      const openMs = limit.timeoutMs ?? log.calls.parts.readTimeoutMs;
      const isByKey = match !== undefined;
      return new HttpStream({ server, transport, path, isByKey, openMs, signal, place });
    };
  }

  async fingerprintAt(server: string, offset: number, limits: AskLimits): Promise<Fingerprint> {
    const path = this.#path({ offset, consistency: "linearizable" });
    return this.parts.transport
      .ask(server, { path, ...limits }, async (answer) => fingerprintOf(await answer.text()))
      .catch((thrown: unknown) => hiddenFingerprintIn(asError(thrown, null)));
  }

  async holds(server: string, offset: number, range: Range): Promise<boolean | undefined> {
    const { transport } = this.parts;
    const { signal } = range;
    // A stream soon reports that it has passed the records of other shards, so any of them counts.
    const { shards: _shards, ...match } = range.match ?? {};
    const isFiltered = Object.keys(match).length > 0;
    const query = isFiltered ? { from: offset, limit: 1, ...match } : { offset };
    const asked = {
      path: this.#path({ ...query, consistency: "local" }),
      timeoutMs: askMs,
      signal,
    };
    try {
      if (isFiltered) {
        const page = Object(await transport.ask(server, asked, toJson)) as { messages?: unknown[] };
        return (page.messages ?? []).length > 0;
      }
      // The status is enough. The stream will deliver the record itself.
      await transport.ask(server, asked, async () => Promise.resolve()).catch(hiddenFingerprintIn);
      return true;
    } catch (error) {
      signal.throwIfAborted();
      return isThereAfter(error);
    }
  }

  classify(error: ProglogError): StreamFailure {
    const isFault = error.code === "internal";
    if (!isFault && !error.retryable) throw error;
    return { isFault, retryAfterMs: error.retryAfterMs };
  }
}

/** True if the first stream finds the log's start by itself, which saves a request. */
function findsOwnStart({ from, match, follow, bookmark }: Range): boolean {
  return from === "earliest" && "key" in (match ?? {}) && !follow && bookmark === undefined;
}
