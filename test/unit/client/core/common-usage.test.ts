/** What ordinary programs get wrong or expect, for both clients, on a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";

import { HttpClient } from "../../../../src/client/http.ts";
import { Client, json, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { all, fail, printed } from "../queues/cluster.ts";
import { clientKinds } from "../cursors/world.ts";

const patiently = { timeout: 20_000 };
let dataDir: string;
let node: EmbeddedNode;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "proglog-slips-"));
  node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(dataDir, { recursive: true, force: true });
});

describe.each(clientKinds)("a client (%s)", (kind) => {
  function open(topic: string) {
    /** The options that warnings have named. */
    const warned: unknown[] = [];
    const heard: string[] = [];
    const onWarning = (message: string): void => {
      heard.push(message);
      warned.push(message.split(" ")[1]);
    };
    const client =
      kind === "gRPC"
        ? new Client({ servers: [node.rpcAddr], onWarning })
        : (new HttpClient({ servers: [`http://${node.httpAddr}`], onWarning }) as never as Client);
    onTestFinished(async () => client.close());
    const name = `${topic}-${kind}`;
    const log = client.log(name, { create: { keys: true } });
    return { client, name, log, warned, heard, numbers: client.log(name, { schema: z.number() }) };
  }

  test("stores the value of json() in a typed log, and inside other JSON", async () => {
    const { log, numbers } = open("twice");
    await numbers.produce(json(7) as never);
    await log.produce(json({ inner: json([8]) }));
    await expect(numbers.produce(json("x") as never)).rejects.toThrow("doesn't fit");
    expect((await all(log.consume())).map((one) => one.text())).toEqual(["7", '{"inner":[8]}']);
  });

  test("refuses each undefined that would turn off a check or a filter", async () => {
    const { client, name, log, warned } = open("undefined");
    const stream = log.stream("k");
    await stream.append("a");
    await stream.update(() => "b");
    await log.produce("c", { key: undefined, timeoutMs: undefined });
    await all(log.consume({ cursor: "c" }));
    await (await log.table()).close();
    expect(warned).toEqual([]);
    const terms = ["expectedOffset", "ifUnchanged", "idempotencyKey", "after"];
    const refuses = async (option: string, call: (options: object) => unknown): Promise<void> => {
      const tried = (async () => call({ [option]: undefined }))();
      await expect(tried).rejects.toThrow(`Option ${option} is undefined`);
    };
    await refuses("lastOffset", async (given) => stream.append("x", given));
    for (const option of terms) await refuses(option, async (given) => log.produce("x", given));
    for (const option of ["key", "contains", "to", "cursor"])
      await refuses(option, async (given) => all(log.consume(given)));
    await refuses("keyPrefix", async (given) => log.table(given));
    await refuses("offsets", async (given) => all(log.queue("q", { create: true }).dead(given)));
    await refuses("prefix", async (given) => client.logs(given));
    await refuses("schema", (given) => client.log(name, given));
    for (const option of ["limit", "exclusive"])
      expect(await all(log.consume({ [option]: undefined }))).toHaveLength(3);
    expect(warned).toEqual([]);
  });

  test("goes on after an invalid value with onInvalid, within the loop's range", async () => {
    const { log, numbers } = open("invalid");
    await log.produceBatch(["no JSON", json(1), json("text"), json(2), json(null)]);
    const trace = async (range: object): Promise<string> => {
      const seen: unknown[] = [];
      const loop = numbers.consume({
        ...range,
        onInvalid: (_, { offset }) => seen.push(`@${offset}`),
      });
      for await (const { data } of loop) seen.push(data);
      return seen.join();
    };
    expect(await trace({})).toBe("@0,1,@2,2,@4");
    expect(await trace({ to: 2 })).toBe("@0,1");
    expect(await trace({ limit: 2 })).toBe("@0,1,@2,2");
    await expect(all(log.consume({ onInvalid: () => 0 }))).rejects.toThrow("schema or json");
    await expect(all(numbers.consume({ onInvalid: 1 as never }))).rejects.toThrow("a function");
  });

  test("moves a cursor past an invalid value only if onInvalid has succeeded", async () => {
    const { client, name, log, numbers } = open("rejects");
    await log.produceBatch(["a", json(1), "b", "c"]);
    const failing = numbers.consume({
      cursor: "c",
      onInvalid: async () => Promise.resolve("no").then(fail),
    });
    await expect(all(failing)).rejects.toThrow("no");
    expect(await log.cursor("c")).toMatchObject({ offset: 0 });
    const out = client.log(`${name}-out`, { create: true });
    const loop = numbers.consume({
      cursor: "c",
      onInvalid: async ({ code }, after) => after.text() !== "c" && out.produce(code, { after }),
    });
    for await (const after of loop) await out.produce("fits", { after });
    const texts = (await all(out.consume())).map((one) => one.text());
    expect(texts).toEqual(["invalid-value", "fits", "invalid-value"]);
    expect(await log.cursor("c")).toMatchObject({ offset: 4 });
  });

  test("gets past an invalid value in a key's stream, and hears of it once a call", async () => {
    const { log, numbers } = open("stream");
    await log.stream("k").append(["1", "x"]);
    const stream = numbers.stream("k");
    const texts: string[] = [];
    const onInvalid = (_: Error, record: { text(): string }) => texts.push(record.text());
    await expect(stream.read()).rejects.toMatchObject({ code: "invalid-value" });
    await expect(stream.update(() => 9, { onInvalid: () => fail("no") })).rejects.toThrow("no");
    expect(await stream.read({ onInvalid })).toMatchObject({
      records: [{ data: 1 }],
      lastOffset: 1,
    });
    expect(await stream.last({ onInvalid })).toMatchObject({ data: 1 });
    const receipt = await stream.update(
      async ({ lastOffset }) => {
        if (lastOffset === 1) await log.stream("k").append("y");
        return 2;
      },
      { onInvalid },
    );
    expect([receipt?.offset, texts]).toEqual([3, ["x", "x", "x", "y"]]);
    await expect(log.stream("k").read({ onInvalid })).rejects.toThrow("needs a log with schema");
  });

  test("leaves invalid values out of a table with onInvalid, and otherwise prints them", async () => {
    const { log, numbers } = open("table");
    await log.produceBatch(["x", "1", "2"].map((value) => ({ key: value, value })));
    const [lines, texts] = [printed(), [] as string[]];
    const table = await numbers.table({ onInvalid: (_, record) => texts.push(record.text()) });
    const plain = await numbers.table();
    const { offset } = await log.produce("y", { key: "1" });
    await Promise.all([table.waitFor(offset), plain.waitFor(offset)]);
    expect([[...table.entries()], texts]).toMatchObject([[["2", { data: 2 }]], ["x", "y"]]);
    expect(lines).toMatchObject([[expect.any(String), { code: "invalid-value" }]]);
  });

  test("warns once of settings in create that the log lacks", async () => {
    const first = open("settings");
    await first.log.produce("a");
    const { client, name, heard } = open("settings");
    const create = { retentionMs: 9e6, compact: false, localMs: 0 };
    for (const value of "ab") await client.log(name, { create }).produce(value);
    await expect.poll(() => heard.join(), patiently).toContain(": retentionMs is 0, not 9000000.");
    client.log(name, { create: { ...create, keys: false } });
    await expect.poll(() => heard[1], patiently).toContain(": keys is true, not false.");
    expect(heard[0]).toContain(`createLog("${name}"`);
    expect([first.heard.length, heard.length]).toEqual([0, 2]);
  });

  test("refuses a queue that would repeat another one's jobs, and warns of ignored options", async () => {
    const { log, name, heard } = open("renamed");
    await log.produce("a");
    const old = log.queue("old");
    old.work(() => undefined);
    await old.job(0, { waitMs: 20_000 });
    await log.queue("meant", { create: true, from: "earliest" }).status();
    await expect(log.queue("new", { create: true }).status()).rejects.toThrow(
      /"new".*from "latest"/,
    );
    for (const data of "bc") await log.queue("old", { attempts: 77 }).add(data);
    expect(heard).toEqual([expect.stringMatching(`${name}.*not 77.*set`)]);
  });

  test("creates a log with any first call", async () => {
    expect(await open("end").log.endOffset()).toBe(0);
    for (const list of ["cursors", "queues", "schedules", "erasures"] as const)
      expect(await open(list).log[list]()).toEqual([]);
    expect(await open("set").log.setCursor("c", 0)).toMatchObject({ offset: 0 });
    expect(await open("unschedule").log.unschedule("s")).toBe(false);
    await expect(open("read").log.read(0)).rejects.toMatchObject({ code: "offset-out-of-range" });
  });

  test("takes headers in a typed stream", async () => {
    const stream = open("headers").numbers.stream("k");
    await stream.append([1, 2], { headers: { by: "ann" } });
    await stream.update(() => 3, { headers: { by: "bob" } });
    const { records } = await stream.read();
    expect(records.map(({ headers }) => headers["by"])).toEqual(["ann", "ann", "bob"]);
  });
});

test("a node that closes frees the claims of its client", async () => {
  await node.client.produce("a");
  const claim = { exclusive: true, follow: true };
  await node.client.consume({ ...claim, cursor: "busy" }).next();
  const idle = node.client.consume({ ...claim, cursor: "idle" });
  await idle.next();
  const ending = expect(idle.next()).rejects.toThrow("closed");
  await node.close();
  await ending;
  node = await startNode({ dataDir, httpAddr: node.httpAddr, rpcAddr: node.rpcAddr });
  expect(await node.client.cursors()).toMatchObject([{ holder: null }, { holder: null }]);
});
