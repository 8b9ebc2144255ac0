/** Streams stay open through load balancers, whatever happened to them before. */
import { expect, test } from "vitest";

import { ManualClock } from "../../client/manual-clock.ts";
import { eventually, RawClient, startGateway } from "../harness.ts";

const heartbeatMs = 15_000;

test.each([
  ["application/x-ndjson", "\r\n \r\n"],
  ["text/event-stream", ": heartbeat\n\n"],
])("a stream whose reader was behind gets heartbeats again (%s)", async (type, heartbeat) => {
  const clock = new ManualClock();
  const gateway = await startGateway({ heartbeatMs }, undefined, undefined, clock);
  const value = Buffer.alloc(500_000, "x");
  gateway.node.add(...Array.from({ length: 30 }, () => ({ value })));
  const reader = new RawClient(gateway.port);
  const head = `GET /Data?from=earliest&follow=true HTTP/1.1\r\nHost: a\r\nAccept: ${type}\r\n\r\n`;
  reader.send(head);
  await eventually(() => reader.received.length > 0, "the stream has started");
  reader.socket.pause();
  for (let turn = 0; turn < 20; turn += 1) await clock.advance(0);
  await clock.advance(heartbeatMs);
  reader.socket.resume();
  await eventually(() => reader.received.length > 30 * value.length, "the reader has caught up");
  for (let time = 0; time < 2; time += 1) {
    reader.received = "";
    await clock.advance(heartbeatMs);
    await eventually(() => reader.received.includes(heartbeat), "a heartbeat arrives");
  }
  expect(reader.isClosed).toBe(false);
});
