/**
 * One core, node 1, without a cluster. The test plays its disk and all other nodes, and sees the
 * effects of each step. Every election timeout is 10 ticks.
 */
import { Raft, emptyLogImage } from "../../../src/raft/index.ts";
import type { Effect, Entry, Event, Message, RaftOptions } from "../../../src/raft/index.ts";
import { configurationOf, testOptions } from "./network.ts";

type Fields<Type extends Message["type"]> = Partial<Extract<Message, { type: Type }>>;

export class LoneCore {
  readonly raft: Raft;
  /** Token of the latest persist. */
  token = 0;
  /** While this is true, a tick first applies what is committed. */
  applies = true;
  /** What each tick says about the disk. */
  disk: { isFull?: boolean; readTicks?: number } = {};

  constructor(options: Partial<RaftOptions> = {}, voters: readonly string[] = ["1", "2", "3"]) {
    this.raft = new Raft(
      {
        id: "1",
        hardState: { term: 0, vote: null },
        log: emptyLogImage,
        configurations: [{ index: 0, configuration: configurationOf(voters) }],
        appliedIndex: 0,
      },
      { ...testOptions, ...options },
      { next: () => 0, uuid: () => "" },
    );
  }

  step(event: Event): Effect[] {
    const effects = this.raft.step(event);
    this.token = only(effects, "persist")[0]?.token ?? this.token;
    return effects;
  }

  tick(count = 1): Effect[] {
    return Array.from({ length: count }, () => {
      if (this.applies) this.step({ type: "applied", index: this.raft.commitIndex });
      return this.step({ type: "tick", ...this.disk });
    }).flat();
  }

  /** Makes all persists durable. */
  sync(): Effect[] {
    return this.step({ type: "persisted", token: this.token });
  }

  /** Proposes commands of these sizes in one step. Their ids count from 1. */
  propose(...sizes: readonly number[]): Effect[] {
    const proposals = sizes.map((size, at) => ({ id: at + 1, data: Buffer.alloc(size) }));
    return this.step({ type: "propose", proposals });
  }

  /** A message from node 2 in the current term, but not before term 1. */
  get head(): { from: string; to: string; term: number } {
    return { from: "2", to: "1", term: Math.max(1, this.raft.term) };
  }

  receive(message: Message): Effect[] {
    return this.step({ type: "receive", message });
  }

  append(fields: Fields<"appendRequest"> = {}): Effect[] {
    const rest = { prevIndex: 0, prevTerm: 0, entries: [], commitIndex: 0, round: 0 };
    return this.receive({ type: "appendRequest", ...this.head, ...rest, ...fields });
  }

  appendAnswer(fields: Fields<"appendResponse">): Effect[] {
    const rest = { rejected: false, index: 0, conflictTerm: 0, conflictIndex: 0, round: 0 };
    return this.receive({ type: "appendResponse", ...this.head, ...rest, ...fields });
  }

  askVote(fields: Fields<"voteRequest">): Effect[] {
    const rest = { lastIndex: 0, lastTerm: 0, preVote: false, transfer: false };
    return this.receive({ type: "voteRequest", ...this.head, ...rest, ...fields });
  }

  voteAnswer(fields: Fields<"voteResponse">): Effect[] {
    const rest = { granted: true, preVote: false };
    return this.receive({ type: "voteResponse", ...this.head, ...rest, ...fields });
  }

  offer(fields: Fields<"snapshotOffer">): Effect[] {
    const rest = { index: 5, snapshotTerm: 1, round: 0 };
    return this.receive({ type: "snapshotOffer", ...this.head, ...rest, ...fields });
  }

  offerAnswer(fields: Fields<"snapshotResponse">): Effect[] {
    const rest = { rejected: false, index: 0, round: 0 };
    return this.receive({ type: "snapshotResponse", ...this.head, ...rest, ...fields });
  }

  /** The ids of all other voters. */
  get others(): string[] {
    const ids = this.raft.status().configuration.voters.map(({ id }) => id);
    return ids.filter((id) => id !== "1");
  }

  /** Wins the next term. The no-op is durable on this node, and nobody has answered it. */
  win(): this {
    this.tick(10);
    const term = this.raft.term + 1;
    for (const from of this.others) this.voteAnswer({ from, term, preVote: true });
    this.sync();
    for (const from of this.others) this.voteAnswer({ from });
    this.sync();
    return this;
  }

  /** Wins the next term, and all voters acknowledge the no-op. */
  lead(): this {
    const { lastIndex: index } = this.win().raft.status();
    for (const from of this.others) this.appendAnswer({ from, index });
    return this;
  }
}

export function only<Type extends Effect["type"]>(
  effects: readonly Effect[],
  type: Type,
): Extract<Effect, { type: Type }>[] {
  return effects.filter(
    (effect): effect is Extract<Effect, { type: Type }> => effect.type === type,
  );
}

/** The messages of one type, each with the token that it waits for. */
export function sent(
  effects: readonly Effect[],
  type: Message["type"],
): (Message & { after: number })[] {
  const all = only(effects, "send").map(({ message, after }) => ({ ...message, after }));
  return all.filter((message) => message.type === type);
}

/** Commands of one term, from one index to another. */
export function commands(from: number, to: number, term = 1): Entry[] {
  return Array.from({ length: to - from + 1 }, (_, at) => {
    return { index: from + at, term, kind: "command", data: Buffer.alloc(1) };
  });
}
