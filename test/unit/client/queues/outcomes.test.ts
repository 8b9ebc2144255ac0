/** How a finished job has ended. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { QueueTable } from "../../../../src/state-machine/queues/table.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { start as startWorld } from "../../service/queues/world.ts";
import { fail, start } from "./cluster.ts";

test("each way to end has its outcome, even after a restart", async () => {
  const { cluster, client } = await start();
  const log = client.log("keyed", { create: { keys: true } });
  await log.produce("before the queue");
  const queue = log.queue("q", { from: "latest", attempts: 1, deadMs: 500, only: "newest" });
  await queue.status();
  await log.produceBatch(["bad", "twice", "twice", "unwanted"].map((key) => ({ key, value: "x" })));
  await log.produceBatch(
    ["later", "erased"].map((key) => ({ key, value: "x" })),
    { delayMs: 1e8 },
  );
  expect(await queue.job(1)).not.toHaveProperty("outcome");
  await queue.cancel({ key: "unwanted", state: "any" });
  await queue.cancel({ key: "later" });
  await log.erase("erased");
  await queue.job(6, { waitMs: Infinity });
  queue.work(({ key }) => key === "bad" && fail("no"), { onError: () => undefined });
  await cluster.advance(2000);
  await cluster.node("n1").stop();
  await cluster.node("n1").restart();
  const jobs = await Promise.all([0, 1, 2, 3, 4, 5, 6].map(async (offset) => queue.job(offset)));
  expect(jobs.map(({ outcome }) => outcome).join()).toBe(
    "skipped,failed,replaced,done,cancelled,cancelled,skipped",
  );
});

test("a call that waits hears that retention has skipped its job", async () => {
  const { client, log, queue } = await start();
  await log.produceBatch(["first"]);
  const waiting = queue.job(0, { waitMs: Infinity });
  for (const text of "abc") await log.produce(text.repeat(500_000));
  await client.createLog("jobs", { retentionBytes: 1, force: true });
  expect(await waiting).toMatchObject({ outcome: "skipped" });
});

async function savedQueue(): Promise<Checkpoint> {
  const world = await startWorld();
  return present(await world.run(world.core().replica.checkpoint(true)), "it can be saved");
}

function tableOf(saved: Checkpoint, isFormat5 = true) {
  const table = new QueueTable(
    saved,
    () => undefined,
    () => (isFormat5 ? 5 : 4),
  );
  const queue = present(table.get(1), "the queue exists");
  return {
    end: (type: "done" | "cancel", offsets: number[]) =>
      table.apply({ type, queue: 1, offsets }, 0),
    outcomes: (...offsets: number[]) => offsets.map((one) => table.outcomeOf(queue, one)).join(),
    save: () => ({ ...saved, ...table.capture() }),
  };
}

test("the newest 100 000 are remembered, and a forgotten one never counts as done", async () => {
  const table = tableOf(await savedQueue());
  table.end("cancel", [...Array(100_249).keys()]);
  for (const one of [tableOf(table.save()), table]) {
    expect(one.outcomes(0)).toBe("cancelled");
    one.end("cancel", [100_249]);
    one.end("done", [100_250]);
    expect(one.outcomes(0, 249, 250, 100_250)).toBe("unknown,unknown,cancelled,done");
    expect(one.save().outcomes.map(({ page }) => page - 1)).toEqual([...Array(400).keys()]);
  }
});

/** The queues as format 4 stores them. */
function inFormat4(saved: Checkpoint): Checkpoint {
  const queues = saved.queues.map(({ first: _, knownFrom: _known, ...row }) => row);
  return { ...saved, queues, outcomes: [] };
}

test("format 4 stores nothing new, and its finished jobs stay unknown", async () => {
  const old = tableOf(inFormat4(await savedQueue()), false);
  old.end("done", [0]);
  old.end("cancel", [300]);
  expect(old.save()).toEqual(inFormat4(old.save()));
  const raised = tableOf(old.save());
  raised.end("done", [301]);
  raised.end("cancel", [1]);
  expect(raised.outcomes(0, 1, 300, 301)).toBe("unknown,cancelled,unknown,done");
});
