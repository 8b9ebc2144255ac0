/**
 * What one Kafka request adds to the audit trail: its changes, and at most one refusal.
 *
 * Handlers also check permissions to filter lists. So a request counts as refused only if its
 * answer says so.
 */
import { ProglogError } from "../common/errors.ts";
import type { Right } from "../security/access.ts";
import type { AuditEvent } from "../security/audit.ts";
import type { Permissions } from "../security/permissions.ts";
import { hasCode } from "./retried-codes.ts";
import type { Session } from "./session.ts";
import { codes } from "./wire/codes.ts";

const refusals: ReadonlySet<number> = new Set([
  codes.topicAuthorizationFailed,
  codes.groupAuthorizationFailed,
  codes.clusterAuthorizationFailed,
]);
/** After these, the change may have been made. */
const unknowns: readonly number[] = [
  codes.requestTimedOut,
  codes.coordinatorNotAvailable,
  codes.unknownServerError,
];

/** The permission without which an API refuses a topic. The others mostly show less. */
const neededRights: Readonly<Record<string, Right>> = {
  Fetch: "read",
  ListOffsets: "read",
  OffsetCommit: "read",
  DescribeConfigs: "read",
  Produce: "write",
  OffsetDelete: "write",
  DeleteGroups: "write",
  CreateTopics: "admin",
  CreatePartitions: "admin",
  DeleteTopics: "admin",
  DeleteRecords: "admin",
  AlterConfigs: "admin",
  IncrementalAlterConfigs: "admin",
};

export class CallAudit {
  readonly #session: Session;
  readonly #operation: string;
  /** Set once the handler has found that a permission is missing. */
  #lacked: Omit<AuditEvent, "operation"> | undefined;

  constructor(session: Session, operation: string) {
    this.#session = session;
    this.#operation = operation;
    session.auth.rehearse(checkSignIn, { operation: "SaslAuthenticate" });
  }

  may(right: Right, topic?: string): boolean {
    const may = this.#session.may(right, topic);
    if (!may && this.#lacked?.log === undefined) this.#lacked = { log: topic };
    if (may && neededRights[this.#operation] === right) this.#rehearse(right, topic);
    return may;
  }

  noteChange(what: Omit<AuditEvent, "operation">, errorCode: number, mayBeRoutine = false): void {
    const [{ auth, id }, operation] = [this.#session, this.#operation];
    // It has created a topic on demand.
    if (operation === "Metadata") this.#rehearse("admin", what.log);
    if (refusals.has(errorCode)) this.#lacked = what;
    else auth.note({ operation, ...what }, resultOf(errorCode), mayBeRoutine ? id : undefined);
  }

  #rehearse(right: Right, log: string | undefined): void {
    this.#session.auth.rehearse(
      (pass) =>
        log === undefined ? pass.scopeOf(right).checkWhole() : pass.scopeOf(right).check(log),
      { operation: this.#operation, log },
    );
  }

  /** A producer that wants no answers learns of a refusal by `close`. */
  noteAnswer(answer: unknown): void {
    if (this.#lacked === undefined || (answer !== "close" && !hasCode(answer, refusals))) return;
    this.#session.auth.note({ operation: this.#operation, ...this.#lacked }, "permission-denied");
  }
}

function checkSignIn({ refusal, isNarrowed }: Permissions): void {
  if (refusal !== undefined) throw refusal;
  if (isNarrowed)
    throw new ProglogError("unauthenticated", "A narrowed token can't be used on the Kafka port.");
}

function resultOf(errorCode: number): string {
  if (errorCode === codes.none) return "ok";
  const name = Object.entries(codes).find(([, code]) => code === errorCode)?.[0];
  if (name === undefined || unknowns.includes(errorCode)) return "unknown";
  return name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
