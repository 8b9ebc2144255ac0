/**
 * Stops reading a produce stream while too many of its requests are in flight.
 *
 * A request counts until the connection has taken its answer. So if a client doesn't read its
 * answers, its requests aren't read either.
 */
export interface BackpressureLimits {
  readonly streamRecordsInFlightMax: number;
  readonly streamBytesInFlightMax: number;
}

/** The reading side of a stream. */
interface Pausable {
  pause(): unknown;
  resume(): unknown;
}

export class StreamBackpressure {
  readonly #stream: Pausable;
  readonly #limits: BackpressureLimits;
  #records = 0;
  #bytes = 0;
  #isPaused = false;

  constructor(stream: Pausable, limits: BackpressureLimits) {
    this.#stream = stream;
    this.#limits = limits;
  }

  hold(records: number, bytes: number): void {
    this.#records += records;
    this.#bytes += bytes;
    if (this.#isPaused || !this.#isFull()) return;
    this.#isPaused = true;
    this.#stream.pause();
  }

  release(records: number, bytes: number): void {
    this.#records -= records;
    this.#bytes -= bytes;
    if (!this.#isPaused || this.#isFull()) return;
    this.#isPaused = false;
    this.#stream.resume();
  }

  #isFull(): boolean {
    return (
      this.#records >= this.#limits.streamRecordsInFlightMax ||
      this.#bytes >= this.#limits.streamBytesInFlightMax
    );
  }
}
