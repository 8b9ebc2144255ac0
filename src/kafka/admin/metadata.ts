/**
 * Metadata, which tells clients the brokers, the topics, and whom to ask. Every node answers it.
 * DescribeLogDirs adds the sizes.
 *
 * Invariant: a topic is only called unknown once the leader has confirmed that this node knows all
 * topics. Until then it has no leader, which makes clients ask again. A node that hasn't caught up
 * since its start closes the connection instead.
 */
import { everyLog } from "../../security/log-scope.js";
import type { Topic } from "../../service/logs/topics.js";
import { api, surveyWork } from "../api.js";
import type { Api, KafkaCall } from "../api.js";
import { codes, failureOf } from "../wire/codes.js";
import {
  boolean,
  fixed,
  int16,
  int32,
  int64,
  list,
  nullableList,
  nullableString,
  since,
  string,
  struct,
} from "../wire/types.js";
import { catchUp, checkTopic, mapEach } from "./parts.js";
import type { AdminParts } from "./parts.js";

/** Stands for "not asked for" in place of a set of allowed operations. */
const noOperations = fixed(since(8, int32), -(2 ** 31));

const request = struct({
  topics: nullableList(struct({ name: string })),
  mayCreate: since(4, boolean, true),
  includeClusterOperations: fixed(since(8, boolean)),
  includeTopicOperations: fixed(since(8, boolean)),
});

const response = struct({
  throttleTimeMs: fixed(since(3, int32)),
  brokers: list(
    struct({ nodeId: int32, host: string, port: int32, rack: since(1, nullableString) }),
  ),
  clusterId: since(2, nullableString),
  controllerId: since(1, int32),
  topics: list(
    struct({
      errorCode: int16,
      name: string,
      isInternal: fixed(since(1, boolean)),
      partitions: list(
        struct({
          errorCode: int16,
          index: int32,
          leaderId: int32,
          leaderEpoch: since(7, int32),
          replicas: list(int32),
          inSync: list(int32),
          offline: since(5, list(int32)),
        }),
      ),
      operations: noOperations,
    }),
  ),
  operations: noOperations,
});

/** A topic, or the code that says why it's missing. */
type Found = readonly [name: string, topic: Topic | number];

/** The most topics that one request creates. Clients ask again for the others. */
const createdMax = 100;

export function metadataApi(parts: AdminParts): Api {
  const { services, brokers } = parts;
  let hasBeenCurrent = false;
  return api({
    key: 3,
    name: "Metadata",
    versions: [0, 9],
    flexibleFrom: 9,
    request,
    response,
    async handle({ topics, mayCreate }, call) {
      const isCurrent = await catchUp(parts);
      hasBeenCurrent ||= isCurrent;
      const wantsAll = topics === null || (call.version === 0 && topics.length === 0);
      const names = [...new Set(topics?.map(({ name }) => name))];
      // After a start, topics may be missing for long. A list can't say so, and librdkafka tells
      // its program that a topic without partitions is unknown. So the client must ask elsewhere.
      const isMissing = (name: string): boolean =>
        call.may("read", name) && services.topics.logOf(name, 0) === undefined;
      if (!hasBeenCurrent && (wantsAll || names.some(isMissing))) return "close";
      if (wantsAll) await call.turn(surveyWork);
      const found = wantsAll
        ? visibleTopics(services, call).map((topic): Found => [topic.name, topic])
        : await findTopics(parts, call, names, { isCurrent, mayCreate });
      const counts = found.map(([, one]) => (typeof one === "number" ? 1 : one.partitions.length));
      await call.turn(counts.reduce((sum, count) => sum + count / 4, 0));
      const { leader, replicas, inSync, ...view } = brokers.view();
      const leaderId = leader?.nodeId ?? -1;
      const partition = {
        errorCode: leader === undefined ? codes.leaderNotAvailable : codes.none,
        leaderId,
        leaderEpoch: brokers.term(),
        replicas,
        inSync,
        offline: replicas.filter((id) => !inSync.includes(id)),
      };
      return {
        ...view,
        controllerId: leaderId,
        topics: found.map(([name, topic]) =>
          typeof topic === "number"
            ? { name, errorCode: topic, partitions: [] }
            : {
                name,
                errorCode: codes.none,
                partitions: topic.partitions.map((_, index) => ({ ...partition, index })),
              },
        ),
      };
    },
  });
}

function visibleTopics({ topics }: AdminParts["services"], call: KafkaCall): Topic[] {
  return topics.all().filter(({ name }) => call.may("read", name));
}

async function findTopics(
  parts: AdminParts,
  call: KafkaCall,
  names: readonly string[],
  { isCurrent, mayCreate }: { readonly isCurrent: boolean; readonly mayCreate: boolean },
): Promise<Found[]> {
  const { services } = parts;
  let createdCount = 0;
  const find = async (name: string): Promise<Topic | number> => {
    checkTopic(call, "read", name);
    const topic = services.topics.get(name);
    if (topic !== undefined || !isCurrent) return topic ?? codes.leaderNotAvailable;
    if (!mayCreate || !call.may("admin", name)) return codes.unknownTopicOrPartition;
    if (++createdCount > createdMax) return codes.leaderNotAvailable;
    await services.call("putLog", { log: name, settings: {} }, { scope: everyLog });
    await catchUp(parts);
    return services.topics.get(name) ?? codes.leaderNotAvailable;
  };
  const lasting: readonly number[] = [
    codes.topicAuthorizationFailed,
    codes.invalidTopic,
    codes.policyViolation,
  ];
  const codeOf = (error: unknown): number => {
    const { errorCode } = failureOf(error, "controller");
    return lasting.includes(errorCode) ? errorCode : codes.leaderNotAvailable;
  };
  return mapEach(names, call, async (name) => [name, await find(name).catch(codeOf)]);
}

export function describeLogDirsApi({ services }: AdminParts): Api {
  const size = struct({ index: int32, bytes: int64, lag: fixed(int64), isFuture: fixed(boolean) });
  const directory = struct({
    errorCode: fixed(int16),
    // Callers don't learn the node's paths.
    path: fixed(string, "data"),
    topics: list(struct({ name: string, partitions: list(size) })),
    totalBytes: fixed(since(4, int64), -1),
    usableBytes: fixed(since(4, int64), -1),
  });
  return api({
    key: 35,
    name: "DescribeLogDirs",
    versions: [1, 4],
    flexibleFrom: 2,
    request: struct({ topics: nullableList(struct({ name: string, partitions: list(int32) })) }),
    response: struct({
      throttleTimeMs: fixed(int32),
      errorCode: fixed(since(3, int16)),
      directories: list(directory),
    }),
    async handle(asked, call) {
      const wanted = new Map(
        asked.topics?.map(({ name, partitions }) => [name, new Set(partitions)]),
      );
      await call.turn(surveyWork);
      // The list only fails while a snapshot is being installed. The sizes are unknown then.
      const page = await services.logs.list({ limit: Infinity }).catch(() => undefined);
      const sizes = new Map(page?.logs.map(({ id, bytes }) => [id, bytes]));
      const topics = visibleTopics(services, call)
        .map(({ name, partitions }) => ({
          name,
          partitions: partitions
            .map((log, index) => ({ index, bytes: sizes.get(log) ?? 0 }))
            .filter(({ index }) => asked.topics === null || wanted.get(name)?.has(index) === true),
        }))
        .filter(({ partitions }) => partitions.length > 0);
      return { directories: [{ topics }] };
    },
  });
}
