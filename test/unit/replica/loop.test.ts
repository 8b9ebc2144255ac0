/**
 * What one node does for its callers, whatever the others do: a real loop with a real core. Time
 * passes only on command, and the tests play the other members, the disk and the state machine.
 */
import { expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import { Raft, raftDefaults } from "../../../src/raft/index.ts";
import type { Configuration, Entry, Member, Message } from "../../../src/raft/index.ts";
import type { ReplicaParts } from "../../../src/replica/loop.ts";
import type { ReplicaOptions } from "../../../src/replica/options.ts";
import { Replica } from "../../../src/replica/replica.ts";
import type { FetchedSnapshot } from "../../../src/replica/snapshot/snapshot-installer.ts";
import type { ReplicaObserver } from "../../../src/replica/watch/observer.ts";
import { producerCountMax } from "../../../src/state-machine/producers.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { ReadLatency } from "../../../src/storage/disk/read-latency.ts";
import { readHeader } from "../../../src/storage/frame.ts";
import { manualClock, outcomeOf, settled } from "../storage/simulated.ts";
import type { ManualClock } from "../storage/simulated.ts";
import { seededRandom, testReplicaOptions } from "./replica-net.ts";

const { tickMs } = testReplicaOptions;
const electionMs = testReplicaOptions.electionTicks * tickMs;

function memberAt(id: string, host = id): Member {
  return { id, name: id, rpcAddr: `${host}:1`, httpAddr: `${host}:2` };
}

const configuration: Configuration = {
  voters: ["a", "b", "c"].map((id) => memberAt(id)),
  learners: [],
};

class Machine {
  readonly cleaning = { wipes: { index: 0 } };
  readonly clusterId = "cluster";
  readonly timestampMs = 0;
  readonly producerCountMin = producerCountMax;
  readonly table = { withKeys: () => [] };
  /** What entries do to named logs, by index. */
  readonly results = new Map<number, object>();
  appliedIndex: number;

  constructor(appliedIndex: number) {
    this.appliedIndex = appliedIndex;
  }

  /** The timestamp of the last entry. */
  stampMs: number | undefined;

  apply({ index, frame }: { readonly index: number; readonly frame?: Buffer }): object {
    this.appliedIndex = index;
    this.stampMs = frame && readHeader(frame, 0)?.timestampMs;
    const part = { log: 0, isGone: false, offset: index, timestampMs: 0, dropped: [] };
    return { parts: [part], ...this.results.get(index) };
  }

  capture(): object {
    return { appliedIndex: this.appliedIndex, startOffset: 0, endOffset: 0, segments: [] };
  }
}

/** Node `a` of three voters. Its log has `lastIndex` entries of term 1, on disk only. */
class Bench {
  readonly clock: ManualClock = manualClock();
  readonly replica: Replica;
  readonly machine: Machine;
  /** Members that answer, and the last entry that each of them can sync. */
  readonly alive = new Map<string, number>();
  /** Messages to these members are dropped, as if their queue was full. */
  readonly blocked = new Set<string>();
  /** Whatever leaves the node: the peers that it dials, and its messages. */
  readonly out: string[] = [];
  /** How each request has ended. */
  readonly ends: Record<string, string> = {};
  /** The state of the logs, and how often the remains of snapshot transfers were deleted. */
  readonly raftLog = { isFull: false, bytes: 0, bytesAfter: () => 0 };
  readonly commitLog = {
    startOffset: 0,
    endOffset: 0,
    isBehind: false,
    unwrittenBytes: 0,
    isFull: false,
    hasTrimmed: false,
  };
  discards = 0;
  /** The last checkpoint. */
  savedIndex = 0;
  /** What the replica has reported for its metrics. */
  readonly reports: string[] = [];
  hasSaved = false;
  /** Set to hold all syncs of the node's own disk. */
  isDiskHeld = false;
  /** The snapshot that the other members have. */
  snapshot: FetchedSnapshot | undefined;
  #syncs: (() => void)[] = [];
  #sent: Message[] = [];
  #receive: (message: Message) => void = () => undefined;
  #unreachable: (peer: string) => void = () => undefined;
  readonly #heardMs = new Map<string, number>();

  constructor(lastIndex = 0, options: Partial<ReplicaOptions> = {}) {
    this.machine = new Machine(lastIndex);
    const random = seededRandom(1);
    const termRuns = lastIndex === 0 ? [] : [{ index: 1, term: 1 }];
    const log = { snapshotIndex: 0, snapshotTerm: 0, lastIndex, termRuns };
    const hardState = { term: 1, vote: null };
    const initial = { hardState, log, configurations: [{ index: 0, configuration }] };
    // As with a long request timeout, slow commits don't end the lead.
    const patient = { ...raftDefaults, commitTicksMax: Infinity };
    const raft = new Raft({ id: "a", ...initial, appliedIndex: lastIndex }, patient, random);
    const nothing = (): void => undefined;
    const later = async (): Promise<void> => Promise.resolve();
    const parts = {
      raft,
      random,
      machine: this.machine,
      clock: this.clock,
      options: { ...testReplicaOptions, ...options },
      observer: {
        entryApplied: ({ arrivedMs, takenMs, durableMs = 0, committedMs = 0 }, appliedMs) => {
          const ms = [arrivedMs, takenMs, durableMs, committedMs, appliedMs];
          const stages = ms.slice(1).map((end, at) => end - (ms[at] ?? 0));
          this.reports.push(`entry after ${stages.join(" + ")}`);
        },
        checkpointEnded: (_ms, isSaved) => (this.hasSaved = isSaved),
        roleChanged: (cause) => this.reports.push(cause),
        raftLogSynced: nothing,
      } satisfies ReplicaObserver,
      raftLog: Object.assign(this.raftLog, {
        indexBehind: () => 0,
        truncatePrefix: nothing,
        locations: { at: nothing },
        read: async () => Promise.reject(new DamageError("raft/1.raft", 4096, "damaged")),
        append: (_append: unknown, done: () => void) => {
          this.#syncs.push(done);
          if (!this.isDiskHeld) queueMicrotask(() => this.releaseDisk());
        },
        // Like the real one, it completes what was appended.
        close: async () => {
          this.releaseDisk();
          return Promise.resolve();
        },
      }),
      logs: Object.assign(this.commitLog, {
        default: this.commitLog,
        removal: { hold: () => nothing, retry: later },
        onRecords: nothing,
        onRewritten: nothing,
        unsyncedCount: 0,
        state: () => ({ segments: [], startOffset: 0, endOffset: 0 }),
        sync: later,
        removeTrimmed: later,
        close: later,
      }),
      checkpoints: {
        save: async ({ appliedIndex }: { readonly appliedIndex: number }) => {
          this.savedIndex = appliedIndex;
          return Promise.resolve();
        },
        close: later,
      },
      budget: new WorkBudget(this.clock),
      disk: { freeBytes: async () => Promise.resolve(1e12), readAges: new ReadLatency() },
      logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      transport: {
        send: (message: Message) => {
          this.out.push(`${message.type} to ${message.to}`);
          if (this.blocked.has(message.to)) return false;
          return this.#sent.push(message) > 0;
        },
        setPeers: (peers: readonly Member[]) => {
          this.out.push(`peers ${peers.map(({ rpcAddr }) => rpcAddr).join()}`);
        },
        onMessage: (receive: (message: Message) => void) => (this.#receive = receive),
        onUnreachable: (report: (peer: string) => void) => (this.#unreachable = report),
        lastContact: (id: string) => this.#heardMs.get(id),
      },
    };
    this.replica = new Replica(parts as unknown as ReplicaParts);
    this.replica.start({
      fetch: async () => Promise.resolve(this.snapshot),
      discard: async () => {
        this.discards += 1;
        return Promise.resolve();
      },
    });
  }

  releaseDisk(): void {
    for (const done of this.#syncs.splice(0)) done();
  }

  receive(message: Message): void {
    this.#heardMs.set(message.from, this.clock.now());
    this.#receive(message);
  }

  breakStreamTo(peer: string): void {
    this.#unreachable(peer);
  }

  /** Lets time pass, in which the living members answer. */
  async pass(ms: number, isOver: () => boolean = () => false): Promise<void> {
    for (let passed = 0; passed < ms && !isOver(); passed += tickMs) {
      this.clock.advance(tickMs);
      await settled(2);
      for (const message of this.#sent.splice(0)) this.#answer(message);
      await settled(2);
    }
  }

  #answer(message: Message): void {
    const lastIndex = this.alive.get(message.to);
    if (lastIndex === undefined) return;
    const back = { from: message.to, to: "a", term: message.term } as const;
    if (message.type === "voteRequest") {
      this.receive({ type: "voteResponse", ...back, granted: true, preVote: message.preVote });
    } else if (message.type === "appendRequest") {
      const index = Math.min(lastIndex, message.prevIndex + message.entries.length);
      const same = { rejected: false, conflictTerm: 0, conflictIndex: 0, round: message.round };
      this.receive({ type: "appendResponse", ...back, ...same, index });
    } else if (message.type === "readIndexRequest") {
      const { readId } = message;
      this.receive({ type: "readIndexResponse", ...back, readId, index: 20, rejected: false });
    }
  }

  /** Makes the node the leader, with a committed entry of its term. */
  async lead(): Promise<void> {
    for (const id of ["b", "c"]) this.alive.set(id, Infinity);
    await this.pass(10 * electionMs, () => this.replica.status().isReady);
    expect(this.replica.status()).toMatchObject({ isReady: true, commitIndex: 1 });
  }

  /** Notes how a request ends: with `done`, or with the code and outcome of its error. */
  follow(name: string, request: Promise<unknown>): void {
    this.ends[name] = "waits";
    request.then(
      () => (this.ends[name] = "done"),
      (error: unknown) => {
        const { code, outcome } = ProglogError.from(error);
        this.ends[name] = `${code} ${String(outcome)}`;
      },
    );
  }

  append(timeoutMs = 60_000): Promise<unknown> {
    const records = encodeRecords([{ value: Buffer.from("x") }]);
    return new Promise((resolve, reject) => {
      this.replica.propose(
        { log: 0, records, count: 1, expectedOffset: undefined },
        timeoutMs,
        (result) => {
          if (result instanceof ProglogError) reject(result);
          else resolve(result);
        },
      );
    });
  }

  copies(index: number, timeoutMs = 60_000): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const deadline = this.clock.now() + timeoutMs;
      this.replica.replicationWaits.add(index, 3, deadline, ({ isMet }) => {
        if (isMet) resolve(undefined);
        else reject(new ProglogError("outcome-unknown", "There are too few copies."));
      });
    });
  }
}

test("a stop ends every request, refuses later ones, and leaves no timer", async () => {
  const bench = new Bench();
  const { replica } = bench;
  await bench.lead();
  bench.alive.clear();
  bench.follow("copies", bench.copies(2));
  bench.follow("append", bench.append());
  bench.follow("read", replica.confirm());
  bench.follow(
    "change",
    replica.changeConfiguration({ type: "addLearner", member: memberAt("d") }),
  );
  await bench.pass(2 * tickMs);
  bench.follow("transfer", replica.transfer("b"));
  await settled();
  expect(new Set(Object.values(bench.ends))).toEqual(new Set(["waits"]));
  await replica.close();
  await settled();
  const unknown = "outcome-unknown unknown";
  expect(bench.ends).toEqual({
    copies: unknown,
    append: unknown,
    read: "cannot-confirm null",
    change: unknown,
    transfer: unknown,
  });
  expect(bench.clock.pendingCount).toBe(0);
  bench.follow("append", bench.append());
  bench.follow("read", replica.confirm());
  bench.follow("change", replica.trim([[0, 1]]));
  await settled();
  expect(bench.ends).toMatchObject({
    append: "unavailable not_applied",
    read: "cannot-confirm null",
    change: "unavailable not_applied",
  });
});

test("a leader that loses its followers ends every request soon, whatever its timeout", async () => {
  const bench = new Bench();
  await bench.lead();
  bench.alive.clear();
  bench.follow("copies", bench.copies(2));
  bench.follow("append", bench.append());
  bench.follow("read", bench.replica.confirm());
  bench.follow("change", bench.replica.trim([[0, 1]]));
  await bench.pass(4 * electionMs, () => !bench.replica.isLeader);
  expect(bench.ends).toMatchObject({ append: "waits", change: "waits" });
  await bench.pass(2 * electionMs);
  const unknown = "outcome-unknown unknown";
  const read = "cannot-confirm null";
  expect(bench.ends).toEqual({ copies: unknown, append: unknown, read, change: unknown });
  await bench.replica.close();
});

test("requests end at their time limits, even if the node still leads", async () => {
  const bench = new Bench();
  await bench.lead();
  // The others answer, but their disks are very slow, and have many entries to write first.
  for (const id of ["b", "c"]) bench.alive.set(id, 1);
  for (let nth = 0; nth < 30; nth += 1) bench.replica.trim([[0, 0]]).catch(() => undefined);
  bench.follow("copies", bench.copies(2, 300));
  bench.follow("append", bench.append(300));
  bench.follow("change", bench.replica.trim([[0, 1]]));
  await bench.pass(290);
  expect(bench.ends).toEqual({ copies: "waits", append: "waits", change: "waits" });
  await bench.pass(20);
  const unknown = "outcome-unknown unknown";
  expect(bench.ends).toEqual({ copies: unknown, append: unknown, change: "waits" });
  for (let index = 2; index < 22; index += 1) {
    for (const id of ["b", "c"]) bench.alive.set(id, index);
    await bench.pass(500);
  }
  expect(bench.ends).toMatchObject({ change: unknown });
  expect(bench.replica.isLeader).toBe(true);
  await bench.replica.close();
});

test("reports elections with their cause, and how long each stage of an entry took", async () => {
  const bench = new Bench();
  await bench.lead();
  // The leader's disk takes 20 ms. After that, the others take 30 ms.
  bench.isDiskHeld = true;
  bench.alive.clear();
  bench.follow("append", bench.append());
  await bench.pass(20);
  bench.releaseDisk();
  await bench.pass(30);
  for (const id of ["b", "c"]) bench.alive.set(id, Infinity);
  await bench.pass(electionMs, () => bench.ends["append"] === "done");
  expect(bench.reports[0]).toBe("leader-silent");
  expect(bench.reports[1]).toMatch(/^entry after \d+ \+ 20 \+ [1-9]\d* \+ 0$/);
  bench.alive.clear();
  bench.isDiskHeld = false;
  await bench.pass(4 * electionMs, () => !bench.replica.isLeader);
  expect(bench.reports[2]).toBe("no-quorum");
  await bench.replica.close();
  expect(bench.hasSaved).toBe(true);
});

test("the leader's own disk counts as a copy, even if it's the last one", async () => {
  const bench = new Bench();
  await bench.lead();
  bench.isDiskHeld = true;
  bench.follow("append", bench.append());
  await bench.pass(5 * tickMs);
  expect(bench.ends).toEqual({ append: "done" });
  bench.follow("copies", bench.copies(2));
  await bench.pass(5 * tickMs);
  expect(bench.ends).toMatchObject({ copies: "waits" });
  bench.releaseDisk();
  await settled();
  expect(bench.ends).toMatchObject({ copies: "done" });
  await bench.replica.close();
});

test("entries that were lost on the way are sent again", async () => {
  const bench = new Bench();
  await bench.lead();
  const stateOf = (id: string): unknown =>
    bench.replica.status().followers.find((follower) => follower.id === id)?.state;
  await bench.pass(5 * tickMs);
  expect([stateOf("b"), stateOf("c")]).toEqual(["replicate", "replicate"]);
  bench.alive.delete("b");
  bench.breakStreamTo("b");
  expect([stateOf("b"), stateOf("c")]).toEqual(["probe", "replicate"]);
  bench.blocked.add("c");
  bench.follow("append", bench.append());
  await settled();
  expect(stateOf("c")).toBe("probe");
  bench.blocked.clear();
  await bench.pass(electionMs, () => bench.ends["append"] === "done");
  expect(bench.ends).toEqual({ append: "done" });
  await bench.replica.close();
});

/** A heartbeat of a leader, or its entries. */
function fromLeader(from: string, prevIndex: number, entries: readonly Entry[] = []): Message {
  const head = { type: "appendRequest", from, to: "a", term: 9, round: 0 } as const;
  return { ...head, prevIndex, prevTerm: prevIndex === 0 ? 0 : 9, entries, commitIndex: prevIndex };
}

test("a node that doesn't know its leader as a member yet dials the leader before it answers", async () => {
  const bench = new Bench();
  const { replica, out } = bench;
  replica.hearAddress(memberAt("d"));
  out.length = 0;
  bench.receive(fromLeader("d", 0));
  await settled();
  expect(out).toEqual(["peers b:1,c:1,d:1", "appendResponse to d"]);
  // Once it's silent, its address may belong to another node.
  await bench.pass(3 * electionMs);
  expect(out.filter((line) => line.startsWith("peers")).at(-1)).toBe("peers b:1,c:1");
  await replica.close();
});

test("a voter counts for a quorum until it has been silent for two election timeouts", async () => {
  const bench = new Bench();
  const { replica } = bench;
  expect(replica.contact()).toEqual({ leaderId: null, hasQuorum: false });
  bench.receive({ ...fromLeader("b", 0), type: "timeoutNow", term: 0 } as unknown as Message);
  expect(replica.contact()).toEqual({ leaderId: null, hasQuorum: true });
  await bench.pass(2 * electionMs);
  expect(replica.contact().hasQuorum).toBe(true);
  await bench.pass(tickMs);
  expect(replica.contact().hasQuorum).toBe(false);
  await replica.close();
});

test("a snapshot ends the writes that it overtakes, and wakes the reads that wait for its records", async () => {
  const bench = new Bench();
  const { replica } = bench;
  await bench.lead();
  bench.alive.clear();
  bench.follow("append", bench.append());
  bench.follow("change", replica.trim([[0, 1]]));
  await settled();
  let isHeld = true;
  const install = async (): Promise<never> => {
    while (isHeld) await settled(1);
    return new Machine(20) as never;
  };
  bench.snapshot = { index: 20, term: 9, configuration: JSON.stringify(configuration), install };
  let applied = replica.appliedIndex;
  replica.onApplied(() => (applied = replica.appliedIndex));
  let namedCount = 0;
  replica.onApplied(() => (namedCount += 1), 7);
  const offer = { from: "b", to: "a", term: 9, round: 0, index: 20, snapshotTerm: 9 } as const;
  bench.receive({ type: "snapshotOffer", ...offer });
  expect(replica.lag.entries).toBe(19);
  bench.alive.set("b", Infinity);
  bench.follow("read", replica.confirm());
  await bench.pass(2 * tickMs);
  expect([applied, bench.ends["read"]]).toEqual([1, "waits"]);
  isHeld = false;
  await settled(10);
  const unknown = "outcome-unknown unknown";
  expect([applied, bench.ends]).toEqual([20, { append: unknown, change: unknown, read: "done" }]);
  expect(replica.lag.entries).toBe(0);
  // The listener of a named log is called too, because the snapshot may have changed or deleted any
  // log.
  expect(namedCount).toBe(1);
  await replica.close();
});

test("a full disk refuses appends, but not the trims that free it", async () => {
  const bench = new Bench();
  await bench.lead();
  for (const log of [bench.raftLog, bench.commitLog]) {
    log.isFull = true;
    bench.follow("append", bench.append());
    bench.follow("trim", bench.replica.trim([[0, 1]]));
    await bench.pass(5 * tickMs);
    expect(bench.ends).toEqual({ append: "disk-full not_applied", trim: "done" });
    log.isFull = false;
    bench.follow("append", bench.append());
    await bench.pass(5 * tickMs);
    expect(bench.ends["append"]).toBe("done");
  }
  await bench.replica.close();
});

test("deletes files left by snapshot transfers only once it has caught up with a leader", async () => {
  const bench = new Bench();
  const { replica } = bench;
  replica.disk.tidy();
  expect(bench.discards).toBe(0);
  bench.receive({ ...fromLeader("b", 0), commitIndex: 5 } as Message);
  replica.disk.tidy();
  expect(bench.discards).toBe(0);
  const entries = [1, 2, 3, 4, 5].map((index): Entry => {
    return { index, term: 9, kind: "noop", data: Buffer.alloc(0) };
  });
  bench.receive({ ...fromLeader("b", 0, entries), commitIndex: 5 } as Message);
  await settled();
  replica.disk.tidy();
  expect([replica.appliedIndex, bench.discards]).toEqual([5, 1]);
  await replica.close();
});

test("a node sends a snapshot only if it has applied everything that the receiver needs", async () => {
  const bench = new Bench();
  await bench.lead();
  const partsFor = async (indexMin: number): Promise<unknown> => {
    const parts = bench.replica.snapshot({ indexMin, held: [] });
    return parts.next().catch((error: unknown) => ProglogError.from(error).code);
  };
  expect(await partsFor(2)).toBe("unavailable");
  expect(await partsFor(1)).toMatchObject({ value: { kind: "checkpoint" } });
  await bench.replica.close();
});

test("the last checkpoint covers everything that is applied, even if the disk was slow", async () => {
  const bench = new Bench();
  await bench.lead();
  bench.isDiskHeld = true;
  bench.follow("append", bench.append());
  await bench.pass(5 * tickMs);
  expect(bench.ends).toEqual({ append: "done" });
  await bench.replica.close();
  expect(bench.savedIndex).toBe(2);
});

test("a follower gets a snapshot if the entries that it needs are damaged here", async () => {
  const bench = new Bench(10);
  bench.alive.set("b", Infinity);
  await bench.pass(10 * electionMs, () => bench.replica.status().isReady);
  const { term } = bench.replica.status();
  const back = { from: "c", to: "a", term, round: 0, conflictTerm: 0, conflictIndex: 3 } as const;
  bench.receive({ type: "appendResponse", ...back, rejected: true, index: 10 });
  await bench.pass(electionMs, () => bench.out.includes("snapshotOffer to c"));
  expect(bench.out).toContain("snapshotOffer to c");
  await bench.replica.close();
});

test("tells its listeners about new members", async () => {
  const bench = new Bench();
  const { replica } = bench;
  await bench.lead();
  const seen: number[] = [];
  const unlisten = replica.onChange(() => {
    const { voters, learners } = replica.status().configuration;
    seen.push(voters.length + learners.length);
  });
  bench.follow("add", replica.changeConfiguration({ type: "addLearner", member: memberAt("d") }));
  await bench.pass(5 * tickMs);
  expect([bench.ends, seen.at(-1)]).toEqual([{ add: "done" }, 4]);
  unlisten();
  seen.length = 0;
  bench.follow("remove", replica.changeConfiguration({ type: "remove", id: "d" }));
  await bench.pass(5 * tickMs);
  expect([bench.ends["remove"], seen]).toEqual(["done", []]);
  await replica.close();
});

test("the listener of a named log is called once for each group of entries that changes its log", async () => {
  const bench = new Bench();
  const { replica, machine } = bench;
  const calls: string[] = [];
  const listen = (name: string, log: number) => replica.onApplied(() => calls.push(name), log);
  let lastIndex = 0;
  const callsAfter = (...results: object[]): string[] => {
    const prevIndex = lastIndex;
    const entries = results.map((result): Entry => {
      lastIndex += 1;
      machine.results.set(lastIndex, result);
      return { index: lastIndex, term: 9, kind: "noop", data: Buffer.alloc(0) };
    });
    bench.receive({ ...fromLeader("b", prevIndex, entries), commitIndex: lastIndex } as Message);
    return calls.splice(0);
  };
  const [unlistenFirst, unlistenSecond] = [listen("first", 1), listen("second", 1)];
  listen("other", 2);
  const appended = { parts: [{ log: 1 }] };
  expect(callsAfter(appended, appended)).toEqual(["first", "second"]);
  expect(callsAfter({})).toEqual([]);
  expect(callsAfter({ changed: [3, 2] })).toEqual(["other"]);
  unlistenFirst();
  expect(callsAfter({ parts: [{ log: 1 }, { log: 2 }] })).toEqual(["second", "other"]);
  unlistenSecond();
  listen("third", 1);
  // A listener that is removed twice takes no other one with it.
  unlistenSecond();
  expect(callsAfter(appended)).toEqual(["third"]);
  await replica.close();
});

test("a leader may forget an append until it has applied in its term, and while too many wait", async () => {
  const bench = new Bench();
  const { replica } = bench;
  bench.alive.set("b", 0);
  await bench.pass(10 * electionMs, () => replica.isLeader);
  expect(replica).toMatchObject({
    isLeader: true,
    hasAppliedInTerm: false,
    mayForgetUnapplied: true,
  });
  await bench.lead();
  const append = { log: 0, records: encodeRecords([{ value: Buffer.from("x") }]), count: 1 };
  for (let at = 1; at < producerCountMax; at += 1) replica.propose(append, 1000, () => undefined);
  expect(replica.mayForgetUnapplied).toBe(false);
  replica.propose(append, 1000, () => undefined);
  await settled();
  expect(replica.mayForgetUnapplied).toBe(true);
  await bench.pass(5 * tickMs);
  expect(replica.mayForgetUnapplied).toBe(false);
  await replica.close();
});

test("accepted appends count against the free space at once, and refused ones don't", async () => {
  const records = encodeRecords([{ value: Buffer.alloc(1000) }]);
  // Both logs have room for two appends, and two appends may wait.
  const diskFreeBytesMin = 1e12 - 4 * records.length;
  for (const [pendingBytesMax, expected] of [
    [3 * records.length, ["overloaded", "overloaded", "overloaded"]],
    [100 * records.length, ["disk-full", "disk-full"]],
  ] as const) {
    const bench = new Bench(0, { diskFreeBytesMin, pendingBytesMax });
    await bench.lead();
    const refusals: string[] = [];
    for (let at = 0; at < 5; at += 1) {
      bench.replica.propose({ log: 0, records, count: 1 }, 1000, (result) => {
        if (result instanceof ProglogError) refusals.push(result.code);
      });
    }
    expect(refusals).toEqual(expected);
    await bench.replica.close();
  }
});

test("a caller that retries a refused append without a pause doesn't block the event loop", async () => {
  const bench = new Bench();
  await bench.lead();
  // The core refuses appends during a transfer.
  bench.follow("transfer", bench.replica.transfer("b"));
  const turn = { isOver: false };
  void settled(3).then(() => (turn.isOver = true));
  let attempts = 0;
  for (; !turn.isOver && attempts < 100; attempts += 1) {
    await expect(bench.append()).rejects.toMatchObject({ code: "no-leader" });
  }
  expect(attempts).toBeLessThan(100);
  await bench.replica.close();
});

test("takes a checkpoint to delete trimmed files only if there are some, and the node runs", async () => {
  const bench = new Bench();
  const savedAfterRetry = async (): Promise<number> => {
    bench.replica.disk.retryRemoval();
    await settled();
    return bench.savedIndex;
  };
  await bench.lead();
  expect(await savedAfterRetry()).toBe(0);
  bench.commitLog.hasTrimmed = true;
  expect(await savedAfterRetry()).toBe(1);
  bench.follow("append", bench.append());
  await bench.pass(5 * tickMs);
  bench.replica.ioFailed(new Error("a sync has failed"));
  expect(await savedAfterRetry()).toBe(1);
  await bench.replica.close();
});

test("a node whose disk has failed takes no last checkpoint, and deletes nothing", async () => {
  const bench = new Bench();
  await bench.lead();
  bench.replica.ioFailed(new Error("a sync has failed"));
  bench.replica.disk.tidy();
  await bench.replica.close();
  expect([bench.savedIndex, bench.discards]).toEqual([0, 0]);
});

test("a member that announces another address is dialled there at once", async () => {
  const bench = new Bench();
  bench.replica.hearAddress(memberAt("b", "moved"));
  expect(bench.out.at(-1)).toBe("peers moved:1,c:1");
  await bench.replica.close();
});

test.each(["is in force", "can't be completed", "has no room"])(
  "a stop waits for a snapshot that is being installed, until it %s",
  async (end) => {
    const bench = new Bench();
    const { replica } = bench;
    let finish = (): void => undefined;
    const install = async (): Promise<never> => {
      await new Promise<void>((resolve) => (finish = resolve));
      return new Machine(20) as never;
    };
    bench.snapshot = { index: 20, term: 9, configuration: JSON.stringify(configuration), install };
    const offer = { from: "b", to: "a", term: 9, round: 0, index: 20, snapshotTerm: 9 } as const;
    bench.receive({ type: "snapshotOffer", ...offer });
    await settled();
    bench.raftLog.isFull = end === "has no room";
    const closing = replica.close();
    expect(await outcomeOf(closing)).toBe(end === "has no room" ? "resolved" : "pending");
    if (end === "is in force") finish();
    else replica.ioFailed(new Error("a sync has failed"));
    expect(await outcomeOf(closing)).toBe("resolved");
  },
);

test("an append during a short jump of the leader's clock gets the time without the jump", async () => {
  const bench = new Bench();
  await bench.lead();
  const rightMs = bench.clock.wallNow();
  Object.assign(bench.clock, { wallNow: () => rightMs + 3_600_000 });
  bench.follow("append", bench.append());
  await settled();
  await bench.pass(4 * tickMs);
  expect([bench.ends["append"], bench.machine.stampMs]).toEqual(["done", rightMs]);
  await bench.replica.close();
});
