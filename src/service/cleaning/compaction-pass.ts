/**
 * One pass of compaction over a log. It notes the newest offset of each key among the dirty
 * records, and then removes the older records of these keys, oldest segment first. It also removes
 * the tombstones that have expired.
 *
 * If the keys don't fit in memory, the pass takes them in rounds. Each round but the last only
 * marks the records that its keys replace, so a segment is still written once.
 *
 * Invariants: a record is removed only if a later one has its key, or if it's a tombstone whose
 * key's earlier records were removed `tombstoneMs` ago. The log's last record, records without a
 * key, and the tombstones of erasures stay.
 * Tested in `test/unit/service/cleaning/compaction.test.ts`: "keeps each key's newest record and
 * those without a key, with offsets and times", "a tombstone goes `tombstoneMs` after its pass,
 * even in a quiet log".
 */
import { present } from "../../common/assert.ts";
import {
  detailAttributes,
  nextRecordPosition,
  recordAttributes,
  valuePosition,
} from "../../common/record.ts";
import { formatVersionNext } from "../../common/formats.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Replica } from "../../replica/replica.ts";
import type { RemovalSettings } from "../../state-machine/cleaning/table.ts";
import type { CompactionRow } from "../../storage/checkpoint/rows.ts";
import { noneIfTrimmed } from "../../storage/commit-log/trimmed.ts";
import type { Deadlines } from "./deadlines.ts";
import { hasKeyAt, KeyOffsets } from "./key-offsets.ts";
import { OffsetBitmap } from "./offset-bitmap.ts";
import { SettingsChanged } from "./rewriter.ts";
import type { Rewriter, Verdict } from "./rewriter.ts";

export interface PassParts {
  readonly replica: Replica;
  readonly rewriter: Rewriter;
  readonly deadlines: Deadlines;
  /** The memory limit for the key map and the offset bitmap of one pass. */
  readonly memoryBytes: number;
}

type Range = Readonly<Record<"from" | "to", number>>;

/** As many keys as fit in memory, from the records before `offset`. */
interface Round {
  readonly keys: KeyOffsets;
  readonly offset: number;
}

/**
 * Which values count as tombstones in records that weren't written through Kafka. A record with
 * the `isNull` attribute is always a tombstone.
 */
type TombstoneRule = "none" | "json-null" | "json-null-or-empty";

const readBytes = 256 * 1024;
/** The estimated fraction of a pass's time that is spent reading keys. */
const keysShare = 0.3;
/** The fraction of a pass's memory that the offset bitmap gets. */
const bitmapShare = 1 / 4;
/** The number of passes to remember. Older ones are merged into the oldest remaining pass. */
const passesMax = 32;

/** The settings that Kafka's clients have given to the topic of a log. */
export function configOf(
  { state: { logTable } }: Replica,
  log: number,
): Readonly<Record<string, string>> {
  return logTable.settingsOf(logTable.firstPartitionOf(log))?.config ?? {};
}

/** The passes of a log whose tombstones have expired. */
export function expiredPasses(
  { replica, deadlines }: Pick<PassParts, "replica" | "deadlines">,
  log: number,
): CompactionRow["passes"] {
  const { tombstoneMs } = replica.state.cleaning.settingsOf(log);
  const { passes } = replica.state.cleaning.compactionOf(log);
  const live = passes.findIndex(
    ({ atMs }) => deadlines.expiryOf(atMs, tombstoneMs) > deadlines.nowMs(),
  );
  return live < 0 ? passes : passes.slice(0, live);
}

export class CompactionPass {
  /** The progress of the pass, as an offset between the row's `offset` and the pass's end. */
  reached: number;
  readonly #parts: PassParts;
  readonly #log: number;
  readonly #row: CompactionRow;
  readonly #settings: RemovalSettings;
  readonly #expired: CompactionRow["passes"];
  readonly #rule: TombstoneRule;
  /** The offsets of the records that earlier rounds found to be superseded. */
  readonly #replaced: OffsetBitmap;
  readonly #lastOffset: number;
  /** The lowest tombstone that stays, and the highest one that could go later. */
  readonly #kept = { lowest: Infinity, highest: -1 };

  constructor(parts: PassParts, log: number) {
    const { logs } = parts.replica;
    const { cleaning } = parts.replica.state;
    this.#parts = parts;
    this.#log = log;
    this.#row = cleaning.compactionOf(log);
    this.#settings = cleaning.settingsOf(log);
    this.#expired = expiredPasses(parts, log);
    this.#rule = tombstoneRuleOf(configOf(parts.replica, log));
    this.#replaced = new OffsetBitmap(parts.memoryBytes * bitmapShare);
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
    const { keys, offset } = await this.#readInRounds(Math.max(row.offset, wanted));
    const expiredBelow = this.#expired.at(-1)?.offset ?? 0;
    const [from, to] = offset > row.offset ? [0, offset] : [row.tombstoneOffset, expiredBelow];
    const judge = this.#judge(keys, { offset, expiredBelow });
    const choice = { settings: this.#settings, judge, merges: true };
    const first = Math.max(from, replica.logs.boundsOf(log).startOffset - 1);
    const keysReached = this.reached;
    for (let next = first; next < to;) {
      await this.#announce(offset);
      next = await rewriter.rewriteOrMakeRoom(log, { from: next, to }, choice);
      this.reached =
        keysReached + (offset - keysReached) * Math.min(1, (next - first) / (to - first));
    }
    // Callers that wait for the pass expect the old files to be deleted.
    if (replica.logs.has(log) && replica.logs.at(log).generation !== generation) {
      await replica.checkpoint(true);
    }
    const tombstoneOffset = Math.max(from, Math.min(this.#kept.lowest, to));
    const passes = this.#passesAfter(offset);
    await rewriter.change({ type: "passed", log, offset, tombstoneOffset, passes });
  }

  /** A reader that stops before this offset must learn that keys may have moved beyond its end. */
  async #announce(reach: number): Promise<void> {
    const { replica, rewriter } = this.#parts;
    const known = replica.state.cleaning.compactionOf(this.#log);
    const isNews = reach > Math.max(known.offset, known.reach ?? 0);
    if (isNews && replica.state.format >= formatVersionNext)
      await rewriter.change({ type: "reach", log: this.#log, reach });
  }

  /** @returns The last round. It ends at `to`, unless the offset bitmap runs out of memory too. */
  async #readInRounds(to: number): Promise<Round> {
    for (let from = this.#row.offset; ;) {
      const { keys, offset } = await this.#readKeys({ from, to });
      if (offset === to) return { keys, offset };
      await this.#eachKeyed({ from: 0, to: offset }, (at, records, position) => {
        if (keys.get(records, position) > at) this.#replaced.add(at);
        return !this.#replaced.isFull;
      });
      if (this.#replaced.isFull) return { keys, offset };
      from = offset;
    }
  }

  async #readKeys(range: Range): Promise<Round> {
    const { replica, memoryBytes } = this.#parts;
    const bytesMax = memoryBytes * (1 - bitmapShare);
    const keyBytes = replica.logs.bytesOf(this.#log);
    const count = Math.min(range.to - range.from, keyBytes);
    const keys = new KeyOffsets({ bytesMax, count, keyBytes }, replica.appliedIndex);
    const start = this.#row.offset;
    const offset = await this.#eachKeyed(range, (at, records, position) => {
      this.reached = start + (at - start) * keysShare;
      return keys.set(records, position, at);
    });
    return { keys, offset };
  }

  /** Visits the records with keys. @returns The offset at which `visit` said false, or `to`. */
  async #eachKeyed(
    { from, to }: Range,
    visit: (offset: number, records: Buffer, position: number) => boolean,
  ): Promise<number> {
    const { replica, rewriter } = this.#parts;
    const { logs } = replica;
    const { cleaning } = replica.state;
    const log = this.#log;
    let offset = from;
    let end = to;
    const add = ({ offset: first, count, records }: RecordBatch): void => {
      for (let at = 0, next = first; at < records.length && next < end; next += 1) {
        if (hasKeyAt(records, at) && !visit(next, records, at)) end = next;
        at = nextRecordPosition(records, at);
      }
      offset = first + count;
    };
    while ((offset = Math.max(offset, logs.boundsOf(log).startOffset)) < end) {
      if (!cleaning.hasSettings(log, this.#settings)) throw new SettingsChanged();
      for (const batch of await logs.at(log).read(offset, readBytes).catch(noneIfTrimmed)) {
        const pause = rewriter.paced(batch, add);
        if (pause !== undefined) await pause;
      }
    }
    return end;
  }

  #judge(keys: KeyOffsets, below: Record<"offset" | "expiredBelow", number>) {
    const { cleaning } = this.#parts.replica.state;
    const [kept, erasures] = [this.#kept, new Set(cleaning.erasuresOf(this.#log).keys())];
    return (offset: number, records: Buffer, position: number): Verdict => {
      if (offset >= below.offset || !hasKeyAt(records, position)) return "keep";
      if (erasures.size > 0 && erasures.has(offset)) return "keep";
      if (keys.get(records, position) > offset || this.#replaced.has(offset)) return "remove";
      if (!isTombstone(records, position, this.#rule)) return "keep";
      const isLast = offset === this.#lastOffset;
      if (offset < below.expiredBelow && !isLast) return "purge";
      kept.lowest = Math.min(kept.lowest, offset);
      if (!isLast) kept.highest = Math.max(kept.highest, offset);
      return "keep";
    };
  }

  /** The passes that still have tombstones, with this one if it has any of its own. */
  #passesAfter(offset: number): CompactionRow["passes"] {
    const { deadlines } = this.#parts;
    const live = this.#row.passes.slice(this.#expired.length);
    if (this.#kept.highest < (live.at(-1)?.offset ?? 0)) return live;
    const atMs = deadlines.nowMs();
    const expiryOf = (endMs: number): number =>
      deadlines.expiryOf(endMs, this.#settings.tombstoneMs);
    const earlier = live.filter((pass) => expiryOf(pass.atMs) < expiryOf(atMs));
    return [...earlier, { offset, atMs }].slice(-passesMax);
  }
}

function tombstoneRuleOf(config: Readonly<Record<string, string>>): TombstoneRule {
  if (config["cleanup.policy"]?.includes("compact") === true) return "none";
  // With LogAppendTime, Kafka records have no timestamp of their own, so they look like ours.
  return config["message.timestamp.type"] === "LogAppendTime" ? "json-null" : "json-null-or-empty";
}

/** Kafka applications use empty values as data. Only their records have detail attributes. */
function isTombstone(records: Buffer, position: number, rule: TombstoneRule): boolean {
  const attributes = present(records[position + 4], "a record has attributes");
  if ((attributes & recordAttributes.isNull) !== 0) return true;
  if (rule === "none") return false;
  const end = nextRecordPosition(records, position);
  const start = valuePosition(records, position, end);
  const isJson = (attributes & recordAttributes.isJson) !== 0;
  const isOurs = rule === "json-null-or-empty" && (attributes & detailAttributes) === 0;
  if (!isJson) return isOurs && start === end;
  return end - start <= 64 && /^(?:\s*null\s*)?$/.test(records.toString("latin1", start, end));
}
