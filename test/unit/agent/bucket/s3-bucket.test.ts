/** What the S3 adapter sends, how it handles unexpected responses, and how it uses connections. */
import { createHash } from "node:crypto";
import { buffer } from "node:stream/consumers";

import { expect, test, vi } from "vitest";

import { md5Of } from "../../../../src/agent/bucket/bodies.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { listAll } from "../../../../src/storage/bucket/bucket.ts";
import { errorXml, mockBucket, reply } from "./mock-store.ts";
import type { Answer } from "./mock-store.ts";

const { signal } = new AbortController();
const long = { timeout: 60_000 };
const md5 = (bytes: Buffer): string => createHash("md5").update(bytes).digest("base64");
const unavailable = { fault: "unavailable" };

test("uploads and deletions have Content-MD5 and no other checksum, in path style", async () => {
  const bodies: Buffer[] = [];
  const [bucket, store] = await mockBucket(async (response, request) => {
    bodies.push(await buffer(request));
    response.setHeader("etag", "1");
    response.end(request.method === "PUT" ? "" : "<DeleteResult><Deleted/></DeleteResult>");
  });
  const buffers = [5, 600_000, 0, 7, 8].map((bytes) => Buffer.alloc(bytes, bytes));
  await bucket.put("a b/ü+", buffers, signal);
  await bucket.remove(["<ü>"], signal);
  await bucket.remove([], signal);
  expect(store.requests.map(({ url }) => url?.split("?")[0])).toEqual([
    "/name/pre/a%20b/%C3%BC%2B",
    "/name/",
  ]);
  expect(bodies[0]?.equals(Buffer.concat(buffers))).toBe(true);
  expect(String(bodies[1])).toContain("<Key>pre/&lt;ü&gt;</Key>");
  expect(store.requests.map(({ headers }) => headers["content-md5"])).toEqual(bodies.map(md5));
  for (const { rawHeaders, headers } of store.requests) {
    expect(rawHeaders.join()).not.toMatch(/checksum|chunked|expect/i);
    expect(headers.authorization).toContain("content-md5");
  }
  expect(store.sockets.size).toBe(1);
});

test("a key can't lead out of the prefix, and a deletion has at most 1000 keys", async () => {
  const [bucket, store] = await mockBucket(reply(200));
  await expect(bucket.remove(["../a"], signal)).rejects.toMatchObject({ fault: "refused" });
  await expect(bucket.remove(Array(1001).fill("a"), signal)).rejects.toThrow("limited number");
  expect(store.requests).toEqual([]);
});

test("a large upload is hashed over many turns of the event loop", async () => {
  let turns = 0;
  const defer = (run: () => void): void => {
    turns += 1;
    setImmediate(run);
  };
  const lane = new WorkBudget({ defer }).lane("background");
  const bytes = Buffer.alloc(32 * 2 ** 20, 1);
  expect(await md5Of([bytes], lane, signal)).toBe(md5(bytes));
  expect(turns).toBeGreaterThanOrEqual(6);
});

const chunked: Answer = (response) => {
  response.write("0123");
  response.end("456789");
};

test.each<[string, Answer]>([
  ["206", reply(206, "3456", { "content-range": "bytes 3-6/10" })],
  ["206 without the size", reply(206, "3456", { "content-range": "bytes 3-6/*" })],
  ["200 with the range", reply(200, "3456", { "content-range": "bytes 3-6/10" })],
  ["200 with the whole object", reply(200, "0123456789")],
  ["200 with the whole object in chunks", chunked],
])("a range is right if the answer is %s", async (_, answer) => {
  const [bucket, store] = await mockBucket(answer);
  expect(String(await bucket.get("a", { position: 3, bytes: 4 }, signal))).toBe("3456");
  expect(store.requests[0]?.headers.range).toBe("bytes=3-6");
});

test("if a server ignores ranges, the end of the object still counts", async () => {
  const [bucket] = await mockBucket(reply(200, "0123456789"));
  expect(String(await bucket.get("a", { position: 8, bytes: 4 }, signal))).toBe("89");
  const beyond = bucket.get("a", { position: 10, bytes: 4 }, signal);
  await expect(beyond).rejects.toMatchObject({ fault: "not-found" });
});

const cutOff: Answer = (response) => {
  response.writeHead(200, { "content-length": 10 }).write("01234", () => response.destroy());
};

test.each<[string, Answer]>([
  ["is cut off", cutOff],
  ["has less than the range", reply(206, "34", { "content-range": "bytes 3-4/10" })],
  ["starts too late", reply(206, "4567", { "content-range": "bytes 4-7/10" })],
  ["doesn't say where it starts", reply(206, "3456")],
])("an answer that %s is never returned", async (_, answer) => {
  const [bucket] = await mockBucket(answer);
  const read = bucket.get("a", { position: 3, bytes: 4 }, signal);
  await expect(read).rejects.toMatchObject(unavailable);
});

function page(keys: readonly string[], end: string): Answer {
  const contents = keys.map((key) => `<Contents><Key>${key}</Key><Size>1</Size></Contents>`);
  return reply(200, `<ListBucketResult>${contents.join("")}${end}</ListBucketResult>`);
}
const more = (token: string): string =>
  `<IsTruncated>true</IsTruncated><NextContinuationToken>${token}</NextContinuationToken>`;

test("a listing goes on after an empty page, and decodes keys only if they are encoded", async () => {
  const pages = [
    page(["pre/a+%2B"], `<EncodingType>url</EncodingType>${more("1/+=")}`),
    page([], more("2")),
    page(["other/x", "pre/b+%2B"], "<IsTruncated>false</IsTruncated>"),
  ];
  const [bucket, store] = await mockBucket((...call) => pages.shift()?.(...call));
  const keys: string[] = [];
  for await (const { key } of listAll(bucket, { prefix: "" }, signal)) keys.push(key);
  expect(keys).toEqual(["a +", "b+%2B"]);
  expect(store.requests[1]?.url).toContain("continuation-token=1%2F%2B%3D");
});

test.each<[string, Answer]>([
  ["has no token", page(["pre/a"], "<IsTruncated>true</IsTruncated>")],
  ["repeats its token", page(["pre/a"], more("same"))],
  ["is half of a document", reply(200, "<ListBucketResult><IsTruncated>false</IsTruncated><Con")],
])("a page that %s is an error", async (_, answer) => {
  const [bucket] = await mockBucket(answer);
  const listed = bucket.list({ prefix: "", page: "same" }, signal);
  await expect(listed).rejects.toMatchObject(unavailable);
});

test("hanging reads don't hold up an upload, and an abort ends their connections", async () => {
  const warnings = vi.spyOn(process, "emitWarning");
  const [bucket, store] = await mockBucket((response, request) => {
    if (request.method === "PUT")
      reply(200, "", { etag: "1", connection: "close" })(response, request);
    else if (request.url?.includes("half")) response.writeHead(200).write("0");
  });
  const stop = new AbortController();
  const reads = Array.from({ length: 64 }, async (_, at) =>
    bucket.get(at % 2 === 0 ? "half" : "none", undefined, stop.signal).catch((e: unknown) => e),
  );
  await expect.poll(() => store.requests.length, long).toBe(64);
  await bucket.put("a", [Buffer.from("x")], signal);
  stop.abort("enough");
  expect(new Set(await Promise.all(reads))).toEqual(new Set(["enough"]));
  await expect.poll(() => store.sockets.size, long).toBe(0);
  expect(warnings).not.toHaveBeenCalled();
  warnings.mockRestore();
});

test("an upload that is refused or aborted half-way ends its connection", async () => {
  const [bucket, store] = await mockBucket((response) => {
    const body = errorXml("AccessDenied");
    response.writeHead(403, { "content-length": body.length }).write(body);
  });
  const large = Array<Buffer>(32).fill(Buffer.alloc(2 ** 20));
  await expect(bucket.put("a", large, signal)).rejects.toMatchObject({ fault: "refused" });
  const stop = new AbortController();
  store.answer = () => stop.abort(new Error("enough"));
  await expect(bucket.put("b", large, stop.signal)).rejects.toThrow("enough");
  for (const request of store.requests) request.resume();
  await expect.poll(() => store.sockets.size, long).toBe(0);
  expect(store.requests.map(({ complete }) => complete)).toEqual([false, false]);
});

test("without DeleteObjects, each object is tried, and the kept ones are named", async () => {
  const [bucket, store] = await mockBucket((response, request) => {
    const single = request.url?.includes("locked")
      ? reply(403, errorXml("AccessDenied"))
      : reply(204);
    (request.method === "POST" ? reply(400, errorXml("NotImplemented")) : single)(
      response,
      request,
    );
  });
  await bucket.remove(["a"], signal);
  const kept = { fault: "refused", keys: ["locked"] };
  await expect(bucket.remove(["locked", "b"], signal)).rejects.toMatchObject(kept);
  expect(store.requests.map(({ method }) => method).join()).toBe("POST,DELETE,DELETE,DELETE");
});

test("after an error in a batch, every object counts as kept that isn't confirmed", async () => {
  const rows = "<Deleted><Key>pre/a</Key></Deleted><Error><Code>AccessDenied</Code></Error>";
  const [bucket] = await mockBucket(reply(200, `<DeleteResult>${rows}</DeleteResult>`));
  await expect(bucket.remove(["a", "b"], signal)).rejects.toMatchObject({ keys: ["b"] });
});

test("NoSuchKey for a listing or a batch points at the endpoint", async () => {
  const [bucket] = await mockBucket(reply(404, errorXml("NoSuchKey")));
  await expect(bucket.list({ prefix: "" }, signal)).rejects.toThrow("--bucket-endpoint");
  await expect(bucket.remove(["a"], signal)).rejects.toThrow("--bucket-endpoint");
});
