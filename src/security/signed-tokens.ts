/**
 * Checks JWTs, and remembers the good ones. A server loads this file only if it has issuers.
 *
 * Invariants: a signature is checked once, however many calls show it at the same time. What is
 * remembered holds no right, so new rules apply at once. Errors never quote a token.
 */
import { ConcurrencyLimit } from "../common/concurrency-limit.js";
import { ProglogError } from "../common/errors.js";
import { isFields, isText } from "./access-content.js";
import type { Fields, IssuerEntry } from "./access-content.js";
import type { Verifier } from "./access.js";
import { Issuer } from "./issuer.js";
import type { IssuerParts } from "./issuer.js";
import { claimedIssuer } from "./jwt.js";
import type { Check, Verdict } from "./jwt.js";
import { isLogList } from "./log-scope.js";
import type { Narrowing, SignedToken } from "./pass.js";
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

export class SignedTokens implements Verifier {
  readonly #parts: IssuerParts;
  #issuers: readonly Issuer[] = [];
  /** By the token's hash, oldest first. */
  readonly #known = new Map<string, SignedToken>();
  readonly #underway = new Map<string, Promise<SignedToken>>();
  readonly #checks = new ConcurrencyLimit({ placesMax: checksMax, waitingMax: underwayMax });

  constructor(parts: IssuerParts) {
    this.#parts = parts;
  }

  get issuers(): readonly Issuer[] {
    return this.#issuers;
  }

  /** Keys stay while their `jwks` does, because the provider may be down just now. */
  trust(entries: readonly IssuerEntry[]): void {
    const former = new Map(this.#issuers.map((one) => [JSON.stringify(one.entry), one]));
    this.#issuers = entries.map(
      (entry) => former.get(JSON.stringify(entry)) ?? new Issuer(entry, this.#parts, this.#issuers),
    );
    this.refreshIfDue();
  }

  refreshIfDue(): void {
    for (const issuer of this.#issuers) issuer.refreshIfDue();
  }

  verify(token: string): SignedToken | Promise<SignedToken> {
    const id = hashOf(token);
    const known = this.#known.get(id);
    const found = known?.isCurrent() === true ? known : this.#underway.get(id);
    if (found !== undefined) return found;
    if (this.#underway.size >= underwayMax) {
      return Promise.reject(new ProglogError("overloaded", "Too many tokens wait to be checked."));
    }
    const learning = this.#learn(token)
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

  async #learn(token: string): Promise<SignedToken> {
    if (token.length > tokenLengthMax) throw refused(`has over ${tokenLengthMax} characters`);
    const claimed = claimedIssuer(token);
    if (claimed === undefined) throw refused("isn't in this node's access file, and isn't a JWT");
    let flaw = "has no claim iss that names an issuer of this node's access file";
    let lacksKeys = false;
    // Several entries have the same `iss` while a secret is replaced.
    for (const issuer of this.#issuers.filter(({ entry }) => entry.issuer === claimed)) {
      let { check } = issuer;
      let verdict = await this.#judge(token, issuer, check);
      if (verdict === undefined || "mayBeNewKey" in verdict) await issuer.askForKeys();
      if (check !== issuer.check)
        verdict = await this.#judge(token, issuer, (check = issuer.check));
      // A refusal would end the caller's loops, although its token may be good.
      const isInDoubt = issuer.failure !== undefined;
      if (verdict === undefined || (isInDoubt && "isKeyUnknown" in verdict)) lacksKeys = true;
      else if ("flaw" in verdict) ({ flaw } = verdict);
      else return this.#signed(verdict.claims, issuer, check);
    }
    if (!lacksKeys) throw refused(flaw);
    throw new ProglogError("unavailable", "This server can't get the keys of the token's issuer.");
  }

  async #judge(token: string, { entry }: Issuer, check?: Check): Promise<Verdict | undefined> {
    let verdict: Verdict | undefined;
    await this.#checks.run(undefined, async () => {
      verdict = await check?.(token, entry);
    });
    return verdict;
  }

  #signed(claims: Fields, issuer: Issuer, check: Check | undefined): SignedToken {
    const { sub, exp, nbf = 0, proglog } = claims;
    const [startsMs, expiresMs] = [Number(nbf) * 1000, Number(exp) * 1000];
    if (![startsMs, expiresMs].every((ms) => Math.abs(ms) <= dateMsMax)) {
      throw refused("has a claim exp or nbf that isn't a time in seconds");
    }
    const subject = isText(sub) || typeof sub === "number" ? String(sub) : undefined;
    return {
      issuer: issuer.entry.name,
      claims,
      subject: subject?.slice(0, subjectLengthMax),
      // Not the token's own hash: anybody can write one signature in several ways.
      owner: hashOf(JSON.stringify([issuer.entry.issuer, subject ?? claims])),
      expiresMs,
      narrowing: proglog === undefined ? undefined : narrowingOf(proglog),
      isCurrent: () => issuer.check === check && this.#issuers.includes(issuer),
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

/** A mistyped claim must never leave a token with all rights. @throws ProglogError */
function narrowingOf(claim: unknown): Narrowing {
  const malformed = (what: string): ProglogError => refused(`needs ${what} in its claim proglog`);
  if (!isFields(claim)) throw malformed("an object");
  const { right = "admin", logs, keys, ...others } = claim;
  if (Object.keys(others).length > 0) throw malformed("only right, logs and keys");
  if (right !== "read" && right !== "write" && right !== "admin") {
    throw malformed("read, write or admin for right");
  }
  if (logs !== undefined && !isLogList(logs)) throw malformed("a list of names for logs");
  if (keys === undefined) return { right, logs, keys };
  if (!Array.isArray(keys) || !keys.every(isText)) throw malformed("a list of texts for keys");
  return { right: "read", logs, keys };
}

function dateOf(ms: number): string {
  return new Date(ms).toISOString();
}

function refused(flaw: string): ProglogError {
  return new ProglogError("unauthenticated", `The token ${flaw}.`);
}
