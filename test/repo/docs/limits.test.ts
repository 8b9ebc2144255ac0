/**
 * Compares docs/reference/limits.md with the code: each figure with the constant that enforces it,
 * and each error with the table of codes.
 *
 * Most of these constants are private to their files, so they are read from the source text.
 */
import { describe, expect, test } from "vitest";

import { appendBytesMax, peerMessageBytesMax } from "../../../src/agent/node-core.ts";
import { memoryFor } from "../../../src/agent/options/memory.ts";
import { flagOf, nodeOptions } from "../../../src/agent/options/options.ts";
import { errorLineOf } from "../../../src/cli/proglog/error-line.ts";
import { errorTable, ProglogError } from "../../../src/common/errors.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { read } from "../tidy/tree.ts";
import { rowsUnder } from "./tables.ts";

const rows = rowsUnder("docs/reference/limits.md", "limit", "at most", "beyond it");
const options = nodeOptions({}, "host");

/** The units of the page, and those of the source. */
const units: Readonly<Record<string, number>> = {
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  mebibyte: 2 ** 20,
  kibibyte: 2 ** 10,
  s: 1000,
  min: 60_000,
  minuteMs: 60_000,
};

/** The numbers in a cell, in bytes or milliseconds if they have a unit. */
function figuresIn(cell: string): number[] {
  return [...cell.matchAll(/(\d+(?: \d{3})*)(?: (\w+))?/g)].map(([, digits = "", unit = ""]) => {
    return Number(digits.replaceAll(" ", "")) * (units[unit] ?? 1);
  });
}

/** The value of a product such as `32 * mebibyte`, which follows a pattern in a file of `src`. */
function after(file: string, pattern: string): number {
  const found = new RegExp(`${pattern}(\\w+(?: \\* \\w+)*)[;,)} ]`, "g");
  const values = [...read(`src/${file}.ts`).matchAll(found)].map(([, product = ""]) => {
    const factors = product.split(" * ");
    return factors.reduce((all, one) => all * (units[one] ?? Number(one.replaceAll("_", ""))), 1);
  });
  // A declaration of the type looks the same, but isn't a number.
  return values.find(Number.isFinite) ?? expect.unreachable(`${file} has no ${pattern}`);
}

/** The values of constants or fields in a file of `src`. */
function of(file: string, ...names: string[]): number[] {
  return names.map((name) => after(file, `\\b${name}(?: =|:) `));
}

const http = (...names: string[]): number[] => of("http/options", ...names);
const rpc = (...names: string[]): number[] => of("rpc/options", ...names);
const groups = (...names: string[]): number[] => of("kafka/groups/coordinator", ...names);
const kafka = (...names: string[]): number[] => of("kafka/connection", ...names);
const queueTable = "state-machine/queues/table";
const kafkaShared = memoryFor("kafka", {});
const [kafkaProduce = 0] = of("kafka/listener", "produceBytesMax");
const u16Max = after("common/record", "u16Max = ");

/** The figures of each row that names no option, by the start of its first cell. */
const figures: Readonly<Record<string, readonly number[]>> = {
  "cursors, ": of("service/cursors/cursors", "cursorCountMax"),
  "consumers of a shared cursor": of("common/api/cursors/shares", "sharedConsumersMax"),
  queues: of(queueTable, "queueCountMax"),
  workers: of(queueTable, "workerCountMax"),
  schedules: of("state-machine/queues/schedule-table", "scheduleCountMax"),
  "the records of all schedules": of("state-machine/queues/schedule-table", "scheduleBytesMax"),
  "erasures that aren't": of("service/cleaning/erasure-quota", "unfinishedMax"),
  "erasures that are done": of("state-machine/cleaning/table", "doneCountMax"),

  "a batch": [appendBytesMax(options)],
  "bytes of a key, ": [u16Max],
  "keys in": of("common/api/keys/keys", "keyConditionsMax"),
  "parts of an atomic": of("common/api/transactions/atomic", "atomicPartsMax"),
  characters: [after("service/logs/replicated-logs", "namePattern = .*\\{1,")],
  "a schedule's record": of("service/queues/schedules/schedules", "recordBytesMax"),
  "bytes of a text": of("common/api/keys/keys", "containsBytesMax"),

  "appends of a producer": of("state-machine/producer-list", "appendCountMax"),
  "producers with": of("state-machine/producers", "producerCountMax"),
  "producers whose": of("state-machine/producers", "clientCountMax"),
  "pairs of": of("state-machine/producers", "clientCountMax"),
  "idempotency keys": of("state-machine/producers", "keyCountMax"),

  "jobs that are": of("service/queues/queues", "parkedMax"),
  "jobs that dead": [
    after("service/queues/queues", "parkedMax: ") / after("service/queues/parking", "parkedMax / "),
  ],
  "jobs that finish": [
    after("service/queues/parking", "defaultPagesMax = ") *
      after("storage/queues/job-page", "pageJobs = "),
  ],
  "jobs that the leader": of("service/queues/queues", "aheadMax"),
  "waiting [tenants]": [
    after("service/queues/queues", "aheadMax: ") / after("service/queues/queues", "aheadMax / "),
  ],
  "a job's progress": of("common/api/queues/job-options", "progressBytesMax"),
  "the progress of": of("service/queues/progress", "bytesMax"),
  "a job's error": of("common/api/queues/job-error", "jobErrorBytesMax"),
  "delayed, dead": of(queueTable, "longErrorsMax"),

  "appends that wait for [extra": of("replica/options", "copyWaitsMax"),
  "reads that wait": of("replica/reads", "waitingCountMax"),
  backups: of("service/logs/cluster-backups", "backupCountMax"),
  "time for open": [...new Set([...http("closeTimeoutMs"), ...rpc("closeTimeoutMs")])],

  "a JSON body": ["Math.max\\(", ".* \\+ "].map((start) => {
    return after("agent/options/gateway-options", `bodyBytesMax = ${start}`);
  }),
  "records in a batch": http("batchCountMax"),
  "records with `body=lines`": of("http/request/split-body", "splitCountMax"),
  "wait for a leader, with": of("http/routes/ingest-retries", "leaderWaitMsMax"),
  levels: of("http/request/json-scan", "jsonDepthMax"),
  "URL and headers of a request": of("http/server", "headerBytesMax"),
  "time for the headers to arrive": http("headersTimeoutMs"),
  "time for the whole request to arrive": http("requestTimeoutMs"),
  "all request bodies": http("bodyBytesInFlightMax"),
  "appends that wait for their": http("appendsInFlightMax"),
  pages: http("largeReadsInFlightMax"),
  "requests in such": http("largeReadsWaitingMax"),
  "all large responses": http("answerBytesInFlightMax"),
  "unanswered requests": of("http/server", "pipelinedMax"),
  "time without a request": http("keepAliveTimeoutMs"),
  "the same while the node is out of connections": of("http/server", "quietMsMin"),
  "time to read": http("stallTimeoutMs"),

  "a message": [peerMessageBytesMax],
  "unary calls at once": rpc("callsInFlightMax"),
  "further calls that wait for claims or jobs": rpc("waitingCallsMax"),
  "streams over": rpc("relayStreamsMax"),
  "unanswered appends": of("rpc/peer/peer-calls", "relayCountMax", "relayBytesMax"),
  "unanswered records": rpc("streamRecordsInFlightMax", "streamBytesInFlightMax"),
  "all unanswered": rpc("appendBytesInFlightMax"),
  "all messages": rpc("partialBytesMax"),
  "bytes that wait": rpc("readerBytesMax"),
  "calls on": rpc("callsPerConnectionMax"),
  "cancelled calls on a connection": of("rpc/server/http2-window", "streamResetBurst"),
  "cancelled calls in each second after that": of("rpc/server/http2-window", "streamResetRate"),
  connections: rpc("connectionsMax"),

  "bytes of a key or a header": [u16Max - 1],
  "headers of a record": of("kafka/records/batch-decoder", "headerCountMax"),
  "a session": groups("sessionMsMin", "sessionMsMax"),
  groups: groups("groupsMax"),
  "members of a group": groups("membersMax"),
  "metadata of a member": of("kafka/groups/member", "metadataBytesMax"),
  "metadata of all members": groups("bytesMax"),
  "metadata of an offset": of("service/kafka/group-offsets", "noteBytesMax"),
  "records in an answer": of("kafka/records/fetch", "answerBytesMax"),
  "requests under way": kafka("underwayMax"),
  "all large Produce requests": [kafkaShared / 2 + kafkaProduce],
  "all other large requests": [kafkaShared],
  "a Produce request": [kafkaProduce],
  "any other request": kafka("requestBytesMax"),
  "items in a request's lists": of("kafka/wire/reader", "itemCountMax"),
  "time to send a request or read an answer": kafka("stalled"),
  "the same while others need its memory": kafka("inTheWay"),
  "time to sign in": kafka("unknown"),
  "time between requests": kafka("idle"),

  "Raft log that": of("service/bucket/limits", "heldBytesMax"),
  "requests of a node": of("storage/bucket/range-requests", "requestsMax"),
  "reads that need": of("storage/bucket/object-reads", "waitingMax"),
  "time for such a read": of("storage/bucket/range-requests", "readTimeoutMs"),
};

const flagIn = (limit: string): string | undefined => /\(`--([a-z-]+)`\)/.exec(limit)?.[1];

describe("docs/reference/limits.md", () => {
  test("shows the default of each option that it names", () => {
    const defaults = new Map(Object.entries(options).map(([key, value]) => [flagOf(key), value]));
    const named = rows.filter(([limit = ""]) => flagIn(limit) !== undefined);
    expect(named).not.toEqual([]);
    for (const [limit = "", most = ""] of named) {
      expect(figuresIn(most), limit).toEqual([defaults.get(flagIn(limit) ?? "")]);
    }
  });

  test("has each other limit once, with the figures of the code", () => {
    const printed = rows
      .filter(([limit = ""]) => flagIn(limit) === undefined)
      .map(([limit = "", most = ""]) => [
        Object.keys(figures).find((start) => limit.startsWith(start)) ?? limit,
        figuresIn(most),
      ]);
    expect(printed).toEqual(Object.entries(figures));
  });

  test("names only errors that exist", () => {
    const ofKafka = Object.keys(codes).map((name) => name.replace(/[A-Z]/g, "_$&").toUpperCase());
    const known = [...Object.keys(errorTable), ...ofKafka, "RESOURCE_EXHAUSTED"];
    const named = rows.flatMap((row) => row[2]?.match(/(?<=`)([a-z-]+|[A-Z_]+)(?=`)/g) ?? []);
    expect(named.filter((code) => !known.includes(code))).toEqual([]);
  });

  test("names the errors that a cluster gives just beyond the limits of records", async () => {
    await using cluster = await TestCluster.start({ nodes: 1 });
    const client = cluster.client();
    const log = client.log("orders", { create: { keys: true } });
    const text = (length: number): string => "x".repeat(length);
    const calls: Readonly<Record<string, (size: number) => Promise<unknown>>> = {
      "bytes of a key, ": async (size) => log.produce("", { key: text(size) }),
      "keys in": async (size) => {
        const keys = Array.from({ length: size }, (_, nth) => [`key-${nth}`, null] as const);
        return log.produce("", { ifUnchanged: Object.fromEntries(keys) });
      },
      characters: async (size) => client.createLog(text(size)),
      "a schedule's record": async (size) => {
        return log.schedule("daily", { cron: "@daily" }, text(size - 1), { key: "k" });
      },
      "bytes of a text": async (size) => {
        for await (const record of log.consume({ contains: text(size) })) return record;
        return undefined;
      },
    };
    for (const [start, call] of Object.entries(calls)) {
      const [, most = "", beyond] = rows.find(([limit]) => limit?.startsWith(start)) ?? [];
      const [size = 0] = figuresIn(most);
      await call(size);
      await expect(call(size + 1), start).rejects.toMatchObject({ code: beyond?.slice(1, -1) });
    }
  });
});

test("the command advises waiting only at a limit where that helps", () => {
  const lineOf = (retryable: boolean): string =>
    errorLineOf(new ProglogError("overloaded", "Too many.", { retryable }));
  expect(lineOf(true)).toContain("Try again later");
  expect(lineOf(false)).toBe("Too many (overloaded).");
});
