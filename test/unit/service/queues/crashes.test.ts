/** Jobs that crash the process of their worker, with or without the leader. */
import { expect, test, vi } from "vitest";

import { crashError, expiryError } from "../../../../src/service/queues/crashes.ts";
import { named, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;

const quick = { leaseMs: 1000, backoffMs: 0 };

/** Kills the node and its workers, and waits until the new leader has given up on them. */
async function crash({ cluster }: World): Promise<void> {
  cluster.node("n1").crash();
  await cluster.node("n1").restart();
  await cluster.until(() => cluster.leader() !== undefined);
  await cluster.advance(1200);
}

/** Job 0 is a suspect with one attempt left. */
async function startWithSuspect(): Promise<World> {
  const world = await start({ ...quick, attempts: 2 });
  await world.add(null);
  for (const worker of ["x", "y"]) {
    expect(await world.take(worker)).toEqual(["0/1"]);
    await crash(world);
  }
  return world;
}

test.each([
  ...[2, 4].map((attempts) => ({ attempts, withLeader: true })),
  ...[2, 4].map((attempts) => ({ attempts, withLeader: false })),
])("only the jobs that crash become dead: %j", async ({ attempts, withLeader }) => {
  const error = withLeader ? crashError : expiryError;
  const world = await start({ ...quick, attempts });
  const places = [named, { ...named, name: "beside" }] as const;
  await world.run(world.queues().put({ ...places[1], settings: { ...quick, attempts } }));
  await world.add("a", "b", null, "b", "c", null);
  for (let round = 0, life = 0; round < 30; round += 1) {
    const worker = `life ${life}`;
    const take = async ({ name }: typeof named) =>
      (await world.takeAll(worker, { name, max: 3 })).jobs;
    const held = [await take(places[0]), await take(places[1])] as const;
    if (held[0].some(({ record }) => [1, 5].includes(record.offset))) {
      life += 1;
      await (withLeader ? crash(world) : world.cluster.advance(1200));
      continue;
    }
    for (const at of [0, 1] as const)
      await world.settle({ ...places[at], done: held[at].map(({ lease }) => lease) }, worker);
  }
  expect((await world.list("dead")).jobs).toMatchObject(
    [1, 5].map((offset) => ({ record: { offset }, attempt: attempts, error })),
  );
  expect(await world.status()).toMatchObject({ done: 4 });
  expect(await world.run(world.queues().status(places[1]))).toMatchObject({ done: 6 });
});

test.each([
  ["the queue's", { attempts: 1 }, {}],
  ["a job's own", {}, { "proglog-attempts": "1" }],
])("%s only attempt isn't repeated after a crash with the leader", async (_, settings, headers) => {
  const world = await start({ ...quick, ...settings });
  await world.add([null, headers]);
  expect(await world.take("x")).toEqual(["0/1"]);
  await crash(world);
  expect(await world.take("y")).toEqual([]);
  expect((await world.list("dead")).jobs).toMatchObject([{ attempt: 1, error: crashError }]);
});

test("an only attempt goes to its worker only once its note is committed", async () => {
  const world = await start({ attempts: 1 });
  await world.take("x");
  await world.add(null);
  world.cluster.leader()?.slowDisk({ ms: 100 });
  expect(await world.take("x")).toEqual(["0/1"]);
  expect(world.core().replica.state.queues.all()[0]?.noted.has(0)).toBe(true);
});

test("a worker hears that its lease has expired only once that is committed", async () => {
  const world = await start(quick);
  await world.add(null);
  await world.take();
  world.cluster.leader()?.slowDisk({ ms: 200 });
  await world.cluster.advance(1010);
  expect(await world.done(0)).toEqual([world.lease(0)]);
  expect(world.core().replica.state.queues.all()[0]?.jobs.parked(0)?.error).toBe(expiryError);
});

test("a suspect stays one when its attempt is interrupted", async () => {
  const world = await startWithSuspect();
  expect(await world.take()).toEqual(["0/2"]);
  await world.fail(0, { error: "A deploy.", interrupted: true });
  const job = world.core().replica.state.queues.all()[0]?.jobs.parked(0);
  expect(job).toMatchObject({ state: "retry", attempts: 1, error: crashError });
});

test("a note that is under way survives a lower leaseMs", async () => {
  const world = await start({ ...quick, leaseMs: 60_000 });
  await world.take("x");
  await world.add([null, { "proglog-attempts": "1" }]);
  world.cluster.leader()?.slowDisk({ ms: 20 });
  await world.set(quick);
  expect(await world.take("x")).toEqual(["0/1"]);
  await world.cluster.advance(300);
  await crash(world);
  expect(await world.take("y")).toEqual([]);
});

test("a lower leaseMs doesn't bring back the note of a job that another worker has now", async () => {
  const world = await start({ ...quick, leaseMs: 60_000, attempts: 1 });
  await world.take("y");
  await world.add(null);
  expect(await world.take("x")).toEqual(["0/1"]);
  await world.set(quick);
  const taking = world.queues().take({ ...named, worker: "y", max: 1, waitMs: 5000 });
  // The leader looks at the rows once in each leaseMs, and so does that while y's note is written.
  await world.cluster.advance(900);
  world.cluster.leader()?.slowDisk({ ms: 100 });
  expect(await world.take("x", { holding: [] })).toEqual([]);
  expect((await world.run(taking)).jobs).toHaveLength(1);
  await world.cluster.advance(600);
  expect(world.core().replica.state.queues.all()[0]?.noted.get(0)?.worker).toBe("y");
  await crash(world);
  expect(await world.take("z")).toEqual([]);
});

test("an only attempt stays noted when its queue's leaseMs is lowered", async () => {
  const world = await start({ leaseMs: 1100, attempts: 1 });
  await world.add(null);
  expect(await world.take("a")).toEqual(["0/1"]);
  await world.cluster.advance(200);
  await world.set({ leaseMs: 1000 });
  await world.cluster.advance(100);
  await crash(world);
  expect(await world.take("y")).toEqual([]);
});

test("an only attempt stays noted when its job is parked to let the floor rise", async () => {
  const world = await start({ ...quick, attempts: 1 });
  world.limit(1, 1000);
  await world.add(null, null, null, null);
  expect(await world.take("a")).toHaveLength(4);
  await world.done(1, 2, 3);
  await world.add(null);
  expect(await world.take("b")).toEqual(["4/1"]);
  await world.done(4);
  const [queue] = world.core().replica.state.queues.all();
  expect(queue?.jobs.parked(0)).toMatchObject({ state: "waiting" });
  await crash(world);
  world.limit(1, 1000);
  await world.cluster.advance(1200);
  expect(await world.take("y")).toEqual([]);
});

test("a healthy queue writes no notes", async () => {
  const world = await start(quick, 3);
  await world.add(null, null);
  await world.take("a", { max: 1 });
  await world.newLeader();
  const change = vi.spyOn(world.core().replica, "change");
  expect(await world.take("a", { holding: [world.lease(0)] })).toEqual(["1/1"]);
  await world.done(0, 1);
  expect(change.mock.calls).toMatchObject([["queues", { type: "done" }, 2]]);
});

test("after one crash, jobs still run together, and new ones need no note", async () => {
  const world = await start(quick);
  await world.add(null, null);
  await world.take("x");
  await crash(world);
  await world.add(null);
  expect(await world.take()).toEqual(["0/1", "1/1", "2/1"]);
  expect([...(world.core().replica.state.queues.get(1)?.noted.keys() ?? [])]).toEqual([0, 1]);
});

test("a crash costs a job nothing once it was given back", async () => {
  const world = await startWithSuspect();
  expect(await world.take()).toEqual(["0/2"]);
  await world.settle({ release: [world.lease(0)] });
  await world.cluster.advance(100);
  await crash(world);
  expect(await world.take("b")).toEqual(["0/2"]);
});

test("a note outlasts a checkpoint", async () => {
  const world = await startWithSuspect();
  await world.take();
  await world.run(world.core().replica.checkpoint(true));
  await crash(world);
  expect(await world.status()).toMatchObject({ dead: 1 });
});

test("a job that runs alone holds up its process for at most five minutes", async () => {
  const world = await startWithSuspect();
  await world.set({ leaseMs: 600_000 });
  await world.add(null);
  expect(await world.take()).toEqual(["0/2"]);
  await world.cluster.advance(290_000);
  expect(await world.take("b@a")).toEqual([]);
  expect(await world.take("b@a", { waitMs: 20_000 })).toEqual(["1/1"]);
});

test("a job whose only attempt has started doesn't run again after its lease", async () => {
  const world = await start({ ...quick, attempts: 1 });
  await world.add(null, null);
  await world.take();
  await world.cluster.advance(1200);
  expect(await world.status()).toMatchObject({ dead: 2 });
});

test("a busy fleet empties one process for a suspect, and the others go on", async () => {
  const world = await start({ ...quick, attempts: 2 });
  const one = { max: 1 };
  await world.add(null, null, null, null, null, null);
  await world.take("lost", one);
  await world.set({ leaseMs: 600_000 });
  await world.take("a", one);
  await world.take("b", one);
  await world.cluster.advance(1200);
  expect(await world.take("a")).toEqual([]);
  expect(await world.take("b", one)).toEqual(["3/1"]);
  await world.done(1);
  expect(await world.take("a")).toEqual(["0/2"]);
  expect(await world.take("c", { workerName: "a" })).toEqual([]);
  expect(await world.take("b", one)).toEqual(["4/1"]);
  await world.done(0);
  expect(await world.take("a")).toEqual(["5/1"]);
});

test.each([
  ["is trimmed", ["2/1"]],
  ["gets more attempts", ["0/2", "2/1"]],
])("no process is emptied for a suspect that %s", async (change, taken) => {
  const world = await start({ ...quick, attempts: 2 });
  await world.add(null, null, null);
  await world.take("lost", { max: 1 });
  await world.set({ leaseMs: 600_000 });
  await world.take("a", { max: 1 });
  await world.cluster.advance(1200);
  expect(await world.take("a")).toEqual([]);
  if (change === "is trimmed") await world.run(world.core().replica.trim([[1, 1]]));
  else await world.set({ attempts: 5 });
  expect(await world.take("a", { waitMs: 5000 })).toEqual(taken);
});

test("many suspects leave half of the workers to other jobs", async () => {
  const world = await start({ ...quick, attempts: 2 });
  await world.add(null, null, null, null);
  await world.take("lost", { max: 3 });
  await world.cluster.advance(1200);
  expect(await world.take("a")).toEqual(["0/2"]);
  expect(await world.take("b")).toEqual(["3/1"]);
});

test("a job stays alone through an election", async () => {
  const world = await start({ leaseMs: 5000, backoffMs: 0, attempts: 2 }, 3);
  await world.add(null);
  await world.take();
  await world.cluster.advance(5200);
  expect(await world.take()).toEqual(["0/2"]);
  await world.newLeader();
  await world.add(null);
  expect(await world.take("a", { holding: [world.lease(0)] })).toEqual([]);
  expect(await world.take("b")).toEqual(["1/1"]);
});

test("a job stays alone when another queue gives up on a last attempt in its process", async () => {
  const world = await start({ ...quick, attempts: 2 });
  const beside = { name: "beside" };
  const put = async (leaseMs: number) =>
    world.run(
      world.queues().put({ ...named, ...beside, settings: { ...quick, attempts: 2, leaseMs } }),
    );
  await put(1000);
  await world.add(null);
  await world.take("x");
  await world.take("y", beside);
  await world.cluster.advance(15_000);
  await put(5000);
  await world.set({ leaseMs: 60_000 });
  expect(await world.take("lost@a", beside)).toEqual(["0/2"]);
  await crash(world);
  expect(await world.take()).toEqual(["0/2"]);
  await world.cluster.advance(5000);
  expect(await world.run(world.queues().status({ ...named, ...beside }))).toMatchObject({
    dead: 1,
  });
  await world.add(null);
  expect(await world.take("b@a")).toEqual([]);
  await world.done(0);
  expect(await world.take("b@a")).toEqual(["1/1"]);
});

/** Job 0 of tenant "a" must run alone. It's set aside, because worker "a" runs job 1. */
async function startWithSuspectAside(settings: object): Promise<World> {
  const world = await start({ ...quick, attempts: 2, ...settings });
  await world.add("a/suspect");
  expect(await world.take("x")).toEqual(["0/1"]);
  await world.set({ leaseMs: 600_000 });
  await world.add("b/running");
  expect(await world.take()).toEqual(["1/1"]);
  await world.cluster.advance(6000);
  expect(await world.take()).toEqual([]);
  return world;
}

test.each([{ tenantSeparator: "/" }, { priorities: true }])(
  "a suspect gets the process that was drained for it, before newer jobs: %j",
  async (settings) => {
    const world = await startWithSuspectAside(settings);
    await world.add(["c/new", { "proglog-priority": "high" }]);
    expect(await world.take()).toEqual([]);
    await world.done(1);
    expect(await world.take()).toEqual(["0/2"]);
    await world.done(0);
    expect(await world.take()).toEqual(["2/1"]);
  },
);

test.each([{ tenantActiveMax: 1 }, { tenantIntervalMs: 5000 }])(
  "a suspect that waits for a process keeps its place within %j",
  async (limit) => {
    const world = await startWithSuspectAside({ tenantSeparator: "/", ...limit });
    const beside = { ...named, name: "beside" };
    await world.run(world.queues().put({ ...beside, settings: {} }));
    await world.add("a/later", "c/other");
    // This keeps the second process from running the suspect.
    expect((await world.takeAll("b", { ...beside, max: 1 })).jobs).toHaveLength(1);
    expect(await world.take("b")).toEqual(["3/1"]);
    await world.done(1);
    expect(await world.take()).toEqual(["0/2"]);
    await world.done(0);
    expect(await world.take("a", { waitMs: 6000 })).toEqual(["2/1"]);
  },
);
