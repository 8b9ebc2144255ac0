/**
 * What clients of a log were told, and what the nodes have in the end: the input of check.ts.
 *
 * The same model is used for simulated and real runs. So nothing here uses a clock, a network or a
 * disk, and the recorder passes in all times. They can have any unit, but must come from one clock
 * that never runs backwards.
 *
 * Invariant: if nobody saw an operation end, it returns at Infinity, and the outcome of such an
 * append is `unknown`.
 */

/** Attempts with the same id and sequence are one logical write. The sequences of an id rise. */
export interface Producer {
  readonly id: string;
  readonly sequence: number;
}

export type AppendOutcome =
  /** Acknowledged: the first value is at this offset, and the others follow. */
  | { readonly type: "ok"; readonly offset: number }
  /** It is in the log once or not at all, now or later. */
  | { readonly type: "unknown" }
  /** This attempt certainly didn't add it to the log. */
  | { readonly type: "rejected" };

/**
 * The request of a client. Values are unique to a logical write, so that they identify it in the
 * log.
 */
export interface AppendRequest {
  readonly client: string;
  /** Several values are a batch: they follow each other in the log, all or none. */
  readonly values: readonly string[];
  readonly invokedAt: number;
  /** Attempts with the same producer are one logical write. */
  readonly producer?: Producer;
  /** The append may only take effect at this offset. */
  readonly expectedOffset?: number;
}

export interface AppendAttempt extends AppendRequest {
  /** Number of the attempt, unique in the history. */
  readonly attempt: number;
  readonly returnedAt: number;
  readonly outcome: AppendOutcome;
}

export type ReadResult =
  | { readonly type: "hit"; readonly offset: number; readonly values: readonly string[] }
  /** There is nothing at `from` yet. The log ends at `endOffset`, exclusive. */
  | { readonly type: "miss"; readonly endOffset: number };

/** A read that was answered. Reads without an answer prove nothing and aren't recorded. */
export interface ReadOperation {
  readonly client: string;
  readonly node: string;
  readonly invokedAt: number;
  readonly returnedAt: number;
  /** The requested offset. */
  readonly from: number;
  readonly consistency: "linearizable" | "local";
  readonly result: ReadResult;
}

export interface HeldRecord {
  readonly offset: number;
  readonly value: string;
}

/** The records that a node has in the end, in the order in which it returned them. */
export interface FinalLog {
  readonly node: string;
  /** The offset of its first record; default 0. Records below it have been trimmed. */
  readonly startOffset?: number;
  readonly records: readonly HeldRecord[];
  /** True if the node may lack the newest records. Then it only needs a prefix of the log. */
  readonly mayLag?: boolean;
}

export interface History {
  readonly appends: readonly AppendAttempt[];
  readonly reads: readonly ReadOperation[];
  readonly logs: readonly FinalLog[];
}

/** How an attempt ended. */
export interface AppendEnd {
  readonly returnedAt: number;
  readonly outcome: AppendOutcome;
}

/** Collects a history. The outcome of an append that never ends stays unknown. */
export class HistoryRecorder {
  readonly #appends: AppendAttempt[] = [];
  readonly #reads: ReadOperation[] = [];

  get appends(): readonly AppendAttempt[] {
    return this.#appends;
  }

  get reads(): readonly ReadOperation[] {
    return this.#reads;
  }

  /** Notes an append before it is sent. Returns the number of the attempt. */
  beginAppend(request: AppendRequest): number {
    const attempt = this.#appends.length;
    const outcome = { type: "unknown" } as const;
    this.#appends.push({ ...request, attempt, returnedAt: Infinity, outcome });
    return attempt;
  }

  /** Notes how an attempt ended. This happens at most once for each attempt. */
  endAppend(attempt: number, end: AppendEnd): void {
    const begun = this.#appends[attempt];
    if (begun === undefined) throw new Error(`there was no attempt ${attempt}`);
    this.#appends[attempt] = { ...begun, ...end };
  }

  read(operation: ReadOperation): void {
    this.#reads.push(operation);
  }

  /** Everything that was recorded, with the final logs of the nodes. */
  history(logs: readonly FinalLog[]): History {
    return { appends: [...this.#appends], reads: [...this.#reads], logs };
  }
}

/** A history as JSON text, to be saved and checked again. */
export function textOf(history: History): string {
  return JSON.stringify(history, (_, value: unknown) => (value === Infinity ? "never" : value));
}

/**
 * Reads a history that `textOf` wrote. Don't use it for other text, because it checks no fields.
 */
export function historyFrom(text: string): History {
  const revive = (key: string, value: unknown): unknown =>
    key === "returnedAt" && value === "never" ? Infinity : value;
  return JSON.parse(text, revive) as History;
}
