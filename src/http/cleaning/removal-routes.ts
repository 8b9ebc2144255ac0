/**
 * /logs/{name}/compaction, /erasures and /accept-damage: removing records from inside a log.
 *
 * The key of an erasure travels only in a body, because paths and queries end up in traces and in
 * the logs of proxies. No answer or error may repeat it.
 */
import { isWholeTopic } from "../../common/api/log-description.ts";
import { removalWaitMsMax } from "../../common/api/cleaning/removal.ts";
import type { Compaction, CompactRequest } from "../../common/api/cleaning/removal.ts";
import { sleep } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import type { Exchange } from "../exchange.ts";
import {
  integer,
  json,
  logId,
  objectOf,
  pageOf,
  query,
  schema,
  text,
} from "../openapi/description.ts";
import { invalid } from "../request/json-body.ts";
import { jsonRoute } from "../routes/json-route.ts";
import type { Route } from "../routes/route-table.ts";
import { ticketParameter } from "../routes/ticket-routes.ts";

const waitMs = { type: "integer", minimum: 0, maximum: removalWaitMsMax } as const;
const pageLimit = { type: "integer", minimum: 1, maximum: 1000 } as const;
const problems: readonly ErrorCode[] = [
  ...(["unknown-log", "not-leader", "no-leader", "no-quorum", "cannot-confirm"] as const),
  "unavailable",
];
const changeProblems: readonly ErrorCode[] = [
  ...problems,
  ...(["outcome-unknown", "disk-full", "record-too-large", "unsupported-media-type"] as const),
];

/** The wait for a whole pass outlasts an election, but not a cluster that stays down. */
const retryMs = 250;
const retriesMax = 120;

const compact = jsonRoute({
  method: "POST",
  path: "/logs/{name}/compaction",
  operation: "compactLog",
  operationId: "compactLog",
  summary: "Compact a log now",
  description:
    "Without `waitMs`, the answer comes when the pass has ended, and a topic's name stands for " +
    "all its partitions. With it, the request is for one log: repeat it until `isDone`.",
  body: {
    properties: {
      logId,
      offset: { ...integer, description: "In a repeat: the `offset` of the first answer" },
      waitMs: { ...waitMs, description: "Answer after this time, even if the pass goes on" },
    },
  },
  responses: { 200: { description: "How far the pass is", content: json(schema("Compaction")) } },
  problems: [...changeProblems, "unsafe-change"],
  async answer(exchange, given, log = "") {
    const request = { ...given, log };
    if (given.waitMs !== undefined) return [200, await exchange.call("compactLog", request)];
    return [200, await compactWhole(exchange, request)];
  },
});

const started = { oneOf: [schema("Erasure"), schema("PrefixErasure")] } as const;

const erase = jsonRoute({
  method: "POST",
  path: "/logs/{name}/erasures",
  operation: "erase",
  operationId: "erase",
  summary: "Erase all records of a key, or of every key with a prefix, on every member",
  description:
    "Give either `key` or `keyPrefix`. A topic's name erases in all its partitions. After a " +
    "failure, a repeat finishes the work.",
  parameters: [ticketParameter],
  body: {
    properties: {
      logId,
      key: text,
      keyPrefix: { ...text, description: "Erase every key that starts with this. Not empty" },
      encoding: { type: "string", enum: ["base64"], description: "The key is bytes" },
    },
  },
  // The longest key has 65 535 bytes, and JSON may need six characters for each.
  bodyBytesMax: 512 * 1024,
  responses: { 202: { description: "It has started", content: json(started) } },
  problems: [...changeProblems, "keys-not-kept", "overloaded", "data-damaged"],
  async answer(exchange, { key, keyPrefix, encoding, ...given }, log = "") {
    if (keyPrefix !== undefined) {
      if ((key ?? encoding) !== undefined)
        throw invalid("keyPrefix can't be combined with key or encoding.", "keyPrefix");
      return [202, await exchange.call("erasePrefix", { ...given, log, keyPrefix })];
    }
    if (key === undefined) throw invalid("The body needs a key or a keyPrefix.", "key");
    const request = { ...given, log, key: encoding === undefined ? key : bytesOf(key) };
    return [202, await exchange.call("erase", request)];
  },
});

const list = jsonRoute({
  method: "GET",
  path: "/logs/{name}/erasures",
  operation: "listErasures",
  operationId: "listErasures",
  summary: "List the erasures of a log by offset",
  parameters: [
    query("from", "The lowest offset to list", integer),
    query("limit", "The size of a page", pageLimit),
    query("waitMs", "With `from`: wait this long for a change of that erasure", waitMs),
    query("isPassive", "Only look; don't hurry the erasures", { type: "boolean" } as const),
    query("logId", logId.description, logId),
  ],
  responses: pageOf("erasures", "Erasure", "integer"),
  problems,
  async answer(exchange, given, log = "") {
    return [200, await exchange.call("listErasures", { ...given, log })];
  },
});

const ranges = {
  type: "array",
  items: objectOf({ from: integer, to: { ...integer, description: "After the last offset" } }),
} as const;
const damageReport = objectOf(
  {
    run: text,
    isDone: { type: "boolean" },
    progress: { type: "number", minimum: 0, maximum: 1 },
    lost: { ...ranges, description: "The first 10 000 ranges that were given up, or would be" },
    lostCount: { ...integer, description: "The number of offsets in all such ranges" },
    kept: { ...ranges, description: "Kept, because a copy that wasn't read may have them" },
    repairedCount: { ...integer, description: "Segments that other copies make whole again" },
    notes: { type: "array", items: text },
  },
  { error: { ...text, description: "Why the search has ended early" } },
);

const acceptDamage = jsonRoute({
  method: "POST",
  path: "/logs/{name}/accept-damage",
  operation: "acceptDamage",
  operationId: "acceptDamage",
  summary: "Give up the records of which no member and no object has a good copy",
  description: "Repeat the request with `run` until `isDone`. A pause of 15 seconds stops it.",
  parameters: [ticketParameter],
  body: {
    properties: {
      dryRun: { type: "boolean", description: "Only list what would be given up" },
      force: { type: "boolean", description: "Count copies that can't be reached as lost" },
      run: { ...text, description: "In a repeat: the `run` of the first answer" },
    },
  },
  responses: { 200: { description: "What has been found so far", content: json(damageReport) } },
  problems: [...changeProblems, "unsafe-change", "overloaded"],
  async answer(exchange, given, log = "") {
    return [200, await exchange.call("acceptDamage", { ...given, log })];
  },
});

export const removalRoutes: readonly Route[] = [compact, erase, list, acceptDamage];

function bytesOf(key: string): Buffer {
  const bytes = Buffer.from(key, "base64");
  if (bytes.toString("base64") === key) return bytes;
  throw invalid("With an encoding, the key must be a string in base64.", "key");
}

/** Compacts a log, and the other partitions if it is the first of a topic. `bytes` is their sum. */
async function compactWhole(exchange: Exchange, request: CompactRequest): Promise<Compaction> {
  const { log } = request;
  const found = await despiteElections(exchange, async () => exchange.call("findLog", { log }));
  const first = await compactLog(exchange, { ...request, logId: request.logId ?? found.id });
  if (!isWholeTopic(found)) return first;
  const topic = await despiteElections(exchange, async () => exchange.call("findTopic", { log }));
  let { bytes } = first;
  for (const partition of topic.partitions.slice(1)) {
    bytes += (await compactLog(exchange, { log: partition.log, logId: partition.id })).bytes;
  }
  return { ...first, bytes };
}

async function compactLog(exchange: Exchange, request: CompactRequest): Promise<Compaction> {
  const ask = async (asked: CompactRequest): Promise<Compaction> =>
    despiteElections(exchange, async () => exchange.call("compactLog", asked));
  // The first answer fixes the offset. If it came late, an election could lose it again and again.
  let pass = await ask({ ...request, waitMs: 0 });
  while (!pass.isDone)
    pass = await ask({ ...request, offset: pass.offset, waitMs: waitMs.maximum });
  return pass;
}

/** Retries an idempotent call after transient errors. */
async function despiteElections<T>(exchange: Exchange, call: () => Promise<T>): Promise<T> {
  for (let retries = 0; ; retries += 1) {
    exchange.signal.throwIfAborted();
    try {
      return await call();
    } catch (error) {
      const mayPass =
        error instanceof ProglogError &&
        error.code !== "overloaded" &&
        (error.retryable || error.outcome === "unknown");
      if (!mayPass || retries === retriesMax) throw error;
    }
    await exchange.patiently(async (signal) => sleep(exchange.host.clock, retryMs, signal));
  }
}
