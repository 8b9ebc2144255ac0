/** Atomic appends in a simulated cluster: conflicts, duplicates and permissions. */
import { expect, test, vi } from "vitest";

import type { AtomicRequest, RequestPart } from "../../../../src/common/api/transactions/atomic.ts";
import { present } from "../../../../src/common/assert.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { everyLog, LogScope } from "../../../../src/security/log-scope.ts";
import { startBucketCluster } from "../../../support/bucket-cluster.ts";
import type { BucketClusterOptions } from "../../../support/bucket-cluster.ts";
import { refusedWith } from "../../../support/refused.ts";
import { coreOf } from "../cleaning/world.ts";

const records = encodeRecords([{ key: "k", value: Buffer.from("v") }]);
const ifUnchanged = [{ key: "k", lastOffset: null }];
const write = (log: string): RequestPart => ({ log, records, count: 1 });
const check = (log: string): RequestPart => ({
  log,
  records: Buffer.alloc(0),
  count: 0,
  ifUnchanged,
});
const both = [write("a"), write("b")];
const numbered = { producerId: "p", sequence: 1 };
const remembering = (count: number) => ({
  limits: { producers: { named: count, clients: count, keys: count } },
});

/** The logs a, b and c have the ids 1, 2 and 3. */
async function start(options: BucketClusterOptions = {}) {
  const made = await startBucketCluster({ nodes: 1, options: { bucket: undefined }, ...options });
  const { cluster, time } = made;
  const client = cluster.client();
  for (const name of "abc") await client.createLog(name, { keys: true });
  const core = () => coreOf(cluster.leader());
  const send = async (request: AtomicRequest, scope = everyLog) =>
    time.wait(core().call("produceAtomic", request, { scope }));
  return {
    ...made,
    client,
    core,
    send,
    pair: ["a", "b"].map((name) => ({ log: client.log(name), records: ["v"] })),
    ends: () => [1, 2, 3].map((log) => core().replica.logs.boundsOf(log).endOffset),
    /** After this, the leader decides about the key without a wait. */
    warm: async () => send({ parts: [write("default"), ...[..."abc"].map(check)] }),
  };
}

test("of two calls that each check the key that the other writes, one succeeds", async () => {
  const { send, warm, ends } = await start();
  await warm();
  const calls = [
    send({ parts: [check("a"), write("b")] }),
    send({ parts: [check("b"), write("a")] }),
  ];
  expect(await Promise.allSettled(calls)).toMatchObject([
    { status: "fulfilled" },
    { reason: { code: "key-changed", fields: { part: 0, log: "b" } } },
  ]);
  expect(ends()).toEqual([0, 1, 0]);
});

test("after a wait for one log, the keys of all logs are decided again", async () => {
  const { send, core, time, ends } = await start();
  await send({ parts: [write("default"), check("a")] });
  const { replica, logs } = core();
  const propose = replica.propose.bind(replica);
  // The first condition on b needs a commit. That is when a changes.
  vi.spyOn(replica, "propose").mockImplementationOnce((...asked) => {
    propose(...asked);
    void time.wait(logs.records(1).produce({ records }));
  });
  await expect(send({ parts: [check("a"), check("b"), write("c")] })).rejects.toEqual(
    refusedWith("key-changed"),
  );
  expect(ends()).toEqual([1, 0, 0]);
});

test("no append overtakes an atomic one, and each part counts as unapplied", async () => {
  const { core, cluster } = await start(remembering(3));
  const { replica } = core();
  const order: string[] = [];
  const to = (log: number) => ({ log, records, count: 1 });
  replica.propose(to(3), 1000, () => order.push("before"));
  expect(replica.mayForgetUnapplied).toBe(false);
  replica.propose({ parts: [to(2), to(1)] }, 1000, () => order.push("atomic"));
  expect(replica.mayForgetUnapplied).toBe(true);
  const { appliedIndex } = replica;
  for (const log of [2, 1]) replica.propose(to(log), 1000, () => order.push(`after ${log}`));
  await cluster.until(() => order.length === 4);
  expect(order).toEqual(["before", "atomic", "after 2", "after 1"]);
  expect(replica.appliedIndex).toBe(appliedIndex + 1);
});

test("a part is applied even if an earlier part has evicted its producer", async () => {
  const { send, ends } = await start(remembering(1));
  await send({ parts: [write("b")], producerId: "p", sequence: 0 });
  const request = { parts: both, ...numbered, since: 1 };
  await send(request);
  await expect(send(request)).rejects.toMatchObject({
    code: "sequence-reused",
    outcome: "unknown",
  });
  expect(ends()).toEqual([1, 2, 0]);
});

test("a client starts over if the cluster may have forgotten its producer", async () => {
  const { client, pair, ends } = await start(remembering(1));
  for (let left = 3; left > 0; left -= 1) await client.produceAtomic(pair);
  expect(ends()).toEqual([3, 3, 0]);
});

test("a repeat gets its first offsets after an election, a restart, and in another order", async () => {
  const { send, cluster, ends } = await start({ nodes: 3 });
  await send({ parts: [write("b")] });
  const parts = [{ ...write("a"), expectedOffset: 0 }, write("b"), check("c")];
  const request = { parts, ...numbered };
  const [first, twin] = await Promise.all([send(request), send(request)]);
  const repeat = { ...first, duplicate: true };
  expect(twin).toEqual(repeat);
  await send({ parts: [write("c")] });
  cluster.leader()?.crash();
  await cluster.settle();
  expect(await send(request)).toEqual(repeat);
  for (const node of cluster.nodes) await node.restart();
  await cluster.settle();
  const { results } = await send({ ...request, parts: parts.toReversed() });
  expect(results.map(({ offset }) => offset)).toEqual([null, 1, 0]);
  expect(ends()).toEqual([1, 2, 1]);
});

test("after never for one log, no part appears", async () => {
  const { send, core, time, ends } = await start();
  const asked = { log: 2, producer: { id: "p", sequence: 1 } };
  expect(await time.wait(core().call("outcome", asked, { scope: everyLog }))).toEqual({
    type: "never",
  });
  await expect(send({ parts: both, ...numbered })).rejects.toEqual(refusedWith("sequence-too-old"));
  expect(ends()).toEqual([0, 0, 0]);
});

test("a log that is deleted just before the entry stops all parts", async () => {
  const { send, core, client } = await start();
  const deleted = core().replica.changeLogs({ delete: [2] });
  await expect(send({ parts: both })).rejects.toMatchObject({
    code: "unknown-log",
    fields: { log: "b" },
  });
  await deleted;
  expect(await client.log("a").endOffset()).toBe(0);
});

test("a caller needs every log, and an id counts only with its name", async () => {
  const { send, ends } = await start();
  const scope = new LogScope([{ shown: "The shop", logs: ["a", "c"] }]);
  const parts = [write("a")];
  for (const request of [
    { parts: both },
    { parts: [...parts, check("b")] },
    { parts, cursor: { log: "b", name: "c", from: 0, to: 0 } },
    { parts, job: { log: "b", queue: "q", lease: "l" } },
  ]) {
    await expect(send(request, scope)).rejects.toEqual(refusedWith("permission-denied"));
  }
  for (const logId of [0, 1, 2, 9]) {
    await expect(send({ parts: [...parts, { ...write("c"), logId }] }, scope)).rejects.toEqual(
      refusedWith("unknown-log"),
    );
  }
  expect(ends()).toEqual([0, 0, 0]);
});

test("records must match their count, and can't be tombstones of erasures", async () => {
  const { send, client, core, time, ends } = await start();
  await client.log("c").erase("k");
  const [tombstone] = await time.wait(core().replica.logs.at(3).read(0, 1));
  for (const wrong of [
    { count: 0 },
    { records: records.subarray(1) },
    { records: present(tombstone, "it was appended").records },
  ]) {
    await expect(send({ parts: [write("a"), { ...write("b"), ...wrong }] })).rejects.toEqual(
      refusedWith("invalid-request", "parts[1]"),
    );
  }
  expect(ends()).toEqual([0, 0, 1]);
});

test("an erased key has no record, but only in its own log", async () => {
  const { send, client } = await start();
  await client.createLog("a", { compact: true });
  await client.log("a").erase("k");
  await send({ parts: [check("a"), write("b")] });
  await expect(send({ parts: [check("a"), check("b"), write("c")] })).rejects.toMatchObject({
    fields: { log: "b", lastOffset: 0 },
  });
});

test("200 calls that overtake each other share 64 producers", async () => {
  const { client, cluster, core, pair, ends } = await start();
  const seen = vi.spyOn(core().logs.atomic, "produce");
  await client.produceAtomic(pair);
  cluster.network({ delayMs: [1, 20], reorders: true });
  const checked = [...pair, { log: client, records: [], expectedOffset: 0 }];
  await Promise.all(Array.from({ length: 200 }, async () => client.produceAtomic(checked)));
  expect(new Set(seen.mock.calls.map(([{ producerId }]) => producerId)).size).toBe(64);
  expect(ends()).toEqual([201, 201, 0]);
});

test("after a lost answer, a call finishes its job and isn't a duplicate", async () => {
  const { client, cluster, core, pair, ends } = await start();
  const { atomic } = core().logs;
  const produce = atomic.produce.bind(atomic);
  vi.spyOn(atomic, "produce").mockImplementationOnce(async (...asked) => {
    await produce(...asked);
    throw new ProglogError("outcome-unknown", "The answer is lost.");
  });
  await client.produce("job");
  const receipts: unknown[] = [];
  const queue = client.queue("q");
  queue.work(async (after) => void receipts.push(await client.produceAtomic(pair, { after })));
  await cluster.until(() => receipts.length > 0);
  expect(receipts).toMatchObject([{ duplicate: false }]);
  expect([ends(), (await queue.status()).done]).toEqual([[1, 1, 0], 1]);
});

test("a late try of a refused call isn't applied once the key is free again", async () => {
  const { client, core, send, ends } = await start();
  await send({ parts: [write("a")] });
  const tries = vi
    .spyOn(core().logs.atomic, "produce")
    .mockRejectedValueOnce(new ProglogError("outcome-unknown", "The request is late."));
  const call = client.produceAtomic([
    { log: client.log("a"), records: [], ifUnchanged: { k: null } },
    { log: client.log("b"), records: ["v"] },
  ]);
  await expect(call).rejects.toEqual(refusedWith("key-changed"));
  await client.log("a").erase("k");
  const [late] = present(tries.mock.calls[0], "there was a try");
  await expect(send(late)).rejects.toEqual(refusedWith("sequence-too-old"));
  expect(ends()[1]).toBe(0);
});

test("a call that ends early says whether it was sent", async () => {
  const { cluster } = await start({ nodes: 3 });
  const client = cluster.client({ bufferedBytesMax: 4096 });
  const parts = [{ log: client, records: ["v".repeat(3000)] }];
  await client.produceAtomic(parts);
  for (const node of cluster.followers()) node.crash();
  const sent = client.produceAtomic(parts, { signal: cluster.timeoutSignal(3000) });
  await expect(client.produceAtomic(parts)).rejects.toEqual(refusedWith("overloaded"));
  await expect(sent).rejects.toMatchObject({ code: "outcome-unknown" });
  await client.close();
  await expect(client.produceAtomic(parts)).rejects.toEqual(refusedWith("unavailable", "closed"));
});

test("a client refuses a check that undefined turns off", async () => {
  const client = (await start()).cluster.client();
  const part = { log: client, records: ["v"] };
  await expect(client.produceAtomic([part], { after: undefined })).rejects.toEqual(
    refusedWith("invalid-request", "after is undefined"),
  );
  await expect(client.produceAtomic([{ ...part, expectedOffset: undefined }])).rejects.toEqual(
    refusedWith("invalid-request", "expectedOffset is undefined"),
  );
  expect(await client.endOffset()).toBe(0);
});

test("calls that share a request don't share their fate", async () => {
  const { core, time } = await start();
  const terms = [{}, { expectedOffset: 9 }, { ifUnchanged: [{ key: "7", lastOffset: 3 }] }, {}];
  const calls = terms.map((own) => ({ parts: [{ ...write("a"), ...own }] }));
  const answers = await time.wait(core().call("produceAtomics", { calls }, { scope: everyLog }));
  expect(answers).toMatchObject([
    { results: [{ offset: 0 }] },
    refusedWith("expected-offset-mismatch"),
    { code: "key-changed", fields: { key: "7", log: "a", part: 0 } },
    { results: [{ offset: 1 }] },
  ]);
  const scope = new LogScope([{ shown: "The shop", logs: ["a"] }]);
  const shared = { calls: [{ parts: [write("a")] }, { parts: both }] };
  await expect(core().call("produceAtomics", shared, { scope })).rejects.toEqual(
    refusedWith("permission-denied"),
  );
});
