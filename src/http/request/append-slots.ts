/**
 * Limits the number of appends in flight. Each holds a slot until it's answered.
 *
 * An append waits for replication if its write concern may need more copies than a commit does. It
 * may wait for a long time, so such appends have separate slots, and can't starve other appends.
 */
import { ProglogError } from "../../common/errors.ts";
import { waitsForReplication } from "../../service/api.ts";
import type { AppendRequest } from "../../service/api.ts";
import { Budget } from "./budget.ts";

export class AppendSlots {
  readonly #quick: Budget;
  readonly #replicationWaits: Budget;
  readonly #replicationWaitBytes: Budget;

  constructor(limits: { readonly appendsMax: number; readonly bytesMax: number }) {
    this.#quick = new Budget(limits.appendsMax);
    this.#replicationWaits = new Budget(limits.appendsMax);
    this.#replicationWaitBytes = new Budget(limits.bytesMax);
  }

  /**
   * Takes a slot, and returns the function that gives it back.
   *
   * @throws ProglogError `overloaded` if none is free.
   */
  take({ records, writeConcern }: AppendRequest): () => void {
    const mayWait = waitsForReplication(writeConcern);
    const slots = mayWait ? this.#replicationWaits : this.#quick;
    // Other appends release their records at the commit. One that waits for replication holds them
    // until it's answered, so its bytes need their own limit.
    const bytes = mayWait ? records.length : 0;
    if (!slots.take(1)) throw overloaded();
    if (!this.#replicationWaitBytes.take(bytes)) {
      slots.giveBack(1);
      throw overloaded();
    }
    return () => {
      slots.giveBack(1);
      this.#replicationWaitBytes.giveBack(bytes);
    };
  }
}

function overloaded(): ProglogError {
  return new ProglogError(
    "overloaded",
    "Too many appends are waiting for their answers; try again.",
  );
}
