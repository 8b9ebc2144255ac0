/**
 * Damage to disks, which nodes must repair by themselves. Any file of any node can be hit, while
 * the node runs or is down, as long as the nodes that are hit are a minority of the voters.
 *
 * A single node may refuse to start instead. An operator then puts the intact file back, and the
 * node must have everything.
 *
 * The next damage waits until the cluster is healthy again, but another member may go away just
 * before it. Only the frames of a Raft log that no mark covers yet are spared: damage there can't be
 * told from a torn write (docs/internals/formats.md).
 */
import { frameHeaderBytes } from "../../src/storage/frame.ts";
import { raftFileHeaderBytes } from "../../src/storage/raft-log/raft-file.ts";
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import { SimulatedDirectory, SimulatedInode } from "../../src/testing/simulated/file-system.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";
import { markedEnd, markPath, namedSegments, provenBytes } from "./durable-image.ts";
import type { Faults } from "./faults.ts";
import type { World } from "./world.ts";

const lookMs = 100;
/** Damaged data is set aside here. Nobody reads it again. */
const asideDirectory = "damaged";

export class DiskDamage {
  readonly #world: World;
  readonly #faults: Faults;
  readonly #random: SeededRandom;
  readonly #isOver: () => boolean;

  constructor(world: World, faults: Faults, isOver: () => boolean) {
    this.#world = world;
    this.#faults = faults;
    this.#isOver = isOver;
    this.#random = new SeededRandom(world.plan.seed, "damages");
  }

  start(): void {
    const { plan, simulation } = this.#world;
    if (!plan.damagesFiles) return;
    this.#world.onRefusal = (node) => this.#restoreFile(node);
    const next = (): void => {
      if (this.#isOver()) return;
      this.#look();
      simulation.schedule(lookMs, next);
    };
    simulation.schedule(lookMs, next);
  }

  #look(): void {
    const { ailing } = this.#world;
    if (this.#isAwaitingDamage || !this.#isHealthy()) return;
    ailing.clear();
    if (!this.#random.chance(lookMs / this.#world.plan.faultMeanMs)) return;
    const voters = this.#world.leader()?.life?.core.replica.status().configuration.voters ?? [];
    const victims = this.#world.nodes.filter(({ id }) => voters.some((voter) => voter.id === id));
    const countMax = Math.floor((victims.length - 1) / 2);
    const [first, second] = this.#random.shuffled(victims);
    if (first !== undefined && this.#world.nodes.length === 1) {
      this.#damageAlone(first);
      return;
    }
    if (countMax < 1 || first === undefined || second === undefined) return;
    if (this.#random.chance(0.3)) {
      this.#damageWhileAway(first, second);
      return;
    }
    const count = this.#random.integer(1, countMax);
    for (const node of this.#random.shuffled(victims).slice(0, count)) this.#damage(node);
  }

  #isAwaitingDamage = false;

  /**
   * One member misses some entries, and then a member that has them is damaged. Often the third
   * one, which has the only intact copy, is the last to return.
   */
  #damageWhileAway(node: SimulatedNode, away: SimulatedNode): void {
    const { simulation, plan, nodes } = this.#world;
    const later = (timeouts: number, run: () => void): void =>
      void simulation.schedule(timeouts * plan.options.electionTimeoutMs, run);
    const start = (other: SimulatedNode): void => {
      if (!this.#isOver()) this.#faults.startNode(other);
    };
    this.#world.note(away.name, "away", `before damage to ${node.name}`);
    away.crash("kill");
    this.#isAwaitingDamage = true;
    later(this.#random.between(1, 5), () => {
      this.#isAwaitingDamage = false;
      if (this.#isOver()) return;
      if (!away.isRunning) this.#world.count("damages while a member is away");
      this.#damage(node);
      start(away);
      if (this.#random.chance(0.5)) return;
      for (const other of nodes.filter((one) => one !== node && one !== away)) {
        other.crash("kill");
        later(this.#random.between(3, 8), () => start(other));
      }
    });
  }

  /** The intact contents of the file that was last damaged on a single node. */
  #intact: { readonly path: string; readonly bytes: Buffer } | undefined;

  /** Nobody could repair a single node's segments, so they are spared. */
  #damageAlone(node: SimulatedNode): void {
    node.crash(this.#random.pick(["kill", "lose-unsynced"]));
    const files = filesOf(node).filter((path) => !path.endsWith(".log"));
    const path = this.#random.pick([...files, markedEnd(node.disk)?.path ?? markPath]);
    this.#intact = { path, bytes: node.disk.snapshotBytes(path) ?? Buffer.alloc(0) };
    this.#world.ailing.add(node);
    this.#spoil(node, path);
    this.#faults.startNode(node);
  }

  #restoreFile(node: SimulatedNode): void {
    const { path = "", bytes } = this.#intact ?? {};
    const file = bytes && node.disk.fileSystem.find(path);
    if (bytes === undefined || !(file instanceof SimulatedInode)) return;
    this.#intact = undefined;
    this.#world.count("refusals of a single node");
    file.current.write(0, bytes);
    file.settle();
  }

  /**
   * True if all nodes are members, have restarted since their last damage, and have all records on
   * intact disks.
   */
  #isHealthy(): boolean {
    const { nodes } = this.#world;
    const status = this.#world.leader()?.life?.core.replica.status();
    if (status?.isReady !== true || status.configurationIndex > status.commitIndex) return false;
    const { voters, learners } = status.configuration;
    const members = [...voters, ...learners];
    if (members.length !== nodes.length) return false;
    return nodes.every((node) => {
      const { life } = node;
      const isMember = members.some(({ id }) => id === life?.self.id);
      if (life === undefined || node.isPaused || !isMember) return false;
      const isLevel = life.core.replica.appliedIndex >= status.commitIndex;
      return (
        isLevel && !this.#isDue(node) && namedSegments(node.disk).every(({ isWhole }) => isWhole)
      );
    });
  }

  /** The processes that ran when their disks were damaged. They have to be restarted. */
  readonly #hit = new Map<SimulatedNode, unknown>();

  #isDue(node: SimulatedNode): boolean {
    return this.#hit.has(node) && this.#hit.get(node) === node.process;
  }

  #damage(node: SimulatedNode): void {
    const { simulation, plan } = this.#world;
    this.#world.ailing.add(node);
    const count = this.#random.pick([1, 1, 1, 3]);
    if (this.#random.chance(0.3)) node.crash("kill");
    // A node that has lost both copies of its identity doesn't know who it is. So spare one copy.
    const spared = this.#random.pick(["identity.json", "identity-copy.json"]);
    // Likewise, damage to the end of the Raft log is only noticed if the mark is intact.
    const isSpared = (path: string): boolean => path === spared || (count > 1 && path === markPath);
    const paths = this.#random.shuffled(filesOf(node).filter((path) => !isSpared(path)));
    const end = this.#random.chance(0.25) ? markedEnd(node.disk) : undefined;
    for (const path of end === undefined ? paths.slice(0, count) : [end.path])
      this.#spoil(node, path);
    this.#hit.set(node, node.process);
    const delayMs = this.#random.exponential(plan.options.electionTimeoutMs * 3);
    simulation.schedule(delayMs, () => {
      if (this.#isOver()) return;
      if (this.#isDue(node)) node.crash("kill");
      this.#faults.startNode(node);
    });
  }

  /** Sometimes damages a file that a rewrite is about to read, always on the same node. */
  aimAt(inputs: readonly string[]): void {
    const { plan, nodes, ailing, flipped } = this.#world;
    if (!plan.damagesFiles || inputs.length === 0 || this.#isOver()) return;
    const node = (this.#target ??= this.#random.pick(nodes));
    const { voters = [] } = this.#world.leader()?.life?.core.replica.status().configuration ?? {};
    const isSafe = voters.length >= 3 && [...ailing].every((other) => other === node);
    const path = this.#random.pick(inputs);
    const bytes = node.disk.snapshotBytes(path)?.length ?? 0;
    if (!isSafe || bytes === 0 || this.#random.chance(0.5)) return;
    flipped.add(node.name);
    this.#world.inject("damaged-input", node.name, path);
    node.disk.corrupt(path, this.#random.integer(0, bytes - 1), this.#random.integer(0, 7));
  }

  #target: SimulatedNode | undefined;

  /** Ends the nodes that haven't restarted since they were hit. Only a start finds all damage. */
  heal(): void {
    for (const node of this.#hit.keys()) if (this.#isDue(node)) node.crash("kill");
  }

  #spoil(node: SimulatedNode, path: string): void {
    const { disk } = node;
    const held = disk.snapshotBytes(path) ?? Buffer.alloc(0);
    const end = markedEnd(disk);
    if (end?.path === path && end.bytes <= held.length && this.#random.chance(0.7)) {
      this.#spoilEnd(node, end, held.length);
      return;
    }
    const rafts = filesOf(node).filter((name) => name.endsWith(".raft"));
    const isWritten = rafts.includes(path) && rafts.indexOf(path) >= rafts.length - 2;
    const bytes = isWritten ? provenBytes(held) : held.length;
    if (bytes === 0) return;
    const position = this.#random.integer(0, bytes - 1);
    const kind = this.#random.pick(["flip", "flip", "flip", "zero", "cut"]);
    this.#world.inject("damage", node.name, `${kind} ${path} at ${String(position)}`);
    if (kind === "flip") disk.corrupt(path, position, this.#random.integer(0, 7));
    else if (kind === "zero") disk.zero(path, position, Math.min(bytes, position + 512));
    else disk.truncateFile(path, position);
  }

  /** Flips a bit in the last marked frames, or zeroes all from there on, as in an older copy. */
  #spoilEnd(node: SimulatedNode, end: { path: string; bytes: number }, fileBytes: number): void {
    const { path, bytes } = end;
    const from = Math.max(raftFileHeaderBytes, bytes - this.#random.pick([100, 4096]));
    const position = this.#random.integer(from, bytes - frameHeaderBytes);
    const kind = this.#random.pick(["flip", "zero"]);
    this.#world.inject("damaged-end", node.name, `${kind} ${path} at ${position}`);
    if (kind === "flip") node.disk.corrupt(path, position, this.#random.integer(0, 7));
    else node.disk.zero(path, position, fileBytes);
  }
}

function filesOf({ disk }: SimulatedNode): string[] {
  const found: string[] = [];
  const walk = (directory: SimulatedDirectory, path: string): void => {
    for (const [name, node] of [...directory.current].sort(([one], [other]) =>
      one < other ? -1 : 1,
    )) {
      if (node instanceof SimulatedDirectory) {
        if (name !== asideDirectory) walk(node, `${path}${name}/`);
      } else found.push(`${path}${name}`);
    }
  };
  walk(disk.fileSystem.root, "");
  return found;
}
