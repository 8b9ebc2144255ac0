/** The types of calls.mjs, which paired runs load without a compiler. */
import type { Client } from "../../../src/index.ts";

/** The first client makes the calls, and the second runs the consumer or the worker. */
type Start = (
  clients: readonly [Client, Client],
  value: Uint8Array,
) => Promise<{ readonly call: () => Promise<void>; readonly close: () => Promise<void> }>;

/** A transaction that reads a counter, and writes its next value. */
export function increment(client: Client, key: string): Promise<void>;
/** A call lasts from `produce()` until the consumer has the record. */
export const startConsumer: Start;
/** A call lasts from `add()` until `result()` returns. */
export const startWorker: Start;
