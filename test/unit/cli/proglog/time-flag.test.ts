/** Times in flags: relative ones, local ones, and those with a zone. */
import { expect, onTestFinished, test, vi } from "vitest";

import { parseTime } from "../../../../src/cli/proglog/time-flag.ts";

const nowMs = Date.parse("2026-03-01T10:00:00Z");

test.each([
  ["now", "2026-03-01T10:00:00Z"],
  ["-1h30m", "2026-03-01T08:30:00Z"],
  ["-9999w", "1970-01-01T00:00:00Z"],
  ["2026-01-31", "2026-01-30T23:00:00Z"],
  ["2026-01-31 12:00", "2026-01-31T11:00:00Z"],
  ["2026-07-31T12:00:05.5", "2026-07-31T10:00:05.500Z"],
  ["2026-01-31 12:00Z", "2026-01-31T12:00:00Z"],
  ["2026-01-31t12:00:00-05:00", "2026-01-31T17:00:00Z"],
])("in Berlin, %s is %s", (text, time) => {
  vi.stubEnv("TZ", "Europe/Berlin");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(parseTime(text, nowMs)).toBe(Date.parse(time));
});

test.each(["", "1h", "-1", "-1M", "2026", "2026-02-30", "2026-01-31 25:00", "01/02/2026", "12:00"])(
  "%j isn't a time",
  (text) => {
    expect(parseTime(text, nowMs)).toBeUndefined();
  },
);
