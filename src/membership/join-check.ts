/**
 * Checks that the addresses of `--join` lead to this node's own cluster (ADR-0125).
 *
 * A node that has once run alone has a cluster of its own, and so has each copy of its directory.
 * Such a node needs nobody's vote, so it would acknowledge appends that no other node gets.
 *
 * Invariant: an address that doesn't answer, or whose node has no cluster yet, never stops a node.
 */
import type { Clock, Timer } from "../common/clock.ts";
import type { Logger } from "../observability/logger.ts";
import type { Member } from "../raft/index.ts";
import type { NodeIdentity } from "../service/api.ts";
import { waitFor } from "../service/waiting.ts";

export interface JoinCheckParts {
  readonly clock: Clock;
  readonly logger: Pick<Logger, "warn">;
  readonly self: Member;
  /** The addresses of `--join`. */
  readonly join: readonly string[];
  /** All addresses that an entry of `--join` stands for. Never rejects. */
  readonly resolve: (address: string) => Promise<readonly string[]>;
  readonly identify: (rpcAddr: string) => Promise<NodeIdentity>;
  readonly clusterId: () => string | null;
  /** True if a conflict stops the node now. Otherwise, the node only reports it. */
  readonly mustStop: () => boolean;
  readonly onFailed: (error: Error) => void;
}

/** How long a start waits for the first answers. A later answer still stops the node. */
const startWaitMsMax = 1000;
/** The pause between two looks doubles, up to the limit for a node that would stop, or report. */
const pauseMs = { min: 500, stoppingMax: 5000, reportingMax: 60_000 };

export class JoinCheck {
  readonly #parts: JoinCheckParts;
  #timer: Timer | undefined;
  /** The addresses at which the last look has found a conflict. */
  #reported: readonly string[] = [];
  #failure: Error | undefined;
  #isStopped = false;

  constructor(parts: JoinCheckParts) {
    this.#parts = parts;
  }

  /** Call this before the node listens. @throws Error if the node must not start. */
  async start(): Promise<void> {
    const { join, clock, mustStop } = this.#parts;
    if (join.length === 0) return;
    const first = this.#look(pauseMs.min);
    if (mustStop()) await waitFor(clock, first, { timeoutMs: startWaitMsMax });
    if (this.#failure !== undefined) throw this.#failure;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #look(nextMs: number): Promise<void> {
    const { join, resolve, self, clock, clusterId, mustStop, identify } = this.#parts;
    const found: string[] = [];
    const ask = async (address: string): Promise<void> => {
      if (this.#isStopped || address === self.rpcAddr) return;
      // A node that is down or refuses this one proves nothing.
      const other = await identify(address).catch(() => undefined);
      if (other !== undefined && this.#judge(address, other) === "conflict") found.push(address);
    };
    const askAll = async (entry: string) => Promise.all((await resolve(entry)).map(ask));
    if (clusterId() !== null) await Promise.all(join.map(askAll));
    this.#reported = found;
    if (this.#isStopped) return;
    const waitMs = Math.min(nextMs, mustStop() ? pauseMs.stoppingMax : pauseMs.reportingMax);
    this.#timer = clock.setTimer(waitMs, () => void this.#look(2 * waitMs));
  }

  #judge(address: string, other: NodeIdentity): "conflict" | "fine" {
    const { self, clusterId, mustStop, onFailed, logger } = this.#parts;
    const conflict = conflictOf({ clusterId: clusterId(), member: self }, other);
    if (conflict === undefined || this.#isStopped) return "fine";
    const reason = `--join leads to ${other.member.name} at ${address}, which ${conflict}.`;
    if (mustStop()) {
      this.#failure ??= new Error(
        `${reason} This node is the only member of its own cluster, so no other node would get ` +
          "its records. To make it join, give it an empty --data-dir, and no --bootstrap. " +
          "To keep its records, start it without --join.",
      );
      onFailed(this.#failure);
    } else if (!this.#reported.includes(address)) {
      logger.warn({ address, reason }, "join-leads-elsewhere");
    }
    return "conflict";
  }
}

/** What is wrong with the other node, as the end of a sentence. */
function conflictOf(own: NodeIdentity, { clusterId, member }: NodeIdentity): string | undefined {
  if (clusterId !== null && clusterId !== own.clusterId)
    return `belongs to another cluster (${clusterId})`;
  // A node that reaches itself under another address gets its own description.
  const fields = ["name", "rpcAddr", "httpAddr"] as const;
  if (member.id !== own.member.id || fields.every((one) => member[one] === own.member[one]))
    return undefined;
  return `has this node's id (${member.id}), because a data directory was copied`;
}
