/**
 * Exactly-once appends on real processes. Every append is sent as four copies at once, through
 * different nodes, over HTTP and gRPC. Meanwhile, leaders are killed after a commit and before any
 * client has received the answer.
 *
 * Each append leaves one record, all of its answers are equal, and each producer's order is kept.
 * If a client doesn't know the outcome of an append, any node can say what happened to the append.
 * All answers stay true after checkpoints, after the Raft log is cut, after all nodes restart, and
 * on a node built only from a snapshot. Each test continues from the one before.
 *
 * PROGLOG_EXACTLY_ONCE_KILLS sets how many leaders are killed (default 4).
 */
import { afterAll, beforeAll, expect, test } from "vitest";

import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";
import { check } from "../../simulation/history/check.ts";
import type { FinalLog } from "../../simulation/history/history.ts";
import { Chance } from "../../simulation/history/random.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, produce } from "../../support/cluster/http-client.ts";
import { handOver } from "../../support/cluster/members.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { heldBy } from "../../support/cluster/workload.ts";
import { ProxiedNode } from "./exactly-once/proxies.ts";
import { chosenOf, expectRepeats } from "./exactly-once/repeats.ts";
import { CopiesWorkload } from "./exactly-once/workload.ts";
import type { SettledAppend } from "./exactly-once/workload.ts";

const killCount = Number(process.env["PROGLOG_EXACTLY_ONCE_KILLS"] ?? 4);
const seed = Math.floor(Math.random() * 1_000_000);
/** Small enough that a few megabytes push all earlier entries out of a Raft log. */
const flags = [
  ...["--checkpoint-bytes", "1MiB", "--raft-log-keep-bytes", "0", "--raft-log-file-bytes", "1MiB"],
  ...["--segment-bytes", "1MiB", "--max-record-bytes", "64KiB"],
];
const fillerBytes = 60 * 1024;
const fillerCount = 100;
/**
 * Bytes of answers that a leader has sent and no client has received when it's killed. Two or more
 * answers have this size.
 */
const withheldBytesMin = 1_000;
/** How many appends of each kind are repeated. All appends are looked up in the logs. */
const repeatedMax = 80;

let cluster: TestCluster;
let workload: CopiesWorkload;
const fronts: ProxiedNode[] = [];
const chance = new Chance(seed);
/** All appends with a producer are at or below this index of the Raft log. */
let placedIndex = 0;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = new TestCluster();
  // Depending on the node that a client asks, writes are redirected or relayed.
  for (const writes of ["redirect", "forward", "redirect"]) {
    fronts.push(await ProxiedNode.start(cluster, [...flags, "--follower-writes", writes]));
  }
  await cluster.untilVoters(3);
  workload = new CopiesWorkload(fronts, chance);
});

afterAll(async () => {
  await Promise.all(fronts.map(async (front) => front.close()));
  await cluster?.close();
});

/** Reads every node's log and checks it against every answer that clients got. */
async function expectHistory(): Promise<void> {
  await cluster.untilLevel();
  const logs: FinalLog[] = [];
  for (const node of cluster.awake) logs.push({ node: node.name, records: await heldBy(node) });
  expect(check(workload.recorder.history(logs))).toEqual([]);
}

async function frontOfLeader(): Promise<ProxiedNode> {
  const leader = await cluster.leader();
  const front = fronts.find(({ node }) => node === leader);
  if (front === undefined) throw new Error(`${leader.name} has no front`);
  return front;
}

const byKeys = { kind: "key", key: "delivered again and again" } as const;
const bySequences = { kind: "producer", id: "delivered again and again", sequence: 7 } as const;

test("repeated deliveries leave one record", async () => {
  const settled: SettledAppend[] = [];
  for (const append of [
    { identity: byKeys, values: ["a delivery with a key"] },
    { identity: bySequences, values: ["a delivery with a sequence"] },
    { identity: { ...bySequences, sequence: 8 }, values: ["one", "of", "three"] },
  ]) {
    for (let delivery = 0; delivery < 5; delivery += 1) {
      settled.push(await workload.settle("deliverer", append));
    }
  }
  const offsets = settled.map(({ outcome }) => outcome.type === "placed" && outcome.place.offset);
  expect(offsets).toEqual([0, 1, 2].flatMap((offset) => Array.from({ length: 5 }, () => offset)));
  // Repeats aren't new appends, so keep one result for each append.
  workload.settled.splice(0, Infinity, ...settled.filter((_, nth) => nth % 5 === 0));
  await expectHistory();
});

/** How answers are kept from clients when a leader dies. */
const ways = ["lost", "late", "reset", "of-all"] as const;

/**
 * Kills the leader once it has answered committed appends and no client has received the answers.
 */
async function killUnheard(way: (typeof ways)[number]): Promise<void> {
  const front = await frontOfLeader();
  const silent = way === "of-all" ? fronts : [front];
  for (const each of silent) {
    if (way === "lost") each.loseAnswers();
    else each.holdAnswers();
  }
  try {
    await until("answers that no client receives", async () => {
      if (front.withheldBytes >= withheldBytesMin) return true;
      throw new Error(`${front.withheldBytes} bytes`);
    });
    if (way === "reset" || way === "of-all") for (const each of silent) each.reset();
    await front.node.kill9();
    // A late answer arrives from a dead node, after another one has become leader.
    if (way === "late") await cluster.leader();
  } finally {
    for (const each of silent) each.heal();
  }
  // The next leader must know the appends whose answers its predecessor never delivered.
  if (way === "reset") await workload.untilMore(8);
  front.node.restart();
}

test(
  `each append leaves one record and gets equal answers while ${killCount} leaders are killed`,
  async () => {
    workload.start();
    try {
      await workload.untilMore(20);
      for (let round = 0; round < killCount; round += 1) {
        await killUnheard(ways[round % ways.length] ?? "lost");
        await cluster.untilVoters(3);
        await workload.untilMore(20);
      }
    } finally {
      await workload.end();
    }
    reportWorkload();
    await cluster.untilVoters(3);
    await expectHistory();
    const { settled } = workload;
    // Each kill has cut off the answer to a committed append.
    const unheard = settled.filter(({ isUnheard }) => isUnheard);
    expect(unheard.length).toBeGreaterThanOrEqual(killCount);
    await expectRepeats(fronts, chosenOf(settled, repeatedMax));
    placedIndex = (await cluster.untilVoters(3)).commitIndex;
  },
  (killCount * 20 + 180) * 1000,
);

function reportWorkload(): void {
  const { settled, reasons, copyCount, outcomeCount } = workload;
  const unknown = settled.filter(({ unknownCount }) => unknownCount > 0);
  const placed = unknown.filter(({ outcome }) => outcome.type === "placed").length;
  const unheard = settled.filter(({ isUnheard }) => isUnheard).length;
  report(`seed ${seed}: ${settled.length} appends in ${copyCount} copies`);
  report(
    `${unknown.length} appends with an unknown outcome: ${placed} were in the log, ` +
      `${unknown.length - placed} never were; ${outcomeCount} outcomes were looked up`,
  );
  report(`${unheard} appends whose first answer reached no client`);
  report(`copies sent again: ${[...reasons].map(([why, count]) => `${why} ${count}`).join(", ")}`);
}

/** First entry in the Raft log of a stopped node. */
async function firstEntryOf(node: NodeProcess): Promise<number> {
  const { lines, faults } = await inspectDirectory(node.dataDir);
  expect(faults).toEqual([]);
  const [, first] = /^Raft log: entries (\d+) to \d+/m.exec(lines.join("\n")) ?? [];
  return Number(first);
}

/** Appends so much that nodes take checkpoints and delete the Raft log below them. */
async function fill(): Promise<void> {
  const { httpUrl } = await cluster.leader();
  for (let nth = 0; nth < fillerCount; nth += 1) {
    const value = `filler ${nth} `.padEnd(fillerBytes, "x");
    const begun = { client: "filler", values: [value], invokedAt: performance.now() };
    const attempt = workload.recorder.beginAppend(begun);
    const result = await produce(httpUrl, value);
    if (result.kind !== "acknowledged") throw new Error(result.why);
    const outcome = { type: "ok", offset: result.offset } as const;
    workload.recorder.endAppend(attempt, { returnedAt: performance.now(), outcome });
  }
}

test("answers stay the same after checkpoints, a cut Raft log and a restart of all nodes", async () => {
  await fill();
  await cluster.untilLevel();
  await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
  for (const node of cluster.nodes) expect(await firstEntryOf(node)).toBeGreaterThan(placedIndex);
  for (const node of cluster.nodes) node.restart();
  await cluster.untilVoters(3);
  await expectRepeats(fronts, chosenOf(workload.settled, repeatedMax));
  await expectHistory();
});

async function idOf(node: NodeProcess): Promise<string> {
  const { members } = await (await cluster.leader()).status();
  const member = members.find(({ name }) => name === node.name);
  if (member === undefined) throw new Error(`${node.name} isn't a member`);
  return member.id;
}

test("answers stay the same on a node built only from a snapshot, as a learner and as the leader", async () => {
  // After the previous test, no node has the entries any more. The fourth node gets only their
  // effect.
  const fourth = await ProxiedNode.start(cluster, [...flags, "--follower-writes", "forward"]);
  fronts.push(fourth);
  await until("the fourth node to catch up", async () => {
    const { members } = await (await cluster.leader()).status();
    return members.find(({ name }) => name === fourth.node.name)?.lag === 0 ? true : undefined;
  });
  const repeats = chosenOf(workload.settled, repeatedMax);
  await expectRepeats([fourth], repeats);

  // With one voter less, the learner becomes a voter.
  const gone = await frontOfFollower(fourth);
  const goneId = await idOf(gone.node);
  await gone.node.kill9();
  await until("the member to be removed", async () => {
    const url = `${(await cluster.leader()).httpUrl}/cluster/members/${goneId}`;
    const { status, text } = await ask(url, { method: "DELETE" });
    if (status !== 204) throw new Error(text);
    return true;
  });
  await cluster.untilVoters(3);
  await handOver(cluster, fourth.node);
  await expectRepeats(
    fronts.filter((front) => front !== gone),
    repeats,
  );
  expect(await cluster.leader()).toBe(fourth.node);
  await expectHistory();

  await fourth.node.kill9();
  expect(await firstEntryOf(fourth.node)).toBeGreaterThan(placedIndex);
});

/** A follower other than this one. */
async function frontOfFollower(other: ProxiedNode): Promise<ProxiedNode> {
  const leader = await frontOfLeader();
  const front = fronts.find((each) => each !== leader && each !== other);
  if (front === undefined) throw new Error("there is no follower");
  return front;
}
