/**
 * /logs/{name}/cursors: cursors, and claims on them. A cursor is a named place in a log. Readers
 * move it forward.
 *
 * A web page from another origin must never move a cursor through its visitor's browser.
 */
import type { ErrorCode } from "../../common/errors.js";
import type { CursorRequest } from "../../common/api/log-description.js";
import { readBody } from "../request/body.js";
import { cursorsOf } from "./cursors-of.js";
import {
  cursorId,
  integer,
  json,
  logId as logIdSchema,
  query,
  schema,
  text,
} from "../openapi/description.js";
import type { Exchange } from "../exchange.js";
import {
  integerField,
  invalid,
  parseJsonObject,
  refuseUnknownFields,
} from "../request/json-body.js";
import { Query, refuseQuery } from "../request/query.js";
import type { Route } from "./route-table.js";
import { refuseOtherOrigin } from "../request/same-origin.js";

const bodyBytesMax = 64 * 1024;
const epochSchema = { type: "integer", minimum: 1, maximum: 2 ** 32 - 1 } as const;
const idParameter = query("id", cursorId.description, cursorId);
const logIdParameter = query("logId", logIdSchema.description, logIdSchema);
const fromSchema = {
  ...integer,
  description: "Where you last saw the cursor. If it stands below that, it isn't moved",
} as const;
const waitSchema = { type: "integer", minimum: 0, maximum: 300_000 } as const;

const changeProblems: readonly ErrorCode[] = [
  ...(["unknown-log", "unknown-cursor", "cursor-taken", "unsafe-change"] as const),
  ...(["no-leader", "no-quorum", "cannot-confirm", "unavailable", "outcome-unknown"] as const),
];
const bodyProblems: readonly ErrorCode[] = ["record-too-large", "unsupported-media-type"];
const cursorAnswer = { 200: { description: "The cursor", content: json(schema("Cursor")) } };

const list: Route = {
  method: "GET",
  path: "/logs/{name}/cursors",
  needs: "read",
  log: "named",
  operationId: "listCursors",
  summary: "List the cursors of a log",
  parameters: [logIdParameter],
  responses: {
    200: {
      description: "All cursors of the log",
      content: json({
        type: "object",
        required: ["cursors"],
        properties: { cursors: { type: "array", items: schema("Cursor") } },
      }),
    },
  },
  problems: ["unknown-log", "cannot-confirm"],
  async serve(exchange, log = "") {
    const cursors = await cursorsOf(exchange).list(log, readQuery(exchange).logId);
    exchange.sendJson(200, JSON.stringify({ cursors }));
  },
};

const show: Route = {
  method: "GET",
  path: "/logs/{name}/cursors/{cursor}",
  needs: "read",
  log: "named",
  operationId: "showCursor",
  summary: "Show where a cursor stands, and who holds it",
  parameters: [logIdParameter],
  responses: cursorAnswer,
  problems: ["unknown-log", "unknown-cursor", "cannot-confirm"],
  async serve(exchange, log = "", name = "") {
    const cursor = await cursorsOf(exchange).find(log, name, readQuery(exchange).logId);
    exchange.sendJson(200, JSON.stringify(cursor));
  },
};

const put: Route = {
  method: "PUT",
  path: "/logs/{name}/cursors/{cursor}",
  needs: "write",
  log: "named",
  operationId: "putCursor",
  summary: "Create a cursor, or move it forward",
  description:
    "An offset lower than the current one changes nothing, unless reset is true. While somebody " +
    "holds the cursor, only a request with the epoch of the claim can move it.",
  requestBody: {
    required: true,
    content: json({
      type: "object",
      required: ["offset"],
      additionalProperties: false,
      properties: {
        id: cursorId,
        logId: logIdSchema,
        offset: integer,
        from: fromSchema,
        epoch: epochSchema,
        reset: { type: "boolean" },
      },
    }),
  },
  responses: cursorAnswer,
  problems: [...changeProblems, "cursor-moved", ...bodyProblems],
  async serve(exchange, log = "", name = "") {
    checkChange(exchange);
    refuseQuery(exchange.query);
    const fields = await readFields(exchange, ["id", "logId", "offset", "from", "epoch", "reset"]);
    const offset = integerField("offset", fields["offset"], integer);
    const epoch = integerField("epoch", fields["epoch"], epochSchema);
    const from = integerField("from", fields["from"], fromSchema);
    const { reset = false } = fields;
    if (offset === undefined) throw invalid("The field offset is missing.", "offset");
    if (typeof reset !== "boolean")
      throw invalid("The field reset must be true or false.", "reset");
    const request = {
      type: "put",
      log,
      name,
      ...idsOf(fields),
      offset,
      from,
      epoch,
      reset,
    } as const;
    exchange.sendJson(200, JSON.stringify(await cursorsOf(exchange).change(request)));
  },
};

const remove: Route = {
  method: "DELETE",
  path: "/logs/{name}/cursors/{cursor}",
  needs: "write",
  log: "named",
  operationId: "deleteCursor",
  summary: "Delete a cursor",
  parameters: [idParameter, logIdParameter],
  responses: { 204: { description: "Deleted" } },
  problems: changeProblems,
  async serve(exchange, log = "", name = "") {
    checkChange(exchange);
    const { id, logId } = readQuery(exchange, "id");
    await cursorsOf(exchange).change({ type: "delete", log, logId, name, id });
    exchange.send(204, { "Cache-Control": "no-store" }, "");
  },
};

const claim: Route = {
  method: "POST",
  path: "/logs/{name}/cursors/{cursor}/claim",
  needs: "write",
  log: "named",
  operationId: "claimCursor",
  summary: "Claim a cursor for 30 seconds, so that nobody else can move it",
  description:
    "A request with the epoch of a claim renews that claim. A request without an epoch makes a " +
    "new claim, and waits up to waitMs while somebody else holds the cursor.",
  requestBody: {
    required: true,
    content: json({
      type: "object",
      required: ["holder"],
      additionalProperties: false,
      properties: {
        id: cursorId,
        logId: logIdSchema,
        holder: text,
        epoch: epochSchema,
        waitMs: waitSchema,
      },
    }),
  },
  responses: cursorAnswer,
  problems: [...changeProblems, ...bodyProblems],
  async serve(exchange, log = "", name = "") {
    checkChange(exchange);
    refuseQuery(exchange.query);
    const fields = await readFields(exchange, ["id", "logId", "holder", "epoch", "waitMs"]);
    const { holder } = fields;
    if (typeof holder !== "string") throw invalid("The field holder must be a string.", "holder");
    const epoch = integerField("epoch", fields["epoch"], epochSchema);
    const waitMs = integerField("waitMs", fields["waitMs"], waitSchema);
    const request = { type: "claim", log, name, ...idsOf(fields), holder, epoch, waitMs } as const;
    const claimed = await exchange.patiently((signal) =>
      cursorsOf(exchange).change(request, signal),
    );
    exchange.sendJson(200, JSON.stringify(claimed));
  },
};

const release: Route = {
  method: "DELETE",
  path: "/logs/{name}/cursors/{cursor}/claim",
  needs: "write",
  log: "named",
  operationId: "releaseCursor",
  summary: "Release a cursor, so that another reader can claim it",
  parameters: [
    { ...query("epoch", "The epoch of the claim", epochSchema), required: true },
    idParameter,
    logIdParameter,
  ],
  responses: { 204: { description: "Released" } },
  problems: changeProblems,
  async serve(exchange, log = "", name = "") {
    checkChange(exchange);
    const { id, logId, epoch } = readQuery(exchange, "id", "epoch");
    if (epoch === undefined) throw invalid("The parameter epoch is missing.", "epoch");
    await cursorsOf(exchange).change({ type: "release", log, logId, name, id, epoch });
    exchange.send(204, { "Cache-Control": "no-store" }, "");
  },
};

export const cursorRoutes: readonly Route[] = [list, show, put, remove, claim, release];

function checkChange(exchange: Exchange): void {
  refuseOtherOrigin(exchange, "A page from another origin may not change cursors.");
}

type Ids = Pick<CursorRequest, "id" | "logId">;

/** Reads the parameter `logId`, and those of the others that the route has. */
function readQuery(
  exchange: Exchange,
  ...others: readonly ("id" | "epoch")[]
): Ids & { readonly epoch: number | undefined } {
  const known: readonly string[] = ["logId", ...others];
  const given = new Query(exchange.query, (name) => known.includes(name));
  return {
    id: given.integer("id", cursorId),
    logId: given.integer("logId", logIdSchema),
    epoch: given.integer("epoch", epochSchema),
  };
}

function idsOf(fields: Readonly<Record<string, unknown>>): Ids {
  return {
    id: integerField("id", fields["id"], cursorId),
    logId: integerField("logId", fields["logId"], logIdSchema),
  };
}

async function readFields(
  exchange: Exchange,
  known: readonly string[],
): Promise<Readonly<Record<string, unknown>>> {
  const body = await readBody(exchange, bodyBytesMax);
  try {
    const { fields } = parseJsonObject(body.bytes);
    refuseUnknownFields(fields, new Set(known));
    return fields;
  } finally {
    body.release();
  }
}
