/** The contract of the bucket port, on a real S3 server. */
import { randomBytes } from "node:crypto";

import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";

import { openBucket } from "../../../src/agent/bucket/open-bucket.ts";
import { listAll, removeAll } from "../../../src/storage/bucket/bucket.ts";
import type { Bucket, ListRequest } from "../../../src/storage/bucket/bucket.ts";
import { until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";

const { signal } = new AbortController();
const text = (value: string): Buffer[] => [Buffer.from(value)];
let server: S3Server;

beforeAll(async () => {
  if (whyNoS3Server === undefined) server = await S3Server.start();
});
afterAll(async () => {
  vi.unstubAllEnvs();
  if (whyNoS3Server === undefined) await server.close();
});
beforeEach((context) => {
  skipWithout(context, "garage", whyNoS3Server);
  for (const [name, value] of Object.entries(s3Environment)) vi.stubEnv(name, value);
});

async function open(address: string): Promise<Bucket> {
  const bucket = await openBucket({ address, endpoint: server.endpoint });
  onTestFinished(() => bucket.close());
  return bucket;
}

async function keysOf(bucket: Bucket, request: ListRequest): Promise<string[]> {
  const keys: string[] = [];
  for await (const { key } of listAll(bucket, request, signal)) keys.push(key);
  return keys;
}

test("an object is the buffers in a row, whole and in ranges", async () => {
  const bucket = await open(server.address("ranges"));
  const buffers = [3, 0, 700_000, 20, 9000, 3 * 2 ** 20, 1].map((bytes) => randomBytes(bytes));
  const whole = Buffer.concat(buffers);
  await bucket.put("a", buffers, signal);
  expect((await bucket.get("a", undefined, signal)).equals(whole)).toBe(true);
  const last = whole.length - 1;
  for (const position of [0, 2 ** 20 - 1, last - 50, last]) {
    const part = await bucket.get("a", { position, bytes: 100 }, signal);
    expect(part).toEqual(whole.subarray(position, position + 100));
  }
  for (const position of [last + 1, last + 500]) {
    const beyond = bucket.get("a", { position, bytes: 1 }, signal);
    await expect(beyond).rejects.toMatchObject({ fault: "not-found" });
  }
  await bucket.put("empty", [], signal);
  expect(await bucket.get("empty", undefined, signal)).toHaveLength(0);
  expect((await bucket.list({ prefix: "" }, signal)).objects).toEqual([
    { key: "a", bytes: whole.length },
    { key: "empty", bytes: 0 },
  ]);
});

test("a missing object is not found, and removing it is no error", async () => {
  const bucket = await open(server.address("missing"));
  await bucket.put("there", text("1"), signal);
  const notFound = { fault: "not-found" };
  await expect(bucket.get("no", undefined, signal)).rejects.toMatchObject(notFound);
  await expect(bucket.copy("no", "to", signal)).rejects.toMatchObject(notFound);
  await bucket.remove(["no"], signal);
  await bucket.remove(["no", "there"], signal);
  expect(await keysOf(bucket, { prefix: "" })).toEqual([]);
});

test("keys and prefixes keep their special characters in every call", async () => {
  const bucket = await open(server.address("é 1+1/%41&"));
  const keys = ["a b", "a%2Fb", "a&<b>'\"", "a+b", "a=b?c#d", "ü/(x)*!"];
  for (const key of keys) {
    await bucket.put(`from/${key}`, text(key), signal);
    await bucket.copy(`from/${key}`, `to/${key}`, signal);
    expect(String(await bucket.get(`to/${key}`, undefined, signal))).toBe(key);
  }
  const copies = keys.map((key) => `to/${key}`);
  expect(await keysOf(bucket, { prefix: "to/" })).toEqual(copies);
  expect(await keysOf(bucket, { prefix: "to/", after: "to/a b" })).toEqual(copies.slice(1));
  await bucket.remove(copies, signal);
  expect(await keysOf(bucket, { prefix: "to/" })).toEqual([]);
});

test("a listing stays inside its prefix, and a shallow one has each folder once", async () => {
  const bucket = await open(server.address("shallow"));
  await (await open(server.address("shallow-other"))).put("x", text("1"), signal);
  for (const key of ["a/1", "a/2/3", "b", "c/1"]) await bucket.put(key, text("1"), signal);
  expect(await keysOf(bucket, { prefix: "", isShallow: true })).toEqual(["a/", "b", "c/"]);
  expect(await keysOf(bucket, { prefix: "a/", isShallow: true })).toEqual(["a/1", "a/2/"]);
  expect(await keysOf(bucket, { prefix: "", after: "a/15" })).toEqual(["a/2/3", "b", "c/1"]);
});

test("more than a thousand objects are listed in pages, and removed", async () => {
  const bucket = await open(server.address("many"));
  const keys = Array.from({ length: 1020 }, (_, at) => `k/${String(at).padStart(4, "0")}`);
  for (let at = 0; at < keys.length; at += 30) {
    await Promise.all(keys.slice(at, at + 30).map(async (key) => bucket.put(key, [], signal)));
  }
  expect((await bucket.list({ prefix: "k/" }, signal)).next).toBeDefined();
  expect(await keysOf(bucket, { prefix: "k/", after: "k/0004" })).toEqual(keys.slice(5));
  await removeAll(bucket, keys, signal);
  expect(await keysOf(bucket, { prefix: "" })).toEqual([]);
});

test("a missing bucket and wrong credentials are refused, and never look like a lost object", async () => {
  const refused = { fault: "refused" };
  const missing = await open("s3://no-such-bucket/x");
  await expect(missing.get("a", undefined, signal)).rejects.toMatchObject(refused);
  await expect(missing.list({ prefix: "" }, signal)).rejects.toThrow("The bucket doesn't exist.");
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", "wrong");
  const wrong = await open(server.address("wrong"));
  await expect(wrong.put("a", text("1"), signal)).rejects.toMatchObject(refused);
  await expect(wrong.get("a", undefined, signal)).rejects.toThrow("credentials");
});

test("a call that hangs ends with its signal, and the next one works", async () => {
  const bucket = await open(server.address("hanging"));
  server.proxy.cut();
  const stop = new AbortController();
  const hanging = bucket.put("a", text("1"), stop.signal);
  await until("the request", async () => Promise.resolve(server.proxy.heldBytes.in || undefined));
  stop.abort(new Error("enough"));
  await expect(hanging).rejects.toThrow("enough");
  server.proxy.heal();
  await bucket.put("b", text("2"), signal);
  expect(String(await bucket.get("b", undefined, signal))).toBe("2");
});
