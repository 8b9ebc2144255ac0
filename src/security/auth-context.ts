/**
 * The authentication and authorization state of one HTTP request, gRPC call or Kafka connection. It
 * identifies the caller, notices when permissions are revoked, and writes audit events.
 *
 * Invariants: with access control, a context has no permissions before `identify`. A context that
 * is watched or counts towards a quota (`takeShare`) must be ended.
 */
import type { In, Name } from "../common/api/operations.ts";
import { ProglogError } from "../common/errors.ts";
import type { Access } from "./access.ts";
import { auditEventOf, isAudited, isRefusal, unenforcedPrefix } from "./audit.ts";
import type { Audit, AuditEvent, Principal } from "./audit.ts";
import { keepsKeys } from "./keys/scope.ts";
import type { LogScope } from "./log-scope.ts";
import { anonymousGrant, Permissions } from "./permissions.ts";
import type { Credentials } from "./permissions.ts";
import type { Right } from "./rights.ts";
import type { Rules } from "./rules.ts";

/** What the servers of a process share. */
export interface AuthServices {
  /** Decides what each caller may do. Without it, anyone may do anything. */
  readonly access?: Access | undefined;
  /** Without it, there is no audit trail. */
  readonly audit?: Audit | undefined;
}

/** The permissions that an open call or connection depends on. */
interface Requirements {
  /** The caller must have the first permission, but needn't have had the others. */
  readonly rights: readonly [Right, ...Right[]];
  /**
   * True if more requests may arrive. The context is then also revoked if these permissions grow,
   * so that the caller reconnects with the new ones.
   */
  readonly takesRequests?: boolean;
}

const noEvent = { operation: "" };
const allPermissions = new Permissions([anonymousGrant]);
const noPermissions = new Permissions(
  new ProglogError("unauthenticated", "The caller hasn't been authenticated yet."),
);
/** One owner of narrowed tokens may have a tenth of a server's streams, and of its waits. */
const quotaDivisor = 10;

export class AuthContext {
  /** Called once, when the context is revoked. */
  onRevoked: ((reason: ProglogError) => void) | undefined;
  #auditEvent: AuditEvent | (() => AuditEvent) = noEvent;
  readonly #services: AuthServices;
  readonly #protocol: Principal["protocol"];
  readonly #address: () => string;
  #permissions: Permissions;
  /** The credentials and rules from which the permissions were resolved. */
  #basis: { readonly credentials: Credentials; readonly rules: Rules } | undefined;
  #requirements: Requirements | undefined;
  #revoked: ProglogError | undefined;
  #quotaKey: string | undefined;
  #hasEnded = false;
  /** The error that `audited` has already recorded, so that it isn't recorded twice. */
  #auditedError: unknown;
  /** True once the audit trail says that enforced rules would refuse this caller. */
  #hasUnenforcedRefusal = false;

  constructor(services: AuthServices, protocol: Principal["protocol"], address: () => string) {
    this.#services = services;
    this.#protocol = protocol;
    this.#address = address;
    this.#permissions = services.access === undefined ? allPermissions : noPermissions;
  }

  /** The audit event for the current request, with the details that are known so far. */
  get auditEvent(): AuditEvent {
    return typeof this.#auditEvent === "function" ? this.#auditEvent() : this.#auditEvent;
  }

  /** Few events are ever written, so a function can stand for one. */
  set auditEvent(event: AuditEvent | (() => AuditEvent)) {
    this.#auditEvent = event;
  }

  get permissions(): Permissions {
    return this.#permissions;
  }

  /** The reason why the context was revoked, if it was. */
  get revoked(): ProglogError | undefined {
    return this.#revoked;
  }

  /** Authenticates the caller. @returns A promise if a JWT must be verified. It never rejects. */
  identify(credentials: Credentials): Promise<void> | undefined {
    return this.#resolvePermissions(
      credentials,
      (permissions) => (this.#permissions = permissions),
    );
  }

  #resolvePermissions(
    credentials: Credentials,
    onResolved: (permissions: Permissions) => void,
  ): Promise<void> | undefined {
    const { access } = this.#services;
    if (access === undefined) return undefined;
    const basis = (this.#basis = { credentials, rules: access.rules });
    const found = access.permissionsOf(credentials);
    if (found instanceof Permissions) {
      onResolved(found);
      return undefined;
    }
    access.contexts.delete(this);
    return found.then((permissions) => {
      if (this.#basis !== basis) return;
      if (this.#requirements !== undefined) this.watch(this.#requirements);
      onResolved(permissions);
    });
  }

  /**
   * Creates the context of one call that is multiplexed on this watched stream.
   *
   * @returns Undefined if the caller must authenticate again.
   */
  branch(): AuthContext | undefined {
    this.review();
    // A context isn't watched while its token is being checked again.
    const isKnown = this.#services.access?.contexts.has(this) ?? true;
    if (!isKnown || this.#revoked !== undefined) return undefined;
    const context = new AuthContext(this.#services, this.#protocol, this.#address);
    context.#permissions = this.#permissions;
    context.#basis = this.#basis;
    return context;
  }

  /** Runs a check of the caller's permissions. @throws What the check throws. */
  check(check: (permissions: Permissions) => void): void {
    check(this.#permissions);
    this.rehearse(check);
  }

  /** The logs for which the caller has this permission. @throws ProglogError if it lacks it. */
  scopeOf(needed: Right): LogScope {
    const scope = this.#permissions.scopeOf(needed);
    if (this.#permissions.ifEnforced === undefined) return scope;
    return scope.observed((log) =>
      this.rehearse((permissions) => permissions.scopeOf(needed).check(log), {
        ...this.auditEvent,
        log,
      }),
    );
  }

  /** With `enforce: false`, audits the first check that would fail if the rules were enforced. */
  rehearse(check: (permissions: Permissions) => void, event?: AuditEvent): void {
    const { ifEnforced } = this.#permissions;
    if (ifEnforced === undefined || this.#hasUnenforcedRefusal) return;
    try {
      check(ifEnforced);
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      this.#hasUnenforcedRefusal = isRefusal(error.code);
      if (this.#hasUnenforcedRefusal)
        this.note(event ?? this.auditEvent, unenforcedPrefix + error.code, "trial");
    }
  }

  /** From now on, revokes the context if these permissions shrink or its token expires. */
  watch(requirements: Requirements): void {
    this.#requirements = requirements;
    if (!this.#hasEnded) this.#services.access?.contexts.add(this);
  }

  /** Resolves the permissions again if the rules or issuer keys changed, or the token expired. */
  review(): void {
    const [basis, requirements, { signed }] = [this.#basis, this.#requirements, this.#permissions];
    if (basis === undefined || requirements === undefined || this.#revoked !== undefined) return;
    const isValid = signed === undefined || (signed.isCurrent() && signed.untimely() === undefined);
    if (isValid && basis.rules === this.#services.access?.rules) return;
    void this.#resolvePermissions({ ...basis.credentials, signed }, (next) => {
      this.#revoked = revocationOf(requirements, { former: this.#permissions, next });
      this.#hasUnenforcedRefusal = false;
      if (this.#revoked === undefined) this.#permissions = next;
      else if (!this.#hasEnded) this.onRevoked?.(this.#revoked);
    });
  }

  /**
   * Counts a stream or waiting call towards the quota of a narrowed token's owner, until `end`.
   *
   * @param countMax How many of this kind the server accepts from all callers together.
   * @returns The refusal, if the token's owner has used up its quota.
   */
  takeShare(
    kind: "streams" | "streams of calls" | "waiting calls",
    countMax: number,
  ): ProglogError | undefined {
    const [permissions, shares] = [this.#permissions, this.#services.access?.shares];
    if ((!permissions.isNarrowed && permissions.keys === undefined) || shares === undefined)
      return undefined;
    if (this.#quotaKey !== undefined || this.#hasEnded) return undefined;
    const key = `${this.#protocol} ${kind} ${permissions.signed?.owner ?? permissions.name ?? ""}`;
    const count = shares.get(key) ?? 0;
    if (count >= countMax / quotaDivisor) {
      const detail = `The owner of a narrowed token may have at most ${count} ${kind} at once.`;
      return new ProglogError("overloaded", detail);
    }
    shares.set((this.#quotaKey = key), count + 1);
    return undefined;
  }

  end(): void {
    const { access } = this.#services;
    if (this.#hasEnded || access === undefined) return;
    this.#hasEnded = true;
    access.contexts.delete(this);
    if (this.#quotaKey === undefined) return;
    const count = (access.shares.get(this.#quotaKey) ?? 1) - 1;
    if (count === 0) access.shares.delete(this.#quotaKey);
    else access.shares.set(this.#quotaKey, count);
  }

  /** Runs an operation, and records it in the audit trail if it belongs there. */
  run<N extends Name, T>(name: N, request: In<N>, work: () => Promise<T>): Promise<T> {
    this.auditEvent = () => auditEventOf(name, request);
    return isAudited(name, request) ? this.audited(work) : work();
  }

  /** Runs `work`, and records the current audit event with the result. */
  async audited<T>(work: () => Promise<T>): Promise<T> {
    // Read the address first, because a closed socket doesn't have one.
    const [principal, event] = [this.#principal(), this.auditEvent];
    let result = "ok";
    try {
      return await work();
    } catch (error) {
      result =
        error instanceof ProglogError && error.outcome !== "unknown" ? error.code : "unknown";
      // The operation had started, so the rate limit for refusals must not drop its event.
      if (error === this.#revoked) result = "revoked";
      this.#auditedError = error;
      throw error;
    } finally {
      this.#services.audit?.note(principal, event, result);
    }
  }

  /** Audits an error that is sent to the caller, if it's a denial of access. */
  noteFailure(error: unknown): void {
    if (error === this.#auditedError) return;
    if (error instanceof ProglogError && isRefusal(error.code))
      this.note(this.auditEvent, error.code);
  }

  /** See `Audit.note`. */
  note(event: AuditEvent, result: string, series?: string): void {
    this.#services.audit?.note(this.#principal(), event, result, series);
  }

  #principal(): Principal {
    const caller = this.#permissions.ifEnforced?.name ?? this.#permissions.name;
    return { caller, address: this.#address(), protocol: this.#protocol };
  }
}

function revocationOf(
  { rights, takesRequests = false }: Requirements,
  { former, next }: Readonly<Record<"former" | "next", Permissions>>,
): ProglogError | undefined {
  if (next.find(rights[0]) === undefined) return next.lack(rights[0]);
  const isKept = (right: Right): boolean => {
    const [before, after] = [former.find(right), next.find(right)];
    if (before === undefined || after === undefined) return before === after;
    return after.covers(before) && (!takesRequests || before.covers(after));
  };
  const isNewlyNarrowed = !former.isNarrowed && next.isNarrowed;
  const hasKeys = keepsKeys({ former: former.keys, next: next.keys });
  if (rights.every(isKept) && hasKeys && !isNewlyNarrowed) return undefined;
  // The call may still be allowed. Clients retry after this error, which checks them again.
  return new ProglogError("unavailable", "The caller's permissions have changed. Retry.");
}
