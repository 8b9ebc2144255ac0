/**
 * The schemas of topics and consumer groups, which are part of those in schemas.ts.
 * They describe the types in common/api/kafka/topics.ts.
 */
import { groupStates } from "../../common/api/kafka/topics.ts";
import { integer, objectOf, schema, text } from "../openapi/description.ts";
import { localFields } from "../bucket/offloading-schemas.ts";
import { describedSettings } from "../cleaning/removal-schemas.ts";

const integerOrNull = { ...integer, type: ["integer", "null"] } as const;
const textOrNull = { type: ["string", "null"] } as const;
const deleted = { ...integer, description: "Number of unread records that were deleted, if any" };

function listOf(items: object): object {
  return { type: "array", items };
}

export const topicSchemas = {
  Topic: objectOf(
    {
      name: text,
      id: { ...integer, description: "The id of its first log" },
      records: { ...integer, description: "Records in all partitions, with removed ones" },
      bytes: { ...integer, description: "Bytes of all partitions, before compression" },
      retentionBytes: { ...integer, description: "For each partition; 0 keeps everything" },
      retentionMs: { ...integer, description: "0 keeps everything" },
      config: { type: "object", additionalProperties: text, description: "Kafka's settings" },
      partitions: listOf(
        objectOf({
          ...{ partition: integer, log: text, id: integer },
          ...{ startOffset: integer, endOffset: integer, bytes: integer },
        }),
      ),
    },
    {
      keys: { const: true, description: "Its records can be read by key" },
      ...describedSettings,
      ...localFields,
    },
  ),
  GroupSummary: objectOf(
    {
      name: text,
      state: { enum: groupStates },
      memberCount: integer,
      lag: { ...integer, description: "Unread records in the partitions that have an offset" },
      topics: listOf(objectOf({ topic: text, lag: integer })),
    },
    { deleted },
  ),
  Group: {
    allOf: [
      schema("GroupSummary"),
      objectOf({
        protocol: { ...text, description: "How the members share partitions, if it is stable" },
        members: listOf(
          objectOf({
            ...{ id: text, instanceId: textOrNull, clientId: text, host: text },
            assigned: listOf(objectOf({ topic: text, partitions: listOf(integer) })),
          }),
        ),
        partitions: listOf(
          objectOf(
            {
              ...{ topic: text, partition: integer, log: text, endOffset: integer },
              offset: { ...integerOrNull, description: "null if the group has no offset here" },
              lag: integerOrNull,
              movedAt: { ...textOrNull, format: "date-time" },
              member: { ...textOrNull, description: "The id of the member that reads it" },
            },
            { deleted },
          ),
        ),
      }),
    ],
  },
  GroupReset: objectOf({
    group: text,
    topic: text,
    isNew: { type: "boolean", description: "The group had no offsets in this topic" },
    partitions: listOf(
      objectOf({ partition: integer, before: integerOrNull, offset: integer, lag: integer }),
    ),
  }),
} as const;
