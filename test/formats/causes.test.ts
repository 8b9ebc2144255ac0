/** Events have causes, and queues have tenants, from format 10 on (write-causes.ts). */
import { describe, expect, test } from "vitest";

import { ask, everything, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import type { Saved } from "./write-events.ts";

let answers: Saved;

/** Members make events from entries, so each event must be the one that its release has made. */
async function expectEverything({ httpAddr }: Addresses): Promise<void> {
  const logs = await everything(httpAddr);
  for (const [log, { records }] of Object.entries(answers.logs))
    expect(logs[log]?.records).toEqual(records);
  const queues = await queuesOf(httpAddr);
  for (const [path, { queue, dead }] of Object.entries(answers.queues)) {
    const stored = without(queue, "oldestMs", "workers", "counting", "tenantLimited");
    expect(queues[path]).toMatchObject({ queue: stored, dead });
  }
}

/** The queue takes the settings for tenants, obeys them, and stores the next cause. */
async function expectGoesOn(node: Addresses): Promise<void> {
  await expectEverything(node);
  const path = "/logs/jobs-after/queues/senders";
  const send = async (request: string, body?: object) => ask(node.httpAddr, request, body);
  await send(`PUT ${path}`, { tenantSeparator: "/", tenantActiveMax: 1 });
  const taken: Answer[] = [];
  for (let nth = 0; nth < 2; nth += 1) {
    const { jobs } = await send(`POST ${path}/take`, { worker: "w", max: 1, waitMs: 30_000 });
    taken.push(...(jobs as Answer[]));
  }
  expect(taken.map(({ key }) => key)).toEqual(["a/1", "b/3"]);
  const failed = [{ lease: taken[0]?.["lease"], error: "no\n--\nError [EPIPE]" }];
  await send(`POST ${path}/settle`, { worker: "w", failed });
  const { events } = await send(`GET ${path}/jobs/1/history`);
  expect(events).toMatchObject([{ error: "no", errorDetails: "Error [EPIPE]" }]);
}

describe.each([
  [9, undefined, undefined],
  [10, "/", "TypeError\ncaused by Error [ECONNREFUSED]: refused"],
])("format %i", (format, separator, errorDetails) => {
  unpackForEach(`${format}-causes`, (given) => (answers = given as Saved));

  test("a directory has everything, and goes on", async () => {
    const saved = await checkpointOf("data");
    expect(saved.format).toBe(format);
    expect(saved.queues.map(({ settings }) => settings.tenantSeparator)).toEqual([separator]);
    const event = answers.logs["events-after"]?.records[0]?.["message"] as Answer;
    expect([event["error"], event["errorDetails"]]).toEqual(["fetch failed", errorDetails]);
    await withNode("data", expectGoesOn, await serveBucket(pathOf("bucket")));
  });

  test.each(["file", "bucket"])("a restore from a %s has everything", async (source) => {
    const options = await serveBucket(pathOf("bucket"));
    const flags = [options.bucket, "--bucket-endpoint", options.bucketEndpoint];
    await restore(...(source === "file" ? [pathOf("all.backup")] : flags));
    await withNode("new", expectGoesOn, source === "file" ? {} : options);
  });
});
