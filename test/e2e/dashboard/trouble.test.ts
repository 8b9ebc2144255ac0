/** The dashboard in a real browser: trouble looks like trouble. */
import { expect, onTestFinished, test } from "vitest";

import { withOneNode } from "./fixture.ts";
import type { DashboardFixture } from "./fixture.ts";

let stage: DashboardFixture;
withOneNode((made) => (stage = made));

/** Changes the items of a list in the node's answers, for what takes long to cause. */
async function rewrite(path: RegExp, field: string, change: object): Promise<void> {
  await stage.page.route(path, async (route) => {
    const response = await route.fetch();
    const body = (await response.json()) as Record<string, object[]>;
    const items = body[field]?.map((item) => ({ ...item, ...change }));
    await route.fulfill({ response, json: { ...body, [field]: items } });
  });
  onTestFinished(async () => stage.page.unrouteAll({ behavior: "ignoreErrors" }));
}

test("every consumer that the node finds stuck is marked, and so is its log", async () => {
  await stage.makeLog("trips", ["a", "b"]);
  await stage.send("PUT", "logs/trips/cursors/mileage", { offset: 0 });
  const consumers = [
    { holder: "lively", shardCount: 128, lag: 0 },
    { holder: "frozen", shardCount: 64, lag: 2, stuckMs: 70_000 },
    { holder: "hanging", shardCount: 64, lag: 1, stuckMs: 60_000 },
  ];
  await rewrite(/cursors\?withLagMs=true/, "cursors", { consumers, stuckMs: 70_000 });
  await stage.open("logs/trips?tab=cursors");
  await stage.shows(
    "tbody",
    /Consumer behind[^]*lively\s+128 shards[^]*frozen\s+stuck[^]*hanging\s+stuck/,
  );
  expect(await stage.button("Delete mileage").getAttribute("aria-disabled")).toBe("true");
  await stage.expectFit(320, 900, 1100);
  await stage.visit("");
  await stage.shows("tbody", /^trips\s+Consumer behind/);
});

test("a group whose consumers have all stopped isn't OK", async () => {
  await stage.makeLog("archive", ["a"]);
  const path = "logs/archive/cursors/indexers";
  await stage.send("PUT", path, { offset: 0 });
  for (const action of ["take", "leave"])
    await stage.send("POST", `${path}/share`, { action, consumer: "pod-1" });
  await stage.open("groups?search=indexers");
  await stage.shows("tbody", /^indexers\s+Group or cursor\s+Consumers stopped/);
  await stage.visit("logs/archive?tab=cursors");
  await stage.shows("tbody", /^indexers\s+Consumers stopped/);
});

test("the progress of a member that hasn't answered the leader is unknown", async () => {
  await rewrite(/\/cluster$/, "members", { alive: false, matchIndex: null, lag: null });
  await stage.open("cluster");
  await stage.shows("#members tbody", /unreachable[^]*unknown\s+unknown/);
});

test("a change that finds no job isn't a success", async () => {
  const queue = "logs/mails/queues/senders";
  await stage.makeQueue("mails");
  await stage.open(queue);
  await stage.press(stage.button("Drop job 0"));
  await stage.send("POST", `${queue}/dead/retry?offsets=0`);
  await stage.page.locator("dialog [type=submit]").press("Enter");
  await stage.shows("#result .bad", /^Job 0 isn't dead any more\. Nothing was changed\./);
  await stage.press(stage.button("Pause"));
  await stage.button("Resume").waitFor();
  await stage.press(stage.button("Retry job 1"));
  await stage.shows("#result", /^1 job will run when the paused queue is resumed\./);
});
