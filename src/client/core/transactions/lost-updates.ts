/**
 * Warns if one run of a transaction overwrites its own update of a key, as with `Promise.all` over
 * a list that has the key twice. The sign is two overlapping reads of the key, and later two writes
 * without a read between them. Updates that follow each other never look like that.
 *
 * Two independent events of one key can look the same. So each function gets its own warning for
 * each log, and a false alarm hides no real one.
 */
import { messageIn } from "../error-context.js";
import { warnOnce } from "../options/undefined-options.js";
import { idOf } from "./read-set.js";
import type { KeyHandle, ReadMethod } from "./read-set.js";

/** The open reads of a key by method, and what has happened to it so far. */
interface KeyUse extends Record<ReadMethod, number> {
  hasOverlap: boolean;
  isJustWritten: boolean;
}

export class LostUpdateCheck {
  readonly #keys = new Map<string, KeyUse>();
  /** The transaction's function. Its source identifies it, because each call has a new closure. */
  fn: unknown;

  /** Notes the start of a read. @returns The function to call at its end. */
  read(handle: KeyHandle, method: ReadMethod): () => void {
    const id = idOf(handle);
    const use = this.#keys.get(id) ?? { last: 0, read: 0, hasOverlap: false, isJustWritten: false };
    this.#keys.set(id, use);
    use.hasOverlap ||= use[method] > 0;
    use.isJustWritten = false;
    use[method] += 1;
    return () => void (use[method] -= 1);
  }

  write(handle: Pick<KeyHandle, "lookup" | "key">): void {
    const use = this.#keys.get(idOf(handle));
    if (use?.hasOverlap !== true) return;
    if (use.isJustWritten) {
      const message =
        "A transaction has read a key twice at the same time, and then written it twice. The " +
        "second write doesn't see the first. That's harmless for independent events. Otherwise, " +
        "an update may be lost, so update keys one after the other, not with Promise.all().";
      const { calls, context, name } = handle.lookup;
      warnOnce(calls, messageIn(message, context), `lost update ${name} ${String(this.fn)}`);
    }
    use.isJustWritten = true;
  }
}
