/**
 * Says how far each log of a stopped node reaches, from its checkpoint and the entries after it.
 *
 * It applies nothing, so it can't know which appends are repeats or will be refused. It counts them
 * all, and its results are upper limits.
 */
import type { CleaningChange } from "../machine/cleaning-table.js";
import { decodeCommand, decodeParts } from "../machine/command.js";
import { LogTable } from "../machine/log-table.js";
import type { LogChanges } from "../machine/log-table.js";
import type { Entry } from "../raft/index.js";
import type { Checkpoint, LogState } from "../storage/checkpoint/checkpoint.js";
import { blockBytes } from "../storage/disk/disk-space.js";
import { EntryError, kindNameOf } from "../storage/entry-error.js";
import { frameBytes, frameKinds, hasRecords, readHeader } from "../storage/frame.js";

/** How far a log reaches on one node. */
export interface Reach {
  readonly startOffset: number;
  /** The offset after the last record that was certainly committed. */
  readonly endOffset: number;
  /**
   * The offset after the last record if every entry in the Raft log is applied. It's an upper
   * limit, because repeated and refused appends take no offsets.
   */
  readonly endOffsetMax: number;
}

export interface NamedReach extends Reach {
  readonly name: string;
  readonly id: number;
}

const newLog: LogState = { segments: [], startOffset: 0, endOffset: 0 };

export class HeldLogs {
  readonly #table: LogTable;
  /** By number. */
  readonly #states: Map<number, LogState>;
  /** Records after the checkpoint, by the number of their log. */
  readonly #added = new Map<number, number>();
  readonly #starts = new Map<number, number>();
  #frameBytes = 0;

  constructor(checkpoint: Checkpoint) {
    this.#table = new LogTable(checkpoint.named);
    this.#states = new Map(checkpoint.named?.logs.map(({ row, state }) => [row.log, state]));
    this.#states.set(0, checkpoint);
  }

  /** Counts the next entry after the checkpoint. @throws EntryError */
  note({ index, data }: Entry): void {
    try {
      this.#note(data);
    } catch (error) {
      throw new EntryError(index, kindNameOf(data), error);
    }
  }

  /** Takes the starts from the state after the entries. How far a trim goes depends on queues. */
  trimAs(state: Checkpoint): void {
    this.#starts.set(0, state.startOffset);
    for (const log of state.named?.logs ?? []) this.#starts.set(log.row.log, log.state.startOffset);
  }

  #note(frame: Buffer): void {
    const header = readHeader(frame, 0);
    if (header === undefined) return;
    if (hasRecords(header)) {
      for (const { log, count, records } of decodeParts(frame, header))
        this.#add(log, count, records);
    } else if (header.kind === frameKinds.cleaning) {
      for (const change of decodeCommand(frame, header) as readonly CleaningChange[]) {
        // The rewrite of evicted segments writes no file.
        if (change.type !== "rewrite" || change.stored !== undefined) continue;
        this.#frameBytes += change.result.bytes + 2 * blockBytes;
      }
    } else if (header.kind === frameKinds.logs) {
      this.#table.apply(decodeCommand(frame, header) as LogChanges);
    }
  }

  #add(log: number, count: number, records: Buffer): void {
    this.#added.set(log, (this.#added.get(log) ?? 0) + count);
    this.#frameBytes += frameBytes(0, records.length);
  }

  get default(): Reach {
    return this.#reachOf(0);
  }

  /** The named logs that exist after the last entry, by rising number. */
  get named(): NamedReach[] {
    return Array.from(this.#table.rows(), ({ name, log }) => ({
      name,
      id: log,
      ...this.#reachOf(log),
    }));
  }

  #reachOf(log: number): Reach {
    const saved = this.#states.get(log) ?? newLog;
    const startOffset = this.#starts.get(log) ?? saved.startOffset;
    const endOffsetMax = saved.endOffset + (this.#added.get(log) ?? 0);
    return { startOffset, endOffset: Math.max(saved.endOffset, startOffset), endOffsetMax };
  }

  /** The disk space that applying the entries takes. Each log may need a directory and a file. */
  get neededBytes(): number {
    return this.#frameBytes + this.#added.size * 2 * blockBytes;
  }
}
