/**
 * `client.apply()`: compares a description with the cluster, checks all changes, and only then
 * makes them (ADR-0095).
 *
 * Invariants: nothing is deleted. Each write can be repeated, by this program or by another.
 */
import { hasRules } from "../../../common/api/job-options.js";
import { topicOf } from "../../../common/api/log-description.js";
import type { LogDescription, LogSettings } from "../../../common/api/log-description.js";
import { ProglogError } from "../../../common/errors.js";
import type { Calls } from "../calls.js";
import { beforeChange, hasCode, invalid } from "../errors.js";
import { refuseUnknownOptions } from "../options/known-options.js";
import { refuseConflicts } from "./conflicts.js";
import { logDifference, newValues, queueDifference, scheduleDifference } from "./differences.js";
import { checkAt, placed, readSpec } from "./read-spec.js";
import type { WantedLog, WantedQueue } from "./read-spec.js";
import { bytesOf, merged, scheduleFields } from "./schedule-fields.js";
import type { WantedSchedule } from "./schedule-fields.js";
import { placeOf } from "./spec.js";
import type { ApplyOptions, ClusterSpec, SpecChange, Subject } from "./spec.js";
import { Stored } from "./stored.js";

/**
 * The order of the writes. Whatever appends records comes after the queues of its log, or a second
 * run would take these for dangerous. A log loses `keys` only once no queue needs them.
 */
const phases = ["logs", "queues", "events", "schedules", "keys"] as const;

interface Write {
  readonly phase: (typeof phases)[number];
  readonly subject: Subject;
  readonly run: () => Promise<unknown>;
}

/** No log has this id. */
const noLogId = 2 ** 32 - 1;

/** @param onLog Hears of each log that is created. */
export async function applySpec(
  calls: Calls,
  spec: ClusterSpec,
  options: ApplyOptions,
  onLog: (log: LogDescription) => void,
): Promise<SpecChange[]> {
  refuseUnknownOptions(options, ["dryRun", "force", "signal", "timeoutMs"]);
  const { dryRun = false, force = false, ...limits } = options;
  if (typeof dryRun !== "boolean" || typeof force !== "boolean")
    throw invalid("Options dryRun and force must be true or false.");
  const stored = new Stored(calls, limits);
  const plan = new Plan({ stored, dryRun, force, onLog });
  for (const [log, wanted] of readSpec(spec)) await beforeChange(plan.add(log, wanted));
  await beforeChange(refuseConflicts(stored, plan.changes));
  if (!dryRun) await plan.carryOut();
  return plan.changes;
}

interface PlanParts {
  readonly stored: Stored;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly onLog: (log: LogDescription) => void;
}

class Plan {
  readonly changes: SpecChange[] = [];
  readonly #writes: Write[] = [];
  readonly #parts: PlanParts;

  constructor(parts: PlanParts) {
    this.#parts = parts;
  }

  async add(log: string, { settings, queues, schedules }: WantedLog): Promise<void> {
    // The log is read first. If a faster program has appended to it, its queues are found too.
    const old = await this.#parts.stored.log(log).catch((error: unknown) => {
      throw placed(placeOf({ log }), error);
    });
    this.#addLog(log, old, settings);
    for (const [queue, wanted] of queues) await this.#addQueue({ log, queue }, old, wanted);
    for (const [schedule, wanted] of schedules)
      await this.#addSchedule({ log, schedule }, old, wanted);
  }

  async carryOut(): Promise<void> {
    this.#refuseDangers(this.changes);
    const writes = phases.flatMap((phase) => this.#writes.filter((one) => one.phase === phase));
    for (const [count, { subject, run }] of writes.entries()) {
      await run().catch((error: unknown) => {
        const cause = placed(placeOf(subject), error);
        if (count === 0 || !(cause instanceof ProglogError)) throw cause;
        const { code, message, retryable, fields } = cause;
        const detail = `${message} Earlier changes were made. Apply again for the rest.`;
        throw new ProglogError(code, detail, { outcome: "unknown", retryable, fields, cause });
      });
    }
  }

  #refuseDangers(changes: readonly SpecChange[]): void {
    const dangers = changes.flatMap((one) =>
      one.danger === undefined ? [] : `${placeOf(one)}: ${one.danger}`,
    );
    if (this.#parts.force || dangers.length === 0) return;
    const detail = `${dangers.join(" ")} If you mean that, apply with force.`;
    throw new ProglogError("unsafe-change", detail, { retryable: false });
  }

  #addLog(log: string, old: LogDescription | undefined, wanted: LogSettings): void {
    const difference = logDifference(old, wanted);
    if (difference === undefined) return;
    const subject = { log };
    if (topicOf(log) !== log) {
      const remedy = old ? "Give its settings to" : "First use a Kafka client to create";
      throw invalid(`${placeOf(subject)} is a partition. ${remedy} the topic ${topicOf(log)}.`);
    }
    this.changes.push({ log, ...difference });
    if (old === undefined) {
      this.#writes.push({ phase: "logs", subject, run: async () => this.#create(log, wanted) });
      return;
    }
    const put = (phase: Write["phase"], settings: LogSettings): void => {
      const run = async (): Promise<unknown> => this.#parts.stored.ask("putLog", { log, settings });
      if (Object.keys(settings).length > 0) this.#writes.push({ phase, subject, run });
    };
    const { keys, ...others } = newValues(difference);
    put("logs", keys === true ? { keys, ...others } : others);
    if (keys === false) put("keys", { keys });
  }

  async #create(log: string, settings: LogSettings): Promise<void> {
    const { stored, onLog } = this.#parts;
    const made = (await stored.ask("putLog", { log, settings, ifNew: true })).log;
    onLog(made);
    // Somebody else may have just created it with other settings.
    const difference = logDifference(made, settings);
    if (difference === undefined) return;
    this.#refuseDangers([{ log, ...difference }]);
    await stored.ask("putLog", { log, settings });
  }

  async #addQueue(
    subject: Subject & { readonly queue: string },
    ofLog: LogDescription | undefined,
    wanted: WantedQueue,
  ): Promise<void> {
    const { stored } = this.#parts;
    const { log, queue: name } = subject;
    const old = ofLog && (await stored.queue(log, name));
    const difference = queueDifference(ofLog, old, wanted);
    if (difference === undefined) return;
    this.changes.push({ ...subject, ...difference });
    const { from: _, ...settings } = newValues(difference);
    // With `from`, a new queue isn't provisional, so a program's options can't replace these.
    const { from = "earliest" } = wanted;
    const endOffset = ofLog?.endOffset ?? 0;
    if ("from" in difference.fields && typeof from === "number" && from > endOffset)
      throw invalid(
        `${placeOf(subject)}: from is beyond the end of the log, which is ${endOffset}.`,
      );
    const request = { log, logId: ofLog?.id, name, id: old?.id, settings, from };
    const phase = typeof settings["events"] === "string" ? "events" : "queues";
    this.#writes.push({ phase, subject, run: async () => stored.ask("putQueue", request) });
  }

  async #addSchedule(
    subject: Subject & { readonly schedule: string },
    ofLog: LogDescription | undefined,
    wanted: WantedSchedule,
  ): Promise<void> {
    const { stored, dryRun } = this.#parts;
    const { log, schedule: name } = subject;
    const old = ofLog && (await stored.schedule(log, name));
    const next = checkAt(placeOf(subject), () => merged(name, old, wanted));
    const difference = scheduleDifference(
      old && scheduleFields(name, old),
      scheduleFields(name, next),
    );
    if (difference === undefined) return;
    this.changes.push({ ...subject, ...difference });
    const { message, ...fields } = next;
    const request = { ...fields, log, logId: ofLog?.id, name, value: bytesOf(message) };
    // Only the leader can judge a rule and a size. It does so before it looks for the log.
    await stored.ask("putSchedule", { ...request, logId: noLogId }).catch((error: unknown) => {
      const isReader = hasCode(error, "permission-denied") || hasCode(error, "unauthenticated");
      if (!hasCode(error, "unknown-log") && !(dryRun && isReader))
        throw placed(placeOf(subject), error);
    });
    const run = async (): Promise<void> => {
      if (hasRules(wanted)) await stored.ask("checkJobOptions", { log });
      await stored.ask("putSchedule", request);
    };
    this.#writes.push({ phase: "schedules", subject, run });
  }
}
