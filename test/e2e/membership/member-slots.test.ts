/** Real processes that share a directory of slots: its locks, a rescue, and the commands. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import { Run } from "../../support/cluster/harness.ts";
import { clusterStatus, readAll } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { proglogNode } from "../commands/proglog-node.ts";

let directory = "";
let base = 0;
let runs: Run[] = [];

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "proglog-slots-"));
  base = await freePorts(6);
});

afterEach(async () => {
  await killAll();
  rmSync(directory, { recursive: true, force: true });
});

async function killAll(): Promise<void> {
  for (const run of runs) run.signal("SIGKILL");
  await Promise.all(runs.map(async (run) => run.exit()));
  runs = [];
}

const slotsDir = (): string => join(directory, "slots");
const urlOf = (at: number): string => `http://127.0.0.1:${base + at}`;
const rpcOf = (at: number): string => `127.0.0.1:${base + 3 + at}`;
const logOf = (at: number): string => join(directory, `${at}.log`);

function start(count: number): void {
  const all = Array.from({ length: count }, (_, at) => at);
  runs = all.map((at) => {
    const places = ["--slots-dir", slotsDir(), "--data-dir", join(directory, `old-${at}`)];
    const addresses = ["--http-addr", `127.0.0.1:${base + at}`, "--rpc-addr", rpcOf(at)];
    const rest = ["--join", all.map(rpcOf).join(), "--raft-log-file-bytes", "4MiB"];
    const quick = ["--heartbeat-ms", "60", "--election-timeout-ms", "300"];
    return new Run([...places, ...addresses, ...rest, ...quick], logOf(at));
  });
}

async function untilVoters(count: number) {
  return until(`${count} voters`, async () => {
    const status = await clusterStatus(urlOf(0));
    const { members, leader } = status;
    const isSo = members.length === count && members.every(({ voter }) => voter);
    return isSo && leader !== null ? status : undefined;
  });
}

test("three processes take a slot each, and one alone gets the cluster back after they are killed", async () => {
  start(3);
  const { clusterId } = await untilVoters(3);
  expect(readdirSync(slotsDir())).toHaveLength(3);
  // A stream can't be sent twice, so each node must take it, whether it leads or not.
  for (const at of [0, 1, 2]) {
    const request = { method: "POST", duplex: "half", redirect: "error" } as const;
    const headers = { "content-type": "text/plain", "idempotency-key": String(at) };
    await until("an append", async () => {
      const body = new Blob(["order ", String(at)]).stream();
      const { status } = await fetch(`${urlOf(at)}/Data`, { ...request, headers, body });
      return status < 300 ? true : undefined;
    });
  }
  await killAll();

  start(1);
  expect(await untilVoters(1)).toMatchObject({ clusterId });
  const messages = (await readAll(urlOf(0))).map(({ message }) => message);
  expect(messages).toEqual(["order 0", "order 1", "order 2"]);
  await until("one slot", async () =>
    Promise.resolve(readdirSync(slotsDir()).length === 1 || undefined),
  );
  runs[0]?.signal("SIGTERM");
  expect(await runs[0]?.exit(), readFileSync(logOf(0), "utf8")).toMatchObject({ code: 0 });

  const { stdout } = await proglogNode(["slots"], { PROGLOG_SLOTS_DIR: slotsDir() });
  expect(stdout).toMatch(new RegExp(`^\\S+/data  node \\S+, cluster ${clusterId}\\n$`));
  const [dataDir = ""] = stdout.split(" ");
  expect(await proglogNode(["inspect", dataDir])).toMatchObject({ code: 0 });
  const { stderr } = await proglogNode(["--slots-dir", dataDir, "--join", rpcOf(0)]);
  expect(stderr).toContain("is the directory of a node");
});

test("a file system with unknown locks is refused", async () => {
  const { code, stderr } = await proglogNode(["--slots-dir", "/proc", "--join", rpcOf(0)]);
  expect(stderr).toContain("--slots-dir /proc is on a file system of type 0x9fa0");
  expect(code).toBe(1);
});
