/**
 * `proglog logs trim`: deletes the records of a log before an offset or a time, or all of them.
 * `--before` has no default, so that a forgotten flag never empties a log.
 */
import { ProglogError } from "../../../common/errors.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { counted } from "../../../service/explain/types.ts";
import type { Session } from "../command.ts";
import { parseTime, timeForms } from "../time-flag.ts";

/** What the user has asked for. */
export interface TrimAction {
  readonly type: "trim";
  readonly name: string;
  /** @param nowMs The time from which `-1h` counts back. */
  readonly before: (nowMs: number) => number | "latest" | Date;
  readonly force: boolean;
}

/** Reads `--before`. @throws UsageError */
export function trimPointOf(text: string | undefined): TrimAction["before"] {
  const forms = `an offset, latest, or ${timeForms}`;
  if (text === undefined) throw new UsageError(`logs trim needs --before, which takes ${forms}.`);
  if (text === "latest") return () => text;
  if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return () => Number(text);
  if (parseTime(text, 0) !== undefined) return (nowMs) => new Date(parseTime(text, nowMs) ?? NaN);
  throw new UsageError(`--before can't be ${JSON.stringify(text)}; it takes ${forms}.`);
}

/** @returns The line to print. @throws ProglogError */
export async function trim(
  { name, before, force }: TrimAction,
  isJsonPrinted: boolean,
  { client, timeoutMs, stopping: signal, context }: Session,
): Promise<string> {
  const done = await client
    .log(name)
    .trim(before(context.clock.wallNow()), { timeoutMs, signal, force })
    .catch(withFlag);
  if (isJsonPrinted) return JSON.stringify(done);
  const jobs = done.skipped > 0 ? `, and skipped ${counted(done.skipped, "job")}` : "";
  if (done.trimmed > 0) return `trimmed ${name} to offset ${done.startOffset}${jobs}`;
  return `${name} already starts at offset ${done.startOffset}`;
}

/** The node names the option as programs do. */
function withFlag(cause: unknown): never {
  if (!(cause instanceof ProglogError) || !cause.message.includes("use force.")) throw cause;
  const detail = cause.message.replace(/use force\..*$/, "add --force.");
  throw new ProglogError(cause.code, detail, { retryable: false, cause });
}
