/**
 * Validates, caches and refreshes a client's token. The `token` option is a fixed string, or a
 * function that is called again after a server has rejected its token. It's also called after
 * `permission-denied`, because the program may have another user or new permissions by now.
 *
 * A token travels in a header, so it has only printable ASCII characters. No error contains one.
 *
 * Invariant: however many calls are refused with one token, the function is asked only once.
 */
import { unlessAborted, withTimeout } from "../../../common/abort.ts";
import { tokenLengthMax } from "../../../common/api/token-length.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { ProglogErrorOptions } from "../../../common/errors.ts";
import { closedError, hasCode } from "../support/errors.ts";

const form = `1 to ${tokenLengthMax} ASCII characters without spaces`;
/** The timeout of the token function. After it, the next try calls the function again. */
const askMsMax = 10_000;
/** After the function has failed, calls get its error for this long. */
const failedMs = 250;
/** A refusal after this time may mean that the token was good, and has expired since. */
const acceptedMs = 1000;
/** A stream counts as the second try if it starts this soon after a denial refreshed the token. */
const secondTryMs = 2000;

/** How a server refuses a token: as a whole, or for one call. */
export type RefusalCode = "unauthenticated" | "permission-denied";

/** True if the text can be sent as a token. Only the nodes know whether the token is valid. */
export function isToken(token: unknown): boolean {
  return (
    typeof token === "string" && token.length <= tokenLengthMax && /^[\x21-\x7e]+$/.test(token)
  );
}

/** @throws ProglogError `invalid-request`. The message leaves out the token, which is a secret. */
export function checkToken(token: unknown): void {
  if (token === undefined || typeof token === "function" || isToken(token)) return;
  throw new ProglogError("invalid-request", `Option token must be a function, or ${form}.`);
}

/** The result of one call of the token function. */
interface Grant {
  readonly token: Promise<string>;
  /** True if the token was fetched for a retry after a refusal. */
  readonly isRetry: boolean;
  readonly isAfterDenial: boolean;
  answeredMs?: number;
  hasFailed?: true;
}

export class TokenSource {
  readonly #ask: () => string | Promise<string>;
  readonly #clock: Clock;
  readonly #closed = new AbortController();
  #grant: Grant | undefined;
  #isRetry = false;
  #epoch = 0;

  constructor(ask: () => string | Promise<string>, clock: Clock) {
    this.#ask = ask;
    this.#clock = clock;
  }

  /**
   * The token to send now.
   *
   * @throws ProglogError `unavailable` if the function throws or hangs; `unauthenticated` if its
   *   answer isn't a token.
   */
  async token(): Promise<string> {
    return this.#current().token;
  }

  /** True while calls wait for the function. They haven't reached any server then. */
  get isAwaited(): boolean {
    return this.#grant !== undefined && this.#grant.answeredMs === undefined;
  }

  /** Increases when a denial refreshes the token. Streams of earlier epochs have an older token. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Notes a denial of a request from this epoch. Later requests get a new token. */
  denied(epoch: number): void {
    if (epoch !== this.#epoch) return;
    this.#epoch += 1;
    const former = this.#grant?.token;
    // The former token is still good for other calls, so it stays if the function fails.
    const token = this.#fetch().catch(async (error: unknown) => {
      if (former === undefined || hasCode(error, "unauthenticated")) throw error;
      return former;
    });
    this.#use({ token, isRetry: false, isAfterDenial: true });
  }

  /**
   * Makes a call, and after a refusal once more with a new token. A call that waits on purpose may
   * outlive that token too, and then gets another one.
   *
   * @throws as `token`; the signal's reason; what `send` throws.
   */
  async call<T>(
    send: (token: string) => Promise<T>,
    refusalIn: (answer: T) => RefusalCode | undefined,
    signal: AbortSignal,
  ): Promise<T> {
    let refused: { readonly token: string; readonly answer: T } | undefined;
    for (;;) {
      const [grant, epoch] = [this.#current(), this.#epoch];
      const token = await unlessAborted(grant.token, signal);
      if (token === refused?.token) return refused.answer;
      const answer = await send(token);
      const code = refusalIn(answer);
      if (code === "unauthenticated") {
        this.#drop(grant, true);
        if (refused !== undefined && this.#isFresh(grant)) return answer;
      } else if (code === undefined || refused !== undefined) return answer;
      else this.denied(epoch);
      refused = { token, answer };
    }
  }

  /**
   * Call this when a stream starts.
   *
   * @returns A function to call if the stream is refused. It returns whether a new stream should be
   *   tried.
   */
  watchStream(): (wasAccepted: boolean, code?: RefusalCode) => boolean {
    const [grant, epoch] = [this.#current(), this.#epoch];
    const isSecondTry = grant.isAfterDenial && this.#isFresh(grant, secondTryMs);
    return (wasAccepted, code) => {
      if (code === "permission-denied") {
        if (isSecondTry && this.#isFresh(grant, askMsMax)) return false;
        this.denied(epoch);
        return true;
      }
      const mayRetry = wasAccepted || !grant.isRetry || !this.#isFresh(grant);
      this.#drop(grant, mayRetry);
      return mayRetry;
    };
  }

  /** Stops waiting for the function, so that no timer keeps the process alive. */
  close(): void {
    this.#closed.abort(closedError(null));
  }

  /** True if a refusal can't be blamed on the token's age. */
  #isFresh({ answeredMs = Infinity }: Grant, withinMs = acceptedMs): boolean {
    return this.#clock.now() - answeredMs < withinMs;
  }

  #drop(grant: Grant, isRetry: boolean): void {
    if (this.#grant !== grant) return;
    this.#grant = undefined;
    this.#isRetry = isRetry;
  }

  #current(): Grant {
    const known = this.#grant;
    const clock = this.#clock;
    const isSpent = known?.hasFailed === true && clock.now() >= (known.answeredMs ?? 0) + failedMs;
    if (known !== undefined && !isSpent) return known;
    return this.#use({ token: this.#fetch(), isRetry: this.#isRetry, isAfterDenial: false });
  }

  #use(grant: Grant): Grant {
    void grant.token
      .catch(() => (grant.hasFailed = true))
      .then(() => (grant.answeredMs = this.#clock.now()));
    this.#grant = grant;
    return grant;
  }

  async #fetch(): Promise<string> {
    const ask = this.#ask;
    const limit = { clock: this.#clock, timeoutMs: askMsMax, timeoutError: () => lateToken() };
    const token = await withTimeout({ ...limit, signal: this.#closed.signal }, async () =>
      Promise.resolve()
        .then(async () => ask())
        .catch((cause: unknown) => {
          throw new ProglogError("unavailable", "The token function failed.", { cause });
        }),
    );
    if (isToken(token)) return token;
    const detail = `The token function must return ${form}.`;
    throw new ProglogError("unauthenticated", detail);
  }
}

/** The error for a call that was never sent, because it had no token. */
export function lateToken(options?: ProglogErrorOptions): ProglogError {
  return new ProglogError("unavailable", "The token function timed out.", options);
}
