/** What a client holds back at a node that says that it's busy. */
import { expect, onTestFinished, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { BusySignal } from "../../../../src/common/busy-signal.ts";
import type { ProglogError } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { SimulatedNode } from "../../../../src/testing/simulated/node.ts";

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
    ends.push(
      calls[kind](`k${nth}`).catch((error: unknown) => codes.push((error as ProglogError).code)),
    );
    await cluster.advance(50);
  }
  await cluster.advance(3000);
  await Promise.all(ends);
  expect(codes).toEqual([]);
});

test.each([
  ["another one inside", 25],
  ["a wait before their first read", 60],
] as const)("under overload, transactions with %s keep succeeding", async (kind, rateMin) => {
  await using cluster = await TestCluster.start({ nodes: 1, seed: 1, realWaitMs: 0 });
  const client = cluster.client({ onWarning: () => undefined });
  const log = client.log("a", { create: { keys: true } });
  await log.produce("1", { key: "k" });
  // The node now serves 100 plain transactions a second.
  const { life } = cluster.node("n1") as unknown as SimulatedNode;
  present(life, "the node runs").process.messageMs = 5;
  const sell = async (key: string, isInner = false): Promise<void> =>
    client.transaction(
      async (tx) => {
        if (kind !== "another one inside") await cluster.clock.sleep(200);
        await tx.last(log, key);
        if (kind === "another one inside" && !isInner) await sell(`${key} inner`, true);
        tx.produce(log, "x", { key });
      },
      { timeoutMs: 2000 },
    );
  const outcomes: unknown[] = [];
  const ends = [];
  for (let nth = 0; nth < 2400; nth += 1) {
    const ended = sell(`k${nth}`).catch((error: unknown) => (error as ProglogError).outcome);
    ends.push(ended.then((outcome) => nth >= 1200 && outcomes.push(outcome ?? "done")));
    await cluster.advance(1000 / 300);
  }
  await cluster.advance(3000);
  await Promise.all(ends);
  expect(outcomes.filter((outcome) => outcome === "done").length).toBeGreaterThan(4 * rateMin);
  expect(outcomes).not.toContain("unknown");
});

test("reads prefer the other follower while a busy one works off its backlog", async () => {
  const marks = vi.spyOn(BusySignal.prototype, "marks").mockReturnValue(true);
  onTestFinished(() => marks.mockRestore());
  await using cluster = await TestCluster.start({ nodes: 3, seed: 1, realWaitMs: 0 });
  const log = cluster.client().log("a", { create: { keys: true } });
  await log.produce("1", { key: "k" });
  const { life } = cluster.followers()[0] as unknown as SimulatedNode;
  const { process } = present(life, "the node runs");
  // This follower serves 50 messages a second, and an equal share would be 100 reads.
  process.messageMs = 20;
  const ends = [];
  for (let nth = 0; nth < 3000; nth += 1) {
    ends.push(
      log
        .stream("k")
        .last({ timeoutMs: 1000 })
        .then(Boolean, () => false),
    );
    await cluster.advance(5);
  }
  await cluster.advance(2000);
  const successes = (await Promise.all(ends)).slice(-1000).filter(Boolean);
  expect(successes.length).toBeGreaterThan(950);
});
