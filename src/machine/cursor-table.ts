/**
 * Cursors: named places in logs, which readers move forward.
 *
 * A cursor may be claimed. Its holder then has the cursor's epoch, which rises with each claim and
 * release. So a holder that lost its claim without noticing has an old epoch, and can't move the
 * cursor any more. A holder that is silent for too long loses its claim. The leader decides this by
 * its clock, and releases the claim with an entry. Nothing here uses a clock, because the table
 * must be the same on all members.
 *
 * Invariants: a cursor's number is never used again. A cursor is never beyond the end of its log.
 * From format 3 on, a claim has a higher epoch than all claims of deleted cursors.
 */
import type { CursorRow } from "../storage/checkpoint/rows.js";

/** A change of a cursor. Changes from the same turn of the event loop share an entry. */
export type CursorChange =
  | {
      readonly type: "create";
      readonly log: number;
      readonly name: string;
      readonly offset: number;
    }
  /**
   * Moves the cursor forward. A late or repeated move changes nothing. With `from` (format 3), the
   * move is refused if the cursor was set back below that offset.
   */
  | (OfCursor & {
      readonly type: "move";
      readonly offset: number;
      readonly from?: number | undefined;
    })
  /** Moves the cursor forward or back. */
  | (OfCursor & { readonly type: "set"; readonly offset: number })
  | (OfCursor & {
      readonly type: "claim";
      readonly holder: string;
      readonly leaseMs?: number | undefined;
    })
  | (OfCursor & { readonly type: "release" })
  | { readonly type: "delete"; readonly cursor: number };

interface OfCursor {
  readonly cursor: number;
  /** The cursor's current epoch. For `move` and `set`, it's 0 if the cursor has no holder. */
  readonly epoch: number;
}

/** Why a change had no effect. */
export type CursorFault = "unknown" | "taken" | "moved" | "beyond-end";

/** A cursor after its change, or why the change had no effect. */
export interface CursorAnswer {
  /** undefined if there is no such cursor. */
  readonly row: CursorRow | undefined;
  readonly fault?: CursorFault | undefined;
}

/** Moves a cursor together with an append. */
export interface CursorStep {
  readonly cursor: number;
  /** The offset that the cursor must have before the append. */
  readonly from: number;
  readonly to: number;
  /** The epoch of the cursor's claim, or 0 if nobody has claimed it. */
  readonly epoch: number;
}

/** Where a log ends; undefined if there is no such log. */
type EndOf = (log: number) => number | undefined;

export class CursorTable {
  /** Every new claim gets a higher epoch than this. undefined before format 3. */
  epochFloor: number | undefined;
  #nextCursor: number;
  readonly #rows = new Map<number, CursorRow>();
  /** By log and name. */
  readonly #numbers = new Map<string, number>();
  readonly #endOf: EndOf;

  constructor(rows: readonly CursorRow[], nextCursor: number, endOf: EndOf) {
    this.#nextCursor = nextCursor;
    this.#endOf = endOf;
    for (const row of rows) this.#set(row);
  }

  get nextCursor(): number {
    return this.#nextCursor;
  }

  get size(): number {
    return this.#rows.size;
  }

  /** By rising number. */
  rows(): CursorRow[] {
    return [...this.#rows.values()];
  }

  row(cursor: number): CursorRow | undefined {
    return this.#rows.get(cursor);
  }

  find(log: number, name: string): CursorRow | undefined {
    return this.#rows.get(this.#numbers.get(keyOf(log, name)) ?? 0);
  }

  #set(row: CursorRow): void {
    this.#rows.set(row.cursor, row);
    this.#numbers.set(keyOf(row.log, row.name), row.cursor);
  }

  apply(change: CursorChange, movedMs: number): CursorAnswer {
    if (change.type === "create") return this.#create(change, movedMs);
    const row = this.#rows.get(change.cursor);
    if (row === undefined) return { row, fault: "unknown" };
    if (change.type === "delete") {
      this.#delete(row);
      return { row };
    }
    const { epoch } = change;
    if (change.type === "claim" || change.type === "release") {
      if (row.epoch !== epoch) return { row, fault: "taken" };
      if (change.type === "release") return this.#changed({ ...row, epoch: epoch + 1, holder: "" });
      const next = Math.max(epoch, this.epochFloor ?? 0) + 1;
      const { leaseMs: _, ...rest } = row;
      const { holder, leaseMs } = change;
      return this.#changed({
        ...rest,
        epoch: next,
        holder,
        ...(leaseMs !== undefined && { leaseMs }),
      });
    }
    const { offset } = change;
    if (!this.#mayMove(row, epoch)) return { row, fault: "taken" };
    if (change.type === "move" && row.offset < (change.from ?? 0)) return { row, fault: "moved" };
    if (offset > (this.#endOf(row.log) ?? 0)) return { row, fault: "beyond-end" };
    if (change.type === "move" && offset <= row.offset) return { row };
    return this.#changed({ ...row, offset, movedMs });
  }

  #create(
    { log, name, offset }: CursorChange & { readonly type: "create" },
    movedMs: number,
  ): CursorAnswer {
    const known = this.find(log, name);
    if (known !== undefined) return { row: known };
    const end = this.#endOf(log);
    if (end === undefined) return { row: undefined, fault: "unknown" };
    if (offset > end) return { row: undefined, fault: "beyond-end" };
    const cursor = this.#nextCursor;
    this.#nextCursor += 1;
    return this.#changed({ cursor, log, name, offset, epoch: 0, holder: "", movedMs });
  }

  #changed(row: CursorRow): CursorAnswer {
    this.#set(row);
    return { row };
  }

  #delete(row: CursorRow): void {
    if (this.epochFloor !== undefined) this.epochFloor = Math.max(this.epochFloor, row.epoch);
    this.#rows.delete(row.cursor);
    this.#numbers.delete(keyOf(row.log, row.name));
  }

  capture(): { readonly cursors: CursorRow[] } {
    return { cursors: this.rows() };
  }

  dropLog(log: number): void {
    for (const row of this.#rows.values()) if (row.log === log) this.#delete(row);
  }

  /** Why an append can't move a cursor, or undefined if it can. */
  faultOf({ cursor, from, to, epoch }: CursorStep): CursorAnswer | undefined {
    const row = this.#rows.get(cursor);
    if (row === undefined) return { row, fault: "unknown" };
    if (!this.#mayMove(row, epoch)) return { row, fault: "taken" };
    if (row.offset !== from) return { row };
    return to > (this.#endOf(row.log) ?? 0) ? { row, fault: "beyond-end" } : undefined;
  }

  /** Moves a cursor. Call this only if `faultOf` has returned undefined. */
  step({ cursor, to }: CursorStep, movedMs: number): void {
    const row = this.#rows.get(cursor);
    if (row !== undefined) this.#set({ ...row, offset: to, movedMs });
  }

  /**
   * From format 3 on, a cursor without a holder also accepts its own epoch. So a former holder can
   * move it, but only if nobody has claimed it since the release.
   */
  #mayMove({ holder, epoch: current }: CursorRow, epoch: number): boolean {
    if (holder !== "") return epoch === current;
    return epoch === 0 || (epoch === current && this.epochFloor !== undefined);
  }
}

function keyOf(log: number, name: string): string {
  return `${String(log)}/${name}`;
}
