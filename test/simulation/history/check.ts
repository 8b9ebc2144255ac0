/**
 * Compares what clients were told with what the log contains, for simulated and real clusters.
 *
 * Offsets are the order of the operations, so no search is needed (docs/internals/checker.md
 * explains why):
 *
 * - Offsets start at 0, or at the offset to which all nodes have trimmed the log, and have no gaps.
 * All nodes have
 *   the same value at each offset.
 * - An acknowledged value is at its offset and nowhere else, or was there before it was trimmed.
 *   The value of an unknown append is in the log at most once. Values that were rejected or never
 *   sent aren't there.
 * - The values of a batch follow each other, all or none. A conditional append is at its expected
 *   offset.
 * - Attempts with the same producer and sequence left one record and got the same answer. A
 *   producer's records are in the order of their sequences.
 * - Reads returned what the log contains, and nothing contradicts the order in time (order.ts).
 *
 * The check is a pure function. It takes O(n log n) in the number of operations and records.
 */
import type { FinalLog, History, ReadOperation } from "./history.ts";
import { checkOrder } from "./order.ts";
import { nameOf, nameOfRead, quote, Violations } from "./violations.ts";
import type { Violation } from "./violations.ts";
import { logicalWrites } from "./writes.ts";
import type { LogicalWrite, Writes } from "./writes.ts";

/**
 * Returns the violations in a history, a few of each kind. The list is empty if all is well.
 */
export function check(history: History): Violation[] {
  const violations = new Violations();
  const log = checkLogs(history.logs, violations);
  const writes = logicalWrites(history.appends, violations);
  const offsets = checkRecords(log, writes, violations);
  const places = new Map<LogicalWrite, number>();
  for (const write of writes.all) {
    const place = checkWrite(write, { log, offsets, violations });
    if (place !== undefined) places.set(write, place);
  }
  checkProducers(places, violations);
  for (const read of history.reads) checkRead(read, log, violations);
  checkOrder(history, places, violations);
  return violations.list();
}

/**
 * The values of the log by offset. The value at a trimmed offset is the first one reported for it.
 */
class Log {
  readonly startOffset: number;
  readonly #values: (string | undefined)[];

  constructor({ startOffset = 0, records }: FinalLog) {
    this.startOffset = startOffset;
    this.#values = [...Array.from({ length: startOffset }, () => undefined)];
    for (const { value } of records) this.#values.push(value);
  }

  get endOffset(): number {
    return this.#values.length;
  }

  at(offset: number): string | undefined {
    return this.#values[offset];
  }

  /** The records that are in the log. */
  *held(): Generator<readonly [number, string], void, undefined> {
    for (let offset = this.startOffset; offset < this.endOffset; offset += 1) {
      const value = this.at(offset);
      if (value !== undefined) yield [offset, value];
    }
  }

  /** True if the value is at the offset, or may have been there before it was trimmed. */
  accepts(offset: number, value: string): boolean {
    if (offset < this.startOffset) this.#values[offset] ??= value;
    return this.#values[offset] === value;
  }
}

/** Checks that offsets have no gaps and that all logs are equal. Returns the longest log. */
function checkLogs(logs: readonly FinalLog[], violations: Violations): Log {
  let longest: FinalLog | undefined;
  for (const log of logs) {
    const { startOffset = 0 } = log;
    const gap = log.records.findIndex((record, at) => record.offset !== startOffset + at);
    if (gap >= 0) {
      const offset = log.records[gap]?.offset ?? gap;
      violations.add("gap", `${log.node} gives offset ${offset} instead of ${startOffset + gap}`);
    }
    if (longest === undefined || log.records.length > longest.records.length) longest = log;
  }
  if (longest === undefined) {
    violations.add("malformed", "no node's log was read");
    return new Log({ node: "", records: [] });
  }
  const held = longest.records.map((record) => record.value);
  const { node, startOffset = 0 } = longest;
  for (const log of logs) checkEqual(log, { node, startOffset, held }, violations);
  return new Log(longest);
}

function checkEqual(
  { node, startOffset = 0, records, mayLag }: FinalLog,
  longest: { readonly node: string; readonly startOffset: number; readonly held: string[] },
  violations: Violations,
): void {
  const { held } = longest;
  if (startOffset !== longest.startOffset) {
    const starts = `${node} starts at ${startOffset}, ${longest.node} at ${longest.startOffset}`;
    violations.add("divergence", starts);
    return;
  }
  const differs = records.findIndex((record, at) => record.value !== held[at]);
  if (differs >= 0) {
    const [here, there] = [quote(records[differs]?.value), quote(held[differs])];
    violations.add(
      "divergence",
      `offset ${startOffset + differs} is ${here} on ${node}, ${there} on ${longest.node}`,
    );
  }
  if (mayLag !== true && records.length < held.length) {
    violations.add(
      "behind",
      `${node} holds ${records.length} records, ${longest.node} ${held.length}`,
    );
  }
}

/**
 * Checks that each record was sent, wasn't rejected and is there once. Returns the offset of each
 * value.
 */
function checkRecords(
  log: Log,
  { byValue }: Writes,
  violations: Violations,
): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  for (const [offset, value] of log.held()) {
    const write = byValue.get(value);
    const name = write === undefined ? quote(value) : nameOf(write.first);
    const before = offsets.get(value);
    if (before !== undefined) {
      violations.add("duplicate", `${name} is there twice, at ${before} and ${offset}`);
      continue;
    }
    offsets.set(value, offset);
    if (write === undefined) {
      violations.add("stranger", `no client sent ${name}, which is at ${offset}`);
    } else if (write.fate === "rejected") {
      violations.add("rejected-applied", `${name} was rejected, but is at ${offset}`);
    }
  }
  return offsets;
}

interface Held {
  readonly log: Log;
  readonly offsets: ReadonlyMap<string, number>;
  readonly violations: Violations;
}

/** Checks one logical write. Returns the offset of its first value that is in the log. */
function checkWrite(write: LogicalWrite, { log, offsets, violations }: Held): number | undefined {
  const { values, expectedOffset } = write.first;
  let answered: number | undefined;
  for (const attempt of write.attempts) {
    if (attempt.outcome.type !== "ok") continue;
    const { offset } = attempt.outcome;
    const name = nameOf(attempt);
    if (answered !== undefined && answered !== offset) {
      violations.add(
        "unequal-answers",
        `${name} was answered with ${offset}, an earlier attempt with ${answered}`,
      );
    }
    answered ??= offset;
    const missing = values.findIndex((value, at) => !log.accepts(offset + at, value));
    if (missing >= 0) {
      const there = quote(log.at(offset + missing));
      const what = `${name} was acknowledged at ${offset}`;
      violations.add("lost", `${what}; at ${offset + missing} there is ${there}`);
    }
  }
  const held = values.map((value, at) => {
    const offset = offsets.get(value);
    const trimmed =
      (answered ?? Infinity) + at < log.startOffset ? (answered ?? 0) + at : undefined;
    if (trimmed === undefined || offset === undefined) return offset ?? trimmed;
    const name = nameOf(write.first);
    violations.add("duplicate", `${name} was trimmed at ${trimmed}, and is there at ${offset}`);
    return offset;
  });
  const place = held.find((offset) => offset !== undefined);
  if (place === undefined) return undefined;
  if (held.some((offset, at) => offset !== place + at)) {
    const where = held.map((offset) => offset ?? "nowhere").join(", ");
    violations.add("torn-batch", `values of ${nameOf(write.first)} are at ${where}`);
  }
  if (expectedOffset !== undefined && place !== expectedOffset) {
    const name = nameOf(write.first);
    violations.add("condition", `${name} was only for ${expectedOffset}, but is at ${place}`);
  }
  return place;
}

/** Checks that a producer's records are in the order of their sequences. */
function checkProducers(places: ReadonlyMap<LogicalWrite, number>, violations: Violations): void {
  const byProducer = new Map<string, { write: LogicalWrite; sequence: number; place: number }[]>();
  for (const [write, place] of places) {
    const { producer } = write.first;
    if (producer === undefined) continue;
    const list = byProducer.get(producer.id) ?? [];
    list.push({ write, sequence: producer.sequence, place });
    byProducer.set(producer.id, list);
  }
  for (const list of byProducer.values()) {
    list.sort((a, b) => a.sequence - b.sequence);
    for (const [at, { write, place }] of list.entries()) {
      const before = list[at - 1];
      if (before === undefined || before.place < place) continue;
      const names = `${nameOf(write.first)} is at ${place}, before ${nameOf(before.write.first)}`;
      violations.add("producer-order", `${names} at ${before.place}`);
    }
  }
}

/** Compares the answer of a read with the log. order.ts checks its time. */
function checkRead(read: ReadOperation, log: Log, violations: Violations): void {
  const { result, from } = read;
  const name = nameOfRead(read);
  if (read.returnedAt < read.invokedAt) {
    violations.add("malformed", `${name} ends before it begins`);
  }
  if (result.type === "miss") {
    if (result.endOffset > from) {
      violations.add("wrong-read", `${name} missed below the end ${result.endOffset} that it gave`);
    }
    if (result.endOffset > log.endOffset) {
      const ends = `the log ends at ${log.endOffset}`;
      violations.add("wrong-read", `${name} saw the end at ${result.endOffset}; ${ends}`);
    }
    return;
  }
  if (result.offset !== from || result.values.length === 0) {
    violations.add("wrong-read", `${name} was answered from ${result.offset}`);
  }
  const differs = result.values.findIndex((value, at) => !log.accepts(result.offset + at, value));
  if (differs >= 0) {
    const offset = result.offset + differs;
    const [read, held] = [quote(result.values[differs]), quote(log.at(offset))];
    violations.add("wrong-read", `${name} gave ${read} at ${offset}; there is ${held}`);
  }
}
