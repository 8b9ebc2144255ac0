/** Calls between nodes leave no listeners, ignore proxies, and notice a host that has vanished. */
import { getEventListeners } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";

import { expect, onTestFinished, test, vi } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import { Consistency, LogService } from "../../../src/gen/log/v1/log.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import { startProxy } from "../rpc/peer/peer-net.ts";
import { settled } from "../storage/simulated.ts";
import { startServer } from "./plain-server.ts";

const read = { offset: 0n, consistency: Consistency.LOCAL };
const terms = { kind: "read", timeoutMs: 20_000 } as const;

function connect(port: number, keepAliveMs = 50): NodeConnection {
  const limits = { keepAliveMs };
  const parts = { clock: systemClock, credentials: () => credentialsWith({}), limits };
  const connection = new NodeConnection(`127.0.0.1:${port}`, parts);
  onTestFinished(() => connection.drop());
  return connection;
}

test("calls leave no listeners on a signal that lives as long as the program", async () => {
  const connection = connect(await startServer((answer) => answer(null, { record: undefined })));
  const { signal } = new AbortController();
  for (let nth = 0; nth < 5; nth += 1) {
    await connection.ask(LogService.consume, read, { ...terms, signal });
  }
  expect(getEventListeners(signal, "abort")).toHaveLength(0);
});

test("a proxy in the environment is never used", async () => {
  const callers: Socket[] = [];
  const proxy = createServer((socket) => {
    callers.push(socket);
    socket.on("error", () => undefined).destroy();
  });
  await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void proxy.close());
  const url = `http://127.0.0.1:${String((proxy.address() as AddressInfo).port)}`;
  for (const name of ["grpc_proxy", "https_proxy", "http_proxy"]) vi.stubEnv(name, url);
  for (const name of ["no_grpc_proxy", "no_proxy"]) vi.stubEnv(name, "");
  onTestFinished(() => void vi.unstubAllEnvs());
  const connection = connect(await startServer((answer) => answer(null, { record: undefined })));
  await connection.ask(LogService.consume, read, { ...terms, timeoutMs: 5000 });
  expect(callers).toHaveLength(0);
});

test.each([
  [50, 2050],
  [4000, 8000],
])(
  "a call ends if the node's host has vanished and is checked every %d ms",
  async (keepAliveMs, expectedMs) => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const port = await startServer(() => proxy.setStalled(true));
    const proxy = await startProxy(port);
    onTestFinished(() => proxy.close());
    let failure: unknown;
    connect(proxy.port, keepAliveMs)
      .ask(LogService.consume, read, terms)
      .catch((error: unknown) => (failure = error));
    let passedMs = 0;
    for (; failure === undefined && passedMs < terms.timeoutMs; passedMs += 50) {
      await settled();
      await vi.advanceTimersByTimeAsync(50);
    }
    expect(failure).toMatchObject({
      code: "unavailable",
      message: expect.not.stringContaining("within") as string,
    });
    // A node that is only slow has enough time to answer.
    expect(passedMs).toBeGreaterThanOrEqual(expectedMs);
    expect(passedMs).toBeLessThan(expectedMs + 1000);
  },
);
