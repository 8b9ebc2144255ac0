/**
 * Repairs or reports the missing and damaged objects that a scan, the read-back or a reader finds.
 *
 *     a segment that is on the disks        is uploaded again, and a new base follows
 *     a base, journal or a retired segment  is superseded by a new base
 *     an evicted segment                    is reported, and left to damage/kept-files.ts
 *
 * Each object is checked against the current state, because it may have been deleted on purpose.
 */
import { basePartOf, journalRangeOf, segmentOfObject } from "../../storage/bucket/objects.ts";
import { objectBytesOf } from "../../storage/bucket/segment-object.ts";
import { markOf } from "../../storage/bucket/writers.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { segmentNaming } from "./last-copies.ts";
import type { Offloading } from "./offloading.ts";
import { floorOf } from "./scan.ts";
import type { BucketScan } from "./scan.ts";
import { stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";
import { verify } from "./verify-object.ts";
import type { Verdict } from "./verify-object.ts";

export interface ObjectRepairParts extends TermParts {
  readonly offloading: Pick<Offloading, "lose">;
}

/** The maximum length of each list of names. */
const namesMax = 1000;

export class ObjectRepair {
  readonly #parts: ObjectRepairParts;
  readonly #suspects = new Set<string>();
  /**
   * True if the damaged objects should be read again, because an operator may have restored them.
   */
  #isRecheckDue = false;

  constructor(parts: ObjectRepairParts) {
    this.#parts = parts;
  }

  /** The objects of evicted segments that are missing or damaged. */
  get lost(): string[] {
    const { missing = [], damaged = [] } = this.#parts.notes.now;
    return [...new Set([...missing, ...damaged])].filter((name) => this.#holds(name));
  }

  #holds(name: string): boolean {
    const id = segmentOfObject(name);
    return id !== undefined && this.#parts.replica.logs.holds(id);
  }

  #namedBy(name: string): SegmentRef | undefined {
    return segmentNaming(this.#parts.replica.logs, name);
  }

  async afterScan({ plan, missingRetired }: BucketScan): Promise<void> {
    const { notes, logger } = this.#parts;
    for (const { missing } of plan.brokenBases) await this.judge(missing, "damaged");
    const hole = plan.holes.at(-1);
    if (hole) {
      // If the journal has started again there, nothing was lost, and `backup-gap` has said why.
      const isOwn = hole.last <= (stateOf(this.#parts).journal?.startIndex ?? 0);
      await this.#noteGap(
        hole.last,
        isOwn ? undefined : `journal/ from ${hole.first} to ${hole.last}`,
      );
    }
    const isCopying = stateOf(this.#parts).sources !== undefined;
    const evicted: string[] = [];
    for (const name of [...plan.missingSegments.map((stored) => stored.name), ...missingRetired]) {
      const ref = this.#namedBy(name);
      if (isCopying && (ref === undefined || ref.isEvicted === true)) continue;
      if (ref?.isEvicted !== true) await this.judge(name, "damaged");
      else evicted.push(name);
    }
    // Keep the newest names, because the backup may still have those records.
    const indexOf = (name: string): number => markOf(name)?.index ?? 0;
    const missing = evicted.sort((one, other) => indexOf(one) - indexOf(other)).slice(-namesMax);
    const known = new Set(notes.now.missing);
    for (const object of missing.filter((name) => !known.has(name))) {
      logger.error({ object, count: missing.length }, "bucket-object-missing");
    }
    await notes.update(() => ({ missing }));
    this.#isRecheckDue = true;
  }

  /** Queues objects that a member failed to read for verification. */
  suspect(names: readonly string[]): void {
    for (const name of names) {
      if (this.#suspects.size < namesMax && !this.lost.includes(name)) this.#suspects.add(name);
    }
  }

  /** Verifies the suspect objects. If there are none, it makes no request. */
  async round(): Promise<void> {
    if (stateOf(this.#parts).sources !== undefined) return;
    for (const name of [...this.#suspects]) {
      // If the check fails, the others come first in the next round.
      this.#suspects.delete(name);
      this.#suspects.add(name);
      await this.#check(name);
      this.#suspects.delete(name);
    }
    if (!this.#isRecheckDue) return;
    for (const name of this.#parts.notes.now.damaged ?? []) if (!(await this.#check(name))) break;
    this.#isRecheckDue = false;
  }

  /** @returns False if a segment names the object, and it isn't intact. */
  async #check(name: string): Promise<boolean> {
    const { stored } = this.#namedBy(name) ?? {};
    const object = stored && { name, bytes: objectBytesOf(stored) };
    const verdict = object === undefined ? "intact" : await verify(this.#parts, object);
    await this.judge(name, verdict);
    return verdict === "intact";
  }

  /** Handles the result of verifying an object. */
  async judge(name: string, verdict: Verdict): Promise<void> {
    const { replica, notes, offloading, signal } = this.#parts;
    signal.throwIfAborted();
    if (verdict === "intact") {
      if (notes.now.damaged?.includes(name) !== true) return;
      await this.noteRetiredLosses();
      return notes.update(({ damaged = [] }) => ({
        damaged: damaged.filter((one) => one !== name),
      }));
    }
    const local = this.#namedBy(name);
    if (local !== undefined && local.isEvicted !== true) await offloading.lose(local);
    // The segment may have been evicted or removed just now.
    if (this.#namedBy(name) !== undefined) return this.#noteDamaged(name, verdict);
    const retired = replica.state.bucket.retired.get(name);
    // A restore accepts any object of a segment, so older bases work again after the upload.
    if (retired !== undefined && this.#holds(name)) return notes.replaced(retired.index);
    const base = basePartOf(name);
    const index = retired?.index ?? journalRangeOf(name)?.last ?? (base && base.index + 1);
    if (index !== undefined) await this.#noteGap(index, name);
  }

  /**
   * Requests a new base if a repair, a rewrite or a trim has retired a lost object. The object is
   * then no longer in `lost`, but the backup up to that entry still needs it.
   */
  async noteRetiredLosses(): Promise<void> {
    const { replica, notes } = this.#parts;
    const { missing = [], damaged = [] } = notes.now;
    const { retired } = replica.state.bucket;
    const indexes = [...missing, ...damaged].map((name) => retired.get(name)?.index ?? 0);
    await this.#noteGap(Math.max(0, ...indexes), undefined);
  }

  async #noteDamaged(object: string, verdict: Verdict): Promise<void> {
    const { notes, logger } = this.#parts;
    if (!this.lost.includes(object)) {
      const fields = { object, count: this.lost.length + 1 };
      if (verdict === "damaged") logger.error(fields, "bucket-object-missing");
      else logger.error({ object }, "bucket-object-unreadable");
    }
    await this.noteRetiredLosses();
    // Move it to the end, so that damaged objects are rechecked in rotation.
    await notes.update(({ damaged = [] }) => {
      const others = damaged.filter((name) => name !== object && this.#holds(name));
      return { damaged: [...others, object].slice(-namesMax) };
    });
  }

  /** Notes that restores from the bases before this entry may fail. */
  async #noteGap(index: number, object: string | undefined): Promise<void> {
    const { notes, logger } = this.#parts;
    if (index <= Math.max(floorOf(stateOf(this.#parts)), notes.now.gapIndex ?? 0)) return;
    if (object !== undefined) logger.warn({ object }, "bucket-object-lost");
    await notes.update(({ gapIndex = 0 }) => ({ gapIndex: Math.max(gapIndex, index) }));
  }
}
