/**
 * A log in memory with the cluster service of the same node, for tests of the HTTP server. Tests
 * set the state of both, such as no leader, no quorum or a full disk.
 */
import { randomUUID } from "node:crypto";

import { ProglogError } from "../../../src/common/errors.ts";
import type { LeaderHint } from "../../../src/common/errors.ts";
import { systemClock } from "../../../src/common/system.ts";
import { cursorError, unknownLog } from "../../../src/replica/refusals.ts";
import type {
  CursorDescription,
  CursorRequest,
  CursorsService,
  LogDescription,
} from "../../../src/service/api.ts";
import { MemoryLog } from "../../support/memory-log.ts";
import { servicesOf } from "../service/calls.ts";
import { ClusterWorld } from "../service/cluster-world.ts";

export { MemoryLog };

export type MemoryState = "leading" | "following" | "no-leader" | "no-quorum" | "disk-full";

/** The state of both services. At first, the node is the only member of its cluster. */
export class MemoryNode extends MemoryLog {
  readonly self: LeaderHint & { httpAddr: string };
  /** The node's cluster service, and what it sees of the cluster. */
  readonly world: ClusterWorld;
  /** The changes of cursors that were asked for. */
  readonly cursorRequests: CursorRequest[] = [];
  /** Named logs that were looked up so far. */
  logsAsked = 0;
  override batchCountMax = 500;
  #lookupsPaused = false;
  #state: MemoryState = "leading";

  constructor(name = "one") {
    super(name);
    this.self = { id: randomUUID(), name, rpcAddr: "127.0.0.1:1", httpAddr: "" };
    this.world = new ClusterWorld({ self: this.self, clock: systemClock, log: this });
    this.world.voters = [this.self];
  }

  get state(): MemoryState {
    return this.#state;
  }

  set state(state: MemoryState) {
    this.#state = state;
    const hasLeader = state !== "no-leader" && state !== "no-quorum";
    this.world.leaderId = hasLeader ? (this.leader ?? this.self).id : null;
    this.world.hasQuorum = state !== "no-quorum";
    this.world.isDiskLow = state === "disk-full";
  }

  follow(leader: LeaderHint): void {
    this.leader = leader;
    this.world.voters = [this.self, leader];
    this.state = "following";
  }

  lead(): LeaderHint {
    this.leader = undefined;
    this.state = "leading";
    return this.self;
  }

  pauseLookups(): void {
    this.#lookupsPaused = true;
  }

  resumeLookups(): void {
    this.#lookupsPaused = false;
    this.changed();
  }

  /** Waits as long as it takes to find a named log. */
  async lookUp(): Promise<void> {
    this.logsAsked += 1;
    await this.until(() => !this.#lookupsPaused);
  }

  override refuseUnconfirmed(): void {
    if (this.state !== "no-leader") return;
    throw new ProglogError("cannot-confirm", "There is no leader to confirm the end of the log.");
  }

  override refuseWrite(): void {
    switch (this.state) {
      case "leading":
      case "following":
        super.refuseWrite();
        return;
      case "no-leader":
        throw new ProglogError("no-leader", "An election is under way.");
      case "no-quorum":
        throw new ProglogError("no-quorum", "Fewer than half of the voters can be reached.");
      case "disk-full":
        throw new ProglogError("disk-full", "The disk of the leader is full.");
    }
  }
}

/** What the node gives its HTTP server. */
export function memoryServices(node: MemoryNode) {
  return servicesOf(node.world, { logs: memoryLogs(node), cursors: memoryCursors(node) });
}

/**
 * The logs `default` and `orders`, which share their records. Finding one fails while there is no
 * leader. The answer to a request that creates a log is always lost.
 */
function memoryLogs(node: MemoryNode) {
  const find = async (name: string): Promise<LogDescription> => {
    await node.lookUp();
    node.refuseUnconfirmed();
    if (name !== "default" && name !== "orders") throw unknownLog(`There is no log ${name}.`);
    const { startOffset, endOffset } = node;
    const kept = { bytes: 0, retentionBytes: 0, retentionMs: 0 };
    return Promise.resolve({
      name,
      id: name === "orders" ? 1 : 0,
      startOffset,
      endOffset,
      ...kept,
    });
  };
  const put = async (): Promise<never> =>
    Promise.reject(new ProglogError("outcome-unknown", "The leader didn't answer in time."));
  return { find, put, records: () => node, newProducerId: () => `~${randomUUID()}` };
}

/** The cursor `till`, at the start of each log. Requests to change it are only noted. */
function memoryCursors(node: MemoryNode): CursorsService {
  const find = async (log: string, name: string): Promise<CursorDescription> => {
    node.refuseUnconfirmed();
    if (name !== "till") throw cursorError({ row: undefined, fault: "unknown" });
    const free = { holder: null, epoch: 0, movedAt: new Date(0).toISOString() };
    return Promise.resolve({ log, name, id: 1, offset: 0, lag: node.endOffset, ...free });
  };
  const list = async (log: string): Promise<CursorDescription[]> => [await find(log, "till")];
  const change = async (request: CursorRequest): Promise<CursorDescription> => {
    node.cursorRequests.push(request);
    return find(request.log, request.name);
  };
  const listAll = async () => ({ cursors: await list("default"), next: null });
  const share = async () => Promise.reject(cursorError({ row: undefined, fault: "unknown" }));
  return { find, list, listAll, change, share };
}
