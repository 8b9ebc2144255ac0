/**
 * Converts topics and consumer groups to and from their gRPC messages. A field that is null in a
 * description is missing in its message.
 */
import { switchesOn } from "../../common/api/log-settings.ts";
import { groupStates } from "../../common/api/kafka/topics.ts";
import type * as api from "../../common/api/kafka/topics.ts";
import { ProglogError } from "../../common/errors.ts";
import type * as gen from "../../gen/log/v1/log.ts";
import { converted } from "../logs.ts";
import { longFromWire, longToWire, oneOf } from "../queues/queues.ts";
import { offsetFrom } from "../records.ts";

/** The fields that are the same in a description and in its message. */
function plainFields(topic: api.TopicDescription | gen.Topic) {
  const { name, id, records, bytes, retentionBytes, retentionMs, config } = topic;
  const partitions = [...topic.partitions];
  return { name, id, records, bytes, retentionBytes, retentionMs, config, partitions };
}

export function topicToWire(topic: api.TopicDescription): gen.Topic {
  const numbers = converted(topic, (value: number) => BigInt(value));
  return { ...plainFields(topic), keys: false, ...switchesOn(topic), ...numbers };
}

/** @throws ProglogError */
export function topicFromWire(wire: gen.Topic | undefined): api.TopicDescription {
  if (wire === undefined) throw new ProglogError("internal", "The answer has no topic.");
  return { ...plainFields(wire), ...switchesOn(wire), ...converted(wire, offsetFrom) };
}

function deletedFromWire(deleted: bigint | undefined): { readonly deleted?: number } {
  return deleted === undefined ? {} : { deleted: offsetFrom(deleted, "deleted") };
}

export function summaryToWire(group: api.GroupSummary): gen.GroupSummary {
  return { ...group, deleted: longToWire(group.deleted), topics: [...group.topics] };
}

/** @throws ProglogError */
export function summaryFromWire(wire: gen.GroupSummary | undefined): api.GroupSummary {
  if (wire === undefined) throw new ProglogError("internal", "The answer has no group.");
  const { deleted, ...rest } = wire;
  const state = oneOf(wire.state, "state", ...groupStates);
  return { ...rest, state, ...deletedFromWire(deleted) };
}

export function groupToWire(group: api.GroupDescription): gen.GetGroupResponse {
  return {
    group: summaryToWire(group),
    protocol: group.protocol,
    members: group.members.map((member) => ({
      ...member,
      instanceId: member.instanceId ?? undefined,
      assigned: member.assigned.map(({ topic, partitions }) => ({
        topic,
        partitions: [...partitions],
      })),
    })),
    partitions: group.partitions.map((one) => ({
      ...one,
      offset: longToWire(one.offset),
      lag: longToWire(one.lag),
      deleted: longToWire(one.deleted),
      movedAt: one.movedAt ?? undefined,
      member: one.member ?? undefined,
    })),
  };
}

/** @throws ProglogError */
export function groupFromWire(wire: gen.GetGroupResponse): api.GroupDescription {
  return {
    ...summaryFromWire(wire.group),
    protocol: wire.protocol,
    members: wire.members.map((member) => ({ ...member, instanceId: member.instanceId ?? null })),
    partitions: wire.partitions.map(({ deleted, ...one }) => ({
      ...one,
      offset: longFromWire(one.offset, "offset") ?? null,
      lag: longFromWire(one.lag, "lag") ?? null,
      ...deletedFromWire(deleted),
      movedAt: one.movedAt ?? null,
      member: one.member ?? null,
    })),
  };
}

export function resetToWire({ name, log, to }: api.ResetGroupRequest): gen.ResetGroupRequest {
  return {
    name,
    topic: log,
    to:
      typeof to === "number"
        ? { $case: "timestampMs", value: BigInt(to) }
        : { $case: "edge", value: to },
  };
}

/** @throws ProglogError `invalid-request` */
export function resetFromWire({ name, topic, to }: gen.ResetGroupRequest): api.ResetGroupRequest {
  return {
    name,
    log: topic,
    to:
      to?.$case === "timestampMs"
        ? offsetFrom(to.value, "timestamp_ms")
        : oneOf(to?.value ?? "", "edge", "earliest", "latest"),
  };
}

export function resultToWire(reset: api.GroupReset): gen.ResetGroupResponse {
  const partitions = reset.partitions.map((one) => ({ ...one, before: longToWire(one.before) }));
  return { ...reset, partitions };
}

/** @throws ProglogError */
export function resultFromWire(wire: gen.ResetGroupResponse): api.GroupReset {
  const partitions = wire.partitions.map((one) => ({
    ...one,
    before: longFromWire(one.before, "before") ?? null,
  }));
  return { ...wire, partitions };
}
