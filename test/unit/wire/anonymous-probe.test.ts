/** What the probe makes of servers that aren't nodes, or don't answer. e2e/security has real nodes. */
import { once } from "node:events";
import { createServer } from "node:http2";
import type { ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";

import { expect, onTestFinished, test } from "vitest";

import { probeAnonymously } from "../../../src/wire/anonymous-probe.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { eventually } from "../http/harness.ts";

async function probeOf(answer: (stream: ServerHttp2Stream) => void) {
  const server = createServer().on("stream", (stream: ServerHttp2Stream) => {
    answer(stream.on("error", () => undefined));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const clock = new ManualClock();
  const probe = probeAnonymously(`127.0.0.1:${(server.address() as AddressInfo).port}`, clock);
  onTestFinished(() => {
    probe.close();
    server.close();
  });
  return { probe, clock };
}

test.each([
  [{ "grpc-status": "0" }, "open"],
  [{ "grpc-status": "16" }, "protected"],
  [{ "grpc-status": "7" }, "protected"],
  [{ "grpc-status": "14" }, "unknown"],
  [{ ":status": 502 }, "unknown"],
])("an answer with %j means %s", async (headers, protection) => {
  const { probe } = await probeOf((stream) => stream.respond(headers, { endStream: true }));
  expect(await probe.answer).toBe(protection);
});

test("gives up on a server that doesn't answer", async () => {
  const { probe, clock } = await probeOf(() => undefined);
  await clock.advance(3000);
  expect([await probe.answer, probe.isConnected()]).toEqual(["late", false]);
});

test("stays connected after an answer, until the server ends the connection", async () => {
  let answered: ServerHttp2Stream["session"];
  const { probe, clock } = await probeOf((stream) => {
    answered = stream.session;
    stream.respond({ "grpc-status": "16" }, { endStream: true });
  });
  await probe.answer;
  await clock.advance(60_000);
  expect(probe.isConnected()).toBe(true);
  answered?.destroy();
  await eventually(() => !probe.isConnected(), "the probe notices the end");
});

test("can't tell if the address is invalid", async () => {
  expect(await probeAnonymously("[::x]:8400", new ManualClock()).answer).toBe("unknown");
});
