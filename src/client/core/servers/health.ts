/**
 * One record for each address: what its node has said, how quickly, and whether it has failed.
 * Every choice of a server and every wait for one reads these records.
 *
 * A busy server still answers, so sending a late call again would only add to its work (ADR-0122).
 * Reads avoid a server that is much slower than another, as a disk or a distance makes it.
 *
 * Invariants: of any list of servers, at least one isn't slow. A slow server gets reads again after
 * a pause, because only a read shows that it has recovered.
 */
import { busyMemoryMs } from "../../../common/busy-signal.ts";
import type { Clock } from "../../../common/clock.ts";

/** A slow answer counts for this long, plus its own latency. */
const answerMemoryMs = 1000;
/** A try lasts this many times as long as the server's recent answers, since its queue may grow. */
const tryFactor = 8;
/** A server is slow if it takes this many times as long as the quickest, plus the margin. */
const slowness = { factor: 3, marginMs: 5 };
/** A slow server is avoided for this many times as long as its last read took. */
const pause = { factor: 50, maxMs: 30_000 };
/** The assumed latency of a server without recent reads. It's tried if others are much slower. */
const unknownMs = 5;
/** Of the newest 8 reads, the third slowest counts. So a handshake or a hiccup changes nothing. */
const reads = { countMax: 8, rank: 3, memoryMs: 60_000 };

export class ServerHealth {
  /** Its failures since it last served a call. */
  failedCount = 0;
  /** Until when calls prefer other servers. */
  avoidedUntilMs = 0;
  /** Until when calls don't even try it, because it was silent while others answered. */
  silentUntilMs = -Infinity;
  /** Set until it answers a probe: when the next one is due, and what aborts the current one. */
  lost: { probeMs: number; probe?: AbortController } | undefined;
  /** The node that answers at the address, or null if several have. */
  node: string | null | undefined;
  /** For a load balancer: when a node was last quick, and when another was silent meanwhile. */
  spareMs = -Infinity;
  hangingMs = -Infinity;
  /** When it last said that its event loop has no idle time. */
  busyAtMs = -Infinity;
  /** The tries that it hasn't answered yet. */
  openCount = 0;
  /** The latency of the slowest recent answer, and when that arrived. */
  #slowestMs = 0;
  #slowestAtMs = -Infinity;
  /** The latencies of the newest reads, oldest first. */
  #readsMs: number[] = [];
  #readAtMs = -Infinity;
  #usualMs = unknownMs;

  /** Notes the answer to a call that an idle server answers at once. */
  noteAnswer(latencyMs: number, nowMs: number): void {
    // The slowest answer loses weight as it ages.
    if (latencyMs < this.#slowestMs - (nowMs - this.#slowestAtMs)) return;
    this.#slowestMs = latencyMs;
    this.#slowestAtMs = nowMs;
  }

  /** How long an answer may take at present, without a reason to ask again. */
  patienceMs(nowMs: number): number {
    const isRecent = nowMs - this.#slowestAtMs < answerMemoryMs + this.#slowestMs;
    const busyMs = nowMs - this.busyAtMs < busyMemoryMs ? busyMemoryMs : 0;
    return Math.max(isRecent ? tryFactor * this.#slowestMs : 0, busyMs);
  }

  /** Notes how long a read of records has waited. */
  noteRead(latencyMs: number, nowMs: number): void {
    if (nowMs - this.#readAtMs >= reads.memoryMs) this.#readsMs = [];
    if (this.#readsMs.push(latencyMs) > reads.countMax) this.#readsMs.shift();
    this.#readAtMs = nowMs;
    this.#usualMs = NaN;
  }

  /** Keeps a server that has failed from making others seem slow. */
  noteFailure(nowMs: number): void {
    this.failedCount += 1;
    this.#readAtMs = nowMs;
    this.#usualMs = Infinity;
  }

  /** The usual latency of a read. Infinity after a failure. */
  usualMs(nowMs: number): number {
    if (nowMs - this.#readAtMs >= reads.memoryMs) return unknownMs;
    if (!Number.isNaN(this.#usualMs)) return this.#usualMs;
    const sorted = [...this.#readsMs].sort((one, other) => one - other);
    return (this.#usualMs = sorted[Math.max(0, sorted.length - reads.rank)] ?? 0);
  }

  /** True if reads should avoid it, although they would wait only `bestMs` elsewhere. */
  isSlow(bestMs: () => number, nowMs: number): boolean {
    const lastMs = this.#usualMs === Infinity ? 0 : (this.#readsMs.at(-1) ?? 0);
    if (lastMs <= slowness.marginMs || this.#readsMs.length < reads.rank) return false;
    if (nowMs >= this.#readAtMs + Math.min(pause.maxMs, pause.factor * lastMs)) return false;
    return Math.min(this.usualMs(nowMs), lastMs) > slowness.factor * bestMs() + slowness.marginMs;
  }
}

export class Health {
  /** When any server has last said that it's busy. */
  busyAtMs = -Infinity;
  /** The Raft term in the last answer. Terms fall after a restore, so it isn't the highest one. */
  term: number | undefined;
  readonly #clock: Pick<Clock, "now">;
  readonly #records = new Map<string, ServerHealth>();

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  of(address: string): ServerHealth {
    let record = this.#records.get(address);
    if (record === undefined) this.#records.set(address, (record = new ServerHealth()));
    return record;
  }

  /** Notes that a server has said that its event loop has no idle time. */
  noteBusy(address: string): void {
    this.of(address).busyAtMs = this.busyAtMs = this.#clock.now();
  }

  /** True if any server has recently said so. */
  get isAnyBusy(): boolean {
    return this.#clock.now() - this.busyAtMs < busyMemoryMs;
  }

  /** Returns the servers that aren't slow compared with the others, in the same order. */
  withoutSlow(addresses: readonly string[]): readonly string[] {
    if (addresses.length < 2) return addresses;
    const nowMs = this.#clock.now();
    const bestMs = (): number => Math.min(...addresses.map((one) => this.of(one).usualMs(nowMs)));
    return addresses.filter((address) => !this.of(address).isSlow(bestMs, nowMs));
  }

  /** Forgets all other servers, and ends their probes. */
  keepOnly(addresses: ReadonlySet<string>): void {
    for (const [address, { lost }] of this.#records) {
      if (addresses.has(address)) continue;
      lost?.probe?.abort();
      this.#records.delete(address);
    }
  }
}

/** Returns those addresses that have the lowest rank, in the same order. */
export function lowest(addresses: readonly string[], rankOf: (one: string) => number): string[] {
  const ranks = addresses.map((address) => rankOf(address));
  const least = Math.min(...ranks);
  return addresses.filter((_, at) => ranks[at] === least);
}
