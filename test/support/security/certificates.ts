/** Certificates for tests, made by the same code as those of `proglog-node certs`. */
// @peculiar/x509 needs this polyfill to be loaded first.
import "reflect-metadata";
import { createPublicKey } from "node:crypto";
import type { KeyObject } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import {
  BasicConstraintsExtension,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
} from "@peculiar/x509";

import {
  makeAuthority,
  makeKey,
  makeSigned,
} from "../../../src/cli/proglog-node/certs/certificate.ts";
import { nodeDnsName } from "../../../src/common/caller.ts";

const dayMs = 86_400_000;

/** The values of `--tls-ca`, `--tls-cert` and `--tls-key`: PEM text, or paths. */
export interface TlsParts {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface Making {
  /** DNS names and addresses. Default: those of the machine or the client. */
  readonly names?: readonly string[];
  /** True for a certificate that servers may use. Default: true for nodes. */
  readonly isServer?: boolean;
  /** True for a certificate that has already expired. */
  readonly isExpired?: boolean;
  readonly privateKey?: KeyObject;
}

/** An authority that exists only in memory. All its certificates are PEM text. */
export class TestAuthority {
  readonly #key: KeyObject;
  /** The authority's own certificate. */
  readonly ca: string;

  private constructor(key: KeyObject, ca: string) {
    this.#key = key;
    this.ca = ca;
  }

  static async make(): Promise<TestAuthority> {
    const key = makeKey();
    return new TestAuthority(key, await makeAuthority(key, Date.now()));
  }

  /** Makes the certificate of a node on this machine. */
  async node(making: Making = {}): Promise<TlsParts> {
    const names = [nodeDnsName, "localhost", "127.0.0.1", "::1"];
    return this.#sign("node", { names, isServer: true, ...making });
  }

  async client(name = "orders.example", making: Making = {}): Promise<TlsParts> {
    return this.#sign(name, { names: [name], ...making });
  }

  async #sign(
    commonName: string,
    { names = [], isServer = false, isExpired = false, privateKey = makeKey() }: Making,
  ): Promise<TlsParts> {
    const cert = await makeSigned({
      authorityKey: this.#key,
      publicKey: createPublicKey(privateKey),
      commonName,
      names,
      isServer,
      nowMs: Date.now() - (isExpired ? 400 * dayMs : 0),
    });
    return { ca: this.ca, cert, key: pemOf(privateKey) };
  }
}

function pemOf(key: KeyObject): string {
  return key.export({ type: "pkcs8", format: "pem" });
}

interface Holder {
  readonly subject: string;
  readonly key: KeyObject;
}

/** Makes a client's certificate that an intermediate authority has signed. */
export async function chained(names: readonly string[] = []): Promise<{
  readonly root: string;
  readonly intermediate: string;
  readonly signed: Pick<TlsParts, "cert" | "key">;
}> {
  const root = { subject: "CN=root", key: makeKey() };
  const intermediate = { subject: "CN=intermediate", key: makeKey() };
  const client = { subject: "CN=orders.example", key: makeKey() };
  return {
    root: await signedBy(root, root, true),
    intermediate: await signedBy(root, intermediate, true),
    signed: { cert: await signedBy(intermediate, client, false, names), key: pemOf(client.key) },
  };
}

/** Makes a node's certificate that is valid only for a day, as some operators prefer. */
export async function shortLived(): Promise<TlsParts> {
  const root = { subject: "CN=root", key: makeKey() };
  const node = { subject: "CN=node", key: makeKey() };
  const ca = await signedBy(root, root, true);
  return { ca, cert: await signedBy(root, node, false, [nodeDnsName]), key: pemOf(node.key) };
}

async function signedBy(
  issuer: Holder,
  holder: Holder,
  isAuthority: boolean,
  names: readonly string[] = [],
): Promise<string> {
  const algorithm = { name: "ECDSA", namedCurve: "P-256" };
  const signer = issuer.key.export({ type: "pkcs8", format: "der" });
  const made = await X509CertificateGenerator.create({
    subject: holder.subject,
    issuer: issuer.subject,
    publicKey: createPublicKey(holder.key).export({ type: "spki", format: "der" }),
    signingKey: await crypto.subtle.importKey("pkcs8", signer, algorithm, false, ["sign"]),
    notAfter: new Date(Date.now() + dayMs),
    extensions: [
      new BasicConstraintsExtension(isAuthority, undefined, true),
      new SubjectAlternativeNameExtension(names.map((value) => ({ type: "dns", value }))),
    ],
  });
  return `${made.toString("pem")}\n`;
}

/** Saves PEM files in a directory, and returns the paths of all three. */
export function savedIn(
  directory: string,
  contents: Partial<Record<keyof TlsParts, string | Uint8Array>>,
): TlsParts {
  const pathOf = (name: string): string => join(directory, `${name}.pem`);
  for (const [name, content] of Object.entries(contents)) writeFileSync(pathOf(name), content);
  return { ca: pathOf("ca"), cert: pathOf("cert"), key: pathOf("key") };
}
