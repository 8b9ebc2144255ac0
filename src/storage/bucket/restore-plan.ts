/**
 * The one plan of what a restore needs, for `restore`, `bucket list`, `bucket check` and the
 * leader's own check. A restore needs:
 *
 * 1. a base with its end marker and all its parts;
 * 2. every entry after that base, from any object of the journal;
 * 3. the object of each segment that the base names, or that an entry evicts.
 *
 * The plan goes by names and sizes, and makes no request. A caller that knows an object to be
 * damaged leaves it out of the inventory.
 */
import type { StoredSegment } from "../commit-log/segment-ref.ts";
import { baseName, basePartOf, journalRangeOf } from "./objects.ts";
import type { BaseId, JournalRange } from "./objects.ts";
import { objectBytesOf } from "./segment-object.ts";

/** The last objects of a journal may have only entries without a time, from elections. */
const tailCountMax = 16;

interface Listed {
  /** Below the cluster's id. */
  readonly name: string;
  readonly bytes: number;
}

/** Objects of the journal without a hole between them. */
export interface JournalRun {
  readonly first: number;
  last: number;
  /** The ones that reach furthest, in that order. */
  readonly tail: (Listed & JournalRange)[];
}

/** What listings have shown of a cluster. Its size doesn't depend on the length of the journal. */
export class Inventory {
  /** Oldest first. */
  readonly runs: JournalRun[] = [];
  /** Of all objects outside the journal, by name. */
  readonly #sizes = new Map<string, number>();
  /** By the name of a base's end marker: its highest part, plus 1. */
  readonly #partCounts = new Map<string, number>();

  /** Objects of the journal must come in the order of their names. */
  add({ name, bytes }: Listed): void {
    const range = journalRangeOf(name);
    if (range !== undefined) {
      this.#addToRuns({ name, bytes, ...range });
      return;
    }
    this.#sizes.set(name, bytes);
    const id = basePartOf(name);
    if (id === undefined || id.part === "end") return;
    this.#partCounts.set(baseName(id, "end"), Math.max(this.partCountOf(id), id.part + 1));
  }

  #addToRuns(object: Listed & JournalRange): void {
    const run = this.runs.at(-1);
    if (run === undefined || object.first > run.last + 1) {
      this.runs.push({ first: object.first, last: object.last, tail: [object] });
    } else if (object.last > run.last) {
      run.last = object.last;
      if (run.tail.push(object) > tailCountMax) run.tail.shift();
    }
  }

  /** Undefined for a missing object, and for those of the journal. */
  bytesOf(name: string): number | undefined {
    return this.#sizes.get(name);
  }

  /** The fewest parts that a base can have, judging by the names. */
  partCountOf(base: BaseId): number {
    return this.#partCounts.get(baseName(base, "end")) ?? 1;
  }
}

export interface WantedBase extends BaseId {
  /** From its end marker. Without it, the plan can't miss the last parts. */
  readonly partCount?: number | undefined;
}

/** What the backup should have. */
export interface Wanted<Base extends WantedBase> {
  /** Oldest first. */
  readonly bases: readonly Base[];
  /** An entry that is known to be uploaded. Names alone don't show that the end is missing. */
  readonly lastIndex?: number | undefined;
  readonly segments?: Iterable<StoredSegment> | undefined;
}

/** A whole base, and how far a restore gets from it. */
interface Start<Base> {
  readonly base: Base;
  readonly lastIndex: number;
  /** Undefined if the journal lacks the entry after the base. */
  readonly run: JournalRun | undefined;
}

/** Entries after the oldest whole base that no object has. */
interface JournalHole<Base> {
  readonly first: number;
  readonly last: number;
  /** The first whole base that includes them. Without one, no restore gets past the hole. */
  readonly nextBase: Base | undefined;
}

/** Each list has the oldest first. */
export interface RestorePlan<Base> {
  readonly starts: readonly Start<Base>[];
  /** `missing` is the name of the first object that a base lacks. */
  readonly brokenBases: readonly { readonly base: Base; readonly missing: string }[];
  readonly holes: readonly JournalHole<Base>[];
  /** Their objects are missing, or have another size. */
  readonly missingSegments: readonly StoredSegment[];
  /** The newest entry that the backup is known to have had. */
  readonly lastIndex: number;
  /** True if a whole base and the journal after it reach that entry. Segments don't count. */
  readonly reachesEnd: boolean;
}

/** Compares what a bucket has with what restores need. */
export function planRestore<Base extends WantedBase>(
  inventory: Inventory,
  wanted: Wanted<Base>,
): RestorePlan<Base> {
  const { runs } = inventory;
  const starts: Start<Base>[] = [];
  const brokenBases: { base: Base; missing: string }[] = [];
  for (const base of wanted.bases) {
    const parts = partNamesOf(base, base.partCount ?? inventory.partCountOf(base));
    const names = [baseName(base, "end"), ...parts];
    const missing = names.find((name) => inventory.bytesOf(name) === undefined);
    const run = runs.find(({ first, last }) => first <= base.index + 1 && base.index < last);
    if (missing === undefined) starts.push({ base, run, lastIndex: run?.last ?? base.index });
    else brokenBases.push({ base, missing });
  }
  const uploaded = Math.max(runs.at(-1)?.last ?? 0, wanted.lastIndex ?? 0);
  const holes: JournalHole<Base>[] = [];
  let reached = starts[0]?.base.index ?? Infinity;
  for (const { first, last } of [...runs, { first: uploaded + 1, last: uploaded }]) {
    const nextBase = starts.find(({ base }) => base.index >= first - 1)?.base;
    if (first > reached + 1) holes.push({ first: reached + 1, last: first - 1, nextBase });
    reached = Math.max(reached, last);
  }
  const missingSegments = [...(wanted.segments ?? [])].filter(
    (stored) => inventory.bytesOf(stored.name) !== objectBytesOf(stored),
  );
  // Even a base that can't be used shows that the cluster has come that far.
  const lastIndex = Math.max(uploaded, wanted.bases.at(-1)?.index ?? 0);
  const reachesEnd = starts.at(-1)?.lastIndex === lastIndex;
  return { starts, brokenBases, holes, missingSegments, lastIndex, reachesEnd };
}

/** The names of a base's parts, in their order. */
export function partNamesOf(base: BaseId, partCount: number): string[] {
  return Array.from({ length: partCount }, (_, part) => baseName(base, part));
}
