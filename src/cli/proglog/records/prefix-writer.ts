/**
 * Appends the input of `produce` so that the log always has a prefix of it.
 *
 * A client's calls fail one by one, and later calls are still sent, which would leave a hole. So
 * this writer sends one atomic batch at a time, collects the next one meanwhile, and sends nothing
 * after a failure.
 */
import { ProglogError } from "../../../common/errors.ts";

/** The batch that wasn't acknowledged, by the numbers of its first and last line. */
export interface Failure {
  readonly first: number;
  readonly last: number;
  readonly error: unknown;
}

/** A larger record has a batch of its own. */
const batchBytesMax = 1024 * 1024;
/** Errors that one record can cause for its whole batch. */
const recordFaults: readonly string[] = ["record-too-large", "invalid-request"];

export class PrefixWriter<Item> {
  failure: Failure | undefined;
  /** The numbers of the first and last line of the batch that waits for its answer. */
  inFlight: Pick<Failure, "first" | "last"> | undefined;
  readonly #countMax: number;
  readonly #append: (items: readonly Item[]) => Promise<void>;
  readonly #onFailure: () => void;
  #next = { items: [] as Item[], numbers: [] as number[], bytes: 0 };
  /** Resolves when the batch in flight has its result, and the next one has started. */
  #sending: Promise<void> | undefined;

  constructor(parts: {
    readonly countMax: number;
    readonly append: (items: readonly Item[]) => Promise<void>;
    readonly onFailure: () => void;
  }) {
    this.#countMax = parts.countMax;
    this.#append = parts.append;
    this.#onFailure = parts.onFailure;
  }

  /** Returns a promise to await before `add`, if the next batch is too full for this many bytes. */
  ready(bytes: number): Promise<void> | undefined {
    const { length } = this.#next.items;
    const fits = length < this.#countMax && this.#next.bytes + bytes <= batchBytesMax;
    if (fits || length === 0) return undefined;
    const earlier = this.#sending;
    this.send();
    return earlier;
  }

  add(item: Item, { number, bytes }: Record<"number" | "bytes", number>): void {
    this.#next.items.push(item);
    this.#next.numbers.push(number);
    this.#next.bytes += bytes;
  }

  /** Sends the added items now, or after the batch in flight. */
  send(): void {
    const { items, numbers } = this.#next;
    if (this.#sending !== undefined || this.failure !== undefined || items.length === 0) return;
    this.#next = { items: [], numbers: [], bytes: 0 };
    this.#sending = this.#write(items, numbers).then(() => {
      this.#sending = undefined;
      this.send();
    });
  }

  /** Resolves when all items are acknowledged, or a batch has failed. */
  async flush(): Promise<void> {
    this.send();
    while (this.#sending !== undefined) await this.#sending;
  }

  /** Halves a refused batch, so that the records before the refused one are stored. */
  async #write(items: readonly Item[], numbers: readonly number[]): Promise<void> {
    if (this.failure !== undefined) return;
    const lines = { first: numbers[0] ?? 0, last: numbers.at(-1) ?? 0 };
    this.inFlight = lines;
    try {
      await this.#append(items);
    } catch (error) {
      const isRefused = error instanceof ProglogError && error.outcome === "not_applied";
      if (isRefused && recordFaults.includes(error.code) && items.length > 1) {
        const half = Math.ceil(items.length / 2);
        await this.#write(items.slice(0, half), numbers.slice(0, half));
        await this.#write(items.slice(half), numbers.slice(half));
        return;
      }
      this.failure = { ...lines, error };
      this.#onFailure();
    } finally {
      this.inFlight = undefined;
    }
  }
}
