/** The site that `npm run docs` serves, in Chromium. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";

import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";

import { collectPages } from "../../../scripts/site/pages.ts";
import { root } from "../../repo/tidy/tree.ts";
import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { skipWithout } from "../../support/needs.ts";
import { installOnDemand } from "../../support/on-demand.ts";

async function whyNoVitePress(): Promise<string | undefined> {
  try {
    await installOnDemand(join(root, "scripts/on-demand/site"));
    return undefined;
  } catch (error) {
    if (!/\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/.test(String(error))) throw error;
    return "no package registry can be reached";
  }
}

/** Returns the site's address. */
async function serve(): Promise<string> {
  const words = ["scripts/site/site.ts", "--port", String(await freePort())];
  const child = spawn(process.execPath, words, { cwd: root });
  const ended = once(child, "close");
  onTestFinished(async () => {
    child.kill();
    await ended;
  });
  let printed = "";
  child.stderr.on("data", (bytes) => (printed += String(bytes)));
  for await (const bytes of child.stdout) {
    printed += String(bytes);
    const address = /The manual is at (\S+)\n/.exec(printed)?.[1];
    if (address !== undefined) return address;
  }
  await ended;
  throw new Error(printed);
}

/** The links of all pages that lead to no file or no anchor. */
async function deadLinks(site: string): Promise<string[]> {
  const targets = new Set<string>();
  const links = new Set<string>();
  for (const place of collectPages().keys()) {
    const path = place.replace(/\/index\.md$/, "/").replace(/\.md$/, ".html");
    const address = new URL(path, site).href;
    if (!place.endsWith(".md")) continue;
    const html = await (await fetch(address)).text();
    expect(html, place).toContain("<h1");
    expect(html.match(/\p{Emoji_Presentation}/gu), place).toBeNull();
    targets.add(address);
    for (const [, id = ""] of html.matchAll(/ id="([^"]+)"/g)) targets.add(`${address}#${id}`);
    for (const [, link = ""] of html.matchAll(/<a [^>]*?href="([^":]+)"/g))
      links.add(new URL(link, address).href.replace("/index.html", "/"));
  }
  return [...links].filter((link) => !targets.has(link));
}

/** Types a query into the open search box, and returns the addresses of the results. */
async function find(page: Page, query: string): Promise<(string | null)[]> {
  const results = page.locator("a.result");
  await page.getByRole("searchbox").fill("");
  await results.first().waitFor({ state: "detached" });
  await page.getByRole("searchbox").fill(query);
  await results.first().waitFor();
  return Promise.all((await results.all()).map(async (result) => result.getAttribute("href")));
}

test("the site has no dead links, and a reader finds pages on a desktop and a phone", async (context) => {
  skipWithout(context, "browser", whyNoBrowser);
  skipWithout(context, "registry", await whyNoVitePress());
  const site = await serve();
  expect(await deadLinks(site)).toEqual([]);

  const { page, said, asked, close } = await openBrowser();
  onTestFinished(close);
  await page.goto(site, { waitUntil: "networkidle" });
  expect(await page.locator("a.VPFeature h2").allInnerTexts()).toEqual(["Learn", "Build", "Run"]);
  expect(await page.locator(".VPHome pre").innerText()).toContain("client.transaction(");
  await page.goto(`${site}CONTRIBUTING.html`, { waitUntil: "networkidle" });
  expect(await page.locator("main").innerText()).toContain("<x> and {{ y }} stay text");
  await page.getByRole("button", { name: "Search" }).click();
  for (const [query, best] of Object.entries({
    Transaction: "/guide/transactions.html",
    pagination: "/guide/postgres.html#pagination",
    "unique constraint": "/guide/postgres.html#unique-constraints",
    "how do I migrate from BullMQ": "/guide/from-bullmq.html",
    "tail a log": "/guide/faq.html#how-do-i-tail",
    "change the port": "/guide/faq.html#how-do-i-change-the-port",
    "API key": "/guide/faq.html#how-do-i-require-an-api-key",
    Swagger: "/guide/faq.html#is-there-a-swagger",
    "reset everything": "/guide/faq.html#how-do-i-reset",
    "rate limit per customer": "/guide/priorities.html#rate-limit-per-customer",
    "noisy neighbour": "/guide/priorities.html",
    "how many jobs run at the same time": "/guide/queues.html#how-many-jobs",
    "job stuck in active": "/troubleshooting.html#a-job-is-stuck-in-active",
    "connection refused": "/troubleshooting.html#connection-refused",
    "where is the data stored": "/guide/faq.html#where-is-the-data-stored",
    "TTL for a key": "/guide/faq.html#how-do-i-set-a-ttl",
    "consumer group": "/guide/consumer-groups.html",
    "replay from a timestamp": "/guide/cursors.html#replay-from-a-timestamp",
    "skip a record that crashes my consumer": "/troubleshooting.html#skip-a-record",
    "copy a log to another cluster": "/guide/faq.html#how-do-i-copy",
    workflow: "/guide/workflows.html",
  })) {
    expect.soft((await find(page, query))[0], query).toContain(best);
  }
  expect((await find(page, "partitions")).slice(0, 5).join()).toContain("/consumer-groups.html");
  expect((await find(page, "Raft simulator")).join()).not.toMatch(/\/(internals|adr|files)\//);
  await page.getByRole("searchbox").fill("NodeOptions");
  await page.locator('a.result[href$="#nodeoptions"]').click();
  await page.locator("h2#nodeoptions").waitFor();

  await page.setViewportSize({ width: 375, height: 700 });
  await page.getByRole("button", { name: "Menu" }).click();
  await page.locator('.VPSidebar a[href$="/tutorial.html"]').click();
  await page.locator(".vp-doc._docs_guide_tutorial").waitFor();
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(375);
  expect(said).toEqual([]);
  expect(asked.filter((address) => !address.startsWith(site))).toEqual([]);
}, 600_000);
