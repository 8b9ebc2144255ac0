/** Durations, in flags, in the environment and in the options file. */
import { expect, test } from "vitest";

import { formatDuration, parseDuration } from "../../../../src/common/text/duration.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import { optionTable } from "../../../../src/agent/options/option-table.ts";
import { optionKeys, parseOption } from "../../../../src/agent/options/options.ts";
import { UsageError } from "../../../../src/common/usage-error.ts";

test.each([
  ["500ms", 500],
  ["1.1s", 1100],
  ["90 s", 90_000],
  ["1h30m", 5_400_000],
  ["1m 5ms", 60_005],
  ["7d", 604_800_000],
  ["2w", 1_209_600_000],
])("%s is %d ms", (text, ms) => {
  expect(parseDuration(text)).toBe(ms);
  expect(parseDuration(formatDuration(ms))).toBe(ms);
});

test.each(["", "d", "1M", "1y", "1,5h", "-7d", "1h30", "1e3s", "7dx", "x7d", "999ms", "1000.5ms"])(
  "a retention of %j is refused",
  (text) => {
    expect(() => parseOption("retentionMs", text, "--retention-ms")).toThrow(UsageError);
  },
);

test("every option in milliseconds is a duration", () => {
  const keys = optionKeys.filter((key) => key.endsWith("Ms"));
  expect(new Set(keys.map((key) => optionTable[key].kind))).toEqual(new Set(["duration"]));
});

test("each source takes durations, and plain numbers keep their unit", () => {
  const { values } = resolveOptions({
    argv: { config: "a.yaml", "retention-ms": "7d", "heartbeat-ms": "50" },
    env: { PROGLOG_REQUEST_TIMEOUT_MS: "90s", PROGLOG_DEAD_SERVER_AFTER: "1h" },
    readFile: () => "scrubRestMs: 1h30m\nshutdownTimeoutMs: 2000",
    hostname: "here",
  });
  expect(values).toMatchObject({
    retentionMs: 604_800_000,
    heartbeatMs: 50,
    requestTimeoutMs: 90_000,
    deadServerAfter: 3600,
    scrubRestMs: 5_400_000,
    shutdownTimeoutMs: 2000,
  });
  expect(parseOption("deadServerAfter", "90", "x")).toBe(90);
  expect(() => parseOption("deadServerAfter", "1500ms", "x")).toThrow(UsageError);
});
