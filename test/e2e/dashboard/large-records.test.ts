/** The dashboard in a real browser: no record freezes the tab, whatever its shape. */
import { expect, test } from "vitest";

import { withOneNode } from "./fixture.ts";
import type { DashboardFixture } from "./fixture.ts";

let stage: DashboardFixture;
withOneNode((made) => (stage = made));

/** A record takes under a second. The bound is generous, and counts only the page's own work. */
const secondsMax = 4;
const filled = (length: number, item: unknown): unknown[] => Array<unknown>(length).fill(item);
const nested = (depth: number): unknown => (depth === 0 ? filled(500_000, 1) : [nested(depth - 1)]);
const headers = Array.from({ length: 1000 }, (_, at) => [`h${at}`, "\u200b".repeat(330)]);
const accents = Array.from({ length: 25 }, (_, at) => [
  `h${at}`,
  `${at}${"\u0301".repeat(20_000)}`,
]);

/** Each has nearly the 1 MiB that a log accepts. */
const records = {
  objects: { message: { items: filled(25_000, { id: 1, sku: "A1", qty: 1, price: 9.5 }) } },
  nested: { message: nested(50) },
  escapes: { message: "\u200b".repeat(340_000) },
  accents: { message: `a${"\u0301".repeat(500_000)}` },
  directions: { message: "a\u05d0".repeat(340_000) },
  headers: { message: "x", headers: Object.fromEntries(headers) as object },
  "long-headers": { message: "x", headers: Object.fromEntries(accents) as object },
};

test.each(Object.entries(records))("the largest record opens quickly: %s", async (name, record) => {
  const { page } = stage;
  await stage.makeLog(name);
  await stage.send("POST", `logs/${name}/data`, record);
  await stage.send("PUT", `logs/${name}/queues/billing`, {});
  await stage.open("no/such/page");
  const tools = await page.context().newCDPSession(page);
  await tools.send("Performance.enable", { timeDomain: "threadTicks" });
  const spent = async (): Promise<number> => {
    const { metrics } = await tools.send("Performance.getMetrics");
    return metrics.find((one) => one.name === "TaskDuration")?.value ?? NaN;
  };
  for (const [view, card] of [
    ["?record=0", "#record"],
    ["/queues/billing/jobs/0", "#value"],
  ]) {
    const before = await spent();
    await stage.visit(`logs/${name}${view}`);
    await page.locator(`${card} pre`).waitFor();
    await page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))");
    expect((await spent()) - before, view).toBeLessThan(secondsMax);
  }
  await tools.detach();
});
