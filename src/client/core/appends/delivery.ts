/**
 * Knows whether an append may have been applied, and so decides what follows a failed try, and
 * which error the caller gets. Plain, series and atomic appends of both clients use it (ADR-0072).
 * It does no I/O.
 *
 * Invariants: an error says `not_applied` only if no try was applied, and none ever will be.
 * `since` doesn't change while a try may have been applied.
 */
import type { KeyCondition } from "../../../common/api/keys.js";
import { ProglogError } from "../../../common/errors.js";
import type { Outcome } from "../../../common/errors.js";
import { notApplied, withOutcome } from "../errors.js";
import type { UnknownOutcomes } from "./unknown-outcomes.js";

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

export interface DeliveryTerms {
  /** Only if the program has named the append, by a key or a sequence, and so may repeat it. */
  readonly named?: { readonly names: string[]; readonly outcomes: UnknownOutcomes } | undefined;
  /** One for each log. */
  readonly parts: readonly Conditions[];
}

/** The `named` of an append to these logs. Each log has its own names. */
export function namedIn(
  logs: readonly { readonly name: string }[],
  name: string | undefined,
  outcomes: UnknownOutcomes,
): DeliveryTerms["named"] {
  return name === undefined ? name : { names: logs.map((log) => `${log.name} ${name}`), outcomes };
}

/**
 * What follows a failed try:
 * - `retry`: pause, and send the same again.
 * - `renumber`: send it at once, with a new sequence unless it's named. No try can be applied.
 * - `rule-out`: use up its sequence (rule-out.ts), and call `ruledOut`.
 * - An error: the call ends with it.
 */
export type Verdict = "retry" | "renumber" | "rule-out" | ProglogError;

/** Why the client stops waiting for an append. */
export type Ending =
  | { readonly type: "aborted"; readonly reason: unknown }
  | { readonly type: "closed"; readonly what: "client" | "producer" }
  | { readonly type: "late"; readonly waitedMs: number; readonly last: ProglogError | undefined };

/** Refusals that a single call in a shared append may have caused. */
const ownFaults: ReadonlySet<string> = new Set(["record-too-large", "invalid-request"]);
/** These always keep their code, because loops, workers and producers with an id act on it. */
const keptCodes: ReadonlySet<string> = new Set([
  "cursor-moved",
  "cursor-taken",
  "unknown-cursor",
  "job-finished",
  "lease-lost",
  "sequence-too-old",
]);

export class Delivery {
  /** Only for an atomic append: the name of its newest try, whose id no later call then gets. */
  takeName: (() => AppendName) | undefined;
  readonly #terms: DeliveryTerms;
  #since = 0;
  #unsureCount = 0;
  #isUnderWay = false;

  constructor(terms: DeliveryTerms) {
    this.#terms = terms;
  }

  get isNamed(): boolean {
    return this.#terms.named !== undefined;
  }

  /** The `since` of an earlier call with the same name, if its outcome is unknown. */
  get #earlierSince(): number | undefined {
    const { named } = this.#terms;
    return named?.outcomes.sinceOf(named.names);
  }

  /** Notes the outcome that the program is told. */
  told(outcome: Outcome | null): void {
    const { named } = this.#terms;
    if (outcome === "applied") named?.outcomes.forget(named.names);
    else if (outcome !== "not_applied" && this.mayBeApplied)
      named?.outcomes.remember(named.names, this.#since);
  }

  /** A position that the cluster had reached before every try that may be applied. */
  get since(): number {
    return this.#since;
  }

  /** Number of tries that ended without saying whether they were applied. */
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

  /** Ends a try that decides nothing: a part of a series, or one whose stream is gone. */
  ended(outcome: Outcome | null): void {
    if (this.#isUnderWay && outcome === "unknown") this.#unsureCount += 1;
    this.#isUnderWay = false;
  }

  /**
   * Ends a try, or a step before it, with an error.
   *
   * @param newestSince That of the producer's highest sequence, if its appends can overtake.
   */
  failed(error: ProglogError, newestSince?: number): Verdict {
    const isForgotten = positionIn(error) !== undefined;
    const isOvertaken =
      error.code === "sequence-too-old" && !this.isNamed && newestSince !== undefined;
    if (isForgotten || isOvertaken) {
      // The outcome of this error is about earlier tries, and the client knows more about those.
      this.ended("not_applied");
      // An append with a newer `since` may have brought a forgotten producer back.
      const isRemembered = !isForgotten && newestSince === this.#since;
      const isRepeat = this.#earlierSince !== undefined;
      if (!isRemembered && (this.mayBeApplied || isRepeat)) return forgottenError(error);
      this.#unsureCount = 0;
      return "renumber";
    }
    this.ended(error.outcome);
    if (error.retryable || error.code === "outcome-unknown") return "retry";
    if (error.outcome === "applied") return error;
    if (!this.mayBeApplied || this.#isLasting(error)) return notApplied(error);
    // The program may use a name of its own again, so that must not be used up.
    return error.code === "key-changed" && !this.isNamed ? "rule-out" : unsure(error);
  }

  /**
   * True if no later try can meet the condition that has failed. Nor was an earlier try applied,
   * because a node recognizes a repeat before it checks conditions.
   */
  #isLasting({ code, fields }: ProglogError): boolean {
    const { expectedOffset, ifUnchanged } = this.#terms.parts[Number(fields["part"] ?? 0)] ?? {};
    if (code === "expected-offset-mismatch") return isAbove(fields["actualOffset"], expectedOffset);
    // A key can be without records again, after an erasure or a trim. So `null` is never passed.
    const condition = ifUnchanged?.find(({ key }) => key === fields["key"]);
    return code === "key-changed" && isAbove(fields["lastOffset"], condition?.lastOffset);
  }

  /** The call's error after the verdict `rule-out`. */
  ruledOut(error: ProglogError, isUsedUp: boolean): ProglogError {
    return isUsedUp ? error : unsure(error);
  }

  /** Notes that the cluster has promised that no try was applied, and none ever will be. */
  usedUp(): void {
    this.#unsureCount = 0;
    this.#isUnderWay = false;
  }

  /** True if the calls that share this append should go one by one, to find the one at fault. */
  maySplit(error: ProglogError): boolean {
    return !this.mayBeApplied && ownFaults.has(error.code);
  }

  /** The error for a call that ends without a verdict. Other calls may go on with the append. */
  givenUp(ending: Ending): ProglogError {
    const last = ending.type === "late" ? ending.last : undefined;
    const cause = ending.type === "aborted" ? ending.reason : last;
    const detail = `${whyOf(ending)}${last ? ` The last reason: ${last.message}` : ""}`;
    // After an unknown outcome, only a caller who has named the append can retry safely.
    const retryable = ending.type !== "closed" && (!this.mayBeApplied || this.isNamed);
    if (this.mayBeApplied) return new ProglogError("outcome-unknown", detail, { retryable, cause });
    const { code = "unavailable", fields = {} } = last?.outcome === "not_applied" ? last : {};
    return new ProglogError(code, detail, { outcome: "not_applied", retryable, cause, fields });
  }
}

/** Stands for the delivery of a call that isn't part of an append yet. */
export const unsent: Readonly<Pick<Delivery, "givenUp" | "mayBeApplied" | "told" | "takeName">> =
  new Delivery({ parts: [] });

/** The cluster's position, if the error says that the producer may be forgotten. */
export function positionIn({ code, fields: { position } }: ProglogError): number | undefined {
  return code === "sequence-too-old" && typeof position === "number" ? position : undefined;
}

/** The error for a call that was refused, although a try of it may be applied. */
export function unsure(cause: ProglogError): ProglogError {
  const keepsCode = cause.outcome === "unknown" || keptCodes.has(cause.code);
  if (keepsCode) return withOutcome(cause, "unknown");
  const detail = `An earlier try may or may not be in the log. ${cause.message}`;
  return new ProglogError("outcome-unknown", detail, { cause, fields: cause.fields });
}

function forgottenError(cause: ProglogError): ProglogError {
  const detail = "The append had no answer for so long that the cluster may have forgotten it.";
  return new ProglogError("outcome-unknown", detail, { cause });
}

function isAbove(actual: unknown, expected: number | null | undefined): boolean {
  return typeof actual === "number" && typeof expected === "number" && actual > expected;
}

function whyOf(ending: Ending): string {
  if (ending.type === "aborted") return "The call was aborted.";
  if (ending.type === "closed") return `The ${ending.what} is closed.`;
  return `The append was not acknowledged in ${Math.round(ending.waitedMs)} ms.`;
}
