/** `proglog-node recover` with the directory of a real node. */
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { runCommandLine } from "../../../src/cli/command-line.ts";
import type { ProcessContext } from "../../../src/cli/process-context.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import { startNode } from "../../../src/index.ts";
import { PeerTransport } from "../../../src/rpc/peer/peer-transport.ts";
import { NodeDisk } from "../../../src/storage/disk/node-disk.ts";
import { badFrame, plant, recordFrame } from "../../support/bad-entry.ts";

let scratch: string;
let clusterId: string;
let copyCount = 0;

const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", nodeName: "one" };

beforeAll(async () => {
  scratch = mkdtempSync(join(tmpdir(), "proglog-recover-"));
  const node = await startNode({ ...anywhere, dataDir: join(scratch, "node") });
  for (let at = 0; at < 5; at += 1) await node.client.produce(`record ${String(at)}`);
  clusterId = node.clusterId ?? "";
  await node.close();
});

afterAll(() => {
  rmSync(scratch, { recursive: true, force: true });
});

/** A copy of the stopped node's directory. */
function copy(): string {
  copyCount += 1;
  const directory = join(scratch, `copy-${String(copyCount)}`);
  cpSync(join(scratch, "node"), directory, { recursive: true });
  return directory;
}

async function run(args: readonly string[], answer?: string, command = "recover") {
  const printed: string[] = [];
  const complained: string[] = [];
  const asked: string[] = [];
  const context = {
    env: {},
    hostname: "here",
    version: "0",
    clock: systemClock,
    isTerminal: false,
    readFile: (path: string) => readFileSync(path, "utf8"),
    print: (line: string) => void printed.push(line),
    complain: (line: string) => void complained.push(line),
    ...(answer === undefined
      ? {}
      : {
          ask: async (question: string) => {
            asked.push(question);
            return Promise.resolve(answer);
          },
        }),
  } as unknown as ProcessContext;
  const code = await runCommandLine([command, ...args], context);
  return { code, printed, text: printed.join("\n"), complaint: complained.join("\n"), asked };
}

describe("a dry run", () => {
  test("describes the node and changes nothing", async () => {
    const directory = copy();
    const { code, text } = await run(["--data-dir", directory, "--dry-run"]);
    expect(code).toBe(0);
    expect(text).toContain(`cluster   ${clusterId}`);
    expect(text).toMatch(/node {6}one \([0-9a-f-]{36}\), a voter/);
    expect(text).toMatch(/records {3}from offset 0; the next offset is 5$/m);
    expect(text).toContain("Recover one. It has the most complete log of these nodes.");
    expect(text).toContain("Most voters are here (1 of 1). Start them");
    const { printed } = await run(["--data-dir", directory, "--dry-run", "--json"]);
    const report = JSON.parse(printed[0] ?? "");
    expect(report).toMatchObject({ isComplete: true, missing: [] });
    expect(report.directories).toMatchObject([{ clusterId, role: "voter", endOffset: 5 }]);
    const node = await startNode({ ...anywhere, dataDir: directory });
    expect(node.clusterId).toBe(clusterId);
    await node.close();
  });

  test("compares the node with reports from the same cluster, without duplicates", async () => {
    const directory = copy();
    const { printed } = await run(["--data-dir", directory, "--dry-run", "--json"]);
    const report = JSON.parse(printed[0] ?? "");
    const further = { ...report.directories[0], nodeId: "other", name: "two", lastIndex: 999 };
    const path = join(scratch, "report.json");
    writeFileSync(path, JSON.stringify({ directories: [further, report.directories[0]] }));
    const { text } = await run(["--data-dir", directory, "--peer-report", path, "--dry-run"]);
    expect(text.match(/^ {2}node /gm)).toHaveLength(2);
    expect(text).toContain("Recover two");
    const yes = ["--yes-i-lose-data", clusterId];
    const refused = await run(["--data-dir", directory, "--peer-report", path, ...yes]);
    expect(refused.code).toBe(1);
    expect(refused.complaint).toMatch(
      /two has a more complete log, up to index 999\..*Nothing was changed/,
    );
    writeFileSync(path, JSON.stringify({ directories: [{ ...further, clusterId: "another" }] }));
    const mixed = await run(["--data-dir", directory, "--peer-report", path, "--dry-run"]);
    expect(mixed).toMatchObject({ code: 2 });
    expect(mixed.complaint).toContain("different clusters");
  });
});

describe("a recovery", () => {
  test("must be confirmed with the id of the cluster", async () => {
    const directory = copy();
    const at = ["--data-dir", directory];
    expect((await run(at)).complaint).toContain(`--yes-i-lose-data ${clusterId}`);
    expect((await run(at)).code).toBe(2);
    expect((await run([...at, "--yes-i-lose-data", "yes"])).code).toBe(2);
    const wrong = await run(at, "no");
    expect(wrong).toMatchObject({ code: 2, asked: [expect.stringContaining("cluster's id")] });
    const done = await run(at, ` ${clusterId}\n`);
    expect(done.code).toBe(0);
    expect(done.text).toMatch(/a new cluster of one node: [0-9a-f-]{36}\.\nIt replaces/);
  });

  test("makes a cluster that has all records and accepts new ones", async () => {
    const directory = copy();
    const { code, printed } = await run([
      ...["--data-dir", directory, "--yes-i-lose-data", clusterId, "--json"],
    ]);
    expect(code).toBe(0);
    const made = JSON.parse(printed[0] ?? "");
    expect(made).toMatchObject({ formerClusterId: clusterId, startOffset: 0, endOffset: 5 });
    const node = await startNode({ ...anywhere, dataDir: directory });
    expect(node.clusterId).toBe(made.clusterId);
    expect((await node.client.produce("more")).offset).toBe(5);
    const found: string[] = [];
    for await (const record of node.client.consume()) found.push(record.text());
    expect(found).toEqual([
      ...Array.from({ length: 5 }, (_, at) => `record ${String(at)}`),
      "more",
    ]);
    await node.close();
  });

  test("makes a cluster that names the former one, and reports its members", async () => {
    const dataDir = copy();
    await run(["--data-dir", dataDir, "--yes-i-lose-data", clusterId]);
    const node = await startNode({ ...anywhere, dataDir });
    onTestFinished(async () => node.close());
    const readiness = await (await fetch(`http://${node.httpAddr}/readyz?verbose`)).json();
    const told = { recoveredFrom: [clusterId] };
    expect([readiness, await node.client.cluster.status()]).toMatchObject([told, told]);
    const self = { id: systemRandom.uuid(), name: "lost", rpcAddr: "127.0.0.1:1", httpAddr: "" };
    const lost = new PeerTransport({
      self: () => self,
      clusterId: () => clusterId,
      clock: systemClock,
      random: systemRandom,
      logger: { info: () => undefined, warn: () => undefined },
    });
    onTestFinished(async () => lost.close());
    lost.setPeers([{ id: node.id, name: "one", rpcAddr: node.rpcAddr, httpAddr: "" }]);
    const worst = async () => (await node.client.cluster.explain()).findings[0]?.code;
    await expect.poll(worst, { timeout: 30_000 }).toBe("former-cluster-running");
  });

  test("refuses a directory that's in use, isn't a node's, or is damaged", async () => {
    const directory = copy();
    const yes = ["--yes-i-lose-data", clusterId];
    const lock = await new NodeDisk(directory).lock();
    const used = await run(["--data-dir", directory, ...yes]);
    await lock.release();
    expect(used.code).toBe(1);
    expect(used.complaint).toMatch(/in use by another process.*Nothing was changed/);
    const none = await run(["--data-dir", join(scratch, "nowhere"), ...yes]);
    expect(none).toMatchObject({
      code: 2,
      complaint: expect.stringContaining("isn't the data directory"),
    });
    const file = join(directory, "raft", "00000000000000000001.raft");
    const bytes = readFileSync(file);
    bytes.fill(0xaa, 4096 + 300, 4096 + 340);
    writeFileSync(file, bytes);
    const damaged = await run(["--data-dir", directory, ...yes]);
    expect(damaged).toMatchObject({ code: 1, complaint: expect.stringContaining("is damaged") });
    const accepted = await run(["--data-dir", directory, ...yes, "--accept-damage", "--json"]);
    expect(accepted.code).toBe(0);
    expect(JSON.parse(accepted.printed[0] ?? "")).toMatchObject({ endOffset: 5 });
  });

  test.each([
    [[], "needs --data-dir"],
    [["--data-dir", "a", "--data-dir", "b"], "changes only one directory"],
    [["--data-dir"], "--data-dir needs a value"],
    [["--data-dir", "a", "--force"], "Unknown argument: force"],
    [["--data-dir", "a", "--peer-report", "nowhere.json"], "Can't read the report nowhere.json"],
  ])("%j is wrong usage", async (args, message) => {
    const { code, complaint } = await run(args);
    expect({ code, complaint }).toEqual({ code: 2, complaint: expect.stringContaining(message) });
  });
});

test("every command names a bad entry and changes nothing, until --before-entry drops it", async () => {
  const directory = copy();
  const frames = [recordFrame("kept"), badFrame(), recordFrame("lost")];
  const index = (await plant(new NodeDisk(directory), frames)) + 1;
  const files = () =>
    readdirSync(directory, { recursive: true, encoding: "utf8" })
      .filter((path) => !path.startsWith("lock"))
      .map((path) => [path, statSync(join(directory, path)).mtimeMs]);
  const before = files();
  const named = expect.stringMatching(`Entry ${index} of kind logs[^]*--before-entry ${index}`);
  const dry = ["--data-dir", directory, "--dry-run"];
  const real = ["--data-dir", directory, "--yes-i-lose-data", clusterId];
  expect(await run([directory], undefined, "inspect")).toMatchObject({ code: 1, complaint: named });
  expect(await run(dry)).toMatchObject({ code: 0, text: named });
  expect(await run(real)).toMatchObject({ code: 1, complaint: named });
  expect(await run([...dry, "--before-entry", "x"])).toMatchObject({ code: 2 });
  expect(await run([...dry, "--before-entry", "3"])).toMatchObject({ code: 2 });
  const { text } = await run([...dry, "--before-entry", `${index}`]);
  expect(text).toContain("default: up to 1 record");
  expect(text).not.toContain("Start them");
  expect(files()).toEqual(before);

  const done = await run([...real, "--before-entry", `${index}`]);
  expect(done.text).toContain("It has 6 records");
  expect(done.text).toContain(join(directory, "damaged", clusterId));
  expect(await run([directory], undefined, "inspect")).toMatchObject({ code: 0 });
});
