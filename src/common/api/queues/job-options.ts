/**
 * The options of a single job, which travel as headers of its record, and the condition that makes
 * its key an id (ADR-0031). An invalid option is refused, but an invalid header is ignored.
 */
import { ProglogError } from "../../errors.ts";
import { millisecondsHint } from "../../text/duration.ts";
import { msOf } from "../../time-values.ts";
import type { KeyCondition, Unique } from "../keys/keys.ts";
import type { Priority } from "./queues.ts";
import { priorities, queueRanges } from "./queues.ts";

/** What a job can have of its own. It holds in every queue of the log. */
export interface JobRules {
  /** Applies only if the queue has `priorities: true`. Default: `normal`. */
  readonly priority?: Priority | undefined;
  /** Overrides the queue's setting for this job. */
  readonly attempts?: number | undefined;
  /** Overrides the queue's setting for this job. */
  readonly backoffMs?: number | undefined;
}

export const ruleHeaders = {
  priority: "proglog-priority",
  attempts: "proglog-attempts",
  backoffMs: "proglog-backoff-ms",
} as const;

export const ruleNames = ["priority", "attempts", "backoffMs"] as const;

type Given = Partial<Readonly<Record<keyof JobRules, unknown>>>;

export function hasRules({ priority, attempts, backoffMs }: Given): boolean {
  return priority !== undefined || attempts !== undefined || backoffMs !== undefined;
}

function isValid(name: keyof JobRules, value: unknown): value is string | number {
  if (name === "priority") return priorities.some((one) => one === value);
  const { minimum, maximum } = queueRanges[name];
  return Number.isInteger(value) && Number(value) >= minimum && Number(value) <= maximum;
}

function invalid(field: string, rest: string, hint = ""): ProglogError {
  const detail = `${field} ${rest}. ${hint}`.trimEnd();
  return new ProglogError("invalid-request", detail, { fields: { field } });
}

/** @throws ProglogError `invalid-request` that names the field. */
export function headersOfRules(given: Given): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const name of ruleNames) {
    const value = name === "backoffMs" ? msOf(given[name], name) : given[name];
    if (value === undefined) continue;
    if (isValid(name, value)) headers[ruleHeaders[name]] = String(value);
    else if (name === "priority") throw invalid(name, `must be one of ${priorities.join(", ")}`);
    else {
      const { minimum, maximum } = queueRanges[name];
      const hint = name === "backoffMs" ? millisecondsHint(value) : "";
      throw invalid(name, `must be an integer from ${minimum} to ${maximum}`, hint);
    }
  }
  return headers;
}

const noRules: JobRules = {};

export function rulesOf(headers: Readonly<Record<string, string>> | undefined): JobRules {
  if (headers === undefined) return noRules;
  const numberOf = (name: "attempts" | "backoffMs"): number | undefined => {
    const text = headers[ruleHeaders[name]] ?? "";
    return /^\d+$/.test(text) && isValid(name, Number(text)) ? Number(text) : undefined;
  };
  const priority = priorities.find((one) => one === headers[ruleHeaders.priority]);
  return { priority, attempts: numberOf("attempts"), backoffMs: numberOf("backoffMs") };
}

/** @throws ProglogError `invalid-request` */
export function uniqueOf(given: unknown): Unique {
  const { queue, while: state = "unfinished", ...rest } = Object(given) as Record<string, unknown>;
  const isName = typeof queue === "string" && /^[\w.-]{1,249}$/.test(queue);
  if (isName && Object.keys(rest).length === 0 && (state === "unfinished" || state === "waiting"))
    return { queue, while: state };
  throw invalid(
    "unique",
    'needs a queue name, and its "while" field must be "unfinished" or "waiting"',
  );
}

/** Makes ids of the keys that must have no records. @throws ProglogError `invalid-request` */
export function withUnique(
  conditions: readonly KeyCondition[] | undefined,
  given: unknown,
): readonly KeyCondition[] | undefined {
  if (given === undefined) return conditions;
  const unique = uniqueOf(given);
  if (conditions?.some(({ lastOffset }) => lastOffset === null) !== true)
    throw invalid("unique", "needs ifUnchanged, with null for each id");
  return conditions.map((one) => (one.lastOffset === null ? { unique, ...one } : one));
}

/** The conditions for records whose keys are all ids. @throws ProglogError `invalid-request` */
export function idsOf(records: readonly { readonly key?: string | undefined }[]): KeyCondition[] {
  const keys = new Set(records.flatMap(({ key }) => key ?? []));
  if (keys.size < records.length) throw invalid("unique", "needs a different key for each record");
  return Array.from(keys, (key) => ({ key, lastOffset: null }));
}

const progressBytesMax = 1024;

/** The JSON text of a job's progress. @throws ProglogError `invalid-request` */
export function progressText(value: unknown): string {
  let text: unknown;
  try {
    text = JSON.stringify(value);
  } catch {
    // The error below says what is wrong.
  }
  if (typeof text === "string" && new TextEncoder().encode(text).length <= progressBytesMax)
    return text;
  throw invalid("progress", `must be a JSON value of at most ${progressBytesMax} bytes`);
}
