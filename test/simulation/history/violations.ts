/**
 * The kinds of violations in a history, and the list of those that were found.
 *
 * One fault often has thousands of consequences. So the list keeps a few of each kind and counts
 * the rest, and no kind hides another.
 */
import type { AppendAttempt, ReadOperation } from "./history.ts";

export type ViolationKind =
  /** The history is invalid, which is a fault of the test itself. */
  | "malformed"
  /** The offsets of a node's log have gaps. */
  | "gap"
  /** Two nodes have different values at one offset. */
  | "divergence"
  /** A node that must be up to date has fewer records than another one. */
  | "behind"
  /** An acknowledged value isn't at its offset. */
  | "lost"
  /** A value is in the log more than once. */
  | "duplicate"
  /** A rejected write is in the log. */
  | "rejected-applied"
  /** The log contains a value that no client sent. */
  | "stranger"
  /** Only part of a batch is in the log, or something is in between. */
  | "torn-batch"
  /** A conditional append took effect at another offset. */
  | "condition"
  /** Attempts of one logical write were answered with different offsets. */
  | "unequal-answers"
  /** A producer's writes aren't in the order of their sequences. */
  | "producer-order"
  /** The order of the log contradicts the order in time. */
  | "real-time"
  /** A linearizable read missed something that was known before it began. */
  | "stale-read"
  /** A read returned a value, an offset or an end that the log never had. */
  | "wrong-read";

export interface Violation {
  readonly kind: ViolationKind;
  /** A sentence that names the operations. */
  readonly message: string;
}

const keptOfKind = 5;

export class Violations {
  readonly #list: Violation[] = [];
  readonly #counts = new Map<ViolationKind, number>();

  add(kind: ViolationKind, message: string): void {
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    if (count <= keptOfKind) this.#list.push({ kind, message });
  }

  /** The violations that were kept, and a line for each kind that had more. */
  list(): Violation[] {
    const more = [...this.#counts]
      .filter(([, count]) => count > keptOfKind)
      .map(([kind, count]) => ({ kind, message: `and ${count - keptOfKind} more of this kind` }));
    return [...this.#list, ...more];
  }
}

export function quote(value: string | undefined): string {
  return value === undefined ? "nothing" : JSON.stringify(value.slice(0, 60));
}

/** Describes an attempt: its client, number, values and times. */
export function nameOf(append: AppendAttempt): string {
  const { client, attempt, values, invokedAt, returnedAt, producer } = append;
  const what = values.length === 1 ? quote(values[0]) : `${quote(values[0])} … (${values.length})`;
  const by = producer === undefined ? "" : ` as ${producer.id}/${producer.sequence}`;
  return `append ${client}#${attempt} of ${what}${by} [${spanOf(invokedAt, returnedAt)}]`;
}

/** Describes a read. */
export function nameOfRead(read: ReadOperation): string {
  const { client, node, from, consistency, invokedAt, returnedAt } = read;
  return `${consistency} read ${client} of ${from} on ${node} [${spanOf(invokedAt, returnedAt)}]`;
}

function spanOf(invokedAt: number, returnedAt: number): string {
  const end = returnedAt === Infinity ? "never" : rounded(returnedAt);
  return `${rounded(invokedAt)} to ${end}`;
}

function rounded(time: number): string {
  return String(Math.round(time * 1000) / 1000);
}
