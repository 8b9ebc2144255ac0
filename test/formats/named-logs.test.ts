/**
 * This version opens the named logs, cursors and keys of every release that has them. write.ts says
 * what the release was asked to do, and `answers.json` has what the release made of it.
 */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, test } from "vitest";

import { startNode } from "../../src/index.ts";
import { ask, everything } from "./answers.ts";
import type { LogAnswers } from "./answers.ts";
import { unpackFormat } from "./packed.ts";
import { restoreInto } from "./unpacked.ts";

let directory: string;
let answers: Record<string, LogAnswers>;

async function unpack(format: number): Promise<void> {
  directory = await mkdtemp(join(tmpdir(), "proglog-format-"));
  unpackFormat(format, directory);
  answers = JSON.parse(await readFile(join(directory, "answers.json"), "utf8")) as typeof answers;
}

afterEach(async () => {
  await rm(directory, { recursive: true, force: true });
});

async function withNode(name: string, work: (httpAddr: string) => Promise<void>): Promise<void> {
  const dataDir = join(directory, name);
  const node = await startNode({ httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", dataDir });
  try {
    // This call waits until a leader has confirmed the end of the log.
    await node.client.endOffset();
    await work(node.httpAddr);
  } finally {
    await node.close();
  }
}

async function restore(backup: string, ...flags: string[]): Promise<void> {
  await restoreInto(join(directory, "restored"), join(directory, backup), ...flags);
}

/** Repeats appends from before and after the last checkpoint. */
async function expectRepeatsKnown(httpAddr: string): Promise<void> {
  for (const sequence of [3, 5]) {
    const repeat = { message: `order ${String(sequence)}`, key: "odd", producerId: "p", sequence };
    const answer = await ask(httpAddr, "POST /logs/orders/data", repeat);
    expect(answer).toMatchObject({ offset: sequence - 1, duplicate: true });
  }
  for (const offset of [0, 2]) {
    const key = { "Idempotency-Key": `invoice-${String(offset)}` };
    const repeat = { message: `invoice ${String(offset)}` };
    const answer = await ask(httpAddr, "POST /logs/invoices/data", repeat, key);
    expect(answer).toMatchObject({ offset, duplicate: true });
  }
}

async function expectKeysKept(httpAddr: string): Promise<void> {
  const odd = await ask(httpAddr, "GET /logs/orders/data?key=odd");
  expect(odd).toMatchObject({ messages: [{ offset: 0 }, { offset: 2 }, { offset: 4 }] });
  expect(await ask(httpAddr, "GET /Data?key=k1")).toMatchObject({ messages: [{ offset: 0 }] });
}

/** The retry becomes due a day after the data was written, so it may count as waiting. */
async function expectQueueKept(httpAddr: string): Promise<void> {
  const path = "/logs/orders/queues/senders";
  const queue = await ask(httpAddr, `GET ${path}`);
  expect(queue).toMatchObject({ id: 1, attempts: 7, order: "none", done: 2, dead: 1 });
  expect(Number(queue["waiting"]) + Number(queue["delayed"])).toBe(2);
  const { jobs } = await ask(httpAddr, `GET ${path}/dead`);
  expect(jobs).toMatchObject([{ offset: 0, attempt: 1, error: "no address" }]);
}

describe.each([2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13])("format %i", (format) => {
  beforeEach(async () => unpack(format));

  test("opens with the same logs, settings, records, cursors, keys and producers", async () => {
    const names = ["default", "empty", "invoices", "late", "orders", "trimmed"];
    expect(Object.keys(answers)).toEqual(names);
    // The first start applies the entries after the checkpoint, and the second one has none left.
    for (let start = 0; start < 2; start += 1) {
      await withNode("data", async (httpAddr) => {
        const found = await everything(httpAddr);
        expect(Object.keys(found)).toEqual(names);
        expect(found).toMatchObject(answers);
        await expectRepeatsKnown(httpAddr);
        await expectKeysKept(httpAddr);
        if (format >= 3) await expectQueueKept(httpAddr);
        const trimmed = await ask(httpAddr, "GET /logs/trimmed/data?offset=1");
        expect(trimmed).toMatchObject({ code: "offset-trimmed" });
      });
    }
  });

  test("keeps a claim, and never gives out a number again", async () => {
    await withNode("data", async (httpAddr) => {
      const billing = "PUT /logs/orders/cursors/billing";
      const { epoch } = answers["orders"]?.cursors[0] ?? {};
      const move = { from: 3, offset: 4 };
      expect(await ask(httpAddr, billing, move)).toMatchObject({ code: "cursor-taken" });
      expect(await ask(httpAddr, billing, { ...move, epoch })).toMatchObject({ offset: 4 });
      expect(await ask(httpAddr, "PUT /logs/deleted", {})).toMatchObject({ id: 7, endOffset: 0 });
      const gone = await ask(httpAddr, "PUT /logs/deleted/cursors/gone", { offset: 0 });
      expect(gone).toMatchObject({ id: 5, offset: 0 });
    });
  });

  test("restores the backups of two logs into one cluster", async () => {
    await restore("log.backup");
    await restore("orders.backup", "--log", "orders");
    await withNode("restored", async (httpAddr) => {
      const found = await everything(httpAddr);
      expect(Object.keys(found)).toEqual(["default", "orders"]);
      for (const name in found) expect(found[name]?.records).toEqual(answers[name]?.records);
    });
  });
});

test("entries of format 2 give a cursor that is created again its old epochs, as they did", async () => {
  await unpack(2);
  await withNode("data", async (httpAddr) => {
    // The deleted cursor had epoch 3. The last invoice was appended with the new one's epoch.
    const billing = await ask(httpAddr, "GET /logs/orders/cursors/billing");
    expect(billing).toMatchObject({ id: 4, epoch: 1, holder: "third worker", offset: 3 });
    expect(await ask(httpAddr, "GET /logs/invoices")).toMatchObject({ endOffset: 3 });
  });
});

test("restores a backup of a whole cluster of format 3, without its claims", async () => {
  await unpack(3);
  await restore("all.backup");
  await withNode("restored", async (httpAddr) => {
    const found = await everything(httpAddr);
    expect(Object.keys(found)).toEqual(Object.keys(answers));
    for (const [name, { log, records, cursors }] of Object.entries(answers)) {
      const places = cursors.map(({ id, offset }) => ({ id, offset, holder: null }));
      // A restore may store the same records in fewer bytes.
      const described = { ...log, bytes: expect.any(Number) };
      expect(found[name]).toMatchObject({ log: described, records, cursors: places });
    }
    await expectRepeatsKnown(httpAddr);
    await expectKeysKept(httpAddr);
    await expectQueueKept(httpAddr);
  });
});
