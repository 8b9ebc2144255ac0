/** TLS and plain text on one port, and who is at the other end. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { duplexPair } from "node:stream";
import { connect as connectTls } from "node:tls";
import type { ConnectionOptions, TLSSocket } from "node:tls";

import { beforeAll, expect, onTestFinished, test } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import { secure } from "../../../src/wire/handshake.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { savedIn, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { dial, dialTls, ended, say, startPort } from "./echo-port.ts";

let authority: TestAuthority;
let node: TlsParts;
let server: TlsFiles;
let client: TlsFiles;

beforeAll(async () => {
  authority = await TestAuthority.make();
  node = await authority.node();
  server = new TlsFiles(node, systemClock);
  client = new TlsFiles(await authority.client(), systemClock);
});

/** Connects like a program that isn't ours. */
async function dialForeign(port: number, options: ConnectionOptions = {}): Promise<TLSSocket> {
  const socket = connectTls({ port, host: "127.0.0.1", ca: node.ca, ...options });
  onTestFinished(() => void socket.destroy());
  await new Promise<void>((resolve, reject) => {
    socket.once("secureConnect", resolve);
    socket.once("error", reject);
  });
  return socket;
}

test("plain text and TLS share a port, and each caller is known by its certificate", async () => {
  const { number } = await startPort(server);
  const anonymous = new TlsFiles({ ca: node.ca }, systemClock);
  const [plain, secured, unnamed] = [
    await dial(number),
    await dialTls(number, client),
    await dialTls(number, anonymous),
  ];
  expect(await say(secured, "a")).toBe("orders.example: a");
  expect(await say(plain, "b")).toBe("plain: b");
  expect(await say(unnamed, "c")).toBe("nobody: c");
  expect(await say(secured, "d")).toBe("orders.example: d");
});

test("other programs can connect if they offer the port's protocol, or offer none", async () => {
  const { number, refused } = await startPort(server);
  const fitting = await dialForeign(number, { ALPNProtocols: ["http/1.1", "h2"] });
  expect(fitting.alpnProtocol).toBe("h2");
  expect(await say(fitting, "a")).toBe("nobody: a");
  expect(await say(await dialForeign(number), "b")).toBe("nobody: b");
  await expect(dialForeign(number, { ALPNProtocols: ["http/1.1"] })).rejects.toMatchObject({
    code: "ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL",
  });
  expect(refused).toEqual([expect.stringMatching(/one side speaks gRPC and the other HTTP/)]);
});

test("a TLS session can't be resumed, so each connection has its certificate checked", async () => {
  const { number } = await startPort(server);
  const own = await authority.client();
  const expired = await authority.client("orders.example", { isExpired: true });
  for (const maxVersion of ["TLSv1.2", "TLSv1.3"] as const) {
    const first = await dialForeign(number, { ...own, maxVersion });
    expect(await say(first, "a")).toBe("orders.example: a");
    const session = first.getSession();
    const again = await dialForeign(number, { ...expired, maxVersion, session });
    expect(again.isSessionReused()).toBe(false);
    expect(await say(again, "b")).toBe("has expired: b");
  }
});

test("a caller with a wrong certificate is passed on with the reason", async () => {
  const { number, refused } = await startPort(server);
  const foreign = await (await TestAuthority.make()).client();
  const expired = await authority.client("late.example", { isExpired: true });
  const reasons = [
    [foreign, "isn't signed by a CA in tlsCa"],
    [expired, "has expired"],
  ] as const;
  for (const [parts, reason] of reasons) {
    const caller = new TlsFiles({ ...parts, ca: node.ca }, systemClock);
    expect(await say(await dialTls(number, caller), "a")).toBe(`${reason}: a`);
  }
  expect(refused).toEqual(reasons.map(([, reason]) => `The certificate of the caller ${reason}.`));
});

test("a connection with a refused certificate ends after ten seconds, and others go on", async () => {
  const clock = new ManualClock();
  const { number } = await startPort(server, clock);
  const expired = await authority.client("late.example", { isExpired: true });
  const refused = await dialTls(number, new TlsFiles(expired, systemClock));
  const accepted = await dialTls(number, client);
  expect(await say(accepted, "a")).toBe("orders.example: a");
  await clock.advance(9999);
  expect(await say(refused, "b")).toBe("has expired: b");
  await clock.advance(1);
  await ended(refused);
  expect(await say(accepted, "c")).toBe("orders.example: c");
});

test("new connections use the replaced files, and open ones go on", async () => {
  const directory = mkdtempSync(join(tmpdir(), "proglog-port-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const clock = new ManualClock();
  const other = await TestAuthority.make();
  const files = new TlsFiles(savedIn(directory, node), clock, { isNode: true });
  const { number } = await startPort(files);
  const before = await dialTls(number, client);
  savedIn(directory, await other.node());
  await clock.advance(1000);
  const newcomer = new TlsFiles(await other.client("new.example"), systemClock);
  expect(await say(await dialTls(number, newcomer), "a")).toBe("new.example: a");
  await expect(dialTls(number, client)).rejects.toThrow(/isn't signed by a CA/);
  expect(await say(before, "b")).toBe("orders.example: b");
});

test("a port without TLS reports callers that use TLS, and they learn why they fail", async () => {
  const { number, refused } = await startPort(undefined);
  await expect(dialTls(number, client)).rejects.toThrow(/speaks plain text, not TLS$/);
  expect(refused).toEqual(["This port speaks plain text, but the caller speaks TLS."]);
  expect(await say(await dial(number), "a")).toBe("plain: a");
});

test("a greeting may arrive byte by byte", async () => {
  const { number } = await startPort(server);
  const plain = await dial(number);
  const answers: string[] = [];
  plain.on("data", (answer) => answers.push(String(answer)));
  for (const letter of "slow") {
    plain.write(letter);
    await expect.poll(() => answers.join("")).toMatch(new RegExp(`${letter}$`));
  }
  expect(answers).toEqual(["plain: s", "plain: l", "plain: o", "plain: w"]);
  const [near, far] = duplexPair();
  const relayed = await dial(number);
  relayed.on("data", (chunk) => far.write(chunk));
  far.on("data", (chunk: Buffer) => {
    for (const byte of chunk) relayed.write(Buffer.of(byte));
  });
  const secured = connectTls({ socket: near, ca: node.ca, checkServerIdentity: () => undefined });
  expect(await say(secured, "a")).toBe("nobody: a");
});

test("a connection that stays silent, or stops in the handshake, ends after ten seconds", async () => {
  const clock = new ManualClock();
  const { number } = await startPort(server, clock);
  const talking = [await dial(number), await dialTls(number, client)] as const;
  for (const socket of talking) await say(socket, "a");
  const silent = await dial(number);
  const stuck = await dial(number);
  stuck.write(Buffer.of(22, 3, 1));
  await expect.poll(() => clock.timerCount).toBe(2);
  await clock.advance(9_999);
  expect([silent.closed, stuck.closed]).toEqual([false, false]);
  await clock.advance(1);
  await Promise.all([ended(silent), ended(stuck)]);
  expect(await say(talking[0], "b")).toBe("plain: b");
  expect(await say(talking[1], "c")).toBe("orders.example: c");
  expect(clock.timerCount).toBe(0);
});

test("closing ends only the connections that haven't finished the handshake", async () => {
  const { number, port } = await startPort(server);
  const passed = await dialTls(number, client);
  expect(await say(passed, "a")).toBe("orders.example: a");
  const silent = await dial(number);
  const stuck = await dial(number);
  stuck.write(Buffer.of(22, 3, 1));
  // The answer shows that the port has seen the others, which came before.
  expect(await say(await dial(number), "b")).toBe("plain: b");
  port.close();
  await Promise.all([ended(silent), ended(stuck)]);
  expect(await say(passed, "c")).toBe("orders.example: c");
});

test("many callers at once are told apart", async () => {
  const { number } = await startPort(server);
  const callers = Array.from({ length: 200 }, async (_, at) => {
    const socket = await (at % 2 === 0 ? dial(number) : dialTls(number, client));
    const who = at % 2 === 0 ? "plain" : "orders.example";
    for (const text of [`first ${at}`, `second ${at}`]) {
      expect(await say(socket, text)).toBe(`${who}: ${text}`);
    }
  });
  await Promise.all(callers);
});

test("a caller isn't taken for the one that had its port before", async () => {
  const { number, port } = await startPort(server);
  // The system gives this port to nobody else in the meantime.
  const localPort = await freePort();
  const first = await dial(number, localPort);
  expect(await say(await secure(first, client), "a")).toBe("orders.example: a");
  const address = "127.0.0.1";
  const ends = { localAddress: address, remoteAddress: address, remotePort: localPort };
  expect(port.callerOf(ends).isSecure).toBe(true);
  first.resetAndDestroy();
  await expect.poll(() => port.callerOf(ends).isSecure).toBe(false);
  const second = await dial(number, localPort);
  expect(second.localPort).toBe(localPort);
  expect(await say(second, "b")).toBe("plain: b");
});
