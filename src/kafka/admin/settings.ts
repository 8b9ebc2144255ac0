/**
 * The settings of topics and brokers, as Kafka names them, and what they mean for a log.
 *
 * A topic stores each setting as the text that it was given, and reports this text back. Only the
 * retention, compaction and local limits may differ, because our own clients can change them too.
 *
 * A stored topic may have the policy `compact` only as text, from a time when that promised to keep
 * every record. Such a topic isn't compacted until its policy is set again. It still reports the
 * policy, because Kafka Connect won't start without it.
 */
import { removalDefaults } from "../../common/api/cleaning/removal.ts";
import { quorumCount } from "../../raft/index.ts";
import type { Topic, TopicSettings } from "../../service/kafka/topics.ts";
import { formatAddress } from "../../wire/addresses.ts";
import type { KafkaLimits } from "../api.ts";
import { KafkaError } from "../wire/codes.ts";
import { localDefaults, localLimitsOf, withLocalLimits } from "./local-limits.ts";
import type { AdminParts } from "./parts.ts";
import { faultOf, itemsOf, typeOf, types, usualValues, valueOf } from "./setting-rules.ts";

export type Config = Topic["config"];
type Retention = Pick<Topic, "retentionBytes" | "retentionMs">;
type Removal = Pick<Topic, "compact" | "compactAfterMs" | "tombstoneMs">;
type Stored = Omit<Topic, "name" | "partitions">;

/** Where the value of a setting comes from. */
export const sources = { topic: 1, broker: 4, default: 5 } as const;

export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly source: number;
  readonly type: number;
  readonly isReadOnly: boolean;
}

const retentionNames = [
  ["retention.bytes", "retentionBytes"],
  ["retention.ms", "retentionMs"],
] as const;

const removalNames = [
  ["min.compaction.lag.ms", "compactAfterMs"],
  ["delete.retention.ms", "tombstoneMs"],
] as const;

export const policyName = "cleanup.policy";

/** A batch with one record has at least this many other bytes. */
const batchHeaderBytes = 61;

function refuse(name: string, fault: string): never {
  throw new KafkaError(
    "invalidConfig",
    `The setting ${JSON.stringify(name.slice(0, 100))} ${fault}.`,
  );
}

/** @throws KafkaError if Kafka has no such setting, or if the value doesn't fit it or this node. */
function check(name: string, value: string | null, { recordBytesMax }: KafkaLimits): void {
  const fault = faultOf(name, value);
  if (fault !== undefined) refuse(name, fault);
  const bytesMax = recordBytesMax + batchHeaderBytes;
  if (name !== "max.message.bytes" || Number(value) <= bytesMax) return;
  refuse(name, `can be at most ${bytesMax}. To allow more, raise --max-record-bytes on every node`);
}

/** Without the policy `delete`, there is no retention. The newest record of a key may be old. */
function retentionOf(config: Config, defaults: Retention): Retention {
  const isKept = config[policyName]?.includes("delete") === false;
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

function asksForCompaction(config: Config): boolean {
  return itemsOf(config[policyName] ?? "").includes("compact");
}

/** One of the times of compaction, if the topic has been given it. */
function durationOf(config: Config, name: string): number | undefined {
  const text = valueOf(config, name);
  return text === undefined ? undefined : Math.min(Math.abs(Number(text)), Number.MAX_SAFE_INTEGER);
}

/** Leaves out what a topic has never had, so that a log without compaction stores nothing new. */
function removalOf(config: Config, topic: Removal, setsPolicy: boolean): Removal {
  const removal: { -readonly [Field in keyof Removal]: Removal[Field] } = {};
  if (asksForCompaction(config) ? setsPolicy : topic.compact === true)
    removal.compact = asksForCompaction(config);
  for (const [name, field] of removalNames) {
    const ms = durationOf(config, name);
    if (ms !== undefined || topic[field] !== undefined)
      removal[field] = ms ?? removalDefaults[field];
  }
  return removal;
}

/** A change of a topic that exists. */
export interface Change {
  readonly topic: Stored;
  /** False if the caller only leaves `cleanup.policy` as it is. */
  readonly setsPolicy: boolean;
  /** False if the caller only leaves the settings of tiered storage as they are. */
  readonly setsLocal: boolean;
}

/**
 * What to store for these settings. A null value means the default.
 *
 * @param change Settings that stay aren't checked again, because a stored topic may have a bad
 *   value, and because a node's limit can change.
 * @throws KafkaError
 */
export function topicSettings(
  { services, limits }: AdminParts,
  given: Iterable<{ readonly name: string; readonly value: string | null }>,
  change?: Change,
): TopicSettings & Retention {
  const { defaults } = services.topics;
  const fresh: Change = { topic: { config: {}, ...defaults }, setsPolicy: true, setsLocal: true };
  const { topic, setsPolicy, setsLocal } = change ?? fresh;
  const before = configOf(topic, defaults);
  const config: Record<string, string> = {};
  for (const { name, value } of given) {
    if (value !== before[name]) check(name, value, limits);
    if (value !== null) config[name] = value;
  }
  const [least, most] = ["min.compaction.lag.ms", "max.compaction.lag.ms"];
  const hasNewLags = config[least] !== before[least] || config[most] !== before[most];
  if (hasNewLags && Number(valueOf(config, least)) > Number(valueOf(config, most)))
    refuse(least, `can't be above ${most}`);
  const meant = { ...retentionOf(config, defaults), ...removalOf(config, topic, setsPolicy) };
  // If our own client has turned compaction on, a stored policy would change what a tombstone is.
  const isOurs = !setsPolicy && asksForCompaction(config) && !asksForCompaction(topic.config);
  const { [policyName]: _policy, ...others } = config;
  return { config: isOurs ? others : config, ...meant, ...localLimitsOf(config, topic, setsLocal) };
}

/** The policy that is in force, if it isn't the stored one. */
function policyOf({ config, compact, retentionBytes, retentionMs }: Stored): string | undefined {
  const isAsked = asksForCompaction(config);
  if (compact !== true) return compact === false && isAsked ? "delete" : undefined;
  if (retentionBytes === 0 && retentionMs === 0) return isAsked ? undefined : "compact";
  return isAsked && config[policyName]?.includes("delete") === true ? undefined : "compact,delete";
}

/** The settings that a topic has been given, by Kafka's clients or by ours. */
export function configOf(topic: Stored, defaults: Retention): Config {
  const config = { ...withLocalLimits(topic.config, topic) };
  const policy = policyOf(topic);
  if (policy !== undefined) config[policyName] = policy;
  const meant = retentionOf(config, defaults);
  for (const [name, field] of retentionNames) {
    if (meant[field] !== topic[field]) config[name] = textOf(topic[field]);
  }
  for (const [name, field] of removalNames) {
    const usualMs = removalDefaults[field];
    const ms = topic[field] ?? (topic.compact === true ? usualMs : undefined);
    if (ms !== undefined && ms !== (durationOf(config, name) ?? usualMs)) config[name] = String(ms);
  }
  return config;
}

/** The values of the settings that a topic hasn't been given. */
export function topicDefaults({ services, limits, brokers }: AdminParts): Config {
  const { retentionBytes, retentionMs } = services.topics.defaults;
  return {
    ...usualValues,
    "max.message.bytes": String(limits.recordBytesMax),
    "min.insync.replicas": String(quorumCount(brokers.view().replicas.length)),
    "retention.bytes": textOf(retentionBytes),
    "retention.ms": textOf(retentionMs),
  };
}

export function describeTopic(parts: AdminParts, topic: Stored): Setting[] {
  const config = configOf(topic, parts.services.topics.defaults);
  return Object.entries({ ...topicDefaults(parts), ...localDefaults(topic), ...config }).map(
    ([name, value]) => ({
      name,
      value,
      source: name in config ? sources.topic : sources.default,
      type: typeOf(name),
      isReadOnly: false,
    }),
  );
}

/** The settings of a broker that are the defaults of topics, with their names there. */
const topicNames = {
  "compression.type": "compression.type",
  "log.cleanup.policy": "cleanup.policy",
  "log.message.timestamp.type": "message.timestamp.type",
  "log.retention.bytes": "retention.bytes",
  "log.retention.ms": "retention.ms",
  "log.segment.bytes": "segment.bytes",
  "message.max.bytes": "max.message.bytes",
  "min.insync.replicas": "min.insync.replicas",
  "unclean.leader.election.enable": "unclean.leader.election.enable",
};

/** Any node describes any broker, with its own options and that broker's address. */
export function describeBroker(parts: AdminParts, id: string): Setting[] {
  const { selfId, brokers, replicas } = parts.brokers.view();
  const defaults = topicDefaults(parts);
  const broker =
    brokers.find(({ nodeId }) => String(nodeId) === id) ??
    brokers.find(({ nodeId }) => nodeId === selfId);
  const listener = broker === undefined ? "" : `${parts.protocol}://${formatAddress(broker)}`;
  const rows = [
    ["advertised.listeners", types.string, listener],
    ["auto.create.topics.enable", types.boolean, parts.newTopics.isOnDemand],
    ["broker.id", types.int, broker?.nodeId ?? selfId],
    ["default.replication.factor", types.int, replicas.length],
    ["delete.topic.enable", types.boolean, true],
    // Tools choose by this whether they use IncrementalAlterConfigs.
    ["inter.broker.protocol.version", types.string, "2.8"],
    ["num.partitions", types.int, parts.newTopics.partitions],
    ...Object.entries(topicNames).map(
      ([name, same]) => [name, typeOf(same), defaults[same]] as const,
    ),
  ] as const;
  return rows.map(([name, type, value]) => ({
    name,
    value: String(value),
    source: sources.broker,
    type,
    isReadOnly: true,
  }));
}

/** What the settings of a topic ask of a batch. */
export interface WriteRules {
  readonly batchBytesMax: number;
  /** False if records get the time of their append. */
  readonly keepsTime: boolean;
  /** How many members must have a batch that a producer with `acks=all` has sent. */
  readonly replicasMin: number;
  /** How far a record's time may lie before and after the node's time. */
  readonly beforeMsMax: number;
  readonly afterMsMax: number;
}

/** A stored topic may have a bad value, which counts as missing. */
export function writeRulesOf(config: Config): WriteRules {
  const numberOf = (name: string): number | undefined => {
    const text = valueOf(config, name);
    return text === undefined ? undefined : Number(text);
  };
  const differenceMsMax = numberOf("message.timestamp.difference.max.ms") ?? Infinity;
  return {
    batchBytesMax: numberOf("max.message.bytes") ?? Infinity,
    keepsTime: valueOf(config, "message.timestamp.type") !== "LogAppendTime",
    replicasMin: numberOf("min.insync.replicas") ?? 1,
    beforeMsMax: numberOf("message.timestamp.before.max.ms") ?? differenceMsMax,
    afterMsMax: numberOf("message.timestamp.after.max.ms") ?? differenceMsMax,
  };
}
