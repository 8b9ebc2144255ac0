/** The tries of reads and consumers: which node is asked when, and which error is reported. */
import { describe, expect, test } from "vitest";

import type { ConsumeOptions } from "../../../../src/client/grpc/client-log.ts";
import { present } from "../../../../src/common/assert.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { turns } from "../manual-clock.ts";
import { refusal } from "./fake-cluster.ts";
import { ManualNodes, watch } from "./manual-nodes.ts";

/** Nodes that fail reads with these errors in turn, and then keep failing with the last one. */
function failingWith(...errors: readonly ProglogError[]) {
  const nodes = new ManualNodes();
  const tries: { address: string; timeoutMs: number }[] = [];
  nodes.calls = (address) => ({
    read: async (_, { timeoutMs }) => {
      const error = present(errors[tries.length] ?? errors.at(-1), "there is an error");
      tries.push({ address, timeoutMs });
      // A client that never pauses would otherwise keep the test from ending.
      return Promise.reject(tries.length > 500 ? new Error("too many tries") : error);
    },
  });
  return { nodes, tries, client: nodes.client() };
}

describe("a read", () => {
  test.each([
    ...(["invalid-request", "offset-trimmed", "offset-out-of-range"] as const),
    ...(["keys-not-kept", "unauthenticated", "permission-denied"] as const),
  ])("fails with %s without asking another node", async (code) => {
    const { nodes, tries, client } = failingWith(refusal(code));
    const call = watch(client.read(0));
    await turns();
    expect(call.end).toMatchObject({ code });
    expect([tries.length, nodes.hold.count]).toEqual([1, 0]);
  });

  test("asks every node without a pause, pauses between rounds, and waits longer with each try", async () => {
    const { nodes, tries, client } = failingWith(refusal("unavailable"));
    watch(client.read(0, { timeoutMs: 60_000 }));
    await turns();
    expect(tries.map(({ address }) => address).sort()).toEqual(nodes.members);
    // The next round leaves out the node that has just failed.
    await nodes.clock.advance(50);
    expect(tries.map(({ timeoutMs }) => timeoutMs)).toEqual([1000, 2000, 4000, 8000, 8000]);
    expect(new Set(tries.slice(2).map(({ address }) => address)).size).toBe(3);
  });

  test("reports that the end can't be confirmed, although other nodes fail later", async () => {
    const down = refusal("unavailable");
    const { nodes, client } = failingWith(down, refusal("cannot-confirm"), down);
    const call = watch(client.read(0, { timeoutMs: 500 }));
    await nodes.clock.advance(1500);
    expect(call.end).toMatchObject({ code: "cannot-confirm" });
  });

  test("finds a new member once the list of members is old", async () => {
    const { nodes, tries, client } = failingWith(refusal("offset-out-of-range"));
    await client.status();
    nodes.members = [...nodes.members, "d:1"];
    await nodes.clock.advance(5000);
    for (let nth = 0; nth < 6; nth += 1) {
      watch(client.read(0));
      await turns();
    }
    expect(tries.map(({ address }) => address)).toContain("d:1");
  });
});

async function loopOn(nodes: ManualNodes, options: ConsumeOptions) {
  const texts: string[] = [];
  const read = async (): Promise<void> => {
    for await (const record of nodes.client().consume(options)) texts.push(record.text());
  };
  const loop = watch(read());
  await turns();
  return { texts, loop };
}

describe("a loop", () => {
  test.each([
    ["leaves out a record", 2, ["c"], 1],
    ["has fewer records than it says", 1, ["x"], 2],
    ["has more records than it says", 1, ["x", "y"], 1],
    ["has no records", 1, [], 0],
  ] as const)("goes to another node if a batch %s", async (_, offset, values, count) => {
    const nodes = new ManualNodes();
    const record = { offset: 0, timestampMs: 1, value: Buffer.from("a") };
    nodes.calls = () => ({ read: async () => Promise.resolve(record) });
    const { texts } = await loopOn(nodes, { follow: true });
    const first = nodes.reads;
    await first.give(0, ["a"]);
    await first.give(offset, values, count);
    expect(first.isCancelled).toBe(true);
    expect(nodes.reads.address).not.toBe(first.address);
    expect(nodes.reads.request.offset).toBe(1);
    await nodes.reads.give(1, ["b", "c"]);
    expect(texts).toEqual(["a", "b", "c"]);
  });

  test("yields the batches that were buffered when its stream ended", async () => {
    const nodes = new ManualNodes();
    const { texts, loop } = await loopOn(nodes, {});
    nodes.reads.report("finished");
    await turns();
    await nodes.reads.give(0, ["a", "b"]);
    await nodes.reads.drain();
    expect([texts, loop.end]).toEqual([["a", "b"], undefined]);
    expect([nodes.hold.count, nodes.clock.timerCount]).toEqual([0, 0]);
  });

  test("that follows outlasts any number of failures, with pauses that are short again after a record", async () => {
    const nodes = new ManualNodes();
    const { texts, loop } = await loopOn(nodes, { follow: true });
    /** Ends the streams until the loop pauses, and returns how many there were. */
    const failRound = async (): Promise<number> => {
      let count = 0;
      for (; !nodes.reads.isCancelled && count < 10; count += 1) await nodes.reads.end("broken");
      return count;
    };
    for (let round = 0; round < 12; round += 1) {
      expect(await failRound()).toBe(round === 0 ? 3 : 2);
      await nodes.clock.advance(1000);
    }
    await nodes.reads.give(0, ["a"]);
    expect([texts, loop.end]).toEqual([["a"], "open"]);
    expect(await failRound()).toBe(3);
    await nodes.clock.advance(100);
    expect(nodes.reads.isCancelled).toBe(false);
  });

  test("moves to the very node that has the record for which it waits", async () => {
    const nodes = new ManualNodes();
    nodes.calls = (address) => ({
      read: async ({ offset }) => {
        if (address !== "a:1") throw refusal("unavailable");
        return Promise.resolve({ offset, timestampMs: 1, value: Buffer.from("a") });
      },
    });
    await loopOn(nodes, { follow: true });
    await nodes.clock.advance(3000);
    // Reads otherwise avoid the leader.
    expect(nodes.readStreams.map(({ address }) => address === "a:1")).toEqual([false, true]);
    await nodes.reads.end("broken");
    expect(nodes.reads.address).not.toBe("a:1");
  });

  test("stays with a node that is only quiet, and confirms the log's length only once", async () => {
    const nodes = new ManualNodes();
    let confirmations = 0;
    nodes.calls = () => ({
      read: async ({ consistency }) => {
        if (consistency === "linearizable") confirmations += 1;
        return Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: 1 } }));
      },
    });
    await loopOn(nodes, { from: 0, follow: true });
    await nodes.reads.give(0, ["a"]);
    await nodes.clock.advance(10_000);
    expect(confirmations).toBe(0);
    await nodes.reads.end("broken");
    await nodes.clock.advance(20_000);
    expect([confirmations, nodes.readStreams.length]).toEqual([1, 2]);
  });

  test.each([
    [
      "reports that the end can't be confirmed, although other nodes fail later",
      [],
      "cannot-confirm",
    ],
    ["doesn't report a failure that came before its last record", ["a"], "unavailable"],
  ] as const)("without follow %s", async (_, values, code) => {
    const nodes = new ManualNodes();
    const { loop } = await loopOn(nodes, { timeoutMs: 500 });
    await nodes.reads.end(refusal("cannot-confirm"));
    if (values.length > 0) await nodes.reads.give(0, values);
    await nodes.reads.end("broken");
    await nodes.clock.advance(500);
    expect(loop.end).toMatchObject({ code });
  });
});

test("a search by time starts at the record that the node finds, or fails with its error", async () => {
  const nodes = new ManualNodes();
  const error = refusal("permission-denied");
  nodes.calls = () => ({
    read: async ({ sinceMs = Infinity }) => {
      if (sinceMs >= 100) throw refusal("offset-out-of-range", { fields: { endOffset: 100 } });
      if (sinceMs < 70) throw error;
      return Promise.resolve({ offset: sinceMs, timestampMs: sinceMs, value: Buffer.alloc(0) });
    },
  });
  await loopOn(nodes, { from: new Date(80) });
  expect(nodes.reads.request.offset).toBe(80);
  const { loop } = await loopOn(nodes, { from: new Date(60) });
  const message = `${error.message} Context: log "default".`;
  expect(loop.end).toMatchObject({ code: error.code, message, fields: { log: "default" } });
});

test("a loop from the earliest record skips only records that were there when it began", async () => {
  const nodes = new ManualNodes();
  const end = refusal("offset-out-of-range", { fields: { endOffset: 5 } });
  nodes.calls = () => ({ read: async () => Promise.reject(end) });
  const { loop } = await loopOn(nodes, { follow: true });
  await nodes.reads.end(refusal("offset-trimmed", { fields: { startOffset: 5 } }));
  expect(nodes.reads.request.offset).toBe(5);
  await nodes.reads.end(refusal("offset-trimmed", { fields: { startOffset: 6 } }));
  expect(loop.end).toMatchObject({ code: "offset-trimmed", fields: { startOffset: 6 } });
});
