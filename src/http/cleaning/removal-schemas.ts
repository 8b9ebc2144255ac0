/**
 * The schemas of compaction and erasure, which are part of those in schemas.ts.
 * They describe the types in common/api/cleaning/removal.ts.
 */
import { erasureStates } from "../../common/api/cleaning/removal.ts";
import { integer, objectOf, schema, text, timestamp } from "../openapi/description.ts";

/** The settings of a log, as a request gives them. */
export const removalSettingSchemas = {
  compact: { type: "boolean", description: "Keep only the newest record of each key" },
  compactAfterMs: { ...integer, description: "Compaction leaves newer records alone" },
  tombstoneMs: { ...integer, description: "How long a tombstone outlives its key's records" },
} as const;

/** The same in the description of a log or a topic, where they are optional. */
export const describedSettings = {
  ...removalSettingSchemas,
  compact: { const: true, description: removalSettingSchemas.compact.description },
} as const;

/** The optional fields in the description of a log. */
export const removalFields = {
  ...describedSettings,
  compactedOffset: { ...integer, description: "Compaction has looked at the records below this" },
  compactingOffset: { ...integer, description: "An unfinished pass reaches up to this offset" },
  purgedOffset: { ...integer, description: "The offset after the last removed tombstone" },
  purgeCount: { ...integer, description: "Rises whenever tombstones are removed" },
  erasing: { ...integer, description: "Number of erasures that aren't done, if any" },
} as const;

const remains = {
  type: "array",
  items: text,
  description: "Copies that may remain even when it's done",
} as const;

export const removalSchemas = {
  Compaction: objectOf({
    offset: { ...integer, description: "The pass covers the records below this offset" },
    isDone: { type: "boolean" },
    progress: { type: "number", minimum: 0, maximum: 1 },
    bytes: { ...integer, description: "The log's size now" },
  }),
  Erasure: objectOf(
    {
      offset: { ...integer, description: "The offset of its tombstone, which names the erasure" },
      state: { enum: erasureStates },
      startedAt: timestamp,
      waitsFor: { type: "array", items: text, description: "What its next state waits for" },
    },
    {
      unseenBy: {
        type: "array",
        items: text,
        description: "Up to 10 cursors that haven't reached its tombstone, or have skipped it",
      },
      remains,
      keys: { ...integer, description: "When it starts: 1 if the key had records, and 0 if not" },
    },
  ),
  PrefixErasure: objectOf(
    { keys: { ...integer, description: "How many keys with the prefix are being erased" } },
    { erasure: schema("Erasure"), remains },
  ),
} as const;
