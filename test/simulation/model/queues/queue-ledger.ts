/**
 * The ledger's part for queues: every queue that ever existed, and each change of its jobs. One
 * entry can change a job several times, so this watches the single changes.
 */
import type { JobOutcome, QueueSettings } from "../../../../src/common/api/queues/queues.ts";
import { crashError, expiryError } from "../../../../src/service/queues/crashes.ts";
import { pageOf } from "../../../../src/state-machine/queues/job-pages.ts";
import { QueueTable } from "../../../../src/state-machine/queues/table.ts";
import type { JobStep, Queue, QueueChange } from "../../../../src/state-machine/queues/table.ts";
import type { ParkedJob } from "../../../../src/storage/checkpoint/rows.ts";
import type { Moment, TrueLog, TrueRecord } from "../ledger.ts";

/**
 * `result` is an append with `after`, `skip` a trim, and `rewind` a rewind that skips the job. A
 * late `from` can `pass` a job.
 */
export type Cause =
  | "done"
  | "result"
  | "park"
  | "block"
  | "fail"
  | "run"
  | "drop"
  | "cancel"
  | "skip"
  | "erase"
  | "rewind"
  | "pass";

/** The changes that a queue counts in `skipped`. */
export const skips: readonly Cause[] = ["skip", "erase", "rewind"];

export interface JobEvent extends Moment {
  readonly cause: Cause;
  /** What the table says about a job that is gone. */
  readonly outcome?: JobOutcome | undefined;
  /** What the job is afterwards; undefined if it is gone. */
  readonly parked: ParkedJob | undefined;
  /** By a wall clock that is right. */
  readonly wallMs: number;
  /** How often the queue had been rewound. */
  readonly rewinds: number | undefined;
}

/**
 * A rewind ends one of these, and starts another with the same id. They share their settings, and
 * the jobs before the rewind's start, with all their changes.
 */
export class TrueQueue {
  readonly id: number;
  readonly log: TrueLog;
  readonly name: string;
  /** The offset of its first job. */
  readonly from: number;
  /** All settings that it has had, oldest first. */
  readonly settings: (QueueSettings & { readonly at: number })[];
  readonly rewinds: number | undefined;
  /** The queue that was rewound to make this one. */
  readonly before: TrueQueue | undefined;
  /** Where that rewind starts, and its entry's time. */
  readonly rewound: Queue["rewound"];
  /** The changes of each job, by offset. */
  readonly events = new Map<number, JobEvent[]>();
  /** The changes that decide whose options count. A `look` creates a queue without any. */
  readonly uses: string[] = [];
  /** When it was deleted, or ended by a rewind. */
  deletedAt = Infinity;
  isRewound = false;
  /** The state machine's own view, after the newest change. */
  row: Queue;

  readonly #startedAt: number;

  constructor(row: Queue, log: TrueLog, before?: TrueQueue) {
    this.before = before;
    this.rewound = row.rewound;
    this.settings = before?.settings ?? [];
    this.rewinds = row.rewound?.count;
    this.#startedAt = before?.deletedAt ?? -Infinity;
    this.id = row.queue;
    this.log = log;
    this.name = row.name;
    this.from = Math.min(row.rewound?.from ?? row.jobs.floor, before?.from ?? Infinity);
    this.row = row;
    for (let offset = this.from; before && offset < (row.rewound?.from ?? 0); offset += 1)
      this.events.set(offset, before.events.getOrInsert(offset, []));
  }

  get createdAt(): number {
    return Math.max(this.#startedAt, this.settings[0]?.at ?? Infinity);
  }

  get isLive(): boolean {
    return Math.min(this.deletedAt, this.log.deletedAt) === Infinity;
  }

  eventsOf(offset: number): readonly JobEvent[] {
    return this.events.get(offset) ?? [];
  }

  /** The queue in which a job was last new. */
  homeOf(offset: number): TrueQueue {
    return (offset < (this.rewound?.from ?? 0) ? this.before?.homeOf(offset) : undefined) ?? this;
  }

  /** True if a job is neither finished nor dead, and no rewind has made it new since. */
  hasUnfinished(offset: number, now: TrueQueue | undefined): boolean {
    const isSame = now?.isLive === true && now.homeOf(offset) === this.homeOf(offset);
    return isSame && !isEnd(this.eventsOf(offset).at(-1));
  }

  settingsAt(at: number): QueueSettings {
    return this.settings.findLast((settings) => settings.at <= at) ?? this.row.settings;
  }

  /** The jobs that are neither gone nor dead. */
  unfinished(): number[] {
    const offsets = this.log.records.slice(this.from).map(({ offset }) => offset);
    return offsets.filter((offset) => !isEnd(this.eventsOf(offset).at(-1)));
  }

  /** The jobs that are parked now. */
  parked(): ParkedJob[] {
    return [...this.events.values()].flatMap((events) => events.at(-1)?.parked ?? []);
  }

  /** The number of changes with one of these causes, from the last rewind until before a step. */
  count(causes: readonly Cause[], before = Infinity): number {
    const own = [...this.events.values()].flat().filter(({ rewinds }) => rewinds === this.rewinds);
    return own.filter(({ cause, at }) => at < before && causes.includes(cause)).length;
  }

  /** The number of jobs that were gone before the last rewind, and that it has left alone. */
  get goneCount(): number {
    const lasts = [...this.events.values()].flatMap((events) => events.at(-1) ?? []);
    return lasts.filter(({ parked, rewinds }) => !parked && rewinds !== this.rewinds).length;
  }

  toString(): string {
    const rewinds = this.rewinds === undefined ? "" : `, rewind ${this.rewinds}`;
    return `queue ${this.name} (id ${this.id}${rewinds}) of ${String(this.log)}`;
  }
}

/** It's no change of a dead job if it takes over the jobs that were parked behind another one. */
function textOf(job: ParkedJob | undefined): string {
  return JSON.stringify({ ...job, chain: undefined });
}

/** Returns true if the change has finished its job. */
export function isEnd(event: JobEvent | undefined): boolean {
  return event !== undefined && (event.parked?.state ?? "dead") === "dead";
}

/** Returns true if the job's last attempt was lost with its worker. */
export function isSuspect(job: ParkedJob | undefined): boolean {
  return job?.error === crashError || job?.error === expiryError;
}

/** Returns true if a failure may be an interruption. That leaves a suspect's error as it is. */
export function isInterruption(before: ParkedJob | undefined, after: ParkedJob): boolean {
  if (!isSuspect(before)) return after.error?.includes("was interrupted") === true;
  return after.error === before?.error && after.attempts === before?.attempts;
}

/** Returns true if queues pass over this offset at a step. */
export function isNoJob({ kind, removed }: TrueRecord, at: number): boolean {
  return kind === "erasure" || (removed !== undefined && removed.at <= at);
}

export interface QueueLedgerParts {
  /** The moment of the entry that is being applied; undefined unless that is the first time. */
  readonly moment: () => Omit<JobEvent, "cause" | "parked" | "rewinds"> | undefined;
  readonly logOf: (id: number) => TrueLog;
}

export class QueueLedger {
  /** By id, oldest first. Those that a rewind has ended have negative keys. */
  readonly all = new Map<number, TrueQueue>();
  /** The last entry that has changed a queue. A deposed leader may not have applied it. */
  changedIndex = 0;
  readonly #parts: QueueLedgerParts;
  /** The table that is being changed. */
  #table: QueueTable | undefined;

  constructor(parts: QueueLedgerParts) {
    this.#parts = parts;
  }

  /** The queue that has given a lease. */
  of(lease: Pick<JobStep, "queue" | "rewinds"> | undefined): TrueQueue | undefined {
    return this.all
      .values()
      .find(({ id, rewinds }) => id === lease?.queue && rewinds === lease.rewinds);
  }

  live(): TrueQueue[] {
    return [...this.all.values()].filter(({ isLive }) => isLive);
  }

  /** In all queues. */
  get parkedCount(): number {
    return this.live().reduce((sum, queue) => sum + queue.parked().length, 0);
  }

  /** At least the number of pages, in all queues, that have more than dead and finished jobs. */
  get busyPageCount(): number {
    const counts = this.live().map((queue) => {
      const [first] = queue.unfinished();
      return first === undefined ? 0 : pageOf(queue.log.records.length) - pageOf(first) + 1;
    });
    return counts.reduce((sum, count) => sum + count, 0);
  }

  /** Watches all tables of queues in this process. @returns A function that ends the watch. */
  watch(): () => void {
    const tables = QueueTable.prototype;
    const apply = Reflect.get(tables, "apply");
    const step = Reflect.get(tables, "step");
    const trimmed = Reflect.get(tables, "trimmed");
    const removed = Reflect.get(tables, "removed");
    const noteRemoval = this.#noteRemoval.bind(this);
    const noteChange = this.#noteChange.bind(this);
    const noteJobs = this.#noteJobs.bind(this);
    const noteTrim = this.#noteTrim.bind(this);
    const use = (table: QueueTable): QueueTable => (this.#table = table);
    tables.apply = function (change, timestampMs) {
      const answer = apply.call(use(this), change, timestampMs);
      if (answer.count === 0 && ["create", "adopt", "rewind"].includes(change.type)) return answer;
      if (answer.queue !== undefined) noteChange(answer.queue, this.get(answer.queue), change);
      return answer;
    };
    tables.step = function (job, result) {
      step.call(use(this), job, result);
      noteJobs(this.get(job.queue), "result", [job.offset]);
    };
    tables.trimmed = function (log, startOffset) {
      trimmed.call(use(this), log, startOffset);
      for (const row of this.all()) if (row.log === log) noteTrim(row, startOffset);
    };
    tables.removed = function (log, removal) {
      removed.call(use(this), log, removal);
      for (const row of this.all()) if (row.log === log) noteRemoval(row);
    };
    return () => void Object.assign(tables, { apply, step, trimmed, removed });
  }

  #noteChange(id: number, row: Queue | undefined, change: QueueChange): void {
    const moment = this.#parts.moment();
    if (moment === undefined) return;
    this.changedIndex = moment.index;
    const queue = this.all.get(id) ?? (row && new TrueQueue(row, this.#parts.logOf(row.log)));
    if (queue === undefined) return;
    if (change.type === "rewind" && row !== undefined) {
      Object.assign(queue, { deletedAt: moment.at, isRewound: true });
      const next = new TrueQueue(row, queue.log, queue);
      next.uses.push("create");
      this.all.set(-this.all.size, queue).delete(id);
      this.all.set(id, next);
      this.#noteJobs(row, "rewind", [...queue.log.records.keys()].slice(next.from));
      return;
    }
    this.all.set(id, queue);
    if (row === undefined) queue.deletedAt = moment.at;
    else if (change.type === "set" || queue.settings.length === 0) {
      queue.settings.push({ ...row.settings, at: moment.at });
    }
    if (["create", "adopt", "set", "join"].includes(change.type))
      queue.uses.push("isProvisional" in change ? "look" : change.type);
    if (change.type === "adopt" && row !== undefined) {
      // No job has run yet, so the queue might as well have had these settings from the start.
      queue.settings[0] = { ...row.settings, at: queue.createdAt };
      this.#noteJobs(row, "pass", [...queue.log.records.keys()].slice(queue.from));
    }
    if ("isErased" in change) this.#noteJobs(row, "erase", change.offsets);
    else if ("offsets" in change) this.#noteJobs(row, change.type, change.offsets);
    else if (change.type === "block")
      this.#noteJobs(
        row,
        "block",
        change.jobs.map(([offset]) => offset),
      );
    else if ("jobs" in change) {
      const offsets = change.jobs.map((job) => ("offset" in job ? job : job[1]).offset);
      // With events, a job whose delay is invalid is parked by a failure that uses no attempt.
      const isUntried =
        change.type === "fail" &&
        change.jobs.every(([, job]) => job.state === "dead" && job.attempts === 0);
      this.#noteJobs(row, isUntried ? "park" : change.type, offsets);
    }
  }

  #noteTrim(row: Queue, startOffset: number): void {
    const from = this.all.get(row.queue)?.from ?? startOffset;
    const offsets = Array.from({ length: startOffset - from }, (_, nth) => from + nth);
    this.#noteJobs(row, "skip", offsets);
  }

  /** Looks at all jobs, so that it also sees what happens to those whose records stay. */
  #noteRemoval(row: Queue): void {
    const queue = this.all.get(row.queue);
    for (const { offset, kind } of queue?.log.records.slice(queue.from) ?? []) {
      this.#noteJobs(row, kind === "erasure" ? "cancel" : "erase", [offset]);
    }
  }

  #noteJobs(row: Queue | undefined, cause: Cause, offsets: readonly number[]): void {
    const moment = this.#parts.moment();
    const queue = this.all.get(row?.queue ?? 0);
    if (moment === undefined || row === undefined || queue === undefined) return;
    this.changedIndex = moment.index;
    queue.row = row;
    for (const offset of offsets) {
      const events = queue.eventsOf(offset);
      const parked = row.jobs.parked(offset);
      const isSame =
        events.length === 0
          ? row.jobs.isOpen(offset)
          : textOf(parked) === textOf(events.at(-1)?.parked);
      const outcome = parked === undefined ? this.#table?.outcomeOf(row, offset) : undefined;
      const event = { ...moment, cause, parked, outcome, rewinds: queue.rewinds };
      if (!isSame) queue.events.getOrInsert(offset, []).push(event);
    }
  }
}
