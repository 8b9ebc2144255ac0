/**
 * Chooses and locks the slot in which a process runs its own node.
 *
 * Any free slot is safe to take. The order only saves time, because the disk can't tell who is a
 * member: a node notes that it has left before the leader answers, and may never hear of a removal.
 */
import { StartError } from "../start-error.ts";
import { refuseConflicts } from "./conflicts.ts";
import type { Shortage } from "./space.ts";
import { hasCluster } from "./volume.ts";
import type { HeldSlot, Slot, Volume } from "./volume.ts";

/**
 * Locks a free slot, or a new one if all are in use.
 *
 * @param former Names of slots whose nodes the cluster has removed.
 * @param shortage Given if the disk is too small for all slots. Then the largest slots come first,
 *   because the others may never get their copies, and couldn't serve reads.
 * @throws StartError, DiskError
 */
export async function claim(
  volume: Volume,
  former: ReadonlySet<string>,
  shortage?: Shortage,
): Promise<HeldSlot> {
  const tried = new Set(former);
  const rank = (slot: Slot): number => {
    const bytes = hasCluster(slot) ? shortage?.bytesBySlot.get(slot.name) : undefined;
    return bytes === undefined ? usualRank(slot) : -bytes;
  };
  for (;;) {
    const slots = await volume.slots();
    refuseConflicts(slots);
    refuseMisplaced(slots);
    const untried = slots.filter(({ name, content }) => content === "data" && !tried.has(name));
    const bestRank = Math.min(...untried.map(rank));
    const best = untried.filter((slot) => rank(slot) === bestRank);
    // By chance, so that a process whose node can't start tries another slot when it's restarted.
    const name =
      best[Math.floor(volume.random.next() * best.length)]?.name ?? (await volume.create("data"));
    tried.add(name);
    const held = await volume.lock(name);
    if (held?.content === "data") return held;
    await held?.release();
  }
}

/** After a restore without `/data` in its path, says why there is no cluster. */
function refuseMisplaced(slots: readonly Slot[]): void {
  const misplaced = slots.find(({ content, fault }) => content === undefined && fault);
  if (misplaced === undefined || slots.some(hasCluster)) return;
  const remedy = `Move node files to ${misplaced.name}/data, and other files out of the volume.`;
  throw new StartError(`${String(misplaced.fault?.message)}. ${remedy}`);
}

/** A damaged slot comes last, but before a new one: the node's start then reports the damage. */
function usualRank(slot: Slot): number {
  if (slot.identity === undefined) return slot.fault === undefined ? 3 : 4;
  if (!hasCluster(slot)) return 2;
  return slot.identity.hasLeft ? 1 : 0;
}
