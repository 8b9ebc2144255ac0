/**
 * Checks the rules of schedules, and works out their planned times.
 *
 * The cron library only matches fields: it's given local times as if they were UTC. This file
 * handles daylight saving time, as Vixie cron does:
 *
 * - A time that the clock change skips runs at the moment of the change.
 * - A time that occurs twice runs only the first time.
 * - A rule that matches every hour follows real time, so it has neither a gap nor an extra run.
 */
import { Cron } from "croner";

import type { ScheduleRule } from "../../../common/api/queues/schedules.ts";
import { everyMsRange } from "../../../common/api/queues/schedules.ts";
import { invalid } from "../../../common/errors.ts";

const hourMs = 3_600_000;
/** No zone changes its offset twice within this time, and no offset is larger. */
const dayMs = 24 * hourMs;
/** The planned time of a rule that never matches again. */
const neverMs = Date.UTC(9999, 0, 1);
/** Each cache is emptied when it has this many items. */
const cachedMax = 2000;

export class Rules {
  readonly #formats = new Map<string, Intl.DateTimeFormat>();
  /** The last result of `next`, by zone and cron. It's valid from `afterMs` until `nextMs`. */
  readonly #answers = new Map<string, { readonly afterMs: number; readonly nextMs: number }>();

  /**
   * Validates a rule and normalizes it for storage, so that equal rules look the same.
   *
   * @throws ProglogError `invalid-request` that names the field.
   */
  check({ cron, timeZone, everyMs }: ScheduleRule, nowMs: number): ScheduleRule {
    if ((cron === undefined) === (everyMs === undefined))
      throw invalid("A schedule needs either cron or everyMs.");
    if (cron === undefined) {
      const { minimum, maximum } = everyMsRange;
      if (timeZone !== undefined)
        throw invalid("timeZone needs cron. It has no effect on everyMs.");
      if (Number.isInteger(everyMs) && Number(everyMs) >= minimum && Number(everyMs) <= maximum)
        return { everyMs };
      throw invalid(`everyMs must be an integer from ${minimum} to ${maximum}.`);
    }
    const rule = { cron: cron.trim().split(/\s+/).join(" "), timeZone: timeZone ?? "UTC" };
    this.#checkZone(rule.timeZone);
    if (rule.cron.startsWith("@every"))
      throw invalid("cron doesn't take @every. Give the schedule an interval instead.");
    // The library also accepts a date or a seventh field, which would allow a schedule that ends.
    if (rule.cron.length > 1000 || !/^(@[a-z]+|[^\s:]+( [^\s:]+){4,5})$/i.test(rule.cron))
      throw invalid(
        'cron must have five fields, such as "0 6 * * *", or six with the seconds first.',
      );
    let nextMs: number;
    try {
      nextMs = this.next(rule, nowMs, nowMs);
    } catch (cause) {
      throw invalid(`cron is invalid. ${(cause as Error).message.replace(/^Cron\w+: /, "")}`);
    }
    if (nextMs === neverMs) throw invalid("cron matches a date that never occurs.");
    return rule;
  }

  #checkZone(timeZone: string): void {
    try {
      if (/^([a-z][\w+/-]{0,63}|[+-]\d\d(:?\d\d)?)$/i.test(timeZone))
        return void this.#offsetAt(timeZone, 0);
    } catch {
      // The error below says the same.
    }
    const hint = zoneHint(timeZone);
    throw invalid('timeZone must be a name such as "Europe/Berlin" or "UTC". ' + hint);
  }

  /** The cost of `next` for this rule, in the units of `WorkBudget`. */
  workOf({ cron, timeZone }: ScheduleRule, afterMs: number): number {
    return cron === undefined || this.#known(`${timeZone} ${cron}`, afterMs) !== undefined
      ? 0.2
      : 40;
  }

  #known(name: string, afterMs: number): number | undefined {
    const known = this.#answers.get(name);
    return known !== undefined && known.afterMs <= afterMs && afterMs < known.nextMs
      ? known.nextMs
      : undefined;
  }

  /**
   * The first planned time after `afterMs`.
   *
   * @param plannedMs Any planned time, from which an interval counts in both directions.
   * @throws Error if this node doesn't know the zone.
   */
  next(rule: ScheduleRule, afterMs: number, plannedMs: number): number {
    const { cron, timeZone = "UTC", everyMs = 1 } = rule;
    if (cron === undefined)
      return plannedMs + everyMs * (Math.floor((afterMs - plannedMs) / everyMs) + 1);
    const name = `${timeZone} ${cron}`;
    const known = this.#known(name, afterMs);
    if (known !== undefined) return known;
    const nextMs = nextOfCron(cron, afterMs, (ms) => this.#offsetAt(timeZone, ms));
    if (this.#answers.size >= cachedMax) this.#answers.clear();
    this.#answers.set(name, { afterMs, nextMs });
    return nextMs;
  }

  /** How far the zone's local time is ahead of UTC at this moment. */
  #offsetAt(timeZone: string, atMs: number): number {
    if (timeZone === "UTC") return 0;
    if (this.#formats.size >= cachedMax) this.#formats.clear();
    const format =
      this.#formats.get(timeZone) ??
      new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
    this.#formats.set(timeZone, format);
    const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d+):(\d+)/.exec(format.format(atMs)) ?? [];
    return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  }
}

/** Says what to write instead of an unknown zone. It knows cities, such as "New York". */
function zoneHint(timeZone: string): string {
  const city = timeZone.slice(timeZone.lastIndexOf("/") + 1).trim();
  const end = `/${city.replaceAll(" ", "_").toLowerCase()}`;
  const meant = Intl.supportedValuesOf("timeZone").find((name) => name.toLowerCase().endsWith(end));
  if (meant !== undefined) return `Did you mean "${meant}"?`;
  return 'Use a name from the IANA database, or a fixed offset such as "+03:00".';
}

type OffsetAt = (atMs: number) => number;

function nextOfCron(cron: string, afterMs: number, offsetAt: OffsetAt): number {
  const pattern = new Cron(cron, { utcOffset: 0, sloppyRanges: true });
  const nextLocal = (ms: number): number => pattern.nextRun(new Date(ms))?.getTime() ?? neverMs;
  const isHourly = /^(@hourly|.* (\*|\*\/1|0-23)( \S+){3})$/i.test(cron);
  let nextMs = -Infinity;
  // During the second occurrence of a repeated hour, skip the matches from its first occurrence.
  for (let local = afterMs + offsetAt(afterMs); nextMs <= afterMs;) {
    local = nextLocal(local);
    if (local >= neverMs) return neverMs;
    const { atMs, isSkipped } = momentOf(local, offsetAt);
    if (!(isSkipped && isHourly)) nextMs = atMs;
  }
  if (!isHourly) return nextMs;
  const laterOffset = offsetAt(afterMs + dayMs);
  const secondMs = nextLocal(afterMs + laterOffset) - laterOffset;
  return offsetAt(secondMs) === laterOffset ? Math.min(nextMs, secondMs) : nextMs;
}

/** The first moment at which the zone's clocks show this local time, or jump over it. */
function momentOf(
  local: number,
  offsetAt: OffsetAt,
): { readonly atMs: number; readonly isSkipped: boolean } {
  const [before, after] = [offsetAt(local - dayMs), offsetAt(local + dayMs)];
  const offset =
    before === after ? before : [before, after].find((one) => offsetAt(local - one) === one);
  if (offset !== undefined) return { atMs: local - offset, isSkipped: false };
  let [low, high] = [local - after, local - before];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (offsetAt(middle) === before) low = middle;
    else high = middle;
  }
  return { atMs: high, isSkipped: true };
}
