/**
 * A leader keeps the entries that a connected member lacks. Otherwise a member that installs a
 * snapshot could find the following entries gone, and would need one snapshot after another.
 */
import type { RaftStatus } from "../../raft/index.ts";
import type { RaftLogStore } from "../../storage/raft-log/raft-log.ts";

const heldBytesMax = 1024 * 1024 * 1024;
/** The share of the spare disk space that may be used to keep entries for a lagging member. */
const spareShare = 1 / 4;

/**
 * The last entry that may be dropped.
 *
 * @param spareBytes How many bytes can be written before disk space is low.
 */
export function droppableFor(
  followers: RaftStatus["followers"],
  raftLog: Pick<RaftLogStore, "indexBehind">,
  spareBytes: number,
): number {
  const held = followers.filter(({ isConnected }) => isConnected);
  if (held.length === 0 || spareBytes <= 0) return Infinity;
  const limit = raftLog.indexBehind(Math.min(heldBytesMax, spareShare * spareBytes));
  return Math.max(limit, Math.min(...held.map(({ matchIndex }) => matchIndex)));
}
