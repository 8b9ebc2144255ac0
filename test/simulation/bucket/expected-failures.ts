/** Which failures of a restore an object explains, if that object is damaged or gone. */
import { UnreachableTime } from "../../../src/restore/bucket/backup-catalog.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { journalEntriesOf } from "./contents.ts";

/** True if the error names the object, or says that what the object had is missing. */
export function concerns(error: Error, key: string, clusterId: string): boolean {
  if (error instanceof DamageError) return error.file === key;
  if (!(error instanceof UnreachableTime) || !key.startsWith(`${clusterId}/`)) return false;
  const { message } = error;
  if (message.includes(key)) return true;
  // Without its end marker, a base looks like one that was never finished.
  const lacksBase = /no complete backup|doesn't go back to|was deleted during/.test(message);
  const lacked = Number(/lacks the entries (\d+)/.exec(message)?.[1]);
  const baseIndex = /\/bases\/(\d+)-\d+\/end$/.exec(key)?.[1];
  if (baseIndex !== undefined) return lacksBase || lacked <= Number(baseIndex);
  const [first = Infinity, last = 0] = journalEntriesOf(key.slice(clusterId.length + 1)) ?? [];
  return first <= lacked && lacked <= last;
}
