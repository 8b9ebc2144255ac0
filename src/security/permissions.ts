/**
 * What one caller may do, under the rules of one moment. A pass never changes, so all checks of
 * one request agree. auth-context.ts notices when it is outdated.
 */
import type { Caller } from "../common/caller.js";
import { ProglogError } from "../common/errors.js";
import type { Fields } from "./access-content.js";
import type { KeyScope } from "./key-scope.js";
import { everyLog, LogScope } from "./log-scope.js";
import type { LogUser } from "./log-scope.js";
import { includes, rights } from "./rights.js";
import type { Right } from "./rights.js";

/** The owner of a token or a certificate, and the owner's right. */
export interface Grant extends LogUser {
  /** For the audit trail. */
  readonly name: string | null;
  readonly right: Right;
  /** With keys, the right counts only for a call that has a `keyedLog`. */
  readonly keys?: KeyScope;
}

/** The claim `proglog`, with which a token gives up rights. */
export interface Narrowing {
  readonly right: Right;
  readonly logs: readonly string[] | undefined;
  readonly keys: KeyScope;
}

/** A JWT whose signature, issuer and audience are right. Its time may be over. */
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

/** What a caller has shown. */
export interface Credentials {
  readonly caller: Caller;
  readonly token: string | undefined;
  readonly signed?: SignedToken | undefined;
  /** The log of a call that holds its caller to `Permissions.keys`. */
  readonly keyedLog?: string | undefined;
  readonly trial?: Permissions | undefined;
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
  /** Why the caller has no right at all, if that is so. */
  readonly refusal: ProglogError | undefined;
  /** The keys that the caller may read in the call's `keyedLog`. */
  readonly keys: KeyScope;
  /** With `enforce: false`, the pass that the caller would have without it. It gives no right. */
  readonly trial: Permissions | undefined;
  readonly #isByKey: boolean;
  /** The highest right comes first. */
  readonly #holders: readonly Grant[];

  constructor(
    found: readonly Grant[] | ProglogError,
    { signed, keyedLog, trial }: Partial<Credentials> = {},
  ) {
    this.signed = signed;
    this.trial = trial;
    this.refusal = found instanceof ProglogError ? found : undefined;
    this.#holders =
      found instanceof ProglogError
        ? []
        : [...found].sort((one, other) => rights.indexOf(other.right) - rights.indexOf(one.right));
    this.#isByKey = keyedLog !== undefined;
    this.keys = keyedLog === undefined ? undefined : keysIn(keyedLog, this.#holders);
  }

  /** True if the token has the claim `proglog`, or all of the caller's entries have keys. */
  get isNarrowed(): boolean {
    return this.signed?.narrowing !== undefined || areKeyScoped(this.#holders);
  }

  /** The names of the caller's entries, and a JWT's subject. Null if the caller is unknown. */
  get name(): string | null {
    const names = new Set(this.#holders.flatMap(({ name }) => name ?? []));
    const entries = names.size > 0 ? [...names].join(",") : (this.signed?.issuers[0] ?? null);
    const subject = this.signed?.subject;
    return entries === null || subject === undefined ? entries : `${entries}:${subject}`;
  }

  /** The logs for which the caller has this right; undefined if it lacks the right. */
  find(needed: Right): LogScope | undefined {
    const fit = this.#holders.filter(
      ({ right, keys }) => includes(right, needed) && (keys === undefined || this.#isByKey),
    );
    if (fit.some(({ logs }) => logs === undefined)) return everyLog;
    return fit.length > 0 ? new LogScope(fit) : undefined;
  }

  /** The same as `find`. @throws ProglogError if the caller lacks the right. */
  scopeOf(needed: Right): LogScope {
    const scope = this.find(needed);
    if (scope === undefined) throw this.lack(needed);
    return scope;
  }

  /** The error for a right that the caller lacks. */
  lack(needed: Right): ProglogError {
    if (needed === "read") return this.refusal ?? this.#denied(keysOnly);
    const { right = "read" } = this.#holders[0] ?? {};
    return this.refusal ?? this.#denied(`may ${may[right]}, but not ${may[needed]}`);
  }

  /** For what shows or touches all logs. @throws ProglogError `permission-denied` */
  refuseNarrowed(): void {
    if (this.signed?.narrowing === undefined) return;
    throw this.#denied(`is narrowed by its "proglog" claim, so it can't be used here`);
  }

  #denied(what: string): ProglogError {
    return new LogScope(this.#holders).denied(what);
  }
}

/** True if there are holders, and each is limited to some keys. */
export function areKeyScoped(holders: readonly Grant[]): boolean {
  return holders.length > 0 && holders.every(({ keys }) => keys !== undefined);
}

function keysIn(log: string, holders: readonly Grant[]): KeyScope {
  const readers = holders.filter((holder) => new LogScope([holder]).has(log));
  if (readers.some(({ keys }) => keys === undefined)) return undefined;
  return readers.flatMap(({ keys = [] }) => keys);
}

/** Every caller, if neither a token nor a certificate is required. */
export const anonymousGrant: Grant = { name: null, shown: "The caller", right: "node" };
