/**
 * Promotes learners, spreads voters over zones and removes dead members automatically. The leader
 * checks the members regularly, and makes one change at a time by the rules of voters.ts.
 *
 * A member counts as dead only if this node hasn't heard from it for the configured time. For all
 * of that time, this node must have been the leader and must have known the member. What an earlier
 * leader heard doesn't count, and a new member gets the same time to make contact. If this node's
 * process is suspended, the time starts from zero for all members when the process resumes.
 */
import type { Clock } from "../common/clock.ts";
import type { Logger } from "../observability/logger.ts";
import type { NodeId, RaftStatus } from "../raft/index.ts";
import type { Replica } from "../replica/replica.ts";
import type { Transport } from "../replica/transport.ts";
import { nextChanges } from "./voters.ts";
import type { VoterRules } from "./voters.ts";

export interface AutopilotParts {
  readonly replica: Pick<Replica, "status" | "changeConfiguration" | "background">;
  readonly transport: Pick<Transport, "lastContact">;
  readonly clock: Clock;
  readonly rules: VoterRules;
  /** A member that this node hasn't heard from for this long counts as dead; 0 means never. */
  readonly deadServerAfterMs: number;
  readonly intervalMs: number;
  readonly logger: Pick<Logger, "info">;
}

/**
 * If this many intervals pass between two checks, the process was probably suspended, and couldn't
 * hear anyone. A slow membership change delays the next check too. The two cases look the same, so
 * both count as a suspension.
 */
const gapIntervals = 10;

const events = {
  promote: "learner-promoted",
  demote: "voter-replaced",
  remove: "dead-member-removed",
} as const;

export class Autopilot {
  readonly #parts: AutopilotParts;
  readonly #stopping = new AbortController();
  /** The term at the last check. */
  #term = 0;
  /** Time of the last check. */
  #lastCheckMs: number | undefined;
  /** For each member, the monotonic time since which this node has been leader and known it. */
  #memberSince = new Map<NodeId, number>();

  constructor(parts: AutopilotParts) {
    this.#parts = parts;
  }

  start(): void {
    const { replica, intervalMs } = this.#parts;
    const { signal } = this.#stopping;
    const task = replica.background.task({ name: "changing the members automatically", signal });
    void task.periodic({ intervalMs }, async () => this.#check());
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** @throws ProglogError if a change is refused. The next check decides again. */
  async #check(): Promise<void> {
    const { replica, rules, logger } = this.#parts;
    const status = replica.status();
    this.#noteTime(status);
    if (!status.isReady) return;
    for (const change of nextChanges(status, this.#dead(status), rules)) {
      await replica.changeConfiguration(change);
      logger.info({ memberId: change.id }, events[change.type]);
    }
  }

  #noteTime({ role, term, configuration: { voters, learners } }: RaftStatus): void {
    const { clock, intervalMs } = this.#parts;
    const now = clock.now();
    const wasSuspended = now - (this.#lastCheckMs ?? now) > gapIntervals * intervalMs;
    // A node that has lost leadership can't regain it in the same term. So if the term is the same,
    // the node has led all the time.
    if (wasSuspended || term !== this.#term) this.#memberSince.clear();
    this.#lastCheckMs = now;
    this.#term = term;
    if (role !== "leader") return;
    const known = this.#memberSince;
    this.#memberSince = new Map(
      [...voters, ...learners].map(({ id }) => [id, known.get(id) ?? now]),
    );
  }

  #dead({ id: self, configuration }: RaftStatus): Set<NodeId> {
    const { deadServerAfterMs: timeoutMs, transport, clock } = this.#parts;
    if (timeoutMs === 0) return new Set();
    const now = clock.now();
    const isDead = (id: NodeId): boolean => {
      const heard = transport.lastContact(id) ?? -Infinity;
      return id !== self && now - Math.max(heard, this.#memberSince.get(id) ?? now) >= timeoutMs;
    };
    const members = [...configuration.voters, ...configuration.learners];
    return new Set(members.map(({ id }) => id).filter(isDead));
  }
}
