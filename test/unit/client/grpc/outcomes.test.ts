/** The outcome that a client reports for a failed append is true. Uses simulated nodes and time. */
import { expect, test } from "vitest";

import type { ConsumedRecord } from "../../../../src/client/grpc/record.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestClient } from "../../../../src/testing/index.ts";

async function recordsOf(client: TestClient): Promise<ConsumedRecord[]> {
  const records: ConsumedRecord[] = [];
  for await (const record of client.consume()) records.push(record);
  return records;
}

async function errorOf(call: Promise<unknown>): Promise<ProglogError> {
  return call.then(
    () => Promise.reject(new Error("it didn't fail")),
    (error: unknown) => error as ProglogError,
  );
}

test("a record that was reported `not_applied` isn't appended with others of its batch", async () => {
  await TestCluster.run({ seed: 1 }, async (cluster) => {
    const client = cluster.client();
    await client.produce("first");
    for (const node of cluster.followers()) node.crash();
    // The leader notices that it is alone, and refuses.
    await cluster.advance(3000);
    const patient = client.produce("patient");
    const hurried = errorOf(client.produce("hurried", { timeoutMs: 1500 }));
    expect(await hurried).toMatchObject({ outcome: "not_applied", retryable: true });
    for (const node of cluster.nodes) if (node.state === "down") await node.restart();
    expect(await patient).toMatchObject({ offset: 1 });
    await client.produce("last");
    expect((await recordsOf(client)).map((record) => record.text())).toEqual([
      ...["first", "patient", "last"],
    ]);
  });
});

test("an append that was never sent doesn't fail with the error of another one", async () => {
  await TestCluster.run({ seed: 5 }, async (cluster) => {
    const client = cluster.client({ appendsInFlightMax: 1 });
    await client.produce("first");
    const mismatch = await errorOf(client.produce("mine", { expectedOffset: 0 }));
    expect(mismatch.code).toBe("expected-offset-mismatch");
    const leader = cluster.leader();
    leader?.pause();
    const sent = errorOf(client.produce("sent", { timeoutMs: 300 }));
    await cluster.advance(20);
    const waiting = errorOf(client.produce("waiting", { timeoutMs: 300 }));
    expect((await sent).outcome).toBe("unknown");
    const { code, outcome, fields } = await waiting;
    expect({ code, outcome, fields }).toEqual({
      code: "unavailable",
      outcome: "not_applied",
      fields: { log: "default" },
    });
    leader?.resume();
    await cluster.settle();
  });
});

test("records that were read can be appended unchanged", async () => {
  await TestCluster.run({ seed: 1 }, async (cluster) => {
    const client = cluster.client();
    await client.produce("one", { key: "k", headers: { a: "b" } });
    await client.produceBatch(await recordsOf(client));
    const [original, copy] = await recordsOf(client);
    expect(copy).toMatchObject({ offset: 1, key: "k", headers: { a: "b" } });
    expect(copy?.text()).toBe(original?.text());
  });
});

test("a loop gets a new record at once, even while it asks nodes that hang", async () => {
  await TestCluster.run({ seed: 3, nodes: 5 }, async (cluster) => {
    const client = cluster.client();
    await client.produce("first");
    const arrived = new Map<string, number>();
    const stop = new AbortController();
    const loop = (async () => {
      const reader = cluster.client();
      for await (const record of reader.consume({ follow: true, signal: stop.signal })) {
        arrived.set(record.text(), cluster.nowMs);
      }
    })().catch(() => undefined);
    await cluster.advance(500);
    for (const node of cluster.followers().slice(0, 2)) node.pause();
    await cluster.advance(10_000);
    for (let nth = 0; nth < 20; nth += 1) {
      await cluster.advance(3100 + 137 * nth);
      await client.produce(`${nth}`);
      const appendedMs = cluster.nowMs;
      await cluster.until(() => arrived.has(`${nth}`));
      expect((arrived.get(`${nth}`) ?? Infinity) - appendedMs, `record ${nth}`).toBeLessThan(200);
    }
    stop.abort();
    await loop;
  });
});
