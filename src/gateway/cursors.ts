/**
 * The cursors of a cluster as a gateway serves them. Every answer comes from a member, and only the
 * leader changes a cursor.
 */
import type { CursorDescription, CursorRequest, CursorsService } from "../service/api.js";
import type { GatewayLogs } from "./logs.js";
import type { GatewayMembers } from "./members.js";
import type { PeerCalls } from "../service/peer-calls.js";

export interface GatewayCursorsParts {
  readonly logs: Pick<GatewayLogs, "ask">;
  readonly members: GatewayMembers;
  readonly peers: Pick<PeerCalls, "changeCursor">;
}

export class GatewayCursors implements CursorsService {
  readonly #parts: GatewayCursorsParts;

  constructor(parts: GatewayCursorsParts) {
    this.#parts = parts;
  }

  async list(log: string, logId?: number): Promise<readonly CursorDescription[]> {
    return this.#parts.logs.ask(async (node, limits) =>
      node.listCursors(log, { ...limits, logId }),
    );
  }

  async find(log: string, name: string, logId?: number): Promise<CursorDescription> {
    return this.#parts.logs.ask(async (node, limits) =>
      node.findCursor(log, name, { ...limits, logId }),
    );
  }

  async change(request: CursorRequest, signal?: AbortSignal): Promise<CursorDescription> {
    const { members, peers } = this.#parts;
    return members.onLeader(async (leader) => peers.changeCursor(leader, request, signal));
  }
}
