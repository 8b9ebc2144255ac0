/** The planned times of schedules, daylight saving included, and the errors for wrong rules. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import type { ScheduleRule } from "../../../../../src/common/api/queues/schedules.ts";
import { Rules } from "../../../../../src/service/queues/schedules/rules.ts";

/** The next times, without their year and seconds. */
function times(rule: ScheduleRule, after: string, count: number): string[] {
  const rules = new Rules();
  let ms = Date.parse(after);
  return Array.from({ length: count }, () =>
    new Date((ms = rules.next(rule, ms, ms))).toISOString().slice(5, 16),
  );
}

const berlin = "Europe/Berlin";

test.each([
  ["0 6 * * *", berlin, "2026-03-28T00:00Z", ["03-28T05:00", "03-29T04:00"]],
  // The clocks jump from 2:00 to 3:00.
  ["30 2 * * *", berlin, "2026-03-28T12:00Z", ["03-29T01:00", "03-30T00:30"]],
  ["0,30 2,3 * * *", berlin, "2026-03-28T12:00Z", ["03-29T01:00", "03-29T01:30", "03-30T00:00"]],
  ["30 * * * *", berlin, "2026-03-29T00:00Z", ["03-29T00:30", "03-29T01:30"]],
  // The clocks go back from 3:00 to 2:00.
  ["30 2 * * *", berlin, "2026-10-24T12:00Z", ["10-25T00:30", "10-26T01:30"]],
  ["30 2 * * *", berlin, "2026-10-25T01:10Z", ["10-26T01:30"]],
  ["30 * * * *", berlin, "2026-10-25T00:00Z", ["10-25T00:30", "10-25T01:30", "10-25T02:30"]],
  // This zone skips midnight, and the next one changes by half an hour.
  ["@daily", "America/Santiago", "2026-09-05T12:00Z", ["09-06T04:00", "09-07T03:00"]],
  ["15 2 * * *", "Australia/Lord_Howe", "2026-10-03T00:00Z", ["10-03T15:30", "10-04T15:15"]],
  ["0 0 L * *", "UTC", "2028-02-01T00:00Z", ["02-29T00:00", "03-31T00:00"]],
])("%s in %s after %s", (cron, timeZone, after, expected) => {
  expect(times({ cron, timeZone }, after, expected.length)).toEqual(expected);
});

test("the next time is the first minute that matches, on any day of the year", async () => {
  const list = (min: number, max: number) =>
    fc.option(fc.uniqueArray(fc.integer({ min, max }), { minLength: 1, maxLength: 3 }), {
      freq: 2,
    });
  const after = fc.integer({ min: Date.UTC(2027, 0) / 1000, max: Date.UTC(2029, 0) / 1000 });
  const property = fc.property(
    list(1, 31),
    list(1, 12),
    list(0, 6),
    after,
    (days, months, weekdays, seconds) => {
      const cron = `7 5 ${days?.join() ?? "*"} ${months?.join() ?? "*"} ${weekdays?.join() ?? "*"}`;
      const matches = (date: Date): boolean => {
        const [day, weekday] = [
          days?.includes(date.getUTCDate()),
          weekdays?.includes(date.getUTCDay()),
        ];
        const isDay =
          days && weekdays ? day === true || weekday === true : (day ?? weekday ?? true);
        return isDay && months?.includes(date.getUTCMonth() + 1) !== false;
      };
      const firstMs = (Math.floor(seconds / 86_400) * 86_400 + 5 * 3600 + 7 * 60) * 1000;
      const all = Array.from({ length: 1500 }, (_, day) => firstMs + day * 86_400_000);
      const expected = all.find((ms) => ms > seconds * 1000 && matches(new Date(ms)));
      fc.pre(expected !== undefined);
      expect(new Rules().next({ cron }, seconds * 1000, 0)).toBe(expected);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 3000 });
});

test("an interval keeps its beat, in both directions", () => {
  const rules = new Rules();
  expect([1000, 1499, 9000, 200].map((ms) => rules.next({ everyMs: 500 }, ms, 1000))).toEqual([
    1500, 1500, 9500, 500,
  ]);
});

test.each([
  ["+03:00", "T03:00"],
  ["+0545", "T00:15"],
  ["-00:30", "T06:30"],
  ["-11", "T17:00"],
  ["+00:00", "T06:00"],
])("the fixed offset %s holds all year", (timeZone, time) => {
  const rule = new Rules().check({ cron: "0 6 1 1,7 *", timeZone }, 0);
  expect(times(rule, "2026-02-01T00:00Z", 2)).toEqual([`07-01${time}`, `01-01${time}`]);
});

test.each([
  [{}, "either cron or everyMs"],
  [{ cron: "* * * * *", everyMs: 1000 }, "either cron or everyMs"],
  [{ everyMs: 99 }, "everyMs"],
  [{ everyMs: Number.NaN }, "everyMs"],
  [{ everyMs: 1000, timeZone: berlin }, "timeZone"],
  [{ cron: "" }, "cron"],
  [{ cron: "* * * *" }, "cron"],
  [{ cron: "61 * * * *" }, "cron is invalid. Invalid value for minute"],
  [{ cron: "*/0 * * * *" }, "cron"],
  [{ cron: "@reboot" }, "cron"],
  [{ cron: "2030-01-01T00:00:00" }, "cron"],
  [{ cron: "0 0 30 2 *" }, "cron matches a date that never occurs"],
  [{ cron: "0 6 * * *", timeZone: "Europe/Berlim" }, "timeZone"],
  [{ cron: "0 6 * * *", timeZone: "+24:00" }, "timeZone"],
  [{ cron: "0 6 * * *", timeZone: "+3" }, "timeZone"],
  [{ cron: "0 6 * * *", timeZone: "" }, "timeZone"],
])("%j is refused", (rule, words) => {
  expect(() => new Rules().check(rule, Date.UTC(2026, 0))).toThrow(words);
});
