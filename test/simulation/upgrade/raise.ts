/**
 * Follows the entries that raise the disk format, and checks I16: a leader without `limits.format`
 * proposes no command before it has raised the format to `formatVersionMin`, and raises it further
 * only once every member is upgraded. It only watches.
 */
import { formatVersionMin } from "../../../src/common/formats.ts";
import { Raft } from "../../../src/raft/index.ts";
import type { Proposal } from "../../../src/raft/index.ts";
import { formatOf, formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { frameKinds } from "../../../src/storage/frame.ts";
import type { NodeLife, SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { durableImage } from "../durable-image.ts";
import type { World } from "../world.ts";
import type { Stage } from "./plan.ts";

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly format: number;
}

/** The position of the kind in a frame's header. */
const kindAt = 5;

export class Raise {
  /** The newest format that any node has applied since the upgrade began. */
  applied = 0;
  readonly #world: World;
  readonly #isUpgraded: (node: SimulatedNode) => boolean;
  /** Several leaders may propose the raise. A later one may replace an earlier one's entry. */
  readonly #entries: Entry[] = [];
  /** The format of the last checkpoint that each process has started to save. */
  readonly #saving = new WeakMap<NodeLife, number>();

  constructor(world: World, isUpgraded: (node: SimulatedNode) => boolean) {
    this.#world = world;
    this.#isUpgraded = isUpgraded;
  }

  /** Watches what all leaders append. @returns A function that ends the watch. */
  watch(): () => void {
    const { step } = Raft.prototype;
    const note = this.#noteProposals.bind(this);
    Raft.prototype.step = function (event) {
      if (event.type !== "propose") return step.call(this, event);
      const { id, lastIndex } = this.status();
      const effects = step.call(this, event);
      note(id, lastIndex, event.proposals.slice(0, this.status().lastIndex - lastIndex));
      return effects;
    };
    return () => void Object.assign(Raft.prototype, { step });
  }

  #noteProposals(id: string, lastIndex: number, proposals: readonly Proposal[]): void {
    const world = this.#world;
    const node = world.nodes.find(({ life }) => life?.self.id === id);
    if (node?.life === undefined || !this.#isUpgraded(node)) return;
    const { term, state } = node.life.core.replica;
    for (const [nth, { data }] of proposals.entries()) {
      const index = lastIndex + nth + 1;
      if (data[kindAt] === frameKinds.format) {
        const isNewest = Buffer.from(data).includes(`"format":${formatVersionMax}`);
        const format = isNewest ? formatVersionMax : formatVersionMin;
        this.#noteEntry(node, { index, term, format });
      } else if (state.format < formatVersionMin && !this.#entryOf(node.life, formatVersionMin)) {
        const what = `proposes entry ${index} of kind ${String(data[kindAt])}`;
        world.fail("I16", `${node.name}: ${what} in format ${state.format}`);
      }
    }
  }

  #noteEntry({ name, life }: SimulatedNode, entry: Entry): void {
    const world = this.#world;
    world.note(name, "raise", `to ${entry.format}, entry ${entry.index} of term ${entry.term}`);
    // An old node that hasn't joined yet is refused until it's upgraded.
    const { voters = [], learners = [] } = life?.core.replica.status().configuration ?? {};
    const members = new Set([...voters, ...learners].map((member) => member.name));
    const old = world.nodes.find((node) => members.has(node.name) && !this.#isUpgraded(node));
    if (entry.format > formatVersionMin && old !== undefined)
      world.fail("I16", `${name}: proposes format ${entry.format} before ${old.name} is upgraded`);
    const isAgain = this.#entries.some(({ format }) => format === entry.format);
    this.#entries.push(entry);
    if (isAgain) {
      world.count("raises proposed again");
      return;
    }
    world.count(`raises from format ${String(life?.core.replica.state.format)}`);
    const indexes = new Set(world.nodes.map(({ disk }) => durableImage(disk).checkpointIndex));
    if (indexes.size > 1) world.count("raises with checkpoints at different entries");
  }

  /** Returns the raise to a format in a node's Raft log, if there is one. */
  #entryOf({ core: { replica } }: NodeLife, to: number): Entry | undefined {
    return this.#entries.find(
      ({ index, term, format }) => format === to && replica.termAt(index) === term,
    );
  }

  /** Call this before a node saves a checkpoint, either its own or that of a snapshot. */
  noteCheckpoint(node: SimulatedNode, checkpoint: Checkpoint): void {
    if (node.life === undefined) return;
    const { appliedIndex, state } = node.life.core.replica;
    const isNew = formatOf(checkpoint) >= formatVersionMin;
    this.#saving.set(node.life, formatOf(checkpoint));
    const isSnapshot = appliedIndex < checkpoint.appliedIndex;
    if (isSnapshot && state.format < formatVersionMin && this.#isUpgraded(node))
      this.#world.count(`snapshots of the ${isNew ? "new" : "old"} format for an old state`);
  }

  /** Returns how far a node is, or undefined if no raise is under way for it. */
  stageOf(node: SimulatedNode): Stage | undefined {
    const [first, second] = [formatVersionMin, formatVersionMax].map((to) =>
      this.#stageOf(node, to),
    );
    return first ?? second;
  }

  #stageOf({ life, disk }: SimulatedNode, to: number): Stage | undefined {
    if (life === undefined) return undefined;
    const { replica } = life.core;
    const entry = this.#entryOf(life, to);
    if (replica.state.format >= to) {
      this.applied = Math.max(this.applied, to);
      if (entry === undefined || durableImage(disk).checkpointIndex >= entry.index)
        return undefined;
      return (this.#saving.get(life) ?? 0) >= to
        ? "during the checkpoint"
        : "before the checkpoint";
    }
    if (entry === undefined) return this.#isDue(to) ? "before the proposal" : undefined;
    // A follower learns of the commit after its leader.
    const isCommitted = this.applied >= to || replica.status().commitIndex >= entry.index;
    if (durableImage(disk).terms.get(entry.index) !== entry.term) return "before the sync";
    return isCommitted ? "before it is applied" : "before the commit";
  }

  /** True if an upgraded node leads, and could propose the raise, but hasn't yet. */
  #isDue(to: number): boolean {
    const leader = this.#world.leader();
    if (this.applied >= to || leader?.life === undefined) return false;
    if (to > formatVersionMin && this.applied < formatVersionMin) return false;
    const needed = to > formatVersionMin ? this.#world.nodes : [leader];
    return needed.every(this.#isUpgraded) && this.#entryOf(leader.life, to) === undefined;
  }
}
