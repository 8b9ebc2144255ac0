/** Searches and topics on a real node in this process: with the command, over REST and by fetch. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Writable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";

import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import type { ProglogContext } from "../../../../src/cli/proglog/process-context.ts";
import { ClientLog } from "../../../../src/client/grpc/client-log.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { freePort } from "../../../support/cluster/ports.ts";
import { drained } from "../../../support/drained.ts";
import { surroundingsOf } from "./run-with.ts";
import type { Ended } from "./run-with.ts";

let dataDir: string;
let node: EmbeddedNode;
/** When each record of the topic `orders` was appended. Record n has the value `vn`. */
const times: string[] = [];
const logs = ["orders~0", "orders~1", "orders~2"];
const partitions = [2, 0, 1, 2, 1, 0];

beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "proglog-search-"));
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", kafkaAddr });
  const admin = new Kafka({ brokers: [kafkaAddr], logLevel: logLevel.NOTHING }).admin();
  const topics = ["orders", "live", "long", "help"].map((topic) => ({ topic, numPartitions: 3 }));
  await admin.createTopics({ topics: [...topics, { topic: "wide", numPartitions: 36 }] });
  await admin.disconnect();
  await node.client.createLog("orders-old");
  for (const [at, partition] of partitions.entries()) {
    const log = node.client.log(logs[partition] ?? "");
    const { timestampMs } = await log.produce(`v${at}`, { key: `k${partition}` });
    times.push(new Date(timestampMs).toISOString());
    while (Date.now() <= timestampMs + 1) await pause(1);
  }
  await node.client.produceBatch(["one", "two", "three", "four"]);
}, 60_000);

afterAll(async () => {
  await node.close();
  rmSync(dataDir, { recursive: true, force: true });
});

async function run(line: string, parts: Partial<ProglogContext> = {}): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough({ highWaterMark: 2 ** 26 });
  const usual = surroundingsOf(new Client({ servers: [node.rpcAddr] }), complaints, stdout);
  const args = line.replace(/T(\d)/g, (_, at: string) => times[Number(at)] ?? "").split(" ");
  const code = await runProglog(args, { ...usual, ...parts });
  return { code, complaints, printed: drained(stdout) };
}

const all = "Reading all 3 partitions of the topic orders.";

test.each([
  ["--contains o", "one two four", []],
  ["--contains o --from 1 --to -1", "two", []],
  ["--contains O", "", ["None of 4 records matches."]],
  ["--contains für", "", ["None of 4 records matches.", expect.stringContaining("f\\u00fcr")]],
  ["--key k --from -3", "", ["None of 3 records matches."]],
  ["--contains o --from -1h --to now", "one two four", []],
  ["--contains o --to 2020-01-31", "", ["There are no records to search."]],
  ["--to 2", "one two", []],
  ["--topic default --limit 1", "one", []],
  ["--topic orders", "v0 v1 v2 v3 v4 v5", [all]],
  ["--topic orders --from T1 --to T4", "v1 v2 v3", [all]],
  ["--topic orders --from -1 --limit 2", "v3 v4", [all]],
  ["--topic orders --from 2,1,0", "v0 v3 v4", [all]],
  ["--topic orders --key k1", "v2 v4", [all]],
  ["--topic orders --contains k1", "", [all, "None of 6 records matches."]],
  ["--log orders~0 --key k1", "", ["None of 2 records matches."]],
  ["--log orders~1 --key-prefix k", "v2 v4", []],
])("consume %s prints %j", async (flags, values, complaints) => {
  const { printed, ...ended } = await run(`consume ${flags}`);
  expect(printed.trim().replaceAll("\n", " ")).toBe(values);
  expect(ended).toEqual({ code: exitCodes.done, complaints });
});

test.each([
  ["--log orders", exitCodes.couldNot, "orders~0"],
  ["--topic none", exitCodes.couldNot, "no topic"],
  ["--topic orders~1", exitCodes.usage, "is a partition"],
  ["--topic orders --from 1,2", exitCodes.usage, "each of the 3 partitions"],
  ["--topic orders --cursor a", exitCodes.usage, "not both"],
  ["--to 5 -f", exitCodes.usage, "not both"],
  ["--from -1h --to -2h", exitCodes.usage, "--to is earlier than --from"],
  ["--to 1h", exitCodes.usage, "such as -1h"],
])("consume %s fails", async (flags, code, why) => {
  const complaints = [expect.stringContaining(why)];
  expect(await run(`consume ${flags}`)).toEqual({ code, complaints, printed: "" });
});

test("the JSON of a topic's record names its partition, and produce needs one", async () => {
  const lines = (await run("consume --topic orders --json")).printed.trim().split("\n");
  expect(lines.map((line) => (JSON.parse(line) as { partition: number }).partition)).toEqual(
    partitions,
  );
  expect((await run("produce --log live old")).complaints).toEqual([
    expect.stringContaining("Name a partition, from live~0"),
  ]);
});

test("a topic can have the name help", async () => {
  expect((await run("topics show help")).printed).toMatch(/^topic +help\n/);
});

/** Lets `after` run whenever the command has learnt where a log ends. */
function watchEnds(after: () => Promise<unknown>, before = (): unknown => 0): void {
  const ask = Reflect.get(ClientLog.prototype, "endOffset");
  const spy = vi.spyOn(ClientLog.prototype, "endOffset");
  spy.mockImplementation(async function (this: ClientLog, options) {
    before();
    const end = await ask.call(this, options);
    await after();
    return end;
  });
  onTestFinished(() => spy.mockRestore());
}

test.each(["--topic busy", "--log busy --contains x"])(
  "consume %s prints the last records of a log that keeps growing",
  async (flags) => {
    await node.client.createLog("busy");
    const append = async () => node.client.log("busy").produceBatch(["x1", "x2", "x3"]);
    await append();
    watchEnds(append);
    expect((await run(`consume ${flags} --from -2`)).printed).toBe("x2\nx3\n");
  },
);

test("the partitions of a topic are asked a few at a time", async () => {
  await node.client.log("wide~35").produce("last");
  let [open, most] = [0, 0];
  watchEnds(
    async () => (open -= 1),
    () => (most = Math.max(most, (open += 1))),
  );
  expect((await run("consume --topic wide --from 0")).printed).toBe("last\n");
  expect(most).toBe(32);
});

/** Runs a command, and sends it a signal once `isEnough` says so about its output. */
async function stopped(line: string, isEnough: (printed: string) => boolean): Promise<Ended> {
  let printed = "";
  let stop = (_name: string): void => undefined;
  const asked = new Promise<string>((resolve) => (stop = resolve));
  const stdout = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      printed += chunk.toString();
      if (isEnough(printed)) stop("SIGINT");
      setImmediate(done);
    },
  });
  const listenForStop = () => ({ asked, forced: new Promise<never>(() => undefined) });
  return { ...(await run(line, { stdout, listenForStop })), printed };
}

test("a topic is followed in all its partitions", async () => {
  await node.client.log("live~1").produce("first");
  const { code, printed } = await stopped("consume --topic live --contains s -f", (text) => {
    if (text === "first\n") void node.client.log("live~2").produce("second");
    return text.includes("second");
  });
  expect([code, printed]).toEqual([exitCodes.done, "first\nsecond\n"]);
});

test("a search that is stopped says how to continue, without a gap or a repeat", async () => {
  for (const name of ["long~0", "long~2", "long~1", "long~0"]) {
    const values = Array.from({ length: 1000 }, (_, at) => `${at % 2}x ${name} ${at}`.padEnd(200));
    await node.client.log(name).produceBatch(values);
  }
  const search = "consume --topic long --contains 1x";
  const whole = await run(`${search} --to 1500`);
  const begun = await stopped(`${search} --to 1500`, () => true);
  expect(begun.code).toBe(exitCodes.interrupted);
  const told = /^Stopped after searching \d+ of 3500 records. To continue, use (.*)$/;
  const [, flags = ""] = told.exec(begun.complaints.at(-1) ?? "") ?? [];
  const rest = await run(`${search} ${flags}`);
  expect(rest.printed).not.toBe("");
  expect(begun.printed + rest.printed).toBe(whole.printed);
});

async function get(query: string, accept = "application/json"): Promise<Response> {
  return fetch(`http://${node.httpAddr}${query}`, { headers: { accept } });
}

test.each([
  ["/Data?contains=o", ["one", "two", "four"], { from: 0, to: 4, next: 4, done: true }],
  ["/Data?contains=o&limit=1&from=1", ["two"], { from: 1, to: 4, next: 2, done: false }],
  ["/Data?contains=o&to=3", ["one", "two"], { to: 3, next: 3, done: true, endOffset: 4 }],
  ["/Data?from=-3&to=-1", ["two", "three"], { from: 1, to: 3, next: 3, done: true }],
  ["/Data?contains=o&from=9", [], { from: 9, to: 9, done: true }],
  ["/logs/orders~0/data?key=k0&scan=true&to=timestamp:T5", ["v1"], { to: 1, done: true }],
])("%s has %j, as a page and as a stream", async (path, values, progress) => {
  const query = path.replace("T5", times[5] ?? "");
  const messages = values.map((message) => ({ message }));
  expect(await (await get(query)).json()).toMatchObject({ messages, ...progress });
  const lines = (await (await get(query, "application/x-ndjson")).text()).trim().split("\n");
  const records = lines.filter((line) => !line.startsWith('{"next"'));
  expect(records.map((line) => JSON.parse(line) as object)).toMatchObject(messages);
});

test("a stream never reports a place before its start", async () => {
  const answer = await get("/Data?contains=o&from=3&to=1", "application/x-ndjson");
  expect(await answer.text()).toBe('{"next":3}\n');
});

test.each([
  ["key=k", 409],
  ["key=k&scan=false", 409],
  ["key=k&last=1&contains=a", 400],
  ["to=1&follow=true", 400],
  ["to=soon", 400],
  [`contains=${"a".repeat(251)}`, 400],
])("?%s is refused", async (query, status) => {
  for (const accept of ["application/json", "application/x-ndjson"]) {
    expect((await get(`/Data?${query}`, accept)).status).toBe(status);
  }
});

test("the client for browsers searches too", async () => {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`] });
  const found: unknown[] = [];
  for await (const { message } of client.consume({ contains: "t" })) found.push(message);
  const byKey = client.log("orders~0").consume({ key: "k0", scan: true });
  for await (const { message } of byKey) found.push(message);
  void client.close();
  expect(found).toEqual(["two", "three", "v1", "v5"]);
});
