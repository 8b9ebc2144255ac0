/** Certificates and keys as people save and replace them. */
import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";

import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { chained, savedIn, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { dialTls, say, startPort } from "./echo-port.ts";

let authority: TestAuthority;
let other: TestAuthority;
let node: TlsParts;
let client: TlsParts;
let directory: string;

beforeAll(async () => {
  authority = await TestAuthority.make();
  other = await TestAuthority.make();
  node = await authority.node();
  client = await authority.client();
});

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-tls-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
});

/** Connects, and returns the server's answer, which says who the caller is. */
async function callerSeen(server: TlsFiles, caller: TlsFiles): Promise<string> {
  const { number } = await startPort(server);
  return say(await dialTls(number, caller), "hello");
}

const preface = "Certificate:\n    Data:\n        Version: 3 (0x2)\n";
const savings: readonly (readonly [string, (text: string) => string | Uint8Array])[] = [
  ["with a byte-order mark", (text) => `\ufeff${text}`],
  ["with Windows line ends", (text) => text.replaceAll("\n", "\r\n")],
  ["as UTF-16", (text) => Buffer.from(`\ufeff${text}`, "utf16le")],
  ["as big-endian UTF-16", (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
  ["with other text above it", (text) => preface + text],
  ["without a line end", (text) => text.trim()],
];

test.each(savings)("a file saved %s works", async (_, save) => {
  const saved = savedIn(directory, {
    ca: save(node.ca),
    cert: save(node.cert),
    key: save(node.key),
  });
  const files = new TlsFiles(saved, systemClock);
  expect(await callerSeen(files, files)).toBe("node: hello");
});

const base64 = (text: string): string => Buffer.from(text).toString("base64");

test.each([
  ["with a byte-order mark", (text: string) => `\ufeff${text}`],
  ["with escaped line ends", (text: string) => text.replaceAll("\n", "\\n")],
  ["with escaped Windows line ends", (text: string) => text.replaceAll("\n", "\\r\\n")],
  ["with spaces for line ends", (text: string) => text.replaceAll("\n", " ")],
  ["without line ends", (text: string) => text.replaceAll("\n", "")],
  ["with indents", (text: string) => text.replace(/^/gm, " \t")],
  ["in quotes", (text: string) => `'${text}'`],
  ["as JSON with escaped slashes", (text: string) => JSON.stringify(text).replaceAll("/", "\\/")],
  ["as JSON twice", (text: string) => JSON.stringify(JSON.stringify(text))],
  ["in Base64", base64],
  ["in Base64 with indents", (text: string) => base64(text.replace(/^/gm, "  "))],
  ["in Base64 below attributes", (text: string) => base64(`Bag Attributes:\n${text}`)],
  ["with the escapes of URLs", encodeURIComponent],
  ["in Base64 with lines", (text: string) => base64(text).replace(/.{76}/g, "$&\n")],
])("PEM text %s works, and so does a file with that text", async (_, write) => {
  // The authority that counts is the second one, and no line end comes before it.
  const ca = write(other.ca.trim() + node.ca);
  const text = { ca, cert: write(node.cert), key: write(node.key) };
  for (const sources of [text, savedIn(directory, text)]) {
    const files = new TlsFiles(sources, systemClock);
    expect(await callerSeen(files, files)).toBe("node: hello");
  }
});

test("one file can hold the certificate and the key", async () => {
  for (const text of [node.cert + node.key, node.key + node.cert]) {
    const files = new TlsFiles({ ca: node.ca, cert: text, key: text }, systemClock);
    expect(await callerSeen(files, files)).toBe("node: hello");
  }
});

test("a certificate signed by an intermediate authority needs that authority's certificate below it", async () => {
  const { root, intermediate, signed } = await chained();
  const server = new TlsFiles({ ...node, ca: root }, systemClock);
  const whole = { ...signed, ca: authority.ca, cert: signed.cert + intermediate };
  expect(await callerSeen(server, new TlsFiles(whole, systemClock))).toBe("orders.example: hello");
  const alone = { ...signed, ca: authority.ca };
  expect(await callerSeen(server, new TlsFiles(alone, systemClock))).toMatch(
    /^isn't signed by a CA/,
  );
});

test("several authorities are trusted at once", async () => {
  const server = new TlsFiles({ ...node, ca: authority.ca + other.ca }, systemClock);
  const foreign = await other.client("foreign.example");
  for (const [name, parts] of Object.entries({
    "orders.example": client,
    "foreign.example": foreign,
  })) {
    const caller = new TlsFiles({ ...parts, ca: other.ca + authority.ca }, systemClock);
    expect(await callerSeen(server, caller)).toBe(`${name}: hello`);
  }
});

describe("files that can't be used are refused with the reason:", () => {
  const refusal = (parts: TlsParts, isNode = false): string => {
    try {
      return new TlsFiles(parts, systemClock, { isNode }).problem ?? "";
    } catch (error) {
      expect(error).toMatchObject({ code: "invalid-request" });
      const { message } = error as Error;
      expect(message).not.toContain("PRIVATE KEY");
      // Programs print errors with their causes.
      if (parts.key.startsWith("M")) expect(inspect(error)).not.toContain(parts.key);
      return message;
    }
  };
  const der = (pem: string): Buffer => Buffer.from(pem.replace(/-----[^-]+-----/g, ""), "base64");

  test("UTF-16 without a byte-order mark", () => {
    const paths = savedIn(directory, { ...node, cert: Buffer.from(node.cert, "utf16le") });
    expect(refusal(paths)).toContain(`${paths.cert} is neither UTF-8 nor UTF-16 with a byte-order`);
  });

  test("a missing file, and a directory", () => {
    const paths = savedIn(directory, { ca: node.ca, cert: node.cert });
    expect(refusal(paths)).toBe(`The key file ${paths.key} doesn't exist.`);
    expect(refusal({ ...paths, ca: directory })).toBe(
      `The authority file ${directory} can't be read: EISDIR.`,
    );
  });

  test("a file that is far too large for certificates", () => {
    const paths = savedIn(directory, { ...node, ca: node.ca + "#".repeat(2 ** 20) });
    expect(refusal(paths)).toBe(`The authority file ${paths.ca} is over 1 MiB.`);
  });

  test("a certificate or a key in binary form (DER)", () => {
    const paths = savedIn(directory, {
      ca: der(node.ca),
      cert: der(node.cert),
      key: der(node.key),
    });
    expect(refusal(paths)).toMatch(/^The authority file .+ to PEM: openssl x509/);
    expect(refusal({ ...paths, ca: node.ca })).toMatch(/^The certificate file .+ openssl x509/);
    expect(refusal({ ...node, key: paths.key })).toMatch(/^The key file .+ to PEM: openssl pkey/);
  });

  test("a certificate that was cut off or changed", () => {
    const cut = node.cert.replace(/(?<=CERTIFICATE-----\n.{64}\n).{64}\n/, "");
    expect(refusal({ ...node, cert: cut })).toBe("The certificate for TLS is damaged.");
    const half = node.cert.slice(0, 300);
    expect(refusal({ ...node, cert: half })).toMatch(/is cut off/);
    expect(refusal({ ...node, ca: node.ca + half })).toMatch(/is cut off/);
    const [firstLine = ""] = node.cert.split("\n");
    expect(refusal({ ...node, cert: firstLine })).toMatch(/is cut off.+env file/);
  });

  test("the key of another certificate", () => {
    expect(refusal({ ...node, key: client.key })).toBe(
      "The key for TLS doesn't belong to the certificate.",
    );
    const { cert } = savedIn(directory, { cert: node.cert });
    expect(refusal({ ...node, cert, key: client.key })).toBe(
      `The key for TLS doesn't belong to the certificate in ${cert}.`,
    );
  });

  test("a key with a passphrase", () => {
    const secret = { format: "pem", cipher: "aes-256-cbc", passphrase: "secret" } as const;
    for (const type of ["pkcs8", "sec1"] as const) {
      const key = createPrivateKey(node.key).export({ ...secret, type });
      expect(refusal({ ...node, key })).toMatch(/^The key for TLS is protected by a passphrase/);
    }
  });

  test("a key that is too short to be safe", async () => {
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 512 });
    const short = await authority.client("short.example", { privateKey });
    expect(refusal(short)).toBe("The certificate for TLS can't be used: ee key too small.");
  });

  test("the body of a key in place of a path, without repeating the key", () => {
    const short = generateKeyPairSync("ed25519").privateKey.export({
      type: "pkcs8",
      format: "der",
    });
    for (const key of [der(node.key).toString("base64"), short.toString("base64")]) {
      expect(refusal({ ...node, key })).toMatch(/^The key for TLS has no BEGIN line/);
      expect(refusal({ ...node, key })).not.toContain(key.slice(-20));
    }
  });

  test("for a node, a certificate that the other nodes would refuse", () => {
    expect(refusal(client)).toBe("");
    expect(refusal(client, true)).toMatch(/doesn't have the DNS name node\.proglog/);
    expect(refusal({ ...node, ca: other.ca }, true)).toMatch(/isn't signed by the CA/);
    expect(refusal({ ...node, ca: other.ca + authority.ca }, true)).toBe("");
  });
});

describe("replaced files", () => {
  const clock = new ManualClock();
  const caller = async (files: TlsFiles): Promise<string> => {
    const visitor = new TlsFiles({ ...node, ca: authority.ca + other.ca }, systemClock);
    const { number } = await startPort(visitor);
    return (await say(await dialTls(number, files), "x")).replace(": x", "");
  };
  let next: TlsParts;

  beforeAll(async () => {
    next = await authority.client("next.example");
  });

  test("are used for new connections after a second", async () => {
    const files = new TlsFiles(savedIn(directory, client), clock);
    const { options } = files;
    savedIn(directory, next);
    expect(await caller(files)).toBe("orders.example");
    await clock.advance(1000);
    expect(await caller(files)).toBe("next.example");
    expect(files.options).not.toBe(options);
    const latest = files.options;
    await clock.advance(1000);
    expect(files.options).toBe(latest);
    // They were read just now.
    savedIn(directory, client);
    expect(files.options).toBe(latest);
    await clock.advance(1000);
    expect(await caller(files)).toBe("orders.example");
  });

  test("may have a renewed certificate for the same key", async () => {
    const files = new TlsFiles(savedIn(directory, client), clock);
    const privateKey = createPrivateKey(client.key);
    const { cert } = await authority.client("renewed.example", { privateKey });
    savedIn(directory, { cert });
    await clock.advance(1000);
    expect(await caller(files)).toBe("renewed.example");
  });

  test.each([
    ["a node", () => node],
    ["a client with a certificate", () => client],
    ["a client without a certificate", () => undefined],
  ])("can add an authority for %s and change nothing else", async (_, own) => {
    const paths = savedIn(directory, { ca: authority.ca, ...own() });
    const files = new TlsFiles(own() === undefined ? { ca: paths.ca } : paths, clock);
    const replaced = new TlsFiles({ ...(await other.node()), ca: authority.ca }, systemClock);
    const { number } = await startPort(replaced);
    await expect(dialTls(number, files)).rejects.toThrow("isn't signed by a CA");
    savedIn(directory, { ca: authority.ca + other.ca });
    await clock.advance(1000);
    expect(await say(await dialTls(number, files), "x")).toMatch(/: x$/);
  });

  test("let a server accept callers of an added authority", async () => {
    const files = new TlsFiles(savedIn(directory, node), clock);
    const { number } = await startPort(files);
    const foreign = await other.client("foreign.example");
    const visitor = new TlsFiles({ ...foreign, ca: authority.ca }, systemClock);
    const seen = async (): Promise<string> => say(await dialTls(number, visitor), "x");
    expect(await seen()).toMatch(/^isn't signed by a CA/);
    savedIn(directory, { ca: authority.ca + other.ca });
    await clock.advance(1000);
    expect(await seen()).toBe("foreign.example: x");
  });

  test("are used once certificate and key belong together", async () => {
    const files = new TlsFiles(savedIn(directory, client), clock);
    savedIn(directory, { cert: next.cert });
    await clock.advance(1000);
    expect(await caller(files)).toBe("orders.example");
    expect(files.problem).toMatch(/^The key file .+ doesn't belong to the certificate in /);
    rmSync(join(directory, "key.pem"));
    await clock.advance(1000);
    await files.latest();
    expect(files.problem).toMatch(/^The key file .+ doesn't exist/);
    savedIn(directory, { key: next.key });
    await clock.advance(1000);
    expect(await caller(files)).toBe("next.example");
    expect(files.problem).toBeUndefined();
  });

  test("may be links that are switched all at once, as Kubernetes does", async () => {
    const save = (version: string, parts: TlsParts): void => {
      mkdirSync(join(directory, version));
      savedIn(join(directory, version), parts);
      symlinkSync(version, join(directory, "..data_tmp"));
      renameSync(join(directory, "..data_tmp"), join(directory, "..data"));
    };
    save("..1", client);
    for (const name of ["ca.pem", "cert.pem", "key.pem"]) {
      symlinkSync(join("..data", name), join(directory, name));
    }
    const files = new TlsFiles(savedIn(directory, {}), clock);
    expect(await caller(files)).toBe("orders.example");
    save("..2", next);
    rmSync(join(directory, "..1"), { recursive: true });
    await clock.advance(1000);
    expect(await caller(files)).toBe("next.example");
  });

  test.each([
    ["missing", (path: string) => rmSync(path), /doesn't exist/],
    ["empty", (path: string) => writeFileSync(path, ""), /doesn't have a certificate/],
    ["a client's", (path: string) => savedIn(join(path, ".."), client), /DNS name node\.proglog/],
  ])("leave a node's old certificate in use if the new one is %s", async (_, spoil, reason) => {
    const files = new TlsFiles(savedIn(directory, node), clock, { isNode: true });
    spoil(join(directory, "cert.pem"));
    await clock.advance(1000);
    expect(await caller(files)).toBe("node");
    expect(files.problem).toMatch(reason);
    savedIn(directory, node);
    await clock.advance(1000);
    await files.latest();
    expect(files.problem).toBeUndefined();
  });
});
