/** A job that must run alone, beside jobs that wait for other jobs. */
import { expect, test } from "vitest";

import { named, start } from "./world.ts";

const children = { ...named, name: "children" };

/** Two queues have the jobs 0 to 2. The first of `named` are suspects with one attempt left. */
async function startWithSuspects(max = 1, nodes = 1) {
  const world = await start({ leaseMs: 1000, backoffMs: 0, attempts: 2 }, nodes);
  await world.run(world.queues().put({ ...children, settings: { leaseMs: 600_000 } }));
  await world.add(null, null, null);
  await world.take("lost", { max });
  await world.cluster.advance(15_000);
  await world.set({ leaseMs: 600_000 });
  return {
    ...world,
    takeChild: async () => world.take("child@a", { ...children, max: 1 }),
    async wait(more = {}) {
      const request = { ...children, offset: 2, waitMs: 60_000, waiter: "a", ...more };
      // The call ends with the cluster.
      world
        .queues()
        .findJob(request)
        .catch(() => undefined);
      await world.cluster.advance(100);
    },
    async held() {
      const { findings } = await world.cluster.client().cluster.explain();
      return findings.find(({ code }) => code === "process-held")?.detail;
    },
  };
}

test("a job that runs alone holds its process until it waits, and a finding says so", async () => {
  const world = await startWithSuspects();
  expect(await world.take()).toEqual(["0/2"]);
  expect(await world.takeChild()).toEqual([]);
  expect(await world.held()).toContain('"a" (running job 0 of mails/senders');
  await world.wait();
  expect([await world.takeChild(), await world.takeChild()]).toEqual([["0/1"], ["1/1"]]);
  expect(await world.held()).toBeUndefined();
});

test.each([
  ["of another process", { waiter: "b" }],
  ["that began before the job", { waitedMs: 5000 }],
  ["that is over", { waitMs: 10 }],
])("a job stays alone despite a wait %s", async (_, wait) => {
  const world = await startWithSuspects();
  await world.take();
  await world.wait(wait);
  expect(await world.takeChild()).toEqual([]);
});

test("a suspect starts once all jobs of the process wait, and then holds it", async () => {
  const world = await startWithSuspects();
  await world.take("child@a", { ...children, max: 2 });
  await world.wait();
  expect(await world.take()).toEqual([]);
  expect(await world.held()).toContain('"a" (draining for job 0 of mails/senders');
  await world.wait();
  await world.wait();
  expect(await world.take()).toEqual(["0/2"]);
  expect(await world.takeChild()).toEqual([]);
});

test("a waiting suspect gets another one of its queue beside it only if it may need it", async () => {
  const world = await startWithSuspects(3);
  expect(await world.take()).toEqual(["0/2"]);
  await world.wait();
  await world.wait({ ...named, waiter: "without jobs" });
  expect(await world.take("a", { waitMs: 500 })).toEqual([]);
  await world.wait(named);
  expect(await world.take("a", { waitMs: 500 })).toEqual(["1/2"]);
});

test("a wait from before an election counts for the new leader", async () => {
  const world = await startWithSuspects(1, 3);
  await world.take();
  await world.newLeader();
  await world.take("a", { holding: [world.lease(0)] });
  await world.wait({ waitedMs: 20_000 });
  expect(await world.takeChild()).toEqual(["0/1"]);
});

test("a program finishes suspects that wait for its own other jobs", async () => {
  const { cluster, status } = await startWithSuspects(3);
  const client = cluster.client();
  const charges = client.log("charges", { create: true });
  charges.queue("q").work(() => undefined);
  client
    .log(named.log)
    .queue(named.name)
    .work(async () => {
      const { offset } = await charges.produce("charge");
      await charges.queue("q").job(offset, { waitMs: Infinity });
    });
  await cluster.advance(10_000);
  expect(await status()).toMatchObject({ done: 3 });
});
