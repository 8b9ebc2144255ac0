/**
 * Who owns which partition, judged by what coordinators have answered. Elections change nothing: a
 * partition has one owner at a time, generations never fall, a member stays in its group while its
 * session lasts, and a group has no rebalance without a cause.
 *
 * Every method runs at a coordinator.
 */
import type { Joined, Membership } from "../../../../src/kafka/groups/group.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import { Violation } from "../../world.ts";
import type { Scene } from "../feature.ts";
import type { KafkaPlan } from "./plan.ts";

/** A member's right to its partitions in one generation. */
interface Tenure {
  readonly seat: string;
  readonly generation: number;
  readonly partitions: readonly string[];
  /** The number of the join that has led to it. */
  readonly joinNumber: number;
  /** The true time before which no coordinator may end the member's session. */
  untilMs: number;
}

/** A static member keeps its seat under a new id. */
export function seatOf({ memberId, instanceId }: Omit<Membership, "generation">): string {
  return instanceId ?? memberId;
}

/** The owners in one group. */
export class Owners {
  readonly #scene: Scene;
  readonly #group: string;
  readonly #leaseMs: number;
  /** Counts the joins and leaves that have arrived. */
  #requestCount = 0;
  /** By seat: the number of the last such request. Even a late one takes its partitions away. */
  readonly #lastRequests = new Map<string, number>();
  /** By member id. */
  readonly #tenures = new Map<string, Tenure>();
  /** The seat of each member id that a join has answered with. */
  readonly #seats = new Map<string, string>();
  /** The ids of members that have left or have been replaced. */
  readonly #gone = new Set<string>();
  /** By generation: the number of its members. */
  readonly #sizes = new Map<number, number>();
  /** By generation and partition: the seat that has got it. */
  readonly #given = new Map<string, string>();
  #newest = 0;

  constructor(scene: Scene, plan: KafkaPlan, group: string) {
    this.#scene = scene;
    this.#group = group;
    // A wrong clock runs at most twice as fast as a right one.
    this.#leaseMs = plan.sessionMs / (scene.world.plan.faults.has("clocks") ? 2 : 1) - 1;
    // A restore or a recovery ends all sessions. Generations must still rise.
    scene.ledger.clusterWatchers.push(() => this.#tenures.clear());
  }

  get #nowMs(): number {
    return this.#scene.world.simulation.nowMs;
  }

  /** True if a coordinator has already said that this member's generation is over for it. */
  isOutdated({ memberId, generation }: Membership): boolean {
    return generation < this.#newest || this.#gone.has(memberId);
  }

  /** Notes that a join or a leave has arrived. @returns Its number. */
  requested(seat: string): number {
    this.#requestCount += 1;
    this.#lastRequests.set(seat, this.#requestCount);
    return this.#requestCount;
  }

  left(memberId: string): void {
    this.#gone.add(memberId);
  }

  /** Call this when a join arrives, and its result if the join succeeds. */
  joining(instanceId: string | null): (joined: Joined) => void {
    const before = this.#newest;
    const former = [...this.#seats].filter(([, seat]) => seat === instanceId);
    return ({ memberId, generation, members }) => {
      if (generation < before) this.#fail("generation-fell", `${generation} came after ${before}`);
      this.#newest = Math.max(this.#newest, generation);
      this.#seats.set(memberId, seatOf({ memberId, instanceId }));
      for (const [id] of former) if (id !== memberId) this.#gone.add(id);
      if (members.length > 0) this.#sizes.set(generation, members.length);
    };
  }

  /** Call this when a sync arrives, and its result if the sync succeeds. */
  syncing(membership: Membership, joinNumber: number): (partitions: readonly string[]) => void {
    const { memberId, generation } = membership;
    const seat = seatOf(membership);
    const untilMs = this.#nowMs + this.#leaseMs;
    return (partitions) => {
      const tenure = { seat, generation, partitions, joinNumber, untilMs };
      const others = this.#holds(tenure) ? this.#held().filter((one) => one.seat !== seat) : [];
      for (const partition of partitions) {
        const key = `${generation}/${partition}`;
        const holder = others.find((other) => other.partitions.includes(partition));
        const owner = holder?.seat ?? this.#given.get(key) ?? seat;
        if (owner !== seat) this.#fail("two-owners", `${seat} got ${partition} of ${owner}`);
        this.#given.set(key, seat);
      }
      this.#tenures.set(memberId, tenure);
    };
  }

  /** Call this when a heartbeat arrives, and its result with the answer. */
  beating(membership: Membership): (errorCode: number) => void {
    const { memberId, generation } = membership;
    const isOutdated = this.isOutdated(membership);
    const untilMs = this.#nowMs + this.#leaseMs;
    return (errorCode) => {
      const what = `${memberId} got ${errorCode} for a heartbeat in generation ${generation}`;
      if (errorCode === codes.none && isOutdated) this.#fail("two-owners", `${what}, too late`);
      const tenure = this.#tenures.get(memberId);
      if (tenure?.generation !== generation || !this.#holds(tenure)) return;
      if (errorCode === codes.none) {
        tenure.untilMs = Math.max(tenure.untilMs, untilMs);
      } else if (errorCode === codes.rebalanceInProgress) {
        if (this.#isCalm(generation)) this.#fail("needless-rebalance", what);
      } else if (errorCode !== codes.notCoordinator) {
        this.#fail("member-lost", `${what}, before the end of its session`);
      }
    };
  }

  #holds({ seat, joinNumber, untilMs }: Tenure): boolean {
    return this.#nowMs < untilMs && this.#lastRequests.get(seat) === joinNumber;
  }

  #held(): Tenure[] {
    return [...this.#tenures.values()].filter((tenure) => this.#holds(tenure));
  }

  /** True if all members of a generation are in their sessions, and nobody has come or gone. */
  #isCalm(generation: number): boolean {
    const held = this.#held().filter((tenure) => tenure.generation === generation);
    const isWhole = held.length === this.#sizes.get(generation);
    return isWhole && held.some(({ joinNumber }) => joinNumber === this.#requestCount);
  }

  /** Throwing would interrupt the node. The run ends after this step. */
  #fail(promise: string, message: string): void {
    this.#scene.world.violation ??= new Violation(promise, `in ${this.#group}, ${message}`);
  }
}
