/** Which settings a topic takes, and what becomes of bad ones that it has stored. */
import { expect, test } from "vitest";

import { removalDefaults } from "../../../src/common/api/cleaning/removal.ts";
import type { AdminParts } from "../../../src/kafka/admin/parts.ts";
import { describeTopic, topicSettings, writeRulesOf } from "../../../src/kafka/admin/settings.ts";
import type { Config } from "../../../src/kafka/admin/settings.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";

const defaults = { retentionBytes: 0, retentionMs: 5000 };
const parts = {
  services: { topics: { defaults } },
  limits: { recordBytesMax: 2 ** 20 },
  brokers: { view: () => ({ replicas: [1, 2, 3] }) },
} as unknown as AdminParts;

function stored(config: Config, before?: Config): ReturnType<typeof topicSettings> {
  const given = Object.entries(config).map(([name, value]) => ({ name, value }));
  const topic = before && { config: before, retentionBytes: 0, retentionMs: 0 };
  return topicSettings(parts, given, topic && { topic, setsPolicy: false, setsLocal: false });
}

test.each([
  ["cleanup.policy", ["compact", "delete, compact"], ["", "compact,", "erase"]],
  ["compression.type", ["producer", " zstd "], ["bogus", "none", "GZIP"]],
  ["compression.gzip.level", ["-1", "9"], ["0", "10"]],
  ["leader.replication.throttled.replicas", ["", "*", "0:1, 1:2"], ["all", "0:1,*"]],
  ["max.message.bytes", ["0", "1048588"], ["-1", "2000000", "1e3"]],
  ["message.format.version", ["2.8-IV1", "0.11.0"], ["new"]],
  ["min.cleanable.dirty.ratio", ["0", "1.0", "1e-2"], ["1.1", "-0.1", "e", "1.2.3", ""]],
  ["min.insync.replicas", ["1", "+2"], ["0", "2147483648"]],
  ["preallocate", ["TRUE"], ["yes"]],
  ["retention.ms", ["-1", "9223372036854775807"], ["-2", "9223372036854775808", "1.5"]],
  ["segment.bytes", ["14"], ["13"]],
  ["segment.ms", ["1"], ["0"]],
  ["__proto__", [], ["1"]],
])("%s takes %j, but not %j", (name, good, bad) => {
  for (const value of good) expect(stored({ [name]: value }).config).toEqual({ [name]: value });
  for (const value of bad) {
    const refusal = { code: codes.invalidConfig, message: expect.stringContaining(name) };
    expect(() => stored({ [name]: value })).toThrow(expect.objectContaining(refusal));
  }
});

test("a limit that the node can't keep is refused with the option that raises it", () => {
  expect(() => stored({ "max.message.bytes": "2000000" })).toThrow("--max-record-bytes");
});

test("the lags of compaction can't contradict each other", () => {
  const before = { "max.compaction.lag.ms": "5" };
  expect(() => stored({ ...before, "min.compaction.lag.ms": "6" }, before)).toThrow("above");
});

test("a topic reports the defaults that Kafka's tools read, and takes them back", () => {
  const described = describeTopic(parts, { config: {}, ...defaults });
  const config = Object.fromEntries(described.map(({ name, value }) => [name, value]));
  expect(config).toMatchObject({
    "compression.type": "producer",
    "delete.retention.ms": "86400000",
    "min.insync.replicas": "2",
    "retention.ms": "5000",
    "segment.bytes": "1073741824",
  });
  expect(stored(config)).toEqual({ config, ...defaults, ...removalDefaults });
});

const old = {
  "compression.type": "bogus",
  "max.compaction.lag.ms": "1",
  "max.message.bytes": "-1",
  "message.timestamp.after.max.ms": "-1",
  "min.compaction.lag.ms": "2",
  "retention.ms": "-5",
};

test("bad values that are stored block no write", () => {
  expect(writeRulesOf(old)).toEqual(writeRulesOf({}));
});

test("bad values that are stored block no other change, and keep their meaning", () => {
  const config = { ...old, "segment.ms": "1000" };
  const meant = { retentionBytes: 0, retentionMs: 0, compactAfterMs: 2 };
  expect(stored(config, old)).toEqual({ config, ...meant });
  expect(() => stored({ ...old, "max.message.bytes": "-2" }, old)).toThrow("max.message.bytes");
});

test("a value holds even with spaces around it", () => {
  const { config } = stored({ "message.timestamp.type": " LogAppendTime " });
  expect(writeRulesOf(config).keepsTime).toBe(false);
});
