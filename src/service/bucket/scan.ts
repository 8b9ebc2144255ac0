/**
 * Lists all objects of the cluster, and compares them with the replicated state, to find missing,
 * unneeded and foreign objects. It changes nothing in the bucket.
 */
import {
  basePartOf,
  entryOfMarker,
  journalRangeOf,
  segmentOfObject,
} from "../../storage/bucket/objects.ts";
import { Inventory, planRestore } from "../../storage/bucket/restore-plan.ts";
import type { RestorePlan } from "../../storage/bucket/restore-plan.ts";
import type { BaseRow, BucketState } from "../../storage/checkpoint/checkpoint.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import type { Journal } from "./journal.ts";
import { isOwnMarker } from "./markers.ts";
import type { Offloading } from "./offloading.ts";
import { withDuplicates } from "./orphaned-objects.ts";
import type { Orphan } from "./orphaned-objects.ts";
import { change, stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";
import { inForeignBases } from "./unrecorded-bases.ts";

export interface BucketScanParts extends TermParts {
  readonly offloading: Pick<Offloading, "underWay" | "unusedAfter">;
  readonly journal: Pick<Journal, "index" | "isForeign">;
}

/** Names of objects that the state doesn't need. */
interface Unneeded {
  /**
   * Objects that are safe to delete. The `end` object of a base comes first, so that a partly
   * deleted base never looks complete.
   */
  readonly needless: string[];
  /** Objects that a copy of this cluster wrote. */
  readonly foreign: string[];
  readonly leftovers: Pick<Orphan, "name" | "isOwn">[];
}

export interface BucketScan extends Unneeded {
  readonly leftovers: Orphan[];
  /** Objects that stay because the journal names them, although no state does. */
  readonly unused: readonly string[];
  /** The cluster's time and the applied index at the start of the scan. */
  readonly beganMs: number;
  readonly index: number;
  readonly plan: RestorePlan<BaseRow>;
  /** The indexes of all bases that have an object. */
  readonly baseIndexes: readonly number[];
  /** The retired objects that the listing lacks. */
  readonly missingRetired: readonly string[];
  /** The lowest index in the journal objects that are kept. */
  readonly firstIndex: number;
}

/** No restore starts before this entry. Until the first base is recorded, any may be needed. */
export function floorOf({ bases, journal }: BucketState): number {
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

/** Must not run while a base is being written. @throws BucketError, ProglogError */
export async function scanBucket(parts: BucketScanParts): Promise<BucketScan> {
  const { replica, access, offloading, journal, signal } = parts;
  signal.throwIfAborted();
  const began = { beganMs: replica.nowMs(), index: replica.appliedIndex };
  const wanted = {
    bases: stateOf(parts).bases,
    lastIndex: journal.index,
    segments: [...storedSegments(replica.logs).values()].flatMap(({ stored }) => stored ?? []),
  };
  const retired = [...replica.state.bucket.retired.keys()];
  const floor = floorOf(stateOf(parts));
  const inventory = new Inventory();
  const found: Unneeded = { needless: [], foreign: [], leftovers: [] };
  const listed: string[] = [];
  let firstIndex = Infinity;
  // List the markers last, so that they are as fresh as possible when deletion starts.
  for (const folder of ["bases/", "probes/", "segments/", "journal/", "markers/"]) {
    for await (const object of access.objects(folder, signal)) {
      const range = journalRangeOf(object.name);
      if (range !== undefined && journal.isForeign(object.name, range)) {
        found.foreign.push(object.name);
        continue;
      }
      inventory.add(object);
      if (range === undefined) listed.push(object.name);
      else if (range.last <= floor) found.needless.push(object.name);
      else firstIndex = Math.min(firstIndex, range.first);
    }
  }
  const settled = listed.filter((name) => !offloading.underWay.has(name));
  // After this entry, whatever was proposed for these objects is applied, or never will be. And
  // none of them is from a later leader, because this one has led since before the listing.
  await change(parts, { type: "barrier" });
  const unused = offloading.unusedAfter(floor);
  const known = new Set([
    ...unused,
    ...storedSegments(replica.logs).keys(),
    ...replica.state.bucket.retired.keys(),
  ]);
  const unnamed = settled.filter((name) => !known.has(name));
  const unrecorded = classify(parts, unnamed, found);
  const leftovers = withDuplicates(found.leftovers, known, inventory);
  const plan = planRestore(inventory, wanted);
  // Ignore later holes, because the journal is about to fill them.
  const holes = plan.holes.filter(({ first }) => first <= wanted.lastIndex);
  const missingRetired = retired.filter((name) => inventory.bytesOf(name) === undefined);
  const baseIndexes = [...new Set(listed.flatMap((name) => basePartOf(name)?.index ?? []))];
  const backup = { plan: { ...plan, holes }, baseIndexes, missingRetired, firstIndex };
  found.foreign.push(...(await inForeignBases(parts, unrecorded, inventory)));
  await parts.notes.keepFormerWriters(listed.filter((name) => entryOfMarker(name) !== undefined));
  return { ...began, ...found, ...backup, leftovers, unused };
}

/** Classifies objects into `found`. @returns The parts of bases whose writer isn't known yet. */
function classify(parts: BucketScanParts, names: readonly string[], found: Unneeded): string[] {
  const unrecorded: string[] = [];
  const { replica, notes, term } = parts;
  const state = stateOf(parts);
  const keptTerms = new Map(state.bases.map((base) => [base.index, base.term]));
  const newestMarker = names.findLast((name) => entryOfMarker(name) !== undefined);
  for (const name of names) {
    const base = basePartOf(name);
    if (name.startsWith("probes/")) found.needless.push(name);
    else if (entryOfMarker(name) !== undefined) {
      if (!isOwnMarker(parts, name)) found.foreign.push(name);
      else if (name !== newestMarker) found.needless.push(name);
    } else if (base !== undefined) {
      if (keptTerms.get(base.index) === base.term) continue;
      if (base.term > term || base.index > replica.appliedIndex) found.foreign.push(name);
      // If this is a copy, its original may have recorded that base. So it expires like the others.
      else if (base.index > floorOf(state) && !notes.hasStarted(base)) unrecorded.push(name);
      else if (base.part === "end") found.needless.unshift(name);
      else found.needless.push(name);
    } else if (segmentOfObject(name)) {
      const origin = notes.originOf(name);
      if (notes.isOfThisTerm(name)) found.needless.push(name);
      else if (origin === "foreign") found.foreign.push(name);
      else found.leftovers.push({ name, isOwn: origin !== "unknown" });
    }
  }
  return unrecorded;
}
