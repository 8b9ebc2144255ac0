/**
 * Proposes the appends of a series on the leader, so that they share a commit (ADR-0070).
 *
 * Invariant: an append without conditions is proposed only behind all earlier ones of its series,
 * in the same turn of the event loop. Raft commits a prefix of a leader's log. So however often a
 * series is sent, and however late a try arrives, no such append overtakes an earlier one.
 */
import { bytesOfSeries, seriesCountMax } from "../../common/api/series.ts";
import type { SeriesAppend, SeriesRequest, SeriesResult } from "../../common/api/series.ts";
import { invalid, ProglogError } from "../../common/errors.ts";
import { countRecords } from "../../common/record.ts";
import type { Span } from "../../observability/tracing.ts";
import type { LogService } from "../api.ts";
import { checkBytes } from "./append-checks.ts";
import type { ReplicatedLogParts } from "./log-handle.ts";
import { producerFrom, namedProducer } from "./producer.ts";
import type { ProducerSequence } from "./producer.ts";

interface Checked extends Pick<SeriesAppend, "ifUnchanged"> {
  readonly records: Buffer;
  readonly producer: ProducerSequence;
}

const notTried: SeriesResult = { outcome: "not_applied", code: "unavailable" };

export class SeriesAppends {
  readonly #parts: ReplicatedLogParts;

  constructor(parts: ReplicatedLogParts) {
    this.#parts = parts;
  }

  /** @throws ProglogError `invalid-request`, `record-too-large`. Nothing is appended then. */
  async produce(log: LogService, request: SeriesRequest, span?: Span): Promise<SeriesResult[]> {
    const { replica, options } = this.#parts;
    const { length } = request.appends;
    if (length === 0 || length > seriesCountMax) {
      throw invalid(`A series must have 1 to ${seriesCountMax} appends.`);
    }
    checkBytes(bytesOfSeries(request), options);
    let isBroken = false;
    const results = request.appends.map(check).map(async (append, nth) => {
      if (isBroken) return notTried;
      const { pendingAppendBytes } = replica;
      const result = this.#produce(log, append, nth === 0 ? span : undefined);
      const isProposed = replica.pendingAppendBytes > pendingAppendBytes;
      if (isProposed || append.ifUnchanged !== undefined) return result;
      isBroken = replica.state.repeatOf(append.producer, request.logId)?.type !== "duplicate";
      return result;
    });
    return Promise.all(results);
  }

  async #produce(log: LogService, append: Checked, span?: Span): Promise<SeriesResult> {
    try {
      countRecords(append.records, this.#parts.options.recordBytesMax);
      const receipt = await log.produce({ ...append, span, forwarded: true });
      const { offset, count, timestampMs, isDuplicate: duplicate = false } = receipt;
      return { outcome: "applied", offset, count, timestampMs, duplicate };
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      // `sequence-too-old` always refuses this try. Its `outcome` describes the earlier tries.
      const isRefused = error.outcome === "not_applied" || error.code === "sequence-too-old";
      return { outcome: isRefused ? "not_applied" : "unknown", code: error.code };
    }
  }
}

function check({ records, ifUnchanged, ...names }: SeriesAppend): Checked {
  const producer = producerFrom(names, namedProducer);
  if (producer === undefined) {
    throw invalid("Each append of a series needs an idempotency key or a producer.");
  }
  const { buffer, byteOffset, length } = records;
  return { records: Buffer.from(buffer, byteOffset, length), ifUnchanged, producer };
}
