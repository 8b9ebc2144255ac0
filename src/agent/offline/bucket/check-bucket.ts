/**
 * Reads every object of a cluster, and finds what is damaged or missing. It changes nothing.
 *
 * The cluster may be alive, and delete or add objects meanwhile. So something counts as missing
 * only if a second look doesn't find it either, and the base that needs it is still there.
 */
import { baseName, basePartOf, journalRangeOf } from "../../../storage/bucket/objects.js";
import type { BaseId } from "../../../storage/bucket/objects.js";
import { allSegments } from "../../../storage/checkpoint/checkpoint.js";
import { DamageError } from "../../../storage/damage.js";
import { basesOf, openBase } from "./backup-catalog.js";
import type { Base, Bases } from "./backup-catalog.js";
import { asDamage, checkedBytesMax, MissingObject, objectOf } from "./bucket-calls.js";
import type { BucketCalls, ClusterObject } from "./bucket-calls.js";
import { addToRuns } from "./describe-cluster.js";
import type { JournalRun } from "./describe-cluster.js";
import { entriesIn, journalOf } from "./journal-reading.js";
import type { JournalObject } from "./journal-reading.js";
import { bucketChangesIn } from "../replay.js";
import { isStored, segmentStemOf } from "./segment-objects.js";
import { workAhead } from "./work-ahead.js";

export interface BucketFault {
  /** Below the bucket's prefix. */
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
}

/** An object that a restore from a base reads or copies. */
interface Need {
  /** The newest such base, which is the last to be deleted. */
  readonly base: Base;
  /** If false, any object of the segment will do. */
  readonly isEvicted: boolean;
}

/** @param onProgress Gets the bytes that were read so far. */
export async function checkBucket(
  calls: BucketCalls,
  clusterId: string,
  onProgress?: (bytes: number) => void,
): Promise<BucketCheck> {
  return new Checker(calls, clusterId).run(onProgress);
}

class Checker {
  readonly #calls: BucketCalls;
  readonly #clusterId: string;
  /** By key. */
  readonly #faults = new Map<string, string>();
  /** By name. */
  readonly #needs = new Map<string, Need>();
  /** The objects that the journal gives to segments, with the base before that entry. */
  readonly #stored = new Map<string, Base>();
  readonly #sources = new Set<string>();
  /** For each base that can be read: the entry after which its journal began. */
  readonly #starts = new Map<number, number>();
  /** The bases that the journal tells of. */
  readonly #recorded: BaseId[] = [];
  #bases: readonly Base[] = [];

  constructor(calls: BucketCalls, clusterId: string) {
    this.#calls = calls;
    this.#clusterId = clusterId;
  }

  async run(onProgress?: (bytes: number) => void): Promise<BucketCheck> {
    const clusterId = this.#clusterId;
    this.#bases = (await basesOf(this.#calls, clusterId)).whole;
    // Reading all objects finds the damage again, and names the part.
    for (const base of this.#bases) await this.#noteBase(base).catch(asDamage);
    const segments = new Set<string>();
    let [objectCount, bytes] = [0, 0];
    for await (const { object, result } of workAhead(this.#objects(), this.#read)) {
      if (result instanceof MissingObject) continue;
      if (result instanceof DamageError) this.#faults.set(object.key, result.what);
      else result?.();
      if (object.name.startsWith("segments/")) segments.add(object.name);
      [objectCount, bytes] = [objectCount + 1, bytes + object.bytes];
      onProgress?.(bytes);
    }
    for (const [name, need] of this.#needs) if (!segments.has(name)) await this.#miss(name, need);
    const gapCount = await this.#checkChain();
    const faults = [...this.#faults].map(([key, what]) => ({ key, what }));
    return { clusterId, objectCount, bytes, faults, gapCount };
  }

  async #noteBase(base: Base): Promise<void> {
    const { checkpoint } = await openBase(this.#calls, base);
    for (const { stored, isEvicted } of allSegments(checkpoint).filter(isStored)) {
      this.#needs.set(stored.name, { base, isEvicted: isEvicted === true });
    }
    for (const source of checkpoint.bucket?.sources ?? []) this.#sources.add(source);
    this.#starts.set(base.index, checkpoint.bucket?.journal?.startIndex ?? 0);
  }

  /** The objects that end with a checksum, each with the memory that its check takes. */
  async *#objects(): AsyncGenerator<{ object: ClusterObject; bytes: number }, void, undefined> {
    for await (const object of this.#calls.objectsOf(this.#clusterId)) {
      const { name, bytes } = object;
      if (journalRangeOf(name) !== undefined) yield { object, bytes };
      else if (name.startsWith("segments/") || basePartOf(name) !== undefined) {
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

  /** @returns What notes the object's bases and evictions. Call it in the order of the journal. */
  async #readJournal(object: JournalObject): Promise<() => void> {
    const changes = (await entriesIn(this.#calls, object)).flatMap((entry) =>
      bucketChangesIn(entry).map((change) => ({ change, index: entry.index })),
    );
    return () => {
      for (const { change, index } of changes) {
        const base = this.#bases.findLast((one) => one.index < index);
        if (change.type === "based") this.#recorded.push(change.base);
        if (change.type === "stored" && base) this.#stored.set(change.stored.name, base);
        if (change.type !== "evict") continue;
        // An eviction has no effect after a trim. Its object stays as long as this base does.
        const keeper = this.#needs.get(change.name)?.base ?? this.#stored.get(change.name);
        if (keeper) this.#needs.set(change.name, { base: keeper, isEvicted: true });
      }
    };
  }

  async #miss(name: string, { base, isEvicted }: Need): Promise<void> {
    const start = isEvicted ? name : segmentStemOf(name);
    for (const owner of [this.#clusterId, ...this.#sources]) {
      if ((await this.#calls.objectsOf(owner, start).next()).done !== true) return;
    }
    const { key } = objectOf(this.#clusterId, name, 0);
    if (await this.#exists(base.end)) this.#faults.set(key, new MissingObject(key).what);
  }

  async #exists({ name }: Pick<ClusterObject, "name">): Promise<boolean> {
    return (await this.#calls.objectsOf(this.#clusterId, name).next()).done !== true;
  }

  /** A late request can leave an end marker without parts. No entry records such a base. */
  #checkBases({ whole, broken }: Bases): void {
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
    const runs: JournalRun[] = [];
    for await (const object of journalOf(this.#calls, this.#clusterId)) addToRuns(runs, object);
    // After the journal, because a cluster deletes a base before the entries that follow it.
    const { whole, broken } = await basesOf(this.#calls, this.#clusterId);
    this.#checkBases({ whole, broken });
    let [reached, gapCount] = [whole[0]?.index ?? Infinity, 0];
    for (const { first, last } of runs) {
      const next = whole.find(({ index }) => index >= first - 1);
      // A base that has come since the start of the check may follow a gap.
      const isGap = next !== undefined && (this.#starts.get(next.index) ?? Infinity) >= first - 1;
      if (first > reached + 1 && isGap) gapCount += 1;
      else if (first > reached + 1) {
        const what = `the entries ${reached + 1} to ${first - 1} are missing`;
        this.#faults.set(`${this.#clusterId}/journal/${reached + 1}`, what);
      }
      reached = Math.max(reached, last);
    }
    if (whole.length === 0 && runs.length > 0) {
      this.#faults.set(`${this.#clusterId}/bases/`, "the journal has no complete base");
    }
    return gapCount;
  }
}
