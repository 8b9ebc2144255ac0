/** Transactions under contention, faults and limits, in simulated time. */
import { expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { json } from "../../../../src/index.ts";
import type { Transaction } from "../../../../src/index.ts";
import { Dispatcher } from "../../../../src/service/queues/dispatcher.ts";
import { refusedWith } from "../../../support/refused.ts";
import { endsOf, range, simulated, textsOf } from "../pipelines/fixture.ts";

const key = "k";

async function start() {
  const scene = await simulated();
  await scene.client.createLog("a", { keys: true });
  return { ...scene, log: scene.client.log("a") };
}

test.each([
  [1, 200],
  [5, 600],
])("100 transfers in %i clients need at most %i runs", async (length, runsMax) => {
  const { cluster, client: own, log: accounts } = await start();
  const clients = Array.from({ length }, () => cluster.client());
  let runs = 0;
  const transfer = async (_: string, nth: number) => {
    const client = clients[Math.floor(nth / 20)] ?? clients[0] ?? own;
    const log = client.log<number>("a", { json: true });
    const [from, to] = [`${nth % 5}`, `${(nth + 1 + (nth % 4)) % 5}`];
    await client.transaction(async (tx) => {
      runs += 1;
      const [debit, credit] = await Promise.all([tx.last(log, from), tx.last(log, to)]);
      tx.produce(log, (debit?.data ?? 0) - 1, { key: from });
      tx.produce(log, (credit?.data ?? 0) + 1, { key: to });
    });
  };
  await Promise.all(range(100).map(transfer));
  expect(runs).toBeLessThanOrEqual(runsMax);
  expect(await accounts.endOffset()).toBe(200);
  for (const name of range(5)) expect((await accounts.stream(name).last())?.json()).toBe(0);
});

test("quick transactions don't starve a slow one of the same client", async () => {
  const { cluster, client, log } = await start();
  const change = (ms: number) => async (tx: Transaction) => {
    await tx.last(log, key);
    await cluster.advance(ms);
    tx.produce(log, `${ms}`, { key });
  };
  let isOver = false;
  const slow = client.transaction(change(100), { timeoutMs: 2000 });
  const ends = endsOf([slow]).finally(() => (isOver = true));
  while (!isOver) await client.transaction(change(1));
  expect(await ends).toEqual(["ok"]);
});

test.each(["transaction", "update"])("a %s of seconds wins its second run", async (kind) => {
  const { cluster, client, log } = await start();
  const change = async (think: () => Promise<unknown>) =>
    kind === "update"
      ? log.stream(key).update(async () => think().then(() => "x"))
      : client.transaction(async (tx) => {
          await tx.last(log, key).then(think);
          tx.produce(log, "x", { key });
        });
  let isOver = false;
  const slow = vi.fn(async () => cluster.clock.sleep(1500));
  const ends = endsOf([change(slow)]).finally(() => (isOver = true));
  while (!isOver) await change(async () => undefined).then(async () => cluster.advance(300));
  expect([await ends, slow.mock.calls.length]).toEqual([["ok"], 2]);
});

test("the queue for a busy key doesn't hold up the other keys of its transactions", async () => {
  const { cluster, client, log } = await start();
  const change = async (...keys: string[]) =>
    client.transaction(async (tx) => {
      for (const one of keys) await tx.last(log, one);
      await cluster.clock.sleep(400);
      for (const one of keys) tx.produce(log, "x", { key: one });
    });
  let doneCount = 0;
  const busy = endsOf(range(20).map(async (name) => change(key, name).then(() => doneCount++)));
  await cluster.advance(1000);
  await Promise.all(range(20).map(async (name) => change(name)));
  expect(doneCount).toBeLessThan(15);
  expect(new Set(await busy)).toEqual(new Set(["ok"]));
});

test.each(["transaction", "update"])("a %s that only meets conflicts says so", async (kind) => {
  const { client, log } = await start();
  let runs = 0;
  const rival = async () => log.produce(`${(runs += 1)}`, { key }).then(() => "x");
  const lose = async (tx: Transaction) => {
    await tx.last(log, key);
    tx.produce(log, await rival(), { key });
  };
  const options = { timeoutMs: 200 };
  const call =
    kind === "update" ? log.stream(key).update(rival, options) : client.transaction(lose, options);
  const error = ProglogError.from(await call.catch((thrown: unknown) => thrown));
  expect(error).toMatchObject({ code: "key-changed", retryable: true, fields: { key, log: "a" } });
  expect(error.message).toMatch(/^Nothing .* the key "k" of the log "a"\. .* ran \d+ times\.$/);
  expect(error.fields["runs"]).toBeGreaterThanOrEqual(runs);
});

test("the timeout ends endless conflicts, and a slow function", async () => {
  const { cluster, client, log } = await start();
  const lose = async (tx: Transaction) => {
    await tx.last(log, key);
    await log.produce("rival", { key });
    tx.produce(log, "mine", { key });
  };
  const dawdle = async (tx: Transaction) => {
    tx.produce(log, "mine");
    await cluster.advance(400);
  };
  const calls = [lose, dawdle].map(async (fn) => client.transaction(fn, { timeoutMs: 300 }));
  expect(await endsOf(calls)).toEqual(["key-changed not_applied", "unavailable not_applied"]);
  await cluster.advance(500);
  expect(await textsOf(log)).not.toContain("mine");
});

test("a key that gets more transactions than it can take keeps committing", async () => {
  const { cluster, client, log } = await start();
  const change = async (tx: Transaction) => {
    // A function that uses the offset can't share a commit.
    tx.produce(log, `${(await tx.last(log, key))?.offset}`, { key });
  };
  const calls = [];
  while (calls.length < 200) {
    calls.push(endsOf([client.transaction(change, { timeoutMs: 100 })]));
    await cluster.advance(2);
  }
  const ends = (await Promise.all(calls)).flat();
  expect(ends.slice(100).filter((end) => end === "ok").length).toBeGreaterThan(5);
  expect(new Set(ends)).toEqual(new Set(["ok", "key-changed not_applied"]));
});

test("an outage isn't blamed on a conflict that came before it", async () => {
  const { cluster, client, log } = await start();
  let runs = 0;
  const fn = async (tx: Transaction) => {
    if ((runs += 1) === 2) for (const node of cluster.nodes) node.crash();
    await tx.last(log, key);
    await log.produce("rival", { key });
    tx.produce(log, "mine");
  };
  const call = client.transaction(fn, { timeoutMs: 5000 });
  expect(await endsOf([call])).toEqual(["unavailable not_applied"]);
});

test("a read without a key fails the transaction, even if it isn't awaited", async () => {
  const { client, log } = await start();
  const call = client.transaction((tx) => {
    void tx.last(log, undefined as never);
    tx.produce(log, "unchecked");
  });
  await expect(call).rejects.toEqual(refusedWith("invalid-request", "A key must"));
});

test("a job with a name, as in BullMQ, is refused", async () => {
  const { client, log } = await start();
  // @ts-expect-error A job has no name.
  const call = client.transaction((tx) => tx.add(log.queue("q"), "name", {}, { delay: 5 }));
  await expect(call).rejects.toEqual(refusedWith("invalid-request", "no name"));
});

test("a transaction without writes checks all of many keys", async () => {
  const { client, log } = await start();
  const last = await client.transaction(async (tx) => {
    await Promise.all(range(70).map(async (name) => tx.last(log, name)));
    const seen = await tx.last(log, key);
    if (seen === undefined) await log.produce("new", { key });
    await tx.last(log, "other");
    return seen;
  });
  expect(last?.text()).toBe("new");
});

test.each([
  ["timeout", "ok"],
  ["signal", "outcome-unknown unknown"],
])("a commit that meets its %s ends with %s", async (limit, end) => {
  const { cluster, client, log } = await start();
  await client.transaction((tx) => tx.produce(log, "first"));
  const fn = async (tx: Transaction) => {
    await cluster.advance(97);
    tx.produce(log, "x");
  };
  const options = limit === "signal" ? { signal: cluster.timeoutSignal(100) } : { timeoutMs: 100 };
  expect(await endsOf([client.transaction(fn, options)])).toEqual([end]);
});

test("the function doesn't run again after an unknown outcome", async () => {
  const { cluster, client, log } = await start();
  await client.transaction((tx) => tx.produce(log, "first"));
  const fn = vi.fn(async (tx: Transaction) => {
    await tx.last(log, key);
    tx.produce(log, "once", { key });
    for (const node of cluster.nodes) cluster.cut(node, client);
  });
  const call = client.transaction(fn, { timeoutMs: 2000 });
  expect(await endsOf([call])).toEqual(["outcome-unknown unknown"]);
  expect(fn).toHaveBeenCalledOnce();
  expect(await textsOf(cluster.client().log("a"))).toEqual(["first", "once"]);
});

test.each([{ retentionMs: 1000 }, { compact: true, tombstoneMs: 1000 }])(
  "a key that loses its records through %j counts as never written",
  async (settings) => {
    const { cluster, client, log } = await start();
    await log.produce(json(null), { key });
    await log.produce("other", { key: "other" });
    const isGone = async () => {
      await cluster.advance(2000);
      if (settings.compact) await log.compact();
      return (await log.stream(key).last()) === undefined;
    };
    const fn = async (tx: Transaction) => {
      const last = await tx.last(log, key);
      await client.createLog("a", { ...settings, force: true });
      await cluster.until(isGone, { timeoutMs: 200_000 });
      tx.produce(client, last ? "stale" : "none");
    };
    await client.transaction(fn, { timeoutMs: 300_000 });
    expect(await textsOf(client)).toEqual(["none"]);
  },
);

test("a transaction that writes can read 1000 keys", async () => {
  const { client, log } = await start();
  const readMany = async (count: number) =>
    client.transaction(async (tx) => {
      await Promise.all(range(count).map(async (name) => tx.last(log, name)));
      tx.produce(log, "x");
    });
  await readMany(1000);
  await expect(readMany(1001)).rejects.toEqual(refusedWith("invalid-request", "1000 keys"));
});

test.each([true, false])("a job that is cancelled meanwhile fails it (%s)", async (writes) => {
  const { cluster, client, log } = await start();
  const queue = log.queue("q");
  await queue.add("job");
  let ends: string[] = [];
  queue.work(async (after) => {
    const fn = async (tx: Transaction) => {
      await queue.cancel({ offsets: [0], state: "any" });
      await cluster.until(() => after.signal.aborted);
      if (writes) tx.produce(client, "x");
    };
    ends = await endsOf([client.transaction(fn, { after })]);
  });
  await cluster.until(() => ends.length > 0);
  expect(ends).toEqual(["job-finished not_applied"]);
});

test.each([
  ["transaction", "its lease has ended", "lease-lost not_applied"],
  ["transaction", "it is cancelled", "job-finished not_applied"],
  ["transaction", "an answer is lost, and then the lease", "outcome-unknown unknown"],
  ["transaction", "no answer comes", "outcome-unknown unknown"],
  ["duplicate", "its lease has ended", "lease-lost not_applied"],
])("a %s that writes nothing doesn't finish its job if %s", async (kind, trouble, end) => {
  const { cluster, client, log } = await start();
  const queue = log.queue("q", { leaseMs: 600_000 });
  await queue.add("job");
  await queue.add("job", { key, unique: true, delayMs: 600_000 });
  const settle = vi.spyOn(Dispatcher.prototype, "settle");
  onTestFinished(() => settle.mockRestore());
  settle.mockImplementation(async ({ done: lost = [] }) =>
    trouble === "no answer comes"
      ? new Promise(() => undefined)
      : { lost, cancelled: trouble === "it is cancelled" ? lost : [], leaseMs: 600_000 },
  );
  if (trouble.startsWith("an answer"))
    settle.mockRejectedValueOnce(new ProglogError("outcome-unknown", "Lost."));
  const ends: string[] = [];
  queue.work(async (after) => {
    const options = { after, timeoutMs: 1000 };
    const call =
      kind === "transaction"
        ? client.transaction(() => "refused", options)
        : queue.add("job", { key, unique: true, ...options });
    ends.push(...(await endsOf([call])));
  });
  await cluster.until(() => ends.length > 0, { timeoutMs: 5000 });
  expect(ends[0]).toBe(end);
});

test("of two transactions without writes, only one finishes the job", async () => {
  const { cluster, client, log } = await start();
  await log.produce("job");
  let ends: string[] = [];
  log.queue("q").work(async (after) => {
    ends = await endsOf(range(2).map(async () => client.transaction(String, { after })));
  });
  await cluster.until(() => ends.length > 0);
  expect(ends).toEqual(["ok", "job-finished not_applied"]);
});

test("a transaction that writes doesn't overtake an empty one with the same job", async () => {
  const { cluster, client, log } = await start();
  await log.produce("job");
  let ends: string[] = [];
  // It ends while the other commit would be on its way.
  const think = async () => cluster.clock.sleep(0.3);
  const write = (tx: Transaction) => tx.produce(client, "result");
  log.queue("q").work(async (after) => {
    ends = await endsOf([think, write].map(async (fn) => client.transaction(fn, { after })));
  });
  await cluster.until(() => ends.length > 0);
  expect([ends, await client.endOffset()]).toEqual([["ok", "job-finished not_applied"], 0]);
});
