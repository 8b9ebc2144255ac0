/** Both clients with a function as their token, at a real node. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, deadlineMs, until } from "../../support/cluster/poll.ts";
import { acceptedFor, shopContent, shopToken } from "../../support/security/provider.ts";
import { tokenOf } from "../../support/security/tokens.ts";

type Loop = AsyncIterable<{ text(): string }>;

const patience = { timeout: deadlineMs };
const cluster = new TestCluster({});
let admin: Client;

beforeAll(async () => {
  const file = join(cluster.directory, "access.json");
  writeFileSync(file, JSON.stringify(shopContent), { mode: 0o600 });
  (await cluster.prepare(["--access-file", file])).start();
  admin = new Client({ servers: [cluster.node(0).rpcAddr], token: tokenOf("admin") });
  await until("the node", async () => admin.endOffset());
});

afterAll(async () => {
  await admin.close();
  await cluster.close();
});

function open(kind: string, token: () => string | Promise<string>): Client {
  const { rpcAddr, httpUrl } = cluster.node(0);
  const client =
    kind === "Client"
      ? new Client({ servers: [rpcAddr], token })
      : (new HttpClient({ servers: [httpUrl], token }) as unknown as Client);
  onTestFinished(async () => client.close());
  return client;
}

/** Gives out tokens that last for a moment. The second request for one fails. */
function issuer(claims: object = {}) {
  let asked = 0;
  const token = async (): Promise<string> => {
    asked += 1;
    if (asked === 2) throw new Error("The provider is down.");
    return shopToken({ ...claims, ...acceptedFor(2000) });
  };
  return { token, expiries: () => asked - 2 };
}

/** Collects a loop's values, and its error. */
function watch(loop: Loop): unknown[] {
  const seen: unknown[] = [];
  const read = async (): Promise<void> => {
    for await (const record of loop) seen.push(record.text());
  };
  read().catch((error: unknown) => seen.push(String(error)));
  return seen;
}

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  test("loses and doubles nothing across three expiries", async () => {
    const name = kind.toLowerCase();
    await admin.createLog(name, { keys: true });
    await admin.createLog(`${name}-idle`);
    const { token, expiries } = issuer();
    const client = open(kind, token);
    const log = client.log(name);
    const committed = async function* (): Loop {
      for await (const record of log.consume({ cursor: "c", exclusive: true, follow: true })) {
        await record.commit();
        yield record;
      }
    };
    const loops = [log.consume({ follow: true }), log.consume({ follow: true, key: "k" })];
    const seen = [...loops, committed()].map(watch);
    const idle = watch(client.log(`${name}-idle`).consume({ follow: true }));
    const table = await log.table();
    const worked: string[] = [];
    const worker = log.queue("q").work((job) => void worked.push(job.text()));
    const values: string[] = [];
    const appends: Promise<unknown>[] = [];
    while (expiries() < 3) {
      values.push(`v${values.length}`);
      appends.push(log.produce(`v${appends.length}`, { key: "k" }));
      await briefly(40);
    }
    await Promise.all(appends);
    await admin.log(`${name}-idle`).produce("late");
    for (const got of [...seen, worked]) await expect.poll(() => got, patience).toEqual(values);
    await expect.poll(() => idle, patience).toEqual(["late"]);
    await table.waitFor(values.length - 1);
    expect([table.get("k")?.text(), await log.endOffset()]).toEqual([values.at(-1), values.length]);
    await worker.close();
  });

  test.each(["append", "read", "loop"])(
    "asks for a token once if its %s is denied",
    async (what) => {
      const names = ["ann", "bob"].map((user) => `${user}-${what}-${kind.toLowerCase()}`);
      for (const name of names) await admin.log(name, { create: true }).produce("first");
      let logs = names;
      let askedCount = 0;
      const client = open(kind, () =>
        shopToken({ jti: String((askedCount += 1)), proglog: { right: "write", logs } }),
      );
      const use = async (nth: number): Promise<unknown> => {
        const log = client.log(names[nth] ?? "");
        if (what === "append") return log.produce("more");
        return what === "read" ? log.read(0) : log.consume({ from: 1 }).next();
      };
      const denial = { code: "permission-denied" };
      await Promise.all([use(0), use(1)]);
      logs = names.slice(0, 1);
      await expect(client.read(0)).rejects.toMatchObject(denial);
      await use(0);
      // A loop that starts right after a denial takes its token for the new one.
      if (what === "loop" && kind === "Client") await briefly(2100);
      logs = names.slice(1);
      await use(1);
      expect(askedCount).toBe(3);
      await expect(use(0)).rejects.toMatchObject(denial);
    },
  );

  test.each(["a wrong token", "no token"])("ends its calls if it gets %s", async (what) => {
    let isSignedIn = true;
    let count = 0;
    const bad = (): string => (what === "no token" ? "" : `wrong-${(count += 1)}`);
    const client = open(kind, async () => (isSignedIn ? shopToken(acceptedFor(1500)) : bad()));
    const { offset } = await client.produce("first");
    const loop = client.consume({ from: offset + 1, follow: true });
    isSignedIn = false;
    const refusal = { code: "unauthenticated" };
    await expect(loop.next()).rejects.toMatchObject(refusal);
    await expect(client.read(offset)).rejects.toMatchObject(refusal);
    await expect(client.produce("second")).rejects.toMatchObject(refusal);
    expect(await admin.endOffset()).toBe(offset + 1);
  });
});

test("HttpClient follows, reads and keeps a table with tokens for some keys", async () => {
  const all = admin.log("chats", { create: { keys: true, compact: true, tombstoneMs: 0 } });
  await all.produceBatch(["old", ""].map((value) => ({ key: "ann/gone", value })));
  await until("a purge of tombstones", async () => {
    await all.produce("secret", { key: "bob/1" });
    await all.compact();
    return (await admin.logs()).find(({ purgeCount = 0 }) => purgeCount > 0);
  });
  await admin.createLog("chats", { compact: false });
  const { token, expiries } = issuer({ proglog: { right: "read", keys: ["ann/*"] } });
  const log = open("HttpClient", token).log("chats");
  const from = await log.endOffset();
  const busy = watch(log.consume({ key: "ann/1", follow: true }));
  const idle = watch(log.consume({ keyPrefix: "ann/2", from, follow: true }));
  const table = await log.table({ keyPrefix: "ann/" });
  const values: string[] = [];
  while (expiries() < 3) {
    const value = `v${values.length}`;
    values.push(value);
    await all.produceBatch(["ann/1", "bob/1"].map((key) => ({ key, value })));
    await briefly(100);
  }
  await table.waitFor((await all.produce("late", { key: "ann/2" })).offset);
  await expect.poll(() => [busy, idle], patience).toEqual([values, ["late"]]);
  expect([...table.entries()].map(([key]) => key)).toEqual(["ann/1", "ann/2"]);
  expect((await log.stream("ann/1").read()).records).toHaveLength(values.length);
  expect((await log.stream("ann/2").last())?.text()).toBe("late");
  const other = log.consume({ key: "bob/1", follow: true });
  await expect(other.next()).rejects.toMatchObject({ code: "permission-denied" });
});
