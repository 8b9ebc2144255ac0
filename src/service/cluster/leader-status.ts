/**
 * Coalesces status requests to the leader (ADR-0086).
 *
 * Clients that wait for a slow leader keep asking the other servers who leads. The leader's load
 * must not grow with their number. So callers share the request that is in flight, and while
 * commits stall, its response is cached for a second.
 */
import type { Clock } from "../../common/clock.ts";
import type { ClusterStatus } from "../api.ts";
import type { PeerCalls } from "../peer-calls.ts";

const keptMs = 1000;

/** What the asking server knows by itself. */
export interface OwnView {
  readonly rpcAddr: string;
  readonly term: number;
  readonly configurationIndex?: number;
  /** The commit index, if later entries are waiting. */
  readonly stalledAt?: number | undefined;
}

interface Question extends OwnView {
  readonly answer: Promise<ClusterStatus>;
  endedMs?: number;
}

export class LeaderStatus {
  readonly #peers: Pick<PeerCalls, "call">;
  readonly #clock: Pick<Clock, "now">;
  #last: Question | undefined;

  constructor(peers: Pick<PeerCalls, "call">, clock: Pick<Clock, "now">) {
    this.#peers = peers;
    this.#clock = clock;
  }

  /** @throws ProglogError if the leader doesn't answer. */
  async ask(view: OwnView): Promise<ClusterStatus> {
    if (this.#last !== undefined && this.#serves(this.#last, view)) return this.#last.answer;
    const answer = this.#peers.call(view.rpcAddr, "status", { isLocal: true }).finally(() => {
      question.endedMs = this.#clock.now();
    });
    const question: Question = { ...view, answer };
    this.#last = question;
    return answer;
  }

  #serves(question: Question, { rpcAddr, term, configurationIndex, stalledAt }: OwnView): boolean {
    if (question.rpcAddr !== rpcAddr || question.term !== term) return false;
    if (question.configurationIndex !== configurationIndex) return false;
    if (question.endedMs === undefined) return true;
    const isStalled = stalledAt !== undefined && stalledAt === question.stalledAt;
    return isStalled && this.#clock.now() - question.endedMs < keptMs;
  }
}
