/**
 * What a program sees of a transaction, in both clients. Logs and queues are described by their
 * methods, so that each call gets the types of its own log.
 */
import type { AppendTerms } from "../options/append-options.js";
import type { RecordInput } from "../options/record-input.js";
import type { Delay } from "../queues/delay.js";

/** Options of `transaction`. `CursorItem` is a record from a consumer with a cursor. */
export interface TransactionTerms<CursorItem> {
  /** A cursor's record or a job. The transaction finishes it, even if it writes nothing. */
  readonly after?: AppendTerms<CursorItem>["after"];
  /**
   * How long the call may take, all runs of its function included, in milliseconds; default
   * `deliveryTimeoutMs` of the client. A commit that has started may take up to a second longer.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * Ends the call, which throws the signal's reason. During the commit, the call throws a
   * `ProglogError` instead, whose `outcome` says what happened to the writes.
   */
  readonly signal?: AbortSignal | undefined;
}

/** Options of `tx.produce` and `tx.add`. */
export interface TransactionWriteOptions extends Delay, Omit<RecordInput, "value"> {}

/**
 * The argument of a transaction's function. Its logs and queues must come from the same client. All
 * methods throw `invalid-request` once the function has ended. See docs/guide/transactions.md.
 */
export interface Transaction {
  /**
   * Returns the newest record of a key, or undefined, as `log.stream(key).last()` does.
   *
   * If the transaction has written the key, it returns that record without asking a server. Its
   * `offset` and `timestampMs` throw `invalid-request` until the transaction has committed.
   *
   * @throws ProglogError `invalid-value` if the record doesn't fit the log's schema; the errors of
   *   a read.
   */
  last<Last>(log: { stream(key: string): { last(): Promise<Last> } }, key: string): Promise<Last>;
  /**
   * Returns all records of a key, as `log.stream(key).read()` does, followed by those that the
   * transaction has written so far. If it has written any, `lastOffset` throws `invalid-request`
   * until the transaction has committed.
   *
   * @throws the errors of `last`.
   */
  read<All>(log: { stream(key: string): { read(): Promise<All> } }, key: string): Promise<All>;
  /**
   * Checks a record, and buffers a copy of it for the commit.
   *
   * @throws ProglogError `invalid-value`, `invalid-request`
   */
  produce<Log extends { produce(value: never): unknown }>(
    log: Log,
    value: Parameters<Log["produce"]>[0],
    options?: TransactionWriteOptions,
  ): void;
  /** Like `produce`, for a job. */
  add<Jobs extends { add(data: never): unknown }>(
    queue: Jobs,
    data: Parameters<Jobs["add"]>[0],
    options?: TransactionWriteOptions,
  ): void;
}
