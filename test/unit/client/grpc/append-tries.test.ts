/** The tries of an append over gRPC. ../appends/both-clients.test.ts has the common rules. */
import { describe, expect, test } from "vitest";

import { turns } from "../manual-clock.ts";
import { refusal } from "./fake-cluster.ts";
import { AppendStream, leaderIs, ManualNodes, watch } from "./manual-nodes.ts";

function summaryOf({ address, isCancelled, texts }: AppendStream) {
  return [address, isCancelled ? "cancelled" : "open", texts];
}

describe("a stream of appends", () => {
  test("is given more time with each try until the node accepts it, and carries nothing before", async () => {
    const nodes = new ManualNodes();
    nodes.members = ["a:1"];
    nodes.acceptMs = 3000;
    watch(nodes.client().produce("a"));
    await nodes.clock.advance(7000);
    const streams = nodes.appendStreams.map(({ isCancelled, texts }) => [isCancelled, texts]);
    expect(streams).toEqual([
      [true, []],
      [true, []],
      [false, [["a"]]],
    ]);
  });

  test("stays open while a slow leader works on an append, however long the stream was idle", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client();
    watch(client.produce("a"));
    await turns();
    await nodes.appends.apply(0);
    await nodes.clock.advance(9000);
    watch(client.produce("b"));
    await nodes.clock.advance(20_000);
    expect(nodes.appendStreams).toMatchObject([{ isCancelled: false }]);
    expect(nodes.appends.texts).toEqual([["a"], ["b"]]);
  });

  test("is given up before it is accepted if the other nodes have elected another leader", async () => {
    const nodes = new ManualNodes();
    nodes.acceptMs = 60_000;
    watch(nodes.client().produce("a"));
    await turns();
    Object.assign(nodes, { leader: "b:1", term: 2, acceptMs: 0 });
    await nodes.clock.advance(500);
    expect(nodes.appendStreams.map(summaryOf)).toEqual([
      ["a:1", "cancelled", []],
      ["b:1", "open", [["a"]]],
    ]);
  });

  test("reaches a slow follower if the leader never accepts one", async () => {
    const nodes = new ManualNodes();
    nodes.acceptMs = 1500;
    nodes.calls = (address) =>
      address === "a:1" ? { produceBatch: () => new AppendStream(address) } : {};
    watch(nodes.client().produce("a", { timeoutMs: 60_000 }));
    await nodes.clock.advance(25_000);
    expect(nodes.appendStreams.flatMap(({ texts }) => texts)).toContainEqual(["a"]);
  });

  // Meanwhile, the node may have relayed the append to another leader, which hangs.
  test("is opened again, once, if its silent node has been elected again", async () => {
    const nodes = new ManualNodes();
    watch(nodes.client().produce("a"));
    await turns();
    nodes.term = 3;
    await nodes.clock.advance(500);
    expect(nodes.appendStreams).toHaveLength(2);
    await nodes.clock.advance(5000);
    expect(nodes.appendStreams.map(summaryOf)).toEqual([
      ["a:1", "cancelled", [["a"]]],
      ["a:1", "open", [["a"]]],
    ]);
  });

  test("is closed ten seconds after its last answer, not after its first", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client();
    for (const offset of [0, 1]) {
      watch(client.produce("a"));
      await turns();
      await nodes.appends.apply(offset);
      await nodes.clock.advance(7000);
    }
    expect(nodes.appendStreams).toMatchObject([{ isCancelled: false }]);
    await nodes.clock.advance(13_000);
    expect(nodes.appends.isCancelled).toBe(true);
  });

  test("delivers the answers that were buffered at its end, and takes no more appends", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client();
    const first = watch(client.produce("a"));
    await turns();
    const stream = nodes.appends;
    watch(client.produce("b"));
    stream.report(refusal("unavailable"));
    await stream.apply(7);
    expect(first.end).toMatchObject({ offset: 7 });
    await stream.drain();
    expect(nodes.appendStreams.map(({ texts }) => texts)).toEqual([[["a"]], [["b"]]]);
  });

  test.each([
    ["ends without an error", "finished", "outcome-unknown", "unknown"],
    ["breaks", "broken", "outcome-unknown", "unknown"],
    ["ends with a fault of the node", refusal("internal"), "outcome-unknown", "unknown"],
    ["ends with an error without outcome", refusal("cannot-confirm"), "outcome-unknown", "unknown"],
    ["is refused", refusal("no-quorum"), "no-quorum", "not_applied"],
    [
      "is refused by a node of another cluster",
      refusal("wrong-cluster", { fields: { callerClusterId: "c" } }),
      "unavailable",
      "not_applied",
    ],
  ] as const)("that %s leaves a true outcome", async (_, how, code, outcome) => {
    const nodes = new ManualNodes();
    const call = watch(nodes.client().produce("a", { timeoutMs: 500 }));
    await turns();
    nodes.acceptMs = Infinity;
    await nodes.appends.end(how);
    await nodes.clock.advance(500);
    expect(call.end).toMatchObject({ code, outcome });
  });

  test("that the caller may not use fails all waiting calls at once, and later calls try again", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client({
      bufferedBytesMax: 18,
      batchRecordsMax: 1,
      appendsInFlightMax: 2,
    });
    await nodes.allowChains(client);
    // Two calls are sent, one is in the buffer, and two wait for room.
    const calls = ["a", "b", "c", "d", "e"].map((text) => watch(client.produce(text)));
    await turns();
    await nodes.appends.end(refusal("permission-denied"));
    for (const { end } of calls) {
      expect(end).toMatchObject({ code: "permission-denied", outcome: "not_applied" });
    }
    watch(client.produce("f"));
    await turns();
    expect(nodes.appendStreams.map(({ texts }) => texts)).toEqual([[["a"], ["b"]], [["f"]]]);
  });

  test("that ends because a message is too large fails only the call that is too large", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client();
    const calls = ["large", "small"].map((text) => watch(client.produce(text)));
    await turns();
    await nodes.appends.end(refusal("record-too-large"));
    expect(nodes.appends.texts).toEqual([["large"]]);
    await nodes.appends.end(refusal("record-too-large"));
    await nodes.appends.apply(0);
    expect(calls).toMatchObject([
      { end: { code: "record-too-large", outcome: "not_applied" } },
      { end: { offset: 0 } },
    ]);
  });

  test("isn't opened for a producer that was closed while it looked for the leader", async () => {
    const nodes = new ManualNodes();
    nodes.calls = () => ({
      status: async () =>
        new Promise((resolve) => nodes.clock.setTimer(100, () => resolve(nodes.status()))),
    });
    const producer = nodes.client().producer();
    watch(producer.produce("a"));
    await turns();
    await producer.close();
    await nodes.clock.advance(100);
    expect(nodes.appendStreams).toEqual([]);
  });
});

describe("a refused append", () => {
  test("is known not to be applied once the log has said that its sequence is too old", async () => {
    const nodes = new ManualNodes();
    const call = watch(nodes.client().produce("a", { timeoutMs: 100 }));
    await turns();
    await nodes.appends.end("broken");
    await nodes.appends.refuse(refusal("sequence-too-old"));
    await nodes.appends.refuse(refusal("overloaded"));
    await nodes.clock.advance(100);
    expect(call.end).toMatchObject({ code: "overloaded", outcome: "not_applied" });
  });

  test.each(["overloaded", "disk-full"] as const)(
    "waits after %s, even if more calls arrive, and then goes to the same node",
    async (code) => {
      const nodes = new ManualNodes();
      const client = nodes.client();
      watch(client.produce("a"));
      await turns();
      await nodes.appends.refuse(refusal(code, { retryAfterMs: 60_000 }));
      watch(client.produce("b"));
      await nodes.clock.advance(900);
      expect(nodes.appendStreams.map(({ texts }) => texts)).toEqual([[["a"]]]);
      // The client doesn't wait for as long as the node asks.
      await nodes.clock.advance(1100);
      expect(nodes.appendStreams.map(({ texts }) => texts)).toEqual([[["a"], ["a"]]]);
    },
  );

  test("goes to a named leader at once each time, but pauses if nodes keep naming each other", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client();
    const passOn = async (): Promise<boolean> => {
      const next = nodes.appends.address === "a:1" ? "b:1" : "a:1";
      await nodes.appends.refuse(leaderIs(next));
      return nodes.appends.address === next;
    };
    for (let offset = 0; offset < 6; offset += 1) {
      watch(client.produce("a"));
      await turns();
      expect(await passOn()).toBe(true);
      await nodes.appends.apply(offset);
    }
    watch(client.produce("a"));
    await turns();
    const atOnce = [await passOn(), await passOn(), await passOn(), await passOn()];
    expect(atOnce).toEqual([true, true, true, false]);
  });

  test("goes to the leader that the end of its stream names", async () => {
    const nodes = new ManualNodes();
    watch(nodes.client().produce("a"));
    await turns();
    await nodes.appends.end(leaderIs("b:1"));
    expect(nodes.appends).toMatchObject({ address: "b:1", texts: [["a"]] });
  });

  test("goes to another node after a pause if its node knows no leader", async () => {
    const nodes = new ManualNodes();
    watch(nodes.client().produce("a"));
    await turns();
    await nodes.appends.refuse(refusal("no-leader"));
    expect(nodes.appendStreams).toHaveLength(1);
    await nodes.clock.advance(100);
    expect(nodes.appends.address).not.toBe("a:1");
  });
});

describe("the receipts of an append", () => {
  test("describe an original with another count only for a producer with an id", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client();
    const ends: unknown[] = [];
    for (const options of [{ id: "p", sequence: 1 }, {}]) {
      const call = watch(client.producer(options).produceBatch(["a"]));
      await turns();
      await nodes.appends.apply(4, { count: 3, isDuplicate: true });
      ends.push(call.end);
    }
    expect(ends).toMatchObject([{ offset: 4, count: 3, duplicate: true }, { code: "internal" }]);
  });
});

describe("the time of an append", () => {
  test.each([
    ["the latest deadline of its calls", [100, 900, 200], undefined, 900],
    ["`requestTimeoutMs`, if the calls have more time", [20_000], undefined, 5000],
    ["almost the whole time of a call that waits for copies", [20_000], 3, 19_500],
    ["three quarters of a short time to wait for copies", [400], 3, 300],
  ] as const)("at a node is %s", async (_, limitsMs, w, expectedMs) => {
    const nodes = new ManualNodes();
    const client = nodes.client({ requestTimeoutMs: 5000 });
    for (const timeoutMs of limitsMs) watch(client.produce("a", { timeoutMs, w }));
    await turns();
    const sent = nodes.appends.requests.map(({ timeoutMs, copies }) => [timeoutMs, copies]);
    expect(sent).toEqual([[expectedMs, w]]);
  });

  test("may end with an unknown outcome, which only a producer with an id may retry", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client({ deliveryTimeoutMs: 100 });
    const producers = [client.producer(), client.producer({ id: "p", sequence: 1 })];
    const calls = producers.map((producer) => watch(producer.produce("a")));
    await nodes.clock.advance(100);
    expect(calls.map(({ end }) => end)).toMatchObject([
      { outcome: "unknown", retryable: false },
      { outcome: "unknown", retryable: true },
    ]);
  });

  test("to wait for others counts from its first call", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client({ lingerMs: 100 });
    for (const text of ["a", "b"]) {
      watch(client.produce(text));
      await nodes.clock.advance(45);
    }
    expect(nodes.appends.texts).toEqual([]);
    await nodes.clock.advance(10);
    expect(nodes.appends.texts).toEqual([["a", "b"]]);
  });

  test("to wait for others ends as soon as the buffer is full", async () => {
    const nodes = new ManualNodes();
    const client = nodes.client({ lingerMs: 10_000, bufferedBytesMax: 12 });
    for (const text of ["a", "b"]) watch(client.produce(text));
    await turns();
    expect(nodes.appends.texts).toEqual([["a", "b"]]);
  });
});

test.each([
  ["waits for copies and was given up is withdrawn once", "all", true, 1],
  ["waits for copies and still has its caller isn't withdrawn", "all", false, 0],
  ["was given up but doesn't wait for copies isn't withdrawn", "majority", true, 0],
] as const)("an append that %s", async (_, w, isGivenUp, count) => {
  const nodes = new ManualNodes();
  const producer = nodes.client().producer();
  const leaving = new AbortController();
  watch(producer.produce("a", { w, signal: leaving.signal }));
  await turns();
  if (isGivenUp) leaving.abort();
  for (const text of ["b", "c"]) {
    watch(producer.produce(text));
    await turns();
  }
  expect(nodes.appends.requests.filter(({ isWithdrawn }) => isWithdrawn)).toHaveLength(count);
});

test("flush() waits for every earlier call, even after one has failed, and for no later call", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ bufferedBytesMax: 12, batchRecordsMax: 1 });
  // One call is sent, one is in the buffer, and one waits for room.
  for (const text of ["a", "b", "c"]) watch(client.produce(text));
  await turns();
  const flushed = watch(client.flush());
  watch(client.produce("d"));
  await nodes.appends.refuse(refusal("permission-denied"));
  await nodes.appends.apply(0);
  expect(flushed.end).toBe("open");
  await nodes.appends.apply(1);
  expect(flushed.end).toBeUndefined();
});

test("each call keeps the process alive exactly until it ends, however it ends", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ bufferedBytesMax: 18, whenFull: "reject" });
  const leaving = new AbortController();
  watch(client.produce("a", { signal: leaving.signal }));
  watch(client.produce("b", { timeoutMs: 50 }));
  watch(client.produce("c"));
  watch(client.produce("no room"));
  expect(nodes.hold.count).toBe(3);
  await turns();
  leaving.abort();
  await nodes.clock.advance(50);
  expect(nodes.hold.count).toBe(1);
  await nodes.appends.apply(0);
  expect(nodes.hold.count).toBe(0);
});

test("a closed producer leaves no timer, and has ended the calls that waited for room", async () => {
  const nodes = new ManualNodes();
  const producer = nodes.client().producer({ bufferedBytesMax: 6 });
  watch(producer.produce("a"));
  await turns();
  await nodes.appends.apply(0);
  const calls = ["b", "c"].map((text) => watch(producer.produce(text)));
  await turns();
  await nodes.appends.refuse(refusal("overloaded"));
  await producer.close();
  const ready = watch(producer.ready());
  await turns();
  expect(nodes.clock.timerCount).toBe(0);
  for (const { end } of calls) expect(end).toMatchObject({ outcome: "not_applied" });
  expect(ready.end).toBeUndefined();
});

test("a producer accepts what is exactly at a limit, and refuses what is just beyond it", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  client.producer({ id: "é".repeat(63) });
  expect(() => client.producer({ id: `${"é".repeat(63)}x` })).toThrow("126 bytes");
  expect(() => client.producer({ id: "p", sequence: -1 })).toThrow("sequence");
  // Each record takes 5 bytes more than its value.
  const half = Buffer.alloc(9 * 1024 * 1024 - 4096 - 5);
  const calls = [
    client.produceBatch([half, half]),
    client.produceBatch([half, Buffer.alloc(half.length + 1)]),
    ...[1, 2, 2.5, 2 ** 32 - 1, 2 ** 32].map(async (w) => client.produce("a", { w })),
  ].map(watch);
  await turns();
  const invalid = { code: "invalid-request" };
  expect(calls.map(({ end }) => end)).toMatchObject([
    ...["open", { code: "record-too-large" }],
    ...[invalid, "open", invalid, "open", invalid],
  ]);
});

test("a value that is a view of a larger array is appended without the bytes around it", async () => {
  const nodes = new ManualNodes();
  watch(nodes.client().produce(new TextEncoder().encode("secret value secret").subarray(7, 12)));
  await turns();
  expect(nodes.appends.texts).toEqual([["value"]]);
});

test("the client's flush also waits for the appends of producers", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  watch(client.producer().produce("a"));
  const flushed = watch(client.flush());
  await turns();
  expect(flushed.end).toBe("open");
  await nodes.appends.apply(0);
  expect(flushed.end).not.toBe("open");
});

test("an append that was given up and then refused frees its buffer only once", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ bufferedBytesMax: 100, whenFull: "reject" });
  const value = "x".repeat(90);
  const leaving = new AbortController();
  watch(client.produce(value, { signal: leaving.signal }));
  await turns();
  leaving.abort();
  await nodes.appends.end(refusal("record-too-large"));
  const calls = [watch(client.produce(value)), watch(client.produce(value))];
  await turns();
  expect(calls.map(({ end }) => end)).toMatchObject(["open", { code: "overloaded" }]);
});

test("the next append leaves a turn before a program that waits for room makes more calls", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ batchRecordsMax: 1, bufferedBytesMax: 200 });
  for (const letter of ["a", "b"]) watch(client.produce(letter.repeat(90)));
  await turns();
  const sentBefore = client.ready().then(() => nodes.appends.texts.length);
  await nodes.appends.apply(0);
  expect(await sentBefore).toBe(2);
});

test("loops that wait for room share it", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ bufferedBytesMax: 400 });
  for (const letter of "xxxx") watch(client.produce(letter.repeat(90)));
  const loop = async (letter: string): Promise<void> => {
    for (let left = 4; left > 0; left -= 1) {
      await client.ready();
      watch(client.produce(letter.repeat(90)));
    }
  };
  for (const letter of "ab") watch(loop(letter));
  await turns();
  await nodes.appends.apply(0);
  expect(nodes.appends.texts[1]?.map((text) => text[0])).toEqual(["a", "b", "a", "b"]);
});

test("closing the client ends a wait for room without another turn of the event loop", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ bufferedBytesMax: 100 });
  watch(client.produce("x".repeat(90)));
  const ready = watch(client.ready());
  await turns();
  // A simulated process gets no further turn once it has ended.
  Object.assign(nodes.clock, { defer: () => undefined });
  await client.close();
  await turns();
  expect(ready.end).toBeUndefined();
});
