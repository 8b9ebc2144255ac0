/**
 * Members that come and go repeatedly under load. The cluster doesn't use more and more memory or
 * descriptors, and loses nothing, even while its nodes are killed.
 *
 * PROGLOG_MEMBER_CYCLES sets how many nodes come and go (default 8). PROGLOG_ELASTIC_ROUNDS sets
 * how often the cluster grows from three members to five, shrinks to one and grows to three again
 * (default 1).
 */
import { readdirSync } from "node:fs";

import { afterEach, expect, test } from "vitest";

import { clusterClient } from "../../support/cluster/error-table.ts";
import { NodeProcess, TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import {
  addMember,
  complaintsOf,
  expectRemoved,
  insist,
  removeMember,
  untilMembers,
  wipe,
} from "../../support/cluster/members.ts";
import { briefly, report, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { anyOf, Workload } from "../../support/cluster/workload.ts";
import { residentMebibytes } from "../readers/tails/process-usage.ts";

/** A machine that also runs other tests needs seconds to restart a node. */
const killEveryMs = process.env["PROGLOG_ELASTIC_ROUNDS"] === undefined ? 6_000 : 3_000;
const cycleCount = Number(process.env["PROGLOG_MEMBER_CYCLES"] ?? 8);
const roundCount = Number(process.env["PROGLOG_ELASTIC_ROUNDS"] ?? 1);
/** Cycles after which caches are full and the code is compiled. */
const warmUpCount = Math.max(2, Math.floor(cycleCount / 5));
/** How long a writer pauses between two writes. The tests are about membership, not throughput. */
const restMs = 20;
/** Allows for garbage and for the allocator's behaviour. */
const grownMebibytesMax = 40;
const grownDescriptorsMax = 8;

let cluster: TestCluster | undefined;
afterEach(async () => {
  await cluster?.close();
  cluster = undefined;
});
// Hooks run in reverse order, so the logs are printed before the cluster is removed.
showLogsOnFailure(() => cluster);

interface Weight {
  readonly descriptors: number;
  readonly mebibytes: number;
}

function weigh({ pid }: NodeProcess): Weight {
  return {
    descriptors: readdirSync(`/proc/${pid}/fd`).length,
    mebibytes: Math.round(residentMebibytes(pid)),
  };
}

/**
 * Waits until the node has at most this many descriptors. Spare connections are kept for a minute.
 */
async function weighAtRest(node: NodeProcess, descriptorsMax: number): Promise<Weight> {
  return until(
    `${node.name} to have at most ${descriptorsMax} descriptors`,
    async () => {
      const weight = weigh(node);
      if (weight.descriptors <= descriptorsMax) return weight;
      throw new Error(`${weight.descriptors}`);
    },
    { timeoutMs: 90_000, everyMs: 500 },
  );
}

function weightsOf(nodes: readonly NodeProcess[]): string {
  const words = nodes.map((node) => {
    const { descriptors, mebibytes } = weigh(node);
    return `${node.name} ${descriptors} descriptors, ${mebibytes} MiB`;
  });
  return words.join("; ");
}

/** Small caches. Large ones would fill with the written records, and this test isn't about them. */
const smallFlags = [
  ...["--tail-cache-bytes", "256KiB"],
  ...["--raft-log-keep-bytes", "0", "--checkpoint-bytes", "1MiB"],
];

/** The nodes get a small heap, so that garbage is collected soon and doesn't look like a leak. */
async function startSmall(): Promise<TestCluster> {
  const options = process.env["NODE_OPTIONS"];
  process.env["NODE_OPTIONS"] = `${options ?? ""} --max-old-space-size=64 --max-semi-space-size=2`;
  try {
    return await TestCluster.start({ flags: smallFlags });
  } finally {
    if (options === undefined) delete process.env["NODE_OPTIONS"];
    else process.env["NODE_OPTIONS"] = options;
  }
}

async function metricsOf(node: NodeProcess): Promise<Map<string, number>> {
  const { text } = await ask(`${node.httpUrl}/metrics`);
  const lines = text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return new Map(
    lines.map((line) => {
      const at = line.lastIndexOf(" ");
      return [line.slice(0, at), Number(line.slice(at + 1))];
    }),
  );
}

/** Prepares one more node for the cluster, which is given the addresses in `join`. */
async function newNode(
  home: TestCluster,
  name: string,
  join: readonly string[],
  flags: readonly string[] = [],
): Promise<NodeProcess> {
  const ports = { httpPort: await freePort(), rpcPort: await freePort() };
  const node = new NodeProcess({ ...ports, name, directory: home.directory, join, flags });
  home.nodes.push(node);
  return node;
}

/**
 * One node joins and catches up. Every second node also becomes a voter. Then the node is removed
 * and ends, and its directory is deleted.
 */
async function comeAndGo(home: TestCluster, nth: number): Promise<void> {
  const stayers = home.nodes.slice(0, 3);
  const node = await newNode(
    home,
    `c${nth}`,
    stayers.map(({ rpcAddr }) => rpcAddr),
  );
  node.start();
  const { id } = await until(
    `${node.name} to catch up`,
    async () => {
      const { members } = await anyOf(stayers).status();
      const member = members.find(({ name }) => name === node.name);
      const isLevel = member?.alive === true && member.lag !== null && member.lag < 50;
      return isLevel ? member : undefined;
    },
    // Every earlier node made the log longer, and the writers go on meanwhile.
    { timeoutMs: 120_000 },
  );
  if (nth % 2 === 1) {
    const client = clusterClient(anyOf(stayers).rpcAddr);
    try {
      await until(`${node.name} to be promoted`, async () => {
        await client.call("PromoteMember", { id });
        return true;
      });
    } finally {
      client.close();
    }
    await untilMembers(home, { voters: 4, learners: 0 });
  }
  await insist(
    home,
    `${node.name} to be removed`,
    async (via) => removeMember(via, id),
    ({ status }) => status === 204 || status === 404,
  );
  await expectRemoved(node, id);
  home.nodes.splice(home.nodes.indexOf(node), 1);
  wipe(node);
  await untilMembers(home, { voters: 3, learners: 0 });
}

test(
  `${cycleCount} nodes come and go under load, and leave nothing behind`,
  async () => {
    const home = await startSmall();
    cluster = home;
    const workload = new Workload(home, 0, restMs);
    workload.start({ writers: 3 });
    const stayers = [...home.nodes];
    let before: Weight[] = [];
    const start = performance.now();
    try {
      await workload.untilMore(30);
      for (let cycle = 1; cycle <= warmUpCount + cycleCount; cycle += 1) {
        await comeAndGo(home, cycle);
        if (cycle === warmUpCount) before = stayers.map(weigh);
        if (cycle % 10 === 0) report(`${cycle} nodes have gone: ${weightsOf(stayers)}`);
      }
      await workload.untilMore(30);
    } finally {
      await workload.end();
    }
    const perCycle = (performance.now() - start) / (warmUpCount + cycleCount);
    for (const [at, node] of stayers.entries()) {
      const earlier = before[at];
      if (earlier === undefined) throw new Error("there is no earlier weight");
      const later = await weighAtRest(node, earlier.descriptors + grownDescriptorsMax);
      const descriptors = later.descriptors - earlier.descriptors;
      const mebibytes = later.mebibytes - earlier.mebibytes;
      report(`${node.name}: ${descriptors} descriptors and ${mebibytes} MiB more at the end`);
      expect(mebibytes, node.name).toBeLessThan(grownMebibytesMax);
    }
    report(`${Math.round(perCycle)} ms a cycle; ${workload.summary()}`);
    await workload.check();
    for (const node of stayers) {
      await until(`${node.name} to see three members`, async () => {
        const metrics = await metricsOf(node);
        expect(metrics.get("proglog_members_count")).toBe(3);
        expect(metrics.get("proglog_members_alive_count")).toBe(3);
        expect(metrics.get("proglog_raft_has_quorum")).toBe(1);
        return true;
      });
      const metrics = await metricsOf(node);
      expect(metrics.get("proglog_log_end_offset")).toBe((await node.status()).endOffset);
      expect(metrics.get("proglog_pending_append_bytes")).toBe(0);
      expect(metrics.get("proglog_copy_waits")).toBe(0);
      expect(metrics.get("proglog_damage_total")).toBe(0);
    }
  },
  180_000 + (warmUpCount + cycleCount) * 30_000,
);

/** Every few seconds, kills a random running node and restarts it. */
class Killer {
  readonly #home: TestCluster;
  readonly #ended: Promise<void>;
  readonly #spared = new Set<NodeProcess>();
  #isOver = false;
  count = 0;

  constructor(home: TestCluster) {
    this.#home = home;
    this.#ended = this.#run();
  }

  async #run(): Promise<void> {
    while (!this.#isOver) {
      for (let waited = 0; waited < killEveryMs && !this.#isOver; waited += 100) await briefly(100);
      const running = this.#home.nodes.filter((node) => node.isRunning && !this.#spared.has(node));
      if (this.#isOver || running.length === 0) continue;
      const node = anyOf(running);
      const { code } = await node.kill9();
      // A node that ended by itself in the meantime was removed, so it isn't restarted.
      if (code !== null) continue;
      this.count += 1;
      await briefly(300);
      node.restart();
    }
  }

  /** Stops killing this node. It's no longer a member, and must keep running to learn that. */
  spare(node: NodeProcess): void {
    this.#spared.add(node);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#ended;
  }
}

async function takeIn(home: TestCluster, node: NodeProcess): Promise<void> {
  await insist(
    home,
    `${node.name} to be added`,
    async (via) => addMember(via, node.rpcAddr),
    ({ status }) => status === 201,
  );
}

/** Removes the node by its id. It ends by itself, or after its next start. */
async function takeOut(home: TestCluster, node: NodeProcess, killer: Killer): Promise<void> {
  const id = await until(`the id of ${node.name}`, async () => {
    const { members } = await anyOf(home.awake).status();
    return members.find(({ rpcAddr }) => rpcAddr === node.rpcAddr)?.id;
  });
  await insist(
    home,
    `${node.name} to be removed`,
    async (via) => removeMember(via, id),
    ({ status }) => status === 204 || status === 404,
  );
  killer.spare(node);
  // There is rarely a leader to tell it while the others are killed all the time.
  if (await hearsOfRemoval(node, 90_000).catch(() => false)) return;
  // It was killed often too, so it may know only members that are gone. Restart it with the
  // addresses of the others.
  await node.kill9();
  const others = home.nodes.filter((other) => other !== node);
  node.restart(["--join", others.map(({ rpcAddr }) => rpcAddr).join(",")]);
  await hearsOfRemoval(node, 180_000);
}

async function hearsOfRemoval(node: NodeProcess, timeoutMs: number): Promise<true> {
  return until(
    `${node.name} to learn that it was removed`,
    async () => {
      const last = complaintsOf(node).at(-1);
      return !node.isRunning && last?.includes("was removed") === true ? true : undefined;
    },
    { timeoutMs },
  );
}

test(
  `three members become five, one and three again under load and kills (${roundCount} rounds)`,
  async () => {
    const home = await TestCluster.start();
    cluster = home;
    const workload = new Workload(home, 0, restMs);
    workload.start({ writers: 3 });
    const killer = new Killer(home);
    const alone = ["--no-bootstrap", "--no-formation"];
    let count = home.nodes.length;
    const grow = async (): Promise<void> => {
      count += 1;
      const node = await newNode(home, `e${count}`, [], alone);
      node.start();
      await takeIn(home, node);
    };
    try {
      for (let round = 0; round < roundCount; round += 1) {
        for (let more = 0; more < 2; more += 1) await grow();
        await untilMembers(home, { voters: 5, learners: 0 }, 240_000);
        await workload.untilMore(20);
        // Remove the oldest nodes, because even the one that formed the cluster can be removed.
        for (const node of home.nodes.slice(0, 4)) {
          await takeOut(home, node, killer);
          home.nodes.splice(home.nodes.indexOf(node), 1);
        }
        await untilMembers(home, { voters: 1, learners: 0 }, 240_000);
        await workload.untilMore(20);
        for (let more = 0; more < 2; more += 1) await grow();
        await untilMembers(home, { voters: 3, learners: 0 }, 240_000);
        await workload.untilMore(20);
      }
    } finally {
      await killer.end();
      await workload.end();
    }
    report(`${killer.count} kills; ${workload.summary()}`);
    await untilMembers(home, { voters: 3, learners: 0 });
    await workload.check();
  },
  60_000 + roundCount * 600_000,
);
