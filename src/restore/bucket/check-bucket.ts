/**
 * Reads every object of a cluster, and finds what is damaged or missing. It changes nothing.
 *
 * Invariant: if it finds no fault, a restore has every object that it needs to reach `lastIndex`.
 * Later uploads that were lost leave no trace, so only the caller can know of them (`toEntry`).
 *
 * The cluster may be running, and delete or add objects meanwhile. So something counts as missing
 * only if a second check doesn't find it either, and the base that needs it is still there.
 */
import type { Entry } from "../../raft/index.ts";
import type { CleaningChange } from "../../state-machine/cleaning/table.ts";
import { decodeCommand } from "../../state-machine/command.ts";
import {
  baseName,
  basePartOf,
  entryOfMarker,
  journalRangeOf,
} from "../../storage/bucket/objects.ts";
import type { BaseId } from "../../storage/bucket/objects.ts";
import { Inventory, planRestore } from "../../storage/bucket/restore-plan.ts";
import { objectBytesOf } from "../../storage/bucket/segment-object.ts";
import { allSegments } from "../../storage/checkpoint/checkpoint.ts";
import type { StoredRef } from "../../storage/commit-log/bucket/remote-segments.ts";
import type { StoredSegment } from "../../storage/commit-log/segment-ref.ts";
import { DamageError } from "../../storage/damage.ts";
import { frameKinds, readHeader } from "../../storage/frame.ts";
import { bucketChangesIn } from "../replay.ts";
import { catalogOf, openBase } from "./backup-catalog.ts";
import type { Base, Catalog } from "./backup-catalog.ts";
import { asDamage, checkedBytesMax, MissingObject, objectOf } from "./bucket-calls.ts";
import type { BucketCalls, ClusterObject } from "./bucket-calls.ts";
import { foreignMarkerOf, foreignMarkerText, forkAt, forkText } from "./forks.ts";
import { entriesIn, stampOf } from "./journal-reader.ts";
import type { JournalObject } from "./journal-reader.ts";
import { hasForeignEntries, Lineage } from "./lineage.ts";
import type { HistoryPrefix } from "./lineage.ts";
import { prefetch } from "./prefetch.ts";
import { downloadSegment, isStored } from "./segment-objects.ts";

/** The fault of a cluster that has neither a base nor a journal. */
export const noBackup = "there is no backup, so the check can't tell whether segments are missing";

const foreignHistory =
  "its history differs from the newest base's, because a copy of a node has run";

export interface BucketFault {
  /** The object's key, relative to the bucket's prefix. */
  readonly key: string;
  readonly what: string;
}

export interface BucketCheck {
  readonly clusterId: string;
  readonly objectCount: number;
  readonly bytes: number;
  readonly faults: readonly BucketFault[];
  /** How often the journal started again after an outage. That isn't a fault. */
  readonly gapCount: number;
  /**
   * The last entry that follows the newest base without a hole, and the latest time up to it. Both
   * are 0 if no base can be read.
   */
  readonly lastIndex: number;
  readonly lastMs: number;
}

interface CheckOptions {
  /** An entry that the backup must reach. */
  readonly toEntry?: number | undefined;
  /** Called with the number of bytes that were read so far. */
  readonly onProgress?: (bytes: number) => void;
}

/** An object that a restore from a base reads or copies. */
interface NeededObject {
  /** The newest such base, which is the last to be deleted. */
  readonly base: Base;
  readonly stored: StoredSegment;
  /** Set only if the segment isn't evicted. A restore can then use any intact object of it. */
  readonly local?: StoredRef | undefined;
}

/** @throws BucketError; the signal's reason. */
export async function checkBucket(
  calls: BucketCalls,
  clusterId: string,
  options: CheckOptions = {},
): Promise<BucketCheck> {
  return new Checker(calls, clusterId).run(options);
}

class Checker {
  readonly #calls: BucketCalls;
  readonly #clusterId: string;
  /** By key. */
  readonly #faults = new Map<string, string>();
  /** By name. */
  readonly #needs = new Map<string, NeededObject>();
  /** The segment uploads that the journal records, each with the last base before its entry. */
  readonly #stored = new Map<string, NeededObject>();
  /** The objects that a base lists as no longer part of any log. */
  readonly #retired = new Set<string>();
  /** The former clusters, in which a restore of the newest entry looks for segments too. */
  #sources: readonly string[] = [];
  /** For each base that can be read: the entry after which its journal began. */
  readonly #starts = new Map<number, number>();
  /** The bases that the journal records. */
  readonly #recorded: BaseId[] = [];
  #bases: readonly Base[] = [];
  /** The history that starts at the newest readable base. */
  #lineage: Lineage | undefined;
  #newest: HistoryPrefix | undefined;
  #lastMs = 0;

  constructor(calls: BucketCalls, clusterId: string) {
    this.#calls = calls;
    this.#clusterId = clusterId;
  }

  async run({ toEntry = 0, onProgress }: CheckOptions): Promise<BucketCheck> {
    const clusterId = this.#clusterId;
    const { whole, newest, foreign } = await catalogOf(this.#calls, clusterId);
    [this.#bases, this.#newest] = [whole, newest];
    for (const { key } of foreign.flatMap(({ end, parts }) => [end, ...parts])) {
      this.#faults.set(key, foreignHistory);
    }
    for (const base of this.#bases) await this.#report(base, this.#noteBase(base));
    const segments = new Inventory();
    let [objectCount, bytes] = [0, 0];
    for await (const { object, result } of prefetch(this.#objects(), this.#read)) {
      if (result instanceof MissingObject) continue;
      if (result instanceof DamageError) this.#faults.set(object.key, result.what);
      else result?.();
      if (object.name.startsWith("segments/")) segments.add(object);
      [objectCount, bytes] = [objectCount + 1, bytes + object.bytes];
      onProgress?.(bytes);
    }
    const wanted = Array.from(this.#needs.values(), ({ stored }) => stored);
    for (const { name } of planRestore(segments, { bases: [], segments: wanted }).missingSegments) {
      const need = this.#needs.get(name);
      if (need !== undefined) await this.#report(need.base, this.#recheckSegment(need));
    }
    const gapCount = await this.#checkChain();
    const marker = this.#lineage && (await foreignMarkerOf(this.#calls, this.#lineage));
    if (marker !== undefined) this.#faults.set(marker.key, foreignMarkerText(marker));
    const lastIndex = this.#lineage?.index ?? 0;
    if (lastIndex < toEntry) {
      const what = `the backup reaches entry ${lastIndex}, not ${toEntry}`;
      this.#faults.set(`${clusterId}/journal/`, what);
    }
    const faults = [...this.#faults].map(([key, what]) => ({ key, what }));
    return { clusterId, objectCount, bytes, faults, gapCount, lastIndex, lastMs: this.#lastMs };
  }

  /** Notes the damage that a read finds, unless the base that needs the object has expired. */
  async #report(base: Base, reading: Promise<void>): Promise<void> {
    try {
      await reading;
    } catch (error) {
      const { file, what } = asDamage(error);
      if (await this.#exists(base.end)) this.#faults.set(file, what);
    }
  }

  async #noteBase(base: Base): Promise<void> {
    const { checkpoint } = await openBase(this.#calls, base);
    for (const ref of allSegments(checkpoint).filter(isStored)) {
      const { stored, isEvicted } = ref;
      this.#needs.set(stored.name, { base, stored, local: isEvicted === true ? undefined : ref });
    }
    for (const { name } of checkpoint.retired) this.#retired.add(name);
    this.#sources = checkpoint.bucket?.sources ?? [];
    this.#lineage = new Lineage(checkpoint, base.end.key);
    this.#lastMs = base.atMs;
    this.#starts.set(base.index, checkpoint.bucket?.journal?.startIndex ?? 0);
  }

  /** The objects that end with a checksum, each with the memory that its check takes. */
  async *#objects(): AsyncGenerator<{ object: ClusterObject; bytes: number }, void, undefined> {
    for await (const object of this.#calls.objectsOf(this.#clusterId)) {
      const { name, bytes } = object;
      if (journalRangeOf(name) !== undefined) yield { object, bytes };
      else if (name.startsWith("segments/") || (basePartOf(name) ?? entryOfMarker(name))) {
        yield { object, bytes: Math.min(bytes, checkedBytesMax) };
      }
    }
  }

  readonly #read = async ({ object }: { readonly object: ClusterObject }) => {
    const range = journalRangeOf(object.name);
    const reading =
      range === undefined ? this.#calls.check(object) : this.#readJournal({ ...object, ...range });
    return { object, result: await reading.catch(asDamage) };
  };

  /**
   * @returns A function that records the object's bases and evictions. Call it in journal order.
   */
  async #readJournal(object: JournalObject): Promise<() => void> {
    const entries = await entriesIn(this.#calls, object);
    return () => {
      if (this.#newest && hasForeignEntries(this.#newest, object, entries)) {
        this.#faults.set(object.key, foreignHistory);
        return;
      }
      for (const entry of entries) this.#noteEntry(entry);
      const lineage = this.#lineage;
      if (lineage?.extendWith(object, entries) === false) {
        this.#faults.set(object.key, forkText(forkAt(lineage, object)));
      } else if (lineage?.key === object.key) {
        this.#lastMs = entries.reduce((ms, entry) => Math.max(ms, stampOf(entry)), this.#lastMs);
      }
    };
  }

  #noteEntry(entry: Entry): void {
    const base = this.#bases.findLast(({ index }) => index < entry.index);
    for (const change of bucketChangesIn(entry)) {
      if (change.type === "based") this.#recorded.push(change.base);
      if (change.type === "copied") this.#sources = [];
      if (change.type === "stored" && base) {
        this.#stored.set(change.stored.name, { base, stored: change.stored });
      }
      if (change.type !== "evict") continue;
      // An eviction has no effect after a trim. Its object stays as long as this base does.
      const need = this.#needs.get(change.name) ?? this.#stored.get(change.name);
      if (need) this.#needs.set(change.name, { ...need, local: undefined });
    }
    for (const stored of rewrittenIn(entry)) {
      // Only a later base can show that a rewrite had no effect. The leader keeps its object too.
      const isUsed = base === this.#bases.at(-1) || this.#retired.has(stored.name);
      if (base && isUsed && !this.#needs.has(stored.name)) {
        this.#needs.set(stored.name, { base, stored });
      }
    }
  }

  /** Looks for a segment wherever a restore would. @throws DamageError */
  async #recheckSegment({ stored, local }: NeededObject): Promise<void> {
    const owners = [this.#clusterId, ...this.#sources] as const;
    if (local !== undefined) {
      await downloadSegment(this.#calls, owners, local);
      return;
    }
    for (const owner of owners) {
      const object = objectOf(owner, stored.name, objectBytesOf(stored));
      const damage = await this.#calls.check(object).catch(asDamage);
      if (damage === undefined) return;
      if (!(damage instanceof MissingObject)) throw damage;
    }
    throw new MissingObject(`${this.#clusterId}/${stored.name}`);
  }

  async #exists({ name }: Pick<ClusterObject, "name">): Promise<boolean> {
    return (await this.#calls.objectsOf(this.#clusterId, name).next()).done !== true;
  }

  /** A late request can leave an end marker without parts. No entry records such a base. */
  #checkBases({ whole, broken }: Catalog): void {
    for (const id of this.#recorded) {
      const isIt = ({ index, term }: BaseId): boolean => index === id.index && term === id.term;
      // The oldest bases may have expired.
      const isLost = !whole.some(isIt) && id.index > (whole[0]?.index ?? Infinity);
      const end = `${this.#clusterId}/${baseName(id, "end")}`;
      const damage = broken.find(isIt)?.damage ?? (isLost ? new MissingObject(end) : undefined);
      if (damage !== undefined) this.#faults.set(damage.file, damage.what);
    }
  }

  /** Finds missing parts of bases and holes in the journal. @returns The number of gaps. */
  async #checkChain(): Promise<number> {
    const catalog = await catalogOf(this.#calls, this.#clusterId);
    const { plan, broken, forks } = catalog;
    this.#checkBases(catalog);
    let gapCount = 0;
    for (const { first, last, nextBase } of plan.holes) {
      // A base that was written after the start of the check may follow a gap.
      if (nextBase && (this.#starts.get(nextBase.index) ?? Infinity) >= last) gapCount += 1;
      else {
        const what = `the entries ${first} to ${last} are missing`;
        this.#faults.set(`${this.#clusterId}/journal/${first}`, what);
      }
    }
    const { damage } = broken.find(({ index }) => index === plan.lastIndex) ?? {};
    if (!plan.reachesEnd && damage !== undefined) this.#faults.set(damage.file, damage.what);
    if (plan.starts.length === 0 || this.#bases.length === 0) {
      const what = plan.lastIndex > 0 ? "the journal has no complete base" : noBackup;
      this.#faults.set(`${this.#clusterId}/bases/`, what);
    }
    for (const fork of forks) this.#faults.set(fork.keys[1], forkText(fork));
    return gapCount;
  }
}

/** The objects with which an entry replaces evicted segments. */
function rewrittenIn({ data }: Entry): StoredSegment[] {
  const header = readHeader(data, 0);
  if (header?.kind !== frameKinds.cleaning) return [];
  const changes = decodeCommand(data, header) as CleaningChange[];
  return changes.flatMap((change) => (change.type === "rewrite" ? (change.stored ?? []) : []));
}
