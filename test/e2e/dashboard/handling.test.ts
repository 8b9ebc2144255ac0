/** The dashboard in a real browser: the focus, the place in a list, and what forms say and keep. */
import { expect, test } from "vitest";

import { withOneNode } from "./fixture.ts";
import type { DashboardFixture } from "./fixture.ts";

let stage: DashboardFixture;
withOneNode((made) => (stage = made));

test("the focus stays near a search and a drop, and the question counts the matches", async () => {
  const { page } = stage;
  await stage.makeQueue("mails");
  await stage.open("logs/mails?tab=search");
  await page.getByLabel("Text in the value").fill("mail 1");
  await page.keyboard.press("Enter");
  await stage.shows("#progress", /^1 of 8/);
  expect(await page.locator("[name=contains]:focus").inputValue()).toBe("mail 1");

  await stage.visit("logs/mails/queues/senders?error=address");
  await stage.agree("Drop job 1");
  await stage.shows("#jobs tbody a:focus", /^2$/);
  await stage.press(page.getByRole("button", { name: /^Drop all dead jobs whose/ }));
  await stage.shows("dialog", /This selects 3 jobs\. The other dead jobs stay/);
  await stage.press(stage.button("Drop"));
  await stage.shows("#jobs:focus", /There are no dead jobs/);
  stage.expectQuiet();
});

test("a copy's form closes when the job is erased", async () => {
  await stage.send("PUT", "logs/people", { keys: true });
  await stage.send("POST", "logs/people/data", { message: "secret", key: "ann" });
  await stage.send("PUT", "logs/people/queues/welcome", { from: "earliest" });
  await stage.open("logs/people/queues/welcome/jobs/0");
  await stage.press(stage.button("Copy and edit"));
  await stage.send("POST", "logs/people/erasures", { key: "ann" });
  await stage.shows("#result", /record has been removed/);
  expect(await stage.page.locator("dialog").count()).toBe(0);
});

test("the form says that typed JSON would be stored as a string", async () => {
  await stage.open("logs/default?append=1");
  await stage.page.locator("[name=message]").fill('{"id": 1}');
  await stage.shows("#append [role=note]", /looks like JSON/);
  await stage.page.locator("[name=form]").selectOption("JSON");
  await stage.page.locator("#append [role=note]").waitFor({ state: "detached" });
});

test("on a phone, closing a record leads back to its row", async () => {
  await stage.makeLog("long", Array(50).fill("record"));
  await stage.page.setViewportSize({ width: 375, height: 700 });
  await stage.open("logs/long?from=0");
  await stage.link("Read offset 30").click();
  await stage.shows("#record pre", /^record$/);
  await stage.link("Close").click();
  await stage.shows("tbody a:focus", /^30$/);
  const { y = NaN } = (await stage.link("Read offset 30").boundingBox()) ?? {};
  expect(y).toBeGreaterThan(0);
  expect(y).toBeLessThan(700);
});
