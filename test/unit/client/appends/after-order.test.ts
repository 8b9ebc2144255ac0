/**
 * An append with `after` waits for the earlier ordered appends to its log, and fails if they are
 * lost.
 */
import { describe, expect, test } from "vitest";

import type { Client } from "../../../../src/client/client.ts";
import { OpenAppends } from "../../../../src/client/core/writes/append-order.ts";
import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import { HeldJob } from "../../../../src/client/core/queues/job.ts";
import type { LeaseHolder } from "../../../../src/client/core/queues/job.ts";
import type { AnyJob } from "../../../../src/client/core/options/append-options.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { watch } from "../grpc/manual-nodes.ts";
import { range, simulated, textsOf } from "../pipelines/fixture.ts";
import { scripted } from "./scripted.ts";

function jobOf(client: Client): AnyJob {
  const holder = { calls: partsOf(client).calls, place: { log: "a", name: "q" }, all: new Set() };
  const held = new HeldJob(holder as unknown as LeaseHolder, { offset: 0 }, 1, "lease");
  holder.all.add(held);
  return held.job;
}

const results = {
  produce: async (log: Client) => log.produce("done", { after: jobOf(log) }),
  produceAtomic: async (log: Client) =>
    log.produceAtomic([{ log, records: ["done"] }], { after: jobOf(log) }),
  transaction: async (log: Client) => {
    await log.transaction((tx) => tx.produce(log, "done"), { after: jobOf(log) });
    // A transaction has no receipt.
    return { timestampMs: 0 };
  },
};

describe.each(Object.entries(scripted))("%s", (_, start) => {
  describe.each(Object.entries(results))("%s with a job", (_name, finish) => {
    test("fails if an earlier append can't be delivered", async () => {
      const { client, clock } = start(["silence"]);
      const row = watch(client.produce("row"));
      await clock.advance(20_000);
      const result = watch(finish(client));
      await clock.advance(10_100);
      expect(row.end).toMatchObject({ outcome: "unknown" });
      expect(result.end).toMatchObject({
        code: "unavailable",
        outcome: "not_applied",
        retryable: false,
      });
    });

    test.each(["refusal", "abort", "timeout"])("goes on after another call's %s", async (end) => {
      const first = end === "refusal" ? refusal("record-too-large") : "silence";
      const { client, clock, tries } = start([first, "applied"]);
      const stop = new AbortController();
      watch(
        client.produce("row", end === "timeout" ? { timeoutMs: 100 } : { signal: stop.signal }),
      );
      const result = watch(finish(client));
      await clock.advance(50);
      expect(tries).toHaveLength(end === "refusal" ? 2 : 1);
      stop.abort();
      await clock.advance(100);
      expect(result.end).toHaveProperty("timestampMs");
    });

    test("doesn't wait for another job's result", async () => {
      const { client, clock } = start(["silence", "applied"]);
      watch(finish(client));
      await clock.advance(1);
      const result = watch(finish(client));
      await clock.advance(1);
      expect(result.end).toHaveProperty("timestampMs");
    });
  });
});

test("a gate ignores later appends, and a loss that the program has already seen", async () => {
  const open = new OpenAppends();
  const [lost, slow] = [open.enter(), open.enter()];
  const before = open.gate();
  open.leave(lost, refusal("no-quorum"));
  await expect(before?.opened).rejects.toThrow("earlier append");
  const after = open.gate();
  open.leave(open.enter(), refusal("no-quorum"));
  open.enter();
  expect(after?.isOpen).toBe(false);
  open.leave(slow, undefined);
  await after?.opened;
});

test("a cursor's calls follow the rows of any producer, and an update waits for no later call", async () => {
  const { client } = await simulated();
  const log = client.log("out", { create: { keys: true } });
  const rows = log.producer({ lingerMs: 100 });
  await client.produceBatch(range(4));
  const calls = [];
  for await (const after of client.consume({ cursor: "c" })) {
    if (after.offset === 1) calls.push(rows.produce("row", { key: "k" }));
    const update = async () =>
      log.stream("k").update(({ records }) => `saw ${records.length}`, { after });
    calls.push(after.offset === 2 ? update() : log.produce(after.text(), { after }));
  }
  await Promise.all(calls);
  expect(await textsOf(log)).toEqual(["0", "row", "1", "saw 1", "3"]);
});
