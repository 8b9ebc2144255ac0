/**
 * Which log a queue may name in its setting `events`.
 * A log serves one other log, so that an erasure there removes no other log's events.
 */
import { ProglogError } from "../../common/errors.js";
import type { ErrorCode } from "../../common/errors.js";
import { eventLogFor } from "../../state-machine/queues/events.js";
import type { EventsFault } from "../../state-machine/queues/events.js";
import type { MachineState } from "../../state-machine/state-machine.js";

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

/** Says what is wrong with a log of events, as the rest of a sentence. */
export function eventsFaultText(fault: EventsFault): string {
  return faults[fault][1];
}

/** @throws ProglogError if the log with this name can't take the events of a log's queues. */
export function checkEventLog(state: MachineState, jobsLog: number, name: string): void {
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

/** A log is bound by its first event. Until then, only the settings of queues show its use. */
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
