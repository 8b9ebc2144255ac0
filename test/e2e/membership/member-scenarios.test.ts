/**
 * Members that are removed, replaced, demoted or moved, or that leave, on real processes. Checks
 * which nodes are members afterwards, what the others notice, and that no acknowledged record is
 * lost. More cases run on simulated nodes, in test/unit/membership/scenarios.test.ts.
 */
import { execFile } from "node:child_process";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterEach, describe, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { clusterClient, expectProblem } from "../../support/cluster/error-table.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { ClusterOptions, NodeProcess } from "../../support/cluster/harness.ts";
import { produce } from "../../support/cluster/http-client.ts";
import type { Answer } from "../../support/cluster/http-client.ts";
import {
  addMember,
  calmFlags,
  complaintsOf,
  expectRemoved,
  idsOf,
  memberOf,
  moved,
  portOf,
  removeMember,
  untilMembers,
  wipe,
} from "../../support/cluster/members.ts";
import { briefly, median, report, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { heldBy, Workload } from "../../support/cluster/workload.ts";
import { cleanEnvironment } from "../../support/environment.ts";

const root = join(import.meta.dirname, "../../..");
const run = promisify(execFile);
const clusters: TestCluster[] = [];

afterEach(async () => {
  await Promise.all(clusters.splice(0).map(async (cluster) => cluster.close()));
});
for (const at of [0, 1]) showLogsOnFailure(() => clusters[at]);

async function started(options: ClusterOptions = {}): Promise<TestCluster> {
  const cluster = await TestCluster.start(options);
  clusters.push(cluster);
  return cluster;
}

/** Runs `work` while three writers write. Every acknowledged record must be there afterwards. */
async function underLoad(
  cluster: TestCluster,
  work: (workload: Workload) => Promise<void>,
): Promise<void> {
  const workload = new Workload(cluster);
  workload.start({ writers: 3 });
  try {
    await workload.untilMore(30);
    await work(workload);
    await workload.untilMore(30);
  } finally {
    await workload.end();
  }
  await workload.check();
}

/** The leader, and the other nodes in their order. */
async function rolesOf(
  cluster: TestCluster,
): Promise<{ leader: NodeProcess; followers: NodeProcess[] }> {
  const leader = await cluster.leader();
  return { leader, followers: cluster.awake.filter((node) => node !== leader) };
}

function nth(nodes: readonly NodeProcess[], at: number): NodeProcess {
  const node = nodes[at];
  if (node === undefined) throw new Error(`there is no node ${at}`);
  return node;
}

describe("a node that was removed", () => {
  test("as the leader: stops, says why at each start, and rejoins with an empty directory", async () => {
    const cluster = await started({ flags: calmFlags });
    await underLoad(cluster, async (workload) => {
      const { leader: old, followers } = await rolesOf(cluster);
      const { id } = await memberOf(cluster, old.name);
      const removed = await removeMember(nth(followers, 0), id);
      expect(removed.status, removed.text).toBe(204);
      await expectRemoved(old, id);
      const { members } = await cluster.untilVoters(2);
      expect(members.map((member) => member.id)).not.toContain(id);
      await workload.untilMore(30);

      const before = await (await cluster.leader()).status();
      old.restart();
      await expectRemoved(old, id, 2);
      const after = await (await cluster.leader()).status();
      expect(after.term).toBe(before.term);
      expect(after.leader).toEqual(before.leader);
      expect(idsOf(after)).toEqual(idsOf(before));
      await workload.untilMore(30);

      wipe(old);
      // The first node has no --join, so without data it would form a new cluster.
      const fresh = moved(cluster, old, {
        httpPort: portOf(old.httpAddr),
        rpcPort: portOf(old.rpcAddr),
        join: followers.map((node) => node.rpcAddr),
        flags: calmFlags,
      });
      fresh.start();
      const grown = await cluster.untilVoters(3);
      expect(grown.members).toHaveLength(3);
      expect(idsOf(grown)).not.toContain(id);
      expect(grown.members.find(({ name }) => name === old.name)).toMatchObject({ voter: true });
    });
  });
});

describe("an addition", () => {
  test("of an address where nothing answers fails in time and changes nothing", async () => {
    const cluster = await started();
    const silent = createServer();
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void silent.close());
    const bound = silent.address();
    if (bound === null || typeof bound === "string")
      throw new Error("the server must listen on a port");
    const before = await cluster.untilVoters(3);
    const asked = [await freePort(), bound.port].flatMap((port) =>
      cluster.nodes.map(async (node) => addMember(node, `127.0.0.1:${port}`)),
    );
    const answers = await Promise.all(asked);
    for (const answer of answers) expectProblem(answer, "member-unreachable");
    const times = answers.map(({ elapsedMs }) => elapsedMs);
    // Ten election timeouts.
    expect(median(times)).toBeLessThan(6_000);
    const after = await cluster.untilVoters(3);
    expect(idsOf(after)).toEqual(idsOf(before));
    expect(after.members.every(({ voter }) => voter)).toBe(true);
  });

  test("of another cluster's member is refused, and the error names both clusters", async () => {
    const ours = await started();
    const theirs = await started({ nodeCount: 1 });
    const before = await ours.untilVoters(3);
    const stranger = theirs.node(0);
    const { clusterId } = await stranger.status();
    for (const node of ours.nodes) {
      const { detail } = expectProblem(await addMember(node, stranger.rpcAddr), "wrong-cluster");
      expect(detail).toContain(clusterId);
      expect(detail).toContain(before.clusterId);
    }
    expect(idsOf(await ours.untilVoters(3))).toEqual(idsOf(before));
    expect(await stranger.status()).toMatchObject({ clusterId, members: [{ voter: true }] });
  });
});

describe("two changes at once", () => {
  /** @returns True if the change was made. Otherwise, it must be refused as unsafe. */
  function isDone(answer: Answer, status: number): boolean {
    if (answer.status === status) return true;
    expectProblem(answer, "unsafe-change");
    return false;
  }

  test("the same removal twice: the member is removed once", async () => {
    const cluster = await started();
    const { leader, followers } = await rolesOf(cluster);
    const { id } = await memberOf(cluster, nth(followers, 0).name);
    const answers = await Promise.all(
      [leader, nth(followers, 1)].map(async (node) => removeMember(node, id)),
    );
    expect(answers.map(({ status }) => status)).toContain(204);
    for (const answer of answers) {
      if (answer.status !== 204) expectProblem(answer, "unknown-member");
    }
    await expectRemoved(nth(followers, 0), id);
    expect((await cluster.untilVoters(2)).members).toHaveLength(2);
  });

  test("an addition and a removal: both are made, or one is refused", async () => {
    const cluster = await started();
    await underLoad(cluster, async () => {
      const { followers } = await rolesOf(cluster);
      const [leaving, asked] = [nth(followers, 0), nth(followers, 1)];
      const { id } = await memberOf(cluster, leaving.name);
      // The new node doesn't know any other node, so only the request can add it.
      const httpPort = await freePort();
      const fresh = await cluster.prepare(["--no-bootstrap", "--no-formation"]);
      const alone = moved(cluster, fresh, {
        httpPort,
        rpcPort: await freePort(),
        join: [],
        flags: ["--no-bootstrap", "--no-formation"],
      });
      alone.start();
      await alone.untilAnswering();
      const [added, removed] = await Promise.all([
        addMember(leaving, alone.rpcAddr),
        removeMember(asked, id),
      ]);
      report(`one in and one out at once: ${added.status}, ${removed.status}`);
      if (isDone(removed, 204)) await expectRemoved(leaving, id);
      if (!isDone(added, 201)) {
        expect((await addMember(asked, alone.rpcAddr)).status).toBe(201);
      }
      await cluster.untilVoters(3);
    });
  });
});

test("a voter that lost its disk joins as a new member, and the old one stays until it's removed", async () => {
  const cluster = await started();
  await underLoad(cluster, async (workload) => {
    const { leader, followers } = await rolesOf(cluster);
    // The first node has no --join, so without data it would form a new cluster.
    const victim = nth(
      followers.filter((node) => node !== cluster.node(0)),
      0,
    );
    const other = nth(
      followers.filter((node) => node !== victim),
      0,
    );
    const { id } = await memberOf(cluster, victim.name);
    await victim.kill9();
    wipe(victim);
    victim.restart();
    await until("the new node to be a learner next to the dead member", async () => {
      const { members } = await leader.status();
      expect(members).toHaveLength(4);
      const old = members.find((member) => member.id === id);
      expect(old).toMatchObject({ name: victim.name, voter: true, alive: false });
      const fresh = members.find((member) => member.id !== id && member.name === victim.name);
      expect(fresh).toMatchObject({ voter: false, alive: true });
      return true;
    });

    // Two of three voters are gone. The new node at the address of one of them doesn't count.
    await other.kill9();
    await until("the leader to lose its quorum", async () =>
      (await leader.status()).quorum ? undefined : true,
    );
    expect((await produce(leader.httpUrl, "by one of three", 5_000)).kind).not.toBe("acknowledged");
    other.restart();
    await until("a quorum", async () => ((await leader.status()).quorum ? true : undefined));
    await workload.untilMore(30);

    const removed = await removeMember(other, id);
    expect(removed.status, removed.text).toBe(204);
    const healed = await cluster.untilVoters(3);
    expect(healed.members).toHaveLength(3);
    expect(idsOf(healed)).not.toContain(id);
  });
});

describe("members that move", () => {
  test("to each other's addresses are told apart, and both work again", async () => {
    const cluster = await started();
    const before = await cluster.untilVoters(3);
    await underLoad(cluster, async (workload) => {
      const { leader, followers } = await rolesOf(cluster);
      const pair = [leader, nth(followers, 0)] as const;
      await Promise.all(pair.map(async (node) => node.terminate()));
      const join = cluster.nodes.map((node) => node.rpcAddr);
      const swapped = pair.map((node, at) => {
        const place = pair[1 - at] ?? node;
        const ports = { httpPort: portOf(place.httpAddr), rpcPort: portOf(place.rpcAddr) };
        return moved(cluster, node, { ...ports, join, flags: [] });
      });
      for (const node of swapped) node.start();
      await until("each member to be listed at its address", async () => {
        const { members } = await (await cluster.leader()).status();
        for (const node of cluster.nodes) {
          const member = members.find(({ name }) => name === node.name);
          expect(member).toMatchObject({ rpcAddr: node.rpcAddr, httpAddr: node.httpAddr });
          expect(member?.alive).toBe(true);
        }
        return true;
      });
      const after = await cluster.untilVoters(3);
      expect(idsOf(after)).toEqual(idsOf(before));
      for (const { id, name } of before.members) {
        expect(after.members.find((member) => member.id === id)?.name).toBe(name);
      }
      await workload.untilMore(30);
    });
  });

  test("all at once find each other at their new addresses", async () => {
    const cluster = await started();
    const before = await cluster.untilVoters(3);
    await underLoad(cluster, async () => {
      const former = [...cluster.nodes];
      await Promise.all(former.map(async (node) => node.terminate()));
      const rpcPorts = await Promise.all(former.map(async () => freePort()));
      const join = rpcPorts.map((port) => `127.0.0.1:${port}`);
      for (const [at, node] of former.entries()) {
        const ports = { httpPort: await freePort(), rpcPort: rpcPorts[at] ?? 0 };
        moved(cluster, node, { ...ports, join, flags: [] }).start();
      }
      const after = await cluster.untilVoters(3);
      expect(after.clusterId).toBe(before.clusterId);
      expect(idsOf(after)).toEqual(idsOf(before));
      await until("all new addresses to be recorded", async () => {
        const { members } = await (await cluster.leader()).status();
        expect(members.map(({ rpcAddr }) => rpcAddr).sort()).toEqual([...join].sort());
        return true;
      });
    });
  });
});

test("a rolling restart fails no write of a client that retries, with at most one election per node", async () => {
  const cluster = await started({ flags: calmFlags });
  const servers = cluster.nodes.map((node) => node.rpcAddr);
  const client = new Client({ servers, deliveryTimeoutMs: 60_000 });
  onTestFinished(async () => client.close());
  let isOver = false;
  const acknowledged: string[][] = [[], [], []];
  const write = async (writer: number): Promise<void> => {
    for (let count = 0; !isOver; count += 1) {
      const value = `writer-${writer}-${count}`;
      await client.produce(value);
      acknowledged[writer]?.push(value);
      await briefly(5);
    }
  };
  const before = await cluster.untilVoters(3);
  const writers = Promise.all([0, 1, 2].map(write));
  writers.catch(() => undefined);
  for (const node of cluster.nodes) {
    expect(await node.terminate()).toEqual({ code: 0, signal: null });
    node.restart();
    await cluster.untilVoters(3);
  }
  const after = await cluster.untilVoters(3);
  isOver = true;
  await writers;
  report(`a rolling restart of three: term ${before.term} to ${after.term}`);
  expect(after.term - before.term).toBeLessThanOrEqual(3);
  expect(idsOf(after)).toEqual(idsOf(before));
  const count = await cluster.untilLevel();
  const logs = await Promise.all(cluster.nodes.map(async (node) => heldBy(node)));
  for (const log of logs) {
    expect(log).toEqual(logs[0]);
    expect(log).toHaveLength(count);
    for (const [writer, values] of acknowledged.entries()) {
      const own = log.filter(({ value }) => value.startsWith(`writer-${writer}-`));
      expect(own.map(({ value }) => value)).toEqual(values);
    }
  }
});

describe("with --leave-on-terminate", () => {
  const flags = ["--leave-on-terminate"];
  const asAsked = { code: 0, signal: null };

  async function terminateAll(nodes: readonly NodeProcess[]): Promise<void> {
    const exits = await Promise.all(nodes.map(async (node) => node.terminate()));
    for (const exit of exits) expect(exit).toEqual(asAsked);
  }

  test("no node leaves if all are stopped at once", async () => {
    const cluster = await started({ flags });
    const before = await cluster.untilVoters(3);
    await underLoad(cluster, async () => {
      await terminateAll(cluster.nodes);
      for (const node of cluster.nodes) node.restart();
      const after = await untilMembers(cluster, { voters: 3, learners: 0 });
      expect(after.clusterId).toBe(before.clusterId);
      expect(idsOf(after)).toEqual(idsOf(before));
    });
  });

  test("two of three leave at once: one goes on alone, and all vote when they return", async () => {
    const cluster = await started({ flags });
    const before = await cluster.untilVoters(3);
    await underLoad(cluster, async (workload) => {
      const { leader, followers } = await rolesOf(cluster);
      const leaving = [leader, nth(followers, 0)];
      await terminateAll(leaving);
      const { members } = await cluster.untilVoters(1);
      expect(members).toHaveLength(1);
      await workload.untilMore(30);
      for (const node of leaving) node.restart();
      const after = await untilMembers(cluster, { voters: 3, learners: 0 });
      expect(leaving.flatMap(complaintsOf)).toEqual([]);
      expect(after.clusterId).toBe(before.clusterId);
      expect(idsOf(after)).toEqual(idsOf(before));
    });
  });
});

describe("with --dead-server-after", () => {
  // On a busy machine, a node that joins can be silent for over 3 s.
  const flags = ["--dead-server-after", "8", ...calmFlags];

  test("a node that lost its disk takes its old place, at its old address", async () => {
    const cluster = await started({ flags });
    const before = await cluster.untilVoters(3);
    await underLoad(cluster, async () => {
      const victim = nth(cluster.nodes, 2);
      const { id } = await memberOf(cluster, victim.name);
      await victim.kill9();
      wipe(victim);
      victim.restart();
      await until("the new node to vote in its place", async () => {
        const after = await cluster.untilVoters(3);
        return idsOf(after).includes(id) ? undefined : true;
      });
    });
    expect(idsOf(await cluster.untilVoters(3))).toHaveLength(before.members.length);
  });
});

describe("a voter that is demoted", () => {
  /** Runs the command as a user types it, and returns its output. */
  async function proglog(cluster: TestCluster, words: readonly string[]): Promise<string> {
    const servers = cluster.awake.map((node) => node.rpcAddr).join(",");
    const env = { ...cleanEnvironment(), PROGLOG_SERVER: servers };
    const { stdout } = await run(process.execPath, [join(root, "bin", "proglog.js"), ...words], {
      env,
    });
    return stdout;
  }

  /** Long enough for the leader to check the members many times. */
  const looksMs = 2_000;

  async function expectStaysLearner(cluster: TestCluster, name: string): Promise<void> {
    const end = performance.now() + looksMs;
    while (performance.now() < end) {
      expect(await memberOf(cluster, name)).toMatchObject({ voter: false, role: "learner" });
      await briefly(100);
    }
  }

  test("stays a learner until a command promotes it", async () => {
    const cluster = await started();
    await underLoad(cluster, async (workload) => {
      const { followers } = await rolesOf(cluster);
      const node = nth(followers, 0);
      const { id } = await memberOf(cluster, node.name);
      const told = await proglog(cluster, ["members", "demote", node.name]);
      expect(told).toBe(`demoted ${node.name} (${id})\n`);
      await untilMembers(cluster, { voters: 2, learners: 1 });
      await expectStaysLearner(cluster, node.name);
      // It stays a learner after a restart, and under another leader.
      await node.kill9();
      node.restart();
      await untilMembers(cluster, { voters: 2, learners: 1 });
      await proglog(cluster, ["transfer-leader", nth(followers, 1).name]);
      await expectStaysLearner(cluster, node.name);
      await workload.untilMore(30);
      const back = await proglog(cluster, ["members", "promote", node.name]);
      expect(back).toBe(`promoted ${node.name} (${id})\n`);
      await cluster.untilVoters(3);
    });
  });

  test("over gRPC, through any node, stays a learner until it's promoted the same way", async () => {
    const cluster = await started();
    const { leader, followers } = await rolesOf(cluster);
    const [node, asked] = [nth(followers, 0), nth(followers, 1)];
    const { id } = await memberOf(cluster, node.name);
    for (const via of [leader, asked, node]) {
      const client = clusterClient(via.rpcAddr);
      onTestFinished(() => client.close());
      await client.call("DemoteMember", { id });
      await untilMembers(cluster, { voters: 2, learners: 1 });
      await until("the learner to catch up", async () => {
        await client.call("PromoteMember", { id });
        return true;
      });
      await cluster.untilVoters(3);
    }
  });
});
