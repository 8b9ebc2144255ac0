/**
 * What really happened in the cluster: every log, record and cursor that ever existed, including
 * those that were trimmed or deleted since. The checks compare it with what programs were told.
 *
 * The ledger notes the effect of each entry when the first node applies it. It only watches, and
 * the invariants make sure that all other nodes agree. Times are numbers of steps.
 */
import type { LogSettings } from "../../../src/common/api/log-description.ts";
import { decodeBatch } from "../../../src/common/record.ts";
import type { LogRecord, RecordBatch } from "../../../src/common/record.ts";
import { CursorTable } from "../../../src/state-machine/cursors/table.ts";
import type { CursorAnswer, CursorChange } from "../../../src/state-machine/cursors/table.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { CursorRow } from "../../../src/storage/checkpoint/rows.ts";
import { CommitLogs } from "../../../src/storage/commit-log/commit-logs.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Simulation } from "../../../src/testing/simulation.ts";
import { GrantLedger } from "./queues/grant-ledger.ts";
import { QueueLedger } from "./queues/queue-ledger.ts";
import type { QueueLedgerParts } from "./queues/queue-ledger.ts";
import { kindOf, valueOf } from "./removal/names.ts";
import type { RecordKind } from "./removal/names.ts";
import { RemovalLedger } from "./removal/removal-ledger.ts";
import { ScheduleLedger } from "./schedules/schedule-ledger.ts";

/** Which records a reader wants. Without either field, it wants all. */
export interface Filter {
  readonly key?: string;
  readonly keyPrefix?: string;
}

/** When something happened: the entry that did it, and the step. */
export interface Moment {
  readonly index: number;
  readonly at: number;
}

export interface TrueRecord extends Moment {
  readonly log: TrueLog;
  readonly offset: number;
  readonly key: string | undefined;
  readonly kind: RecordKind;
  /** A tombstone has a name instead (removal/names.ts). */
  readonly value: string;
  /** The encoded record, as latin1. */
  readonly bytes: string;
  readonly timestampMs: number;
  /** When it was appended, by a wall clock that is right. */
  readonly wallMs: number;
  /** Where the log started when the record was appended. */
  readonly startOffset: number;
  /** When compaction or an erasure removed it. */
  removed?: Moment & { readonly wallMs: number };
}

export interface TrueTrim extends Moment {
  /** Where the log started afterwards. */
  readonly startOffset: number;
  /** By a wall clock that is right. */
  readonly wallMs: number;
  /** Set at the end of the run, if a call of `trim` explains it (trims.ts). */
  isAsked?: boolean;
}

type TrueSettings = {
  readonly [Name in keyof LogSettings]-?: NonNullable<LogSettings[Name]>;
} & { readonly at: number };

export class TrueLog {
  readonly id: number;
  readonly name: string;
  readonly createdAt: number;
  deletedAt = Infinity;
  startOffset = 0;
  /** All settings that it has had, oldest first. */
  readonly settings: TrueSettings[] = [];
  readonly trims: TrueTrim[] = [];
  /** By offset. */
  readonly records: TrueRecord[] = [];

  constructor(id: number, name: string, createdAt: number) {
    this.id = id;
    this.name = name;
    this.createdAt = createdAt;
  }

  get hasHadSizeLimit(): boolean {
    return this.settings.some(({ retentionBytes }) => retentionBytes > 0);
  }

  get isCompacted(): boolean {
    return this.settings.at(-1)?.compact === true;
  }

  noteSettings(row: LogSettings, at: number): void {
    const { retentionBytes = 0, retentionMs = 0, keys = false } = row;
    const { compact = false, compactAfterMs = 0, tombstoneMs = 86_400_000 } = row;
    const { localBytes = 0, localMs = 0 } = row;
    const removal = { compact, compactAfterMs, tombstoneMs };
    const now = { retentionBytes, retentionMs, keys, ...removal, localBytes, localMs };
    const last: Record<string, unknown> = this.settings.at(-1) ?? {};
    if (Object.entries(now).some(([name, value]) => last[name] !== value))
      this.settings.push({ ...now, at });
  }

  /** Returns the settings that it has had since a step. */
  settingsSince(at: number): TrueSettings[] {
    return this.settings.filter((_, nth) => (this.settings[nth + 1]?.at ?? Infinity) >= at);
  }

  /** Returns the first wanted record from an offset on that wasn't removed up to a step. */
  next({ key, keyPrefix }: Filter, from: number, at = Infinity): TrueRecord | undefined {
    return this.records.slice(from).find((record) => {
      if (record.removed !== undefined && record.removed.at <= at) return false;
      if (key !== undefined) return record.key === key;
      return keyPrefix === undefined || record.key?.startsWith(keyPrefix) === true;
    });
  }

  /** Returns the newest record with a key below an offset. */
  last(key: string, below = Infinity): TrueRecord | undefined {
    return this.records.findLast((record) => record.offset < below && record.key === key);
  }

  toString(): string {
    return `log ${this.name} (id ${this.id})`;
  }
}

export interface CursorState
  extends Moment, Pick<CursorRow, "offset" | "epoch" | "holder" | "isLapsed"> {
  /** Where the cursor's log started. */
  readonly startOffset: number;
}

export interface TrueCursor {
  readonly id: number;
  readonly log: TrueLog;
  readonly name: string;
  /** One for each entry that changed the cursor, oldest first. */
  readonly states: CursorState[];
  deletedAt: number;
}

export interface Claim extends Pick<CursorRow, "log" | "name" | "epoch" | "holder"> {
  readonly at: number;
}

/** Sees a change of a cursor, whether the cursor is gone afterwards, and the entry's time. */
type CursorWatcher = (
  change: CursorChange,
  answer: CursorAnswer & { readonly isGone: boolean },
  timestampMs: number,
) => void;

/** The id of a log, a record, and its encoded bytes. */
type Added = readonly [number, LogRecord, string];

function recordsOf(log: number, batch: RecordBatch): Added[] {
  let end = 0;
  return Array.from(decodeBatch(batch), (record) => {
    const start = end;
    end += 4 + batch.records.readUInt32BE(start);
    return [log, record, batch.records.toString("latin1", start, end)];
  });
}

export class Ledger {
  /** By id. */
  readonly logs = new Map([[0, new TrueLog(0, "default", 0)]]);
  /** By id. */
  readonly cursors = new Map<number, TrueCursor>();
  /** Includes claims that no state shows, because the same entry has deleted the cursor. */
  readonly claims: Claim[] = [];
  /** When a restored or recovered cluster last took over, which ends all claims. */
  replacedAt = -1;
  readonly cursorWatchers: CursorWatcher[] = [];
  /** Called when a restored or recovered cluster takes over. */
  readonly clusterWatchers: (() => void)[] = [];
  /** After the newest entry that any node has applied. */
  state = emptyCheckpoint;
  /** Of the entry that a node is applying. */
  term = 0;
  readonly #parts: QueueLedgerParts = {
    moment: () =>
      this.#isFirst
        ? { index: this.state.appliedIndex + 1, at: this.now, wallMs: this.wallMs }
        : undefined,
    logOf: (id) => this.#logOf(id),
  };
  readonly queues = new QueueLedger(this.#parts);
  readonly schedules = new ScheduleLedger(this.#parts);
  readonly removals = new RemovalLedger(this.#parts);
  readonly grants: GrantLedger;
  /** The records with each value. */
  readonly byValue = new Map<string, TrueRecord[]>();
  /** The highest numbers of named logs and of cursors that existed at the same time. */
  readonly peaks = { logs: 0, cursors: 0 };
  /** How often any log was trimmed. */
  trimCount = 0;
  readonly #simulation: Simulation;
  readonly #clock: SimulatedProcess;
  /** The newest term with an applied entry, and when its first one was applied. */
  #newest = { term: 0, sinceMs: 0 };
  /** True while a node is the first to apply an entry. */
  #isFirst = false;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.#clock = new SimulatedProcess(simulation);
    this.grants = new GrantLedger(simulation, this.queues);
  }

  /** The time of a wall clock that is right. */
  get wallMs(): number {
    return this.#clock.wallNow();
  }

  get now(): number {
    return this.#simulation.stepCount;
  }

  /** The logs that exist now. */
  liveLogs(): TrueLog[] {
    return [...this.logs.values()].filter(({ deletedAt }) => deletedAt === Infinity);
  }

  /** The cursors that exist now. */
  liveCursors(): TrueCursor[] {
    return [...this.cursors.values()].filter(({ deletedAt }) => deletedAt === Infinity);
  }

  liveLog(name: string): TrueLog | undefined {
    return this.liveLogs().find((log) => log.name === name);
  }

  /** Returns the states that the cursors with this name have had since a step. */
  statesSince(log: TrueLog, name: string, since: number): CursorState[] {
    return [...this.cursors.values()]
      .filter((cursor) => cursor.log === log && cursor.name === name)
      .flatMap(({ states, deletedAt }) =>
        states.filter((_, nth) => (states[nth + 1]?.at ?? deletedAt) >= since),
      );
  }

  /**
   * Watches all state machines of this process. A node can apply an append and trim it in the same
   * step, so it isn't enough to look at the nodes between steps.
   *
   * @returns A function that ends the watch.
   */
  watch(): () => void {
    const machines = StateMachine.prototype;
    const logs = CommitLogs.prototype;
    const apply = Reflect.get(machines, "apply");
    const recorded = Reflect.get(logs, "recorded");
    let added: Added[] | undefined;
    logs.recorded = function (log, batch) {
      added?.push(...recordsOf(log ?? 0, batch));
      recorded.call(this, log, batch);
    };
    const begin = ({ index, term }: { index: number; term: number }): void => {
      this.term = term;
      if (term > this.#newest.term) this.#newest = { term, sinceMs: this.wallMs };
      this.#isFirst = index > this.state.appliedIndex;
      added = this.#isFirst ? [] : undefined;
    };
    const note = (machine: StateMachine): void => {
      if (added !== undefined) this.#note(machine.capture(), added);
      this.#isFirst = false;
    };
    const ends = [
      this.#watchClaims(),
      this.queues.watch(),
      this.grants.watch(),
      this.schedules.watch(),
      this.removals.watch(),
    ];
    machines.apply = function (input) {
      begin(input);
      const applied = apply.call(this, input);
      note(this);
      return applied;
    };
    return () => {
      machines.apply = apply;
      logs.recorded = recorded;
      for (const end of ends) end();
    };
  }

  #watchClaims(): () => void {
    const tables = CursorTable.prototype;
    const apply = Reflect.get(tables, "apply");
    const note = (row: CursorRow): void => {
      if (this.#isFirst) this.claims.push({ ...row, at: this.now });
    };
    const watchers = (): CursorWatcher[] => (this.#isFirst ? this.cursorWatchers : []);
    tables.apply = function (change, movedMs) {
      const answer = apply.call(this, change, movedMs);
      if (change.type === "claim" && answer.fault === undefined && answer.row) note(answer.row);
      const isGone = this.row(answer.row?.cursor ?? 0) === undefined;
      for (const watch of watchers()) watch(change, { ...answer, isGone }, movedMs);
      return answer;
    };
    return () => void (tables.apply = apply);
  }

  /** Goes on with the state that a restore or a recovery has made. Terms may start again. */
  noteNewCluster(state: Checkpoint): void {
    this.replacedAt = this.now;
    this.#newest = { term: 0, sinceMs: this.wallMs };
    this.#note({ ...state, configurationIndex: state.appliedIndex }, []);
    for (const watch of this.clusterWatchers) watch();
  }

  #note(state: Checkpoint, added: readonly Added[]): void {
    this.state = state;
    const moment = { index: state.appliedIndex, at: this.now };
    this.#noteLogs(state);
    for (const [id, content, bytes] of added) {
      const { offset, key, value, timestampMs } = content;
      const log = this.#logOf(id);
      const { startOffset } = log;
      const record = {
        ...moment,
        log,
        offset,
        key,
        kind: kindOf(content),
        value: valueOf(content, value.toString()),
        bytes,
        timestampMs,
        wallMs: this.wallMs,
        startOffset,
      };
      log.records[offset] = record;
      this.schedules.noteRecord(record, content, this.#newest.sinceMs);
      this.byValue.set(record.value, [...(this.byValue.get(record.value) ?? []), record]);
    }
    this.#noteCursors(state.cursors, moment);
    this.removals.noteEntry(state);
  }

  #logOf(id: number): TrueLog {
    const log = this.logs.get(id);
    if (log === undefined) throw new Error(`there never was a log ${id}`);
    return log;
  }

  #noteLogs({ startOffset, named, appliedIndex: index }: Checkpoint): void {
    const rows = named?.logs ?? [];
    const first = { row: { log: 0, name: "default", ...named?.defaultRetention } };
    for (const { row, state } of [{ ...first, state: { startOffset } }, ...rows]) {
      const log = this.logs.get(row.log) ?? new TrueLog(row.log, row.name, this.now);
      this.logs.set(row.log, log);
      if (state.startOffset > log.startOffset) {
        this.trimCount += 1;
        log.trims.push({
          startOffset: state.startOffset,
          index,
          at: this.now,
          wallMs: this.wallMs,
        });
      }
      log.startOffset = state.startOffset;
      log.noteSettings(row, this.now);
    }
    for (const log of this.liveLogs()) {
      if (log.id !== 0 && !rows.some(({ row }) => row.log === log.id)) log.deletedAt = this.now;
    }
    this.peaks.logs = Math.max(this.peaks.logs, rows.length);
  }

  #noteCursors(rows: readonly CursorRow[], moment: Moment): void {
    for (const { cursor: id, name, offset, epoch, holder, isLapsed, ...row } of rows) {
      const log = this.#logOf(row.log);
      const cursor = this.cursors.get(id) ?? { id, log, name, states: [], deletedAt: Infinity };
      this.cursors.set(id, cursor);
      const last = cursor.states.at(-1);
      if (last?.offset === offset && last.epoch === epoch && last.holder === holder) continue;
      const { startOffset } = log;
      cursor.states.push({ ...moment, offset, epoch, holder, isLapsed, startOffset });
    }
    for (const cursor of this.liveCursors()) {
      if (!rows.some((row) => row.cursor === cursor.id)) cursor.deletedAt = this.now;
    }
    this.peaks.cursors = Math.max(this.peaks.cursors, rows.length);
  }
}
