/** An ordinary mistake in a call destroys nothing. Both clients share these checks. */
import { afterAll, beforeAll, expect, test } from "vitest";

import type { QueueOptions } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

const refused = { code: "invalid-request", outcome: "not_applied" };
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1 });
});
afterAll(async () => cluster.close());

async function withDelayedJobs(name: string) {
  const log = cluster.client().log(name, { create: true });
  for (const key of ["ann", "bob"]) await log.produce("remind", { key, delayMs: 3_600_000 });
  return log.queue("senders", { create: true });
}

test.each(["cancel", "runNow", "dropDead", "retryDead"] as const)(
  "%s refuses a selection that is missing",
  async (call) => {
    const queue = await withDelayedJobs(call);
    const filters = [
      ...[{ key: undefined }, { offsets: undefined }, { key: "ann", offsets: undefined }],
      ...[{ key: null }, { offsets: null }, { offsets: [undefined] }, { keys: "ann" }],
      ...[undefined, null, "", "ann", 0, [], new Set([0]), Promise.resolve({ key: "ann" })],
    ];
    for (const filter of filters) {
      await expect(queue[call](filter as never)).rejects.toMatchObject(refused);
    }
    expect([await queue[call]({ key: "" }), await queue[call]({ offsets: [] })]).toEqual([0, 0]);
    expect(await queue.status()).toMatchObject({ delayed: 2 });
  },
);

test("a call without a selection changes all jobs", async () => {
  expect(await (await withDelayedJobs("a")).cancel()).toBe(2);
  expect(await (await withDelayedJobs("b")).cancel({})).toBe(2);
  expect(await (await withDelayedJobs("c")).cancel({ timeoutMs: 5000, signal: undefined })).toBe(2);
});

test("only true resets a cursor", async () => {
  const client = cluster.client();
  await client.produce("a");
  await client.setCursor("c", 1);
  const reset = "false" as never;
  await expect(client.setCursor("c", 0, { reset })).rejects.toMatchObject(refused);
});

test("an empty id doesn't stand for any member", async () => {
  await expect(cluster.client().cluster.transferLeader("")).rejects.toMatchObject(refused);
});

test("a worker says once that its options differ from the stored settings", async () => {
  const log = cluster.client().log("options", { create: true });
  await log.queue("senders", { attempts: 3, paused: true }).resume();
  const errorsWith = async (options: QueueOptions): Promise<unknown[]> => {
    const errors: unknown[] = [];
    const onError = (error: unknown): void => void errors.push(error);
    let count = 0;
    await log.produceBatch(["a", "b"]);
    const worker = log.queue("senders", options).work(() => (count += 1), { onError });
    await cluster.until(() => count === 2);
    await cluster.advance(60_000);
    await worker.close();
    return errors;
  };
  expect(await errorsWith({ attempts: 3, paused: true, from: 1, leaseMs: undefined })).toEqual([]);
  expect(await errorsWith({ attempts: 8, order: "key" })).toMatchObject([
    { message: expect.stringContaining(": attempts is 3, not 8. ") as string },
  ]);
});
