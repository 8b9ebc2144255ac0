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

test("the consumer that holds its group back is marked, and so is its log", async () => {
  await stage.makeLog("trips", ["a", "b"]);
  await stage.send("PUT", "logs/trips/cursors/mileage", { offset: 0 });
  const consumers = [
    { holder: "lively", shardCount: 128, lag: 0 },
    { holder: "frozen", shardCount: 128, lag: 2 },
  ];
  await rewrite(/cursors\?withLagMs=true/, "cursors", {
    consumers,
    lagMs: 20_000,
    movedAt: new Date(0),
  });
  await stage.open("logs/trips?tab=cursors");
  await stage.shows("tbody", /Consumer behind[^]*lively\s+128 shards[^]*frozen\s+stuck/);
  expect(await stage.button("Delete mileage").getAttribute("aria-disabled")).toBe("true");
  await stage.expectFit(320, 900, 1100);
  await stage.visit("");
  await stage.shows("tbody", /^trips\s+Consumer behind/);
});

test("a cursor that has just moved is OK, however old its records are", async () => {
  await stage.makeLog("archive", ["a"]);
  await stage.send("PUT", "logs/archive/cursors/fresh", { offset: 0 });
  // It stays fresh on a slow machine.
  const movedAt = new Date(Date.now() + 600_000);
  await rewrite(/cursors\?withLagMs=true/, "cursors", { lagMs: 86_400_000, movedAt });
  await stage.open("logs/archive?tab=cursors");
  await stage.shows("tbody", /^fresh\s+OK/);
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
