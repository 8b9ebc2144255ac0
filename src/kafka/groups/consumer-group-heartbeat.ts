/**
 * Refuses Kafka's newer protocol for groups, like a broker that has it turned off. If the API
 * weren't advertised, a consumer with `group.protocol=consumer` would wait without an error.
 *
 * Version 1 adds a subscription by a regular expression.
 */
import { api } from "../api.ts";
import { codes } from "../wire/codes.ts";
import {
  fixed,
  int16,
  int32,
  int8,
  list,
  nullableList,
  nullableString,
  since,
  string,
  struct,
  uuid,
} from "../wire/types.ts";

export const consumerGroupHeartbeat = api({
  key: 68,
  name: "ConsumerGroupHeartbeat",
  versions: [0, 1],
  flexibleFrom: 0,
  request: struct({
    groupId: string,
    memberId: string,
    memberEpoch: int32,
    instanceId: nullableString,
    rackId: nullableString,
    rebalanceTimeoutMs: int32,
    topicNames: nullableList(string),
    topicRegex: since(1, nullableString),
    assignor: nullableString,
    owned: nullableList(struct({ topicId: uuid, partitions: list(int32) })),
  }),
  response: struct({
    throttleTimeMs: fixed(int32),
    errorCode: int16,
    errorMessage: nullableString,
    memberId: fixed(nullableString),
    memberEpoch: fixed(int32),
    heartbeatIntervalMs: fixed(int32),
    /** -1 stands for null. */
    assignment: fixed(int8, -1),
  }),
  handle: () => ({
    errorCode: codes.unsupportedVersion,
    errorMessage: "proglog supports only the classic group protocol. Set group.protocol=classic.",
  }),
});
