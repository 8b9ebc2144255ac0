/** Follows the steps of "Rename a queue" in docs/guide/production.md, with the page's own code. */
import { PassThrough } from "node:stream";
import { compileFunction } from "node:vm";

import { expect, onTestFinished, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { GiveUp, RetryAfter } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { sectionAt } from "../../../repo/docs/sections.ts";
import { surroundingsOf } from "../../cli/proglog/run-with.ts";

const section = sectionAt("docs/guide/production.md#rename-a-queue");

/** Starts the old release, and leaves it with a job in each state. */
async function start() {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const printed: string[] = [];
  const seen = new Set<string>();
  const print = async (job: { text(): string }): Promise<void> => {
    const text = job.text();
    const isFirst = !seen.has(text);
    seen.add(text);
    if (isFirst && text === "dead") throw new GiveUp("No paper.");
    if (isFirst && text === "retrying") throw new RetryAfter(30_000);
    if (text === "running") await cluster.clock.sleep(3000);
    printed.push(text);
  };
  const printers = cluster.client().log("labels", { create: true }).queue("printers");
  const old = printers.work(print, { concurrency: 5, onError: () => undefined });
  for (const text of ["done", "dead", "retrying", "running"]) await printers.add(text);
  await printers.add("delayed", { delayMs: 60_000 });
  await cluster.advance(1000);
  expect(await printers.status()).toMatchObject({ done: 1, dead: 1, delayed: 2, active: 1 });
  return { cluster, printed, print, printers, old };
}

test("a new queue that merely starts at the end repeats one job, and loses others", async () => {
  const { cluster, printed, print, printers, old } = await start();
  cluster.client().log("labels").queue("stampers", { from: "latest" }).work(print);
  await cluster.advance(100);
  await printers.add("new");
  await cluster.advance(100);
  await old.close();
  await printers.delete();
  await cluster.advance(60_000);
  expect(printed).toEqual(["done", "new", "new", "running"]);
});

test("the manual's steps run each job once, at its time", async () => {
  const { cluster, printed, print, printers, old } = await start();
  const commands = Array.from(section.matchAll(/^ +proglog (.+)$/gm), ([, line = ""]) => line);
  const run = async (line = commands.shift() ?? ""): Promise<string> => {
    const stdout = new PassThrough();
    const context = surroundingsOf(cluster.client(), [], stdout);
    expect(await runProglog(line.split(" "), context), line).toBe(0);
    return String(stdout.read() ?? "");
  };
  await run();
  await printers.add("paused");
  const boundary = Number(/end\s+(\d+)/.exec(await run())?.[1]);
  expect(boundary).toBe(6);
  await printers.add("before the deploy");

  const code = /```js\n([^`]+)```/.exec(section)?.[1]?.replace("1042", `${boundary}`) ?? "";
  const release = cluster.client();
  Reflect.apply(compileFunction(code, ["labels", "print"]), null, [release.log("labels"), print]);
  await printers.add("during the deploy");
  await printers.add("new timer", { delayMs: 90_000 });
  await cluster.advance(1000);
  await old.close();
  await run();
  await printers.add("after the deploy");
  await cluster.advance(1000);
  expect(printed.filter((text) => ["retrying", "delayed", "dead"].includes(text))).toEqual([]);

  const look = commands.shift();
  expect(await run(look)).toMatch(/^1 {2}dead/);
  await printers.retryDead();
  while (parseInt(await run(look), 10) < boundary) await cluster.advance(5000);
  await release.close();
  cluster.client().log("labels").queue("stampers").work(print);
  await run();
  await cluster.advance(40_000);
  expect(commands).toEqual([]);
  const records = cluster.client().log("labels").consume();
  expect(printed.sort()).toEqual((await Array.fromAsync(records, (one) => one.text())).sort());
});
