/** The option `tlsServerName`, at a server that has an ordinary certificate. */
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";

import { expect, onTestFinished, test } from "vitest";

import { secretsFrom } from "../../../src/client/grpc/secrets.ts";
import { systemClock } from "../../../src/common/system.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import { manualClock } from "../storage/simulated.ts";

const timers = manualClock();
const clock = { ...systemClock, setTimer: timers.setTimer.bind(timers) };

test.each([
  ["log.example.com", true, "reached:log.example.com"],
  ["other.example.com", true, "isn't for the host other.example.com"],
  [undefined, true, "lacks the DNS name node.proglog"],
  ["log.example.com", false, "isn't signed by a CA"],
])("a call for the host %s (tlsCa: %s) ends with %s", async (tlsServerName, hasCa, text) => {
  const { ca, cert, key } = await (await TestAuthority.make()).node({ names: ["log.example.com"] });
  const server = createSecureServer({ cert, key }, ({ authority, stream }) => {
    // The connection has greeted, so it must stay.
    timers.advance(100);
    stream.respond(
      { "grpc-status": 3, "grpc-message": `reached:${authority}` },
      { endStream: true },
    );
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const secrets = secretsFrom({ tlsServerName, tlsCa: hasCa ? ca : undefined, token: "t" }, clock);
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const node = new NodeConnection(address, {
    clock,
    limits: { greetingMs: 50 },
    credentials: () => credentialsWith(secrets),
  });
  onTestFinished(async () => node.drop());
  await expect(node.call("status", {}, { timeoutMs: 20_000 })).rejects.toThrow(text);
});

test.each(["", "log.example.com:443", "10.0.0.1", 7 as never])(
  "%j isn't a host",
  (tlsServerName) => {
    expect(() => secretsFrom({ tlsServerName }, clock)).toThrow("must be a DNS name");
  },
);
