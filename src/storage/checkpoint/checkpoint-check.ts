/**
 * Checks that a node's Raft log and its checkpoint fit together. They are written separately, and a
 * crash may happen in between.
 *
 * The log may start before the end of the checkpoint, start right after it, or be empty. It may
 * also be void, because a snapshot replaced it. Anything else is damage: entries that the node has
 * acknowledged are gone.
 */
import { DamageError } from "../damage.ts";
import type { EntryLocations } from "../raft-log/entry-locations.ts";
import { raftFileName } from "../raft-log/raft-file.ts";
import type { Checkpoint } from "./checkpoint.ts";

type Applied = Pick<Checkpoint, "appliedIndex" | "appliedTerm">;

/**
 * Checks that the hard state's term isn't lower than that of the checkpoint's last entry. A node
 * makes a term durable before it checkpoints an entry of that term. So if the hard state's term is
 * lower, the hard state is lost.
 *
 * @throws DamageError
 */
export function checkTerm(term: number, { appliedTerm }: Applied): void {
  if (term >= appliedTerm) return;
  const what = `the hard state is lost: its term is older than the checkpoint's (${appliedTerm})`;
  throw new DamageError("raft", 0, what);
}

/**
 * Checks that the checkpoint isn't older than the last snapshot that replaced the log. Usually an
 * older checkpoint will do, as long as the log reaches back to it. But after a snapshot, the log
 * may be empty. A node that started from an older checkpoint would then forget entries that it has
 * acknowledged.
 *
 * @param coveredIndex Index of the last entry that this snapshot covers, or 0 if there was no
 *   snapshot.
 * @throws DamageError
 */
export function checkCovered(coveredIndex: number, { appliedIndex }: Applied): void {
  if (coveredIndex <= appliedIndex) return;
  const wanted = `a newer checkpoint that covers entry ${String(coveredIndex)} is lost`;
  throw new DamageError("checkpoint", 0, `it ends at entry ${String(appliedIndex)}; ${wanted}`);
}

/** Checks that no entry is missing between the checkpoint and the log. @throws DamageError */
export function checkFollows(locations: EntryLocations, { appliedIndex }: Applied): void {
  if (locations.isEmpty || locations.firstIndex <= appliedIndex + 1) return;
  const missing = `entries ${String(appliedIndex + 1)} to ${String(locations.firstIndex - 1)}`;
  throw new DamageError("raft", 0, `${missing} are neither in the log nor in the checkpoint`);
}

/**
 * Checks that the log has the last entry of a checkpoint that this node took itself, which is one
 * with a `raftFile`. The entry was durable then, and no snapshot has replaced the log since. So a
 * log without it is an older copy, which may also lack a vote.
 *
 * @throws DamageError
 */
export function checkHolds(locations: EntryLocations, checkpoint: Checkpoint): void {
  const { raftFile, appliedIndex } = checkpoint;
  if (raftFile === undefined || !isReplacedBySnapshot(locations, checkpoint)) return;
  const what = `entry ${appliedIndex} is missing, although the checkpoint says that it was durable`;
  throw new DamageError(`raft/${raftFileName(raftFile)}`, 0, what);
}

/**
 * True if a snapshot replaced this log just before a crash. Then the log ends before the
 * checkpoint, or has a different entry at the checkpoint's index, and its entries are void.
 */
export function isReplacedBySnapshot(
  locations: EntryLocations,
  { appliedIndex, appliedTerm }: Applied,
): boolean {
  if (locations.isEmpty || locations.firstIndex > appliedIndex) return false;
  return locations.at(appliedIndex)?.term !== appliedTerm;
}
