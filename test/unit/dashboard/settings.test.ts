/** How the dashboard turns what is typed into a form into settings. */
import { expect, test } from "vitest";

import { optionalQueueDefaults, queueDefaults } from "../../../src/common/api/queues/settings.ts";
import { changedSettings, logFields, queueFields } from "../../../src/dashboard/data/settings.ts";

const before = { retentionMs: 500, retentionBytes: 0, keys: false, attempts: 5 };

test.each<[Record<string, string>, unknown]>([
  [{ retentionMs: "500", "retentionMs-unit": "1", keys: "false", attempts: "5" }, {}],
  [
    { retentionMs: "1.1", "retentionMs-unit": "1000", keys: "true" },
    { retentionMs: 1100, keys: true },
  ],
  [{ retentionMs: "0", "retentionMs-unit": "1000" }, { retentionMs: 0 }],
  [
    { retentionMs: "0.0001", "retentionMs-unit": "1000" },
    expect.stringMatching(/^Retention by age must be 0, or from 1 s to/),
  ],
  [{ attempts: "0" }, expect.stringMatching(/^Attempts must be from 1 to/)],
])("the typed values %j become %j", (typed, wanted) => {
  const fields = [...logFields, ...queueFields];
  expect(changedSettings(fields, before, (name) => typed[name] ?? "")).toEqual(wanted);
});

test("every setting of a queue has a field, except the pause and the names of logs", () => {
  const names = [...queueFields.map(({ name }) => name), "paused", "events", "results"];
  expect(names.sort()).toEqual(Object.keys({ ...queueDefaults, ...optionalQueueDefaults }).sort());
});
