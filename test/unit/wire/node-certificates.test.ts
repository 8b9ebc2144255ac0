/** The CAs that a node accepts for its own certificate. */
// @peculiar/x509 needs this polyfill to be loaded first.
import "reflect-metadata";
import { createPublicKey } from "node:crypto";
import type { KeyObject } from "node:crypto";

import { BasicConstraintsExtension, X509CertificateGenerator } from "@peculiar/x509";
import { expect, test } from "vitest";

import {
  authorityName,
  makeAuthority,
  makeKey,
  makeSigned,
} from "../../../src/cli/proglog-node/certs/certificate.ts";
import { nodeDnsName } from "../../../src/common/caller.ts";
import { systemClock } from "../../../src/common/system.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import type { TlsParts } from "../../support/security/certificates.ts";

const dayMs = 86_400_000;

/** An authority with its key. */
async function makeTrusted(): Promise<{ readonly key: KeyObject; readonly ca: string }> {
  const key = makeKey();
  return { key, ca: await makeAuthority(key, Date.now()) };
}

/** A node's certificate, signed with the key of an authority. */
async function signedNode(authorityKey: KeyObject, ca: string): Promise<TlsParts> {
  const privateKey = makeKey();
  const publicKey = createPublicKey(privateKey);
  const request = { authorityKey, publicKey, commonName: "node", names: [nodeDnsName] };
  const cert = await makeSigned({ ...request, isServer: true, nowMs: Date.now() });
  return { ca, cert, key: privateKey.export({ type: "pkcs8", format: "pem" }) };
}

/** The certificate of an authority with any name, signed with the key of another one. */
async function signedBy(
  signer: KeyObject,
  { name, key }: { readonly name: string; readonly key: KeyObject },
): Promise<string> {
  const algorithm = { name: "ECDSA", namedCurve: "P-256" };
  const pkcs8 = signer.export({ type: "pkcs8", format: "der" });
  const made = await X509CertificateGenerator.create({
    subject: `CN=${name}`,
    issuer: `CN=${authorityName(signer)}`,
    publicKey: createPublicKey(key).export({ type: "spki", format: "der" }),
    signingKey: await crypto.subtle.importKey("pkcs8", pkcs8, algorithm, false, ["sign"]),
    notAfter: new Date(Date.now() + dayMs),
    extensions: [new BasicConstraintsExtension(true, undefined, true)],
  });
  return `${made.toString("pem")}\n`;
}

/** Why a node can't use a certificate; undefined if it can. */
function refusalOf(parts: TlsParts): string | undefined {
  try {
    return new TlsFiles(parts, systemClock, { isNode: true }).problem;
  } catch (error) {
    return (error as Error).message;
  }
}

test("an authority with only the name of the right one isn't enough", async () => {
  const { key, ca } = await makeTrusted();
  const signed = await signedNode(key, ca);
  expect(refusalOf(signed)).toBeUndefined();
  const stranger = makeKey();
  const impostor = await signedBy(stranger, { name: authorityName(key), key: stranger });
  expect(refusalOf({ ...signed, ca: impostor })).toMatch(/isn't signed by the CA/);
});

test("the certificate of an intermediate authority must follow the node's", async () => {
  const root = await makeTrusted();
  const key = makeKey();
  const intermediate = await signedBy(root.key, { name: authorityName(key), key });
  const signed = await signedNode(key, root.ca);
  expect(refusalOf({ ...signed, cert: signed.cert + intermediate })).toBeUndefined();
  expect(refusalOf(signed)).toMatch(/isn't signed by the CA/);
});
