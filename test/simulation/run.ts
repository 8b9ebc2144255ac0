/**
 * One run of a seed. A cluster forms, clients work while faults happen, and then everything heals.
 * The cluster must then come to rest, serve requests, and hold exactly what it acknowledged. In
 * some runs, a restored or recovered cluster takes over before that, and gets faults of its own.
 */
import { formatFor, formatVersionMin } from "../../src/common/formats.ts";
import { formatVersionMax } from "../../src/storage/checkpoint/checkpoint.ts";
import { decodeBatch } from "../../src/common/record.ts";
import type { Message } from "../../src/raft/index.ts";
import type { CommitLog } from "../../src/storage/commit-log/commit-log.ts";
import { isTrimmedError } from "../../src/storage/commit-log/trimmed.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";
import { settledSegments } from "../unit/storage/settled-segments.ts";
import { BucketRun } from "./bucket/bucket-run.ts";
import { DisasterRecovery } from "./disaster-recovery/disaster-recovery.ts";
import type { RecoveryMethod } from "./disaster-recovery/plan.ts";
import { DiskDamage } from "./disk-damage.ts";
import { RewriteSpaceCheck } from "./disk-space/rewrite-space.ts";
import { check } from "./history/check.ts";
import type { FinalLog, History } from "./history/history.ts";
import { SimulatedClient } from "./programs/clients.ts";
import { Faults } from "./faults.ts";
import { Invariants } from "./invariants.ts";
import { LateAnswers } from "./late-answers.ts";
import { endure } from "./liveness/lasting-faults.ts";
import { LogInvariants } from "./log-invariants.ts";
import { deployMsOf } from "./model/groups/plan.ts";
import { Model } from "./model/model.ts";
import { valueOf } from "./model/removal/names.ts";
import { ObservedLog } from "./observed-log.ts";
import { SimulatedPipe } from "./programs/pipe.ts";
import { planOf } from "./families.ts";
import type { SeedRun } from "./families.ts";
import type { Plan } from "./plan.ts";
import { KeyUpdaters } from "./programs/key-updaters.ts";
import { LogOperator } from "./programs/log-operator.ts";
import { SimulatedProgram } from "./programs/programs.ts";
import { Recording } from "./recording.ts";
import { Slowness } from "./slowness.ts";
import type { TraceEvent } from "./trace.ts";
import { Trace } from "./trace.ts";
import { Upgrade } from "./upgrade/upgrade.ts";
import { Violation, World } from "./world.ts";

/** The first disk formats that can store chained appends, and the leases of claims. */
const chainsFormat = 7;
const claimsFormat = 3;

export interface RunOptions extends SeedRun {
  /** Ends the run after this step, before anything is healed. */
  readonly until?: number;
  /** Number of the last events to keep for the report. */
  readonly keepEvents?: number;
  /** Records what the HTML page shows in addition to the events. */
  readonly isRecorded?: boolean;
}

export interface RunReport {
  readonly run: SeedRun;
  readonly plan: Plan;
  readonly steps: number;
  readonly virtualMs: number;
  readonly hash: string;
  readonly injected: ReadonlyMap<string, number>;
  readonly counts: ReadonlyMap<string, number>;
  readonly acknowledged: number;
  readonly unknown: number;
  readonly rejected: number;
  readonly reads: number;
  readonly leaders: number;
  /** Number of sealed segments that were repaired from other nodes. */
  readonly repaired: number;
  /** Number of segments that nodes have compressed. */
  readonly compressed: number;
  /** How often old records were trimmed. */
  readonly trims: number;
  readonly committedIndex: number;
  readonly violation: Violation | undefined;
  /** The last events, oldest first. */
  readonly events: readonly TraceEvent[];
  /** What clients saw, without the final logs of the nodes. */
  readonly history: History;
  readonly recording: Recording | undefined;
}

/**
 * Virtual time within which a healed cluster must come to rest. Each later check of it, such as
 * whether it serves its clients, has the same limit.
 */
const restMs = 120_000;
/** Virtual time within which an upgrade must raise the format, if only its own faults happen. */
const raiseMs = 30_000;
const servedMin = 10;
const finalReadsMax = 1000;

export async function runSeed(options: RunOptions): Promise<RunReport> {
  const run = new Run(options);
  return run.run();
}

class Run {
  readonly #options: RunOptions;
  readonly #world: World;
  /** Each cluster of the run has its own invariants and faults. */
  #invariants: Invariants;
  #logInvariants: LogInvariants;
  #faults: Faults;
  #lastFaultyStep: number;
  readonly #damages: DiskDamage;
  readonly #slowness: Slowness;
  readonly #extraRoom: RewriteSpaceCheck;
  readonly #recording: Recording | undefined;
  readonly #writers: SimulatedClient[] = [];
  readonly #readers: SimulatedClient[] = [];
  readonly #programs: SimulatedProgram[] = [];
  readonly #followers: SimulatedProgram[] = [];
  readonly #keepers: LogOperator[] = [];
  readonly #model: Model | undefined;
  #pipe: SimulatedPipe | undefined;
  #shop: KeyUpdaters | undefined;
  /** The nodes that must work in the end: a quorum at first, in some seeds, and then all. */
  #whole: readonly SimulatedNode[] = [];

  constructor(options: RunOptions) {
    this.#options = options;
    this.#lastFaultyStep = options.steps;
    const plan = planOf(options);
    this.#world = new World(plan, new Trace(options.keepEvents ?? 300));
    this.#invariants = new Invariants(this.#world);
    this.#logInvariants = new LogInvariants(this.#world);
    this.#extraRoom = new RewriteSpaceCheck(this.#world);
    this.#recording = options.isRecorded === true ? new Recording(this.#world) : undefined;
    const isOver = (): boolean => this.#isFaultyPhaseOver;
    this.#faults = new Faults(this.#world, isOver);
    this.#slowness = new Slowness(this.#world, isOver);
    this.#damages = new DiskDamage(this.#world, this.#faults, isOver);
    this.#model = plan.model === undefined ? undefined : new Model(this.#world, plan.model);
    if (plan.bucket !== undefined && this.#model !== undefined) {
      this.#world.bucket = new BucketRun(this.#world, plan.bucket, this.#model.ledger);
    }
    this.#world.upgrade = plan.upgrade && new Upgrade(this.#world, this.#faults, plan.upgrade);
    const { trace } = this.#world;
    this.#world.network.observer = {
      sent: (message, wire) => {
        trace.mix(wire.length * 31 + message.term);
        this.#recording?.sent(message);
        this.#checkSent(message);
      },
      delivered: (message, wire) => {
        trace.mix(wire.length);
        if (trace.isKeeping) trace.add(this.#eventOf(message));
      },
      lost: (message, why) => {
        this.#recording?.noteLost(message, why, this.#eventOf(message));
      },
    };
  }

  /**
   * The World keeps the violation, and the run ends after this step. Throwing here would interrupt
   * the node's own code.
   */
  #checkSent(message: Message): void {
    try {
      this.#invariants.sent(message);
      this.#slowness.sent(message);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
    }
  }

  #eventOf(message: Message): TraceEvent {
    const { nodes, simulation } = this.#world;
    const named = (id: string): string =>
      nodes.find((node) => node.life?.self.id === id)?.name ?? id.slice(0, 8);
    const { stepCount: step, nowMs: atMs } = simulation;
    const { type, term } = message;
    const from = named(message.from);
    return {
      step,
      atMs,
      node: named(message.to),
      kind: "message",
      text: describe(message, type, term, from),
      from,
      type,
      ...this.#recording?.departureOf(message),
    };
  }

  get #isFaultyPhaseOver(): boolean {
    return this.#world.simulation.stepCount >= this.#lastFaultyStep;
  }

  async run(): Promise<RunReport> {
    const unhandled = (error: unknown): void => {
      this.#world.violation ??= new Violation(
        "crash",
        `unhandled rejection: ${String((error as Error).stack)}`,
      );
    };
    process.on("unhandledRejection", unhandled);
    const endWatch = this.#model?.watch();
    const endBucketWatch = this.#world.bucket?.watch();
    const { upgrade } = this.#world;
    const endRaiseWatch = upgrade?.raise.watch();
    const endLateAnswers = new LateAnswers(this.#world, () => this.#isFaultyPhaseOver).watch();
    try {
      this.#startNodes();
      this.#startClients();
      if (this.#world.plan.diskBytes !== undefined) await this.#fillDisks();
      if (this.#model === undefined) this.#startFaults();
      else this.#startModel(this.#model);
      if (upgrade === undefined) await this.#advance(() => this.#isFaultyPhaseOver);
      else await this.#upgrade(upgrade);
      for (const way of this.#world.plan.successions ?? []) await this.#succeed(way);
      if (this.#options.until === undefined) await this.#finish();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.#world.violation ??= error;
    } finally {
      endLateAnswers?.();
      endRaiseWatch?.();
      endBucketWatch?.();
      endWatch?.();
      process.removeListener("unhandledRejection", unhandled);
    }
    return this.#report();
  }

  #startNodes(): void {
    for (const node of this.#world.nodes) {
      // The founder starts first, as an operator would do. The others start at any time.
      const delayMs = node.name === "n1" ? 0 : this.#world.network.random.between(0, 500);
      this.#world.simulation.schedule(delayMs, () => {
        node.start();
      });
    }
  }

  /** This takes many steps, which don't count as steps with faults. */
  async #fillDisks(): Promise<void> {
    const { network, plan, simulation } = this.#world;
    network.faults = { ...plan.link, lossRate: 0, duplicateRate: 0, longDelayRate: 0 };
    if (this.#model) await this.#await(this.#model.fill(), () => "The records don't fit.");
    network.faults = plan.link;
    this.#lastFaultyStep += simulation.stepCount;
  }

  #startFaults(): void {
    this.#faults.start();
    this.#damages.start();
    this.#slowness.start();
    this.#world.wallClocks.start(() => this.#isFaultyPhaseOver);
    this.#world.lateRequests.start(() => this.#isFaultyPhaseOver);
    const { bucket, plan } = this.#world;
    if (bucket === undefined) return;
    bucket.faults.onUpload = () => this.#faults.strikeSoon(plan.bucket?.strikeRate ?? 0);
    bucket.start(() => this.#isFaultyPhaseOver);
  }

  /** Runs of the model are short, so they don't spend their faults on a cluster of one node. */
  #startModel(model: Model): void {
    this.#faults.onceFormed(() => {
      this.#startFaults();
      model.ledger.removals.onWork = (inputs) => {
        this.#damages.aimAt(inputs);
        this.#faults.strikeSoon(model.plan.removal?.strikeRate ?? 0);
      };
      this.#watch(model.work());
    });
  }

  /** Replaces the cluster while the programs go on, and runs the new one under faults. */
  async #succeed(way: RecoveryMethod): Promise<void> {
    const world = this.#world;
    const { steps, until = Infinity } = this.#options;
    const isStopped = (): boolean => world.simulation.stepCount >= until;
    const model = this.#model;
    if (model === undefined || isStopped()) return;
    // Otherwise, most steps would go into retries, and into a leader that outruns its learners.
    model.isSlow = true;
    this.#heal();
    if (way !== "recovery") this.#restartAll();
    const succession = new DisasterRecovery(world, model.ledger, () => (this.#whole = []));
    await this.#await(succession.run(way), () => `No new cluster comes from a ${way}.`);
    if (isStopped()) return;
    this.#invariants = new Invariants(world);
    this.#logInvariants = new LogInvariants(world);
    this.#faults = new Faults(world, () => this.#isFaultyPhaseOver);
    this.#lastFaultyStep = Infinity;
    this.#startNodes();
    this.#faults.onceFormed(() => {
      this.#lastFaultyStep = world.simulation.stepCount + steps;
      world.network.faults = world.plan.link;
      model.isSlow = false;
      this.#startFaults();
    });
    // A node that loads a checkpoint shows what the others have only in memory.
    await this.#advance(() => world.simulation.stepCount >= this.#lastFaultyStep - steps / 2);
    this.#faults.restartAny();
    await this.#advance(() => this.#isFaultyPhaseOver);
  }

  /** Runs the old format for the family's steps, and then the upgrade, with faults throughout. */
  async #upgrade(upgrade: Upgrade): Promise<void> {
    const { simulation } = this.#world;
    const { steps, until = Infinity } = this.#options;
    const advance = async (count: number, isOver = (): boolean => false): Promise<void> => {
      const last = simulation.stepCount + count;
      if (simulation.stepCount < until)
        await this.#advance(() => simulation.stepCount >= last || isOver());
    };
    this.#lastFaultyStep = Infinity;
    await advance(steps / 2);
    upgrade.loseFollower();
    await advance(steps / 2);
    if (simulation.stepCount >= until) return;
    if (upgrade.plan.staysFull) {
      this.#heal();
      this.#restartAll();
      await advance(steps / 4);
    }
    upgrade.begin();
    const deadlineMs = upgrade.plan.staysFull ? simulation.nowMs + raiseMs : Infinity;
    await advance(upgrade.plan.staysFull ? Infinity : 2 * steps, () => {
      if (simulation.nowMs <= deadlineMs) return upgrade.raise.applied >= formatVersionMin;
      return this.#world.violate("F4", "Disks that have only their reserve prevent the raise.");
    });
    await advance(steps, () => upgrade.raise.applied >= formatVersionMax);
    await advance(steps / 2);
    this.#lastFaultyStep = simulation.stepCount;
    upgrade.end();
  }

  /** Starts work that needs a disk format. It may have to wait for an upgrade. */
  #startFrom(format: number, start: () => void): void {
    const { upgrade } = this.#world;
    if (upgrade === undefined) start();
    else upgrade.from(format, start);
  }

  #startClients(): void {
    const { writers, readers } = this.#world.plan.clients;
    for (let at = 1; at <= writers; at += 1) this.#newClient(this.#writers, `w${String(at)}`);
    for (let at = 1; at <= readers; at += 1) this.#newClient(this.#readers, `r${String(at)}`);
    for (const client of this.#writers) this.#watch(client.write());
    for (const client of this.#readers) this.#watch(client.read());
    for (const [at, kind] of this.#world.plan.programs.entries()) {
      const program = new SimulatedProgram(this.#world, `c${at + 1}`);
      if (kind === "follow") {
        this.#followers.push(program);
        this.#guard(program.follow());
      } else {
        this.#programs.push(program);
        if (kind === "read") this.#watch(program.read());
        else this.#startFrom(chainsFormat, () => this.#watch(program.write()));
      }
    }
    this.#startFrom(formatFor.logs, () => this.#startLogs());
  }

  /** Starts what works with named logs and cursors. */
  #startLogs(): void {
    const { keepers, pipeWorkers, isPipeExclusive, clerks } = this.#world.plan.logs;
    for (let at = 1; at <= keepers; at += 1) {
      const keeper = new LogOperator(this.#world, `k${String(at)}`);
      this.#keepers.push(keeper);
      this.#watch(keeper.work());
    }
    if (pipeWorkers > 0) {
      const pipe = new SimulatedPipe(this.#world, pipeWorkers, isPipeExclusive);
      this.#pipe = pipe;
      this.#startFrom(claimsFormat, () => this.#watch(pipe.work()));
    }
    if (clerks === 0) return;
    this.#shop = new KeyUpdaters(this.#world, clerks);
    this.#watch(this.#shop.work());
  }

  #newClient(clients: SimulatedClient[], name: string): void {
    clients.push(new SimulatedClient(this.#world, this.#world.log, name));
  }

  /** Number of client tasks that are still running. */
  #workCount = 0;

  #watch(work: Promise<void>): void {
    this.#workCount += 1;
    this.#guard(
      work.then(() => {
        this.#workCount -= 1;
      }),
    );
  }

  /** Ends the run if the work fails. */
  #guard(work: Promise<void>): void {
    work.catch((error: unknown) => {
      const { message, stack } = error as Error;
      this.#world.violation ??= new Violation(
        "client",
        `a client failed: ${message}\n${stack ?? ""}`,
      );
    });
  }

  /** Runs events until `isOver` returns true, and checks all invariants after every step. */
  async #advance(isOver: () => boolean): Promise<void> {
    const { simulation, trace } = this.#world;
    const { until = Infinity } = this.#options;
    await simulation.run(() => {
      const node = this.#world.nodeOf(simulation.lastOwner);
      trace.mix(Math.round(simulation.nowMs * 1000));
      this.#recording?.look();
      if (node !== undefined) {
        this.#invariants.check(node);
        this.#logInvariants.check(node);
        this.#extraRoom.check(node);
        this.#world.wallClocks.look(node);
        this.#world.upgrade?.look(node);
      }
      if (this.#world.failures.length > 0) this.#faults.tend();
      if (this.#world.violation !== undefined) throw this.#world.violation;
      return isOver() || simulation.stepCount >= until;
    });
  }

  #heal(): void {
    this.#world.note("", "heal", "everything");
    this.#whole = [...this.#world.nodes];
    this.#faults.heal();
    this.#damages.heal();
    this.#world.network.faults = { ...this.#world.plan.link, lossRate: 0, longDelayRate: 0 };
    this.#world.network.renewStreams();
  }

  async #finish(): Promise<void> {
    this.#heal();
    const users = [...this.#writers, ...this.#readers, ...this.#programs, ...this.#keepers];
    for (const user of users) user.stop();
    this.#pipe?.stop();
    this.#shop?.stop();
    this.#model?.stop();
    await this.#idle(this.#world.plan.badDay?.idleMs ?? 0);
    if (this.#world.plan.healsQuorumFirst) await this.#serveWithQuorum();
    this.#restartAll();
    // The model's calls find out more if they don't wait for the cluster to come to rest.
    if (this.#model === undefined) await this.#settle("come to rest");
    await this.#serve({ isWhole: true });
    await this.#catchUp();
    const { bucket, upgrade, plan } = this.#world;
    if (plan.clients.copiesRate > 0 || upgrade !== undefined) await this.#repeat();
    if (upgrade !== undefined)
      await this.#await(upgrade.useNewFeatures(), () => "The new format's features don't work.");
    if (bucket !== undefined) await this.#awaitBucket(bucket, bucket.finish());
    await this.#judge();
    upgrade?.judge();
    if (plan.checksLiveness === true) {
      // No operator helps.
      this.#whole = [];
      // Filling disks takes up to four rounds, each with a client's timeout, a pause and a backup.
      const longer = { stageMs: this.#world.simulation.nowMs + 4 * restMs };
      await this.#await(endure(this.#world), () => "The check of liveness doesn't end.", longer);
    }
    if (plan.diskBytes !== undefined) this.#world.count("clusters at rest on small disks");
    if (bucket !== undefined && plan.bucket?.mishap !== undefined) {
      await this.#awaitBucket(bucket, bucket.suffer(plan.bucket.mishap));
    }
    if (bucket === undefined || plan.bucket?.hasRecovery !== true) return;
    await this.#settle("come to rest for a recovery");
    // No operator starts the nodes again.
    this.#whole = [];
    await this.#awaitBucket(bucket, bucket.recover());
  }

  async #awaitBucket(bucket: BucketRun, work: Promise<void>): Promise<void> {
    await this.#await(work, () => `The bucket is healthy, but ${bucket.awaited}.`, bucket);
  }

  /** @param lack Describes the failure if the work, or a stage of it, doesn't end in time. */
  async #await(work: Promise<void>, lack: () => string, stages = { stageMs: 0 }): Promise<void> {
    const { simulation } = this.#world;
    const deadlineMs = simulation.nowMs + restMs;
    let isDone = false;
    this.#guard(
      work.then(() => {
        isDone = true;
      }),
    );
    await this.#advance(() => {
      if (simulation.nowMs <= Math.max(deadlineMs, stages.stageMs + restMs)) return isDone;
      return this.#world.violate("F4", lack());
    });
  }

  async #idle(forMs: number): Promise<void> {
    if (forMs === 0) return;
    const { simulation } = this.#world;
    const untilMs = simulation.nowMs + forMs;
    this.#restartAll();
    await this.#advance(() => simulation.nowMs >= untilMs);
  }

  /** Heals only a quorum, which must serve while the other nodes stay broken. */
  async #serveWithQuorum(): Promise<void> {
    this.#whole = this.#faults.breakMinority();
    const names = this.#whole.map(({ name }) => name).join(" ");
    this.#world.note("", "heal", `a quorum first: ${names}`);
    if (this.#model?.plan.restartsQuorum === true) {
      this.#world.note("", "heal", "all nodes restart");
      for (const node of this.#world.nodes) node.crash("kill");
    }
    this.#restartAll();
    // A leader that can't send entries may stay until there is something to append.
    if (this.#model === undefined) await this.#settle("come to rest with a quorum");
    await this.#serve({ isWhole: false });
    this.#whole = this.#world.nodes;
    this.#world.network.heal();
  }

  /**
   * Every second, starts nodes that are down and replaces those that can't start, as an operator
   * would.
   */
  #restartAll(): void {
    const tended = this.#whole;
    for (const node of tended) this.#faults.look(node);
    this.#world.simulation.schedule(1000, () => {
      // If `#whole` has changed, another loop takes care of the new nodes.
      if (this.#whole === tended) this.#restartAll();
    });
  }

  async #settle(what: string): Promise<void> {
    const { simulation } = this.#world;
    const deadlineMs = simulation.nowMs + restMs;
    let lookMs = 0;
    await this.#advance(() => {
      if (simulation.nowMs < lookMs) return false;
      lookMs = simulation.nowMs + 50;
      const lack = this.#lack();
      if (lack === undefined) return true;
      if (simulation.nowMs > deadlineMs) {
        const seconds = String(restMs / 1000);
        this.#world.violate(
          "F4",
          `The healed cluster did not ${what} within ${seconds} s: ${lack}.`,
        );
      }
      return false;
    });
  }

  /** Returns the reason why the cluster isn't at rest, or undefined if it is. */
  #lack(): string | undefined {
    if (this.#workCount > 0) return "clients are still working";
    if (this.#world.simulation.nowMs < this.#world.lateRequests.lastMs) return "a request is late";
    const leader = this.#world.leader();
    if (leader?.life === undefined) return "there is no leader";
    const { configuration, commitIndex, isReady, lastIndex } = leader.life.core.replica.status();
    if (!isReady) return "the leader has committed nothing in its term";
    if (commitIndex < lastIndex) return `entries up to ${String(lastIndex)} are not committed`;
    const members = [...configuration.voters, ...configuration.learners];
    for (const node of this.#whole) {
      const { life } = node;
      if (life === undefined) return `${node.name} is down`;
      if (!members.some((member) => member.id === life.self.id))
        return `${node.name} is not a member`;
      const { appliedIndex } = life.core.replica;
      if (appliedIndex !== commitIndex) {
        return `${node.name} has applied ${String(appliedIndex)} of ${String(commitIndex)} entries`;
      }
    }
    return undefined;
  }

  /** A cluster at rest must serve: one client's writes and another one's reads have to succeed. */
  async #serve(cluster: { readonly isWhole: boolean }): Promise<void> {
    if (this.#model !== undefined) return this.#serveModel(this.#model, cluster);
    const { simulation } = this.#world;
    const deadlineMs = simulation.nowMs + restMs;
    const before = this.#counts();
    const [writer] = this.#writers;
    const [reader] = this.#readers;
    if (writer === undefined || reader === undefined) return;
    let isDone = false;
    const work = async (): Promise<void> => {
      while (this.#counts().acknowledged < before.acknowledged + servedMin) await writer.append();
      while (this.#counts().reads < before.reads + servedMin) await reader.readOnce();
      isDone = true;
    };
    this.#watch(work());
    await this.#advance(() => {
      if (simulation.nowMs > deadlineMs) {
        this.#world.violate("F4", "The healed cluster does not serve writes and reads.");
      }
      return isDone;
    });
  }

  async #serveModel(model: Model, cluster: { readonly isWhole: boolean }): Promise<void> {
    const { simulation } = this.#world;
    const deadlineMs = simulation.nowMs + restMs + deployMsOf(model.plan.group);
    let isDone = false;
    this.#watch(
      model.serve(cluster).then(() => {
        isDone = true;
      }),
    );
    await this.#advance(() => {
      if (simulation.nowMs <= deadlineMs) return isDone;
      const names = this.#whole.map(({ name }) => name).join(" ");
      return this.#world.violate("F4", `${names} are healthy, but don't serve ${model.probing}.`);
    });
  }

  /** Programs that follow the log must get every record, and then all programs end. */
  async #catchUp(): Promise<void> {
    const { simulation } = this.#world;
    const deadlineMs = simulation.nowMs + restMs;
    await this.#advance(() => {
      const end = this.#world.leader()?.life?.core.log.bounds().endOffset ?? Infinity;
      const late = this.#followers.find(({ next }) => next < end);
      if (late !== undefined && simulation.nowMs > deadlineMs) {
        this.#world.violate(
          "F4",
          `${late.name} follows the log, but got nothing after ${late.next}`,
        );
      }
      return late === undefined;
    });
    let isClosed = false;
    const programs = [...this.#programs, ...this.#followers];
    void Promise.all(programs.map(async (program) => program.close())).then(() => {
      isClosed = true;
    });
    await this.#advance(() => isClosed);
  }

  /**
   * Kills and restarts all nodes. Then clients repeat the appends that nodes remember, and every
   * node must give the same answers as before.
   */
  async #repeat(): Promise<void> {
    this.#world.note("", "heal", "all nodes restart, and clients repeat their appends");
    for (const node of this.#world.nodes) node.crash("kill");
    await this.#settle("come to rest after all nodes restarted");
    let isDone = false;
    const work = async (): Promise<void> => {
      for (const writer of this.#writers) {
        for (const { host } of this.#world.nodes) await writer.repeat(host);
      }
      isDone = true;
    };
    this.#watch(work());
    await this.#advance(() => isDone);
  }

  /** Checks F1 to F3, and that everything clients saw is consistent in time. */
  async #judge(): Promise<void> {
    if (this.#model !== undefined) return this.#judgeModel(this.#model);
    // A delayed request may arrive while the logs are being read. Then they are read again.
    for (let isStill = false; !isStill;) {
      await this.#settle("come to rest for the final check");
      const before = this.#bounds();
      const read = [];
      for (const log of [this.#world.log, ...this.#world.namedLogs.values()]) {
        read.push({ log, held: await this.#readLogs(log) });
      }
      isStill = this.#bounds() === before;
      if (isStill) for (const { log, held } of read) this.#judgeLog(log, held);
    }
  }

  async #judgeModel(model: Model): Promise<void> {
    for (let isStill = false, tries = 0; !isStill; tries += 1) {
      if (tries === finalReadsMax) this.#world.violate("F4", "The logs never stop changing.");
      await this.#settle("come to rest for the final check");
      const before = this.#bounds();
      const read = [];
      for (const log of model.ledger.liveLogs()) {
        const observed = new ObservedLog(log.id);
        observed.mayBeDeleted = true;
        read.push({ log, held: await this.#readLogs(observed) });
      }
      isStill = this.#bounds() === before;
      if (!isStill) continue;
      for (const { log, held } of read) for (const copy of held) model.judgeCopy(log, copy);
    }
    model.judge();
  }

  #bounds(): string {
    const bounds = this.#world.nodes.map(({ life }) => {
      const logs = life?.core.replica.logs;
      return logs
        ?.all()
        .map((log) => [log, logs.stateOf(log).startOffset, logs.stateOf(log).endOffset]);
    });
    return JSON.stringify([bounds, this.#model?.ledger.removals.count]);
  }

  async #readLogs(observed: ObservedLog): Promise<FinalLog[]> {
    const logs: FinalLog[] = [];
    for (const node of this.#world.nodes) {
      let log: FinalLog | undefined;
      const reading = this.#readLog(node, observed).then((read) => {
        log = read;
      });
      this.#watch(reading);
      await this.#advance(() => log !== undefined);
      if (log !== undefined) logs.push(log);
    }
    return logs;
  }

  #judgeLog(log: ObservedLog, held: readonly FinalLog[]): void {
    const [first] = check(log.history.history(held));
    if (first !== undefined) this.#world.violate(first.kind, `log ${log.id}: ${first.message}`);
    const fault = log.times.fault(held[0]?.startOffset ?? 0);
    if (fault !== undefined) this.#world.violate("times", `log ${log.id}: ${fault}`);
    for (const copy of held) {
      if (copy.mayLag === true) continue;
      this.#pipe?.judge(copy, log);
      this.#shop?.judge(copy, log);
    }
  }

  async #readLog(node: SimulatedNode, observed: ObservedLog): Promise<FinalLog> {
    const records: { offset: number; value: string }[] = [];
    const commitLog = this.#commitLogOf(node, observed);
    // A deleted log is like one whose records were all trimmed.
    if (commitLog === undefined) {
      const startOffset = Math.max(observed.endOffsetSeen, observed.endOffsetHeld);
      return { node: node.name, startOffset, records };
    }
    const { startOffset } = commitLog;
    let offset = startOffset;
    while (offset < commitLog.endOffset) {
      try {
        for (const batch of await commitLog.read(offset, this.#readBytesAt(offset))) {
          for (const record of decodeBatch(batch)) {
            records.push({
              offset: record.offset,
              value: valueOf(record, record.value.toString()),
            });
            observed.times.record(record.offset, record.timestampMs);
          }
          offset = batch.offset + batch.count;
        }
      } catch (error) {
        // The log was trimmed in the meantime, so all logs will be read again.
        if (isTrimmedError(error)) return { node: node.name, startOffset, records, mayLag: true };
        const isExcused = this.#world.mayBeDamaged(node.name);
        if ((error as Error).name !== "DamageError" || !isExcused) throw error;
        if (await this.#isRepaired(node, commitLog, offset)) continue;
        // The node reports the damage and doesn't serve it, and other nodes hold the data intact.
        return { node: node.name, startOffset, records, mayLag: true };
      }
    }
    return { node: node.name, startOffset, records };
  }

  /** With small pieces, most of the last reads take one piece. */
  #readBytesAt(offset: number): number {
    const { pieceBytes } = this.#world.plan.limits.commitLog ?? {};
    return pieceBytes === undefined || offset % 16 === 15 ? 64 * 1024 : pieceBytes;
  }

  /** Returns a node's copy of a log, or undefined if the log was deleted. */
  #commitLogOf(node: SimulatedNode, log: ObservedLog): CommitLog | undefined {
    const logs = node.life?.core.replica.logs;
    if (logs === undefined) throw new Error(`${node.name} is down`);
    if (log.id === 0) return logs.default;
    const exists = logs.has(log.id);
    const isRight = exists ? log.deletedAtMs === Infinity : log.mayBeDeleted;
    if (isRight) return exists ? logs.at(log.id) : undefined;
    const what = exists ? "still has a deleted log" : "lacks a log that nobody deleted";
    return this.#world.violate("R-L1", `${node.name} ${what}, number ${log.id}`);
  }

  /**
   * Waits until a damaged sealed segment is repaired from other nodes. The active segment can't be
   * repaired yet, because no other node has a sealed copy of it.
   */
  async #isRepaired(node: SimulatedNode, commitLog: CommitLog, offset: number): Promise<boolean> {
    const { simulation } = this.#world;
    const segments = settledSegments(commitLog);
    const isSealed = segments.some((ref) => ref.baseOffset <= offset && offset < ref.endOffset);
    if (!isSealed) return false;
    const deadlineMs = simulation.nowMs + restMs;
    while (simulation.nowMs < deadlineMs) {
      await new Promise<void>((resolve) => {
        simulation.schedule(200, resolve);
      });
      const isWhole = await commitLog.read(offset, this.#readBytesAt(offset)).then(
        () => true,
        () => false,
      );
      if (isWhole || offset < commitLog.startOffset) return true;
    }
    const seconds = String(restMs / 1000);
    const what = `offset ${offset} of ${node.name} is still damaged after ${seconds} s`;
    return this.#world.violate("R-D9", `A sealed segment is not repaired: ${what}.`);
  }

  #counts(): { acknowledged: number; unknown: number; rejected: number; reads: number } {
    if (this.#model !== undefined) return this.#model.counts();
    const { history } = this.#world.log;
    const counts = { acknowledged: 0, unknown: 0, rejected: 0, reads: history.reads.length };
    for (const { outcome } of history.appends) {
      if (outcome.type === "ok") counts.acknowledged += 1;
      else counts[outcome.type] += 1;
    }
    return counts;
  }

  #report(): RunReport {
    const { family, seed, steps, nodeCount } = this.#options;
    const { plan, simulation, trace, injected, counts, violation } = this.#world;
    return {
      run: { family, seed, steps, nodeCount },
      plan,
      steps: simulation.stepCount,
      virtualMs: simulation.nowMs,
      hash: trace.hash,
      injected,
      counts,
      ...this.#counts(),
      leaders: this.#invariants.leaderCount,
      compressed: this.#world.compressedCount,
      repaired: this.#world.repairedCount,
      trims: this.#model?.ledger.trimCount ?? this.#invariants.trimCount,
      committedIndex: this.#invariants.committedIndex,
      violation,
      events: trace.events,
      history: this.#world.log.history.history([]),
      recording: this.#recording,
    };
  }
}

function describe(message: object, type: string, term: number, from: string): string {
  const shown = Object.entries(message)
    .filter(([key]) => !["type", "from", "to", "term", "entries"].includes(key))
    .map(([key, value]) => `${key} ${String(value)}`)
    .join(", ");
  const entries = (message as { readonly entries?: readonly object[] }).entries;
  const count = entries === undefined ? "" : ` ${String(entries.length)} entries,`;
  return `${type} from ${from} in term ${String(term)}:${count} ${shown}`;
}
