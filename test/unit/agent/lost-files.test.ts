/** A data directory with missing files: a node refuses to start and never recreates them. */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, test } from "vitest";

import { StartError, startNode } from "../../../src/index.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";

test.each([
  [["identity.json", "identity-copy.json"], "the identity is missing"],
  [["raft"], "the files of the Raft log are missing"],
])("a node without %j refuses to start and doesn't recreate it", async (lost, reason) => {
  const dataDir = await mkdtemp(join(tmpdir(), "proglog-lost-"));
  const options = { dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  try {
    const node = await startNode(options);
    await node.client.produce("kept");
    await node.close();
    for (const name of lost) await rm(join(dataDir, name), { recursive: true });
    for (const more of [{}, { join: ["127.0.0.1:1"] }]) {
      const start = startNode({ ...options, ...more });
      await expect(start).rejects.toBeInstanceOf(StartError);
      await expect(start).rejects.toThrow(reason);
    }
    const left = (await readdir(dataDir, { recursive: true })).filter((name) =>
      /^identity|\.raft$/.test(name),
    );
    expect(left.some((name) => name.startsWith(lost[0] ?? ""))).toBe(false);
  } finally {
    await rm(dataDir, { recursive: true, force: true });
  }
});

test("a node without the newest files of its Raft log refuses to start, and inspect reports it", async () => {
  const dataDir = await mkdtemp(join(tmpdir(), "proglog-lost-"));
  const sizes = { raftLogFileBytes: 2 * 1024 * 1024, segmentBytes: 1024 * 1024 };
  const options = { dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", ...sizes };
  try {
    const node = await startNode(options);
    for (let at = 0; at < 12; at += 1) await node.client.produce("x".repeat(500_000));
    await node.close();
    const files = (await readdir(join(dataDir, "raft"))).sort();
    expect(files.length).toBeGreaterThan(2);
    for (const name of files.slice(1)) await rm(join(dataDir, "raft", name));
    await expect(startNode(options)).rejects.toThrow("is missing");
    const { faults } = await inspectDirectory(dataDir);
    expect(faults.map(({ what }) => what)).toContainEqual(expect.stringContaining("is missing"));
    expect(await readdir(join(dataDir, "raft"))).toEqual(files.slice(0, 1));
  } finally {
    await rm(dataDir, { recursive: true, force: true });
  }
});
