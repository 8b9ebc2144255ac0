/**
 * Hedges an overdue read: sends copies to the load balancer, which may route them to other nodes.
 * The first to finish wins. core/liveness-probe.ts decides when a copy may help.
 *
 * Invariants: a change never gets a copy. No copy outlives the first request.
 */
import { linkedAbort } from "../../common/abort.js";
import { operations, waitMsOf } from "../../common/api/operations.js";
import type { LivenessProbe } from "../core/liveness-probe.js";
import type { CallLimits, NodeCalls } from "./node-calls.js";

/** Returns the same calls, with hedged reads if the address is that of a load balancer. */
export function hedged(node: NodeCalls, probe: LivenessProbe): NodeCalls {
  const { address } = node;
  if (!probe.isBalanced(address)) return node;
  const race = async <T>(limits: CallLimits, ask: (one: CallLimits) => Promise<T>): Promise<T> => {
    const ends: (() => void)[] = [];
    return new Promise<T>((resolve, reject) => {
      const send = (): void => {
        const own = linkedAbort(limits.signal);
        ends.push(() => own.end());
        ask({ ...limits, signal: own.signal, isCopy: ends.length > 1 }).then(resolve, reject);
      };
      send();
      ends.push(probe.hedge(address, send));
    }).finally(() => {
      for (const end of ends) end();
    });
  };
  return {
    address,
    produceBatch: () => node.produceBatch(),
    consumeBatches: (request) => node.consumeBatches(request),
    read: async (request, limits) => race(limits, async (one) => node.read(request, one)),
    call: async (name, request, limits) =>
      operations[name].kind === "read" && waitMsOf(name, request) === 0
        ? race(limits, async (one) => node.call(name, request, one))
        : node.call(name, request, limits),
  };
}
