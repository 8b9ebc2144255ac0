/** The finding about jobs that their handlers have postponed for hours. */
import { expect, test } from "vitest";

import { JobPage } from "../../../../src/storage/queues/job-page.ts";
import { afterFailure } from "../../../../src/service/queues/attempts.ts";
import { delayed, hourMs, start as startWorld } from "./world.ts";

async function start(nodes: number) {
  const world = await startWorld({ leaseMs: 2000, backoffMs: 0 }, nodes);
  return {
    ...world,
    async finding() {
      const { findings } = await world.cluster.client().cluster.explain();
      return findings.find(({ code }) => code === "jobs-postponed");
    },
    /** Runs job 1, and ends its attempt. */
    async attempt(failure: Parameters<typeof world.fail>[1]) {
      expect((await world.take("a", { max: 1 }))[0]).toMatch(/^1\//);
      await world.fail(1, failure);
    },
  };
}

test("names a job that is postponed again and again, even after an election", async () => {
  const { cluster, add, attempt, finding, newLeader } = await start(3);
  await add(delayed("timer", 72 * hourMs), "stuck");
  await attempt({ retryMs: 1.5 * hourMs });
  await cluster.skip(1.5 * hourMs + 1000);
  expect(await finding()).toBeUndefined();
  await attempt({ interrupted: true });
  await attempt({ retryMs: hourMs });
  await cluster.skip(hourMs);
  await newLeader();
  expect(await finding()).toMatchObject({
    severity: "warning",
    detail:
      "Handlers have postponed 1 job of the queue mails/senders for hours with RetryAfter. " +
      "Job 1 of senders has been postponed for 150 min.",
    action: expect.stringContaining("proglog queues jobs senders --log mails --offset 1") as string,
  });
  await attempt({ error: "down" });
  expect(await finding()).toBeUndefined();
});

test("ignores a long delay, a long backoff, and the time that a job waits for a worker", async () => {
  const { cluster, add, take, fail, finding } = await start(1);
  await add(null, null, delayed(null, 72 * hourMs));
  await take();
  await fail(0, { backoffMs: 72 * hourMs });
  await fail(1, { retryMs: 1000 });
  await cluster.skip(5 * hourMs);
  expect(await finding()).toBeUndefined();
});

test.each([true, false])(
  "a packed page has the same row, if the format stores it: %s",
  (stores) => {
    const context = {
      settings: { attempts: 3, backoffMs: 0, backoffMsMax: 0 },
      ...{ rules: {}, parked: undefined, isSuspect: false, keptLease: "l", nowMs: 7 },
      ...{ random: { next: () => 0 }, storesPostponement: stores },
    };
    const parked = Array.from({ length: 10 }, (_, offset) =>
      afterFailure({ offset, attempt: 1, hash: 3 }, { retryMs: 5 }, context),
    );
    expect(parked[0]?.postponedAtMs).toBe(stores ? 7 : undefined);
    const page = new JobPage({ queue: 1, page: 0, closed: [], parked }).pack();
    expect(JSON.stringify(page.parked)).toBe(JSON.stringify(parked));
  },
);
