/** What metrics and findings say about work queues. */
import { expect, onTestFinished, test } from "vitest";

import { boundedReadingOf } from "../../../../src/agent/node-metrics.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { explainStalled } from "../../../../src/service/explain/reader-findings.ts";
import { Queues } from "../../../../src/service/queues/queues.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

const named = { log: "default", name: "q" };

async function start() {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const { core, process: clock } = cluster.leader()?.life ?? expect.unreachable();
  const run = async <T>(call: Promise<T>): Promise<T> => {
    let isOver = false;
    const ending = call.finally(() => (isOver = true));
    await cluster.until(() => isOver);
    return ending;
  };
  return { clock, core, run, client: cluster.client() };
}

test("skipped jobs are a warning while the queue is still at the start of its log", async () => {
  const { core, run, client } = await start();
  const findings = async () =>
    (await client.cluster.explain()).findings.filter(({ code }) => code !== "no-workers");
  await client.produceBatch(["a", "b", "c"]);
  await run(core.queues.put({ ...named, settings: {} }));
  expect(await findings()).toEqual([]);
  await run(core.replica.trim([[0, 2]]));
  expect(await findings()).toMatchObject([{ code: "jobs-skipped", severity: "warning" }]);
  const { jobs } = await run(core.queues.take({ ...named, worker: "a", max: 1 }));
  await run(core.queues.settle({ ...named, worker: "a", done: jobs.map(({ lease }) => lease) }));
  expect(await findings()).toMatchObject([{ code: "jobs-skipped", severity: "info" }]);
});

test("a scrape reads only the queues with the largest backlogs", async () => {
  const { clock, core, run, client } = await start();
  await client.produceBatch(["a", "b", "c"]);
  for (const from of [3, 0, 2, 1]) {
    await run(core.queues.put({ ...named, name: `from-${from}`, from, settings: {} }));
  }
  const text = await run(boundedReadingOf(core, clock, 20));
  expect(text.match(/(?<=state="waiting"\} )\d+/g)).toEqual(["3", "2"]);
  expect(text).toContain("\nproglog_series_left_out 14\n");
});

test("a queue that can't park its next job is reported as stalled", async () => {
  const { clock, core, run } = await start();
  core.queues.close();
  const { replica, logs } = core;
  const queueLimits = { aheadMax: 10, parkedMax: 1 };
  const random = { next: () => 0, uuid: () => "" };
  const queues = new Queues({
    clock,
    random,
    logger: { warn: () => undefined, error: () => undefined },
    replica,
    logs,
    queueLimits,
  });
  onTestFinished(() => queues.close());
  const record = { value: Buffer.from("x"), headers: { "proglog-delay-ms": "86400000" } };
  await run(core.log.produce({ records: encodeRecords([record, record]) }));
  await run(queues.put({ ...named, settings: {} }));
  await run(queues.take({ ...named, worker: "a", max: 1, waitMs: 1000 }));
  expect(explainStalled(queues.troubles())).toMatchObject([{ code: "queue-stalled" }]);
});

test("a new leader starts many queues in several turns, and lists them all", async () => {
  const { clock, core, run } = await start();
  const names = Array.from({ length: 300 }, (_, at) => `q${at}`);
  await run(
    Promise.all(names.map(async (name) => core.queues.put({ ...named, name, settings: {} }))),
  );
  core.queues.close();
  const { replica, logs } = core;
  const random = { next: () => 0, uuid: () => "" };
  const queues = new Queues({
    clock,
    random,
    logger: { warn: () => undefined, error: () => undefined },
    replica,
    logs,
  });
  onTestFinished(() => queues.close());
  queues.stepOf({ log: "default", queue: "q0", lease: "" });
  const started = replica.state.queues.all().filter(({ onChange }) => onChange !== undefined);
  expect(started.length).toBeLessThan(names.length);
  expect((await run(queues.list({}, () => true))).queues).toHaveLength(names.length);
});
