/** Transactions that wait for one key share a commit, and a program can't tell. */
import { AsyncLocalStorage } from "node:async_hooks";

import { describe, expect, onTestFinished, test, vi } from "vitest";

import { AtomicProducer } from "../../../../src/client/core/transactions/atomic/atomic-producer.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import type { Transaction } from "../../../../src/index.ts";
import { endsOf, range, simulated, textsOf, withHttp } from "../pipelines/fixture.ts";

const overHttp = withHttp();
const key = "hot";
const nths = range(20).map(Number);
const sorted = (values: readonly number[]) => values.toSorted((one, other) => one - other);
let logCount = 0;

async function start(kind = "Client") {
  const { client } = await (kind === "Client" ? simulated() : overHttp());
  const open = async () => {
    const log = client.log<number>(`shared-${(logCount += 1)}`, {
      create: { keys: true },
      json: true,
    });
    await log.stream(key).last();
    return log;
  };
  const [counters, others] = [await open(), await open()];
  const commits = vi.spyOn(AtomicProducer.prototype, "commit");
  onTestFinished(() => commits.mockRestore());
  /** Writes the next number, which is also its offset. */
  const count = async (tx: Transaction): Promise<number> => {
    const value = ((await tx.last(counters, key))?.data ?? -1) + 1;
    tx.produce(counters, value, { key });
    return value;
  };
  const each = <T>(fn: (tx: Transaction, nth: number) => Promise<T>) =>
    nths.map(async (nth) => client.transaction(async (tx) => fn(tx, nth)));
  const largestGroup = () =>
    Math.max(...commits.mock.calls.flatMap(([parts]) => parts.map((part) => part.count)));
  return { client, counters, others, commits, count, each, largestGroup };
}

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  test("each call has its own result, offsets and async context", async () => {
    const { client, counters, count } = await start(kind);
    const context = new AsyncLocalStorage<number>();
    const fn = async (tx: Transaction) => {
      const before = await tx.last(counters, key);
      return {
        before,
        value: await count(tx),
        own: await tx.last(counters, key),
        nth: context.getStore(),
      };
    };
    const results = await Promise.all(
      nths.map(async (nth) => context.run(nth, async () => client.transaction(fn))),
    );
    context.disable();
    expect(results.map(({ nth }) => nth)).toEqual(nths);
    expect(sorted(results.map(({ value }) => value))).toEqual(nths);
    for (const { before, value, own } of results) {
      expect(own).toEqual(await counters.read(value));
      expect(before).toEqual(value === 0 ? undefined : await counters.read(value - 1));
    }
  });

  test("a stock isn't oversold, and a function that throws writes nothing", async () => {
    const { counters, others, count, each } = await start(kind);
    const orders = each(async (tx, nth) => {
      if (await tx.last(others, `${nth}`)) return;
      tx.produce(others, nth, { key: `${nth}` });
      if ((await count(tx)) >= 7) throw new Error(`order ${nth}`);
    });
    const sold: number[] = [];
    for (const [nth, end] of (await Promise.allSettled(orders)).entries()) {
      if (end.status === "fulfilled") sold.push(nth);
      else expect(end.reason).toEqual(new Error(`order ${nth}`));
    }
    expect(await textsOf(counters)).toEqual(range(7));
    expect(sorted((await textsOf(others)).map(Number))).toEqual(sold);
  });

  test.each(["reads", "copies"])("a function that %s an offset gets the true one", async (how) => {
    const { counters, each } = await start(kind);
    await Promise.all(
      each(async (tx) => {
        const offset = await tx
          .last(counters, key)
          .then((last) => (how === "reads" ? last : { ...last })?.offset)
          .catch(() => undefined);
        tx.produce(counters, (offset ?? -1) + 1, { key });
      }),
    );
    expect(await textsOf(counters)).toEqual(range(20));
  });

  test("only the call that causes a refusal fails", async () => {
    const { client, counters, count, each } = await start(kind);
    const ends = await endsOf(
      each(async (tx, nth) => {
        if (nth === 9) tx.produce(client.log("missing"), "x");
        await count(tx);
      }),
    );
    expect(ends).toEqual(nths.map((nth) => (nth === 9 ? "unknown-log not_applied" : "ok")));
    expect(await textsOf(counters)).toEqual(range(19));
  });
});

test.each(["nothing else", "a key of their own", "a common key", "the whole history"])(
  "20 transactions that read %s take a few commits",
  async (what) => {
    const { counters, others, commits, count, each } = await start();
    const calls = each(async (tx, nth) => {
      if (what.includes("key")) await tx.last(others, what === "a common key" ? "price" : `${nth}`);
      const { records } = what === "the whole history" ? await tx.read(counters, key) : {};
      const value = await count(tx);
      return records?.length ?? value;
    });
    expect(sorted(await Promise.all(calls))).toEqual(nths);
    expect(commits.mock.calls.length).toBeLessThanOrEqual(4);
  },
);

test("a function that waits commits alone, and its runs never overlap", async () => {
  const { counters, others, count, each, largestGroup } = await start();
  const steps: string[] = [];
  await Promise.all(
    each(async (tx, nth) => {
      await count(tx);
      if (nth !== 9) return;
      steps.push("start");
      for (const _ of range(steps.length === 1 ? 0 : 20)) await others.endOffset();
      steps.push("end");
    }),
  );
  expect(steps.join(" ")).toBe("start end start end start end");
  expect(largestGroup()).toBeGreaterThan(10);
  expect(await textsOf(counters)).toEqual(range(20));
});

test("a member that is aborted before the commit isn't stored, and nobody builds on it", async () => {
  const { client, counters, count } = await start();
  const [controllers, reason] = [nths.map(() => new AbortController()), new Error("left")];
  let victim: AbortController | undefined;
  const calls = controllers.map(async (own) => {
    const fn = async (tx: Transaction) => {
      const value = await count(tx);
      if (value === 5) victim ??= own;
      if (value === 8) victim?.abort(reason);
    };
    return client.transaction(fn, { signal: own.signal }).catch((error: unknown) => error);
  });
  expect((await Promise.all(calls)).filter(Boolean)).toEqual([reason]);
  expect(await textsOf(counters)).toEqual(range(19));
});

test.each(["signal", "timeout"])(
  "a member's %s during the commit ends only its own call",
  async (what) => {
    const { cluster, client } = await simulated();
    const log = client.log<number>("a", { create: { keys: true }, json: true });
    await log.produce(0, { key });
    const controller = new AbortController();
    const own = what === "signal" ? { signal: controller.signal } : { timeoutMs: 150 };
    const fn = async (tx: Transaction) => {
      const value = ((await tx.last(log, key))?.data ?? 0) + 1;
      tx.produce(log, value, { key });
      if (value < 20) return;
      for (const node of cluster.nodes) node.slowDisk({ ms: 200 });
      void cluster.clock.sleep(50).then(() => controller.abort());
    };
    const ends = await endsOf(
      nths.map(async (nth) => client.transaction(fn, nth === 9 ? own : {})),
    );
    expect(ends).toEqual(nths.map((nth) => (nth === 9 ? "outcome-unknown unknown" : "ok")));
    expect(await textsOf(log)).toEqual(range(21));
  },
);

test("an unknown outcome reaches the writers, and the others read again", async () => {
  const { counters, commits, count, each } = await start();
  const calls = each(async (tx) => {
    const last = (await tx.last(counters, key))?.data;
    if (last === 0 && commits.mock.calls.length === 1)
      commits.mockRejectedValue(new ProglogError("outcome-unknown", "The answer is lost."));
    return last === 5 || commits.mock.calls.length > 1 ? last : count(tx);
  });
  const ends = await Promise.all(
    calls.map(async (call) => call.catch((error: unknown) => ProglogError.from(error).outcome)),
  );
  expect(ends.filter((end) => end !== 0)).toEqual(Array(5).fill("unknown"));
});

test("large writes are spread over several commits", async () => {
  const { client, count, each, largestGroup } = await start();
  const calls = each(async (tx) => {
    tx.produce(client, "x".repeat(100_000));
    return count(tx);
  });
  expect(sorted(await Promise.all(calls))).toEqual(nths);
  expect(largestGroup()).toBe(2);
});

test("a key keeps sharing if more guests have read than one commit can take", async () => {
  const { client, others, commits, count } = await start();
  const files = client.log("files", { create: true });
  const order = async (id: string) =>
    client.transaction(async (tx) => {
      await tx.last(others, id);
      await count(tx);
      tx.produce(files, new Uint8Array(30_000));
    });
  await Promise.all(range(60).map(order));
  expect(commits.mock.calls.length).toBeLessThanOrEqual(20);
});

test("an update that is lost within a transaction is refused, and updates in turn never are", async () => {
  const { client, counters, count } = await start();
  await client.transaction(async (tx) => {
    await Promise.all([tx.last(counters, key), tx.read(counters, key)]);
    await count(tx);
    tx.produce(counters, 7, { key });
    await Promise.all([tx.last(counters, key), tx.last(counters, key)]);
    await count(tx);
    await count(tx);
  });
  const lossy = client.transaction(async (tx) => Promise.all([count(tx), count(tx)]));
  await expect(lossy).rejects.toThrow("update would be lost");
  expect(await counters.endOffset()).toBe(4);
});

test.each(["writes", "only reads", "throws"])(
  "a member that %s runs again if a key that only it has read changes before the commit",
  async (what) => {
    const { counters, others, commits, count, each } = await start();
    await others.produce(1, { key: "price" });
    async function raisePrice(
      this: AtomicProducer<Buffer>,
      ...given: Parameters<AtomicProducer<Buffer>["commit"]>
    ) {
      await others.produce(2, { key: "price" });
      return this.commit(...given);
    }
    const calls = each(async (tx, nth) => {
      if (nth !== 9) return count(tx);
      const price = (await tx.last(others, "price"))?.data;
      if ((await tx.last(counters, key)) === undefined) return count(tx);
      if (price === 1) commits.mockImplementationOnce(raisePrice as never);
      if (what === "writes") await count(tx);
      if (what === "throws" && price === 1) throw new Error("too cheap");
      return price;
    });
    expect((await Promise.all(calls))[9]).toBe(2);
  },
);

test("the key is free after a shared commit", async () => {
  const { client, count, each } = await start();
  await Promise.all(each(count));
  const next = vi.fn(count);
  expect(await client.transaction(next)).toBe(20);
  expect(next).toHaveBeenCalledOnce();
});

test("a transaction with `after` moves its cursor while others share a commit", async () => {
  const { client, others, count, each } = await start();
  await others.produce(1);
  const handled: number[] = [];
  for (const _ of range(2)) {
    for await (const after of others.consume({ cursor: "counting" })) {
      handled.push(after.offset);
      await Promise.all([...each(count), client.transaction(count, { after })]);
    }
  }
  expect(handled).toEqual([0]);
});

test("a schema runs in its own caller's async context", async () => {
  const { client, others, count, largestGroup } = await start();
  await others.produce(1, { key });
  const context = new AsyncLocalStorage<number>();
  onTestFinished(() => context.disable());
  const validate = () => ({ value: context.getStore() });
  const schema = { "~standard": { version: 1 as const, vendor: "test", validate } };
  const typed = client.log(`shared-${logCount}`, { schema });
  const fn = async (tx: Transaction) => {
    await count(tx);
    return (await tx.last(typed, key))?.data;
  };
  const calls = nths.map(async (nth) => context.run(nth, async () => client.transaction(fn)));
  expect(await Promise.all(calls)).toEqual(nths);
  expect(largestGroup()).toBeGreaterThan(10);
});

test.each(["read", "assigned"])("the time of an uncommitted record can be %s", async (how) => {
  const { counters, count, each } = await start();
  const use = vi.fn((record: { timestampMs: number }) =>
    how === "read" ? record.timestampMs : (record.timestampMs = 0),
  );
  const calls = each(async (tx) => {
    use((await tx.last(counters, key)) ?? { timestampMs: 0 });
    return count(tx);
  });
  expect(sorted(await Promise.all(calls))).toEqual(nths);
  expect(use.mock.results.filter(({ type }) => type === "throw")).toEqual([]);
});

test("functions that compute for long form small groups", async () => {
  const { count, each, largestGroup } = await start("HttpClient");
  const calls = each(async (tx) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 13);
    return count(tx);
  });
  expect(sorted(await Promise.all(calls))).toEqual(nths);
  expect(largestGroup()).toBeLessThanOrEqual(5);
});

test("every call ends if the client closes while a group gathers", async () => {
  const { client, count, each } = await start();
  const calls = each(async (tx) => {
    if ((await count(tx)) === 4) client.close().catch(() => undefined);
  });
  expect((await endsOf(calls)).filter((end) => end.endsWith("not_applied"))).toHaveLength(19);
});

test("a commit isn't tried again once all its members are aborted", async () => {
  const { cluster, client } = await simulated();
  const log = client.log<number>("a", { create: { keys: true }, json: true });
  await log.produce(0, { key });
  const controller = new AbortController();
  const fn = async (tx: Transaction) => {
    const value = ((await tx.last(log, key))?.data ?? 0) + 1;
    tx.produce(log, value, { key });
    if (value < 20) return;
    for (const node of cluster.nodes) node.crash();
    void cluster.clock.sleep(500).then(() => controller.abort());
  };
  await endsOf(nths.map(async () => client.transaction(fn, { signal: controller.signal })));
  for (const node of cluster.nodes) await node.restart();
  await cluster.advance(5000);
  expect(await textsOf(log)).toEqual(range(2));
});

test("a transaction that reads a key twice at once and writes it twice is refused", async () => {
  const { client, counters, count } = await start();
  const twoEvents = client.transaction(async (tx) => {
    await Promise.all([tx.read(counters, "order"), tx.read(counters, "order")]);
    for (const event of [1, 2]) tx.produce(counters, event, { key: "order" });
  });
  await expect(twoEvents).rejects.toThrow("update would be lost");
  const twoCounts = client.transaction(async (tx) => Promise.all([count(tx), count(tx)]));
  await expect(twoCounts).rejects.toThrow("update would be lost");
  expect(await counters.endOffset()).toBe(0);
});

test("a transaction that catches the refusal of a lost update still fails", async () => {
  const { client, counters, count } = await start();
  const caught = client.transaction(async (tx) => Promise.allSettled([count(tx), count(tx)]));
  await expect(caught).rejects.toThrow("update would be lost");
  expect(await counters.endOffset()).toBe(0);
});

test("callers whose functions wait are rarely invited", async () => {
  const { cluster, client } = await simulated();
  const log = client.log<number>("a", { create: { keys: true }, json: true });
  await log.produce(0, { key });
  let runCount = 0;
  const fn = async (tx: Transaction) => {
    runCount += 1;
    const last = await tx.last(log, key);
    await cluster.clock.sleep(20);
    tx.produce(log, (last?.data ?? 0) + 1, { key });
  };
  const caller = async () => {
    for (const _ of range(30)) await client.transaction(fn);
  };
  await Promise.all(range(3).map(caller));
  // Without sharing, each call has a run with a conflict, and one in its turn.
  expect(runCount).toBeLessThan(2.3 * 90);
});

test.each([
  ["before", 20],
  ["before", 4000],
  ["after", 20],
  ["after", 4000],
])("three callers that wait %s their read, for %i ms, take turns", async (when, waitMs) => {
  const { cluster, client } = await simulated();
  const log = client.log<number>("a", { create: { keys: true }, json: true });
  await log.produce(0, { key });
  let runCount = 0;
  const fn = async (tx: Transaction) => {
    runCount += 1;
    if (when === "before") await cluster.clock.sleep(waitMs);
    const last = await tx.last(log, key);
    if (when === "after") await cluster.clock.sleep(waitMs);
    tx.produce(log, (last?.data ?? 0) + 1, { key });
  };
  await Promise.all(range(3).map(async () => client.transaction(fn, { timeoutMs: 15_000 })));
  // One wins, and the others run once more. None has a useless run as a guest.
  expect(runCount).toBe(5);
});

test("callers that wait only in their first run, as for a cache, share a commit", async () => {
  const { cluster, client } = await simulated();
  const log = client.log<number>("a", { create: { keys: true }, json: true });
  await log.produce(0, { key });
  const commits = vi.spyOn(AtomicProducer.prototype, "commit");
  onTestFinished(() => commits.mockRestore());
  let cached: Promise<void> | undefined;
  const fn = async (tx: Transaction) => {
    await (cached ??= cluster.clock.sleep(20));
    tx.produce(log, ((await tx.last(log, key))?.data ?? 0) + 1, { key });
  };
  await Promise.all(range(50).map(async () => client.transaction(fn)));
  expect((await log.stream(key).last())?.data).toBe(50);
  expect(commits.mock.calls.length).toBeLessThan(10);
});

test("on a full disk, orders for one key are not applied, and their errors say why", async () => {
  const { cluster, client } = await simulated();
  const log = client.log<number>("a", { create: { keys: true }, json: true });
  await log.produce(0, { key });
  for (const node of cluster.nodes) node.fillDisk();
  await cluster.advance(3000);
  const fn = async (tx: Transaction) =>
    tx.produce(log, ((await tx.last(log, key)) ?? expect.unreachable()).data, { key });
  const orders: Promise<unknown>[] = [];
  for (const _ of range(40)) {
    orders.push(client.transaction(fn, { timeoutMs: 5000 }).catch((error: unknown) => error));
    await cluster.advance(200);
  }
  const refused = { outcome: "not_applied", retryable: true, message: /^[^.]*disk/ };
  const expected = { ...refused, message: expect.stringMatching(refused.message) };
  expect(await Promise.all(orders)).toMatchObject(orders.map(() => expected));
});
