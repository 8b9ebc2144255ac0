/** Atomic appends with both clients and over REST, at a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";

import { partsOf } from "../../../../../src/client/core/logs/log-base.ts";
import { HttpClient } from "../../../../../src/client/http.ts";
import { json, startNode } from "../../../../../src/index.ts";
import type { Client, EmbeddedNode } from "../../../../../src/index.ts";
import { refusedWith } from "../../../../support/refused.ts";
import { all } from "../../queues/cluster.ts";

const patience = { timeout: 30_000, interval: 5 };
let directory: string;
let node: EmbeddedNode;
let http: HttpClient;
let logCount = 0;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-atomic-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
});

afterAll(async () => {
  void http.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

/** Three new logs. Their names are numbers, which must stay texts in errors. */
async function start(kind = "Client") {
  const client = kind === "Client" ? node.client : (http as unknown as Client);
  const names = { a: `${++logCount}`, b: `${++logCount}`, source: `${++logCount}` };
  await Promise.all(
    Object.values(names).map(async (name) => client.createLog(name, { keys: true })),
  );
  const a = client.log(names.a);
  const b = client.log(names.b);
  const both = [
    { log: a, records: ["a"] },
    { log: b, records: ["b"] },
  ] as const;
  const ends = async () => Promise.all([a.endOffset(), b.endOffset()]);
  return { client, names, a, b, both, ends, source: client.log(names.source) };
}

test("HttpClient sends atomic appends although timers are fake", async () => {
  const answer = { results: [{ offset: 0, count: 2 }], timestamp: new Date() };
  const fetch = vi.fn<typeof globalThis.fetch>(async () => Response.json(answer));
  await using client = new HttpClient({ servers: [`http://${node.httpAddr}`], fetch });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const send = async () => client.produceAtomic([{ log: client, records: ["x"] }]);
  await Promise.all([send(), send()]);
  expect(fetch.mock.calls.filter(([, init]) => init?.method === "POST")).toHaveLength(1);
});

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  test("looks up many logs at once without a warning about listeners", async () => {
    const { client } = await start(kind);
    const warn = vi.spyOn(process, "emitWarning");
    onTestFinished(() => warn.mockRestore());
    const logs = Array.from({ length: 12 }, (_, at) =>
      client.log(`${kind}-${at}`, { create: true }),
    );
    await client.produceAtomic(logs.map((log) => ({ log, records: ["x"] })));
    expect(warn).not.toHaveBeenCalled();
  });

  test("recognizes a repeat whose headers have another order", async () => {
    const { client, a } = await start(kind);
    const once = { idempotencyKey: "once" };
    const send = async (value: string, headers: Record<string, string>) =>
      client.produceAtomic([{ log: a, records: ["first", { value, headers }] }], once);
    await send("v", { x: "1", y: "2" });
    const headers = { y: "2", x: "1" };
    expect(await send("v", headers)).toMatchObject({ duplicate: true });
    const plain = await a.produceBatch(["first", { value: "v", headers }], once);
    expect(plain).toMatchObject({ duplicate: true });
    const reused = { code: "sequence-reused" };
    await expect(send("w", headers)).rejects.toMatchObject(reused);
    await expect(send("v", { y: "1", x: "2" })).rejects.toMatchObject(reused);
  });

  test("appends to typed, plain, new and default logs with one timestamp", async () => {
    const { client, names, b, source } = await start(kind);
    const typed = client.log(names.a, { schema: z.number() });
    const fresh = client.log(`new-${kind}`, { create: true });
    const end = await client.endOffset();
    const { results, timestampMs, duplicate } = await client.produceAtomic([
      { log: source, records: [], ifUnchanged: { ada: null }, expectedOffset: 0 },
      { log: typed, records: [{ key: "7", data: 7 }], ifUnchanged: { 7: null } },
      { log: b, records: ["text", json("json"), new Uint8Array([255])], delayMs: 60_000 },
      { log: client, records: ["d"], expectedOffset: end },
      { log: fresh, records: [new Uint8Array([254])] },
    ]);
    expect(results.map(({ offset }) => offset)).toEqual([null, 0, 0, end, 0]);
    expect(results.map(({ count }) => count)).toEqual([0, 1, 3, 1, 1]);
    expect(duplicate).toBe(false);
    expect(await typed.read(0)).toMatchObject({ key: "7", data: 7, timestampMs });
    expect(await client.read(end)).toMatchObject({ timestampMs });
    const read = await all(node.client.log(names.b).consume());
    expect(read.map(({ value }) => value.toString("latin1"))).toEqual(["text", '"json"', "\xff"]);
    expect(await b.queue("q", { create: true }).job(2)).toMatchObject({ state: "delayed" });
  });

  test("calls of one turn get their own offsets, and one that is refused fails alone", async () => {
    const { client, names, a, b, both, source } = await start(kind);
    await client.produceAtomic([...both, { log: source, records: ["s"] }]);
    const send = async (text: string, logs = [a, b]) =>
      client.produceAtomic(logs.map((log) => ({ log, records: [text, text] })));
    const receipts = await Promise.all([send("1"), send("2", [b]), send("3", [b, a])]);
    const offsets = receipts.map(({ results }) => results.map(({ offset }) => offset));
    expect(offsets).toEqual([[1, 1], [3], [5, 3]]);
    await (kind === "Client" ? http : node.client).deleteLog(names.source);
    expect(await Promise.allSettled([send("4"), send("5", [a, source]), send("6")])).toMatchObject([
      { status: "fulfilled" },
      { reason: { code: "unknown-log", outcome: "not_applied", fields: { part: 1 } } },
      { status: "fulfilled" },
    ]);
    const texts = (await all(node.client.log(names.a).consume())).map((record) => record.text());
    expect(texts.toSorted().join("")).toBe("11334466a");
  });

  test("a failed condition leaves the logs and the job as they were", async () => {
    const { client, names, source, both, ends } = await start(kind);
    await source.produce("job");
    const seen: unknown[] = [];
    const worker = source.queue("q").work(async (after) => {
      for (const wrong of [{ expectedOffset: 1 }, { ifUnchanged: { k: 0 } }, {}]) {
        const call = client.produceAtomic([both[0], { ...both[1], ...wrong }], { after });
        seen.push(await call.catch((error: unknown) => error));
      }
    });
    await expect.poll(() => seen.length, patience).toBe(3);
    await worker.close();
    const fields = { part: 1, log: names.b };
    expect(seen).toMatchObject([
      { code: "expected-offset-mismatch", outcome: "not_applied", fields },
      { code: "key-changed", outcome: "not_applied", fields: { ...fields, key: "k" } },
      { duplicate: false },
    ]);
    expect(await ends()).toEqual([1, 1]);
  });

  test.each(["value", "offset"])("the cursor doesn't pass a call with a wrong %s", async (what) => {
    const { client, names, source, both, ends } = await start(kind);
    await source.produceBatch(["0", "1", "2"]);
    const log = client.log(names.b, { schema: z.number().positive() });
    const calls = [];
    for await (const after of source.consume({ cursor: "c" })) {
      const data = after.offset === 1 && what === "value" ? -1 : 1;
      const expectedOffset = after.offset === 0 ? 0 : 3 - after.offset;
      const part = { log, records: [{ data }], expectedOffset };
      calls.push(client.produceAtomic([both[0], part], { after }).catch((error: unknown) => error));
    }
    const code = what === "value" ? "invalid-value" : "expected-offset-mismatch";
    expect(await Promise.all(calls)).toMatchObject([
      { duplicate: false },
      { code },
      { code: "cursor-moved" },
    ]);
    expect(await source.cursor("c")).toMatchObject({ offset: 1 });
    expect(await ends()).toEqual([1, 1]);
  });

  test("a second after names produceAtomic", async () => {
    const { source, a, b } = await start(kind);
    await source.produceBatch(["in turn", "at once"]);
    for await (const after of source.consume({ cursor: "c", limit: 1 })) {
      await a.produce("a", { after });
      await expect(b.produce("b", { after })).rejects.toEqual(
        refusedWith("invalid-request", "produceAtomic"),
      );
    }
    const errors: unknown[] = [];
    const worker = source.queue("q").work(
      async (after) => {
        const first = a.produce("a", { after });
        if (after.text() === "in turn") await first;
        await Promise.all([first, b.produce("b", { after })]);
      },
      { onError: (error) => void errors.push(error) },
    );
    const named = refusedWith("job-finished", "produceAtomic");
    await expect.poll(() => errors, patience).toEqual([named, named]);
    await worker.close();
  });

  test("bad input names the part and the field, and changes nothing", async () => {
    const { client, names, a, b, both, ends } = await start(kind);
    const keys = Object.fromEntries(Array.from({ length: 1000 }, (_, key) => [key, null]));
    const first = { ...both[0], ifUnchanged: { k: null } };
    for (const [field, value] of [
      ["log", names.b],
      ["log", a],
      ["log", kind === "Client" ? http : node.client],
      ["records", undefined],
      ["records", [7]],
      ["records", Array(1)],
      ["expectedOffset", -1],
      ["ifUnchanged", { k: undefined }],
      ["ifUnchanged", keys],
      ["delayMs", "1"],
      ["runAt", "soon"],
      ["key", "k"],
    ] as const) {
      await expect(
        client.produceAtomic([first, { ...both[1], [field]: value }] as never),
      ).rejects.toMatchObject({
        code: "invalid-request",
        outcome: "not_applied",
        message: expect.stringContaining("parts[1]"),
        fields: { part: 1, field },
      });
    }
    for (const parts of [undefined, [], [null], [{ log: a, records: [] }], Array(101)]) {
      await expect(client.produceAtomic(parts as never)).rejects.toEqual(
        refusedWith("invalid-request"),
      );
    }
    for (const options of [null, { w: "all" }, { after: {} }, { signal: 1 }, { timeoutMs: 0 }]) {
      await expect(client.produceAtomic(both, options as never)).rejects.toEqual(
        refusedWith("invalid-request"),
      );
    }
    for (const [code, part] of [
      ["record-too-large", { log: b, records: ["x".repeat(2 ** 20 + 1)] }],
      ["unknown-log", { log: client.log("missing"), records: [] }],
      ["keys-not-kept", { log: client, records: [], ifUnchanged: { k: null } }],
    ] as const) {
      await expect(client.produceAtomic([first, part])).rejects.toMatchObject({
        code,
        fields: { part: 1 },
      });
    }
    const log = client.log(names.b, { schema: z.number() });
    // @ts-expect-error -- the records must have the type of their log
    const mistyped = client.produceAtomic([first, { log, records: [{ data: "7" }] }]);
    await expect(mistyped).rejects.toEqual(refusedWith("invalid-value", "parts[1].records"));
    await expect(client.produceAtomic(both, { signal: AbortSignal.abort() })).rejects.toEqual(
      refusedWith("unavailable", "aborted"),
    );
    expect(await ends()).toEqual([0, 0]);
  });

  test("an idempotency key belongs to one call", async () => {
    const { client, names, source, b, both } = await start(kind);
    const options = { idempotencyKey: "bestellung-ü" };
    const first = await client.produceAtomic(both, options);
    const other = client.produceAtomic([both[0], { log: b, records: ["c"] }], options);
    await expect(other).rejects.toEqual(refusedWith("sequence-reused", "parts[1]"));
    const wider = client.produceAtomic([...both, { log: source, records: ["c"] }], options);
    await expect(wider).rejects.toMatchObject({ code: "sequence-reused", outcome: "unknown" });
    expect(await source.endOffset()).toBe(0);
    await (kind === "Client" ? http : node.client).deleteLog(names.b);
    expect(await client.produceAtomic(both, options)).toEqual({ ...first, duplicate: true });
    await expect(client.produceAtomic(both)).rejects.toEqual(refusedWith("unknown-log"));
  });

  test("a call waits for the hold on any log, and flush waits for the call", async () => {
    const { client, a, b, both, ends } = await start(kind);
    const release = partsOf(b).log.holdAppends();
    const events: string[] = [];
    void client.produceAtomic(both).then(() => events.push("call"));
    const flushes = [client, a, b].map(async (log) => log.flush().then(() => events.push("flush")));
    await expect(client.produceAtomic(both, { timeoutMs: 50 })).rejects.toEqual(
      refusedWith("unavailable"),
    );
    expect(await ends()).toEqual([0, 0]);
    release();
    await Promise.all(flushes);
    expect(events).toEqual(["call", "flush", "flush", "flush"]);
  });
});

async function post(body: string) {
  const headers = { "content-type": "application/json" };
  const answer = await fetch(`http://${node.httpAddr}/appends`, { method: "POST", headers, body });
  return { status: answer.status, ...((await answer.json()) as object) };
}

test("REST keeps the digits of numbers, and answers a repeat with 200", async () => {
  const { names, a } = await start();
  const body = `{ "producerId": "p", "sequence": 1, "parts": [
    { "log": "${names.a}", "message": [9007199254740993, 1.0] },
    { "log": "${names.b}", "messages": [] } ] }`;
  const first = await post(body);
  const results = [
    { offset: 0, count: 1 },
    { offset: null, count: 0 },
  ];
  expect(first).toEqual({ status: 201, results, timestamp: expect.any(String) });
  expect(await post(body)).toEqual({ ...first, status: 200, duplicate: true });
  expect((await a.read(0)).text()).toBe("[9007199254740993,1.0]");
});

test("REST names the part and the field of bad input", async () => {
  const { names, ends } = await start();
  const send = async (part: unknown) =>
    post(JSON.stringify({ parts: [{ log: names.a, message: 1 }, part] }));
  const wrong = { log: 7, id: -1, message: undefined, messages: [], w: 2, key: 1, ifUnchanged: [] };
  for (const [field, value] of Object.entries(wrong)) {
    const answer = await send({ log: names.b, message: 1, [field]: value });
    expect(answer).toMatchObject({ status: 400, part: 1, field });
  }
  expect(await send(null)).toMatchObject({ status: 400, part: 1 });
  const tooMany = await send({ log: names.b, messages: Array(10_000).fill(0) });
  expect(tooMany).toMatchObject({ status: 400, field: "parts" });
  expect(await ends()).toEqual([0, 0]);
});
