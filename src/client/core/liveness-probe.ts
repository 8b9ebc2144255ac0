/**
 * Probes servers while a request is overdue, to decide whether to keep waiting or to retry.
 *
 * Without a connection that pings it, a server that hangs looks like one that is busy. So does one
 * that has relayed the request to a leader that hangs. While a request is overdue, the client
 * probes its server and some others for their Raft term, with backoff. The request is given up if
 * only its own server is silent, or if there has been an election. If all servers are slow, it
 * keeps its full timeout.
 *
 * A load balancer hides which node has a request. If one of its nodes answers the probes, the
 * request is given up after a time that doubles whenever this happens (ADR-0074). While one of them
 * hangs, each try may reach it again. The time then grows slowly, and reads are hedged: duplicates
 * are sent, and the first answer wins (ADR-0086).
 *
 * An unreachable server gets calls again only after it has answered a probe in the background.
 * Otherwise, a cut link would stall a call each time that the client tried it again.
 *
 * Invariants: requests to the same server share the probes, so a busy server gets few more. The
 * probes end with the last request that waits for them.
 */
import { linkedAbort, withTimeout } from "../../common/abort.js";
import { sleep } from "../../common/clock.js";
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { hasCode } from "./errors.js";

/** What any response from a node shows: its Raft term and, if known, its identity. */
export interface ProbeResponse {
  readonly term: number;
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

export interface LivenessProbeParts {
  readonly clock: Clock;
  /** Sends a probe, which the server answers from its local state. */
  readonly ask: (server: string, signal: AbortSignal) => Promise<ProbeResponse | undefined>;
  /** True if a vote has shown several nodes at this address. */
  readonly isShared: (server: string) => boolean;
  readonly othersThan: (server: string) => readonly string[];
  /** Called for a server that is silent while another one answers. */
  readonly onSilent?: (server: string) => void;
}

/** The result of one round of probes. */
interface ProbeResult {
  readonly isSilent: boolean;
  /** True if the server is a load balancer, and one of its nodes has answered quickly. */
  readonly hasSpare?: boolean;
  /** The highest term in the answers. Undefined if no node has answered. */
  readonly term: number | undefined;
  /** True if the server has answered within half of `overdueMs`. */
  readonly isIdle?: boolean;
}

interface Round {
  readonly result: Promise<ProbeResult>;
  /** Aborts when no request waits for the result any more. */
  readonly unwanted: AbortController;
  /** Number of requests that wait for the result. */
  waitingCount: number;
  /** Until when other requests use this round's result. */
  untilMs: number;
}

/** How long a request may be without an answer before it is overdue. */
export const overdueMs = 400;
/** The timeout of a round of probes. It doubles if no server answers quickly. */
const roundMs = { leastMs: 500, mostMs: 4000 };
/** Maximum number of other servers that are asked in a round. */
const othersMax = 3;
/** The pause between two rounds, as a share of the time that the request has been waiting. */
const pauses = { share: 1 / 2, mostMs: 4000 };
/** For a load balancer: the probes in a round, and how long a request may be overdue. */
const balanced = { questionCount: 3, leastMs: 500, mostMs: 30_000, kindsMax: 256 };
/** The most hedged copies of one read, and how long a round's result justifies sending more. */
const hedges = { countMax: 8, trustMs: 1000 };
/** How long a node behind a load balancer counts as hanging, and how limits grow meanwhile. */
const hanging = { forMs: 10_000, growth: 1.25 };
/** For an unreachable server: the timeout of a probe, and the pause after a failed one. */
const probes = { timeoutMs: 2000, pauseMs: 500 };

export class LivenessProbe {
  readonly #parts: LivenessProbeParts;
  /** The latest round of probes for each server. */
  readonly #rounds = new Map<string, Round>();
  /** The node that answers at each server, or null if several have. */
  readonly #nodes = new Map<string, string | null>();
  /** The raised timeouts of the request kinds that have been slow behind a load balancer. */
  readonly #limitsMs = new Map<string, number>();
  /** By load balancer: when a node was last quick, and when another one was silent meanwhile. */
  readonly #seen = new Map<string, { readonly spareMs: number; readonly hangingMs: number }>();
  /** The servers that are out of reach, each with the earliest time for its next probe. */
  readonly #unreachable = new Map<string, { probeMs: number; probe?: AbortController }>();
  #roundMs = roundMs.leastMs;
  /** The term in the last answer. Terms fall after a restore, so it isn't the highest one. */
  #term: number | undefined;

  constructor(parts: LivenessProbeParts) {
    this.#parts = parts;
  }

  /** Notes the answer to any request. */
  hear(server: string, response: ProbeResponse | undefined): void {
    this.#term = response?.term ?? this.#term;
    if (response?.node === undefined) return;
    const isSame = !this.#nodes.has(server) || this.#nodes.get(server) === response.node;
    this.#nodes.set(server, isSame ? response.node : null);
  }

  /** Marks a server as possibly unreachable. */
  lose(server: string): void {
    if (!this.#unreachable.has(server)) this.#unreachable.set(server, { probeMs: -Infinity });
  }

  /** Stops probing a server, because it has answered or isn't used any more. */
  forget(server: string): void {
    this.#unreachable.get(server)?.probe?.abort();
    this.#unreachable.delete(server);
  }

  /** True if calls should avoid a server. Only this starts probes, so idle clients send none. */
  isOutOfReach(server: string): boolean {
    const lost = this.#unreachable.get(server);
    // Behind a load balancer, a failure says little about the next call.
    if (lost === undefined || this.isBalanced(server)) return false;
    const { clock, ask } = this.#parts;
    if (clock.now() < lost.probeMs) return true;
    lost.probeMs = clock.now() + probes.timeoutMs + probes.pauseMs;
    const timeoutError = (): Error =>
      new ProglogError("unavailable", `${server} isn't responding.`);
    lost.probe = new AbortController();
    const limit = { ...probes, clock, timeoutError, signal: lost.probe.signal };
    withTimeout(limit, async (signal) => ask(server, signal)).then(
      () => this.forget(server),
      (error: unknown) => {
        lost.probeMs = clock.now() + probes.pauseMs;
        delete lost.probe;
        // A proxy may refuse the probe, and serve other requests.
        if (!hasCode(error, "unavailable") && !limit.signal.aborted) this.forget(server);
      },
    );
    return true;
  }

  /** Ends the probes. */
  close(): void {
    for (const server of this.#unreachable.keys()) this.forget(server);
  }

  /** True if several nodes have answered at this address. */
  isBalanced(server: string): boolean {
    return this.#nodes.get(server) === null || this.#parts.isShared(server);
  }

  /** True if a node behind this load balancer has recently been silent while another answered. */
  hasHangingNode(server: string): boolean {
    const { hangingMs = -Infinity } = this.#seen.get(server) ?? {};
    return this.#parts.clock.now() - hangingMs < hanging.forMs;
  }

  /**
   * Calls `copy` whenever an overdue read at a load balancer should get another copy. It gets none
   * if all nodes are slow or the link is full, and only one unless a node hangs.
   *
   * @returns A function that stops this.
   */
  hedge(server: string, copy: () => void): () => void {
    const { clock } = this.#parts;
    let count = 0;
    let isOver = false;
    let round: Round | undefined;
    const hasSpare = (): boolean =>
      clock.now() - (this.#seen.get(server)?.spareMs ?? -Infinity) < hedges.trustMs;
    const isDue = (): boolean => hasSpare() && (count === 0 || this.hasHangingNode(server));
    const check = async (pauseMs: number): Promise<void> => {
      if (!isDue()) await (round = this.#join(server)).result;
      round = undefined;
      if (isOver) return;
      // Later copies are sent in pairs, because among hundreds of reads, one may hit the hanging
      // node many times.
      const dueCount = isDue() ? Math.min(count + 1, 2, hedges.countMax - count) : 0;
      count += dueCount;
      const nextMs =
        dueCount > 0 ? overdueMs : Math.min(pauseMs * (1 + pauses.share), pauses.mostMs);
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

  /**
   * Calls `act` once a request is overdue although its server answers probes at once. Then the
   * request waits for something of its own, and not for a server that is busy or down.
   *
   * @returns A function that stops this.
   */
  whenSlowAlone(server: () => string, act: () => void): () => void {
    const { clock } = this.#parts;
    let isOver = false;
    let round: Round | undefined;
    const check = async (): Promise<void> => {
      const { isIdle } = await (round = this.#join(server())).result;
      round = undefined;
      if (isOver) return;
      if (isIdle === true) act();
      else timer = clock.setTimer(overdueMs, () => void check());
    };
    let timer = clock.setTimer(overdueMs, () => void check());
    return () => {
      if (!isOver) leave(round);
      isOver = true;
      timer.cancel();
    };
  }

  /** A load balancer's address, repeated, because one probe may reach a node that hangs. */
  turnsAt(server: string): string[] {
    return Array<string>(this.isBalanced(server) ? balanced.questionCount : 0).fill(server);
  }

  /**
   * Watches a request that is being sent.
   *
   * @param giveUp Called at most once.
   * @returns A function that stops watching.
   */
  watch({ server, kind, patienceMs, heldMs = 0 }: WatchedRequest, giveUp: () => void): () => void {
    const { clock } = this.#parts;
    const firstMs = clock.now() + patienceMs;
    const dueMs = Math.max(firstMs, clock.now() + heldMs + overdueMs);
    const limitMs = this.#limitsMs.get(kind) ?? balanced.leastMs;
    let sentIn = this.#term;
    let isOver = false;
    let round: Round | undefined;
    const check = async (): Promise<void> => {
      round = this.#join(server);
      const { isSilent, hasSpare, term } = await round.result;
      if (isOver) return;
      round = undefined;
      sentIn ??= term;
      const isLost = hasSpare === true && clock.now() >= dueMs + limitMs;
      if (isLost)
        this.#setLimit(kind, (this.hasHangingNode(server) ? hanging.growth : 2) * limitMs);
      isOver = isSilent || isLost || (term ?? 0) > (sentIn ?? 0);
      const pauseMs = Math.min((clock.now() - firstMs + overdueMs) * pauses.share, pauses.mostMs);
      if (isOver) giveUp();
      else timer = clock.setTimer(Math.ceil(Math.max(overdueMs, pauseMs)), () => void check());
    };
    let timer = clock.setTimer(patienceMs, () => void check());
    return () => {
      if (isOver) return;
      isOver = true;
      timer.cancel();
      leave(round);
      if (limitMs > balanced.leastMs)
        this.#setLimit(kind, Math.max(limitMs / 2, 2 * (clock.now() - dueMs)));
    };
  }

  #setLimit(kind: string, limitMs: number): void {
    this.#limitsMs.delete(kind);
    if (limitMs > balanced.leastMs) this.#limitsMs.set(kind, Math.min(limitMs, balanced.mostMs));
    const [oldest = ""] = this.#limitsMs.keys();
    if (this.#limitsMs.size > balanced.kindsMax) this.#limitsMs.delete(oldest);
  }

  /** Joins the server's current or just finished round of probes, or starts a new one. */
  #join(server: string): Round {
    const { clock } = this.#parts;
    const known = this.#rounds.get(server);
    if (known !== undefined && !known.unwanted.signal.aborted && clock.now() < known.untilMs) {
      known.waitingCount += 1;
      return known;
    }
    const unwanted = new AbortController();
    const result = this.#runRound(server, unwanted.signal).finally(() => {
      round.untilMs = clock.now() + overdueMs / 2;
    });
    const round: Round = { result, unwanted, waitingCount: 1, untilMs: Infinity };
    this.#rounds.set(server, round);
    return round;
  }

  /** Probes a server and some others once. Never rejects. */
  async #runRound(server: string, unwanted: AbortSignal): Promise<ProbeResult> {
    const requests = linkedAbort(unwanted);
    const { clock, othersThan, onSilent } = this.#parts;
    const waitMs = this.#roundMs;
    const quickMs = clock.now() + waitMs / 2;
    const idleMs = clock.now() + overdueMs / 2;
    let isIdle = false;
    const own = this.isBalanced(server) ? this.turnsAt(server) : [server];
    const pending = [...own, ...othersThan(server).slice(0, othersMax)];
    const terms: number[] = [];
    const quick = new Set<string>();
    const ask = async (asked: string): Promise<void> => {
      // A refusal isn't silence. A proxy may refuse the probe, and serve other requests.
      const response = await this.#parts.ask(asked, requests.signal).catch(() => undefined);
      if (requests.signal.aborted) return;
      pending.splice(pending.indexOf(asked), 1);
      this.hear(asked, response);
      if (response !== undefined) terms.push(response.term);
      if (response !== undefined && clock.now() <= quickMs) quick.add(asked);
      isIdle ||= response !== undefined && asked === server && clock.now() <= idleMs;
      if (pending.length === 0) requests.end();
    };
    for (const asked of [...pending]) void ask(asked);
    // An abort only means that there is nothing more to wait for.
    await sleep(clock, waitMs, requests.signal).catch(() => undefined);
    requests.end();
    if (unwanted.aborted) return { isSilent: false, term: undefined };
    const isSlow = quick.size === 0 && pending.length > 0;
    this.#roundMs = isSlow ? Math.min(2 * waitMs, roundMs.mostMs) : roundMs.leastMs;
    const isSilent = pending.includes(server) && !quick.has(server) && quick.size > 0;
    if (isSilent) onSilent?.(server);
    const term = terms.length === 0 ? undefined : Math.max(...terms);
    this.#term = term ?? this.#term;
    const hasSpare = quick.has(server) && this.isBalanced(server);
    if (hasSpare) {
      const spareMs = clock.now();
      const { hangingMs = -Infinity } = this.#seen.get(server) ?? {};
      this.#seen.set(server, {
        spareMs,
        hangingMs: pending.includes(server) ? spareMs : hangingMs,
      });
    }
    return { isSilent, hasSpare, term, isIdle };
  }
}

/** Stops waiting for a round. */
function leave(round: Round | undefined): void {
  if (round !== undefined && (round.waitingCount -= 1) === 0) round.unwanted.abort();
}
