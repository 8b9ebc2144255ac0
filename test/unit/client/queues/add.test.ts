/** Adding jobs with options and ids. */
import { expect, test } from "vitest";

import type { QueueOptions } from "../../../../src/index.ts";
import { all, fail, start } from "./cluster.ts";

async function keyed(options: QueueOptions = {}, nodes = 1) {
  const { cluster, client } = await start({}, nodes);
  const log = client.log<number>("keyed", { create: { keys: true }, json: true });
  return { cluster, client, log, queue: log.queue("q", options) };
}

const id = { key: "ada", unique: true } as const;
const added = (offset: number) => ({ offset, duplicate: false });
const duplicate = (offset: number) => ({ offset, duplicate: true });

test("the first calls create the queue, keep their order, and count for flush", async () => {
  const { log, queue } = await keyed({ from: "latest", priorities: true });
  const calls = [queue.add(0), queue.add(1, { priority: "low" }), queue.add(2)];
  await log.flush();
  expect(await all(queue.waiting())).toMatchObject([{ data: 0 }, { priority: "low" }, { data: 2 }]);
  expect(await Promise.all(calls)).toEqual([0, 1, 2].map(added));
  expect(await queue.addBatch([])).toEqual([]);
});

test("an id is free again once its job is cancelled, erased, dead or done", async () => {
  const { log, queue } = await keyed({ attempts: 1 });
  expect(await queue.job({ key: "ada" })).toBeUndefined();
  await queue.add(0, { ...id, delayMs: 1e6 });
  expect(await queue.add(0, id)).toEqual(duplicate(0));
  await queue.cancel();
  expect(await queue.add(0, id)).toEqual(added(1));
  await log.erase("ada");
  expect(await queue.job({ key: "ada" })).toBeUndefined();
  expect(await queue.add(0, id)).toEqual(added(3));
  queue.work(({ data }) => data || fail("no"), { onError: () => undefined });
  expect(await queue.job({ key: "ada" }, { waitMs: 9000 })).toMatchObject({ state: "dead" });
  expect(await queue.add(1, id)).toEqual(added(4));
  await queue.job(4, { waitMs: 9000 });
  expect(await queue.add(1, id)).toEqual(added(5));
});

test("a running job takes its id, except for waiting and for its own after", async () => {
  const { cluster, queue } = await keyed();
  const answers: unknown[] = [];
  await queue.add(0, id);
  queue.work(async (job) => {
    if (job.offset === 0)
      answers.push(await queue.add(0, id), await queue.add(0, { ...id, after: job }));
    if (job.offset !== 1) return;
    answers.push(await queue.add(0, { ...id, unique: "waiting" }));
    answers.push(await queue.add(0, { ...id, after: job }), (await queue.job(1)).outcome);
  });
  await cluster.until(() => answers.length === 5);
  expect(answers).toEqual([duplicate(0), added(1), added(2), duplicate(2), "done"]);
});

test("a duplicate commits the cursor of its after", async () => {
  const { client, log, queue } = await keyed();
  await client.produceBatch(["a", "a", "b", "b"]);
  const calls = [];
  for await (const record of client.consume({ cursor: "c" })) {
    calls.push(queue.add(0, { key: record.text(), unique: true, after: record }));
    if (calls.length === 4) await Promise.all(calls);
  }
  expect([(await client.cursor("c")).offset, await log.endOffset()]).toEqual([4, 2]);
});

test("a batch adds each free id once, and an atomic append adds nothing", async () => {
  const { client, log, queue } = await keyed();
  const batch = async (keys: string[]) =>
    queue.addBatch(
      keys.map((key) => ({ data: 0, key })),
      { unique: true },
    );
  await batch(["__proto__", "7"]);
  expect(await batch(["a", "7", "a", "b", "__proto__"])).toEqual([
    added(2),
    duplicate(1),
    duplicate(2),
    added(3),
    duplicate(0),
  ]);
  const records = ["c", "7"].map((key) => ({ data: 0, key }));
  await expect(
    client.produceAtomic([{ log, records, unique: { queue: "q" } }]),
  ).rejects.toMatchObject({ code: "key-changed", fields: { taken: [{ key: "7", offset: 1 }] } });
  await expect(
    client.produceAtomic([{ log, records, unique: { queue: "other" } }]),
  ).rejects.toMatchObject({ code: "unknown-queue" });
  await expect(batch(Array.from({ length: 1001 }, (_, at) => `${at}`))).rejects.toThrow(
    "jobs[1000]",
  );
  expect(await log.endOffset()).toBe(4);
});

test("flush waits for the rest of a batch that has a taken id", async () => {
  const { client, log, queue } = await keyed();
  await queue.add(0, id);
  const call = queue.addBatch([{ data: 0 }, { data: 1, key: "bob" }], id);
  await log.flush();
  await client.close();
  expect(await call).toEqual([duplicate(0), added(1)]);
});

test("a hundred racing calls make one job, through elections", async () => {
  const { cluster, log, queue } = await keyed({ create: true }, 3);
  await queue.status();
  const queues = Array.from({ length: 10 }, () => cluster.client().log("keyed").queue("q"));
  for (let round = 0; round < 2; round += 1) {
    const calls = queues.flatMap((one) =>
      queues.map(async () => one.add("1", { ...id, key: `${round}` })),
    );
    await cluster.advance(4 * round);
    const leader = cluster.leader();
    leader?.crash();
    const answers = await Promise.all(calls);
    expect(answers.filter((one) => !one.duplicate || one.offset !== round)).toEqual([added(round)]);
    await leader?.restart();
  }
  expect(await log.endOffset()).toBe(2);
});

test.each([
  [{ priority: 1 }, "priority must be one of"],
  [{ priority: "high" }, "Option priority needs a queue"],
  [{ attempts: 0 }, "attempts must be"],
  [{ backoffMs: "5" }, "backoffMs must be"],
  [{ unique: true }, "Option unique needs a key"],
  [{ unique: "waiting", key: "b" }, "Option unique can't be both"],
  [{ jobId: "a" }, "There is no option jobId"],
])("a batch with %j adds nothing, and names the job", async (wrong, text) => {
  const { log, queue } = await keyed({ create: true });
  await queue.status();
  await expect(
    queue.addBatch([
      { data: 0, ...id },
      { data: 1, ...(wrong as object) },
    ]),
  ).rejects.toThrow(`jobs[1]: ${text}`);
  expect(await log.endOffset()).toBe(0);
});
