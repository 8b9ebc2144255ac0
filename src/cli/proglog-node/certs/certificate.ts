/**
 * Makes X.509 certificates: the certificate of an authority, and the certificates that the
 * authority signs for nodes and clients. This module doesn't read or write files.
 *
 * The name of an authority is derived from its key. So if the authority's certificate expires or is
 * lost, a new certificate for the same key verifies everything that the authority has signed.
 */
// @peculiar/x509 needs this polyfill to be loaded first.
import "reflect-metadata";
import { createHash, createPublicKey, generateKeyPairSync } from "node:crypto";
import type { KeyObject } from "node:crypto";
import { isIP } from "node:net";

import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509CertificateGenerator,
} from "@peculiar/x509";
import type { Extension } from "@peculiar/x509";

const dayMs = 86_400_000;
/**
 * A certificate is backdated by this much, so that machines whose clocks are behind accept it too.
 */
const clockDifferenceMs = dayMs;
/**
 * Including the day by which it's backdated, a certificate is valid for 397 days. Browsers refuse
 * server certificates that are valid for 399 days or more.
 */
const signedMs = 396 * dayMs;
const authorityMs = 3650 * dayMs;
/**
 * An authority needs a new certificate once it has less time left than this, because no certificate
 * may outlive the authority that signed it.
 */
export const authorityMsMin = signedMs + dayMs;

/** The start of every authority's common name. */
export const authorityPrefix = "proglog authority ";

export interface SignedRequest {
  /** The private key of the authority. */
  readonly authorityKey: KeyObject;
  readonly publicKey: KeyObject;
  readonly commonName: string;
  /** Host names and IP addresses. */
  readonly names: readonly string[];
  /**
   * True for a node. Its certificate is also a client certificate, because nodes call each other.
   */
  readonly isServer: boolean;
  readonly nowMs: number;
}

/** Makes a private key for a certificate: ECDSA with the curve P-256. */
export function makeKey(): KeyObject {
  return generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
}

/** True if an authority can sign with this key. */
export function isAuthorityKey(key: KeyObject): boolean {
  return key.asymmetricKeyDetails?.namedCurve === "prime256v1";
}

/** The common name of the authority with this private key. */
export function authorityName(key: KeyObject): string {
  const id = createHash("sha256")
    .update(spki(createPublicKey(key)))
    .digest("hex");
  return `${authorityPrefix}${id.slice(0, 16)}`;
}

/** Makes an authority's own certificate, as PEM. */
export async function makeAuthority(key: KeyObject, nowMs: number): Promise<string> {
  const name = `CN=${authorityName(key)}`;
  return generate(createPublicKey(key), {
    subject: name,
    signer: key,
    extensions: [
      new BasicConstraintsExtension(true, 0, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
    ],
    fromMs: nowMs - clockDifferenceMs,
    toMs: nowMs + authorityMs,
  });
}

/** Makes a certificate for a node or a client, as PEM. */
export async function makeSigned(request: SignedRequest): Promise<string> {
  const { authorityKey, publicKey, commonName, names, isServer, nowMs } = request;
  const usages = [ExtendedKeyUsage.clientAuth, ...(isServer ? [ExtendedKeyUsage.serverAuth] : [])];
  return generate(publicKey, {
    subject: `CN=${commonName}`,
    signer: authorityKey,
    extensions: [
      new BasicConstraintsExtension(false, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
      new ExtendedKeyUsageExtension(usages),
      new SubjectAlternativeNameExtension(
        names.map((value) => ({ type: isIP(value) === 0 ? "dns" : "ip", value })),
      ),
    ],
    fromMs: nowMs - clockDifferenceMs,
    toMs: nowMs + signedMs,
  });
}

interface Content {
  readonly subject: string;
  readonly signer: KeyObject;
  readonly extensions: readonly Extension[];
  readonly fromMs: number;
  readonly toMs: number;
}

async function generate(publicKey: KeyObject, content: Content): Promise<string> {
  const { subject, signer, extensions, fromMs, toMs } = content;
  const algorithm = { name: "ECDSA", namedCurve: "P-256" };
  const pkcs8 = signer.export({ type: "pkcs8", format: "der" });
  const certificate = await X509CertificateGenerator.create({
    subject,
    issuer: `CN=${authorityName(signer)}`,
    publicKey: spki(publicKey),
    signingKey: await crypto.subtle.importKey("pkcs8", pkcs8, algorithm, false, ["sign"]),
    notBefore: new Date(fromMs),
    notAfter: new Date(toMs),
    extensions: [
      ...extensions,
      await SubjectKeyIdentifierExtension.create(spki(publicKey)),
      await AuthorityKeyIdentifierExtension.create(spki(createPublicKey(signer))),
    ],
  });
  return `${certificate.toString("pem")}\n`;
}

function spki(publicKey: KeyObject): Buffer {
  return publicKey.export({ type: "spki", format: "der" });
}
