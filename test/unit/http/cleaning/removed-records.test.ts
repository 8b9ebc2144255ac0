/** Reads over REST of a log with holes. */
import { expect, test } from "vitest";

import { HolesInLog } from "../../../support/holes-in-log.ts";
import { call, expectProblem, jsonOf, startGateway } from "../harness.ts";

const far = 4_000_000_000;
const streamTypes = ["application/x-ndjson", "text/event-stream"];

async function world() {
  const gateway = await startGateway();
  return { gateway, holes: new HolesInLog(gateway.node).add(far, "a", 3, "b", 2) };
}

const left = [
  { offset: far, message: "a" },
  { offset: far + 4, message: "b" },
  { offset: far + 6, message: "", isRemoved: true, headers: { "proglog-removed": "true" } },
];

test("a page leaves removed records out, except for the log's last offset", async () => {
  const { gateway } = await world();
  const page = await jsonOf(await call(gateway, "/Data"));
  expect(page).toMatchObject({ messages: left, next: far + 7 });
  expect(JSON.stringify(page).match(/isRemoved/g)).toHaveLength(1);
  expect(JSON.stringify(page)).not.toContain("isNull");
});

test("a search that ends inside a hole is done", async () => {
  const { gateway } = await world();
  gateway.node.list = async () => ({ records: [], next: far + 7, ...gateway.node.bounds() });
  const page = await jsonOf(await call(gateway, `/Data?from=0&to=${far + 2}`));
  expect(page).toMatchObject({ messages: [left[0]], next: far + 2, done: true });
});

test.each(streamTypes)("%s leaves them out too, and its limit counts records", async (accept) => {
  const { gateway } = await world();
  const text = await (await call(gateway, "/Data?limit=3", { headers: { accept } })).text();
  expect(text.match(/\{.*\}/g)?.map((line) => JSON.parse(line) as unknown)).toMatchObject(left);
});

test("a removed record is a stub with a tag of its own, so a cache drops its copy", async () => {
  const gateway = await startGateway();
  const { node } = gateway;
  new HolesInLog(node).add("secret", "b");
  const etag = (await call(gateway, "/Data?offset=0")).headers.get("etag") ?? "";
  Object.assign(node.batches[0] ?? {}, { records: Buffer.alloc(0) });
  const answer = await call(gateway, "/Data?offset=0", { headers: { "if-none-match": etag } });
  expect([answer.status, answer.headers.get("cache-control")]).toEqual([200, "no-cache"]);
  expect(await jsonOf(answer)).toMatchObject({ offset: 0, message: "", isRemoved: true });
  const headers = { accept: "application/octet-stream" };
  const raw = await call(gateway, "/Data?offset=0", { headers });
  expect([raw.headers.get("x-proglog-removed"), await raw.text()]).toEqual(["true", ""]);
});

test.each(["application/json", ...streamTypes])("%s checks purgeCount", async (accept) => {
  const { gateway, holes } = await world();
  holes.purgeCount = 2;
  const read = async (count: string): Promise<Response> =>
    call(gateway, `/Data?limit=1&purgeCount=${count}`, { headers: { accept } });
  await expectProblem(await read("1"), 410, "tombstones-purged");
  await expectProblem(await read("-1"), 400, "invalid-request");
  expect(await (await read("2")).text()).toContain('"message":"a"');
});
