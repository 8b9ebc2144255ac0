/**
 * The faults on real nodes. Each one starts with three healthy voters under load, and ends with
 * its fault undone. If a majority is left, it must acknowledge appends while the fault lasts.
 */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { performance } from "node:perf_hooks";

import { linkFaults } from "../e2e/core/soak/link-faults.ts";
import { nameOfMessage } from "../e2e/core/soak/messages.ts";
import type { LinkedCluster } from "../e2e/core/soak/peer-links.ts";
import { soakFlags } from "../e2e/core/soak/soak-workload.ts";
import type { SoakWorkload } from "../e2e/core/soak/soak-workload.ts";
import type { Span } from "../e2e/core/soak/summary.ts";
import type { Watch } from "../e2e/core/soak/watch.ts";
import type { Chance } from "../simulation/history/random.ts";
import { counterOf, flipBit, storesOf } from "../support/cluster/damage.ts";
import type { NodeProcess } from "../support/cluster/harness.ts";
import { readAll } from "../support/cluster/http-client.ts";
import { insist, memberOf, removeMember, untilMembers } from "../support/cluster/members.ts";
import { briefly, until } from "../support/cluster/poll.ts";
import { Breach } from "./guarantees.ts";
import type { Guarantee } from "./guarantees.ts";
import type { Named } from "./scenario.ts";

export interface Scene {
  readonly linked: LinkedCluster;
  readonly workload: SoakWorkload;
  readonly watch: Watch;
  readonly chance: Chance;
  /** The leader before the fault. */
  readonly leader: NodeProcess;
  /** The nodes that the scenario has ended. Any other node that isn't running has crashed. */
  readonly down: Set<NodeProcess>;
  /** Records that something happens now, in a few words for the picture. */
  readonly note: (what: string) => void;
  /** Records when a majority of the nodes was down. That time doesn't count as an outage. */
  readonly noteNoMajority: (span: Span) => void;
}

export interface RealScenario extends Named {
  /** What it checks beyond `alwaysChecked`. */
  readonly checks?: readonly Guarantee[];
  /**
   * Connects the nodes without proxies, so their links can't be cut. The proxies share a process
   * with the clients, and would delay each message of an election.
   */
  readonly isDirect?: boolean;
  /** Runs before the load starts. */
  readonly prepare?: (scene: Pick<Scene, "linked" | "workload">) => Promise<void>;
  /** @returns What was done. */
  readonly run: (scene: Scene) => Promise<string>;
}

export const realScenarios: readonly RealScenario[] = [
  { name: "kill-leader", title: "Kill the leader", isDirect: true, run: killLeader },
  { name: "pause-leader", title: "Pause the leader", run: pauseLeader },
  { name: "isolate-leader", title: "Cut the leader's links", checks: ["quorum"], run: isolate },
  { name: "cut-one-way", title: "Cut links in one direction", run: cutOneWay },
  { name: "kill-all", title: "Kill all nodes", run: killAll },
  { name: "damage-file", title: "Damage a file", checks: ["repair"], prepare: fill, run: damage },
  {
    name: "damage-checkpoint",
    title: "Damage a checkpoint",
    checks: ["repair"],
    prepare: fill,
    run: damageCheckpoint,
  },
  { name: "replace-member", title: "Add and remove a member", run: replaceMember },
];

/** Lets a fault last for a few seconds, and until the healthy nodes have acknowledged appends. */
async function endure({ workload, chance }: Scene): Promise<void> {
  // There are fewer writers than that, so answers that were already on their way don't suffice.
  await Promise.all([briefly(chance.between(2_500, 3_500)), workload.untilAcknowledged(30)]);
}

async function kill({ down }: Scene, node: NodeProcess): Promise<void> {
  down.add(node);
  await node.kill9();
}

function restart({ down }: Scene, node: NodeProcess): void {
  node.restart();
  down.delete(node);
}

async function killLeader(scene: Scene): Promise<string> {
  const { leader, note } = scene;
  note(`kill ${leader.name}`);
  await kill(scene, leader);
  await endure(scene);
  note(`restart ${leader.name}`);
  restart(scene, leader);
  return `Killed the leader ${leader.name} with SIGKILL, and restarted it`;
}

async function pauseLeader(scene: Scene): Promise<string> {
  const { leader, note } = scene;
  note(`pause ${leader.name}`);
  leader.stop();
  await endure(scene);
  note(`resume ${leader.name}`);
  leader.cont();
  return `Paused the leader ${leader.name} with SIGSTOP, and resumed it`;
}

async function isolate(scene: Scene): Promise<string> {
  const { linked, workload, leader, note } = scene;
  note(`isolate ${leader.name}`);
  linkFaults["isolate-leader"]({ ...scene, victim: leader });
  // Over HTTP, a redirect could take the append to the new leader.
  const probe = workload.append({ client: "probe", over: "grpc" }, leader, "probe");
  const [{ kind }] = await Promise.all([probe, endure(scene)]);
  if (kind === "acknowledged") {
    throw new Breach("quorum", `${leader.name} acknowledged an append while it was cut off`);
  }
  note("heal");
  linked.heal();
  return `Cut all links between the leader ${leader.name} and the other nodes`;
}

async function cutOneWay(scene: Scene): Promise<string> {
  const { linked, chance, leader, note } = scene;
  const direction = chance.of(["from", "to"]);
  note(`cut links ${direction} ${leader.name}`);
  for (const other of linked.nodes.filter((node) => node !== leader)) {
    if (direction === "from") linked.cut(leader, other);
    else linked.cut(other, leader);
  }
  await endure(scene);
  note("heal");
  linked.heal();
  return `Cut the links ${direction} the leader ${leader.name}, in that direction only`;
}

async function killAll(scene: Scene): Promise<string> {
  const { linked, note, noteNoMajority } = scene;
  const startMs = performance.now();
  note("kill all");
  await Promise.all(linked.nodes.map(async (node) => kill(scene, node)));
  await briefly(500);
  note("restart all");
  for (const node of linked.nodes) restart(scene, node);
  const hasMajority = async (): Promise<true | undefined> => {
    const answers = await Promise.allSettled(linked.nodes.map(async (node) => node.status(1_000)));
    const upCount = answers.filter(({ status }) => status === "fulfilled").length;
    return upCount > answers.length / 2 || undefined;
  };
  await until("a majority of the nodes to answer", hasMajority, { everyMs: 20 });
  noteNoMajority({ startMs, endMs: performance.now() });
  return "Killed all nodes at once with SIGKILL, and restarted them";
}

/** Appends large records until each node has two sealed segments. Only those can be repaired. */
async function fill({ linked, workload }: Pick<Scene, "linked" | "workload">): Promise<void> {
  const leader = await linked.cluster.leader();
  let count = 0;
  const appendOrEnd = async (): Promise<true | undefined> => {
    const stores = await Promise.all(linked.nodes.map(storesOf));
    if (stores.every((paths) => paths.length > 2)) return true;
    count += 1;
    const message = `filler:${count}`.padEnd(60_000, ".");
    await workload.append({ client: "filler", over: "http" }, leader, message);
    return undefined;
  };
  await until("two sealed segments on each node", appendOrEnd, { everyMs: 1 });
}

async function damage({ workload, chance, leader, note }: Scene): Promise<string> {
  const [path = ""] = await storesOf(leader);
  const intact = await readFile(path);
  note(`flip a bit on ${leader.name}`);
  await flipBit(path, chance.between(0.1, 0.9));
  try {
    // This read meets the damage, and is repeated until it succeeds. The checker gets its answer.
    const invokedAt = performance.now();
    const values = (await readAll(leader.httpUrl)).map(({ message }) => nameOfMessage(message));
    workload.recorder.read({
      client: "probe",
      node: leader.name,
      invokedAt,
      returnedAt: performance.now(),
      from: 0,
      consistency: "linearizable",
      result: { type: "hit", offset: 0, values },
    });
    await until(`${leader.name} to restore the file's bytes`, async () => {
      const isCounted = (await counterOf(leader, "proglog_segments_repaired_total")) > 0;
      return isCounted && intact.equals(await readFile(path)) ? true : undefined;
    });
  } catch (error) {
    throw new Breach("repair", (error as Error).message);
  }
  note("repaired");
  return `Flipped a bit in a segment file of the leader ${leader.name}, and read the whole log`;
}

async function damageCheckpoint(scene: Scene): Promise<string> {
  const { linked, chance, leader, down, note } = scene;
  const { id } = await memberOf(linked.cluster, leader.name);
  note(`stop ${leader.name}`);
  down.add(leader);
  await leader.terminate();
  const directory = join(leader.dataDir, "checkpoint");
  const [name = ""] = (await readdir(directory)).filter((file) => file.endsWith(".log"));
  // Damage to the last checkpoint would only make the node start from the one before it.
  await flipBit(join(directory, name), chance.between(0, 0.2));
  await endure(scene);
  note(`restart ${leader.name}`);
  restart(scene, leader);
  try {
    await until(`${leader.name} to vote as a new member`, async () => {
      const { id: newId, voter } = await memberOf(linked.cluster, leader.name);
      return (voter && newId !== id) || undefined;
    });
  } catch (error) {
    throw new Breach("repair", (error as Error).message);
  }
  note("repaired");
  return `Stopped the leader ${leader.name}, flipped a bit in its checkpoint, and started it`;
}

async function replaceMember({ linked, watch, leader, down, note }: Scene): Promise<string> {
  const { cluster } = linked;
  const added = await linked.prepare(soakFlags);
  note(`add ${added.name}`);
  added.start();
  watch.add(added);
  // The number of voters stays odd, so the new member only votes once the old one has left.
  await untilMembers(cluster, { voters: 3, learners: 1 });
  const { id } = await memberOf(cluster, leader.name);
  await briefly(1_000);
  note(`remove ${leader.name}`);
  down.add(leader);
  await insist(
    cluster,
    `the removal of ${leader.name}`,
    async (node) => removeMember(node, id),
    // 404 means that an earlier try has worked, although its answer was lost.
    ({ status }) => status < 300 || status === 404,
  );
  await until(`${leader.name} to end`, async () => (leader.isRunning ? undefined : true));
  await untilMembers(cluster, { voters: 3, learners: 0 });
  return `Added ${added.name} to the cluster, and removed the leader ${leader.name}`;
}
