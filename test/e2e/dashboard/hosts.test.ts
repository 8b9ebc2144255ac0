/** The names under which a real browser can use an open node. All of them resolve to the node. */
import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";

import { expect, onTestFinished, test } from "vitest";

import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { skipWithout } from "../../support/needs.ts";
import { DashboardFixture } from "./fixture.ts";

/** A proxy that keeps the header Host. It serves `/page` itself, as a stranger's server would. */
async function startProxy(target: string): Promise<number> {
  const proxy = createServer((asked, answer) => {
    const { url = "", method, headers } = asked;
    if (url === "/page") return void answer.end("A stranger's page");
    const sent = request(`${target}${url}`, { method, headers }, (got) => {
      got.pipe(answer.writeHead(got.statusCode ?? 502, got.headers));
    });
    asked.pipe(sent.on("error", () => answer.destroy()));
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => proxy.close().closeAllConnections());
  return (proxy.address() as AddressInfo).port;
}

test("the dashboard works under localhost and an allowed name, and other pages read nothing", async (context) => {
  skipWithout(context, "browser", whyNoBrowser);
  const flags = ["--allow-host", "log.example"];
  const cluster = await TestCluster.start({ nodeCount: 1, flags });
  onTestFinished(async () => cluster.close());
  const args = ["--host-resolver-rules=MAP *.example 127.0.0.1", "--no-proxy-server"];
  const browser = await openBrowser({ args });
  onTestFinished(browser.close);
  const { httpUrl } = cluster.node(0);
  const stage = new DashboardFixture(browser, httpUrl);
  const { page } = stage;
  await stage.makeLog("payroll", ["secret"]);
  const proxyPort = await startProxy(httpUrl);

  for (const url of [
    httpUrl.replace("127.0.0.1", "localhost"),
    `http://log.example:${proxyPort}`,
  ]) {
    await page.goto(`${url}/#/logs`);
    await page.getByRole("link", { name: "payroll" }).first().waitFor();
  }

  expect((await page.goto(httpUrl.replace("127.0.0.1", "pages.example")))?.status()).toBe(421);
  await page.goto(`http://pages.example:${proxyPort}/page`);
  const answers = await page.evaluate<string[]>(`Promise.all(
    [["GET", "/logs/payroll/data"], ["GET", "/logs"], ["GET", "/readyz"], ["DELETE", "/logs/payroll"]]
      .map(async ([method, path]) => {
        const answer = await fetch(path, { method });
        return [answer.status, ...answer.headers, await answer.text()].join(" ");
      }))`);
  expect(answers).toEqual(Array(4).fill(expect.stringMatching(/^421 /)));
  expect(answers.join()).not.toMatch(/secret|payroll|x-proglog/);
  expect(await stage.send("GET", "logs/payroll")).toMatchObject({ endOffset: 1 });
});
