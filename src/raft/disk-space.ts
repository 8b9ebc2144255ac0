/**
 * Tracks which voters have free disk space (rule R-E15, ADR-0107).
 *
 * Deleting records takes a committed entry, so a quorum must always be able to store a few more
 * entries. Each disk keeps a reserve for that. Free space beyond the reserve is called "spare".
 * Peers report their spare bytes in their responses, and each tick says whether this node has any.
 *
 * A peer that reports no number has plenty of space.
 */
import type { NodeId } from "./message.ts";
import { hasQuorum } from "./quorum.ts";
import type { RaftState } from "./state.ts";

/** Returns how many spare bytes a voter needs if its log ends at `matchIndex`. */
export type NeededBytes = (matchIndex: number) => number;

/** True if the node's free space is down to its reserve. As the leader, it would refuse appends. */
export function isFull(state: RaftState, id: NodeId): boolean {
  return state.spareBytes.get(id) === 0;
}

/**
 * Leader: the voters that are short of disk space, if nothing can commit without them. Otherwise
 * the list is empty.
 */
export function blockingVoters(state: RaftState, neededBytes: NeededBytes = () => 0): NodeId[] {
  const { configuration, progress, spareBytes, tickCount, options, log } = state;
  const isThere = (id: NodeId): boolean =>
    spareBytes.has(id) &&
    tickCount - (progress.get(id)?.heardTick ?? tickCount) <= options.electionTicks;
  const isShort = (id: NodeId): boolean => {
    const spare = spareBytes.get(id) ?? Infinity;
    if (spare === Infinity) return false;
    const peer = progress.get(id);
    // Outside `replicate`, the leader may not know which entries the peer lacks, so assume none.
    return spare <= neededBytes(peer?.state === "replicate" ? peer.matchIndex : log.lastIndex);
  };
  const stores = (id: NodeId): boolean =>
    isThere(id) && !isShort(id) && progress.get(id)?.state !== "snapshot";
  if (hasQuorum(configuration.voters, stores)) return [];
  return configuration.voters.map(({ id }) => id).filter((id) => isThere(id) && isShort(id));
}
