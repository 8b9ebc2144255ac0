/**
 * The cluster of one node that a restore or a recovery has founded. It runs on a network of its
 * own, must put its objects in order, and must serve the records that it has started with.
 */
import { ProglogError } from "../../../src/common/errors.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { isTrimmedError } from "../../../src/storage/commit-log/trimmed.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { World } from "../world.ts";
import { ClusterObjects } from "./cluster-objects.ts";
import { logsOf, recordsIn } from "./restored.ts";
import type { HeldRecord } from "./restored.ts";
import type { SharedStore } from "./shared-store.ts";

export interface RestoredClusterParts {
  readonly name: string;
  readonly site: SharedStore;
  readonly disk: SimulatedDisk;
  readonly state: Checkpoint;
  /** The records that it starts with, by log. */
  readonly records: ReadonlyMap<number, readonly HeldRecord[]>;
}

export class RestoredCluster {
  readonly objects: ClusterObjects;
  readonly #world: World;
  readonly #parts: RestoredClusterParts;
  readonly #node: SimulatedNode;

  constructor(world: World, parts: RestoredClusterParts) {
    const { simulation, plan } = world;
    const { name, site, disk } = parts;
    const random = new SeededRandom(plan.seed, name);
    const say = (fields: object, event: string): void => {
      const text = `${event} ${JSON.stringify(fields)}`;
      world.note(name, "heir", text);
      world.checkEvent(name, event, text);
    };
    this.#world = world;
    this.#parts = parts;
    this.#node = new SimulatedNode({
      simulation,
      network: new SimulatedNetwork(simulation, random),
      random,
      disk,
      options: { ...world.optionsOf(name, false), join: [] },
      logger: { ...silentLogger, info: say, warn: say, error: say },
      membershipLookMs: 0,
      limits: plan.limits,
      adjust: (given) => ({ ...given, bucket: site.view(name, given.clock) }),
      onFailed: (_node, error) => world.fail("restore", `${name} has ended: ${error.stack ?? ""}`),
    });
    this.objects = new ClusterObjects(world, site, [this.#node], parts.state);
    this.#node.start();
  }

  get isLeader(): boolean {
    return this.#node.life?.core.replica.isLeader === true;
  }

  /** Reads all logs. Records may be missing only if they were trimmed, or if they have a key. */
  async check(): Promise<void> {
    const { name, state, records } = this.#parts;
    for (const [log, { endOffset }] of logsOf(state)) {
      const read = await this.#read(log, endOffset);
      const { startOffset = 0, segments = [] } = logsOf(this.objects.state).get(log) ?? {};
      const isRewritten = segments.some(({ generation }) => generation !== undefined);
      for (const { offset, key, text } of records.get(log) ?? []) {
        const mayBeGone = offset < startOffset || (isRewritten && key !== undefined);
        if (read.delete(text) || mayBeGone) continue;
        this.#world.violate("restore", `${name} doesn't serve ${text} of log ${log}`);
      }
      const [stranger] = read;
      if (stranger !== undefined) this.#world.violate("restore", `${name} serves ${stranger}`);
    }
  }

  async #read(log: number, endOffset: number): Promise<Set<string>> {
    const commitLog = this.#node.life?.core.replica.logs.at(log);
    const texts = new Set<string>();
    for (let offset = 0; commitLog && Math.max(offset, commitLog.startOffset) < endOffset;) {
      try {
        for (const batch of await commitLog.read(Math.max(offset, commitLog.startOffset), 65_536)) {
          const known = recordsIn(batch).filter((record) => record.offset < endOffset);
          const from = logsOf(this.#parts.state).get(log)?.startOffset ?? 0;
          for (const record of known) if (record.offset >= from) texts.add(record.text);
          offset = batch.offset + batch.count;
        }
      } catch (error) {
        const isPassing = error instanceof ProglogError && error.code === "unavailable";
        if (!isPassing && !isTrimmedError(error)) throw error;
      }
    }
    return texts;
  }

  end(): void {
    this.#node.crash("kill");
  }
}
