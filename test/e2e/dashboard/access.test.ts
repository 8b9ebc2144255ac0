/** The dashboard in a real browser, on a node and a gateway that have an access file. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";

import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.ts";
import { contrastFaults } from "./contrast.ts";
import { DashboardFixture } from "./fixture.ts";

const shop = { name: "shop", right: "write", token: "shop-token-for-tests", logs: ["shop-*"] };

let cluster: TestCluster;
let gateway: GatewayProcess;
let stage: DashboardFixture;
let page: Page;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  if (whyNoBrowser !== undefined) return;
  cluster = new TestCluster();
  const file = join(cluster.directory, "access.json");
  writeFileSync(file, JSON.stringify({ tokens: [...accessContent.tokens, shop] }));
  const node = await cluster.prepare(["--access-file", file]);
  node.start();
  gateway = await GatewayProcess.start(cluster.directory, [node.rpcAddr], ["--access-file", file]);
  await gateway.untilReady();
  stage = new DashboardFixture(await openBrowser(), node.httpUrl, bearer("admin"));
  ({ page } = stage);
  await stage.makeQueue("secret");
});

beforeEach((context) => skipWithout(context, "browser", whyNoBrowser));

afterAll(async () => {
  await stage?.browser.close();
  await gateway?.close();
  await cluster?.close();
});

/** Opens a view in a tab that has no token. */
async function openShut(view: string, url = stage.url): Promise<void> {
  await page.goto(`${url}/livez`);
  await page.evaluate("sessionStorage.clear()");
  await stage.open(view, url);
  await page.locator("[name=token]:focus").waitFor();
}

async function signIn(token: string): Promise<void> {
  await page.getByLabel("Token", { exact: true }).fill(token);
  await page.keyboard.press("Enter");
}

async function forgetToken(): Promise<void> {
  await Promise.all([page.waitForEvent("load"), stage.press(stage.button("Forget the token"))]);
  expect(await page.evaluate("sessionStorage.length")).toBe(0);
  await page.locator("[name=token]:focus").waitFor();
}

test("asks for a token, and sends the node nothing else", async () => {
  await page.clock.install();
  await openShut("");
  await stage.shows("body", /^n1 needs a token[^]*Continue$/);
  expect(await page.getByLabel("Token").getAttribute("type")).toBe("password");
  await page.waitForLoadState("networkidle");
  stage.browser.asked.length = 0;
  await page.evaluate(`document.dispatchEvent(new Event("visibilitychange"))`);
  await page.clock.runFor(60_000);
  await page.evaluate(`fetch("livez").then(({ ok }) => ok)`);
  expect(stage.browser.asked).toEqual([`${stage.url}/livez`]);
});

test("says that a token is wrong, and asks again", async () => {
  await openShut("");
  for (const [colorScheme, wrong] of [
    ["dark", "not-a-token-of-the-file"],
    ["light", "пароль ☃"],
  ] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await signIn(wrong);
    await stage.shows("#token-fault", /doesn't accept/);
    expect(await page.locator("[name=token]:focus").inputValue()).toBe("");
    expect(await page.evaluate("sessionStorage.length")).toBe(0);
    expect(await page.evaluate(contrastFaults)).toEqual([]);
  }
  await stage.expectFit(320);
});

test("keeps the token for the tab and its links until the user forgets it", async () => {
  await openShut("cluster");
  await signIn(tokenOf("read"));
  await stage.shows("#verdict", /^Healthy/);
  await page.reload();
  await stage.press(stage.link("/cluster"));
  await stage.shows("body", /"clusterId"/);
  await stage.open("cluster");
  await forgetToken();
});

test("forgets the token even if an answer arrives before the page is loaded again", async () => {
  await openShut("cluster");
  await signIn(tokenOf("read"));
  await stage.shows("#verdict", /^Healthy/);
  // From now on, the page gets its answers right after the next click.
  await page.evaluate(`{
    const ask = fetch;
    const clicked = new Promise((resolve) => addEventListener("click", resolve));
    window.fetch = async (...request) => {
      const answer = await ask(...request);
      window.isAnswered = true;
      await clicked;
      return answer;
    };
    document.dispatchEvent(new Event("visibilitychange"));
  }`);
  await until("an answer", async () => page.evaluate("window.isAnswered"));
  await forgetToken();
});

describe.each(["node", "gateway"])("on a %s", (kind) => {
  const url = (): string => (kind === "node" ? stage.url : gateway.httpUrl);

  test("a token that may only read sees everything, and why it can change nothing", async () => {
    const reason = "The token of reads may read, but not append.";
    const buttons = {
      "logs/secret/queues/senders": ["Pause", "Retry job 0", "Drop job 0", "Drop all dead jobs"],
      "logs/secret/queues/senders?tab=delayed": ["Run job 4", "Run all planned jobs"],
      "logs/secret?tab=cursors": ["Reset billing"],
      "logs/secret?append=1": ["Append"],
    };
    await openShut("", url());
    await signIn(tokenOf("read"));
    await stage.shows("tbody", /^secret\s+4 dead jobs/);
    const methods = new Set<string>();
    page.on("request", (request) => methods.add(request.method()));
    for (const [view, names] of Object.entries(buttons)) {
      await stage.visit(view);
      for (const name of names) {
        const button = stage.button(name).and(page.getByTitle(reason));
        expect(await button.isDisabled()).toBe(true);
        await button.press("Enter");
      }
      await stage.shows("main > .notice", new RegExp(reason));
      expect(await page.locator("dialog").count()).toBe(0);
    }
    await stage.send("POST", "logs/secret/data", { message: `live on a ${kind}` });
    await stage.shows("#records tbody tr", new RegExp(`live on a ${kind}$`));
    expect([...methods]).toEqual(["GET"]);
  });

  test("a token for some logs sees only these, and makes every change in them", async () => {
    await stage.makeQueue(`shop-${kind}`);
    await openShut("", url());
    await signIn(shop.token);
    await stage.shows(".tiles", /Dead jobs\s+4$/);
    expect(await stage.shows("tbody", new RegExp(`shop-${kind}`))).not.toMatch(/secret|default/);
    await stage.visit("logs/secret");
    await stage.shows("main", /may not use the log "secret"/);
    await stage.changeEverything(`shop-${kind}`);
  });
});
