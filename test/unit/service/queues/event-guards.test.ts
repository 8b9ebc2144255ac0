/** The events of a queue with limited permissions or a wrong clock. */
import { expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { LogScope } from "../../../../src/security/log-scope.ts";
import { withoutRefusal } from "../../../../src/wire/call-errors.ts";
import { hourMs, named, start } from "./world.ts";

async function withJob(nodes = 1) {
  const world = await start({}, nodes);
  const client = world.cluster.client();
  await client.createLog("events", { keys: true });
  await world.set({ events: "events" });
  await world.add("ada");
  await world.take();
  return { ...world, client, queue: client.log(named.log).queue(named.name) };
}

test("the setting and a history need the log of events, at every member", async () => {
  const { cluster, run } = await withJob(3);
  for (const name of ["n1", "n2", "n3"]) {
    const { call } = cluster.node(name).life?.core ?? expect.unreachable();
    const endsWith = async (...logs: string[]) => {
      const context = { scope: new LogScope([{ shown: "The token", logs }]) };
      return run(
        Promise.allSettled([
          call("putQueue", { ...named, settings: { events: "events" } }, context),
          call("jobHistory", { ...named, offset: 0 }, context),
        ]),
      );
    };
    const [denied, allowed] = [{ reason: { code: "permission-denied" } }, { status: "fulfilled" }];
    expect(await endsWith("mails")).toMatchObject([denied, denied]);
    expect(await endsWith("mails", "events")).toMatchObject([allowed, allowed]);
  }
});

test("a relay doesn't take a refused history for a refusal of itself", async () => {
  const { queues, run } = await withJob();
  const relayed = run(queues().history({ ...named, offset: 0 }, () => false, {})).catch(
    (error: unknown) => withoutRefusal(ProglogError.from(error)),
  );
  expect(await relayed).toMatchObject({ code: "permission-denied" });
});

test("an atomic append after an election gives its event the job's key", async () => {
  const world = await withJob(3);
  await world.newLeader();
  const { logs } = world.core();
  const parts = [
    { log: "default", count: 1, records: encodeRecords([{ value: Buffer.from("sent") }]) },
  ];
  const job = { log: named.log, queue: named.name, lease: world.lease(0) };
  await world.run(logs.atomic.produce({ parts, job }, {}));
  expect(await world.client.log("events").read(0)).toMatchObject({ key: "ada" });
});

test("no duration is negative after a clock is corrected", async () => {
  const { core, run, queue } = await withJob();
  const { replica } = core();
  const aheadMs = Math.floor(replica.nowMs()) + hourMs;
  const facts = [{ addedAtMs: aheadMs, startedAtMs: aheadMs }];
  await run(replica.change("queues", { type: "done", queue: 1, offsets: [0], facts }));
  const [event] = await queue.history(0);
  expect(event).toMatchObject({ addedAtMs: event?.endedAtMs, startedAtMs: event?.endedAtMs });
});

test("an event wakes a reader that waits for it", async () => {
  const world = await withJob();
  const reading = world.core().logs.records(2).read(0, { waitMs: hourMs });
  await world.cluster.advance(100);
  const startMs = world.core().replica.nowMs();
  await world.done(0);
  expect(await world.run(reading)).toMatchObject({ key: "ada" });
  expect(world.core().replica.nowMs() - startMs).toBeLessThan(1000);
});
