/** A queue says when its counts aren't final, because it is still looking for delayed jobs. */
import { expect, onTestFinished, test, vi } from "vitest";

import { queueLines, statusLines } from "../../../../src/cli/proglog/queues/lines.ts";
import { Backlog } from "../../../../src/service/queues/backlog.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

test("counts are marked for as long as the search for delayed jobs takes", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const log = cluster.client().log("jobs", { create: true });
  await log.produce("now");
  await log.produce("later", { delayMs: 3_600_000 });
  const slow = vi.spyOn(Backlog.prototype, "scan").mockReturnValue(new Promise(() => undefined));
  onTestFinished(() => slow.mockRestore());
  const queue = log.queue("work");
  expect(await queue.set({})).toMatchObject({ counting: true });
  const early = await queue.status();
  expect(early.counting).toBe(true);
  expect(await log.queues()).toMatchObject([{ counting: true }]);
  expect(queueLines([early]).join("\n")).toContain("still counting");
  expect(statusLines(early).join("\n")).toContain("not final");

  slow.mockRestore();
  const final = await queue.status();
  expect(final).toMatchObject({ waiting: 1, delayed: 1 });
  expect(final).not.toHaveProperty("counting");
});
