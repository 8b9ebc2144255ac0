/** A queue that was created without options takes the first options that it gets. */
import { expect, test } from "vitest";

import { start } from "./cluster.ts";

test("latest is where the log ended when somebody first looked", async () => {
  const { cluster, log } = await start();
  await log.produce("old");
  await log.produce("old and delayed", { delayMs: 500 });
  expect(await log.queue("late", { create: true }).status()).toMatchObject({
    provisional: true,
    delayed: 1,
  });
  await log.produce("new");
  const seen: string[] = [];
  const queue = cluster.client().log("jobs").queue("late", { from: "latest", attempts: 2 });
  for (const name of ["a", "b"]) queue.work((job) => seen.push(job.text()), { name });
  await cluster.advance(2000);
  expect(seen).toEqual(["new"]);
  const status = await queue.status();
  expect(status).toMatchObject({ attempts: 2, done: 1, skipped: 0, waiting: 0, delayed: 0 });
  expect(status).not.toHaveProperty("provisional");
  expect(await queue.job(1)).toMatchObject({ outcome: "skipped" });
});

test.each(["options", "worker", "set"])("after %s, options change nothing", async (first) => {
  const { log, queue } = await start();
  if (first === "options") await log.queue("q", { from: "earliest" }).status();
  else if (first === "set") await queue.set({ backoffMs: 1 });
  else {
    const worker = queue.work(() => undefined);
    await worker.ready;
    await worker.close();
  }
  expect(await log.queue("q", { attempts: 2 }).status()).toMatchObject({ attempts: 5 });
});

test("of a look and two sets of options at once, one set counts as a whole", async () => {
  const { log } = await start();
  const all = [{ create: true }, { attempts: 2 }, { backoffMs: 7 }];
  await Promise.all(all.map(async (options) => log.queue("raced", options).status()));
  const { attempts, backoffMs } = await log.queue("raced").status();
  expect(["2 1000", "5 7"]).toContain(`${attempts} ${backoffMs}`);
});
