/**
 * Full disks, and disks that the kernel makes read-only, under running nodes. Writes are refused
 * and never lost, reads and elections go on, and a node with a full disk needs only free space to
 * recover.
 */
import { readFile } from "node:fs/promises";
import { performance } from "node:perf_hooks";

import { describe, expect } from "vitest";

import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, post, problemOf, produce } from "../../support/cluster/http-client.ts";
import { handOver } from "../../support/cluster/members.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { anyOf, heldBy, Workload } from "../../support/cluster/workload.ts";
import { complaints, DiskCluster } from "./disk-cluster.ts";
import { hostTest } from "./requirements.ts";

const mebibyte = 1024 * 1024;

/** Waits until the node refuses writes for lack of disk space, and checks the error. */
async function untilRefused(node: NodeProcess): Promise<void> {
  const start = performance.now();
  const answer = await until(`${node.name} to say that the disk is full`, async () => {
    const found = await post(node.httpUrl, { message: `room? ${performance.now()}` });
    return found.status === 507 ? found : undefined;
  });
  report(`507 after ${Math.round(performance.now() - start)} ms`);
  expect(problemOf(answer)).toMatchObject({
    code: "disk-full",
    status: 507,
    retryable: true,
    outcome: "not_applied",
  });
}

/** Waits until a write through this node succeeds. */
async function untilTaken(node: NodeProcess): Promise<void> {
  const start = performance.now();
  await until("a write to succeed", async () => {
    const result = await produce(node.httpUrl, `taken ${performance.now()}`);
    return result.kind === "acknowledged" ? true : undefined;
  });
  report(`a write succeeded ${Math.round(performance.now() - start)} ms after there was space`);
}

async function expectReads(cluster: DiskCluster, held: readonly string[]): Promise<void> {
  for (const node of cluster.nodes) {
    const log = (await heldBy(node)).map(({ value }) => value);
    expect(log.slice(0, held.length)).toEqual(held);
  }
}

/**
 * Moves leadership to any other node and waits until it leads, which takes votes and new entries.
 */
async function moveLeadership(cluster: DiskCluster): Promise<void> {
  const before = await cluster.leader();
  const after = anyOf(cluster.awake.filter((node) => node !== before));
  await handOver(cluster, after);
  report(`leadership went from ${before.name} to ${after.name} on full disks`);
}

async function startsOf(cluster: DiskCluster): Promise<number[]> {
  return Promise.all(
    cluster.nodes.map(async ({ logPath }) => {
      const text = await readFile(logPath, "utf8");
      return text.split('"msg":"node-started"').length - 1;
    }),
  );
}

describe("a full disk", () => {
  hostTest("on the leader: writes are refused until it has handed over", ["mount"], async () => {
    await DiskCluster.with({ nodeCount: 3 }, async (cluster) => {
      const workload = new Workload(cluster);
      workload.start({ writers: 4, readers: 1 });
      try {
        await workload.untilMore(50);
        const leader = await cluster.leader();
        const held = (await heldBy(leader)).map(({ value }) => value);
        await cluster.diskOf(leader).fill(20 * mebibyte);
        await until("a writer to get a disk-full error", async () =>
          workload.refusals.has("disk-full") ? true : undefined,
        );
        await expectReads(cluster, held);
        await until("another leader", async () =>
          (await cluster.leader()) === leader ? undefined : true,
        );
        await workload.untilMore(50);
        await cluster.diskOf(leader).makeRoom();
        await workload.untilMore(50);
      } finally {
        await workload.end();
      }
      expect(await startsOf(cluster)).toEqual([1, 1, 1]);
      report(workload.summary());
      await workload.check();
    });
  });

  hostTest("on a follower: only its own copy falls behind", ["mount"], async () => {
    const flags = ["--raft-log-file-bytes", "4MiB"];
    await DiskCluster.with({ nodeCount: 3, flags }, async (cluster) => {
      // The records are too large for the files that the follower has preallocated.
      const workload = new Workload(cluster, 100_000);
      workload.start({ writers: 4, readers: 1 });
      try {
        await workload.untilMore(50);
        const [follower] = await cluster.followers();
        if (follower === undefined) throw new Error("there is no follower");
        await cluster.diskOf(follower).fill(0);
        await workload.untilMore(200);
        await cluster.diskOf(follower).makeRoom();
        await workload.untilMore(50);
      } finally {
        await workload.end();
      }
      expect(workload.refusals.has("disk-full")).toBe(false);
      expect(await startsOf(cluster)).toEqual([1, 1, 1]);
      report(workload.summary());
      await workload.check();
    });
  });

  hostTest(
    "on all nodes: reads and elections still work, and writes resume without a restart",
    ["mount"],
    async () => {
      await DiskCluster.with({ nodeCount: 3 }, async (cluster) => {
        const workload = new Workload(cluster);
        workload.start({ writers: 4 });
        await workload.untilMore(100);
        await workload.end();
        await workload.check();
        const held = (await heldBy(cluster.node(0))).map(({ value }) => value);

        for (const disk of cluster.disks) await disk.fill(0);
        const starts = await startsOf(cluster);
        for (const node of cluster.nodes) await untilRefused(node);
        await expectReads(cluster, held);
        await moveLeadership(cluster);
        for (const node of cluster.nodes) await untilRefused(node);
        await expectReads(cluster, held);
        expect((await cluster.untilVoters(3)).quorum).toBe(true);

        for (const disk of cluster.disks) await disk.makeRoom();
        for (const node of cluster.nodes) await untilTaken(node);
        await cluster.untilLevel();
        await expectReads(cluster, held);
        expect(await startsOf(cluster)).toEqual(starts);
      });
    },
  );

  hostTest("at a node's start: the node starts, or names the cause", ["mount"], async () => {
    await DiskCluster.with({ nodeCount: 3 }, async (cluster) => {
      const workload = new Workload(cluster);
      workload.start({ writers: 4 });
      try {
        await workload.untilMore(50);
        const [node] = await cluster.followers();
        if (node === undefined) throw new Error("there is no follower");
        await node.kill9();
        await cluster.diskOf(node).fill(0);
        node.restart();
        // The node may be able to start on a full disk. If it isn't, it must say what is missing.
        const isUp = await Promise.race([
          node.exit().then(() => false),
          cluster.untilVoters(3).then(() => true),
        ]);
        report(isUp ? "it starts on a full disk" : "it does not start on a full disk");
        const said = await complaints(node);
        if (!isUp) expect(await node.exit()).toEqual({ code: 1, signal: null });
        await cluster.diskOf(node).makeRoom();
        if (!isUp) node.restart();
        await cluster.untilVoters(3);
        if (isUp) return;
        report(`it said: ${said.join(" | ")}`);
        expect(said).toHaveLength(1);
        expect(said[0]).toMatch(/disk|space|full/i);
      } finally {
        await workload.end();
      }
      await workload.check();
    });
  });

  hostTest("under large writes: no acknowledged record is lost", ["mount"], async () => {
    // Without the reserve, the file system itself reports that it's full, in the middle of a write.
    const flags = ["--disk-free-bytes-min", "0", "--raft-log-file-bytes", "4MiB"];
    await DiskCluster.with({ nodeCount: 3, flags }, async (cluster) => {
      for (const disk of cluster.disks) await disk.fill(60 * mebibyte);
      const filler = "x".repeat(500_000);
      const taken = new Map<number, string>();
      const codes = new Map<string, number>();
      let refusedCount = 0;
      for (let at = 0; refusedCount < 10 && at < 500; at += 1) {
        const message = `${at} ${filler}`;
        const answer = await post(cluster.node(at % 3).httpUrl, { message, timeoutMs: 3_000 });
        if (answer.status === 201) {
          taken.set((answer.body as { offset: number }).offset, message);
          continue;
        }
        const { code } = problemOf(answer);
        codes.set(code, (codes.get(code) ?? 0) + 1);
        refusedCount += 1;
      }
      const refusals = [...codes].map(([code, count]) => `${code} ${count}`).join(", ");
      report(`${taken.size} records of 500 kB, then ${refusals}`);
      const left = await Promise.all(cluster.disks.map(async (disk) => disk.freeBytes()));
      report(`bytes left on the disks: ${left.join(" ")}`);
      expect(codes).toEqual(new Map([["disk-full", 10]]));
      expect(cluster.awake).toHaveLength(3);
      for (const [offset, message] of taken) {
        const answer = await ask(`${cluster.node(offset % 3).httpUrl}/Data?offset=${offset}`);
        expect((answer.body as { message: string }).message === message, `offset ${offset}`).toBe(
          true,
        );
      }
      for (const disk of cluster.disks) await disk.makeRoom();
      for (const node of cluster.nodes) await untilTaken(node);
      expect(await startsOf(cluster)).toEqual([1, 1, 1]);
    });
  });
});

describe("a file system that turns read-only", () => {
  hostTest("stops its node, and the others go on", ["mount"], async () => {
    await DiskCluster.with({ nodeCount: 3 }, async (cluster) => {
      const workload = new Workload(cluster);
      workload.start({ writers: 6, readers: 1 });
      try {
        for (const which of ["follower", "leader"]) {
          await workload.untilMore(50);
          const leader = await cluster.leader();
          const node =
            which === "leader" ? leader : cluster.nodes.find((other) => other !== leader);
          if (node === undefined) throw new Error("there is no follower");
          await cluster.diskOf(node).turnReadOnly();
          const start = performance.now();
          await until(`${node.name} to stop`, async () => (node.isRunning ? undefined : true));
          report(`the ${which} stopped after ${Math.round(performance.now() - start)} ms`);
          expect(await node.exit()).toEqual({ code: 1, signal: null });
          const said = await complaints(node);
          report(`it said: ${said.join(" | ")}`);
          expect(said).toHaveLength(1);
          expect(said[0]).toMatch(/^proglog-node: .*(sync|write) (raft|log)\/(\d+\.|durable)/);
          await workload.untilMore(50);
          await cluster.diskOf(node).remount();
          node.restart();
          await cluster.untilVoters(3);
        }
      } finally {
        await workload.end();
      }
      report(workload.summary());
      await workload.check();
    });
  });
});
