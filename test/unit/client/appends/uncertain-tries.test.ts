/**
 * What both clients send with a try, and that an unexpected answer never counts as a definite
 * outcome.
 */
import { expect, test, vi } from "vitest";

import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import { manualHttp, timestamp } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";

const unknown = { outcome: "unknown" };

async function knownDesk() {
  const desk = manualHttp();
  const { client, next } = desk;
  const [a, b] = [client.log("a"), client.log("b")];
  for (const [nth, log] of [a, b].entries()) {
    watch(log.produce("first"));
    await (await next()).findLog(nth + 1);
    await (await next()).accept();
  }
  return { ...desk, a, b };
}

test.each(["never", "unknown", "applied"] as const)(
  "an atomic append is ruled out in a log that it writes, whose answer is %s",
  async (type) => {
    const nodes = new ManualNodes();
    const outcome = vi.fn().mockResolvedValue({ type });
    const produceAtomic = vi
      .fn()
      .mockRejectedValueOnce(refusal("outcome-unknown"))
      .mockRejectedValue(refusal("key-changed"));
    const findLog = vi.fn().mockResolvedValue({ id: 4, name: "a", keys: true });
    const read = vi
      .fn()
      .mockRejectedValue(refusal("offset-out-of-range", { fields: { endOffset: 0 } }));
    nodes.calls = () => ({ outcome, produceAtomic, findLog, read });
    const client = nodes.client();
    const call = watch(
      client.produceAtomic([
        { log: client, records: [], ifUnchanged: { k: null } },
        { log: client.log("a"), records: ["x"] },
      ]),
    );
    await nodes.clock.advance(1000);
    expect(outcome.mock.lastCall?.[0]).toMatchObject({
      log: 4,
      logName: "a",
      producer: { sequence: 0 },
    });
    expect(call.end).toMatchObject({ outcome: type === "never" ? "not_applied" : "unknown" });
  },
);

test("HTTP: an atomic append has all its terms, and is sent again after a proxy's answer", async () => {
  const { client, next, a, b } = await knownDesk();
  const terms = { expectedOffset: 0, ifUnchanged: { k: null, l: 0 } };
  const send = () =>
    watch(
      client.produceAtomic([
        { log: a, records: [], ...terms },
        { log: b, records: ["x"] },
      ]),
    );
  const call = send();
  const first = await next();
  expect(first.body).toMatchObject({
    sequence: 0,
    since: 0,
    parts: [
      { log: "a", id: 1, ...terms },
      { log: "b", id: 2 },
    ],
  });
  await first.answer({ ok: true });
  const second = await next(1000);
  expect(second.body).toMatchObject({ producerId: first.body["producerId"], sequence: 0 });
  await second.refuse("permission-denied");
  expect(call.end).toMatchObject(unknown);
  send();
  expect((await next()).body).toMatchObject({ sequence: 1 });
});

const applied = { outcome: "applied", offset: 1, count: 1, timestamp };

test.each([
  ["{", "unknown"],
  ["{}", "unknown"],
  ...[
    [applied],
    [applied, applied, applied],
    [{}, applied],
    [{ outcome: "applied" }, applied],
    [unknown, applied],
  ].map((results) => [JSON.stringify({ results }), "unknown"]),
  [JSON.stringify({ results: [{ outcome: "not_applied" }, applied] }), "not_applied"],
])("HTTP: after answer %# to a series, its first call is sent again", async (text, outcome) => {
  const { next, a } = await knownDesk();
  const [call] = ["k", "l"].map((idempotencyKey) => watch(a.produce("x", { idempotencyKey })));
  const series = await next();
  expect([series.line, series.query]).toEqual(["a POST /logs/a/series", { id: "1" }]);
  await series.respond(new Response(text, { headers: { "content-type": "application/json" } }));
  await (await next()).refuse("permission-denied");
  expect(call?.end).toMatchObject({ outcome });
});

test.each([{ expectedOffset: 0 }, { w: 3 }, { ifUnchanged: { k: 0 } }])(
  "a call with a key and %j doesn't lose that term in a series",
  async (term) => {
    const nodes = new ManualNodes();
    const produceSeries = vi.fn();
    nodes.calls = () => ({ produceSeries, findLog: vi.fn().mockResolvedValue({ keys: true }) });
    const producer = nodes.client().producer();
    for (const idempotencyKey of "ab") watch(producer.produce("x", { idempotencyKey, ...term }));
    await nodes.clock.advance(1);
    expect([produceSeries.mock.calls, nodes.appends.requests[0]?.idempotencyKey]).toEqual([
      [],
      "a",
    ]);
  },
);

/** A client whose cluster is at position 5, until `rise` takes it to 9. */
async function rising(limits = {}) {
  const nodes = new ManualNodes();
  let position = 5;
  nodes.calls = () => ({
    status: async () => ({ ...nodes.status(), position }),
    produceSeries: async () => [],
  });
  const client = nodes.client(limits);
  await client.status();
  const rise = async (): Promise<void> => {
    await turns();
    position = 9;
    await client.status();
  };
  return { nodes, client, rise };
}

test("an append gets no newer position while an earlier one may be applied", async () => {
  const { nodes, client, rise } = await rising({ appendsInFlightMax: 2 });
  await nodes.allowChains(client);
  watch(client.produce("a"));
  await rise();
  watch(client.produce("b"));
  await turns();
  expect(nodes.appends.requests.map(({ since }) => since)).toEqual([5, 5]);
});

test("the keys of a series that was given up keep their position until they are applied", async () => {
  const { nodes, client, rise } = await rising();
  const stop = new AbortController();
  for (const idempotencyKey of "ab")
    watch(client.produce("x", { idempotencyKey, signal: stop.signal }));
  await rise();
  stop.abort();
  await nodes.appends.end("broken");
  for (const idempotencyKey of "cabb") {
    watch(client.produce("x", { idempotencyKey }));
    await nodes.clock.advance(1);
    await nodes.appends.apply(0);
  }
  expect(nodes.appends.requests.map(({ since }) => since)).toEqual([9, 5, 5, 9]);
});

test("an answer from before the commit isn't a receipt", async () => {
  const { nodes, client } = await rising();
  const call = watch(client.produce("a"));
  await turns();
  await nodes.appends.apply(0, { isCommitted: false });
  await client.close();
  await turns();
  expect(call.end).toMatchObject(unknown);
});

test.each(["k", "kl"])(
  "HTTP: the keys %s wait while their log's queue is created",
  async (keys) => {
    const { a, clock, requests } = await knownDesk();
    const hold = vi.spyOn(partsOf(a).log, "hold", "get");
    hold.mockReturnValue(
      new Promise((resolve) => {
        clock.setTimer(10, () => {
          hold.mockRestore();
          resolve();
        });
      }),
    );
    const { length } = requests;
    for (const idempotencyKey of keys) watch(a.produce("x", { idempotencyKey }));
    await clock.advance(9);
    expect(requests).toHaveLength(length);
    await clock.advance(1);
    expect(requests).toHaveLength(length + 1);
  },
);

test("an append outlasts a lookup of its log that runs out of time", async () => {
  const nodes = new ManualNodes();
  const findLog = vi.fn().mockRejectedValue(refusal("unavailable"));
  const read = vi
    .fn()
    .mockRejectedValue(refusal("offset-out-of-range", { fields: { endOffset: 0 } }));
  nodes.calls = () => ({ findLog, read });
  watch(nodes.client({ readTimeoutMs: 100 }).log("a").produce("x"));
  await nodes.clock.advance(500);
  findLog.mockResolvedValue({ id: 4 });
  await nodes.clock.advance(500);
  expect(nodes.appends.requests).toMatchObject([{ log: 4, logName: "a" }]);
});

test("a series leaves out an aborted call, and keeps the limit of an append", async () => {
  const nodes = new ManualNodes();
  const produceSeries = vi.fn().mockResolvedValue([]);
  nodes.calls = () => ({ produceSeries });
  const [client, stop] = [nodes.client({ batchRecordsMax: 2 }), new AbortController()];
  for (const key of "abcd")
    watch(
      client.produce("x", { idempotencyKey: key, ...(key === "b" && { signal: stop.signal }) }),
    );
  stop.abort();
  await nodes.clock.advance(1);
  expect(produceSeries.mock.lastCall?.[0].appends).toMatchObject([
    { idempotencyKey: "a" },
    { idempotencyKey: "c" },
  ]);
});

test("a producer with an id refuses a key, which would replace its sequence", async () => {
  const producer = new ManualNodes().client().producer({ id: "till", sequence: 1 });
  const call = watch(producer.produce("x", { idempotencyKey: "k" }));
  await turns();
  expect(call.end).toMatchObject({ code: "invalid-request" });
});
