/**
 * The rules of one version of the access file: what each token and certificate may do.
 *
 * Invariants: tokens are only kept as hashes, except for the one that nodes send to each other. If
 * TLS is required, only a caller with a node's certificate can act as a node. A token's own claim
 * never widens a permission.
 */
import { hash } from "node:crypto";
import type { X509Certificate } from "node:crypto";

import { isNodeCertificate } from "../common/caller.ts";
import type { Caller } from "../common/caller.ts";
import { ProglogError } from "../common/errors.ts";
import { invalid, isFields, isText, readContent } from "./access-content.ts";
import type { Entry, IssuerEntry } from "./access-content.ts";
import { commonKeys, rangeOf, rangesFor } from "./keys/scope.ts";
import { commonLogs } from "./log-scope.ts";
import { anonymousGrant, areKeyScoped, Permissions } from "./permissions.ts";
import type { Credentials, Grant, SignedToken } from "./permissions.ts";
import { includes } from "./rights.ts";
import type { Right } from "./rights.ts";

/** How callers must authenticate. */
export interface AccessOptions {
  /**
   * True: callers must use TLS, and without an access file they need a certificate that the
   * cluster's authority signed.
   */
  readonly requiresTls: boolean;
}

export class Rules {
  /** The first token with the `node` permission. */
  readonly nodeToken: string | undefined;
  readonly issuers: readonly IssuerEntry[];
  readonly requiresTls: boolean;
  /**
   * If false, callers have at least the permissions that they would have without an access file.
   */
  readonly isEnforced: boolean;
  /** With `enforce: false`, the rules as they would be without it. */
  readonly ifEnforced: Rules | undefined;
  /** The same for files with the same content, whatever their layout. */
  readonly digest: string;
  /**
   * The grant of each token, by the token's hash. With hashes, the time that a look-up takes
   * doesn't reveal anything about existing tokens.
   */
  readonly #byToken = new Map<string, Grant>();
  readonly #byCertificate: readonly Entry[];
  /**
   * Caches the grant of each certificate that callers have presented, because the search is slow.
   */
  readonly #certificateCache = new WeakMap<X509Certificate, Grant | undefined>();
  readonly #byIssuer: readonly Entry[];
  /** Caches the grants of each JWT. */
  readonly #jwtCache = new WeakMap<SignedToken, readonly Grant[]>();

  /**
   * @param content The parsed access file: `{tokens: [{name, right, token}, …]}`. `undefined`
   *   without a file.
   * @throws ProglogError `invalid-request` that says what is wrong, but never quotes a token.
   */
  constructor(content: unknown, { requiresTls }: AccessOptions) {
    const { enforce, entries, issuers } = readContent(content);
    this.requiresTls = requiresTls;
    this.isEnforced = enforce;
    if (!enforce && isFields(content))
      this.ifEnforced = new Rules({ ...content, enforce: true }, this);
    this.issuers = issuers;
    this.digest = hashOf(JSON.stringify([enforce, entries, issuers]));
    this.#byIssuer = entries.filter((entry) => entry.issuer !== undefined);
    this.#byCertificate = entries.filter((entry) => entry.certificate !== undefined);
    for (const { name, right, token, logs, keys } of entries) {
      if (token === undefined) continue;
      const shown = `The token of ${name}`;
      this.#byToken.set(hashOf(token), { name, shown, right, logs, keys: keys?.map(rangeOf) });
      if (right === "node") this.nodeToken ??= token;
    }
    if (this.nodeToken === undefined && content !== undefined && !requiresTls) {
      throw invalid(
        'needs a token with the "node" permission, which the nodes use to ' +
          "authenticate to each other",
      );
    }
  }

  /** True if a caller needs a token or a certificate. */
  get refusesAnonymous(): boolean {
    return this.isEnforced || this.requiresTls;
  }

  permissionsOf(credentials: Credentials): Permissions {
    const { token, caller, signed } = credentials;
    const refusal = this.refusalOf(caller) ?? signed?.untimely();
    if (refusal !== undefined) return new Permissions(refusal, credentials);
    const own = signed === undefined ? [this.grantOf(token) ?? []].flat() : this.#grantsFor(signed);
    const isNarrowed = this.isEnforced && (signed?.narrowing !== undefined || areKeyScoped(own));
    const grants = [
      ...own,
      // The certificate may be that of a proxy, and must not undo the narrowing.
      isNarrowed ? undefined : this.#certificateGrant(caller),
      this.refusesAnonymous ? undefined : anonymousGrant,
    ].filter((grant) => grant !== undefined);
    if (grants.length > 0) return new Permissions(grants, credentials);
    const detail =
      signed === undefined
        ? this.#unauthenticatedDetail(token, caller)
        : "No entry of this node's access file matches the token's claims.";
    return new Permissions(new ProglogError("unauthenticated", detail), credentials);
  }

  /** What is wrong with the connection of a caller, whatever it asks for. */
  refusalOf({ isSecure, fault }: Caller): ProglogError | undefined {
    if (this.requiresTls && !isSecure) {
      const how = "Use https://, or give the client the cluster's CA certificate (tlsCa)";
      return new ProglogError("unauthenticated", `This port requires TLS. ${how}.`);
    }
    if (fault === undefined) return undefined;
    return new ProglogError("unauthenticated", `The caller's certificate ${fault}.`);
  }

  /** The grant of a token that is listed in the access file. */
  grantOf(token: string | undefined): Grant | undefined {
    const grant = token === undefined ? undefined : this.#byToken.get(hashOf(token));
    // With TLS, only a certificate proves that the caller is a node. A stolen token isn't enough.
    return grant?.right === "node" && this.requiresTls ? { ...grant, right: "admin" } : grant;
  }

  #grantsFor(signed: SignedToken): readonly Grant[] {
    const { right: rightMax = "admin", logs: wanted } = signed.narrowing ?? {};
    const narrowed = ({ name, right, logs, keys }: Entry): Grant => ({
      name,
      shown: `The token of ${name}`,
      right: includes(right, rightMax) ? rightMax : right,
      logs: commonLogs(logs, wanted),
      keys: commonKeys(keys && rangesFor(keys, signed.claims), signed.narrowing?.keys),
    });
    const grants =
      this.#jwtCache.get(signed) ??
      this.#byIssuer.filter((entry) => matches(entry, signed)).map(narrowed);
    this.#jwtCache.set(signed, grants);
    return grants;
  }

  #certificateGrant({ certificate }: Caller): Grant | undefined {
    if (certificate === undefined) return undefined;
    if (!this.#certificateCache.has(certificate)) {
      this.#certificateCache.set(certificate, this.#findCertificateGrant(certificate));
    }
    return this.#certificateCache.get(certificate);
  }

  #findCertificateGrant(certificate: X509Certificate): Grant | undefined {
    const certified = (whose: string, right: Right): Grant => {
      return { name: nameIn(certificate), shown: `The certificate of ${whose}`, right };
    };
    if (isNodeCertificate(certificate)) return certified("a node", "node");
    if (!this.isEnforced) return certified("a client", "admin");
    const found = this.#byCertificate.find(
      ({ certificate: name = "" }) =>
        certificate.checkHost(name, { wildcards: false }) !== undefined,
    );
    if (found === undefined) return undefined;
    const { name, right, logs, keys } = found;
    return { ...certified(name, right), name, logs, keys: keys?.map(rangeOf) };
  }

  #unauthenticatedDetail(token: string | undefined, { certificate }: Caller): string {
    if (!this.isEnforced) {
      const what = "a certificate signed by the cluster's CA";
      return `This cluster requires ${what} (the options tlsCert and tlsKey).`;
    }
    if (token !== undefined) return "The token isn't in this node's access file.";
    if (certificate !== undefined) return "The certificate isn't in this node's access file.";
    const how = "Authorization: Bearer <token>, or the option token";
    return `This cluster requires a token from its access file (${how}).`;
  }
}

function matches({ issuer = "", claims = {}, scope }: Entry, signed: SignedToken): boolean {
  const hasScope = (name: string): boolean => {
    const words = signed.claims[name];
    return has(isText(words) ? words.split(" ") : words, scope);
  };
  return (
    signed.issuers.includes(issuer) &&
    has(signed.claims, claims) &&
    (scope === undefined || ["scope", "scp"].some(hasScope))
  );
}

/** True if the claim, or one item of its list, is the wanted value or has all wanted fields. */
function has(claim: unknown, wanted: unknown): boolean {
  const items = [claim].flat();
  if (!isFields(wanted)) return items.includes(wanted);
  const fields = Object.entries(wanted);
  return items.some(
    (item) => isFields(item) && fields.every(([name, one]) => has(item[name], one)),
  );
}

function nameIn(certificate: X509Certificate): string | null {
  const dnsName = /(?:^|, )DNS:([^,]+)/.exec(alternativeNamesOf(certificate));
  return (dnsName ?? /^CN=(.+)$/m.exec(certificate.subject))?.[1] ?? null;
}

/** Some tools write an empty list of these names, for which Node.js throws. */
function alternativeNamesOf(certificate: X509Certificate): string {
  try {
    return certificate.subjectAltName ?? "";
  } catch {
    return "";
  }
}

export function hashOf(token: string): string {
  return hash("sha256", token, "base64");
}
