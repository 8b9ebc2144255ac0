/**
 * Runs one scenario on a new cluster of three real nodes, with the soak test's load, and gives all
 * that the clients saw to the checker of histories.
 */
import { performance } from "node:perf_hooks";

import { finalLogs, saveEvidence } from "../e2e/core/soak/evidence.ts";
import { LinkedCluster } from "../e2e/core/soak/peer-links.ts";
import { soakFlags, SoakWorkload } from "../e2e/core/soak/soak-workload.ts";
import type { Span } from "../e2e/core/soak/summary.ts";
import { Watch } from "../e2e/core/soak/watch.ts";
import type { Election } from "../e2e/core/soak/watch.ts";
import { check } from "../simulation/history/check.ts";
import type { AppendAttempt, FinalLog, History } from "../simulation/history/history.ts";
import { Chance } from "../simulation/history/random.ts";
import type { DiaryLine } from "../support/cluster/faults.ts";
import type { Launch, NodeProcess } from "../support/cluster/harness.ts";
import { briefly } from "../support/cluster/poll.ts";
import { Breach, guaranteeOf } from "./guarantees.ts";
import { longestOutage } from "./outage.ts";
import type { Periods } from "./outage.ts";
import type { RealScenario } from "./real-scenarios.ts";
import type { Result } from "./scenario.ts";

const nodeCount = 3;
const clients = { writers: 6, tails: 3, readers: 3 };
/** A longer timeout would measure how long writers wait for a paused node, and not the outage. */
const load = { timeoutMs: 1_000, isSticky: true };
/** How long the load runs before the fault and after the recovery, for comparison. */
const calmMs = 1_200;

export interface RealSetup {
  readonly seed: number;
  /** The built copy of the code. */
  readonly checkout: string;
  /** A failure's files go into a directory whose path starts like this. Without it, none stay. */
  readonly evidencePrefix: string | undefined;
}

/** What the picture shows. All times are from `performance.now()`. */
export interface Timeline extends Periods {
  readonly outage: Span;
  readonly appends: readonly AppendAttempt[];
  readonly diary: readonly DiaryLine[];
  readonly elections: readonly Election[];
}

export interface RealResult extends Result {
  readonly timeline: Timeline;
}

/** @throws Error if the cluster doesn't start. */
export async function runReal(scenario: RealScenario, setup: RealSetup): Promise<RealResult> {
  const launch = { checkout: setup.checkout };
  const linked = new LinkedCluster(launch);
  try {
    await startNodes(linked, scenario, launch);
    return await new RealRun(linked, scenario, setup).result();
  } finally {
    await linked.close();
  }
}

async function startNodes(
  linked: LinkedCluster,
  { isDirect = false }: RealScenario,
  launch: Launch,
): Promise<void> {
  const { cluster } = linked;
  for (let at = 0; at < nodeCount; at += 1) {
    const node = await (isDirect
      ? cluster.prepare(soakFlags, { launch })
      : linked.prepare(soakFlags));
    node.start();
  }
  await cluster.untilVoters(nodeCount).catch((error: unknown) => {
    process.stderr.write(`${cluster.logs()}\n`);
    throw error;
  });
}

class RealRun {
  readonly #linked: LinkedCluster;
  readonly #scenario: RealScenario;
  readonly #setup: RealSetup;
  readonly #workload: SoakWorkload;
  readonly #watch: Watch;
  readonly #down = new Set<NodeProcess>();
  readonly #diary: DiaryLine[] = [];
  readonly #breaches: Breach[] = [];
  #startMs = performance.now();
  #noMajority: Span | undefined;

  constructor(linked: LinkedCluster, scenario: RealScenario, setup: RealSetup) {
    this.#linked = linked;
    this.#scenario = scenario;
    this.#setup = setup;
    this.#workload = new SoakWorkload(linked.nodes, setup.seed, load);
    this.#watch = new Watch(linked.cluster);
  }

  async result(): Promise<RealResult> {
    const { cluster, nodes } = this.#linked;
    const { recorder, ackTimesMs } = this.#workload;
    const done = await this.#guarded(async () => this.#breakAndRecover());
    const span = { startMs: this.#startMs, endMs: performance.now() };
    await Promise.all([this.#workload.end(), this.#watch.end()]);
    // A cluster that hasn't recovered can't be asked for its records.
    const logs: FinalLog[] | undefined =
      done === undefined
        ? undefined
        : await this.#guarded(async () => finalLogs(cluster, cluster.awake));
    const history = recorder.history(logs ?? []);
    if (logs !== undefined) this.#check(history);
    for (const node of nodes.filter((each) => !each.isRunning && !this.#down.has(each))) {
      const exit = JSON.stringify(await node.exit());
      this.#add(new Breach("stability", `${node.name} ended by itself with ${exit}`));
    }
    const periods = { span, noMajority: this.#noMajority };
    const outage = longestOutage(ackTimesMs, periods);
    const { elections } = this.#watch;
    return {
      done: done ?? this.#scenario.title,
      acknowledged: ackTimesMs.length,
      alsoChecked: this.#scenario.checks,
      breaches: this.#breaches,
      hint: this.#keep(history),
      timeline: { ...periods, outage, appends: history.appends, diary: this.#diary, elections },
    };
  }

  async #breakAndRecover(): Promise<string> {
    const [linked, workload] = [this.#linked, this.#workload];
    await this.#scenario.prepare?.({ linked, workload });
    workload.start(clients);
    await workload.untilAcknowledged(50);
    this.#startMs = performance.now();
    await briefly(calmMs);
    const done = await this.#scenario.run({
      linked,
      workload,
      watch: this.#watch,
      chance: new Chance(this.#setup.seed),
      leader: await linked.cluster.leader(),
      down: this.#down,
      note: (what) => this.#diary.push({ atMs: performance.now(), what }),
      noteNoMajority: (span) => {
        this.#noMajority = span;
      },
    });
    await linked.cluster.untilVoters(nodeCount);
    await Promise.all([briefly(calmMs), workload.untilAcknowledged(50)]);
    await workload.untilFollowed();
    return done;
  }

  /** The harness throws if a wait reaches its deadline, which means that the cluster is stuck. */
  async #guarded<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work();
    } catch (error) {
      const { message } = error as Error;
      this.#add(error instanceof Breach ? error : new Breach("availability", message));
      return undefined;
    }
  }

  #check(history: History): void {
    for (const { kind, message } of check(history)) {
      this.#add(new Breach(guaranteeOf(kind), message));
    }
  }

  #add(breach: Breach): void {
    const isNew = this.#breaches.every(({ guarantee }) => guarantee !== breach.guarantee);
    if (isNew) this.#breaches.push(breach);
  }

  #keep(history: History): string | undefined {
    const { evidencePrefix } = this.#setup;
    if (this.#breaches.length === 0 || evidencePrefix === undefined) return undefined;
    const evidence = { history, diary: this.#diary, nodes: this.#linked.nodes };
    return `The history and the nodes' output are in ${saveEvidence(evidencePrefix, evidence)}`;
  }
}
