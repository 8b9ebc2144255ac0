/**
 * Chooses the cluster that a client or a gateway uses, in case its servers belong to several
 * (ADR-0057).
 *
 * All servers are asked for their cluster's id: before the first call, and when an answer shows a
 * new id. The cluster with the most nodes among the answers wins, and a tie refuses all calls. A
 * server that is down, is late or has no id abstains. Calls then name the winner, so that the nodes
 * of other clusters refuse them.
 *
 * Invariants: only a vote changes the id. A node counts once, however many addresses it has. After
 * a clear vote, nothing is asked until another id shows up. No timer runs between votes.
 */
import { linkedAbort, unlessAborted } from "../../common/abort.js";
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { withoutUrlSecrets } from "../../common/text/secret-text.js";
import type { Deadline } from "./retries.js";

/** A server's answer. */
export interface Ballot {
  readonly clusterId: string;
  /** Tells the nodes of a cluster apart. */
  readonly node: string;
}

export interface ChoiceParts<Answer extends Ballot> {
  readonly clock: Clock;
  /** The servers to ask. It must not reject. */
  readonly servers: () => readonly string[] | Promise<readonly string[]>;
  /** Asks a server until the signal aborts. Undefined or an error means that it abstains. */
  readonly ask: (server: string, signal: AbortSignal) => Promise<Answer | undefined>;
  /** Called with the winner's answers when a vote has changed the id. */
  readonly onChange?: (answers: readonly Answer[], formerId: string | null) => void;
}

/** How long servers have to answer. It doubles while none of them is quick enough. */
const voteMs = { leastMs: 1000, mostMs: 8000 };
/** After this time, a call repeats a vote that wasn't clear, without waiting for the result. */
const repeatMs = 3000;
/** How often a vote asks a single address, which may be a load balancer. */
const singleCounts = { first: 3, later: 9 };

/** One round of questions. */
class Vote<Answer extends Ballot> {
  readonly answers: (Answer & { readonly server: string })[] = [];
  /** The questions that are open, or that were open when the time ran out. */
  readonly open = new Set<{ readonly server: string; readonly ended: Promise<void> }>();
  readonly stop = new AbortController();
  askedCount = 0;
  /** Number of callers that want the result. */
  wantedCount = 0;

  /** True if no question has ended, not even with an error. */
  get isSilent(): boolean {
    return this.open.size > 0 && this.open.size === this.askedCount;
  }

  /** The clusters, starting with the one that has the most nodes. */
  get ranking(): { readonly id: string; readonly count: number }[] {
    const nodes = new Map<string, Set<string>>();
    for (const { clusterId, node } of this.answers) {
      nodes.set(clusterId, (nodes.get(clusterId) ?? new Set<string>()).add(node));
    }
    const counts = [...nodes].map(([id, { size }]) => ({ id, count: size }));
    return counts.sort((a, b) => b.count - a.count);
  }

  /** By how many nodes the first cluster is ahead. */
  get lead(): number {
    const [first, second] = this.ranking;
    return (first?.count ?? 0) - (second?.count ?? 0);
  }

  get winner(): string | undefined {
    return this.lead > 0 ? this.ranking[0]?.id : undefined;
  }

  /** True if all answers agree, and the servers that abstained couldn't outvote them. */
  get isClear(): boolean {
    return this.ranking.length === 1 && this.lead > this.askedCount - this.answers.length;
  }
}

export class ClusterChoice<Answer extends Ballot = Ballot> {
  readonly #parts: ChoiceParts<Answer>;
  #id: string | null = null;
  #refusal: ProglogError | undefined;
  #isInDoubt = true;
  /** The new id that has caused the doubt. */
  #heardId: string | undefined;
  /** The last vote that was decided. Late answers are still added to it. */
  #last: Vote<Answer> | undefined;
  #decidedMs = 0;
  #isClear = true;
  #underWay: { vote: Vote<Answer>; decided: Promise<void>; untilMs: number } | undefined;
  #voteMs = voteMs.leastMs;

  constructor(parts: ChoiceParts<Answer>) {
    this.#parts = parts;
  }

  /** The cluster that calls must name; null until a server has told an id. */
  get id(): string | null {
    return this.#id;
  }

  /** Why no call may be sent: the last vote was a tie, or all servers were late. */
  get refusal(): ProglogError | undefined {
    return this.#refusal;
  }

  /** The refusal, if the last vote was a tie. */
  get tie(): ProglogError | undefined {
    return this.#last?.answers.length === 0 ? undefined : this.#refusal;
  }

  /** True if a call may be sent without waiting for a vote. Repeats an unclear vote if it's due. */
  mayCall(): boolean {
    if (this.#isInDoubt) return false;
    if (!this.#isClear && this.#parts.clock.now() - this.#decidedMs >= repeatMs) void this.#vote();
    return true;
  }

  /** True if only other clusters have answered at this server in the last vote. */
  isOutvoted(server: string): boolean {
    if (this.#isClear) return false;
    const own = this.#last?.answers.filter((answer) => answer.server === server) ?? [];
    return own.length > 0 && own.every(({ clusterId }) => clusterId !== this.#id);
  }

  /** True if a server has just failed to answer in time, unlike others. */
  wasLate(server: string): boolean {
    const vote = this.#last;
    if (vote?.stop.signal.aborted !== true || vote.open.size === 0) return false;
    if (vote.answers.length === 0 || this.#parts.clock.now() - this.#decidedMs >= repeatMs)
      return false;
    const isOwn = (one: { readonly server: string }): boolean => one.server === server;
    return [...vote.open].some(isOwn) && !vote.answers.some(isOwn);
  }

  /** Resolves when a server that the last vote didn't wait for has answered, or is late. */
  lateAnswerOf(server: string): Promise<void> | undefined {
    const vote = this.#last;
    if (vote === undefined || vote.stop.signal.aborted) return undefined;
    if (this.#parts.clock.now() - this.#decidedMs >= this.#voteMs) return undefined;
    return [...vote.open].find((question) => question.server === server)?.ended;
  }

  /** Notes the id in any answer. If it's news, calls wait for a vote. */
  hear(server: string, clusterId: string): void {
    if (clusterId === this.#id) return;
    const answers = this.#last?.answers ?? [];
    if (answers.some((one) => one.server === server && one.clusterId === clusterId)) return;
    this.#heardId = clusterId;
    this.#isInDoubt = true;
  }

  /** Notes a failed call. If no id is known, the servers may have been down during the vote. */
  noteFailure(): void {
    if (this.#id === null) this.#isInDoubt = true;
  }

  /** Waits for a vote, if one is needed. Never rejects. */
  async settle(): Promise<void> {
    if (!this.mayCall()) await this.#vote();
  }

  /**
   * Waits until a call may be sent.
   *
   * @param server Also waits for this server's late answer.
   * @throws ProglogError `unavailable` on a tie, and at the deadline; the signal's reason.
   */
  async confirm({ signal, deadlineMs = Infinity }: Partial<Deadline>, server = ""): Promise<void> {
    const { clock } = this.#parts;
    signal?.throwIfAborted();
    const late = new AbortController();
    const either = linkedAbort(signal, late.signal);
    const leftMs = Math.min(Math.max(0, deadlineMs - clock.now()), 3 * this.#voteMs);
    const timer = clock.setTimer(leftMs, () => late.abort(this.#refusal ?? lateError()));
    const settled = this.settle().then(async () => this.lateAnswerOf(server));
    const vote = this.#isInDoubt ? this.#underWay?.vote : undefined;
    try {
      await unlessAborted(settled, either.signal);
    } finally {
      timer.cancel();
      either.end();
      // A vote with answers goes on. Otherwise, calls with short timeouts could never finish one.
      const isUnwanted = vote !== undefined && (vote.wantedCount -= 1) === 0;
      if (isUnwanted && vote.isSilent && vote === this.#underWay?.vote) this.close();
    }
    if (this.#refusal !== undefined) throw this.#refusal;
    if (this.wasLate(server)) throw lateError();
  }

  /** Ends the open questions. */
  close(): void {
    const vote = this.#underWay?.vote;
    this.#underWay = undefined;
    vote?.stop.abort();
    this.#last?.stop.abort();
  }

  /** Starts a vote, or joins the one that is under way. */
  async #vote(): Promise<void> {
    const nowMs = this.#parts.clock.now();
    // An edge runtime drops the timers of a request that has ended, so a vote may never end.
    if (this.#underWay === undefined || nowMs >= this.#underWay.untilMs) {
      const vote = new Vote<Answer>();
      const decided = this.#collect(vote).then(async () => {
        if (this.#underWay?.vote !== vote) return this.#underWay?.decided;
        this.#underWay = undefined;
        this.#decide(vote);
      });
      this.#underWay = { vote, decided, untilMs: nowMs + 3 * this.#voteMs };
    }
    this.#underWay.vote.wantedCount += 1;
    return this.#underWay.decided;
  }

  /** Resolves when the open questions can't change the result, or the time is up. */
  async #collect(vote: Vote<Answer>): Promise<void> {
    const { clock, ask } = this.#parts;
    const { signal } = vote.stop;
    const servers = await this.#parts.servers();
    if (signal.aborted || servers.length === 0) return;
    const count = servers.length > 1 ? 1 : singleCounts[this.#id === null ? "first" : "later"];
    vote.askedCount = count * servers.length;
    let timer = clock.setTimer(this.#voteMs, () => {
      // A short stall of the cluster in use must not hand the vote to another one.
      const isLeaving = this.#id !== null && vote.answers.length > 0 && vote.winner !== this.#id;
      if (isLeaving) timer = clock.setTimer(this.#voteMs, () => vote.stop.abort());
      else vote.stop.abort();
    });
    await new Promise<void>((resolve) => {
      signal.addEventListener("abort", () => {
        timer.cancel();
        resolve();
      });
      for (const server of servers.flatMap((one) => Array<string>(count).fill(one))) {
        const own = linkedAbort(signal);
        const note = (answer?: Answer): void => {
          if (signal.aborted) return;
          vote.open.delete(question);
          if (answer !== undefined) vote.answers.push({ ...answer, server });
          if (vote === this.#last) this.#isClear = vote.isClear;
          if (vote.open.size === 0) vote.stop.abort();
          else if (vote.lead > vote.open.size) resolve();
        };
        const question = { server, ended: ask(server, own.signal).then(note, () => note()) };
        vote.open.add(question);
      }
    });
  }

  #decide(vote: Vote<Answer>): void {
    const formerId = this.#id;
    const isLate = vote.isSilent;
    if (isLate) this.#voteMs = Math.min(2 * this.#voteMs, voteMs.mostMs);
    this.#decidedMs = this.#parts.clock.now();
    // A repeated vote without answers changes nothing.
    if (vote.answers.length === 0 && !this.#isInDoubt) return;
    const isTie = vote.answers.length > 0 && vote.winner === undefined;
    this.#refusal = isTie ? tieError(vote) : isLate ? lateError() : undefined;
    this.#isInDoubt = this.#refusal !== undefined;
    this.#last = vote;
    if (this.#isInDoubt) return;
    // A proxy may keep the question from all servers. The only answer is then that of a call.
    this.#id = vote.winner ?? this.#heardId ?? formerId;
    this.#heardId = undefined;
    this.#isClear = this.#id === null || vote.isClear;
    if (vote.open.size === 0) this.#voteMs = voteMs.leastMs;
    if (this.#id === formerId) return;
    const winners = vote.answers.filter(({ clusterId }) => clusterId === this.#id);
    this.#parts.onChange?.(winners, formerId);
  }
}

function lateError(): ProglogError {
  return new ProglogError("unavailable", "The servers didn't answer in time.");
}

function tieError({ ranking, answers }: Vote<Ballot>): ProglogError {
  const clusters = ranking.map(({ id }) => {
    const own = answers.filter(({ clusterId }) => clusterId === id);
    const servers = new Set(own.map(({ server }) => withoutUrlSecrets(server)));
    return `${id} at ${[...servers].join(", ")}`;
  });
  const what = "The servers belong to different clusters, and none has a majority";
  const detail = `${what}: ${clusters.join("; ")}. Stop the nodes of the wrong one.`;
  return new ProglogError("unavailable", detail);
}
