/**
 * Refuses a transaction that overwrites its own update of a key, as with `Promise.all` over a list
 * that has the key twice. The sign is two overlapping reads of the key, and later two writes
 * without a read between them. Updates that follow each other never look like that.
 */
import { invalid } from "../support/errors.ts";
import { idOf } from "./read-set.ts";
import type { KeyHandle, ReadMethod } from "./read-set.ts";

/** The open reads of a key by method, and what has happened to it so far. */
interface KeyUse extends Record<ReadMethod, number> {
  hasOverlap: boolean;
  isJustWritten: boolean;
}

export class LostUpdateCheck {
  readonly #keys = new Map<string, KeyUse>();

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

  /** @throws ProglogError `invalid-request` */
  write(handle: Pick<KeyHandle, "lookup" | "key">): void {
    const use = this.#keys.get(idOf(handle));
    if (use?.hasOverlap !== true) return;
    if (use.isJustWritten) {
      throw invalid(
        "The transaction has read a key twice at the same time, and now writes it twice, so one " +
          "update would be lost. Update keys one after the other, not with Promise.all().",
      );
    }
    use.isJustWritten = true;
  }
}
