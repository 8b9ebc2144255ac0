/**
 * Finds out whether a request that has no answer yet will still get one.
 *
 * Over HTTP, a server that hangs looks like one that is busy, and so does one that has relayed the
 * request to a leader that hangs. So while a request is overdue, the client asks its server and
 * some others for `/livez`, which they answer at once, with their term. The request is given up if
 * only its own server is silent, or if there has been an election. If all servers are slow, it
 * keeps its time.
 *
 * Invariants: requests to the same server share the questions, so a busy server gets few more. The
 * questions end with the last request that waits for them.
 */
import { linkedAbort } from "../../common/abort.js";
import { sleep } from "../../common/clock.js";
import type { Clock } from "../../common/clock.js";

export interface LookoutParts {
  readonly clock: Clock;
  readonly fetch: typeof fetch;
  readonly othersThan: (server: string) => readonly string[];
  /** Hears of a server that is silent while another one answers. */
  readonly onSilent: (server: string) => void;
}

/** The result of one round of questions. */
interface Sight {
  readonly isSilent: boolean;
  /** The highest term in the answers. Undefined if no node has answered. */
  readonly term: number | undefined;
}

interface Round {
  readonly sight: Promise<Sight>;
  /** Aborts when no request waits for the result any more. */
  readonly unwanted: AbortController;
  /** Number of requests that wait for the result. */
  waitingCount: number;
  /** Until when other requests use this round's result. */
  untilMs: number;
}

/** How long a request may be without an answer before it is overdue. */
export const overdueMs = 400;
/** How long the servers have for their answers. It doubles if none of them is quick. */
const roundMs = { leastMs: 500, mostMs: 4000 };
/** Maximum number of other servers that are asked in a round. */
const othersMax = 3;

export class Lookout {
  readonly #parts: LookoutParts;
  /** The newest round about each server. */
  readonly #rounds = new Map<string, Round>();
  #roundMs = roundMs.leastMs;
  /** The term in the last answer. Terms fall after a restore, so it isn't the highest one. */
  #term: number | undefined;

  constructor(parts: LookoutParts) {
    this.#parts = parts;
  }

  /** Notes the answer to any request. */
  hear(response: Response): void {
    this.#term = termOf(response) ?? this.#term;
  }

  /**
   * Watches a request that is being sent.
   *
   * @param patienceMs The time before each round of questions.
   * @param giveUp Called at most once.
   * @returns A function that stops watching.
   */
  watch(server: string, patienceMs: number, giveUp: () => void): () => void {
    const { clock } = this.#parts;
    let sentIn = this.#term;
    let isOver = false;
    let round: Round | undefined;
    const check = async (): Promise<void> => {
      round = this.#join(server);
      const { isSilent, term } = await round.sight;
      if (isOver) return;
      round = undefined;
      sentIn ??= term;
      if (isSilent || (term ?? 0) > (sentIn ?? 0)) giveUp();
      else timer = clock.setTimer(patienceMs, () => void check());
    };
    let timer = clock.setTimer(patienceMs, () => void check());
    return () => {
      isOver = true;
      timer.cancel();
      if (round !== undefined && (round.waitingCount -= 1) === 0) round.unwanted.abort();
      round = undefined;
    };
  }

  /** Returns the round about a server that is under way or has just ended, or starts one. */
  #join(server: string): Round {
    const { clock } = this.#parts;
    const known = this.#rounds.get(server);
    if (known !== undefined && !known.unwanted.signal.aborted && clock.now() < known.untilMs) {
      known.waitingCount += 1;
      return known;
    }
    const unwanted = new AbortController();
    const sight = this.#look(server, unwanted.signal).finally(() => {
      round.untilMs = clock.now() + overdueMs / 2;
    });
    const round: Round = { sight, unwanted, waitingCount: 1, untilMs: Infinity };
    this.#rounds.set(server, round);
    return round;
  }

  /** Never rejects. */
  async #look(server: string, unwanted: AbortSignal): Promise<Sight> {
    const questions = linkedAbort(unwanted);
    const { clock, othersThan, onSilent } = this.#parts;
    const waitMs = this.#roundMs;
    const quickMs = clock.now() + waitMs / 2;
    const pending = new Set([server, ...othersThan(server).slice(0, othersMax)]);
    const terms: number[] = [];
    let quickCount = 0;
    const ask = async (asked: string): Promise<void> => {
      const term = await this.#termAt(asked, questions.signal);
      if (questions.signal.aborted) return;
      pending.delete(asked);
      if (term !== undefined) terms.push(term);
      if (term !== undefined && clock.now() <= quickMs) quickCount += 1;
      if (pending.size === 0) questions.end();
    };
    for (const asked of [...pending]) void ask(asked);
    // An abort only means that there is nothing more to wait for.
    await sleep(clock, waitMs, questions.signal).catch(() => undefined);
    questions.end();
    if (unwanted.aborted) return { isSilent: false, term: undefined };
    const isSlow = quickCount === 0 && pending.size > 0;
    this.#roundMs = isSlow ? Math.min(2 * waitMs, roundMs.mostMs) : roundMs.leastMs;
    const isSilent = pending.has(server) && quickCount > 0;
    if (isSilent) onSilent(server);
    const term = terms.length === 0 ? undefined : Math.max(...terms);
    this.#term = term ?? this.#term;
    return { isSilent, term };
  }

  async #termAt(server: string, signal: AbortSignal): Promise<number | undefined> {
    try {
      const response = await this.#parts.fetch(`${server}/livez`, { signal });
      // A body that is read leaves its connection ready for the next request.
      await response.text();
      return termOf(response);
    } catch {
      // A refusal isn't silence. A proxy may refuse this path, and serve the others.
      return undefined;
    }
  }
}

/** Undefined if the answer isn't from a node. */
function termOf({ headers }: Response): number | undefined {
  const term = Number(headers.get("x-proglog-term") ?? Number.NaN);
  return Number.isSafeInteger(term) ? term : undefined;
}
