/**
 * A store, and the clusters that use it. Nobody changes an object outside the folders of their own
 * cluster, although other objects lie close by.
 */
import type { Clock } from "../../../src/common/clock.ts";
import type { Bucket } from "../../../src/storage/bucket/bucket.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../../src/testing/bucket/simulated-bucket.ts";
import type { BucketRequest, BucketVerdict } from "../../../src/testing/bucket/simulated-bucket.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { World } from "../world.ts";
import type { ClusterObjects } from "./cluster-objects.ts";
import { bucketAddress } from "./plan.ts";

const ownKey = /^([\da-f-]{36})\/(?:segments|journal|bases|markers|probes)\//;

/** The caller's name of a node's copy is this, and the node's name. */
export const copyPrefix = "copy of ";

export class SharedStore {
  readonly store: SimulatedStore;
  readonly clusters: ClusterObjects[] = [];
  /** The objects that the simulator has damaged or removed. */
  readonly spoiled = new Set<string>();
  /** What the objects that have decayed should have, until a request removes them. */
  readonly decayed = new Map<string, Buffer>();
  /** Uploads fail while the objects have this size together. */
  capacityBytes = Infinity;
  /** The objects that requests have removed, oldest first. */
  readonly removed: string[] = [];
  /** The objects that copies of the nodes have uploaded. */
  readonly ofCopies = new Set<string>();
  readonly #world: World;
  readonly #clock: Clock;
  readonly #failing = new Set<string>();
  readonly #foreign = new Set<string>();

  constructor(world: World) {
    const { seed, bucket } = world.plan;
    this.#world = world;
    this.#clock = new SimulatedProcess(world.simulation);
    this.store = new SimulatedStore({ ...bucket, random: new SeededRandom(seed, "store") });
    this.store.onChange = (request) => this.#check(request);
    this.store.onRequest = (request) => this.lastingFault(request);
  }

  get usedBytes(): number {
    return this.store.keys().reduce((sum, key) => sum + this.store.read(key).length, 0);
  }

  /** How a request fails, however often it's repeated. */
  lastingFault({ operation, keys, from = keys.join() }: BucketRequest): BucketVerdict | undefined {
    const isRead = operation === "get" || operation === "copy";
    if (isRead && this.#failing.has(from) && this.store.bytesOf(from) !== undefined) return "down";
    if (operation !== "put" || this.capacityBytes === Infinity) return undefined;
    if (this.usedBytes < this.capacityBytes) return undefined;
    this.#world.count("uploads to a full bucket");
    return "full";
  }

  /** Unlike `spoil`, this may hit an object that nothing can replace. */
  decay(key: string, kind: "flip" | "lose" | "cut" | "fail"): void {
    const bytes = this.store.read(key);
    this.decayed.set(key, bytes);
    this.spoiled.add(key);
    if (kind === "fail") this.#failing.add(key);
    else if (kind === "cut") this.store.plant(key, bytes.subarray(0, bytes.length >> 1));
    else this.store[kind](key);
  }

  view(caller: string, clock: Clock): Bucket {
    const clocks = { caller: clock, store: this.#clock };
    return this.store.view({ caller, clocks, address: bucketAddress });
  }

  /** Another site with the objects that this one has now. */
  copy(): SharedStore {
    const site = new SharedStore(this.#world);
    for (const key of this.store.keys()) site.store.plant(key, this.store.read(key));
    for (const key of this.spoiled) site.spoiled.add(key);
    for (const key of this.#failing) site.#failing.add(key);
    return site;
  }

  spoil(key: string, kind: "flip" | "lose"): void {
    this.spoiled.add(key);
    if (this.store.bytesOf(key) !== undefined) this.store[kind](key);
  }

  /** Plants objects that look like orphans of this cluster, but aren't its own. */
  plantNear(clusterId: string): void {
    const name = "segments/0000000000/00000000000000000000-0-1-000000000000";
    const other = "00000000-0000-4000-8000-000000000000";
    const near = [`${clusterId}-old/${name}`, `${clusterId}/notes`, `${clusterId}/segments.txt`];
    for (const key of [...near, `${other}/${name}`, name]) {
      this.#foreign.add(key);
      this.store.plant(key, Buffer.from("foreign"));
    }
  }

  #check({ caller, operation, keys }: BucketRequest): void {
    const node = caller.replace(copyPrefix, "");
    if (node !== caller)
      this.#world.count(operation === "remove" ? "deletions by copies" : "uploads by copies");
    const own = this.clusters.find(({ nodes }) => nodes.some(({ name }) => name === node));
    for (const key of keys) {
      if (operation === "put") this.ofCopies[node === caller ? "delete" : "add"](key);
      const [, id] = ownKey.exec(key) ?? [];
      // A restore belongs to no cluster, and writes only under a new id.
      const isOwn = this.clusters.find(({ clusterId }) => clusterId === id) === own;
      if (id !== undefined && isOwn && !this.#foreign.has(key)) continue;
      this.#world.fail("foreign-object", `${caller} makes a ${operation} of ${key}`);
    }
    if (operation !== "remove") return;
    this.removed.push(...keys);
    own?.noteRemoval(caller, keys);
    for (const key of keys) this.decayed.delete(key);
  }
}
