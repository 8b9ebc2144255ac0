/**
 * The invariants that must hold after every step of a run, whatever the faults.
 * docs/internals/simulator.md lists them.
 *
 * The checker sees what nodes report about themselves, the messages they send, and the durable
 * bytes on their disks. It also remembers the past: who led each term, who voted for whom, and what
 * was committed. Each check names its invariant, and the first one that fails ends the run.
 */
import { crc32 } from "node:zlib";

import type { Message, NodeId } from "../../src/raft/index.ts";
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { NodeLife, SimulatedNode } from "../../src/testing/simulated/node.ts";
import { durableImage, faultOfCheckpoint } from "./durable-image.ts";
import { compresses } from "./plan.ts";
import { staleCandidateOf } from "./programs/stale-candidate.ts";
import type { World } from "./world.ts";

/** The last observed state of a node, within one life of its process. */
interface Seen {
  readonly life: NodeLife;
  term: number;
  commitIndex: number;
  appliedIndex: number;
  endOffset: number;
  startOffset: number;
  lastIndex: number;
  configurationIndex: number;
  voters: StatusOf["configuration"]["voters"];
  wasLeader: boolean;
  leaderTerm: number;
}

/** Share of the acknowledgements that are checked against the disk. Reading it is slow. */
const durableCheckRate = 0.1;
/**
 * Share of the steps after which the checkpoint of a node with a trimmed log is checked against its
 * disk.
 */
const checkpointCheckRate = 0.03;

export class Invariants {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #seen = new Map<SimulatedNode, Seen>();
  readonly #leaders = new Map<number, NodeId>();
  readonly #votes = new Map<string, NodeId>();
  /** The last entry that each node acknowledged in its newest term, by node id. */
  readonly #acks = new Map<NodeId, { readonly term: number; readonly index: number }>();
  /** The highest term in which each node made a promise, by node id. */
  readonly #promisedTerms = new Map<NodeId, number>();
  /** Terms of committed entries, by index. */
  readonly #committed: (number | undefined)[] = [];
  /** End of the log when an index is applied. */
  readonly #endOffsets = new Map<number, number>();
  /** Start of the log when an index is applied. */
  readonly #startOffsets = new Map<number, number>();
  /** A separate random stream, so that checks of trimmed logs don't change the other checks. */
  readonly #trimRandom: SeededRandom;
  /** Checksum and predecessor's term of each entry ever sent, by index and term. */
  readonly #entries = new Map<string, string>();
  #leaderTermMax = 0;

  constructor(world: World) {
    this.#world = world;
    this.#random = new SeededRandom(world.plan.seed, "invariants");
    this.#trimRandom = new SeededRandom(world.plan.seed, "trims");
  }

  /** Number of times that the log was trimmed. */
  get trimCount(): number {
    return new Set([...this.#startOffsets.values(), 0]).size - 1;
  }

  get committedIndex(): number {
    return this.#committed.length - 1;
  }

  get leaderCount(): number {
    return this.#leaders.size;
  }

  /** Checks the node that has just done a step. */
  check(node: SimulatedNode): void {
    const { life } = node;
    if (life === undefined) return;
    const { replica } = life.core;
    let seen = this.#seen.get(node);
    if (seen?.life !== life) {
      const applied = { appliedIndex: replica.appliedIndex, endOffset: 0, startOffset: 0 };
      const role = { wasLeader: false, leaderTerm: 0, lastIndex: 0, configurationIndex: 0 };
      seen = { life, term: 0, commitIndex: replica.appliedIndex, voters: [], ...applied, ...role };
      this.#seen.set(node, seen);
      this.#checkStart(node, replica.status());
    }
    const status = replica.status();
    const { term, commitIndex, lastIndex, snapshotIndex, role } = status;
    if (term < seen.term) this.#broken("I8", node, `term fell from ${seen.term} to ${term}`);
    if (commitIndex < seen.commitIndex) {
      this.#broken("I8", node, `commit index fell from ${seen.commitIndex} to ${commitIndex}`);
    }
    const isOrdered = snapshotIndex <= commitIndex && commitIndex <= lastIndex;
    if (!isOrdered || replica.appliedIndex > commitIndex) {
      const indexes = [snapshotIndex, replica.appliedIndex, commitIndex, lastIndex].join(" ≤ ");
      this.#broken(
        "I9",
        node,
        `indexes out of order: ${indexes} (snapshot, applied, commit, last)`,
      );
    }
    if (role === "leader") this.#checkLeader(node, seen, status);
    if (commitIndex > seen.commitIndex) this.#noteCommitted(node, seen, commitIndex);
    if (replica.appliedIndex !== seen.appliedIndex) this.#checkApplied(node, seen);
    this.#checkStartOffset(node, seen);
    seen.term = term;
    seen.commitIndex = commitIndex;
    seen.appliedIndex = replica.appliedIndex;
    seen.lastIndex = lastIndex;
    seen.configurationIndex = status.configurationIndex;
    seen.voters = status.configuration.voters;
    seen.wasLeader = role === "leader";
    seen.leaderTerm = role === "leader" ? term : 0;
    // A single append may exceed the limit, and pipelines gather thousands of records into one.
    const appendBytesMax = this.#world.plan.model?.hasPipelines === true ? 65_536 : 8192;
    if (replica.pendingAppendBytes > this.#world.plan.options.pendingBytesMax + appendBytesMax) {
      this.#broken("I15", node, `${replica.pendingAppendBytes} bytes of appends are pending`);
    }
  }

  /** A restarted node must still know what it promised before. */
  #checkStart(node: SimulatedNode, { id, term, vote, lastIndex }: StatusOf): void {
    const promised = this.#promisedTerms.get(id) ?? 0;
    if (term < promised) {
      this.#broken("I8", node, `starts in term ${term}, but has sent messages in term ${promised}`);
    }
    const known = this.#votes.get(`${id} ${String(term)}`);
    if (known !== undefined && vote !== known) {
      this.#broken("I8", node, `starts with vote ${String(vote)} in term ${term}, not ${known}`);
    }
    // Within a term, a follower's log only grows, because its leader has all of it. Nothing is cut
    // off.
    const ack = this.#acks.get(id);
    if (ack?.term === term && lastIndex < ack.index) {
      const what = `acknowledged entry ${ack.index} in term ${term}`;
      this.#broken("I8", node, `${what}, but starts with a log that ends at ${lastIndex}`);
    }
  }

  #checkLeader(node: SimulatedNode, seen: Seen, status: StatusOf): void {
    const { term, id, lastIndex, snapshotIndex } = status;
    this.#noteLeader(term, id);
    if (seen.wasLeader && seen.leaderTerm === term) {
      if (lastIndex < seen.lastIndex) {
        this.#broken("I5", node, `leader's log shrank from ${seen.lastIndex} to ${lastIndex}`);
      }
      const { configurationIndex, commitIndex } = status;
      if (configurationIndex > seen.configurationIndex && seen.configurationIndex > commitIndex) {
        const both = `${seen.configurationIndex} and ${configurationIndex}`;
        this.#broken("I11", node, `two membership changes are in progress, ${both}`);
      }
      this.#checkFollowers(node, status);
      return;
    }
    if (term < this.#leaderTermMax) return;
    this.#world.note(node.name, "leads", `term ${term}`);
    // Raft §5.4: the log of the newest leader holds everything that was ever committed.
    const last = this.committedIndex;
    const held = seen.life.core.replica.termAt(last);
    const isHeld = last <= snapshotIndex || (last <= lastIndex && held === this.#committed[last]);
    if (!isHeld) {
      const has = `its entry ${last} is from term ${String(held)}`;
      const must = `the committed one is from term ${String(this.#committed[last])}`;
      this.#broken("I3", node, `leads term ${term} without a committed entry: ${has}, ${must}`);
    }
  }

  /**
   * If a leader counts a follower as having an entry, the follower must have it, while both are in
   * that term.
   */
  #checkFollowers(node: SimulatedNode, { term, followers }: StatusOf): void {
    const replica = node.life?.core.replica;
    for (const { id, matchIndex } of followers) {
      const follower = matchIndex === 0 ? undefined : this.#senderOf(id)?.life?.core.replica;
      if (follower?.term !== term || follower.appliedIndex >= matchIndex) continue;
      const [here, there] = [replica?.termAt(matchIndex), follower.termAt(matchIndex)];
      if (here === undefined || here === there) continue;
      // The follower is installing a snapshot that covers the entry, but hasn't applied it yet.
      if (follower.status().snapshotIndex >= matchIndex) continue;
      const what = `counts ${id} as having entry ${matchIndex} of term ${here}`;
      this.#broken("I7", node, `${what}, but its entry is from term ${String(there)}`);
    }
  }

  #noteLeader(term: number, id: NodeId): void {
    const known = this.#leaders.get(term);
    if (known === undefined) {
      this.#leaders.set(term, id);
      this.#world.electedCount += 1;
      this.#leaderTermMax = Math.max(this.#leaderTermMax, term);
    } else if (known !== id) {
      this.#world.violate("I1", `Two leaders in term ${term}: ${known} and ${id}.`);
    }
  }

  #noteCommitted(node: SimulatedNode, seen: Seen, to: number): void {
    const replica = node.life?.core.replica;
    const from = seen.commitIndex;
    for (let index = from + 1; index <= to; index += 1) {
      const term = replica?.termAt(index);
      const known = this.#committed[index];
      if (term === undefined) continue;
      if (known === undefined) this.#committed[index] = term;
      else if (known !== term) {
        const what = `entry ${index} is committed with term ${term}, but had term ${known} before`;
        this.#broken("I6", node, what);
      }
    }
    if (replica?.isLeader !== true) return;
    // Commits go wrong most often in these cases: the first commit of a term, and a membership
    // change.
    const isFirst = replica.termAt(from) !== replica.term;
    const isChange = replica.status().configurationIndex > from;
    if (isFirst || isChange || this.#random.chance(durableCheckRate))
      this.#checkQuorum(node, seen, to);
  }

  /**
   * An entry that a leader considers committed must be durable on a quorum of its voters, and it
   * must be impossible to lose it.
   */
  #checkQuorum(node: SimulatedNode, seen: Seen, index: number): void {
    const status = node.life?.core.replica.status();
    if (status === undefined) return;
    const { voters } = status.configuration;
    const term = node.life?.core.replica.termAt(index);
    const isHolder = (voter: { readonly id: NodeId }): boolean => {
      const holder = this.#world.nodes.find((other) => other.life?.self.id === voter.id);
      // A node that isn't running can't be found by its id, so it counts as a holder.
      if (holder === undefined || this.#world.isSpoiled(holder)) return true;
      const image = durableImage(holder.disk);
      return image.checkpointIndex >= index || image.terms.get(index) === term;
    };
    const hasQuorum = (all: typeof voters): boolean => 2 * all.filter(isHolder).length > all.length;
    // Within one step, a leader may commit an entry, and then append a change of the voters. That
    // commit needed a quorum of the earlier voters.
    const hasJustChanged = status.configurationIndex > Math.max(index, seen.lastIndex);
    if (!hasQuorum(voters) && !(hasJustChanged && hasQuorum(seen.voters))) {
      const on = voters
        .filter(isHolder)
        .map((voter) => voter.name)
        .join(", ");
      this.#broken(
        "I7",
        node,
        `considers entry ${index} committed, but it is durable on ${on === "" ? "no voter" : `only ${on}`}`,
      );
    }
    // The log on a damaged disk looks shorter than it is, and its node won't start.
    if (term === undefined || this.#world.nodes.some((other) => this.#world.isSpoiled(other)))
      return;
    const usurper = staleCandidateOf(this.#world.nodes, index, term);
    if (usurper === undefined) return;
    const what = `considers entry ${index} of term ${term} committed`;
    this.#broken("I3", node, `${what}, but ${usurper} lacks it and could be elected`);
  }

  #checkApplied(node: SimulatedNode, seen: Seen): void {
    const replica = seen.life.core.replica;
    const { appliedIndex } = replica;
    const { endOffset } = replica.logs.default;
    if (appliedIndex < seen.appliedIndex) {
      this.#broken("I8", node, `applied index fell from ${seen.appliedIndex} to ${appliedIndex}`);
    }
    const known = this.#endOffsets.get(appliedIndex);
    if (known === undefined) this.#endOffsets.set(appliedIndex, endOffset);
    else if (known !== endOffset) {
      const what = `with entry ${appliedIndex} applied, the log ends at ${endOffset} here`;
      this.#broken("I4", node, `${what}, but at ${known} elsewhere`);
    }
  }

  /** I4: logs with the same applied index start at the same offset, and a start never falls. */
  #checkStartOffset(node: SimulatedNode, seen: Seen): void {
    const { replica } = seen.life.core;
    const { startOffset, endOffset } = replica.logs.default;
    const isSettled = replica.appliedIndex === seen.appliedIndex;
    if (startOffset === seen.startOffset && isSettled) {
      if (startOffset > 0 || this.#world.hasNamedLogs) this.#checkNamed(node);
      return;
    }
    if (startOffset < seen.startOffset || startOffset > endOffset) {
      const was = `it started at ${seen.startOffset} before, and ends at ${endOffset}`;
      this.#broken("I4", node, `the log starts at ${startOffset}, but ${was}`);
    }
    seen.startOffset = startOffset;
    const { log } = this.#world;
    log.startOffsetSeen = Math.max(log.startOffsetSeen, startOffset);
    // While a snapshot is being installed, the log is ahead of the index and of the checkpoint.
    if (isSettled) {
      this.#checkNamed(node, 1);
      return;
    }
    const { appliedIndex } = replica;
    const known = this.#startOffsets.get(appliedIndex) ?? startOffset;
    this.#startOffsets.set(appliedIndex, known);
    if (known === startOffset) return;
    const what = `with entry ${appliedIndex} applied, the log starts at ${startOffset} here`;
    this.#broken("I4", node, `${what}, but at ${known} elsewhere`);
  }

  /** R-S3: all data that a checkpoint refers to is on the disk, no matter when the process ends. */
  #checkNamed(node: SimulatedNode, rate = checkpointCheckRate): void {
    if (!this.#trimRandom.chance(rate)) return;
    const { faults, seed } = this.#world.plan;
    if (this.#world.isSpoiled(node)) return;
    // A flipped bit hides how long a compressed segment is.
    if (this.#world.flipped.has(node.name) && compresses(seed, node.name)) return;
    if (faults.has("rot") || faults.has("lost-writes") || faults.has("misdirected-writes")) return;
    const fault = faultOfCheckpoint(node.disk, this.#world.mayBeDamaged(node.name));
    if (fault !== undefined) this.#broken("R-S3", node, fault);
  }

  /**
   * Checks a message that leaves a node. Its promise must already be durable on the node, and must
   * not contradict an earlier one.
   */
  sent(message: Message): void {
    const { type, from, term } = message;
    if (message.from === message.to) {
      this.#world.violate("I12", `${from} sends a message to itself: ${type}`);
    }
    if (type === "voteResponse" && message.granted && !message.preVote) {
      this.#noteVote(message, message.to);
    }
    if (type === "voteRequest" && !message.preVote) this.#noteVote(message, from);
    if (type === "appendRequest") {
      this.#noteLeader(term, from);
      this.#checkEntries(message);
    }
    const isAck = type === "appendResponse" && !message.rejected && message.index > 0;
    if (!isAck) return;
    const before = this.#acks.get(from);
    const index = before?.term === term ? Math.max(before.index, message.index) : message.index;
    if (term >= (before?.term ?? 0)) this.#acks.set(from, { term, index });
    // Check more often if syncs can fail.
    const rate = this.#world.plan.faults.has("failed-syncs") ? 0.5 : durableCheckRate;
    if (this.#random.chance(rate)) this.#checkAck(message);
  }

  /**
   * Records a vote. A node has one vote per term, for another node or for itself when it asks for
   * votes.
   */
  #noteVote(message: Message, candidate: NodeId): void {
    const { from, term } = message;
    const key = `${from} ${String(term)}`;
    const known = this.#votes.get(key);
    if (known !== undefined && known !== candidate) {
      const who = `${from} votes for ${known} and for ${candidate}`;
      this.#world.violate("I8", `Two votes in term ${term}: ${who}.`);
    }
    this.#votes.set(key, candidate);
    this.#checkHardState(message, candidate);
  }

  #senderOf(id: NodeId): SimulatedNode | undefined {
    return this.#world.nodes.find((node) => node.life?.self.id === id);
  }

  #checkHardState(message: Message, candidate: NodeId): void {
    const { from, term } = message;
    const promised = this.#promisedTerms.get(from) ?? 0;
    if (term < promised) {
      this.#world.violate(
        "I8",
        `${from} sends a message in term ${term} after one in term ${promised}.`,
      );
    }
    this.#promisedTerms.set(from, term);
    const node = this.#senderOf(from);
    if (node === undefined || this.#world.isSpoiled(node)) return;
    const image = durableImage(node.disk);
    const isKept = image.term > term || (image.term === term && image.vote === candidate);
    if (isKept) return;
    const durable = `but term ${image.term} and vote ${image.vote} are durable`;
    this.#broken("I10", node, `votes for ${candidate} in term ${term}, ${durable}`);
  }

  #checkAck(message: Message & { readonly type: "appendResponse" }): void {
    const node = this.#senderOf(message.from);
    if (node === undefined || this.#world.isSpoiled(node)) return;
    const image = durableImage(node.disk);
    const { index, term } = message;
    if (image.checkpointIndex >= index) return;
    const { replica } = node.life?.core ?? {};
    // While the node is still in that term, its own log shows which entry it acknowledges.
    const entryTerm = replica?.term === term ? replica.termAt(index) : undefined;
    // It may have cut the entry off for a newer leader before the acknowledgement left.
    if (replica?.term !== term && image.highestIndex >= index) return;
    const held = image.terms.get(index);
    if (held !== undefined && (entryTerm === undefined || held === entryTerm)) return;
    this.#broken("I10", node, `acknowledges entry ${index}, which isn't durable`);
  }

  /**
   * Raft §5.3: entries with the same index and term are equal, and so are the entries before them.
   */
  #checkEntries({ prevTerm, entries }: Message & { readonly type: "appendRequest" }): void {
    let before = prevTerm;
    for (const { index, term, data, kind } of entries) {
      const content = `${String(before)} ${kind} ${String(crc32(data.subarray(64)))}`;
      const key = `${String(index)} ${String(term)}`;
      const known = this.#entries.get(key);
      if (known === undefined) this.#entries.set(key, content);
      else if (known !== content) {
        this.#world.violate("I2", `There are two different entries ${index} of term ${term}.`);
      }
      before = term;
    }
  }

  #broken(invariant: string, node: SimulatedNode, what: string): never {
    this.#world.note(node.name, "violation", `${invariant}: ${what}`);
    this.#world.violate(invariant, `${node.name}: ${what}`);
  }
}

type StatusOf = ReturnType<NodeLife["core"]["replica"]["status"]>;
