/** When an HTTP client gives up on a request that has no answer, and when it keeps waiting. */
import { expect, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { unlessAborted } from "../../../../src/common/abort.ts";
import { ManualClock } from "../manual-clock.ts";
import { manualHttp, timestamp, watch } from "./manual-http.ts";

const servers = ["a", "b", "c"].map((name) => `http://${name}.test`);

function inTerm(term: number, json: object = {}): Response {
  return Response.json(json, { headers: { "x-proglog-term": String(term) } });
}

function start() {
  const desk = manualHttp({ servers });
  /** Lets time pass, while the servers with a term answer whether they are alive. */
  const pass = async (ms: number, terms: Readonly<Record<string, number>>): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 100) {
      await desk.clock.advance(100);
      for (const probe of desk.probes.splice(0)) {
        const term = terms[probe.line.slice(0, 1)];
        if (term !== undefined) await probe.respond(inTerm(term));
      }
    }
  };
  return { ...desk, pass };
}

test("an append leaves a server that hangs, keeps its sequence, and doesn't come back", async () => {
  const { client, next, pass } = start();
  const append = watch(client.produce("a"));
  const first = await next();
  await pass(1000, { b: 1, c: 1 });
  expect(first.init.signal?.aborted).toBe(true);
  const tries = [];
  for (let nth = 0; nth < 4; nth += 1) {
    const again = await next(nth === 0 ? 0 : 50 * 2 ** nth);
    tries.push(again.line.slice(0, 1));
    expect(again.body).toEqual(first.body);
    await (nth < 3 ? again.refuse("no-leader") : again.accept(7));
  }
  expect(tries.sort()).toEqual(["b", "b", "c", "c"]);
  expect(append.value).toMatchObject({ offset: 7 });
});

test("the read of a key leaves a server that hangs within a second", async () => {
  const { client, next, pass } = start();
  watch(client.stream("k").read());
  const first = await next();
  await pass(1000, { b: 1, c: 1 });
  expect(first.init.signal?.aborted).toBe(true);
  expect((await next()).line).toBe("b GET /Data");
});

test("the read of a key gives a server most of a short timeout, and then tries another", async () => {
  const { client, clock, next } = start();
  watch(client.stream("k").read({ timeoutMs: 400 }));
  const first = await next();
  await clock.advance(290);
  expect(first.init.signal?.aborted).toBe(false);
  await clock.advance(20);
  expect((await next()).line).toBe("b GET /Data");
});

test("a server that is alive but lets requests time out comes last, until it serves one", async () => {
  const { client, next, pass } = start();
  const answer = { offset: 0, value: "", timestamp };
  /** Reads a record, and returns the servers that were asked. */
  const read = async (refusalCount: number): Promise<string> => {
    watch(client.read(0));
    let asked = "";
    for (let nth = 0; nth <= refusalCount; nth += 1) {
      const request = await next(nth === 0 ? 0 : 200);
      asked += request.line.slice(0, 1);
      await (nth < refusalCount
        ? request.refuse("overloaded")
        : request.respond(inTerm(1, answer)));
    }
    return asked;
  };
  watch(client.read(0));
  await next();
  await pass(1100, { a: 1, b: 1, c: 1 });
  await (await next()).respond(inTerm(1, answer));
  expect([await read(1), await read(1), await read(2)]).toEqual(["bc", "cb", "bca"]);
  expect([await read(1), await read(1)]).toEqual(["bc", "ca"]);
});

test("reads avoid a silent server until it answers a probe, even if the others are slow", async () => {
  const { client, clock, next, pass } = start();
  const answer = { offset: 0, value: "", timestamp };
  const readsWith = async (terms: Readonly<Record<string, number>>): Promise<string> => {
    let asked = "";
    for (let nth = 0; nth < 12; nth += 1) {
      watch(client.read(0));
      const request = await next();
      asked += request.line.slice(0, 1);
      await pass(300, terms);
      await request.respond(inTerm(1, answer));
    }
    return asked;
  };
  watch(client.read(0));
  await next();
  await pass(1000, { b: 1, c: 1 });
  await (await next()).respond(inTerm(1, answer));
  await clock.advance(61_000);
  expect(await readsWith({ b: 1, c: 1 })).not.toContain("a");
  expect(await readsWith({ a: 1, b: 1, c: 1 })).toContain("a");
});

test("closing the client ends its probe of a silent server", async () => {
  const { client, clock, next, pass, probes } = start();
  watch(client.produce("a"));
  await next();
  await pass(1000, { b: 1, c: 1 });
  await (await next()).accept(0);
  await clock.advance(6000);
  watch(client.read(0));
  for (const _ of "bc") await (await next()).refuse("overloaded");
  await next();
  await client.close();
  expect(probes.map(({ line, init }) => [line[0], init.signal?.aborted])).toEqual([["a", true]]);
});

test("an append that a server has relayed is sent again after an election", async () => {
  const { client, next, pass, requests } = start();
  watch(client.produce("before"));
  await (await next()).respond(inTerm(1, { offset: 0, timestamp }));
  watch(client.produce("after"));
  const first = await next();
  await pass(2000, { a: 1, b: 1 });
  expect(requests).toHaveLength(2);
  await pass(1500, { a: 2, b: 2 });
  expect((await next()).body).toEqual(first.body);
});

test.each([
  ["all servers are alive", { a: 1, b: 1, c: 1 }],
  ["no server answers", {}],
])("a slow append keeps its time if %s", async (_, terms) => {
  const { client, next, pass, requests } = start();
  const append = watch(client.produce("a"));
  const first = await next();
  await pass(8000, terms);
  await first.accept(3);
  expect([requests.length, append.value]).toMatchObject([1, { offset: 3 }]);
});

test("a proxy that refuses the question doesn't make its server count as silent", async () => {
  const { client, clock, next, probes } = start();
  watch(client.produce("a"));
  const first = await next();
  await clock.advance(450);
  await probes[0]?.respond(new Response("", { status: 404 }));
  await probes[1]?.respond(inTerm(1));
  await clock.advance(1000);
  expect(first.init.signal?.aborted).toBe(false);
});

test.each([
  ["a slow read", (client: HttpClient) => client.cluster.explain(), true],
  ["a change that is safe to repeat", (client: HttpClient) => client.createLog("x"), true],
  ["any other change", (client: HttpClient) => client.cluster.transferLeader(undefined), false],
])("whether %s leaves a server that hangs", async (_, call, isLeft) => {
  const { client, next, pass } = start();
  watch<unknown>(call(client));
  const first = await next();
  await pass(1000, { b: 1, c: 1 });
  expect(first.init.signal?.aborted).toBe(isLeft);
});

test("many overdue requests share their questions, which end with the client", async () => {
  const { client, clock, probes } = start();
  for (let offset = 0; offset < 50; offset += 1) watch(client.read(offset));
  await clock.advance(450);
  expect(probes.map(({ line }) => line)).toEqual(["a", "b", "c"].map((at) => `${at} GET /livez`));
  void client.close();
  await clock.advance(0);
  expect(probes.map(({ init }) => init.signal?.aborted)).toEqual([true, true, true]);
  expect(clock.timerCount).toBe(0);
});

test("the pauses between the questions about a slow append grow", async () => {
  const { client, clock, next, probes } = manualHttp({ servers: ["http://a.test"] });
  watch(client.produce("a"));
  await next();
  for (let passed = 0, count = 0; passed < 10_000; passed += 100) {
    await clock.advance(100);
    while (count < probes.length) await probes[count++]?.respond(inTerm(1));
  }
  expect(probes.length).toBeLessThan(10);
});

test("a stream that a load balancer gives to a hung node is soon opened again", async () => {
  const clock = new ManualClock();
  let [turn, streamCount] = [0, 0];
  const client = new HttpClient({
    servers: ["http://balancer.test"],
    clock,
    fetch: async (input, init) => {
      const { url, signal } = new Request(input, init);
      const node = { "x-proglog-node-id": String(turn++), "x-proglog-term": "1" };
      if (!/data/i.test(url))
        return Response.json({}, { headers: { ...node, "x-proglog-cluster-id": "A" } });
      streamCount += 1;
      return unlessAborted(new Promise<never>(() => undefined), signal);
    },
  });
  watch(client.consume({ from: 0, follow: true })[Symbol.asyncIterator]().next());
  await clock.advance(2500);
  void client.close();
  expect(streamCount).toBe(2);
});
