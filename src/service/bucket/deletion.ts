/**
 * Deletes the objects that nothing needs, for one term of a leader.
 *
 * Invariant: an object is deleted only if a committed state shows that no later state, no kept base
 * and no journal after such a base can name it. So a deposed leader's late deletion does no harm.
 * Tested in `test/unit/service/bucket/offloading.test.ts`: "a deposed leader's sweep doesn't take
 * its successor's objects for orphans", "retention never reads the bucket, and objects stay while a
 * base needs them".
 */
import { present } from "../../common/assert.js";
import { baseName, basePartOf, journalRangeOf } from "../../storage/bucket/objects.js";
import type { BaseRow, BucketState } from "../../storage/checkpoint/checkpoint.js";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.js";
import type { SegmentRef } from "../../storage/commit-log/segment.js";
import { Dates } from "../cleaning/dates.js";
import { oldestNeeded } from "./bases.js";
import type { Journal } from "./journal.js";
import type { Offloading } from "./offloading.js";
import { change, stateOf } from "./term.js";
import type { TermParts } from "./term.js";

export interface DeletionParts extends TermParts {
  readonly offloading: Pick<Offloading, "underWay" | "lose">;
  readonly journal: Pick<Journal, "index">;
}

/** Retired objects are deleted together, this many times in `retiredMs`. */
const waveCount = 10;
const entryNamesMax = 1000;

/** No restore starts before this entry. Until the first base is recorded, any may be needed. */
function floorOf({ bases, journal }: BucketState): number {
  return bases[0]?.index ?? (journal === undefined ? Infinity : 0);
}

/** The segments of all logs that have an object, by its name. */
export function storedSegments(logs: CommitLogs): Map<string, SegmentRef> {
  const named = new Map<string, SegmentRef>();
  for (const log of logs.all()) {
    for (const ref of logs.sealedFrom(log, 0)) if (ref.stored) named.set(ref.stored.name, ref);
  }
  return named;
}

export class Deletion {
  /** The evicted segments whose objects the last sweep didn't find. */
  missing: readonly SegmentRef[] = [];
  readonly #parts: DeletionParts;
  readonly #dates: Dates;
  #waveMs = -Infinity;
  #isSweepDue = false;
  /** The highest `cleanIndex` that a sweep of this term has tried to reach. */
  #triedIndex = 0;
  /** The last base that was the newest one when a sweep didn't find it. */
  #lostBaseIndex = -1;

  constructor(parts: DeletionParts) {
    this.#parts = parts;
    this.#dates = new Dates(() => parts.replica.nowMs());
  }

  /** True if the bucket has lost the newest base, such as because somebody has emptied it. */
  get hasLostBase(): boolean {
    return this.#parts.replica.bucket.state?.bases.at(-1)?.index === this.#lostBaseIndex;
  }

  /** Finds a lost backup at the start of the term, without the cost of a sweep. */
  async lookForBase(): Promise<void> {
    const { access, signal } = this.#parts;
    const base = stateOf(this.#parts).bases.at(-1);
    if (base && !(await access.hasAny(baseName(base, "end"), signal))) this.sweepSoon();
  }

  /** Does what is due. Without that, it makes no request. */
  async round(): Promise<void> {
    const { replica, clock, limits } = this.#parts;
    await this.#expire();
    const isWave = clock.now() - this.#waveMs >= limits.retiredMs / waveCount;
    if (isWave || this.#isSweepDue) {
      await this.#deleteRetired();
      this.#waveMs = clock.now();
    }
    const { sweptMs = -Infinity } = stateOf(this.#parts);
    const isTime = Math.abs(replica.nowMs() - sweptMs) >= limits.sweepMs;
    if (!isTime && !this.#isSweepDue && !(isWave && this.#helpsErasure())) return;
    await this.#sweep();
    this.#isSweepDue = false;
  }

  async #expire(): Promise<void> {
    const { replica, keepMs } = this.#parts;
    const { bases, journal } = stateOf(this.#parts);
    const oldest = oldestNeeded(this.#parts, bases, replica.nowMs());
    const isOff = keepMs === 0 && journal !== undefined;
    if (!isOff && oldest === bases[0]) return;
    this.#isSweepDue = true;
    if (isOff) await change(this.#parts, { type: "journal", isKept: false });
    else
      await change(this.#parts, { type: "expired", index: present(oldest, "a base stays").index });
  }

  async #deleteRetired(): Promise<void> {
    const { replica, access, limits, signal } = this.#parts;
    signal.throwIfAborted();
    const [floor, nowMs] = [floorOf(stateOf(this.#parts)), replica.nowMs()];
    const due = [...replica.bucket.retired.values()].filter(
      ({ index, atMs }) => index <= floor && this.#dates.believed(atMs) + limits.retiredMs <= nowMs,
    );
    for (let from = 0; from < due.length; from += entryNamesMax) {
      const names = due.slice(from, from + entryNamesMax).map(({ name }) => name);
      await access.remove(names, signal);
      await change(this.#parts, { type: "deleted", names });
    }
  }

  /** The most that a sweep could make of `cleanIndex` now. */
  #reachableIndex(): number {
    const { replica, journal } = this.#parts;
    const state = stateOf(this.#parts);
    let index = Math.min(replica.appliedIndex, floorOf(state));
    for (const row of replica.bucket.retired.values()) index = Math.min(index, row.index - 1);
    return state.journal === undefined ? index : Math.min(index, journal.index);
  }

  /** A wipe follows the last step of each erasure, so later entries don't matter to any. */
  #helpsErasure(): boolean {
    const { cleaning } = this.#parts.replica;
    if (cleaning.unfinishedCount === 0) return false;
    const reached = Math.max(this.#triedIndex, stateOf(this.#parts).cleanIndex);
    return Math.min(this.#reachableIndex(), cleaning.wipes.index) > reached;
  }

  /** Deletes what the state doesn't name, and finds what it names in vain. */
  async #sweep(): Promise<void> {
    const { replica, access, offloading, signal } = this.#parts;
    signal.throwIfAborted();
    const [reachable, unseen] = [this.#reachableIndex(), storedSegments(replica.logs)];
    const backup = await this.#listBackup();
    const listed: string[] = [];
    for await (const name of access.names("segments/", signal)) {
      if (!unseen.delete(name)) listed.push(name);
    }
    const settled = listed.filter((name) => !offloading.underWay.has(name));
    // After this entry, whatever was proposed for these objects is applied, or never will be. And
    // none of them is from a later leader, because this one has led since before the listing.
    await change(this.#parts, { type: "barrier" });
    const named = storedSegments(replica.logs);
    const orphans = settled.filter((name) => !named.has(name) && !replica.bucket.retired.has(name));
    const missing = [...unseen.keys()].flatMap((name) => named.get(name) ?? []);
    await access.remove([...backup.needless, ...orphans], signal);
    await this.#noteMissing(missing);
    await change(this.#parts, {
      type: "swept",
      cleanIndex: Math.min(reachable, backup.firstIndex),
    });
    this.#triedIndex = reachable;
  }

  /** @returns What is needless once a barrier is applied, and the first entry of what stays. */
  async #listBackup(): Promise<{ readonly needless: string[]; readonly firstIndex: number }> {
    const { access, signal } = this.#parts;
    const state = stateOf(this.#parts);
    const floor = floorOf(state);
    // A base that a deposed leader has finished stays until a later one is recorded.
    const last = state.bases.at(-1);
    const newest = last?.index ?? floor;
    const keptTerms = new Map(state.bases.map(({ index, term }) => [index, term]));
    let isLastThere = false;
    const [ends, others]: [string[], string[]] = [[], []];
    for await (const name of access.names("bases/", signal)) {
      const { index = Infinity, term, part } = basePartOf(name) ?? {};
      const isKept = keptTerms.get(index) === term;
      isLastThere ||= isKept && index === newest && part === "end";
      if (part !== undefined && !isKept && index <= newest)
        (part === "end" ? ends : others).push(name);
    }
    if (last !== undefined && !isLastThere) this.#noteLost(last);
    for await (const name of access.names("probes/", signal)) others.push(name);
    let firstIndex = Infinity;
    for await (const name of access.names("journal/", signal)) {
      const range = journalRangeOf(name);
      if (range === undefined) continue;
      if (range.last <= floor) others.push(name);
      else firstIndex = Math.min(firstIndex, range.first);
      if (range.first > floor) break;
    }
    return { needless: [...ends, ...others], firstIndex };
  }

  #noteLost(base: BaseRow): void {
    this.#lostBaseIndex = base.index;
    this.#parts.logger.warn({ object: baseName(base, "end") }, "bucket-object-lost");
  }

  async #noteMissing(missing: readonly SegmentRef[]): Promise<void> {
    const { offloading, logger } = this.#parts;
    const isCopying = stateOf(this.#parts).sources !== undefined;
    for (const ref of missing) if (ref.isEvicted !== true) await offloading.lose(ref);
    this.missing = isCopying ? [] : missing.filter(({ isEvicted }) => isEvicted);
    const [first] = this.missing;
    if (first === undefined) return;
    const fields = { object: first.stored?.name, count: this.missing.length };
    logger.error(fields, "bucket-object-missing");
  }

  /** Makes the next round list all objects. */
  sweepSoon(): void {
    this.#isSweepDue = true;
  }
}
