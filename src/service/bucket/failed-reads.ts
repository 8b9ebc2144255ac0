/**
 * Collects the objects that this node failed to read, until the leader polls for them. The leader
 * then verifies each one itself, so a fault of this node doesn't count as damage in the bucket.
 */
import type { ByteRange } from "../../storage/bucket/bucket.ts";

/** Objects beyond this limit are ignored until a later read of them fails. */
const namesMax = 64;

export class FailedReads {
  readonly #suspects = new Set<string>();
  /** Requests that have failed, perhaps only because of an outage. */
  readonly #failed = new Map<string, ByteRange>();

  damaged(name: string): void {
    if (this.#suspects.size < namesMax) this.#suspects.add(name);
  }

  failed(name: string, range: ByteRange): void {
    if (this.#failed.size < namesMax) this.#failed.set(name, range);
  }

  succeeded(name: string, { position }: ByteRange): void {
    if (this.#failed.get(name)?.position === position) this.#failed.delete(name);
  }

  /** Repeats one failed request. Call it only while other requests work. */
  async retry(get: (name: string, range: ByteRange) => Promise<unknown>): Promise<void> {
    const [first] = this.#failed;
    if (first === undefined) return;
    await get(...first).catch(() => this.damaged(first[0]));
    this.#failed.delete(first[0]);
  }

  take(): string[] {
    const names = [...this.#suspects];
    this.#suspects.clear();
    return names;
  }
}
