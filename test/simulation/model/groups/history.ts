/**
 * What the consumers of a shared cursor have got and done, and the promises about that. The checks
 * know keys, and nothing about shards.
 *
 * - Two consumers never work on a key at once, unless one of them has lost its lease.
 * - A finished record isn't delivered again, unless an operator has rewound the cursor.
 * - The output has each key's records once and in order, and their epochs never fall.
 * - In the end, every record is done, or was skipped by an operator or by retention.
 */
import type { Scene } from "../feature.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";

interface Delivered {
  readonly offset: number;
  readonly key: string | undefined;
  readonly epoch: number;
}

/** An operator's move of the whole group. */
interface GroupMove {
  readonly index: number;
  readonly offset: number;
  readonly canGoBack: boolean;
}

/** Records without a key have no order. */
function keyOf({ key, offset }: Pick<Delivered, "key" | "offset">): string {
  return key ?? `offset ${offset}`;
}

export class GroupHistory {
  readonly #scene: Scene;
  readonly #moves: GroupMove[] = [];
  /** The epochs of the shares that the cluster has ended, and the highest one before a restore. */
  readonly #expired = new Set<number>();
  #restoredEpoch = 0;
  #epoch = 0;
  /** The highest epoch at the last rewind. */
  #rewoundEpoch = 0;
  /** By key: the epochs of the handlers that work on it. */
  readonly #working = new Map<string, Set<number>>();
  /** By offset: the epoch in which the cluster has confirmed that the record is done. */
  readonly #finished = new Map<number, number>();
  readonly #delivered = new Set<number>();
  #outputCount = 0;

  constructor(scene: Scene) {
    const { ledger } = scene;
    this.#scene = scene;
    ledger.cursorWatchers.push((change, { row, fault }) => {
      if (fault !== undefined) return;
      this.#epoch = Math.max(this.#epoch, row?.epoch ?? 0);
      if (change.type === "leave" && change.epoch > 0) this.#expired.add(change.epoch);
      if (change.type === "set") this.#rewoundEpoch = this.#epoch;
      if (
        change.type === "set" ||
        change.type === "create" ||
        (change.type === "move" && change.isOfAll)
      ) {
        const index = ledger.state.appliedIndex + 1;
        this.#moves.push({ index, offset: change.offset, canGoBack: change.type === "set" });
      }
      scene.world.count(`changes of a shared cursor: ${change.type}`);
    });
    ledger.clusterWatchers.push(() => (this.#restoredEpoch = this.#epoch));
  }

  /** Notes that a handler has got these records. @returns A function to call when it ends. */
  begin(records: readonly Delivered[]): () => void {
    const { world } = this.#scene;
    const isLost = (epoch: number): boolean =>
      this.#expired.has(epoch) || epoch <= this.#restoredEpoch;
    for (const { offset, key, epoch } of records) {
      const working = this.#working.get(keyOf({ key, offset })) ?? new Set();
      const other = [...working].find((one) => one !== epoch && !isLost(one) && !isLost(epoch));
      if (other !== undefined)
        world.fail("group-overlap", `the epochs ${other} and ${epoch} both work on ${key}`);
      const doneIn = this.#finished.get(offset) ?? Infinity;
      if (doneIn < epoch && doneIn > this.#rewoundEpoch)
        world.fail("group-repeat", `epoch ${epoch} gets offset ${offset}, which is done`);
      this.#working.set(keyOf({ key, offset }), working.add(epoch));
      this.#delivered.add(offset);
    }
    world.count("records for shared consumers", records.length);
    return () => {
      for (const record of records) this.#working.get(keyOf(record))?.delete(record.epoch);
    };
  }

  finished(records: readonly Delivered[]): void {
    for (const { offset, epoch } of records) this.#finished.set(offset, epoch);
  }

  /** Returns the record to append for an input record. Each call makes a unique value. */
  outputOf({ offset, epoch }: Delivered): { readonly value: string } {
    const value = `${offset} ${epoch} ${(this.#outputCount += 1)}`;
    this.#scene.writes.expect([value]);
    return { value };
  }

  /** Replays the output and the operator's moves in the order of the Raft log. */
  judgeOutput(input: TrueLog, output: TrueLog, endOffset: number): void {
    const { world } = this.#scene;
    const nexts = new Map(input.records.map((record) => [keyOf(record), 0]));
    const epochs = new Map<string, number>();
    const moves = [...this.#moves];
    const applyUpTo = (index: number): void => {
      for (let move = moves[0]; move !== undefined && move.index <= index; move = moves[0]) {
        for (const [key, next] of nexts)
          nexts.set(key, move.canGoBack ? move.offset : Math.max(next, move.offset));
        moves.shift();
      }
    };
    /** The first record of a key that has no output yet, and that retention hadn't deleted. */
    const dueOf = (key: string, index: number): TrueRecord | undefined => {
      const start = input.trims.findLast((trim) => trim.index <= index)?.startOffset ?? 0;
      const from = Math.max(start, nexts.get(key) ?? 0);
      return input.records.slice(from).find((record) => keyOf(record) === key);
    };
    for (const { value, index } of output.records) {
      applyUpTo(index);
      const [offset = 0, epoch = 0] = value.split(" ").map(Number);
      const key = keyOf(input.records[offset] ?? { offset, key: undefined });
      const due = dueOf(key, index)?.offset ?? Infinity;
      if (offset < (nexts.get(key) ?? 0) || offset > due)
        world.violate("exactly-once", `the output has offset ${offset} of ${key}, not ${due}`);
      if (epoch < (epochs.get(key) ?? 1))
        world.violate("epoch", `the epoch of ${key} fell to ${epoch} at offset ${offset}`);
      nexts.set(key, offset + 1);
      epochs.set(key, epoch);
    }
    applyUpTo(Infinity);
    for (const key of nexts.keys()) {
      const due = dueOf(key, Infinity)?.offset ?? Infinity;
      if (due < endOffset) world.violate("skipped", `offset ${due} of ${key} has no output`);
    }
  }

  judgeDeliveries(input: TrueLog, endOffset: number): void {
    const from = Math.max(input.startOffset, ...this.#moves.map(({ offset }) => offset));
    for (let offset = from; offset < endOffset; offset += 1) {
      if (!this.#delivered.has(offset))
        this.#scene.world.violate("skipped", `no consumer has got offset ${offset}`);
    }
  }
}
