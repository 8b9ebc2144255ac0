/**
 * Transactions over a few keys of two logs, beside plain appends to the same keys.
 *
 * They must be strictly serializable in the order of the Raft log. The writes of a call come from
 * its last run, and share one entry, just before which all its reads were true. If it only reads or
 * throws, its reads were true together at some entry between its start and its end. A read
 * also shows the run's earlier writes to its key, whose offsets must be right after the commit.
 *
 * Transactions share entries, especially in bursts on one key. Within an entry, they must be
 * serializable in an order that agrees with that of their records.
 */
import type { Transaction } from "../../../src/client/core/transactions/transaction.ts";
import type { ConsumedRecord } from "../../../src/client/grpc/record.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { Plan } from "../plan.ts";
import { mayActAt } from "./call.ts";
import type { Call } from "./call.ts";
import type { Feature, Scene } from "./feature.ts";
import type { Program } from "./program.ts";
import { checkQuickerWriter } from "./quicker-writer.ts";

const logNames = ["a", "b"];

interface KeyRef {
  readonly log: string;
  readonly key: string;
}

interface Read extends KeyRef {
  readonly isWhole: boolean;
  readonly values: string[];
  /** What the run had written to the key before the read. */
  readonly own: string[];
}

/** One run of a transaction's function. */
interface Run {
  readonly reads: Read[];
  readonly writes: string[];
  /** The offsets that it has copied from the records of other runs, by their values. */
  readonly offsets: Record<string, number>;
}

interface Sent {
  readonly runs: Run[];
  /** The records that the reads of each run have returned. */
  readonly shown: Map<Run, ConsumedRecord[]>;
  readonly call: Call<Run>;
}

class Rollback extends Error {}

/** Keeps the small cluster and the faults of a careless plan, and replaces its programs. */
export function withTransactions(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "transactions");
  const transactionKeys = random.pick([["x"], ["x", "y"], ["x", "y", "z"]]);
  return { ...plan, model: { ...plan.model, transactionKeys, programs: ["p1", "p2"] } };
}

export function transactions(scene: Scene, keys: readonly string[]): Feature {
  const sent: Sent[] = [];
  let runCount = 0;
  const countRun = (): number => (runCount += 1);
  const places = logNames.flatMap((log) => keys.map((key) => ({ log, key })));
  const open = (program: Program): void => {
    for (const log of logNames) {
      program.handle(log);
      program.client.log(log, { create: { keys: true } });
    }
  };
  const transact = async (program: Program, hot?: KeyRef): Promise<boolean> => {
    open(program);
    const one = begin(scene, program, { places, hot, countRun, name: `t${sent.length}` });
    sent.push(one);
    await one.call.ended;
    return one.call.answer !== undefined;
  };
  const burst = async (program: Program): Promise<unknown> => {
    const [hot, length] = [program.random.pick(places), program.random.integer(4, 12)];
    return Promise.all(Array.from({ length }, async () => transact(program, hot)));
  };
  const append = async (program: Program): Promise<unknown> => {
    open(program);
    const { log, key } = program.random.pick(places);
    return scene.writes.send(program, scene.writes.make(program.handle(log), [key]));
  };
  return {
    actions: {
      transact: { weight: 80, isEssential: true, run: async (program) => transact(program) },
      burst: { weight: 30, isEssential: true, run: burst },
      append: { weight: 10, run: append },
    },
    async finish(program) {
      if (!(await transact(program))) return "a transaction";
      if (scene.world.plan.nodeCount === 1) await checkQuickerWriter(scene, program);
      return undefined;
    },
    judge() {
      const momentsIn = serialMoments(scene, sent);
      for (const one of sent) judge(scene, one, momentsIn);
    },
  };
}

interface Shape {
  readonly name: string;
  readonly places: readonly KeyRef[];
  /** The key that all transactions of a burst update. */
  readonly hot: KeyRef | undefined;
  /** Numbers the runs of all transactions. */
  readonly countRun: () => number;
}

function begin(scene: Scene, program: Program, { name, places, hot, countRun }: Shape): Sent {
  const { random, client } = program;
  const some = (): KeyRef[] => {
    const length = hot ? random.pick([0, 0, 1]) : random.integer(1, 3);
    return [hot ?? [], Array.from({ length }, () => random.pick(places))].flat();
  };
  const lastKind = random.pick(["write", "write", "read", "throw"]);
  const [reads, targets, usesOffsets] = [some(), some(), random.chance(0.15)];
  const wholeRate = hot ? random.pick([0, 0, 0, 1]) : 0.3;
  const computeMs = random.pick([0, 0, 0.2, 2]);
  const waitMs = program.slowCallMs();
  const runs: Run[] = [];
  const shown: Sent["shown"] = new Map();
  const fn = async (tx: Transaction): Promise<Run> => {
    const run: Run = { reads: [], writes: [], offsets: {} };
    runs.push(run);
    const ordinal = countRun();
    // Only a transaction that has tried to write joins the queue for its key.
    const kind = hot && runs.length === 1 ? "write" : lastKind;
    const writes = kind === "read" ? [] : targets;
    const written: (KeyRef & { readonly value: string })[] = [];
    const read = async ({ log, key }: KeyRef): Promise<void> => {
      if (random.chance(hot ? 0.05 : 0.5)) await program.pause(random.between(0, 30));
      const [api, isWhole] = [client.log(log), random.chance(wholeRate)];
      const own = written.flatMap((one) => (one.log === log && one.key === key ? one.value : []));
      const found = isWhole ? (await tx.read(api, key)).records : [await tx.last(api, key)];
      const records = found.filter((one) => one !== undefined);
      run.reads.push({ log, key, isWhole, own, values: records.map((one) => one.text()) });
      if (usesOffsets && own.length === 0) copyOffsets(records, run);
      shown.set(run, [...(shown.get(run) ?? []), ...records]);
    };
    const later: Promise<void>[] = [];
    if (random.chance(0.5)) await Promise.all(reads.map(read));
    else for (const place of reads) await read(place);
    program.compute(computeMs);
    if (waitMs > 0) await program.pause(waitMs);
    for (const [nth, { log, key }] of writes.entries()) {
      const value = `${name}.${ordinal}.${nth}`;
      tx.produce(client.log(log), value, { key });
      written.push({ log, key, value });
      if (kind === "write") run.writes.push(value);
      // Further writes may overtake this read.
      if (random.chance(hot ? 0.1 : 0.4)) later.push(read(random.pick(writes)));
      // Nothing awaits this read if a write is refused as a lost update.
      later.at(-1)?.catch(() => undefined);
    }
    await Promise.all(later);
    // The values of a function that throws aren't expected, so they would count as strangers.
    scene.writes.expect(run.writes);
    if (kind === "throw") throw new Rollback(name, { cause: run });
    return run;
  };
  const options = {
    ...(random.chance(0.1) && { signal: program.signalFor(random.between(1, 80)) }),
    ...(hot && random.chance(0.1) && { timeoutMs: random.integer(5, 300) }),
  };
  const work = client.transaction(fn, options).catch((error: unknown) => {
    if (error instanceof Rollback) return error.cause as Run;
    throw error;
  });
  return { runs, shown, call: program.begin(`transaction ${name}`, work) };
}

function copyOffsets(records: readonly ConsumedRecord[], { offsets }: Run): void {
  for (const record of records) {
    try {
      offsets[record.text()] = Object.assign({}, record).offset;
    } catch {
      // A run that has caught this error must not commit either.
      offsets[record.text()] = -1;
    }
  }
}

function judge(scene: Scene, { runs, shown, call }: Sent, momentsIn: MomentsIn): void {
  const { world, ledger } = scene;
  world.count("runs of transactions", runs.length);
  world.count(`transactions ${call.error?.outcome ?? "answered"}`);
  for (const run of runs) {
    const violate = (what: string): never =>
      world.violate("serializable", `${JSON.stringify(run)} from step ${call.beganAt} ${what}`);
    const copies = run.writes.flatMap((value) => ledger.byValue.get(value) ?? []);
    const [first] = copies;
    if (first !== undefined) {
      if (run !== runs.at(-1) || !mayActAt(call, first.at)) violate("must not be applied");
      if (copies.length !== run.writes.length || copies.some(({ index }) => index !== first.index))
        violate("isn't one entry");
      const { length } = momentsIn(first.index);
      if (length === 0) violate("is in an entry with stale reads, or with logs that disagree");
      if (length > 1) world.count("transactions that shared a commit");
    } else if (run === call.answer?.value) {
      if (run.writes.length > 0) violate("is lost");
      if (!momentsDuring(scene, call, momentsIn).some((moment) => isTrueAt(scene, run, moment)))
        violate("has read a state that never existed during the call");
    } else continue;
    const returned = run === call.answer?.value ? (shown.get(run) ?? []) : [];
    // The own writes of a function that throws never get an offset.
    const stored = returned.filter((record) => ledger.byValue.has(record.text()));
    const own = stored.filter((record) => run.writes.includes(record.text()));
    world.count("own writes that transactions have read", own.length);
    const told = stored.map((record) => [record.text(), record.offset] as const);
    for (const [value, offset] of [...Object.entries(run.offsets), ...told]) {
      if (!ledger.byValue.get(value)?.some((copy) => copy.offset === offset))
        violate("tells a wrong offset");
    }
  }
}

/** A moment within an entry, after the records of these runs. */
interface Moment {
  readonly index: number;
  readonly before: readonly string[];
}

/** Names the run that wrote a value. */
function writerOf(value: string): string {
  return /^t\d+\.\d+/.exec(value)?.[0] ?? value;
}

type MomentsIn = (index: number) => readonly Moment[];

/**
 * For an entry, finds the moment after each run, in every order that agrees with both logs and in
 * which all reads are true. Without such an order, the entry has no moments.
 */
function serialMoments(scene: Scene, sent: readonly Sent[]): MomentsIn {
  const allRuns = sent.flatMap(({ runs }) => runs);
  const runs = new Map(allRuns.map((run) => [writerOf(run.writes[0] ?? ""), run]));
  const search = (index: number): Moment[] => {
    const moments: Moment[] = [];
    const known = new Map<string, boolean>();
    const canFinish = (lists: string[][], before: string[]): boolean =>
      known.getOrInsertComputed(lists.map(({ length }) => length).join(), () => {
        const heads = new Set(lists.flatMap((list) => list.slice(0, 1)));
        const possible = [...heads].filter((head) => {
          const run = runs.get(head);
          if (lists.some((list) => list.indexOf(head) > 0)) return false;
          if (run !== undefined && !isTrueAt(scene, run, { index, before })) return false;
          const rest = lists.map((list) => list.filter((one) => one !== head));
          return canFinish(rest, [...before, head]);
        });
        const isPossible = heads.size === 0 || possible.length > 0;
        if (isPossible && before.length > 0) moments.push({ index, before });
        return isPossible;
      });
    const writersOf = (name: string): string[] =>
      (scene.ledger.liveLog(name)?.records ?? []).flatMap((one) =>
        one.index === index ? writerOf(one.value) : [],
      );
    canFinish(logNames.map(writersOf), []);
    return moments;
  };
  const found = new Map<number, Moment[]>();
  return (index) => found.getOrInsertComputed(index, search);
}

/** The moments whose states were current at some step of a call. */
function momentsDuring(scene: Scene, { beganAt, endedAt }: Call, momentsIn: MomentsIn): Moment[] {
  const records = logNames.flatMap((name) => scene.ledger.liveLog(name)?.records ?? []);
  const earlier = records.filter(({ at }) => at < beganAt).map(({ index }) => index);
  const during = records.filter(({ at }) => at >= beganAt && at <= endedAt);
  const within = [...new Set(during.map(({ index }) => index))].flatMap(momentsIn);
  return [{ index: Math.max(0, ...earlier) + 1, before: [] }, ...within];
}

function isTrueAt({ ledger }: Scene, { reads }: Run, { index, before }: Moment): boolean {
  return reads.every(({ log, key, isWhole, values, own }) => {
    const stored = (ledger.liveLog(log)?.records ?? []).filter(
      (one) =>
        one.key === key &&
        (one.index === index ? before.includes(writerOf(one.value)) : one.index < index),
    );
    const all = [...stored.map(({ value }) => value), ...own];
    return (isWhole ? all : all.slice(-1)).join() === values.join();
  });
}
