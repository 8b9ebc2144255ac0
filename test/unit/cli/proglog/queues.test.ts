/** `proglog queues` and `produce --delay` on a simulated cluster. */
import { PassThrough } from "node:stream";

import { afterEach, beforeEach, expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.js";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.js";
import { GiveUp } from "../../../../src/index.js";
import { TestCluster } from "../../../../src/testing/index.js";
import { surroundingsOf } from "./run-with.js";
import type { Ended } from "./run-with.js";

let cluster: TestCluster;

beforeEach(async () => {
  cluster = await TestCluster.start({ nodes: 1 });
  await run("queues set q");
});
afterEach(async () => cluster.close());

async function run(line: string): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const code = await runProglog(
    line.split(" "),
    surroundingsOf(cluster.client(), complaints, stdout),
  );
  return { code, complaints, printed: String(stdout.read() ?? "") };
}

async function json(line: string): Promise<unknown> {
  const { code, complaints, printed } = await run(`${line} --json`);
  expect({ code, complaints }).toEqual({ code: exitCodes.done, complaints: [] });
  return JSON.parse(printed);
}

test("queues are set, listed, paused and deleted", async () => {
  await run("logs create mails");
  await run("produce --log mails a b c");
  const flags = "--attempts 8 --backoff 0 --backoff-max 1m --lease 30s --keep-dead 2d --order none";
  expect(await json(`queues set s --log mails ${flags} --from 1`)).toMatchObject({
    ...{ attempts: 8, backoffMs: 0, backoffMsMax: 60_000, leaseMs: 30_000, deadMs: 172_800_000 },
    ...{ order: "none", waiting: 2 },
  });
  expect(await json("queues")).toMatchObject([{ name: "q" }, { log: "mails", name: "s" }]);
  expect(await json("queues --log mails")).toMatchObject([{ name: "s" }]);
  expect(await json("queues pause q")).toMatchObject({ paused: true });
  expect((await run("queues")).printed).toMatch(/^default +q .* paused$/m);
  expect(await json("queues resume q")).toMatchObject({ paused: false });
  const shown = (await run("queues show s --log mails")).printed;
  expect(shown).toMatch(/^keep-dead +2d$/m);
  expect(shown).toMatch(/^paused +no$/m);
  expect(shown).toMatch(/^workers +none$/m);
  await json("queues delete q");
  expect(await json("queues")).toMatchObject([{ name: "s" }]);
});

test("delayed jobs are listed, run and cancelled", async () => {
  await run("produce --delay 5d --key ann a b");
  await run("produce --delay 5d c d");
  expect((await run("queues delayed q --key ann")).printed).toMatch(/^0 .*\n1 .*\n$/);
  expect(await json("queues delayed q --offset 3")).toMatchObject({ offset: 3, error: null });
  expect(await json("queues retry q --delayed --offset 1,2")).toEqual({ count: 2 });
  expect(await json("queues drop q --delayed --key ann")).toEqual({ count: 1 });
  expect(await json("queues show q")).toMatchObject({ waiting: 2, delayed: 1 });
});

test("dead jobs are shown as text, retried and dropped", async () => {
  const text = "a\u001b[2J\n\u009b\u202eb";
  const client = cluster.client();
  await client.produceBatch([{ value: "x", key: "k\u009b" }, { value: "y" }]);
  let count = 0;
  const fail = (): never => {
    count += 1;
    throw new GiveUp(text);
  };
  const worker = client.queue("q").work(fail, { onError: () => undefined });
  await cluster.until(() => count === 2);
  await worker.close();
  const { printed } = await run("queues dead q");
  expect(printed).toMatch(/^0 [ -~]+\n1 [ -~]+\n$/);
  expect(await json("queues dead q --offset 0")).toMatchObject({ key: "k\u009b", error: text });
  expect(await json("queues retry q --offset 0")).toEqual({ count: 1 });
  expect(await json("queues drop q --all")).toEqual({ count: 1 });
  expect(await json("queues show q")).toMatchObject({ waiting: 1, dead: 0 });
});

test.each(["resume q", "set q --attempts 5", "retry q --all", "drop q --delayed --key k"])(
  "queues %s says that nothing changed",
  async (line) => {
    const complaints = [expect.stringContaining("Nothing changed")];
    expect(await run(`queues ${line}`)).toMatchObject({ code: exitCodes.done, complaints });
  },
);

test.each(["show", "pause", "dead", "delete"])("queues %s creates no queue", async (action) => {
  expect((await run(`queues ${action} typo`)).complaints.join()).toContain("(unknown-queue)");
  expect(await json("queues")).toHaveLength(1);
});

test.each([
  ...["queues q", "queues show", "queues list q", "queues drop q", "queues pause q --key k"],
  ...["queues drop q --all --key k", "queues drop q --offset 1,", "queues set q --lease 30"],
  ...["queues set q --order fifo", "queues set n --from now", "produce --delay 400d x"],
])("%s is a usage error", async (line) => {
  expect(await run(line)).toMatchObject({ code: exitCodes.usage, printed: "" });
});
