/** The limits of appends: their size, their number, and their conditions. */
import { once } from "node:events";
import { promisify } from "node:util";

import { togetherMax } from "../../../src/common/api/append-terms.js";
import { keyConditionsMax } from "../../../src/common/api/keys.js";
import { encodeRecords } from "../../../src/common/record.js";
import type { ProduceRequest } from "../../../src/gen/log/v1/log.js";
import {
  batchBytes,
  empty,
  fullBatch,
  mostHeaders,
  nameOf,
  oneRecord,
  slowJson,
} from "./batches.js";
import { expectCount, inParallel, mebibyte, throughGateway, times } from "./stage.js";
import type { Limit, LimitGroup, Stage } from "./stage.js";

const keyed = async (stage: Stage): Promise<number> => stage.log("keyed", { keys: true });

function batch(name: string, records: () => Buffer): Limit {
  return {
    name: `batch: ${name}`,
    needs: [keyed],
    run: async (stage) => stage.produce([{ log: await keyed(stage), records: records() }]),
  };
}

function jsonBody(name: string, body: () => string | object, status = 201): Limit {
  return {
    name: `JSON body: ${name}`,
    needs: [keyed],
    run: async (stage) => stage.http("POST", "/logs/keyed/data", { body: body(), status }),
  };
}

const fourTimes = (value: string): string => `{"messages":[${times(4, () => value).join(",")}]}`;
const largeValueBytes = mebibyte - 16;
const longKeys = (length: number): string[] =>
  times(keyConditionsMax, (at) => `${length}-${nameOf(at)}`.padEnd(length, "k"));

function requestOf(record: object): ProduceRequest {
  const blank = { value: Buffer.alloc(0), offset: 0n, headers: {}, timestampMs: 0n, json: false };
  return { record: { ...blank, ...record }, timeoutMs: 0 };
}

async function produceUnary(stage: Stage, count: number, record: object): Promise<void> {
  const clients = times(Math.ceil(count / 1024), () => stage.connect());
  const request = requestOf(record);
  const calls = clients.flatMap((client) =>
    times(count / clients.length, async () => promisify(client.produce.bind(client))(request)),
  );
  await Promise.all(calls);
}

async function produceStreams(stage: Stage, streams: number, each: number): Promise<void> {
  const client = stage.connect();
  const request = requestOf({ value: Buffer.from("x") });
  let found = 0;
  const calls = times(streams, () => client.produceStream().on("data", () => (found += 1)));
  for (const call of calls) for (let at = 0; at < each; at += 1) call.write(request);
  await Promise.all(calls.map(async (call) => once(call.end(), "end")));
  expectCount("answers", { found, wanted: streams * each });
}

const limits: readonly Limit[] = [
  batch("4 records of 1 MiB", () => fullBatch(() => ({ value: Buffer.alloc(largeValueBytes) }))),
  batch("838 860 empty records", () => fullBatch(() => ({ value: empty }))),
  batch("599 186 records with one key", () => fullBatch(() => ({ value: empty, key: "" }))),
  batch("381 300 different keys", () => fullBatch((at) => ({ value: empty, key: nameOf(at) }))),
  batch("58 254 keys of 65 bytes", () =>
    fullBatch((at) => ({ value: empty, key: nameOf(at, 65) })),
  ),
  batch("64 keys of 64 KiB", () => fullBatch((at) => ({ value: empty, key: nameOf(at, 65_529) }))),
  batch("records with 65 535 headers", () =>
    fullBatch(() => ({ value: empty, headers: mostHeaders() })),
  ),
  {
    name: "batch: 838 860 records, repeated by their producer",
    run: async (stage) => {
      const again = { records: fullBatch(() => ({ value: empty })), producerId: "p", sequence: 1 };
      await stage.produce([again]);
      await stage.produce([again]);
    },
  },
  {
    name: "message: 4096 batches, 4 times",
    run: async (stage) =>
      stage.produce(...times(4, () => times(togetherMax.count, () => ({ records: oneRecord })))),
  },
  {
    name: "message: 4096 batches with different keys",
    needs: [keyed],
    run: async (stage) => {
      const log = await keyed(stage);
      const recordsOf = (first: number): Buffer =>
        encodeRecords(times(23, (at) => ({ value: empty, key: nameOf(first + at) })));
      await stage.produce(times(togetherMax.count, (at) => ({ log, records: recordsOf(23 * at) })));
    },
  },
  {
    name: "Produce: 65 535 headers",
    run: async (stage) => produceUnary(stage, 1, { headers: mostHeaders() }),
  },
  // The limit of 4096 includes the calls of other nodes.
  { name: "Produce: 4000 calls", run: async (stage) => produceUnary(stage, 4000, {}) },
  { name: "ProduceStream: 16 384 records", run: async (stage) => produceStreams(stage, 1, 16_384) },
  { name: "ProduceStream: 1024 streams", run: async (stage) => produceStreams(stage, 1024, 4) },
  {
    name: "POST: 4000 connections",
    run: async (stage) =>
      inParallel({ count: 8000, atOnce: 4000 }, async () =>
        stage.http("POST", "/data", { body: { message: "x" } }),
      ),
  },
  jsonBody("4 strings of 1 MiB", () => fourTimes(`"${"\\n".repeat(largeValueBytes / 2)}"`)),
  ...Object.entries(slowJson).map(([name, value]) =>
    jsonBody(`4 MiB of ${name}`, () => fourTimes(value(largeValueBytes))),
  ),
  jsonBody(
    "4 MiB with a fault at the end",
    () => `${fourTimes(`[${"0,".repeat(500_000)}0]`)}!`,
    400,
  ),
  jsonBody("10 000 records with 40 headers", () => ({
    messages: times(10_000, () => 0),
    headers: Object.fromEntries(times(40, (at) => [nameOf(at), ""])),
  })),
  jsonBody("65 535 headers", () => ({ messages: times(7, () => ""), headers: mostHeaders() })),
  jsonBody("ifUnchanged with 1000 keys of 4 KiB", () => ({
    message: "x",
    ifUnchanged: Object.fromEntries(longKeys(batchBytes / 1024).map((key) => [key, null])),
  })),
  {
    name: "batch: ifUnchanged with 1000 keys of 8 KiB",
    needs: [keyed],
    run: async (stage) => {
      const ifUnchanged = longKeys(8192).map((key) => ({ key, lastOffset: null }));
      await stage.produce([{ log: await keyed(stage), records: oneRecord, ifUnchanged }]);
    },
  },
];

export const appendLimits: LimitGroup = {
  flags: [],
  limits: [...limits, ...throughGateway(limits, /different names|JSON body: 65/)],
};
