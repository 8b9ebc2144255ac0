/** The dashboard in a real browser, on a node with a real S3 server. */
import { expect, onTestFinished, test } from "vitest";

import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";
import { contrastFaults } from "./contrast.ts";
import { DashboardFixture } from "./fixture.ts";

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

test("shows the backup, offloads a log, and says that the bucket is down", async (context) => {
  skipWithout(context, "browser", whyNoBrowser);
  skipWithout(context, "garage", whyNoS3Server);
  const server = await S3Server.start();
  onTestFinished(async () => server.close());
  cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const flags = [...server.flags("shown"), "--segment-bytes", "1MiB"];
  const node = await cluster.prepare(flags, { launch: { env: s3Environment } });
  node.start();
  const stage = new DashboardFixture(await openBrowser(), node.httpUrl);
  onTestFinished(async () => stage.browser.close());
  const { page } = stage;
  await page.emulateMedia({ reducedMotion: "reduce" });
  /** The page fetches the findings only every ten seconds, so it's opened after they are there. */
  const openCluster = async (wanted: object): Promise<void> => {
    await until("the explanation", async () => {
      expect(await stage.send("GET", "cluster/explain")).toMatchObject(wanted);
      return true;
    });
    await stage.open("cluster");
  };

  await stage.makeLog("events");
  for (let count = 0; count < 6; count += 1)
    await stage.send("POST", "logs/events/data", { message: "x".repeat(600_000) });
  await stage.open("logs/events?tab=settings");
  await stage.press(stage.button("Change the settings"));
  await page.getByLabel("Local retention by size", { exact: true }).fill("1");
  await page.getByLabel("Local retention by size: unit").selectOption("MiB");
  await stage.expectFit(320);
  await page.locator("dialog [type=submit]").press("Enter");
  await stage.shows(
    "#settings",
    /by size\s+1 MiB\s+Local disk usage\s+1\.\d MiB of 3\.4 MiB, from/,
  );
  await openCluster({ bucket: { backupLagMs: 0 } });
  await stage.shows("#bucket", /OK\s+Address\s+s3:\/\/test\/shown\s+Backup\s+up to date/);

  await server.proxy.close();
  await stage.send("POST", "logs/events/data", { message: "not in the backup" });
  const failing = expect.objectContaining({ code: "bucket-failing" });
  await openCluster({ findings: expect.arrayContaining([failing]) });
  await stage.shows("#bucket", /bucket-failing[^]*Backup\s+.* behind/);
  await stage.expectFit(320);
  expect(await page.evaluate(contrastFaults)).toEqual([]);
  await stage.visit("");
  await stage.shows("#findings", /bucket-failing The bucket s3:\/\/test\/shown is down/);
  stage.expectQuiet();
});
