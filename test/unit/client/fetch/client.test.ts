/** The HTTP client with a real node in this process. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { HttpClient, json, ProglogError } from "../../../../src/client/http.ts";
import type {
  HttpClientOptions,
  HttpConsumeOptions,
  HttpRecord,
} from "../../../../src/client/http.ts";
import { webClock } from "../../../../src/client/core/support/web-system.ts";
import { startNode } from "../../../../src/index.ts";
import type { RunningNode } from "../../../../src/index.ts";
import { importsOf } from "../../../repo/tidy/layers.ts";
import { read } from "../../../repo/tidy/tree.ts";
import { abstaining } from "./fake-web.ts";

let directory: string;
let node: RunningNode;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-http-client-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

function clientOf(options: Partial<HttpClientOptions> = {}): HttpClient {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`], ...options });
  onTestFinished(() => {
    void client.close();
  });
  return client;
}

async function collect(
  client: HttpClient,
  options: HttpConsumeOptions,
  count = Infinity,
): Promise<HttpRecord[]> {
  const records: HttpRecord[] = [];
  for await (const record of client.consume(options)) {
    records.push(record);
    if (records.length >= count) break;
  }
  return records;
}

test("asks for the first offset with the same consistency as for the records", async () => {
  const asked: string[] = [];
  const spy: typeof fetch = async (input, init) => {
    asked.push(String(input instanceof Request ? input.url : input));
    return fetch(input, init);
  };
  for (const consistency of ["local", "linearizable"] as const) {
    asked.length = 0;
    const client = clientOf({ fetch: abstaining(spy) });
    await client.produce("one");
    asked.length = 0;
    await collect(client, { from: "earliest", consistency }, 1);
    expect(asked.length).toBeGreaterThan(0);
    for (const url of asked) expect(new URL(url).searchParams.get("consistency")).toBe(consistency);
  }
});

test("appends and reads text, JSON and bytes, with key and headers", async () => {
  const client = clientOf();
  const { offset, timestampMs } = await client.produce("text");
  expect(timestampMs).toBeGreaterThan(1_700_000_000_000);
  const kept = { key: "k", headers: { a: "b" } };
  await client.produce(json({ order: 7 }), kept);
  await client.produce(new Uint8Array([0xff, 0]), kept);
  const records = await collect(client, { from: offset });
  expect(records.map((record) => record.message)).toEqual([
    "text",
    { order: 7 },
    new Uint8Array([0xff, 0]),
  ]);
  expect(records[2]).toMatchObject({ offset: offset + 2, ...kept });
  expect(await client.read(offset + 1)).toMatchObject({ message: { order: 7 }, ...kept });
  expect(await client.status()).toMatchObject({ quorum: true });
  const [last] = await collect(client, { from: -1 });
  expect(last?.offset).toBe(offset + 2);
});

test("appends once and in order, even if answers are lost and a server is down", async () => {
  let calls = 0;
  const lossy: typeof fetch = async (input, init) => {
    const response = await fetch(input, init);
    calls += 1;
    if (calls % 3 === 1) throw new TypeError("the connection broke");
    return response;
  };
  const servers = ["http://127.0.0.1:1", `http://${node.httpAddr}`];
  const client = clientOf({ servers, fetch: abstaining(lossy) });
  const first = await client.produce("first");
  const values = Array.from({ length: 2500 }, (_, nth) => `value ${nth}`);
  const receipts = await Promise.all(values.map(async (value) => client.produce(value)));
  expect(receipts.map(({ offset }) => offset)).toEqual(
    values.map((_, at) => first.offset + 1 + at),
  );
  const found = await collect(clientOf(), { from: first.offset + 1 });
  expect(found.map((record) => record.message)).toEqual(values);
});

test("fails with the node's error and the outcome of the record", async () => {
  const client = clientOf();
  const mismatch = client.produce("x", { expectedOffset: 999_999 });
  await expect(mismatch).rejects.toMatchObject({
    name: "ProglogError",
    code: "expected-offset-mismatch",
    outcome: "not_applied",
  });
  await expect(client.read(999_999)).rejects.toMatchObject({ code: "offset-out-of-range" });
  const large = client.produce("x".repeat(2 * 1024 * 1024));
  const good = client.produce("fits");
  await expect(large).rejects.toMatchObject({ code: "record-too-large" });
  await good;
});

test("reports an unknown outcome if no answer arrived in time", async () => {
  const broken: typeof fetch = async (input, init) => {
    await fetch(input, init);
    throw new TypeError("the connection broke");
  };
  const client = clientOf({ fetch: broken, deliveryTimeoutMs: 300 });
  await expect(client.produce("x")).rejects.toMatchObject({ code: "outcome-unknown" });
});

test("reports an unknown outcome if an answer was lost, whatever later tries say", async () => {
  let calls = 0;
  const troubled: typeof fetch = async (input, init) => {
    calls += 1;
    if (calls > 1) return Response.json({ code: "no-leader", retryable: true }, { status: 503 });
    await fetch(input, init);
    throw new TypeError("the connection broke");
  };
  const client = clientOf({ fetch: abstaining(troubled), deliveryTimeoutMs: 1000 });
  await expect(client.produce("x")).rejects.toMatchObject({ outcome: "unknown" });
  expect(calls).toBeGreaterThan(1);
});

test("follows the log, and continues at the next offset if the stream breaks", async () => {
  const client = clientOf();
  const { offset } = await client.produce("start");
  let cuts = 0;
  const cutting: typeof fetch = async (input, init) => {
    const response = await fetch(input, init);
    if (response.headers.get("content-type") !== "application/x-ndjson") return response;
    const reader = response.body?.getReader();
    const body = new ReadableStream<Uint8Array>({
      async pull(controller) {
        const { value } = (await reader?.read()) ?? {};
        if (value === undefined) return;
        controller.enqueue(value);
        cuts += 1;
        if (cuts < 4) controller.error(new TypeError("the connection broke"));
      },
    });
    return new Response(body, response);
  };
  const following = collect(clientOf({ fetch: cutting }), { from: offset, follow: true }, 5);
  for (const value of ["a", "b", "c", "d"]) await client.produce(value);
  const records = await following;
  expect(records.map((record) => record.message)).toEqual(["start", "a", "b", "c", "d"]);
});

test.each([
  ["application/json", "{}"],
  ["application/json", "null"],
  ["text/html", "<html>\n"],
  ["text/html", ""],
  ["application/x-ndjson", '{"offset":'],
])("doesn't accept %s %j as the answer of a node, and asks the next server", async (type, body) => {
  const between = createServer((_, response) => {
    response.writeHead(200, { "content-type": type }).end(body);
  });
  between.listen(0, "127.0.0.1");
  onTestFinished(() => {
    between.closeAllConnections();
    between.close();
  });
  await once(between, "listening");
  const { offset } = await clientOf().produce("there");
  const { port } = between.address() as AddressInfo;
  const newClient = (): HttpClient =>
    clientOf({ servers: [`http://127.0.0.1:${port}`, `http://${node.httpAddr}`] });
  expect(await newClient().read(offset)).toMatchObject({ offset, message: "there" });
  for (const from of [offset, -1]) {
    const [record] = await collect(newClient(), { from });
    expect(record).toMatchObject({ offset, message: "there" });
  }
});

test("leaves a server that starts a stream and hangs, and closes the connection", async () => {
  let left: Promise<unknown> | undefined;
  const hung = createServer((_, response) => {
    left ??= once(response, "close");
    response.flushHeaders();
  });
  hung.listen(0, "127.0.0.1");
  onTestFinished(() => {
    hung.closeAllConnections();
    hung.close();
  });
  await once(hung, "listening");
  const { offset } = await clientOf().produce("there");
  const { port } = hung.address() as AddressInfo;
  const client = clientOf({
    servers: [`http://127.0.0.1:${port}`, `http://${node.httpAddr}`],
    // Timers fire after a tenth of their time, so the client soon notices that a server is silent.
    clock: { ...webClock, setTimer: (ms, fire) => webClock.setTimer(ms / 10, fire) },
  });
  const [record] = await collect(client, { from: offset, follow: true }, 1);
  expect(record?.message).toBe("there");
  expect(left).toBeDefined();
  await left;
});

describe("a loop", () => {
  test("ends with the signal's reason, or when the client is closed", async () => {
    const client = clientOf();
    const controller = new AbortController();
    const { signal } = controller;
    const following = collect(client, { from: "latest", follow: true, signal });
    setTimeout(() => controller.abort(new Error("enough")), 100);
    await expect(following).rejects.toThrow("enough");
    const closing = collect(client, { from: "latest", follow: true });
    setTimeout(() => void client.close(), 100);
    await expect(closing).rejects.toThrow(ProglogError);
    await expect(client.produce("x")).rejects.toThrow("closed");
  });
});

test("refuses invalid options", async () => {
  const wrong = [{}, { servers: [] }, { servers: "http://127.0.0.1:5000" }, { servers: ["a:1"] }];
  for (const options of wrong) {
    expect(() => new HttpClient(options as never)).toThrow(
      "Option servers must be a list of base URLs",
    );
  }
  const misspelt = { servers: ["http://127.0.0.1:1"], readTimeout: 5 };
  expect(() => new HttpClient(misspelt)).toThrow("There is no option readTimeout;");
  const endless = { servers: ["http://127.0.0.1:1"], deliveryTimeoutMs: Number.NaN };
  expect(() => new HttpClient(endless)).toThrow("Option deliveryTimeoutMs must be an integer");
  const client = clientOf();
  const conditional = client.produce("a", { expectedOfset: 7 } as object);
  await expect(conditional).rejects.toThrow("There is no option expectedOfset;");
});

test("refuses an invalid signal before anything is sent, and takes null as no signal", async () => {
  const client = clientOf();
  const calls = (signal: unknown): Promise<unknown>[] => {
    const options = { signal } as { signal?: AbortSignal };
    return [
      client.produce("a", options),
      client.read(0, options),
      client.status(options),
      client.consume(options).next(),
    ];
  };
  const { offset } = await client.produce("before");
  for (const call of calls(new AbortController())) {
    await expect(call).rejects.toMatchObject({ code: "invalid-request" });
  }
  await Promise.all(calls(null));
  expect(await client.read(offset + 1)).toMatchObject({ message: "a" });
  await expect(client.read(offset + 2)).rejects.toMatchObject({ code: "offset-out-of-range" });
});

test("refuses an invalid value, and appends the next one", async () => {
  const client = clientOf();
  for (const value of [undefined, null, 7, { order: 7 }, new Uint16Array(2)]) {
    const append = client.produce(value as unknown as string);
    await expect(append).rejects.toMatchObject({ code: "invalid-request" });
  }
  const labelled = client.produce("a", { headers: { count: 1 } as never });
  await expect(labelled).rejects.toMatchObject({ code: "invalid-request" });
  const { offset } = await client.produce("next");
  expect((await client.read(offset)).message).toBe("next");
});

test("copies bytes, so the caller may change them later", async () => {
  const client = clientOf();
  for (const bytes of [new Uint8Array([200, 1]), Buffer.from([200, 1])]) {
    const append = client.produce(bytes);
    bytes.fill(9);
    const { offset } = await append;
    expect((await client.read(offset)).message).toEqual(new Uint8Array([200, 1]));
  }
});

test("returns nothing for the last 0 records", async () => {
  const client = clientOf();
  await client.produce("a");
  expect(await collect(client, { from: -0 })).toEqual([]);
});

test("makes many calls at once without a warning from Node.js, with a shared signal or without", async () => {
  const client = clientOf();
  const { signal } = new AbortController();
  const warnings: Error[] = [];
  const warn = (warning: Error): number => warnings.push(warning);
  process.on("warning", warn);
  onTestFinished(() => void process.off("warning", warn));
  await client.produce("a");
  await Promise.all(Array.from({ length: 30 }, async () => client.read(0)));
  await Promise.all(Array.from({ length: 30 }, async () => client.read(0, { signal })));
  await Promise.all(Array.from({ length: 30 }, async () => client.produce("a", { signal })));
  expect(warnings).toEqual([]);
});

test("ends a loop at once when the caller leaves it while no record arrives", async () => {
  let isFollowing = false;
  const client = clientOf({
    fetch: abstaining(async (input, init) => {
      const response = await fetch(input, init);
      isFollowing ||= typeof input === "string" && input.includes("follow=true");
      return response;
    }),
  });
  const records = client.consume({ from: "latest", follow: true });
  const next = records.next();
  await expect.poll(() => isFollowing).toBe(true);
  expect(await records.return()).toEqual({ done: true, value: undefined });
  expect(await next).toEqual({ done: true, value: undefined });
});

test("refuses reads with unknown options or values", async () => {
  const client = clientOf();
  const refused = { code: "invalid-request" };
  await expect(client.read(0, { consistency: "strong" as "local" })).rejects.toMatchObject(refused);
  await expect(client.read(0, { wait: 1 } as object)).rejects.toMatchObject(refused);
  const nowhere = collect(client, { from: new Date(Number.NaN) });
  await expect(nowhere).rejects.toMatchObject(refused);
});

test("uses no modules or types of Node.js", () => {
  const seen = new Set<string>();
  const foreign: string[] = [];
  const visit = (path: string): void => {
    if (seen.has(path)) return;
    seen.add(path);
    const text = read(path);
    // Global types of Node.js don't exist when a program for browsers is compiled.
    if (/\b(Buffer|NodeJS)\b/.test(text)) foreign.push(`${path}: a type of Node.js`);
    for (const name of importsOf({ path, text })) {
      if (!name.startsWith(".")) foreign.push(`${path}: ${name}`);
      else visit(posix.join(posix.dirname(path), name));
    }
  };
  visit("src/client/http.ts");
  expect(foreign).toEqual([]);
  expect(seen.size).toBeGreaterThan(4);
});
