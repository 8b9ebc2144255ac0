/** ReadSegment between peers: answers, errors, limits and cancellation. */
import { randomUUID } from "node:crypto";

import { afterEach, describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type {
  SegmentAnswer,
  SegmentRequest,
} from "../../../../src/replica/repair/segment-exchange.ts";
import { segmentHandler, segmentSource } from "../../../../src/rpc/peer/segment-wire.ts";
import { refusedWith } from "../../../support/refused.ts";
import { startNode } from "./peer-net.ts";
import type { PeerNodeOptions } from "./peer-net.ts";

type Node = Awaited<ReturnType<typeof startNode>>;
const cleanups: (() => Promise<void>)[] = [];
const never = new AbortController().signal;
const request: SegmentRequest = { log: 0, baseOffset: 2 ** 40, position: 7, bytes: 100 };
const ref = {
  log: 0,
  baseOffset: 2 ** 40,
  endOffset: 2 ** 40 + 9,
  bytes: 5000,
  checksum: 0xfedcba98,
};

afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function node(options: PeerNodeOptions = {}): Promise<Node> {
  const started = await startNode(options);
  cleanups.push(() => started.stop());
  return started;
}

async function ask(from: Node, to: Node, signal = never): Promise<SegmentAnswer> {
  return segmentSource(from.transport)(to.member, request, signal);
}

async function failure(work: Promise<unknown>): Promise<ProglogError> {
  const error: unknown = await work.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(ProglogError);
  return error as ProglogError;
}

describe("reading a segment from a peer", () => {
  test("returns the peer's segment and the requested bytes", async () => {
    const asked: SegmentRequest[] = [];
    const data = Buffer.from("bytes of a segment");
    const a = await node();
    const b = await node({
      segments: segmentHandler(async (received) => {
        asked.push(received);
        return { ref, data };
      }),
    });
    expect(await ask(a, b)).toEqual({ ref, data });
    expect(asked).toEqual([{ ...request, isActive: false }]);
  });

  test("names the log of a segment, and asks for one that is still being written", async () => {
    const asked: SegmentRequest[] = [];
    const answer = { ref: { ...ref, log: 7 }, data: Buffer.alloc(request.bytes) };
    const a = await node();
    const b = await node({
      segments: segmentHandler(async (received) => {
        asked.push(received);
        return answer;
      }),
    });
    const named = { ...request, log: 7, isActive: true };
    expect(await segmentSource(a.transport)(b.member, named, never)).toEqual(answer);
    expect(asked).toEqual([named]);
  });

  test("isn't refused because of earlier calls that failed", async () => {
    const a = await node();
    const damaged = () => Promise.reject(new ProglogError("data-damaged", "It is damaged."));
    const b = await node({ segments: damaged });
    for (let count = 0; count < 6; count++) {
      expect((await failure(ask(a, b))).code).toBe("data-damaged");
    }
  });

  test("returns no segment if the peer has none", async () => {
    const a = await node();
    const b = await node({
      segments: segmentHandler(async () => ({ ref: undefined, data: Buffer.alloc(0) })),
    });
    expect(await ask(a, b)).toEqual({ ref: undefined, data: Buffer.alloc(0) });
  });

  test("fails if the bytes are damaged, or are more than requested", async () => {
    const a = await node();
    const handler = segmentHandler(async () => ({ ref, data: Buffer.alloc(50) }));
    const damaged = await node({
      segments: async (received) => ({ ...(await handler(received)), checksum: 1 }),
    });
    expect(await failure(ask(a, damaged))).toEqual(refusedWith("unavailable", "damaged"));
    const long = await node({
      segments: segmentHandler(async () => ({ ref, data: Buffer.alloc(101) })),
    });
    expect(await failure(ask(a, long))).toEqual(refusedWith("unavailable", "damaged"));
  });

  test("fails with the peer's error, or if the peer has another cluster or has stopped", async () => {
    const a = await node();
    const b = await node({
      segments: () => Promise.reject(new ProglogError("data-damaged", "It is damaged here, too.")),
    });
    const error = await failure(ask(a, b));
    expect([error.code, error.message]).toEqual(["data-damaged", "It is damaged here, too."]);
    const other = await node({ clusterId: randomUUID() });
    expect((await failure(ask(a, other))).code).toBe("permission-denied");
    // This peer doesn't implement the call.
    expect((await failure(ask(a, await node()))).code).toBe("unavailable");
    await b.stop();
    expect((await failure(ask(a, b))).code).toBe("unavailable");
  });

  test("ends at its deadline, when its signal aborts, and when the transport closes", async () => {
    const b = await node({ segments: () => new Promise(() => undefined) });
    const hasty = await node({ options: { segmentMsMax: 100 } });
    expect((await failure(ask(hasty, b))).code).toBe("unavailable");
    const a = await node();
    const stopping = new AbortController();
    const reason = new Error("enough");
    const asking = ask(a, b, stopping.signal);
    stopping.abort(reason);
    await expect(asking).rejects.toBe(reason);
    const last = failure(ask(a, b));
    await a.transport.close();
    expect((await last).code).toBe("unavailable");
  });

  test("is refused while the peer answers too many other calls", async () => {
    let go: () => void = () => undefined;
    const held = new Promise<void>((resolve) => {
      go = resolve;
    });
    const a = await node();
    let served = 0;
    const b = await node({
      segments: segmentHandler(async () => {
        served += 1;
        await held;
        return { ref, data: Buffer.alloc(0) };
      }),
    });
    const first = Array.from({ length: 4 }, async () => ask(a, b));
    while (served < 4) await new Promise((resolve) => setTimeout(resolve, 5));
    // Refused requests don't count toward the limit.
    for (let count = 0; count < 5; count++) {
      expect(await failure(ask(a, b))).toEqual(refusedWith("unavailable", "many"));
    }
    go();
    expect(await Promise.all(first)).toHaveLength(4);
    expect((await ask(a, b)).ref).toEqual(ref);
  });
});
