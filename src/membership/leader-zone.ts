/**
 * Chooses the leader's successor, and moves leadership into the zone of `--leader-zone`.
 *
 * Elections ignore zones. A leader outside the zone hands over once the voters have been steady,
 * and the target has stored a new entry and reports no problem of its own.
 *
 * Invariant: the target would stay the leader, because its own option names its zone or is unset.
 * So leadership can't bounce between nodes whose options differ.
 */
import { withTimeout } from "../common/abort.ts";
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import type { Logger } from "../observability/logger.ts";
import type { NodeId } from "../raft/index.ts";
import type { Replica } from "../replica/replica.ts";
import type { NodeInfo } from "../replica/transport.ts";
import type { PlacementFacts } from "../service/explain/placement-findings.ts";
import type { FindingCode } from "../service/explain/types.ts";
import type { PeerCalls } from "../service/peer-calls.ts";

export interface LeaderZoneParts {
  readonly replica: Replica;
  readonly self: NodeInfo;
  readonly peers: Pick<PeerCalls, "call">;
  readonly roundTripMs: (id: NodeId) => number | undefined;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info">;
  readonly signal: AbortSignal;
  readonly electionTimeoutMs: number;
}

const intervalMs = 250;
/** No voter may have come or gone for this long, so that a rolling restart isn't disturbed. */
const steadyMs = 15_000;
/** A target that has been steady for this long doesn't wait for the others any more. */
const steadyAloneMs = 120_000;
/** A failed handover pauses writes or causes an election. So the wait for the next doubles. */
const retry = { firstMs: 60_000, maxMs: 3_600_000 };
/** Round trips that differ by less than this count as equal. */
const nearMs = 10;
/** A member with one of these findings doesn't get the leadership. */
const blockingFindings: ReadonlySet<string> = new Set<FindingCode>([
  "disk-slow",
  "disk-low",
  "data-damaged",
  "members-differ",
  "member-stuck",
  "catching-up",
  "index-building",
  "task-failing",
  "issuer-failing",
  "bucket-failing",
  "bucket-differs",
  "leader-failed",
]);

export class LeaderZone {
  readonly #parts: LeaderZoneParts;
  #term = 0;
  /** For each voter that could take over, the time since which it has been able to. */
  #fitSince = new Map<NodeId, number>();
  #changedMs = 0;
  #triedMs = -Infinity;
  /** Why the last attempt failed. */
  #obstacle: string | undefined;
  /** The voters that this node has asked to take over, and hasn't seen leading since. */
  readonly #asked = new Map<NodeId, { readonly atMs: number; readonly waitMs: number }>();

  constructor(parts: LeaderZoneParts) {
    this.#parts = parts;
  }

  /** Set while this node leads outside its zone. */
  get outside(): PlacementFacts["outside"] {
    const { replica, self } = this.#parts;
    const zone = self.leaderZone;
    if (!replica.isLeader || zone === undefined || zone === "") return undefined;
    if (self.tags?.["zone"] === zone) return undefined;
    const hasTarget = replica.successors().some((id) => this.#isWanted(id));
    const none = "no voter there is caught up, has free disk space and has the same --leader-zone";
    return { zone, obstacle: hasTarget ? this.#obstacle : none };
  }

  /**
   * The successor if this leader stops: a voter in the zone, or else one with a short round trip.
   */
  async successor(): Promise<NodeId | undefined> {
    const { replica, roundTripMs } = this.#parts;
    const all = await this.#withoutUnhealthy(replica.successors());
    const wanted = all.filter((id) => this.#isWanted(id));
    const choice = wanted.length > 0 && this.outside?.obstacle === undefined ? wanted : all;
    const msOf = (id: NodeId): number => roundTripMs(id) ?? Infinity;
    const nearestMs = Math.min(...choice.map(msOf));
    return choice.find((id) => msOf(id) <= nearestMs + nearMs);
  }

  /** Leaves out the voters in the zone that report a problem, or don't answer in time. */
  async #withoutUnhealthy(ids: readonly NodeId[]): Promise<NodeId[]> {
    const { replica, clock, electionTimeoutMs: timeoutMs } = this.#parts;
    const limit = { clock, timeoutMs, timeoutError: () => new Error("no answer") };
    const kept = ids.map(async (id) => {
      const member = replica.addresses.heard(id);
      if (member === undefined || !this.#isWanted(id)) return [id];
      return withTimeout(limit, async () => this.#problemOf(member)).then(
        (problem) => (problem === undefined ? [id] : []),
        () => [],
      );
    });
    return (await Promise.all(kept)).flat();
  }

  /** The reason why a member shouldn't lead, if any. @throws ProglogError */
  async #problemOf({ id, rpcAddr }: NodeInfo): Promise<string | undefined> {
    const { peers, replica } = this.#parts;
    const options = { isForAnybody: true };
    const { findings } = await peers.call(rpcAddr, "explain", { isLocal: true }, options);
    const found = findings.find(
      ({ code, member }) => member?.id === id && blockingFindings.has(code),
    );
    if (found !== undefined) return `has the finding ${found.code}`;
    const failure = replica.leaderHealth.failureOf(id);
    return failure && "has recently failed as the leader";
  }

  #isWanted(id: NodeId): boolean {
    const { leaderZone: zone = "" } = this.#parts.self;
    const { tags, leaderZone = "" } = this.#parts.replica.addresses.heard(id) ?? {};
    return tags?.["zone"] === zone && (leaderZone === zone || leaderZone === "");
  }

  start(): void {
    const { self, replica, signal } = this.#parts;
    if ((self.leaderZone ?? "") === "") return;
    const task = replica.background.task({ name: "moving the leader to its zone", signal });
    const isPunctual = (): boolean => this.outside !== undefined;
    void task.periodic({ intervalMs, isPunctual }, async () => this.#check());
  }

  /** Transfers leadership into the zone once the voters have been steady for long enough. */
  async #check(): Promise<void> {
    if (this.#asked.size > 0) this.#asked.delete(this.#parts.replica.status().leaderId ?? "");
    if (this.outside === undefined) return;
    const nowMs = this.#parts.clock.now();
    this.#trackSuccessors(nowMs);
    if (nowMs - this.#triedMs < steadyMs) return;
    for (const [id, sinceMs] of this.#fitSince) {
      const isSteady = nowMs - this.#changedMs >= steadyMs || nowMs - sinceMs >= steadyAloneMs;
      const member = this.#parts.replica.addresses.heard(id);
      if (!isSteady || !this.#isWanted(id) || member === undefined) continue;
      this.#triedMs = nowMs;
      this.#obstacle = await this.#handOver(member).catch((error: unknown) => {
        if (!(error instanceof ProglogError)) throw error;
        return `the handover to ${member.name} failed with ${error.code}`;
      });
      if (this.#obstacle === undefined) return;
    }
  }

  #trackSuccessors(nowMs: number): void {
    const { replica } = this.#parts;
    if (replica.term !== this.#term) {
      this.#term = replica.term;
      this.#fitSince.clear();
      this.#obstacle = undefined;
    }
    const known = this.#fitSince;
    const fit = replica.successors();
    if (fit.length !== known.size || fit.some((id) => !known.has(id))) this.#changedMs = nowMs;
    this.#fitSince = new Map(fit.map((id) => [id, known.get(id) ?? nowMs]));
  }

  /** @returns Why the member doesn't take over. @throws ProglogError */
  async #handOver(member: NodeInfo): Promise<string | undefined> {
    const { replica, clock, logger, signal, electionTimeoutMs } = this.#parts;
    const { id, name } = member;
    const asked = this.#asked.get(id);
    if (asked !== undefined && clock.now() < asked.atMs + asked.waitMs)
      return `${name} didn't take over when it was last asked`;
    const problem = await this.#problemOf(member);
    if (problem !== undefined) return `${name} ${problem}`;
    // In an idle cluster, nothing else would show that the target's disk hangs.
    const index = replica.appendNoop();
    await sleep(clock, electionTimeoutMs, signal);
    const { term, followers } = replica.status();
    if (term !== this.#term) return undefined;
    const hasStored = followers.some((one) => one.id === id && one.matchIndex >= index);
    if (!hasStored) return `${name} didn't store an entry in time`;
    const waitMs = asked === undefined ? retry.firstMs : Math.min(retry.maxMs, 2 * asked.waitMs);
    this.#asked.set(id, { atMs: clock.now(), waitMs });
    await replica.transfer(id);
    logger.info({ memberId: id }, "leader-moved-to-zone");
    return undefined;
  }
}
