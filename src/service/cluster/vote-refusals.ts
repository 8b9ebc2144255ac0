/**
 * Remembers which votes were refused, by which voter and why. This helps to explain why a cluster
 * has no leader. A voter knows why it refused. A candidate only knows that its request was refused.
 *
 * This module watches the messages that pass through the transport, and must never change, delay or
 * drop a message. Invariant: only the latest `refusalsMax` refusals are kept.
 */
import type { Clock } from "../../common/clock.ts";
import type { Message, NodeId, RaftStatus, VoteRequest, VoteResponse } from "../../raft/index.ts";
import { overheard } from "../../replica/transport.ts";
import type { Transport } from "../../replica/transport.ts";

const refusalsMax = 32;
/** Maximum number of unanswered requests to keep. Only each candidate's latest request is kept. */
const requestsMax = 32;
/** Older refusals say nothing about the current state. */
const refusalMsMax = 60_000;

/** What a voter considers when it's asked for its vote. */
export interface VoterState {
  readonly status: RaftStatus;
  /** Term of its last entry. */
  readonly lastTerm: number;
}

/** A refusal, as this node saw it. */
export interface RecordedRefusal {
  readonly candidateId: NodeId;
  readonly voterId: NodeId;
  readonly preVote: boolean;
  readonly term: number;
  /** undefined if only the voter knows the reason. */
  readonly reason: string | undefined;
  readonly count: number;
  /** Monotonic milliseconds. */
  readonly atMs: number;
}

export class VoteRefusals {
  readonly #clock: Clock;
  readonly #requests = new Map<NodeId, VoteRequest>();
  /** By candidate, voter and kind; oldest first. */
  readonly #refusals = new Map<string, RecordedRefusal>();
  #voter: (() => VoterState) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Gives access to the voter's state. */
  attach(voter: () => VoterState): void {
    this.#voter = voter;
  }

  /** The refusals of the last minute, the latest first. */
  get refusals(): readonly RecordedRefusal[] {
    const sinceMs = this.#clock.now() - refusalMsMax;
    return [...this.#refusals.values()].filter(({ atMs }) => atMs >= sinceMs).reverse();
  }

  /** Wraps a transport to watch the messages that pass. */
  over(transport: Transport): Transport {
    return {
      ...overheard(transport, (message) => this.#heard(message)),
      send: (message) => {
        if (message.type === "voteResponse") this.#answered(message);
        return transport.send(message);
      },
    };
  }

  #heard(message: Message): void {
    if (message.type === "voteRequest") {
      this.#requests.delete(message.from);
      this.#requests.set(message.from, message);
      forgetOldest(this.#requests, requestsMax);
    } else if (message.type === "voteResponse" && !message.granted) {
      const { to: candidateId, from: voterId, preVote, term } = message;
      this.#note({ candidateId, voterId, preVote, term, reason: undefined });
    }
  }

  /** This node answers a request for its vote. */
  #answered({ to: candidateId, from: voterId, preVote, granted }: VoteResponse): void {
    const request = this.#requests.get(candidateId);
    this.#requests.delete(candidateId);
    if (granted || request === undefined) return;
    const voter = this.#voter?.();
    const reason = voter === undefined ? undefined : refusalReason(request, voter);
    this.#note({ candidateId, voterId, preVote, term: request.term, reason });
  }

  #note(refusal: Omit<RecordedRefusal, "count" | "atMs">): void {
    const { candidateId, voterId, preVote } = refusal;
    const key = `${candidateId} ${voterId} ${String(preVote)}`;
    const before = this.#refusals.get(key);
    const isSame = before !== undefined && before.reason === refusal.reason;
    const count = isSame ? before.count + 1 : 1;
    this.#refusals.delete(key);
    this.#refusals.set(key, { ...refusal, count, atMs: this.#clock.now() });
    forgetOldest(this.#refusals, refusalsMax);
  }
}

function forgetOldest(map: Map<string, unknown>, countMax: number): void {
  const [oldest] = map.keys();
  if (map.size > countMax && oldest !== undefined) map.delete(oldest);
}

/** Why a voter refuses (Raft §5.2, §5.4.1; thesis §4.2.3, §9.6): the first reason that applies. */
function refusalReason(request: VoteRequest, { status, lastTerm }: VoterState): string {
  const { term, lastIndex, vote, leaderId } = status;
  if (request.term < term || (request.preVote && request.term === term)) {
    return `it asks for term ${String(request.term)}, the voter is in term ${String(term)}`;
  }
  const isBehind =
    request.lastTerm < lastTerm || (request.lastTerm === lastTerm && request.lastIndex < lastIndex);
  if (isBehind) {
    const theirs = `index ${String(request.lastIndex)} of term ${String(request.lastTerm)}`;
    const ours = `index ${String(lastIndex)} of term ${String(lastTerm)}`;
    return `its log ends at ${theirs}, the voter's at ${ours}`;
  }
  if (leaderId !== null) return `the voter is in contact with a leader, ${leaderId}`;
  if (!request.preVote && vote !== null && vote !== request.from) {
    return `the voter has voted for ${vote} in term ${String(term)}`;
  }
  return "the voter's state has changed since";
}
