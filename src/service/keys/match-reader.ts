/**
 * Reads the records that match a key, a prefix or a text, with the help of the index by key.
 *
 * The index says where to look. But the reader scans every record of a range if no index covers the
 * range, if it looks only for a text, or if so many records match that a scan is faster.
 *
 * Invariant: the reader skips an offset only if it has seen the record, or if the index covers the
 * offset and doesn't list it. So it never silently skips a match that has been trimmed.
 */
import type { RecordMatch } from "../../common/api/keys/keys.ts";
import { spansIn } from "../../common/api/keys/record-match.ts";
import type { Span } from "../../common/api/keys/record-match.ts";
import { merged } from "../../common/api/merged-batch.ts";
import type { Lane } from "../../common/work-budget.ts";
import {
  cutOut,
  isHole,
  offsetDeltaBytes,
  partOf,
  slicesOf,
  timeDeltaBytes,
} from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { pieceBytes } from "../../storage/record-cuts.ts";
import type { KeyIndex, KeyMatches } from "../../storage/keys/key-index.ts";

export interface MatchReaderParts {
  readonly match: RecordMatch;
  /** True if the reader accepts joined batches (merged-batch.ts). */
  readonly merges?: boolean | undefined;
  /** Undefined if the log has no index. */
  readonly index: () => Promise<Pick<KeyIndex, "find" | "to"> | undefined>;
  /** Reads the batches from an offset on; undefined if the offset has been trimmed. */
  readonly read: (offset: number, bytesMax: number) => Promise<RecordBatch[] | undefined>;
  /** Shared by all readers of a node. */
  readonly lane: Pick<Lane, "take">;
}

/** If more than 1 / `denseShare` of the records match, the whole range is read. */
const denseShare = 8;
/**
 * With at most `count` matches in `span` records, only the pieces that contain them are read
 * (piece-table.ts). With more, whole batches are read.
 */
const few = { count: 32, span: 4096 };
/** Number of records that one call reads with the help of the index. */
const readsMax = 8;
/** Number of records after which a call returns, even in the middle of a batch. */
export const scanCount = 1024;
/** The cost of a look-up in the index, and of looking at a record, in the units of `WorkBudget`. */
const findWork = 50;
const recordWork = 1 / 8;
const nothing = Buffer.alloc(0);

/** Batches that hold every match from some offset up to `to`. */
interface Candidates {
  readonly batches: readonly RecordBatch[];
  readonly to: number;
}

export class MatchReader {
  readonly #parts: MatchReaderParts;
  /** What the index has found from an offset on. */
  #found: (KeyMatches & { readonly from: number }) | undefined;
  /** What the last call has read, but not looked at yet. */
  #rest: Candidates | undefined;
  /** True if there are many matches, and the last one was in a large batch. */
  #isInBulk = false;

  constructor(parts: MatchReaderParts) {
    this.#parts = parts;
  }

  /**
   * Reads matching records from an offset on. The offset must be below the end of the log.
   *
   * @returns Batches of matching records, followed by an empty batch that says where to continue;
   *   undefined if the next match has been trimmed, or may have been.
   */
  async next(offset: number, bytesMax: number): Promise<RecordBatch[] | undefined> {
    const isContinued = this.#rest?.batches[0]?.offset === offset;
    const candidates = isContinued ? this.#rest : await this.#read(offset, bytesMax);
    if (candidates === undefined) return undefined;
    const { batches, to } = candidates;
    let [taken, count] = [0, 0];
    for (const batch of batches) {
      if (count >= scanCount) break;
      count += isHole(batch) ? 1 : batch.count;
      taken += 1;
    }
    await this.#parts.lane.take(1 + count * recordWork);
    const rest = batches.slice(taken);
    this.#rest = { batches: rest, to };
    const matches: RecordBatch[] = [];
    for (const batch of batches.slice(0, taken)) {
      const steps = spansIn(batch.records, this.#parts.match);
      let step = steps.next();
      for (; step.done !== true; step = steps.next()) await this.#parts.lane.take(step.value);
      matches.push(...pickMatches(batch, step.value, this.#parts.match));
    }
    return [...matches, progressTo(rest[0]?.offset ?? to)];
  }

  async #read(offset: number, bytesMax: number): Promise<Candidates | undefined> {
    const { offsets, to } = await this.#find(offset);
    const isDense = offsets === undefined || offsets.length * denseShare > to - offset;
    if (to > offset && !isDense) return this.#readAt(offsets, to);
    const from = offsets?.[0] ?? offset;
    const isFew = to > offset && (offsets?.length ?? to - offset) <= few.count;
    const batches = await this.#parts.read(from, isFew ? Math.min(bytesMax, pieceBytes) : bytesMax);
    return batches && candidatesOf(this.#parts.merges === true ? merged(batches) : batches, from);
  }

  async #find(offset: number): Promise<KeyMatches> {
    const { match, index: indexOf, lane } = this.#parts;
    if (!("key" in match || "keyPrefix" in match)) return { offsets: undefined, to: offset };
    const known = this.#found;
    if (known !== undefined && known.from <= offset && offset < known.to) {
      return { ...known, offsets: known.offsets?.filter((found) => found >= offset) };
    }
    await lane.take("key" in match ? 1 : findWork);
    const index = await indexOf();
    if (index === undefined || offset >= index.to) return { offsets: undefined, to: offset };
    this.#found = { ...(await index.find(match, offset)), from: offset };
    return this.#found;
  }

  /** Reads the batches of the first few offsets, each from that offset to its last match. */
  async #readAt(offsets: readonly number[], to: number): Promise<Candidates | undefined> {
    const batches: RecordBatch[] = [];
    const areMany = (offsets[few.count] ?? Infinity) - (offsets[0] ?? 0) < few.span;
    // One after the other, because several offsets may be in the same batch.
    for (const offset of offsets.slice(0, readsMax)) {
      if (offset < endOf(batches)) continue;
      const [batch] = (await this.#parts.read(offset, this.#isInBulk ? pieceBytes + 1 : 1)) ?? [];
      if (batch === undefined)
        return batches.length === 0 ? undefined : candidatesOf(batches, offset);
      this.#isInBulk = areMany && batch.records.length > pieceBytes / 4;
      const last = offsets.findLast((one) => one < batch.offset + batch.count) ?? offset;
      batches.push(cutOut(batch, offset, last + 1) ?? batch);
    }
    return candidatesOf(batches, offsets[readsMax] ?? to);
  }
}

function candidatesOf(batches: readonly RecordBatch[], to: number): Candidates {
  const slices = batches.flatMap((batch) => [...slicesOf(batch, scanCount)]);
  return { batches: slices, to: Math.max(to, endOf(batches)) };
}

function endOf(batches: readonly RecordBatch[]): number {
  const last = batches.at(-1);
  return last === undefined ? 0 : last.offset + last.count;
}

/** The matches among at most `scanCount` records, in the form that the reader accepts. */
export function pickMatches(
  batch: RecordBatch,
  spans: readonly Span[],
  { gaps }: RecordMatch,
): RecordBatch[] {
  return gaps === true ? gappedMatchesIn(batch, spans) : matchesIn(batch, spans);
}

/** The matching records of a batch, in as few batches without gaps as possible. */
export function matchesIn(batch: RecordBatch, spans: readonly Span[]): RecordBatch[] {
  return spans.map(({ ordinal, count, start, end }) =>
    partOf(batch, ordinal, count, batch.records.subarray(start, end)),
  );
}

/** The matching records of at most `scanCount` records, in at most one batch. */
function gappedMatchesIn(batch: RecordBatch, spans: readonly Span[]): RecordBatch[] {
  const first = spans[0]?.ordinal;
  if (first === undefined || spans.length === 1) return matchesIn(batch, spans);
  const count = spans.reduce((sum, span) => sum + span.count, 0);
  const records = Buffer.allocUnsafe(spans.reduce((sum, { start, end }) => sum + end - start, 0));
  const offsetDeltas = Buffer.allocUnsafe(count * offsetDeltaBytes);
  let [at, deltaAt] = [0, 0];
  for (const span of spans) {
    at += batch.records.copy(records, at, span.start, span.end);
    for (let nth = 0; nth < span.count; nth += 1) {
      deltaAt = offsetDeltas.writeUInt16BE(span.ordinal - first + nth, deltaAt);
    }
  }
  const { offset, timestampMs, timeDeltas } = batch;
  const gapped = { offset: offset + first, count, timestampMs, records, offsetDeltas };
  if (timeDeltas === undefined) return [gapped];
  const times = spans.map(({ ordinal, count: length }) =>
    timeDeltas.subarray(ordinal * timeDeltaBytes, (ordinal + length) * timeDeltaBytes),
  );
  return [{ ...gapped, timeDeltas: Buffer.concat(times) }];
}

/** A batch without records: there are no further matches before the offset. */
export function progressTo(offset: number): RecordBatch {
  return { offset, count: 0, timestampMs: 0, records: nothing };
}
