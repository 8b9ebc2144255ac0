/**
 * One log, as an HTTP client uses it. `HttpClient` itself is the default log, and makes the named
 * logs.
 *
 * All logs of a client share its servers. Each log has its own queues of appends, so a slow append
 * to one log doesn't delay the others.
 */
import type { CursorMove } from "../../common/api/log-description.js";
import type { KeyStream } from "../core/key-stream.js";
import { LogBase } from "../core/log-base.js";
import type { LogLookup } from "../core/log-lookup.js";
import { IdleProducers, waitsForCopies } from "../core/producer-pool.js";
import { HttpAppends } from "./appends.js";
import type { HttpAppendsParts, HttpProduceOptions, HttpReceipt, HttpValue } from "./appends.js";
import { dataPath } from "./bindings.js";
import { HttpConsumer } from "./consumer.js";
import { HttpCursorRecord, recordOf } from "./record.js";
import type { HttpRecord } from "./record.js";
import type { FetchTransport } from "./transport.js";

type StreamTerms = Omit<HttpProduceOptions, "key" | "expectedOffset">;

/** Reads and appends the records of one key. `log.stream(key)` returns one. */
export type HttpRecordStream = KeyStream<HttpRecord, HttpValue, StreamTerms>;

export interface HttpLogParts extends Omit<HttpAppendsParts, "log"> {
  readonly transport: FetchTransport;
}

/**
 * Maximum number of appends with a `w` or `ifUnchanged` under way at once. A browser has only six
 * connections to a server.
 */
const apartMax = 3;

/** Appends to one log and reads it. `client.log(name)` returns one. */
export class HttpLog extends LogBase<HttpRecord, HttpCursorRecord, HttpValue, StreamTerms> {
  readonly #log: LogLookup;
  readonly #appends: HttpAppends;
  /** The queues for appends with a `w` or `ifUnchanged`. */
  readonly #apart: IdleProducers<HttpAppends>;

  constructor(log: LogLookup, parts: HttpLogParts) {
    const makeQueue = (): HttpAppends => new HttpAppends({ ...parts, log });
    // In the other queues, an update with `after` could wait behind later calls that wait for it.
    const updates = new IdleProducers(makeQueue, apartMax);
    super(log, {
      reader: "http",
      read: async (offset, consistency, limits) => {
        const path = dataPath(log, `offset=${String(offset)}&consistency=${consistency}`);
        return parts.transport.get(path, limits, async (answer) => recordOf(await answer.json()));
      },
      records: (range, loop) => new HttpConsumer({ ...parts, log }, range).groups(loop),
      loopOf: (after) => HttpCursorRecord.loopOf(after),
      append: async (key, values, terms, move) =>
        move === undefined
          ? this.#append(values, { ...terms, key })
          : log.watch(updates.run(async (queue) => queue.add(values, { ...terms, key }, move))),
    });
    this.#log = log;
    this.#appends = makeQueue();
    this.#apart = new IdleProducers(makeQueue, apartMax);
  }

  /**
   * Appends a record exactly once. Resolves when it is durable on a majority of the voters.
   *
   * Records are appended in the order of the calls. Calls with `ifUnchanged`, or with a `w` other
   * than `majority`, are an exception, so that they don't delay other calls.
   *
   * @throws ProglogError whose `outcome` says what happened to the record.
   */
  async produce(value: HttpValue, options: HttpProduceOptions = {}): Promise<HttpReceipt> {
    return this.#append([value], options);
  }

  async #append(values: readonly HttpValue[], options: HttpProduceOptions): Promise<HttpReceipt> {
    const { after, ifUnchanged } = Object(options) as HttpProduceOptions;
    const isApart = waitsForCopies(options) || ifUnchanged !== undefined;
    const add = async (move?: Promise<CursorMove>): Promise<HttpReceipt> =>
      isApart
        ? this.#apart.run(async (appends) => appends.add(values, options, move))
        : this.#appends.add(values, options, move);
    if (after === undefined) return this.#log.watch(add());
    const loop = HttpCursorRecord.loopOf(after);
    return this.#log.watch(loop.append(after.offset + 1, this.#log.calls, add));
  }
}
