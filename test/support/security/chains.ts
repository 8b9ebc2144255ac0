/** Chains of certificates as other tools make them, with any dates and extensions. */
// @peculiar/x509 needs this polyfill to be loaded first.
import "reflect-metadata";
import { createPublicKey } from "node:crypto";
import type { KeyObject } from "node:crypto";

import {
  BasicConstraintsExtension,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
} from "@peculiar/x509";
import type { Extension } from "@peculiar/x509";

import { makeKey } from "../../../src/cli/proglog-node/certs/certificate.ts";

export const dayMs = 86_400_000;

export interface Link {
  readonly name: string;
  readonly privateKey: KeyObject;
  readonly cert: string;
  readonly key: string;
}

export interface LinkOptions {
  /** Default: the certificate signs itself. */
  readonly by?: Link;
  /** Days from now. */
  readonly fromDay?: number;
  readonly toDay?: number;
  readonly extensions?: readonly Extension[];
  readonly privateKey?: KeyObject;
}

/** Makes the certificate of an authority. */
export async function authorityLink(name: string, terms: LinkOptions = {}): Promise<Link> {
  return link(name, terms, new BasicConstraintsExtension(true, undefined, true));
}

/** Makes a certificate with this DNS name. */
export async function leafLink(name: string, terms: LinkOptions): Promise<Link> {
  return link(name, terms, new SubjectAlternativeNameExtension([{ type: "dns", value: name }]));
}

async function link(name: string, terms: LinkOptions, own: Extension): Promise<Link> {
  const { privateKey = makeKey(), by = { name, privateKey }, fromDay = -9, toDay = 90 } = terms;
  const algorithm = { name: "ECDSA", namedCurve: "P-256" };
  const signer = by.privateKey.export({ type: "pkcs8", format: "der" });
  const made = await X509CertificateGenerator.create({
    subject: `CN=${name}`,
    issuer: `CN=${by.name}`,
    publicKey: createPublicKey(privateKey).export({ type: "spki", format: "der" }),
    signingKey: await crypto.subtle.importKey("pkcs8", signer, algorithm, false, ["sign"]),
    notBefore: new Date(Date.now() + fromDay * dayMs),
    notAfter: new Date(Date.now() + toDay * dayMs),
    extensions: [own, ...(terms.extensions ?? [])],
  });
  const key = privateKey.export({ type: "pkcs8", format: "pem" });
  return { name, privateKey, key, cert: `${made.toString("pem")}\n` };
}
