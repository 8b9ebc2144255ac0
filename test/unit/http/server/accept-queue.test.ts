/** Connections that wait in the kernel's queue while the server is busy. */
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";

import { systemClock } from "../../../../src/common/system.js";
import type { Lane } from "../../../../src/common/work-budget.js";
import { AcceptQueue } from "../../../../src/http/accept-queue.js";

/** @param stepMs How long each accepted connection seems to have taken. */
async function start(stepMs: number, isIdle = false) {
  const paths: string[] = [];
  const server = createServer((request, response) => {
    paths.push(request.url ?? "");
    request.resume().on("end", () => response.end("done"));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  let nowMs = 0;
  const rest = vi.fn();
  const clock = {
    now: () => (nowMs += stepMs),
    defer: (run: () => void) => systemClock.defer(run),
  };
  new AcceptQueue(clock, { rest, takeNow: () => isIdle } as unknown as Lane).attach(server);
  const { port } = server.address() as AddressInfo;
  const send = (path: string, bytes = 0) => {
    const socket = connect(port, "127.0.0.1").on("error", () => undefined);
    const head = `POST ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: ${bytes}`;
    socket.write(`${head}\r\n\r\n${"x".repeat(bytes)}`);
    return socket;
  };
  return { paths, rest, send };
}

test("a lasting queue drops closed connections, and serves open ones whole", async () => {
  const { paths, rest, send } = await start(100);
  for (let nth = 0; nth < 40; nth += 1) send("/gone").end();
  const open = [send("/small", 10), send("/large", 200_000)];
  for (const socket of open) expect(String((await once(socket, "data"))[0])).toContain("done");
  expect(paths.filter((path) => path === "/gone").length).toBeLessThan(20);
  expect(rest).toHaveBeenCalled();
});

test("a short queue serves even the callers that don't wait for an answer", async () => {
  const { paths, rest, send } = await start(1);
  for (let nth = 0; nth < 40; nth += 1) send("/gone").end();
  await expect.poll(() => paths.length).toBe(40);
  expect(rest).not.toHaveBeenCalled();
});

test.each([true, false])("requests rest for open connections if idle is %s", async (isIdle) => {
  const { rest, send } = await start(20, isIdle);
  await Promise.all(Array.from({ length: 60 }, async () => once(send("/open"), "data")));
  expect(rest.mock.calls.length > 0).toBe(isIdle);
});

test("callers that never give up are accepted quickly once the queue has lasted", async () => {
  const { rest, send } = await start(100);
  await Promise.all(Array.from({ length: 40 }, async () => once(send("/open"), "data")));
  expect(rest).toHaveBeenCalled();
});
