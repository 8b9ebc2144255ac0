/** The dashboard in a real browser: the keys of a log, and the history of a key. */
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";

import { openBrowser, whyNoBrowser } from "../../support/browser.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { contrastFaults } from "./contrast.ts";
import { DashboardFixture, hostile, hostileShown } from "./fixture.ts";

let cluster: TestCluster;
let stage: DashboardFixture;
showLogsOnFailure(() => cluster);

/** It has the characters that an address must escape. */
const oddKey = `a+b &#%?/😀${"x".repeat(200)}`;

beforeAll(async () => {
  if (whyNoBrowser !== undefined) return;
  cluster = new TestCluster();
  const node = await cluster.prepare([]);
  node.start();
  stage = new DashboardFixture(await openBrowser(), node.httpUrl);
  await stage.page.emulateMedia({ reducedMotion: "reduce" });
  await stage.send("PUT", "logs/wallets", { keys: true });
  const users = Array.from({ length: 60 }, (_, at) => `user-${100 + at}`);
  const keys = [...Array<string>(70).fill("ann"), ...users, hostile, oddKey];
  const messages = keys.map((key, at) => (key === hostile ? hostile : { balance: at }));
  await stage.send("POST", "logs/wallets/data", { messages, each: keys.map((key) => ({ key })) });
});

beforeEach((context) => skipWithout(context, "browser", whyNoBrowser));

afterAll(async () => {
  await stage?.browser.close();
  await cluster?.close();
});

async function expectSound(): Promise<void> {
  await stage.expectFit(320);
  for (const colorScheme of ["dark", "light"] as const) {
    await stage.page.emulateMedia({ colorScheme });
    expect(await stage.page.evaluate(contrastFaults), colorScheme).toEqual([]);
  }
  stage.expectQuiet();
}

test("the keys are paged and filtered by a prefix", async () => {
  await stage.open("logs/wallets");
  await stage.press(stage.link("Keys"));
  await stage.shows("#keys tbody", /\nann\s+69\s.*\n\{"balance":69[^]*user-146\s.*\n.*$/);
  await expectSound();
  await stage.press(stage.link("Next"));
  await stage.shows("#keys tbody", /^user-147\s[^]*user-159\s.*\n.*$/);
  expect(await stage.link("Next").getAttribute("aria-disabled")).toBe("true");
  await stage.page.getByLabel("Key prefix").pressSequentially("user-10");
  await stage.shows("#keys tbody", /^user-100\s[^]*user-109\s.*\n.*$/);
  await stage.page.getByLabel("Key prefix").fill("nobody");
  await stage.shows("#keys", /No key starts with this prefix/);
});

test("keys and values stay text, and any key opens its history", async () => {
  for (const [prefix, shown] of [
    ["<", hostileShown],
    ["a+b &", /"balance":131/],
  ] as const) {
    await stage.open(`logs/wallets?tab=keys&prefix=${encodeURIComponent(prefix)}`);
    await stage.press(stage.page.locator("#keys tbody th a"));
    await stage.shows("#history tbody", shown);
    expect(await stage.page.locator("main :is(script, img)").count()).toBe(0);
    await expectSound();
  }
});

test("a history is paged, opens its records, and loses them with an erasure", async () => {
  await stage.open("logs/wallets?tab=keys&prefix=an");
  await stage.press(stage.link("ann"));
  await stage.shows("#history tbody", /^69\s[^]*\n20\s.*\n.*$/);
  await stage.press(stage.link("Older"));
  await stage.shows("#history tbody", /^19\s[^]*\n0\s.*\n.*$/);
  await stage.press(stage.link("Read offset 7"));
  await stage.shows("#record pre", /"balance": 7/);
  await stage.send("POST", "logs/wallets/erasures", { key: "ann" });
  await stage.shows("#history", /This key has no older records/);
  await stage.press(stage.link("All keys"));
  await stage.shows("#keys", /No key starts with this prefix/);
});

test("a log without an index has no tab for keys, and a link to it says why", async () => {
  await stage.open("logs/default");
  await stage.shows(".tabs", /^Records\s+Search/);
  await stage.visit("logs/default?tab=keys");
  await stage.shows("#keys", /keeps no index by key/);
});
