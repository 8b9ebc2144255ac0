/**
 * Measures the dashboard on three nodes with 5000 logs and 10 000 cursors: how soon the overview
 * shows its first rows, and how much of a processor each open page costs the leader.
 *
 *     npm run build && npx tsx scripts/bench/sizes/dashboard.ts [--seconds 24] [--gateway]
 *
 * The page comes from the leader, which is the most expensive case, or else from a gateway.
 */
import { tmpdir } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";

import type { Page } from "playwright-core";

import { Client } from "../../../src/index.js";
import { openBrowser } from "../../../test/support/browser.js";
import { GatewayProcess } from "../../../test/support/cluster/gateway-process.js";
import { TestCluster } from "../../../test/support/cluster/harness.js";
import { until } from "../../../test/support/cluster/poll.js";
import { memoryDirectory } from "../../../test/support/memory-directory.js";
import { usageOf } from "../machine/usage.js";

const logCount = 5000;
const togetherMax = 100;
const { values } = parseArgs({
  options: { seconds: { type: "string", default: "24" }, gateway: { type: "boolean" } },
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

/** The milliseconds from the start of the navigation until the page has such an element. */
async function timeOf(page: Page, selector: string): Promise<number> {
  const waiting = `new Promise(function look(resolve) {
    if (document.querySelector("${selector}")) resolve(Math.round(performance.now()));
    else requestAnimationFrame(() => look(resolve));
  })`;
  return Number(await page.evaluate(waiting));
}

async function measureLoads(page: Page, url: string, pid: number): Promise<void> {
  for (let round = 0; round < 3; round += 1) {
    await page.goto("about:blank");
    const before = usageOf(pid).cpuMicroseconds;
    await page.goto(url, { waitUntil: "commit" });
    const [first, whole] = [await timeOf(page, "tbody tr"), await timeOf(page, "tbody .warn")];
    const cost = Math.round((usageOf(pid).cpuMicroseconds - before) / 1000);
    say(`first rows after ${first} ms, with cursors after ${whole} ms; ${cost} ms of the leader`);
  }
}

const within = memoryDirectory() ?? tmpdir();
const cluster = await TestCluster.start({ within, flags: ["--logs-max", String(logCount)] });
const browser = await openBrowser();
let gateway: GatewayProcess | undefined;
try {
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  await fill(servers);
  if (values.gateway === true) gateway = await GatewayProcess.start(cluster.directory, servers);
  await gateway?.untilReady();
  const { pid, httpUrl } = await cluster.leader();
  const url = `${gateway?.httpUrl ?? httpUrl}/`;
  await measureLoads(browser.page, url, pid);
  // The last view shows what the leader uses without the dashboard.
  for (const view of [`${url}#/logs/log-100`, `${url}#/cluster`, `${url}#/`, "about:blank"]) {
    await browser.page.goto(view);
    await pause(3000);
    // Two of the views need a span that includes a round of their slowest poll.
    const share = await shareOf(pid, /#\/(cluster)?$/.test(view) ? measureMs : measureMs / 2);
    say(`the leader uses ${share.toFixed(2)} % with ${view}`);
  }
} finally {
  await browser.close();
  await gateway?.close();
  await cluster.close();
}
