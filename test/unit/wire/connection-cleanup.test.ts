/**
 * A timeout for starting a connection doesn't affect it later, and nothing is kept of a connection
 * that has ended.
 */
import { once } from "node:events";

import { ChannelCredentials } from "@grpc/grpc-js";
import { beforeAll, expect, test } from "vitest";

import { plainCaller } from "../../../src/common/caller.ts";
import { systemClock } from "../../../src/common/system.ts";
import { credentialsWith, ManagedCredentials } from "../../../src/wire/credentials.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import { dial, dialTls, say, startPort } from "./echo-port.ts";

let files: TlsFiles;

beforeAll(async () => {
  files = new TlsFiles(await (await TestAuthority.make()).node(), systemClock);
});

test("the time limit of the handshake doesn't end an idle connection later", async () => {
  const { number } = await startPort(files);
  expect((await dialTls(number, files)).timeout).toBe(0);
});

test("the time limit for connecting again in plain text doesn't end the connection later", async () => {
  const { number } = await startPort(undefined);
  const credentials = credentialsWith({ tls: files, mayBePlain: true });
  const connector = credentials._createSecureConnector({ path: "" }, {});
  const { socket, secure } = await connector.connect(await dial(number));
  expect(secure).toBe(false);
  expect(socket.timeout).toBe(0);
  socket.destroy();
});

test("a channel that is dropped doesn't wait for sockets that have closed before", async () => {
  const { number } = await startPort(undefined);
  const held = new ManagedCredentials(ChannelCredentials.createInsecure());
  const socket = await dial(number);
  held.hold(socket);
  const closed = once(socket, "close");
  socket.destroy();
  await closed;
  await held.release();
});

test("a port forgets who called when the connection ends", async () => {
  const { port, number } = await startPort(files);
  const socket = await dialTls(number, files);
  const ends = { localAddress: "127.0.0.1", remoteAddress: "127.0.0.1" };
  const caller = { ...ends, remotePort: socket.localPort };
  expect(await say(socket, "x")).toBe("node: x");
  expect(port.callerOf(caller).isSecure).toBe(true);
  socket.destroy();
  await expect.poll(() => port.callerOf(caller)).toBe(plainCaller);
});
