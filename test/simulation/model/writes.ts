/**
 * All appends of a run, and the promises that hold for each of them: it is in the log that was
 * meant, whole, at most once and only if its conditions were met, and its `outcome` is true.
 */
import type { AppendOptions } from "../../../src/client/grpc/produce/producer.ts";
import { isRefused } from "./call.ts";
import type { Call } from "./call.ts";
import type { Handle } from "./handle.ts";
import type { Ledger, TrueRecord } from "./ledger.ts";
import { Order } from "./order.ts";
import type { Program } from "./program.ts";
import { isEventLog } from "./queues/plan.ts";
import { markedValue } from "./removal/names.ts";
import type { World } from "../world.ts";

/** One append as the program means it. Its values are unique in the run. */
export interface Write extends Pick<AppendOptions, "expectedOffset" | "ifUnchanged"> {
  readonly handle: Handle;
  /** When the program made it, by a wall clock that is right. */
  readonly madeMs: number;
  readonly records: readonly { readonly value: string; readonly key?: string }[];
  /** The id that the program gave to the producer. Only such an append can be repeated. */
  readonly producer?: string;
  /** The first call, and its repeats. */
  readonly calls: Call<{ readonly offset: number } | undefined>[];
}

export type WriteConditions = Pick<Write, "expectedOffset" | "ifUnchanged" | "producer">;

/** Errors which say that the cluster has judged an append and found a condition unmet. */
const verdicts = new Set(["key-changed", "expected-offset-mismatch", "cursor-moved"]);

/** Returns the conditions that an append has. A client refuses one that is `undefined`. */
export function conditionsOf({ expectedOffset, ifUnchanged }: Write) {
  return {
    ...(expectedOffset !== undefined && { expectedOffset }),
    ...(ifUnchanged && { ifUnchanged }),
  };
}

export class Writes {
  readonly all: Write[] = [];
  readonly order = new Order();
  /** Lets a feature send an append in its own way. Returns undefined if it leaves it alone. */
  reroute?: (program: Program, write: Write, options: AppendOptions) => Promise<Call> | undefined;
  readonly #world: World;
  readonly #ledger: Ledger;
  readonly #namedMax: number;
  readonly #otherValues: string[] = [];
  #valueCount = 0;

  /** @param namedMax How many producers with an id the cluster remembers. */
  constructor(world: World, ledger: Ledger, namedMax: number) {
    this.#world = world;
    this.#ledger = ledger;
    this.#namedMax = namedMax;
  }

  /** Makes an append with one record for each key. Spaces fill the last value up to `bytes`. */
  make(
    handle: Handle,
    keys: readonly (string | undefined)[],
    terms: WriteConditions = {},
    bytes = 0,
  ): Write {
    const isMarked = this.#world.plan.model?.removal !== undefined;
    const records = keys.map((key, nth) => {
      this.#valueCount += 1;
      const name = isMarked ? markedValue(this.#valueCount) : `v${this.#valueCount}`;
      const value = nth === keys.length - 1 ? name.padEnd(bytes) : name;
      return { value, ...(key === undefined ? {} : { key }) };
    });
    const write = { ...terms, handle, records, madeMs: this.#ledger.wallMs, calls: [] };
    this.all.push(write);
    return write;
  }

  /** Notes values that a feature appends and checks by itself. */
  expect(values: readonly string[]): void {
    this.#otherValues.push(...values);
  }

  /** Sends an append through its log's object, and checks the answer. */
  async send(program: Program, write: Write, options: AppendOptions = {}): Promise<Call> {
    const { handle, records } = write;
    const terms = { ...options, ...conditionsOf(write) };
    // Rows that aren't awaited give a result something to overtake.
    const rowCount = options.after !== undefined && program.random.chance(0.1) ? 2 : 0;
    const rows = Array.from({ length: rowCount }, async () =>
      this.send(program, this.make(handle, [undefined])),
    );
    this.order.note(write, options);
    const rerouted = this.reroute?.(program, write, options);
    if (rerouted !== undefined) this.order.setApart(write);
    const sent = rerouted ?? this.follow(program, write, handle.api.produceBatch(records, terms));
    const [call] = await Promise.all([sent, ...rows]);
    // With `after`, the missing log may be the cursor's.
    if (options.after === undefined) handle.checkError(call);
    return call;
  }

  /** Checks the answer to a call that sends an append in another way. */
  async follow(program: Program, write: Write, work: Promise<{ offset: number }>): Promise<Call> {
    const call = program.begin(nameOf(write), work);
    write.calls.push(call);
    await call.ended;
    this.check(write);
    return call;
  }

  /** Returns the first record of each copy of an append in any log. */
  copiesOf({ records: [first] }: Write): readonly TrueRecord[] {
    return this.#ledger.byValue.get(first?.value ?? "") ?? [];
  }

  judge(): void {
    const pair = this.order.findOvertaking(this);
    if (pair !== undefined)
      this.#violate("producer-order", pair[0], `has passed ${nameOf(pair[1])}`);
    for (const write of this.all) this.check(write);
    if (this.#world.wallClocks.areTrusted) for (const write of this.all) this.#checkTime(write);
    const sent = new Set(this.all.flatMap(({ records }) => records.map(({ value }) => value)));
    for (const value of this.#otherValues) sent.add(value);
    const [stranger] =
      [...this.#ledger.byValue].find(
        ([value, [first]]) =>
          !sent.has(value) &&
          first !== undefined &&
          first.kind !== "erasure" &&
          !isEventLog(first.log),
      ) ?? [];
    if (stranger !== undefined) this.#world.violate("stranger", `nobody sent ${stranger}`);
  }

  /** Checks an append against what has happened so far. */
  check(write: Write): void {
    const copies = this.copiesOf(write);
    for (const copy of copies) this.#checkPlace(write, copy);
    for (const { answer, error } of write.calls) {
      const offset = error?.outcome === "applied" ? error.fields["offset"] : answer?.value?.offset;
      if (offset === undefined || copies.some((copy) => copy.offset === offset)) continue;
      this.#violate("lost", write, `was acknowledged at ${JSON.stringify(offset)}`);
    }
    const [first] = copies;
    if (first === undefined || this.mayBeForgotten(write)) return;
    if (copies.length > 1) this.#violate("duplicate", write, "was appended twice");
    if (write.calls.every(isRefused)) this.#violate("rejected-applied", write, "was refused");
    const denial = write.calls.find(
      (call) => first.at < call.beganAt && isRefused(call) && verdicts.has(call.error?.code ?? ""),
    );
    if (denial === undefined) return;
    this.#violate("rejected-applied", write, `got ${denial.error?.code ?? ""} for its repeat`);
  }

  /** Delays and retention count from a record's timestamp, so it must be the right time. */
  #checkTime(write: Write): void {
    for (const { timestampMs, wallMs } of this.copiesOf(write)) {
      const errorMs = timestampMs - Math.min(Math.max(timestampMs, write.madeMs), wallMs);
      if (Math.abs(errorMs) <= this.#world.wallClocks.slackMs) continue;
      this.#violate("times", write, `has a timestamp that is off by ${errorMs} ms`);
    }
  }

  #checkPlace(write: Write, { log, offset }: TrueRecord): void {
    const { handle, records, expectedOffset = offset } = write;
    handle.used(log, nameOf(write));
    const isWhole = records.every(({ key, value }, nth) => {
      const held = log.records[offset + nth];
      return held?.value === value && held.key === key;
    });
    if (!isWhole) this.#violate("torn-batch", write, "isn't whole");
    if (expectedOffset !== offset) this.#violate("condition", write, `expected ${expectedOffset}`);
  }

  /**
   * Returns true if so many other producers with an id have appended that the cluster may have
   * forgotten this append before its last try. The client's own producers have no such excuse.
   */
  mayBeForgotten(write: Write): boolean {
    const copies = this.copiesOf(write);
    const [first] = copies;
    if (write.producer === undefined || first === undefined) return false;
    const ends = [...write.calls.map(({ endedAt }) => endedAt), ...copies.map(({ at }) => at)];
    const untilAt = Math.max(...ends);
    const rows = this.all.flatMap((other) =>
      this.copiesOf(other)
        .filter(
          ({ index, at }) => other.producer !== undefined && index >= first.index && at <= untilAt,
        )
        .map(({ log }) => `${log.id} ${other.producer ?? ""}`),
    );
    return new Set(rows).size > this.#namedMax;
  }

  #violate(promise: string, write: Write, what: string): never {
    const places = this.copiesOf(write).map(
      ({ log, offset, at }) => `at ${offset} of ${String(log)} since step ${at}`,
    );
    const where = places.join(", and ") || "in no log";
    return this.#world.violate(promise, `${nameOf(write)} ${what}; it is ${where}`);
  }
}

/** Describes an append for the trace and for failures. */
export function nameOf({ handle, records, calls: _, madeMs: _madeMs, ...terms }: Write): string {
  const values = records.map(({ key, value }) =>
    (key === undefined ? value : `${key}=${value}`).trimEnd(),
  );
  return `append of ${values.join(" ")} ${JSON.stringify(terms)} through ${String(handle)}`;
}
