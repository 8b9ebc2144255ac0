/** A worker that starts at a node which clients reach, but which can't reach the leader. */
import { expect, onTestFinished, test, vi } from "vitest";

import { GrpcTransport } from "../../../../src/client/grpc/transport.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

test("a worker's first call doesn't wait long at a node that is cut off", async () => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const log = cluster.client().log("jobs", { create: {} });
  await log.produce("job");
  const [leader, mute] = [cluster.leader(), cluster.followers()[0]];
  if (leader === undefined || mute?.life === undefined) throw new Error("all nodes run");
  cluster.cut(mute, leader);
  const detours = [mute.life.self.rpcAddr];
  const call = Reflect.get(GrpcTransport.prototype, "call");
  const spy = vi.spyOn(GrpcTransport.prototype, "call");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(async function (this: GrpcTransport, to, name, ...rest) {
    return call.call(this, (name === "takeJobs" ? detours.pop() : to) ?? to, name, ...rest);
  });
  let count = 0;
  log.queue("q").work(() => void (count += 1));
  await cluster.advance(10_000);
  expect({ count, detours }).toEqual({ count: 1, detours: [] });
});
