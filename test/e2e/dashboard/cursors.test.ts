/** The dashboard in a real browser: changing cursors, and messages that need a setting. */
import { expect, test } from "vitest";

import { until } from "../../support/cluster/poll.ts";
import { withOneNode } from "./fixture.ts";
import type { DashboardFixture } from "./fixture.ts";

let stage: DashboardFixture;
withOneNode((made) => (stage = made));

test("a cursor is found in the list of all, moved to a time, and deleted", async () => {
  const { page } = stage;
  await stage.makeLog("orders", ["early", "early"]);
  const secondMs = 1000 * Math.ceil((Date.now() + 1) / 1000);
  await until("the next second", async () => (Date.now() >= secondMs ? true : undefined));
  await stage.send("POST", "logs/orders/data", { message: "late" });
  await stage.send("PUT", "logs/orders/cursors/billing", { offset: 0 });
  await stage.open("groups");
  await stage.shows("tbody", /^billing\s+Cursor/);
  expect(await page.getByRole("searchbox").count()).toBe(1);
  await stage.press(stage.link("billing"));

  for (const [timeMs, offset] of [
    [secondMs, 2],
    [secondMs + 86_400_000, 3],
    [secondMs - 86_400_000, 0],
  ] as const) {
    const local = new Date(timeMs - new Date(timeMs).getTimezoneOffset() * 60_000).toISOString();
    await stage.press(stage.button("Reset billing"));
    await page.getByLabel(/after a time/).fill(local.slice(0, 19).replace(/:00$/, ""));
    await stage.expectFit(320);
    await page.locator("dialog [type=submit]").press("Enter");
    await stage.shows("#result", new RegExp(`billing is at offset ${offset} now`));
    expect(await stage.send("GET", "logs/orders/cursors/billing")).toMatchObject({ offset });
  }

  await stage.agree("Delete billing");
  await stage.shows("#result", /^Deleted the cursor billing\./);
  expect((await stage.send("GET", "logs/orders/cursors")).cursors).toEqual([]);
  stage.expectQuiet();
});

test.each([
  ["?key=ann", "#records .notice"],
  ["?tab=keys", "#keys .notice"],
  ["?tab=removal", "#erase"],
])("a message that needs a setting names it, and links to it: %s", async (view, place) => {
  await stage.open(`logs/default${view}`);
  await stage.shows(place, /Turn on "Index by key" first/);
  await stage.press(stage.page.locator(place).getByRole("link"));
  await stage.shows("#settings", /Index by key\s+off/);
});

test("a form links to the settings of the log that lacks one", async () => {
  await stage.makeLog("plain");
  await stage.makeQueue("mails");
  await stage.open("logs/mails/queues/senders/jobs/0");
  await stage.press(stage.button("Turn on events"));
  await stage.page.getByLabel("Log for the events").fill("plain");
  await stage.page.keyboard.press("Enter");
  await stage.shows("dialog [role=alert]", /^The log plain .*"Index by key"/);
  await stage.press(stage.link("Go to the settings"));
  await stage.shows("h1", /^plain$/);
});
