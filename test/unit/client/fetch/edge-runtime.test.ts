/** `proglog/http` in a context that has only web APIs, and refuses what edge runtimes refuse. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createContext, runInContext } from "node:vm";

import { build } from "esbuild";
import { afterAll, beforeAll, expect, test } from "vitest";

import { startNode } from "../../../../src/index.ts";
import type { RunningNode } from "../../../../src/index.ts";
import { root } from "../../../repo/tidy/tree.ts";

let directory: string;
let node: RunningNode;
let bundle: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-edge-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  const { outputFiles } = await build({
    entryPoints: [join(root, "src/client/http.ts")],
    bundle: true,
    globalName: "proglog",
    write: false,
  });
  bundle = outputFiles[0]?.text ?? "";
}, 60_000);

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

function refuse(what: string): never {
  throw new Error(`${what} is not supported in this runtime`);
}

/** The globals of a runtime, which allows timers, signals, random numbers and I/O in a request. */
function globalsOf(state: { isInRequest: boolean }): object {
  const inRequest = <T extends object>(what: T): T =>
    new Proxy(what, {
      apply: (target, self: unknown, given: unknown[]): unknown => {
        if (self !== undefined && self !== webCrypto) refuse("A call as another object's method");
        return state.isInRequest ? (target as CallableFunction)(...given) : refuse("A call");
      },
      construct: (target, given: unknown[]): object =>
        state.isInRequest
          ? new (target as new (...all: unknown[]) => object)(...given)
          : refuse("new"),
    });
  const webCrypto = { getRandomValues: inRequest(crypto.getRandomValues.bind(crypto)) };
  const edgeFetch = async (url: string, init: RequestInit): Promise<Response> => {
    const known = ["method", "headers", "body", "signal"];
    for (const name of Object.keys(init)) if (!known.includes(name)) refuse(`The option ${name}`);
    const response = await fetch(url, init);
    // A framework that caches answers keeps a copy of the body.
    if (url.includes("limit=1")) response.clone();
    return response;
  };
  return {
    ...{ TextEncoder, TextDecoder, URLSearchParams, Headers, Blob, DOMException, atob, btoa },
    fetch: inRequest(edgeFetch),
    setTimeout: inRequest(setTimeout),
    clearTimeout,
    AbortController: inRequest(AbortController),
    crypto: webCrypto,
  };
}

const topLevel = `
  const client = new proglog.HttpClient({ servers: [server], token: "unused" });
  const log = client.log(name, { create: true });
  const typed = client.log(name, { json: true });
`;
const request = `(async () => {
  await log.produce(new Uint8Array([255]));
  await typed.produce({ on: true }, { key: "flag" });
  const seen = [];
  for await (const record of log.consume({ cursor: "c", exclusive: true })) {
    seen.push(record.offset);
    await record.commit();
  }
  const table = await typed.table();
  seen.push(table.get("flag").data.on);
  let worker;
  seen.push(await new Promise((done) => (worker = log.queue("q").work((job) => done(job.offset)))));
  await worker.close();
  client.close();
  return JSON.stringify(seen);
})()`;

test.each([
  ["bare", {}],
  ["functions-throw", { process: new Proxy({}, { get: () => () => refuse("process") }) }],
  ["fields-throw", { process: new Proxy({}, { get: () => refuse("process") }) }],
])("the client works in the runtime %s", { timeout: 30_000 }, async (name, own) => {
  const state = { isInRequest: false };
  const globals = { ...globalsOf(state), ...own, name, server: `http://${node.httpAddr}` };
  const context = createContext(globals, { codeGeneration: { strings: false, wasm: false } });
  runInContext(`${bundle}\n${topLevel}`, context);
  state.isInRequest = true;
  expect(await runInContext(request, context)).toBe("[0,1,true,0]");
});
