/** A queue neither repeats finished jobs nor loses dead ones, unless it's told to. */
import { expect, test } from "vitest";

import type { QueueOptions } from "../../../../src/index.ts";
import { all, simulated } from "./world.ts";

const dayMs = 86_400_000;
const fail = (): never => {
  throw new Error("refused");
};

async function mailWorld(create: true | { retentionMs: number } = true) {
  const world = await simulated();
  const { cluster, connect } = world;
  const log = world.client.log("mails", { create });
  const queue = (name: string, options: QueueOptions = {}) =>
    connect()
      .log("mails")
      .queue(name, { create: true, ...options });
  /** Adds a job, and runs it until it's done or dead. */
  async function run(name: string, handler: () => void, options: QueueOptions = {}) {
    const own = log.queue(name, { attempts: 1, ...options });
    const worker = own.work(handler, { onError: () => undefined });
    await own.job((await own.add("mail")).offset, { waitMs: 10_000 });
    await worker.close();
  }
  /** The time passes while the node is stopped, because that is quick to simulate. */
  async function wait(ms: number) {
    const [node] = cluster.nodes;
    await node?.stop();
    await cluster.advance(ms);
    await node?.restart();
    await cluster.advance(30_000);
  }
  const start = async () => (await world.client.logs({ prefix: "mails" }))[0]?.startOffset;
  return { ...world, log, queue, run, wait, start };
}

const repeats = { code: "unsafe-change", message: expect.stringContaining("latest") as unknown };

test("a new queue needs from once a job is done, even after its queue is deleted", async () => {
  const { client, log, queue, run, wait } = await mailWorld();
  await run("senders", () => undefined);
  await expect(queue("mailers").status()).rejects.toMatchObject(repeats);
  await log.queue("senders").delete();
  await wait(1000);
  await expect(queue("senders").work(fail, { onError: () => 0 }).closed).rejects.toMatchObject(
    repeats,
  );
  expect(await log.queues()).toEqual([]);
  expect(await queue("all", { from: "earliest" }).status()).toMatchObject({ waiting: 1 });
  expect(await queue("new", { from: "latest" }).status()).toMatchObject({ waiting: 0 });
  await client.deleteLog("mails");
  await client.createLog("mails");
  await queue("senders").status();
});

test("dead and cancelled jobs count as finished, and unstarted ones don't", async () => {
  const { log, queue } = await mailWorld();
  const first = log.queue("first");
  await first.add("later", { delayMs: dayMs });
  await first.add("now");
  await first.status();
  await queue("second").status();
  await queue("second").delete();
  await queue("second").status();
  await first.cancel();
  await expect(queue("third").status()).rejects.toMatchObject(repeats);

  const other = await mailWorld();
  await other.run("senders", fail);
  await expect(other.queue("mailers").status()).rejects.toMatchObject(repeats);
});

test("a dead job stays, unless its queue has deadMs", async () => {
  const { queue, run, wait } = await mailWorld();
  await run("keeps", fail);
  await run("drops", fail, { from: "latest", deadMs: 14 * dayMs });
  await wait(24 * dayMs);
  expect(await queue("keeps").status()).toMatchObject({ deadMs: 0, dead: 1 });
  expect(await queue("drops").status()).toMatchObject({ dead: 0 });
});

test("a dead job delays retention for 14 days, and isn't counted as skipped", async () => {
  const { queue, run, wait, start } = await mailWorld({ retentionMs: dayMs });
  await run("senders", fail);
  await wait(13 * dayMs);
  await run("senders", fail);
  expect(await start()).toBe(0);
  await wait(2 * dayMs);
  expect(await start()).toBe(1);
  expect(await queue("senders").status()).toMatchObject({ dead: 1, skipped: 0 });
});

test("an old dead job stays while an earlier job keeps its record", async () => {
  const { log, queue, run, wait, start } = await mailWorld({ retentionMs: dayMs });
  await log.queue("senders", { attempts: 1 }).add("reminder", { delayMs: 100 * dayMs });
  await run("senders", fail);
  await wait(20 * dayMs);
  expect([await start(), (await all(queue("senders").dead())).length]).toEqual([0, 1]);
});

test.for([
  [{ attempts: 1 }, { attempts: 2 }],
  [{ order: "key" }, { order: "none" }],
] as const)("a worker with %o refuses a queue with %o", async ([wanted, stored]) => {
  const { log, queue } = await mailWorld();
  await log.produce("payout");
  const strict = queue("payers", wanted);
  await strict.status();
  await queue("payers").set(stored);
  await expect(strict.work(fail, { onError: () => 0 }).ready).rejects.toThrow("Call set(");
  await strict.set(wanted);
  const worker = strict.work(() => undefined);
  expect(await strict.job(0, { waitMs: 10_000 })).toMatchObject({ outcome: "done" });
  await worker.close();
});

test("a worker with laxer options runs with the stored settings", async () => {
  const { log, queue } = await mailWorld();
  await log.produce("payout");
  await queue("payers", { attempts: 1 }).status();
  const lax = queue("payers", { attempts: 3, order: "none" });
  const worker = lax.work(() => undefined, { onError: () => 0 });
  expect(await lax.job(0, { waitMs: 10_000 })).toMatchObject({ outcome: "done" });
  await worker.close();
});

test("apply doesn't create a queue that repeats jobs, even with force", async () => {
  const { client, log, run } = await mailWorld();
  await run("senders", () => undefined);
  const renamed = { logs: { mails: { queues: { mailers: {} } } } };
  await expect(client.apply(renamed, { force: true, prune: true })).rejects.toMatchObject(repeats);
  expect(await log.queues()).toMatchObject([{ name: "senders" }]);
});

test("no job with one attempt runs twice if its worker dies", async () => {
  const { cluster, connect, log, queue } = await mailWorld();
  await log.produceBatch(Array<string>(100).fill("payout"));
  const runs: number[] = [];
  const dying = connect();
  const pay = async ({ offset }: { offset: number }) => {
    runs.push(offset);
    if (runs.length < 50) return;
    cluster.partition([dying]);
    await new Promise(() => undefined);
  };
  const payers = dying.log("mails").queue("payers", { attempts: 1 });
  payers.work(pay, { concurrency: 10, onError: () => 0 });
  await cluster.advance(1000);
  queue("payers").work(({ offset }) => void runs.push(offset), { concurrency: 10 });
  await cluster.advance(60_000);
  expect(runs.sort((one, other) => one - other)).toEqual([...Array(100).keys()]);
});
