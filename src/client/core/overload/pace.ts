/**
 * Estimates how much of one kind of work the cluster answers in time (ADR-0122).
 *
 * Latency alone proves nothing, because a slow disk or a long link is slow at any load. So there is
 * usually no limit. If a node says that it's busy, the limit keeps the latency at a share of the
 * timeout. A thin link gives no such signal. Then the latency must be well above its
 * recent minimum, and the program must offer more than the cluster has recently answered. Even so,
 * the limit only keeps out what would time out. Once that has happened, it follows the latency too.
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
  /** The total amounts that have been offered and answered until then. */
  readonly offeredBefore: number;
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
  reads: { backlogShare: 0.6, targetShare: 0.35, waitShare: 0.2, margin: 1.5 },
  updates: { backlogShare: 1, targetShare: 0.4, waitShare: 0.2, margin: 1.5 },
  appends: { backlogShare: 1, targetShare: 0.25, waitShare: 0.5, margin: 3 },
} as const satisfies Record<string, PaceRules>;

/** A longer timeout raises no target or threshold, because other clients may be impatient. */
const timeoutMsMax = 2000;
/** A longer backlog would delay other clients, even if it ends within a long timeout. */
const backlogMsMax = { share: 1 / 2, leastMs: 5000 };
/** The latency to keep while the load is one that the cluster has recently answered. */
const looseShare = 0.65;
/** The minimum latency covers one or two such periods. */
const basePeriodMs = 2000;
/** The peak throughput is that of the best period, and is remembered for a while. */
const peak = { periodMs: 1000, memoryMs: 5000 };
/** The load must be this many times the peak, or the cluster may only be slow for the moment. */
const excessMin = 1.25;

interface Round {
  /** The request that has ended the round. */
  readonly sample: Sample;
  /** Infinity after a timeout. */
  readonly latencyMs: number;
  /** The highest throughput since it was sent, per millisecond. Answers often arrive in bursts. */
  rate: number;
}

const noRound: Round = {
  sample: { sentMs: -Infinity, amount: 0, isUnloaded: true, offeredBefore: 0, answeredBefore: 0 },
  latencyMs: 0,
  rate: 0,
};

export class Pace {
  readonly #rules: PaceRules;
  readonly #isNodeBusy: () => boolean;
  #last = { ...noRound };
  #previous = noRound;
  #roundStartMs = -Infinity;
  /** When the first request of the current round was sent. */
  #firstSentMs: number | undefined;
  #offered = 0;
  #answered = 0;
  #base = { ms: Infinity, olderMs: Infinity, untilMs: -Infinity };
  #overloadedUntilMs = -Infinity;
  /** Until then, calls need a margin, because one has had too little time left. */
  #sheddingUntilMs = -Infinity;
  #period = { startMs: -Infinity, answeredBefore: 0 };
  /** The throughput of the recent periods. */
  #rates: readonly { readonly rate: number; readonly untilMs: number }[] = [];
  /** The latency with almost nothing in flight, unless a later round was quicker. */
  #floorMs = 0;

  constructor(rules: PaceRules, isNodeBusy = (): boolean => false) {
    this.#isNodeBusy = isNodeBusy;
    this.#rules = rules;
  }

  /** False if the last two rounds had only timeouts. */
  get hasAnswers(): boolean {
    return this.#rate > 0;
  }

  get #rate(): number {
    return Math.max(this.#last.rate, this.#previous.rate);
  }

  /** The lower latency of two rounds, so that a single pause doesn't count. */
  get #lastingMs(): number {
    return Math.min(this.#last.latencyMs, this.#previous.latencyMs);
  }

  get #baseMs(): number {
    const leastMs = Math.min(this.#base.ms, this.#base.olderMs);
    return Math.max(this.#floorMs, leastMs < Infinity ? leastMs : 0);
  }

  /** Notes a new call, whether or not it can be sent. */
  noteOffered(amount: number): void {
    this.#offered += amount;
  }

  noteSent(sentMs: number, amount: number, isUnloaded: boolean): Sample {
    this.#firstSentMs ??= sentMs;
    return {
      sentMs,
      amount,
      isUnloaded,
      offeredBefore: this.#offered,
      answeredBefore: this.#answered,
    };
  }

  noteAnswer(nowMs: number, sample: Sample): void {
    if (sample.sentMs >= this.#roundStartMs) this.#endRound(nowMs, sample, nowMs - sample.sentMs);
    if (nowMs - this.#period.startMs >= peak.periodMs) this.#endPeriod(nowMs);
    this.#answered += sample.amount;
    this.#measure(nowMs);
  }

  #endPeriod(nowMs: number): void {
    const { startMs, answeredBefore } = this.#period;
    const rate = (this.#answered - answeredBefore) / (nowMs - startMs);
    const recent = this.#rates.filter(({ untilMs }) => untilMs > nowMs);
    this.#rates = [...recent, { rate, untilMs: nowMs + peak.memoryMs }];
    this.#period = { startMs: nowMs, answeredBefore: this.#answered };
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
    if (sample.isUnloaded && latencyMs < Infinity) this.#floorMs = this.#lastingMs;
    // Under overload, a new minimum would be the delay of a queue.
    if (nowMs >= this.#base.untilMs && !this.isOverloaded(nowMs)) {
      const olderMs = nowMs < this.#base.untilMs + basePeriodMs ? this.#base.ms : Infinity;
      this.#base = { ms: Infinity, olderMs, untilMs: nowMs + basePeriodMs };
    }
    this.#base.ms = Math.min(this.#base.ms, latencyMs);
    this.#floorMs = this.#lastingMs === Infinity ? 0 : Math.min(this.#floorMs, latencyMs);
  }

  #measure(nowMs: number): void {
    const last = this.#last;
    const { answeredBefore, sentMs } = last.sample;
    const rate = (this.#answered - answeredBefore) / Math.max(1, nowMs - sentMs);
    last.rate = Math.max(last.rate, rate);
  }

  isOverloaded(nowMs: number): boolean {
    return nowMs < this.#overloadedUntilMs;
  }

  /** True if an answer with this latency hasn't waited in a queue. */
  isQuick(latencyMs: number, timeoutMs: number): boolean {
    return latencyMs <= 1.25 * this.#baseMs + scaleOf(timeoutMs) / 20;
  }

  /** How much may be in flight when a call with this timeout is sent. Usually Infinity. */
  limit(nowMs: number, timeoutMs: number, leftMs = timeoutMs): number {
    const { targetShare, backlogShare } = this.#rules;
    const scaleMs = scaleOf(timeoutMs);
    const isOverloaded = this.isOverloaded(nowMs);
    if (isOverloaded || (this.#hasWaited(nowMs, scaleMs / 10) && this.#isNodeBusy())) {
      const share = this.#isTooMuch(nowMs, timeoutMs) ? targetShare : looseShare;
      const usualMs = Math.min(1.5 * this.#baseMs, timeoutMs / 2);
      // At a busy node, even a single call waits for those of other clients.
      const floorMs = Math.min(1.5 * this.#floorMs, this.#isNodeBusy() ? timeoutMs / 2 : Infinity);
      const targetMs = Math.max(share * scaleMs, usualMs, floorMs);
      return (isOverloaded ? this.#last.rate : this.#rate) * targetMs;
    }
    if (!this.#isQueueing(nowMs, timeoutMs)) return Infinity;
    const mostMs = Math.max(backlogMsMax.leastMs, backlogMsMax.share * timeoutMs);
    return this.#rate * Math.min(backlogShare * leftMs, mostMs);
  }

  #isQueueing(nowMs: number, timeoutMs: number): boolean {
    const slowMs = 1.5 * this.#baseMs + scaleOf(timeoutMs) / 10;
    const isSlow = this.#last.latencyMs > timeoutMs || this.#hasWaited(nowMs, slowMs);
    return (
      isSlow && nowMs - this.#roundStartMs <= 2 * timeoutMs && this.#isTooMuch(nowMs, timeoutMs)
    );
  }

  /** True if the last round took this long under load, or the current one already has. */
  #hasWaited(nowMs: number, slowMs: number): boolean {
    const { latencyMs, sample } = this.#last;
    if (!sample.isUnloaded && latencyMs > slowMs) return true;
    return this.hasAnswers && nowMs - (this.#firstSentMs ?? nowMs) > slowMs;
  }

  /** True if the load is above the recent peak, or if nothing succeeds in time anyway. */
  #isTooMuch(nowMs: number, timeoutMs: number): boolean {
    if (this.#lastingMs > timeoutMs) return true;
    const { offeredBefore, sentMs } = this.#last.sample;
    const offeredRate = (this.#offered - offeredBefore) / Math.max(1, nowMs - sentMs);
    const factor = this.isOverloaded(nowMs) ? 1 : excessMin;
    return this.#rates.every(
      ({ rate, untilMs }) => untilMs <= nowMs || offeredRate > factor * rate,
    );
  }

  /** Notes that a call can't be sent. An overload lasts for as long as this keeps happening. */
  noteExcess(nowMs: number, timeoutMs: number): void {
    const untilMs = nowMs + 2 * scaleOf(timeoutMs);
    this.#sheddingUntilMs = untilMs;
    if (this.#isTooMuch(nowMs, timeoutMs)) this.#overloadedUntilMs = untilMs;
  }

  /** True if a call would probably time out. Without answers, the cluster may be back in time. */
  isTooLate(nowMs: number, timeoutMs: number, leftMs: number): boolean {
    const { waitShare, margin } = this.#rules;
    if (timeoutMs - leftMs <= waitShare * timeoutMs || !this.hasAnswers) return false;
    return leftMs < (nowMs < this.#sheddingUntilMs ? margin : 1) * this.#lastingMs;
  }
}

/** The part of a timeout that the targets and thresholds are shares of. */
export function scaleOf(timeoutMs: number): number {
  return Math.min(timeoutMsMax, timeoutMs);
}
