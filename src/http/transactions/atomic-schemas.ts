/**
 * The schemas of an atomic append. Its fields are those of a plain append.
 * The parser takes the names of the fields from here, so the two can't differ.
 */
import { atomicPartsMax } from "../../common/api/transactions/atomic.ts";
import { integer, logId, objectOf, text, timestamp } from "../openapi/description.ts";
import { schemas } from "../openapi/schemas.ts";

const { properties: plain, oneOf, dependentRequired } = schemas.Append;

function plainFields(...names: (keyof typeof plain)[]): object {
  return Object.fromEntries(names.map((name) => [name, plain[name]]));
}

export const atomicPart = {
  type: "object",
  additionalProperties: false,
  required: ["log"],
  oneOf,
  properties: {
    log: text,
    id: logId,
    messages: { ...plain.messages, minItems: 0, description: "If empty, the part only checks" },
    ...plainFields("message", "json", "key", "headers", "each"),
    ...plainFields("expectedOffset", "ifUnchanged", "delayMs", "runAt"),
    ...plainFields("priority", "attempts", "backoffMs", "unique"),
  },
};

export const atomicAppend = {
  type: "object",
  additionalProperties: false,
  required: ["parts"],
  dependentRequired,
  properties: {
    parts: { type: "array", minItems: 1, maxItems: atomicPartsMax, items: atomicPart },
    ...plainFields("producerId", "sequence", "since", "cursor", "job", "timeoutMs"),
  },
};

const result = objectOf({ offset: { ...integer, type: ["integer", "null"] }, count: integer });

export const atomicReceipt = objectOf(
  { results: { type: "array", items: result }, timestamp },
  { duplicate: schemas.DuplicateReceipt.properties.duplicate },
);
