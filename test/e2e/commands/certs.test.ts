/** `proglog-node certs`: the names, files and lifetimes of certificates, and their use in TLS. */
import { execFileSync, spawnSync } from "node:child_process";
import { createPrivateKey, generateKeyPairSync, X509Certificate } from "node:crypto";
import { once } from "node:events";
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, createServer } from "node:tls";
import type { TLSSocket } from "node:tls";

import { afterEach, beforeEach, describe, expect, test } from "vitest";

import { runCommandLine } from "../../../src/cli/command-line.ts";
import type { ProcessContext } from "../../../src/cli/process-context.ts";
import { systemClock } from "../../../src/common/system.ts";
import { skipWithout } from "../../support/needs.ts";

const dayMs = 86_400_000;
const serverUse = "1.3.6.1.5.5.7.3.1";
const clientUse = "1.3.6.1.5.5.7.3.2";

let directory: string;
/** The clock of the commands, in milliseconds since 1970. */
let nowMs: number;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-certs-"));
  nowMs = systemClock.wallNow();
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

async function run(args: readonly string[], dir = directory) {
  const printed: string[] = [];
  const complained: string[] = [];
  const context = {
    env: {},
    hostname: "here",
    version: "0",
    clock: { wallNow: () => nowMs },
    print: (line: string) => void printed.push(line),
    complain: (line: string) => void complained.push(line),
  } as unknown as ProcessContext;
  const code = await runCommandLine(["certs", ...args, "--dir", dir], context);
  return { code, text: printed.join("\n"), complaint: complained.join("\n") };
}

/** Runs the command, which must succeed. */
async function make(...args: readonly string[]): Promise<string> {
  const { code, text, complaint } = await run(args);
  expect({ code, complaint }).toEqual({ code: 0, complaint: "" });
  return text;
}

function read(file: string): string {
  return readFileSync(join(directory, file), "utf8");
}

function certificate(file: string): X509Certificate {
  return new X509Certificate(read(file));
}

function lifetime({ validFrom, validTo }: X509Certificate): { from: number; to: number } {
  return { from: Date.parse(validFrom), to: Date.parse(validTo) };
}

/** The certificate, key and authority of one end of a connection. */
function credentials(file: string, authority = read("ca.pem")) {
  return { cert: read(`${file}.pem`), key: read(`${file}-key.pem`), ca: authority };
}

/**
 * Connects a client to a server. Each verifies the other's certificate. Returns the common name
 * that the server sees, or rejects with the error of the end that refuses.
 */
async function handshake(
  serverEnd: ReturnType<typeof credentials>,
  clientEnd: ReturnType<typeof credentials>,
  servername: string,
): Promise<unknown> {
  const server = createServer({ ...serverEnd, requestCert: true, rejectUnauthorized: true });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const socket = connect({ ...clientEnd, port, host: "127.0.0.1", servername });
  try {
    const accepted = new Promise<TLSSocket>((resolve, reject) => {
      server.once("secureConnection", resolve);
      server.once("tlsClientError", reject);
      socket.once("error", reject);
    });
    const [caller] = await Promise.all([accepted, once(socket, "secureConnect")]);
    return caller.getPeerCertificate().subject.CN;
  } finally {
    socket.destroy();
    server.close();
  }
}

describe("a node's certificate", () => {
  test("has the node's hosts and node.proglog, and serves both ends of a connection", async () => {
    const text = await make("node", "a.example", "10.0.0.1", "fd00:0::ffff:1.2.3.4", "*.b.example");
    const made = certificate("a.example.pem");
    for (const host of ["a.example", "x.b.example", "node.proglog"]) {
      expect(made.checkHost(host), host).toBeDefined();
    }
    for (const address of ["10.0.0.1", "fd00::ffff:102:304"]) {
      expect(made.checkIP(address), address).toBeDefined();
    }
    expect(made.checkHost("c.example")).toBeUndefined();
    expect(made.ca).toBe(false);
    expect([...made.keyUsage].sort()).toEqual([serverUse, clientUse]);
    expect(made.publicKey.asymmetricKeyDetails).toEqual({ namedCurve: "prime256v1" });
    expect(made.checkPrivateKey(createPrivateKey(read("a.example-key.pem")))).toBe(true);
    expect(made.verify(certificate("ca.pem").publicKey)).toBe(true);
    expect(text).toContain(`curl --cacert ${directory}/ca.pem https://a.example:5000/readyz`);
    expect(text).toContain(
      `--tls-cert ${directory}/a.example.pem --tls-key ${directory}/a.example-key.pem ` +
        `--tls-ca ${directory}/ca.pem`,
    );
  });

  test("is valid for as long as browsers allow, and already valid on clocks that are a day behind", async () => {
    const text = await make("node", "a");
    const { from, to } = lifetime(certificate("a.pem"));
    expect(to - from).toBeLessThanOrEqual(398 * dayMs);
    expect(to - nowMs).toBeGreaterThan(365 * dayMs);
    const authority = lifetime(certificate("ca.pem"));
    for (const start of [from, authority.from]) expect(start).toBeLessThanOrEqual(nowMs - dayMs);
    expect(authority.to).toBeGreaterThan(to);
    expect(text).toContain(`expires on ${new Date(to).toISOString().slice(0, 10)}`);
  });

  test.each([
    ["::1", "__1.pem"],
    ["*.a.example", "_wildcard.a.example.pem"],
    ["127.0.0.1", "127.0.0.1.pem"],
  ])("for %s is in the file %s", async (host, file) => {
    await make("node", host);
    expect(readdirSync(directory)).toContain(file);
  });
});

test("a client's certificate has its name, and is only for clients", async () => {
  const text = await make("client", "orders.example");
  const made = certificate("orders.example-client.pem");
  expect(made).toMatchObject({
    subject: "CN=orders.example",
    subjectAltName: "DNS:orders.example",
    keyUsage: [clientUse],
  });
  expect(text).toContain(`--cert ${directory}/orders.example-client.pem`);
  expect(text).toContain(`tlsCa: "${directory}/ca.pem"`);
});

test("nobody but the owner can read a key, and everybody can read a certificate", async () => {
  await make("node", "a");
  await make("client", "a");
  const files = readdirSync(directory);
  expect(files).toHaveLength(6);
  for (const file of files) {
    const mode = statSync(join(directory, file)).mode & 0o777;
    expect(mode, file).toBe(file.endsWith("-key.pem") ? 0o600 : 0o644);
  }
});

test("openssl accepts the certificates under its strictest rules", async (context) => {
  const { error } = spawnSync("openssl", ["version"]);
  skipWithout(context, "openssl", error?.message);
  await make("node", "a", "10.0.0.1");
  await make("client", "orders");
  const verify = (file: string, ...checks: string[]): string => {
    const words = ["verify", "-x509_strict", "-CAfile", "ca.pem", ...checks, file];
    return execFileSync("openssl", words, { cwd: directory, encoding: "utf8" });
  };
  verify("a.pem", "-purpose", "sslserver", "-verify_hostname", "node.proglog");
  verify("a.pem", "-purpose", "sslserver", "-verify_ip", "10.0.0.1");
  verify("a.pem", "-purpose", "sslclient");
  verify("orders-client.pem", "-purpose", "sslclient");
});

describe("a TLS connection", () => {
  test("between a node and a client, or two nodes, is verified by both", async () => {
    await make("node", "a");
    await make("node", "b");
    await make("client", "orders");
    const [a, b, orders] = ["a", "b", "orders-client"].map((file) => credentials(file));
    if (a === undefined || b === undefined || orders === undefined) throw new Error("no files");
    expect(await handshake(a, orders, "a")).toBe("orders");
    expect(await handshake(a, b, "node.proglog")).toBe("node.proglog");
    await expect(handshake(orders, a, "orders")).rejects.toThrow(/purpose/);
    await expect(handshake(a, orders, "b")).rejects.toThrow(/altnames/);
  });

  test("fails if the client's certificate comes from another authority", async () => {
    await make("node", "a");
    const other = join(directory, "other");
    expect(await run(["client", "orders"], other)).toMatchObject({ code: 0 });
    const stranger = { ...credentials("other/orders-client"), ca: read("ca.pem") };
    await expect(handshake(credentials("a"), stranger, "a")).rejects.toThrow();
  });
});

describe("a renewal", () => {
  test("keeps the key and the names, adds new names, and replaces the file atomically", async () => {
    await make("node", "a", "10.0.0.1", "::1");
    const [key, authority, old] = ["a-key.pem", "ca.pem", "a.pem"].map(read);
    const open = openSync(join(directory, "a.pem"), "r");
    nowMs += 300 * dayMs;
    const text = await make("node", "a", "b");
    // A program that has opened the old file can finish reading it.
    expect(readFileSync(open, "utf8")).toBe(old);
    closeSync(open);
    const renewed = certificate("a.pem");
    expect(lifetime(renewed).to - nowMs).toBeGreaterThan(365 * dayMs);
    expect(renewed.subjectAltName).toBe(
      "DNS:a, IP Address:10.0.0.1, IP Address:0:0:0:0:0:0:0:1, DNS:node.proglog, DNS:b",
    );
    expect(["a-key.pem", "ca.pem"].map(read)).toEqual([key, authority]);
    expect(readdirSync(directory).sort()).toEqual(["a-key.pem", "a.pem", "ca-key.pem", "ca.pem"]);
    expect(text).toContain("certificate for a, 10.0.0.1, ::1, node.proglog, b;");
    expect(text).not.toContain("its key");
  });

  test("makes a new key if the old one has been deleted", async () => {
    await make("client", "orders");
    const old = read("orders-client-key.pem");
    rmSync(join(directory, "orders-client-key.pem"));
    await make("client", "orders");
    const key = read("orders-client-key.pem");
    expect(key).not.toBe(old);
    expect(certificate("orders-client.pem").checkPrivateKey(createPrivateKey(key))).toBe(true);
  });

  test("also renews the authority before it expires, and the old and the new authority both verify all certificates", async () => {
    await make("node", "a");
    await make("client", "orders");
    const [old, a] = [read("ca.pem"), credentials("a")];
    const before = lifetime(certificate("ca.pem"));
    nowMs += 3300 * dayMs;
    const text = await make("client", "orders");
    const day = new Date(before.to).toISOString().slice(0, 10);
    expect(text).toContain(
      `Copy the renewed CA certificate to all nodes, gateways and clients before ${day}`,
    );
    const renewed = lifetime(certificate("ca.pem"));
    expect(renewed.to - before.to).toBe(3300 * dayMs);
    expect(renewed.to).toBeGreaterThan(lifetime(certificate("orders-client.pem")).to);
    // The clock of the commands is years ahead, so a real TLS connection would refuse the new
    // certificates. Their signatures can be checked at any time.
    const [fromOld, fromNew] = [new X509Certificate(old), certificate("ca.pem")];
    expect(new X509Certificate(a.cert).checkIssued(fromNew)).toBe(true);
    expect(new X509Certificate(a.cert).verify(fromNew.publicKey)).toBe(true);
    expect(certificate("orders-client.pem").checkIssued(fromOld)).toBe(true);
    expect(certificate("orders-client.pem").verify(fromOld.publicKey)).toBe(true);
  });
});

describe("what can't be done", () => {
  test.each([
    [[], "Use certs node HOST… or certs client NAME."],
    [["server", "a"], "Use certs node HOST… or certs client NAME."],
    [["node"], "certs node needs the host names and IP addresses of the node."],
    [["node", "a", "b:5000"], `A node's host can't be "b:5000". Write a host name or`],
    [["node", "[::1]"], `A node's host can't be "[::1]"`],
    [["node", "fe80::1%eth0"], `A node's host can't be "fe80::1%eth0"`],
    [["node", "10.0.0.256"], `A node's host can't be "10.0.0.256"`],
    [["node", "a..b"], `A node's host can't be "a..b"`],
    [["client"], "certs client needs one name."],
    [["client", "a", "b"], "certs client needs one name."],
    [["client", "*.proglog"], `A client can't be called "*.proglog"`],
    [["client", "a,CN=b"], `A client can't be called "a,CN=b"`],
    [["client", "node.proglog"], "Only nodes can have the name node.proglog."],
    [["client", "Node.Proglog"], "Only nodes can have the name node.proglog."],
  ])("%j is wrong usage, and writes nothing", async (args, message) => {
    const { code, complaint } = await run(args);
    expect(code).toBe(2);
    expect(complaint).toContain(message);
    expect(readdirSync(directory)).toEqual([]);
  });

  const rsa = (): string => {
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    return privateKey.export({ type: "pkcs8", format: "pem" });
  };
  const place = (file: string): string => join(directory, file);

  test.each<[string, () => void, readonly string[], string]>([
    [
      "without the authority's key",
      () => rmSync(place("ca-key.pem")),
      ["node", "b"],
      "ca-key.pem, which signs new certificates. Run the command where the CA was created",
    ],
    [
      "with the key of another authority",
      () => writeFileSync(place("ca-key.pem"), read("a-key.pem")),
      ["node", "b"],
      "ca-key.pem doesn't belong to",
    ],
    [
      "with an authority's key of another kind",
      () => {
        rmSync(place("ca.pem"));
        writeFileSync(place("ca-key.pem"), rsa());
      },
      ["node", "b"],
      "or another program made them. Restore the right files",
    ],
    [
      "with a damaged key",
      () => writeFileSync(place("ca-key.pem"), "?"),
      ["node", "b"],
      "ca-key.pem isn't a private key, or it has a passphrase",
    ],
    [
      "with a key that can't be read",
      () => {
        rmSync(place("ca-key.pem"));
        mkdirSync(place("ca-key.pem"));
      },
      ["node", "b"],
      "ca-key.pem: illegal operation on a directory. Check the path, its owner",
    ],
    [
      "for a node called ca",
      () => undefined,
      ["node", "ca"],
      "is a certificate for something else",
    ],
    [
      "for a node with the file name of a key",
      () => undefined,
      ["node", "a-key"],
      "a-key.pem isn't a certificate",
    ],
    [
      "for a node with the file name of a client",
      () => undefined,
      ["node", "orders-client"],
      "is a certificate for something else",
    ],
  ])("%s, the command fails and changes nothing", async (_, prepare, args, message) => {
    await make("node", "a");
    await make("client", "orders");
    prepare();
    const files = (): string[][] =>
      readdirSync(directory).map((file) => [file, String(statSync(place(file)).mtimeMs)]);
    const before = files();
    const { code, complaint } = await run(args);
    expect(code).toBe(1);
    expect(complaint).toContain(message);
    expect(files()).toEqual(before);
  });

  test("a directory whose parent doesn't exist isn't made", async () => {
    const { code, complaint } = await run(["node", "a"], join(directory, "x", "certs"));
    expect(code).toBe(1);
    expect(complaint).toContain("x/certs: no such file or directory. Check the path");
    expect(readdirSync(directory)).toEqual([]);
  });
});
