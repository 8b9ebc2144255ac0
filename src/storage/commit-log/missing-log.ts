/**
 * The error for a log that doesn't exist. While an entry is applied, that is a bug. Background work
 * meets it whenever a log is deleted during an `await` (ADR-0065).
 */
import { InvariantError } from "../../common/assert.ts";

export class MissingLog extends InvariantError {}

/** Returns what was found for a log. @throws MissingLog if nothing was. */
export function existing<T>(found: T | undefined, log: number): T {
  if (found === undefined) throw new MissingLog(`log ${log} doesn't exist`);
  return found;
}
