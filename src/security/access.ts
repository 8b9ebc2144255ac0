/**
 * Access control of a running server: its current rules, and the calls that depend on them
 * (ADR-0020). This module reads no file and has no timer. agent/access-watch.ts does that.
 *
 * Invariant: new rules never open the server to everybody, and never lock its own token out.
 */
import type { Caller } from "../common/caller.ts";
import { ProglogError } from "../common/errors.ts";
import { invalid } from "./access-content.ts";
import { Permissions } from "./permissions.ts";
import type { Credentials, SignedToken } from "./permissions.ts";
import { Rules } from "./rules.ts";
import type { AccessOptions } from "./rules.ts";

export { rights } from "./rights.ts";
export type { Right } from "./rights.ts";

/** Checks JWTs (signed-tokens.ts). It rejects with a ProglogError. */
export interface Verifier {
  verify(token: string): SignedToken | Promise<SignedToken>;
}

const bearerPattern = /^Bearer +(\S+) *$/i;

/** The token in an `authorization` header: `Bearer <token>`. */
export function bearerOf(authorization: string | undefined): string | undefined {
  return bearerPattern.exec(authorization ?? "")?.[1];
}

/** The password in an `authorization` header of the Basic scheme (RFC 7617). */
export function basicPasswordOf(authorization: string | undefined): string | undefined {
  const [, encoded = ""] = /^Basic +(\S+) *$/i.exec(authorization ?? "") ?? [];
  return /^[^:]*:(.+)$/s.exec(Buffer.from(encoded, "base64").toString())?.[1];
}

export class Access {
  /** The token that this node sends to other nodes. It stays the same until a restart. */
  readonly nodeToken: string | undefined;
  /** The auth contexts of the open calls and connections that `review` checks. */
  readonly contexts = new Set<{ review(): void }>();
  /** The number of open streams or waiting calls of each owner of narrowed tokens. */
  readonly shares = new Map<string, number>();
  #rules: Rules;
  #verifier: Verifier | undefined;

  /** @throws The errors of `Rules`. */
  constructor(content: unknown, options: AccessOptions = { requiresTls: false }) {
    this.#rules = new Rules(content, options);
    this.nodeToken = this.#rules.nodeToken;
  }

  get rules(): Rules {
    return this.#rules;
  }

  /** Reads rules that may replace the current ones. @throws ProglogError `invalid-request` */
  nextRules(content: unknown): Rules {
    const rules = new Rules(content ?? null, this.#rules);
    if (this.#rules.isEnforced && !rules.isEnforced) {
      throw invalid("sets enforce: false, which needs a restart");
    }
    if (!rules.requiresTls && rules.grantOf(this.nodeToken)?.right !== "node") {
      throw invalid(
        "lacks the token that this server uses to authenticate to nodes. Changing that token " +
          "needs a restart",
      );
    }
    return rules;
  }

  /** @param verifier Undefined if the rules have no issuers. */
  replace(rules: Rules, verifier?: Verifier): void {
    this.#rules = rules;
    this.#verifier = verifier;
    this.review();
  }

  /** Ends the calls whose token has expired, or whose caller has lost permissions. */
  review(): void {
    for (const context of this.contexts) context.review();
  }

  /**
   * Resolves a caller's permissions. Returns a promise only if a JWT must be verified first. It
   * never throws or rejects.
   */
  permissionsOf(credentials: Credentials): Permissions | Promise<Permissions> {
    const { token, caller } = credentials;
    const [rules, verifier] = [this.#rules, this.#verifier];
    // Tokens in the file may have dots too.
    const isSigned =
      verifier !== undefined &&
      token?.includes(".") === true &&
      rules.grantOf(token) === undefined &&
      rules.refusalOf(caller) === undefined;
    if (!isSigned) return this.#applyRules({ ...credentials, signed: undefined });
    const signed =
      credentials.signed?.isCurrent() === true ? credentials.signed : verifier.verify(token);
    if (!(signed instanceof Promise)) return this.#applyRules({ ...credentials, signed });
    return signed.then(
      async (verified) => this.permissionsOf({ ...credentials, signed: verified }),
      (error: unknown) => this.#applyRules(credentials, ProglogError.from(error)),
    );
  }

  /** With `enforce: false`, a JWT is checked only for the audit trail. */
  #applyRules(credentials: Credentials, refusal?: ProglogError): Permissions {
    const rules = this.#rules;
    const permissions =
      refusal === undefined
        ? (rules.ifEnforced ?? rules).permissionsOf(credentials)
        : new Permissions(refusal);
    if (rules.ifEnforced === undefined) return permissions;
    return rules.permissionsOf({ ...credentials, signed: undefined, ifEnforced: permissions });
  }

  /**
   * Checks the connection of a caller, whatever it asks for.
   *
   * @throws ProglogError `unauthenticated`.
   */
  admit(caller: Caller): void {
    const refusal = this.#rules.refusalOf(caller);
    if (refusal !== undefined) throw refusal;
  }
}
