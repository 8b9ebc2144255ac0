/** Callers that may only use some logs can't do anything with the others. */
import type { EventEmitter } from "node:events";

import { expect, onTestFinished, test } from "vitest";

import type {
  CursorDescription,
  LogDescription,
} from "../../../../src/common/api/log-description.ts";
import type { ErrorCode } from "../../../../src/common/errors.ts";
import { LogClient } from "../../../../src/gen/log/v1/log.ts";
import type {
  ListLogsResponse,
  ProduceBatchRequest,
  ProduceBatchResponse,
} from "../../../../src/gen/log/v1/log.ts";
import { Access } from "../../../../src/security/access.ts";
import type { CursorsService, LogChanges, LogsService } from "../../../../src/service/api.ts";
import { fromServiceError } from "../../../../src/wire/call-errors.ts";
import { credentialsWith } from "../../../../src/wire/credentials.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { accessContent } from "../../../support/security/tokens.ts";
import {
  ask,
  Collected,
  failureOf,
  produceRequest,
  recordsOf,
  startLoopback,
  until,
} from "../loopback.ts";

const token = "token-of-the-orders-service";
const orders = { name: "orders", right: "admin", token, logs: ["orders*"] };
const access = new Access({ tokens: [...accessContent.tokens, orders] });

/** The logs by number. The caller may use `orders` and `orders-eu`. */
const names = ["default", "orders", "bills", "orders-eu"];

/** A node with these logs, and a client that may only use its own. */
async function start() {
  /** All calls that have reached a log or the cursors. */
  const served: string[] = [];
  const serve = <T>(call: string, answer: T) => {
    served.push(call);
    return Promise.resolve(answer);
  };
  const records = names.map(() => new MemoryLog());
  const shown = (name: string): LogDescription => {
    const places = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
    return { name, id: names.indexOf(name), ...places };
  };
  const logs: LogsService & LogChanges = {
    records: (id) => records[id] ?? new MemoryLog(),
    newProducerId: () => "~unused",
    find: async (name) => serve(`find ${name}`, shown(name)),
    put: async (name) => serve(`put ${name}`, { log: shown(name), isNew: true }),
    delete: async (name) => serve(`delete ${name}`, undefined),
    list: async () => Promise.resolve({ logs: names.map(shown), hasMore: false }),
  };
  const cursorIn = (log: string): CursorDescription => {
    return { log, name: "till", id: 1, offset: 0, lag: 0, holder: null, epoch: 0, movedAt: "" };
  };
  const cursors: CursorsService = {
    find: async (log) => serve(`find cursor in ${log}`, cursorIn(log)),
    list: async (log) => serve(`list cursors in ${log}`, [cursorIn(log)]),
    listAll: async () => serve("list all cursors", { cursors: [], next: null }),
    change: async ({ log }) => serve(`change cursor in ${log}`, cursorIn(log)),
    share: async ({ log }) => {
      const none = { shards: [], offsets: [], isOutdated: false, isMoved: false };
      return serve(`share cursor in ${log}`, { id: 1, epoch: 0, offset: 0, lag: 0, ...none });
    },
  };
  const logNameOf = (log: number): string | undefined => names[log];
  const { address, log } = await startLoopback({ access, logs, cursors, logNameOf });
  records[0] = log;
  for (const one of records) await one.produce({ records: recordsOf("first") });
  for (const one of records) one.requests.length = 0;
  const client = new LogClient(address, credentialsWith({ token }));
  onTestFinished(() => client.close());
  /** What the node has done for the caller. */
  const done = (): string[] => [
    ...served,
    ...records.flatMap(({ requests, batchesRead }, at) =>
      requests.length + batchesRead > 0 ? [`used ${names[at] ?? ""}`] : [],
    ),
  ];
  return { client, records, done };
}

/** The code of a call's error; undefined if it succeeds. */
async function codeOf(call: Promise<unknown>): Promise<ErrorCode | undefined> {
  return call.then(
    () => undefined,
    (error: unknown) => fromServiceError(error).code,
  );
}

async function codeOfStream(stream: EventEmitter): Promise<ErrorCode | undefined> {
  const read = new Collected(stream);
  await read.end();
  return read.error && fromServiceError(read.error).code;
}

/** The code of the error with which a batch is answered. */
async function codeOfBatch(
  client: LogClient,
  terms: Partial<ProduceBatchRequest>,
): Promise<string | undefined> {
  const stream = client.produceBatch();
  const answers = new Collected<ProduceBatchResponse>(stream);
  const common = { id: 1n, records: recordsOf("a"), count: 1, timeoutMs: 0, traceparents: [] };
  stream.write({ ...common, ...terms });
  stream.end();
  await answers.end();
  return answers.messages[0]?.error?.code;
}

type Call = (client: LogClient, name: string, log?: number) => Promise<string | undefined>;

const from = { offset: 0n, consistency: 0 } as const;
const put = { offset: 0n, epoch: 0, reset: false };
const move = { name: "till", from: 0n, to: 1n, epoch: 0, cursorId: 0 };

/** Every call that names a log. */
const calls: Readonly<Record<string, Call>> = {
  Produce: async (client, _, log) =>
    codeOf(ask((answer) => client.produce({ ...produceRequest("a"), log }, answer))),
  Consume: async (client, _, log) =>
    codeOf(ask((answer) => client.consume({ ...from, log }, answer))),
  GetOutcome: async (client, _, log) =>
    codeOf(ask((answer) => client.getOutcome({ producerId: "a", sequence: 1n, log }, answer))),
  ProduceBatch: async (client, _, log) => codeOfBatch(client, { log }),
  "ProduceBatch to an own log, with a cursor": async (client, name) =>
    codeOfBatch(client, { log: 1, cursor: { ...move, log: name } }),
  "ProduceBatch to an own log, with a job": async (client, log) =>
    codeOfBatch(client, { log: 1, count: 0, job: { log, queue: "q", lease: "l", count: 1 } }),
  ProduceStream: async (client, _, log) => {
    const stream = client.produceStream();
    stream.end({ ...produceRequest("a"), log });
    return codeOfStream(stream);
  },
  ConsumeBatches: async (client, _, log) =>
    codeOfStream(client.consumeBatches({ ...from, follow: false, log })),
  ConsumeStream: async (client, _, log) => {
    const stream = client.consumeStream({ ...from, log });
    const read = new Collected(stream);
    await until("an answer", () => read.messages.length > 0 || read.error !== undefined);
    stream.cancel();
    return read.error && fromServiceError(read.error).code;
  },
  GetLog: async (client, name) => codeOf(ask((answer) => client.getLog({ name }, answer))),
  PutLog: async (client, name) => codeOf(ask((answer) => client.putLog({ name }, answer))),
  DeleteLog: async (client, name) => codeOf(ask((answer) => client.deleteLog({ name }, answer))),
  GetCursor: async (client, log) =>
    codeOf(ask((answer) => client.getCursor({ log, name: "till" }, answer))),
  ListCursors: async (client, log) => codeOf(ask((answer) => client.listCursors({ log }, answer))),
  ShareCursor: async (client, log) => {
    const request = { log, name: "till", action: "take", consumer: "c" };
    return codeOf(ask((answer) => client.shareCursor(request, answer)));
  },
  ChangeCursor: async (client, log) => {
    const change = { $case: "put", value: put } as const;
    const request = { log, name: "till", cursorId: 0, change };
    return codeOf(ask((answer) => client.changeCursor(request, answer)));
  },
};

test.each(Object.keys(calls))("%s works only with the caller's own logs", async (method) => {
  const { client, done } = await start();
  const call = calls[method] as Call;
  for (const [name, log] of [["bills", 2], ["default", 0], ["default"]] as const) {
    expect(await call(client, name, log)).toBe("permission-denied");
  }
  expect(done()).toEqual([]);
  for (const [name, log] of [
    ["orders", 1],
    ["orders-eu", 3],
  ] as const) {
    expect(await call(client, name, log)).toBeUndefined();
  }
});

test("ListLogs shows only the caller's own logs", async () => {
  const { client } = await start();
  const request = { prefix: "", after: "", limit: 0 };
  const { logs } = await ask<ListLogsResponse>((answer) => client.listLogs(request, answer));
  expect(logs.map(({ name }) => name)).toEqual(["orders", "orders-eu"]);
});

test("an error about a log that was named by its number doesn't reveal its name", async () => {
  const { client } = await start();
  const request = { ...produceRequest("a"), log: 2 };
  const error = await failureOf(ask((answer) => client.produce(request, answer)));
  expect(error.details).toContain("id 2");
  expect(error.details).not.toContain("bills");
  expect(await codeOfBatch(client, { log: 9 })).toBe("unknown-log");
});
