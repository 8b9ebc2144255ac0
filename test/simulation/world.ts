/**
 * The simulated cluster of a run: nodes with their disks, on one network and in the same virtual
 * time.
 */
import { crc32 } from "node:zlib";

import type { NodeOptions } from "../../src/agent/options/options.ts";
import type { ProglogError } from "../../src/common/errors.ts";
import type { Logger } from "../../src/observability/logger.ts";
import { encodeCheckpoint } from "../../src/storage/checkpoint/checkpoint-text.ts";
import type { Checkpoint } from "../../src/storage/checkpoint/checkpoint.ts";
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import { SimulatedDisk } from "../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../src/testing/simulated/node.ts";
import type { AfterMicrotasks, EventOwner, SimulatedEvent } from "../../src/testing/simulation.ts";
import { Simulation } from "../../src/testing/simulation.ts";
import type { BucketRun } from "./bucket/bucket-run.ts";
import { LateRequests } from "./late-requests.ts";
import { ObservedLog } from "./observed-log.ts";
import type { Plan } from "./plan.ts";
import { compresses } from "./plan.ts";
import type { Trace } from "./trace.ts";
import type { Upgrade } from "./upgrade/upgrade.ts";
import { WallClocks } from "./wall-clocks.ts";

const divergenceEvents = new Set([
  "scrub-mismatch",
  "members-differ",
  "state-outvoted",
  "committed-entries-lost",
]);

/** A broken promise, which is what a run looks for. */
export class Violation extends Error {
  readonly invariant: string;

  constructor(invariant: string, message: string) {
    super(message);
    this.name = "Violation";
    this.invariant = invariant;
  }
}

/**
 * Owner of the events of a node's disk. They survive the end of the process, but a paused process
 * gets them later.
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

/**
 * Like `setImmediate`, but without a turn of the event loop for each step. Node runs all microtasks
 * between two immediates of the same turn too.
 */
function immediates(): AfterMicrotasks {
  const waiting: (() => void)[] = [];
  let spareCount = 0;
  const next = (): void => {
    spareCount -= 1;
    waiting.shift()?.();
  };
  return (run) => {
    if (waiting.push(run) <= spareCount) return;
    for (; spareCount < waiting.length + 100; spareCount += 1) setImmediate(next);
  };
}

export class World {
  readonly plan: Plan;
  readonly simulation = new Simulation(immediates());
  readonly network: SimulatedNetwork;
  readonly nodes: SimulatedNode[] = [];
  readonly trace: Trace;
  readonly wallClocks: WallClocks;
  readonly lateRequests = new LateRequests(this);
  /** Clock rates by node. */
  readonly rates = new Map<string, number>();
  /** Number of injected faults, by kind. */
  readonly injected = new Map<string, number>();
  /** How often features have done what the checks are about, by name. */
  readonly counts = new Map<string, number>();
  /** Nodes that ended by themselves since the last look, with their errors. */
  readonly failures: { readonly node: SimulatedNode; readonly error: Error }[] = [];
  /** The node whose disk was damaged. It may report damage. */
  damaged: SimulatedNode | undefined;
  /** Nodes that must heal damage by themselves (see disk-damage.ts). */
  readonly ailing = new Set<SimulatedNode>();
  /** Names of the nodes that have asked an operator to delete their `damaged/`. */
  readonly unwiped = new Set<string>();
  /** Names of the nodes with damaged sealed segments. */
  readonly flipped = new Set<string>();
  /** Only in seeds with a bucket. It is set before any node starts. */
  bucket: BucketRun | undefined;
  /** Only in seeds with an upgrade. It is set before any node starts. */
  upgrade: Upgrade | undefined;
  /** True while a recovery applies entries that count as the cluster's own. */
  isRecovering = false;
  /** Called when a node has the records of a snapshot, but not yet its tables. */
  onInstall: (node: SimulatedNode) => void = () => undefined;
  /** Called when a node has refused to start because of damage. */
  onRefusal: (node: SimulatedNode) => void = () => undefined;
  electedCount = 0;
  repairedCount = 0;
  compressedCount = 0;
  violation: Violation | undefined;
  /** The default log. */
  readonly log = new ObservedLog(0);
  /** The named logs that there are or were, by number. */
  readonly namedLogs = new Map<number, ObservedLog>();
  readonly #diskOwners = new Map<EventOwner, SimulatedNode>();
  #incarnation = 0;
  #lostCount = 0;

  constructor(plan: Plan, trace: Trace) {
    this.plan = plan;
    this.trace = trace;
    this.wallClocks = new WallClocks(this);
    this.network = new SimulatedNetwork(this.simulation, new SeededRandom(plan.seed, "network"));
    this.network.faults = plan.link;
    for (let at = 1; at <= plan.nodeCount; at += 1) this.#addNode(`n${String(at)}`);
  }

  /** The size of a disk that no fault has filled. */
  get diskBytes(): number {
    return this.plan.diskBytes ?? Number.MAX_SAFE_INTEGER;
  }

  get hasNamedLogs(): boolean {
    const { model, upgrade, checksLiveness } = this.plan;
    return this.namedLogs.size > 0 || (model ?? upgrade ?? checksLiveness) !== undefined;
  }

  /** A random stream that differs for each cluster of the run. */
  randomOfCluster(stream: string): SeededRandom {
    return new SeededRandom(this.plan.seed, stream + " again".repeat(this.#lostCount));
  }

  /** Call this when the nodes have the disks of a restored or recovered cluster. */
  noteNewCluster(state: Checkpoint): void {
    this.#lostCount += 1;
    this.#checkpoints.clear();
    this.bucket?.noteNewCluster(state);
  }

  #addNode(name: string): void {
    const owner = new DiskOwner();
    const node: SimulatedNode = new SimulatedNode({
      simulation: this.simulation,
      network: this.network,
      random: new SeededRandom(this.plan.seed, `node ${name}`),
      disk: this.newDisk(owner),
      options: this.optionsOf(name, name === "n1"),
      logger: this.#loggerOf(name),
      // Nothing reads the history of the members here.
      membershipLookMs: 0,
      // Tiny sizes make the newest records of keys come and go.
      limits: {
        ...this.plan.limits,
        replica: {
          newestRecordBytes: 2000 * 4 ** (this.plan.seed % 4),
          ...this.plan.limits.replica,
        },
      },
      adjust: (parts) => ({
        ...parts,
        bucket: this.bucket?.site.view(name, parts.clock),
        limits: { ...parts.limits, ...this.upgrade?.limitsOf(node, parts) },
      }),
      clockRate: () => this.rates.get(name) ?? 1,
      onStart: (started) => this.wallClocks.started(started),
      onCheckpoint: (saving, checkpoint) => {
        const { raftFile: _own, ...common } = checkpoint;
        this.upgrade?.raise.noteCheckpoint(saving, checkpoint);
        this.#checkCheckpoint(saving, common.appliedIndex, crc32(encodeCheckpoint(common)));
        const { appliedIndex = Infinity } = saving.life?.core.replica ?? {};
        if (appliedIndex < common.appliedIndex) this.onInstall(saving);
      },
      onFailed: (failed, error) => {
        this.note(name, "ended", error.message);
        this.failures.push({ node: failed, error });
      },
    });
    owner.node = node;
    this.#diskOwners.set(owner, node);
    this.nodes.push(node);
  }

  /**
   * I4: nodes that have applied the same entries write identical checkpoints, including the
   * producers.
   */
  #checkCheckpoint(node: SimulatedNode, appliedIndex: number, checksum: number): void {
    const known = this.#checkpoints.get(appliedIndex) ?? checksum;
    this.#checkpoints.set(appliedIndex, known);
    if (known === checksum) return;
    const what = `its checkpoint at entry ${appliedIndex} differs from that of another node`;
    this.violation ??= new Violation("I4", `${node.name}: ${what}`);
  }

  readonly #checkpoints = new Map<number, number>();

  newDisk(owner?: EventOwner): SimulatedDisk {
    this.#incarnation += 1;
    return new SimulatedDisk({
      random: new SeededRandom(this.plan.seed, `disk ${String(this.#incarnation)}`),
      schedule: (delayMs, run) => {
        this.simulation.schedule(delayMs, run, owner);
      },
      latencyMsMax: this.plan.diskLatencyMsMax,
      capacityBytes: this.diskBytes,
    });
  }

  /** Swaps the disks of two nodes, and ends both. */
  exchangeDisks(one: SimulatedNode, other: SimulatedNode): void {
    one.exchangeDisks(other);
    for (const [owner, owned] of this.#diskOwners) {
      const now = owned === one ? other : owned === other ? one : owned;
      this.#diskOwners.set(owner, now);
      if (owner instanceof DiskOwner) owner.node = now;
    }
  }

  /** Returns the owner of the events of a node's disk. */
  diskOwnerOf(node: SimulatedNode): EventOwner | undefined {
    for (const [owner, owned] of this.#diskOwners) if (owned === node) return owner;
    return undefined;
  }

  /** Returns the node that an event belongs to. */
  nodeOf(owner: EventOwner | undefined): SimulatedNode | undefined {
    if (owner === undefined) return undefined;
    return this.#diskOwners.get(owner) ?? this.nodes.find((node) => node.process === owner);
  }

  optionsOf(name: string, isFounder: boolean): NodeOptions {
    const join = isFounder
      ? []
      : Array.from({ length: this.plan.nodeCount }, (_, at) => `n${String(at + 1)}:8400`);
    return {
      ...this.plan.options,
      ...(this.plan.checksLiveness && { tag: { zone: name } }),
      nodeName: name,
      rpcAddr: `${name}:8400`,
      httpAddr: `${name}:5000`,
      bootstrap: isFounder,
      compress: compresses(this.plan.seed, name),
      join,
    };
  }

  #loggerOf(name: string): Logger {
    const say =
      (level: string) =>
      (fields: object, event: string): void => {
        const text = `${event} ${JSON.stringify(fields)}`;
        this.note(name, level, text);
        this.bucket?.noteEvent(event, fields);
        // No fault removes a file or creates one, so these errors are bugs.
        if (/not-found|: exists/.test(text)) this.violation ??= new Violation("files", text);
        if (event === "segment-damaged" && !this.mayBeDamaged(name)) {
          this.violation ??= new Violation(
            "damage",
            `${name} reports damage that no fault caused: ${text}`,
          );
        }
        if (event === "task-bug") this.fail("assertion", `${name} reports ${text}`);
        this.checkEvent(name, event, text);
        if (event === "disk-space" && text.includes("true")) this.count("disks that ran low");
        if (event === "damaged-not-wiped") this.unwiped.add(name);
        if (event === "segment-repaired") this.repairedCount += 1;
      };
    return {
      debug: (fields, event) => {
        this.bucket?.noteEvent(event, fields);
        if (event === "members-compared") this.count(event);
        if (event === "segment-compressed") this.compressedCount += 1;
      },
      info: say("info"),
      warn: say("warn"),
      error: say("error"),
    };
  }

  /** No fault makes members differ, so such a report is either a bug or a false alarm. */
  checkEvent(name: string, event: string, text: string): void {
    if (divergenceEvents.has(event)) this.fail("divergence", `${name} reports ${text}`);
  }

  /** Returns true if a fault has damaged this node's log. */
  mayBeDamaged(name: string): boolean {
    const isAiling = [...this.ailing].some((node) => node.name === name);
    return this.damaged?.name === name || isAiling || this.flipped.has(name);
  }

  /** Returns true if a fault has damaged any of this node's files. */
  isSpoiled(node: SimulatedNode): boolean {
    return node === this.damaged || this.ailing.has(node);
  }

  /** Adds an event to the trace. */
  note(node: string, kind: string, text: string): void {
    const { stepCount: step, nowMs: atMs } = this.simulation;
    this.trace.add({ step, atMs, node, kind, text });
  }

  /** Counts a fault, and adds it to the trace. */
  inject(kind: string, node: string, text: string): void {
    this.injected.set(kind, (this.injected.get(kind) ?? 0) + 1);
    this.note(node, "fault", `${kind}: ${text}`);
  }

  /** Counts something for the summary. */
  count(name: string, count = 1): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + count);
  }

  violate(invariant: string, message: string): never {
    throw this.fail(invariant, message);
  }

  /**
   * Fails the run if a client has held a call back for an overload that didn't exist (rule R-Q8).
   * A node can be busy only while its messages take time, and no client's link is ever full.
   */
  checkRefusal({ code, message }: ProglogError): void {
    if (code !== "overloaded" || !message.includes("wasn't sent")) return;
    if (this.nodes.every(({ process }) => (process?.messageMs ?? 0) === 0))
      this.fail("R-Q8", `No node was busy, but a call failed: ${message}`);
  }

  /** Ends the run after this step. For checks inside a node's code, which mustn't throw. */
  fail(invariant: string, message: string): Violation {
    this.violation ??= new Violation(invariant, message);
    return this.violation;
  }

  /** Returns the node that leads in the highest term, as far as the running nodes know. */
  leader(): SimulatedNode | undefined {
    let best: SimulatedNode | undefined;
    let bestTerm = 0;
    for (const node of this.nodes) {
      const replica = node.life?.core.replica;
      if (replica?.isLeader !== true || replica.term <= bestTerm) continue;
      best = node;
      bestTerm = replica.term;
    }
    return best;
  }

  /** How often a leader has stepped down or stopped. */
  get lostLeaderships(): number {
    const leaders = this.nodes.filter(({ life }) => life?.core.replica.isLeader === true);
    return this.electedCount - leaders.length;
  }
}
