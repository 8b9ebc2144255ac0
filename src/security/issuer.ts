/**
 * The keys of one issuer of JWTs, kept up to date.
 *
 * Invariants: the last good keys stay in use, however long the provider fails. Callers can cause at
 * most one fetch in `pauseMs`.
 */
import type { Clock } from "../common/clock.js";
import { parseJson } from "../common/text/parse-json.js";
import { isAddress } from "./access-content.js";
import type { IssuerEntry } from "./access-content.js";
import { checkWithKeys, checkWithSecret } from "./jwt.js";
import type { Check } from "./jwt.js";

export interface IssuerParts {
  readonly clock: Clock;
  /** Returns the text at an address or in a file. It ends in bounded time. */
  readonly readKeys: (jwks: string) => Promise<string>;
  readonly logger: { warn(fields: object, event: string): void };
}

const refreshMs = 600_000;
const pauseMs = 30_000;
/** For a file, and for an address that hasn't given any keys yet. */
const shortPauseMs = 2000;

export class Issuer {
  readonly entry: IssuerEntry;
  /** Replaced whenever the keys change. Undefined until there are keys. */
  check: Check | undefined;
  /** Why the last fetch failed, if it did. */
  failure: string | undefined;
  readonly #parts: IssuerParts;
  #text: string | undefined;
  #fetching: Promise<void> | undefined;
  #dueMs = -Infinity;
  #askedMs = -Infinity;

  /** @param former It starts with the keys of the one that has the same `jwks`, if any. */
  constructor(entry: IssuerEntry, parts: IssuerParts, former: readonly Issuer[]) {
    this.entry = entry;
    this.#parts = parts;
    this.check =
      "secret" in entry
        ? checkWithSecret(entry.secret)
        : former.find((one) => "jwks" in one.entry && one.entry.jwks === entry.jwks)?.check;
  }

  refreshIfDue(): void {
    if (this.#parts.clock.now() >= this.#dueMs) this.#refresh();
  }

  /** Looks for a key that a token needs, unless that was done a moment ago. */
  async askForKeys(): Promise<void> {
    const nowMs = this.#parts.clock.now();
    if (this.#fetching === undefined && nowMs - this.#askedMs >= pauseMs) {
      this.#askedMs = nowMs;
      this.#refresh();
    }
    await this.#fetching;
  }

  #refresh(): void {
    if (!("jwks" in this.entry)) return;
    this.#fetching ??= this.#fetch(this.entry.jwks).finally(() => (this.#fetching = undefined));
  }

  async #fetch(jwks: string): Promise<void> {
    const { clock, readKeys, logger } = this.#parts;
    try {
      const text = await readKeys(jwks);
      if (text !== this.#text) this.check = checkOf(text);
      [this.#text, this.failure] = [text, undefined];
    } catch (error) {
      const reason = (error as Error).message;
      if (reason !== this.failure)
        logger.warn({ issuer: this.entry.name, reason }, "issuer-failing");
      this.failure = reason;
    }
    const waitMs = this.failure === undefined ? refreshMs : pauseMs;
    this.#dueMs =
      clock.now() + (isAddress(jwks) && this.check !== undefined ? waitMs : shortPauseMs);
  }
}

function checkOf(text: string): Check {
  try {
    return checkWithKeys(parseJson(text));
  } catch (cause) {
    throw new Error("the content isn't a JSON Web Key Set with at least one key", { cause });
  }
}
