/**
 * Decides when a producer ignores its limit of bytes in flight for a while (ADR-0122).
 *
 * A leader with thin links hands over once a commit takes 10 s (ADR-0080). A producer that keeps to
 * its limit never lets that happen, so it would be left with a trickle.
 */

/** The rate is measured over this time. */
const periodMs = 5000;
/** At a higher rate, even five full batches are committed within 10 s. */
const thinBytesPerMs = 128;
/** Long enough for a backlog to form, and then to wait for 10 s. */
const trialMs = 25_000;
/** The thin link may be the client's own, and a trial then only causes timeouts. */
const pauseMs = 300_000;

export class ThinLinkTrial {
  #period = { startMs: -Infinity, bytes: 0 };
  #endMs = -Infinity;

  noteAnswer(bytes: number): void {
    this.#period.bytes += bytes;
  }

  /** Call this whenever the limit would hold an append back. @returns True during a trial. */
  overrides(nowMs: number): boolean {
    const { startMs, bytes } = this.#period;
    const passedMs = nowMs - startMs;
    if (passedMs >= periodMs) {
      const isThin = passedMs < 2 * periodMs && bytes > 0 && bytes < thinBytesPerMs * passedMs;
      if (isThin && nowMs >= this.#endMs + pauseMs) this.#endMs = nowMs + trialMs;
      this.#period = { startMs: nowMs, bytes: 0 };
    }
    return nowMs < this.#endMs;
  }
}
