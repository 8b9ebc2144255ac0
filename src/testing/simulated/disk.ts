/**
 * An in-memory disk for the simulator and for tests. It can lose, tear and damage data, fail,
 * stall, fill up, and lose power at any call.
 *
 * Its behaviour depends only on the Random, the scheduler and the faults that it is given, so the
 * same seed repeats a run. The simulated disk must not guarantee more than the contract in
 * storage/disk/disk.ts. Otherwise tests would miss code that relies on more. The disk also asserts
 * the caller's half of that contract: writes, syncs and truncations of a file never overlap, and
 * buffers don't change until the callback.
 *
 * A call takes effect when it completes. In a crash, each call in flight takes effect or not, at
 * random. In the mode `lose-unsynced`, no such call takes effect. After a crash the disk is dead:
 * calls in flight and later calls never get an answer. Only `close` and `release` still work, so
 * that the remains of a dead node can be cleaned up.
 */
import { assert, assertSafe, present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { randomInteger } from "../../common/random.ts";
import type { Random } from "../../common/random.ts";
import { assertDirectoryPath, assertFilePath, parentOf } from "../../storage/disk/disk-path.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import type { Disk, DiskCallback, DiskFault, DiskFile, DiskLock } from "../../storage/disk/disk.ts";
import { ReadLatency } from "../../storage/disk/read-latency.ts";
import { SimulatedDirectory, SimulatedFileSystem, SimulatedInode } from "./file-system.ts";
import type { CrashMode, SimulatedNode } from "./file-system.ts";

export type { CrashMode } from "./file-system.ts";

/** Runs a function later, never synchronously. A delay of 0 means as soon as possible. */
export type Schedule = (delayMs: number, run: () => void) => void;

/** Makes a schedule from a clock. */
export function scheduleOn(clock: Clock): Schedule {
  return (delayMs, run) => {
    if (delayMs === 0) clock.defer(run);
    else clock.setTimer(delayMs, run);
  };
}

export type DiskOperation =
  | "open"
  | "create"
  | "list"
  | "makeDirectory"
  | "rename"
  | "remove"
  | "removeTree"
  | "syncDirectory"
  | "freeBytes"
  | "lock"
  | "write"
  | "sync"
  | "read"
  | "size"
  | "truncate";

/** A call that is about to start. */
export interface DiskCall {
  /** Number of the call on this disk, from 0. Tests use it to try a crash at each call. */
  readonly ordinal: number;
  readonly operation: DiskOperation;
  readonly path: string;
  /** Set for a write or a read. */
  readonly position?: number;
  /** Set for a write, a read or a truncation. */
  readonly bytes?: number;
}

/** How a call goes wrong. */
export interface InjectedFault {
  readonly fault?: DiskFault;
  /** How long the call takes. */
  readonly delayMs?: number;
  /** The call hangs until the crash. */
  readonly hangs?: boolean;
  /** After a failed sync: whether readers still see the unsynced data. Random if unset. */
  readonly unsynced?: "kept" | "lost";
  /** The write reports success but writes nothing. */
  readonly isDropped?: boolean;
  /** The write reports success but writes at this position instead. */
  readonly misdirectedTo?: number;
}

export type DiskVerdict = "ok" | DiskFault | InjectedFault;

export interface SimulatedDiskOptions {
  readonly random: Random;
  readonly schedule: Schedule;
  /**
   * Maximum duration of a call without faults. Each call takes a random time up to this. Default 0.
   */
  readonly latencyMsMax?: number;
  /**
   * Maximum size of all files together, unlimited by default. To change it later, set the disk's
   * `capacityBytes`.
   */
  readonly capacityBytes?: number;
  /**
   * Called before each disk call, to decide whether and how that call goes wrong. To change it
   * later, set the disk's `onCall`.
   */
  readonly onCall?: (call: DiskCall) => DiskVerdict;
}

type Outcome<T> = { readonly error: DiskError } | { readonly error?: undefined; readonly value: T };

type CallDescription = Omit<DiskCall, "ordinal">;

/** The part of the disk's interface that open files use. */
interface CallHost {
  readonly isDead: boolean;
  readonly fileSystem: SimulatedFileSystem;
  readonly random: Random;
  /** The free space, in bytes. */
  roomBytes(): number;
  later(run: () => void): void;
  start<T>(
    call: CallDescription,
    perform: (injected: InjectedFault) => Outcome<T>,
    finish: (outcome: Outcome<T>) => void,
  ): void;
  /**
   * Like `start`, but returns a promise. For calls in which a fault has no effect except the error.
   */
  run<T>(call: CallDescription, perform: () => T): Promise<T>;
}

class SimulatedFile implements DiskFile {
  readonly path: string;
  readonly #host: CallHost;
  readonly #inode: SimulatedInode;
  #inFlightCount = 0;
  #changing: "write" | "sync" | "truncate" | undefined;
  #isClosed = false;
  #whenIdle: (() => void)[] = [];
  #syncError: DiskError | undefined;

  constructor(host: CallHost, path: string, inode: SimulatedInode) {
    this.#host = host;
    this.path = path;
    this.#inode = inode;
  }

  write(position: number, buffers: readonly Buffer[], done: DiskCallback): void {
    assertSafe(position, "the position to write at");
    if (this.#isRefused("write", done)) return;
    this.#enter("write");
    const bytes = Buffer.concat(buffers);
    this.#host.start<undefined>(
      { operation: "write", path: this.path, position, bytes: bytes.length },
      (injected) => this.#performWrite(position, bytes, injected),
      ({ error }) => {
        assert(isConcatenation(bytes, buffers), "buffers do not change until the callback");
        this.#leave("write");
        done(error);
      },
    );
  }

  sync(done: DiskCallback): void {
    if (this.#isRefused("sync", done)) return;
    this.#enter("sync");
    const sequence = this.#host.fileSystem.sequence;
    this.#host.start<undefined>(
      { operation: "sync", path: this.path },
      (injected) => this.#performSync(sequence, injected),
      ({ error }) => {
        this.#syncError = error;
        this.#leave("sync");
        done(error);
      },
    );
  }

  async read(position: number, bytes: number): Promise<Buffer> {
    assertSafe(position, "the position to read from");
    assertSafe(bytes, "the number of bytes to read");
    return await this.#run({ operation: "read", path: this.path, position, bytes }, () =>
      this.#inode.current.read(position, bytes),
    );
  }

  async size(): Promise<number> {
    const call = { operation: "size", path: this.path } as const;
    return await this.#run(call, () => this.#inode.current.size);
  }

  async truncate(bytes: number): Promise<void> {
    assertSafe(bytes, "the size to cut the file to");
    if (this.#syncError !== undefined) throw this.#syncError;
    const isStarted = !this.#isClosed && !this.#host.isDead;
    if (isStarted) this.#enter("truncate");
    try {
      await this.#run({ operation: "truncate", path: this.path, bytes }, () => {
        if (bytes - this.#inode.current.size > this.#host.roomBytes()) {
          throw new DiskError("full", "truncate", this.path);
        }
        this.#inode.change(this.#host.fileSystem.nextSequence(), { kind: "resize", bytes });
      });
    } finally {
      if (isStarted) this.#leave("truncate");
    }
  }

  /** Waits until no call is in flight. */
  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#inFlightCount === 0 || this.#host.isDead) return;
    await new Promise<void>((idle) => {
      // Wait one more turn, so that the callers of the last calls get their results first.
      this.#whenIdle.push(() => {
        this.#host.later(idle);
      });
    });
  }

  #performWrite(position: number, bytes: Buffer, injected: InjectedFault): Outcome<undefined> {
    if (injected.isDropped === true) return { value: undefined };
    const at = injected.misdirectedTo ?? position;
    const growth = Math.max(0, at + bytes.length - this.#inode.current.size);
    const lack = growth === 0 ? 0 : Math.max(0, growth - this.#host.roomBytes());
    const fault = injected.fault ?? (lack > 0 ? "full" : undefined);
    let part = bytes;
    if (fault !== undefined) {
      // As on a real disk, a failed write may have written part of its data.
      const fitting = Math.max(0, bytes.length - lack);
      part = bytes.subarray(0, randomInteger(this.#host.random, fitting + 1));
    }
    if (part.length > 0) {
      const change = { kind: "write", position: at, bytes: part } as const;
      this.#inode.change(this.#host.fileSystem.nextSequence(), change);
    }
    if (fault === undefined) return { value: undefined };
    return { error: new DiskError(fault, "write", this.path) };
  }

  #performSync(sequence: number, injected: InjectedFault): Outcome<undefined> {
    if (injected.fault === undefined) {
      this.#inode.sync(sequence);
      return { value: undefined };
    }
    const chance = this.#host.random.next() < 0.5 ? "kept" : "lost";
    this.#inode.failSync(sequence, injected.unsynced ?? chance);
    // Report `io` even if the disk is full, as the real disk does: a failed sync must not be
    // retried.
    const cause = new Error(`simulated fault: ${injected.fault}`);
    return { error: new DiskError("io", "sync", this.path, cause) };
  }

  /**
   * Returns true if the call must not start. `done` then gets the reason, unless the disk is dead.
   */
  #isRefused(operation: string, done: DiskCallback): boolean {
    if (this.#host.isDead) return true;
    const refusal = this.#isClosed ? this.#closedError(operation) : this.#syncError;
    if (refusal === undefined) return false;
    this.#host.later(() => {
      done(refusal);
    });
    return true;
  }

  #closedError(operation: string): DiskError {
    return new DiskError("io", operation, this.path, new Error("the file is closed"));
  }

  #enter(operation: "write" | "sync" | "truncate"): void {
    assert(this.#changing === undefined, "write, sync and truncate of a file never overlap");
    this.#changing = operation;
    this.#inFlightCount += 1;
  }

  #leave(operation: "write" | "sync" | "truncate" | undefined): void {
    if (operation !== undefined) {
      assert(this.#changing === operation, "each change of a file ends exactly once");
      this.#changing = undefined;
    }
    this.#inFlightCount -= 1;
    if (this.#inFlightCount > 0) return;
    for (const idle of this.#whenIdle.splice(0)) idle();
  }

  async #run<T>(call: CallDescription, perform: () => T): Promise<T> {
    if (this.#isClosed && !this.#host.isDead) throw this.#closedError(call.operation);
    this.#inFlightCount += 1;
    try {
      return await this.#host.run(call, perform);
    } finally {
      this.#leave(undefined);
    }
  }
}

/** An in-memory disk. `crash` ends it and returns a new disk with what has survived. */
export class SimulatedDisk implements Disk, CallHost {
  readonly random: Random;
  readonly readAges = new ReadLatency();
  /** Maximum size of all files together. */
  capacityBytes: number;
  /** Called before each disk call, to decide whether and how that call goes wrong. */
  onCall: ((call: DiskCall) => DiskVerdict) | undefined;
  /** Returns how much longer the whole disk stands still. */
  pausedMs: (() => number) | undefined;

  readonly #options: SimulatedDiskOptions;
  readonly #fileSystem: SimulatedFileSystem;
  /** Calls that have not taken effect yet, in order. */
  readonly #inFlight = new Set<() => void>();
  #callCount = 0;
  #isDead = false;
  #isLocked = false;

  /** @param fileSystem The content of the disk, empty by default. */
  constructor(options: SimulatedDiskOptions, fileSystem = new SimulatedFileSystem()) {
    this.#options = options;
    this.random = options.random;
    this.capacityBytes = options.capacityBytes ?? Number.MAX_SAFE_INTEGER;
    this.onCall = options.onCall;
    this.#fileSystem = fileSystem;
  }

  /** True after a crash. */
  get isDead(): boolean {
    return this.#isDead;
  }

  /** The content of the disk, for its open files. */
  get fileSystem(): SimulatedFileSystem {
    return this.#fileSystem;
  }

  get callCount(): number {
    return this.#callCount;
  }

  /** Number of calls in flight. */
  get inFlightCount(): number {
    return this.#inFlight.size;
  }

  /** The free space, in bytes. */
  roomBytes(): number {
    if (this.capacityBytes === Number.MAX_SAFE_INTEGER) return this.capacityBytes;
    return Math.max(0, this.capacityBytes - this.#fileSystem.usedBytes());
  }

  async open(path: string): Promise<DiskFile> {
    assertFilePath(path);
    return await this.run({ operation: "open", path }, () => {
      const node = this.#existing("open", path);
      if (node instanceof SimulatedInode) return new SimulatedFile(this, path, node);
      throw new DiskError("io", "open", path, new Error("it is a directory"));
    });
  }

  async create(path: string): Promise<DiskFile> {
    assertFilePath(path);
    return await this.run({ operation: "create", path }, () => {
      const parent = this.#parent("create", path);
      if (this.#fileSystem.find(path) !== undefined) throw new DiskError("exists", "create", path);
      const inode = new SimulatedInode();
      const sequence = this.#fileSystem.nextSequence();
      parent.change({ name: nameOf(path), node: inode, sequence });
      return new SimulatedFile(this, path, inode);
    });
  }

  async list(directory: string): Promise<string[]> {
    assertDirectoryPath(directory);
    return await this.run({ operation: "list", path: directory }, () => {
      const node = this.#fileSystem.find(directory);
      if (node === undefined) return [];
      if (node instanceof SimulatedDirectory) return [...node.current.keys()].sort();
      throw new DiskError("io", "list", directory, new Error("it is a file"));
    });
  }

  async makeDirectory(directory: string): Promise<void> {
    assertDirectoryPath(directory);
    await this.run({ operation: "makeDirectory", path: directory }, () => {
      let parent = this.#fileSystem.root;
      for (const name of directory === "" ? [] : directory.split("/")) {
        const known = parent.current.get(name);
        const child = known ?? new SimulatedDirectory();
        if (!(child instanceof SimulatedDirectory)) {
          throw new DiskError("exists", "makeDirectory", directory);
        }
        if (known === undefined) {
          parent.change({ name, node: child, sequence: this.#fileSystem.nextSequence() });
        }
        parent = child;
      }
    });
  }

  async rename(from: string, to: string): Promise<void> {
    assertFilePath(from);
    assertFilePath(to);
    await this.run({ operation: "rename", path: from }, () => {
      this.#performRename(from, to);
    });
  }

  async remove(path: string): Promise<void> {
    assertFilePath(path);
    await this.run({ operation: "remove", path }, () => {
      if (this.#existing("remove", path) instanceof SimulatedDirectory) {
        throw new DiskError("io", "remove", path, new Error("it is a directory"));
      }
      this.#unlink(path);
    });
  }

  async removeTree(directory: string): Promise<void> {
    assertFilePath(directory);
    await this.run({ operation: "removeTree", path: directory }, () => {
      if (this.#fileSystem.find(directory) !== undefined) this.#unlinkTree(directory);
    });
  }

  async syncDirectory(directory: string): Promise<void> {
    assertDirectoryPath(directory);
    const sequence = this.#fileSystem.sequence;
    await this.run({ operation: "syncDirectory", path: directory }, () => {
      const node = this.#existing("syncDirectory", directory);
      if (node instanceof SimulatedInode) throw new DiskError("io", "syncDirectory", directory);
      node.sync(sequence);
    });
  }

  async freeBytes(): Promise<number> {
    return await this.run({ operation: "freeBytes", path: "" }, () => this.roomBytes());
  }

  async lock(): Promise<DiskLock> {
    return await this.run({ operation: "lock", path: "" }, () => {
      if (this.#isLocked) throw new DiskError("locked", "lock", "");
      this.#isLocked = true;
      let isHeld = true;
      return {
        release: (): Promise<void> => {
          if (isHeld) this.#isLocked = false;
          isHeld = false;
          return Promise.resolve();
        },
      };
    });
  }

  /**
   * Ends this disk as a crash would, and returns a new disk with what has survived. The new disk is
   * unlocked, has the same capacity and faults, and counts its calls from 0.
   */
  crash(mode: CrashMode = "keep-some"): SimulatedDisk {
    assert(!this.#isDead, "a disk crashes once");
    this.#isDead = true;
    for (const perform of this.#inFlight) {
      if (mode !== "lose-unsynced" && this.random.next() < 0.5) perform();
    }
    this.#inFlight.clear();
    return this.#successor(mode);
  }

  /** Returns a new disk with what would survive a crash at this moment. This disk keeps working. */
  fork(mode: CrashMode = "lose-unsynced"): SimulatedDisk {
    return this.#successor(mode);
  }

  /** Returns what readers see in the file, or undefined if it doesn't exist. */
  snapshotBytes(path: string): Buffer | undefined {
    const node = this.#fileSystem.find(path);
    if (!(node instanceof SimulatedInode)) return undefined;
    return node.current.read(0, node.current.size);
  }

  /** Returns the file's durable content, or undefined if its name isn't durable. */
  durableBytes(path: string): Buffer | undefined {
    const node = this.#fileSystem.findDurable(path);
    if (!(node instanceof SimulatedInode)) return undefined;
    return node.durable.read(0, node.durable.size);
  }

  /**
   * Flips one bit of the file, both on the disk and for readers. Makes the whole file durable
   * first.
   */
  corrupt(path: string, position: number, bit: number): void {
    assert(bit >= 0 && bit < 8, "a byte has bits 0 to 7");
    const inode = this.#fileAt(path);
    const byte = present(inode.current.read(position, 1)[0], "the position is in the file");
    this.#overwrite(inode, position, Buffer.from([byte ^ (1 << bit)]));
  }

  /** Zeros the bytes from `from` up to `to`. Makes the whole file durable first. */
  zero(path: string, from: number, to: number): void {
    const inode = this.#fileAt(path);
    assert(from <= to && to <= inode.current.size, "the positions are in the file");
    this.#overwrite(inode, from, Buffer.alloc(to - from));
  }

  /** Truncates the file without the node knowing. Makes the whole file durable first. */
  truncateFile(path: string, bytes: number): void {
    const inode = this.#fileAt(path);
    inode.current.resize(bytes);
    inode.settle();
  }

  /** Runs a function after the current one, unless the disk crashes first. */
  later(run: () => void): void {
    this.#schedule(0, () => {
      if (!this.#isDead) run();
    });
  }

  /**
   * Starts a call: numbers it, asks `onCall` for a verdict, and applies the call's effect when the
   * call completes.
   */
  start<T>(
    call: CallDescription,
    perform: (injected: InjectedFault) => Outcome<T>,
    finish: (outcome: Outcome<T>) => void,
  ): void {
    if (this.#isDead) return;
    const ordinal = this.#callCount;
    this.#callCount += 1;
    const verdict = this.onCall?.({ ...call, ordinal }) ?? "ok";
    const injected = typeof verdict === "string" ? troubleOf(verdict) : verdict;
    const effect = (): Outcome<T> => perform(injected);
    this.#inFlight.add(effect);
    const isRead = call.operation === "read" || call.operation === "open";
    const started = isRead ? this.readAges.start() : undefined;
    if (injected.hangs === true) return;
    const latencyMs = this.random.next() * (this.#options.latencyMsMax ?? 0);
    this.#schedule((injected.delayMs ?? latencyMs) + (this.pausedMs?.() ?? 0), () => {
      if (this.#isDead) return;
      this.#inFlight.delete(effect);
      if (started !== undefined) this.readAges.end(started);
      finish(effect());
    });
  }

  /**
   * Like `start`, but returns a promise. For calls in which a fault has no effect except the error.
   */
  async run<T>(call: CallDescription, perform: () => T): Promise<T> {
    return await new Promise<T>((resolve, reject) => {
      this.start<T>(
        call,
        ({ fault }) => {
          if (fault !== undefined)
            return { error: new DiskError(fault, call.operation, call.path) };
          try {
            return { value: perform() };
          } catch (error) {
            if (error instanceof DiskError) return { error };
            throw error;
          }
        },
        (outcome) => {
          if (outcome.error === undefined) resolve(outcome.value);
          else reject(outcome.error);
        },
      );
    });
  }

  #schedule(delayMs: number, run: () => void): void {
    let hasReturned = false;
    this.#options.schedule(delayMs, () => {
      assert(hasReturned, "a schedule never runs a function before it returns");
      run();
    });
    hasReturned = true;
  }

  #successor(mode: CrashMode): SimulatedDisk {
    const { onCall, capacityBytes } = this;
    const options = { ...this.#options, capacityBytes };
    const fileSystem = this.#fileSystem.afterCrash(mode, this.random);
    const disk = new SimulatedDisk(options, fileSystem);
    disk.onCall = onCall;
    return disk;
  }

  #existing(operation: DiskOperation, path: string): SimulatedNode {
    const node = this.#fileSystem.find(path);
    if (node === undefined) throw new DiskError("not-found", operation, path);
    return node;
  }

  #parent(operation: DiskOperation, path: string): SimulatedDirectory {
    const node = this.#fileSystem.find(parentOf(path));
    if (node === undefined) throw new DiskError("not-found", operation, path);
    if (node instanceof SimulatedDirectory) return node;
    throw new DiskError("io", operation, path, new Error("its parent is a file"));
  }

  #performRename(from: string, to: string): void {
    const node = this.#existing("rename", from);
    const target = this.#parent("rename", to);
    const replaced = this.#fileSystem.find(to);
    if (replaced === node) return;
    const isMisfit =
      to.startsWith(`${from}/`) ||
      (replaced instanceof SimulatedDirectory &&
        (replaced.current.size > 0 || node instanceof SimulatedInode)) ||
      (replaced instanceof SimulatedInode && node instanceof SimulatedDirectory);
    if (isMisfit) throw new DiskError("io", "rename", from);
    const sequence = this.#fileSystem.nextSequence();
    const source = this.#parent("rename", from);
    source.change({ name: nameOf(from), node: undefined, sequence });
    target.change({ name: nameOf(to), node, sequence });
    // A directory is never in two places: file systems save both halves of its move together.
    if (node instanceof SimulatedDirectory)
      for (const parent of [source, target]) parent.sync(sequence);
  }

  #unlink(path: string): void {
    const sequence = this.#fileSystem.nextSequence();
    this.#parent("remove", path).change({ name: nameOf(path), node: undefined, sequence });
  }

  /**
   * Removes the names one by one, as a real disk does. After a crash, any of the names may be back,
   * provided that its parent directory is back too.
   */
  #unlinkTree(path: string): void {
    const node = this.#existing("removeTree", path);
    if (node instanceof SimulatedDirectory) {
      for (const name of [...node.current.keys()]) this.#unlinkTree(`${path}/${name}`);
    }
    this.#unlink(path);
  }

  #fileAt(path: string): SimulatedInode {
    const node = this.#fileSystem.find(path);
    assert(node instanceof SimulatedInode, "the path leads to a file");
    return node;
  }

  #overwrite(inode: SimulatedInode, position: number, bytes: Buffer): void {
    inode.current.write(position, bytes);
    inode.settle();
  }
}

/** Compares without a copy, because a write may have megabytes. */
function isConcatenation(bytes: Buffer, parts: readonly Buffer[]): boolean {
  let at = 0;
  for (const part of parts) {
    if (!part.equals(bytes.subarray(at, at + part.length))) return false;
    at += part.length;
  }
  return at === bytes.length;
}

function troubleOf(verdict: "ok" | DiskFault): InjectedFault {
  return verdict === "ok" ? {} : { fault: verdict };
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
