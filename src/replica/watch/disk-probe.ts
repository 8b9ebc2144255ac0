/**
 * Tests the disk of a follower whose leader is failing (raft/fitness.ts). An idle follower reads
 * nothing, and measures its free space only once a second. Without this test, it would look
 * healthier than the leader even if all disks are equally slow or full.
 */
import type { RaftLogStore } from "../../storage/raft-log/raft-log.ts";
import type { DiskWatch } from "./disk-watch.ts";

export interface DiskProbeParts {
  readonly raftLog: Pick<RaftLogStore, "readAnything">;
  readonly diskWatch: Pick<DiskWatch, "refresh">;
  /** The pause between two tests. */
  readonly pauseTicks: number;
}

export class DiskProbe {
  readonly #parts: DiskProbeParts;
  /** Infinity while a test is under way. */
  #ticksLeft = 0;

  constructor(parts: DiskProbeParts) {
    this.#parts = parts;
  }

  tick(isWanted: boolean): void {
    this.#ticksLeft -= 1;
    if (!isWanted || this.#ticksLeft > 0) return;
    const { raftLog, diskWatch, pauseTicks } = this.#parts;
    this.#ticksLeft = Infinity;
    diskWatch.refresh();
    // Ignore errors: only the read's duration matters, and its file may be deleted meanwhile.
    const end = (): void => void (this.#ticksLeft = pauseTicks);
    raftLog.readAnything().then(end, end);
  }
}
