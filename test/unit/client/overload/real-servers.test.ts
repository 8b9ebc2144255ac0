/** What the clients conclude from real servers that are busy, and from their own slow parts. */
import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { expect, onTestFinished, test, vi } from "vitest";

import { startGateway } from "../../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import { FetchTransport } from "../../../../src/client/fetch/transport.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { BusyLoop } from "../../../../src/common/busy-loop.ts";
import { BusySignal } from "../../../../src/common/busy-signal.ts";
import { Client, startNode } from "../../../../src/index.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { randomFrom } from "../../storage/simulated.ts";
import { ManualClock } from "../manual-clock.ts";

async function start(peers: string[] = []) {
  const dataDir = await mkdtemp(join(tmpdir(), "proglog-overload-"));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode({ ...ports, dataDir, join: peers });
  onTestFinished(() => node.close());
  return node;
}

test.each(["gateway", "follower"])("a %s passes the leader's mark on", async (kind) => {
  // All servers share this event loop, so only the leader's signal may say that it's busy.
  const marks = Reflect.get(BusySignal.prototype, "marks");
  const signals = new Set<BusySignal>();
  const spy = vi.spyOn(BusySignal.prototype, "marks");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: BusySignal) {
    return signals.add(this).size < 0;
  });
  const leader = await start();
  await fetch(`http://${leader.httpAddr}/livez`);
  const [ofLeader] = signals;
  const loop = vi.spyOn(BusyLoop.prototype, "isBusy", "get").mockReturnValue(false);
  onTestFinished(() => loop.mockRestore());
  let isBusy = false;
  spy.mockImplementation(function (this: BusySignal) {
    return this === ofLeader ? isBusy : marks.call(this);
  });
  const argv = { join: leader.rpcAddr, "http-addr": "127.0.0.1:0" };
  const inputs = { argv, env: {}, hostname: "gate", readFile: () => "" };
  const relay =
    kind === "follower"
      ? await start([leader.rpcAddr])
      : await startGateway(gatewayOptions(resolveOptions(inputs)), silentLogger);
  onTestFinished(() => relay.close());
  const change = async () => {
    const init = { method: "PUT", headers: { "content-type": "application/json" }, body: "{}" };
    const { ok, status, headers } = await fetch(`http://${relay.httpAddr}/logs/a`, init);
    return ok ? headers.get("x-proglog-busy") : status;
  };
  await expect.poll(change, { timeout: 60_000 }).toBe(null);
  isBusy = true;
  await expect.poll(change, { timeout: 60_000 }).toBe("true");
});

test.each([Client, HttpClient])("%o blames a slow token function, not the nodes", async (Kind) => {
  const node = await start();
  const onWarning = vi.fn();
  const servers = [Kind === Client ? node.rpcAddr : `http://${node.httpAddr}`];
  const token = async () => new Promise<string>(() => undefined);
  const client = new Kind({ servers, token, onWarning });
  onTestFinished(() => client.close());
  const options = { timeoutMs: 4500 };
  const calls = await Promise.allSettled([client.produce("x", options), client.read(0, options)]);
  const reason = { message: expect.stringMatching(/^The token function timed out/) };
  expect(calls).toMatchObject([{ reason }, { reason }]);
  expect(onWarning).not.toHaveBeenCalled();
});

test("a program that doesn't close its client ends before its idle stream does", async () => {
  const node = await start();
  const entry = new URL("../../../../dist/index.js", import.meta.url).href;
  const program = `
    const { Client } = await import("${entry}");
    const client = new Client({ servers: ["${node.rpcAddr}"] });
    const log = client.log("a", { create: { keys: true } });
    for (let nth = 0; nth < 20; nth += 1) await log.stream("k").last();
    await new Promise((done) => setTimeout(done, 2500));
    console.log(await log.stream("k").last());
    const endMs = performance.now();
    process.on("exit", () => console.log(performance.now() - endMs < 9000));`;
  const run = promisify(execFile)(process.execPath, ["--input-type=module", "-e", program]);
  expect((await run).stdout).toBe("undefined\ntrue\n");
});

test("over HTTP, timeouts count as marks from the second in mid-answer until a whole answer", async () => {
  const clock = new ManualClock();
  let reply: "nothing" | "head" | "all" = "nothing";
  const send: typeof fetch = async (url, init) =>
    new Promise((resolve, reject) => {
      const signal = init?.signal;
      const abortWith = (end: (reason: unknown) => void) =>
        signal?.addEventListener("abort", () => end(signal.reason));
      const body = new ReadableStream({ start: (open) => abortWith((why) => open.error(why)) });
      const headers = { "x-proglog-cluster-id": "c" };
      if (url !== "http://a/x" || reply === "all") resolve(new Response("{}", { headers }));
      else if (reply === "head") resolve(new Response(body, { headers }));
      else abortWith(reject);
    });
  const parts = { seeds: ["http://a"], clock, traceparent: () => undefined, warn: vi.fn() };
  const transport = new FetchTransport({ ...parts, random: randomFrom(1), fetch: send });
  const isMarkedAfter = async (next: typeof reply) => {
    await clock.advance(10_000);
    reply = next;
    const asked = { path: "/x", timeoutMs: 1000, signal: new AbortController().signal };
    const asking = transport.ask("http://a", asked, async (from) => from.text()).catch(String);
    await clock.advance(1001);
    await asking;
    return transport.servers.health.isAnyBusy;
  };
  const marks = [];
  for (const next of ["nothing", "head", "nothing", "head", "nothing", "all", "nothing"] as const)
    marks.push(await isMarkedAfter(next));
  expect(marks).toEqual([false, false, false, true, true, false, false]);
});

test("over HTTP, a mark counts for the server that has sent it", async () => {
  const marks = vi.spyOn(BusySignal.prototype, "marks").mockReturnValue(true);
  onTestFinished(() => marks.mockRestore());
  const url = `http://${(await start()).httpAddr}`;
  const parts = { clock: new ManualClock(), traceparent: () => undefined, warn: vi.fn() };
  const transport = new FetchTransport({ ...parts, random: randomFrom(1), seeds: [url], fetch });
  const asked = { path: "/cluster", timeoutMs: 60_000, signal: new AbortController().signal };
  await transport.ask(url, asked, async (from) => from.text());
  expect(transport.servers.health.of(url).busyAtMs).toBe(parts.clock.now());
});
