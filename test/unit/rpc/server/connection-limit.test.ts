/** Members get through a gRPC port that clients have filled. */
import { once } from "node:events";
import { connect, createServer } from "node:http2";
import type { ClientHttp2Session, OutgoingHttpHeaders } from "node:http2";
import type { AddressInfo } from "node:net";

import { expect, onTestFinished, test } from "vitest";

import { ConnectionLimit, spareConnections } from "../../../../src/rpc/server/connection-limit.ts";
import { forwardedKey } from "../../../../src/wire/node-connection.ts";

test("beyond the limit, clients push out each other, but no member", async () => {
  const server = createServer((_, response) => response.end());
  let pushedOutCount = 0;
  new ConnectionLimit(1, () => (pushedOutCount += 1)).attach(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const sessions: ClientHttp2Session[] = [];
  onTestFinished(() => {
    for (const session of sessions) session.destroy();
    server.close();
  });
  const call = async (headers: OutgoingHttpHeaders = {}): Promise<void> => {
    const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    sessions.push(session.on("error", () => undefined));
    await once(session.request({ ":path": "/log.v1.Log/Consume", ...headers }).resume(), "end");
  };
  await call();
  await call({ ":path": "/raft.v1.Raft/Stream" });
  await call({ [forwardedKey]: "1" });
  for (let count = 0; count < spareConnections; count += 1) await call();
  const closed = () => sessions.flatMap(({ destroyed }, at) => (destroyed ? at : []));
  await expect.poll(closed, { timeout: 10_000 }).toEqual([3, 4]);
  expect(pushedOutCount).toBe(2);
});
