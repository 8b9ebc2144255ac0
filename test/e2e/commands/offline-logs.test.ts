/**
 * `proglog-node recover` and `inspect` with named logs and cursors. The directory is that of a node
 * that was killed (test/formats/write.ts).
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, test } from "vitest";

import { runCommandLine } from "../../../src/cli/command-line.ts";
import type { ProcessContext } from "../../../src/cli/process-context.ts";
import { systemClock } from "../../../src/common/system.ts";
import { startNode } from "../../../src/index.ts";
import { ask, everything } from "../../formats/answers.ts";
import type { LogAnswers } from "../../formats/answers.ts";
import { unpackFormat } from "../../formats/packed.ts";

let scratch: string;
let dataDir: string;
let clusterId: string;

function clusterIn(directory: string): string {
  return JSON.parse(readFileSync(join(directory, "identity.json"), "utf8")).clusterId;
}

beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), "proglog-offline-"));
  unpackFormat(2, scratch);
  dataDir = join(scratch, "data");
  clusterId = clusterIn(dataDir);
});

afterEach(() => {
  rmSync(scratch, { recursive: true, force: true });
});

async function run(...args: string[]) {
  const printed: string[] = [];
  const complained: string[] = [];
  const context = {
    ...{ env: {}, hostname: "here", version: "0", clock: systemClock, isTerminal: false },
    readFile: (path: string) => readFileSync(path, "utf8"),
    print: (line: string) => void printed.push(line),
    complain: (line: string) => void complained.push(line),
  } as unknown as ProcessContext;
  const code = await runCommandLine(args, context);
  return { code, text: printed.join("\n"), complaint: complained.join("\n") };
}

async function recover(...flags: string[]) {
  return run("recover", "--data-dir", dataDir, "--yes-i-lose-data", clusterId, ...flags);
}

async function withNode<T>(directory: string, work: (httpAddr: string) => Promise<T>): Promise<T> {
  const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode({ ...anywhere, dataDir: directory });
  try {
    // This call waits until a leader has confirmed the end of the log.
    await node.client.endOffset();
    return await work(node.httpAddr);
  } finally {
    await node.close();
  }
}

test("a dry run says how far each log reaches, even one that no checkpoint has", async () => {
  const { text } = await run("recover", "--data-dir", dataDir, "--dry-run", "--json");
  const [directory] = JSON.parse(text).directories;
  expect(directory).toMatchObject({ startOffset: 0, endOffset: 7, endOffsetMax: 10 });
  expect(directory.logs).toEqual([
    { name: "orders", id: 1, startOffset: 0, endOffset: 3, endOffsetMax: 5 },
    { name: "invoices", id: 2, startOffset: 0, endOffset: 1, endOffsetMax: 3 },
    { name: "trimmed", id: 4, startOffset: 2, endOffset: 3, endOffsetMax: 3 },
    { name: "empty", id: 5, startOffset: 0, endOffset: 0, endOffsetMax: 0 },
    { name: "late", id: 6, startOffset: 0, endOffset: 0, endOffsetMax: 1 },
  ]);
  const shown = await run("recover", "--data-dir", dataDir, "--dry-run");
  expect(shown.text).toMatch(/orders: .* at least 3 and at most 5$/m);
});

test("a dry run prints a bounded number of logs, and refuses a report without any", async () => {
  const { text } = await run("recover", "--data-dir", dataDir, "--dry-run", "--json");
  const { logs, ...older } = JSON.parse(text).directories[0];
  const many = { ...older, nodeId: "b", logs: Array.from({ length: 500 }, () => logs[0]) };
  const report = join(scratch, "report.json");
  writeFileSync(report, JSON.stringify({ directories: [older] }));
  expect((await run("recover", "--peer-report", report, "--dry-run")).code).not.toBe(0);
  writeFileSync(report, JSON.stringify({ directories: [many] }));
  const shown = await run("recover", "--peer-report", report, "--dry-run");
  expect(shown.text.match(/orders: /g)).toHaveLength(20);
  expect(shown.text).toContain("480 more logs");
});

test("a recovery counts the records of all logs", async () => {
  expect((await recover()).text).toContain("20 records in 6 logs");
});

test("a recovered cluster has every log, record and cursor, and no claim", async () => {
  const made = JSON.parse((await recover("--json")).text);
  expect(made).toMatchObject({ endOffset: 10, cursorCount: 2 });
  expect(made.logs).toMatchObject([5, 3, 3, 0, 1].map((endOffset) => ({ endOffset })));
  const answers = readFileSync(join(scratch, "answers.json"), "utf8");
  const before = JSON.parse(answers) as Record<string, LogAnswers>;
  const cursors = [{ name: "billing", id: 4, offset: 3, holder: null }];
  const found = await withNode(dataDir, everything);
  expect(found).toMatchObject({ ...before, orders: { ...before["orders"], cursors } });
  expect((await run("inspect", dataDir)).code).toBe(0);
});

test("a recovered cluster never gives out the numbers and epochs of lost entries", async () => {
  async function changes(httpAddr: string) {
    const log = await ask(httpAddr, "PUT /logs/new", {});
    const cursor = await ask(httpAddr, "PUT /logs/orders/cursors/new", { offset: 0 });
    const claim = await ask(httpAddr, "POST /logs/orders/cursors/new/claim", { holder: "h" });
    return [log["id"], cursor["id"], claim["epoch"]].map(Number);
  }
  const lostDir = join(scratch, "lost");
  cpSync(dataDir, lostDir, { recursive: true });
  const lost = await withNode(lostDir, changes);
  await recover();
  const given = await withNode(dataDir, changes);
  expect(given.map((number, at) => number > (lost[at] ?? NaN))).toEqual([true, true, true]);
});

function flip(path: string, position: number): void {
  const bytes = readFileSync(path);
  const at = position < 0 ? bytes.length + position : position;
  bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
  writeFileSync(path, bytes);
}

const trimmed = "logs/0000000004/00000000000000000002.log";
const orders = "logs/0000000001/00000000000000000000.log";
const remove = (path: string): void => rmSync(path, { recursive: true });

// Entries after the checkpoint append to `orders`, but not to `trimmed`, which has one record.
describe.each<[string, string, (path: string) => void]>([
  ["a missing file", trimmed, remove],
  ["a missing directory", "logs/0000000004", remove],
  ["the loss of all named logs", "logs", remove],
  ["an empty file", trimmed, (path) => truncateSync(path, 0)],
  ["a damaged header", trimmed, (path) => flip(path, 10)],
  ["damaged padding", trimmed, (path) => flip(path, -1)],
  ["a damaged record of a log in use", orders, (path) => flip(path, 70)],
  ["a missing file of a log in use", orders, remove],
  ["a file of another log", orders, (path) => cpSync(join(dataDir, trimmed), path)],
])("%s", (_name, file, harm) => {
  beforeEach(() => {
    harm(join(dataDir, file));
  });

  test("is found by an inspection, and stops a recovery", async () => {
    const found = { code: 1, complaint: expect.stringContaining(file) };
    expect(await run("inspect", dataDir)).toMatchObject(found);
    expect(await recover()).toMatchObject(found);
    expect(clusterIn(dataDir)).toBe(clusterId);
  });

  test("never makes a recovery leave a cluster that can't start", async () => {
    const { code, complaint } = await recover("--accept-damage");
    if (code === 0) {
      const late = await withNode(dataDir, async (httpAddr) => ask(httpAddr, "GET /logs/late"));
      expect(late).toMatchObject({ endOffset: 1 });
    } else {
      expect(complaint).toContain(file);
      expect(clusterIn(dataDir)).toBe(clusterId);
    }
  });
});

test("an inspection finds no fault in a log whose records were all trimmed", async () => {
  await withNode(dataDir, async (httpAddr) => {
    const changed = await ask(httpAddr, "PUT /logs/late", { retentionMs: 1000, force: true });
    expect(changed).toMatchObject({ status: 200, retentionMs: 1000 });
    const late = async () => ask(httpAddr, "GET /logs/late");
    await expect.poll(late, { timeout: 20_000 }).toMatchObject({ startOffset: 1 });
  });
  const { code, text } = await run("inspect", dataDir);
  expect(code).toBe(0);
  expect(text).toContain("5 named logs");
});
