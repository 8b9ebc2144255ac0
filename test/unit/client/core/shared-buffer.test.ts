/** All logs and producers of a client share one limit, and none of them can keep the others out. */
import { expect, onTestFinished, test } from "vitest";

import { SharedBuffer } from "../../../../src/client/core/appends/shared-buffer.ts";
import { ProduceCall } from "../../../../src/client/grpc/produce/produce-call.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { manualHttp, watch } from "../fetch/manual-http.ts";
import { backlogOf } from "../grpc/backlogs.ts";
import { turns } from "../manual-clock.ts";

const bufferedBytesMax = 8000;
/** As a record, it takes 100 bytes. */
const value = "x".repeat(95);

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

test.each(["logs", "named producers"])("a loop over 20 %s stays within the limit", async (kind) => {
  const client = (await start()).client({ bufferedBytesMax });
  const logs = Array.from({ length: 20 }, (_, nth) => client.log(`log-${nth}`, { create: true }));
  const writers =
    kind === "logs" ? logs : logs.map((log) => log.producer({ id: "p", sequence: 0 }));
  const offsets: Promise<number>[] = [];
  let [waiting, waitingMax] = [0, 0];
  for (let round = 0; round < 10; round += 1) {
    for (const writer of writers) {
      await writer.ready();
      waitingMax = Math.max(waitingMax, (waiting += 1));
      const call = writer.produce(value).finally(() => (waiting -= 1));
      offsets.push(call.then(({ offset }) => offset));
    }
  }
  await client.flush();
  expect(await Promise.all(offsets)).toEqual(offsets.map((_, at) => Math.floor(at / 20)));
  expect(waitingMax).toBeGreaterThanOrEqual(80);
  expect(waitingMax).toBeLessThanOrEqual(90);
});

test("calls that wait for the room of other logs are all appended, in order", async () => {
  const client = (await start()).client({ bufferedBytesMax: 250 });
  const logs = ["a", "b", "c", "d", "e"].map((name) => client.log(name, { create: true }));
  const calls = logs.flatMap((log) => [0, 1, 2, 3].map(async () => log.produce(value)));
  await client.flush();
  const offsets = (await Promise.all(calls)).map(({ offset }) => offset);
  expect(offsets).toEqual(logs.flatMap(() => [0, 1, 2, 3]));
});

test("only a producer with a limit of its own has a buffer of its own", async () => {
  const client = (await start()).client({ bufferedBytesMax: 50 });
  await expect(client.producer().produce(value)).rejects.toMatchObject({
    code: "record-too-large",
  });
  expect(await client.producer({ bufferedBytesMax }).produce(value)).toMatchObject({ offset: 0 });
});

function call(bytes = 100, more: Partial<Pick<ProduceCall, "isHeld">> = {}): ProduceCall {
  return Object.assign(new ProduceCall([{ value: Buffer.alloc(bytes - 5) }]), more);
}

/** Makes backlogs that share a buffer. The first one is stuck, and has filled the buffer. */
function filled(whenFull: "wait" | "reject" = "wait") {
  const buffer = new SharedBuffer(bufferedBytesMax);
  const make = () => backlogOf({ bufferedBytesMax, whenFull }, buffer);
  const stuck = make();
  stuck.add(call(bufferedBytesMax));
  return { stuck, make };
}

const oneFrame = { batchBytesMax: Infinity, batchRecordsMax: Infinity };

test.each(["wait", "reject"] as const)("with %s, a stuck log doesn't stop another", (whenFull) => {
  const { stuck, make } = filled(whenFull);
  const other = make();
  for (const bytes of [100, bufferedBytesMax, 100]) {
    expect([stuck.isFull, other.isFull]).toEqual([true, false]);
    other.add(call(bytes));
    expect(other.first?.size).toBe(bytes);
    other.release(other.take(oneFrame));
  }
});

test("busy logs take turns, and a large call gets its turn too", () => {
  const { make } = filled();
  const logs = [1000, 1000, 5000].map((bytes) => {
    const log = make();
    for (let count = 0; count < 3; count += 1) log.add(call(bytes));
    return log;
  });
  const order = Array.from({ length: 9 }, () => {
    const sending = logs.filter(({ isEmpty }) => !isEmpty);
    expect(sending).toHaveLength(1);
    for (const log of sending) log.release(log.take(oneFrame));
    return logs.findIndex((log) => sending.includes(log));
  });
  expect(order).toEqual([0, 0, 1, 2, 0, 1, 2, 1, 2]);
});

test("a call that waits for another append leaves the reserve to that append", () => {
  const { make } = filled();
  const [later, earlier] = [make(), make()];
  const held = call(2000, { isHeld: true });
  later.add(held);
  earlier.add(call());
  expect([later.isEmpty, earlier.isEmpty]).toEqual([true, false]);
  held.isHeld = false;
  later.review();
  expect(later.first).toBe(held);
});

test("a closed producer frees the room of its unanswered appends, once", () => {
  const { stuck, make } = filled();
  const frame = stuck.take(oneFrame);
  const other = make();
  for (let count = 0; count < 100; count += 1) other.add(call());
  stuck.close();
  stuck.release(frame);
  expect(other.take(oneFrame)).toHaveLength(80);
});

test("appendsWaitingMax holds for all logs together, and a full log stops no other", async () => {
  const { client, clock } = manualHttp({ appendsWaitingMax: 16 });
  const refusedOf = async (): Promise<number[]> => {
    const calls = ["a", "b", "c", "d"].map((name) =>
      Array.from({ length: 20 }, () => watch(client.log(name).produce("x", { timeoutMs: 100 }))),
    );
    await turns();
    return calls.map((some) => some.filter(({ isDone }) => isDone).length);
  };
  expect(await refusedOf()).toEqual([4, 19, 19, 20]);
  await clock.advance(100);
  expect(await refusedOf()).toEqual([4, 19, 19, 20]);
});
