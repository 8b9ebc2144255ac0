/** How `result()` finds a result, with and without the job's record and the leader's search. */
import { expect, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { start } from "./cluster.ts";

async function withResults() {
  const { cluster, client } = await start();
  const log = client.log("reports", { create: { keys: true } });
  const results = client.log("results", { create: { keys: true } });
  const queue = log.queue("q", { results });
  await queue.addBatch([
    { data: "a", key: "ada" },
    { data: "b", key: "ada" },
    { data: "c" },
    { data: "none", key: "ada" },
  ]);
  queue.work((job) => (job.text() === "none" ? undefined : job.text()));
  await cluster.advance(1000);
  const search = vi.spyOn(present(cluster.leader()?.life, "it runs").core.queues, "findResult");
  const textOf = async (offset: number, timeoutMs?: number) =>
    (await log.queue("q", { results }).result(offset, { timeoutMs })).record?.text();
  return { cluster, client, log, search, textOf };
}

test("a result outlasts the record of its job", async () => {
  const { cluster, client, log, textOf } = await withResults();
  // With this record, the erasure leaves the key's results alone.
  await client.log("results").produce("about somebody else", { key: "ada" });
  await log.erase("ada");
  await cluster.until(async () => (await log.read(1)).key === undefined);
  expect(await textOf(1)).toBe("b");
  await client.createLog("reports", { retentionMs: 1000, force: true });
  await cluster.advance(120_000);
  await expect(textOf(3)).rejects.toMatchObject({ code: "offset-trimmed" });
  expect([await textOf(1), await textOf(2)]).toEqual(["b", "c"]);
});

test("a result is erased with the key of its job", async () => {
  const { cluster, log, textOf } = await withResults();
  await log.erase("ada");
  await cluster.until(async () => (await log.read(1)).key === undefined);
  expect([await textOf(1), await textOf(2)]).toEqual([undefined, "c"]);
});

test("a search goes on where the leader says, until its time is over", async () => {
  const { search, textOf } = await withResults();
  search.mockResolvedValueOnce({ offset: null, next: 1 });
  expect(await textOf(1)).toBe("b");
  expect(search.mock.lastCall?.[0]).toMatchObject({ key: "ada", from: 1 });
  search.mockResolvedValue({ offset: null, next: 1 });
  await expect(textOf(1, 50)).rejects.toMatchObject({ code: "unavailable" });
});

test.each(["not-found", "permission-denied"] as const)(
  "after %s, the client searches",
  async (code) => {
    const { search, textOf } = await withResults();
    search.mockRejectedValue(new ProglogError(code, "No."));
    expect([await textOf(1), await textOf(3)]).toEqual(["b", undefined]);
    expect(search).toHaveBeenCalledOnce();
  },
);

test.each(["ada", undefined])("a result may look like any event (key: %s)", async (key) => {
  const { client, log } = await start();
  const results = client.log<object>("results", { create: { keys: true }, json: true });
  const queue = log.queue("q", { results });
  const rest = { attempt: 1, outcome: "dead", addedAtMs: 1, endedAtMs: 2 };
  const values = [
    { queue: "q", offset: 0, ...rest },
    { queue: "other", offset: 1, ...rest, ticket: 42 },
    { queue: "q", offset: 7, ...rest },
  ];
  await queue.addBatch(values.map((data) => ({ data, key })));
  queue.work((job) => job.json() as object);
  for (const [offset, value] of values.entries())
    expect((await queue.result(offset, { waitMs: 10_000 })).record?.data).toEqual(value);
});
