/**
 * Adds context to errors and warnings: the log, and perhaps a queue, cursor, schedule, job or
 * record. The context is added where a call ends, so the code that throws needn't know it.
 *
 * Invariants:
 * - An error is copied, never changed, because many calls may share it.
 * - A field that an error already has keeps its value.
 * - The program's own errors pass unchanged. So never pass what one of its callbacks has thrown.
 */
import { ProglogError } from "../../../common/errors.ts";
import { closedText } from "./errors.ts";

/** The fields `job` and `offset` have other meanings in some errors, so they aren't used here. */
export interface Context {
  readonly log?: string;
  readonly queue?: string;
  readonly cursor?: string;
  readonly schedule?: string;
  readonly jobOffset?: number;
  readonly recordOffset?: number;
}

const nouns = Object.entries({
  log: "log",
  queue: "queue",
  cursor: "cursor",
  schedule: "schedule",
  jobOffset: "job",
  recordOffset: "record",
}) as [keyof Context, string][];

/** No valid name is longer. */
const nameLengthMax = 300;
const lastSentence = / Context: log "(?:[^"\\]|\\.)*"(?:, \w+ (?:"(?:[^"\\]|\\.)*"|\d+))*\.$/;

/** Converts a context to error fields, omitting values that aren't strings or numbers. */
function fieldsOf(context: Context): Record<string, string | number> {
  const fields: Record<string, string | number> = {};
  for (const [name] of nouns) {
    const value = context[name];
    if (typeof value === "string") fields[name] = value.slice(0, nameLengthMax);
    else if (typeof value === "number") fields[name] = value;
  }
  return fields;
}

function phrasesOf(context: Context): string[] {
  const fields = fieldsOf(context);
  return nouns.flatMap(([name, noun]) =>
    name in fields ? `${noun} ${JSON.stringify(fields[name])}` : [],
  );
}

/** For example: `log "emails", queue "senders", job 7`. */
export function contextText(context: Context): string {
  return phrasesOf(context).join(", ");
}

/** Ends a message with its context, unless it already names all of that. */
export function messageIn(message: string, context: Context): string {
  const bare = message.replace(lastSentence, "");
  if (phrasesOf(context).every((phrase) => bare.includes(phrase))) return bare;
  return `${bare}${/[.?!]$/.test(bare) ? "" : "."} Context: ${contextText(context)}.`;
}

/**
 * Returns the error of a call with the call's context. An error about another log, such as that of
 * a queue's results, keeps its own.
 *
 * @param options Those of the call. The reason of their signal belongs to the program.
 */
export function errorIn<Thrown>(
  error: Thrown,
  context: Context,
  options?: unknown,
): Thrown | ProglogError {
  const { signal } = Object(options) as { readonly signal?: AbortSignal | null };
  if (!(error instanceof ProglogError) || Object.getPrototypeOf(error) !== ProglogError.prototype)
    return error;
  if (error === signal?.reason || error.message === closedText) return error;
  const { log = context.log } = error.fields;
  return withFields(error, { ...(log === context.log && fieldsOf(context)), ...error.fields });
}

const refusalsOfAfter: ReadonlySet<string> = new Set([
  "cursor-taken",
  "cursor-moved",
  "unknown-cursor",
  "job-finished",
  "lease-lost",
]);

export function refusesAfter(error: unknown): error is ProglogError {
  return error instanceof ProglogError && refusalsOfAfter.has(error.code);
}

/** A refusal of `after` is about its cursor or job, whichever log the call appends to. */
export function refusalIn<Thrown>(error: Thrown, input: Context): Thrown | ProglogError {
  if (!refusesAfter(error)) return error;
  const { fields } = error;
  // Only an append's own error has just a log. Others may come from the program, through `update`.
  const isOfAppend =
    Object.keys(fieldsOf(fields as Context)).join() === "log" && !("part" in fields);
  return isOfAppend ? withFields(error, { ...fields, ...fieldsOf(input) }) : error;
}

function withFields(error: ProglogError, fields: ProglogError["fields"]): ProglogError {
  const { code, outcome, retryable, retryAfterMs, cause, stack } = error;
  const message = messageIn(error.message, fields as Context);
  const isSame = nouns.every(([name]) => fields[name] === error.fields[name]);
  if (isSame && message === error.message) return error;
  const wait = retryAfterMs !== undefined && { retryAfterMs };
  const copy = new ProglogError(code, message, { outcome, retryable, fields, cause, ...wait });
  if (stack !== undefined) copy.stack = stack.replace(error.message, () => message);
  return copy;
}
