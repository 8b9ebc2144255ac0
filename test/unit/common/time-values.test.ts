/** Times and durations are read as Temporal itself would read them. */
import { runInNewContext } from "node:vm";

import * as fc from "fast-check";
import { expect, test } from "vitest";

import { durationMsOf, msOf, timeMsOf, withNumbers } from "../../../src/common/time-values.ts";

const zones = ["UTC", "Asia/Tokyo", "America/St_Johns", "Europe/Berlin", "-03:30"];

test("every form of a time gives the same milliseconds", async () => {
  const times = fc.integer({ min: Date.UTC(1980, 0), max: Date.UTC(2200, 0) });
  const property = fc.property(times, fc.constantFrom(...zones), (timeMs, zone) => {
    const instant = Temporal.Instant.fromEpochMilliseconds(timeMs).add({ nanoseconds: 999_999 });
    const zoned = instant.toZonedDateTimeISO(zone);
    const texts = [
      instant.toString(),
      zoned.toString(),
      zoned.withCalendar("japanese").toString({ timeZoneName: "critical" }),
    ];
    for (const time of [new Date(timeMs), instant, zoned, ...texts])
      expect(timeMsOf(time)).toBe(timeMs);
    expect(timeMsOf(zoned.toString({ smallestUnit: "minute" }))).toBe(timeMs - (timeMs % 60_000));
  });
  await fc.assert(property, { seed: 1 });
  expect(timeMsOf(runInNewContext("new Date(7)"))).toBe(7);
});

test("a value without a zone isn't a time", () => {
  const zoned = Temporal.ZonedDateTime.from("2030-01-31T12:00[Asia/Tokyo]");
  const plain = [zoned.toPlainDateTime(), zoned.toPlainDate(), zoned.toPlainTime()];
  const texts = [...plain.map(String), zoned.toString({ offset: "never" }), "2030-02-30T12:00Z"];
  for (const value of [...plain, ...texts, new Date(NaN), 7, null, undefined, {}])
    expect(timeMsOf(value)).toBeUndefined();
});

test("a text with more than a time isn't one", () => {
  for (const rest of ["/P1D", " tomorrow", ":30", "[Asia/Tokyo", "[Asia/Tokyo]x"])
    expect(timeMsOf(`2030-01-31T12:00:00+09:00${rest}`)).toBeUndefined();
});

test("a duration has its total, with days of 24 hours, rounded away from zero", async () => {
  const units = "weeks days hours minutes seconds milliseconds microseconds nanoseconds".split(" ");
  const fields = fc.record(Object.fromEntries(units.map((unit) => [unit, fc.nat(3000)])));
  const relativeTo = Temporal.PlainDate.from("2030-01-01");
  const rounding = { relativeTo, roundingMode: "expand", smallestUnit: "millisecond" } as const;
  const property = fc.property(fields, fc.boolean(), (given, isNegative) => {
    const positive = Temporal.Duration.from(given);
    const duration = isNegative ? positive.negated() : positive;
    const { milliseconds } = duration.round({ ...rounding, largestUnit: "millisecond" });
    expect(durationMsOf(duration)).toBe(milliseconds);
  });
  await fc.assert(property, { seed: 1 });
  expect(durationMsOf(Temporal.Duration.from({ nanoseconds: 1 }))).toBe(1);
});

test("months and years are refused with the option's name", () => {
  for (const text of ["P1M", "P1Y", "-P1M2D"])
    expect(() => msOf(Temporal.Duration.from(text), "Option x")).toThrow(
      "Option x can't have months or years",
    );
});

test("only lengths of time are converted, and the caller's options stay as they are", () => {
  const hour = Temporal.Duration.from("PT1H");
  const options = Object.freeze({ leaseMs: hour, backoffMsMax: hour, attempts: hour, waitMs: 5 });
  expect(withNumbers(options)).toEqual({ ...options, leaseMs: 3_600_000, backoffMsMax: 3_600_000 });
});
