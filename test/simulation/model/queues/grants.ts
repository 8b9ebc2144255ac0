/**
 * Checks the leases that leaders have given out: they keep the queue's limits, and none is for a
 * job that is gone or replaced. runs.ts checks `activeMax` again, as the handlers see it.
 */
import type { Scene } from "../feature.ts";
import type { Grant } from "./grant-ledger.ts";
import type { TrueQueue } from "./queue-ledger.ts";
import { tenantIn } from "./tenants.ts";

export function judgeGrants(scene: Scene, queue: TrueQueue): void {
  const grants = scene.ledger.grants.answered(queue);
  for (const [nth, grant] of grants.entries()) {
    const { offset, at, term, limits, leaseCount } = grant;
    const { activeMax, startsMax, startsPerMs } = limits;
    const violate = (promise: string, what: string): never => {
      const job = `job ${offset} of ${String(queue)}`;
      return scene.world.violate(promise, `${job} is leased at step ${at} in term ${term} ${what}`);
    };
    if (activeMax > 0 && leaseCount > activeMax)
      violate("active-max", `as one of ${leaseCount}, but the limit is ${activeMax}`);
    if (grant.isCrowded) violate("job-alone", "although a job must run alone");
    if (grant.isSlowedByDead)
      violate("job-priority", "without regard to priorities, only because of dead jobs");
    const first = startsMax > 0 ? grants[nth - startsMax] : undefined;
    if (first !== undefined && isInPeriod(scene, queue, first, grant))
      violate("starts-max", `after ${startsMax} others in ${startsPerMs} ms, from ${first.at} on`);
    const tenantOf = (one: Grant) => tenantIn(grant, queue.log.records[one.offset]);
    const before = grants.slice(0, nth).findLast((one) => tenantOf(one) === tenantOf(grant));
    if (before !== undefined && isInInterval(scene, queue, before, grant))
      violate("tenant-interval", `too soon after its tenant's start at step ${before.at}`);
    const end = queue.eventsOf(offset).find(({ parked }) => parked === undefined);
    if (end !== undefined && end.at < at)
      violate("job-cancelled", `although it went at step ${end.at} (${end.cause})`);
    if (wasReplaced(queue, grant)) violate("job-replaced", "although its key has a newer job");
  }
}

/** True if both grants are in one period, and all grants between them had to be counted. */
function isInPeriod({ world }: Scene, queue: TrueQueue, first: Grant, last: Grant): boolean {
  const { startsPerMs } = last.limits;
  const meanwhile = queue.settings.filter(({ at }) => first.at <= at && at <= last.at);
  const wasCounted = [first.limits, ...meanwhile].every(
    (limits) => (limits.startsMax ?? 0) > 0 && (limits.startsPerMs ?? 0) >= startsPerMs,
  );
  if (!wasCounted) return false;
  const isOneLeader = first.clusterId === last.clusterId && first.term === last.term;
  if (isOneLeader) return last.leaderMs - first.leaderMs < startsPerMs;
  return world.wallClocks.haveRightSpeed && last.trueMs - first.trueMs < startsPerMs;
}

/** True if less than `tenantIntervalMs` lies between two grants, and it applied all the time. */
function isInInterval({ world }: Scene, queue: TrueQueue, first: Grant, last: Grant): boolean {
  const { tenantSeparator, tenantIntervalMs } = last.limits;
  const meanwhile = queue.settings.filter(({ at }) => first.at <= at && at <= last.at);
  const hasApplied = [first.limits, ...meanwhile].every(
    (one) =>
      one.tenantSeparator === tenantSeparator && (one.tenantIntervalMs ?? 0) >= tenantIntervalMs,
  );
  if (!hasApplied || first.clusterId !== last.clusterId) return false;
  if (first.term === last.term) return last.leaderMs - first.leaderMs < tenantIntervalMs - 0.001;
  return world.wallClocks.haveRightSpeed && last.trueMs - first.trueMs < tenantIntervalMs - 0.001;
}

/**
 * True if the first attempt of a job starts although the leader must have seen a newer one. A
 * record that arrives while the leader looks may be missed, so only two kinds count: those that
 * came with the job, and those that are older than the queue.
 */
function wasReplaced(queue: TrueQueue, { offset, at }: Grant): boolean {
  const { log, settings, createdAt } = queue;
  const job = log.records[offset];
  if (job?.key === undefined || settings.some(({ only }) => only !== "newest")) return false;
  // A call can turn the index off while the queue's creation is being committed.
  const atCreation = log.settings.findLastIndex((each) => each.at < createdAt);
  if (log.settings.slice(Math.max(0, atCreation)).some(({ keys }) => !keys)) return false;
  if (queue.eventsOf(offset).some((event) => event.cause === "fail" && event.at <= at))
    return false;
  const newer = log.next({ key: job.key }, offset + 1);
  return newer !== undefined && (newer.index === job.index || newer.at < createdAt);
}
