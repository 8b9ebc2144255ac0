/**
 * The settings of topics and brokers, as Kafka names them, and what they mean for a log.
 *
 * A topic stores each setting as the text that it was given, and reports this text back. Only the
 * retention may differ, because our own clients can change it too.
 */
import type { Topic, TopicSettings } from "../../service/logs/topics.js";
import { KafkaError } from "../wire/codes.js";
import type { AdminParts } from "./parts.js";

export type Config = Topic["config"];
type Retention = Pick<Topic, "retentionBytes" | "retentionMs">;

/** Where the value of a setting comes from. */
export const sources = { topic: 1, broker: 4, default: 5 } as const;

/** Kafka's numbers for the types of values. */
const types = { boolean: 1, string: 2, int: 3, long: 5, double: 6, list: 7 } as const;

export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly source: number;
  readonly type: number;
  readonly isReadOnly: boolean;
}

type Rule = readonly [type: keyof typeof types, pattern: RegExp, allowed: string];

const long: Rule = ["long", /^-?\d{1,19}$/, "an integer"];
const int: Rule = ["int", /^-?\d{1,10}$/, "an integer"];
const flag: Rule = ["boolean", /^(true|false)$/i, "true or false"];
const text: Rule = ["string", /^/, "a text"];
const all = (rule: Rule, names: string): [string, Rule][] =>
  names.split(/\s+/).map((name) => [name, rule]);

/** Kafka's settings of a topic. Another name is refused, because it's probably a typing error. */
const rules = new Map<string, Rule>([
  [
    "cleanup.policy",
    ["list", /^ *(compact|delete)( *, *(compact|delete))* *$/, "compact or delete"],
  ],
  [
    "message.timestamp.type",
    ["string", /^(CreateTime|LogAppendTime)$/, "CreateTime or LogAppendTime"],
  ],
  ["min.cleanable.dirty.ratio", ["double", /^[\d.eE-]+$/, "a number"]],
  ...all(
    long,
    `retention.ms retention.bytes delete.retention.ms file.delete.delay.ms flush.messages flush.ms
    local.retention.bytes local.retention.ms max.compaction.lag.ms min.compaction.lag.ms segment.ms
    segment.jitter.ms message.timestamp.after.max.ms message.timestamp.before.max.ms
    message.timestamp.difference.max.ms`,
  ),
  ...all(
    int,
    `max.message.bytes min.insync.replicas index.interval.bytes segment.bytes segment.index.bytes
    compression.gzip.level compression.lz4.level compression.zstd.level`,
  ),
  ...all(
    flag,
    `preallocate unclean.leader.election.enable message.downconversion.enable remote.storage.enable
    remote.log.copy.disable remote.log.delete.on.disable`,
  ),
  ...all(
    text,
    `compression.type message.format.version leader.replication.throttled.replicas
    follower.replication.throttled.replicas`,
  ),
]);

const retentionNames = [
  ["retention.bytes", "retentionBytes"],
  ["retention.ms", "retentionMs"],
] as const;

/** @throws KafkaError if Kafka has no such setting, or if the value doesn't fit it. */
function check(name: string, value: string): void {
  const [, pattern, allowed] = rules.get(name) ?? [];
  if (pattern?.test(value.trim()) === true) return;
  const shown = JSON.stringify(name.slice(0, 100));
  const fault = allowed === undefined ? "is unknown" : `must be ${allowed}`;
  throw new KafkaError("invalidConfig", `The setting ${shown} ${fault}.`);
}

/** A compacted topic keeps every record, because its newest record of a key may be old. */
function retentionOf(config: Config, defaults: Retention): Retention {
  const isKept = config["cleanup.policy"]?.includes("delete") === false;
  const limitOf = (given: string | undefined, otherwise: number): number => {
    if (isKept || given === undefined) return isKept ? 0 : otherwise;
    const limit = Number(given);
    // For a log, 0 keeps everything. For Kafka, -1 does, and 0 keeps nothing.
    return limit < 0 || !Number.isSafeInteger(limit) ? 0 : Math.max(1, limit);
  };
  return {
    retentionBytes: limitOf(config["retention.bytes"], defaults.retentionBytes),
    retentionMs: limitOf(config["retention.ms"], defaults.retentionMs),
  };
}

function textOf(limit: number): string {
  return String(limit === 0 ? -1 : limit);
}

/** What to store for these settings. A null value means the default. @throws KafkaError */
export function topicSettings(
  given: Iterable<{ readonly name: string; readonly value: string | null }>,
  defaults: Retention,
): TopicSettings & Retention {
  const config: Record<string, string> = {};
  for (const { name, value } of given) {
    if (value === null) continue;
    check(name, value);
    config[name] = value;
  }
  return { config, ...retentionOf(config, defaults) };
}

/** The settings that a topic has been given, by Kafka's clients or by ours. */
export function configOf(topic: Retention & Pick<Topic, "config">, defaults: Retention): Config {
  const meant = retentionOf(topic.config, defaults);
  const changed = retentionNames.filter(([, field]) => meant[field] !== topic[field]);
  const texts = changed.map(([name, field]) => [name, textOf(topic[field])] as const);
  return { ...topic.config, ...Object.fromEntries(texts) };
}

/** The values of the settings that a topic hasn't been given. */
export function topicDefaults({ services, limits }: AdminParts): Config {
  const { retentionBytes, retentionMs } = services.topics.defaults;
  return {
    "cleanup.policy": "delete",
    "max.message.bytes": String(limits.recordBytesMax),
    "message.timestamp.type": "CreateTime",
    "retention.bytes": textOf(retentionBytes),
    "retention.ms": textOf(retentionMs),
  };
}

export function describeTopic(
  parts: AdminParts,
  topic: Retention & Pick<Topic, "config">,
): Setting[] {
  const config = configOf(topic, parts.services.topics.defaults);
  return Object.entries({ ...topicDefaults(parts), ...config }).map(([name, value]) => ({
    name,
    value,
    source: name in config ? sources.topic : sources.default,
    type: types[(rules.get(name) ?? text)[0]],
    isReadOnly: false,
  }));
}

export function describeBroker({ services, limits, brokers }: AdminParts): Setting[] {
  const { retentionBytes, retentionMs } = services.topics.defaults;
  const { selfId, replicas } = brokers.view();
  const rows = [
    ["auto.create.topics.enable", "boolean", true],
    ["broker.id", "int", selfId],
    ["default.replication.factor", "int", replicas.length],
    ["delete.topic.enable", "boolean", true],
    // Tools choose by this whether they use IncrementalAlterConfigs.
    ["inter.broker.protocol.version", "string", "2.8"],
    ["log.cleanup.policy", "list", "delete"],
    ["log.retention.bytes", "long", textOf(retentionBytes)],
    ["log.retention.ms", "long", textOf(retentionMs)],
    ["message.max.bytes", "int", limits.recordBytesMax],
    ["num.partitions", "int", 1],
  ] as const;
  return rows.map(([name, type, value]) => ({
    name,
    value: String(value),
    source: sources.broker,
    type: types[type],
    isReadOnly: true,
  }));
}
