/** Rules that only show in the requests that a client sends, or leaves open. */
import { getEventListeners } from "node:events";

import { expect, test } from "vitest";

import { Requests } from "../../../../src/client/core/servers/requests.ts";
import { serversOf } from "../answers.ts";
import { manualHttp } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { ManualClock } from "../manual-clock.ts";

test("an append after a quiet minute goes to the leader at once, and asks one node", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  await nodes.allowChains(client);
  await nodes.clock.advance(60_000);
  const asked: string[] = [];
  nodes.calls = (address) => ({
    status: async () => new Promise(() => void asked.push(address)),
  });
  watch(client.produce("x"));
  await nodes.clock.advance(1);
  expect([nodes.appends.texts, asked]).toEqual([[["x"]], ["a:1"]]);
});

test("a read by key cancels its late try once another node has answered", async () => {
  const nodes = new ManualNodes();
  const signals: (AbortSignal | undefined)[] = [];
  nodes.calls = () => ({
    readKey: async (_, { signal }) =>
      signals.push(signal) === 1 ? new Promise(() => undefined) : { batches: [], isWhole: true },
  });
  const read = watch(nodes.client().stream("k").last({ timeoutMs: 600_000 }));
  await nodes.clock.advance(4000);
  expect([read.end, signals.length, signals[0]?.aborted]).toEqual([undefined, 2, true]);
});

/** An `HttpClient` with an append that waits for copies at a healthy server. */
async function waitingForCopies(waitedMs: number) {
  const desk = manualHttp();
  const pass = async (ms: number, alive: string): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 100) {
      await desk.clock.advance(100);
      for (const probe of desk.probes.splice(0)) {
        const answer = Response.json({}, { headers: { "x-proglog-term": "1" } });
        if (alive.includes(probe.line.slice(0, 1))) await probe.respond(answer);
      }
    }
  };
  watch(desk.client.produce("copied", { w: "all" }));
  await desk.next();
  await pass(waitedMs, "ab");
  return { ...desk, pass };
}

test.each([7000, 8000, 9000])("a request held for %i ms doesn't delay a failover", async (ms) => {
  const { client, next, pass } = await waitingForCopies(ms);
  watch(client.produce("plain"));
  const first = await next();
  await pass(1500, "b");
  expect(first.init.signal?.aborted).toBe(true);
});

test("a timeout doesn't blame a server that holds a request on purpose", async () => {
  const { client, pass } = await waitingForCopies(1000);
  const append = watch(client.produce("plain", { timeoutMs: 100 }));
  await pass(200, "ab");
  expect(append.end).toMatchObject({ message: expect.not.stringContaining("didn't answer") });
});

test("an append that is denied gets one more try, with a new token", async () => {
  const tokens = { epoch: 0, isAwaited: false, denied: () => void (tokens.epoch += 1) };
  const nodes = Object.assign(new ManualNodes(), { tokens });
  const append = watch(nodes.client().produce("x"));
  for (let nth = 0; nth < 2; nth += 1) {
    await nodes.clock.advance(1);
    await nodes.appends.refuse(refusal("permission-denied"));
  }
  expect([tokens.epoch, nodes.appendStreams.length]).toEqual([1, 2]);
  expect(append.end).toMatchObject({ code: "permission-denied", outcome: "not_applied" });
});

test("over HTTP, the pause of an append ends with its last call", async () => {
  const { client, clock, next } = manualHttp();
  const append = watch(client.produce("x", { timeoutMs: 100 }));
  const problem = { code: "overloaded", detail: "", outcome: "not_applied", retryable: true };
  const init = { status: 429, headers: { "retry-after": "30" } };
  await (await next()).respond(Response.json(problem, init));
  await clock.advance(200);
  expect([append.end, clock.timerCount]).toMatchObject([{ code: "overloaded" }, 0]);
});

test("over HTTP, the append that fences an abandoned request is sent alone", async () => {
  const { client, clock, next } = manualHttp();
  watch(client.produce("left", { timeoutMs: 100 }));
  const { producerId } = (await next()).body;
  await clock.advance(200);
  watch(client.produce("plain"));
  watch(client.produce("named", { idempotencyKey: "a" }));
  expect((await next(3000)).body).toMatchObject({ message: "plain", producerId, sequence: 1 });
});

test("a request leaves no listener on its signal, which other calls may share", async () => {
  const requests = new Requests(serversOf(new ManualClock(), { isPinged: false }), undefined);
  const { signal } = new AbortController();
  const request = { server: "a", kind: "k", isRead: true };
  await requests.run(request, { timeoutMs: 1000, signal }, async () => undefined);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});
