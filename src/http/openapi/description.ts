/**
 * Helpers that build the OpenAPI descriptions of routes and schemas.
 *
 * The schema of a number is also passed to the function that checks the number, so the description
 * is always right.
 */

/** Refers to one of the shared schemas (schemas.ts). */
export const schema = (name: string): object => ({ $ref: `#/components/schemas/${name}` });

/** The content of a JSON body. */
export const json = (body: object): object => ({ "application/json": { schema: body } });

/** A query parameter. */
export const query = <const Name extends string, Schema extends object>(
  name: Name,
  description: string,
  body: Schema,
) => ({ name, in: "query", description, schema: body }) as const;

export const text = { type: "string" } as const;
export const timestamp = { type: "string", format: "date-time" } as const;

/** The least and the greatest allowed value of an integer. */
export interface IntegerRange {
  readonly minimum: number;
  readonly maximum: number;
}

/** The epoch of a claim on a cursor; 0 if nobody holds the cursor. */
export const epochRange = { type: "integer", minimum: 0, maximum: 2 ** 32 - 1 } as const;

/** A cursor's id. It can't be 0, because in messages between nodes 0 means any cursor. */
export const cursorId = {
  type: "integer",
  minimum: 1,
  maximum: 2 ** 32 - 1,
  description: "Only if the cursor still has this id",
} as const;

/** A log's id. */
export const logId = {
  type: "integer",
  minimum: 0,
  maximum: 2 ** 32 - 1,
  description: "Only if the log still has this id",
} as const;

/** Offsets, sequences and other safe integers. */
export const integer = { type: "integer", minimum: 0, maximum: Number.MAX_SAFE_INTEGER } as const;

/** The schema of an object that has all of these fields. */
export function objectOf(properties: object, optional: object = {}): object {
  return {
    type: "object",
    required: Object.keys(properties),
    properties: { ...properties, ...optional },
  };
}

/** The query parameters of a list of queues or cursors. */
export const listing = [
  query("after", "The `next` of the page before", text),
  query("limit", "The size of a page", { type: "integer", minimum: 1, maximum: 1000 } as const),
] as const;

/** The answer with one page of such a list. */
export function pageOf(field: string, item: string, next = "string") {
  const properties = {
    [field]: { type: "array", items: schema(item) },
    next: { type: [next, "null"] },
  };
  const content = json({ type: "object", required: [field, "next"], properties });
  return { 200: { description: "A page; `next` is null on the last one", content } };
}
