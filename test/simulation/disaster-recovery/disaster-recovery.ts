/**
 * Destroys the cluster while programs use it, and bootstraps a new one on the same hosts. One node
 * gets the restored or recovered disk, and the others join it with empty ones.
 *
 * Invariant: the new cluster has every entry that any node has applied. So the ledger stays true,
 * and the model's checks cover both clusters as one history. bucket/restores.ts checks restores to
 * an earlier time.
 */
import { restoreFromBucket } from "../../../src/restore/bucket/restore-from-bucket.ts";
import { recover } from "../../../src/restore/recover.ts";
import { restore } from "../../../src/restore/restore.ts";
import { present } from "../../../src/common/assert.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { BootstrapParts } from "../../../src/restore/bootstrap.ts";
import { ClusterBackups, checkpointIn } from "../../../src/service/logs/cluster-backups.ts";
import type { BackupReader } from "../../../src/storage/backup-file.ts";
import { isLocal } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.ts";
import type { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { storedBytes } from "../bucket/contents.ts";
import { differenceOf } from "../bucket/restored.ts";
import { durableImage, wholeBytes } from "../durable-image.ts";
import type { Ledger } from "../model/ledger.ts";
import { readerOf } from "../model/removal/backups.ts";
import { SimulatedCaller } from "../programs/caller.ts";
import type { World } from "../world.ts";
import { toolOn } from "./offline-tool.ts";
import type { RecoveryMethod } from "./plan.ts";

const intervalMs = 100;
const backupTimeoutMs = 10_000;

export class DisasterRecovery {
  readonly #world: World;
  readonly #ledger: Ledger;
  readonly #random: SeededRandom;
  readonly #clock: SimulatedProcess;
  readonly #onLost: () => void;

  /** @param onLost Called when the old cluster ends. Nobody may start its nodes afterwards. */
  constructor(world: World, ledger: Ledger, onLost: () => void) {
    this.#world = world;
    this.#ledger = ledger;
    this.#random = world.randomOfCluster("succession");
    this.#clock = new SimulatedProcess(world.simulation);
    this.#onLost = onLost;
  }

  /** Gives the nodes the disks of the new cluster, but doesn't start them. */
  async run(way: RecoveryMethod): Promise<void> {
    const world = this.#world;
    const founder = await this.#founders[way]();
    for (const node of world.nodes) {
      if (node !== founder) this.#empty(node);
    }
    founder.crash("lose-unsynced");
    const { disk } = founder;
    const state = present(await new SimulatedCheckpoints(disk).load(), "a founder has a state");
    this.#compare(way, disk, state);
    world.note(founder.name, "founder", `by ${way}, at entry ${state.appliedIndex}`);
    world.count(`clusters from a ${way}`);
    world.noteNewCluster(state);
    this.#ledger.noteNewCluster(state);
  }

  readonly #founders: Readonly<Record<RecoveryMethod, () => Promise<SimulatedNode>>> = {
    file: async () => {
      const backup = await this.#loseAfter(async (leader) => this.#backUp(leader));
      const { segmentBytes } = this.#world.plan.options;
      const { founder, tool } = this.#emptyFounder();
      await restore({ ...tool, backup, segmentBytes, keepsRetention: true });
      return founder;
    },
    bucket: async () => {
      const { site, objects } = present(this.#world.bucket, "the run has a bucket");
      await this.#loseAfter(async () => {
        await sleep(this.#clock, 2 * this.#world.plan.options.backupIntervalMs);
        return { index: objects.restorableIndex, backup: undefined };
      });
      const { founder, tool } = this.#emptyFounder();
      const bucket = site.view("restore", tool.clock);
      await restoreFromBucket({
        ...tool,
        bucket,
        clusterId: objects.clusterId,
        keepsRetention: true,
      });
      return founder;
    },
    recovery: async () => {
      const world = this.#world;
      if (this.#random.chance(0.4)) await this.#startElection();
      await this.#lose();
      // The most up-to-date log has all committed entries (Raft §5.4.1).
      const [best] = this.#random
        .shuffled(world.nodes)
        .map((node) => ({ node, ...durableImage(node.disk) }))
        .sort((one, other) => other.lastTerm - one.lastTerm || other.lastIndex - one.lastIndex);
      const { node } = present(best, "a cluster has a node");
      world.isRecovering = true;
      await recover({ ...toolOn(world, node.disk, this.#random), acceptsDamage: false });
      world.isRecovering = false;
      return node;
    },
  };

  /** Leaves the nodes with a term that they have written, but not synced. */
  async #startElection(): Promise<void> {
    const { nodes, plan } = this.#world;
    const forMs = 3 * plan.options.electionTimeoutMs;
    this.#onLost();
    for (const node of nodes) {
      const termOf = (): number => node.life?.core.replica.term ?? 0;
      const term = termOf();
      node.disk.onCall = ({ operation }) =>
        operation === "sync" && termOf() > term ? { delayMs: 2 * forMs } : "ok";
    }
    this.#world.leader()?.crash("kill");
    await sleep(this.#clock, forMs);
    for (const { disk } of nodes) disk.onCall = undefined;
  }

  #empty(node: SimulatedNode): void {
    const world = this.#world;
    node.renew(world.newDisk(world.diskOwnerOf(node)), world.optionsOf(node.name, false));
  }

  #emptyFounder(): { readonly founder: SimulatedNode; readonly tool: BootstrapParts } {
    const founder = this.#random.pick(this.#world.nodes);
    this.#empty(founder);
    const ports = toolOn(this.#world, founder.disk, this.#random);
    return { founder, tool: { ...ports, nodeName: founder.name } };
  }

  /**
   * Ends the cluster as soon as a backup has its last applied entry. The leader's entries get lost
   * during each try, so that the backup can catch up while programs go on writing.
   */
  async #loseAfter<Backup>(
    save: (leader: SimulatedNode) => Promise<{ index: number; backup: Backup } | undefined>,
  ): Promise<Backup> {
    const { network, nodes } = this.#world;
    for (let tries = 1; ; tries += 1) {
      network.heal();
      // That doesn't stop a leader that is the only voter, so later tries also lock the programs
      // out.
      const programs = tries > 2 ? (this.#world.plan.model?.programs ?? []) : [];
      for (const program of programs) for (const { host } of nodes) network.cut(program, host);
      await sleep(this.#clock, tries * intervalMs);
      const leader = this.#world.leader();
      if (leader === undefined) continue;
      for (const from of nodes) for (const to of nodes) network.silenceEntries(from.host, to.host);
      await sleep(this.#clock, intervalMs);
      const saved = await save(leader);
      if (saved?.index !== this.#ledger.state.appliedIndex) continue;
      await this.#lose();
      return saved.backup;
    }
  }

  async #backUp(node: SimulatedNode): Promise<{ index: number; backup: BackupReader } | undefined> {
    const pieces: Buffer[] = [];
    const operator = new SimulatedCaller(this.#world, "operator");
    try {
      await operator.call(node.host, backupTimeoutMs, async ({ replica, snapshots: sending }) => {
        const clock = present(node.process, "a node that answers runs");
        const backups = new ClusterBackups({ replica, sending, clock, random: this.#random });
        await backups.send(async (bytes) => Promise.resolve(void pieces.push(Buffer.from(bytes))));
      });
    } catch (error) {
      if (!(error instanceof ProglogError) || error.code === "internal") throw error;
      return undefined;
    }
    const backup = await readerOf(pieces);
    return { index: checkpointIn(backup).appliedIndex, backup };
  }

  async #lose(): Promise<void> {
    const { nodes, network, bucket, simulation } = this.#world;
    this.#onLost();
    this.#world.inject("cluster-lost", "", `after entry ${this.#ledger.state.appliedIndex}`);
    for (const node of nodes) node.crash(this.#random.pick(["kill", "lose-unsynced", "tear"]));
    network.heal();
    // The store knows nodes by name, so it would take a late request for one of the new cluster.
    const lateMs = (bucket?.faults.lastLateMs ?? 0) - simulation.nowMs;
    await sleep(this.#clock, Math.max(lateMs, this.#random.pick([intervalMs, 1000])));
  }

  #compare(way: RecoveryMethod, disk: SimulatedDisk, restored: Checkpoint): void {
    const ledger = this.#ledger;
    const store = this.#world.bucket?.site.store;
    const holders = [restored.clusterId, ...(restored.bucket?.sources ?? [])];
    const bytesOf = (ref: SegmentRef): Buffer | undefined =>
      isLocal(ref) || store === undefined
        ? wholeBytes(disk, ref)
        : holders.map((id) => storedBytes(store, id, ref)).find(Boolean);
    const original = ledger.state;
    const fault = differenceOf({ ledger, original, restored, bytesOf, erasedIndex: 0 });
    if (fault !== undefined) this.#world.violate("restore", `the cluster from a ${way} ${fault}`);
  }
}
