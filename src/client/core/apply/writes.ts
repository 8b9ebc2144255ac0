/**
 * Executes the writes that `client.apply()` has planned, phase by phase. The writes of one phase
 * run concurrently.
 *
 * Invariant: after a failure, no further write starts, and those in flight are waited for.
 */
import { ProglogError } from "../../../common/errors.ts";
import { mapConcurrent } from "../../../common/map-concurrent.ts";
import { withSpecPath } from "./read-spec.ts";
import { specPathOf } from "./spec.ts";
import type { SpecChange, Subject } from "./spec.ts";

/**
 * The order of the writes.
 *
 * - Whatever appends records comes after the queues of its log, or a second run would consider
 *   these dangerous.
 * - A renamed queue or schedule is deleted only once its successor exists.
 * - A log loses `keys`, or gets `compact`, only once no queue is in the way.
 */
const phases = [
  "logs",
  "queues",
  "events",
  "unlistedQueues",
  "schedules",
  "unlistedSchedules",
  "narrowedLogs",
  "checks",
] as const;

/** The leader commits changes of `events` one by one, so more would only use up their timeouts. */
const eventCallsMax = 4;

/** The planned writes for one log, queue or schedule. */
export interface Step {
  readonly subject: Subject;
  /** Undefined if no setting differs. */
  readonly change: SpecChange | undefined;
  readonly writes: Partial<Record<(typeof phases)[number], () => Promise<unknown>>>;
}

/** Lets the CLI monitor and stop a run. */
export interface Supervisor {
  /** Starts no further write. Unlike the option `signal`, it lets those in flight finish. */
  readonly stopping: AbortSignal;
  readonly warn: (message: string) => void;
  /** Called if the run ends early. An `unsure` change may have been made, fully or in part. */
  readonly onCutShort: (changes: Record<"made" | "unsure" | "all", SpecChange[]>) => Promise<void>;
}

/** @throws ProglogError of the first write that fails; a signal's reason. */
export async function executePlan(steps: readonly Step[], supervisor?: Supervisor): Promise<void> {
  const runs = steps.map((step) => ({
    ...step,
    leftCount: Object.keys(step.writes).length,
    isTouched: false,
  }));
  const errors: unknown[] = [];
  for (const phase of phases) {
    const write = async (run: (typeof runs)[number]): Promise<void> => {
      if (errors.length > 0) return;
      if (supervisor?.stopping.aborted === true) {
        errors.push(supervisor.stopping.reason);
        return;
      }
      try {
        await run.writes[phase]?.();
        run.leftCount -= 1;
        run.isTouched = true;
      } catch (error) {
        errors.push(withSpecPath(specPathOf(run.subject), error));
        run.isTouched ||= !isRefusal(error);
      }
    };
    const due = runs.filter(({ writes }) => phase in writes);
    await mapConcurrent(due, write, phase === "events" ? eventCallsMax : undefined);
  }
  if (errors.length === 0) return;
  const changesOf = (some: readonly Step[]) => some.flatMap(({ change }) => change ?? []);
  const made = changesOf(runs.filter(({ leftCount }) => leftCount === 0));
  const unsure = changesOf(runs.filter(({ leftCount, isTouched }) => isTouched && leftCount > 0));
  await supervisor?.onCutShort({ made, unsure, all: changesOf(runs) });
  const [cause] = errors;
  if (made.length + unsure.length === 0 || !(cause instanceof ProglogError)) throw cause;
  const { code, message, retryable, fields } = cause;
  const state = made.length > 0 ? "Earlier changes were made" : "Changes may have been made";
  const detail = `${message} ${state}. Apply again to make the remaining changes.`;
  throw new ProglogError(code, detail, { outcome: "unknown", retryable, fields, cause });
}

function isRefusal(error: unknown): boolean {
  return error instanceof ProglogError && error.outcome === "not_applied";
}
