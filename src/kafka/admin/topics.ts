/**
 * The APIs that create, grow, trim and delete topics.
 *
 * Every voter has every partition, so replication factors and assignments have no effect. Each call
 * waits for its commit, whatever timeout it names.
 */
import { api } from "../api.js";
import type { Api, KafkaCall } from "../api.js";
import { codes, failureOf, KafkaError } from "../wire/codes.js";
import {
  boolean,
  fixed,
  int16,
  int32,
  int64,
  int8,
  list,
  nullableString,
  since,
  string,
  struct,
  until,
  uuid,
} from "../wire/types.js";
import type { ValueOf } from "../wire/types.js";
import { changeTopic, checkTopic, mapEach } from "./parts.js";
import type { AdminParts } from "./parts.js";
import { describeTopic, topicSettings } from "./settings.js";

const throttleTimeMs = fixed(int32);
const timeoutMs = fixed(int32);

const newTopic = struct({
  name: string,
  partitions: int32,
  replicationFactor: int16,
  assignments: list(struct({ index: int32, brokers: list(int32) })),
  configs: list(struct({ name: string, value: nullableString })),
});

const createdSetting = struct({
  name: string,
  value: nullableString,
  isReadOnly: boolean,
  source: int8,
  isSensitive: fixed(boolean),
});

const created = struct({
  name: string,
  id: fixed(since(7, uuid)),
  errorCode: int16,
  errorMessage: nullableString,
  partitions: since(5, int32),
  replicationFactor: since(5, int16),
  configs: since(5, list(createdSetting)),
});

export function createTopicsApi(parts: AdminParts): Api {
  return api({
    key: 19,
    name: "CreateTopics",
    versions: [2, 7],
    flexibleFrom: 5,
    request: struct({ topics: list(newTopic), timeoutMs, isTrial: boolean }),
    response: struct({ throttleTimeMs, topics: list(created) }),
    handle: async ({ topics, isTrial }, call) => ({
      topics: await mapEach(topics, call, async (topic) => create(parts, call, topic, isTrial)),
    }),
  });
}

async function create(
  parts: AdminParts,
  call: KafkaCall,
  { name, assignments, configs, ...asked }: ValueOf<typeof newTopic>,
  isTrial: boolean,
): Promise<ValueOf<typeof created>> {
  const { topics } = parts.services;
  const partitions = asked.partitions === -1 ? Math.max(1, assignments.length) : asked.partitions;
  let made: Pick<ValueOf<typeof created>, "partitions" | "replicationFactor" | "configs"> = {
    partitions: -1,
    replicationFactor: -1,
    configs: [],
  };
  const failure = await changeTopic(parts, call, name, async () => {
    if (partitions < 1) throw new KafkaError("invalidPartitions", "A topic needs a partition.");
    if (asked.replicationFactor < 1 && asked.replicationFactor !== -1) {
      throw new KafkaError("invalidReplicationFactor", "The factor must be positive, or -1.");
    }
    const settings = topicSettings(configs, topics.defaults);
    if (!(await topics.create(name, partitions, settings, { isTrial }))) {
      throw new KafkaError("topicAlreadyExists", `Topic '${name}' already exists.`);
    }
    const replicationFactor = parts.brokers.view().replicas.length;
    made = { partitions, replicationFactor, configs: describeTopic(parts, settings) };
  });
  return { name, ...failure, ...made };
}

export function createPartitionsApi(parts: AdminParts): Api {
  const assignments = fixed(list(struct({ brokers: list(int32) })));
  const grow = async (name: string, count: number, isTrial: boolean): Promise<void> => {
    const { topics, logs } = parts.services;
    await logs.confirm();
    const current = topics.get(name)?.partitions.length;
    if (current !== undefined && count <= current) {
      const detail = `The topic already has ${current} partitions. Their number can only grow.`;
      throw new KafkaError("invalidPartitions", detail);
    }
    await topics.grow(name, count, { isTrial });
  };
  return api({
    key: 37,
    name: "CreatePartitions",
    versions: [0, 3],
    flexibleFrom: 2,
    request: struct({
      topics: list(struct({ name: string, count: int32, assignments })),
      timeoutMs,
      isTrial: boolean,
    }),
    response: struct({
      throttleTimeMs,
      results: list(struct({ name: string, errorCode: int16, errorMessage: nullableString })),
    }),
    handle: async ({ topics, isTrial }, call) => ({
      results: await mapEach(topics, call, async ({ name, count }) => ({
        name,
        ...(await changeTopic(parts, call, name, async () => grow(name, count, isTrial))),
      })),
    }),
  });
}

export function deleteTopicsApi(parts: AdminParts): Api {
  const withoutIds = { errorCode: codes.unknownTopicId, errorMessage: "Topics have no ids here." };
  return api({
    key: 20,
    name: "DeleteTopics",
    versions: [1, 6],
    flexibleFrom: 4,
    request: struct({
      topics: since(6, list(struct({ name: nullableString, id: uuid }))),
      names: until(5, list(string)),
      timeoutMs,
    }),
    response: struct({
      throttleTimeMs,
      results: list(
        struct({
          name: nullableString,
          id: since(6, uuid),
          errorCode: int16,
          errorMessage: since(5, nullableString),
        }),
      ),
    }),
    async handle({ topics, names }, call) {
      const all = [...topics, ...names.map((name) => ({ name, id: uuid.absent }))];
      const results = await mapEach(all, call, async ({ name, id }) => {
        if (name === null) return { name, id, ...withoutIds };
        const remove = async (): Promise<void> => parts.services.logs.delete(name);
        return { name, id, ...(await changeTopic(parts, call, name, remove)) };
      });
      return { results };
    },
  });
}

export function deleteRecordsApi(parts: AdminParts): Api {
  const trimmed = struct({ index: int32, startOffset: int64, errorCode: int16 });
  const { services, brokers } = parts;
  const trim = async (
    call: KafkaCall,
    name: string,
    index: number,
    offset: number,
  ): Promise<number> => {
    checkTopic(call, "admin", name);
    if (!brokers.isLeader()) throw new KafkaError("notLeaderOrFollower");
    if (services.topics.logOf(name, index) === undefined) await services.logs.confirm();
    const log = services.topics.logOf(name, index);
    if (log === undefined) throw new KafkaError("unknownTopicOrPartition");
    if (log === 0) throw new KafkaError("policyViolation");
    return services.topics.trim(log, offset === -1 ? undefined : offset);
  };
  return api({
    key: 21,
    name: "DeleteRecords",
    versions: [0, 2],
    flexibleFrom: 2,
    request: struct({
      topics: list(
        struct({ name: string, partitions: list(struct({ index: int32, offset: int64 })) }),
      ),
      timeoutMs,
    }),
    response: struct({
      throttleTimeMs,
      topics: list(struct({ name: string, partitions: list(trimmed) })),
    }),
    handle: async ({ topics }, call) => ({
      topics: await mapEach(topics, call, async ({ name, partitions }) => ({
        name,
        partitions: await mapEach(partitions, call, async ({ index, offset }) =>
          trim(call, name, index, offset).then(
            (startOffset) => ({ index, startOffset, errorCode: codes.none }),
            (error: unknown) => ({ index, startOffset: -1, ...failureOf(error, "partition") }),
          ),
        ),
      })),
    }),
  });
}
