/**
 * What one Kafka request adds to the audit trail: its changes, and at most one refusal.
 *
 * Handlers also ask for rights to filter lists. So a request counts as refused only if its answer
 * says so.
 */
import type { Right } from "../security/access.js";
import type { Deed } from "../security/audit.js";
import type { Session } from "./session.js";
import { codes } from "./wire/codes.js";

const refusals: readonly unknown[] = [
  codes.topicAuthorizationFailed,
  codes.groupAuthorizationFailed,
  codes.clusterAuthorizationFailed,
];
/** After these, the change may have been made. */
const unknowns: readonly number[] = [
  codes.requestTimedOut,
  codes.coordinatorNotAvailable,
  codes.unknownServerError,
];

export class CallAudit {
  readonly #session: Session;
  readonly #operation: string;
  /** Set once the handler has found that a right is missing. */
  #lacked: Omit<Deed, "operation"> | undefined;

  constructor(session: Session, operation: string) {
    this.#session = session;
    this.#operation = operation;
  }

  may(right: Right, topic?: string): boolean {
    const may = this.#session.may(right, topic);
    if (!may && this.#lacked?.log === undefined) this.#lacked = { log: topic };
    return may;
  }

  noteChange(what: Omit<Deed, "operation">, errorCode: number): void {
    if (refusals.includes(errorCode)) this.#lacked = what;
    else this.#session.visit.note({ operation: this.#operation, ...what }, resultOf(errorCode));
  }

  /** A producer that wants no answers learns of a refusal by `close`. */
  noteAnswer(answer: unknown): void {
    if (this.#lacked === undefined || (answer !== "close" && !hasRefusal(answer))) return;
    this.#session.visit.note({ operation: this.#operation, ...this.#lacked }, "permission-denied");
  }
}

function resultOf(errorCode: number): string {
  if (errorCode === codes.none) return "ok";
  const name = Object.entries(codes).find(([, code]) => code === errorCode)?.[0];
  if (name === undefined || unknowns.includes(errorCode)) return "unknown";
  return name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

function hasRefusal(part: unknown): boolean {
  if (typeof part !== "object" || part === null || ArrayBuffer.isView(part)) return false;
  return refusals.includes(Reflect.get(part, "errorCode")) || Object.values(part).some(hasRefusal);
}
