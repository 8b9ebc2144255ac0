/** `apply` validates everything before its first change, including rules that mislead. */
import { expect, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";

test.each([
  { cron: "0 3 * * *", timeZone: "BST", dryRun: false },
  { cron: "0 3 * * *", timeZone: "BST", dryRun: true },
  { cron: "0 6 * * ? *", timeZone: "UTC", dryRun: false },
])("apply refuses %j before it changes anything", async ({ dryRun, ...rule }) => {
  await TestCluster.run({ nodes: 1, seed: 1 }, async (cluster) => {
    const client = cluster.client();
    const spec = { logs: { reports: { schedules: { daily: { ...rule, value: "sales" } } } } };
    await expect(client.apply(spec, { dryRun })).rejects.toMatchObject({
      code: "invalid-request",
      outcome: "not_applied",
      message: expect.stringContaining("logs.reports.schedules.daily") as unknown,
    });
    expect((await client.logs()).map(({ name }) => name)).toEqual(["default"]);
  });
});
