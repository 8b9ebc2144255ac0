/**
 * The public types of transactions, for both clients. Logs and queues are typed structurally, so
 * that each call infers its types from the log or queue that it gets.
 */
import type { Milliseconds } from "../../../common/time-values.ts";
import type { BaseAppendOptions } from "../options/append-options.ts";
import type { RecordInput } from "../options/record-input.ts";
import type { Delay } from "../options/delay.ts";

/** Options of `transaction`. `CursorItem` is a record from a consumer with a cursor. */
export interface BaseTransactionOptions<CursorItem> {
  /**
   * A cursor's record to commit, or a job to finish, atomically with the transaction. This happens
   * even if the transaction writes nothing.
   */
  readonly after?: BaseAppendOptions<CursorItem>["after"];
  /**
   * The timeout for the whole transaction, including retries, in milliseconds. Default: the
   * client's `deliveryTimeoutMs`. A commit that has started may take up to a second longer.
   */
  readonly timeoutMs?: Milliseconds | undefined;
  /**
   * Cancels the transaction, which then throws the signal's reason. If the commit has started, it
   * throws a `ProglogError` instead, whose `outcome` says what happened to the writes.
   */
  readonly signal?: AbortSignal | undefined;
}

/** Options of `tx.produce` and `tx.add`. */
export interface TransactionWriteOptions extends Delay, Omit<RecordInput, "value"> {}

/**
 * The `tx` that `client.transaction()` passes to your function. Use it only with logs and queues of
 * the same client. All methods throw `invalid-request` once your function has ended. See
 * docs/guide/transactions.md.
 */
export interface Transaction {
  /**
   * Returns the newest record of a key, or undefined, as `log.stream(key).last()` does.
   *
   * If the transaction has written the key, you get that record without a request to a server.
   * Reading its `offset` or `timestampMs` throws `invalid-request` until the transaction has
   * committed.
   *
   * @throws ProglogError `invalid-value` if the record doesn't match the log's schema, or any error
   *   of a read.
   * @example
   * ```js
   * await client.transaction(async (tx) => {
   *   const user = await tx.last(users, "ada");
   *   if (user === undefined) tx.produce(users, "signed up", { key: "ada" });
   * });
   * ```
   */
  last<Last>(log: { stream(key: string): { last(): Promise<Last> } }, key: string): Promise<Last>;
  /**
   * Returns all records of a key, as `log.stream(key).read()` does, followed by those that the
   * transaction has written so far. If it has written any, reading the result's `lastOffset` throws
   * `invalid-request` until the transaction has committed.
   *
   * @throws the same errors as `last`.
   * @example
   * ```js
   * await client.transaction(async (tx) => {
   *   const { records } = await tx.read(bookings, "tour-7");
   *   if (records.length < 20) tx.produce(bookings, "ada", { key: "tour-7" });
   * });
   * ```
   */
  read<All>(log: { stream(key: string): { read(): Promise<All> } }, key: string): Promise<All>;
  /**
   * Appends a record when the transaction commits. The record is validated and copied at once, so
   * there is nothing to await.
   *
   * @throws ProglogError `invalid-value`, `invalid-request`
   * @example
   * ```js
   * await client.transaction((tx) => {
   *   tx.produce(ledger, "debit 5", { key: "ada" });
   *   tx.produce(ledger, "credit 5", { key: "bob" });
   * });
   * ```
   */
  produce<Log extends { produce(value: never): unknown }>(
    log: Log,
    value: Parameters<Log["produce"]>[0],
    options?: TransactionWriteOptions,
  ): void;
  /**
   * Adds a job to a queue when the transaction commits. Otherwise, it works like `produce`.
   *
   * @example
   * ```js
   * await client.transaction((tx) => {
   *   tx.produce(users, "signed up", { key: "ada" });
   *   tx.add(emails, { to: "ada@example.com" });
   * });
   * ```
   */
  add<Jobs extends { add(data: never): unknown }>(
    queue: Jobs,
    data: Parameters<Jobs["add"]>[0],
    options?: TransactionWriteOptions,
  ): void;
}
