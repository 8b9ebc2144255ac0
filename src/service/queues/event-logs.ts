/**
 * Validates the log that a queue names in its `events` setting. An event log serves the queues of
 * only one log, so that an erasure in that log can't remove another log's events.
 */
import { listedName } from "../../common/api/log-description.ts";
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import { formatVersionNext } from "../../common/formats.ts";
import { eventLogFor } from "../../state-machine/queues/events.ts";
import type { EventsFault } from "../../state-machine/queues/events.ts";
import type { MachineState } from "../../state-machine/state-machine.ts";

const faults: Readonly<Record<EventsFault, readonly [ErrorCode, string]>> = {
  "unknown-log": ["unknown-log", "doesn't exist"],
  "own-log": ["invalid-request", "is the queue's own log, so each event would be a job"],
  "no-keys": ["keys-not-kept", "needs the setting keys: true"],
  taken: ["invalid-request", "is already used by the queues of another log"],
  chained: [
    "invalid-request",
    "would form a chain: queues on an event log can't record events themselves",
  ],
};

/** Describes the problem with an event log, as a phrase that follows the log's name. */
export function eventsFaultText(fault: EventsFault): string {
  return faults[fault][1];
}

/** @throws ProglogError if the log with this name can't take the events of a log's queues. */
export function checkEventLog(state: MachineState, jobsLog: number, name: string): void {
  // A member of 0.13.0 would find no log with this name.
  if (state.format < formatVersionNext && listedName(name) !== name)
    throw eventLogError(name, "unknown-log");
  const log = eventLogFor(state.logTable, jobsLog, name);
  const fault = typeof log === "number" ? faultInSettings(state, jobsLog, log) : log;
  if (fault !== undefined) throw eventLogError(name, fault);
}

/** The field `log` tells a client that the error isn't about the log of the jobs. */
export function eventLogError(name: string, fault: EventsFault): ProglogError {
  const [code, text] = faults[fault];
  return new ProglogError(code, `The log ${JSON.stringify(name)} for the events ${text}.`, {
    fields: { log: name },
  });
}

/**
 * An event log is bound to its source by its first event. Until then, conflicts show only in the
 * queues' settings.
 */
function faultInSettings(
  { logTable, queues }: MachineState,
  jobsLog: number,
  log: number,
): EventsFault | undefined {
  for (const queue of queues.all()) {
    const target = logTable.find(queue.settings.events ?? "");
    if (target === undefined || queue.log === jobsLog) continue;
    if (target === log) return "taken";
    if (target === jobsLog || queue.log === log) return "chained";
  }
  return undefined;
}
