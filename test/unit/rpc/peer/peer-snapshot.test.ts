import { randomUUID } from "node:crypto";
import { getEventListeners } from "node:events";
import { PassThrough, Readable } from "node:stream";

import { Metadata } from "@grpc/grpc-js";
import { afterEach, describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { FetchSnapshotResponse } from "../../../../src/gen/raft/v1/raft.ts";
import type { SnapshotPart } from "../../../../src/replica/snapshot/snapshot-parts.ts";
import { readSnapshot } from "../../../../src/rpc/peer/snapshot-stream.ts";
import type { SnapshotHandler } from "../../../../src/rpc/peer/snapshot-stream.ts";
import { snapshotHandler, snapshotSource } from "../../../../src/rpc/peer/snapshot-wire.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { refusedWith } from "../../../support/refused.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import { until } from "../../replica/transport-contract.ts";
import { pause, startNode } from "./peer-net.ts";
import type { PeerNodeOptions } from "./peer-net.ts";

type Node = Awaited<ReturnType<typeof startNode>>;
const net = { step: () => pause() };
const cleanups: (() => Promise<void>)[] = [];
const request = {
  group: 0,
  indexMin: 5n,
  held: [{ baseOffset: 1n, bytes: 2n, checksum: 3, log: 0 }],
};
const never = new AbortController().signal;

afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function node(options: PeerNodeOptions = {}): Promise<Node> {
  const started = await startNode(options);
  cleanups.push(() => started.stop());
  return started;
}

function chunk(position: number, bytes = 10): FetchSnapshotResponse {
  const value = {
    baseOffset: 0n,
    position: BigInt(position),
    data: Buffer.alloc(bytes, position),
    checksum: 0,
    log: 0,
  };
  return { part: { $case: "chunk", value } };
}

async function all(from: Node, to: Node): Promise<FetchSnapshotResponse[]> {
  const parts: FetchSnapshotResponse[] = [];
  for await (const part of from.transport.fetchSnapshot(to.member, request, never)) {
    parts.push(part);
  }
  return parts;
}

async function failure(work: Promise<unknown>): Promise<ProglogError> {
  const error: unknown = await work.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(ProglogError);
  return error as ProglogError;
}

/** A handler that sends parts without an end, and notes how many it sent and what stopped it. */
function endless(partBytes: number): {
  readonly handler: SnapshotHandler;
  readonly state: { sent: number; stopped: unknown };
} {
  const state: { sent: number; stopped: unknown } = { sent: 0, stopped: undefined };
  const handler: SnapshotHandler = async (_request, write, signal) => {
    try {
      for (;;) {
        await write(chunk(state.sent % 256, partBytes));
        state.sent++;
        if (state.sent > 100_000) throw new Error("nobody stopped it");
      }
    } catch (error) {
      state.stopped = signal.aborted ? signal.reason : error;
      throw error;
    }
  };
  return { handler, state };
}

describe("fetching a snapshot", () => {
  test("passes the request on and returns the parts in order", async () => {
    const asked: unknown[] = [];
    let listeners = NaN;
    const a = await node();
    const b = await node({
      snapshots: async (received, write, signal) => {
        asked.push(received);
        await write({ part: { $case: "checkpoint", value: Buffer.from("state") } });
        for (let position = 0; position < 100; position++) await write(chunk(position));
        listeners = getEventListeners(signal, "abort").length;
      },
    });
    const parts = await all(a, b);
    expect(asked).toEqual([request]);
    expect(parts[0]).toEqual({ part: { $case: "checkpoint", value: Buffer.from("state") } });
    expect(parts.slice(1)).toEqual(Array.from({ length: 100 }, (_, position) => chunk(position)));
    expect(listeners, "no part leaves a listener behind").toBeLessThan(5);
  });

  test("names the segments that the receiver has, and refuses damaged parts", async () => {
    const asked: unknown[] = [];
    const a = await node();
    const b = await node({
      snapshots: async (received, write) => {
        asked.push(received);
        await write(chunk(0));
      },
    });
    const held = [{ log: 0, baseOffset: 1, endOffset: 9, bytes: 2, checksum: 3 }];
    const fetch = async (): Promise<void> => {
      const parts = snapshotSource(a.transport, systemClock)(
        b.member,
        { indexMin: 5, held },
        never,
      );
      for await (const _part of parts) throw new Error("It was accepted.");
    };
    expect(await failure(fetch())).toEqual(refusedWith("unavailable", "damaged"));
    expect(asked).toEqual([request]);
  });

  test("may take any time, if no part takes too long", async () => {
    const clock = new ManualClock();
    const call = Object.assign(new PassThrough({ objectMode: true }), { isCancelled: false });
    const cancel = (): void => {
      call.isCancelled = true;
      call.end();
    };
    const client = { makeServerStreamRequest: () => Object.assign(call, { cancel }) };
    const reading = {
      peer: { id: "b", name: "b", rpcAddr: "10.0.0.1:8400", httpAddr: "" },
      ...{ metadata: new Metadata(), signal: never, clock, idleMsMax: 1000 },
      openChannel: () => ({
        client: client as never,
        capacity: () => 1,
        receivedBytes: () => 0,
        drop: async () => Promise.resolve(),
      }),
    };
    const parts = readSnapshot(request, reading);
    for (let position = 0; position < 5; position++) {
      const next = parts.next();
      await clock.advance(900);
      call.write(chunk(position));
      expect((await next).value).toEqual(chunk(position));
      // The receiver writes the part to its disk.
      await clock.advance(5000);
      expect(call.isCancelled).toBe(false);
    }
    const last = parts.next();
    await clock.advance(1000);
    expect(call.isCancelled).toBe(true);
    await last;
  });

  test("works with a checkpoint that's larger than a message", async () => {
    const segments = Array.from({ length: 120_000 }, (_, at) => ({
      log: 0,
      baseOffset: at * 1000,
      endOffset: (at + 1) * 1000,
      bytes: 1_048_576,
      checksum: at,
    }));
    const checkpoint = { ...emptyCheckpoint, segments };
    const data = Buffer.from("bytes");
    const parts: SnapshotPart[] = [
      { kind: "checkpoint", checkpoint },
      { kind: "chunk", chunk: { log: 0, baseOffset: 0, position: 0, data } },
    ];
    const a = await node();
    for (const count of [1, 2]) {
      const b = await node({
        snapshots: snapshotHandler(() => Readable.from(parts.slice(0, count)), systemClock),
      });
      const found: SnapshotPart[] = [];
      const source = snapshotSource(a.transport, systemClock);
      for await (const part of source(b.member, { indexMin: 5, held: [] }, never)) found.push(part);
      expect(found).toEqual(parts.slice(0, count));
    }
  });

  test("doesn't run ahead of a slow receiver, and is cancelled when the receiver stops", async () => {
    const { handler, state } = endless(256 * 1024);
    const a = await node();
    const b = await node({ snapshots: handler });
    let received = 0;
    for await (const _part of a.transport.fetchSnapshot(b.member, request, never)) {
      received++;
      if (received === 1) {
        for (let count = 0; count < 40; count++) await pause();
        // 16 parts in the receiver's stream, some in the HTTP/2 window, and a few at the sender.
        // On a busy machine, round trips look long, and the window may grow by 28 parts.
        expect(state.sent).toBeLessThan(26 + 28);
      }
      if (received === 3) break;
    }
    await until(net, () => state.stopped !== undefined, "the sender is told");
    expect(state.stopped).toBeInstanceOf(ProglogError);
  });

  test("ends when its signal aborts, and when the transport closes", async () => {
    const { handler, state } = endless(1024);
    const b = await node({ snapshots: handler });
    const a = await node();
    const aborting = new AbortController();
    const reason = new Error("enough");
    const loop = async (signal: AbortSignal, stop: () => void): Promise<void> => {
      for await (const _part of a.transport.fetchSnapshot(b.member, request, signal)) stop();
    };
    const aborted = loop(aborting.signal, () => {
      aborting.abort(reason);
    });
    await expect(aborted).rejects.toBe(reason);
    await until(net, () => state.stopped !== undefined, "the sender is told");
    const closed = failure(loop(never, () => void a.transport.close()));
    expect((await closed).code).toBe("unavailable");
  });

  test("fails with the sender's error", async () => {
    const a = await node();
    const b = await node({
      snapshots: () => Promise.reject(new ProglogError("data-damaged", "A segment is damaged.")),
    });
    const error = await failure(all(a, b));
    expect([error.code, error.message]).toEqual(["data-damaged", "A segment is damaged."]);
  });

  test("fails if the peer sends nothing for too long, or has stopped", async () => {
    const a = await node({ options: { snapshotIdleMsMax: 100 } });
    const b = await node({ snapshots: () => new Promise(() => undefined) });
    expect(await failure(all(a, b))).toEqual(refusedWith("unavailable", "stopped"));
    await b.stop();
    expect((await failure(all(a, b))).code).toBe("unavailable");
  });

  test("is refused by the wrong node, by another cluster, and without a handler", async () => {
    const a = await node();
    const b = await node({ snapshots: () => Promise.resolve() });
    const stranger = await node({ clusterId: randomUUID() });
    const fresh = await node({ clusterId: undefined });
    expect(await all(a, b)).toEqual([]);
    const swapped = { ...b.member, id: a.id };
    const parts = a.transport.fetchSnapshot(swapped, request, never);
    expect(await failure(parts.next())).toEqual(refusedWith("permission-denied", "address"));
    expect(await failure(all(stranger, b))).toEqual(refusedWith("permission-denied", "belongs"));
    expect(await failure(all(fresh, b))).toEqual(refusedWith("unavailable", "member"));
    expect(await failure(all(b, a))).toEqual(refusedWith("unavailable", "snapshots"));
  });

  test("is refused while the peer sends too many other snapshots, and works afterwards", async () => {
    const a = await node();
    const b = await node({
      snapshots: async (_request, write, signal) => {
        await write(chunk(0));
        await new Promise<void>((resolve) => {
          signal.addEventListener("abort", () => {
            resolve();
          });
        });
      },
    });
    const open = Array.from({ length: 4 }, () =>
      a.transport.fetchSnapshot(b.member, request, never),
    );
    for (const parts of open) expect((await parts.next()).done).toBe(false);
    // Refused requests don't count toward the limit.
    for (let count = 0; count < 5; count++) {
      expect(await failure(all(a, b))).toEqual(refusedWith("unavailable", "many"));
    }
    await Promise.all(open.map((parts) => parts.return()));
    const isFree = async (): Promise<boolean> => {
      const parts = a.transport.fetchSnapshot(b.member, request, never);
      const first = await parts.next().catch(() => undefined);
      await parts.return();
      return first?.done === false;
    };
    let hasRoom = false;
    for (let count = 0; count < 100 && !hasRoom; count++) hasRoom = await isFree();
    expect(hasRoom).toBe(true);
  });
});
