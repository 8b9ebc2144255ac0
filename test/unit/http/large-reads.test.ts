/** How many pages and large records the gateway reads at the same time. */
import { expect, test } from "vitest";

import { Semaphore } from "../../../src/common/semaphore.ts";
import { call, eventually, expectProblem, jsonOf, RawClient, startGateway } from "./harness.ts";

const oneAtOnce = { largeReadsInFlightMax: 1, largeReadsWaitingMax: 1 };

test("pages beyond the limit wait in a queue, and get 429 if it is full", async () => {
  const gateway = await startGateway({ largeReadsInFlightMax: 2, largeReadsWaitingMax: 2 });
  gateway.node.pausePages();
  const answers = Array.from({ length: 5 }, async () => call(gateway, "/Data"));
  const refused = await Promise.race(answers);
  expect(refused.headers.get("retry-after")).toMatch(/^\d+$/);
  await expectProblem(refused, 429, "overloaded");
  expect(gateway.node.openPages).toBe(2);
  gateway.node.resumePages();
  const statuses = (await Promise.all(answers)).map(({ status }) => status);
  expect(statuses.sort()).toEqual([200, 200, 200, 200, 429]);
});

test("a client that disconnects frees its place, and leaves the queue", async () => {
  const gateway = await startGateway(oneAtOnce);
  gateway.node.pausePages();
  const request = "GET /Data HTTP/1.1\r\nHost: a\r\n\r\n";
  const client = new RawClient(gateway.port).send(request.repeat(2));
  await eventually(() => gateway.node.openPages === 1, "a page is read");
  client.socket.destroy();
  await eventually(() => gateway.node.openPages === 0, "the page is no longer read");
  gateway.node.resumePages();
  expect((await call(gateway, "/Data")).status).toBe(200);
  expect(gateway.node.pagesAsked).toBe(2);
});

test("reading many pages from memory doesn't block the event loop", async () => {
  const gateway = await startGateway();
  gateway.node.add({ value: Buffer.alloc(1_000_000, "x") });
  const request = "GET /Data HTTP/1.1\r\nHost: a\r\n\r\n";
  const client = new RawClient(gateway.port).send(request.repeat(200));
  await eventually(() => gateway.node.pagesAsked > 0, "the first is read");
  client.socket.destroy();
  expect((await call(gateway, "/Data")).status).toBe(200);
  expect(gateway.node.pagesAsked).toBeLessThan(200);
});

test("large records wait in the same queue, and small ones don't", async () => {
  const gateway = await startGateway(oneAtOnce);
  gateway.node.add({ value: Buffer.from("small") }, { value: Buffer.alloc(20_000, "x") });
  gateway.node.pausePages();
  const page = call(gateway, "/Data?limit=1&consistency=local");
  await eventually(() => gateway.node.openPages === 1, "the only place is taken");
  const answers = [call(gateway, "/Data?offset=1"), call(gateway, "/Data?offset=1")];
  await expectProblem(await Promise.race(answers), 429, "overloaded");
  expect(await jsonOf(await call(gateway, "/Data?offset=0"))).toMatchObject({ message: "small" });
  gateway.node.resumePages();
  expect((await page).status).toBe(200);
  const statuses = (await Promise.all(answers)).map(({ status }) => status);
  expect(statuses.sort()).toEqual([200, 429]);
});

test("pages that wait for the leader don't delay large records or local pages", async () => {
  const gateway = await startGateway(oneAtOnce);
  gateway.node.add({ value: Buffer.alloc(20_000, "x") });
  gateway.node.pausePages();
  const page = call(gateway, "/Data");
  await eventually(() => gateway.node.openPages === 1, "a page waits");
  expect((await call(gateway, "/Data?offset=0")).status).toBe(200);
  gateway.node.resumePages();
  expect((await page).status).toBe(200);
});

test("work in a queue starts in order, within the limit, and only if its client is still connected", async () => {
  const queue = new Semaphore({ placesMax: 1, waitingMax: 9 });
  const started: string[] = [];
  const ends = new Map<string, () => void>();
  const run = async (name: string, signal = new AbortController().signal): Promise<void> =>
    queue.run(signal, async () => {
      started.push(name);
      await new Promise<void>((resolve) => ends.set(name, resolve));
    });
  const gone = new AbortController();
  const works = [run("a"), run("b"), run("c", gone.signal), run("d")];
  ends.get("a")?.();
  await works[0];
  works.push(run("e"));
  gone.abort(new Error("gone"));
  await expect(works[2]).rejects.toThrow("gone");
  expect(started).toEqual(["a", "b"]);
  ends.get("b")?.();
  await works[1];
  expect(started).toEqual(["a", "b", "d"]);
  ends.get("d")?.();
  await works[3];
  ends.get("e")?.();
  await works[4];
  expect(started).toEqual(["a", "b", "d", "e"]);
  expect(queue.hasPlace).toBe(true);
});

test("pages and searches that wait for the bucket delay no page of local records", async () => {
  const gateway = await startGateway({ largeReadsInFlightMax: 1 });
  const { node } = gateway;
  node.add({ value: Buffer.from("evicted") }, { value: Buffer.from("local") });
  const list = node.list.bind(node);
  const bucket = { answer: (): void => undefined, coldCount: 0 };
  const answered = new Promise<void>((resolve) => (bucket.answer = resolve));
  node.list = async (request) => {
    if (request.from.kind === "earliest") {
      bucket.coldCount += 1;
      await request.beforeCold?.();
      await answered;
    }
    return list(request);
  };
  const kinds = ["consistency=local", "consistency=linearizable", "contains=l"];
  const cold = kinds.map(async (kind) => call(gateway, `/Data?${kind}`).catch(() => undefined));
  await eventually(() => bucket.coldCount === kinds.length, "all wait");
  for (const kind of kinds) expect((await call(gateway, `/Data?from=1&${kind}`)).status).toBe(200);
  bucket.answer();
  await Promise.all(cold);
});
