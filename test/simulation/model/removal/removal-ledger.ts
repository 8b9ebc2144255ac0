/** The ledger's part for compaction and erasure: what rewrites remove, and who must wipe a disk. */
import type { Configuration } from "../../../../src/raft/index.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import type { Rewrite } from "../../../../src/storage/commit-log/cleaning/segment-rewrites.ts";
import { segmentId, segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import type { Moment, TrueRecord } from "../ledger.ts";
import type { QueueLedgerParts } from "../queues/queue-ledger.ts";

export class RemovalLedger {
  /** How many records have been removed. */
  count = 0;
  readonly givenUp: TrueRecord[] = [];
  /** Called with the records that an entry has removed. It must not throw. */
  onRemoved: (records: readonly TrueRecord[]) => void = () => undefined;
  /** Called if an entry says that the disks or the bucket are clean. It must not throw. */
  onWiped: (state: Checkpoint) => void = () => undefined;
  /** Called when the first node starts a wipe, or a rewrite of these files. It must not throw. */
  onWork: (inputs: readonly string[]) => void = () => undefined;
  readonly #parts: QueueLedgerParts;
  /** Oldest first. */
  readonly #members: { readonly index: number; readonly ids: readonly string[] }[] = [];
  /** The entry of each rewrite, by log and generation. */
  readonly #indexes = new Map<string, number>();
  #removed: TrueRecord[] = [];
  #wipedIndex = 0;
  #cleanIndex = 0;

  constructor(parts: QueueLedgerParts) {
    this.#parts = parts;
  }

  /** Watches all commit logs of this process. @returns A function that ends the watch. */
  watch(): () => void {
    const logs = CommitLogs.prototype;
    const rewrite = Reflect.get(logs, "rewrite");
    const note = this.#noteRewrite.bind(this);
    logs.rewrite = function (log, change) {
      const isApplied = rewrite.call(this, log, change);
      if (isApplied) note(log, change);
      return isApplied;
    };
    return () => void (logs.rewrite = rewrite);
  }

  #noteRewrite(log: number, { inputs, runs, result, lost }: Rewrite): void {
    const moment = this.#parts.moment();
    if (moment === undefined) return;
    this.#indexes.set(`${log} ${result.generation}`, moment.index);
    this.onWork(inputs.map(([base, generation]) => segmentPath(segmentId(log, base, generation))));
    const { records } = this.#parts.logOf(log);
    let offset = inputs[0]?.[0] ?? 0;
    for (const [nth, count] of runs.entries()) {
      const run = records.slice(offset, offset + count);
      offset += count;
      if (nth % 2 === 0) continue;
      for (const record of run.filter(({ removed }) => removed === undefined)) {
        record.removed = moment;
        // bucket/accept-damage.ts checks the records that an operator gives up.
        if (lost === undefined) this.#removed.push(record);
        else this.givenUp.push(record);
      }
    }
  }

  /** Call this after the first node has applied an entry. */
  noteEntry(state: Checkpoint): void {
    const { configurationIndex: index, configuration, wipes, bucket } = state;
    const { cleanIndex = 0 } = bucket ?? {};
    if (index > (this.#members.at(-1)?.index ?? 0)) {
      const { voters, learners } = JSON.parse(configuration) as Configuration;
      this.#members.push({ index, ids: [...voters, ...learners].map(({ id }) => id) });
    }
    this.count += this.#removed.length;
    if (this.#removed.length > 0) this.onRemoved(this.#removed);
    this.#removed = [];
    const isWiped = (wipes?.doneIndex ?? 0) > this.#wipedIndex;
    if (isWiped || cleanIndex > this.#cleanIndex) this.onWiped(state);
    this.#cleanIndex = cleanIndex;
    if (wipes?.index === state.appliedIndex) this.onWork([]);
    this.#wipedIndex = wipes?.doneIndex ?? 0;
  }

  /** The index of the entry that has made a rewritten segment. */
  indexOf({ log, generation = 0 }: SegmentRef): number {
    return this.#indexes.get(`${log} ${generation}`) ?? 0;
  }

  /** True if a node has been a member all the time since an entry. */
  isMemberSince(id: string, { index }: Moment): boolean {
    return this.#members
      .filter((_, nth) => (this.#members[nth + 1]?.index ?? Infinity) > index)
      .every(({ ids }) => ids.includes(id));
  }
}
