/**
 * A directory with an authority (`ca.pem`, `ca-key.pem`) and the certificates that it has signed
 * (`NAME.pem`, `NAME-key.pem`).
 *
 * Invariants: a key is written once and never replaced. A certificate is replaced atomically, and
 * the new certificate is for the same key. So a program that reads the files during a renewal
 * always finds a matching pair.
 */
import { createPrivateKey, createPublicKey, X509Certificate } from "node:crypto";
import type { KeyObject } from "node:crypto";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import type { MakeDirectoryOptions } from "node:fs";
import { join, resolve } from "node:path";

import { intendedOwnerOf, missingPaths, transferOwnership } from "../../../agent/file-ownership.ts";
import type { Random } from "../../../common/random.ts";
import { errorText, isError } from "../../../common/realms.ts";
import type { TlsSources } from "../../../wire/tls/tls-files.ts";
import { shortHost } from "./certificate-names.ts";
import type { CertificateRequest } from "./certificate-names.ts";
import {
  authorityMsMin,
  authorityName,
  authorityPrefix,
  isAuthorityKey,
  makeAuthority,
  makeKey,
  makeSigned,
} from "./certificate.ts";

/** Paths of a certificate, of its key, and of the authority. */
export interface CertificatePaths extends TlsSources {
  readonly cert: string;
  readonly key: string;
}

/** A certificate that has just been written. */
export interface Written extends CertificatePaths {
  readonly certificate: X509Certificate;
  /** Its host names and IP addresses. */
  readonly names: readonly string[];
  /** The old certificate that this one replaced. */
  readonly former: X509Certificate | undefined;
  /** False if the key existed before. */
  readonly isKeyNew: boolean;
}

export interface Issued {
  readonly signed: Written;
  /** Undefined if the directory already had an authority that is valid for long enough. */
  readonly newAuthority: Written | undefined;
}

/** The directory of the files, with the time and the random source for new certificates. */
export interface CertificateDirectory {
  /** An existing directory. */
  readonly directory: string;
  readonly nowMs: number;
  readonly random: Random;
  /**
   * True if root also gives the authority's key to the directory's owner, because a local cluster
   * renews its own certificates. Otherwise, that key stays with whoever made it.
   */
  readonly isSelfRenewing?: boolean;
}

/** Certificates are public, so that any user on the machine can run a client that reads them. */
const certificateMode = 0o644;
const keyMode = 0o600;

/** @param file The base name of the files, without an extension. For the authority, it's `ca`. */
export function pathsIn(directory: string, file: string): CertificatePaths {
  return {
    ca: join(directory, "ca.pem"),
    cert: join(directory, `${file}.pem`),
    key: join(directory, `${file}-key.pem`),
  };
}

/** Makes the directory, unless it exists. @throws Error that names it and the remedy. */
export function makeDirectory(directory: string, options?: MakeDirectoryOptions): void {
  const [intendedOwner, created] = [intendedOwnerOf(directory), missingPaths(resolve(directory))];
  try {
    mkdirSync(directory, options);
  } catch (error) {
    // A recursive call gets that error only for a file.
    const isThere = options?.recursive !== true && isFault(error, "EEXIST");
    if (!isThere) throw unusable("make", directory, error);
  }
  for (const path of created) transferOwnership(path, intendedOwner);
}

/**
 * Makes or renews a certificate. If the directory doesn't have an authority yet, makes the
 * authority first. A renewed certificate keeps its key and its names, and gets the new names too.
 *
 * @throws Error that names the file and the remedy.
 */
export async function issue(
  location: CertificateDirectory,
  request: CertificateRequest,
): Promise<Issued> {
  const { authorityKey, newAuthority } = await openAuthority(location);
  const paths = pathsIn(location.directory, request.file);
  const former = readCertificate(paths.cert);
  if (former !== undefined && !isFormer(former, request)) {
    const remedy = "Choose another directory, or list another host first";
    throw new Error(`${paths.cert} is a certificate for something else. ${remedy}.`);
  }
  const found = readKey(paths.key);
  const publicKey = createPublicKey(found ?? writeKey(paths.key, intendedOwnerOf(paths.cert)));
  const names = [...new Set([...namesIn(former), ...request.names])];
  const pem = await makeSigned({
    ...request,
    names,
    authorityKey,
    publicKey,
    nowMs: location.nowMs,
  });
  const certificate = replaceCertificate(paths.cert, pem, location);
  const signed = { ...paths, certificate, names, former, isKeyNew: found === undefined };
  return { signed, newAuthority };
}

/**
 * Makes or renews a certificate, unless the existing one has at least `leftMsMin` of validity left.
 *
 * @throws Error that names the file and the remedy.
 */
export async function issueIfDue(
  location: CertificateDirectory,
  request: CertificateRequest,
  leftMsMin: number,
): Promise<void> {
  const { ca, cert, key } = pathsIn(location.directory, request.file);
  const [authority, found] = [readCertificate(ca), readCertificate(cert)];
  const isSigned = authority !== undefined && found?.verify(authority.publicKey) === true;
  const isLasting = Date.parse(found?.validTo ?? "") - location.nowMs >= leftMsMin;
  if (!isSigned || !isLasting || !existsSync(key)) await issue(location, request);
}

/** True if the request asks for a new version of this certificate. */
function isFormer(certificate: X509Certificate, { commonName }: CertificateRequest): boolean {
  const { subject, issuer } = certificate;
  return subject === `CN=${commonName}` && issuer.startsWith(`CN=${authorityPrefix}`);
}

/** Node.js shows the names as `DNS:a.example, IP Address:10.0.0.1`. */
function namesIn(certificate: X509Certificate | undefined): string[] {
  const shown = certificate?.subjectAltName?.split(", ") ?? [];
  return shown.map((name) => shortHost(name.replace(/^(?:DNS|IP Address):/, "")));
}

/**
 * Reads the authority, or makes it if it is missing. If its key exists, but its certificate is
 * missing or expires soon, makes a new certificate for that key.
 */
async function openAuthority(
  location: CertificateDirectory,
): Promise<{ readonly authorityKey: KeyObject; readonly newAuthority: Written | undefined }> {
  const paths = pathsIn(location.directory, "ca");
  const former = readCertificate(paths.cert);
  const found = readKey(paths.key);
  if (former !== undefined && found === undefined) {
    const remedy = "Run the command where the CA was created, or choose another directory";
    throw new Error(`There is no ${paths.key}, which signs new certificates. ${remedy}.`);
  }
  const intendedOwner = location.isSelfRenewing === true ? intendedOwnerOf(paths.cert) : undefined;
  const authorityKey = found ?? writeKey(paths.key, intendedOwner);
  const isOwn = former === undefined || former.subject === `CN=${authorityName(authorityKey)}`;
  if (!isOwn || !isAuthorityKey(authorityKey)) {
    const what = `${paths.key} doesn't belong to ${paths.cert}, or another program made them`;
    throw new Error(`${what}. Restore the right files, or choose another directory.`);
  }
  if (former !== undefined && Date.parse(former.validTo) - location.nowMs >= authorityMsMin) {
    return { authorityKey, newAuthority: undefined };
  }
  const pem = await makeAuthority(authorityKey, location.nowMs);
  const certificate = replaceCertificate(paths.cert, pem, location);
  const newAuthority = { ...paths, certificate, names: [], former, isKeyNew: found === undefined };
  return { authorityKey, newAuthority };
}

/** @returns undefined if there is no such file. */
function read(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if (isFault(error, "ENOENT")) return undefined;
    throw unusable("read", path, error);
  }
}

function readCertificate(path: string): X509Certificate | undefined {
  const bytes = read(path);
  if (bytes === undefined) return undefined;
  try {
    return new X509Certificate(bytes);
  } catch (error) {
    throw new Error(`${path} isn't a certificate. Move it away, or choose another directory.`, {
      cause: error,
    });
  }
}

function readKey(path: string): KeyObject | undefined {
  const bytes = read(path);
  if (bytes === undefined) return undefined;
  try {
    return createPrivateKey(bytes);
  } catch (error) {
    const what = `${path} isn't a private key, or it has a passphrase`;
    throw new Error(`${what}. Restore the right file, or choose another directory.`, {
      cause: error,
    });
  }
}

function writeKey(path: string, intendedOwner: ReturnType<typeof intendedOwnerOf>): KeyObject {
  const key = makeKey();
  const pem = key.export({ type: "pkcs8", format: "pem" });
  try {
    writeFileSync(path, pem, { mode: keyMode, flag: "wx", flush: true });
    transferOwnership(path, intendedOwner);
  } catch (error) {
    // Another run of the command may have written the file in the meantime. That file must stay.
    if (!isFault(error, "EEXIST")) rmSync(path, { force: true });
    throw unusable("write", path, error);
  }
  return key;
}

function replaceCertificate(
  path: string,
  pem: string,
  { random }: CertificateDirectory,
): X509Certificate {
  const tempPath = `${path}.${random.uuid().slice(0, 8)}`;
  try {
    writeFileSync(tempPath, pem, { mode: certificateMode, flag: "wx", flush: true });
    // A stricter umask must not hide the renewed certificate from those who read the old one.
    if (existsSync(path)) chmodSync(tempPath, statSync(path).mode & 0o777);
    transferOwnership(tempPath, intendedOwnerOf(path));
    renameSync(tempPath, path);
    return new X509Certificate(pem);
  } catch (error) {
    rmSync(tempPath, { force: true });
    throw unusable("write", path, error);
  }
}

function isFault(error: unknown, code: string): boolean {
  return isError(error) && "code" in error && error.code === code;
}

/** Says why a file can't be used. */
function unusable(verb: "read" | "write" | "make", path: string, error: unknown): Error {
  const message = errorText(error);
  // This is Node's permission model, whose message names the cause.
  if (isFault(error, "ERR_ACCESS_DENIED")) return new Error(`Can't ${verb} ${path}: ${message}`);
  // Node.js writes "EACCES: permission denied, open '…'".
  const [, reason = message] = /^[A-Z]+: ([^,]+)/.exec(message) ?? [];
  const remedy = "Check the path, its owner and permissions, and the disk";
  return new Error(`Can't ${verb} ${path}: ${reason}. ${remedy}.`, { cause: error });
}
