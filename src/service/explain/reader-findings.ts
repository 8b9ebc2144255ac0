/**
 * The findings about work queues, schedules, cursors and groups. Each kind is one finding, however
 * many of them it concerns, and names the worst ones first.
 */
import { cursorConcernOf, queuesByConcern } from "../../common/api/concerns.ts";
import type { QueueProblem } from "../queues/queues.ts";
import type { Reader, ReaderFacts } from "./reader-facts.ts";
import type { Finding, FindingCode } from "./types.ts";
import { counted, joined, timeText } from "./types.ts";

const namedMax = 5;
const lateWarnedMs = 60_000;

interface Named {
  readonly log: string;
  readonly name: string;
}

/** Says what needs attention in queues, schedules and cursors. */
export function explainReaders(facts: ReaderFacts): Finding[] {
  return [
    ...explainStalled(facts.troubles),
    ...explainCrowded(facts),
    ...explainProcesses(facts),
    ...explainWaiting(facts),
    ...explainPartial(facts),
    ...explainFailed(facts),
    ...explainPostponed(facts),
    ...explainEvents(facts),
    ...explainHeld(facts),
    ...explainSchedules(facts),
    ...explainStuck(facts),
    ...explainCursors(facts),
  ];
}

/** Reports the queues that can't read any further. */
export function explainStalled(troubles: readonly QueueProblem[]): Finding[] {
  const stalled = troubles.filter(({ isStalled }) => isStalled);
  return warning("queue-stalled", stalled, () => [
    "The cluster has reached its limit of delayed and dead jobs, so newer jobs wait in " +
      `${namesOf(stalled)}. Nothing is lost.`,
    "See which queues have them with proglog queues, and drop some with proglog queues drop.",
  ]);
}

function explainCrowded({ troubles }: ReaderFacts): Finding[] {
  const crowded = troubles.filter(({ isCrowded }) => isCrowded);
  return warning("queue-crowded", crowded, () => [
    `Millions of jobs have overtaken older ones in ${namesOf(crowded)}. To limit memory use, the ` +
      "oldest job now starts at least every other time, whatever its priority.",
    "Add workers, or cancel the old jobs.",
  ]);
}

function explainProcesses({ troubles }: ReaderFacts): Finding[] {
  const all = troubles.flatMap(({ log, name, held }) => held.map((one) => ({ ...one, log, name })));
  const held = worstFirst(all, "heldMs");
  const texts = held
    .slice(0, namedMax)
    .map(
      ({ process, isRunning, offset, log, name, heldMs }) =>
        `${JSON.stringify(process)} (${isRunning ? "running" : "draining for"} job ${offset} of ` +
        `${log}/${name}, for ${timeText(heldMs)} so far)`,
    );
  if (held.length > namedMax) texts.push(`${held.length - namedMax} more`);
  return warning("process-held", held, () => [
    "A job whose lease has expired runs its last attempt alone. So no other job starts in the " +
      `${held.length === 1 ? "process" : "processes"} ${joined(texts)}.`,
    "Each such job holds a process for at most ten minutes. To continue sooner, start another " +
      "process, or cancel the job.",
  ]);
}

function explainWaiting({ queues, areJobsCounted }: ReaderFacts): Finding[] {
  const concerns = queuesByConcern(queues);
  const unserved = worstFirst(concerns.unserved, "waiting");
  const slow = worstFirst(concerns.slow, "oldestMs");
  const allLimited = worstFirst(concerns.limited, "oldestMs");
  const limited = allLimited.filter(({ tenantLimited }) => tenantLimited !== true);
  const ofTenants = allLimited.filter(({ tenantLimited }) => tenantLimited === true);
  const paused = worstFirst(concerns.paused, "waiting");
  return [
    ...warning("no-workers", unserved, () => [
      `No worker is processing the ${total(unserved, "waiting", "waiting job")} of ` +
        `${namesOf(unserved)}.`,
      "Start a worker. Delete queues that nobody uses.",
    ]),
    ...warning("jobs-wait", slow, (first) => [
      `Jobs have waited for up to ${timeText(first.oldestMs)} in ${namesOf(slow)}.`,
      "Run more workers, or look for retries that block other jobs with the same key: " +
        command("delayed", first),
    ]),
    ...warning("queue-limited", limited, (first) => [
      `The limit activeMax or startsMax has held jobs back for up to ${timeText(first.oldestMs)} ` +
        `in ${namesOf(limited)}.`,
      `More workers won't help. To see the limits, run ${command("show", first)}`,
    ]).map((finding): Finding => ({ ...finding, severity: "info" })),
    ...warning("queue-limited", ofTenants, (first) => [
      `Jobs in ${namesOf(ofTenants)} have waited for up to ${timeText(first.oldestMs)}, only ` +
        "because their tenants are at tenantActiveMax or tenantIntervalMs.",
      `More workers won't help. To see the limits, run ${command("show", first)}`,
    ]).map((finding): Finding => ({ ...finding, severity: "info" })),
    ...warning("queue-paused", paused, (first) => [
      `No job starts in ${namesOf(paused)}, which ${paused.length === 1 ? "is" : "are"} paused.`,
      `If that isn't intended any more, run ${command("resume", first)}`,
    ]),
    ...warning("jobs-not-counted", areJobsCounted ? [] : queues, () => [
      "The leader couldn't count the waiting jobs in time.",
      "Run proglog queues, which waits longer. If this persists, the leader or its " +
        "disk is too busy.",
    ]),
  ];
}

function explainPartial({ partialQueues: partial }: ReaderFacts): Finding[] {
  return warning("queue-on-partition", partial, ({ log }) => [
    `Only the first partition of the topic supplies jobs to ${namesOf(partial)}.`,
    "Run a queue of the same name on each partition, or use a topic with one partition. To see " +
      `the partitions, run proglog topics show ${log}`,
  ]);
}

function explainFailed({ queues, troubles }: ReaderFacts): Finding[] {
  const concerns = queuesByConcern(queues);
  const dead = worstFirst(concerns.dead, "dead");
  // The count never falls, so only queues that are still in danger get a warning.
  const behind = troubles.filter(({ skipped, isAtStart }) => skipped > 0 && isAtStart);
  const skipping = worstFirst<Named & { skipped: number }, "skipped">(
    behind.length > 0 ? behind : concerns.skipped,
    "skipped",
  );
  const severity = behind.length > 0 ? "warning" : "info";
  const blocked = worstFirst(
    troubles.flatMap(({ log, name, blockage }) => (blockage ? { log, name, ...blockage } : [])),
    "count",
  );
  return [
    ...warning("jobs-dead", dead, (first) => [
      `${total(dead, "dead", "job")} of ${namesOf(dead)} failed permanently.`,
      `Look at the errors with ${command("dead", first)}, and then retry or drop the jobs.`,
    ]),
    ...warning("jobs-blocked", blocked, (first) => [
      `Dead jobs block ${total(blocked, "count", "later job")} of their keys in ` +
        `${namesOf(blocked)}. Job ${first.worst.offset} of ${first.name} blocks ` +
        `${first.worst.count}.`,
      `Fix the cause, and run ${command("retry", first)} --offset ${first.worst.offset}. To ` +
        "continue without that job, use drop instead of retry.",
    ]),
    ...warning("jobs-skipped", skipping, () => [
      `Retention has deleted ${total(skipping, "skipped", "unfinished job")} of ` +
        `${namesOf(skipping)}.`,
      "Raise the log's retentionBytes, or run more workers. Delete queues that nobody uses.",
    ]).map((finding): Finding => ({ ...finding, severity })),
  ];
}

function explainPostponed(facts: ReaderFacts): Finding[] {
  const postponed = worstFirst(facts.postponed, "postponedMs");
  return warning("jobs-postponed", postponed, (first) => [
    `Handlers have postponed ${total(postponed, "count", "job")} of ${namesOf(postponed)} for ` +
      `hours with RetryAfter. Job ${first.offset} of ${first.name} has been postponed for ` +
      `${timeText(first.postponedMs)}.`,
    "RetryAfter costs no attempt, so this can go on forever. Check what the job waits for, or " +
      `cancel it. To see its key, run ${command("jobs", first)} --offset ${first.offset}`,
  ]);
}

function explainEvents({ troubles }: ReaderFacts): Finding[] {
  const faulty = troubles.filter(({ eventsFault }) => eventsFault !== undefined);
  const full = troubles.flatMap(({ log, name, eventsDropped: count }) =>
    count === undefined ? [] : { log, name, count },
  );
  return [
    ...warning("events-lost", faulty, (first) => [
      `Job events aren't being recorded in ${namesOf(faulty)}. For ${first.name}, ` +
        `${first.eventsFault}.`,
      "Create that log with keys: true, or choose another one: " +
        `${command("set", first)} --events LOG`,
    ]),
    ...warning("events-lost", full, () => [
      `Disks were full, so no event was recorded for ${total(full, "count", "attempt")} of ` +
        `${namesOf(full)}.`,
      "Free some space. Until then, pause the queues whose events you need.",
    ]).map((finding): Finding => ({ ...finding, severity: "info" })),
  ];
}

function explainHeld({ queues }: ReaderFacts): Finding[] {
  const holding = worstFirst(
    queues.filter(({ heldCount }) => heldCount > 0),
    "heldCount",
  );
  return warning("retention-held", holding, (first) => [
    `Retention keeps expired records because of unfinished jobs in ${namesOf(holding)}. ` +
      `In ${first.log}, it keeps ${counted(first.heldCount, "record")} for that reason.`,
    `Finish or drop these jobs, or delete the queue. See ${command("show", first)}`,
  ]);
}

function explainSchedules({ latestSchedule: latest }: ReaderFacts): Finding[] {
  const late = latest !== undefined && latest.lateMs > lateWarnedMs ? [latest] : [];
  return warning("schedule-late", late, ({ log, lateMs, error }) => [
    `The run of ${namesOf(late, "schedule")} is ${timeText(lateMs)} late. Others may be too.` +
      (error === undefined ? "" : ` The last run of a schedule has failed: ${error}`),
    "The leader keeps trying. Check that it can append, and that it isn't overloaded. To see the " +
      `planned times, run proglog schedules --log ${log}`,
  ]);
}

function explainStuck({ stuckConsumers }: ReaderFacts): Finding[] {
  const stuck = worstFirst(stuckConsumers, "stuckMs");
  const names = stuck.map(({ holder, log, name }) => `${JSON.stringify(holder)} of ${log}/${name}`);
  return warning("consumer-stuck", stuck, ({ log, offset, stuckMs }) => [
    `Records have waited for up to ${timeText(stuckMs)} without a commit by ` +
      `${listed(names, "consumer")}. Its keys wait, while other consumers continue.`,
    "Check whether its handler hangs, and restart it. To see the next records, run " +
      `proglog consume --log ${log} --from ${offset} --json`,
  ]);
}

function explainCursors({ readers }: ReaderFacts): Finding[] {
  const having = (concern: string): Reader[] =>
    readers.filter((reader) => cursorConcernOf(reader, reader.rate) === concern);
  const overtaken = worstFirst(having("deleted"), "deleted");
  const behind = worstFirst(having("behind"), "lag");
  return [
    ...warning("unread-deleted", overtaken, ({ log, name, isShared }) => [
      `Retention has deleted ${total(overtaken, "deleted", "record")} that ` +
        `${readerNames(overtaken)} hadn't reached.`,
      log === undefined
        ? "Start the group, or move it with proglog groups reset. Increase the topic's retention."
        : // A reset would also rewind the keys of a shared cursor that are up to date.
          `To skip them, run proglog cursors set ${name} earliest --log ${log}` +
          (isShared === true ? "" : " --reset") +
          ". Or delete the cursor. Increase the log's retention.",
    ]),
    ...warning("reader-behind", behind, ({ log, lag }) => [
      `Up to ${counted(lag, "record")} are waiting for ${readerNames(behind)}.`,
      log === undefined
        ? "Run proglog groups to see whether each group has members, and whether its lag falls."
        : "Run proglog cursors to see whether each one moves. Delete cursors that nobody " +
          "uses.",
    ]),
  ];
}

/** `the group "click stats" and the cursors a/b and a/c`. A group's name can be any text. */
function readerNames(readers: readonly Reader[]): string {
  const groups = readers.flatMap(({ log, name }) =>
    log === undefined ? JSON.stringify(name) : [],
  );
  const cursors = readers.flatMap(({ log, name }) => (log === undefined ? [] : `${log}/${name}`));
  return joined([
    ...(groups.length > 0 ? [listed(groups, "group")] : []),
    ...(cursors.length > 0 ? [listed(cursors, "cursor")] : []),
  ]);
}

/** One warning about these subjects, if there are any. */
export function warning<Subject>(
  code: FindingCode,
  [first]: readonly Subject[],
  say: (first: Subject) => readonly [detail: string, action: string],
): Finding[] {
  if (first === undefined) return [];
  const [detail, action] = say(first);
  return [{ code, severity: "warning", member: null, detail, action }];
}

/** Sorts by a number, the largest first. */
export function worstFirst<Subject extends Readonly<Record<Key, number>>, Key extends string>(
  subjects: readonly Subject[],
  key: Key,
): Subject[] {
  return [...subjects].sort((one, other) => other[key] - one[key]);
}

function total<Key extends string>(
  subjects: readonly Readonly<Record<Key, number>>[],
  key: Key,
  noun: string,
): string {
  return counted(
    subjects.reduce((sum, subject) => sum + subject[key], 0),
    noun,
  );
}

function command(action: string, { log, name }: Named): string {
  return `proglog queues ${action} ${name} --log ${log}`;
}

/** `the queue a/b`, `the queues a/b and a/c`. */
function namesOf(subjects: readonly Named[], noun = "queue"): string {
  return listed(
    subjects.map(({ log, name }) => `${log}/${name}`),
    noun,
  );
}

/** `the log a`, `the logs a, b, c, d, e and 2 more`. */
export function listed(subjects: readonly string[], noun: string): string {
  const names = subjects.slice(0, namedMax);
  const rest = subjects.length - names.length;
  const all = joined(rest > 0 ? [...names, `${String(rest)} more`] : names);
  return `the ${noun}${subjects.length === 1 ? "" : "s"} ${all}`;
}
