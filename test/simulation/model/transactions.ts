/**
 * Transactions over a few keys of two logs, beside plain appends to the same keys.
 *
 * They must be strictly serializable in the order of the Raft log. The writes of a call come from
 * its last run, and share one entry, just before which all its reads were true. If it only reads or
 * throws, its reads were true together at some entry between its start and its end. A read
 * also shows the run's earlier writes to its key, whose offsets must be right after the commit.
 */
import type { Transaction } from "../../../src/client/core/transactions/transaction.js";
import type { ConsumedRecord } from "../../../src/client/grpc/record.js";
import { SeededRandom } from "../../../src/testing/seeded-random.js";
import type { Plan } from "../plan.js";
import { mayActAt } from "./call.js";
import type { Call } from "./call.js";
import type { Feature, Scene } from "./feature.js";
import type { Program } from "./program.js";

const logNames = ["a", "b"];

interface Place {
  readonly log: string;
  readonly key: string;
}

interface Read extends Place {
  readonly isWhole: boolean;
  readonly values: string[];
  /** What the run had written to the key before the read. */
  readonly own: string[];
}

/** One run of a transaction's function. */
interface Run {
  readonly reads: Read[];
  readonly writes: string[];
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
  const places = logNames.flatMap((log) => keys.map((key) => ({ log, key })));
  const open = (program: Program): void => {
    for (const log of logNames) {
      program.handle(log);
      program.client.log(log, { create: { keys: true } });
    }
  };
  const transact = async (program: Program): Promise<boolean> => {
    open(program);
    const one = begin(scene, program, places, `t${sent.length}`);
    sent.push(one);
    await one.call.ended;
    return one.call.answer !== undefined;
  };
  const append = async (program: Program): Promise<unknown> => {
    open(program);
    const { log, key } = program.random.pick(places);
    return scene.writes.send(program, scene.writes.make(program.handle(log), [key]));
  };
  return {
    actions: {
      transact: { weight: 80, isEssential: true, run: transact },
      append: { weight: 10, run: append },
    },
    finish: async (program) => ((await transact(program)) ? undefined : "a transaction"),
    judge: () => sent.forEach((one) => judge(scene, one)),
  };
}

function begin(scene: Scene, program: Program, places: readonly Place[], name: string): Sent {
  const { random, client } = program;
  const some = () => Array.from({ length: random.integer(1, 3) }, () => random.pick(places));
  const kind = random.pick(["write", "write", "read", "throw"]);
  const [reads, writes] = [some(), kind === "read" ? [] : some()];
  const runs: Run[] = [];
  const shown: Sent["shown"] = new Map();
  const fn = async (tx: Transaction): Promise<Run> => {
    const run: Run = { reads: [], writes: [] };
    runs.push(run);
    const written: (Place & { readonly value: string })[] = [];
    const read = async ({ log, key }: Place): Promise<void> => {
      if (random.chance(0.5)) await program.pause(random.between(0, 30));
      const [api, isWhole] = [client.log(log), random.chance(0.3)];
      const own = written.flatMap((one) => (one.log === log && one.key === key ? one.value : []));
      const found = isWhole ? (await tx.read(api, key)).records : [await tx.last(api, key)];
      const records = found.filter((one) => one !== undefined);
      run.reads.push({ log, key, isWhole, own, values: records.map((one) => one.text()) });
      shown.set(run, [...(shown.get(run) ?? []), ...records]);
    };
    const later: Promise<void>[] = [];
    if (random.chance(0.5)) await Promise.all(reads.map(read));
    else for (const place of reads) await read(place);
    for (const [nth, { log, key }] of writes.entries()) {
      const value = `${name}.${runs.length}.${nth}`;
      tx.produce(client.log(log), value, { key });
      written.push({ log, key, value });
      if (kind === "write") run.writes.push(value);
      // Further writes may overtake this read.
      if (random.chance(0.4)) later.push(read(random.pick(writes)));
    }
    await Promise.all(later);
    // The values of a function that throws aren't expected, so they would count as strangers.
    scene.writes.expect(run.writes);
    if (kind === "throw") throw new Rollback(name, { cause: run });
    return run;
  };
  const options = random.chance(0.1) ? { signal: program.signalFor(random.between(1, 80)) } : {};
  const work = client.transaction(fn, options).catch((error: unknown) => {
    if (error instanceof Rollback) return error.cause as Run;
    throw error;
  });
  return { runs, shown, call: program.begin(`transaction ${name}`, work) };
}

function judge(scene: Scene, { runs, shown, call }: Sent): void {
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
      if (!isTrueAt(scene, run, first.index - 1)) violate("has committed with stale reads");
      for (const record of run === call.answer?.value ? (shown.get(run) ?? []) : []) {
        const copy = copies.find(({ value }) => value === record.text());
        if (copy !== undefined) world.count("own writes that transactions have read");
        if (copy !== undefined && copy.offset !== record.offset) violate("tells a wrong offset");
      }
    } else if (run === call.answer?.value) {
      if (run.writes.length > 0) violate("is lost");
      if (!indexesDuring(scene, call).some((index) => isTrueAt(scene, run, index)))
        violate("has read a state that never existed during the call");
    }
  }
}

/** The entries whose states were current at some step of a call. */
function indexesDuring({ ledger }: Scene, { beganAt, endedAt }: Call): number[] {
  const records = logNames.flatMap((name) => ledger.liveLog(name)?.records ?? []);
  const before = records.filter(({ at }) => at < beganAt).map(({ index }) => index);
  const during = records.filter(({ at }) => at >= beganAt && at <= endedAt);
  return [Math.max(0, ...before), ...during.map(({ index }) => index)];
}

function isTrueAt({ ledger }: Scene, { reads }: Run, index: number): boolean {
  return reads.every(({ log, key, isWhole, values, own }) => {
    const records = ledger.liveLog(log)?.records ?? [];
    const stored = records.filter((one) => one.key === key && one.index <= index);
    const all = [...stored.map(({ value }) => value), ...own];
    return (isWhole ? all : all.slice(-1)).join() === values.join();
  });
}
