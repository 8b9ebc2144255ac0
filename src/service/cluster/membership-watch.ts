/**
 * Regularly checks the state of the cluster, and passes the result to the history, which finds what
 * has changed.
 *
 * The list of members comes from the committed part of this node's Raft log. Only the leader knows
 * which members are alive. A follower asks the leader, one request at a time. If the leader doesn't
 * answer, the follower still reports who joins, leaves or is promoted, but not who fails or
 * recovers. Without a leader, the voters poll each other, so each of them knows which other voters
 * are running, but knows nothing about the learners. A check costs a follower one small call.
 */
import { setRoutineTimer } from "../../common/clock.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ClusterService } from "../api.ts";
import type { MembershipHistory, MembershipView } from "./membership-history.ts";

export interface MembershipWatchParts {
  readonly look: () => Promise<MembershipView | undefined>;
  readonly history: MembershipHistory;
  readonly clock: Clock;
  /** Time between two checks; 0 turns them off. */
  readonly lookMs: number;
}

export class MembershipWatch {
  readonly #parts: MembershipWatchParts;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(parts: MembershipWatchParts) {
    this.#parts = parts;
  }

  start(): void {
    const { clock, lookMs } = this.#parts;
    if (this.#isStopped || lookMs === 0) return;
    this.#timer = setRoutineTimer(clock, lookMs, () => {
      void this.#check().finally(() => {
        this.start();
      });
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #check(): Promise<void> {
    const { look, history, clock } = this.#parts;
    // A check that fails is skipped. The next one comes soon.
    const view = await look().catch(() => undefined);
    if (view !== undefined && !this.#isStopped) history.observe(view, clock.wallNow());
  }
}

/** The state of the cluster, as a node can know it. */
export async function nodeView(replica: Replica, cluster: ClusterService): Promise<MembershipView> {
  const before = replica.status();
  const others = before.configuration.voters.length + before.configuration.learners.length - 1;
  const isAsking = before.role !== "leader" && before.leaderId !== null && others > 0;
  const status = isAsking ? await cluster.status() : cluster.localStatus();
  const { configuration, configurationIndex, commitIndex, leaderId, term } = replica.status();
  const isSettled = configurationIndex <= commitIndex && configuration.voters.length > 0;
  const reported = new Map(status.members.map((member) => [member.id, member]));
  const isSelf = (id: string): boolean => id === cluster.identify().member.id;
  const isKnown = (voter: boolean): boolean =>
    status.source === "leader" || (status.leader === null && leaderId === null && voter);
  const seen = (voter: boolean) => {
    return ({ id, name }: { readonly id: string; readonly name: string }) => ({
      id,
      name,
      voter,
      tags: reported.get(id)?.tags,
      alive: isSelf(id) ? true : isKnown(voter) ? reported.get(id)?.alive : undefined,
    });
  };
  const voters = configuration.voters.map(seen(true));
  const members = isSettled ? [...voters, ...configuration.learners.map(seen(false))] : undefined;
  return { term, leaderId, members };
}

/** The state of the cluster, as the members tell a gateway. */
export async function remoteView(cluster: ClusterService): Promise<MembershipView | undefined> {
  const { term, leader, members, source } = await cluster.status();
  if (members.length === 0) return undefined;
  const seen = members.map(({ id, name, tags, voter, alive }) => ({
    id,
    name,
    tags,
    voter,
    alive: source === "leader" ? alive : undefined,
  }));
  return { term, leaderId: leader?.id ?? null, members: seen };
}
