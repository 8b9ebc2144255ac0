/**
 * The wall clocks of the nodes' machines. Some jump and come back within a minute, and a minority
 * may stay wrong. A clock belongs to its machine, so it stays wrong if the node restarts.
 *
 * Neither may harm the cluster. But a process that starts during a jump has never seen the right
 * time, so it counts as one whose clock stays wrong.
 */
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";
import type { SimulatedProcess } from "../../src/testing/simulated/process.ts";
import type { World } from "./world.ts";

const hourMs = 3_600_000;
/**
 * How far a clock may be ahead. None is only seconds behind: if a restarted leader hears only one
 * other voter, nothing can tell it which of their two clocks is right.
 */
const errorsMs = [3000, 30_000, 2 * hourMs, 72 * hourMs, -300_000, -2 * hourMs, -72 * hourMs];
const jumpMsMax = 50_000;
/** A leader takes a member's earlier time for a late message, until it has lasted five seconds. */
const correctionMs = 6000;
/** After a blackout, this is enough for an election, and for a stopped time to exceed `slackMs`. */
const lateMs = 4000;

export class WallClocks {
  readonly #world: World;
  readonly #random: SeededRandom;
  /** How far each wrong clock is ahead. */
  readonly #aheadMs = new Map<SimulatedNode, number>();
  /** The nodes whose clocks stay wrong. */
  readonly #wrong = new Set<SimulatedNode>();
  /** The processes that have started with a wrong clock. */
  readonly #misled = new Set<SimulatedProcess | undefined>();
  /** When each member, by its id, last had a wrong clock. A swap of disks gives it another one. */
  readonly #wrongAtMs = new Map<string, number>();
  #wereMostRight = true;

  constructor(world: World) {
    this.#world = world;
    this.#random = new SeededRandom(world.plan.seed, "wall clocks");
  }

  /** True if most voters' clocks have always been right. Promises about time need that. */
  get areTrusted(): boolean {
    return this.#wereMostRight && this.haveRightSpeed;
  }

  /** Leases rest on the speed of clocks, but not on the time that they show. */
  get haveRightSpeed(): boolean {
    return !this.#world.injected.has("clock");
  }

  /** How far the cluster's time may be off. A node with a wrong clock learns it from messages. */
  get slackMs(): number {
    if (this.#wrong.size + this.#misled.size > 0) return 1500;
    // During a jump, a node counts on with a clock that has fractions of milliseconds.
    return this.#world.injected.has("clock-jump") ? 2 : 0;
  }

  /** Call this when a node's process has started. */
  started(node: SimulatedNode): void {
    const aheadMs = this.#aheadMs.get(node);
    if (aheadMs === undefined) return;
    node.process?.stepWall(aheadMs);
    this.#misled.add(node.process);
  }

  /** Starts the faults. Once `isOver` returns true, no more jumps start. */
  start(isOver: () => boolean): void {
    const { plan, simulation } = this.#world;
    const { jumpMeanMs = Infinity, hasWrongClocks = false } = plan.badDay ?? {};
    if (hasWrongClocks) this.#spoilMinority(isOver);
    const next = (): void => {
      simulation.schedule(this.#random.exponential(jumpMeanMs), () => {
        if (isOver()) return;
        this.#jump();
        next();
      });
    };
    if (jumpMeanMs < Infinity) next();
  }

  /** Waits until there are enough voters for a minority. */
  #spoilMinority(isOver: () => boolean): void {
    const { nodes, simulation } = this.#world;
    const voters = this.#world.leader()?.life?.core.replica.status().configuration.voters ?? [];
    if (voters.length < 3) {
      if (!isOver()) simulation.schedule(100, () => this.#spoilMinority(isOver));
      return;
    }
    const right = this.#random.shuffled(nodes.filter((node) => !this.#aheadMs.has(node)));
    for (const node of right.slice(0, Math.floor((voters.length - 1) / 2))) {
      this.#wrong.add(node);
      this.#set(node, this.#random.pick(errorsMs), "wrong-clock");
      // A running node may ignore its clock for a minute, which is longer than most runs.
      if (!node.isRunning || this.#random.chance(0.2)) continue;
      node.crash("kill");
      node.start();
    }
    if (this.#world.plan.badDay?.hasBlackouts === true) this.#blackOutSoon(isOver);
  }

  /**
   * Kills all nodes, so that none remembers the cluster's time. For a while, only a bare majority
   * comes back, with all the wrong clocks. Only the newest record tells it which clocks are behind.
   */
  #blackOutSoon(isOver: () => boolean): void {
    const { nodes, simulation } = this.#world;
    const random = this.#random;
    const later = (delayMs: number, run: () => void): void => {
      simulation.schedule(delayMs, () => {
        if (!isOver()) run();
      });
    };
    later(random.between(200, 1500), () => {
      if ((this.#world.leader()?.life?.core.replica.state.timestampMs ?? 0) === 0) {
        this.#blackOutSoon(isOver);
        return;
      }
      const right = random.shuffled(nodes.filter((node) => !this.#wrong.has(node)));
      const late = right.slice(0, this.#wrong.size);
      this.#world.inject("blackout", "", `late: ${late.map(({ name }) => name).join(", ")}`);
      for (const node of nodes) {
        node.crash("kill");
        later(late.includes(node) ? lateMs : random.between(0, 1000), () => node.start());
      }
      later(lateMs, () => this.#blackOutSoon(isOver));
    });
  }

  /** One clock jumps, or all do, as if their time server were wrong. */
  #jump(): void {
    const { nodes, simulation } = this.#world;
    const random = this.#random;
    const leader = this.#world.leader() ?? random.pick(nodes);
    const chosen = random.pick([[leader], [leader], [random.pick(nodes)], nodes]);
    const aheadMs = random.pick(errorsMs);
    // If all clocks were wrong for long, too many runs would restart most nodes meanwhile.
    const forMs = random.between(0, random.pick([300, 2000, chosen === nodes ? 1000 : jumpMsMax]));
    for (const node of chosen.filter((each) => !this.#aheadMs.has(each))) {
      this.#set(node, aheadMs, "clock-jump");
      simulation.schedule(forMs, () => {
        this.#world.note(node.name, "heal", "wall clock");
        this.#aheadMs.delete(node);
        node.process?.stepWall(-aheadMs);
      });
    }
  }

  #set(node: SimulatedNode, aheadMs: number, fault: string): void {
    this.#world.inject(fault, node.name, `by ${aheadMs} ms`);
    this.#aheadMs.set(node, aheadMs);
    node.process?.stepWall(aheadMs);
    // A process that is still opening its files hasn't looked at its clock yet.
    if (node.isRunning && node.life === undefined) this.#misled.add(node.process);
  }

  /** Call this after each step of a node, because its voters may have changed. */
  look({ life }: SimulatedNode): void {
    if (this.#wrong.size + this.#misled.size === 0 || life?.core.replica.isLeader !== true) return;
    const { voters } = life.core.replica.status().configuration;
    const right = this.#world.nodes.filter(
      (node) => voters.some(({ id }) => id === node.id) && !this.#isWrong(node),
    );
    if (2 * right.length > voters.length || !this.#wereMostRight) return;
    this.#wereMostRight = false;
    this.#world.inject("most-clocks-wrong", "", "time isn't checked any more");
  }

  #isWrong(node: SimulatedNode): boolean {
    const { nowMs } = this.#world.simulation;
    if (this.#wrong.has(node) || this.#misled.has(node.process))
      this.#wrongAtMs.set(node.id, nowMs);
    return nowMs < (this.#wrongAtMs.get(node.id) ?? -Infinity) + correctionMs;
  }
}
