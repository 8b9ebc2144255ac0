/**
 * Checks the parsed content of an access file.
 *
 * Invariant: errors never quote the file, because a mistyped file may have a token where a name
 * belongs.
 */
import { ProglogError } from "../common/errors.ts";
import { patternProblem } from "./keys/scope.ts";
import { isLogList } from "./log-scope.ts";
import { rights } from "./rights.ts";
import type { Right } from "./rights.ts";

/** An entry has exactly one of `token`, `certificate` and `issuer`. */
export interface Entry {
  readonly name: string;
  readonly right: Right;
  readonly logs: readonly string[] | undefined;
  /** Keys, or prefixes followed by `*`. `{name}` stands for a claim (keys/scope.ts). */
  readonly keys: readonly string[] | undefined;
  readonly token?: string;
  /** A DNS name of a certificate, or its common name if it has no DNS names. */
  readonly certificate?: string;
  /** The name of an issuer. The entry applies to that issuer's tokens that match all `claims`. */
  readonly issuer?: string;
  readonly claims?: Fields;
  /** A word that those tokens must also have in `scope` or `scp`. */
  readonly scope?: string | undefined;
}

/** An issuer of JWTs. Its tokens are verified with a shared secret, or a JWKS URL or file. */
export type IssuerEntry = {
  readonly name: string;
  readonly issuer: string;
  readonly audience: string;
  /** The claim that must have the audience. */
  readonly audienceClaim: string;
} & ({ readonly secret: string } | { readonly jwks: string });

export interface Content {
  readonly enforce: boolean;
  readonly entries: readonly Entry[];
  readonly issuers: readonly IssuerEntry[];
}

export type Fields = Readonly<Record<string, unknown>>;

/**
 * The characters of a token are those of RFC 6750 §2.1. Tokens under 16 characters could be
 * guessed.
 */
const tokenPattern = /^[A-Za-z0-9._~+/-]{16,512}=*$/;
const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;
const certificatePattern = /^[^\0-\x1f\x7f]{1,253}$/;
const entryCountMax = 1024;
const issuerCountMax = 32;
const keyCountMax = 1024;
/** With an alias, YAML can nest a value in itself. */
const claimDepthMax = 8;
/** RFC 7518 §3.2. */
const secretBytesMin = 32;
/**
 * What people write in place of a secret: a public key, an address, a path or a placeholder. Taken
 * as the key, it would let anyone who knows that text sign tokens.
 */
const nonSecretPatterns = [
  /-----BEGIN |"kty"/,
  /^[a-z]+:\/\//,
  /^(?:\.{1,2}|\/(?:etc|home|mnt|opt|run|secrets|srv|var))\//,
  /^(?:\$[A-Z\d_]+|\$\{.+\}|\$\(.+\)|\{\{.+\}\}|<.+>)$/,
];

/** @throws ProglogError `invalid-request` */
export function readContent(content: unknown): Content {
  if (content === undefined) return { enforce: false, entries: [], issuers: [] };
  const { tokens, issuers: listed = [], enforce = true, ...others } = fieldsOf(content);
  if (Object.keys(others).length > 0) {
    throw invalid("has a top-level key other than tokens, issuers and enforce");
  }
  if (!Array.isArray(tokens)) throw invalid('needs a list under "tokens"');
  if (typeof enforce !== "boolean") throw invalid('needs true or false for "enforce"');
  if (tokens.length > entryCountMax) throw invalid(`has more than ${entryCountMax} tokens`);
  if (!Array.isArray(listed) || listed.length > issuerCountMax) {
    throw invalid(`needs a list of at most ${issuerCountMax} items for issuers`);
  }
  const issuers = listed.map((issuer, at) => issuerOf(issuer, `issuer ${at + 1}`));
  const entries = tokens.map((entry, at) => entryOf(entry, `entry ${at + 1}`, issuers));
  refuseDuplicates(issuers, "name", "issuer");
  for (const field of ["name", "token", "certificate"] as const)
    refuseDuplicates(entries, field, "entry");
  return { enforce, entries, issuers };
}

function refuseDuplicates<Item>(
  items: readonly Item[],
  field: keyof Item & string,
  kind: string,
): void {
  const seen = new Set<unknown>();
  for (const [at, { [field]: value }] of items.entries()) {
    if (seen.has(value)) throw invalid(`has the ${field} of ${kind} ${at + 1} twice`);
    if (value !== undefined) seen.add(value);
  }
}

function entryOf(entry: unknown, where: string, issuers: readonly IssuerEntry[]): Entry {
  const { name, right, token, certificate, issuer, claims, scope, logs, keys, ...others } =
    fieldsOf(entry);
  if (Object.keys(others).length > 0) {
    const known = "name, right, token, certificate, issuer, claims, scope, logs and keys";
    throw invalid(`has a field other than ${known} in ${where}`);
  }
  checkName(name, where);
  const known = rights.find((one) => one === right);
  if (known === undefined)
    throw invalid(`needs the field "right" in ${where}, set to one of ${rights.join(", ")}`);
  if (logs !== undefined && !isLogList(logs)) {
    throw invalid(`needs a list of names for "logs" in ${where}. A name may end with a star`);
  }
  if (logs !== undefined && known === "node") {
    throw invalid(
      `can't limit the "node" permission to some logs in ${where}. Nodes need all of them`,
    );
  }
  if (keys !== undefined && known !== "read") {
    throw invalid(`has "keys" in ${where}, but only the "read" permission can be limited to keys`);
  }
  const granted = { name, right: known, logs, keys: keysOf(keys, where) };
  if (issuer !== undefined || claims !== undefined || scope !== undefined) {
    if (token !== undefined || certificate !== undefined) {
      throw invalid(
        `can't combine "issuer", "claims" or "scope" with a token or a certificate in ${where}`,
      );
    }
    const signer = issuers.find((one) => one.name === issuer);
    if (signer === undefined) throw invalid(`needs the name of one of its issuers in ${where}`);
    if (known === "node")
      throw invalid(`can't give the "node" permission to an issuer in ${where}`);
    if (scope !== undefined && (!isText(scope) || /\s/.test(scope))) {
      throw invalid(`needs one word for "scope" in ${where}`);
    }
    const wanted = claims === undefined && scope !== undefined ? {} : claimsOf(claims, where);
    return { ...granted, issuer: signer.name, claims: wanted, scope };
  }
  if (granted.keys?.some((key) => key.includes("{")) === true) {
    throw invalid(`has a placeholder in ${where}, but only the tokens of an issuer have claims`);
  }
  if (certificate !== undefined) {
    if (token !== undefined) throw invalid(`has both a token and a certificate in ${where}`);
    if (typeof certificate !== "string" || !certificatePattern.test(certificate)) {
      throw invalid(`needs the DNS name or common name of a certificate in ${where}`);
    }
    if (known !== "node") return { ...granted, certificate };
    throw invalid(
      `can't give the "node" permission to the certificate in ${where}. Nodes have their ` +
        "own certificates",
    );
  }
  if (typeof token !== "string" || !tokenPattern.test(token)) {
    throw invalid(`needs a token in ${where}, of 16 to 512 letters, digits and . _ ~ + / -`);
  }
  return { ...granted, token };
}

function keysOf(keys: unknown, where: string): readonly string[] | undefined {
  if (keys === undefined) return undefined;
  if (!Array.isArray(keys) || keys.length > keyCountMax || !keys.every(isText)) {
    throw invalid(`needs a list of at most ${keyCountMax} quoted strings for "keys" in ${where}`);
  }
  const problem = keys.map(patternProblem).find(isText);
  if (problem !== undefined) throw invalid(`has a key in ${where} with ${problem}`);
  return keys;
}

function claimsOf(claims: unknown, where: string, depth = 1): Fields {
  if (!isFields(claims)) {
    throw invalid(
      `needs claims in ${where}, each with one string, number or boolean, or with nested claims. ` +
        "Use {} to match all tokens of the issuer",
    );
  }
  const values = Object.values(claims);
  if (depth > 1 && values.length === 0) throw invalid(`has an empty nested claim in ${where}`);
  if (depth > claimDepthMax) {
    throw invalid(`has more than ${claimDepthMax} levels of claims in ${where}`);
  }
  for (const value of values) {
    if (typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
      throw invalid(`has a claim in ${where} that is too long for a number. Put it in quotes`);
    }
    if (!["string", "number", "boolean"].includes(typeof value)) claimsOf(value, where, depth + 1);
  }
  return claims;
}

function issuerOf(entry: unknown, where: string): IssuerEntry {
  const {
    name,
    issuer,
    audience,
    audienceClaim = "aud",
    jwks,
    secret,
    ...others
  } = fieldsOf(entry);
  if (Object.keys(others).length > 0) {
    const known = "name, issuer, audience, audienceClaim, jwks and secret";
    throw invalid(`has a field other than ${known} in ${where}`);
  }
  checkName(name, where);
  if (!isText(issuer) || !isText(audience)) {
    throw invalid(
      `needs issuer and audience in ${where}, to match the iss and aud claims of its tokens. If ` +
        "a value is a number, put it in quotes",
    );
  }
  // All tokens of an issuer have the same `iss`, so that would turn the check off.
  if (!isText(audienceClaim) || audienceClaim === "iss") {
    throw invalid(`needs the name of a claim other than iss for audienceClaim in ${where}`);
  }
  const named = { name, issuer, audience, audienceClaim };
  if ((jwks === undefined) === (secret === undefined)) {
    throw invalid(`needs either jwks or secret in ${where}`);
  }
  if (jwks === undefined) return { ...named, secret: secretOf(secret, where) };
  if (isText(jwks) && (!isAddress(jwks) || isSafe(jwks))) return { ...named, jwks };
  throw invalid(`needs a path, or an https:// address without a password, for jwks in ${where}`);
}

function secretOf(secret: unknown, where: string): string {
  if (!isText(secret) || Buffer.byteLength(secret) < secretBytesMin) {
    throw invalid(`needs a string of at least ${secretBytesMin} bytes for secret in ${where}`);
  }
  if (nonSecretPatterns.some((pattern) => pattern.test(secret))) {
    throw invalid(
      `needs the secret itself in ${where}, not a placeholder, a path, an address or a public ` +
        "key. For public keys, use jwks",
    );
  }
  if (secret === secret.trim()) return secret;
  throw invalid(`has a space or a line break around the secret in ${where}`);
}

/** True if `jwks` is a URL, and not a file's path. */
export function isAddress(jwks: string): boolean {
  return jwks.includes("://");
}

/** Requires TLS except on loopback, because anyone who alters keys in transit can forge tokens. */
function isSafe(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, hostname, username, password } = new URL(address);
  const isLoopback = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(hostname);
  return (
    username + password === "" && (protocol === "https:" || (protocol === "http:" && isLoopback))
  );
}

function checkName(name: unknown, where: string): asserts name is string {
  if (typeof name === "string" && namePattern.test(name)) return;
  throw invalid(`needs a name in ${where}, of letters, digits and . _ -`);
}

export function isText(value: unknown): value is string {
  return typeof value === "string" && value !== "";
}

/** True for a plain object. YAML also has sets and dates, which would seem to have no fields. */
export function isFields(value: unknown): value is Fields {
  return Object.prototype.toString.call(value) === "[object Object]";
}

function fieldsOf(value: unknown): Fields {
  return isFields(value) ? value : {};
}

export function invalid(what: string): ProglogError {
  return new ProglogError("invalid-request", `The access file ${what}.`);
}
