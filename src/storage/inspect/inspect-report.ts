/**
 * What an inspection of a data directory has found (inspect.ts): lines for people, faults, and what
 * could be read.
 */
import type { Checkpoint } from "../checkpoint/checkpoint.ts";
import { isDamage } from "../damage.ts";
import type { Identity } from "../identity.ts";
import type { FoundLog } from "../raft-log/raft-log-recovery.ts";

/** A problem that would stop a start or a read. */
export interface Fault {
  /** Path in the data directory. */
  readonly file: string;
  /** Byte position in the file. */
  readonly position: number;
  readonly what: string;
}

export interface Inspection {
  /** For people: one fact per line. */
  readonly lines: string[];
  readonly faults: Fault[];
  /** For programs: everything that could be read. */
  readonly held: StoredState;
}

/** The state in the directory, apart from the records. Missing or damaged parts are undefined. */
export interface StoredState {
  readonly identity: Identity | undefined;
  readonly checkpoint: Checkpoint | undefined;
  readonly raft: FoundLog | undefined;
}

export class Report implements Inspection {
  readonly lines: string[] = [];
  readonly faults: Fault[] = [];
  held: StoredState = { identity: undefined, checkpoint: undefined, raft: undefined };
  readonly #places = new Set<string>();

  say(line: string): void {
    this.lines.push(line);
  }

  /** Adds a fault, unless there already is one at the same position. */
  fault(file: string, position: number, what: string): void {
    const place = `${String(position)} ${file}`;
    if (this.#places.has(place)) return;
    this.#places.add(place);
    this.faults.push({ file, position, what });
  }

  /** Returns the result of the check. For damage, it adds a fault and returns undefined. */
  async attempt<T>(check: () => T | Promise<T>): Promise<T | undefined> {
    try {
      return await check();
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.fault(error.file, error.position, error.what);
      return undefined;
    }
  }
}
