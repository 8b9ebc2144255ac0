/**
 * The permissions of one caller under one version of the access rules. They are immutable, so all
 * checks of one request agree. auth-context.ts notices when they are outdated.
 */
import type { Caller } from "../common/caller.ts";
import { ProglogError } from "../common/errors.ts";
import type { Fields } from "./access-content.ts";
import type { KeyScope } from "./keys/scope.ts";
import { everyLog, LogScope } from "./log-scope.ts";
import type { LogUser } from "./log-scope.ts";
import { includes, rights } from "./rights.ts";
import type { Right } from "./rights.ts";

/** A permission that is granted to the owner of a token or a certificate. */
export interface Grant extends LogUser {
  /** For the audit trail. */
  readonly name: string | null;
  readonly right: Right;
  /** If set, the grant applies only to calls that have a `keyedLog`. */
  readonly keys?: KeyScope;
}

/** The `proglog` claim, with which a token restricts its own permissions. */
export interface Narrowing {
  readonly right: Right;
  readonly logs: readonly string[] | undefined;
  readonly keys: KeyScope;
}

/** A JWT whose signature, issuer and audience are verified. It may have expired. */
export interface SignedToken {
  /** The names of its issuer in the access file, one for each audience. */
  readonly issuers: readonly string[];
  readonly claims: Fields;
  readonly subject: string | undefined;
  /** The same for all tokens of one subject. Without a subject, each token has its own. */
  readonly owner: string;
  readonly expiresMs: number;
  readonly narrowing: Narrowing | undefined;
  /** False once the issuers or their keys have changed. */
  isCurrent(): boolean;
  /** Why the token isn't valid at this time, if it isn't. */
  untimely(): ProglogError | undefined;
}

/** The credentials that a caller has presented. */
export interface Credentials {
  readonly caller: Caller;
  readonly token: string | undefined;
  readonly signed?: SignedToken | undefined;
  /** The log that the call reads, if the call enforces `Permissions.keys`. */
  readonly keyedLog?: string | undefined;
  readonly ifEnforced?: Permissions | undefined;
}

const may: Readonly<Record<Right, string>> = {
  read: "read",
  write: "append",
  admin: "change the cluster",
  node: "act as a node",
};

const keysOnly = "may only read and follow the records of its keys, over HTTP";

export class Permissions {
  readonly signed: SignedToken | undefined;
  /** The reason why authentication failed, if it did. The caller then has no permissions. */
  readonly refusal: ProglogError | undefined;
  /** The keys that the caller may read in the call's `keyedLog`. */
  readonly keys: KeyScope;
  /** With `enforce: false`, the permissions that enforced rules would give. Only for auditing. */
  readonly ifEnforced: Permissions | undefined;
  readonly #isByKey: boolean;
  /** The highest permission comes first. */
  readonly #grants: readonly Grant[];

  constructor(
    found: readonly Grant[] | ProglogError,
    { signed, keyedLog, ifEnforced }: Partial<Credentials> = {},
  ) {
    this.signed = signed;
    this.ifEnforced = ifEnforced;
    this.refusal = found instanceof ProglogError ? found : undefined;
    this.#grants =
      found instanceof ProglogError
        ? []
        : [...found].sort((one, other) => rights.indexOf(other.right) - rights.indexOf(one.right));
    this.#isByKey = keyedLog !== undefined;
    this.keys = keyedLog === undefined ? undefined : keysIn(keyedLog, this.#grants);
  }

  /** True if the token has the claim `proglog`, or all of the caller's entries have keys. */
  get isNarrowed(): boolean {
    return this.signed?.narrowing !== undefined || areKeyScoped(this.#grants);
  }

  /** The names of the caller's entries, and a JWT's subject. Null if the caller is unknown. */
  get name(): string | null {
    const names = new Set(this.#grants.flatMap(({ name }) => name ?? []));
    const entries = names.size > 0 ? [...names].join(",") : (this.signed?.issuers[0] ?? null);
    const subject = this.signed?.subject;
    return entries === null || subject === undefined ? entries : `${entries}:${subject}`;
  }

  /** The logs for which the caller has this permission; undefined if it lacks the permission. */
  find(needed: Right): LogScope | undefined {
    const matching = this.#grants.filter(
      ({ right, keys }) => includes(right, needed) && (keys === undefined || this.#isByKey),
    );
    if (matching.some(({ logs }) => logs === undefined)) return everyLog;
    return matching.length > 0 ? new LogScope(matching) : undefined;
  }

  /** The same as `find`. @throws ProglogError if the caller lacks the permission. */
  scopeOf(needed: Right): LogScope {
    const scope = this.find(needed);
    if (scope === undefined) throw this.lack(needed);
    return scope;
  }

  /** The error for a permission that the caller lacks. */
  lack(needed: Right): ProglogError {
    if (needed === "read") return this.refusal ?? this.#denied(keysOnly);
    const { right = "read" } = this.#grants[0] ?? {};
    return this.refusal ?? this.#denied(`may ${may[right]}, but not ${may[needed]}`);
  }

  /**
   * Refuses a caller that is limited in any way, for calls whose answers may name any log.
   *
   * @throws ProglogError `permission-denied`
   */
  refuseNarrowed(): void {
    this.refuseClaim();
    if (this.scopeOf("read").isWhole) return;
    throw this.#denied(
      `may only use some logs, and this answer may name any. Use one without "logs"`,
    );
  }

  /** Refuses a token with a `proglog` claim. @throws ProglogError `permission-denied` */
  refuseClaim(): void {
    if (this.signed?.narrowing === undefined) return;
    throw this.#denied(`is narrowed by its "proglog" claim, so it can't be used here`);
  }

  #denied(what: string): ProglogError {
    return new LogScope(this.#grants).denied(what);
  }
}

/** True if there are grants, and each is limited to some keys. */
export function areKeyScoped(grants: readonly Grant[]): boolean {
  return grants.length > 0 && grants.every(({ keys }) => keys !== undefined);
}

function keysIn(log: string, grants: readonly Grant[]): KeyScope {
  const readers = grants.filter((grant) => new LogScope([grant]).has(log));
  if (readers.some(({ keys }) => keys === undefined)) return undefined;
  return readers.flatMap(({ keys = [] }) => keys);
}

/** The grant of every caller, if neither a token nor a certificate is required. */
export const anonymousGrant: Grant = { name: null, shown: "The caller", right: "node" };
