/** Chains of certificates: which ones a node uses, whom they admit, and when they end. */
import "reflect-metadata";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import {
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  Extension,
  KeyUsageFlags,
  KeyUsagesExtension,
} from "@peculiar/x509";
import { describe, expect, onTestFinished, test } from "vitest";

import { nodeDnsName } from "../../../src/common/caller.ts";
import { systemClock } from "../../../src/common/system.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { savedIn } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { authorityLink, dayMs, leafLink } from "../../support/security/chains.ts";
import type { Link, LinkOptions } from "../../support/security/chains.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { dialTls, say, startPort } from "./echo-port.ts";

const root = await authorityLink("root", { toDay: 3000 });

const textOf = (links: readonly Link[]): string => links.map(({ cert }) => cert).join("");

function partsOf(trusted: readonly Link[], leaf: Link, ...more: readonly Link[]): TlsParts {
  return { ca: textOf(trusted), cert: textOf([leaf, ...more]), key: leaf.key };
}

function nodeFiles(parts: TlsParts, clock = systemClock): TlsFiles {
  return new TlsFiles(parts, clock, { isNode: true });
}

async function direct(terms: LinkOptions = {}): Promise<TlsParts> {
  return partsOf([root], await leafLink(nodeDnsName, { by: root, ...terms }));
}

async function belowIntermediate(terms: LinkOptions, isTrusted = false): Promise<TlsParts> {
  const middle = await authorityLink("middle", { by: root, ...terms });
  return partsOf([isTrusted ? middle : root], await leafLink(nodeDnsName, { by: middle }), middle);
}

const onlyFor = (usage: ExtendedKeyUsage): LinkOptions => ({
  extensions: [new ExtendedKeyUsageExtension([usage])],
});
const onlyEncrypts = new KeyUsagesExtension(KeyUsageFlags.dataEncipherment);
/** Name constraints that permit only the DNS names below `example`. */
const onlyExample = new Extension(
  "2.5.29.30",
  true,
  Buffer.from("300da00b300982076578616d706c65", "hex"),
);

describe.each<[string, () => Promise<TlsParts>, RegExp]>([
  ["has expired", async () => direct({ toDay: -1 }), /has expired/],
  ["isn't valid yet", async () => direct({ fromDay: 1 }), /isn't valid yet/],
  ["is only for servers", async () => direct(onlyFor(ExtendedKeyUsage.serverAuth)), /key usage/],
  ["is only for clients", async () => direct(onlyFor(ExtendedKeyUsage.clientAuth)), /key usage/],
  ["may not sign", async () => direct({ extensions: [onlyEncrypts] }), /key usage|can't be used/],
  ["has an expired intermediate", async () => belowIntermediate({ toDay: -1 }), /has expired/],
  ["has an expired authority", async () => belowIntermediate({ toDay: -1 }, true), /has expired/],
  [
    "has an intermediate only for servers",
    async () => belowIntermediate(onlyFor(ExtendedKeyUsage.serverAuth)),
    /key usage/,
  ],
  [
    "has an intermediate only for other names",
    async () => belowIntermediate({ extensions: [onlyExample] }),
    /permitted subtree/,
  ],
])("a node's certificate that %s", (_, make, reason) => {
  test("is refused at the start", async () => {
    await expect(nodeFiles(await make()).verify()).rejects.toMatchObject({
      code: "invalid-request",
      message: expect.stringMatching(reason) as string,
    });
  });

  test("doesn't replace one that works", async () => {
    const directory = mkdtempSync(join(tmpdir(), "proglog-chain-"));
    onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
    const clock = new ManualClock();
    const good = await direct();
    const files = nodeFiles(savedIn(directory, good), clock);
    const { number } = await startPort(files);
    savedIn(directory, await make());
    await clock.advance(1000);
    expect(await say(await dialTls(number, nodeFiles(good)), "x")).toBe(`${nodeDnsName}: x`);
    expect(files.options.cert).toBe(good.cert);
    expect(files.problem).toMatch(reason);
  });
});

test("an intermediate authority admits what it has signed, and nothing else under its root", async () => {
  const ours = await authorityLink("ours", { by: root });
  const theirs = await authorityLink("theirs", { by: root });
  const server = nodeFiles(partsOf([ours], await leafLink(nodeDnsName, { by: ours }), ours));
  await server.verify();
  const { number } = await startPort(server);
  const seen = async (by: Link, ...more: Link[]): Promise<string> => {
    const parts = partsOf([ours], await leafLink("app", { by }), ...more);
    return say(await dialTls(number, new TlsFiles(parts, systemClock)), "x");
  };
  expect(await seen(ours)).toBe("app: x");
  expect(await seen(ours, ours, root)).toBe("app: x");
  expect(await seen(theirs, theirs, root)).toMatch(/^isn't signed by a CA/);
  expect(await seen(root, root, ours)).toMatch(/^isn't signed by a CA/);

  const stranger = partsOf([root], await leafLink(nodeDnsName, { by: theirs }), theirs, root);
  const other = await startPort(nodeFiles(stranger));
  await expect(dialTls(other.number, server)).rejects.toThrow("isn't signed by a CA");
});

describe("a node's certificate can be used until", () => {
  const daysLeft = (parts: TlsParts): number =>
    Math.round((nodeFiles(parts).validity.toMs - Date.now()) / dayMs);

  test("its own end", async () => {
    expect(daysLeft(await direct({ toDay: 40 }))).toBe(40);
  });

  test("the end of an intermediate authority", async () => {
    expect(daysLeft(await belowIntermediate({ toDay: 2 }))).toBe(2);
    expect(daysLeft(await belowIntermediate({ toDay: 3 }, true))).toBe(3);
  });

  test("the end of the authority that signed it, whatever else the files have", async () => {
    const old = await authorityLink("old", { toDay: 5 });
    const byOld = await leafLink(nodeDnsName, { by: old });
    expect(daysLeft(partsOf([root, old], byOld))).toBe(5);
    expect(daysLeft(partsOf([old, root], await leafLink(nodeDnsName, { by: root }), old))).toBe(90);
  });

  test("the end of the renewed certificate of its authority", async () => {
    const old = await authorityLink("own", { toDay: -1 });
    const renewed = await authorityLink("own", { toDay: 50, privateKey: old.privateKey });
    const parts = partsOf([old, renewed], await leafLink(nodeDnsName, { by: old }));
    expect(daysLeft(parts)).toBe(50);
    await nodeFiles(parts).verify();
  });
});
