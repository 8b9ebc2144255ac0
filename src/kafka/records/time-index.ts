/**
 * Finds the first record of a log whose own time isn't older than a given one.
 *
 * Producers' times can run backwards, so a binary search doesn't work. Instead, the index keeps the
 * highest time of each MiB. It is only in memory, and grows when a search needs more of the log.
 */
import type { Lane } from "../../common/work-budget.js";
import { nextRecordPosition, slicesOf } from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";
import { latestTimeOf, recordTime } from "../../common/record-time.js";
import type { LogService } from "../../service/api.js";
import { sliceCount } from "./batch-layout.js";
import { batchesFrom } from "./partitions.js";

const stretchBytes = 1024 * 1024;

/** The records from `from` to just before `to`. */
interface Stretch {
  readonly from: number;
  to: number;
  bytes: number;
  highestMs: number;
}

export interface TimedOffset {
  readonly offset: number;
  readonly timeMs: number;
}

export class TimeIndex {
  readonly #records: LogService;
  readonly #lane: Lane;
  #stretches: Stretch[] = [];
  /** The step that is under way. All searches share it. */
  #growing: Promise<void> | undefined;
  #isCompleting = false;

  constructor(records: LogService, lane: Lane) {
    this.#records = records;
    this.#lane = lane;
  }

  /**
   * Searches the records that the log has now.
   *
   * @param mayGoOn Asked before each step.
   * @returns Undefined if all records are older, or "unfinished" if the search was ended.
   * @throws ProglogError
   */
  async find(
    timeMs: number,
    mayGoOn: () => boolean,
  ): Promise<TimedOffset | undefined | "unfinished"> {
    const { endOffset } = this.#records.bounds();
    // All records before `from` are too old. The stretches before `at` have been looked at.
    let [from, at, stretches] = [0, 0, this.#stretches];
    while (mayGoOn()) {
      from = Math.max(from, this.#records.bounds().startOffset);
      if (from >= endOffset) return undefined;
      if (stretches !== this.#stretches) [at, stretches] = [0, this.#stretches];
      const isPassed = (one: Stretch | undefined): boolean =>
        one !== undefined && (one.to <= from || one.highestMs < timeMs);
      // The last stretch may still grow, so the next round looks at it again.
      while (at < stretches.length - 1 && isPassed(stretches[at])) at += 1;
      const stretch = stretches[at];
      const to = stretch?.to ?? 0;
      if (stretch !== undefined && !isPassed(stretch)) {
        const found = await this.#scan(Math.max(from, stretch.from), to, timeMs);
        if (found !== undefined) return found;
      } else if (to < endOffset) await this.#grow();
      from = Math.max(from, to);
    }
    return "unfinished";
  }

  /** Finds the first record with the highest time. Otherwise like `find`. */
  async findHighest(mayGoOn: () => boolean): Promise<TimedOffset | undefined | "unfinished"> {
    if ((await this.find(Infinity, mayGoOn)) === "unfinished") return "unfinished";
    const { startOffset } = this.#records.bounds();
    const [first, ...others] = this.#stretches.filter(({ to }) => to > startOffset);
    if (first === undefined) return undefined;
    let highestMs = others.reduce((ms, one) => Math.max(ms, one.highestMs), -Infinity);
    // The first stretch may have its time from a record that is trimmed.
    for await (const slice of this.#slices(startOffset)) {
      highestMs = Math.max(highestMs, latestTimeOf(slice));
      if (slice.offset + slice.count >= first.to) break;
    }
    const found = await this.find(highestMs, mayGoOn);
    // Only a trim in the meantime can have removed the record.
    return found ?? this.findHighest(mayGoOn);
  }

  /** Indexes the rest of the log in the background, so that the next search is quick. */
  complete(signal: AbortSignal): void {
    if (this.#isCompleting) return;
    this.#isCompleting = true;
    void this.find(Infinity, () => !signal.aborted)
      // The next search runs into the same error, and reports it.
      .catch(() => undefined)
      .finally(() => (this.#isCompleting = false));
  }

  async #scan(from: number, to: number, timeMs: number): Promise<TimedOffset | undefined> {
    for await (const slice of this.#slices(from)) {
      for (let [ordinal, at] = [0, 0]; ordinal < slice.count; ordinal += 1) {
        const ownMs = recordTime(slice, at);
        if (ownMs >= timeMs) return { offset: slice.offset + ordinal, timeMs: ownMs };
        at = nextRecordPosition(slice.records, at);
      }
      if (slice.offset + slice.count >= to) break;
    }
    return undefined;
  }

  async #grow(): Promise<void> {
    await (this.#growing ??= this.#addStretch().finally(() => (this.#growing = undefined)));
  }

  async #addStretch(): Promise<void> {
    const { startOffset } = this.#records.bounds();
    if ((this.#stretches[0]?.to ?? Infinity) <= startOffset) {
      this.#stretches = this.#stretches.filter(({ to }) => to > startOffset);
    }
    let last = this.#stretches.at(-1);
    for await (const slice of this.#slices(last?.to ?? 0)) {
      if (last === undefined || last.bytes >= stretchBytes) {
        last = { from: slice.offset, to: slice.offset, bytes: 0, highestMs: -Infinity };
        this.#stretches.push(last);
      }
      last.to = slice.offset + slice.count;
      last.bytes += slice.records.length;
      last.highestMs = Math.max(last.highestMs, latestTimeOf(slice));
      if (last.bytes >= stretchBytes) return;
    }
  }

  /** Starts later if `from` has been trimmed. */
  async *#slices(from: number): AsyncGenerator<RecordBatch, void> {
    const offset = Math.max(from, this.#records.bounds().startOffset);
    for await (const batch of batchesFrom(this.#records, offset)) {
      for (const slice of slicesOf(batch, sliceCount)) {
        await this.#lane.take(1 + slice.count / 128 + slice.records.length / 16_384);
        yield slice;
      }
    }
  }
}
