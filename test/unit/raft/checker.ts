/**
 * Checks Raft's safety properties on a whole cluster after every step: Raft figure 3, and the
 * invariants of docs/internals/simulator.md except I5 and I9, which each core checks itself.
 *
 * Unlike a node, it sees everything at once: the leaders of all terms, everything that was ever
 * committed, and what is durable on each node. It throws at the first violation, with the rule's
 * name.
 */
import type { Configuration, Entry, HardState, Message, Raft } from "../../../src/raft/index.ts";
import type { LogMirror, MirrorBase } from "./log-mirror.ts";

/** The parts of a node that the checker looks at. */
export interface Observed {
  readonly id: string;
  readonly memory: LogMirror;
  readonly disk: LogMirror;
  readonly diskHardState: HardState;
  /** The last entry that the state machine has applied. */
  readonly applied: number;
}

export class SafetyError extends Error {
  override readonly name = "SafetyError";
}

function holds(condition: boolean, rule: string, detail: () => string): void {
  if (!condition) throw new SafetyError(`${rule}: ${detail()}`);
}

export class Checker {
  /** The leader of each term. */
  readonly leaders = new Map<number, string>();
  /** By index and term: the chain that every log with this entry must have at this point. */
  readonly #chains = new Map<string, number>();
  /** By index: the committed chain. */
  readonly #committed: number[] = [0];
  /** By index: the newest term with a leader when the entry was first known to be committed. */
  readonly #committedBy: number[] = [0];
  /** By node and term: the durable vote. */
  readonly #durableVotes = new Map<string, string>();
  /** By node: the highest durable term. */
  readonly #durableTerms = new Map<string, number>();
  /** By node and term: the last vote seen in memory. */
  readonly #votes = new Map<string, string>();

  /** Highest index that any node has ever known to be committed. */
  get commitIndex(): number {
    return this.#committed.length - 1;
  }

  /** I2: entries with the same index and term have the same log before them. */
  appended(id: string, entry: Entry, chain: number, before: Configuration | undefined): void {
    const key = `${entry.index}/${entry.term}`;
    const known = this.#chains.get(key) ?? chain;
    this.#chains.set(key, known);
    holds(known === chain, "I2 log matching", () => `node ${id} holds another log up to ${key}`);
    if (entry.configuration !== undefined && before !== undefined && before.voters.length > 0) {
      this.#overlaps(before, entry.configuration);
    }
  }

  /** I11: any two quorums of consecutive configurations have a voter in common. */
  #overlaps(before: Configuration, after: Configuration): void {
    const old = new Set(before.voters.map((voter) => voter.id));
    const fresh = new Set(after.voters.map((voter) => voter.id));
    const gone = [...old].filter((id) => !fresh.has(id)).length;
    const added = [...fresh].filter((id) => !old.has(id)).length;
    holds(gone + added <= 1, "I11 one voter at a time", () => `${gone} gone, ${added} new`);
    holds(fresh.size > 0, "I11 a configuration has a voter", () => "none left");
  }

  /** I11: a leader appends a configuration only after the one before it is committed. */
  changes(leader: Observed): void {
    const index = leader.memory.configurationAt()?.index ?? 0;
    holds(index <= this.commitIndex, "I11 one change at a time", () => {
      return `leader ${leader.id} changes the uncommitted configuration at ${index}`;
    });
  }

  /** I2: the entries after a snapshot stay exactly if they follow from its last entry. */
  installs(node: Observed, { index, chain }: MirrorBase, keepsSuffix: boolean): void {
    const isMatch = node.memory.chainAt(index) === chain;
    holds(isMatch === keepsSuffix, "I2 the log after a snapshot", () => {
      return `node ${node.id} ${keepsSuffix ? "keeps" : "drops"} its entries after ${index}`;
    });
  }

  /** I11: the configuration in force is the last one in the log or the snapshot. */
  configured(node: Observed, configuration: Configuration): void {
    const last = node.memory.configurationAt()?.configuration;
    const ids = (of: Configuration | undefined): string =>
      JSON.stringify([of?.voters ?? [], of?.learners ?? []]);
    holds(ids(last) === ids(configuration), "I11 configuration in force", () => {
      return `node ${node.id} has ${ids(configuration)}, its log ${ids(last)}`;
    });
  }

  /**
   * I1 and I3: a term has one leader, which has everything that was committed in earlier terms. A
   * node that learns late of its election may lead a term that isn't the newest (Raft §5.4.3).
   */
  leads(node: Observed, term: number): void {
    const other = this.leaders.get(term) ?? node.id;
    this.leaders.set(term, node.id);
    holds(other === node.id, "I1 election safety", () => `${other} and ${node.id} lead ${term}`);
    let last = this.commitIndex;
    while ((this.#committedBy[last] ?? 0) >= term) last -= 1;
    if (last < node.memory.base.index) return;
    holds(
      node.memory.chainAt(last) === this.#committed[last],
      "I3 leader completeness",
      () => `leader ${node.id} of term ${term} lacks the committed entry ${last}`,
    );
  }

  /** I4 and I6: a committed entry never changes, on any node. */
  commits(node: Observed, from: number, to: number): void {
    for (let index = Math.max(from, node.memory.base.index); index <= to; index += 1) {
      const chain = node.memory.chainAt(index);
      const known = this.#committed[index];
      holds(chain !== undefined, "I6 committed is held", () => `${node.id} lacks ${index}`);
      holds(
        known === undefined || known === chain,
        "I6 committed is immutable",
        () => `node ${node.id} commits another entry at ${index}`,
      );
      if (index !== this.#committed.length || chain === undefined) continue;
      this.#committed.push(chain);
      this.#committedBy.push(Math.max(...this.leaders.keys()));
    }
  }

  /** I14: what a node applies is in the core's memory, or durable on the node's own disk. */
  applies(node: Observed, core: Pick<Raft, "entry">, to: number): void {
    for (let index = node.applied + 1; index <= to; index += 1) {
      const isHeld =
        core.entry(index) !== undefined || node.disk.chainAt(index) === node.memory.chainAt(index);
      holds(isHeld, "I14 entries can be read", () => `${node.id} can't read ${index} to apply it`);
    }
  }

  /** I7: an entry that a leader commits is durable on a quorum of its configuration. */
  isDurable(index: number, leader: Observed, nodes: ReadonlyMap<string, Observed>): void {
    const voters = leader.memory.configurationAt()?.configuration.voters ?? [];
    const chain = leader.memory.chainAt(index);
    const count = voters.filter(({ id }) => {
      const disk = nodes.get(id)?.disk;
      return disk !== undefined && (disk.base.index >= index || disk.chainAt(index) === chain);
    }).length;
    holds(
      count * 2 > voters.length,
      "I7 commit on a durable quorum",
      () => `leader ${leader.id} commits ${index}, durable on ${count} of ${voters.length}`,
    );
  }

  /** I8: a node doesn't change its vote within a term, not even in memory. */
  sees(id: string, term: number, vote: string | null): void {
    const key = `${id}@${term}`;
    const known = this.#votes.get(key);
    if (vote === null) return;
    // If a crash undid a vote before it was durable, the node may vote for another candidate,
    // because the first vote was never sent.
    if (known !== undefined && known !== vote) {
      holds(
        !this.#durableVotes.has(key),
        "I8 one vote per term",
        () => `${key}: ${known}, ${vote}`,
      );
    }
    this.#votes.set(key, vote);
  }

  /** I8: a durable term never falls, and a durable vote never changes. */
  persisted(id: string, { term, vote }: HardState): void {
    const known = this.#durableTerms.get(id) ?? 0;
    holds(term >= known, "I8 durable term", () => `node ${id} falls from ${known} to ${term}`);
    this.#durableTerms.set(id, term);
    if (vote === null) return;
    const key = `${id}@${term}`;
    const other = this.#durableVotes.get(key) ?? vote;
    holds(other === vote, "I8 one vote per term", () => `${key} for ${other} and ${vote}`);
    this.#durableVotes.set(key, vote);
  }

  /** I10: a message says only what is durable. I12: no node sends to itself. */
  leaves(node: Observed, message: Message, leaderMemory: LogMirror | undefined): void {
    const { from, to, term } = message;
    const what = (): string => `${message.type} of ${from} to ${to} in term ${term}`;
    holds(from !== to, "I12 no message to self", what);
    const isVote =
      (message.type === "voteResponse" && message.granted) || message.type === "voteRequest";
    if (isVote && !message.preVote) {
      const vote = message.type === "voteResponse" ? to : from;
      const durable = this.#durableVotes.get(`${from}@${term}`);
      holds(durable === vote, "I10 a vote is durable before it leaves", what);
    }
    const isAck = message.type === "appendResponse" || message.type === "snapshotResponse";
    if (!isAck) return;
    holds(node.diskHardState.term >= term, "I10 the term is durable before it leaves", what);
    if (message.rejected || node.diskHardState.term > term) return;
    const { index } = message;
    const isHeld =
      node.disk.base.index >= index ||
      (node.disk.lastIndex >= index &&
        (leaderMemory === undefined ||
          leaderMemory.base.index > index ||
          leaderMemory.chainAt(index) === node.disk.chainAt(index)));
    holds(isHeld, "I10 an entry is durable before it is acknowledged", () => {
      return `${what()} names ${index}, durable is ${node.disk.lastIndex}`;
    });
  }

  /** I13: a read sees everything that any node knew to be committed when the read began. */
  read(readId: number, index: number, committedBefore: number): void {
    holds(index >= committedBefore, "I13 reads are linearizable", () => {
      return `read ${readId} answers at ${index}, ${committedBefore} was committed before it`;
    });
  }
}
