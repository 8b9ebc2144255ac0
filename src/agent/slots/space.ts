/**
 * Decides whether the volume has space for one more node (ADR-0106).
 *
 * All slots share one disk, so a copy that doesn't fit would take the reserve of the nodes that
 * work. A node needs more than its snapshot: the files of its Raft log, the entries after the
 * snapshot, and its indexes. The largest slot shows how much that is, so every slot is expected to
 * grow to that size.
 *
 * Invariant: a process creates its slot before it measures. So of several processes that start
 * together, the last one to measure counts the slots of all the others.
 */
import type { Volume } from "./volume.ts";

/** The sizes that the decision needs. */
export interface SlotSizes {
  /** The bytes of a slot's files. It must not open them, because closing a file drops its lock. */
  readonly bytesOf: (slot: string) => Promise<number>;
  readonly raftLogFileBytes: number;
  /** The free space below which nodes refuse appends. */
  readonly reserveBytes: number;
}

/** The free space that all slots need to be complete, and the free space that there is. */
export interface Shortage {
  readonly neededBytes: number;
  readonly freeBytes: number;
  readonly bytesBySlot: ReadonlyMap<string, number>;
}

/** @returns Undefined if all slots fit. @throws DiskError */
export async function shortageIn(volume: Volume, sizes: SlotSizes): Promise<Shortage | undefined> {
  const { bytesOf, raftLogFileBytes, reserveBytes } = sizes;
  const slots = (await volume.slots()).filter(({ content }) => content !== undefined);
  const bytesBySlot = new Map<string, number>();
  for (const { name } of slots) bytesBySlot.set(name, await bytesOf(name));
  const used = [...bytesBySlot.values()];
  // A Raft log starts with two files. Each node may be about to prepare one more.
  const fullBytes = Math.max(2 * raftLogFileBytes, ...used) + raftLogFileBytes;
  const neededBytes = used.reduce((sum, bytes) => sum + fullBytes - bytes, reserveBytes);
  // After the sizes, so that bytes that are written meanwhile count twice instead of not at all.
  const freeBytes = await volume.diskAt("").freeBytes();
  return neededBytes > freeBytes ? { neededBytes, freeBytes, bytesBySlot } : undefined;
}
