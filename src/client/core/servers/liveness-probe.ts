/**
 * Tells a server that hangs from one that is busy, and has the one rule for a late request.
 *
 * While a request that is safe to repeat is overdue, the client probes for the Raft term, with
 * growing pauses. It gives the request up in three cases, and otherwise waits for its timeout:
 * - There has been an election, so the server may have relayed it to a leader that is gone.
 * - Its server is silent while others answer. A connection with pings notices that by itself, so
 *   there the client probes only one other node, and adds no work to a slow leader.
 * - Its server is a load balancer, one of whose nodes answers at once. The request then gets a time
 *   that doubles whenever this happens (ADR-0086). While a node there hangs, each try may reach it
 *   again. The time then grows slowly, and reads get copies, of which the first answer wins
 *   (ADR-0086).
 *
 * An unreachable server gets calls again only after it has answered a probe in the background.
 * Otherwise, a cut link would stall a call each time that the client tried it again.
 *
 * Invariants: requests to the same server share the probes. These end with the last request that
 * waits for them.
 */
import { CallAbort, linkedAbort, onAbort, withTimeout } from "../../../common/abort.ts";
import { sleep } from "../../../common/clock.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { hasCode, silent } from "../support/errors.ts";
import type { Health } from "./health.ts";

/** What any response from a node may show. */
export interface ProbeResponse {
  readonly term: number | undefined;
  /** Tells the nodes behind one address apart. */
  readonly node: string | undefined;
}

/** A request that is safe to repeat. */
export interface WatchedRequest {
  readonly server: string;
  /** Requests of one kind are expected to take a similar time. */
  readonly kind: string;
  /** The delay before the first round of probes. */
  readonly patienceMs: number;
  /** How long the server may hold the request on purpose. */
  readonly heldMs?: number | undefined;
}

/** Watches one request after another. It keeps its timer, because one for each would be slow. */
export interface Watch {
  /** Starts the wait for an answer, or starts it again. */
  begin(): void;
  end(): void;
  close(): void;
}

export interface LivenessProbeParts {
  readonly clock: Clock;
  readonly health: Health;
  readonly isPinged: boolean;
  /** Asks a server for its local state. @param suspect The server whose answer is overdue. */
  readonly ask: (
    server: string,
    signal: AbortSignal,
    suspect?: string,
  ) => Promise<ProbeResponse | undefined>;
  /** True if a vote has shown several nodes at this address. */
  readonly isShared: (server: string) => boolean;
  /** The servers to probe while this one is overdue. */
  readonly witnessesFor: (server: string) => readonly string[];
  /** True if another server is known to lead, and can be reached. */
  readonly hasMoved: (server: string) => boolean;
}

/** One round of probes. */
interface Round {
  readonly ended: Promise<void>;
  /** Aborts when no request waits for the round any more. */
  readonly unwanted: AbortController;
  waitingCount: number;
  readonly startMs: number;
  /** Since when the server has had overdue requests without a break. */
  readonly overdueSinceMs: number;
  /** Until when other requests use this round, and when the next one is due. */
  untilMs: number;
  nextMs: number;
}

/** How long a request may be without an answer before it is overdue. */
export const overdueMs = 400;
/** A request that may be held for longer causes probes, but isn't overdue before that time ends. */
const longHoldMs = 3000;
/** The timeout of a round of probes. It doubles if no server answers quickly. */
const roundMs = { leastMs: 500, mostMs: 4000 };
/** The pause between two rounds is a share of the time in which requests have been overdue. */
const pauses = { pingedShare: 1 / 4, share: 1 / 2, mostMs: 4000 };
/** How long calls leave out a server that was silent while others answered. */
const silentMs = 5000;
/** For a load balancer: the probes in a round, and how long a request may be overdue. */
const balanced = { questionCount: 3, leastMs: 500, mostMs: 30_000, kindsMax: 256 };
/** The most copies of one read, how long a round justifies more, and how their pauses grow. */
const hedges = { countMax: 8, trustMs: 1000, growth: 1.5 };
/** How long a node behind a load balancer counts as hanging, and how limits grow meanwhile. */
const hanging = { forMs: 10_000, growth: 1.25 };
/** For an unreachable server: the timeout of a probe, and the pause after a failed one. */
const probes = { timeoutMs: 2000, pauseMs: 500 };

export class LivenessProbe {
  /** The number of requests that wait for an answer. */
  waitingCount = 0;
  /** The requests that are overdue. */
  readonly overdue = new Set<WatchedRequest>();
  /** The requests that cause probes: the overdue ones, and those that are held for long. */
  readonly #probed = new Set<WatchedRequest>();
  readonly #parts: LivenessProbeParts;
  /** The latest round for each server, while any request causes probes. */
  #rounds = new WeakMap<object, Round>();
  /** The raised limits of the kinds of requests that have been slow behind a load balancer. */
  readonly #limitsMs = new Map<string, number>();
  #roundMs = roundMs.leastMs;

  constructor(parts: LivenessProbeParts) {
    this.#parts = parts;
  }

  /** Notes the answer to any request. */
  hear(server: string, response: ProbeResponse | undefined): void {
    const { health } = this.#parts;
    health.term = response?.term ?? health.term;
    if (response?.node === undefined) return;
    const record = health.of(server);
    record.node = record.node === undefined || record.node === response.node ? response.node : null;
  }

  /** Marks a server as possibly unreachable. */
  lose(server: string): void {
    this.#parts.health.of(server).lost ??= { probeMs: -Infinity };
  }

  /** Stops probing a server, because it has answered. */
  forget(server: string): void {
    const record = this.#parts.health.of(server);
    record.lost?.probe?.abort();
    record.lost = undefined;
  }

  /** True if calls should avoid a server. Only this starts probes, so idle clients send none. */
  isOutOfReach(server: string): boolean {
    const { clock, ask, health } = this.#parts;
    const { lost } = health.of(server);
    // Behind a load balancer, a failure says little about the next call.
    if (lost === undefined || this.isBalanced(server)) return false;
    if (clock.now() < lost.probeMs) return true;
    lost.probeMs = clock.now() + probes.timeoutMs + probes.pauseMs;
    const { signal } = (lost.probe = new AbortController());
    const limit = { ...probes, clock, timeoutError: () => silent(server), signal };
    withTimeout(limit, async (own) => ask(server, own)).then(
      () => this.forget(server),
      (error: unknown) => {
        lost.probeMs = clock.now() + probes.pauseMs;
        delete lost.probe;
        // A proxy may refuse the probe, and serve other requests.
        if (!hasCode(error, "unavailable") && !signal.aborted) this.forget(server);
      },
    );
    return true;
  }

  /** True if several nodes have answered at this address. */
  isBalanced(server: string): boolean {
    return this.#parts.health.of(server).node === null || this.#parts.isShared(server);
  }

  /** True if a node behind this load balancer has recently been silent while another answered. */
  hasHangingNode(server: string): boolean {
    return this.#parts.clock.now() - this.#parts.health.of(server).hangingMs < hanging.forMs;
  }

  /** A load balancer's address, repeated, because one probe may reach a node that hangs. */
  turnsAt(server: string): string[] {
    return Array<string>(this.isBalanced(server) ? balanced.questionCount : 0).fill(server);
  }

  /** @param giveUp Called at most once, which closes the watch. */
  watch(request: WatchedRequest, giveUp: () => void): Watch {
    const { clock, health } = this.#parts;
    let wait: Wait | undefined;
    let timer: Timer | undefined;
    let round: Round | undefined;
    const checkAt = (atMs: number): void => {
      timer = clock.setTimer(Math.max(1, Math.ceil(atMs - clock.now())), () => void check());
    };
    const check = async (): Promise<void> => {
      const checked = wait;
      timer = undefined;
      if (checked === undefined) return;
      const dueMs = checked.sinceMs + request.patienceMs;
      if (clock.now() + 1 >= dueMs) this.#probed.add(request);
      const isHeld = (request.heldMs ?? 0) > longHoldMs;
      if (clock.now() + 1 >= (isHeld ? dueOf(request, checked) : dueMs)) {
        // The pauses may have grown for requests that are only held.
        if (this.overdue.size === 0) this.#rounds = new WeakMap();
        this.overdue.add(request);
      }
      const { nextMs = -Infinity } = this.#rounds.get(health.of(request.server)) ?? {};
      const atMs = Math.max(dueMs, nextMs);
      const joined = (round = clock.now() + 1 < atMs ? undefined : this.#join(request.server));
      if (joined !== undefined) await joined.ended;
      if (wait !== checked) return;
      round = undefined;
      if (joined !== undefined && this.#isLost(request, checked, joined)) {
        checked.limitMs = 0;
        close();
        giveUp();
      } else checkAt(joined?.nextMs ?? atMs);
    };
    const end = (): void => {
      if (wait === undefined) return;
      if (wait.limitMs > balanced.leastMs) {
        const lateMs = clock.now() - dueOf(request, wait);
        this.#setLimit(request.kind, Math.max(wait.limitMs / 2, 2 * lateMs));
      }
      this.overdue.delete(request);
      if (this.#probed.delete(request) && this.#probed.size === 0) this.#rounds = new WeakMap();
      leave(round);
      wait = round = undefined;
      this.waitingCount -= 1;
    };
    const close = (): void => {
      end();
      timer?.cancel();
    };
    const begin = (): void => {
      end();
      const limitMs = this.#limitsMs.get(request.kind) ?? balanced.leastMs;
      wait = { sinceMs: clock.now(), term: health.term, limitMs };
      this.waitingCount += 1;
      timer ??= clock.setTimer(request.patienceMs, () => void check());
    };
    return { begin, end, close };
  }

  #isLost(request: WatchedRequest, wait: Wait, { startMs }: Round): boolean {
    const { clock, health, hasMoved } = this.#parts;
    const { server, kind } = request;
    const { spareMs, silentUntilMs } = health.of(server);
    if (spareMs >= startMs && clock.now() >= dueOf(request, wait) + wait.limitMs) {
      this.#setLimit(kind, (this.hasHangingNode(server) ? hanging.growth : 2) * wait.limitMs);
      return true;
    }
    const hasElected = (health.term ?? 0) > ((wait.term ??= health.term) ?? 0);
    return hasElected || silentUntilMs - silentMs >= startMs || hasMoved(server);
  }

  #setLimit(kind: string, limitMs: number): void {
    this.#limitsMs.delete(kind);
    if (limitMs > balanced.leastMs) this.#limitsMs.set(kind, Math.min(limitMs, balanced.mostMs));
    const [oldest = ""] = this.#limitsMs.keys();
    if (this.#limitsMs.size > balanced.kindsMax) this.#limitsMs.delete(oldest);
  }

  /** Sends a request with a signal that aborts with `lateError()` if the request is given up. */
  async guard<T>(
    request: WatchedRequest,
    { signal, lateError }: { readonly signal?: AbortSignal | undefined; lateError: () => Error },
    send: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    signal?.throwIfAborted();
    const stop = CallAbort.take();
    const forget = signal && onAbort(signal, () => stop.abort(signal.reason));
    const watch = this.watch(request, () => stop.abort(lateError()));
    watch.begin();
    try {
      return await send(stop.signal);
    } finally {
      watch.close();
      forget?.();
      stop.release();
    }
  }

  /**
   * Calls `copy` whenever an overdue read at a load balancer should get another copy. It gets none
   * if all nodes are slow or the link is full, and only one unless a node hangs.
   *
   * @returns A function that stops this.
   */
  hedge(server: string, copy: () => void): () => void {
    const { clock, health } = this.#parts;
    let count = 0;
    let isOver = false;
    let round: Round | undefined;
    const hasSpare = (): boolean => clock.now() - health.of(server).spareMs < hedges.trustMs;
    const isDue = (): boolean => hasSpare() && (count === 0 || this.hasHangingNode(server));
    const check = async (pauseMs: number): Promise<void> => {
      if (!isDue()) await (round = this.#join(server)).ended;
      round = undefined;
      if (isOver) return;
      // Later copies are sent in pairs, because among hundreds of reads, one may hit the hanging
      // node many times.
      const dueCount = isDue() ? Math.min(count + 1, 2, hedges.countMax - count) : 0;
      count += dueCount;
      const nextMs = dueCount > 0 ? overdueMs : Math.min(pauseMs * hedges.growth, pauses.mostMs);
      if (count < hedges.countMax)
        timer = clock.setTimer(Math.ceil(nextMs), () => void check(nextMs));
      for (let nth = 0; nth < dueCount; nth += 1) copy();
    };
    let timer = clock.setTimer(overdueMs, () => void check(overdueMs));
    return () => {
      if (!isOver) leave(round);
      isOver = true;
      timer.cancel();
    };
  }

  /** Sends a read, and its copies if the server is a load balancer. No copy outlives the read. */
  hedged<T, Limits extends { readonly signal?: AbortSignal | undefined }>(
    server: string,
    limits: Limits,
    send: (limits: Limits & { readonly isCopy?: boolean }) => Promise<T>,
  ): Promise<T> {
    if (!this.isBalanced(server)) return send(limits);
    const read = linkedAbort(limits.signal);
    let stop: () => void;
    return new Promise<T>((resolve, reject) => {
      const copy = (isCopy = true): void =>
        void send({ ...limits, signal: read.signal, isCopy }).then(resolve, reject);
      stop = this.hedge(server, copy);
      copy(false);
    }).finally(() => {
      stop();
      read.end();
    });
  }

  /** Joins the server's current or just finished round of probes, or starts a new one. */
  #join(server: string): Round {
    const { clock, health } = this.#parts;
    const startMs = clock.now();
    const last = this.#rounds.get(health.of(server));
    if (last !== undefined && !last.unwanted.signal.aborted && startMs < last.untilMs) {
      last.waitingCount += 1;
      return last;
    }
    const overdueSinceMs =
      last && startMs < last.nextMs + overdueMs ? last.overdueSinceMs : startMs;
    const unwanted = new AbortController();
    const ended = this.#runRound(server, unwanted.signal).then(() => {
      const share = this.#parts.isPinged ? pauses.pingedShare : pauses.share;
      const pauseMs = Math.min(share * (startMs - overdueSinceMs), pauses.mostMs);
      round.untilMs = clock.now() + overdueMs / 2;
      if (!unwanted.signal.aborted) round.nextMs = clock.now() + Math.max(overdueMs, pauseMs);
    });
    const times = { startMs, overdueSinceMs, untilMs: Infinity, nextMs: startMs };
    const round: Round = { ended, unwanted, waitingCount: 1, ...times };
    this.#rounds.set(health.of(server), round);
    return round;
  }

  /** Probes once, and notes the result in the server's record. Never rejects. */
  async #runRound(server: string, unwanted: AbortSignal): Promise<void> {
    const { clock, health, isPinged, witnessesFor } = this.#parts;
    const requests = linkedAbort(unwanted);
    const waitMs = this.#roundMs;
    const quickMs = clock.now() + waitMs / 2;
    const pending = [...this.turnsAt(server), ...witnessesFor(server)];
    if (!isPinged && !pending.includes(server)) pending.unshift(server);
    const terms: number[] = [];
    const quick = new Set<string>();
    const ask = async (asked: string): Promise<void> => {
      // A refusal isn't silence. A proxy may refuse the probe, and serve other requests.
      const response = await this.#parts.ask(asked, requests.signal, server).catch(() => undefined);
      if (requests.signal.aborted) return;
      pending.splice(pending.indexOf(asked), 1);
      this.hear(asked, response);
      if (response?.term !== undefined) terms.push(response.term);
      if (response !== undefined && clock.now() <= quickMs) quick.add(asked);
      if (pending.length === 0) requests.end();
    };
    for (const asked of [...pending]) void ask(asked);
    // An abort only means that there is nothing more to wait for.
    await sleep(clock, waitMs, requests.signal).catch(() => undefined);
    requests.end();
    if (unwanted.aborted) return;
    const [record, nowMs] = [health.of(server), clock.now()];
    const isSlow = quick.size === 0 && pending.length > 0;
    this.#roundMs = isSlow ? Math.min(2 * waitMs, roundMs.mostMs) : roundMs.leastMs;
    if (terms.length > 0) health.term = Math.max(...terms);
    const isMissing = pending.includes(server);
    if (quick.has(server) && this.isBalanced(server)) {
      record.spareMs = nowMs;
      if (isMissing) record.hangingMs = nowMs;
    } else if (isMissing && quick.size > 0 && !isPinged) record.silentUntilMs = nowMs + silentMs;
  }
}

/** The wait for one answer, with the term and the load balancer's limit at its start. */
interface Wait {
  readonly sinceMs: number;
  term: number | undefined;
  limitMs: number;
}

function dueOf({ patienceMs, heldMs = 0 }: WatchedRequest, { sinceMs }: Wait): number {
  return sinceMs + Math.max(patienceMs, heldMs + overdueMs);
}

/** Stops waiting for a round. */
function leave(round: Round | undefined): void {
  if (round !== undefined && (round.waitingCount -= 1) === 0) round.unwanted.abort();
}
