/**
 * Membership events on real processes. Every node, and a program that embeds one, learns of a
 * member that fails or returns, of a new leader and of a removal.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test } from "vitest";

import { startNode } from "../../../src/index.ts";
import type { EmbeddedNode, MembershipEvent } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

let cluster: TestCluster;
let directory: string;
let embedded: EmbeddedNode;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
  // What a node finds at its first look isn't an event. So all nodes must have looked before
  // another node joins.
  for (const node of cluster.nodes) await untilLooked(node, 3);
  directory = mkdtempSync(join(tmpdir(), "proglog-events-"));
  embedded = await startNode({
    nodeName: "inside",
    dataDir: directory,
    join: [cluster.node(0).rpcAddr],
    httpAddr: "127.0.0.1:0",
    rpcAddr: "127.0.0.1:0",
  });
});

afterAll(async () => {
  await embedded?.close();
  await cluster?.close();
  rmSync(directory, { recursive: true, force: true });
});

/** Waits until a node has seen this many members. */
async function untilLooked(node: NodeProcess, memberCount: number): Promise<void> {
  await until(`${node.name} to have looked`, async () => {
    const { text } = await ask(`${node.httpUrl}/metrics`);
    return text.includes(`proglog_members_count ${memberCount}\n`) ? true : undefined;
  });
}

async function eventsOf(node: NodeProcess, from = 0): Promise<MembershipEvent[]> {
  const { status, body } = await ask(`${node.httpUrl}/cluster/events?limit=1000&from=${from}`);
  expect(status).toBe(200);
  return (body as { events: MembershipEvent[] }).events;
}

async function untilTold(node: NodeProcess, type: string, name: string): Promise<void> {
  await until(`${node.name} to report ${type} ${name}`, async () => {
    const events = await eventsOf(node);
    return events.some((event) => event.type === type && event.member?.name === name)
      ? true
      : undefined;
  });
}

test("every node reports a member that joins, fails and returns, and a new leader", async () => {
  const heard: MembershipEvent[] = [];
  const forget = embedded.onMembership((event) => heard.push(event));
  for (const node of cluster.nodes) await untilTold(node, "member-joined", "inside");

  const [lost, witness] = await cluster.followers();
  if (lost === undefined || witness === undefined) throw new Error("there must be two followers");
  await lost.kill9();
  await untilTold(witness, "member-failed", lost.name);
  lost.restart();
  await untilTold(witness, "member-recovered", lost.name);
  await until("the program to get the event", async () => {
    const types = heard.filter(({ member }) => member?.name === lost.name).map(({ type }) => type);
    return types.includes("member-recovered") ? true : undefined;
  });
  expect(heard.map(({ sequence }) => sequence)).toEqual(
    heard.map((_, at) => (heard[0]?.sequence ?? 0) + at),
  );
  forget();

  await cluster.untilVoters(3);
  const former = await cluster.leader();
  await former.kill9();
  const next = await cluster.leader();
  // What the restarted node finds at its first look isn't an event.
  for (const node of cluster.awake.filter((awake) => awake !== lost)) {
    await untilTold(node, "leader-changed", next.name);
  }

  const { id } = embedded;
  const removed = await ask(`${next.httpUrl}/cluster/members/${id}`, { method: "DELETE" });
  expect(removed.status).toBe(204);
  await untilTold(next, "member-left", "inside");
  // A member counts as alive for two election timeouts after it was last heard.
  await until("the leader to notice that its predecessor is gone", async () => {
    const { members } = await next.status();
    return members.find(({ name }) => name === former.name)?.alive === false ? true : undefined;
  });
  const metrics = await ask(`${next.httpUrl}/metrics`);
  expect(metrics.text).toMatch(/proglog_membership_events_total\{type="member-left"\} 1/);
  expect(metrics.text).toMatch(/proglog_members_count 3/);
});
