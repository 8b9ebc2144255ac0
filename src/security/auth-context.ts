/**
 * One request over HTTP, one gRPC call or one Kafka connection, as access control sees it: who the
 * caller is, whether its rights still hold, and what goes into the audit trail.
 *
 * Invariants: with access control, a visit has no rights before `identify`. A visit that is watched
 * or holds a share must be ended.
 */
import type { In, Name } from "../common/api/operations.js";
import { ProglogError } from "../common/errors.js";
import type { Access } from "./access.js";
import { auditEventOf, isAudited, isRefusal, unenforcedPrefix } from "./audit.js";
import type { Audit, AuditEvent, Principal } from "./audit.js";
import { keepsKeys } from "./key-scope.js";
import type { LogScope } from "./log-scope.js";
import { anonymousGrant, Permissions } from "./permissions.js";
import type { Credentials } from "./permissions.js";
import type { Right } from "./rights.js";
import type { Rules } from "./rules.js";

/** What the servers of a process share. */
export interface AuthServices {
  /** Decides what each caller may do. Without it, anyone may do anything. */
  readonly access?: Access | undefined;
  /** Without it, there is no audit trail. */
  readonly audit?: Audit | undefined;
}

/** What a visit depends on. */
interface Requirements {
  /** It can't do without the first one. */
  readonly rights: readonly [Right, ...Right[]];
  /** True if more requests may come. It then also ends if rights grow, to get the new ones. */
  readonly takesRequests?: boolean;
}

const openPass = new Permissions([anonymousGrant]);
const noPass = new Permissions(
  new ProglogError("unauthenticated", "The caller hasn't been authenticated yet."),
);
/** One owner of narrowed tokens may have a tenth of a server's streams, and of its waits. */
const shareDivisor = 10;

export class AuthContext {
  /** What the caller asks for, as far as that is known. */
  deed: AuditEvent = { operation: "" };
  /** Called once, when the caller has lost rights that the visit depends on. */
  onRevoked: ((reason: ProglogError) => void) | undefined;
  readonly #guard: AuthServices;
  readonly #protocol: Principal["protocol"];
  readonly #address: () => string;
  #pass: Permissions;
  /** What the pass was made from. */
  #basis: { readonly proof: Credentials; readonly rules: Rules } | undefined;
  #needs: Requirements | undefined;
  #revoked: ProglogError | undefined;
  #share: string | undefined;
  #isOver = false;
  /** The error that the trail has as the result of a deed. */
  #noted: unknown;
  /** True once the trail says that this visit would be refused. */
  #hasFailedTrial = false;

  constructor(guard: AuthServices, protocol: Principal["protocol"], address: () => string) {
    this.#guard = guard;
    this.#protocol = protocol;
    this.#address = address;
    this.#pass = guard.access === undefined ? openPass : noPass;
  }

  get pass(): Permissions {
    return this.#pass;
  }

  /** Why the visit must end, if it must. */
  get revoked(): ProglogError | undefined {
    return this.#revoked;
  }

  /** Finds the caller's pass. @returns A promise, if that takes time. It never rejects. */
  identify(proof: Credentials): Promise<void> | undefined {
    return this.#find(proof, (pass) => (this.#pass = pass));
  }

  #find(proof: Credentials, take: (pass: Permissions) => void): Promise<void> | undefined {
    const { access } = this.#guard;
    if (access === undefined) return undefined;
    const basis = (this.#basis = { proof, rules: access.rules });
    const found = access.passOf(proof);
    if (found instanceof Permissions) {
      take(found);
      return undefined;
    }
    access.visits.delete(this);
    return found.then((pass) => {
      if (this.#basis !== basis) return;
      if (this.#needs !== undefined) this.watch(this.#needs);
      take(pass);
    });
  }

  /**
   * Makes the visit of one call that this watched stream carries.
   *
   * @returns Undefined if the caller must prove again who it is.
   */
  branch(): AuthContext | undefined {
    this.review();
    // A visit isn't watched while its token is being checked again.
    const isKnown = this.#guard.access?.visits.has(this) ?? true;
    if (!isKnown || this.#revoked !== undefined) return undefined;
    const visit = new AuthContext(this.#guard, this.#protocol, this.#address);
    visit.#pass = this.#pass;
    visit.#basis = this.#basis;
    return visit;
  }

  /** Runs a check of the caller's rights. @throws What the check throws. */
  check(check: (pass: Permissions) => void): void {
    check(this.#pass);
    this.rehearse(check);
  }

  /** The logs for which the caller has this right. @throws ProglogError if it lacks it. */
  scopeOf(needed: Right): LogScope {
    const scope = this.#pass.scopeOf(needed);
    if (this.#pass.trial === undefined) return scope;
    return scope.observed((log) =>
      this.rehearse((pass) => pass.scopeOf(needed).check(log), { ...this.deed, log }),
    );
  }

  /** With `enforce: false`, notes the first check that would refuse the visit without it. */
  rehearse(check: (pass: Permissions) => void, deed = this.deed): void {
    const { trial } = this.#pass;
    if (trial === undefined || this.#hasFailedTrial) return;
    try {
      check(trial);
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      this.#hasFailedTrial = isRefusal(error.code);
      if (this.#hasFailedTrial) this.note(deed, unenforcedPrefix + error.code, "trial");
    }
  }

  /** From now on, the visit is revoked if these rights shrink or its token expires. */
  watch(needs: Requirements): void {
    this.#needs = needs;
    if (!this.#isOver) this.#guard.access?.visits.add(this);
  }

  /** Checks the pass again, if the rules, the keys or the time may have outdated it. */
  review(): void {
    const [basis, needs, { signed }] = [this.#basis, this.#needs, this.#pass];
    if (basis === undefined || needs === undefined || this.#revoked !== undefined) return;
    const isValid = signed === undefined || (signed.isCurrent() && signed.untimely() === undefined);
    if (isValid && basis.rules === this.#guard.access?.rules) return;
    void this.#find({ ...basis.proof, signed }, (next) => {
      this.#revoked = lossOf(needs, { former: this.#pass, next });
      this.#hasFailedTrial = false;
      if (this.#revoked === undefined) this.#pass = next;
      else if (!this.#isOver) this.onRevoked?.(this.#revoked);
    });
  }

  /**
   * Counts a stream or a wait of a narrowed token, until the visit ends.
   *
   * @param countMax How many of this kind the server takes from all callers together.
   * @returns The refusal, if the token's owner has used up its share.
   */
  takeShare(
    kind: "streams" | "streams of calls" | "waiting calls",
    countMax: number,
  ): ProglogError | undefined {
    const [pass, shares] = [this.#pass, this.#guard.access?.shares];
    if ((!pass.isNarrowed && pass.keys === undefined) || shares === undefined) return undefined;
    if (this.#share !== undefined || this.#isOver) return undefined;
    const share = `${this.#protocol} ${kind} ${pass.signed?.owner ?? pass.name ?? ""}`;
    const count = shares.get(share) ?? 0;
    if (count >= countMax / shareDivisor) {
      const detail = `The owner of a narrowed token may have at most ${count} ${kind} at once.`;
      return new ProglogError("overloaded", detail);
    }
    shares.set((this.#share = share), count + 1);
    return undefined;
  }

  end(): void {
    const { access } = this.#guard;
    if (this.#isOver || access === undefined) return;
    this.#isOver = true;
    access.visits.delete(this);
    if (this.#share === undefined) return;
    const count = (access.shares.get(this.#share) ?? 1) - 1;
    if (count === 0) access.shares.delete(this.#share);
    else access.shares.set(this.#share, count);
  }

  /** Runs an operation, and notes it in the audit trail if it belongs there. */
  run<N extends Name, T>(name: N, request: In<N>, work: () => Promise<T>): Promise<T> {
    this.deed = auditEventOf(name, request);
    return isAudited(name, request) ? this.audited(work) : work();
  }

  /** Notes the current deed with its result. */
  async audited<T>(work: () => Promise<T>): Promise<T> {
    // A closed socket has no address.
    const [doer, deed] = [this.#doer(), this.deed];
    let result = "ok";
    try {
      return await work();
    } catch (error) {
      result =
        error instanceof ProglogError && error.outcome !== "unknown" ? error.code : "unknown";
      // The deed had started, so no flood of refusals may push it out of the trail.
      if (error === this.#revoked) result = "revoked";
      this.#noted = error;
      throw error;
    } finally {
      this.#guard.audit?.note(doer, deed, result);
    }
  }

  /** Notes an error that the caller gets, if it's a refusal. */
  noteFailure(error: unknown): void {
    if (error === this.#noted) return;
    if (error instanceof ProglogError && isRefusal(error.code)) this.note(this.deed, error.code);
  }

  /** See `Audit.note`. */
  note(deed: AuditEvent, result: string, series?: string): void {
    this.#guard.audit?.note(this.#doer(), deed, result, series);
  }

  #doer(): Principal {
    const caller = this.#pass.trial?.name ?? this.#pass.name;
    return { caller, address: this.#address(), protocol: this.#protocol };
  }
}

function lossOf(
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
  // The call may still be allowed. Clients repeat it after this error, and so find out.
  return new ProglogError("unavailable", "The caller's permissions have changed. Retry.");
}
