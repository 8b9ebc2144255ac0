/**
 * The content of a simulated disk: files and directories. Each has a durable state, the state that
 * readers see, and the ordered list of changes between the two.
 *
 * This file knows nothing about time, calls or faults (see disk.ts). Changes happen at
 * once. A power cut must never touch a byte that was synced and not changed since. A write to a
 * part of a sector never damages the rest of the sector, even if the write is torn.
 *
 * After a power cut (docs/internals/simulator.md lists the faults):
 * - Each 512-byte sector of each unsynced write is kept, lost or torn independently, and the file's
 *   growth may be kept in full, in part or not at all. A later write may be kept although an
 *   earlier one is lost.
 * - Each unsynced creation, renaming and removal of a name is kept or undone independently. The two
 *   halves of a rename are kept or undone together, unless one of the two directories has been
 *   synced since.
 *
 * Invariant: the current state is the durable state with all pending changes applied in order,
 * except for bytes that a failed sync left in the cache.
 */
import { assert, assertSafe } from "../../common/assert.ts";
import { randomInteger } from "../../common/random.ts";
import type { Random } from "../../common/random.ts";

const pageBytes = 4096;
const zeroPage = Buffer.alloc(pageBytes);
/** A power cut keeps, loses or tears each sector independently. */
export const sectorBytes = 512;

/**
 * What survives a crash.
 *
 * - `kill`: the process dies, but the machine keeps running. All written data is there, and
 *   unsynced data is still not durable.
 * - `lose-unsynced`: a power cut that loses every unsynced change.
 * - `keep-some`: a power cut that keeps a random part of the unsynced sectors, sizes and names.
 * - `tear`: like `keep-some`, but a sector can also be half written, zeros or noise, unless it was
 *   written with the bytes that it already had.
 */
export type CrashMode = "kill" | "lose-unsynced" | "keep-some" | "tear";

/**
 * Bytes, with holes that read as zeros. Pages are copied on write, so copying an image copies only
 * its table of pages.
 */
export class SparseImage {
  #pages: Map<number, Buffer>;
  /** The ordinals of the pages that no other image shares. Only these may change in place. */
  readonly #unshared = new Set<number>();
  #size: number;
  #version = 0;

  constructor(source?: SparseImage) {
    this.#pages = new Map(source === undefined ? [] : source.#pages);
    this.#size = source === undefined ? 0 : source.#size;
    if (source !== undefined) source.#unshared.clear();
  }

  get size(): number {
    return this.#size;
  }

  /** Number of changes so far. If this number is unchanged, so is the content. */
  get version(): number {
    return this.#version;
  }

  /** Returns fewer bytes than requested only at the end of the image. */
  read(position: number, bytes: number): Buffer {
    const target = Buffer.alloc(Math.max(0, Math.min(bytes, this.#size - position)));
    for (let at = 0; at < target.length;) {
      const within = (position + at) % pageBytes;
      const count = Math.min(pageBytes - within, target.length - at);
      const page = this.#pages.get(Math.floor((position + at) / pageBytes));
      page?.copy(target, at, within, within + count);
      at += count;
    }
    return target;
  }

  write(position: number, bytes: Buffer): void {
    this.#version += 1;
    for (let at = 0; at < bytes.length;) {
      const ordinal = Math.floor((position + at) / pageBytes);
      const within = (position + at) % pageBytes;
      const count = Math.min(pageBytes - within, bytes.length - at);
      // Nodes fill whole files with zeros. Such pages stay holes, which is much quicker.
      const isHole = count === pageBytes && zeroPage.compare(bytes, at, at + count) === 0;
      if (isHole) this.#pages.delete(ordinal);
      else bytes.copy(this.#writablePage(ordinal), within, at, at + count);
      at += count;
    }
    if (bytes.length > 0) this.#size = Math.max(this.#size, position + bytes.length);
  }

  /** Truncates, or extends with zeros. */
  resize(bytes: number): void {
    this.#version += 1;
    if (bytes < this.#size) {
      const last = Math.floor(bytes / pageBytes);
      for (const ordinal of this.#pages.keys()) if (ordinal > last) this.#pages.delete(ordinal);
      if (this.#pages.has(last)) this.#writablePage(last).fill(0, bytes - last * pageBytes);
    }
    this.#size = bytes;
  }

  #writablePage(ordinal: number): Buffer {
    const old = this.#pages.get(ordinal);
    if (old !== undefined && this.#unshared.has(ordinal)) return old;
    const page = Buffer.from(old ?? zeroPage);
    this.#pages.set(ordinal, page);
    this.#unshared.add(ordinal);
    return page;
  }
}

type FileChange =
  | { readonly kind: "write"; readonly position: number; readonly bytes: Buffer }
  | { readonly kind: "resize"; readonly bytes: number };

interface PendingFileChange {
  readonly sequence: number;
  readonly change: FileChange;
  /** True if a failed sync has marked this change as clean, so that no later sync writes it. */
  stranded: boolean;
}

function applyChange(image: SparseImage, change: FileChange): void {
  if (change.kind === "write") image.write(change.position, change.bytes);
  else image.resize(change.bytes);
}

/** Returns the parts of a pending write that a newer change doesn't cover. */
function uncovered(item: PendingFileChange, by: FileChange): PendingFileChange[] {
  const { change } = item;
  // A file has only one size, and the newer change has just made that size durable.
  if (change.kind === "resize") return [];
  if (change.kind !== "write" || by.kind !== "write") return [item];
  const { position, bytes } = change;
  const head = bytes.subarray(0, Math.max(0, by.position - position));
  const from = Math.min(bytes.length, Math.max(0, by.position + by.bytes.length - position));
  const tail = bytes.subarray(from);
  if (head.length === bytes.length || tail.length === bytes.length) return [item];
  return [
    { ...item, change: { ...change, bytes: head } },
    { ...item, change: { ...change, position: position + from, bytes: tail } },
  ].filter((part) => part.change.bytes.length > 0);
}

/** The content of a file, without its names. */
export class SimulatedInode {
  durable = new SparseImage();
  current = new SparseImage();
  pending: PendingFileChange[] = [];

  /** Applies the change to what readers see. */
  change(sequence: number, change: FileChange): void {
    applyChange(this.current, change);
    this.pending.push({ sequence, change, stranded: false });
  }

  /** Makes the changes up to the sequence durable. */
  sync(sequence: number): void {
    const left: PendingFileChange[] = [];
    let stranded: PendingFileChange[] = [];
    for (const item of this.pending) {
      if (item.stranded) stranded.push(item);
      else if (item.sequence > sequence) left.push(item);
      else {
        applyChange(this.durable, item.change);
        // Bytes that are durable now replace those that an earlier sync failed to write.
        stranded = stranded.flatMap((older) => uncovered(older, item.change));
      }
    }
    this.pending = [...stranded, ...left].sort((one, other) => one.sequence - other.sequence);
  }

  /**
   * Handles a failed sync. The changes that it covered stay unsynced, even after a later sync.
   * Readers either still see them (`kept`, as on ext4) or see the old bytes again (`lost`, as on
   * btrfs).
   */
  failSync(sequence: number, outcome: "kept" | "lost"): void {
    if (outcome === "kept") {
      for (const item of this.pending) if (item.sequence <= sequence) item.stranded = true;
      return;
    }
    this.pending = this.pending.filter((item) => item.sequence > sequence);
    this.current = new SparseImage(this.durable);
    for (const item of this.pending) applyChange(this.current, item.change);
  }

  /** Makes everything that readers see durable, as the operating system may do at any time. */
  settle(): void {
    this.durable = new SparseImage(this.current);
    this.pending = [];
  }

  /** Returns the file after a crash. */
  afterCrash(mode: CrashMode, random: Random): SimulatedInode {
    const survivor = new SimulatedInode();
    survivor.durable = new SparseImage(this.durable);
    if (mode === "kill") {
      survivor.current = new SparseImage(this.current);
      survivor.pending = this.pending.map((item) => ({ ...item }));
      return survivor;
    }
    if (mode !== "lose-unsynced") {
      for (const { change } of this.pending) survive(survivor.durable, change, mode, random);
    }
    survivor.current = new SparseImage(survivor.durable);
    return survivor;
  }
}

/** Applies the part of the change that survives the power cut. */
function survive(
  image: SparseImage,
  change: FileChange,
  mode: "keep-some" | "tear",
  random: Random,
): void {
  if (change.kind === "resize") {
    if (random.next() < 0.5) image.resize(change.bytes);
    return;
  }
  const { position, bytes } = change;
  const end = position + bytes.length;
  if (end > image.size) image.resize(survivingSize(image.size, end, random));
  // A third of the writes survive completely, and a third are lost completely. Otherwise frames of
  // many sectors would almost always be damaged.
  const bias = random.next();
  const limit = Math.min(end, image.size);
  for (let from = position; from < limit;) {
    const to = Math.min(limit, (Math.floor(from / sectorBytes) + 1) * sectorBytes);
    const fresh = bytes.subarray(from - position, to - position);
    const kept = bias < 0.33 || (bias < 0.67 && random.next() < 0.5);
    const isSame = image.read(from, fresh.length).equals(fresh);
    const isTorn = mode === "tear" && random.next() < 0.1;
    if (isTorn) tear(image, from, fresh, random);
    if (isSame || (kept && !isTorn)) image.write(from, fresh);
    from = to;
  }
}

/** Returns the size of a file that was growing: the old size, the new one, or one between them. */
function survivingSize(oldSize: number, newSize: number, random: Random): number {
  const fate = random.next();
  if (fate < 0.3) return oldSize;
  if (fate < 0.8) return newSize;
  return oldSize + randomInteger(random, newSize - oldSize);
}

function tear(image: SparseImage, position: number, fresh: Buffer, random: Random): void {
  const fate = randomInteger(random, 3);
  if (fate === 0) {
    image.write(position, fresh.subarray(0, randomInteger(random, fresh.length)));
  } else if (fate === 1) {
    image.write(position, Buffer.alloc(fresh.length));
  } else {
    const noise = Buffer.from(Array.from(fresh, () => randomInteger(random, 256)));
    image.write(position, noise);
  }
}

export type SimulatedNode = SimulatedInode | SimulatedDirectory;

/** Binds a name to a file or directory, or removes the name. */
interface NameChange {
  readonly name: string;
  readonly node: SimulatedNode | undefined;
  /** Changes with the same sequence are one step, such as the two halves of a rename. */
  readonly sequence: number;
}

function applyNameChange(names: Map<string, SimulatedNode>, change: NameChange): void {
  if (change.node === undefined) names.delete(change.name);
  else names.set(change.name, change.node);
}

/** A directory: the names in it. */
export class SimulatedDirectory {
  durable = new Map<string, SimulatedNode>();
  current = new Map<string, SimulatedNode>();
  pending: NameChange[] = [];

  change(change: NameChange): void {
    applyNameChange(this.current, change);
    this.pending.push(change);
  }

  /** Makes the changes up to the sequence durable. */
  sync(sequence: number): void {
    this.pending = this.pending.filter((change) => {
      if (change.sequence > sequence) return true;
      applyNameChange(this.durable, change);
      return false;
    });
  }
}

/** One crash: decides which changes survive, and builds the files and directories that remain. */
class CrashOutcome {
  readonly #mode: CrashMode;
  readonly #random: Random;
  readonly #survivors = new Map<SimulatedNode, SimulatedNode>();
  readonly #fates = new Map<number, boolean>();

  constructor(mode: CrashMode, random: Random) {
    this.#mode = mode;
    this.#random = random;
  }

  directory(before: SimulatedDirectory): SimulatedDirectory {
    const after = this.#survivor(before);
    assert(after instanceof SimulatedDirectory, "a directory stays a directory");
    return after;
  }

  #survivor(before: SimulatedNode): SimulatedNode {
    const known = this.#survivors.get(before);
    if (known !== undefined) return known;
    if (before instanceof SimulatedInode) {
      const file = before.afterCrash(this.#mode, this.#random);
      this.#survivors.set(before, file);
      return file;
    }
    const after = new SimulatedDirectory();
    this.#survivors.set(before, after);
    if (this.#mode === "kill") {
      after.durable = this.#names(before.durable);
      after.current = this.#names(before.current);
      after.pending = before.pending.map((change) => {
        return change.node === undefined
          ? change
          : { ...change, node: this.#survivor(change.node) };
      });
    } else {
      const names = new Map(before.durable);
      for (const change of before.pending) {
        if (this.#isKept(change.sequence)) applyNameChange(names, change);
      }
      after.durable = this.#names(names);
      after.current = new Map(after.durable);
    }
    return after;
  }

  #names(names: ReadonlyMap<string, SimulatedNode>): Map<string, SimulatedNode> {
    return new Map(Array.from(names, ([name, node]) => [name, this.#survivor(node)]));
  }

  #isKept(sequence: number): boolean {
    if (this.#mode === "lose-unsynced") return false;
    const known = this.#fates.get(sequence);
    if (known !== undefined) return known;
    const kept = this.#random.next() < 0.5;
    this.#fates.set(sequence, kept);
    return kept;
  }
}

/** The whole directory tree. */
export class SimulatedFileSystem {
  readonly root: SimulatedDirectory;
  #sequence: number;

  constructor(root = new SimulatedDirectory(), sequence = 0) {
    assertSafe(sequence, "the sequence of the newest change");
    this.root = root;
    this.#sequence = sequence;
  }

  /** The sequence of the newest change. A sync that starts now covers all changes up to it. */
  get sequence(): number {
    return this.#sequence;
  }

  nextSequence(): number {
    this.#sequence += 1;
    return this.#sequence;
  }

  /** Returns what readers find at the path; `""` is the root. */
  find(path: string): SimulatedNode | undefined {
    return walk(path, this.root, (directory) => directory.current);
  }

  /** Returns what is at the path after a crash that loses all unsynced changes. */
  findDurable(path: string): SimulatedNode | undefined {
    return walk(path, this.root, (directory) => directory.durable);
  }

  /** Total size of all files that have a name. */
  usedBytes(): number {
    let bytes = 0;
    const seen = new Set<SimulatedNode>([this.root]);
    // Iterating over a Set also visits items that are added on the way.
    for (const node of seen) {
      if (node instanceof SimulatedInode) bytes += node.current.size;
      else for (const child of node.current.values()) seen.add(child);
    }
    return bytes;
  }

  /** Returns the tree after a crash at this moment. Doesn't change this tree. */
  afterCrash(mode: CrashMode, random: Random): SimulatedFileSystem {
    return new SimulatedFileSystem(
      new CrashOutcome(mode, random).directory(this.root),
      this.#sequence,
    );
  }
}

function walk(
  path: string,
  root: SimulatedDirectory,
  namesOf: (directory: SimulatedDirectory) => ReadonlyMap<string, SimulatedNode>,
): SimulatedNode | undefined {
  let node: SimulatedNode | undefined = root;
  for (const name of path === "" ? [] : path.split("/")) {
    if (!(node instanceof SimulatedDirectory)) return undefined;
    node = namesOf(node).get(name);
  }
  return node;
}
