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

  for (const [timeMs, offset, place, said] of [
    [secondMs, 2, "#result", /billing is at offset 2 now\. It was at 0\./],
    [secondMs - 86_400_000, 0, "#result", /billing is at offset 0 now\. It was at 2\./],
    [secondMs + 86_400_000, 0, "dialog [role=alert]", /in the future.*Nothing was changed/],
  ] as const) {
    const local = new Date(timeMs - new Date(timeMs).getTimezoneOffset() * 60_000).toISOString();
    await stage.press(stage.button("Reset billing"));
    expect(await stage.shows("dialog", /It is at offset/)).not.toContain("Kafka");
    await page.getByLabel(/after a time/).fill(local.slice(0, 19).replace(/:00$/, ""));
    await stage.expectFit(320);
    await page.locator("dialog [type=submit]").press("Enter");
    await stage.shows(place, said);
    expect(await stage.send("GET", "logs/orders/cursors/billing")).toMatchObject({ offset });
  }
  await stage.press(stage.button("Cancel"));

  await stage.agree("Delete billing");
  await stage.shows("#result", /^Deleted the cursor billing\./);
  expect((await stage.send("GET", "logs/orders/cursors")).cursors).toEqual([]);
  await stage.shows(".card:focus", /This log has no cursors/);
  stage.expectQuiet();
});

test("a Kafka group isn't reset to a future time, and a reset shows the old offsets", async () => {
  await stage.makeLog("clicks", ["a", "b"]);
  await stage.send("POST", "groups/stats/reset", { topic: "clicks", to: "earliest" });
  await stage.open("groups/stats");
  await stage.press(stage.button("Reset in clicks"));
  await stage.page.locator("[name=to]").selectOption("time");
  await stage.page.getByLabel(/^Time \(/).fill("2999-01-01T00:00");
  await stage.press(stage.button("Reset"));
  await stage.shows("dialog [role=alert]", /a future time.*Nothing was changed/);
  await stage.page.locator("[name=to]").selectOption("latest");
  await stage.press(stage.button("Reset"));
  await stage.shows("#result", /Partition 0 is at offset 2\. It was at 0\./);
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
