/** The guide's import on three real nodes, with its workers in processes of their own. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { expect, onTestFinished, test } from "vitest";

import { openImports } from "../../../docs/examples/workflows/document-import.ts";
import type { Services } from "../../../docs/examples/workflows/document-import.ts";
import { Client } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { checkJournal } from "../../support/import-journal.ts";

const run = "acme/run-7";

test("the import survives a deploy, a killed worker and the leader's crash", async () => {
  const cluster = await TestCluster.start({ nodeCount: 3 });
  onTestFinished(async () => cluster.close());
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const printed: [string, unknown][] = [];
  const valuesOf = (task: string) => printed.filter(([one]) => one === task).map(([, one]) => one);
  const startWorker = () => {
    const program = join(import.meta.dirname, "workflow-worker.ts");
    const child = spawn(process.execPath, [program, ...servers], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const exit = once(child, "exit");
    createInterface(child.stdout).on("line", (line) => {
      printed.push(JSON.parse(line) as [string, unknown]);
    });
    const end = async (signal: NodeJS.Signals): Promise<unknown> => {
      child.kill(signal);
      return exit;
    };
    onTestFinished(() => void child.kill("SIGKILL"));
    return end;
  };
  const untilPrinted = async (task: string, count: number) =>
    until(`${count} times ${task}`, async () => valuesOf(task)[count - 1], { everyMs: 20 });
  await using client = new Client({ servers });
  const imports = openImports(client, {} as Services);

  const endFirst = startWorker();
  await imports.start(run, { file: "report.pdf", pageCount: 200 });
  await untilPrinted("read", 30);
  expect(await endFirst("SIGTERM")).toEqual([0, null]);
  const endSecond = startWorker();
  await untilPrinted("read", 70);
  await endSecond("SIGKILL");
  startWorker();
  await untilPrinted("read", 110);
  const leader = await cluster.leader();
  await leader.kill9();
  await untilPrinted("email", 1);
  leader.restart();

  // Two days can't pass here, so the timer is made due.
  const timers = client.log("imports._timer").queue("steps");
  await until("the timer", async () => (await timers.runNow({ key: run })) || undefined);
  await untilPrinted("email", 2);
  await imports.send(run, "approval", true);
  await until("the end", async () => {
    const { state, jobs } = (await imports.status(run)) ?? {};
    return (state === "done" && jobs?.length === 0) || undefined;
  });

  const pages = await checkJournal(imports, run);
  expect(new Set(valuesOf("publish"))).toEqual(new Set([pages.join("\n")]));
  expect(new Set(pages.map((text) => text.split(" by ")[1])).size).toBe(3);
  report(`${valuesOf("read").length} reads of pages for 200 results`);
});
