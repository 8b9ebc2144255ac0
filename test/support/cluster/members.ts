/**
 * Membership helpers for clusters of real processes: changes over HTTP, the last output of removed
 * nodes, and nodes that return at another address or without data.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";

import { expect } from "vitest";

import { NodeProcess } from "./harness.ts";
import type { NodeOptions, TestCluster } from "./harness.ts";
import { ask, problemOf } from "./http-client.ts";
import type { Answer, Status, StatusMember } from "./http-client.ts";
import { until } from "./poll.ts";

/**
 * A long election timeout. With the default, a busy machine could cause elections, and a test
 * couldn't tell them from the ones that it looks for.
 */
export const calmFlags = ["--election-timeout-ms", "2000", "--heartbeat-ms", "200"] as const;

export function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(":") + 1));
}

export async function addMember(node: NodeProcess, rpcAddr: string): Promise<Answer> {
  return ask(`${node.httpUrl}/cluster/members`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ rpcAddr }),
  });
}

export async function changeMember(
  node: NodeProcess,
  id: string,
  change: { readonly voter: boolean },
): Promise<Answer> {
  return ask(`${node.httpUrl}/cluster/members/${id}`, {
    method: "PATCH",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(change),
  });
}

export async function removeMember(node: NodeProcess, id: string): Promise<Answer> {
  return ask(`${node.httpUrl}/cluster/members/${id}`, { method: "DELETE" });
}

/** The member with this name, as the leader sees it. Don't use it if two members share a name. */
export async function memberOf(cluster: TestCluster, name: string): Promise<StatusMember> {
  return until(`${name} to be a member`, async () => {
    const { members } = await (await cluster.leader()).status();
    return members.find((member) => member.name === name);
  });
}

export function idsOf({ members }: Status): string[] {
  return members.map(({ id }) => id).sort();
}

/** Waits until all nodes that can answer agree on a leader and on these numbers of members. */
export async function untilMembers(
  cluster: TestCluster,
  counts: { readonly voters: number; readonly learners: number },
  timeoutMs = 60_000,
): Promise<Status> {
  const { voters, learners } = counts;
  return until(
    `${voters} voters and ${learners} learners`,
    async () => {
      const all = await Promise.all(cluster.awake.map(async (node) => node.status(2_000)));
      const [first] = all;
      const agreed = all.every(
        (status) =>
          status.leader !== null &&
          status.leader.rpcAddr === first?.leader?.rpcAddr &&
          status.members.filter((member) => member.voter).length === voters &&
          status.members.length === voters + learners,
      );
      if (!agreed) throw new Error(JSON.stringify(all));
      return first;
    },
    { timeoutMs },
  );
}

/** The lines that a node wrote to standard error, which carries only complaints. */
export function complaintsOf(node: NodeProcess): string[] {
  const text = existsSync(node.logPath) ? readFileSync(node.logPath, "utf8") : "";
  return text.split("\n").filter((line) => line !== "" && !line.startsWith("{"));
}

/**
 * Waits until a node has ended because it was removed.
 *
 * @param times How many times it has said so in total.
 */
export async function expectRemoved(node: NodeProcess, id: string, times = 1): Promise<void> {
  const exit = await until(`${node.name} to end`, async () =>
    node.isRunning ? undefined : node.exit(),
  );
  expect(exit).toEqual({ code: 1, signal: null });
  const complaints = complaintsOf(node);
  expect(complaints, complaints.join("\n")).toHaveLength(times);
  for (const line of complaints) {
    expect(line).toContain(`Node ${node.name} (${id}) was removed from cluster`);
    expect(line).toContain("start it with an empty data directory");
  }
}

/** Asks random running nodes for a change until the answer says that it's made. */
export async function insist(
  cluster: TestCluster,
  what: string,
  ask: (node: NodeProcess) => Promise<Answer>,
  isMade: (answer: Answer) => boolean,
): Promise<void> {
  await until(
    what,
    async () => {
      const awake = cluster.awake;
      const node = awake[Math.floor(Math.random() * awake.length)];
      if (node === undefined) throw new Error("no node runs");
      const answer = await ask(node);
      if (isMade(answer)) return true;
      throw new Error(`${answer.status} ${answer.text}`);
    },
    { timeoutMs: 120_000, everyMs: 100 },
  );
}

/** Deletes the node's data directory. */
export function wipe(node: NodeProcess): void {
  rmSync(node.dataDir, { recursive: true, force: true });
}

/** Replaces an ended node with one that has the same data directory but other ports. */
export function moved(
  cluster: TestCluster,
  node: NodeProcess,
  place: Pick<NodeOptions, "httpPort" | "rpcPort" | "join" | "flags">,
): NodeProcess {
  const next = new NodeProcess({ ...place, name: node.name, directory: cluster.directory });
  cluster.nodes.splice(cluster.nodes.indexOf(node), 1, next);
  return next;
}

/**
 * Makes a node the leader. A transfer is only promised to end within an election timeout, so this
 * asks again after an answer that allows it. Any other answer fails the test.
 *
 * @param via Where to send the requests. Default: the leader.
 * @returns The status of each answer.
 */
export async function handOver(
  cluster: TestCluster,
  heir: NodeProcess,
  via?: string,
): Promise<number[]> {
  const answers: Answer[] = [];
  const isFinal = (answer: Answer): boolean => {
    if (answer.status === 202) return false;
    const { code, retryable } = problemOf(answer);
    return code !== "outcome-unknown" && !retryable;
  };
  await until(
    `${heir.name} to lead`,
    async () => {
      const leader = await cluster.leader();
      if (leader === heir) return true;
      const body = JSON.stringify({ id: (await heir.status()).node.id });
      const answer = await ask(`${via ?? leader.httpUrl}/cluster/leader`, { method: "POST", body });
      // An earlier request may have worked meanwhile. Then this one is refused as needless.
      if (answers.length > 0 && (await cluster.leader()) === heir && isFinal(answer)) return true;
      answers.push(answer);
      if (isFinal(answer)) return true;
      throw new Error(`${answer.status} ${answer.text}`);
    },
    { everyMs: 100 },
  );
  expect(answers.filter(isFinal).map(({ text }) => text)).toEqual([]);
  return answers.map(({ status }) => status);
}
