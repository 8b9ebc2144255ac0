/**
 * Writes membership events to the node's log. A failed member or a missing leader is a warning.
 * Other events have the level info.
 */
import type { Logger } from "../observability/logger.ts";
import type { MembershipListener } from "../service/cluster/membership-history.ts";

/** Returns a listener that logs each event. */
export function logEvents(logger: Pick<Logger, "info" | "warn">): MembershipListener {
  return ({ type, sequence, term, member }) => {
    const fields = { memberId: member?.id ?? null, member: member?.name ?? null, sequence, term };
    const isFailure = type === "member-failed" || (type === "leader-changed" && member === null);
    if (isFailure) logger.warn(fields, type);
    else logger.info(fields, type);
  };
}
