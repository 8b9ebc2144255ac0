/**
 * Lets a release write a data directory and backups, and prints them as one file (packed.ts).
 *
 * To add a format, build the first release that writes it, and run
 * `node test/formats/write.ts CHECKOUT FORMAT > test/formats/format-FORMAT.json`. Then format the
 * file. Never write the file of a released format again.
 *
 * The node is stopped once, which saves a checkpoint, and is killed in the end. `answers.json` has
 * what it answered just before that.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

import { ask, everything } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { pack } from "./packed.ts";

const [checkout = ".", format = ""] = process.argv.slice(2);
const basePort = Number(process.env["BASE_PORT"] ?? 35_010);
const httpAddr = `127.0.0.1:${String(basePort)}`;
const rpcAddr = `127.0.0.1:${String(basePort + 1)}`;
const directory = mkdtempSync(join(tmpdir(), "proglog-write-"));

async function must(request: string, body?: object, headers = {}): Promise<Answer> {
  const answer = await ask(httpAddr, request, body, headers);
  if (Number(answer["status"]) < 300) return answer;
  throw new Error(`${request}: ${JSON.stringify(answer)}`);
}

async function until(isDone: () => Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 60_000;
  while (!(await isDone().catch(() => false))) {
    if (Date.now() > deadline) throw new Error("The node takes too long.");
    await setTimeout(50);
  }
}

async function run(work: () => Promise<void>, signal: NodeJS.Signals): Promise<void> {
  const flags = [
    ...["--node-name", "n1", "--data-dir", join(directory, "data")],
    ...["--http-addr", httpAddr, "--rpc-addr", rpcAddr],
    ...["--segment-bytes", "1MiB", "--raft-log-file-bytes", "2MiB"],
  ];
  const command = [join(checkout, "bin/proglog-node.js"), "start", ...flags];
  const node = spawn(process.execPath, command, { stdio: ["ignore", "ignore", "inherit"] });
  const exited = once(node, "exit");
  try {
    await until(async () => (await fetch(`http://${httpAddr}/readyz`)).ok);
    await work();
  } finally {
    node.kill(signal);
    await exited;
  }
}

/** The default log has the same records in every format. */
async function appendToDefault(word: string, sequences: readonly number[]): Promise<void> {
  for (const sequence of sequences) {
    await must("POST /Data", { message: `${word} ${String(sequence)}`, producerId: "p", sequence });
  }
}

async function order(sequence: number): Promise<void> {
  const key = sequence % 2 === 0 ? "even" : "odd";
  const message = `order ${String(sequence)}`;
  await must("POST /logs/orders/data", { message, key, producerId: "p", sequence });
}

/** Appends the invoice for an order, and moves the claimed cursor `billing` past that order. */
async function bill(from: number, epoch: unknown): Promise<void> {
  const cursor = { log: "orders", name: "billing", from, to: from + 1, epoch };
  const key = { "Idempotency-Key": `invoice-${String(from)}` };
  await must("POST /logs/invoices/data", { message: `invoice ${String(from)}`, cursor }, key);
}

async function claim(cursor: string, holder: string): Promise<unknown> {
  return (await must(`POST /logs/orders/cursors/${cursor}/claim`, { holder }))["epoch"];
}

/** Takes the next jobs of the queue `senders`. @returns Their leases. */
async function take(max: number): Promise<unknown[]> {
  const { jobs } = await must("POST /logs/orders/queues/senders/take", { worker: "w", max });
  return (jobs as Answer[]).map((job) => job["lease"]);
}

/** Leaves the first order dead, the second one waiting for its retry, and the third one done. */
async function queueBefore(): Promise<void> {
  const settings = { order: "none", backoffMs: 86_400_000, deadMs: 3e12, leaseMs: 1000 };
  await must("PUT /logs/orders/queues/senders", settings);
  const [first, second, third] = await take(3);
  const failed = [{ lease: first, error: "no address", giveUp: true }, { lease: second }];
  await must("POST /logs/orders/queues/senders/settle", { worker: "w", failed, done: [third] });
}

/** Finishes the fourth order with an append, and leaves the fifth one open. */
async function queueAfter(): Promise<void> {
  const job = { log: "orders", queue: "senders", lease: (await take(1))[0] };
  await must("POST /logs/late/data", { message: "sent", job });
  await must("PUT /logs/orders/queues/senders", { attempts: 7 });
}

async function beforeCheckpoint(): Promise<void> {
  await must("POST /Data", { message: "first", key: "k1", headers: { h: "1" } });
  await must("POST /Data", { message: { n: 1 } }, { "Idempotency-Key": "order-1" });
  await appendToDefault("before", [1, 2, 3, 4, 5]);
  await must("PUT /logs/default", { retentionBytes: 2 ** 30, keys: true });
  await must("PUT /logs/orders", { keys: true, retentionBytes: 2 ** 29 });
  for (const name of ["invoices", "deleted", "trimmed", "empty"])
    await must(`PUT /logs/${name}`, {});
  for (const sequence of [1, 2, 3]) await order(sequence);

  if (Number(format) >= 3) await queueBefore();

  await must("POST /logs/deleted/data", { message: "gone" });
  await must("PUT /logs/deleted/cursors/gone", { offset: 1 });
  await must("DELETE /logs/deleted");

  await must("POST /logs/trimmed/data", { messages: ["old 0", "old 1"] });
  await must("PUT /logs/trimmed", {
    retentionMs: 1000,
    ...(Number(format) >= 13 && { force: true }),
  });
  await until(async () => (await must("GET /logs/trimmed"))["startOffset"] === 2);
  await must("PUT /logs/trimmed", { retentionMs: 0 });
  await must("POST /logs/trimmed/data", { message: "kept" });

  await must("PUT /logs/default/cursors/reader", { offset: 3 });
  await must("PUT /logs/orders/cursors/billing", { offset: 0 });
  const epoch = await claim("billing", "first worker");
  await bill(0, epoch);
  await must(`DELETE /logs/orders/cursors/billing/claim?epoch=${String(epoch)}`);
}

/** Trims and deletions of logs cause a checkpoint, so this part has neither. */
async function afterCheckpoint(): Promise<void> {
  await appendToDefault("after", [6, 7, 8]);
  for (const sequence of [4, 5]) await order(sequence);
  await must("PUT /logs/default", { retentionBytes: 2 ** 31 });
  await must("PUT /logs/default/cursors/reader", { offset: 8 });
  await must("PUT /logs/late", {});
  await must("POST /logs/late/data", { message: "late" });
  if (Number(format) >= 3) await queueAfter();

  // Whether the last invoice is appended depends on the epoch that the new cursor's claim gets.
  await bill(1, await claim("billing", "second worker"));
  await must("DELETE /logs/orders/cursors/billing");
  await must("PUT /logs/orders/cursors/billing", { offset: 2 });
  await bill(2, await claim("billing", "third worker"));

  writeFileSync(join(directory, "answers.json"), JSON.stringify(await everything(httpAddr)));
  backup("log.backup", "--log", "default");
  backup("orders.backup", "--log", "orders");
  if (Number(format) >= 3) backup("all.backup", "--all");
}

function backup(name: string, ...flags: string[]): void {
  const command = [join(checkout, "bin/proglog.js"), "backup", join(directory, name), ...flags];
  execFileSync(process.execPath, [...command, "--server", rpcAddr], { stdio: "pipe" });
}

try {
  await run(beforeCheckpoint, "SIGTERM");
  await run(afterCheckpoint, "SIGKILL");
  process.stdout.write(`${JSON.stringify(pack(directory))}\n`);
} finally {
  rmSync(directory, { recursive: true, force: true });
}
