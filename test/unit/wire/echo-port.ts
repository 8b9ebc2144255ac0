/**
 * A `TlsListener` in front of a server that says who called it: "nobody", "plain", the common name
 * of the certificate, or what is wrong with it. The text that the caller sent follows.
 */
import { connect, createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";

import { onTestFinished } from "vitest";

import type { Caller } from "../../../src/common/caller.ts";
import { systemClock } from "../../../src/common/system.ts";
import { secure } from "../../../src/wire/handshake.ts";
import type { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { TlsListener } from "../../../src/wire/tls/tls-listener.ts";

export interface EchoPort {
  readonly port: TlsListener;
  readonly server: Server;
  readonly number: number;
  /** Why connections were refused. */
  readonly refused: string[];
}

/** Starts a port that is closed when the test ends. */
export async function startPort(tls: TlsFiles | undefined, clock = systemClock): Promise<EchoPort> {
  const refused: string[] = [];
  const onRefused = (_: string, reason: string): number => refused.push(reason);
  const port = new TlsListener({ tls, protocol: "h2", clock, onRefused });
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.on("data", (text) => socket.write(`${nameOf(port.callerOf(socket))}: ${String(text)}`));
  });
  server.on("connection", (socket) => sockets.add(socket));
  port.attach(server);
  server.on("connection", (socket) => sockets.add(socket));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(async () => {
    for (const socket of sockets) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  });
  return { port, server, refused, number: (server.address() as AddressInfo).port };
}

function nameOf({ isSecure, certificate, fault }: Caller): string {
  if (!isSecure) return "plain";
  return fault ?? certificate?.subject.replace("CN=", "") ?? "nobody";
}

/** Connects without sending anything. */
export async function dial(number: number, localPort?: number): Promise<Socket> {
  const socket = connect({ port: number, host: "127.0.0.1", ...(localPort && { localPort }) });
  socket.on("error", () => undefined);
  onTestFinished(() => void socket.destroy());
  await new Promise<void>((resolve, reject) => {
    socket.once("connect", resolve);
    socket.once("error", reject);
  });
  return socket;
}

/** Connects with TLS. @throws Error that says what is wrong. */
export async function dialTls(number: number, files: TlsFiles): Promise<Socket> {
  return secure(await dial(number), files);
}

/** Sends a text and returns the answer. Empty if the connection ends first. */
export async function say(socket: Socket, text: string): Promise<string> {
  return new Promise((resolve) => {
    socket.once("data", (answer) => resolve(String(answer)));
    socket.once("close", () => resolve(""));
    socket.write(text);
  });
}

/** Resolves when the other side has ended the connection. */
export async function ended(socket: Socket): Promise<void> {
  socket.resume();
  if (!socket.closed) await new Promise((resolve) => socket.once("close", resolve));
}
