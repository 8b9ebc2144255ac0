/**
 * New nodes on real processes form one cluster together, and stay in it.
 *
 * PROGLOG_FORMATION_STARTS sets how often five of them are started (default 2).
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import { NodeProcess } from "../../support/cluster/harness.ts";
import { clusterStatus, produce, readAll } from "../../support/cluster/http-client.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { anyOf } from "../../support/cluster/workload.ts";

const starts = Number(process.env["PROGLOG_FORMATION_STARTS"] ?? 2);

let directory: string;
let nodes: NodeProcess[] = [];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-formation-"));
});

afterEach(async ({ task }) => {
  if (task.result?.state === "fail") {
    for (const node of nodes) process.stderr.write(`${node.log()}\n`);
  }
  await stopAll();
  rmSync(directory, { recursive: true, force: true });
});

async function stopAll(): Promise<void> {
  for (const node of nodes) if (node.isRunning) await node.kill9();
  nodes = [];
}

/** @param joinOf Chooses the addresses that the nth node is given, from all addresses. */
async function prepare(
  count: number,
  joinOf: (all: readonly string[], nth: number) => readonly string[],
): Promise<void> {
  const base = await freePorts(2 * count);
  const all = Array.from({ length: count }, (_, nth) => `127.0.0.1:${base + 2 * nth + 1}`);
  const place = mkdtempSync(join(directory, "start-"));
  nodes = all.map(
    (_, nth) =>
      new NodeProcess({
        name: `n${nth + 1}`,
        directory: place,
        httpPort: base + 2 * nth,
        rpcPort: base + 2 * nth + 1,
        join: joinOf(all, nth),
        flags: ["--formation-settle-ms", "500"],
      }),
  );
}

function shuffled<T>(items: readonly T[]): T[] {
  return items
    .map((item) => ({ item, place: Math.random() }))
    .sort((one, other) => one.place - other.place)
    .map(({ item }) => item);
}

/** Waits until all nodes are in one cluster with this many voters, and returns its id. */
async function untilOne(voterCount: number): Promise<string> {
  return until(`${nodes.length} nodes in one cluster`, async () => {
    const all = await Promise.all(nodes.map(async (node) => node.status(1000)));
    const ids = new Set(all.map(({ clusterId }) => clusterId));
    const [id] = ids;
    if (ids.size !== 1 || typeof id !== "string")
      throw new Error(`clusters: ${[...ids].join(", ")}`);
    const voters = all[0]?.members.filter(({ voter }) => voter).length;
    if (voters !== voterCount) throw new Error(`${String(voters)} voters`);
    if (all[0]?.leader == null) throw new Error("no leader");
    return id;
  });
}

test(
  `five new nodes that each know some of the others form one cluster, in any order (${starts} starts)`,
  async () => {
    for (let start = 1; start <= starts; start += 1) {
      // Each node knows some of the others, and always its neighbour, so that all are connected.
      await prepare(5, (all, nth) => {
        const some = all.filter(() => Math.random() < 0.3);
        return shuffled([...new Set([...some, all[(nth + 1) % all.length] ?? ""])]);
      });
      for (const node of shuffled(nodes)) {
        node.start();
        await new Promise((resolve) => setTimeout(resolve, Math.random() * 10));
      }
      const id = await untilOne(5);
      const result = await produce(anyOf(nodes).httpUrl, `start ${start}`);
      expect(result).toEqual({ kind: "acknowledged", offset: 0 });
      if (start === starts) {
        // The same command line works for every later start.
        for (const node of nodes) await node.kill9();
        for (const node of shuffled(nodes)) node.restart();
        expect(await untilOne(5)).toBe(id);
        for (const node of nodes) expect(await readAll(node.httpUrl)).toHaveLength(1);
      }
      await stopAll();
    }
    report(`${starts} starts of five nodes, one cluster each`);
  },
  60_000 + starts * 60_000,
);

test("a node that is given only its own address forms a cluster, and a later one joins it", async () => {
  await prepare(2, (all) => [all[0] ?? ""]);
  const [first, second] = nodes;
  if (first === undefined || second === undefined) throw new Error("there must be two nodes");
  first.start();
  const { clusterId } = await until("a cluster of one", async () => {
    const status = await first.status(1000);
    if (status.leader === null) throw new Error("no leader");
    return status;
  });
  second.start();
  await until("the second node to join", async () => {
    const status = await clusterStatus(second.httpUrl, 1000);
    return status.clusterId === clusterId && status.members.length === 2 ? true : undefined;
  });
});

test("no node forms a cluster while a named node doesn't answer", async () => {
  await prepare(3, (all) => all);
  const [first, second, third] = nodes;
  first?.start();
  second?.start();
  await Promise.all([first?.untilAnswering(), second?.untilAnswering()]);
  for (const node of [first, second]) {
    // A node says that it waits only after ten seconds. If the two didn't wait for the third, they
    // would have formed a cluster long before.
    await until("a node to say that it waits", async () =>
      node?.log().includes("no-cluster-yet") === true ? true : undefined,
    );
    expect((await node?.status())?.clusterId).toBeNull();
  }
  third?.start();
  await untilOne(3);
});
