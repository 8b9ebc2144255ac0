/**
 * Turns the errors of gRPC calls into `ProglogError`s.
 *
 * If no node described the error, only the gRPC status is known. The outcome of a write is then
 * `not_applied` only if the status is a refusal, or if the write certainly wasn't sent.
 */
import { status } from "@grpc/grpc-js";
import type { ServiceError } from "@grpc/grpc-js";

import { ProglogError } from "../common/errors.ts";
import type { ErrorCode } from "../common/errors.ts";
import { describedError, isServiceError, noAnswerText } from "./described-error.ts";

/**
 * Statuses that a retry wouldn't change. If no node described the error, any other status is
 * treated as a broken connection, because grpc-js reports several statuses when a connection
 * breaks.
 */
const finalStatuses: Readonly<Partial<Record<number, ErrorCode>>> = {
  [status.INVALID_ARGUMENT]: "invalid-request",
  [status.PERMISSION_DENIED]: "permission-denied",
  [status.UNAUTHENTICATED]: "unauthenticated",
  [status.UNIMPLEMENTED]: "not-found",
};

/** The HTTP statuses with which a proxy refuses a request, without passing it on. */
const pageStatuses: Readonly<Partial<Record<number, status>>> = {
  401: status.UNAUTHENTICATED,
  403: status.PERMISSION_DENIED,
  404: status.UNIMPLEMENTED,
  405: status.UNIMPLEMENTED,
  501: status.UNIMPLEMENTED,
};
const pageText = "A proxy has answered with the HTTP status";
/** The details of a call that HTTP/2 says wasn't processed. */
export const unprocessedText = "The connection has refused the request without processing it";

/** How a call ends whose answer isn't gRPC. */
export function statusOfPage(httpStatus: number): Pick<ServiceError, "code" | "details"> {
  const details = `${pageText} ${httpStatus}`;
  if (httpStatus !== 413) return { code: pageStatuses[httpStatus] ?? status.UNAVAILABLE, details };
  return { code: status.RESOURCE_EXHAUSTED, details: `${details}: larger than it allows` };
}

/** The failure of gRPC behind an error, unless a node has described it. */
function undescribedIn(error: unknown): ServiceError | undefined {
  if (error instanceof ProglogError) return undescribedIn(error.cause);
  return isServiceError(error) && describedError(error) === undefined ? error : undefined;
}

/** True if a proxy has refused the method. Nothing was applied. */
export function isMethodBlocked(error: unknown): boolean {
  if (error instanceof ProglogError && error.outcome === "unknown") return false;
  return finalStatuses[undescribedIn(error)?.code ?? status.OK] !== undefined;
}

/** Like `isMethodBlocked`, but also true for other pages and resets, whose outcome is unknown. */
export function mayBeMethodBlocked(error: unknown): boolean {
  const { details = "" } = undescribedIn(error) ?? {};
  // These statuses are about a node behind the proxy, not about the method.
  const isOwnPage = details.startsWith(pageText) && !/50[234]$/.test(details);
  return isMethodBlocked(error) || isOwnPage || details.startsWith("Received RST");
}

/** True if there was no answer in time. Either side may be the first to notice the timeout. */
export function isTimeout(thrown: ServiceError): boolean {
  return thrown.code === status.DEADLINE_EXCEEDED && describedError(thrown) === undefined;
}

/** True if the request certainly never left this process, or was refused unprocessed. */
function wasNeverSent({ code, details }: ServiceError): boolean {
  if (details === unprocessedText || details.startsWith("Failed to start HTTP/2")) return true;
  // The text matched below comes only from grpc-js in this process. A server that runs out of time
  // sends a different text.
  const isOwnDeadline = /^Deadline exceeded after /.test(details);
  if (isOwnDeadline) return !details.includes("remote_addr=");
  const isEarly = /No connection established|Name resolution failed|Waiting for LB pick/;
  return code === status.UNAVAILABLE && isEarly.test(details);
}

/**
 * Turns what a call threw into a `ProglogError`.
 *
 * @param call `write` if the call changes something. If the connection breaks, the outcome of such
 *   a call is unknown, unless it certainly wasn't sent.
 */
export function fromServiceError(
  thrown: unknown,
  call: "read" | "write" = "write",
  address?: string,
): ProglogError {
  if (thrown instanceof ProglogError) return thrown;
  const described = describedError(thrown);
  if (described !== undefined) return maskForeignCluster(described);
  if (!isServiceError(thrown)) return ProglogError.from(thrown);
  const { code, details } = thrown;
  if (code === status.RESOURCE_EXHAUSTED && details.includes("larger than")) {
    return new ProglogError("record-too-large", details, { cause: thrown });
  }
  if (code === status.RESOURCE_EXHAUSTED && call === "read") {
    const detail = "The node has ended the call, because other calls need its memory.";
    return new ProglogError("overloaded", detail, { outcome: null, cause: thrown });
  }
  const final = finalStatuses[code];
  if (final === "not-found" && call === "write")
    return new ProglogError(final, details, { outcome: "not_applied", cause: thrown });
  if (final !== undefined) return new ProglogError(final, details, { cause: thrown });
  const detail = noAnswerText(details, address);
  if (call === "read") {
    return new ProglogError("unavailable", detail, { outcome: null, cause: thrown });
  }
  const isUnsent = wasNeverSent(thrown);
  return new ProglogError(isUnsent ? "unavailable" : "outcome-unknown", detail, { cause: thrown });
}

/**
 * Converts the error to `unavailable` if the call was refused by a node of another cluster. That
 * node has taken over a member's address. The request itself is fine, and may be sent again.
 */
export function maskForeignCluster(error: ProglogError): ProglogError {
  const isForeign = error.code === "wrong-cluster" && "callerClusterId" in error.fields;
  if (!isForeign) return error;
  return new ProglogError("unavailable", error.message, { fields: error.fields, cause: error });
}

/** The caller isn't allowed to make a call. Other nodes would refuse the call too. */
export type Refusal = ProglogError & { readonly code: "unauthenticated" | "permission-denied" };

export function isRefusal(error: unknown): error is Refusal {
  if (!(error instanceof ProglogError)) return false;
  return error.code === "unauthenticated" || error.code === "permission-denied";
}

/**
 * Converts the error to `unavailable` if another node has refused this node's call. This node makes
 * the call on behalf of a client. That client has the necessary permission, so it must not see a
 * refusal. The error may go away by itself, for example while the nodes get a new access file.
 */
export function withoutRefusal(error: ProglogError): ProglogError {
  // The field `log` names a log that the client may not use, which only the leader could know.
  if (!isRefusal(error) || "log" in error.fields) return error;
  const remedy = "Use the same access file and CA certificate on all nodes.";
  const detail = `Another node refuses this one. ${error.message} ${remedy}`;
  return new ProglogError("unavailable", detail, { cause: error });
}

/** The cluster of a node that has refused a call because it was meant for another cluster. */
export function foreignClusterIn(error: unknown): string | undefined {
  if (!(error instanceof ProglogError) || !("callerClusterId" in error.fields)) return undefined;
  const { clusterId } = error.fields;
  return typeof clusterId === "string" ? clusterId : undefined;
}
