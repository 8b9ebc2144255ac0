/**
 * Access control: decides what each caller may do, by its token or its certificate.
 *
 * The access file lists tokens and certificates, each with a right. Each right includes the lower
 * ones. This module doesn't read the file itself. To change the entries, create a new `Access`.
 *
 * Invariants: errors never quote the access file, because a mistyped file may have a token where a
 * name belongs. Tokens are only kept as hashes, except for the one that this node sends to other
 * nodes. If TLS is required, only a caller with a node's certificate can act as a node.
 */
import { hash } from "node:crypto";
import type { X509Certificate } from "node:crypto";

import { isNodeCertificate, plainCaller } from "../common/caller.js";
import type { Caller } from "../common/caller.js";
import { ProglogError } from "../common/errors.js";
import { everyLog, LogScope } from "./log-scope.js";
import type { LogUser } from "./log-scope.js";

/**
 * The rights, lowest first: to read, to append, to change the cluster, and to act as one of its
 * nodes.
 */
export const rights = ["read", "write", "admin", "node"] as const;
export type Right = (typeof rights)[number];

/** The owner of a token or a certificate, and the owner's right. */
interface Holder extends LogUser {
  readonly right: Right;
}

interface Entry {
  readonly name: string;
  readonly right: Right;
  readonly token: string | undefined;
  /** A DNS name of a certificate, or its common name if it has no DNS names. */
  readonly certificate: string | undefined;
  readonly logs: readonly string[] | undefined;
}

const may: Readonly<Record<Right, string>> = {
  read: "read",
  write: "append",
  admin: "change the cluster",
  node: "act as a node",
};

/**
 * The characters of a token are those of RFC 6750 §2.1. Tokens under 16 characters could be
 * guessed.
 */
const tokenPattern = /^[A-Za-z0-9._~+/-]{16,512}=*$/;
const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;
const certificatePattern = /^[^\0-\x1f\x7f]{1,253}$/;
const bearerPattern = /^Bearer +(\S+) *$/i;
/** The name of a log, or a prefix followed by `*`. */
const logPattern = /^(?:[A-Za-z0-9._-]{1,249}|[A-Za-z0-9._-]{0,249}\*)$/;
const entryCountMax = 1024;
const logCountMax = 1024;

/** What callers must prove. */
export interface AccessTerms {
  /**
   * True: callers must use TLS, and without an access file they need a certificate that the
   * cluster's authority signed.
   */
  readonly requiresTls: boolean;
}

export class Access {
  /** The token that this node sends to other nodes: the first one with the right `node`. */
  readonly nodeToken: string | undefined;
  /**
   * The owner of each token, by the token's hash. With hashes, the time that a look-up takes
   * doesn't reveal anything about existing tokens.
   */
  readonly #byToken = new Map<string, Holder>();
  readonly #byCertificate: readonly Entry[];
  /**
   * Caches the owner of each certificate that callers have presented, because the search is slow.
   */
  readonly #certified = new WeakMap<X509Certificate, Holder | undefined>();
  readonly #requiresTls: boolean;
  /** If false, callers have at least the rights that they would have without an access file. */
  readonly #isEnforced: boolean;

  /**
   * @param content The parsed access file: `{tokens: [{name, right, token}, …]}`. `undefined`
   *   without a file.
   * @throws ProglogError `invalid-request` that says what is wrong, but never quotes a token.
   */
  constructor(content: unknown, { requiresTls }: AccessTerms = { requiresTls: false }) {
    this.#requiresTls = requiresTls;
    const { enforce = true, entries } = readContent(content);
    this.#isEnforced = enforce && content !== undefined;
    this.#byCertificate = entries.filter((entry) => entry.certificate !== undefined);
    for (const { name, right, token, logs } of entries) {
      if (token === undefined) continue;
      this.#byToken.set(hashOf(token), { shown: `The token of ${name}`, right, logs });
      if (right === "node") this.nodeToken ??= token;
    }
    if (this.nodeToken === undefined && content !== undefined && !requiresTls) {
      throw invalid("needs a token with the right node, which the nodes show each other");
    }
  }

  /**
   * Checks that a request may do what it asks for.
   *
   * @param authorization The value of the `authorization` header or metadata: `Bearer <token>`.
   * @returns The logs for which the caller has this right. The request may use no others.
   * @throws ProglogError `unauthenticated`, `permission-denied`.
   */
  check(authorization: string | undefined, needed: Right, caller: Caller = plainCaller): LogScope {
    this.admit(caller);
    if (!this.#isEnforced && !this.#requiresTls) return everyLog;
    const [, token] = bearerPattern.exec(authorization ?? "") ?? [];
    const holders = [this.#holderOf(token), this.#certifiedHolder(caller)]
      .filter((holder) => holder !== undefined)
      .sort((one, other) => rights.indexOf(other.right) - rights.indexOf(one.right));
    const [best] = holders;
    if (best === undefined) throw new ProglogError("unauthenticated", this.#missing(token, caller));
    const fit = holders.filter(({ right }) => rights.indexOf(right) >= rights.indexOf(needed));
    if (fit.some(({ logs }) => logs === undefined)) return everyLog;
    if (fit.length > 0) return new LogScope(fit);
    const detail = `${best.shown} may ${may[best.right]}, but not ${may[needed]}.`;
    throw new ProglogError("permission-denied", detail);
  }

  /**
   * Checks the connection of a caller, whatever it asks for.
   *
   * @throws ProglogError `unauthenticated`.
   */
  admit({ isSecure, fault }: Caller): void {
    if (this.#requiresTls && !isSecure) {
      const how = "Use https://, or give the client the authority of the cluster (tlsCa)";
      throw new ProglogError("unauthenticated", `This port requires TLS. ${how}.`);
    }
    if (fault === undefined) return;
    throw new ProglogError("unauthenticated", `The caller's certificate ${fault}.`);
  }

  #holderOf(token: string | undefined): Holder | undefined {
    const holder = token === undefined ? undefined : this.#byToken.get(hashOf(token));
    // With TLS, only a certificate proves that the caller is a node. A stolen token isn't enough.
    return holder?.right === "node" && this.#requiresTls ? { ...holder, right: "admin" } : holder;
  }

  #certifiedHolder({ certificate }: Caller): Holder | undefined {
    if (certificate === undefined) return undefined;
    if (!this.#certified.has(certificate)) {
      this.#certified.set(certificate, this.#holderNamedIn(certificate));
    }
    return this.#certified.get(certificate);
  }

  #holderNamedIn(certificate: X509Certificate): Holder | undefined {
    const certified = (whose: string, right: Right, logs?: readonly string[]): Holder => {
      return { shown: `The certificate of ${whose}`, right, logs };
    };
    if (isNodeCertificate(certificate)) return certified("a node", "node");
    if (!this.#isEnforced) return certified("a client", "admin");
    const found = this.#byCertificate.find(
      ({ certificate: name = "" }) =>
        certificate.checkHost(name, { wildcards: false }) !== undefined,
    );
    return found === undefined ? undefined : certified(found.name, found.right, found.logs);
  }

  #missing(token: string | undefined, { certificate }: Caller): string {
    if (!this.#isEnforced) {
      const what = "a certificate that the cluster's authority signed";
      return `This cluster requires ${what} (the options tlsCert and tlsKey).`;
    }
    if (token !== undefined) return "The token isn't in this node's access file.";
    if (certificate !== undefined) return "The certificate isn't in this node's access file.";
    const how = "Authorization: Bearer <token>, or the option token";
    return `This cluster requires a token from its access file (${how}).`;
  }
}

interface Content {
  readonly enforce?: boolean;
  readonly entries: readonly Entry[];
}

function readContent(content: unknown): Content {
  if (content === undefined) return { entries: [] };
  const { tokens, enforce = true, ...others } = fieldsOf(content);
  if (Object.keys(others).length > 0) {
    throw invalid("has a key other than tokens and enforce, the only ones that it may have");
  }
  if (!Array.isArray(tokens)) throw invalid("needs tokens, a list");
  if (typeof enforce !== "boolean") throw invalid("needs true or false for enforce");
  if (tokens.length > entryCountMax) throw invalid(`has more than ${entryCountMax} tokens`);
  const entries = tokens.map((entry, at) => entryOf(entry, `entry ${String(at + 1)}`));
  for (const field of ["name", "token", "certificate"] as const) {
    const seen = new Set<string>();
    for (const [at, { [field]: value }] of entries.entries()) {
      if (value === undefined) continue;
      if (seen.has(value)) throw invalid(`has the ${field} of entry ${String(at + 1)} twice`);
      seen.add(value);
    }
  }
  return { enforce, entries };
}

function entryOf(entry: unknown, where: string): Entry {
  const { name, right, token, certificate, logs: listed, ...others } = fieldsOf(entry);
  if (Object.keys(others).length > 0) {
    throw invalid(`has a field other than name, right, token, certificate and logs in ${where}`);
  }
  if (typeof name !== "string" || !namePattern.test(name)) {
    throw invalid(`needs a name in ${where}, of letters, digits and . _ -`);
  }
  const known = rights.find((one) => one === right);
  if (known === undefined) throw invalid(`needs a right in ${where}, one of ${rights.join(", ")}`);
  const logs = logsOf(listed, where);
  if (logs !== undefined && known === "node") {
    throw invalid(`can't limit the right node to some logs in ${where}. Nodes need all of them`);
  }
  if (certificate !== undefined) {
    if (token !== undefined) throw invalid(`has both a token and a certificate in ${where}`);
    if (typeof certificate !== "string" || !certificatePattern.test(certificate)) {
      throw invalid(`needs the DNS name or common name of a certificate in ${where}`);
    }
    if (known !== "node") return { name, right: known, token, certificate, logs };
    throw invalid(`can't give the right node to the certificate in ${where}. Nodes have their own`);
  }
  if (typeof token !== "string" || !tokenPattern.test(token)) {
    throw invalid(`needs a token in ${where}, of 16 to 512 letters, digits and . _ ~ + / -`);
  }
  return { name, right: known, token, certificate, logs };
}

function logsOf(logs: unknown, where: string): readonly string[] | undefined {
  if (logs === undefined) return undefined;
  const isList = Array.isArray(logs) && logs.length <= logCountMax;
  if (isList && logs.every((log) => typeof log === "string" && logPattern.test(log))) {
    return logs as string[];
  }
  throw invalid(`needs a list of names for logs in ${where}. A name may end with a star`);
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  return isObject ? { ...value } : {};
}

function hashOf(token: string): string {
  return hash("sha256", token, "base64");
}

function invalid(what: string): ProglogError {
  return new ProglogError("invalid-request", `The access file ${what}.`);
}
