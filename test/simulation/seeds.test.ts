/** Fixed seeds of each family. They take minutes, so plain `.ci/run` runs only families.test.ts. */
import { expect, test } from "vitest";

import { planOf, runOf } from "./families.ts";
import type { FamilyName, SeedRun } from "./families.ts";
import { runMany } from "./processes/many.ts";

function first(length: number, family: FamilyName): SeedRun[] {
  return Array.from({ length }, (_, at) => runOf(family, at + 1));
}

/** Returns every pair of the faults and settings that a seed turns on. */
function pairsOf(run: SeedRun): string[] {
  const { faults, options, limits, clients, logs, ...plan } = planOf(run);
  const settings = {
    flips: plan.flipsBits,
    damage: plan.damagesFiles,
    quorum: plan.healsQuorumFirst,
    retention: options.retentionBytes + options.retentionMs > 0,
    removal: options.deadServerAfter > 0,
    tight: limits.raft !== undefined,
    copies: clients.copiesRate > 0,
    pipe: logs.pipeWorkers > 0,
    shop: logs.clerks > 0,
  };
  const on = Object.entries(settings).flatMap(([name, isOn]) => (isOn ? [name] : []));
  const traits = [...faults, ...on, `${plan.nodeCount} nodes`, options.followerWrites].sort();
  return traits.flatMap((one, at) => traits.slice(at).map((other) => `${one} ${other}`));
}

/** Chooses runs that differ as much as possible: each has the most pairs that are still rare. */
function diverse(runs: readonly SeedRun[], count: number): SeedRun[] {
  const left = new Map(runs.map((run) => [run, pairsOf(run)]));
  const uses = new Map<string, number>();
  const worthOf = (pairs: readonly string[]): number =>
    pairs.reduce((sum, pair) => sum + 8 ** -(uses.get(pair) ?? 0), 0) / Math.sqrt(pairs.length);
  return Array.from({ length: count }, () => {
    const rated = Array.from(left, ([run, pairs]) => ({ run, pairs, worth: worthOf(pairs) }));
    const { run, pairs } = rated.reduce((best, next) => (next.worth > best.worth ? next : best));
    for (const pair of pairs) uses.set(pair, (uses.get(pair) ?? 0) + 1);
    left.delete(run);
    return run;
  });
}

/** A change of timing can make a seed miss its case. */
const rareCases = {
  "a snapshot replaces a log while its index is purged": runOf("room", 2834847937),
  "the remains of a snapshot fill the disk": runOf("room", 2834847543),
  "a crash leaves the draft of a segment": runOf("room", 2834847576),
  "an index is dropped while it opens": runOf("slow", 2834847445),
  "an index opens while it is dropped": runOf("atomic", 2834847344),
  "a wait for a key has almost no time left": runOf("slow", 2834847452),
  "a kept file replaces an unreadable object": runOf("backup", 2834848297),
  "a schedule is declared after the faults": runOf("schedules", 2834847303),
  "an index opens while it is closed": runOf("model", 4010037986),
  "a lease ends between two milliseconds": runOf("crashes", 4010038001),
  "an erasure is done in the events before the jobs' log": runOf("events", 193292715),
  "a result fails while earlier rows wait": runOf("pipelines", 2033105447),
  "a trim overtakes a read-back": runOf("backup", 3713834033),
  "keys share a hash through an election": runOf("bad-day", 3713833956),
  "a job's own timeout ends the lookup of its queue": runOf("careless", 252),
  "unwritten records take the room": runOf("liveness", 2033105510),
  "a worker's node is cut off from a new leader": runOf("liveness", 3135),
  "a request to declare a schedule arrives late": runOf("schedules", 1331181201),
  "schedules fill segments faster than a copy uploads them": runOf("bucket", 160345934),
  "appends wait for a lookup while their client deletes the log": runOf("pipelines", 791951095),
  "a new node replaces a learner that has just moved": runOf("pipelines", 17),
  "a leader is replaced while it waits for copies": runOf("careless", 1852),
  "the lead returns late to a healthy node in its zone": runOf("liveness", 51),
  "a job with an invalid delay is replaced": runOf("schedules", 617530300),
  "two readers commit around a trim": runOf("slow", 4127161559),
  "a loop skips records after another's first commit": runOf("slow", 708813820),
  "a move to a trimmed offset meets a first commit": runOf("slow", 708813460),
  "two loops read over HTTP at once": runOf("careless", 3028057273),
  "one entry blocks a job and releases its key": runOf("strict", 1286536596),
  "a new member still catches up before a group's deploy": runOf("groups", 1691519995),
};

// One test and one process, because a process takes twice as long for its first ten runs.
test("seeds with all faults, features and tiny limits pass", async () => {
  const runs = [
    ...diverse(first(200, "core"), 45),
    ...diverse(first(40, "damage"), 14),
    ...first(8, "alone"),
    // Only about one seed in ten reaches each of the rarest pairs of an event and a role.
    ...first(80, "late"),
    ...diverse(first(30, "logs"), 8),
    ...first(15, "model"),
    ...first(10, "queues"),
    ...first(4, "crashes"),
    ...first(6, "events"),
    ...first(8, "kafka"),
    ...first(8, "bad-day"),
    ...first(2, "bad-kafka"),
    ...first(4, "schedules"),
    ...first(4, "slow"),
    ...first(8, "tenants"),
    ...first(8, "strict"),
    ...first(5, "pipelines"),
    ...first(20, "careless"),
    ...first(6, "transactions"),
    ...first(30, "groups"),
    ...first(9, "removal"),
    ...first(5, "bucket"),
    ...first(10, "restore"),
    ...first(6, "atomic"),
    runOf("room", 4),
    ...first(3, "backup"),
    ...first(4, "liveness"),
    ...first(4, "burst"),
    ...first(6, "fairness"),
    ...first(30, "upgrade"),
    ...Object.values(rareCases),
  ];
  const failures: string[] = [];
  const summary = await runMany(runs, { jobs: 1 }, ({ failure }) => {
    if (failure !== undefined) failures.push(failure);
  });
  expect(failures.join("\n\n")).toBe("");
  expect(summary.unreached).toEqual([]);
  process.stdout.write(`${summary.text()}\n`);
});
