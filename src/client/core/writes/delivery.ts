/**
 * Tracks whether an append may have been applied. From that, it decides what to do after a failed
 * try, and which error the caller gets. Plain, series and atomic appends of both clients use it
 * (ADR-0072). It does no I/O.
 *
 * Invariants: an error says `not_applied` only if no try was applied, and none ever will be.
 * `since` doesn't change while a try may have been applied.
 */
import type { KeyCondition } from "../../../common/api/keys/keys.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Outcome } from "../../../common/errors.ts";
import { notApplied, withCause, withOutcome } from "../support/errors.ts";
import type { UnknownOutcomes } from "./unknown-outcomes.ts";
import { positionIn } from "../servers/known-position.ts";

/** A producer's id, and the sequence of one of its appends. */
export interface AppendName {
  readonly id: string;
  readonly sequence: number;
}

/** What an append expects of one log. */
export interface Conditions {
  readonly expectedOffset?: number | undefined;
  readonly ifUnchanged?: readonly KeyCondition[] | undefined;
}

export interface DeliveryOptions {
  /**
   * Set for a named append: one with an idempotency key or a sequence that the program chose. The
   * program may repeat such an append in a later call.
   */
  readonly named?: { readonly names: string[]; readonly outcomes: UnknownOutcomes } | undefined;
  /** The conditions for each log of the append. */
  readonly parts: readonly Conditions[];
}

/** Builds `DeliveryOptions.named` for an append to these logs. Names are scoped to their log. */
export function namedIn(
  logs: readonly { readonly name: string }[],
  name: string | undefined,
  outcomes: UnknownOutcomes,
): DeliveryOptions["named"] {
  return name === undefined ? name : { names: logs.map((log) => `${log.name} ${name}`), outcomes };
}

/**
 * What to do after a failed try:
 * - `retry`: back off, and send the same request again.
 * - `renumber`: no earlier try can be applied. Send the append again at once, with a new sequence
 *   unless it's named.
 * - `fence`: ask the leader to fence the earlier tries (fence.ts), then call `errorAfterFence`.
 * - An error: fail the call with it.
 */
export type Verdict = "retry" | "renumber" | "fence" | ProglogError;

/** Why the client stops waiting for an append. */
export type StopReason =
  | { readonly type: "aborted"; readonly reason: unknown }
  | { readonly type: "closed"; readonly what: "client" | "producer" }
  | {
      readonly type: "late";
      readonly waitedMs: number;
      readonly last: ProglogError | undefined;
      /** Only for the message, if `last` is undefined. It may be the error of another call. */
      readonly clientError?: ProglogError | undefined;
    };

/** Errors that reject a whole request, even if only one of its calls is at fault. */
const ownFaults: ReadonlySet<string> = new Set(["record-too-large", "invalid-request"]);
/**
 * `asUnknownOutcome()` normally changes an error's code to `outcome-unknown`. It keeps these codes,
 * because they are handled by consumers, by workers, and by producers that have an id.
 */
const keptCodes: ReadonlySet<string> = new Set([
  "cursor-moved",
  "cursor-taken",
  "unknown-cursor",
  "job-finished",
  "lease-lost",
  "sequence-too-old",
]);

export class Delivery {
  /**
   * Set only for an atomic append. Returns the producer id and sequence of the latest try, and
   * retires that id, so that it can be fenced without affecting later calls.
   */
  takeName: (() => AppendName) | undefined;
  readonly #options: DeliveryOptions;
  #since = 0;
  #unsureCount = 0;
  #isUnderWay = false;

  constructor(options: DeliveryOptions) {
    this.#options = options;
  }

  get isNamed(): boolean {
    return this.#options.named !== undefined;
  }

  /**
   * If this append repeats an earlier call whose outcome is unknown, returns that call's `since`.
   * Only a named append can be a repeat (see `DeliveryOptions.named`).
   */
  get #earlierSince(): number | undefined {
    const { named } = this.#options;
    return named?.outcomes.sinceOf(named.names);
  }

  /**
   * Records the outcome that was reported to the program. If a named append's outcome is unknown,
   * its `since` is saved, so that a repeat of the append can reuse it (unknown-outcomes.ts).
   */
  told(outcome: Outcome | null): void {
    const { named } = this.#options;
    if (outcome === "applied") named?.outcomes.forget(named.names);
    else if (outcome !== "not_applied" && this.mayBeApplied)
      named?.outcomes.remember(named.names, this.#since);
  }

  /**
   * A record position that the cluster had already reached before the client sent the first try
   * that may be applied. The cluster uses it to tell whether it may have forgotten the append
   * (known-position.ts).
   */
  get since(): number {
    return this.#since;
  }

  /** Number of tries whose outcome is unknown. */
  get unsureCount(): number {
    return this.#unsureCount;
  }

  get isUnderWay(): boolean {
    return this.#isUnderWay;
  }

  /** True if a try may have been applied, or may still be. */
  get mayBeApplied(): boolean {
    return this.#isUnderWay || this.#unsureCount > 0;
  }

  /** Starts a try. @param position A position that the cluster has reached. */
  begin(position: number): void {
    if (!this.mayBeApplied) this.#since = this.#earlierSince ?? position;
    this.#isUnderWay = true;
  }

  /**
   * Records a try's outcome without deciding what to do next, unlike `failed`. Used, for example,
   * if the try was part of a series or its stream broke.
   */
  ended(outcome: Outcome | null): void {
    if (this.#isUnderWay && outcome === "unknown") this.#unsureCount += 1;
    this.#isUnderWay = false;
  }

  /**
   * Records that a try, or the preparation for one, has failed, and decides what to do next.
   *
   * @param newestSince The `since` of the producer's batch with the highest sequence. Pass it if
   *   the producer's appends can overtake each other.
   */
  failed(error: ProglogError, newestSince?: number): Verdict {
    const isForgotten = positionIn(error) !== undefined;
    const isOvertaken =
      error.code === "sequence-too-old" && !this.isNamed && newestSince !== undefined;
    if (isForgotten || isOvertaken) {
      // This try wasn't applied. Ignore `error.outcome`: it describes earlier tries, and
      // `#unsureCount` tracks those more precisely.
      this.ended("not_applied");
      // `sequence-too-old` has two possible causes: a later batch was applied first, or the cluster
      // has forgotten the producer. Even if the error doesn't say so, the cluster may have
      // forgotten the producer, and then registered it again for a batch with a newer `since`. That
      // is ruled out only if the newest batch has the same `since` as this one.
      const isRemembered = !isForgotten && newestSince === this.#since;
      const isRepeat = this.#earlierSince !== undefined;
      if (!isRemembered && (this.mayBeApplied || isRepeat)) return forgottenError(error);
      this.#unsureCount = 0;
      return "renumber";
    }
    this.ended(error.outcome);
    if (error.retryable || error.code === "outcome-unknown") return "retry";
    if (error.outcome === "applied") return error;
    if (!this.mayBeApplied || this.#isPermanent(error)) return notApplied(error);
    // Never fence a named append: the program may reuse its idempotency key or sequence.
    return error.code === "key-changed" && !this.isNamed ? "fence" : asUnknownOutcome(error);
  }

  /**
   * True if the failed condition can never hold again, so that no delayed try can be applied. No
   * earlier try was applied either, because a node detects duplicates before it checks conditions.
   */
  #isPermanent({ code, fields }: ProglogError): boolean {
    const { expectedOffset, ifUnchanged } = this.#options.parts[Number(fields["part"] ?? 0)] ?? {};
    if (code === "expected-offset-mismatch") return isAbove(fields["actualOffset"], expectedOffset);
    // A failed `lastOffset: null` ("the key has no records") is never permanent, because an erasure
    // or a trim can remove the key's records.
    const condition = ifUnchanged?.find(({ key }) => key === fields["key"]);
    return code === "key-changed" && isAbove(fields["lastOffset"], condition?.lastOffset);
  }

  /**
   * Returns the call's error after an attempt to fence its earlier tries. If fencing failed, the
   * error has the outcome `unknown`.
   */
  errorAfterFence(error: ProglogError, isFenced: boolean): ProglogError {
    return isFenced ? error : asUnknownOutcome(error);
  }

  /** Records a successful fence: no try was applied, and none ever will be. */
  markFenced(): void {
    this.#unsureCount = 0;
    this.#isUnderWay = false;
  }

  /** True if the request should be split, to find the call that caused the error (split.ts). */
  maySplit(error: ProglogError): boolean {
    return !this.mayBeApplied && ownFaults.has(error.code);
  }

  /**
   * Returns the error for a call that ends by abort, timeout or close. The append may still be
   * retried for the other calls in its batch.
   */
  givenUp(ending: StopReason): ProglogError {
    const last = ending.type === "late" ? ending.last : undefined;
    const cause = ending.type === "aborted" ? ending.reason : last;
    const shown = ending.type === "late" ? (last ?? ending.clientError) : undefined;
    const detail = withCause(shown, whyOf(ending));
    // After an unknown outcome, a retry is safe only if the program chose an idempotency key or a
    // sequence, by which the cluster can detect the duplicate.
    const retryable = ending.type !== "closed" && (!this.mayBeApplied || this.isNamed);
    if (this.mayBeApplied) return new ProglogError("outcome-unknown", detail, { retryable, cause });
    const { code = "unavailable", fields = {} } = last?.outcome === "not_applied" ? last : {};
    return new ProglogError(code, detail, { outcome: "not_applied", retryable, cause, fields });
  }
}

/** The placeholder delivery of a call that isn't part of an append yet. */
export const unsent: Readonly<Pick<Delivery, "givenUp" | "mayBeApplied" | "told" | "takeName">> =
  new Delivery({ parts: [] });

/** Converts a rejection to an unknown outcome, because an earlier try may have been applied. */
export function asUnknownOutcome(cause: ProglogError): ProglogError {
  const keepsCode = cause.outcome === "unknown" || keptCodes.has(cause.code);
  if (keepsCode) return withOutcome(cause, "unknown");
  const detail = `An earlier try may have appended the records. ${cause.message}`;
  return new ProglogError("outcome-unknown", detail, { cause, fields: cause.fields });
}

function forgottenError(cause: ProglogError): ProglogError {
  const detail =
    "The append went unanswered for so long that the cluster can no longer deduplicate a retry. " +
    "Check whether its records are in the log before you send them again.";
  return new ProglogError("outcome-unknown", detail, { cause });
}

function isAbove(actual: unknown, expected: number | null | undefined): boolean {
  return typeof actual === "number" && typeof expected === "number" && actual > expected;
}

function whyOf(ending: StopReason): string {
  if (ending.type === "aborted") return "The call was aborted.";
  if (ending.type === "closed") return `The ${ending.what} is closed.`;
  return `The append was not acknowledged in ${Math.round(ending.waitedMs)} ms.`;
}
