/** The sender of a snapshot, without a network. */
import { EventEmitter } from "node:events";

import type { ServerWritableStream } from "@grpc/grpc-js";
import { expect, test } from "vitest";

import type {
  FetchSnapshotRequest,
  FetchSnapshotResponse,
} from "../../../../src/gen/raft/v1/raft.ts";
import { sendSnapshot } from "../../../../src/rpc/peer/snapshot-stream.ts";
import { turns } from "../../client/manual-clock.ts";

test("ends when the receiver disconnects while parts wait for the connection", async () => {
  // grpc-js never calls back for a write that was under way when the connection broke.
  const call = Object.assign(new EventEmitter(), { write: () => true, end: () => undefined });
  const failures: unknown[] = [];
  let partCount = 0;
  const sending = sendSnapshot(
    call as unknown as ServerWritableStream<FetchSnapshotRequest, FetchSnapshotResponse>,
    async (_request, write) => {
      for (;;) {
        partCount += 1;
        await write({} as FetchSnapshotResponse);
      }
    },
    (error) => failures.push(error),
  );
  await new Promise(setImmediate);
  const before = partCount;
  call.emit("close");
  await sending;
  expect([partCount, failures]).toEqual([before, []]);
});

test("stays three parts ahead of the connection, and stops when the call is cancelled", async () => {
  const untaken: (() => void)[] = [];
  const write = (_part: unknown, done: () => void): number => untaken.push(done);
  const call = Object.assign(new EventEmitter(), { write, end: () => undefined });
  let hasEnded = false;
  void sendSnapshot(
    call as unknown as ServerWritableStream<FetchSnapshotRequest, FetchSnapshotResponse>,
    async (_request, send) => {
      for (let count = 0; count < 100; count += 1) await send({} as FetchSnapshotResponse);
    },
    () => undefined,
  ).then(() => (hasEnded = true));
  for (const takenCount of [0, 1, 3, 2, 3]) {
    for (const done of untaken.splice(0, takenCount)) done();
    await turns();
    expect(untaken).toHaveLength(3);
  }
  call.emit("cancelled");
  await turns();
  expect([hasEnded, untaken.length]).toEqual([true, 3]);
});
