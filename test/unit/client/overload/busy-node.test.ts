/** At a node that others keep busy, a client holds nothing back while its answers are quick. */
import { expect, onTestFinished, test, vi } from "vitest";

import { BusySignal } from "../../../../src/common/busy-signal.js";
import type { ProglogError } from "../../../../src/index.js";
import { TestCluster } from "../../../../src/testing/index.js";

test.each(["update", "transaction"] as const)("slow functions hold no %s back", async (kind) => {
  const marks = vi.spyOn(BusySignal.prototype, "marks").mockReturnValue(true);
  onTestFinished(() => marks.mockRestore());
  await using cluster = await TestCluster.start({ nodes: 1, seed: 1, realWaitMs: 0 });
  const client = cluster.client();
  const log = client.log("a", { create: { keys: true } });
  await log.produce("1", { key: "k" });
  const service = async () =>
    new Promise<string>((done) => cluster.clock.setTimer(1500, () => done("x")));
  const options = { timeoutMs: 2000 };
  const calls = {
    update: async (key: string) => log.stream(key).update(service, options),
    transaction: async (key: string) =>
      client.transaction(async (tx) => {
        await tx.last(log, key);
        tx.produce(log, await service(), { key });
      }, options),
  };
  const codes: string[] = [];
  const ends = [];
  for (let nth = 0; nth < 100; nth += 1) {
    ends.push(calls[kind](`k${nth}`).catch(({ code }: ProglogError) => codes.push(code)));
    await cluster.advance(50);
  }
  await cluster.advance(3000);
  await Promise.all(ends);
  expect(codes).toEqual([]);
});
