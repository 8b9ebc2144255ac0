/** Readers and writers of both clients, while their node is replaced by an older copy. */
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { ConsumeOptions, Transaction } from "../../../../src/index.ts";
import { watch, watchLoop } from "../fetch/manual-http.ts";

const kinds = ["gRPC", "HTTP"] as const;
const replaced = { code: "offset-out-of-range", message: expect.stringContaining("another log") };
const soon = async (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 20_000 });

let directory: string;
let node: Awaited<ReturnType<typeof startNode>>;
const clients: Client[] = [];
/** The clients' clock is ahead by this, as if the restore had taken that long. */
let aheadMs = 0;
let finishRestore = (): void => undefined;
const restored = new Promise<void>((resolve) => (finishRestore = resolve));

function clientOf(kind: (typeof kinds)[number]): Client {
  const clock = { ...systemClock, now: () => systemClock.now() + aheadMs };
  // The tests use only the calls that both clients have.
  const client =
    kind === "gRPC"
      ? new Client({ servers: [node.rpcAddr], clock })
      : (new HttpClient({ servers: [`http://${node.httpAddr}`], clock }) as unknown as Client);
  clients.push(client);
  return client;
}

async function append(log: string, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await node.client.log(log).produce("same value", { key });
}

/**
 * Starts all readers of one client. Each log has the record 0 in the copy. The copy of `kept` is
 * complete. The other logs lose the records 1 and 2, and only `shorter` doesn't grow past them.
 */
async function startReaders(kind: (typeof kinds)[number]) {
  const client = clientOf(kind);
  const follow = (log: string, options: ConsumeOptions = {}) =>
    watchLoop(client.log(log).consume({ ...options, follow: true }));
  const grown = client.log("grown");
  let searchedTo = 0;
  const onProgress = (offset: number): void => void (searchedTo = offset);
  const lost = {
    "a loop of the default log": follow("default"),
    "a loop of a named log": follow("grown"),
    "a loop of a log that is shorter now": follow("shorter"),
    "a loop without a record": follow("grown", { from: "latest" }),
    "a loop whose key has a lost record": follow("grown", { key: "lost" }),
    "a loop whose key has a new record where it has searched": follow("grown", {
      key: "new",
      onProgress,
    }),
    // A consumer with a claim may hear first that the restore has ended it.
    "a loop with a cursor": follow("grown", { cursor: `follows-${kind}`, exclusive: false }),
  };
  const kept = {
    "a loop": follow("kept"),
    "a loop without a record": follow("kept", { from: "latest" }),
    "a loop by key": follow("kept", { key: "new" }),
  };
  const results = client.log("shorter");
  const result = watch(client.log("jobs").queue("q", { results }).result(1, { waitMs: 60_000 }));
  const slow = grown.consume({ cursor: `slow-${kind}`, exclusive: false });
  for (let nth = 0; nth < 2; nth += 1) await slow.next();
  const { value: held } = await slow.next();
  const decided: number[][] = [];
  const update = client
    .log(`updated-${kind}`)
    .stream("k")
    .update(async ({ records }) => {
      decided.push(records.map(({ timestampMs }) => timestampMs));
      await restored;
      return "decided";
    });
  await soon(() => expect(decided).toHaveLength(1));
  const seen: unknown[] = [];
  const checked = client.log("checked");
  const decide = async (tx: Transaction): Promise<void> => {
    seen.push((await tx.last(checked, "k"))?.timestampMs);
    await restored;
    tx.produce(checked, "decided");
  };
  const transaction = { seen, call: watch(client.transaction(decide, { timeoutMs: 90_000 })) };
  await soon(() => expect(seen).toHaveLength(1));
  const tables = {
    whole: await grown.table(),
    prefix: await grown.table({ keyPrefix: "new" }),
    kept: await client.log("kept").table(),
  };
  await soon(() => expect(searchedTo).toBe(3));
  return { client, lost, kept, held, decided, update: watch(update), transaction, tables, result };
}

const readers = new Map<string, Awaited<ReturnType<typeof startReaders>>>();
const updated = ["checked", ...kinds.map((kind) => `updated-${kind}`)];

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-replaced-"));
  const [live, copy] = [join(directory, "live"), join(directory, "copy")];
  const anyPorts = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  node = await startNode({ ...anyPorts, dataDir: live });
  const ports = { httpAddr: node.httpAddr, rpcAddr: node.rpcAddr };
  for (const log of ["default", "grown", "shorter", "kept", "jobs", ...updated]) {
    await node.client.createLog(log, { keys: true });
    await append(log, "saved");
  }
  for (const kind of kinds) await node.client.log("grown").setCursor(`slow-${kind}`, 0);
  await node.client.log("jobs").queue("q", { create: true }).status();
  await node.close();
  await cp(live, copy, { recursive: true });

  node = await startNode({ ...ports, dataDir: live });
  for (const log of ["default", "grown", "shorter", "jobs"]) await append(log, "lost", "lost");
  for (const log of updated) await append(log, "k");
  for (const kind of kinds) readers.set(kind, await startReaders(kind));
  // This loop began last, so the others have heard of their progress when it has.
  const last = watchLoop(node.client.log("grown").consume({ key: "x", cursor: "x", follow: true }));
  await vi.waitFor(
    async () => expect((await node.client.log("grown").cursor("x")).offset).toBe(3),
    {
      timeout: 20_000,
    },
  );
  expect(last.isDone).toBe(false);
  await node.close();

  // The logs grow at another address, so no reader sees them while they are shorter.
  node = await startNode({ ...anyPorts, dataDir: copy });
  for (const log of ["default", "grown", "jobs"]) await append(log, "new", "new", "new");
  await node.client.log("jobs").queue("q").cancel({ state: "any" });
  for (const log of updated) await append(log, "k");
  await append("kept", "new");
  await node.close();
  node = await startNode({ ...ports, dataDir: copy });
  aheadMs = 2000;
  finishRestore();
}, 60_000);

afterAll(async () => {
  for (const client of clients) await client.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

describe.each(kinds)("over %s", { timeout: 30_000 }, (kind) => {
  const own = () => readers.get(kind) ?? expect.unreachable("the readers were started");

  test("every loop that has passed a lost record throws, and gets no new record", async () => {
    for (const [name, loop] of Object.entries(own().lost)) {
      await soon(() => expect(loop.isDone, name).toBe(true));
      expect(loop.error, name).toMatchObject(replaced);
      expect(loop.offsets, name).not.toContain(3);
    }
  });

  test("loops and tables that have passed only saved records go on", async () => {
    for (const [name, loop] of Object.entries(own().kept)) {
      await soon(() => expect(loop.offsets.at(-1), name).toBe(1));
      expect(loop.isDone, name).toBe(false);
    }
    await soon(() => expect(own().tables.kept.get("new")?.offset).toBe(1));
  });

  test.each(["whole", "prefix"] as const)(
    "a table that has lost records throws (%s)",
    async (of) => {
      await soon(() => expect(() => own().tables[of].size).toThrow("another log"));
    },
  );

  test("a lost record doesn't move its cursor past the new records", async () => {
    const { client, held } = own();
    const refused = { ...replaced, outcome: "not_applied" };
    await expect(held?.commit()).rejects.toMatchObject(refused);
    const result = client.log("shorter").produce("result", { after: held ?? undefined });
    await expect(result).rejects.toMatchObject(refused);
    expect(await client.log("grown").cursor(`slow-${kind}`)).toMatchObject({ offset: 0 });
  });

  test("a wait for the result of a lost job doesn't end with another job", async () => {
    await soon(() => expect(own().result.error).toMatchObject(replaced));
  });

  test("a transaction runs again if a key has a different record at the same offset", async () => {
    const { client, transaction } = own();
    await soon(() => expect(transaction.call.isDone).toBe(true));
    const { timestampMs } = await client.log("checked").read(1);
    expect(transaction.call.error).toBeUndefined();
    expect(transaction.seen).toEqual([expect.any(Number), timestampMs]);
  });

  test("an update decides again if its key has a different record at the same offset", async () => {
    const { client, update, decided } = own();
    await soon(() => expect(update.value).toMatchObject({ offset: 2 }));
    const { timestampMs } = await client.log(`updated-${kind}`).read(1);
    expect(decided).toEqual([[expect.any(Number)], [timestampMs]]);
  });
});
