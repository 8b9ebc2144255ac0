/**
 * Passes committed entries to the state machine in order, and each entry only once. An entry is
 * taken from the core's memory if it is still there. Other entries are read from disk, up to 1 MiB
 * at a time.
 *
 * The applier waits while the commit log still has too much to write to its files, while a rewrite
 * is waiting for disk space (cleaning/rewrite-space.ts), and while a snapshot is being installed.
 *
 * Invariant: an entry that was read from disk is only applied if the log still has an entry with
 * the same index and term. The entry may have been truncated during the read, and another one
 * committed at its index.
 */
import type { Clock, Timer } from "../common/clock.ts";
import type { Entry, Raft } from "../raft/index.ts";
import type { Applied, Input, StateMachine } from "../state-machine/state-machine.ts";
import type { CommitLogs } from "../storage/commit-log/commit-logs.ts";

export interface ApplierParts {
  readonly raft: Pick<Raft, "entry" | "termAt">;
  readonly logs: Pick<CommitLogs, "isBehind" | "hasTrimmed">;
  /** Returns false while the entry must wait for disk space. */
  readonly admits?: (entry: Entry) => boolean;
  readonly clock: Clock;
  /** Reads durable entries from an index on. Returns none if the log no longer has them. */
  readonly read: (from: number, bytesMax: number) => Promise<Entry[]>;
  /** Called when an entry has been applied. */
  readonly onEntry: (entry: Entry, applied: Applied) => void;
  /** Called when an entry has moved the start of a log, or deleted a log. */
  readonly onTrimmed: () => void;
  /** Called once for all entries that were applied together. */
  readonly onApplied: () => void;
  readonly onFailed: (error: Error) => void;
}

const spaceRetryMs = 10;
const readBytesMax = 1024 * 1024;

export class Applier {
  readonly #parts: ApplierParts;
  #machine: StateMachine;
  /** Everything up to here is committed. */
  #commitIndex: number;
  /** Entries that were read from disk but aren't applied yet, in reverse order for `pop()`. */
  #read: Entry[] = [];
  #isReading = false;
  #isPaused = false;
  #isStopped = false;
  #behindTimer: Timer | undefined;

  constructor(machine: StateMachine, parts: ApplierParts) {
    this.#parts = parts;
    this.#machine = machine;
    this.#commitIndex = machine.appliedIndex;
  }

  get machine(): StateMachine {
    return this.#machine;
  }

  /** Applies what is committed, as much as possible at once. */
  committed(index: number): void {
    this.#commitIndex = index;
    this.#apply();
  }

  /** Stops applying until `resume`. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#apply();
  }

  /** Switches to the state machine of a snapshot that was just installed. */
  replace(machine: StateMachine): void {
    this.#machine = machine;
    this.#commitIndex = Math.max(this.#commitIndex, machine.appliedIndex);
  }

  stop(): void {
    this.#isStopped = true;
    this.#behindTimer?.cancel();
  }

  #apply(): void {
    try {
      this.#applyHeld();
    } catch (error) {
      this.#parts.onFailed(error as Error);
    }
  }

  #applyHeld(): void {
    if (this.#isReading || this.#isStopped || this.#isPaused) return;
    const from = this.#machine.appliedIndex;
    while (this.#machine.appliedIndex < this.#commitIndex) {
      if (this.#parts.logs.isBehind) {
        this.#applyLater(1);
        break;
      }
      const entry = this.#nextEntry();
      if (entry === undefined) {
        void this.#applyFromDisk();
        break;
      }
      if (this.#parts.admits?.(entry) === false) {
        this.#applyLater(spaceRetryMs);
        break;
      }
      this.#read.pop();
      this.#applyEntry(entry);
    }
    if (this.#machine.appliedIndex > from) this.#parts.onApplied();
  }

  #applyLater(delayMs: number): void {
    this.#behindTimer ??= this.#parts.clock.setTimer(delayMs, () => {
      this.#behindTimer = undefined;
      this.#apply();
    });
  }

  async #applyFromDisk(): Promise<void> {
    this.#isReading = true;
    const machine = this.#machine;
    // If a snapshot is installed during the read, ignore the read's entries and any error.
    const isCurrent = (): boolean => !this.#isPaused && this.#machine === machine;
    try {
      const entries = await this.#parts.read(machine.appliedIndex + 1, readBytesMax);
      if (isCurrent() && !this.#isStopped) {
        if (entries.length === 0) throw new Error("a committed entry is no longer in the log");
        this.#read = entries.toReversed();
      }
    } catch (error) {
      if (isCurrent()) this.#parts.onFailed(error as Error);
    } finally {
      this.#isReading = false;
    }
    this.#apply();
  }

  #nextEntry(): Entry | undefined {
    const { raft } = this.#parts;
    const index = this.#machine.appliedIndex + 1;
    const read = this.#read.at(-1);
    // The entry may have been truncated in the meantime, and another one committed at its index.
    if (read?.index === index && raft.termAt(index) === read.term) return read;
    if (read !== undefined) this.#read = [];
    return raft.entry(index);
  }

  #applyEntry(entry: Entry): void {
    const { logs, onEntry, onTrimmed } = this.#parts;
    const applied = this.#machine.apply(inputOf(entry));
    onEntry(entry, applied);
    if ((applied.changed?.length ?? 0) > 0 && logs.hasTrimmed) onTrimmed();
  }
}

/** An entry in the form that the state machine takes. */
export function inputOf(entry: Entry): Input {
  const { index, term } = entry;
  switch (entry.kind) {
    case "noop":
      return { index, term, kind: "noop" };
    case "configuration": {
      const configuration = JSON.stringify(entry.configuration);
      return { index, term, kind: "configuration", configuration };
    }
    case "command":
      return { index, term, kind: "command", frame: entry.data };
  }
}
