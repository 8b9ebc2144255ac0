/**
 * Follows the states of a cluster, to know which objects it needs. These are the objects of its
 * segments, its kept bases, the journal after the oldest of them, and every object that a segment
 * has had since then, unless a rewrite made that segment, and it was never evicted or in a base. No
 * request may remove one of them, and no entry may name one that is gone.
 */
import { segmentOfObject } from "../../../src/storage/bucket/objects.ts";
import { allSegments, emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { BaseRow, Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { segmentPath } from "../../../src/storage/commit-log/segment.ts";
import type { SegmentId } from "../../../src/storage/commit-log/segment-ref.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { World } from "../world.ts";
import { baseFolderOf, journalEntriesOf, reachOf } from "./contents.ts";
import type { SharedStore } from "./shared-store.ts";

export class ClusterObjects {
  /** Empty once the cluster is lost. */
  nodes: readonly SimulatedNode[];
  /** After the newest entry that any node has applied. */
  state: Checkpoint;
  /** The last entry that a leader has reported as uploaded. */
  uploadedIndex = 0;
  readonly #world: World;
  readonly #site: SharedStore;
  /** The last entry after which a segment had each object, by name. */
  readonly #namedUntil = new Map<string, number>();
  /** For each rewritten segment, by path: the entries after which its log had it. */
  readonly #versions = new Map<string, { readonly from: number; to: number; isEvicted: boolean }>();

  constructor(
    world: World,
    site: SharedStore,
    nodes: readonly SimulatedNode[],
    state = emptyCheckpoint,
  ) {
    this.#world = world;
    this.#site = site;
    this.nodes = nodes;
    this.state = state;
    site.clusters.push(this);
    this.note(state);
  }

  get clusterId(): string {
    return this.state.clusterId;
  }

  /** The last entry that the backup has, or 0 without a base. */
  get restorableIndex(): number {
    const base = this.state.bucket?.bases.at(-1);
    return base === undefined ? 0 : reachOf(this.#names(), base.index);
  }

  /** The names of the objects that the cluster has, or would have without decay. */
  #names(): string[] {
    const prefix = `${this.clusterId}/`;
    const { store, decayed } = this.#site;
    const keys = [...new Set([...store.keys(prefix), ...decayed.keys()])].sort();
    const names = keys.map((key) => key.slice(prefix.length));
    return names.filter((name) => name.includes("/"));
  }

  note(state: Checkpoint): void {
    const before = this.state;
    this.state = state;
    for (const ref of allSegments(state)) {
      const { stored, isEvicted, generation = 0 } = ref;
      if (generation > 0) {
        const to = state.appliedIndex;
        const { from = to } = this.#versions.get(segmentPath(ref)) ?? {};
        this.#versions.set(segmentPath(ref), { from, to, isEvicted: isEvicted === true });
      }
      if (stored === undefined) continue;
      this.#namedUntil.set(stored.name, state.appliedIndex);
      if (isEvicted === true && this.#site.spoiled.has(`${this.clusterId}/${stored.name}`)) {
        this.#checkEvicted(stored.name);
      }
    }
    const lack = this.#lack(new Set(), state.bucket !== before.bucket);
    if (lack === undefined) return;
    this.#world.fail("needed-object", `after entry ${state.appliedIndex}, ${lack} is missing`);
  }

  #checkEvicted(name: string): void {
    // Decay may come after the leader has read the object.
    if (this.#site.decayed.has(`${this.clusterId}/${name}`)) return;
    const what = `entry ${this.state.appliedIndex} leaves a segment only in ${name}`;
    this.#world.fail("needed-object", `${what}, which is damaged or lost`);
  }

  noteUpload(index: number): void {
    this.uploadedIndex = Math.max(this.uploadedIndex, index);
    const lack = this.#lack(new Set(), true);
    if (lack === undefined) return;
    this.#world.fail("needed-object", `entry ${index} counts as uploaded, but ${lack} is missing`);
  }

  /** Call this before the objects go. */
  noteRemoval(caller: string, keys: readonly string[]): void {
    const names = new Set(keys.map((key) => key.slice(this.clusterId.length + 1)));
    this.#world.count("objects deleted", names.size);
    const lack = this.#lack(names, true);
    if (lack === undefined) return;
    const when = `after entry ${this.state.appliedIndex}`;
    this.#world.fail("needed-object", `${caller} deletes ${lack}, which is needed ${when}`);
  }

  /** Describes something that is needed, but is missing or is about to go. */
  #lack(going: ReadonlySet<string>, hasBackup: boolean): string | undefined {
    const { store, spoiled } = this.#site;
    const { appliedIndex, bucket } = this.state;
    const { bases = [], sources = [], journal } = bucket ?? {};
    const since = bases[0]?.index ?? appliedIndex;
    const has = (id: string, name: string): boolean =>
      spoiled.has(`${id}/${name}`) || store.bytesOf(`${id}/${name}`) !== undefined;
    for (const [name, until] of this.#namedUntil) {
      if (until < since) continue;
      const isOwn = !going.has(name) && has(this.clusterId, name);
      if (!isOwn && !sources.some((id) => has(id, name)) && !this.#isInterim(name)) return name;
    }
    if (!hasBackup || journal === undefined) return undefined;
    const left = this.#names().filter((name) => !going.has(name));
    const torn = bases.find((base) => !this.#isWhole(base, left));
    if (torn !== undefined) return `a part of ${baseFolderOf(torn)}`;
    const lost = this.#names().flatMap((name) => (going.has(name) ? [name] : []));
    for (const name of lost) {
      const [first = 0, last = 0] = journalEntriesOf(name) ?? [];
      const from = Math.max(first - 1, since);
      if (bases.length > 0 && from < last && reachOf(left, from) < last) return name;
    }
    const reach = reachOf(left, Math.max(since, journal.startIndex));
    const isShort = bases.length > 0 && reach < Math.max(journal.shippedIndex, this.uploadedIndex);
    return isShort ? `entry ${reach + 1} of the journal` : undefined;
  }

  #isInterim(name: string): boolean {
    const id = segmentOfObject(name);
    const life = id && this.#versions.get(segmentPath(id));
    if (life === undefined || life.isEvicted || life.to === this.state.appliedIndex) return false;
    const { bases = [] } = this.state.bucket ?? {};
    return !bases.some(({ index }) => life.from <= index && index <= life.to);
  }

  #isWhole(base: BaseRow, names: readonly string[]): boolean {
    const folder = baseFolderOf(base);
    if (!names.includes(`${folder}end`)) return false;
    const key = `${this.clusterId}/${folder}end`;
    const end = this.#site.decayed.get(key) ?? this.#site.store.read(key);
    const { partCount } = JSON.parse(end.toString("utf8", 0, end.length - 4)) as {
      partCount: number;
    };
    return names.filter((name) => name.startsWith(folder)).length === partCount + 1;
  }

  /** The objects that nothing needs. With `keepsRetired`, without those that the state lists. */
  unneeded(keepsRetired: boolean): string[] {
    const { bucket, retired } = this.state;
    const { bases = [], journal } = bucket ?? {};
    const named = new Set(allSegments(this.state).map(({ stored }) => stored?.name));
    if (keepsRetired) for (const { name } of retired) named.add(name);
    named.add(this.#names().findLast((name) => name.startsWith("markers/")));
    const since = journal === undefined ? Infinity : (bases[0]?.index ?? 0);
    return this.#names().filter((name) => {
      const [, last = 0] = journalEntriesOf(name) ?? [];
      const isBase = bases.some((base) => name.startsWith(baseFolderOf(base)));
      return !named.has(name) && !isBase && last <= since && !this.#mayStay(name, keepsRetired);
    });
  }

  /**
   * An upload of an earlier term stays as long as if the cluster had named it. So does that of a
   * rewrite without effect, because the journal names it.
   */
  #mayStay(name: string, keepsRetired: boolean): boolean {
    const id = segmentOfObject(name);
    const isUnused =
      id !== undefined && (id.generation ?? 0) > 0 && !this.#versions.has(segmentPath(id));
    if (isUnused && keepsRetired) return true;
    const [, stem, term] = /^(segments\/\d+\/\d+-\d+-|bases\/\d+-)(\d+)/.exec(name) ?? [];
    if (stem === undefined || Number(term) === this.state.appliedTerm) return false;
    return (
      keepsRetired || allSegments(this.state).some(({ stored }) => stored?.name.startsWith(stem))
    );
  }

  /**
   * Describes what a healthy cluster still has to upload or evict of an earlier state. Segments
   * that began later don't count, because schedules keep appending, so the backlog may never be
   * empty.
   */
  workLeft(goal: Checkpoint): string | undefined {
    const index = goal.appliedIndex;
    const newest = new Map(allSegments(goal).map(({ log, baseOffset }) => [log, baseOffset]));
    const isDue = ({ log, baseOffset }: SegmentId): boolean =>
      baseOffset <= (newest.get(log) ?? -1);
    const { bucket, named, segments } = this.state;
    if (bucket?.address === undefined) return "no leader has attached the bucket";
    if (bucket.sources !== undefined) return "the objects of the former cluster aren't copied";
    const logs = [segments, ...(named?.logs ?? []).map(({ state }) => state.segments)];
    const fresh = logs
      .flatMap((refs) => refs.slice(0, -1))
      .find((ref) => isDue(ref) && !ref.stored);
    if (fresh !== undefined) return `${segmentPath(fresh)} has no object`;
    const reach = this.restorableIndex;
    if (this.#world.plan.options.backupKeepMs > 0 && reach < index) {
      return `the backup reaches entry ${reach}, not ${index}`;
    }
    const evicted = logs.flat().filter((ref) => isDue(ref) && ref.isEvicted === true);
    for (const { name, disk } of this.nodes) {
      const path = evicted.map(segmentPath).find((each) => disk.snapshotBytes(each) !== undefined);
      if (path !== undefined) return `${name} still has the evicted file ${path}`;
    }
    return this.#unevicted(isDue);
  }

  #unevicted(isDue: (id: SegmentId) => boolean): string | undefined {
    for (const { row, state } of this.state.named?.logs ?? []) {
      const { localBytes = 0, compact = false } = row;
      const [oldest, ...newer] = state.segments.filter(({ isEvicted }) => isEvicted !== true);
      if (oldest === undefined || !isDue(oldest)) continue;
      const bytes = newer.reduce((sum, ref) => sum + ref.bytes, 0);
      if (compact || localBytes === 0 || bytes <= localBytes) continue;
      return `the log ${row.name} has more than ${localBytes} bytes on the disks`;
    }
    return undefined;
  }
}
