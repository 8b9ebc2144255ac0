/**
 * The disk port. The logs and the identity are stored through it, so that a simulator can replace
 * the disk.
 *
 * Written bytes are durable only after a successful `sync` that started after the write. Before
 * that, a power cut may keep them, lose them, or tear them at any sector. Until `syncDirectory` has
 * succeeded, a power cut may undo the creation, renaming or removal of a file. A failed `sync` is
 * final for the file: nobody knows what happened to the unsynced bytes, so the caller must stop
 * (ADR-0004).
 *
 * Frequent calls take callbacks, because callbacks cost less than promises. A callback never runs
 * before the call returns. Different calls may complete in any order.
 */
import type { ErrorCode } from "../../common/errors.ts";
import type { ReadLatency } from "./read-latency.ts";

/** Why a disk call failed. Only after `full` may the same call be tried again. */
export type DiskFault = "full" | "not-found" | "exists" | "locked" | "denied" | "io";

/** A failed disk call. The message names the operation and the file, for the node's log. */
export class DiskError extends Error {
  override readonly name = "DiskError";
  readonly fault: DiskFault;
  readonly path: string;

  constructor(fault: DiskFault, operation: string, path: string, cause?: unknown) {
    super(`${operation} ${path}: ${fault}`, { cause });
    this.fault = fault;
    this.path = path;
  }

  /** The error code that clients see. */
  get code(): ErrorCode {
    return this.fault === "full" ? "disk-full" : "internal";
  }
}

/** Called once, with an error or with undefined for success. */
export type DiskCallback = (error: DiskError | undefined) => void;

/** An open file. Reads may overlap, but calls of write, sync and truncate must not overlap. */
export interface DiskFile {
  readonly path: string;
  /**
   * Writes all buffers one after the other, starting at the position, and grows the file if
   * necessary. A short write is continued, never reported. The buffers must not change before the
   * callback.
   */
  write(position: number, buffers: readonly Buffer[], done: DiskCallback): void;
  /** Makes every completed write and the file's size durable (fdatasync). */
  sync(done: DiskCallback): void;
  /** Reads up to `bytes`. The buffer is shorter only at the end of the file. */
  read(position: number, bytes: number): Promise<Buffer>;
  /** Size in bytes. */
  size(): Promise<number>;
  /** Cuts the file to the size, or extends it with zeros. Durable only after `sync`. */
  truncate(bytes: number): Promise<void>;
  close(): Promise<void>;
}

/** A lock that ends with `release` or with the process. */
export interface DiskLock {
  release(): Promise<void>;
}

/** A directory tree. Paths are relative to its root, use `/`, and never contain `..`. */
export interface Disk {
  /** Times the reads, and the opening of files. */
  readonly readAges: ReadLatency;
  /**
   * Opens for reading and writing.
   *
   * @param purpose With "read", the call waits in line with the reads, so that it delays no sync.
   * @throws DiskError not-found
   */
  open(path: string, purpose?: "read"): Promise<DiskFile>;
  /** Creates an empty file. @throws DiskError exists */
  create(path: string): Promise<DiskFile>;
  /** Names in the directory, sorted. Empty if the directory doesn't exist. */
  list(directory: string): Promise<string[]>;
  /**
   * Creates the directory and its parents, if they don't exist. Durable only after `syncDirectory`
   * of the parent.
   */
  makeDirectory(directory: string): Promise<void>;
  /** Renames a file within the tree, and replaces `to` if it exists. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file. @throws DiskError not-found */
  remove(path: string): Promise<void>;
  /** Removes a directory and everything in it, if it exists. */
  removeTree(directory: string): Promise<void>;
  /** Makes creations, renames and removals in the directory durable. `""` is the root. */
  syncDirectory(directory: string): Promise<void>;
  /** Bytes that can still be written. */
  freeBytes(): Promise<number>;
  /** Keeps all other processes out of this root. @throws DiskError locked */
  lock(): Promise<DiskLock>;
}

/**
 * Joins many small buffers, because copying them costs less than passing thousands of them to one
 * write.
 */
export function gathered(buffers: readonly Buffer[], bytes: number): readonly Buffer[] {
  const isCostly = buffers.length > 4 && bytes / buffers.length < 4096;
  return isCostly ? [Buffer.concat(buffers, bytes)] : buffers;
}

/** `write` as a promise, for calls that aren't frequent. */
export async function writeAll(
  file: Pick<DiskFile, "write">,
  position: number,
  ...buffers: readonly Buffer[]
): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    file.write(position, buffers, settle(resolve, reject));
  });
}

/** `sync` as a promise, for calls that aren't frequent. */
export async function syncFile(file: Pick<DiskFile, "sync">): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    file.sync(settle(resolve, reject));
  });
}

function settle(resolve: () => void, reject: (error: DiskError) => void): DiskCallback {
  return (error) => {
    if (error === undefined) resolve();
    else reject(error);
  };
}

/** Replaces a small file in one step. After a crash, it has the old bytes or the new ones. */
export async function replaceFile(disk: Disk, path: string, bytes: Buffer): Promise<void> {
  const slash = path.lastIndexOf("/");
  const directory = slash < 0 ? "" : path.slice(0, slash);
  const tempPath = `${path}.tmp`;
  await removeIfThere(disk, tempPath);
  const file = await disk.create(tempPath);
  try {
    await writeAll(file, 0, bytes);
    await syncFile(file);
  } finally {
    await file.close();
  }
  await disk.rename(tempPath, path);
  await disk.syncDirectory(directory);
}

/** Removes a file, unless somebody else has just done that. */
export async function removeIfThere(disk: Disk, path: string): Promise<void> {
  await disk.remove(path).catch((error: unknown) => {
    if (!(error instanceof DiskError) || error.fault !== "not-found") throw error;
  });
}

/** Reads the whole file. @throws DiskError not-found */
export async function readWholeFile(disk: Disk, path: string): Promise<Buffer> {
  const file = await disk.open(path);
  try {
    return await file.read(0, await file.size());
  } finally {
    await file.close();
  }
}
