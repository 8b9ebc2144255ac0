/**
 * One pass of compaction over a log. It notes the newest offset of each key among the new records,
 * and then removes the older records of these keys, oldest segment first. It also removes the
 * tombstones that have expired.
 *
 * Invariants: a record is removed only if a later one has its key, or if it's a tombstone whose
 * key's earlier records were removed `tombstoneMs` ago. The log's last record, records without a
 * key, and the tombstones of erasures stay.
 * Tested in `test/unit/service/cleaning/compaction.test.ts`: "keeps each key's newest record and
 * those without a key, with offsets and times", "a tombstone goes `tombstoneMs` after its pass,
 * even in a quiet log".
 */
import { present } from "../../common/assert.js";
import { nextRecordPosition, recordAttributes, valuePosition } from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";
import type { RemovalSettings } from "../../machine/cleaning-table.js";
import type { Replica } from "../../replica/replica.js";
import type { CompactionRow } from "../../storage/checkpoint/rows.js";
import { isTrimmedError } from "../../storage/commit-log/trimmed.js";
import type { Dates } from "./dates.js";
import { hasKeyAt, KeyOffsets } from "./key-offsets.js";
import type { Rewriter, Verdict } from "./rewriter.js";

export interface PassParts {
  readonly replica: Replica;
  readonly rewriter: Rewriter;
  readonly dates: Dates;
  /** For the keys of one pass. */
  readonly memoryBytes: number;
}

const readBytes = 256 * 1024;
/** The share of reading the keys in the time of a pass. */
const keysShare = 0.3;
/** If there are more, the oldest passes count as the one after them. */
const passesMax = 32;

/** The settings that Kafka's clients have given to the topic of a log. */
export function configOf({ logTable }: Replica, log: number): Readonly<Record<string, string>> {
  return logTable.settingsOf(logTable.firstPartitionOf(log))?.config ?? {};
}

/** The passes of a log whose tombstones have expired. */
export function expiredPasses(
  { replica, dates }: Pick<PassParts, "replica" | "dates">,
  log: number,
): CompactionRow["passes"] {
  const { tombstoneMs } = replica.cleaning.settingsOf(log);
  const { passes } = replica.cleaning.compactionOf(log);
  const live = passes.findIndex(({ atMs }) => dates.expiryOf(atMs, tombstoneMs) > dates.nowMs());
  return live < 0 ? passes : passes.slice(0, live);
}

export class CompactionPass {
  /** An offset that shows how far the pass has come, between the row's `offset` and its end. */
  reached: number;
  readonly #parts: PassParts;
  readonly #log: number;
  readonly #row: CompactionRow;
  readonly #settings: RemovalSettings;
  readonly #expired: CompactionRow["passes"];
  /** Kafka's programs store empty values that mean something. */
  readonly #isNullOnly: boolean;
  readonly #lastOffset: number;
  /** The lowest tombstone that stays, and the highest one that could go later. */
  readonly #kept = { lowest: Infinity, highest: -1 };

  constructor(parts: PassParts, log: number) {
    const { cleaning, logs } = parts.replica;
    this.#parts = parts;
    this.#log = log;
    this.#row = cleaning.compactionOf(log);
    this.#settings = cleaning.settingsOf(log);
    this.#expired = expiredPasses(parts, log);
    this.#isNullOnly = configOf(parts.replica, log)["cleanup.policy"]?.includes("compact") === true;
    this.#lastOffset = logs.boundsOf(log).endOffset - 1;
    this.reached = this.#row.offset;
  }

  /**
   * Compacts up to an offset, or as far as the memory allows. If that is compacted already, the
   * pass only removes tombstones.
   *
   * @throws ProglogError, DamageError, DiskError, SettingsChanged
   */
  async run(wanted: number): Promise<void> {
    const { replica, rewriter } = this.#parts;
    const [log, row] = [this.#log, this.#row];
    const { generation } = replica.logs.at(log);
    const { keys, offset } = await this.#readKeys(Math.max(row.offset, wanted));
    const expiredBelow = this.#expired.at(-1)?.offset ?? 0;
    const [from, to] = offset > row.offset ? [0, offset] : [row.tombstoneOffset, expiredBelow];
    const judge = this.#judge(keys, { offset, expiredBelow });
    const choice = { settings: this.#settings, judge, merges: true };
    const first = Math.max(from, replica.logs.boundsOf(log).startOffset - 1);
    const keysReached = this.reached;
    for (let next = first; next < to;) {
      next = await rewriter.rewriteOrMakeRoom(log, { from: next, to }, choice);
      this.reached =
        keysReached + (offset - keysReached) * Math.min(1, (next - first) / (to - first));
    }
    // Whoever waits for the pass expects the old files to be gone.
    if (replica.logs.has(log) && replica.logs.at(log).generation !== generation) {
      await replica.checkpoint(true);
    }
    const tombstoneOffset = Math.max(from, Math.min(this.#kept.lowest, to));
    const passes = this.#passesAfter(offset);
    await rewriter.change({ type: "passed", log, offset, tombstoneOffset, passes });
  }

  /** @returns The keys of the new records below `offset`, which is `to` unless memory is short. */
  async #readKeys(to: number): Promise<{ readonly keys: KeyOffsets; readonly offset: number }> {
    const { replica, rewriter, memoryBytes: bytesMax } = this.#parts;
    const { logs } = replica;
    const [log, from] = [this.#log, this.#row.offset];
    const keyBytes = logs.bytesOf(log);
    const count = Math.min(to - from, keyBytes);
    const keys = new KeyOffsets({ bytesMax, count, keyBytes }, replica.appliedIndex);
    let [offset, end] = [from, to];
    const add = ({ offset: first, count: length, records }: RecordBatch): void => {
      for (let at = 0, next = first; at < records.length && next < end; next += 1) {
        if (hasKeyAt(records, at) && !keys.set(records, at, next)) end = next;
        at = nextRecordPosition(records, at);
      }
      offset = first + length;
    };
    while ((offset = Math.max(offset, logs.boundsOf(log).startOffset)) < end) {
      for (const batch of await logs.at(log).read(offset, readBytes).catch(noneIfTrimmed)) {
        const pause = rewriter.paced(batch, add);
        if (pause !== undefined) await pause;
      }
      this.reached = from + (Math.min(offset, end) - from) * keysShare;
    }
    return { keys, offset: end };
  }

  #judge(keys: KeyOffsets, below: Record<"offset" | "expiredBelow", number>) {
    const { cleaning } = this.#parts.replica;
    const [kept, erasures] = [this.#kept, new Set(cleaning.erasuresOf(this.#log).keys())];
    return (offset: number, records: Buffer, position: number): Verdict => {
      if (offset >= below.offset || !hasKeyAt(records, position)) return "keep";
      if (erasures.size > 0 && erasures.has(offset)) return "keep";
      if (keys.get(records, position) > offset) return "remove";
      if (!isTombstone(records, position, this.#isNullOnly)) return "keep";
      const isLast = offset === this.#lastOffset;
      if (offset < below.expiredBelow && !isLast) return "purge";
      kept.lowest = Math.min(kept.lowest, offset);
      if (!isLast) kept.highest = Math.max(kept.highest, offset);
      return "keep";
    };
  }

  /** The passes that still have tombstones, with this one if it has any of its own. */
  #passesAfter(offset: number): CompactionRow["passes"] {
    const { dates } = this.#parts;
    const live = this.#row.passes.slice(this.#expired.length);
    if (this.#kept.highest < (live.at(-1)?.offset ?? 0)) return live;
    const atMs = dates.nowMs();
    const expiryOf = (endMs: number): number => dates.expiryOf(endMs, this.#settings.tombstoneMs);
    const earlier = live.filter((pass) => expiryOf(pass.atMs) < expiryOf(atMs));
    return [...earlier, { offset, atMs }].slice(-passesMax);
  }
}

/** True if the value is null. Unless only that counts, it may also be empty, or JSON's null. */
function isTombstone(records: Buffer, position: number, isNullOnly: boolean): boolean {
  const attributes = present(records[position + 4], "a record has attributes");
  if ((attributes & recordAttributes.isNull) !== 0) return true;
  if (isNullOnly) return false;
  const end = nextRecordPosition(records, position);
  const start = valuePosition(records, position, end);
  const isJson = (attributes & recordAttributes.isJson) !== 0;
  if (!isJson || end - start > 64) return start === end;
  return /^(?:\s*null\s*)?$/.test(records.toString("latin1", start, end));
}

function noneIfTrimmed(error: unknown): RecordBatch[] {
  if (isTrimmedError(error)) return [];
  throw error;
}
