/**
 * Builds the route of an operation from its description. The schemas in /openapi.json are the ones
 * that requests are checked against, and the right comes from the table of operations.
 *
 * A web page from another origin must never make a change through its visitor's browser.
 */
import type { Name } from "../../common/api/operations.js";
import { operations } from "../../common/api/operations.js";
import type { Exchange } from "../exchange.js";
import type { IntegerRange } from "../openapi/description.js";
import { json } from "../openapi/description.js";
import { readBody } from "../request/body.js";
import {
  booleanField,
  integerField,
  invalid,
  isText,
  parseJsonObject,
  refuseUnknownFields,
} from "../request/json-body.js";
import { Query } from "../request/query.js";
import { refuseOtherOrigin } from "../request/same-origin.js";
import type { Route } from "./route-table.js";

const bodyBytesMax = 64 * 1024;

/** The schema of a field or a query parameter. */
type Schema =
  ({ readonly type: "integer" } & IntegerRange) | { readonly type: "boolean" | "string" };
type Schemas = Readonly<Record<string, Schema>>;
type ValueOf<S extends Schema> = { integer: number; boolean: boolean; string: string }[S["type"]];

interface Parameter {
  readonly name: string;
  readonly schema: Schema;
  readonly required?: true;
}

/** The checked fields of the body, together with the checked query parameters. */
type Given<Fields extends Schemas, Required, P extends Parameter> = {
  readonly [F in keyof Fields]: ValueOf<Fields[F]> | (F extends Required ? never : undefined);
} & {
  readonly [One in P as One["name"]]:
    ValueOf<One["schema"]> | (One extends { required: true } ? never : undefined);
};

interface JsonRoute<Fields extends Schemas, Required, P extends Parameter> extends Pick<
  Route,
  "method" | "path" | "operationId" | "summary" | "description" | "responses" | "problems"
> {
  /** Decides which right the caller needs, and whether the route makes a change. */
  readonly operation: Name;
  readonly parameters?: readonly P[];
  /** The fields of the body. If none of them is required, the body may be empty. */
  readonly body?: { readonly required?: readonly Required[]; readonly properties: Fields };
  /** Gets the parameters of the path last. Returns the status, and the JSON if there is any. */
  readonly answer: (
    exchange: Exchange,
    given: NoInfer<Given<Fields, Required, P>>,
    ...path: string[]
  ) => Promise<readonly [status: number, body?: unknown]>;
}

/** Returns a route that checks the origin, the query and the body before it calls `answer`. */
export function jsonRoute<
  const Fields extends Schemas = Readonly<Record<never, never>>,
  const Required extends string = never,
  const P extends Parameter = never,
>({ operation, body, answer, responses, ...described }: JsonRoute<Fields, Required, P>): Route {
  const { right, kind } = operations[operation];
  const { path, parameters = [] } = described;
  const required = [
    ...(body?.required ?? []),
    ...parameters.flatMap((one) => (one.required ? [one.name] : [])),
  ];
  const schema = { type: "object", required: body?.required, additionalProperties: false, ...body };
  return {
    ...described,
    needs: right,
    ...(path.startsWith("/logs/{name}") && { log: "named" }),
    ...(body && { requestBody: { required: body.required !== undefined, content: json(schema) } }),
    responses,
    async serve(exchange, ...segments) {
      if (kind === "write")
        refuseOtherOrigin(exchange, "A page from another origin may not make changes.");
      const given = {
        ...readQuery(exchange, parameters),
        ...(body && (await readFields(exchange, body.properties))),
      };
      const missing = required.find((name) => given[name] === undefined);
      if (missing !== undefined) throw invalid(`The request lacks ${missing}.`, missing);
      const [status, value] = await answer(
        exchange,
        given as Given<Fields, Required, P>,
        ...segments,
      );
      if (value === undefined) exchange.send(status, { "Cache-Control": "no-store" }, "");
      else exchange.sendJson(status, JSON.stringify(value));
    },
  };
}

type Values = Record<string, unknown>;

function readQuery(exchange: Exchange, parameters: readonly Parameter[]): Values {
  const query = new Query(exchange.query, (given) => parameters.some(({ name }) => name === given));
  const read = ({ name, schema }: Parameter): unknown => {
    if (schema.type === "integer") return query.integer(name, schema);
    return schema.type === "boolean" ? query.boolean(name) : query.text(name);
  };
  return Object.fromEntries(parameters.map((one) => [one.name, read(one)]));
}

async function readFields(exchange: Exchange, schemas: Schemas): Promise<Values> {
  const body = await readBody(exchange, bodyBytesMax);
  try {
    if (body.bytes.length === 0) return {};
    const { fields } = parseJsonObject(body.bytes);
    refuseUnknownFields(fields, new Set(Object.keys(schemas)));
    for (const [name, schema] of Object.entries(schemas)) checkField(name, fields[name], schema);
    return fields;
  } finally {
    body.release();
  }
}

function checkField(name: string, value: unknown, schema: Schema): void {
  if (schema.type === "integer") integerField(name, value, schema);
  else if (schema.type === "boolean") booleanField(name, value);
  else if (value !== undefined && !isText(value))
    throw invalid(`The field ${name} must be a string.`, name);
}
