/** `trim()` in both clients and in the command, and what it means for jobs, cursors and keys. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";
import type { Client, EmbeddedNode } from "../../../../src/index.ts";
import { drained } from "../../../support/drained.ts";
import { surroundingsOf } from "../../cli/proglog/run-with.ts";
import { all, fail, start } from "../queues/cluster.ts";

const refusal = (text: string): object => ({
  code: "unsafe-change",
  outcome: "not_applied",
  message: expect.stringContaining(text) as string,
});

describe("at a real node", () => {
  let directory: string;
  let node: EmbeddedNode;
  let http: HttpClient;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), "proglog-trim-"));
    node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
    http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
  });

  afterAll(async () => {
    await http.close();
    await node.close();
    await rm(directory, { recursive: true, force: true });
  });

  test.each(["Client", "HttpClient"])("%s trims, and refuses slips", async (kind) => {
    const client = kind === "Client" ? node.client : (http as unknown as Client);
    const log = client.log(kind, { create: true, json: true });
    await log.produceBatch([0, 1, 2, 3].map((data) => ({ data })));
    const future = new Date(Date.now() + 60_000);
    for (const before of [undefined, null, -1, 1.5, "3", "earliest", "2020-01-01T00:00", future])
      await expect(log.trim(before as never)).rejects.toMatchObject({ code: "invalid-request" });
    await expect(log.trim(1, { force: "false" as never })).rejects.toThrow("true or false");
    await expect(log.trim(Date.now())).rejects.toThrow("For a time, write");
    await expect(log.trim(5)).rejects.toMatchObject({
      code: "offset-out-of-range",
      outcome: "not_applied",
    });
    for (const before of [-0, new Date(-1), "2020-01-01T00:00+01:00[Europe/Berlin]"])
      expect(await log.trim(before)).toEqual({ startOffset: 0, trimmed: 0, skipped: 0 });
    await log.setCursor("billing", 1);
    expect(await log.trim(1)).toEqual({ startOffset: 1, trimmed: 1, skipped: 0 });
    await expect(log.trim(2)).rejects.toMatchObject(refusal('the cursor "billing" is at offset 1'));
    expect(await log.trim("latest", { force: true })).toMatchObject({ startOffset: 4, trimmed: 3 });
    expect(await log.produce(4)).toMatchObject({ offset: 4 });
  });

  test('a repeat of "latest" with a new ticket spares newer records', async () => {
    const log = node.client.log("repeated", { create: true });
    await log.produce("old");
    let tryCount = 0;
    const client = new HttpClient({
      servers: [`http://${node.httpAddr}`],
      async fetch(url, init) {
        const answer = await fetch(url, init);
        if (!answer.url.includes("/trim") || (tryCount += 1) > 1) return answer;
        await log.produce("new");
        // A repeat with a ticket that no leader knows is refused, as after an election.
        return fetch(answer.url.replace("ticket=", "ticket=x"), init);
      },
    });
    onTestFinished(async () => client.close());
    await client.log("repeated").trim("latest");
    expect([tryCount, (await all(log.consume())).map((one) => one.text())]).toEqual([2, ["new"]]);
  });
});

test("a time spares the records from that time on", async () => {
  const { cluster, log, queue } = await start();
  await queue.delete();
  await log.produce("old");
  await cluster.advance(1000);
  const { timestampMs } = await log.read((await log.produce("new")).offset);
  expect(await log.trim({ epochMilliseconds: timestampMs })).toMatchObject({ startOffset: 1 });
});

test("dead, delayed, blocked and running jobs hold a trim, and force skips them", async () => {
  const { cluster, log, queue, until } = await start({ order: "strict", attempts: 1 });
  const done: string[] = [];
  const gate = Promise.withResolvers<undefined>();
  await queue.add("dead", { key: "a" });
  await queue.add("blocked", { key: "a" });
  await queue.add("delayed", { key: "b", delayMs: 3_600_000 });
  await queue.add("running", { key: "c" });
  for (const key of ["a", "b", "c"]) await queue.add(`next ${key}`, { key });
  const handle = async (job: { text(): string }): Promise<void> => {
    if (job.text() === "dead") fail("no");
    if (job.text() === "running") await gate.promise;
    done.push(job.text());
  };
  queue.work(handle, { concurrency: 5, onError: () => undefined });
  await until("dead", 1);
  await cluster.advance(1000);
  await expect(log.trim(4)).rejects.toMatchObject(refusal('"q" has a dead job at offset 0'));
  expect(await log.trim(4, { force: true })).toEqual({ startOffset: 4, trimmed: 4, skipped: 4 });
  await cluster.until(() => done.includes("next a") && done.includes("next b"));
  // The key's next job still waits for the handler that is running.
  expect(done).not.toContain("next c");
  gate.resolve(undefined);
  await until("done", 3);
  expect(await queue.status()).toMatchObject({ skipped: 4, dead: 0, blocked: 0, active: 0 });
  expect(await log.trim("latest")).toEqual({ startOffset: 7, trimmed: 3, skipped: 0 });
});

test("a shared cursor holds a trim until all of its keys have passed", async () => {
  const { log, queue } = await start();
  await queue.delete();
  await log.produceBatch(["a", "b", "c"].map((key) => ({ key, value: key })));
  for await (const record of log.consume({ cursor: "group", shared: true, follow: true })) {
    await expect(log.trim("latest")).rejects.toMatchObject(refusal('the cursor "group"'));
    await record.commit();
    if (record.offset === 2) break;
  }
  expect(await log.trim("latest")).toMatchObject({ startOffset: 3 });
});

test("a trimmed key counts as never written", async () => {
  const { client } = await start();
  const log = client.log("keyed", { create: { keys: true } });
  const queue = log.queue("q", { create: true });
  const first = await queue.add("x", { key: "job", unique: true });
  await log.stream("seat").append("ada");
  await log.trim("latest", { force: true });
  expect(await log.stream("seat").last()).toBeUndefined();
  expect((await log.listKeys()).records).toEqual([]);
  expect(await queue.job({ key: "job" })).toBeUndefined();
  await using table = await log.table();
  expect(table.size).toBe(0);
  const stale = log.produce("bob", { key: "seat", ifUnchanged: { seat: 1 } });
  await expect(stale).rejects.toMatchObject({ code: "key-changed" });
  await log.produce("bob", { key: "seat", ifUnchanged: { seat: null } });
  expect((await queue.add("y", { key: "job", unique: true })).offset).toBe(first.offset + 3);
});

test("the command needs --before, and --force if jobs are lost", async () => {
  const { cluster, log } = await start();
  await log.produceBatch(["a", "b"]);
  const run = async (line: string): Promise<unknown[]> => {
    const [complaints, stdout] = [[] as string[], new PassThrough()];
    const code = await runProglog(
      line.split(" "),
      surroundingsOf(cluster.client(), complaints, stdout),
    );
    return [code, drained(stdout) + complaints.join("\n")];
  };
  for (const flags of ["", " --before -1", " --before earliest"])
    expect((await run(`logs trim jobs${flags}`))[0]).toBe(exitCodes.usage);
  expect(await run("logs trim jobs --before 2020-01-01")).toEqual([
    exitCodes.done,
    "jobs already starts at offset 0\n",
  ]);
  expect((await run("logs trim jobs --before 1"))[1]).toMatch(/queue "q".* add --force/);
  expect(await run("logs trim jobs --before latest --force")).toEqual([
    exitCodes.done,
    "trimmed jobs to offset 2, and skipped 2 jobs\n",
  ]);
});
