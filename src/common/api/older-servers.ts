/**
 * Keeps what is new in release 0.4.0 away from older servers. Clients, gateways and relaying nodes
 * each check their next hop, so the whole way to the leader is checked.
 *
 * Invariant: a newer request that meets an older server changes nothing, and fails with
 * `unsafe-change`.
 */
import { ProglogError } from "../errors.js";
import { eventsIn, operations } from "./operations.js";
import type { In, Name, Out } from "./operations.js";

/** True if release 0.3.0 lacks the call, or a state or setting in it. */
export function isNewer<N extends Name>(name: N, request: In<N>): boolean {
  const { isNewer: rule = false } = operations[name];
  return typeof rule === "function" ? rule(request) : rule;
}

export function olderServerError(cause?: unknown): ProglogError {
  const detail = "A node or gateway runs an older release, which lacks this feature. Upgrade it.";
  return new ProglogError("unsafe-change", detail, { retryable: false, cause });
}

/** Calls one server over gRPC. */
type Send<N extends Name> = <M extends N | "takeTicket" | "checkJobOptions">(
  name: M,
  request: In<M>,
) => Promise<Out<M>>;

/**
 * Makes a call over gRPC, where an older server ignores the fields that it doesn't know. So before
 * such fields are sent, the server must hand out a ticket. That works only if it's new, and its
 * leader is too.
 *
 * @throws ProglogError `unsafe-change`; what `send` throws.
 */
export async function sendUnlessOlder<N extends Name>(
  name: N,
  request: In<N>,
  send: Send<N>,
): Promise<Out<N>> {
  if (!isNewer(name, request)) return send(name, request);
  const { isNewer: rule, kind, jobOptionsLog } = operations[name];
  const log = jobOptionsLog?.(request);
  try {
    if (rule !== true) await send("takeTicket", {}).catch(kind === "write" ? unsent : undefined);
    const known = log === undefined ? log : await send("checkJobOptions", { log }).catch(unsent);
    if (eventsIn(request) !== undefined && known?.hasEvents !== true) throw olderServerError();
    return await send(name, request);
  } catch (error) {
    throw isUnknown(error) ? olderServerError(error) : error;
  }
}

/** True if a server lacks the method, or the state that selects jobs by error (wire/queues.ts). */
function isUnknown(error: unknown): boolean {
  if (!(error instanceof ProglogError)) return false;
  const { code, message } = error;
  return (
    code === "not-found" ||
    (code === "invalid-request" && message.includes("state must be dead or"))
  );
}

/** Throws the error of a call that had to come before a change, as the error of that change. */
export function unsent(cause: unknown): never {
  if (!(cause instanceof ProglogError)) throw cause;
  const { code, message, retryable, fields } = cause;
  throw new ProglogError(code, message, { outcome: "not_applied", retryable, fields, cause });
}
