/** The limits of reads: the largest pages and streams in each encoding, and the most readers. */
import { once } from "node:events";
import type { Readable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";

import { encodeRecords } from "../../../src/common/record.js";
import { empty, fullBatch, mostHeaders, nameOf, slowJson } from "./batches.js";
import { expectCount, inParallel, mebibyte, throughGateway, times } from "./stage.js";
import type { Limit, LimitGroup, Stage, Step } from "./stage.js";

/** A log with one batch, which is appended when a row first needs it. */
interface Source {
  readonly log: string;
  readonly fill: Step;
}

export function source(log: string, records: () => Buffer): Source {
  const fill: Step = async (stage) =>
    stage.produce([{ log: await stage.log(log, { keys: true }), records: records() }]);
  return { log, fill };
}

const valueBytes = mebibyte - 16;
const tiny = source("tiny", () => fullBatch(() => ({ value: empty })));
/** Every second key starts with `a`, and one in a hundred is `ab`. */
const keys = source("keys", () =>
  fullBatch((at) => ({ value: empty, key: at % 100 === 0 ? "ab" : at % 2 === 0 ? "aa" : "bb" })),
);
const small = source("small", () => fullBatch(() => ({ value: Buffer.alloc(400, "x") })));
const escapes = source("escapes", () => fullBatch(() => ({ value: Buffer.alloc(valueBytes, 1) })));
const headers = source("headers", () =>
  fullBatch(() => ({ value: empty, headers: mostHeaders() })),
);
const json = source("json", () =>
  encodeRecords(
    Object.values(slowJson).map((value) => ({ value: Buffer.from(value(valueBytes)), json: true })),
  ),
);
/** As many different keys as an index keeps in memory. */
const busy = source("busy", () =>
  encodeRecords(times(30_000, (at) => ({ value: empty, key: nameOf(at) }))),
);

const deleted = source("deleted", () =>
  encodeRecords(times(200_000, (at) => ({ value: empty, key: nameOf(at) }))),
);
const long = source("long", () =>
  encodeRecords(
    times(10_000, (at) => ({ value: Buffer.from("v"), key: nameOf(at).padStart(400, "x") })),
  ),
);

/** Streams read this many records at most. Further records of a batch would only take more time. */
const streamCount = 100_000;
const ndjson = "application/x-ndjson";
const events = "text/event-stream";

export function get(name: string, { log, fill }: Source, query: string, accept = "*/*"): Limit {
  const run: Step = async (stage) =>
    stage.http("GET", `/logs/${log}/data?${query}`, { headers: { accept } });
  return { name, needs: [fill], run };
}

function getPage(name: string, { log, fill }: Source, route: string): Limit {
  // A page waits for its node's index. Building that isn't a part of this row.
  const indexed: Step = async ({ cluster }) =>
    Promise.all(
      cluster.nodes.map(async ({ httpUrl }) => fetch(`${httpUrl}/logs/${log}/history?key=-`)),
    );
  const run: Step = async (stage) => stage.http("GET", `/logs/${log}/${route}`);
  return { name, needs: [fill, indexed], run };
}

function manyTimes(count: number, limit: Limit): Limit {
  return {
    ...limit,
    run: async (stage) => Promise.all(times(count, async () => limit.run(stage))),
  };
}

/** Reads this many messages, and cancels the call. */
async function take(call: Readable & { cancel(): void }, wanted: number): Promise<void> {
  let found = 0;
  await new Promise<void>((resolve, reject) => {
    call.on("error", reject).on("end", resolve);
    call.on("data", () => {
      found += 1;
      if (found === wanted) resolve();
    });
  });
  expectCount("messages", { found: Math.min(found, wanted), wanted });
  call.cancel();
}

const fromStart = { offset: 0n, consistency: 0, follow: false } as const;

function consumeStream(name: string, { log, fill }: Source, count: number): Limit {
  const run: Step = async (stage) => {
    const request = { ...fromStart, log: await stage.log(log) };
    await take(stage.connect().consumeStream(request), count);
  };
  return { name: `ConsumeStream: ${name}`, needs: [fill], run };
}

function consumeBatches(name: string, { log, fill }: Source, match: object, count: number): Limit {
  const run: Step = async (stage) => {
    const request = { ...fromStart, log: await stage.log(log), ...match };
    await take(stage.connect().consumeBatches(request), count);
  };
  return { name: `ConsumeBatches: ${name}`, needs: [fill], run };
}

/** Appends one record, once the readers that were just started have had time to arrive. */
async function wake(stage: Stage): Promise<void> {
  await pause(3000);
  await stage.http("POST", "/logs/busy/data", { body: { message: "x", key: "wake" } });
}

async function endOfBusy(stage: Stage): Promise<number> {
  return (await stage.json<{ endOffset: number }>("GET", "/logs/busy")).endOffset;
}

async function followers(stage: Stage, match: Readonly<Record<string, string>>): Promise<void> {
  const [log, offset] = [await stage.log("busy"), await endOfBusy(stage)];
  const query = new URLSearchParams({ from: String(offset), follow: "true", ...match }).toString();
  const answers: Promise<unknown>[] = [];
  await inParallel({ count: 1024, atOnce: 256 }, async () => {
    const call = { headers: { accept: ndjson } };
    answers.push(once(await stage.open("GET", `/logs/busy/data?${query}`, call), "data"));
  });
  const request = { log, offset: BigInt(offset), follow: true, ...match };
  const client = stage.connect();
  const calls = times(1024, async () =>
    take(client.consumeBatches({ ...fromStart, ...request }), 1),
  );
  await Promise.all([wake(stage), ...answers, ...calls]);
}

const limits: readonly Limit[] = [
  get("page: 10 000 records of 400 bytes", small, "limit=10000"),
  manyTimes(64, get("page: 10 000 records, 64 times", small, "limit=10000")),
  get("page: 4 MiB of control characters", escapes, ""),
  get("page: 4 MiB of JSON", json, ""),
  get("page: records with 65 535 headers", headers, ""),
  get("page: by key, in the largest batch", keys, "key=ab&limit=10000"),
  get("page: by prefix, in the largest batch", keys, "keyPrefix=a&limit=10000"),
  get("record: bare, with 65 535 headers", headers, "offset=0", "application/octet-stream"),
  manyTimes(256, get("record: the last of 838 860, 256 times", tiny, "offset=838859")),
  getPage("listing: 200 000 deleted keys", deleted, "keys"),
  getPage("listing: 10 000 long keys with one start", long, "keys?limit=1000"),
  manyTimes(64, getPage("listing: 30 000 deleted keys, 64 times", busy, "keys")),
  manyTimes(
    64,
    getPage("listing: a history in the largest batch, 64 times", keys, "history?key=ab&limit=1000"),
  ),
  get("NDJSON: the largest batch", tiny, `limit=${streamCount}`, ndjson),
  get("NDJSON: 4 MiB of control characters", escapes, "", ndjson),
  get("NDJSON: 4 MiB of JSON", json, "", ndjson),
  get("NDJSON: records with 65 535 headers", headers, "", ndjson),
  get("NDJSON: by prefix, in the largest batch", keys, `keyPrefix=a&limit=${streamCount}`, ndjson),
  get("events: the largest batch", tiny, `limit=${streamCount}`, events),
  consumeStream("the largest batch", tiny, streamCount),
  consumeStream("records with 65 535 headers", headers, 7),
  consumeBatches("the largest batch", tiny, {}, 1),
  consumeBatches("by key, in the largest batch", keys, { key: "bb" }, streamCount),
  {
    name: "streams: 1024 over HTTP and 1024 over gRPC",
    needs: [busy.fill],
    run: async (stage) => followers(stage, {}),
  },
  {
    name: "streams: 1024 and 1024, by prefix",
    needs: [busy.fill],
    run: async (stage) => followers(stage, { keyPrefix: "wak" }),
  },
  {
    name: "waiting reads: 4000",
    needs: [busy.fill],
    run: async (stage) => {
      const path = `/logs/busy/data?offset=${await endOfBusy(stage)}&wait=300s`;
      await Promise.all([wake(stage), ...times(4000, async () => stage.http("GET", path))]);
    },
  },
];

export const readLimits: LimitGroup = {
  flags: [],
  limits: [...limits, ...throughGateway(limits, /^page.*(64 times|headers)|bare|NDJSON: the/)],
};
