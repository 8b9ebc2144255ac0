/**
 * Manages the ids of one producer, and fences its abandoned requests.
 *
 * A request is abandoned if its calls have failed, but it may still reach the leader. Unless it's
 * fenced (fence.ts), it could be applied after later calls, and break their order. An append with
 * the same id and a higher sequence fences it automatically. Before an append with another id, as
 * in a series, the client must ask the leader to fence it.
 *
 * Invariant: no new append gets an id that may have been fenced up to the maximum sequence.
 */
import { ProglogError } from "../../../common/errors.ts";
import { notApplied } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { AppendName, Delivery } from "../writes/delivery.ts";
import { outcomeOf } from "./fence.ts";

export class ProducerIds {
  readonly #log: LogLookup;
  readonly #firstId: () => string;
  #ids: (string | undefined)[] = [];
  #idCount = 0;
  /**
   * The abandoned requests that still need fencing, by producer id. Only an id's highest sequence
   * is kept, because fencing it also fences the lower ones. The map stays small: while an id is in
   * it, appends with other ids have to wait, so they can't add entries.
   */
  readonly #abandoned = new Map<string, AppendName>();

  constructor(log: LogLookup, firstId: () => string) {
    this.#log = log;
    this.#firstId = firstId;
  }

  /** True if no abandoned request can be applied any more. */
  get isFenced(): boolean {
    return this.#abandoned.size === 0;
  }

  /** Returns the producer's nth id for a new append. Only a series needs more than one id. */
  idOf(nth = 0): string {
    return (this.#ids[nth] ??= this.#newId());
  }

  #newId(): string {
    const count = this.#idCount++;
    return count === 0 ? this.#firstId() : `${this.#firstId()}-${count}`;
  }

  abandon({ id, sequence }: AppendName): void {
    // Retain the log's handle to keep this producer alive. A new producer wouldn't know about the
    // request, and so couldn't fence it.
    if (this.isFenced) this.#log.retain(1);
    if (sequence > (this.#abandoned.get(id)?.sequence ?? -1))
      this.#abandoned.set(id, { id, sequence });
  }

  /**
   * Called with the delivery of a failed call. If the call was sent in a shared append
   * (cursors/shared-moves.ts) that may still be applied, marks that append as needing a fence.
   */
  abandonShared(shared: Pick<Delivery, "takeName" | "mayBeApplied">): void {
    if (shared.takeName !== undefined && shared.mayBeApplied) this.abandon(shared.takeName());
  }

  /** Records that a sequence was applied or fenced, which also fences the id's lower sequences. */
  passed({ id, sequence }: AppendName): void {
    if (sequence < (this.#abandoned.get(id)?.sequence ?? Infinity)) return;
    this.#abandoned.delete(id);
    if (this.isFenced) this.#log.retain(-1);
  }

  /** True if an append with this id must wait for `fenceOthers`. */
  blocks(id: string): boolean {
    return this.#abandoned.size > (this.#abandoned.has(id) ? 1 : 0);
  }

  /**
   * Fences the abandoned requests of all ids except `nextId`. Never rejects.
   *
   * @returns An error if that failed, in which case the next append must not be sent yet.
   */
  async fenceOthers(nextId: string): Promise<ProglogError | undefined> {
    const others = [...this.#abandoned.values()].filter(({ id }) => id !== nextId);
    this.#ids = this.#ids.map((own) => (others.some(({ id }) => id === own) ? undefined : own));
    try {
      // Fence the first request alone, and then the rest in parallel. During an outage, the client
      // then has only one fence request pending.
      for (const some of [others.slice(0, 1), others.slice(1)])
        await Promise.all(some.map(async (request) => this.#fence(request)));
      return undefined;
    } catch (thrown) {
      this.#log.note(thrown);
      const cause = ProglogError.from(thrown);
      const { code, fields } = notApplied(cause);
      const detail = `Can't append until an earlier append's outcome is known. ${cause.message}`;
      const retryable = cause.retryable || cause.outcome === "unknown";
      return new ProglogError(code, detail, { outcome: "not_applied", retryable, fields, cause });
    }
  }

  /** @throws ProglogError */
  async #fence(request: AppendName): Promise<void> {
    // If the outcome is unknown, fence the maximum sequence instead. No append uses that sequence,
    // so a leader can always fence it, even if it has forgotten the id.
    if ((await outcomeOf(this.#log, request)) === "unknown")
      await outcomeOf(this.#log, { id: request.id, sequence: Number.MAX_SAFE_INTEGER });
    this.passed(request);
  }
}
