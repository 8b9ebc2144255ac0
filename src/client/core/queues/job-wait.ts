/**
 * Asks for the state of a job, and waits for its end with as many calls as that takes.
 *
 * Each try asks only for the time that is left, so an election doesn't start the wait anew.
 */
import { operations } from "../../../common/api/operations.js";
import type { FindJobRequest, JobStatus } from "../../../common/api/queues.js";
import type { Calls } from "../calls.js";
import { withRetries } from "../retries.js";
import type { Deadline, Try } from "../retries.js";

/** How long the leader may hold one call, unless the transport has a limit. */
const holdMsMax = 20_000;

/** @param limits Its deadline leaves out the wait. @throws ProglogError; the signal's reason. */
export async function waitForJob(
  calls: Calls,
  { waitMs = 0, ...job }: FindJobRequest,
  limits: Deadline,
): Promise<JobStatus> {
  const { transport, clock } = calls.parts;
  const untilMs = clock.now() + waitMs;
  const rules = { ...operations.findJob, waitMs: 0 };
  const whole = { ...limits, deadlineMs: limits.deadlineMs + waitMs };
  const ask = async (server: string, one: Try): Promise<JobStatus> => {
    const leftMs = Math.max(0, Math.ceil(untilMs - clock.now()));
    const holdMs = Math.min(leftMs, transport.idleMs ?? holdMsMax);
    const timeoutMs = Math.min(one.timeoutMs + holdMs, Math.max(1, one.deadlineMs - clock.now()));
    return transport.call(server, "findJob", { ...job, waitMs: holdMs }, { ...one, timeoutMs });
  };
  for (;;) {
    const status = await withRetries({ clock, route: transport.route(), rules }, whole, ask);
    const hasEnded = status.state === "finished" || status.state === "dead";
    if (hasEnded || clock.now() >= untilMs) return status;
  }
}
