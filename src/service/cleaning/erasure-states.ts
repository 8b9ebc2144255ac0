/**
 * Reports the progress of erasures, and what each one is waiting for.
 *
 * The replicated state records the current step. Only the leader knows what blocks it.
 */
import { erasureStates } from "../../common/api/cleaning/removal.ts";
import type { Erasure } from "../../common/api/cleaning/removal.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import { lostButInBackup } from "../bucket/last-copies.ts";
import type { Deadlines } from "./deadlines.ts";
import { ResultLog, resultLogsOf, resultsLeftIn } from "./erased-results.ts";
import type { Eraser } from "./eraser.ts";
import type { WipeCoordinator } from "./wipe-coordinator.ts";

/** Keeps a page of a thousand erasures small. */
const cursorNamesMax = 10;

/** What only a leader knows. */
export interface LeaderView {
  readonly eraser: Eraser;
  readonly wipes: WipeCoordinator;
  readonly deadlines: Deadlines;
  readonly keepsVersions: () => boolean;
}

/** The erasures of a log that aren't done. */
export interface ErasingFacts {
  readonly log: string;
  readonly pending: number;
  readonly valuesRemoved: number;
  /** How long the oldest step is overdue, and what it waits for. Only the leader knows. */
  readonly stuckMs: number;
  readonly waitsFor: readonly string[];
  readonly isGathering?: true;
  /** Set once for each topic that refuses further erasures. */
  readonly isFull?: true;
}

/** What keeps older objects in the bucket until an operator acts. */
function obstaclesIn(replica: Replica): string[] {
  const notes = replica.state.bucket.state?.notes;
  const { names = [] } = notes?.strangers ?? {};
  const others = names.map(
    (name) => `the removal of ${name}, which a copy of this cluster may have written`,
  );
  const lost = lostButInBackup(replica, notes);
  if (lost === undefined) return others;
  const why = "because the backup may have its last copy (see restore --local)";
  return [...others, `the repair of the lost ${lost} (or proglog logs accept-damage), ${why}`];
}

/** The step that an erasure needs for its next state, and since when that is due. */
function nextStep(
  { state: { cleaning, bucket } }: Replica,
  { eraser, wipes, deadlines }: LeaderView,
  row: ErasureRow,
  obstacles: readonly string[],
): { readonly waitsFor: readonly string[]; readonly sinceMs: number } {
  const state = cleaning.stateOf(row);
  const step = state === "pending" ? row.removed : row.purged;
  if (state === "done") return { waitsFor: [], sinceMs: Infinity };
  if (step !== undefined && step.index < cleaning.wipes.doneIndex) {
    const isKept = bucket.state?.journal !== undefined;
    const what = isKept ? "the expiry of the older backups" : "the deletion of the older objects";
    // That takes days, and a bucket that fails has findings of its own.
    return { waitsFor: [`${what} in the bucket`, ...obstacles], sinceMs: Infinity };
  }
  if (step !== undefined) {
    const isOrdered = cleaning.wipes.index > step.index;
    const wipe = isOrdered
      ? "the wipe of the members' disks"
      : "the next wipe of the members' disks";
    const waitsFor =
      isOrdered && wipes.laggards.length > 0 ? wipes.laggards : [wipe, ...wipes.laggards];
    return { waitsFor, sinceMs: deadlines.believed(step.atMs) };
  }
  const sinceMs = state === "pending" ? deadlines.believed(row.atMs) : eraser.expiryOf(row);
  if (sinceMs > deadlines.nowMs()) {
    return { waitsFor: [`the tombstone's expiry at ${timeText(sinceMs)}`], sinceMs };
  }
  const what = `the removal of ${state === "pending" ? "the key's records" : "the tombstone"}`;
  const error = eraser.errorOf(row.log);
  return {
    waitsFor: [error === undefined ? what : `${what}, which is failing: ${error}`],
    sinceMs,
  };
}

/** The other logs in which an erasure of this log's key begins too. */
function erasedWith(state: Replica["state"], log: number): number[] {
  const { logTable } = state;
  const logs = new Set([log, ...logTable.partitionsOf(log)]);
  // This loop also visits the logs that it adds, because results can be jobs.
  for (const one of logs) for (const results of resultLogsOf(state, one)) logs.add(results);
  const all = [...logs].flatMap((one) => [one, ...logTable.eventLogsOf(one)]);
  return all.filter((one) => one !== log);
}

/** The copies that none of a log's erasures is sure to reach. */
function remainsOf({ state }: Replica, view: LeaderView, jobs: number): string[] {
  const logs = new Set([jobs, ...state.logTable.partitionsOf(jobs)]);
  const shared = [...logs]
    .flatMap((log) => resultLogsOf(state, log))
    .filter((results) => new ResultLog(state, { jobs, results }).isShared);
  const versions = "old versions of the bucket's objects, until the store deletes them";
  return [
    ...shared.map((results) => resultsLeftIn(state, results)),
    ...(view.keepsVersions() ? [versions] : []),
  ];
}

/**
 * Returns a function that describes the erasures of a log. An erasure in a topic's first partition
 * is never reported as further along than the earlier erasures in the other partitions, or in the
 * logs of job events and results.
 *
 * @param left What the call that has just started the erasure has left alone.
 */
export function describeErasures(
  replica: Replica,
  view: LeaderView,
  log: number,
  left: readonly string[] = [],
): (row: ErasureRow) => Erasure {
  const { cleaning, logTable } = replica.state;
  const firsts = new Map<Erasure["state"], ErasureRow>();
  for (const other of erasedWith(replica.state, log)) {
    for (const [state, row] of cleaning.firstsOf(other)) {
      if (row.index < (firsts.get(state)?.index ?? Infinity)) firsts.set(state, row);
    }
  }
  const oldest = erasureStates.flatMap((state) => firsts.get(state) ?? []);
  const rankOf = (row: ErasureRow): number => erasureStates.indexOf(cleaning.stateOf(row));
  const obstacles = obstaclesIn(replica);
  const remains = [...new Set([...left, ...remainsOf(replica, view, log)])];
  return (row) => {
    const slowest =
      oldest.find((other) => other.index <= row.index && rankOf(other) < rankOf(row)) ?? row;
    const { waitsFor: steps } = nextStep(replica, view, slowest, obstacles);
    const isElsewhere = logTable.firstPartitionOf(slowest.log) !== logTable.firstPartitionOf(log);
    const place = isElsewhere ? ` (in the log ${logTable.nameOf(slowest.log) ?? ""})` : "";
    const waitsFor = steps.map((step) => step + place);
    return {
      offset: row.offset,
      state: cleaning.stateOf(slowest),
      startedAt: timeText(row.atMs),
      waitsFor,
      ...(remains.length > 0 && { remains }),
    };
  };
}

/**
 * Returns a function that names the cursors that haven't passed an erasure's tombstone, the slowest
 * first, and then those that have skipped it. As with its state, the earlier erasures in a topic's
 * other partitions count too.
 */
export function cursorsBefore(
  { state }: Replica,
  log: number,
): (row: ErasureRow) => Pick<Erasure, "unseenBy"> {
  const { cleaning, cursors } = state;
  const logs = [log, ...erasedWith(state, log)];
  const rows = logs.flatMap((one) => cursors.rows({ log: one }));
  const behind = rows.flatMap((cursor) => {
    const skipped = cursor.log === log ? undefined : cursor.skippedErasures;
    const [first] = skipped ? cleaning.erasuresFrom(cursor.log, skipped.from, 1) : [];
    const isSkipped = first !== undefined && first.offset < (skipped?.to ?? 0);
    const [unseen] = isSkipped ? [first] : cleaning.erasuresFrom(cursor.log, cursor.offset, 1);
    if (unseen === undefined) return [];
    return {
      name: cursor.name,
      index: unseen.index,
      offset: cursor.log === log ? unseen.offset : 0,
    };
  });
  type Position = Pick<ErasureRow, "index" | "offset">;
  const compare = (one: Position, other: Position): number =>
    one.index - other.index || one.offset - other.offset;
  const slowest = new Map<string, Position>();
  for (const cursor of behind.sort(compare)) {
    if (slowest.size < cursorNamesMax && !slowest.has(cursor.name))
      slowest.set(cursor.name, cursor);
  }
  const skipping = rows.flatMap(({ log: own, name, skippedErasures: range }) =>
    own === log && range !== undefined ? { name, ...range } : [],
  );
  return (row) => {
    const names = new Set(
      [...slowest].flatMap(([name, place]) => (compare(place, row) <= 0 ? name : [])),
    );
    for (const { name, from, to } of skipping) {
      if (names.size === cursorNamesMax) break;
      if (from <= row.offset && row.offset < to) names.add(name);
    }
    const unseenBy = [...names];
    return unseenBy.length === 0 ? {} : { unseenBy };
  };
}

/** undefined if all erasures of the log are done. */
export function erasingFacts(
  replica: Replica,
  view: LeaderView | undefined,
  log: number,
): ErasingFacts | undefined {
  const { cleaning, logTable } = replica.state;
  const rows = cleaning.unfinishedOf(log);
  if (rows.length === 0) return undefined;
  // Erasures take each step in their order, so the first one in each state has waited longest.
  const pending = rows.filter((row) => cleaning.stateOf(row) === "pending");
  const { doneIndex } = cleaning.wipes;
  const unwiped = rows.find(({ purged }) => (purged?.index ?? Infinity) >= doneIndex);
  const obstacles = obstaclesIn(replica);
  const firsts = [rows[0], unwiped, pending[0]].flatMap((row) =>
    row && view ? [nextStep(replica, view, row, obstacles)] : [],
  );
  const [worst] = firsts.sort((one, other) => one.sinceMs - other.sinceMs);
  return {
    log: logTable.nameOf(log) ?? "",
    pending: pending.length,
    valuesRemoved: rows.length - pending.length,
    stuckMs: Math.max(0, replica.nowMs() - (worst?.sinceMs ?? Infinity)),
    waitsFor: worst?.waitsFor ?? [],
    ...(view?.eraser.isGathering(log) === true && { isGathering: true }),
  };
}

/** Caps the time, because a large setting can push it beyond the range of `Date`. */
function timeText(ms: number): string {
  return new Date(Math.min(ms, Date.UTC(9999, 11, 31))).toISOString();
}
