/**
 * One pass of `logs accept-damage` over a log, on the leader (ADR-0014). For each segment in turn:
 *
 * 1. Read the copy that the leader serves. If it's intact, the other members repair theirs from it.
 * 2. Otherwise fill its gaps from the other members and from its objects (salvage.ts).
 * 3. If gaps are left and a copy couldn't be read, leave the segment alone, unless forced. The same
 *    holds for an evicted segment without gaps, if the leader may have the wrong store.
 *    It also holds if members still serve records in the gaps (readable.ts).
 * 4. Otherwise propose a rewrite that makes holes of the gaps (replace-segment.ts).
 */
import type { DamageReport, LostRange } from "../../common/api/damage.ts";
import type { Logger } from "../../observability/logger.ts";
import { unknownLog } from "../../replica/refusals.ts";
import { segmentWith } from "../../storage/commit-log/obsolete-files.ts";
import { segmentName } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { keepsKeys } from "../keys/guard.ts";
import type { CopiesParts } from "./copies.ts";
import { replaceSegment } from "./replace-segment.ts";
import type { ReplaceSegmentParts } from "./replace-segment.ts";
import { countIn, salvageSegment } from "./salvage.ts";
import type { SalvagedSegment } from "./salvage.ts";

export interface SearchParts extends CopiesParts, ReplaceSegmentParts {
  readonly logger: Pick<Logger, "warn">;
}

export interface SearchOrder {
  readonly log: number;
  readonly dryRun: boolean;
  readonly force: boolean;
}

const rangesMax = 10_000;
const notesMax = 1000;
/** A note names this many ranges. */
const shownMax = 20;
/** A seal, a compaction or an eviction may each change a segment while it's read. */
const triesMax = 8;

export class DamageSearch {
  readonly order: SearchOrder;
  /** Never rejects. */
  readonly ended: Promise<void>;
  readonly #parts: SearchParts;
  readonly #lost: LostRange[] = [];
  readonly #kept: LostRange[] = [];
  readonly #notes = new Set<string>();
  readonly #counts = { progress: 0, lostCount: 0, repairedCount: 0 };
  #end: Pick<DamageReport, "error"> | undefined;
  #hasChanged = false;

  constructor(parts: SearchParts, order: SearchOrder) {
    this.#parts = parts;
    this.order = order;
    this.ended = this.#run().then(
      () => {
        this.#end = {};
      },
      (error: unknown) => {
        this.#end = { error: (error as Error).message };
      },
    );
  }

  get isDone(): boolean {
    return this.#end !== undefined;
  }

  report(run: string): DamageReport {
    const lists = { lost: [...this.#lost], kept: [...this.#kept], notes: [...this.#notes] };
    return { run, isDone: this.isDone, ...this.#counts, ...lists, ...this.#end };
  }

  async #run(): Promise<void> {
    const { replica } = this.#parts;
    const { log } = this.order;
    const { segments, endOffset } = replica.logs.stateOf(log);
    const from = segments[0]?.baseOffset ?? endOffset;
    for (let offset = from; offset < endOffset; offset = await this.#visit(offset)) {
      this.#counts.progress = (offset - from) / (endOffset - from);
    }
    this.#counts.progress = 1;
    if (!this.#hasChanged) return;
    // Without a checkpoint, the node would still find the damaged files after a restart.
    await replica.checkpoint(true);
    if (this.#kept.length === 0 && keepsKeys(replica, log))
      await (await replica.keys.open(log)).purge();
  }

  /** Processes the segment that contains an offset. @returns The offset at which to continue. */
  async #visit(offset: number): Promise<number> {
    const { replica, signal } = this.#parts;
    const { log } = this.order;
    for (let tries = 1; ; tries += 1) {
      signal.throwIfAborted();
      if (!replica.logs.has(log)) throw unknownLog("The log was deleted.");
      const { segments, endOffset } = replica.logs.stateOf(log);
      const ref = segmentWith(segments, offset);
      if (ref === undefined) return segments[0]?.baseOffset ?? endOffset;
      if (await this.#try(ref, ref === segments.at(-1))) return ref.endOffset;
      if (tries === triesMax) throw new Error(`${segmentName(ref)} keeps changing.`);
    }
  }

  /** @returns False if the segment has changed, and must be read again. */
  async #try(ref: SegmentRef, isNewest: boolean): Promise<boolean> {
    const { replica, logger, signal } = this.#parts;
    const { log, dryRun, force } = this.order;
    await replica.logs.at(log).sync();
    const salvaged = await salvageSegment(this.#parts, ref);
    signal.throwIfAborted();
    if (salvaged === undefined) return true;
    if (!replica.logs.holds(ref)) return false;
    // If the segment was uploaded meanwhile, there is another copy to read.
    const now = segmentWith(replica.logs.stateOf(log).segments, ref.baseOffset);
    if (now?.stored?.name !== ref.stored?.name || now?.isEvicted !== ref.isEvicted) return false;
    const { gaps } = salvaged;
    const doubts = [...salvaged.doubts, ...this.#readableNotes(salvaged)];
    if (doubts.length > 0 && !force) {
      extend(this.#kept, gaps.length > 0 ? gaps : [{ from: ref.baseOffset, to: ref.endOffset }]);
      this.#note(doubts);
      return true;
    }
    const warnings = this.#warningsFor(salvaged);
    if (!dryRun) {
      if (isNewest) await replica.change("cleaning", { type: "seal", log }, Infinity);
      if (isNewest || !(await replaceSegment(this.#parts, salvaged))) return false;
      this.#hasChanged = true;
      const name = replica.state.logTable.nameOf(log);
      for (const { from, to } of gaps) logger.warn({ log: name, from, to }, "records-given-up");
    }
    extend(this.#lost, gaps);
    this.#note([...warnings, ...doubts]);
    this.#counts.lostCount += countIn(gaps);
    if (gaps.length === 0) this.#counts.repairedCount += 1;
    return true;
  }

  #readableNotes({ ref, readable }: SalvagedSegment): string[] {
    if (readable.length === 0) return [];
    const ranges: LostRange[] = [];
    extend(ranges, readable);
    const shown = ranges.slice(0, shownMax).map(({ from, to }) => `${from} to ${to - 1}`);
    const offsets = `offsets ${shown.join(", ")}${ranges.length > shownMax ? ", and more" : ""}`;
    const which = `${countIn(ranges)} of these records`;
    if (this.order.force && !this.order.dryRun) return [`${which} were readable: ${offsets}.`];
    const name = this.#parts.replica.state.logTable.nameOf(ref.log) ?? "";
    return [
      `${which} can still be read one by one: ${offsets}. --force discards them with their ` +
        `batch, so first save them with GET /logs/${name}/data?offset=N. Try each member.`,
    ];
  }

  #warningsFor({ ref: { log }, gaps, mayHaveReadable }: SalvagedSegment): string[] {
    const { cleaning } = this.#parts.replica.state;
    const warnings = cleaning
      .unfinishedOf(log)
      .filter(
        ({ offset, removed }) =>
          !removed && gaps.some(({ from, to }) => from <= offset && offset < to),
      )
      .map(
        ({ offset }) => `The erasure at offset ${offset} has lost its key. Erase that key again.`,
      );
    if (!mayHaveReadable || !this.order.dryRun) return warnings;
    return [
      ...warnings,
      "On other members, some of these records may still be readable by offset.",
    ];
  }

  #note(notes: readonly string[]): void {
    for (const note of notes) if (this.#notes.size < notesMax) this.#notes.add(note);
  }
}

/** Adds later ranges to a list, and joins adjacent ones. */
function extend(list: LostRange[], ranges: readonly LostRange[]): void {
  for (const { from, to } of ranges) {
    const last = list.at(-1);
    if (last?.to === from) list[list.length - 1] = { from: last.from, to };
    else if (list.length < rangesMax) list.push({ from, to });
  }
}
