/** Calls for tests: the real one of a node over fake services, and a fake one for its peers. */
import type { In, Name, Out } from "../../../src/common/api/operations.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import { everyLog } from "../../../src/security/log-scope.ts";
import { nodeCall } from "../../../src/service/handlers.ts";
import type { NodeServices } from "../../../src/service/handlers.ts";
import { leaderHint } from "../../../src/service/leader.ts";
import type { PeerCalls, PeerRequestOptions } from "../../../src/service/peer-calls.ts";
import { Tickets } from "../../../src/service/tickets.ts";

/** The context of a caller who may use all logs. */
export const anybody = { scope: everyLog };

/** What other nodes answer to the operations that a test expects. */
export type Answers = {
  [N in Name]?: (request: In<N>, rpcAddr: string, terms?: PeerRequestOptions) => Promise<Out<N>>;
};

/** Calls to other nodes. An operation without an answer fails with `unavailable`. */
export function answering(answers: Answers): PeerCalls["call"] {
  return async (rpcAddr, name, request, terms) => {
    const answer = answers[name];
    if (answer === undefined) throw new ProglogError("unavailable", `Nobody answers ${name}.`);
    return answer(request, rpcAddr, terms);
  };
}

/** Only those methods of the services that a test needs. */
export type SomeServices = Partial<Pick<NodeServices, "logNameOf">> & {
  readonly [Service in "logs" | "cursors"]?: Partial<NodeServices[Service]>;
};

/** What a node gives its servers. */
export function servicesOf(
  node: { readonly replica: Replica; readonly peers: Pick<PeerCalls, "call"> } & Partial<
    Pick<NodeServices, "cluster">
  >,
  some: SomeServices,
) {
  const { replica, peers, cluster } = node;
  const tickets = new Tickets(replica);
  const catchUp = { beforeLookup: async () => undefined, beforeList: async () => undefined };
  const services = {
    logNameOf: () => undefined,
    cluster,
    tickets,
    catchUp,
    cleaning: { withPass: (log) => log },
    ...some,
  } as NodeServices;
  const otherLeader = () => (replica.isLeader ? undefined : leaderHint(replica));
  return { ...services, call: nodeCall(services, { otherLeader, peers }) };
}
