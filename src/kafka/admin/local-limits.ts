/**
 * What Kafka's settings of tiered storage mean for a log's `localBytes` and `localMs`.
 *
 * Invariant: stored text alone never starts offloading. A stored topic may have the text of these
 * settings without the limits. They take effect when one of them is set again.
 */
import type { Topic } from "../../service/kafka/topics.ts";
import { valueOf } from "./setting-rules.ts";

type Config = Topic["config"];
type Limits = Pick<Topic, "localBytes" | "localMs">;

const limitNames = [
  ["local.retention.bytes", "localBytes"],
  ["local.retention.ms", "localMs"],
] as const;

const enableName = "remote.storage.enable";
const disableName = "remote.log.copy.disable";

/** Setting one of these asks for the limits. */
export const localNames = [enableName, ...limitNames.map(([name]) => name)];

/** A limit needs no `remote.storage.enable`, as it would in Kafka. But it can be turned off. */
function isOff(config: Config): boolean {
  const flagOf = (name: string): string | undefined => valueOf(config, name)?.toLowerCase();
  return flagOf(enableName) === "false" || flagOf(disableName) === "true";
}

/**
 * For Kafka, -1 is no limit, and -2 keeps records on the disk until retention deletes them. For a
 * log, both are 0. Kafka's 0 keeps as little as possible.
 */
function limitOf(config: Config, name: string): number {
  const limit = Number(valueOf(config, name));
  return isOff(config) || limit < 0 || !Number.isSafeInteger(limit) ? 0 : Math.max(1, limit);
}

/** Leaves out what a topic has never had, so that a log without limits stores nothing new. */
export function localLimitsOf(config: Config, topic: Limits, isAsked: boolean): Limits {
  const limits: { -readonly [Field in keyof Limits]: Limits[Field] } = {};
  for (const [name, field] of limitNames) {
    const limit = limitOf(config, name);
    if (topic[field] !== undefined || (isAsked && limit > 0)) limits[field] = limit;
  }
  return limits;
}

function hasLimit({ localBytes = 0, localMs = 0 }: Limits): boolean {
  return localBytes > 0 || localMs > 0;
}

/** The settings, with the limits that our own clients have given the topic since. */
export function withLocalLimits(stored: Config, topic: Limits): Config {
  const config = { ...stored };
  if (hasLimit(topic) && isOff(config)) {
    config[enableName] = "true";
    if (disableName in config) config[disableName] = "false";
  }
  for (const [name, field] of limitNames) {
    const limit = topic[field];
    if (limit !== undefined && limit !== limitOf(config, name))
      config[name] = String(limit === 0 ? -2 : limit);
  }
  return config;
}

/** A tool that repeats all the values that it has read mustn't turn the limits off. */
export function localDefaults(topic: Limits): Config {
  return hasLimit(topic) ? { [enableName]: "true" } : {};
}
