/**
 * Estimates how much of one kind of work the cluster answers in time (ADR-0122).
 *
 * Latency alone proves nothing, because a slow disk or a long link is slow at any load. So there is
 * no limit until the latency is well above its recent minimum in two rounds in a row. Even then,
 * the limit only keeps out what would time out at the measured throughput. Once that has happened,
 * the cluster counts as overloaded, and the limit keeps the latency at a share of the timeout.
 *
 * A round ends with the first answer to a request that was sent during it. So a round has the
 * latency of its quickest request, and single slow requests change nothing.
 */

/** What is known about a request when it's sent. */
export interface Sample {
  readonly sentMs: number;
  /** Its size, in the unit of the limit. */
  readonly amount: number;
  /** True if so little was in flight that this client can't have caused the latency. */
  readonly isUnloaded: boolean;
  /** The total amount that has been answered until then. */
  readonly answeredBefore: number;
}

/** How one kind of work uses its time. Shares are those of a call's timeout. */
export interface PaceRules {
  /** The cluster is overloaded once the work in flight would take this share of the time left. */
  readonly backlogShare: number;
  /** The latency to keep under overload. */
  readonly targetShare: number;
  /** A call that has waited for less than this always gets its try. */
  readonly waitShare: number;
  /** Under overload, any other call needs this many times the usual latency. */
  readonly margin: number;
}

/**
 * A busy node works in larger batches the more calls it has, so a lower target costs capacity. An
 * append keeps its place in the order, so it has often waited long when its turn comes. A write may
 * take twice as long as the last one, depending on when the disk's next sync starts.
 */
export const paceRules = {
  reads: { backlogShare: 0.6, targetShare: 0.3, waitShare: 0.2, margin: 1.5 },
  updates: { backlogShare: 1, targetShare: 0.35, waitShare: 0.2, margin: 1.5 },
  appends: { backlogShare: 1, targetShare: 0.25, waitShare: 0.5, margin: 3 },
} as const satisfies Record<string, PaceRules>;

/** Beyond this, a longer timeout raises neither the latency to keep, nor that of a queue's start. */
const timeoutMsMax = 2000;
/** A longer backlog would delay other clients, even if it ends within a long timeout. */
const backlogMsMax = { share: 1 / 2, leastMs: 5000 };
/** The minimum latency covers one or two such periods. */
const basePeriodMs = 2000;
/** Under overload, it's kept this much longer. */
const staleBaseMs = 15_000;

interface Round {
  /** The request that has ended the round. */
  readonly sample: Sample;
  /** Infinity after a timeout. */
  readonly latencyMs: number;
  /** The highest throughput since it was sent, per millisecond. Answers often arrive in bursts. */
  rate: number;
}

const noRound: Round = {
  sample: { sentMs: -Infinity, amount: 0, isUnloaded: true, answeredBefore: 0 },
  latencyMs: 0,
  rate: 0,
};

export class Pace {
  readonly #rules: PaceRules;
  #last = { ...noRound };
  #previous = noRound;
  #roundStartMs = -Infinity;
  /** When the first request of the current round was sent. */
  #firstSentMs: number | undefined;
  /** The total amount that has been answered. */
  #answered = 0;
  #base = { ms: Infinity, olderMs: Infinity, untilMs: -Infinity };
  #overloadedUntilMs = -Infinity;
  /** Under overload: the latency that no limit can lower, as far as is known. */
  #floorMs = 0;

  constructor(rules: PaceRules) {
    this.#rules = rules;
  }

  /** False if the last two rounds had only timeouts. */
  get hasAnswers(): boolean {
    return this.#rate > 0;
  }

  get #rate(): number {
    return Math.max(this.#last.rate, this.#previous.rate);
  }

  get #baseMs(): number {
    const leastMs = Math.min(this.#base.ms, this.#base.olderMs);
    return leastMs < Infinity ? leastMs : 0;
  }

  noteSent(sentMs: number, amount: number, isUnloaded: boolean): Sample {
    this.#firstSentMs ??= sentMs;
    return { sentMs, amount, isUnloaded, answeredBefore: this.#answered };
  }

  /** True if an answer with this latency hasn't waited in a queue. */
  isQuick(latencyMs: number, timeoutMs: number): boolean {
    return latencyMs <= 1.25 * this.#baseMs + scaleOf(timeoutMs) / 20;
  }

  noteAnswer(nowMs: number, sample: Sample): void {
    if (sample.sentMs >= this.#roundStartMs) {
      this.#endRound(nowMs, sample, nowMs - sample.sentMs);
      this.#noteBase(nowMs, nowMs - sample.sentMs, sample.isUnloaded);
    }
    this.#answered += sample.amount;
    this.#measure(nowMs);
  }

  noteTimeout(nowMs: number, sample: Sample): void {
    if (sample.sentMs < this.#roundStartMs) return;
    this.#endRound(nowMs, sample, Infinity);
    this.#measure(nowMs);
  }

  #endRound(nowMs: number, sample: Sample, latencyMs: number): void {
    this.#previous = this.#last;
    this.#last = { sample, latencyMs, rate: 0 };
    this.#roundStartMs = nowMs;
    this.#firstSentMs = undefined;
  }

  #measure(nowMs: number): void {
    const last = this.#last;
    const { answeredBefore, sentMs } = last.sample;
    const rate = (this.#answered - answeredBefore) / Math.max(1, nowMs - sentMs);
    last.rate = Math.max(last.rate, rate);
  }

  #noteBase(nowMs: number, latencyMs: number, isUnloaded: boolean): void {
    this.#floorMs = isUnloaded ? latencyMs : Math.min(this.#floorMs, latencyMs);
    const { ms, untilMs } = this.#base;
    // Under overload, a new minimum is probably the delay of a queue, if only that of other clients.
    const isDue = this.isOverloaded(nowMs)
      ? isUnloaded && nowMs >= untilMs + staleBaseMs
      : nowMs >= untilMs;
    if (isDue) {
      const olderMs = nowMs < untilMs + basePeriodMs ? ms : Infinity;
      this.#base = { ms: Infinity, olderMs, untilMs: nowMs + basePeriodMs };
    }
    this.#base.ms = Math.min(this.#base.ms, latencyMs);
  }

  isOverloaded(nowMs: number): boolean {
    return nowMs < this.#overloadedUntilMs;
  }

  /** How much may be in flight when a call with this timeout is sent. Usually Infinity. */
  limit(nowMs: number, timeoutMs: number, leftMs = timeoutMs): number {
    const scaleMs = scaleOf(timeoutMs);
    const usualMs = 1.5 * this.#baseMs;
    if (this.isOverloaded(nowMs)) {
      const leastMs = Math.min(timeoutMs / 2, Math.max(usualMs, 1.5 * this.#floorMs));
      return this.#last.rate * Math.max(this.#rules.targetShare * scaleMs, leastMs);
    }
    const { latencyMs } = this.#last;
    const { isUnloaded } = this.#last.sample;
    const slowMs = usualMs + scaleMs / 10;
    const isQueueing =
      latencyMs > timeoutMs ||
      (!isUnloaded && (latencyMs > slowMs || nowMs - (this.#firstSentMs ?? nowMs) > slowMs));
    if (!isQueueing || nowMs - this.#roundStartMs > 2 * timeoutMs) return Infinity;
    const mostMs = Math.max(backlogMsMax.leastMs, backlogMsMax.share * timeoutMs);
    return this.#rate * Math.min(this.#rules.backlogShare * leftMs, mostMs);
  }

  /** Notes that a call can't be sent. The overload lasts while this happens and answers are slow. */
  noteExcess(nowMs: number, timeoutMs: number): void {
    if (!this.isOverloaded(nowMs)) this.#floorMs = 0;
    else if (this.isQuick(this.#last.latencyMs, timeoutMs)) return;
    this.#overloadedUntilMs = nowMs + 2 * scaleOf(timeoutMs);
  }

  /** True if a call would probably time out. Without answers, the cluster may be back in time. */
  isTooLate(nowMs: number, timeoutMs: number, leftMs: number): boolean {
    const { waitShare, margin } = this.#rules;
    if (timeoutMs - leftMs <= waitShare * timeoutMs || !this.hasAnswers) return false;
    const usualMs = Math.min(this.#last.latencyMs, this.#previous.latencyMs);
    return leftMs < (this.isOverloaded(nowMs) ? margin : 1) * usualMs;
  }
}

export function scaleOf(timeoutMs: number): number {
  return Math.min(timeoutMsMax, timeoutMs);
}
