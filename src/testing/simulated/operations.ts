/**
 * Carries an operation over the simulated network, for clients and for nodes. Request and answer go
 * through their gRPC messages, so they are copied and checked as on a real connection.
 */
import type { NodeCore } from "../../agent/node-core.ts";
import { isLocal } from "../../common/api/operations.ts";
import type { In, Name, Operation, Out } from "../../common/api/operations.ts";
import { ProglogError } from "../../common/errors.ts";
import { everyLog } from "../../security/log-scope.ts";
import { bindings } from "../../wire/bindings.ts";
import { callerGone } from "./stream.ts";
import type { SimulatedStream } from "./stream.ts";

interface OperationCall<N extends Name> {
  readonly name: N;
  readonly request: In<N>;
  readonly isForwarded: boolean;
}

/**
 * Runs an operation at a node.
 *
 * @param stream Tells the node if the caller gives up, as gRPC does when a call is cancelled.
 * @param send Runs the work at the node. Rejects if the caller gives up.
 */
export async function callOver<N extends Name>(
  stream: SimulatedStream,
  { name, request, isForwarded }: OperationCall<N>,
  send: (work: (core: NodeCore) => Promise<Buffer>) => Promise<Buffer>,
): Promise<Out<N>> {
  const { encodeRequest, decodeRequest, encodeAnswer, decodeAnswer } = bindings[name];
  const received = decodeRequest(encodeRequest(request));
  const gone = new AbortController();
  const context = { scope: everyLog, signal: gone.signal, isForwarded };
  let isAnswered = false;
  const work = async ({ call }: NodeCore): Promise<Buffer> =>
    call(name, received(isLocal(request)), context)
      .then(encodeAnswer)
      .finally(() => (isAnswered = true));
  const answer = await send(work).catch((error: unknown) => {
    if (!isAnswered) stream.tell(() => gone.abort(callerGone()));
    throw error;
  });
  return decodeAnswer(answer)();
}

/** The error of a call without an answer. A write may have been applied. */
export function unanswered(kind: Operation["kind"], detail: string, cause?: unknown): ProglogError {
  if (kind === "write") return new ProglogError("outcome-unknown", detail, { cause });
  return new ProglogError("unavailable", detail, { outcome: null, cause });
}
