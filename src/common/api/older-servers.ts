/**
 * Keeps a request away from servers below the API version (level) that it needs (ADR-0108).
 * Clients, gateways and relaying nodes each check their next hop, so the whole way to the leader is
 * checked.
 *
 * A server refuses a call that it lacks, and over HTTP also a field. Over gRPC it ignores unknown
 * fields, so it's asked for its level first. The answer is never remembered, because the next
 * request may reach another server at the same address.
 *
 * Invariant: a request that meets an older server changes nothing, and fails with `unsafe-change`.
 */
import { ProglogError } from "../errors.js";
import { operations } from "./operations.js";
import type { In, Name, Out } from "./operations.js";
import {
  lacksErrorState,
  lacksField,
  suitsUnversionedServer,
  ticketApiVersion,
} from "./release-probes.js";

export function olderServerError(cause?: unknown): ProglogError {
  const detail = "A node or gateway runs an older release, which lacks this feature. Upgrade it.";
  return new ProglogError("unsafe-change", detail, { retryable: false, cause });
}

/** True if the error says that the server lacks the call, or a part of the request. */
export function isOlderRefusal(name: Name, error: unknown): boolean {
  if (operations[name].needs === undefined || !(error instanceof ProglogError)) return false;
  const lacksCall = error.code === "not-found" || error.code === "method-not-allowed";
  return lacksCall || lacksErrorState(error);
}

/** The same for HTTP, whose servers also refuse unknown fields. */
export function isOlderHttpRefusal<N extends Name>(
  name: N,
  request: In<N>,
  error: unknown,
): boolean {
  return isOlderRefusal(name, error) || (fieldLevel(name, request) > 0 && lacksField(error));
}

/** The level that the fields of a request need; 0 if any server with the call knows them. */
function fieldLevel<N extends Name>(name: N, request: In<N>): number {
  const { needs } = operations[name];
  const level = typeof needs === "function" ? needs(request) : 0;
  return level >= ticketApiVersion ? level : 0;
}

/** Calls one server over gRPC. */
type Send<N extends Name> = <M extends N | "takeTicket" | "checkJobOptions">(
  name: M,
  request: In<M>,
) => Promise<Out<M>>;

/**
 * Makes a call over gRPC, unless a server on its way would ignore a part of it.
 *
 * @throws ProglogError `unsafe-change`; what `send` throws.
 */
export async function sendUnlessOlder<N extends Name>(
  name: N,
  request: In<N>,
  send: Send<N>,
): Promise<Out<N>> {
  const needs = fieldLevel(name, request);
  try {
    if (needs > 0) {
      const asking = requireLevel(request, needs, send);
      await (operations[name].kind === "write" ? asking.catch(unsent) : asking);
    }
    return await send(name, request);
  } catch (error) {
    throw isOlderRefusal(name, error) ? olderServerError(error) : error;
  }
}

/** The level comes with a ticket, which is relayed to the leader and changes nothing there. */
async function requireLevel(request: In<Name>, needs: number, send: Send<never>): Promise<void> {
  const { level } = await send("takeTicket", {});
  const isEnough =
    level === undefined
      ? await suitsUnversionedServer(request, needs, async (log) =>
          send("checkJobOptions", { log }),
        )
      : level >= needs;
  if (!isEnough) throw olderServerError();
}

/** Throws the error of a call that had to come before a change, as the error of that change. */
export function unsent(cause: unknown): never {
  if (!(cause instanceof ProglogError)) throw cause;
  const { code, message, retryable, fields } = cause;
  throw new ProglogError(code, message, { outcome: "not_applied", retryable, fields, cause });
}
