/**
 * Warns of a stray write: an append, job or transaction that a transaction's function starts
 * through the client instead of through `tx`. It commits on its own, and again in each run.
 *
 * Only `AsyncLocalStorage` can distinguish such a write from an unrelated concurrent one
 * (ADR-0118). It also shows which calls finish a transaction's work, and needn't queue (ADR-0122).
 */
import { newStorage } from "../support/async-storage.ts";
import type { Storage } from "../support/async-storage.ts";
import type { Calls } from "./calls.ts";
import { messageIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";

/** One run of a watched function. */
interface Run {
  readonly calls: Calls;
}

const running = new Set<Run>();
/** Lists the transaction runs, of any client, from within which the current code was called. */
let storage: Storage<readonly Run[]> | undefined;

function enclosingRuns(): Run[] {
  return storage?.getStore()?.filter((run) => running.has(run)) ?? [];
}

/** Watches the runs of one transaction, one at a time. */
export class StrayWriteWatch {
  readonly #calls: Calls;
  #run: Run | undefined;

  constructor(calls: Calls) {
    this.#calls = calls;
  }

  /** Calls the function. Its writes count as stray until `end()`. */
  start<T>(fn: () => T): T {
    storage ??= newStorage();
    if (storage === undefined) return fn();
    this.#run = { calls: this.#calls };
    running.add(this.#run);
    return storage.run([...enclosingRuns(), this.#run], fn);
  }

  end(): void {
    if (this.#run !== undefined) running.delete(this.#run);
  }
}

/** True if a watched function of this client's transactions has called the current code. */
export function isInTransaction(calls: Calls): boolean {
  return running.size > 0 && enclosingRuns().some((run) => run.calls === calls);
}

/** Runs work outside any transaction, even if a transaction's function triggered it. */
export function outsideTransactions(work: () => void): void {
  if (running.size === 0) work();
  else storage?.run([], work);
}

const problems = {
  append: [
    "A transaction's function has appended a record or added a job without tx.",
    "Use tx.produce() or tx.add() instead.",
  ],
  transaction: [
    "A transaction's function has started another transaction.",
    "Pass tx to the inner function instead.",
  ],
} as const;

/**
 * Warns if this write comes from a transaction function of the same client. Each log gets its own
 * warning, so that an intended write hides no mistake elsewhere.
 */
export function warnOfStrayWrite(
  calls: Calls,
  kind: keyof typeof problems,
  context: Context = {},
): void {
  if (!isInTransaction(calls)) return;
  const [what, remedy] = problems[kind];
  const effect = "That call commits on its own, and again if the function is retried.";
  const key = `stray ${kind} ${context.log ?? ""}`;
  calls.warn(messageIn(`${what} ${effect} ${remedy}`, context), key);
}
