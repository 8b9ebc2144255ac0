/**
 * The OpenAPI schema fields that describe the bucket and the records that are offloaded to it. All
 * of these fields are optional, because a cluster without a bucket has none of them.
 */
import { integer, objectOf, text } from "../openapi/description.ts";

/** The settings of a log. A description has those that the log has been given. */
export const localSettingSchemas = {
  localBytes: { ...integer, description: "Older records stay only in the bucket; 0 is no limit" },
  localMs: { ...integer, description: "The same for records older than this; 0 is no limit" },
} as const;

/** The optional fields in the description of a log or a topic. */
export const localFields = {
  ...localSettingSchemas,
  localBytesUsed: { ...integer, description: "The part of bytes that is on the nodes' disks" },
} as const;

/** The optional field of an explanation. */
export const bucketStatus = objectOf(
  {
    address: text,
    backupLagMs: { type: ["integer", "null"], description: "Null if the leader reports no backup" },
    pendingBytes: {
      type: ["integer", "null"],
      description: "Sealed segments that aren't uploaded",
    },
  },
  { verifiedAt: { ...text, description: "When the bucket was last found whole" } },
);
