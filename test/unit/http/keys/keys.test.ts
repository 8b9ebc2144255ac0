/** Reading and appending by key over HTTP. */
import { expect, test } from "vitest";

import { keyConditionsMax } from "../../../../src/common/api/keys/keys.ts";
import {
  call,
  expectProblem,
  jsonOf,
  post,
  readerOf,
  readUntil,
  startGateway,
} from "../harness.ts";
import type { Gateway } from "../harness.ts";

const ndjson = { accept: "application/x-ndjson" };
const events = { accept: "text/event-stream" };

function add(gateway: Gateway, ...keys: readonly string[]): void {
  for (const key of keys) gateway.node.add({ value: Buffer.from("x"), key });
}

/** Makes each batch report its progress, as if a second had passed since the last one. */
function reportAll({ node }: Gateway): void {
  let nowMs = 0;
  node.progressClock = { now: () => (nowMs += 1000) };
}

test("a page has only the wanted records, and moves on past the others", async () => {
  const gateway = await startGateway();
  add(gateway, "order-7", "order-8", "customer", "order-7", "", "other");
  const found = async (query: string): Promise<unknown[]> => {
    const page = await jsonOf(await call(gateway, `/Data?${query}`));
    const messages = page["messages"] as readonly { readonly offset: number }[];
    return [...messages.map(({ offset }) => offset), page["next"]];
  };
  expect(await found("key=order-7")).toEqual([0, 3, 6]);
  expect(await found("key=order-7&limit=1")).toEqual([0, 1]);
  expect(await found("key=order-7&from=1")).toEqual([3, 6]);
  expect(await found("keyPrefix=order-")).toEqual([0, 1, 3, 6]);
  expect(await found("key=")).toEqual([4, 6]);
  expect(await found("key=none")).toEqual([6]);
  expect(await found("key=order-7&cursor=till")).toEqual([0, 3, 6]);
});

test("only one of key and keyPrefix can be given, and not with offset", async () => {
  const gateway = await startGateway();
  add(gateway, "a");
  for (const query of [
    "key=a&keyPrefix=a",
    "key=a&key=b",
    "offset=0&key=a",
    "offset=0&keyPrefix=",
  ]) {
    for (const headers of [{}, ndjson]) {
      const response = await call(gateway, `/Data?${query}`, { headers });
      await expectProblem(response, 400, "invalid-request");
    }
  }
  gateway.node.keepsKeys = false;
  for (const headers of [{}, ndjson, events]) {
    const response = await call(gateway, "/Data?key=a", { headers });
    await expectProblem(response, 409, "keys-not-kept");
  }
});

test("an NDJSON stream by key says where to continue, even if nothing matches", async () => {
  const gateway = await startGateway();
  add(gateway, "a", "b", "a", "b");
  const ended = await call(gateway, "/Data?key=a", { headers: ndjson });
  const lines = (await ended.text()).trim().split("\n");
  expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([
    { offset: 0, key: "a" },
    { offset: 2, key: "a" },
    { next: 4 },
  ]);
  reportAll(gateway);
  const stop = new AbortController();
  const following = { headers: ndjson, signal: stop.signal };
  const reader = readerOf(await call(gateway, "/Data?key=a&from=latest&follow=true", following));
  add(gateway, "b");
  expect(await readUntil(reader, "\n")).toBe('{"next":5}\n');
  add(gateway, "a");
  expect(await readUntil(reader, "\n")).toContain('{"offset":5,');
  stop.abort();
});

test("an event stream by key sends ids without data, for readers that reconnect", async () => {
  const gateway = await startGateway();
  add(gateway, "b", "b", "b");
  reportAll(gateway);
  const stop = new AbortController();
  const { signal } = stop;
  const path = "/Data?key=a&from=-1";
  const reader = readerOf(await call(gateway, path, { headers: events, signal }));
  // `from=-1` counts from the log's end, so the reader must learn the offset before the log grows.
  expect(await readUntil(reader, "id: 2\n\n")).toBe("id: 1\n\nid: 2\n\n");
  add(gateway, "b");
  expect(await readUntil(reader, "\n\n")).toBe("id: 3\n\n");
  const browser = { ...events, "user-agent": "Mozilla/5.0" };
  const shown = readerOf(await call(gateway, path, { headers: browser, signal }));
  const named = "event: progress\ndata:\nid: 3\n\n";
  expect(await readUntil(shown, named)).toContain(named);
  add(gateway, "a");
  expect(await readUntil(shown, '"key":"a"')).toContain("id: 4\ndata: ");
  stop.abort();
});

test("an append with ifUnchanged is refused if a key has newer records", async () => {
  const gateway = await startGateway();
  add(gateway, "order-7", "__proto__");
  const changed = { message: 1, ifUnchanged: { "order-7": null } };
  expect(await expectProblem(await post(gateway, changed), 412, "key-changed")).toMatchObject({
    key: "order-7",
    lastOffset: 0,
    outcome: "not_applied",
    retryable: false,
  });
  const proto = '{"message":1,"ifUnchanged":{"order-7":0,"__proto__":null}}';
  expect(await expectProblem(await post(gateway, proto), 412, "key-changed")).toMatchObject({
    key: "__proto__",
    lastOffset: 1,
  });
  const met = '{"messages":[1,2],"key":"c","ifUnchanged":{"order-7":0,"__proto__":1,"c":null}}';
  expect((await post(gateway, met)).status).toBe(201);
  const again = encodeURIComponent('{"c":2}');
  const raw = { method: "POST", headers: { "content-type": "text/plain" }, body: "x" };
  const refused = await call(gateway, `/Data?ifUnchanged=${again}`, raw);
  expect(await expectProblem(refused, 412, "key-changed")).toMatchObject({ lastOffset: 3 });
  gateway.node.keepsKeys = false;
  await expectProblem(await post(gateway, changed), 409, "keys-not-kept");
});

test("ifUnchanged must be an object of offsets, with a limited number of keys", async () => {
  const gateway = await startGateway();
  const many = Array.from({ length: keyConditionsMax + 1 }, (_, at) => [String(at), null]);
  const wrong = ["[]", "null", "7", '{"a":"1"}', '{"a":-1}', '{"a":1.5}', '{"\\ud800":null}'];
  for (const value of [...wrong, JSON.stringify(Object.fromEntries(many))]) {
    const refused = await post(gateway, `{"message":1,"ifUnchanged":${value}}`);
    expect(await expectProblem(refused, 400, "invalid-request")).toMatchObject({
      field: "ifUnchanged",
    });
  }
  const most = Object.fromEntries(many.slice(1));
  expect((await post(gateway, { message: 1, ifUnchanged: most })).status).toBe(201);
});
