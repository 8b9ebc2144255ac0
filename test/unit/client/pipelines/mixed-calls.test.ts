/** Calls of different kinds share a request, and each keeps its own position, receipt and error. */
import { describe, expect, test } from "vitest";

import type { Client, ProglogError } from "../../../../src/index.ts";
import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";
import { all } from "../queues/cluster.ts";
import { endsOf, range, simulated, textsOf, withHttp } from "./fixture.ts";

const http = withHttp();
const overGrpc = async () => simulated({ options: { maxRecordBytes: 1024 } });
let logCount = 0;

async function logOf(client: Client) {
  const log = client.log(`mixed-${(logCount += 1)}`, { create: true });
  await log.endOffset();
  return log;
}

/** A loop that appends to one log, to another, to both, and to none, twice over. */
async function pipe(client: Client, fifth: object = {}) {
  const [source, one, other] = [await logOf(client), await logOf(client), await logOf(client)];
  await source.produceBatch(range(8));
  const calls = (await all(source.consume({ cursor: "pipe" }))).map(async (after, nth) => {
    const log = [one, other][nth % 4];
    if (log) return (await log.produce(`${nth}`, { after, ...(nth === 4 && fifth) })).offset;
    if (nth % 4 === 3) return after.commit();
    const parts = [other, one].map((each) => ({ log: each, records: [`${nth}`] }));
    return (await client.produceAtomic(parts, { after })).results[1]?.offset;
  });
  const ends = await endsOf(calls);
  const { offset } = await source.cursor("pipe");
  return { calls, ends, state: [await textsOf(one), await textsOf(other), offset].join(" ") };
}

const whole = "0,2,4,6 1,2,5,6 8";

describe.each([
  ["gRPC", overGrpc, { headers: { long: "x".repeat(9000) } }],
  ["HTTP", async () => http(), { key: "x".repeat(70_000) }],
])("%s", (_, start, wrong) => {
  test("each call of a loop gets its own offset", async () => {
    const { calls, state } = await pipe((await start()).client);
    expect([(await Promise.all(calls)).join(), state]).toEqual(["0,0,1,,2,2,3,", whole]);
  });

  test("a refused call takes no earlier one with it, and the cursor stops at it", async () => {
    const { ends, state } = await pipe((await start()).client, wrong);
    expect(ends.map((end) => end.split(" ").at(-1))).toEqual(
      range(8).map((nth) => (Number(nth) < 4 ? "ok" : "not_applied")),
    );
    expect(state).toBe("0,2 1,2 4");
  });

  test("a refused plain call in a series leaves the others in order", async () => {
    const log = await logOf((await start()).client);
    const options = [{ idempotencyKey: "a" }, {}, wrong, {}, { idempotencyKey: "b" }, {}];
    await endsOf(options.map(async (own, nth) => log.produce(`${nth}`, own)));
    expect((await textsOf(log)).join("")).toBe("01345");
  });
});

test.each([200, 403, 404, 502])(
  "a proxy that answers atomic appends with %i stops no loop",
  async (status) => {
    const { client, source, log } = await http(async (input, init) =>
      (input as string).endsWith("/appends")
        ? new Response("<html>", { status })
        : fetch(input, init),
    );
    await source.produceBatch(range(12));
    const records = await all(source.consume({ cursor: "pipe" }));
    await Promise.all(
      records.map(async (after, nth) =>
        nth % 2 ? after.commit() : log.produce(`${nth / 2}`, { after }),
      ),
    );
    expect(await textsOf(log)).toEqual(range(6));
    expect(await source.cursor("pipe")).toMatchObject({ offset: 12 });
    await client.close();
  },
);

test("a shared append whose answers are lost is applied once", async () => {
  let lossCount = 2;
  const { client } = await http(async (input, init) => {
    const answer = await fetch(input, init);
    if (!(input as string).endsWith("/appends") || lossCount-- <= 0) return answer;
    throw new TypeError("fetch failed");
  });
  expect(await pipe(client)).toMatchObject({ state: whole, ends: Array(8).fill("ok") });
});

test("plain calls of a series that was given up can't arrive behind later ones", async () => {
  const stop = new AbortController();
  let late: (() => Promise<unknown>) | undefined;
  const { log } = await http(async (input, init) => {
    if (!(input as string).includes("/series")) return fetch(input, init);
    late = async () => fetch(input, { ...init, signal: null });
    // As if a leader had only committed the start.
    const { parts } = JSON.parse(init?.body as string);
    await fetch(input, { ...init, body: JSON.stringify({ parts: parts.slice(0, 2) }) });
    stop.abort();
    throw new TypeError("fetch failed");
  });
  await endsOf(
    [{}, { idempotencyKey: "a" }, {}].map(async (own, nth) =>
      log.produce(`${nth}`, { ...own, signal: stop.signal }),
    ),
  );
  await log.produce("later");
  await late?.();
  expect(await textsOf(log)).toEqual(["0", "1", "later"]);
});

test("a part of a series that a later one has overtaken isn't sent again", async () => {
  const nodes = new ManualNodes();
  nodes.calls = () => ({
    produceSeries: async () => [
      { outcome: "not_applied", code: "sequence-too-old" },
      { outcome: "applied", offset: 0, count: 1, timestampMs: 1, duplicate: false },
    ],
  });
  const client = nodes.client();
  const calls = [{ idempotencyKey: "a" }, {}].map((own) => watch(client.produce("x", own)));
  await turns();
  expect(calls).toMatchObject([{ end: { outcome: "not_applied" } }, { end: { offset: 0 } }]);
});

test("calls with w that share an append each learn their offset if a copy is missing", async () => {
  const { cluster, client } = await simulated();
  await client.endOffset();
  await cluster.nodes.find((node) => node !== cluster.leader())?.stop();
  const offsets = await Promise.all(
    range(64).map(async (text, nth) =>
      client
        .produce(text, { w: "all", timeoutMs: nth < 48 ? 1000 : 300 })
        .catch((error: unknown) => (error as ProglogError).fields["offset"]),
    ),
  );
  const texts = await textsOf(client);
  expect(offsets.map((offset) => texts[Number(offset)])).toEqual(range(64));
});
