/**
 * /logs/{name}/keys and /logs/{name}/history: pages of a log's keys, and of one key's records.
 *
 * Invariant: a token with `keys` gets a page only if it covers every key that the page could have.
 */
import { pageLimit } from "../../common/api/keys/pages.ts";
import type { RecordPage } from "../../common/api/keys/pages.ts";
import type { JobRecord } from "../../common/api/queues/queues.ts";
import type { ErrorCode } from "../../common/errors.ts";
import { logRecordOf, recordWork } from "../../common/record.ts";
import type { Steps } from "../../common/work-budget.ts";
import type { ReadOptions } from "../../service/api.ts";
import type { Exchange } from "../exchange.ts";
import { integer, logId, pageOf, query, text } from "../openapi/description.ts";
import { checkOwnRange } from "./access.ts";
import { tokenParameter } from "../request/query-token.ts";
import { isLarge, joinInSteps, recordJson, recordJsonInSteps } from "../response/representation.ts";
import { jsonRoute } from "../routes/json-route.ts";
import type { Route } from "../routes/route-table.ts";

const pageBytesMax = 4 * 1024 * 1024;

const commonParameters = [
  query("limit", "The most records to return", { type: "integer", ...pageLimit } as const),
  query("logId", logId.description, logId),
  tokenParameter,
] as const;

const problems: readonly ErrorCode[] = [
  "unknown-log",
  "keys-not-kept",
  "data-damaged",
  "cannot-confirm",
  "unavailable",
];
const shortPages =
  "A page ends early at 4 MiB or after about half a second, so it can be empty although `next` " +
  "isn't null.";

const listKeys = jsonRoute({
  method: "GET",
  path: "/logs/{name}/keys",
  operation: "listKeys",
  operationId: "listKeys",
  summary: "List the newest record of each key, in the order of the keys' UTF-8 bytes",
  description: `Deleted keys are left out. ${shortPages}`,
  parameters: [
    query("keyPrefix", "Only keys that start with this", text),
    query("after", "Start beyond this key, such as the `next` of the page before", text),
    query("reverse", "List the keys in descending order", { type: "boolean" } as const),
    ...commonParameters,
  ],
  responses: pageOf("messages", "Record"),
  problems,
  async answer(exchange, given, log = "") {
    checkOwnRange(exchange, { text: given.keyPrefix ?? "", isPrefix: true });
    const read: Read<string> = async (cold) => exchange.call("listKeys", { ...given, log }, cold);
    return [200, await bodyOf(exchange, read, ({ key = "" }) => key)];
  },
});

const history = jsonRoute({
  method: "GET",
  path: "/logs/{name}/history",
  operation: "keyHistory",
  operationId: "showKeyHistory",
  summary: "List the records of a key, newest first",
  description: `Erased records are left out. ${shortPages}`,
  parameters: [
    { ...query("key", "The key", text), required: true },
    query("before", "Only records below this offset, such as the last page's `next`", integer),
    ...commonParameters,
  ],
  responses: pageOf("messages", "Record", "integer"),
  problems,
  async answer(exchange, given, log = "") {
    checkOwnRange(exchange, { text: given.key, isPrefix: false });
    const read: Read<number> = async (cold) => exchange.call("keyHistory", { ...given, log }, cold);
    return [200, await bodyOf(exchange, read, ({ offset }) => offset)];
  },
});

export const keyRoutes: readonly Route[] = [listKeys, history].map((route) => ({
  ...route,
  readsRecords: true,
  startsTraces: true,
}));

type Read<Next> = (beforeCold: ReadOptions["beforeCold"]) => Promise<RecordPage<Next>>;
/** Returns `next` for a page that ends with this record. */
type NextOf<Next> = (last: JobRecord) => Next;

/** Reads a page, and writes it as JSON. Few such pages are in memory at once. */
async function bodyOf<Next>(
  { host, signal }: Exchange,
  read: Read<Next>,
  nextOf: NextOf<Next>,
): Promise<Buffer> {
  const write = async (beforeCold: ReadOptions["beforeCold"]): Promise<Buffer> =>
    host.lane.run(pageJson(await read(beforeCold), nextOf), signal);
  return host.coldReads.runFrom(host.confirmedPages, signal, write);
}

/** Escapes and base64 make records larger, so the JSON may have to end before the page does. */
function* pageJson<Next>(page: RecordPage<Next>, nextOf: NextOf<Next>): Steps<Buffer> {
  const parts: Buffer[] = [Buffer.from('{"messages":[')];
  const comma = Buffer.from(",");
  let { next } = page;
  let last: JobRecord | undefined;
  let bytes = 0;
  for (const given of page.records) {
    const record = logRecordOf(given);
    yield recordWork(record);
    const json = isLarge(record)
      ? yield* joinInSteps(yield* recordJsonInSteps(record))
      : Buffer.from(recordJson(record));
    bytes += json.length + 1;
    if (last !== undefined && bytes > pageBytesMax) {
      next = nextOf(last);
      break;
    }
    if (last !== undefined) parts.push(comma);
    parts.push(json);
    last = given;
  }
  return yield* joinInSteps([...parts, Buffer.from(`],"next":${JSON.stringify(next)}}`)]);
}
