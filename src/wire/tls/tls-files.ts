/**
 * A certificate with its key, and the certificate authorities to trust. They come from files that
 * can be replaced while the program runs.
 *
 * The files are read again for new connections, at most once a second. Connections that are open
 * stay as they are. If the new files can't be used, for example because the certificate has been
 * replaced but its key hasn't yet, the old files stay in use. A node uses new files only if they
 * pass a handshake with themselves.
 */
import { constants, createPrivateKey, X509Certificate } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { createSecureContext } from "node:tls";
import type { SecureContextOptions } from "node:tls";

import { isNodeCertificate, nodeDnsName } from "../../common/caller.ts";
import type { Clock } from "../../common/clock.ts";
import { ownerAdvice } from "../../common/denied-file.ts";
import { invalid, ProglogError } from "../../common/errors.ts";
import { decodeText } from "../../common/text/decode.ts";
import { isPemBody, isPemText, isPlainPath } from "../../common/text/secret-text.ts";
import { endMsOf, pathOf } from "./certificate-path.ts";
import { refusalOf } from "../handshake.ts";
import type { TlsSide } from "../handshake.ts";
import { isEncrypted, pemBlocks } from "./pem.ts";
import type { PemBlock } from "./pem.ts";

/** Paths of PEM files, or the PEM text itself. */
export interface TlsSources {
  /** The authorities that sign the certificates of the other side. */
  readonly ca: string;
  /** This program's certificate, followed by the intermediate ones if there are any. */
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

const readIntervalMs = 1000;
/** The largest file that is read. A chain of certificates has a few KiB. */
const bytesMax = 1024 * 1024;

const fixedOptions = {
  minVersion: "TLSv1.2",
  honorCipherOrder: true,
  // An intermediate authority is trusted by itself, without the root above it.
  allowPartialTrustChain: true,
  // Sessions can't be resumed, because a resumed session doesn't check the certificate again.
  secureOptions: constants.SSL_OP_NO_TICKET,
  sessionIdContext: "proglog",
} as const;

/** One version of the files. */
interface Contents extends TlsSide {
  /** This program's certificate, and then the intermediate ones. Empty without a certificate. */
  readonly chain: readonly X509Certificate[];
  /** The certificate and its signers. Undefined if it doesn't lead to one of the authorities. */
  readonly path: readonly X509Certificate[] | undefined;
}

export class TlsFiles {
  readonly #sources: TlsSources;
  readonly #clock: Clock;
  readonly #isNode: boolean;
  #contents: Contents;
  #readMs: number;
  #reading: Promise<void> | undefined;
  #problem: string | undefined;

  /**
   * @param isNode True if other nodes must recognize the certificate as that of a node. A node must
   *   also call `verify`.
   * @throws ProglogError `invalid-request` that names the file and what is wrong with it.
   */
  constructor(sources: TlsSources, clock: Clock, { isNode = false } = {}) {
    this.#sources = sources;
    this.#clock = clock;
    this.#isNode = isNode;
    this.#contents = this.#load();
    this.#readMs = clock.now();
  }

  /** The options of the files that are in use. They are the same object until the files change. */
  get options(): SecureContextOptions {
    return this.#contents.options;
  }

  /** Why the current files can't be used; undefined if they are in use. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /**
   * `fromMs` is when the certificate becomes valid. `toMs` is when the certificate or one of its
   * signers expires, whichever is earlier.
   */
  get validity(): { readonly fromMs: number; readonly toMs: number } {
    const { chain, path = chain } = this.#contents;
    const [certificate] = path;
    const fromMs = certificate === undefined ? -Infinity : Date.parse(certificate.validFrom);
    return { fromMs, toMs: Math.min(...path.map(endMsOf)) };
  }

  /** Checks that other nodes will accept the files. @throws ProglogError `invalid-request` */
  async verify(): Promise<void> {
    await requireAccepted(this.#contents, this.#sources);
  }

  /**
   * Returns what a new connection must use. Reads the files again if they haven't been read for a
   * second. The result is the same object until the files change. Never rejects.
   */
  async latest(): Promise<TlsSide> {
    if (this.#reading === undefined && this.#clock.now() - this.#readMs >= readIntervalMs) {
      this.#readMs = this.#clock.now();
      this.#reading = this.#readAgain().finally(() => (this.#reading = undefined));
    }
    await this.#reading;
    return this.#contents;
  }

  async #readAgain(): Promise<void> {
    try {
      const contents = this.#load();
      if (!isSame(contents.options, this.#contents.options)) {
        if (this.#isNode) await requireAccepted(contents, this.#sources);
        this.#contents = contents;
      }
      this.#problem = undefined;
    } catch (error) {
      this.#problem = ProglogError.from(error).message;
    }
  }

  #load(): Contents {
    const contents = load(this.#sources);
    if (this.#isNode) requireNode(contents, this.#sources);
    return contents;
  }
}

/** Finds the usual mistakes in a node's files, for which a handshake has no helpful message. */
function requireNode({ chain, path }: Contents, { ca, cert = "" }: TlsSources): void {
  const [certificate] = chain;
  const name = nameOf("certificate", cert);
  if (certificate === undefined || !isNodeCertificate(certificate)) {
    const remedy = "Make one with: proglog-node certs node HOST";
    const what = `doesn't have the DNS name ${nodeDnsName}, by which nodes recognize each other`;
    throw invalid(`${name} ${what}. ${remedy}`);
  }
  if (path !== undefined) return;
  const authority = isPemText(ca) ? "the CA" : `a CA in ${ca}`;
  throw invalid(`${name} isn't signed by ${authority}, so other nodes would refuse it.`);
}

async function requireAccepted(contents: Contents, { cert = "" }: TlsSources): Promise<void> {
  const fault = await refusalOf(contents);
  if (fault === undefined) return;
  const what = `${nameOf("certificate", cert)}, or a CA in its chain, ${fault}`;
  const needs = "must be valid now, for both server and client authentication";
  throw invalid(`${what}. Other nodes would refuse it. The whole chain ${needs}.`);
}

function isSame(one: SecureContextOptions, other: SecureContextOptions): boolean {
  return one.ca === other.ca && one.cert === other.cert && one.key === other.key;
}

function load({ ca: caSource, cert: certSource, key: keySource }: TlsSources): Contents {
  const { text: ca, certificates: authorities } = readCertificates("authority", caSource);
  if (certSource === undefined || keySource === undefined) {
    return { ...sideOf({ ca }, caSource), chain: [], path: undefined };
  }
  const { text: cert, certificates: chain } = readCertificates("certificate", certSource);
  const key = readKey(keySource, chain[0], certSource);
  return { ...sideOf({ ca, cert, key }, certSource), chain, path: pathOf(chain, authorities) };
}

function sideOf(pem: SecureContextOptions, source: string): TlsSide {
  const options = { ...pem, ...fixedOptions };
  try {
    return { options, context: createSecureContext(options) };
  } catch (error) {
    // For example, OpenSSL refuses short keys.
    const { reason = "unknown error" } = error as { readonly reason?: string };
    throw invalid(`${nameOf("certificate", source)} can't be used: ${reason}.`, error);
  }
}

/** Reads the key, and checks that it belongs to the certificate. */
function readKey(
  source: string,
  certificate: X509Certificate | undefined,
  certSource: string,
): string {
  const name = nameOf("key", source);
  const blocks = readBlocks("key", source);
  const key = textOf(blocks);
  if (blocks.some(isEncrypted)) {
    const remedy = "Remove it with: openssl pkey -in KEY -out NEW";
    throw invalid(`${name} is protected by a passphrase. ${remedy}`);
  }
  let privateKey;
  try {
    privateKey = createPrivateKey(key);
  } catch (error) {
    const remedy = "Convert it with: openssl pkey -in KEY -out NEW";
    throw invalid(`${name} doesn't have a private key in PEM form. ${remedy}`, error);
  }
  if (certificate?.checkPrivateKey(privateKey) === true) return key;
  const other = isPemText(certSource) ? "the certificate" : `the certificate in ${certSource}`;
  throw invalid(`${name} doesn't belong to ${other}.`);
}

function readCertificates(
  what: string,
  source: string,
): { readonly text: string; readonly certificates: X509Certificate[] } {
  const blocks = readBlocks(what, source).filter(({ label }) => label.endsWith("CERTIFICATE"));
  if (blocks.length === 0) {
    const remedy = "Convert it with: openssl x509 -in FILE -out NEW";
    throw invalid(`${nameOf(what, source)} doesn't have a certificate in PEM form. ${remedy}`);
  }
  try {
    const certificates = blocks.map(({ text }) => new X509Certificate(text));
    return { text: textOf(blocks), certificates };
  } catch (error) {
    throw invalid(`${nameOf(what, source)} is damaged.`, error);
  }
}

function textOf(blocks: readonly PemBlock[]): string {
  return blocks.map(({ text }) => text).join("");
}

function readBlocks(what: string, source: string): PemBlock[] {
  const isText = isPemText(source);
  const blocks = pemBlocks(isText ? source : readFile(what, source));
  if (blocks !== undefined) return blocks;
  const remedy = isText
    ? " In an env file, put it in quotes, or write its line breaks as \\n."
    : "";
  throw invalid(`${nameOf(what, source)} is cut off: an END line is missing.${remedy}`);
}

function readFile(what: string, source: string): string {
  let bytes: Buffer;
  try {
    if (statSync(source).size > bytesMax) throw invalid(`${nameOf(what, source)} is over 1 MiB.`);
    bytes = readFileSync(source);
  } catch (error) {
    if (error instanceof ProglogError) throw error;
    if (isPemBody(source) || source.includes("-----")) {
      throw invalid(`${nameOf(what, source)} has no BEGIN line. Give the whole text, or a path.`);
    }
    const { code = "unknown error" } = error as NodeJS.ErrnoException;
    const fault = code === "ENOENT" ? "doesn't exist" : `can't be read: ${code}`;
    const why = isPlainPath(source) ? fault : `isn't PEM text, and a file with that path ${fault}`;
    const advice = code === "EACCES" && isPlainPath(source) ? ownerAdvice(source, statSync) : "";
    // The error isn't kept as the cause, because it quotes the source.
    throw invalid(`${nameOf(what, source)} ${why}.${advice}`);
  }
  try {
    return decodeText(bytes, nameOf(what, source));
  } catch (error) {
    const command = `openssl ${what === "key" ? "pkey" : "x509"} -in FILE -out NEW`;
    throw invalid(`${(error as Error).message} If it's DER, convert it to PEM: ${command}`);
  }
}

/** Names a source for an error. Quotes only a path, because anything else may be a key. */
function nameOf(what: string, source: string): string {
  return isPlainPath(source) ? `The ${what} file ${source}` : `The ${what} for TLS`;
}
