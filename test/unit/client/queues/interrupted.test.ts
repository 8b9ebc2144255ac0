/** What becomes of a job whose handler is stopped, or runs during a rewind. */
import { expect, test } from "vitest";

import { start } from "./cluster.ts";

const quiet = { onError: () => undefined };

/** Starts a job in a client of its own. Its handler takes a minute, and ignores its signal. */
async function startJob(queueOptions: { attempts?: number }, jobOptions = {}) {
  const world = await start({ ...queueOptions, leaseMs: 2000 });
  const { cluster, queue } = world;
  const starts: number[] = [];
  const handler = async ({ attempt }: { attempt: number }) => {
    if (starts.push(attempt) === 1) await cluster.clock.sleep(60_000);
  };
  const client = cluster.client();
  const worker = client.log("jobs").queue("q").work(handler, quiet);
  await queue.add("pay", jobOptions);
  await cluster.until(() => starts.length === 1);
  queue.work(handler, quiet);
  return { ...world, client, worker, starts };
}

type Started = Awaited<ReturnType<typeof startJob>>;

const stops: [string, (started: Started) => Promise<unknown>][] = [
  ["the worker closes", async ({ worker }) => worker.close({ graceMs: 0 })],
  ["its client closes", async ({ client }) => client.close()],
  [
    "its lease ends in an outage",
    async ({ cluster }) => {
      cluster.node("n1").crash();
      await cluster.advance(3000);
      await cluster.node("n1").restart();
    },
  ],
];

test.each(stops)("an only attempt makes its job dead if %s", async (_, stop) => {
  for (const [queueOptions, jobOptions] of [
    [{ attempts: 1 }, {}],
    [{}, { attempts: 1 }],
  ] as const) {
    const started = await startJob(queueOptions, jobOptions);
    await stop(started);
    await started.cluster.advance(5000);
    expect(started.starts).toEqual([1]);
    expect(await started.queue.job(0)).toMatchObject({
      state: "dead",
      error: expect.stringMatching(/^The attempt was interrupted\. .* only attempt/),
    });
  }
});

test.each(stops)("a job with two attempts loses none if %s", async (_, stop) => {
  const started = await startJob({ attempts: 2 });
  await started.queue.pause();
  await stop(started);
  await started.cluster.advance(1000);
  expect(await started.queue.job(0)).toMatchObject({
    state: "waiting",
    error: expect.stringMatching(/^The attempt was interrupted\./),
  });
  await started.queue.resume();
  await started.until("done", 1);
  expect(started.starts).toEqual([1, 1]);
});

test("a job keeps running during a rewind to a later offset, and starts once", async () => {
  const { cluster, queue, starts, until } = await startJob({ attempts: 1 });
  await queue.add("later");
  await until("done", 1);
  expect(await queue.rewind(1)).toMatchObject({ rewoundTo: 1, skipped: 0 });
  await cluster.advance(61_000);
  expect(starts).toHaveLength(3);
  expect(await queue.job(0)).toMatchObject({ outcome: "done" });
});

test("a rewind that skips a running job aborts its handler, and counts it", async () => {
  const { cluster, queue } = await start({ create: true });
  let signal: AbortSignal | undefined;
  queue.work(async (job) => cluster.clock.sleep(60_000, (signal = job.signal)), quiet);
  await queue.add("stale");
  await cluster.until(() => signal !== undefined);
  expect(await queue.rewind("latest")).toMatchObject({ skipped: 1 });
  await cluster.advance(1000);
  expect(signal?.aborted).toBe(true);
});

test("an only attempt that succeeds during a long outage is done", async () => {
  const { cluster, queue, starts } = await startJob({ attempts: 1 });
  await cluster.advance(59_500);
  cluster.node("n1").crash();
  await cluster.advance(10_000);
  await cluster.node("n1").restart();
  await cluster.advance(5000);
  expect(starts).toEqual([1]);
  expect(await queue.job(0)).toMatchObject({ outcome: "done" });
});
