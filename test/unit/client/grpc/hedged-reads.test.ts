/**
 * When a read behind a load balancer is hedged (sent again in parallel), and which answer is used.
 */
import { PassThrough } from "node:stream";

import { expect, test, vi } from "vitest";

import { BatchReader } from "../../../../src/client/grpc/consume/batch-reader.ts";
import type { CallLimits } from "../../../../src/client/grpc/node-calls.ts";
import { GrpcTransport } from "../../../../src/client/grpc/transport.ts";
import { serversOf } from "../answers.ts";
import { ManualClock, turns } from "../manual-clock.ts";

const never = new Promise<never>(() => undefined);
const limits = { timeoutMs: 60_000 };

/** @param luckyNth The only request that gets an answer. */
function behind(nodes: readonly string[], luckyNth = 0) {
  const clock = new ManualClock();
  let turn = 0;
  const ask = async () => {
    const node = nodes[turn++ % nodes.length];
    return node === "hung" ? never : { term: 1, node };
  };
  const servers = serversOf(clock, { seeds: ["s"], probe: ask });
  servers.health.of("s").node = null;
  const sent: CallLimits[] = [];
  const call = async (_name: string, _request: object, one: CallLimits) =>
    sent.push(one) === luckyNth ? "answer" : never;
  const transport = { servers, channels: { to: () => ({ call }) } };
  return { clock, sent, node: GrpcTransport.prototype.to.call(transport, "s") };
}

test.each([
  [["hung"], 1],
  [["a", "b"], 2],
  [["a", "hung"], 9],
])("with the nodes %j, a slow read is sent %i times", async (nodes, count) => {
  const { clock, sent, node } = behind(nodes);
  void node.call("findLog", { log: "l" }, limits);
  await clock.advance(20_000);
  expect(sent).toHaveLength(count);
});

test("a read that reaches a hanging node three times takes two seconds at most", async () => {
  const { clock, sent, node } = behind(["a", "hung"], 4);
  const reading = node.call("findLog", { log: "l" }, limits);
  await clock.advance(2000);
  expect(await reading).toBe("answer");
  expect([sent.every(({ signal }) => signal?.aborted), clock.timerCount]).toEqual([true, 0]);
});

test("a change gets no copy", async () => {
  const { clock, sent, node } = behind(["a", "hung"]);
  void node.call("deleteLog", { log: "l" }, limits);
  await clock.advance(20_000);
  expect(sent).toHaveLength(1);
});

test("only the first copy of a stream that answers is read", async () => {
  const streams = [0, 1, 2].map(() =>
    Object.assign(new PassThrough({ objectMode: true }), { cancel: vi.fn() }),
  );
  const unused = [...streams];
  const stop = vi.fn();
  const reader = new BatchReader({ consumeBatches: () => unused.shift() } as never, {
    offset: 0,
    follow: true,
    consistency: "local",
    match: { key: "k" },
  });
  reader.hedge((copy) => {
    copy();
    copy();
    return stop;
  });
  reader.onNext(() => undefined);
  for (const offset of [1, 0, 2]) {
    streams[offset]?.write({ offset, count: 0, records: Buffer.alloc(0) });
    await turns();
  }
  streams[0]?.end().emit("status");
  await turns();
  expect([reader.take()?.offset, reader.hasNext]).toEqual([1, false]);
  expect(streams.map(({ cancel }) => cancel.mock.calls.length)).toEqual([1, 0, 1]);
  expect(stop).toHaveBeenCalledOnce();
});
