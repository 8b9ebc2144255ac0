/** Appends report their true outcome after unexpected responses, such as those of proxies. */
import { expect, test, vi } from "vitest";

import { restoreMsMin } from "../../../../src/client/core/consumers/bookmark.ts";
import { seriesCountMax } from "../../../../src/common/api/series.ts";
import { refusedWith } from "../../../support/refused.ts";
import { manualHttp } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { range, simulated } from "../pipelines/fixture.ts";
import { all } from "../queues/cluster.ts";

test.each([
  [404, "not_applied"],
  [502, "unknown"],
])("HTTP: a proxy's %i to a series counts as %s", async (status, outcome) => {
  const { client, next } = manualHttp();
  watch(client.produce("first"));
  await (await next()).accept();
  const [call] = ["k", "l"].map((idempotencyKey) => watch(client.produce("x", { idempotencyKey })));
  const series = await next();
  expect(series.line).toContain("/series");
  await series.respond(new Response("No.", { status }));
  await (await next()).refuse("permission-denied");
  expect(call?.end).toMatchObject({ outcome });
});

test("an atomic append whose parts together are over 16 MiB isn't sent", async () => {
  const nodes = new ManualNodes();
  const produceAtomic = vi.fn();
  nodes.calls = () => ({ produceAtomic });
  const client = nodes.client();
  const records = [Buffer.alloc((8 * 1024 + 32) * 1024)];
  const call = watch(
    client.produceAtomic([client, client.log("a")].map((log) => ({ log, records }))),
  );
  await nodes.clock.advance(1);
  expect(call.end).toEqual(refusedWith("record-too-large", "16 MiB"));
  expect(produceAtomic).not.toHaveBeenCalled();
});

test("a series that is under way stays in doubt if its stream is refused", async () => {
  const nodes = new ManualNodes();
  const produceSeries = vi.fn(
    async () =>
      new Promise<never>((_, reject) => {
        nodes.clock.setTimer(10, () => reject(refusal("outcome-unknown")));
      }),
  );
  nodes.calls = () => ({ produceSeries });
  const producer = nodes.client().producer();
  const [call] = ["k", "l"].map((idempotencyKey) =>
    watch(producer.produce("x", { idempotencyKey })),
  );
  await nodes.clock.advance(1);
  expect(produceSeries).toHaveBeenCalledOnce();
  await nodes.appends.end(refusal("permission-denied"));
  expect(call?.end).toBe("open");
  await nodes.clock.advance(20);
  await nodes.appends.refuse(refusal("permission-denied"));
  expect(call?.end).toMatchObject({ outcome: "unknown" });
});

test("a client remembers the position of more keys in doubt than a series has", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  const producer = client.producer();
  const sinceOf = async (idempotencyKey: string, error = refusal("outcome-unknown")) => {
    const stop = new AbortController();
    watch(producer.produce("x", { idempotencyKey, signal: stop.signal }));
    await nodes.clock.advance(0);
    stop.abort();
    await nodes.appends.refuse(error);
    return nodes.appends.requests.at(-1)?.since;
  };
  for (const key of range(seriesCountMax + 1)) await sinceOf(key);
  await sinceOf(
    "other",
    refusal("sequence-too-old", { fields: { position: 9 }, outcome: "not_applied" }),
  );
  expect([await sinceOf("1"), await sinceOf("0"), await sinceOf("new")]).toEqual([0, 0, 9]);
});

test.each([null, "other", "refusing"])(
  "a waiting append doesn't follow a node of the cluster %s",
  async (clusterId) => {
    const nodes = new ManualNodes();
    const call = watch(nodes.client().produce("x"));
    await nodes.clock.advance(1);
    const strangers = Object.assign(new ManualNodes(), { leader: "b:1", term: 9 });
    const status = vi.fn(async () => {
      if (clusterId !== "refusing") return { ...strangers.status(), clusterId };
      throw refusal("unavailable", {
        fields: { clusterId, callerClusterId: nodes.status().clusterId },
      });
    });
    nodes.calls = (address) => (address === "b:1" ? { status } : {});
    await nodes.clock.advance(1000);
    expect(status).toHaveBeenCalled();
    expect(nodes.appendStreams.map(({ address }) => address)).toEqual(["a:1"]);
    await nodes.appends.apply(4);
    expect(call.end).toMatchObject({ offset: 4 });
  },
);

test("a call that was sent with an earlier one stays in doubt if its own step fails", async () => {
  const { cluster, client } = await simulated();
  await client.produceBatch(range(2));
  const orders = await all(client.consume({ cursor: "pipe" }));
  for (const node of cluster.nodes) node.pause();
  const stop = new AbortController();
  const calls = orders.map((after, nth) =>
    watch(
      client.produce("x", { after, timeoutMs: 600_000, ...(nth === 0 && { signal: stop.signal }) }),
    ),
  );
  await cluster.advance(restoreMsMin);
  // The second call gets its turn now, and can't check whether the log was replaced.
  stop.abort();
  await cluster.advance(60_000);
  expect(calls.map(({ end }) => end)).toMatchObject([
    { outcome: "unknown" },
    { outcome: "unknown" },
  ]);
});
