/** What a worker does if a handler's value can't be stored, or not at once. */
import { expect, test } from "vitest";

import { start } from "./cluster.ts";

const wait = { waitMs: 60_000 };

async function withResults(deliveryTimeoutMs = 60_000, attempts = 1) {
  const { cluster, client: operator } = await start({ attempts });
  const [warnings, errors]: [string[], unknown[]] = [[], []];
  const client = cluster.client({
    deliveryTimeoutMs,
    onWarning: (text) => void warnings.push(text),
  });
  const [log, results] = [client.log("jobs"), client.log("results", { create: { keys: true } })];
  const queue = log.queue("q", { results });
  const onError = (error: unknown): void => void errors.push(error);
  return { cluster, operator, client, log, results, queue, warnings, errors, onError };
}

test.each(["deleted", "replaced"])("a log that is %s ends the worker, and no job", async (how) => {
  const { cluster, operator, queue, errors, onError } = await withResults(60_000, 2);
  const worker = queue.work(
    async ({ offset }) => cluster.clock.sleep(offset === 0 ? 100 : 60_000).then(() => "sent"),
    { concurrency: 2, onError },
  );
  await worker.ready;
  await operator.deleteLog("results");
  if (how === "replaced") await operator.createLog("results", { keys: true });
  await queue.addBatch(["a", "b", "c"].map((data) => ({ data })));
  await cluster.advance(12_000);
  expect(errors).toMatchObject([{ code: "unknown-log" }]);
  await expect(worker.closed).rejects.toThrow("in the log results");
  expect(await queue.status()).toMatchObject({ waiting: 3, workers: [] });
  expect(await queue.job(0)).toMatchObject({ attempt: 0 });
  await expect(queue.work(() => "sent", { onError }).ready).rejects.toThrow("the log results");
});

test.each([
  ["timeoutMs", 60_000, 0],
  ["the client's deliveryTimeoutMs", 300, 1],
])("a result may wait for longer than %s", async (_, deliveryTimeoutMs, errorCount) => {
  const { cluster, queue, results, errors, onError } = await withResults(deliveryTimeoutMs);
  await queue.add("x");
  const handler = (): string => {
    cluster.leader()?.slowDisk({ ms: 2000 });
    return "sent";
  };
  queue.work(handler, { timeoutMs: 100, onError });
  await cluster.advance(500);
  cluster.leader()?.healDisk();
  await cluster.advance(5000);
  expect([await results.endOffset(), errors.length]).toEqual([1, errorCount]);
});

test("a full disk doesn't make a handler run again", async () => {
  const { cluster, queue, onError } = await withResults(300);
  await queue.add("x");
  let runs = 0;
  queue.work(async () => cluster.clock.sleep(3000).then(() => (runs += 1)), { onError });
  await cluster.advance(200);
  cluster.leader()?.fillDisk();
  await cluster.advance(6000);
  cluster.leader()?.healDisk();
  expect((await queue.result(0, wait)).record?.text()).toBe("1");
});

test("a value is stored after a refused append, and warned of after one that succeeds", async () => {
  const { client, queue, warnings } = await withResults();
  const seats = client.log("seats", { create: { keys: true } });
  await queue.addBatch([{ data: "ada" }, { data: "bob" }]);
  queue.work(async (after) =>
    seats.produce("x", { key: "k", ifUnchanged: { k: null }, after }).then(
      () => "booked",
      () => "taken",
    ),
  );
  expect((await queue.result(1, wait)).record?.text()).toBe("taken");
  expect(warnings).toEqual([expect.stringContaining("already finished the job")]);
});

test("a worker without the option stores results only if its client expects them", async () => {
  const { log, queue, results, warnings } = await withResults();
  await queue.add("x");
  for (const name of ["q", "other"]) {
    const each = log.queue(name, { from: "earliest" });
    each.work(() => "sent");
    await each.job(0, wait);
  }
  expect((await queue.result(0, wait)).record?.text()).toBe("sent");
  expect([await results.endOffset(), warnings]).toEqual([1, []]);
});

test("a log without keys is refused before any job runs or is awaited", async () => {
  const { client, log, onError } = await withResults();
  const queue = log.queue("q", { results: client.log("plain", { create: true }) });
  await queue.add("x");
  await expect(queue.work(() => "x", { onError }).ready).rejects.toThrow("setting keys");
  await expect(queue.result(0, wait)).rejects.toMatchObject({ code: "keys-not-kept" });
});
