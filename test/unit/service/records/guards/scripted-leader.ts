/**
 * The services for records, on a leader whose state a test changes at any moment. Its proposals
 * wait until the test answers them. Log 1 is called `a`, and has the offsets 0 to 9.
 */
import { vi } from "vitest";

import { ProglogError } from "../../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../../src/common/record.ts";
import { WorkBudget } from "../../../../../src/common/work-budget.ts";
import type { AppendDone, Appended } from "../../../../../src/replica/proposals.ts";
import { KeyGuard } from "../../../../../src/service/keys/guard.ts";
import type { ReplicatedLogParts } from "../../../../../src/service/records/log-handle.ts";
import { ReplicatedLog } from "../../../../../src/service/records/replicated-log.ts";
import type { Append } from "../../../../../src/state-machine/command.ts";
import type {
  ProducerState,
  SequenceFault,
  SequenceOutcome,
} from "../../../../../src/state-machine/producers.ts";
import { ManualClock, turns } from "../../../client/manual-clock.ts";
import { memberOf } from "../../cluster-world.ts";

export const place = { offset: 3, count: 1, timestampMs: 1 };
export const lost = new ProglogError("outcome-unknown", "Lost.");
export const full = new ProglogError("overloaded", "Full.");

/** One record for each letter, which is its key. */
export function recordsOf(keys: string): Buffer {
  return encodeRecords([...keys].map((key) => ({ key, value: Buffer.from("v") })));
}

export function indexOf(lastOffsets: Record<string, number>, to = 10) {
  return {
    to,
    isStuck: false,
    lastOffset: (key: string) => lastOffsets[key] ?? null,
    catchUp: async () => new Promise<void>(() => undefined),
    newest: vi.fn<(key: string, count: number) => Promise<number[] | undefined>>(),
    firstFrom: async () => 3,
    find: async (_: unknown, offset: number) => ({ to: offset }),
  };
}

export function scriptedLeader() {
  const clock = new ManualClock();
  const proposals: { append: Append; done: AppendDone }[] = [];
  const index = indexOf({ k: 3 });
  const stored = {
    startOffset: 0,
    endOffset: 10,
    generation: 0,
    evicted: { at: () => undefined },
    read: vi.fn(async (offset: number): Promise<RecordBatch[]> => [
      { ...place, offset, records: recordsOf("k") },
    ]),
  };
  const compaction = { purgeCount: 0, purgedOffset: 0 };
  const state = {
    repeatOf: vi.fn<() => SequenceFault | undefined>(),
    settlementOf: vi.fn((): SequenceOutcome => "open"),
    standingOf: vi.fn<(producer: { id: string }) => ProducerState>(),
    logTable: {
      sourceOf: () => undefined,
      nameOf: () => "a",
      find: (name: string) => (name === "a" ? 1 : undefined),
      settingsOf: vi.fn().mockReturnValue({ keys: true }),
    },
    cursors: { find: (log: number) => (log === 1 ? { cursor: 4 } : undefined) },
    cleaning: { compactionOf: () => compaction },
  };
  const replica = {
    state,
    term: 1,
    isLeader: true,
    hasAppliedInTerm: true,
    mayForgetUnapplied: false,
    areTablesBehind: false,
    pendingAppendBytes: 0,
    budget: new WorkBudget(clock),
    formats: { isPending: false },
    outvotedMembers: { check: vi.fn() },
    logs: { has: (log: number): boolean => log === 1, at: () => stored, boundsOf: () => stored },
    keys: {
      find: () => index,
      open: async () => index,
      later: { find: vi.fn(), reach: index.catchUp },
      newest: { find: () => undefined, keeperFor: () => undefined },
    },
    addresses: { current: (member: object) => member },
    status: () => ({ leaderId: "n", configuration: { voters: [memberOf("n")], learners: [] } }),
    onApplied: () => () => undefined,
    confirm: vi.fn(async (): Promise<unknown> => undefined),
    propose: vi.fn((append: Append, _: number, done: AppendDone) => {
      replica.pendingAppendBytes += 1;
      proposals.push({ append, done });
    }),
  };
  const free = vi.fn();
  const ids = { isTaken: vi.fn(() => true), voidsAmong: vi.fn(async (): Promise<number[]> => []) };
  const jobs = {
    readFor: () => undefined,
    stepOf: vi.fn().mockReturnValue({ queue: 1 }),
    keep: () => free,
    idsIn: (_: number, queue: string) => (queue === "q" ? ids : undefined),
  };
  const peers = { produce: vi.fn(), call: vi.fn() };
  const options = { recordBytesMax: 100, appendBytesMax: 1000, requestTimeoutMs: 1000 };
  const given = {
    replica,
    clock,
    options,
    peers,
    jobs: () => jobs,
  } as unknown as ReplicatedLogParts;
  const parts = { ...given, guard: new KeyGuard(given.replica, clock, given.jobs) };
  /** Answers the oldest proposal, and returns it. */
  const answer = async (result: Appended | ProglogError = place) => {
    await turns();
    const first = proposals.shift();
    first?.done(result);
    await turns();
    return first?.append;
  };
  const log = new ReplicatedLog(parts, 1, "a");
  return {
    parts,
    replica,
    state,
    stored,
    compaction,
    index,
    ids,
    jobs,
    free,
    peers,
    proposals,
    answer,
    log,
  };
}

export type Scene = ReturnType<typeof scriptedLeader>;
