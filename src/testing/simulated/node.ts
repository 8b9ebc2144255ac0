/**
 * A whole node in virtual time: the production code from the disk port up to the services, on a
 * simulated disk, network and clock. It can be killed, lose power, be paused, stopped and wiped.
 * Its options stay the same across restarts.
 */
import { membershipLookMs, NodeCore } from "../../agent/node-core.ts";
import type { NodeCoreParts, NodeLimits, NodeObserver } from "../../agent/node-core.ts";
import { NodeDirectory } from "../../agent/node-directory.ts";
import type { NodeOptions } from "../../agent/options/options.ts";
import { replaceDamaged } from "../../agent/replacement.ts";
import { WorkBudget } from "../../common/work-budget.ts";
import { silentLogger } from "../../observability/logger.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Member } from "../../raft/index.ts";
import { announcedOptions } from "../../service/cluster/shared-options.ts";
import { formatVersionMax } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import { compressAtOnce } from "../../storage/commit-log/compressed-file.ts";
import type { SeededRandom } from "../seeded-random.ts";
import type { Simulation } from "../simulation.ts";
import type { CallEndpoint } from "./call-endpoint.ts";
import { SimulatedCalls, simulatedSegments, simulatedSnapshots } from "./calls.ts";
import { SimulatedCheckpoints } from "./checkpoints.ts";
import type { CrashMode, SimulatedDisk } from "./disk.ts";
import { SimulatedTransport, hostOf } from "./network.ts";
import type { SimulatedNetwork } from "./network.ts";
import { SimulatedProcess } from "./process.ts";

/** Changes the parts of a node at each of its starts, for example to give it a bucket. */
export type AdjustParts = (parts: NodeCoreParts, node: SimulatedNode) => NodeCoreParts;

export interface SimulatedNodeParts {
  readonly simulation: Simulation;
  readonly network: SimulatedNetwork;
  readonly random: SeededRandom;
  readonly disk: SimulatedDisk;
  readonly options: NodeOptions;
  readonly logger?: Logger;
  readonly observer?: NodeObserver;
  /** See NodeCore. The default is that of a real node. */
  readonly membershipLookMs?: number;
  /** See NodeCore. The default is that of a real node. */
  readonly limits?: NodeLimits;
  readonly adjust?: AdjustParts | undefined;
  /** Speed of the node's clock relative to virtual time. Called at each start. */
  readonly clockRate?: () => number;
  /** Called when the node has a new process, before any of its code runs. */
  readonly onStart?: (node: SimulatedNode) => void;
  /** Called with each checkpoint before it is written. */
  readonly onCheckpoint?: (node: SimulatedNode, checkpoint: Checkpoint) => void;
  /**
   * Called if the node ends by itself, because of its disk, a broken invariant or a failed start.
   */
  readonly onFailed: (node: SimulatedNode, error: Error) => void;
}

const nothing = (): void => undefined;
const silentObserver: NodeObserver = {
  damageFound: nothing,
  segmentDamaged: nothing,
  segmentRepaired: nothing,
  segmentsDiffer: nothing,
  snapshotSent: nothing,
  snapshotReceived: nothing,
  snapshotEnded: nothing,
  entryApplied: nothing,
  raftLogSynced: nothing,
  checkpointEnded: nothing,
  roleChanged: nothing,
  membershipChanged: nothing,
  appended: nothing,
};

/** A node's process, from one start until the process ends. */
export interface NodeLife {
  readonly process: SimulatedProcess;
  readonly self: Member;
  readonly core: NodeCore;
}

export class SimulatedNode {
  readonly name: string;
  readonly host: string;
  /**
   * Id of the member that the disk belongs to, as of the last start. Empty before the first start.
   */
  id = "";
  disk: SimulatedDisk;
  readonly #parts: SimulatedNodeParts;
  #options: NodeOptions;
  #process: SimulatedProcess | undefined;
  #life: NodeLife | undefined;

  constructor(parts: SimulatedNodeParts) {
    this.#parts = parts;
    this.#options = parts.options;
    this.name = parts.options.nodeName;
    this.host = hostOf(parts.options.rpcAddr);
    this.disk = parts.disk;
  }

  /** True while there is a process, even if it is paused or still starting. */
  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  get isPaused(): boolean {
    return this.#process?.isPaused === true;
  }

  /** The running node. Undefined while it is down or still starting. */
  get life(): NodeLife | undefined {
    return this.#life;
  }

  get process(): SimulatedProcess | undefined {
    return this.#process;
  }

  start(): void {
    if (this.#process !== undefined) return;
    const { simulation, clockRate } = this.#parts;
    const process = new SimulatedProcess(simulation, clockRate?.() ?? 1);
    this.#process = process;
    this.#parts.onStart?.(this);
    this.#openWhole(process).catch((error: unknown) => {
      this.#ended(process, error as Error);
    });
  }

  /** Opens the node. If its data is damaged, it first becomes a new member, as a real node does. */
  async #openWhole(process: SimulatedProcess): Promise<void> {
    const { network, random, logger = silentLogger } = this.#parts;
    const { disk, host } = this;
    const { nodeName: name, rpcAddr, httpAddr, join, repair } = this.#options;
    for (;;) {
      try {
        await this.#open(process);
        return;
      } catch (error) {
        if (repair === "manual" || process.isGone) throw error;
        await replaceDamaged(error, {
          disk,
          self: { name, rpcAddr, httpAddr },
          join,
          peersOf: () => new SimulatedCalls({ network, host, process }),
          resolve: async (address) => Promise.resolve([address]),
          clock: process,
          random,
          logger,
          signal: new AbortController().signal,
        });
      }
    }
  }

  async #open(process: SimulatedProcess): Promise<void> {
    const { random } = this.#parts;
    const { disk } = this;
    const directory = await NodeDirectory.open({
      disk,
      openCheckpoints: async () =>
        Promise.resolve(
          new SimulatedCheckpoints(disk, (checkpoint) => {
            this.#parts.onCheckpoint?.(this, checkpoint);
          }),
        ),
      random,
      isFounding: this.#options.bootstrap,
    });
    try {
      await this.#openCore(process, directory);
    } catch (error) {
      await directory.close();
      throw error;
    }
  }

  async #openCore(process: SimulatedProcess, directory: NodeDirectory): Promise<void> {
    const { network, random, logger = silentLogger } = this.#parts;
    const { host } = this;
    const options = this.#options;
    const { nodeName: name, rpcAddr, httpAddr, tag: tags, leaderZone = "" } = options;
    this.id = directory.identity.nodeId;
    const self = {
      id: this.id,
      name,
      rpcAddr,
      httpAddr,
      tags,
      leaderZone,
      options: {},
      format: formatVersionMax,
    };
    const transport = new SimulatedTransport(network, () => endpoint);
    const parts: NodeCoreParts = {
      directory,
      self,
      transport,
      random,
      logger,
      options,
      peers: new SimulatedCalls({ network, host, process }),
      snapshots: simulatedSnapshots({ network, host, process }),
      segments: simulatedSegments({ network, host, process }),
      resolve: async (address) => Promise.resolve([address]),
      clock: process,
      budget: new WorkBudget(process),
      compressBlocks: compressAtOnce,
      observer: this.#parts.observer ?? silentObserver,
      membershipLookMs: this.#parts.membershipLookMs ?? membershipLookMs,
      limits: this.#parts.limits ?? {},
    };
    const adjusted = this.#parts.adjust?.(parts, this) ?? parts;
    self.options = announcedOptions(adjusted.options);
    const core = await NodeCore.open(adjusted);
    const endpoint: CallEndpoint = {
      process,
      self,
      transport,
      clusterId: () => core.clusterId,
      core: () => core,
    };
    if (process.isGone) return;
    transport.onPeerAddress((member) => {
      core.replica.hearAddress(member);
    });
    network.attach(host, endpoint);
    this.#life = { process, self, core };
    void core.failed.then((error) => {
      this.#ended(process, error);
    });
    void core.founding.then(async () => {
      await this.stop();
      this.start();
    });
    core.start();
  }

  #ended(process: SimulatedProcess, error: Error): void {
    if (this.#process !== process) return;
    this.crash("kill");
    this.#parts.onFailed(this, error);
  }

  /**
   * Ends the process at once, whatever it is doing. `mode` says what happens to the disk. All modes
   * but `kill` are power cuts.
   */
  crash(mode: CrashMode): void {
    if (mode !== "kill") this.#parts.network.powerOff(this.host);
    this.#process?.end();
    this.#process = undefined;
    this.#life = undefined;
    this.disk = this.disk.crash(mode);
  }

  /**
   * Stops as on SIGTERM: leaves the cluster if asked to, hands over leadership, takes a last
   * checkpoint and closes. Resolves when the process has ended.
   */
  async stop({ leaves = false } = {}): Promise<void> {
    const life = this.#life;
    if (life === undefined) return;
    const { core, process } = life;
    if (leaves) await core.leave();
    core.stopServices();
    await core.handOver();
    await core.bucket.flush();
    // If the disk fails here, the process ends all the same.
    await core.replica.close().catch(() => undefined);
    if (this.#process === process) this.crash("kill");
  }

  pause(): void {
    this.#process?.pause();
  }

  resume(): void {
    this.#process?.resume();
  }

  /** Ends both nodes and swaps their disks. */
  exchangeDisks(other: SimulatedNode): void {
    this.crash("kill");
    other.crash("kill");
    const { disk, id } = this;
    this.disk = other.disk;
    this.id = other.id;
    other.disk = disk;
    other.id = id;
  }

  /** Ends the node and replaces its disk. With an empty disk it is a new node. */
  renew(disk: SimulatedDisk, options: NodeOptions): void {
    this.crash("kill");
    this.disk = disk;
    this.id = "";
    this.#options = options;
  }
}
