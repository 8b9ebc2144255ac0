/**
 * A node of a simulated cluster, as tests use it. It can be crashed, stopped, paused and restarted,
 * and its disk and clock can fail.
 *
 * If a test asks for an impossible fault, such as a crash of a node that is down, the method throws
 * at once. Otherwise the test could pass although its fault never happened.
 */
import type { NodeOptions } from "../agent/options/options.ts";
import { refuseUnknownOptions } from "../client/core/options/known-options.ts";
import { msOf, withNumbers } from "../common/time-values.ts";
import type { Milliseconds } from "../common/time-values.ts";
import { silentLogger } from "../observability/logger.ts";
import type { Logger } from "../observability/logger.ts";
import type { MemberRole } from "../service/api.ts";
import type { SeededRandom } from "./seeded-random.ts";
import { SimulatedDisk } from "./simulated/disk.ts";
import type { DiskCall, DiskVerdict } from "./simulated/disk.ts";
import type { SimulatedNetwork } from "./simulated/network.ts";
import { SimulatedNode } from "./simulated/node.ts";
import type { AdjustParts, NodeLife } from "./simulated/node.ts";
import type { EventOwner, SimulatedEvent } from "./simulation.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** The state of a node. It is `starting` until it answers. */
export type TestNodeState = "starting" | "running" | "paused" | "down";

/** What a node knows about itself and the cluster. */
export interface TestNodeStatus {
  readonly name: string;
  readonly state: TestNodeState;
  /** Undefined while the node isn't running, or isn't a member. */
  readonly role: MemberRole | undefined;
  /** False for a learner, which has all records but doesn't count towards a quorum. */
  readonly isVoter: boolean;
  readonly term: number;
  /** Name of the leader that this node knows. */
  readonly leader: string | undefined;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly startOffset: number;
  /** The offset after the last committed record on this node. */
  readonly endOffset: number;
  /** The error that made the node exit, if any. */
  readonly failure: Error | undefined;
}

/** Options of `node.crash()`. */
export interface CrashOptions {
  /**
   * True for a power cut, which loses everything that wasn't synced. By default only the process is
   * killed, and everything that it wrote stays.
   */
  readonly loseUnsynced?: boolean;
}

export interface TestNodeParts {
  readonly time: VirtualTime;
  readonly network: SimulatedNetwork;
  readonly options: NodeOptions;
  readonly random: SeededRandom;
  readonly diskRandom: SeededRandom;
  readonly diskLatencyMs: number;
  readonly adjust: AdjustParts | undefined;
  /** How far the wall clock of each node of the cluster is ahead, by name. */
  readonly clockStepsMs: Map<string, number>;
  readonly note: (node: string, what: string) => void;
  /** Makes an error that says how to repeat the run. */
  readonly error: (what: string, cause?: unknown) => Error;
}

/** Time limit for a graceful stop. A process that exceeds it is killed. */
const stopMsMax = 12_000;
/** Longest time for a start. */
const startMsMax = 60_000;

/**
 * Owner of a disk's events. The events still run after the process has ended. While the process is
 * paused, they are held back.
 */
class DiskOwner implements EventOwner {
  node: SimulatedNode | undefined;
  readonly isGone = false;

  get isPaused(): boolean {
    return this.node?.isPaused === true;
  }

  withhold(event: SimulatedEvent): void {
    this.node?.process?.withhold(event);
  }
}

/** A node of a `TestCluster`, with methods that inject faults. */
export class TestNode {
  readonly name: string;
  /** The node's host on the network. */
  readonly host: string;
  /** The node's address, for a client's `servers`. */
  readonly rpcAddr: string;
  readonly #parts: TestNodeParts;
  readonly #node: SimulatedNode;
  #clockRate = 1;
  #failure: Error | undefined;

  constructor(parts: TestNodeParts) {
    this.#parts = parts;
    const { time, network, options, random } = parts;
    const owner = new DiskOwner();
    const disk = new SimulatedDisk({
      random: parts.diskRandom,
      schedule: (delayMs, run) => {
        time.simulation.schedule(delayMs, run, owner);
      },
      latencyMsMax: parts.diskLatencyMs,
    });
    this.#node = new SimulatedNode({
      simulation: time.simulation,
      network,
      random,
      disk,
      options,
      logger: this.#logger(),
      limits: { replica: { stampMsMin: () => this.#slowestWallMs(), newestRecordBytes: 2 ** 20 } },
      adjust: parts.adjust,
      clockRate: () => this.#clockRate,
      onFailed: (_node, error) => {
        this.#failure = error;
        parts.note(this.name, `stopped by itself: ${error.message}`);
      },
    });
    owner.node = this.#node;
    this.name = this.#node.name;
    this.host = this.#node.host;
    this.rpcAddr = options.rpcAddr;
    parts.clockStepsMs.set(this.name, 0);
  }

  get #clockStepMs(): number {
    return this.#parts.clockStepsMs.get(this.name) ?? 0;
  }

  /** A test that sets all clocks ahead wants to see that in the timestamps at once. */
  #slowestWallMs(): number {
    const stepMs = Math.min(...this.#parts.clockStepsMs.values());
    return Math.floor((this.#node.process?.wallNow() ?? 0) - this.#clockStepMs + stepMs);
  }

  /** The running node, for TestCluster. Undefined while it isn't running. @internal */
  get life(): NodeLife | undefined {
    return this.#node.life;
  }

  get state(): TestNodeState {
    if (!this.#node.isRunning) return "down";
    if (this.#node.isPaused) return "paused";
    return this.#node.life === undefined ? "starting" : "running";
  }

  /**
   * Returns what the node knows at this moment. It reads the node's memory directly, so it takes no
   * time and never fails.
   */
  status(): TestNodeStatus {
    const { name, state } = this;
    const status = this.life?.core.cluster.localStatus();
    const self = status?.members.find((member) => member.id === this.life?.self.id);
    return {
      name,
      state,
      failure: this.#failure,
      role: self?.role,
      isVoter: self?.voter === true,
      term: status?.term ?? 0,
      leader: status?.leader?.name,
      commitIndex: status?.commitIndex ?? 0,
      appliedIndex: status?.appliedIndex ?? 0,
      startOffset: status?.startOffset ?? 0,
      endOffset: status?.endOffset ?? 0,
    };
  }

  /**
   * Starts the process and returns at once. To wait until the node answers, use `restart()`.
   *
   * @throws unless the node is down.
   */
  launch(): void {
    this.#mustBe("launch()", ["down"]);
    this.#failure = undefined;
    this.#note("start");
    this.#node.start();
    if (this.#clockStepMs !== 0) this.#node.process?.stepWall(this.#clockStepMs);
  }

  /**
   * Kills the process at once, whatever it is doing.
   *
   * @throws if the node is down.
   * @example
   * ```js
   * const node = cluster.leader();
   * node.crash({ loseUnsynced: true });
   * await node.restart();
   * ```
   */
  crash(options: CrashOptions = {}): void {
    refuseUnknownOptions(options, ["loseUnsynced"]);
    const { loseUnsynced = false } = options;
    this.#mustBe("crash()", ["starting", "running", "paused"]);
    this.#note(loseUnsynced ? "crash, unsynced data is lost" : "crash");
    this.#node.crash(loseUnsynced ? "lose-unsynced" : "kill");
  }

  /** Ends the process if there is one, because the cluster closes. @internal */
  end(): void {
    if (this.#node.isRunning) this.#node.crash("kill");
  }

  /**
   * Stops the node as SIGTERM does: it hands over leadership, takes a checkpoint and exits.
   *
   * @throws if the node isn't running.
   */
  async stop(): Promise<void> {
    this.#mustBe("stop()", ["running"]);
    this.#note("stop");
    const { process } = this.#node;
    const { clock } = this.#parts.time;
    const late = clock.setTimer(stopMsMax, () => {
      if (this.#node.process === process) this.#node.crash("kill");
    });
    void this.#node.stop();
    await this.#parts.time.until(() => this.state === "down", 2 * stopMsMax);
    late.cancel();
  }

  /**
   * Starts the node again on its disk, and waits until it answers. Stops it first if it is running.
   *
   * @throws if the node is paused or still starting, or if it exits because its disk is full or
   *   fails.
   */
  async restart(): Promise<void> {
    this.#mustBe("restart()", ["running", "down"]);
    if (this.state === "running") await this.stop();
    this.launch();
    const isOver = await this.#parts.time.until(() => this.state !== "starting", startMsMax);
    if (this.state === "running") return;
    const why =
      this.#failure?.message ?? (isOver ? "it was stopped or paused" : "its disk does not answer");
    throw this.#parts.error(`${this.name} did not start: ${why}`, this.#failure);
  }

  /**
   * Freezes the process, as SIGSTOP does. Its clock keeps running.
   *
   * @throws unless the node is running or starting.
   */
  pause(): void {
    this.#mustBe("pause()", ["starting", "running"]);
    this.#note("pause");
    this.#node.pause();
  }

  /** Lets a paused process continue, as SIGCONT does. @throws unless the node is paused. */
  resume(): void {
    this.#mustBe("resume()", ["paused"]);
    this.#note("resume");
    this.#node.resume();
  }

  /**
   * Makes every write and sync take this long, until `healDisk()`. A leader hands over leadership
   * if its disk hangs for several election timeouts while the other disks work.
   */
  slowDisk(options: { readonly ms: Milliseconds }): void {
    refuseUnknownOptions(options, ["ms"]);
    const ms = msOf(options.ms, "Option ms");
    if (!(ms >= 0 && ms < 2 ** 31))
      throw this.#parts.error(
        `slowDisk(): ms must be at least 0 and less than 2^31, not ${String(ms)}`,
      );
    this.#note(`disk takes ${String(ms)} ms`);
    this.#onWrites(() => ({ delayMs: ms }));
  }

  /**
   * Makes every write and sync fail, until `healDisk()`. The node stops by itself at the first
   * failure.
   */
  failDisk(): void {
    this.#note("disk fails");
    this.#onWrites(() => "io");
  }

  /**
   * Leaves this much free space on the disk, until `healDisk()`. Default 0 bytes. The node notices
   * a full disk within a second, and refuses writes with `disk-full`. A leader with a full disk
   * hands over leadership about two seconds later, if a majority has free space.
   */
  fillDisk(options: { readonly leaveBytes?: number } = {}): void {
    refuseUnknownOptions(options, ["leaveBytes"]);
    const { leaveBytes = 0 } = options;
    this.#note(`disk full except for ${String(leaveBytes)} bytes`);
    const { disk } = this.#node;
    disk.capacityBytes = disk.fileSystem.usedBytes() + leaveBytes;
  }

  /** Clears all disk faults, including the space limit. A node that has stopped isn't restarted. */
  healDisk(): void {
    this.#note("disk healed");
    const { disk } = this.#node;
    disk.onCall = undefined;
    disk.capacityBytes = Number.MAX_SAFE_INTEGER;
  }

  /**
   * Makes the node's clock wrong. The skew lasts across restarts. The cluster ignores one wrong
   * clock. If all clocks are ahead, its timestamps jump ahead at once.
   *
   * @param skew `rate` is the speed of the node's timers, where 1 is normal. `stepMs` is how far
   *   its wall clock is ahead, in milliseconds.
   */
  skewClock(skew: { readonly rate?: number; readonly stepMs?: Milliseconds }): void {
    refuseUnknownOptions(skew, ["rate", "stepMs"]);
    const { rate = 1, stepMs = 0 } = withNumbers(skew);
    if (!(rate >= 0.01 && rate <= 100)) {
      throw this.#parts.error(`skewClock(): rate must be from 0.01 to 100, not ${String(rate)}`);
    }
    this.#note(`clock at rate ${String(rate)}, off by ${String(stepMs)} ms`);
    this.#clockRate = rate;
    this.#node.process?.setRate(rate);
    this.#node.process?.stepWall(stepMs - this.#clockStepMs);
    this.#parts.clockStepsMs.set(this.name, stepMs);
  }

  #onWrites(verdictOf: (call: DiskCall) => DiskVerdict): void {
    this.#node.disk.onCall = (call) => {
      const isWrite = ["write", "sync", "syncDirectory", "truncate"].includes(call.operation);
      return isWrite ? verdictOf(call) : "ok";
    };
  }

  #mustBe(what: string, states: readonly TestNodeState[]): void {
    if (states.includes(this.state)) return;
    const fit = states.join(" or ");
    throw this.#parts.error(
      `${this.name} is ${this.state}, but ${what} needs a node that is ${fit}`,
    );
  }

  /** Notes what the test does to this node. */
  #note(what: string): void {
    this.#parts.time.disturb();
    this.#parts.note(this.name, what);
  }

  #logger(): Logger {
    const say = (fields: object, event: string): void => {
      this.#parts.note(this.name, `${event} ${JSON.stringify(fields)}`);
    };
    return { ...silentLogger, info: say, warn: say, error: say };
  }
}
