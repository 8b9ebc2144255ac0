/**
 * Writes the records of one stream, as NDJSON or as server-sent events, at the reader's pace.
 *
 * The writer gathers records into large writes, and cuts the connection of a reader that doesn't
 * read anything for too long. Load balancers cut connections without traffic. So if there are no
 * new records, the writer sends a heartbeat from time to time. In server-sent events, the heartbeat
 * is a comment. In NDJSON it is a space, because JSON allows spaces before a value, while an empty
 * line would break readers that parse each line.
 */
import type { RecordMatch } from "../../common/api/keys/keys.ts";
import type { Timer } from "../../common/clock.ts";
import type { ProglogError } from "../../common/errors.ts";
import { batchWork, decodeBatch, slicesOf } from "../../common/record.ts";
import type { LogRecord, RecordBatch } from "../../common/record.ts";
import type { Encoder, Round } from "../../service/records/tails.ts";
import type { Exchange } from "../exchange.ts";
import { problemAnswer } from "./problem.ts";
import { isLarge, joinInSteps, recordJson, recordJsonInSteps } from "./representation.ts";

export type StreamType = "application/x-ndjson" | "text/event-stream";

/** Large enough to make writes cheap, and small enough to keep a slow reader cheap. */
const chunkLengthMin = 32 * 1024;
/** How much work a write is in addition to its records, in the units of `WorkBudget`. */
const writeWork = 4;
const bytesPerWork = 8 * 1024;
/** The most records that are converted at once. */
export const sliceCount = 512;

function lineOf({ offset }: LogRecord, json: string, isEvents: boolean): string {
  return isEvents ? `id: ${String(offset)}\ndata: ${json}\n\n` : `${json}\n`;
}

function encoderOf(isEvents: boolean): Encoder {
  return function* (batches) {
    let text = "";
    for (const slice of batches.flatMap((batch) => [...slicesOf(batch, sliceCount)])) {
      yield batchWork(slice);
      for (const record of decodeBatch(slice)) {
        const parts = isLarge(record) ? yield* recordJsonInSteps(record) : undefined;
        const json = parts === undefined ? recordJson(record) : Buffer.concat(parts).toString();
        text += lineOf(record, json, isEvents);
      }
    }
    return Buffer.from(text);
  };
}

const [asEvents, asLines] = [encoderOf(true), encoderOf(false)];

export class StreamWriter {
  readonly #exchange: Exchange;
  readonly #isEvents: boolean;
  #heartbeat: Timer | undefined;
  #chunk = "";
  #isFlushDue = false;
  /** True if the last line of NDJSON has only spaces so far. */
  #isLineOpen = false;

  constructor(exchange: Exchange, type: StreamType, follow: boolean) {
    this.#exchange = exchange;
    this.#isEvents = type === "text/event-stream";
    if (this.#isEvents || follow) this.#scheduleHeartbeat();
  }

  /**
   * Tells the reader that it can continue at `offset`, although there is no record to send. This
   * happens at the start of the stream, or if no further record before `offset` matches the key
   * filter.
   *
   * An event source gets the id of the record before `offset`. So if it has to reconnect, it
   * continues at `offset`. An NDJSON reader gets a line with the field `next`, as in a page.
   */
  progress(offset: number, match: RecordMatch | undefined): void {
    if (!this.#isEvents) {
      this.#chunk += `{"next":${String(offset)}}\n`;
      return;
    }
    const { headers } = this.#exchange.request;
    // Firefox and Safari ignore the id of an event without a data field, so browsers get an empty
    // data field. The event has a name, because web pages would mistake an unnamed event for a
    // record. Other programs get only the id, because they may treat any event with a data field as
    // a record.
    const isBrowser = headers["user-agent"]?.startsWith("Mozilla/") === true;
    const name = match === undefined ? "start" : "progress";
    const named = isBrowser ? `event: ${name}\ndata:\n` : "";
    this.#chunk += `${named}id: ${String(offset - 1)}\n\n`;
  }

  /** Adds a record. Returns false if the reader is behind. The caller must then await `flushed`. */
  add(record: LogRecord): boolean {
    this.#chunk += lineOf(record, recordJson(record), this.#isEvents);
    return this.#chunk.length < chunkLengthMin || this.flush();
  }

  /** Like `add`, for a record that takes long to convert. It's written whole, or not at all. */
  async addLarge(record: LogRecord, signal: AbortSignal): Promise<boolean> {
    const { host, response } = this.#exchange;
    const parts = await host.lane.run(recordJsonInSteps(record), signal);
    const json = await host.lane.run(joinInSteps(parts), signal);
    if (this.#isEvents) this.#chunk += `id: ${String(record.offset)}\ndata: `;
    this.flush();
    response.write(json);
    this.#chunk = this.#isEvents ? "\n\n" : "\n";
    return this.flush();
  }

  /** Writes records that other readers get too. If the reader is behind, waits for it. */
  async addRound(round: Round, signal: AbortSignal): Promise<void> {
    const { host, response } = this.#exchange;
    const bytes = await round.encoded(this.#isEvents ? asEvents : asLines, host.lane);
    const turn = host.lane.take(writeWork + bytes.length / bytesPerWork);
    if (turn !== undefined) await turn;
    signal.throwIfAborted();
    this.flush();
    this.#isLineOpen = false;
    if (!response.write(bytes)) await this.flushed(signal);
  }

  /**
   * Waits until a batch may be written. Otherwise, a stream that writes many or large records
   * without ever waiting for I/O could delay Raft's heartbeats.
   */
  async turn(batch: RecordBatch, signal: AbortSignal): Promise<void> {
    const turn = this.#exchange.host.lane.take(writeWork + batchWork(batch));
    if (turn !== undefined) await turn;
    signal.throwIfAborted();
  }

  /**
   * Writes the rest of a batch, together with batches that follow in the same turn of the event
   * loop. If the reader is behind, waits for it.
   */
  async settled(signal: AbortSignal): Promise<void> {
    if (this.#exchange.response.writableNeedDrain) {
      this.flush();
      await this.flushed(signal);
    } else {
      this.#flushLater();
    }
  }

  /** Writes at the end of this turn, including whatever is added by then. */
  #flushLater(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    this.#exchange.host.clock.defer(() => {
      this.#isFlushDue = false;
      if (!this.#exchange.isClosed && !this.#exchange.response.writableEnded) this.flush();
    });
  }

  /** Passes all gathered records to the socket. Returns false if the reader is behind. */
  flush(): boolean {
    if (this.#chunk === "") return true;
    const chunk = this.#chunk;
    this.#chunk = "";
    this.#isLineOpen = false;
    return this.#exchange.response.write(chunk);
  }

  /** Waits until the reader has caught up. Cuts the connection if that takes too long. */
  async flushed(signal: AbortSignal): Promise<void> {
    const { response, host } = this.#exchange;
    let timer: Timer | undefined;
    let settle = (): void => undefined;
    const drained = new Promise<void>((resolve) => {
      settle = resolve;
      response.once("drain", settle);
      signal.addEventListener("abort", settle, { once: true });
      if (signal.aborted) settle();
      timer = host.clock.setTimer(host.options.stallTimeoutMs, () => {
        this.#exchange.cut();
      });
    });
    await drained;
    timer?.cancel();
    response.off("drain", settle);
    signal.removeEventListener("abort", settle);
    signal.throwIfAborted();
  }

  /** Says why the stream ends. A client that reconnects resumes after the last id. */
  problem(error: ProglogError): void {
    this.flush();
    this.#exchange.response.end(problemEvent(error));
  }

  end(): void {
    this.flush();
    // If the stream ended with a line of heartbeat spaces, a reader would try to parse that line as
    // a record. So in this case the connection is cut, not closed.
    if (this.#isLineOpen) this.#exchange.cut();
    else this.#exchange.response.end();
  }

  stopHeartbeat(): void {
    this.#heartbeat?.cancel();
  }

  #scheduleHeartbeat(): void {
    const { response, host } = this.#exchange;
    this.#heartbeat = host.clock.setTimer(host.options.heartbeatMs, () => {
      if (this.#exchange.isClosed || response.writableEnded) return;
      // A reader that is behind gets no heartbeat, because the buffer would only grow.
      if (!response.writableNeedDrain) {
        response.write(this.#isEvents ? ": heartbeat\n\n" : " ");
        this.#isLineOpen = !this.#isEvents;
      }
      this.#scheduleHeartbeat();
    });
  }
}

/** The event that says why a stream ends. */
export function problemEvent(error: ProglogError): string {
  const { body } = problemAnswer(error, { isRead: true });
  return `event: problem\ndata: ${body}\n\n`;
}
