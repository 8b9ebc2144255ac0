/** Rules that only show in the requests that a client sends, or leaves open. */
import { expect, test } from "vitest";

import { manualHttp } from "../fetch/manual-http.js";
import { ManualNodes, watch } from "../grpc/manual-nodes.js";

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
