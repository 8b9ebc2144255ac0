/**
 * Where a log starts and ends, as far as a gateway has heard.
 *
 * The log may have grown since, but both bounds only rise. So a record below the end exists, or
 * existed until it was trimmed.
 */
export class KnownBounds {
  readonly #listeners = new Set<() => void>();
  #startOffset = 0;
  #endOffset = 0;
  #isGone = false;

  get startOffset(): number {
    return this.#startOffset;
  }

  /** The offset after the last record that is known to be committed. */
  get endOffset(): number {
    return this.#endOffset;
  }

  /** True if the log was deleted. */
  get isGone(): boolean {
    return this.#isGone;
  }

  /** Notes that all records below this offset are trimmed. */
  noteStart(startOffset: number): void {
    this.#startOffset = Math.max(this.#startOffset, startOffset);
  }

  /** Notes that the log is committed at least up to this end offset. */
  noteEnd(endOffset: number): void {
    if (endOffset <= this.#endOffset) return;
    this.#endOffset = endOffset;
    this.#notify();
  }

  noteGone(): void {
    this.#isGone = true;
    this.#notify();
  }

  /**
   * Calls the listener whenever the end has risen, and when the log is gone.
   *
   * @returns A function that removes the listener.
   */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
