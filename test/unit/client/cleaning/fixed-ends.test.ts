/** A reader whose end is fixed either sees a key that compaction has moved, or is told. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { RecordSearch } from "../../../../src/dashboard/data/search.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { searchPage } from "../../../../src/service/keys/search.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { groupWorld } from "../cursors/group-world.ts";
import { all } from "../queues/cluster.ts";

let directory: string;
let node: EmbeddedNode;
/** The time of the last record. */
let later: Date;

/** Both logs get the keys a, b, c, and later a again. */
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-ends-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  for (const name of ["plain", "compacted"]) {
    const log = node.client.log(name, { create: { compact: name === "compacted" } });
    await log.produceBatch(["a", "b", "c"].map((key) => ({ key, value: "v" })));
    const { timestampMs } = await log.read(2);
    await vi.waitUntil(() => Date.now() > timestampMs + 5);
    await log.produce("v", { key: "a" });
    later = new Date((await log.read(3)).timestampMs);
  }
  await node.client.log("compacted").compact();
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function get(log: string, query: string, accept = "application/json"): Promise<Response> {
  return fetch(`http://${node.httpAddr}/logs/${log}/data?${query}`, { headers: { accept } });
}

test.each([
  ["compacted", "to=3", true],
  ["compacted", "contains=v&from=0&to=3", true],
  ["compacted", "contains=v&from=0&to=1", true],
  ["compacted", "to=4", undefined],
  ["compacted", "contains=v", undefined],
  ["plain", "to=3", undefined],
])("a page of the %s log with %s has keysMayBeMissing: %s", async (log, query, expected) => {
  const page = (await (await get(log, query)).json()) as Record<string, unknown>;
  expect([page["done"], page["keysMayBeMissing"]]).toEqual([true, expected]);
});

test("a page says so even if all records of its range are gone", async () => {
  const page = await (await get("compacted", "to=1")).json();
  expect(page).toMatchObject({ messages: [], keysMayBeMissing: true });
});

test.each(["application/x-ndjson", "text/event-stream"])("%s says so in a header", async (type) => {
  const headerOf = async (log: string, query: string): Promise<string | null> =>
    (await get(log, query, type)).headers.get("x-proglog-keys-may-be-missing");
  expect(await headerOf("compacted", "to=4")).toBe("true");
  expect(await headerOf("compacted", "follow=false")).toBeNull();
  expect(await headerOf("plain", "to=3")).toBeNull();
});

test.each([
  [10, { next: 2, range: { to: 2 } }],
  [1, { next: 1, range: { to: 2 } }],
])("a page without to moves its end if its stream reads on (limit %i)", async (limit, expected) => {
  const log = new MemoryLog();
  const record = { value: Buffer.from("v") };
  log.add(record);
  const stream = log.stream.bind(log);
  log.stream = (request) => {
    log.add(record);
    return stream(request);
  };
  const request = { from: { kind: "earliest" }, to: undefined, limit, bytesMax: 1000 } as const;
  const parts = { clock: { now: () => 0 }, lane: new WorkBudget(systemClock).lane("reads") };
  expect(await searchPage(log, request, parts)).toMatchObject(expected);
});

test.each([
  ["Client", "an offset"],
  ["Client", "a time"],
  ["HttpClient", "an offset"],
  ["HttpClient", "a time"],
])("%s throws after a consumer that ends at %s", async (kind, end) => {
  const warnings: string[] = [];
  const onWarning = (message: string): void => void warnings.push(message);
  const client =
    kind === "Client"
      ? new Client({ servers: [node.rpcAddr], onWarning })
      : (new HttpClient({ servers: [`http://${node.httpAddr}`], onWarning }) as unknown as Client);
  onTestFinished(async () => client.close());
  const log = client.log("compacted");
  await all(client.log("plain").consume({ contains: "x", to: 3 }));
  for (const range of [{}, { to: 4 }, { from: 1, to: 3 }]) await all(log.consume(range));
  await expect(all(log.consume({ to: end === "a time" ? later : 3 }))).rejects.toMatchObject({
    code: "key-changed",
    fields: { compactedOffset: 4 },
  });
  expect(warnings).toEqual([]);
});

test("a consumer doesn't throw for later records until a pass has begun to cover them", async () => {
  const { cluster, log, produce } = await groupWorld({ compact: true });
  await produce(60);
  await log.compact();
  await produce(5);
  expect(await all(log.consume({ to: 60 }))).toHaveLength(50);
  const { replica } = (cluster.leader()?.life ?? expect.unreachable()).core;
  void replica.change("cleaning", { type: "reach", log: 1, reach: 65 });
  await cluster.advance(100);
  await expect(all(log.consume({ to: 60 }))).rejects.toMatchObject({ code: "key-changed" });
  await produce(1);
  await log.compact();
  expect(replica.state.cleaning.compactionOf(1)).toMatchObject({ reach: 66 });
});

test("a consumer throws if an outage hides whether compaction has passed its end", async () => {
  const { cluster, log, produce } = await groupWorld({ compact: true });
  await produce(51);
  await log.compact();
  const records = log.consume({ to: 2 });
  expect((await records.next()).value).toMatchObject({ offset: 1 });
  cluster.leader()?.crash();
  await expect(records.next()).rejects.toMatchObject({ code: "unavailable" });
});

test.each([true, false])("the dashboard's search (with an end: %s)", async (hasEnd) => {
  const logs = (await node.client.logs()).filter(({ name }) => name === "compacted");
  const criteria = { contains: "v", key: "", since: "", until: hasEnd ? later.toISOString() : "" };
  const search = new RecordSearch(logs, criteria, async ({ name }, parameters) => {
    const given = Object.entries(parameters).filter(([, value]) => value !== "");
    return (await get(name, given.map((pair) => pair.join("=")).join("&"))).text();
  });
  await search.run(new AbortController().signal, () => undefined);
  expect([search.matchCount, search.mayLackKeys]).toEqual([hasEnd ? 2 : 3, hasEnd]);
});
