/**
 * The text that a queue keeps of a job's last error: its message, then a line `--`, then details.
 * Nodes store it as it is, and any worker may leave out the details.
 */

/** A node cuts off what is longer. */
export const jobErrorBytesMax = 1024;

/** Stands between the message and the details, which never contain it. */
export const detailsMark = "\n--\n";

/** The last error of a job, as programs get it. */
export interface JobError {
  /** The message of the last error; null if the job hasn't failed. */
  readonly error: string | null;
  /** That error's name and code, its causes and the top of its stack, each on a line. */
  readonly errorDetails?: string;
}

/** Splits the stored text. */
export function jobErrorOf(text: string | null): JobError {
  const at = text?.lastIndexOf(detailsMark) ?? -1;
  if (text === null || at < 0) return { error: text };
  return { error: text.slice(0, at), errorDetails: text.slice(at + detailsMark.length) };
}

/** One line for a list: the first line of the message, with the code and the deepest cause. */
export function errorSummary({ error, errorDetails = "" }: JobError): string {
  const [first = ""] = (error ?? "").trim().split(/\r?\n/, 1);
  const lines = errorDetails.split("\n");
  const [code = "", name = ""] = /\[(.+)\]$/.exec(lines[0] ?? "") ?? [];
  const cause = lines.findLast((line) => line.startsWith("caused by "));
  const start = first.includes(name) ? first : `${first} ${code}`;
  return cause === undefined || cause.endsWith(first) ? start : `${start}, ${cause}`;
}

/**
 * True if a stored error has this text in its message, its causes or its summary. The stack isn't
 * searched, or dropping jobs by "timeout" would hit every error from a file `timeout.js`.
 */
export function errorMentions(stored: string, text: string): boolean {
  const parts = jobErrorOf(stored);
  const causes = parts.errorDetails?.split("\n").filter((line) => line.startsWith("caused by "));
  return [parts.error ?? "", errorSummary(parts), ...(causes ?? [])].some((one) =>
    one.includes(text),
  );
}
