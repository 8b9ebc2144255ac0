/**
 * The findings about work queues. Each kind is one finding, however many queues it concerns.
 * Only the leader knows of them, because only it reads the jobs.
 */
import type { QueueTrouble } from "../queues/queues.js";
import type { Finding } from "./types.js";
import { counted, joined } from "./types.js";

const namedMax = 5;

/** Says which queues have lost jobs, and which can't read on. */
export function explainQueues(queues: readonly QueueTrouble[]): Finding[] {
  const findings: Finding[] = [];
  const stalled = queues.filter(({ isStalled }) => isStalled);
  if (stalled.length > 0) {
    findings.push({
      code: "queue-stalled",
      severity: "warning",
      member: null,
      detail:
        "The cluster has reached its limit of delayed and dead jobs, so newer jobs wait in " +
        `${namesOf(stalled)}. Nothing is lost.`,
      action: "See who has them with proglog queues, and drop some with proglog queues drop.",
    });
  }
  // The count never falls, so only queues that are still in danger get a warning.
  const behind = queues.filter(({ skipped, isAtStart }) => skipped > 0 && isAtStart);
  const skipping = behind.length > 0 ? behind : queues.filter(({ skipped }) => skipped > 0);
  if (skipping.length > 0) {
    const count = skipping.reduce((sum, { skipped }) => sum + skipped, 0);
    findings.push({
      code: "jobs-skipped",
      severity: behind.length > 0 ? "warning" : "info",
      member: null,
      detail: `Retention has deleted ${counted(count, "unfinished job")} of ${namesOf(skipping)}.`,
      action: "Let the log keep more bytes, or run more workers. Delete queues that nobody uses.",
    });
  }
  return findings;
}

function namesOf(queues: readonly QueueTrouble[]): string {
  const names = queues.slice(0, namedMax).map(({ log, name }) => `${log}/${name}`);
  const rest = queues.length - names.length;
  return joined(rest > 0 ? [...names, counted(rest, "more queue")] : names);
}
