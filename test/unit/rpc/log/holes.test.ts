/** Readers over gRPC cross holes: as they are, or as stubs, depending on `format`. */
import type { ClientReadableStream } from "@grpc/grpc-js";
import { ServerWritableStreamImpl } from "@grpc/grpc-js/build/src/server-call.js";
import { expect, onTestFinished, test, vi } from "vitest";

import { isStub } from "../../../../src/common/api/cleaning/removal.ts";
import { decodeBatch } from "../../../../src/common/record.ts";
import { Consistency } from "../../../../src/gen/log/v1/log.ts";
import type {
  ConsumeBatchesRequest,
  ConsumeBatchesResponse,
  ConsumeResponse,
} from "../../../../src/gen/log/v1/log.ts";
import { HolesInLog } from "../../../support/holes-in-log.ts";
import { ask, startLoopback, until } from "../loopback.ts";

const billion = 1_000_000_000;
const start = { offset: 0n, consistency: Consistency.UNSPECIFIED };

async function world(...parts: readonly (string | number)[]) {
  const { log, logClient } = await startLoopback();
  const holes = new HolesInLog(log).add(...parts);
  const batches = (terms: Partial<ConsumeBatchesRequest>) =>
    logClient.consumeBatches({ ...start, follow: false, ...terms });
  return { holes, logClient, batches };
}

/** Collects the messages of a call, and the error that ends it. */
function watch<Message>(call: ClientReadableStream<Message>) {
  const seen = { messages: [] as Message[], error: undefined as unknown };
  call.on("data", (message: Message) => seen.messages.push(message));
  call.on("error", (error) => (seen.error = error));
  onTestFinished(() => call.cancel());
  return seen;
}

async function all(call: ClientReadableStream<ConsumeBatchesResponse>) {
  return (await call.toArray()) as ConsumeBatchesResponse[];
}

function recordsIn({ offset, count, records }: ConsumeBatchesResponse) {
  return [...decodeBatch({ offset: Number(offset), count, timestampMs: 0, records })];
}

test("a reader with format 4 gets a hole of a billion offsets as one message", async () => {
  const { batches } = await world(billion, "a", 3, "b", 2);
  const messages = await all(batches({ format: 4 }));
  expect(messages.map(({ offset, count }) => [Number(offset) - billion, count])).toEqual([
    [-billion, billion],
    [0, 1],
    [1, 3],
    [4, 1],
    [5, 1],
    [6, 1],
  ]);
  expect(messages.flatMap(recordsIn).map(isStub)).toEqual([false, false, true]);
});

test.each([undefined, 3])("a reader with format %s gets stubs that aren't null", async (format) => {
  const { batches } = await world(2500, "a", 3, "b", 2);
  const records = (await all(batches({ format }))).flatMap(recordsIn);
  expect(records.map(({ offset }) => offset)).toEqual([...Array(2507).keys()]);
  expect(records.filter((one) => !isStub(one)).map(({ offset }) => offset)).toEqual([2500, 2504]);
  expect(records.filter(({ isNull }) => isNull)).toEqual([]);
});

test("ConsumeStream and Consume return stubs", async () => {
  const { logClient } = await world(100, "a", 2);
  const { messages } = watch(logClient.consumeStream(start));
  await until("all offsets", () => messages.length === 103);
  const records = messages.flatMap(({ record }) => record ?? []);
  expect(records.map(({ offset }) => Number(offset))).toEqual([...Array(103).keys()]);
  expect(records.filter((one) => !isStub(one))).toMatchObject([{ offset: 100n }]);
  const { record } = await ask<ConsumeResponse>((answer) => logClient.consume(start, answer));
  expect(record).toEqual(records[0]);
});

test("the stubs of a huge hole are made only as readers take them", async () => {
  const { logClient, batches } = await world(4 * billion, "a");
  const [older, single] = [watch(batches({ format: 3 })), watch(logClient.consumeStream(start))];
  await until("the first stubs", () => older.messages.length > 1 && single.messages.length > 1);
  expect(older.messages[1]).toMatchObject({ offset: 1024n, count: 1024 });
  expect(single.messages[1]).toMatchObject({ record: { offset: 1n } });
});

test("tiny batches share their writes, and the last of them isn't held back", async () => {
  const { holes, batches } = await world(...Array.from({ length: 1000 }, () => [2, "a"]).flat());
  const write = vi.spyOn(ServerWritableStreamImpl.prototype, "_write");
  onTestFinished(() => write.mockRestore());
  const { messages } = watch(batches({ format: 4, follow: true }));
  await until("all batches", () => messages.length === 2000);
  expect(write).toHaveBeenCalled();
  expect(write.mock.calls.length).toBeLessThan(20);
  holes.add("b");
  await until("a new record", () => messages.length === 2001);
});

test("a reader gets everything before a deletion that it may have missed", async () => {
  const { holes, batches } = await world(1, "a");
  const current = watch(batches({ format: 4, follow: true, purgeCount: 0n }));
  await until("the first batches", () => current.messages.length === 2);
  holes.purgeCount = 1;
  holes.add("b", 1, "c");
  await until("the error", () => current.error !== undefined);
  expect(current.messages).toHaveLength(3);
  expect(current.error).toMatchObject({ details: "A deletion may have been missed." });
  expect(await all(batches({ format: 4, purgeCount: 1n }))).toHaveLength(5);
});
