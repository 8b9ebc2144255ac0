/**
 * Checks JWTs, and remembers the good ones. A server loads this file only if it has issuers.
 *
 * Invariants: a signature is checked once, however many calls show it at the same time. What is
 * remembered holds no right, so new rules apply at once. Errors never quote a token.
 */
import { ProglogError } from "../common/errors.js";
import { Semaphore } from "../common/semaphore.js";
import { isFields, isText } from "./access-content.js";
import type { Fields, IssuerEntry } from "./access-content.js";
import type { Verifier } from "./access.js";
import { IssuerKeys } from "./issuer-keys.js";
import type { IssuerParts } from "./issuer-keys.js";
import { claimsIn } from "./jwt.js";
import type { Check, TokenProblem } from "./jwt.js";
import { rangeOf } from "./key-scope.js";
import { isLogList } from "./log-scope.js";
import type { Narrowing, SignedToken } from "./permissions.js";
import { hashOf } from "./rules.js";

const tokenLengthMax = 8192;
const knownMax = 10_000;
const underwayMax = 10_000;
/** Checks share Node's threads with the disk, so only this many are handed over at once. */
const checksMax = 16;
/** How far the clocks of an issuer and a server may differ. */
const toleranceMs = 30_000;
const subjectLengthMax = 256;
/** Five minutes from now, given in milliseconds by mistake, lie far beyond this. */
const dateMsMax = Date.UTC(10_000, 0);

interface Issuer {
  readonly entry: IssuerEntry;
  readonly keys: IssuerKeys;
}

/** A token that isn't checked yet. Its claims can be a reason to refuse it, and nothing more. */
interface Shown {
  readonly token: string;
  readonly id: string;
  readonly claims: Fields;
}

/** What one issuer's keys say about a token. `doubt`: the server may lack the token's key. */
interface Verdict extends Issuer {
  readonly check: Check | undefined;
  readonly flaw: TokenProblem | "doubt" | undefined;
}

export class SignedTokens implements Verifier {
  readonly #parts: IssuerParts;
  #issuers: readonly Issuer[] = [];
  /** By the token's hash, oldest first. */
  readonly #known = new Map<string, SignedToken>();
  readonly #underway = new Map<string, Promise<SignedToken>>();
  readonly #checks = new Semaphore({ placesMax: checksMax, waitingMax: underwayMax });

  constructor(parts: IssuerParts) {
    this.#parts = parts;
  }

  get issuers(): readonly Issuer[] {
    return this.#issuers;
  }

  /** Keys stay while their `jwks` does, because the provider may be down just now. */
  trust(entries: readonly IssuerEntry[]): void {
    if (JSON.stringify(entries) === JSON.stringify(this.#issuers.map(({ entry }) => entry))) return;
    const bySource = new Map(this.#issuers.map(({ entry, keys }) => [sourceOf(entry), keys]));
    this.#issuers = entries.map((entry) => {
      const keys = bySource.get(sourceOf(entry)) ?? new IssuerKeys(entry, this.#parts);
      bySource.set(sourceOf(entry), keys);
      keys.entry = entry;
      return { entry, keys };
    });
    this.refreshIfDue();
  }

  refreshIfDue(): void {
    for (const { keys } of this.#issuers) keys.refreshIfDue();
  }

  verify(token: string): SignedToken | Promise<SignedToken> {
    const id = hashOf(token);
    const known = this.#known.get(id);
    const found = known?.isCurrent() === true ? known : this.#underway.get(id);
    if (found !== undefined) return found;
    if (this.#underway.size >= underwayMax) {
      return Promise.reject(
        new ProglogError("overloaded", "Too many tokens are waiting to be verified. Retry."),
      );
    }
    const learning = this.#learn(token, id)
      .then((signed) => this.#remember(id, signed))
      .finally(() => this.#underway.delete(id));
    this.#underway.set(id, learning);
    return learning;
  }

  #remember(id: string, signed: SignedToken): SignedToken {
    this.#known.set(id, signed);
    for (const [oldest, token] of this.#known) {
      const isAlive = token.expiresMs + toleranceMs > this.#parts.clock.wallNow();
      if (isAlive && this.#known.size <= knownMax) break;
      this.#known.delete(oldest);
    }
    return signed;
  }

  async #learn(token: string, id: string): Promise<SignedToken> {
    if (token.length > tokenLengthMax) throw refused(`has over ${tokenLengthMax} characters`);
    const claims = claimsIn(token);
    if (claims === undefined) throw refused("isn't in this node's access file, and isn't a JWT");
    const all = this.#issuers;
    const verdicts: Verdict[] = [];
    const signers: IssuerEntry[] = [];
    const isSettled = ({ entry }: Issuer): boolean =>
      signers.some((signer) => audienceOf(signer) === audienceOf(entry));
    for (const issuer of issuersFor(claims, all)) {
      // Audiences add up. Of several issuers with one audience, the first that fits counts.
      if (isSettled(issuer)) continue;
      const verdict = await this.#judge({ token, id, claims }, issuer);
      verdicts.push(verdict);
      if (verdict.flaw === undefined) signers.push(issuer.entry);
    }
    const isCurrent = (): boolean =>
      all === this.#issuers && verdicts.every(({ keys, check }) => keys.check === check);
    // With the rights of only some audiences, the caller would get a final `permission-denied`.
    const doubt = verdicts.find((one) => one.flaw === "doubt" && !isSettled(one));
    if (doubt === undefined && signers.length > 0) return this.#signed(claims, signers, isCurrent);
    const { flaw } = doubt ?? verdicts.at(-1) ?? {};
    if (typeof flaw === "object") throw refused(flaw.text);
    // A refusal would end the caller's loops, although its token may be good.
    const detail = "This server doesn't have the current keys of the token's issuer. Try again.";
    throw new ProglogError("unavailable", detail);
  }

  async #judge({ token, id, claims }: Shown, issuer: Issuer): Promise<Verdict> {
    const { keys, entry } = issuer;
    let { check } = keys;
    let flaw = await this.#check(token, check);
    if (check !== undefined && flaw?.mayBeNewKey !== true) return { ...issuer, check, flaw };
    // No key would help, and only a refusal makes a client get another token.
    if (Number(claims["exp"]) * 1000 + toleranceMs <= this.#parts.clock.wallNow()) {
      return { ...issuer, check, flaw: flaw ?? { text: "has expired" } };
    }
    const isWithdrawn = this.#known.get(id)?.issuers.includes(entry.name) === true;
    const isCertain = (await keys.askFor(id)) || isWithdrawn;
    if (check !== keys.check) flaw = await this.#check(token, (check = keys.check));
    const isInDoubt = check === undefined || (flaw?.isKeyUnknown === true && !isCertain);
    return { ...issuer, check, flaw: isInDoubt ? "doubt" : flaw };
  }

  async #check(token: string, check: Check | undefined): Promise<TokenProblem | undefined> {
    return this.#checks.run(undefined, async () => check?.(token));
  }

  #signed(claims: Fields, signers: readonly IssuerEntry[], isCurrent: () => boolean): SignedToken {
    const { iss, sub, exp, nbf = 0, proglog } = claims;
    const [startsMs, expiresMs] = [Number(nbf) * 1000, Number(exp) * 1000];
    if (![startsMs, expiresMs].every((ms) => Math.abs(ms) <= dateMsMax)) {
      throw refused(`has an "exp" or "nbf" claim that isn't a time in seconds`);
    }
    const subject = isText(sub) || typeof sub === "number" ? String(sub) : undefined;
    return {
      issuers: signers.map(({ name }) => name),
      claims,
      subject: subject?.slice(0, subjectLengthMax),
      // Not the token's own hash: anybody can write one signature in several ways.
      owner: hashOf(JSON.stringify([iss, subject ?? claims])),
      expiresMs,
      narrowing: proglog === undefined ? undefined : narrowingOf(proglog),
      isCurrent,
      untimely: () => {
        const nowMs = this.#parts.clock.wallNow();
        const isLate = nowMs >= expiresMs + toleranceMs;
        if (!isLate && nowMs >= startsMs - toleranceMs) return undefined;
        const what = isLate
          ? `expired at ${dateOf(expiresMs)}`
          : `is valid from ${dateOf(startsMs)}`;
        return refused(`${what}, and this server's clock says ${dateOf(nowMs)}`);
      },
    };
  }
}

function sourceOf(entry: IssuerEntry): string {
  return "jwks" in entry ? `jwks ${entry.jwks}` : `secret ${entry.secret}`;
}

function audienceOf({ audienceClaim, audience }: IssuerEntry): string {
  return JSON.stringify([audienceClaim, audience]);
}

/** The issuers whose `iss` and audience a token has. @throws ProglogError if it fits none. */
function issuersFor(claims: Fields, all: readonly Issuer[]): readonly Issuer[] {
  const named = all.filter(({ entry }) => entry.issuer === claims["iss"]);
  const meant = named.filter(({ entry }) =>
    [claims[entry.audienceClaim]].flat().includes(entry.audience),
  );
  if (meant.length > 0) return meant;
  const name = named[0]?.entry.audienceClaim;
  throw refused(
    name === undefined
      ? `has no "iss" claim that names an issuer of this node's access file`
      : `${claims[name] === undefined ? "lacks the" : "has a wrong"} claim ${name}`,
  );
}

/** A mistyped claim must never leave a token with all rights. @throws ProglogError */
function narrowingOf(claim: unknown): Narrowing {
  const malformed = (what: string): ProglogError => refused(`needs ${what} in its "proglog" claim`);
  if (!isFields(claim)) throw malformed("an object");
  const { right = "admin", logs, keys, ...others } = claim;
  if (Object.keys(others).length > 0)
    throw malformed('to have only the fields "right", "logs" and "keys"');
  if (right !== "read" && right !== "write" && right !== "admin") {
    throw malformed('read, write or admin for "right"');
  }
  if (logs !== undefined && !isLogList(logs)) throw malformed('a list of names for "logs"');
  if (keys === undefined) return { right, logs, keys };
  if (!Array.isArray(keys) || !keys.every(isText)) throw malformed('a list of strings for "keys"');
  return { right: "read", logs, keys: keys.map(rangeOf) };
}

function dateOf(ms: number): string {
  return new Date(ms).toISOString();
}

function refused(flaw: string): ProglogError {
  return new ProglogError("unauthenticated", `The token ${flaw}.`);
}
