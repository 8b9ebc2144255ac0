/** When ProglogDiskFillingUp fires, over several days of a disk's life. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { alertRules } from "./alerts.ts";
import { promtool, whyNoPrometheus } from "./promtool.ts";

interface Disk {
  /** The free gigabytes after this many hours. */
  readonly free: (hour: number) => number;
  readonly isBehind?: (hour: number) => boolean;
  /** An hour at which the alert fires. Without it, the alert must never fire. */
  readonly firesAt?: number;
  /** How long the disk is watched. */
  readonly hours?: number;
}

/** Rises from 0 to 1 between two hours. */
const ramp = (hour: number, from: number, to: number): number =>
  Math.min(1, Math.max(0, (hour - from) / (to - from)));

const disks: Readonly<Record<string, Disk>> = {
  "retention every half hour": { free: (hour) => 11 - 20 * (hour % 0.5), hours: 6 },
  "hourly retention, from its first run on": {
    free: (hour) => (hour === 0 ? 2 : 12 - 10 * (hour % 1)),
    hours: 8,
  },
  "daily retention": { free: (hour) => 95 - 3 * (hour % 24) },
  "daily retention with three hours to spare": { free: (hour) => 81 - 3 * ((hour + 23.5) % 24) },
  "a single burst": { free: (hour) => (hour < 50 ? 90 : 20) - hour / 100 },
  "a new node catches up": {
    free: (hour) => 100 - 85 * ramp(hour, 0, 5) - hour / 100,
    isBehind: (hour) => hour < 5,
  },
  "full in a month": { free: (hour) => 82 - hour / 10 },
  "full in three days": { free: (hour) => 142 - hour, firesAt: 70 },
  "full in five hours, on the first day": { free: (hour) => 100 - 10 * hour, firesAt: 5 },
  "growth beside daily retention": { free: (hour) => 90 - (hour % 24) - hour / 2, firesAt: 90 },
  "nightly imports": { free: (hour) => 100 - 20 * Math.floor(hour / 24), firesAt: 60 },
  "full again after a cleanup": { free: (hour) => 100 - 10 * (hour % 10), firesAt: 19 },
  "a restart while the disk fills": {
    free: (hour) => (hour === 7.75 ? NaN : 100 - 10 * hour),
    isBehind: (hour) => hour === 7.75,
    firesAt: 8,
  },
};

function testGroup([name, disk]: [string, Disk]): object {
  const { free, isBehind, firesAt, hours = firesAt ?? 76 } = disk;
  const times = Array.from({ length: hours * 12 + 1 }, (_, step) => step / 12);
  const series = (metric: string, valueAt: (hour: number) => number): object => ({
    series: `${metric}{instance="${name}"}`,
    values: times.map(valueAt).join(" "),
  });
  const firing = `ALERTS{alertstate="firing",instance="${name}"}`;
  const expr = firesAt === undefined ? `absent_over_time(${firing}[${hours}h])` : firing;
  return {
    interval: "5m",
    input_series: [
      series("proglog_disk_free_bytes", (hour) => Math.round(free(hour) * 1e9)),
      series("proglog_lag_seconds", (hour) => (isBehind?.(hour) === true ? 3600 : 0)),
    ],
    promql_expr_test: [
      {
        expr: `count(${expr})`,
        eval_time: `${hours}h`,
        exp_samples: [{ labels: "{}", value: 1 }],
      },
    ],
  };
}

test("the alert comes in time for disks that fill up, and never for the others", (context) => {
  skipWithout(context, "prometheus", whyNoPrometheus());
  const directory = mkdtempSync(join(tmpdir(), "proglog-forecast-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const [rulesFile, file] = [join(directory, "rules.json"), join(directory, "test.json")];
  const rules = alertRules.filter(({ alert }) => alert === "ProglogDiskFillingUp");
  writeFileSync(rulesFile, JSON.stringify({ groups: [{ name: "disk", rules }] }));
  const tests = Object.entries(disks).map(testGroup);
  writeFileSync(
    file,
    JSON.stringify({ rule_files: [rulesFile], evaluation_interval: "20m", tests }),
  );
  expect(promtool(["test", "rules", file])).toEqual({
    code: 0,
    output: expect.stringContaining("SUCCESS") as string,
  });
});
