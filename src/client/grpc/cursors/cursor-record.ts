/**
 * The records of a consumer with a cursor. Each can move the cursor past itself, with `commit()` or
 * together with an append.
 */
import { ProglogError } from "../../../common/errors.ts";
import type { LogRecord } from "../../../common/record.ts";
import { ConsumedRecord } from "../record.ts";
import type { AfterLoop } from "../../core/options/append-options.ts";
import { heldJobOf } from "../../core/queues/job.ts";
import type { RecordsLoop } from "../../core/cursors/cursor-loop.ts";

/** A record from a consumer with a cursor. See docs/guide/cursors.md. */
export class CursorRecord extends ConsumedRecord {
  readonly #loop: RecordsLoop;

  constructor(record: LogRecord, loop: RecordsLoop) {
    super(record);
    this.#loop = loop;
  }

  /**
   * The number of this consumer's claim on the cursor, or 0 with `exclusive: false`. Each
   * claim has a higher epoch than all earlier ones, so you can use it as a fencing token. If
   * another system rejects every epoch below the highest that it has seen, it is safe from
   * consumers that have lost the cursor without noticing. With `shared`, compare per key.
   */
  get epoch(): number {
    return this.#loop.epoch;
  }

  /** @throws ProglogError `invalid-request` for anything but a job or a cursor's record. */
  static loopOf(record: object): AfterLoop {
    const loop = record instanceof CursorRecord ? record.#loop : heldJobOf(record);
    if (loop !== undefined) return loop;
    const detail = "Option after must be a job, or a record from a consumer with a cursor.";
    throw new ProglogError("invalid-request", detail);
  }

  /**
   * Moves the cursor past this record, which also marks all earlier records as done. Resolves when
   * the move is durable in the cluster.
   *
   * @throws ProglogError `cursor-taken` if another consumer has claimed the cursor, or the last
   *   error if no try succeeds in time.
   * @example
   * ```js
   * for await (const record of orders.consume({ cursor: "billing" })) {
   *   await sendInvoice(record);
   *   await record.commit();
   * }
   * ```
   */
  commit(): Promise<void> {
    return this.#loop.commit(this.offset + 1);
  }
}
