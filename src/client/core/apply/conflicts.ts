/**
 * Checks that logs and queues will fit together after all changes. The leader has the same rules,
 * but it would refuse only after the earlier changes were made.
 */
import { topicOf } from "../../../common/api/log-description.js";
import type { LogSettings } from "../../../common/api/log-description.js";
import { invalid } from "../errors.js";
import { newValues } from "./differences.js";
import { placeOf } from "./spec.js";
import type { SpecChange } from "./spec.js";
import type { Stored } from "./stored.js";

interface Queue {
  readonly log: string;
  readonly name: string;
  readonly only?: string;
  readonly events?: string | null;
}

type SettingsOf = (log: string) => Promise<LogSettings | undefined>;

/** @throws ProglogError `invalid-request` */
export async function refuseConflicts(
  stored: Stored,
  changes: readonly SpecChange[],
): Promise<void> {
  const planned = new Map(changes.map((change) => [placeOf(change), newValues(change)]));
  const isNarrowed = (log: string): boolean => {
    const { compact, keys } = planned.get(placeOf({ log: topicOf(log) })) ?? {};
    return compact === true || keys === false;
  };
  if (!changes.some(({ log, queue }) => queue !== undefined || isNarrowed(log))) return;
  const settingsOf: SettingsOf = async (log) => {
    const old = await stored.log(log);
    const exists = old !== undefined || planned.has(placeOf({ log }));
    return exists ? { ...old, ...planned.get(placeOf({ log: topicOf(log) })) } : undefined;
  };
  const queues = new Map<string, Queue>();
  const named = changes.flatMap(({ log, queue: name }) =>
    name === undefined ? [] : { log, name },
  );
  for (const queue of [...named, ...(await stored.allQueues())]) {
    const place = placeOf({ log: queue.log, queue: queue.name });
    queues.set(place, { ...queue, ...planned.get(place) });
  }
  const withEvents = [...queues.values()].filter(({ events }) => events != null);
  for (const [place, queue] of queues) {
    const { log, events } = queue;
    const change = planned.get(place);
    // A queue may outlive the log of its events, and that mustn't block other changes.
    const hasNewEvents = events != null && (change?.["events"] === events || isNarrowed(events));
    const conflict =
      (change || isNarrowed(log) ? logConflict(queue, await settingsOf(log)) : undefined) ??
      (hasNewEvents ? eventsConflict(queue, await settingsOf(events), withEvents) : undefined);
    if (conflict !== undefined) throw invalid(`${place}: ${conflict}.`);
  }
}

function logConflict({ only }: Queue, { compact, keys }: LogSettings = {}): string | undefined {
  if (compact === true) return "A log with queues can't have compact, which would remove jobs";
  return only === "newest" && keys !== true ? "With only: newest, its log needs keys" : undefined;
}

function eventsConflict(
  { log, events }: Queue,
  target: LogSettings | undefined,
  withEvents: readonly Queue[],
): string | undefined {
  const start = `events names the log ${String(events)}`;
  if (target === undefined) return `${start}, which neither exists nor is described`;
  if (target.keys !== true) return `${start}, which needs keys`;
  if (withEvents.some((other) => other.log === events || other.events === log))
    return "The queues of a log of events can't have events";
  const rival = withEvents.find((other) => other.events === events && other.log !== log);
  return rival && `${start}, which already serves the queues of ${rival.log}`;
}
