/** Every log setting is supported by the code that isn't derived from the table of settings. */
import { expect, test } from "vitest";

import {
  logSettings,
  settingNames,
  settingsInForce,
} from "../../../src/common/api/log-settings.ts";
import { logFields } from "../../../src/dashboard/data/settings.ts";
import { LogDescription, PutLogRequest, Topic } from "../../../src/gen/log/v1/log.ts";
import {
  logFromWire,
  logToWire,
  settingsFromWire,
  settingsToWire,
} from "../../../src/wire/logs.ts";
import { topicFromWire, topicToWire } from "../../../src/wire/kafka/topics.ts";

const all = Object.fromEntries(
  settingNames.map((name, at) => [name, logSettings[name].kind === "switch" || at + 1]),
);

test("every setting survives a request, and the descriptions of a log and a topic", () => {
  const request = { ...PutLogRequest.decode(Buffer.alloc(0)), ...settingsToWire(all) };
  expect(settingsFromWire(PutLogRequest.decode(PutLogRequest.encode(request).finish()))).toEqual(
    all,
  );
  const common = { name: "a", id: 1, bytes: 2, retentionBytes: 0, retentionMs: 0, ...all };
  const log = { ...common, startOffset: 3, endOffset: 4 };
  expect(
    logFromWire(LogDescription.decode(LogDescription.encode(logToWire(log)).finish())),
  ).toEqual(log);
  const topic = { ...common, records: 5, config: {}, partitions: [] };
  expect(topicFromWire(Topic.decode(Topic.encode(topicToWire(topic)).finish()))).toEqual(topic);
});

test("the dashboard has a field for every setting", () => {
  expect(logFields.map(({ name }) => name).sort()).toEqual(settingNames.toSorted());
});

test("a duration of 0 is in force, unlike a limit of 0 or a switch that is off", () => {
  expect(settingsInForce(all)).toEqual(all);
  expect(settingsInForce({ tombstoneMs: 0, localMs: 0, keys: false })).toEqual({ tombstoneMs: 0 });
});
