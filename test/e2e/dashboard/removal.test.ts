/** The dashboard in a real browser: compaction, erasure, and records around holes. */
import { readFileSync } from "node:fs";

import { expect, onTestFinished, test } from "vitest";

import { until } from "../../support/cluster/poll.ts";
import { contrastFaults } from "./contrast.ts";
import { hostile, hostileShown, withOneNode } from "./fixture.ts";
import type { DashboardFixture } from "./fixture.ts";

let stage: DashboardFixture;
withOneNode((made) => (stage = made));

async function append(log: string, keys: readonly string[]): Promise<void> {
  const [messages, each] = [keys.map(() => "value"), keys.map((key) => ({ key }))];
  await stage.send("POST", `logs/${log}/data`, { messages, each });
}

async function expectSound(): Promise<void> {
  await stage.expectFit(320);
  for (const colorScheme of ["dark", "light"] as const) {
    await stage.page.emulateMedia({ colorScheme });
    expect(await stage.page.evaluate(contrastFaults), colorScheme).toEqual([]);
  }
  stage.expectQuiet();
}

/** Waits until the table has so many records, from one offset to another. */
async function showsPage(count: number, first: number, last: number): Promise<void> {
  await until(`a page from ${first} to ${last}`, async () => {
    const offsets = (await stage.texts("#records tbody th")).map(Number);
    expect([offsets.length, offsets[0], offsets.at(-1)]).toEqual([count, first, last]);
    return true;
  });
}

test("a log is compacted, and its pages cross the holes in both directions", async () => {
  const { page } = stage;
  const unique = (prefix: string, length: number) =>
    Array.from({ length }, (_, at) => `${prefix}${at}`);
  await stage.makeLog("prices");
  // The records from 10 to 119 and from 5119 to 5129 stay.
  await append("prices", [...Array<string>(10).fill("busy"), ...unique("a", 110)]);
  await append("prices", [...Array<string>(5000).fill("busy"), ...unique("b", 10)]);
  await stage.open("logs/prices?tab=settings");
  await stage.press(stage.button("Change the settings"));
  await page.getByLabel("Compaction", { exact: true }).selectOption("on");
  await page.getByLabel("Tombstone retention", { exact: true }).fill("2");
  await page.getByLabel("Force the change").selectOption("yes");
  await page.locator("dialog [type=submit]").press("Enter");
  await stage.shows("#settings", /Compaction\s+on[^]*Tombstone retention\s+2 days/);
  await stage.press(stage.link("Compact and erase"));
  await stage.press(stage.button("Compact now"));
  await stage.shows("#compaction", /offset 5130[^]*yet\s+0 records[^]*The pass has ended/);
  await stage.shows(".tiles", /Records \(approx\.\)\s+5130/);
  await expectSound();

  await stage.press(stage.link("Records"));
  await showsPage(100, 5129, 31);
  await stage.visit("logs/prices?from=5119");
  await showsPage(11, 5119, 5129);
  await stage.press(stage.link("Older"));
  await showsPage(50, 70, 119);
  await stage.press(stage.link("Newer"));
  await showsPage(11, 5119, 5129);
  await stage.visit("logs/prices?from=before:20");
  await showsPage(10, 10, 19);
  expect(await stage.link("Older").getAttribute("aria-disabled")).toBe("true");

  await stage.visit("logs/prices?from=3000&record=3000");
  await stage.shows("#record", /removed Compaction or an erasure has removed this record/);
  await page.locator('#record a[href*="record=119"]', { hasText: "Previous" }).press("Enter");
  await page.locator('#record a[href*="record=5119"]', { hasText: "Next" }).waitFor();
});

test("a key is erased after the log's name has been typed", async () => {
  const { page } = stage;
  await stage.send("PUT", "logs/users", { keys: true });
  await append("users", [hostile, "bob"]);
  await stage.open("logs/users?tab=removal");
  await page.getByLabel("Key to erase").fill(hostile);
  await stage.press(stage.button("Erase the key"));
  await stage.shows("dialog", hostileShown);
  await expectSound();
  await page.getByLabel("Type users to confirm").fill("users");
  await stage.press(page.locator("dialog [type=submit]"));
  await stage.shows("#result", /^Started the erasure 2\./);
  await stage.shows("tbody tr", /^2\s[^]*pending/);
  await expectSound();
  const { asked } = stage.browser;
  const lists = asked.filter((url) => url.includes("/erasures?logId"));
  expect(new Set(lists.map((url) => url.includes("isPassive=true")))).toEqual(new Set([true]));
  expect([page.url(), ...asked].filter((url) => url.includes("script"))).toEqual([]);

  await stage.press(stage.link("Records"));
  await stage.shows("#records tbody", /^2\s.*key erased\s+1\s.*bob\s+value$/s);

  await stage.send("POST", "logs/users/erasures", { key: "bob" });
  await stage.shows("#records tbody", /^3\s.*bob\s+key erased\s+2\s.*key erased$/s);

  await append("users", ["acme/1", "acme/2"]);
  await stage.open("logs/users?tab=removal");
  await page.getByLabel("Key to erase").fill("acme/");
  await page.getByLabel("Form of the key").selectOption("prefix");
  await stage.press(stage.button("Erase the keys"));
  await stage.shows("dialog", /every key that starts with "acme\/"/);
  await page.getByLabel("Type users to confirm").fill("users");
  await stage.press(page.locator("dialog [type=submit]"));
  await stage.shows("#result", /^Started to erase 2 keys\./);
});

async function makePeople(log: string): Promise<void> {
  const [messages, each] = [
    ["lives in Main Street", "lives at sea"],
    [{ key: "ann" }, { key: "bob" }],
  ];
  await stage.send("PUT", `logs/${log}`, { keys: true });
  await stage.send("POST", `logs/${log}/data`, { messages, each });
  await stage.send("PUT", `logs/${log}/queues/letters`, {});
}

test.each([
  ["card", "?from=0&record=0", "#record"],
  ["paused", "", "#records"],
  ["job", "/queues/letters/jobs/0", "#value"],
  ["search", "?tab=search&contains=lives&record=0", "#matches"],
])("an erased record leaves an open view: %s", async (log, view, place) => {
  await makePeople(log);
  await stage.open(`logs/${log}${view}`);
  await stage.shows(place, /Main Street/);
  if (log === "paused") await stage.press(stage.button("Pause"));
  await stage.send("POST", `logs/${log}/erasures`, { key: "ann" });
  await stage.shows("main", /^(?![^]*Main Street)/);
  await stage.shows(place, /removed|at sea/);
});

test("an erased record leaves open views while the node still has it", async () => {
  const { page } = stage;
  await makePeople("slow");
  // The eraser is too quick in a small log, so the page keeps getting the first answers.
  const answers = new Map<string, string>();
  await page.route(/slow\/data\?(?!.*offset=2)/, async (route) => {
    const { searchParams } = new URL(route.request().url());
    const kind = ["offset", "contains", "from"].find((name) => searchParams.has(name)) ?? "";
    const body = answers.get(kind) ?? (await (await route.fetch()).text());
    answers.set(kind, body);
    await route.fulfill({ body });
  });
  onTestFinished(async () => page.unrouteAll({ behavior: "ignoreErrors" }));
  await stage.open("logs/slow?from=0");
  await stage.shows("#records", /Main Street/);
  await stage.visit("logs/slow?tab=search&contains=lives&record=0");
  await stage.shows("#record", /Main Street/);
  await stage.shows("#matches", /Main Street/);
  await stage.send("POST", "logs/slow/erasures", { key: "ann" });
  await stage.shows("main", /^(?![^]*Main Street)[^]*at sea/);
  await stage.visit("logs/slow?from=0");
  await stage.shows("#records", /^(?![^]*Main Street)[^]*at sea/);
  await stage.visit("logs/slow/queues/letters/jobs/0");
  await stage.shows("#value", /removed/);
});

test("a download leaves out a record that was erased before the page has noticed", async () => {
  const { page } = stage;
  await makePeople("export");
  await stage.open("logs/export?tab=search&contains=lives");
  await stage.shows("#progress", /^2 of 2/);
  await page.evaluate(
    "window.setTimeout = ((set) => (run, ms) => ms < 1000 && set(run, ms))(setTimeout)",
  );
  await stage.send("POST", "logs/export/erasures", { key: "ann" });
  await until(
    "the removal",
    async () => (await stage.send("GET", "logs/export/data?offset=0")).isRemoved,
  );
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    stage.press(page.getByRole("button", { name: /^Download/ })),
  ]);
  expect(readFileSync(await file.path(), "utf8")).toMatch(/^[^\n]*at sea[^\n]*\n$/);
});
