/** An erasure covers the results of the key's jobs, and nothing else in their log. */
import { describe, expect, test } from "vitest";

import { start } from "./world.ts";

const settings = { keys: true, tombstoneMs: 0 };
const key = "acme-corp/1";

async function startQueues() {
  const world = await start(settings, { nodes: 1 });
  const client = world.cluster.client();
  const logOf = (name: string) => client.log(name, { create: settings });
  /** Starts a queue, whose handler returns the name of its log. */
  const work = (jobs: string, results: string, ms = 0) => {
    const queue = logOf(jobs).queue("q", { results: logOf(results), create: true });
    const handle = async (): Promise<string> => {
      await world.cluster.clock.sleep(ms);
      return `secret of ${jobs}`;
    };
    queue.work(handle, { onError: () => undefined });
    return queue;
  };
  const textsOf = async (name: string, wanted = key): Promise<string[]> =>
    (await logOf(name).stream(wanted).read()).records.map((record) => record.text());
  const finish = async (queue: ReturnType<typeof work>, wanted = key): Promise<void> => {
    await queue.result((await queue.add("job", { key: wanted })).offset, { waitMs: 5000 });
  };
  return { ...world, logOf, work, textsOf, finish };
}

describe.each(["key", "prefix"])("by %s", (kind) => {
  const erase = async ({ logOf }: Awaited<ReturnType<typeof startQueues>>) =>
    kind === "key" ? logOf("users").erase(key) : logOf("users").erase({ keyPrefix: "acme-corp/" });

  test("is done only when the results are gone, and the results of those", async () => {
    const world = await startQueues();
    const queue = world.work("users", "files");
    world.work("files", "thumbnails");
    await world.finish(queue);
    await world.cluster.until(async () => (await world.textsOf("thumbnails")).length > 0);
    await world.cluster.client().createLog("thumbnails", { tombstoneMs: 20_000 });
    expect(await erase(world)).not.toHaveProperty("remains");
    expect([await world.textsOf("files"), await world.textsOf("thumbnails")]).toEqual([[], []]);
    await world.untilErased("values-removed");
    expect(await world.filesWith("secret")).toEqual([]);
    await world.untilErased();
    expect(await world.filesWith("acme-corp/")).toEqual([]);
  });

  test("covers a result that has outlived its job, or is stored during the call", async () => {
    const world = await startQueues();
    const queue = world.work("users", "files", 5);
    await world.finish(queue);
    await world.logOf("users").trim("latest");
    for (let afterMs = 0; afterMs < 16; afterMs += 1) {
      await erase(world);
      await world.cluster.advance(50);
      expect(await world.textsOf("files"), `after ${afterMs} ms`).toEqual([]);
      await queue.add("job", { key });
      await world.cluster.advance(afterMs);
    }
  });

  test("leaves a record that another writer stores just before the tombstone", async () => {
    const world = await startQueues();
    const queue = world.work("users", "files");
    for (let afterMs = 0; afterMs < 12; afterMs += 0.5) {
      await world.logOf("files").erase(key);
      await world.finish(queue);
      const erasing = erase(world);
      await world.cluster.advance(afterMs);
      await Promise.all([erasing, world.logOf("files").produce("other", { key })]);
      await world.cluster.advance(50);
      expect(await world.textsOf("files"), `after ${afterMs} ms`).toContain("other");
    }
  });

  test("leaves a key that has other records there, and says so", async () => {
    const world = await startQueues();
    const [own, other] = [world.work("users", "files"), world.work("orders", "files")];
    await world.finish(own);
    await world.finish(other, "acme-corp/order");
    await erase(world);
    expect(await world.textsOf("files")).toEqual([]);
    await world.finish(own);
    await world.finish(other);
    const remains = [expect.stringContaining("results in the log files")];
    expect(await erase(world)).toMatchObject({ remains });
    expect((await world.erasures()).at(-1)).toMatchObject({ remains });
    await world.untilErased();
    expect(await world.textsOf("files")).toEqual(["secret of users", "secret of orders"]);
    expect(await world.textsOf("files", "acme-corp/order")).toEqual(["secret of orders"]);
  });

  test("leaves the results of a deleted queue, which may be another log's", async () => {
    const world = await startQueues();
    await world.finish(world.work("users", "files"), "other");
    await world.finish(world.work("orders", "files"));
    await world.call("deleteQueue", { log: "orders", name: "q" });
    const answer = await erase(world);
    expect(await world.textsOf("files")).toEqual(["secret of orders"]);
    expect(answer.remains).toEqual([expect.stringContaining("results in the log files")]);
  });

  test("leaves what further queues have made of other records", async () => {
    const world = await startQueues();
    const [own, other] = [world.work("users", "files"), world.work("orders", "files")];
    world.work("files", "thumbnails");
    world.work("thumbnails", "icons");
    const [expired, order] = ["acme-corp/expired", "acme-corp/order"];
    const hasIcon = async (wanted: string) => (await world.textsOf("icons", wanted)).length > 0;
    await world.finish(other, expired);
    await world.cluster.until(async () => hasIcon(expired));
    await world.logOf("files").trim("latest");
    await world.finish(own);
    await world.finish(other, order);
    await world.cluster.until(async () => (await hasIcon(order)) && hasIcon(key));
    await erase(world);
    for (const one of [expired, order]) await world.logOf("users").erase(one);
    for (const log of ["thumbnails", "icons"]) {
      const texts = await Promise.all([key, expired, order].map((one) => world.textsOf(log, one)));
      expect(texts.map(({ length }) => length)).toEqual([0, 1, 1]);
    }
  });

  test("leaves the result of a job without a key, whose name looks like the key", async () => {
    const world = await startQueues();
    const queue = world.work("users", "files");
    const { record } = await queue.result((await queue.add("job")).offset, { waitMs: 5000 });
    const name = record?.key ?? "";
    const users = world.logOf("users");
    await (kind === "key" ? users.erase(name) : users.erase({ keyPrefix: name.slice(0, -1) }));
    expect(await world.textsOf("files", name)).toEqual(["secret of users"]);
  });

  test("leaves the jobs that other results have become, and their events", async () => {
    const world = await startQueues();
    const [own, other] = [world.work("users", "files"), world.work("orders", "files")];
    const [expired, order] = ["acme-corp/expired", "acme-corp/order"];
    await world.cluster.client().createLog("events", settings);
    const next = world.logOf("files").queue("next", { events: "events" });
    const worker = next.work(() => undefined);
    await world.finish(other, expired);
    await world.cluster.until(async () => (await world.textsOf("events", expired)).length > 0);
    await worker.close();
    await world.logOf("files").trim("latest");
    await world.finish(own);
    await world.finish(other, order);
    await erase(world);
    expect(await Array.fromAsync(next.jobs())).toMatchObject([{ key: order }]);
    expect(await world.textsOf("events", expired)).toHaveLength(1);
  });

  test("ends in queues that form a circle", async () => {
    const world = await startQueues();
    await world.logOf("files").queue("q").set({ results: "users" });
    await world.logOf("users").queue("q").set({ results: "files" });
    await world.add(`${key}=secret`);
    await erase(world);
    await world.untilErased();
    expect(await world.filesWith("acme-corp/")).toEqual([]);
  });
});

test("a prefix covers the events that have outlived their jobs", async () => {
  const world = await startQueues();
  await world.cluster.client().createLog("events", settings);
  const queue = world.logOf("users").queue("q", { events: "events" });
  queue.work(() => undefined);
  await queue.add("job", { key });
  await world.cluster.until(async () => (await world.textsOf("events")).length > 0);
  await world.logOf("users").trim("latest");
  await world.cluster.until(() => world.core().replica.logs.bytesOf(world.id) === 0);
  expect((await world.logOf("users").erase({ keyPrefix: "acme-corp/" })).keys).toBe(1);
  expect(await world.textsOf("events")).toEqual([]);
});

test("a log of results is shared, whichever of its names the other queue uses", async () => {
  const world = await startQueues();
  await world.finish(world.work("users", "files"));
  await world.logOf("orders").queue("q").set({ results: "files~0" });
  const { remains } = await world.logOf("users").erase(key);
  expect(remains).toEqual([expect.stringContaining("results in the log files")]);
});

test("the result of a job that was added after the tombstone stays", async () => {
  const world = await startQueues();
  const queue = world.work("users", "files");
  await world.finish(queue);
  const { queues } = world.core();
  const end = queues.endErasedJobs.bind(queues);
  queues.endErasedJobs = async (log, ...rest) => {
    if (log === world.id) {
      queues.endErasedJobs = end;
      await world.finish(queue);
    }
    return end(log, ...rest);
  };
  await world.logOf("users").erase(key);
  expect(await world.textsOf("files")).toEqual(["secret of users"]);
});
