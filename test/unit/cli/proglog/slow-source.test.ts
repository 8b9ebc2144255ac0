/** A backup from a node that is slow to say which cluster it belongs to. */
import { expect, onTestFinished, test, vi } from "vitest";

import { LogSource } from "../../../../src/cli/proglog/backup/log-source.ts";
import { startLoopback, testClusterId } from "../../rpc/loopback.ts";

test("a backup asks again if its first question gets no answer in time", async () => {
  const { address, world } = await startLoopback();
  vi.spyOn(world.cluster, "status").mockReturnValueOnce(new Promise(() => undefined));
  const source = new LogSource({
    servers: [address],
    signal: new AbortController().signal,
  } as never);
  onTestFinished(async () => source.close());
  expect(await source.clusterId()).toBe(testClusterId);
});
