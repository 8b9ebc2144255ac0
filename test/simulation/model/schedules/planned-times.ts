/**
 * Checks the records of one schedule: each planned time has one, or one record stands for all times
 * that an outage has missed. Declaring the same rule again changes none of these times.
 */
import type { Scene } from "../feature.ts";
import type { EvenRule } from "./plan.ts";
import { noValue } from "./schedule-ledger.ts";
import type { ScheduledRecord, TrueSchedule } from "./schedule-ledger.ts";

/** What the model has declared with a value. */
export interface Meaning extends EvenRule {
  readonly name: string;
  readonly key: string;
}

/** The time in which a schedule has kept one rule. */
interface Span extends EvenRule {
  /** When the rule was set, by a wall clock that is right. */
  readonly setMs: number;
  readonly records: ScheduledRecord[];
}

export function judgeTimes(
  { ledger, world }: Scene,
  schedule: TrueSchedule,
  meanings: ReadonlyMap<string, Meaning>,
): void {
  const { log, name, declarations } = schedule;
  const { areTrusted, slackMs } = world.wallClocks;
  const records = ledger.schedules.records.filter(
    (record) => record.log === log && meanings.get(record.value)?.name === name,
  );
  let span: Span | undefined;
  let lastMs = -Infinity;
  for (const [nth, { index, value, wallMs }] of declarations.entries()) {
    const meaning = meanings.get(value);
    if (value === noValue) lastMs = -Infinity;
    if (JSON.stringify(meaning?.rule) !== JSON.stringify(span?.rule))
      span = meaning && { ...meaning, setMs: wallMs, records: [] };
    const nextIndex = declarations[nth + 1]?.index ?? Infinity;
    for (const record of records.filter((each) => index <= each.index && each.index < nextIndex)) {
      const violate = (promise: string, what: string): never => {
        const run = `record ${record.offset} (step ${record.at}, planned for ${record.plannedMs})`;
        return world.violate(promise, `${run} of ${String(schedule)} ${what}`);
      };
      if (span === undefined || record.value !== value || record.key !== meaning?.key)
        return violate("schedule-stale", `is ${record.value}, but ${value} is declared`);
      if (record.plannedMs <= lastMs) violate("schedule-twice", `follows one for ${lastMs}`);
      if (!isPlanned(span, record)) violate("schedule-moved", "has none of the rule's times");
      const fault = areTrusted ? faultOfTime(span, record, slackMs + 1) : undefined;
      if (fault !== undefined) violate("schedule-time", fault);
      lastMs = record.plannedMs;
      span.records.push(record);
    }
  }
}

/** An interval counts from its first run. */
function isPlanned({ rule, periodMs, records }: Span, { plannedMs }: ScheduledRecord): boolean {
  const fromMs = rule.cron === undefined ? (records[0]?.plannedMs ?? plannedMs) : 0;
  return (plannedMs - fromMs) % periodMs === 0;
}

function faultOfTime(span: Span, record: ScheduledRecord, slackMs: number): string | undefined {
  const { plannedMs, wallMs } = record;
  if (wallMs < plannedMs - slackMs) return `is ${plannedMs - wallMs} ms early`;
  const [last, beforeLast] = span.records.slice(-2).reverse();
  // The last record stands for the times that had passed when it was appended, but for no others.
  const coveredMs = last?.wallMs ?? span.setMs;
  const skippedMs = plannedMs - span.periodMs;
  if (skippedMs > coveredMs + slackMs) return `leaves out ${skippedMs}, which no outage has missed`;
  // Its leader began that run only after its election, and after the run before it.
  const missedMs = Math.max(last?.termMs ?? 0, beforeLast?.wallMs ?? 0);
  if (plannedMs < missedMs - slackMs) return `is a second one for the outage until ${missedMs}`;
  return undefined;
}
