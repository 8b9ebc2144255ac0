/**
 * The APIs that describe and change settings. Only the settings of topics can be changed, because
 * those of a broker are the node's options.
 *
 * | API                     | what its versions add                                             |
 * | ----------------------- | ----------------------------------------------------------------- |
 * | DescribeConfigs         | 1 sources and synonyms, 3 types, 4 the flexible layout            |
 * | AlterConfigs            | 2 the flexible layout                                             |
 * | IncrementalAlterConfigs | 1 the flexible layout                                             |
 */
import { everyLog } from "../../security/log-scope.ts";
import { configBytesMax, stampOf } from "../../service/kafka/topics.ts";
import { api } from "../api.ts";
import type { Api, KafkaCall } from "../api.ts";
import { waitForLeader } from "../leader-wait.ts";
import { codes, failureOf, KafkaError, noFailure } from "../wire/codes.ts";
import type { Failure } from "../wire/codes.ts";
import {
  boolean,
  fixed,
  int16,
  int32,
  int8,
  list,
  nullableString,
  since,
  string,
  struct,
  until,
} from "../wire/types.ts";
import type { ValueOf } from "../wire/types.ts";
import { audited, catchUp, checkTopic, mapChanges, mapEach, unknownTopic } from "./parts.ts";
import { localNames } from "./local-limits.ts";
import type { AdminParts } from "./parts.ts";
import { itemsOf, typeOf, types } from "./setting-rules.ts";
import {
  configOf,
  policyName,
  sources,
  describeBroker,
  describeTopic,
  topicDefaults,
  topicSettings,
} from "./settings.ts";
import type { Change, Config, Setting } from "./settings.ts";

const resourceTypes = { topic: 2, broker: 4 };
const operations = { set: 0, delete: 1, append: 2, subtract: 3 };
/** How often a change starts again because another one came first. */
const triesMax = 10;

interface Resource {
  readonly type: number;
  readonly name: string;
}

const resultFields = { errorCode: int16, errorMessage: nullableString, type: int8, name: string };

const described = struct({
  name: string,
  value: nullableString,
  isReadOnly: boolean,
  isDefault: until(0, boolean),
  source: since(1, int8),
  isSensitive: fixed(boolean),
  synonyms: since(1, list(struct({ name: string, value: nullableString, source: int8 }))),
  type: since(3, int8),
  documentation: fixed(since(3, nullableString)),
});

/** There are at most 10 000 topics, and each may have 4 KiB of settings. */
const describedMax = 10_100;

export function describeConfigsApi(parts: AdminParts): Api {
  return api({
    key: 32,
    name: "DescribeConfigs",
    versions: [0, 4],
    flexibleFrom: 4,
    request: struct({
      resources: list(struct({ type: int8, name: string, keys: list(string) })),
      includeSynonyms: since(1, boolean),
      includeDocumentation: fixed(since(3, boolean)),
    }),
    response: struct({
      throttleTimeMs: fixed(int32),
      results: list(struct({ ...resultFields, configs: list(described) })),
    }),
    async handle({ resources, includeSynonyms }, call) {
      const isMissing = ({ type, name }: Resource): boolean =>
        type === resourceTypes.topic && parts.services.topics.logOf(name, 0) === undefined;
      const isCurrent =
        (await catchUp(parts)) ||
        (resources.some(isMissing) && (await waitForLeader(parts, call.signal)));
      const results = await mapEach(
        [...resources.entries()],
        call,
        ([at, { keys, ...resource }]) => {
          try {
            if (at >= describedMax)
              throw new KafkaError(
                "invalidRequest",
                "The request names too many resources. Ask for fewer.",
              );
            const configs = settingsOf(parts, call, resource, isCurrent)
              .filter(({ name }) => keys.length === 0 || keys.includes(name))
              .map((setting) => ({
                ...setting,
                isDefault: setting.source === sources.default,
                synonyms: includeSynonyms ? [setting] : [],
              }));
            return { ...resource, ...noFailure, configs };
          } catch (error) {
            return { ...resource, ...failureOf(error, "controller"), configs: [] };
          }
        },
      );
      return { results };
    },
  });
}

/** @throws KafkaError */
function settingsOf(
  parts: AdminParts,
  call: KafkaCall,
  { type, name }: Resource,
  isCurrent: boolean,
): Setting[] {
  // The broker without a name stands for the changes that apply to all brokers.
  if (type === resourceTypes.broker) return name === "" ? [] : describeBroker(parts, name);
  if (type !== resourceTypes.topic) {
    throw new KafkaError("invalidRequest", "Only topics and brokers have settings.");
  }
  checkTopic(call, "read", name);
  const topic = parts.services.topics.get(name);
  if (topic !== undefined) return describeTopic(parts, topic);
  if (isCurrent) throw unknownTopic();
  throw new KafkaError(
    "leaderNotAvailable",
    "The leader can't confirm that there is no such topic.",
  );
}

const edit = struct({ name: string, operation: int8, value: nullableString });
type Edit = ValueOf<typeof edit>;

const altered = struct({ throttleTimeMs: fixed(int32), results: list(struct(resultFields)) });

/** Replaces all settings. */
export function alterConfigsApi(parts: AdminParts): Api {
  const setting = struct({ name: string, value: nullableString });
  return api({
    key: 33,
    name: "AlterConfigs",
    versions: [0, 2],
    flexibleFrom: 2,
    request: struct({
      resources: list(struct({ type: int8, name: string, configs: list(setting) })),
      isTrial: boolean,
    }),
    response: altered,
    handle: async ({ resources, isTrial }, call) => ({
      results: await mapChanges(parts, resources, call, async ({ configs, ...resource }) =>
        alter(parts, call, { ...resource, isTrial }, (config) => ({
          given: configs,
          setsPolicy: isMeant([policyName], config, configs),
          setsLocal: isLocalMeant(config, configs),
        })),
      ),
    }),
  });
}

/** Changes single settings. */
export function incrementalAlterConfigsApi(parts: AdminParts): Api {
  return api({
    key: 44,
    name: "IncrementalAlterConfigs",
    versions: [0, 1],
    flexibleFrom: 1,
    request: struct({
      resources: list(struct({ type: int8, name: string, edits: list(edit) })),
      isTrial: boolean,
    }),
    response: altered,
    handle: async ({ resources, isTrial }, call) => ({
      results: await mapChanges(parts, resources, call, async ({ edits, ...resource }) =>
        alter(parts, call, { ...resource, isTrial }, (config) => ({
          given: edited(config, edits, topicDefaults(parts)),
          setsPolicy: edits.some(({ name }) => name === policyName),
          setsLocal: edits.some(
            ({ name, operation }) => operation === operations.set && localNames.includes(name),
          ),
        })),
      ),
    }),
  });
}

type Given = readonly { readonly name: string; readonly value: string | null }[];

/** Makes all new settings of a topic from the old ones. */
type Replace = (config: Config) => Omit<Change, "topic"> & { readonly given: Given };

/**
 * To change one setting, AlterConfigs has to repeat the others. So a setting that is only repeated
 * beside another one's new value doesn't count as set.
 */
function isMeant(names: readonly string[], config: Config, given: Given): boolean {
  const changed = given.filter(({ name, value }) => (value ?? undefined) !== config[name]);
  return changed.length === 0 || changed.some(({ name }) => names.includes(name));
}

/** Leaving a setting out deletes it, which is a change too. It asks for no offloading. */
function isLocalMeant(config: Config, given: Given): boolean {
  const isKept = (name: string): boolean => given.some((one) => one.name === name);
  const isNew = given.some(({ name, value }) => value !== null && value !== config[name]);
  return (isNew || Object.keys(config).every(isKept)) && isMeant(localNames, config, given);
}

async function alter(
  parts: AdminParts,
  call: KafkaCall,
  { type, name, isTrial }: Resource & { readonly isTrial: boolean },
  replace: Replace,
): Promise<Resource & Failure> {
  if (type !== resourceTypes.topic) {
    const errorMessage =
      "Only the settings of topics can be changed. To configure a broker, change the " +
      "node's options.";
    return { type, name, errorCode: codes.invalidRequest, errorMessage };
  }
  try {
    checkTopic(call, "admin", name);
    await change(parts, name, isTrial, replace);
    return { type, name, ...audited(call, { name, isTrial }, noFailure) };
  } catch (error) {
    return { type, name, ...audited(call, { name, isTrial }, failureOf(error, "controller")) };
  }
}

/**
 * Works on any node, because some clients send these changes to any broker. The new settings are
 * made from the old ones here, so the leader takes them only if the old ones still hold.
 */
async function change(
  parts: AdminParts,
  log: string,
  isTrial: boolean,
  replace: Replace,
): Promise<void> {
  const { topics, logs, call } = parts.services;
  for (let tries = 0; tries < triesMax; tries += 1) {
    await logs.confirm();
    const topic = topics.get(log);
    if (topic === undefined) throw unknownTopic();
    const { given, ...sets } = replace(configOf(topic, topics.defaults));
    const settings = topicSettings(parts, given, { topic, ...sets });
    const asked = { log, before: stampOf(topic), isTrial, ...settings };
    if ((await call("changeTopic", asked, { scope: everyLog })).isChanged) return;
  }
  throw new KafkaError(
    "requestTimedOut",
    "Other clients keep changing the topic's settings. Try again.",
  );
}

/** @throws KafkaError */
function edited(config: Config, edits: readonly Edit[], defaults: Config): Given {
  const values = new Map<string, string | null>(Object.entries(config));
  for (const { name, operation, value } of edits) {
    if (operation === operations.set) values.set(name, value);
    else if (operation === operations.delete) values.delete(name);
    else if (typeOf(name) !== types.list || operation < 0 || operation > operations.subtract) {
      const detail = "Items can only be added to and removed from a setting that is a list.";
      throw new KafkaError("invalidConfig", detail);
    } else {
      const items = new Set(itemsOf(values.get(name) ?? defaults[name] ?? ""));
      for (const item of itemsOf(value ?? ""))
        items[operation === operations.append ? "add" : "delete"](item);
      const text = [...items].join(",");
      values.set(name, text);
      // Such a list will be refused, and further edits mustn't make it grow.
      if (text.length > configBytesMax) break;
    }
  }
  return [...values].map(([name, value]) => ({ name, value }));
}
