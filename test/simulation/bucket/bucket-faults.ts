/**
 * What goes wrong with the bucket: single requests, outages for one node or for all, and objects
 * that are damaged while their segments are still on the disks.
 */
import { allSegments, isLocal } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { BucketRequest, BucketVerdict } from "../../../src/testing/bucket/simulated-bucket.ts";
import type { World } from "../world.ts";
import type { BucketPlan } from "./plan.ts";
import type { SharedStore } from "./shared-store.ts";

/** Share of the requests of a restore or of a later cluster that fail. */
const guestFaultRate = 0.02;

export class BucketFaults {
  /** Called when a node starts an upload. */
  onUpload: () => void = () => undefined;
  /** All requests that were delayed have arrived by then. */
  lastLateMs = 0;
  /** The keys of uploads that were delayed, or that came from a deposed leader. */
  readonly strays = new Set<string>();
  /** The nodes that can't reach the bucket, even after the other faults. */
  readonly barred = new Set<string>();
  readonly #world: World;
  readonly #plan: BucketPlan;
  readonly #site: SharedStore;
  readonly #random: SeededRandom;
  readonly #seen = new Set<string>();
  readonly #read = new Set<string>();
  #isOver = (): boolean => true;

  constructor(world: World, plan: BucketPlan, site: SharedStore) {
    this.#world = world;
    this.#plan = plan;
    this.#site = site;
    this.#random = new SeededRandom(world.plan.seed, "bucket faults");
    site.store.onRequest = (request) => site.lastingFault(request) ?? this.#verdictOf(request);
  }

  start(isOver: () => boolean): void {
    this.#isOver = isOver;
    if (this.#plan.outageMeanMs < Infinity) this.#nextOutage();
  }

  #nextOutage(): void {
    const { simulation, nodes } = this.#world;
    const { faults } = this.#site.store;
    const random = this.#random;
    simulation.schedule(random.exponential(this.#plan.outageMeanMs), () => {
      if (this.#isOver()) return;
      const { name } = this.#world.leader() ?? random.pick(nodes);
      const caller = random.pick(["*", "*", name, random.pick(nodes).name]);
      const verdict = this.#anyFault();
      this.#world.inject("bucket-outage", caller === "*" ? "" : caller, JSON.stringify(verdict));
      faults.set(caller, verdict);
      simulation.schedule(random.exponential(600), () => faults.delete(caller));
      this.#nextOutage();
    });
  }

  #anyFault(): BucketVerdict {
    const random = this.#random;
    const ms = random.between(0, random.pick([200, 1000, 4000]));
    const plain = ["down", "refused", "full", "hang", "lost-answer"] as const;
    return random.pick<BucketVerdict>([...plain, { delayMs: ms }, { lateMs: ms }, { lateMs: ms }]);
  }

  #verdictOf({ caller, operation, keys }: BucketRequest): BucketVerdict {
    const world = this.#world;
    const random = this.#random;
    if (this.barred.has(caller)) return "down";
    if (!world.nodes.some(({ name }) => name === caller)) {
      if (!random.chance(Math.min(guestFaultRate, this.#plan.faultRate))) return "ok";
      return random.pick(["down", "lost-answer"] as const);
    }
    if (operation === "get" && this.#isNewRewrite(keys.join())) {
      return { delayMs: random.between(0.3, 0.6) * (world.plan.limits.bucket?.requestMs ?? 0) };
    }
    const drawn = this.#isOver() ? "ok" : this.#verdictFor(caller);
    // A copy times out after over four minutes, which is longer than a healed cluster may take.
    const verdict = drawn === "hang" && operation === "copy" ? { delayMs: 30_000 } : drawn;
    const what = `${operation} ${keys.map((key) => key.replace(/^.*?\//, "")).join(" ")}`;
    if (verdict !== "ok") world.inject("bucket", caller, `${what}: ${JSON.stringify(verdict)}`);
    else if (operation !== "get") world.note(caller, "bucket", what);
    const isLate = typeof verdict !== "string";
    if (isLate) {
      const ms = "lateMs" in verdict ? verdict.lateMs : verdict.delayMs;
      this.lastLateMs = Math.max(this.lastLateMs, world.simulation.nowMs + ms + 100);
    }
    if (operation !== "put") return verdict;
    if (isLate || world.leader()?.name !== caller) this.strays.add(keys.join());
    if (!this.#isOver()) this.onUpload();
    return verdict;
  }

  /** A sweep may list such an object while it is read back, and before an entry names it. */
  #isNewRewrite(key: string): boolean {
    if (!this.#plan.slowsRewrites || !/\/segments\/\d+\/\d+-[1-9]/.test(key)) return false;
    const isNew = !this.#read.has(key);
    this.#read.add(key);
    return isNew;
  }

  #verdictFor(caller: string): BucketVerdict {
    const { faults } = this.#site.store;
    const outage = faults.get(caller) ?? faults.get("*");
    return outage ?? (this.#random.chance(this.#plan.faultRate) ? this.#anyFault() : "ok");
  }

  /** Spoils some of the objects that an entry has just named. Nobody has read them back yet. */
  spoil(state: Checkpoint): void {
    if (this.#plan.spoilRate === 0 || this.#isOver()) return;
    for (const ref of allSegments(state)) {
      const key = ref.stored && `${state.clusterId}/${ref.stored.name}`;
      if (key === undefined || this.#seen.has(key)) continue;
      this.#seen.add(key);
      if (!isLocal(ref) || !this.#random.chance(this.#plan.spoilRate)) continue;
      const kind = this.#random.pick(["flip", "flip", "lose"] as const);
      this.#world.inject(`object-${kind}`, "", key);
      this.#site.spoil(key, kind);
    }
  }
}
