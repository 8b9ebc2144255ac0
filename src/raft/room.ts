/**
 * Which voters have room on their disks (rule R-E15, ADR-0092).
 *
 * Records are deleted by entries, so a quorum must always be able to store a few more. Each disk
 * has a reserve for that. A peer's answers say how many bytes it can spare beside its reserve, and
 * each tick says whether this node can spare any.
 *
 * A node that names no number has room. It either has plenty, or runs a release before 0.7.0.
 */
import type { NodeId } from "./message.js";
import { hasQuorum } from "./quorum.js";
import type { RaftState } from "./state.js";

/** The bytes that a voter must spare if its log ends at this index. */
export type NeededBytes = (matchIndex: number) => number;

/** True if the node has nothing left but its reserve. As the leader, it would refuse appends. */
export function isFull(state: RaftState, id: NodeId): boolean {
  return state.spareBytes.get(id) === 0;
}

/** Leader: the voters that lack room, if nothing can commit without them. Otherwise none. */
export function blockingVoters(state: RaftState, neededBytes: NeededBytes = () => 0): NodeId[] {
  const { configuration, progress, spareBytes, tickCount, options, log } = state;
  const isThere = (id: NodeId): boolean =>
    spareBytes.has(id) &&
    tickCount - (progress.get(id)?.heardTick ?? tickCount) <= options.electionTicks;
  const isShort = (id: NodeId): boolean => {
    const spare = spareBytes.get(id) ?? Infinity;
    if (spare === Infinity) return false;
    const peer = progress.get(id);
    // While a peer is probed, the leader doesn't know what it lacks.
    return spare <= neededBytes(peer?.state === "replicate" ? peer.matchIndex : log.lastIndex);
  };
  const stores = (id: NodeId): boolean =>
    isThere(id) && !isShort(id) && progress.get(id)?.state !== "snapshot";
  if (hasQuorum(configuration.voters, stores)) return [];
  return configuration.voters.map(({ id }) => id).filter((id) => isThere(id) && isShort(id));
}
