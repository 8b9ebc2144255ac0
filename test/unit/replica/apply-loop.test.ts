/**
 * What is applied, and when. A single follower has a real core and loop, and gets a leader's
 * messages. The storage below it is as slow as the test wants.
 */
import { expect, test } from "vitest";

import { systemBudget, systemClock } from "../../../src/common/system.ts";
import { Raft, raftDefaults } from "../../../src/raft/index.ts";
import type { Entry, Message } from "../../../src/raft/index.ts";
import { frameOf } from "../../../src/replica/entry-frame.ts";
import type { ReplicaParts } from "../../../src/replica/loop.ts";
import { Replica } from "../../../src/replica/replica.ts";
import { ReadLatency } from "../../../src/storage/disk/read-latency.ts";
import { seededRandom, testReplicaOptions, until } from "./replica-net.ts";

const members = ["follower", "one", "other"].map((id) => ({
  id,
  name: id,
  rpcAddr: id,
  httpAddr: id,
}));
const configuration = { voters: members, learners: [] };

function noop(index: number, term: number): Entry {
  return { index, term, kind: "noop", data: Buffer.alloc(0) };
}

/** A state machine that remembers what it was given, as `index/term`. */
class Listing {
  readonly cleaning = { wipes: { index: 0 } };
  readonly clusterId = "cluster";
  readonly seen: string[] = [];
  readonly table = { withKeys: () => [] };
  appliedIndex: number;

  constructor(appliedIndex: number) {
    this.appliedIndex = appliedIndex;
  }

  apply({ index, term }: { readonly index: number; readonly term: number }): object {
    this.appliedIndex = index;
    this.seen.push(`${String(index)}/${String(term)}`);
    return { offset: 0, timestampMs: 0, dropped: [] };
  }

  capture(): object {
    return { appliedIndex: this.appliedIndex, startOffset: 0, endOffset: 0 };
  }
}

interface Follower {
  readonly replica: Replica;
  readonly machine: Listing;
  /** Its entries up to this index, all of term 1, are durable and not in memory. */
  readonly lastIndex: number;
  readonly receive: (message: Message) => void;
  readonly sent: Message[];
}

/** @param raftLog How it appends and reads. */
function follower(
  lastIndex: number,
  raftLog: {
    readonly append: (append: unknown, done: () => void) => void;
    readonly read?: (from: number) => Promise<Buffer[]>;
  },
): Follower {
  const random = seededRandom(1);
  const snapshotIndex = raftLog.read === undefined ? lastIndex : 0;
  const termRuns = raftLog.read === undefined ? [] : [{ index: 1, term: 1 }];
  const log = { snapshotIndex, snapshotTerm: Math.sign(snapshotIndex), lastIndex, termRuns };
  const hardState = { term: 1, vote: null };
  const configurations = [{ index: snapshotIndex, configuration }];
  const initial = { hardState, log, configurations, appliedIndex: snapshotIndex };
  const raft = new Raft({ id: "follower", ...initial }, raftDefaults, random);
  const machine = new Listing(snapshotIndex);
  const nothing = (): void => undefined;
  const later = async (): Promise<void> => undefined;
  const sent: Message[] = [];
  let receive: (message: Message) => void = nothing;
  const transport = {
    send: (message: Message) => sent.push(message) > 0,
    onMessage: (to: (message: Message) => void) => (receive = to),
    lastContact: () => systemClock.now(),
    setPeers: nothing,
    onUnreachable: nothing,
  };
  const calm = { isFull: false, bytes: 0, indexBehind: () => 0, truncatePrefix: nothing };
  const commitLog = { startOffset: 0, endOffset: 0, isBehind: false, isFull: false };
  const parts = {
    raft,
    machine,
    transport,
    clock: systemClock,
    budget: systemBudget,
    random,
    options: { ...testReplicaOptions, tickMs: 15 },
    raftLog: { ...calm, close: later, ...raftLog },
    logs: {
      ...{ hasTrimmed: false, sync: later, removeTrimmed: later, close: later },
      ...commitLog,
      default: commitLog,
      onRecords: nothing,
      onRewritten: nothing,
    },
    checkpoints: { save: later, close: later },
    disk: { freeBytes: async () => 1e12, readAges: new ReadLatency() },
    logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
  };
  const replica = new Replica(parts as unknown as ReplicaParts);
  return { replica, machine, lastIndex, sent, receive: (message) => receive(message) };
}

test("doesn't apply an entry that was read from disk and cut in the meantime", async () => {
  const frames = Array.from({ length: 10 }, (_, at) => frameOf(noop(at + 1, 1)));
  let isHeld = true;
  let reads = 0;
  const { replica, machine, receive } = follower(10, {
    append: (_append, done) => setImmediate(done),
    read: async (from) => {
      reads += 1;
      const found = frames.slice(from - 1);
      await until(() => (isHeld ? undefined : true));
      return found;
    },
  });
  replica.start();
  const from = { type: "appendRequest", to: "follower", prevTerm: 1, round: 0 } as const;
  const heard = { ...from, from: "one", term: 1, prevIndex: 10, entries: [] };
  receive({ ...heard, commitIndex: 5 });
  await until(() => (reads === 1 ? true : undefined));
  // A later leader, which never had the first leader's entries 6 to 10, has committed other entries
  // in their place.
  const entries = [6, 7, 8, 9, 10].map((index) => noop(index, 2));
  receive({ ...from, from: "other", term: 2, prevIndex: 5, entries, commitIndex: 10 });
  await until(() => (replica.status().commitIndex === 10 ? true : undefined));
  isHeld = false;
  await until(() => (machine.appliedIndex === 10 ? true : undefined));
  const terms = (index: number): number => (index <= 5 ? 1 : 2);
  expect(machine.seen).toEqual(frames.map((_, at) => `${String(at + 1)}/${String(terms(at + 1))}`));
  await replica.close();
});

test("R-S3: a stream of appends doesn't delay applying the entries after a snapshot", async () => {
  // A sync takes some time. Entries that are appended during a sync wait for the next sync.
  let waiting: (() => void)[] = [];
  let isSyncing = false;
  const pump = (): void => {
    if (isSyncing || waiting.length === 0) return;
    isSyncing = true;
    const group = waiting;
    waiting = [];
    setTimeout(() => {
      isSyncing = false;
      for (const done of group) done();
      pump();
    }, 2);
  };
  const append = (_append: unknown, done: () => void): void => {
    waiting.push(done);
    pump();
  };
  const { replica, receive, sent } = follower(100, { append });
  let snapshotIndex = 0;
  replica.start({
    fetch: async () => {
      snapshotIndex = replica.status().lastIndex;
      const install = async (): Promise<never> => {
        await new Promise((resolve) => setTimeout(resolve, 20));
        return new Listing(snapshotIndex) as never;
      };
      const known = JSON.stringify(configuration);
      return { index: snapshotIndex, term: 1, configuration: known, install };
    },
    discard: async () => Promise.resolve(),
  });
  // Like a leader with sixteen appends in flight: each answer triggers the next one.
  const head = { from: "one", to: "follower", term: 1, round: 0 } as const;
  let last = 100;
  let acknowledged = 100;
  let isOver = false;
  const feed = async (): Promise<void> => {
    while (!isOver) {
      for (const message of sent.splice(0)) {
        if (message.type !== "appendResponse" || message.rejected) continue;
        acknowledged = Math.max(acknowledged, message.index);
      }
      if (last - acknowledged < 16) {
        const entries = [noop(last + 1, 1)];
        const at = { prevIndex: last, prevTerm: 1, commitIndex: acknowledged };
        receive({ type: "appendRequest", ...head, ...at, entries });
        last += 1;
      }
      await new Promise(setImmediate);
    }
  };
  const feeding = feed();
  await until(() => (replica.appliedIndex > 110 ? true : undefined));
  receive({ type: "snapshotOffer", ...head, index: last + 1, snapshotTerm: 1 });
  await until(() => (snapshotIndex > 0 ? true : undefined));
  await until(() => (replica.appliedIndex > snapshotIndex + 200 ? true : undefined));
  isOver = true;
  await feeding;
  await replica.close();
});
