/**
 * Chooses the cluster that a client or a gateway uses, in case its servers belong to several
 * (ADR-0057).
 *
 * All servers are asked for their cluster's id: before the first call, and when an answer shows a
 * new id. cluster-rules.ts counts the answers. A server that is down, is late or has no id
 * abstains. Calls then name the winner, so that the nodes of other clusters refuse them.
 *
 * Invariants: only a vote changes the id. After a clear vote, nothing is asked until another id
 * shows up. A timer runs between votes only while the client waits to leave a replaced cluster.
 */
import { linkedAbort, withTimeout } from "../../../common/abort.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { withoutUrlSecrets } from "../../../common/text/secret-text.ts";
import { mayHideRecovery, movedWarning, unlessReplaced, verdictOf } from "./cluster-rules.ts";
import type { Ballot, CastBallot, KnownCluster, Verdict } from "./cluster-rules.ts";
import type { Deadline } from "./retries.ts";
import { lateToken } from "./token.ts";
import type { TokenSource } from "./token.ts";

export interface ChoiceParts<Answer extends Ballot> {
  readonly clock: Clock;
  /** Returns the servers that the program configured (the "named" servers). Must not reject. */
  readonly servers: () => readonly string[] | Promise<readonly string[]>;
  /** The addresses learned from the cluster. They vote only for the cluster in use. */
  readonly told?: () => readonly string[];
  /** The state to resume from, taken from an earlier instance. */
  readonly standing?: KnownCluster | undefined;
  /** Called whenever a foreign cluster answers at an address from `told`. */
  readonly onForeignCluster?: (ballot: CastBallot) => void;
  /** Asks a server until the signal aborts. Undefined or an error means that it abstains. */
  readonly ask: (server: string, signal: AbortSignal) => Promise<Answer | undefined>;
  /** Called whenever the client switches to another cluster. */
  readonly warn?: ((message: string) => void) | undefined;
  /** Only if the token is a function. */
  readonly tokens?: Pick<TokenSource, "isAwaited"> | undefined;
  /** Called with the winner's answers when a vote has changed the id. */
  readonly onChange?: (answers: readonly Answer[], formerId: string | null) => void;
}

/** How long servers have to answer. It doubles while none of them is quick enough. */
const voteMs = { leastMs: 1000, mostMs: 8000 };
/** After this time, a call repeats a vote that wasn't clear, without waiting for the result. */
const repeatMs = { leastMs: 3000, mostMs: 12_000 };
/** The pause before a further vote, from the second refusal in a row on. */
const refusedMs = { leastMs: 50, mostMs: 2000 };
/**
 * A client leaves a replaced cluster once votes have found it without a leader for `patienceMs`.
 * After a longer gap between two votes, it may have had one, so the time starts again.
 */
const leaving = { patienceMs: 10_000, pauseMs: 1000, gapMsMax: 10_000 };
/** How much longer a new client waits for the last voters, whose answers may show a recovery. */
const grace = { factor: 4, mostMs: 200 };
const formerIdsMax = 64;
/** How often a vote asks a single address, which may be a load balancer. */
const singleCounts = { first: 3, later: 9 };

/** One round of asking all servers for their cluster id. */
class Vote<Answer extends Ballot> {
  readonly answers: (Answer & CastBallot)[] = [];
  /** The servers at which several nodes have answered. */
  readonly shared = new Set<string>();
  named: readonly string[] = [];
  /** The requests that are pending, or were pending at the timeout. */
  readonly open = new Set<{ readonly server: string; readonly ended: Promise<void> }>();
  readonly stop = new AbortController();
  askedCount = 0;
  /** Number of callers that want the result. */
  wantedCount = 0;

  /** True if no request has ended, not even with an error. */
  get isSilent(): boolean {
    return this.open.size > 0 && this.open.size === this.askedCount;
  }

  get abstainedCount(): number {
    return this.askedCount - this.answers.length;
  }
}

export class ClusterChoice<Answer extends Ballot = Ballot> {
  readonly #parts: ChoiceParts<Answer>;
  #id: string | null;
  #formerIds: readonly string[];
  /** True until a vote has chosen a cluster, and again if a late answer reopens that vote. */
  #isNew: boolean;
  /** The vote that has made the first choice. */
  #first: Vote<Answer> | undefined;
  /** An answer of a recovered cluster, seen beside the replaced one before the first choice. */
  #successor: CastBallot | undefined;
  /** Set while the cluster in use is replaced and has no leader. */
  #leaderless: { readonly sinceMs: number; readonly timer: Timer } | undefined;
  #refusal: ProglogError | undefined;
  #isInDoubt = true;
  /** The unexpected cluster id that made a new vote necessary. */
  #heard: { readonly server: string; readonly clusterId: string } | undefined;
  /** The last vote that was decided. Late answers are still added to it. */
  #last: Vote<Answer> | undefined;
  #decidedMs = 0;
  #isClear = true;
  #inFlight: { vote: Vote<Answer>; decided: Promise<void>; untilMs: number } | undefined;
  #voteMs = voteMs.leastMs;
  #repeatMs = repeatMs.leastMs;
  /** Number of votes in a row whose answers have led to a refusal. */
  #refusedCount = 0;

  constructor(parts: ChoiceParts<Answer>) {
    this.#parts = parts;
    this.#id = parts.standing?.id ?? null;
    this.#formerIds = parts.standing?.formerIds ?? [];
    this.#isNew = this.#id === null;
  }

  /** What the next vote starts from. */
  get standing(): KnownCluster {
    return { id: this.#isNew ? null : this.#id, formerIds: this.#formerIds };
  }

  /** The cluster that calls must name; null until a server has reported an id. */
  get id(): string | null {
    return this.#id;
  }

  /** Why no call may be sent: the last vote was undecided, or all servers were late. */
  get refusal(): ProglogError | undefined {
    return this.#refusal;
  }

  /** The refusal, if the last vote was a tie, or has shown that a replaced cluster leads. */
  get tie(): ProglogError | undefined {
    return this.#last?.answers.length === 0 ? undefined : this.#refusal;
  }

  /** True if a call may be sent without waiting for a vote. Repeats an unclear vote if it's due. */
  mayCall(): boolean {
    if (this.#isInDoubt) return false;
    if (!this.#isClear && this.#ageMs >= this.#repeatMs) void this.#vote();
    return true;
  }

  get #ageMs(): number {
    return this.#parts.clock.now() - this.#decidedMs;
  }

  /** True if only other clusters have answered at this server in the last vote. */
  isOutvoted(server: string): boolean {
    if (this.#isClear) return false;
    const own = this.#last?.answers.filter((answer) => answer.server === server) ?? [];
    return own.length > 0 && own.every(({ clusterId }) => clusterId !== this.#id);
  }

  /** True if several nodes have answered at this server in the last vote. */
  isShared(server: string): boolean {
    return this.#last?.shared.has(server) === true;
  }

  /** True if a server has just failed to answer in time, unlike others. */
  wasLate(server: string): boolean {
    const vote = this.#last;
    if (vote?.stop.signal.aborted !== true || vote.open.size === 0) return false;
    if (vote.answers.length === 0 || this.#ageMs >= repeatMs.leastMs) return false;
    const isOwn = (one: { readonly server: string }): boolean => one.server === server;
    return [...vote.open].some(isOwn) && !vote.answers.some(isOwn);
  }

  /** Resolves when a server that the last vote didn't wait for has answered, or is late. */
  lateAnswerOf(server: string): Promise<void> | undefined {
    const vote = this.#last;
    if (vote === undefined || vote.stop.signal.aborted) return undefined;
    if (this.#ageMs >= this.#voteMs) return undefined;
    return [...vote.open].find((request) => request.server === server)?.ended;
  }

  /** Records the cluster id of any response. If it's unexpected, calls wait for a new vote. */
  hear(server: string, clusterId: string): void {
    if (clusterId === this.#id) return;
    const answers = this.#last?.answers ?? [];
    if (answers.some((one) => one.server === server && one.clusterId === clusterId)) return;
    this.#heard = { server, clusterId };
    this.#isInDoubt = true;
  }

  /** Notes a failed call. If no id is known, the servers may have been down during the vote. */
  noteFailure(): void {
    if (this.#id === null) this.#isInDoubt = true;
    // Somebody may have stopped the cluster in use, in favour of the other one.
    const isForeign = (one: CastBallot): boolean => one.isNamed && one.clusterId !== this.#id;
    if (this.#last?.answers.some(isForeign) === true) this.#repeatMs = repeatMs.leastMs;
  }

  /** Waits for a vote, if one is needed and due. Never rejects. */
  async settle(): Promise<void> {
    if (this.mayCall()) return;
    const pauseMs = Math.min(refusedMs.leastMs * 2 ** (this.#refusedCount - 2), refusedMs.mostMs);
    if (this.#refusedCount < 2 || this.#ageMs >= pauseMs) await this.#vote();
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
    const timeoutMs = Math.min(Math.max(0, deadlineMs - clock.now()), 3 * this.#voteMs);
    const timeoutError = (): Error =>
      this.#refusal ?? this.#lateError((this.#inFlight?.vote ?? this.#last)?.open ?? []);
    const settled = this.settle().then(async () => this.lateAnswerOf(server));
    const vote = this.#isInDoubt ? this.#inFlight?.vote : undefined;
    try {
      await withTimeout({ clock, timeoutMs, timeoutError, signal }, async () => settled);
    } finally {
      // A vote with answers goes on. Otherwise, calls with short timeouts could never finish one.
      const isUnwanted = vote !== undefined && (vote.wantedCount -= 1) === 0;
      if (isUnwanted && vote.isSilent && vote === this.#inFlight?.vote) this.close();
    }
    if (this.#refusal !== undefined) throw this.#refusal;
    if (this.wasLate(server)) throw this.#lateError([{ server }]);
  }

  /** Aborts the pending requests. */
  close(): void {
    const vote = this.#inFlight?.vote;
    this.#inFlight = undefined;
    vote?.stop.abort();
    this.#last?.stop.abort();
    this.#first?.stop.abort();
    this.#leaderless?.timer.cancel();
  }

  /** Starts a vote, or joins the one that is in flight. */
  async #vote(): Promise<void> {
    const nowMs = this.#parts.clock.now();
    // An edge runtime drops the timers of a request that has ended, so a vote may never end.
    if (this.#inFlight === undefined || nowMs >= this.#inFlight.untilMs) {
      const vote = new Vote<Answer>();
      const decided = this.#collect(vote).then(async () => {
        if (this.#inFlight?.vote !== vote) return this.#inFlight?.decided;
        this.#inFlight = undefined;
        this.#decide(vote);
      });
      this.#inFlight = { vote, decided, untilMs: nowMs + 3 * this.#voteMs };
    }
    this.#inFlight.vote.wantedCount += 1;
    return this.#inFlight.decided;
  }

  /** Asks the servers. Resolves once the remaining answers aren't needed, or at the timeout. */
  async #collect(vote: Vote<Answer>): Promise<void> {
    const { clock, ask, told } = this.#parts;
    const { signal } = vote.stop;
    vote.named = await this.#parts.servers();
    const servers = [...new Set([...(told?.() ?? []), ...vote.named])];
    if (signal.aborted || servers.length === 0) return;
    const count = servers.length > 1 ? 1 : singleCounts[this.#id === null ? "first" : "later"];
    vote.askedCount = count * servers.length;
    const askedMs = clock.now();
    let graceTimer: Timer | undefined;
    let timer = clock.setTimer(this.#voteMs, () => {
      // A short stall of the cluster in use must not hand the vote to another one.
      const { winner } = verdictOf(vote.answers, this.standing);
      const isLeaving = this.#id !== null && vote.answers.length > 0 && winner !== this.#id;
      if (isLeaving) timer = clock.setTimer(this.#voteMs, () => vote.stop.abort());
      else vote.stop.abort();
    });
    await new Promise<void>((resolve) => {
      signal.addEventListener("abort", () => {
        timer.cancel();
        graceTimer?.cancel();
        resolve();
      });
      for (const server of servers.flatMap((one) => Array<string>(count).fill(one))) {
        const own = linkedAbort(signal);
        const note = (answer?: Answer): void => {
          if (signal.aborted) return;
          vote.open.delete(request);
          if (answer !== undefined) this.#add(vote, server, answer);
          if (vote.open.size === 0) vote.stop.abort();
          if (signal.aborted || !this.#isDecided(vote)) return;
          if (this.#isNew && mayHideRecovery(vote.answers, vote.open.size)) return;
          const graceMs = Math.min(grace.factor * (clock.now() - askedMs), grace.mostMs);
          if (this.#isNew && graceMs > 0) graceTimer ??= clock.setTimer(graceMs, resolve);
          else resolve();
        };
        const request = { server, ended: ask(server, own.signal).then(note, () => note()) };
        vote.open.add(request);
      }
    });
  }

  /** True if the pending answers can't outvote the winner. */
  #isDecided({ answers, open }: Vote<Answer>): boolean {
    const { winner, lead } = verdictOf(answers, this.standing);
    // The answer that has caused a refusal may be late again.
    if (this.#refusedCount > 0) return false;
    // A single node with a leader would keep the client from leaving for a recovered cluster.
    const isLeaving = !this.#isNew && winner !== this.#id;
    return lead > open.size && !(isLeaving && answers.some(isRecovered));
  }

  /** Adds an answer to a vote, which may already be decided. */
  #add(vote: Vote<Answer>, server: string, answer: Answer): void {
    const ballot = { ...answer, server, isNamed: vote.named.includes(server) };
    if (vote.answers.some((one) => one.server === server && one.node !== answer.node))
      vote.shared.add(server);
    vote.answers.push(ballot);
    if (vote === this.#last && this.#refusal === undefined) this.#learnFrom(vote);
    if (vote !== this.#first || !vote.answers.some(isRecovered)) return;
    if (verdictOf(vote.answers, { ...this.standing, id: null }).winner === this.#id) return;
    this.#isNew = true;
    this.#decide(vote);
  }

  #decide(vote: Vote<Answer>): void {
    const formerId = this.#id;
    const isLate = vote.isSilent;
    if (isLate) this.#voteMs = Math.min(2 * this.#voteMs, voteMs.mostMs);
    const { winner, refusal, lead } = this.#verdictOf(vote);
    this.#decidedMs = this.#parts.clock.now();
    // Servers that are down may be the real cluster, and asking them costs them nothing.
    const isUrgent = this.#isInDoubt || (vote.open.size === 0 && lead <= vote.abstainedCount);
    this.#repeatMs = isUrgent ? repeatMs.leastMs : Math.min(2 * this.#repeatMs, repeatMs.mostMs);
    // A repeated vote without answers changes nothing.
    if (vote.answers.length === 0 && !this.#isInDoubt) return;
    this.#refusedCount = refusal === undefined ? 0 : this.#refusedCount + 1;
    this.#refusal = refusal ?? (isLate ? this.#lateError(vote.open) : undefined);
    this.#isInDoubt = this.#refusal !== undefined;
    this.#last = vote;
    if (this.#isInDoubt) return;
    this.#id = winner ?? this.#heardId(vote) ?? formerId;
    this.#heard = undefined;
    if (this.#isNew) this.#first = vote;
    this.#isNew = this.#id === null;
    this.#learnFrom(vote);
    if (vote.open.size === 0) this.#voteMs = voteMs.leastMs;
    if (this.#id === formerId) return;
    const winners = vote.answers.filter(({ clusterId }) => clusterId === this.#id);
    this.#parts.onChange?.(winners, formerId);
    if (formerId === null) return;
    const advice = this.#formerIds.includes(formerId)
      ? "It was recovered from the former one, and may lack the newest records."
      : "Unless you have restored or replaced the cluster, check the nodes at these addresses.";
    this.#parts.warn?.(`${movedWarning}: from ${formerId} to ${this.#id ?? ""}. ${advice}`);
  }

  #verdictOf({ answers }: Vote<Answer>): Verdict {
    const verdict = this.#delaySwitch(verdictOf(answers, this.standing));
    if (!this.#isNew) return verdict;
    const replacesAnother = ({ recoveredFrom }: Ballot): boolean =>
      answers.some(({ clusterId }) => recoveredFrom?.includes(clusterId));
    this.#successor = answers.find(replacesAnother) ?? this.#successor;
    return unlessReplaced(verdict, this.#successor);
  }

  /** Stays with a replaced cluster while it may only be electing a leader. */
  #delaySwitch(verdict: Verdict): Verdict {
    const { clock } = this.#parts;
    const known = this.#ageMs < leaving.gapMsMax ? this.#leaderless : undefined;
    const sinceMs = known?.sinceMs ?? clock.now();
    this.#leaderless?.timer.cancel();
    this.#leaderless = undefined;
    if (verdict.isReplaced !== true || this.#id === null) return verdict;
    if (clock.now() - sinceMs >= leaving.patienceMs) return verdict;
    this.#leaderless = { sinceMs, timer: clock.setTimer(leaving.pauseMs, () => void this.#vote()) };
    return { winner: this.#id, lead: 0 };
  }

  /** Falls back to the id from an ordinary call, because a proxy may block all vote requests. */
  #heardId({ named }: Vote<Answer>): string | undefined {
    if (this.#heard === undefined) return undefined;
    const { server, clusterId } = this.#heard;
    return named.includes(server) && !this.#formerIds.includes(clusterId) ? clusterId : undefined;
  }

  /** Notes what the answers say about the chosen cluster. */
  #learnFrom({ answers, abstainedCount }: Vote<Answer>): void {
    const ours = answers.filter(({ clusterId }) => clusterId === this.#id);
    const replaced = ours.flatMap(({ recoveredFrom = [] }) => recoveredFrom);
    this.#formerIds = [...new Set([...replaced, ...this.#formerIds])].slice(0, formerIdsMax);
    const isFirm = verdictOf(ours, this.standing).lead > abstainedCount;
    this.#isClear = this.#id === null || (isFirm && ours.length === answers.length);
    const foreign = answers.find(({ isNamed, clusterId }) => !isNamed && clusterId !== this.#id);
    if (foreign !== undefined) this.#parts.onForeignCluster?.(foreign);
  }

  #lateError(requests: Iterable<{ readonly server: string }>): ProglogError {
    if (this.#parts.tokens?.isAwaited === true) return lateToken();
    const servers = new Set([...requests].map(({ server }) => withoutUrlSecrets(server)));
    const which = servers.size === 0 ? "" : `: ${[...servers].join(", ")}`;
    return new ProglogError("unavailable", `The servers didn't answer in time${which}.`);
  }
}

function isRecovered({ recoveredFrom = [] }: Ballot): boolean {
  return recoveredFrom.length > 0;
}
