/**
 * Tracks the read latency of each server, so that reads avoid one that is much slower than another,
 * because of its disk or its distance (ADR-0070).
 *
 * Invariants: of any list of servers, at least one isn't slow. A slow server gets reads again after
 * a pause, because only a read shows that it has recovered.
 */
import type { Clock } from "../../common/clock.js";

/** A server is slow if it takes this many times as long as the quickest, plus the margin. */
const slowness = { factor: 3, marginMs: 5 };
/** A slow server is avoided for this many times as long as its last read took. */
const pause = { factor: 50, maxMs: 30_000 };
/** The assumed latency of a server without recent reads. It's tried if others are much slower. */
const unknownMs = 5;
const memoryMs = 60_000;
/** Of the newest 8 reads, the third slowest counts. So a handshake or a hiccup changes nothing. */
const reads = { countMax: 8, rank: 3 };

interface Latencies {
  readonly newestMs: number[];
  /** Infinity after a failure. */
  readonly usualMs: number;
  readonly lastMs: number;
  readonly notedMs: number;
}

export class ReadLatencies {
  readonly #clock: Pick<Clock, "now">;
  readonly #latencies = new Map<string, Latencies>();

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  /** Notes how long a read has waited for a server. */
  note(server: string, lastMs: number): void {
    const newestMs = this.#recent(server)?.newestMs ?? [];
    if (newestMs.push(lastMs) > reads.countMax) newestMs.shift();
    const usualMs =
      new Float64Array(newestMs).sort()[Math.max(0, newestMs.length - reads.rank)] ?? 0;
    this.#latencies.set(server, { newestMs, usualMs, lastMs, notedMs: this.#clock.now() });
  }

  /** Keeps a server that has failed from making others seem slow. The caller avoids it. */
  failed(server: string): void {
    const newestMs = this.#recent(server)?.newestMs ?? [];
    this.#latencies.set(server, {
      newestMs,
      usualMs: Infinity,
      lastMs: 0,
      notedMs: this.#clock.now(),
    });
  }

  /** Forgets all other servers. */
  keepOnly(servers: ReadonlySet<string>): void {
    for (const server of this.#latencies.keys())
      if (!servers.has(server)) this.#latencies.delete(server);
  }

  /** Returns the servers that aren't slow compared with the others, in the same order. */
  withoutSlow(servers: readonly string[]): string[] {
    const bestMs = Math.min(...servers.map((server) => this.#usualOf(server)));
    const limitMs = slowness.factor * bestMs + slowness.marginMs;
    return servers.filter((server) => {
      const times = this.#latencies.get(server);
      if (times === undefined || times.newestMs.length < reads.rank) return true;
      if (Math.min(times.usualMs, times.lastMs) <= limitMs) return true;
      const pauseMs = Math.min(pause.maxMs, pause.factor * times.lastMs);
      return this.#clock.now() >= times.notedMs + pauseMs;
    });
  }

  /** Returns the first server or, if that is slow, the quickest. */
  firstUnlessSlow(servers: readonly string[]): string | undefined {
    const quick = this.withoutSlow(servers);
    if (quick[0] === servers[0]) return quick[0];
    return quick.reduce((a, b) => (this.#usualOf(b) < this.#usualOf(a) ? b : a));
  }

  #usualOf(server: string): number {
    return this.#recent(server)?.usualMs ?? unknownMs;
  }

  #recent(server: string): Latencies | undefined {
    const times = this.#latencies.get(server);
    return times !== undefined && this.#clock.now() - times.notedMs < memoryMs ? times : undefined;
  }
}
