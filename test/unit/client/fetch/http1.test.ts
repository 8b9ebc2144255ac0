/** Behind a TLS proxy that offers HTTP/2, a request that is given up still loses its connection. */
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { getCACertificates, setDefaultCACertificates } from "node:tls";

import { expect, onTestFinished, test, vi } from "vitest";

import { overHttp1 } from "../../../../src/client/fetch/http1.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { until } from "../../../support/cluster/poll.ts";
import { TestAuthority } from "../../../support/security/certificates.ts";

/** A proxy that never answers. */
async function silentProxy() {
  const { ca, cert, key } = await (await TestAuthority.make()).node();
  const trusted = getCACertificates();
  setDefaultCACertificates([ca]);
  const requests: { version: string; isClosed: boolean }[] = [];
  const server = createSecureServer({ cert, key, allowHTTP1: true }, ({ httpVersion, socket }) => {
    const request = { version: httpVersion, isClosed: false };
    requests.push(request);
    socket.once("close", () => (request.isClosed = true));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    setDefaultCACertificates(trusted);
    server.close();
  });
  return { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

const ownFetch: typeof fetch = async (url, init) => fetch(url, { ...init, cache: "no-store" });

test.each([
  ["the platform's fetch", {}],
  ["a token", { token: "secret" }],
  ["the program's own fetch", { fetch: ownFetch }],
])("with %s, giving up closes the connection", async (_, options) => {
  const { url, requests } = await silentProxy();
  await using client = new HttpClient({ servers: [url], ...options });
  const ending = new AbortController();
  const reading = client.read(0, { signal: ending.signal, timeoutMs: 60_000 }).catch(String);
  const request = await until("a request", async () => requests[0]);
  expect(request.version).toBe("1.1");
  ending.abort();
  await reading;
  await client.close();
  await until("its connection to close", async () => request.isClosed || undefined);
});

test("requests still pass through the program's global dispatcher", async () => {
  const { url, requests } = await silentProxy();
  new Headers();
  const dispatcher = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.2"));
  const dispatch = vi.spyOn(dispatcher, "dispatch");
  onTestFinished(() => dispatch.mockRestore());
  await using client = new HttpClient({ servers: [url] });
  client.read(0).catch(String);
  await until("a request", async () => requests[0]);
  expect(dispatch.mock.calls[0]?.[0]).toMatchObject({ origin: url });
});

test("the fetch of an older undici gets the global dispatcher of its own version", () => {
  new Headers();
  const older = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.1"));
  const dispatch = vi.spyOn(older, "dispatch").mockReturnValue(true);
  onTestFinished(() => dispatch.mockRestore());
  const handler = { onConnect() {}, onHeaders() {}, onData() {}, onComplete() {}, onError() {} };
  const init: object = overHttp1("https://127.0.0.1", {});
  Reflect.get(init, "dispatcher").dispatch({ path: "/" }, handler);
  expect(dispatch).toHaveBeenCalledExactlyOnceWith({ path: "/", allowH2: false }, handler);
});

test("a mock as the global dispatcher gets the body of an append as it is", async () => {
  const { url } = await silentProxy();
  new Headers();
  const dispatcher = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.2"));
  const dispatch = vi.spyOn(dispatcher, "dispatch");
  dispatcher.isMockActive = true;
  onTestFinished(() => {
    dispatch.mockRestore();
    delete dispatcher.isMockActive;
  });
  const options = { method: "POST", body: "hello", signal: AbortSignal.timeout(500) };
  await fetch(url, overHttp1(url, options)).catch(String);
  expect(dispatch.mock.calls[0]?.[0]).toMatchObject({ body: "hello", allowH2: false });
});
