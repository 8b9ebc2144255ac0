/**
 * Measures the dashboard on three nodes with 5000 logs and 10 000 cursors: how soon the overview
 * shows its first rows, and how much of a processor each open page costs the leader.
 *
 *     npm run build && npx tsx scripts/bench/sizes/dashboard.ts [--seconds 20] [--gateway]
 *
 * The page comes from the leader, which is the most expensive case, or else from a gateway.
 */
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";

import type { Page } from "playwright-core";

import { Client } from "../../../src/index.js";
import { openBrowser } from "../../../test/support/browser.js";
import { GatewayProcess } from "../../../test/support/cluster/gateway-process.js";
import { TestCluster } from "../../../test/support/cluster/harness.js";
import { median, until } from "../../../test/support/cluster/poll.js";
import { memoryDirectory } from "../../../test/support/memory-directory.js";
import { usageOf } from "../machine/usage.js";

const logCount = 5000;
const togetherMax = 100;
const { values } = parseArgs({
  options: { seconds: { type: "string", default: "20" }, gateway: { type: "boolean" } },
});
const measureMs = 1000 * Number(values.seconds);

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

async function fill(servers: string[]): Promise<void> {
  const client = new Client({ servers });
  const make = async (name: string): Promise<unknown> => {
    await client.createLog(name);
    const log = client.log(name);
    if (name.endsWith("00")) await log.produceBatch(Array.from({ length: 200 }, () => "a record"));
    return Promise.all(["billing", "shipping"].map(async (cursor) => log.setCursor(cursor, 0)));
  };
  try {
    for (let at = 0; at < logCount; at += togetherMax) {
      const names = Array.from({ length: togetherMax }, (_, next) => `log-${at + next}`);
      await Promise.all(names.map(async (name) => until(name, async () => make(name))));
    }
  } finally {
    await client.close();
  }
}

/** The percentage of one processor that a process uses. */
async function shareOf(pid: number, spanMs: number): Promise<number> {
  const before = usageOf(pid).cpuMicroseconds;
  await pause(spanMs);
  return (usageOf(pid).cpuMicroseconds - before) / spanMs / 10;
}

async function measureLoads(page: Page, url: string): Promise<void> {
  const first: number[] = [];
  const whole: number[] = [];
  for (let round = 0; round < 3; round += 1) {
    await page.goto("about:blank");
    const startMs = performance.now();
    await page.goto(url, { waitUntil: "commit" });
    await page.waitForFunction('document.querySelector("tbody tr")');
    first.push(Math.round(performance.now() - startMs));
    await page.waitForFunction('document.querySelector("tbody .warn")');
    whole.push(Math.round(performance.now() - startMs));
  }
  say(`first rows after ${median(first)} ms (${first.join(", ")})`);
  say(`all cursors after ${median(whole)} ms (${whole.join(", ")})`);
}

const within = memoryDirectory();
const cluster = await TestCluster.start(within === undefined ? {} : { within });
const browser = await openBrowser();
let gateway: GatewayProcess | undefined;
try {
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  await fill(servers);
  if (values.gateway === true) gateway = await GatewayProcess.start(cluster.directory, servers);
  await gateway?.untilReady();
  const { pid, httpUrl } = await cluster.leader();
  const url = `${gateway?.httpUrl ?? httpUrl}/`;
  await pause(5000);
  const idle = await shareOf(pid, measureMs / 2);
  say(`the leader without a page: ${idle.toFixed(2)} % of a processor`);
  await measureLoads(browser.page, url);
  for (const view of ["#/", "#/cluster", "#/logs/log-100"]) {
    await browser.page.goto(url + view);
    await pause(1000);
    say(`${view} adds ${((await shareOf(pid, measureMs)) - idle).toFixed(2)} %`);
  }
} finally {
  await browser.close();
  await gateway?.close();
  await cluster.close();
}
