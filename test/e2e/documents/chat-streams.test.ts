/** Runs the recipe of docs/guide/chat-streams.md as printed, in Chromium with three real nodes. */
import { once } from "node:events";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

import { transform } from "esbuild";
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, deadlineMs, until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { shop, shopToken } from "../../support/security/provider.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";

const root = join(import.meta.dirname, "../../..");
const guide = readFileSync(join(root, "docs/guide/chat-streams.md"), "utf8");
const block = (language: string): string =>
  guide.split(`\`\`\`${language}\n`)[1]?.split("```")[0] ?? "";

/** The printed route, with tokens that end after this many seconds. */
async function routeOf(directory: string, seconds: number): Promise<RequestListener> {
  const file = join(directory, `route${seconds}.mjs`);
  const { code } = await transform(block("ts").replace("+ 300", `+ ${seconds}`), { loader: "ts" });
  writeFileSync(file, code);
  type Recipe = Record<"streamRoute", (secret: string, userOf: () => string) => RequestListener>;
  return ((await import(file)) as Recipe).streamRoute(shop.secret, () => "ann");
}

async function stage() {
  const cluster = new TestCluster({});
  onTestFinished(async () => cluster.close());
  const { directory, nodes } = cluster;
  symlinkSync(join(root, "node_modules"), join(directory, "node_modules"));
  // Servers tolerate 30 seconds.
  const routes = { brief: await routeOf(directory, -28), usual: await routeOf(directory, 300) };
  const site = { route: routes.brief };
  const server = createServer((request, response) => {
    const servers = JSON.stringify(nodes.map(({ httpUrl }) => httpUrl));
    const html = block("html").replace(/\["http:.*\]/, servers);
    if (request.url?.startsWith("/stream") === true) site.route(request, response);
    else response.setHeader("content-type", "text/html").end(html);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const file = join(directory, "access.yaml");
  const fixed = accessContent.tokens.map((entry) => `  - ${JSON.stringify(entry)}\n`).join("");
  writeFileSync(file, block("yaml").replace("YOUR-SECRET", shop.secret) + fixed, { mode: 0o600 });
  for (let count = 0; count < 3; count += 1) {
    (await cluster.prepare(["--access-file", file, "--allow-origin", origin])).start();
  }
  const admin = new Client({ servers: nodes.map((one) => one.rpcAddr), token: tokenOf("admin") });
  onTestFinished(async () => admin.close());
  await until("three voters", async () => {
    return (await admin.status()).servers.filter(({ voter }) => voter)[2];
  });
  for (const name of ["chats", "payroll"]) await admin.createLog(name, { keys: true });
  const browser = await openBrowser();
  onTestFinished(browser.close);
  return { cluster, admin, origin, site, routes, ...browser };
}

test("the recipe has at most 70 lines", () => {
  const { length } = (block("ts") + block("html")).trim().split("\n");
  expect(length).toBeGreaterThan(10);
  expect(length).toBeLessThanOrEqual(70);
});

test("the page shows each record once, and learns nothing else", async (context) => {
  skipWithout(context, "browser", whyNoBrowser);
  const { cluster, admin, origin, site, routes, page, asked } = await stage();
  const streams = (): string[] => asked.filter((url) => url.includes("access_token"));
  let expected = "";
  const talkUntil = async (streamCount: number): Promise<void> => {
    do {
      const said = ["ann/7", "bob/7"].map((key) => ({ key, value: `${key} ${expected.length}` }));
      await admin.log("chats").produceBatch(said);
      expected += `ann/7 ${expected.length}\n`;
      await briefly(50);
    } while (streams().length < streamCount);
    await expect
      .poll(async () => page.textContent("#chat"), { timeout: deadlineMs })
      .toBe(expected);
  };
  await page.goto(`${origin}/?chat=7`);
  // Two tokens expire.
  await talkUntil(3);

  site.route = routes.usual;
  await page.reload();
  await talkUntil(0);

  const serving = cluster.node(0);
  expect(streams().at(-1)).toContain(serving.httpUrl);
  await until("the page's server to lead", async () => {
    const own = (await admin.status()).servers.find(({ name }) => name === serving.name);
    if (own?.isLeader === true) return true;
    await admin.cluster.transferLeader(own?.id);
    return undefined;
  });
  await Promise.all([talkUntil(streams().length + 1), serving.kill9()]);
  await talkUntil(0);

  const { httpUrl } = cluster.node(1);
  const get = async (path: string, token: string): Promise<string> =>
    page.evaluate(
      async ({ url, authorization }) => {
        const answer = await fetch(url, { headers: { authorization } });
        return `${answer.status} ${await answer.text()}`;
      },
      { url: httpUrl + path, authorization: `Bearer ${token}` },
    );
  const ofKey = new URL(streams().at(-1) ?? "").searchParams.get("access_token") ?? "";
  const ofLog = await shopToken({ sub: "ann", proglog: { right: "read", logs: ["chats"] } });
  expect(await get("/logs", tokenOf("read"))).toContain("payroll");
  for (const token of [ofKey, ofLog]) {
    expect(await get("/logs/chats/data?key=ann/7", token)).toMatch(/^200 .*ann\/7/);
    for (const path of ["/logs", "/metrics", "/cluster", "/cluster/explain", "/cluster/events"]) {
      expect(await get(path, token)).toMatch(/^(200|403) (?!.*payroll)/s);
    }
    const guess = await get("/logs/payroll/data", token);
    expect(guess.replaceAll("payroll", "none")).toBe(await get("/logs/none/data", token));
  }
  for (const query of ["key=bob/7", "offset=1", "from=0"]) {
    expect(await get(`/logs/chats/data?${query}`, ofKey)).toMatch(/^403 (?!.*bob\/7 )/s);
  }

  await admin.deleteLog("chats");
  await admin.createLog("chats", { keys: true });
  expected = "";
  await talkUntil(0);
});
