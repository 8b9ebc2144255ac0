/** How a client asks for pages of keys: its checks, short pages, and servers that can't answer. */
import { expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { ReplicatedLogs } from "../../../../src/service/logs/replicated-logs.ts";
import { ReplicatedLog } from "../../../../src/service/records/replicated-log.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { manualHttp, shown, watch } from "../fetch/manual-http.ts";

test.each([
  { limit: 0 },
  { limit: 1001 },
  { limit: 1.5 },
  { limit: null },
  { after: 7 },
  { after: "\ud83d" },
  { keyPrefix: null },
  { reverse: "false" },
  { before: 1 },
  { timeoutMs: -1 },
  { onInvalid: () => undefined },
  "prefix",
])("listKeys refuses %o without a request", async (options) => {
  const { client, requests } = manualHttp();
  const listing = client.listKeys(options as never);
  await expect(listing).rejects.toMatchObject({ code: "invalid-request" });
  expect(requests).toEqual([]);
});

test.each([{ before: -1 }, { before: "7" }, { before: 2 ** 53 }, { after: "a" }, { limit: 0 }])(
  "history refuses %o",
  async (options) => {
    const reading = manualHttp()
      .client.stream("a")
      .history(options as never);
    await expect(reading).rejects.toMatchObject({ code: "invalid-request" });
  },
);

test("asks again after an empty page, with a new timeout for each request", async () => {
  const { client, next } = manualHttp();
  const listing = watch(client.listKeys({ keyPrefix: "a", reverse: true, timeoutMs: 500 }));
  await (await next(400)).answer({ messages: [], next: "ay" });
  const second = await next(400);
  expect(second.query).toMatchObject({ keyPrefix: "a", reverse: "true", after: "ay" });
  await second.answer({ messages: [shown(3)], next: "ax" });
  expect(listing.value).toMatchObject({ records: [{ offset: 3 }], next: "ax" });
});

test("a history goes on from an empty page's next, not from its own before", async () => {
  const { client, next } = manualHttp();
  watch(client.stream("a").history({ before: 50 }));
  await (await next()).answer({ messages: [], next: 9 });
  expect((await next()).query).toMatchObject({ before: "9" });
});

test("a listing refuses a topic with several partitions", async () => {
  const { client, next } = manualHttp();
  const refused = expect(client.log("clicks").listKeys()).rejects.toThrow("clicks~0");
  const headers = { "x-proglog-log": "1", "x-proglog-partitions": "3" };
  await (await next()).respond(Response.json({}, { headers }));
  await refused;
});

test("a typed history skips the copy of an erasure's tombstone", async () => {
  const { client, next } = manualHttp();
  const reading = watch(client.log("default", { json: true }).stream("a").history());
  const copy = { ...shown(2), key: "a", message: "", headers: { "proglog-erased": "true" } };
  const messages = [copy, { ...shown(1), key: "a", message: 7 }];
  await (await next()).answer({ messages, next: null });
  expect(reading.value).toMatchObject({ records: [{ offset: 1, data: 7 }], next: null });
});

test("a signal ends a run of empty pages", async () => {
  const { client, next } = manualHttp();
  const stop = new AbortController();
  const reading = watch(client.stream("a").history({ signal: stop.signal }));
  await (await next()).answer({ messages: [], next: 9 });
  expect((await next()).query).toMatchObject({ key: "a", before: "9" });
  stop.abort("enough");
  await expect.poll(() => reading.error).toBe("enough");
});

test("an answer without next isn't taken for the last page", async () => {
  const { client, next } = manualHttp();
  const listing = watch(client.listKeys());
  await (await next()).answer({ messages: [] });
  await (await next(100)).answer({ messages: [shown(1)], next: null });
  expect(listing.value?.records).toHaveLength(1);
});

test.each(["internal", "data-damaged"] as const)("passes over a server with %s", async (code) => {
  const { client, next } = manualHttp();
  const listing = watch(client.listKeys());
  await (await next()).refuse(code);
  const second = await next(100);
  expect(second.line).toBe("b GET /logs/default/keys");
  await second.answer({ messages: [shown(1)], next: null });
  expect(listing.value?.records).toHaveLength(1);
});

test.each([
  [["data-damaged", "internal", "data-damaged"], "data-damaged"],
  // The second server may have an intact copy once it's back.
  [["data-damaged", "unavailable", "data-damaged"], undefined],
] as const)("after %j, the error is %s", async (codes, code) => {
  const { client, next } = manualHttp();
  const listing = watch(client.listKeys());
  for (const refusal of codes) await (await next(200)).refuse(refusal);
  expect((listing.error as ProglogError | undefined)?.code).toBe(code);
});

test("waits for the only server with an intact copy, which is avoided after a silence", async () => {
  const { client, clock, requests, probes } = manualHttp();
  const listing = watch(client.listKeys({ timeoutMs: 30_000 }));
  const isAtA = ({ line }: { line: string }): boolean => line.startsWith("a ");
  // Server a leaves its first request, and the questions whether it's alive, without an answer.
  for (let step = 0; step < 100 && !listing.isDone; step += 1) {
    await clock.advance(100);
    for (const probe of probes.filter((one) => !isAtA(one)))
      await probe.respond(new Response("", { headers: { "x-proglog-term": "1" } }));
    for (const asked of requests.slice(1))
      await (isAtA(asked)
        ? asked.answer({ messages: [], next: null })
        : asked.refuse("data-damaged"));
  }
  expect(requests.filter((asked) => !isAtA(asked)).length).toBeGreaterThan(1);
  expect(listing).toEqual({ isDone: true, value: { records: [], next: null } });
});

test("in a TestCluster, a page waits for the one node that can read it", async () => {
  const cluster = await TestCluster.start();
  onTestFinished(async () => cluster.close());
  const log = cluster.client().log("users", { create: { keys: true } });
  await log.produce("v", { key: "ann" });
  const listKeys = vi.spyOn(ReplicatedLog.prototype, "listKeys");
  const { contexts: nodes } = vi.spyOn(ReplicatedLogs.prototype, "records").mock;
  onTestFinished(() => void vi.restoreAllMocks());
  let refusals = 0;
  listKeys.mockImplementation(async () => {
    if (nodes.at(-1) !== nodes[0]) throw new ProglogError("data-damaged", "The record is damaged.");
    if ((refusals += 1) <= 30) throw new ProglogError("unavailable", "The index isn't ready.");
    return Promise.resolve({ records: [], next: null });
  });
  expect(await log.listKeys({ timeoutMs: 300_000 })).toEqual({ records: [], next: null });
});

test("in a TestCluster, a page comes from the one node that can read it", async () => {
  const cluster = await TestCluster.start();
  onTestFinished(async () => cluster.close());
  const log = cluster.client().log("users", { create: { keys: true } });
  await log.produce("v", { key: "ann" });
  // Followers are asked first.
  const damaged = new ProglogError("data-damaged", "The record is damaged.");
  const listKeys = vi.spyOn(ReplicatedLog.prototype, "listKeys");
  onTestFinished(() => listKeys.mockRestore());
  listKeys.mockRejectedValueOnce(damaged).mockRejectedValueOnce(damaged);
  expect(await log.listKeys()).toMatchObject({ records: [{ key: "ann" }], next: null });
  listKeys.mockRejectedValue(damaged);
  await expect(log.listKeys()).rejects.toMatchObject({ code: "data-damaged" });
  expect(listKeys).toHaveBeenCalledTimes(7);
  expect((await log.stream("ann").history()).records[0]?.text()).toBe("v");
});
