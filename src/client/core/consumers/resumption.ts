/**
 * Resumes a reader on a new stream, for both clients. It decides where the stream starts, when to
 * check that the log is still the same (bookmark.ts), and whether a trim matters.
 *
 * A reader that follows a key starts before its position, and searches those offsets again. A
 * consumer of a group doesn't, because a restore ends its share anyway.
 */
import { Bookmark, isReplaced } from "./bookmark.ts";
import type { ReadFingerprint } from "./bookmark.ts";

interface ResumedRange {
  readonly follow: boolean;
  readonly match?: { readonly shards?: unknown } | undefined;
  readonly bookmark?: Bookmark | undefined;
}

export class Resumption {
  readonly bookmark: Bookmark;
  readonly #range: ResumedRange;
  /** The offsets that the current stream searches again. Empty unless it follows a key. */
  #again = { from: 0, to: 0 };
  #isInDoubt = false;

  constructor(range: ResumedRange) {
    this.#range = range;
    this.bookmark = range.bookmark ?? new Bookmark();
  }

  /** True after a reconnect, until the bookmark shows that the log hasn't been replaced. */
  get isInDoubt(): boolean {
    return this.#isInDoubt;
  }

  /**
   * Notes that a reader at offset `next` opens a new stream.
   *
   * @param read Fetches a first fingerprint, because a reader may wait long for its first record.
   * @returns The offset at which the stream starts.
   */
  open(next: number, read: ReadFingerprint | undefined): number {
    const { bookmark } = this;
    const { follow, match } = this.#range;
    const searchesAgain = follow && match !== undefined && match.shards === undefined;
    const from = searchesAgain ? bookmark.resumeAt(next) : next;
    this.#again = { from, to: next };
    this.#isInDoubt = bookmark.hasMark;
    // If the stream searches offsets again, it isn't known yet whether the log is the same.
    if (follow && read !== undefined && !bookmark.hasMark && from === next) {
      bookmark.fetch(next, read);
    }
    return from;
  }

  /** Returns the first of these matches that the first search didn't find. */
  unseenIn({ from, to }: { readonly from: number; readonly to: number }): number | undefined {
    const first = Math.max(from, this.#again.from);
    return first < Math.min(this.#again.to, to) ? first : undefined;
  }

  /** @throws ProglogError if the log was replaced, or if the server can't tell. */
  async check(read: ReadFingerprint): Promise<void> {
    await this.bookmark.check(read);
    this.#isInDoubt = false;
  }

  /** Checks the log of a stream that has no records. @throws ProglogError if it was replaced. */
  async tryCheck(read: ReadFingerprint): Promise<void> {
    if (!this.#isInDoubt) return;
    await this.check(read).catch((error: unknown) => {
      // After any other error, the reader stays in doubt.
      if (isReplaced(error)) throw error;
    });
  }

  /** Notes a trim. @returns True if it has ended the stream, but deleted only passed records. */
  survivesTrim(startOffset: number, { next }: { readonly next: number }): boolean {
    this.bookmark.noteTrimmed(startOffset);
    return startOffset > this.#again.from && startOffset <= next;
  }
}
