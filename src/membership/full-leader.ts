/**
 * Hands the leadership over if the leader's disk is full, and a majority of the voters has free
 * space (ADR-0099). Otherwise, one full disk would make a healthy cluster refuse appends.
 */
import { ProglogError } from "../common/errors.js";
import type { Logger } from "../observability/logger.js";
import { hasQuorum } from "../raft/index.js";
import type { Replica } from "../replica/replica.js";

const intervalMs = 500;
/** Equal disks fill together, but each node measures its own only once a second. */
const checksMin = 4;

/** Checks until the signal aborts. Only a leader has successors. */
export function handOverWhenFull(
  replica: Replica,
  logger: Pick<Logger, "info">,
  signal: AbortSignal,
): void {
  let checkCount = 0;
  const task = replica.background.task({ name: "moving the leader off a full disk", signal });
  void task.periodic({ intervalMs, isPunctual: () => checkCount > 0 }, async () => {
    const fit = replica.disk.isLow ? replica.successors() : [];
    const [memberId] = fit;
    const wouldHelp =
      memberId !== undefined &&
      hasQuorum(replica.status().configuration.voters, (id) => fit.includes(id));
    checkCount = wouldHelp ? checkCount + 1 : 0;
    if (checkCount < checksMin) return;
    checkCount = 0;
    try {
      await replica.transfer(memberId);
      logger.info({ memberId }, "leader-moved-for-space");
    } catch (error) {
      // A later check tries again, and the finding `disk-low` stays meanwhile.
      if (!(error instanceof ProglogError)) throw error;
    }
  });
}
