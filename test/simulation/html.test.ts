/**
 * The HTML page of a run: a single file, safe against anything in the run, and focused on the
 * failure.
 *
 * The failed run here is a good run with a made-up violation at its end, because this file doesn't
 * test what breaks a promise.
 */
import { beforeAll, describe, expect, test } from "vitest";

import { openBrowser, whyNoBrowser } from "../support/browser.ts";
import { skipWithout } from "../support/needs.ts";
import { pageDataOf } from "../../scripts/viewer/html-model.ts";
import { htmlOf, scriptJson } from "../../scripts/viewer/html.ts";
import type { RunReport } from "./run.ts";
import { runSeed } from "./run.ts";
import { Violation } from "./world.ts";

const steps = 3000;
const nasty = '</script><script>alert("x")</script><!-- <img src=x onerror=alert(1)> \u2028';

let good: RunReport;
let failed: RunReport;

/** Returns the first run with events of every kind that the page shows. */
async function eventfulRun(): Promise<RunReport> {
  for (let seed = 1; seed < 100; seed += 1) {
    const run = await runSeed({
      family: "core",
      seed,
      steps,
      until: steps,
      keepEvents: Infinity,
      isRecorded: true,
    });
    const hasMessages = run.events.filter(({ kind }) => kind === "message").length > 100;
    const hasLost = (run.recording?.lost.length ?? 0) > 0;
    const isEventful = hasMessages && hasLost && run.injected.size > 0 && run.acknowledged > 0;
    if (run.violation === undefined && isEventful) return run;
  }
  throw new Error("no seed has messages, lost messages, faults and acknowledged appends");
}

beforeAll(async () => {
  good = await eventfulRun();
  const { steps: step, virtualMs: atMs } = good;
  const events = [...good.events, { step, atMs, node: "n1", kind: "warn", text: nasty }];
  failed = { ...good, events, violation: new Violation("I3", `n1: ${nasty}`) };
});

function withoutData(page: string): string {
  return page.replace(/<script type="application\/json"[\s\S]*?<\/script>/, "");
}

test("a recording doesn't change the run", async () => {
  const plain = await runSeed({ ...good.run, until: steps, keepEvents: 60 });
  expect(plain.hash).toBe(good.hash);
});

test("scriptJson escapes everything that could end the element, and keeps the value", () => {
  const text = scriptJson({ nasty });
  expect(text).not.toMatch(/[<>&\u2028]/);
  expect(JSON.parse(text)).toEqual({ nasty });
});

describe("the page", () => {
  test("is one file that loads nothing from other addresses", () => {
    const page = htmlOf(failed);
    expect(page).not.toMatch(/(?:https?:)?\/\/[a-z0-9-]+\.[a-z]/i);
    const others = /<[a-z][^>]*\s(?:src|href)=(?!"data:,")|@import|url\(/i;
    expect(withoutData(page)).not.toMatch(others);
    expect(page).toContain("default-src 'none'");
  });

  test("escapes content of the run in the markup and in the data", () => {
    const page = htmlOf(failed);
    expect(page).not.toContain("<script>alert");
    expect(page).not.toContain("<img");
    expect(page.match(/<script/g)).toHaveLength(2);
    expect(page).toContain("&lt;/script&gt;&lt;script&gt;alert(&quot;x&quot;)");
  });

  test("shows the failing step and the events around it", () => {
    const page = htmlOf(failed, { replay: "npm run sim -- --seed 42" });
    expect(page).toMatch(/<h1>Seed \d+: I3 broken at step 3000<\/h1>/);
    expect(page).toContain("npm run sim -- --seed 42");
    const data = pageDataOf(failed, 40_000);
    expect(data.failingStep).toBe(steps);
    expect(data.events.step.at(-1)).toBe(steps);
    expect(data.kinds[data.events.kind.at(-1) ?? -1]).toBe("violation");
    const last = good.events.at(-1);
    expect(page).toContain(`<th scope="row">${String(last?.step)}</th>`);
    expect(page).toMatch(/<tr class="failing"><th scope="row">3000<\/th>/);
  });

  test("says that all invariants held in a good run", () => {
    const page = htmlOf(good);
    expect(page).toMatch(/<h1>Seed \d+: all invariants held<\/h1>/);
    expect(page).not.toContain('class="failing"');
  });

  test("keeps the last events if there are too many, and says so", () => {
    const data = pageDataOf(failed, 50);
    expect(data.events.step).toHaveLength(50);
    expect(data.events.step.at(-1)).toBe(steps);
    const nodes = new Set(data.states.node);
    expect(nodes.size, "each node has a state from the first event on").toBe(data.nodeCount);
    expect(htmlOf(failed, { eventCountMax: 50 })).toMatch(/the last 50 of \d+, from step \d+/);
  });

  test("always stays below ten megabytes", () => {
    const event = { step: 1, atMs: 1, node: "n1", kind: "warn", text: "<".repeat(400) };
    const events = Array.from({ length: 5000 }, () => event);
    expect(htmlOf({ ...good, events }).length).toBeLessThan(10_000_000);
  });

  test("has messages with their send times, lost messages, states and client operations", () => {
    const { events, kinds, states, roles, names } = pageDataOf(good, 40_000);
    const has = (kind: string): number => events.kind.filter((at) => kinds[at] === kind).length;
    expect(has("heartbeat")).toBeGreaterThan(0);
    expect(has("fault")).toBe([...good.injected.values()].reduce((sum, count) => sum + count));
    expect(has("lost")).toBe(good.recording?.lost.length);
    expect(names).toContain("w1");
    expect(roles).toEqual(expect.arrayContaining(["down", "leader", "follower"]));
    expect(Math.max(...states.commit)).toBeGreaterThan(0);
    expect(Math.max(...states.end)).toBeGreaterThan(0);
    const messages = events.from.flatMap((from, at) => (from < 0 ? [] : [at]));
    const isLost = (at: number): boolean => kinds[events.kind[at] ?? -1] === "lost";
    const travelled = messages.filter((at) => !isLost(at));
    expect(travelled.every((at) => (events.stepsSince[at] ?? 0) > 0)).toBe(true);
  });
});

/** Uses every control, once the page is drawn. */
const presses = `
  const press = (id) => document.getElementById(id).click();
  for (const id of ["zoom-out", "zoom-in", "fault-before", "fault-after", "leader-after"]) press(id);
  const axis = document.getElementById("axis");
  for (const value of ["steps", "time", "events"]) {
    axis.value = value;
    axis.dispatchEvent(new Event("change"));
  }
  for (const box of document.querySelectorAll("#kind-list input")) { box.click(); box.click(); }
  for (const key of ["ArrowDown", "ArrowUp", "+", "-", "f", "F", "l", "L", "Home", "End", "x"]) {
    document.getElementById("scroller").dispatchEvent(new KeyboardEvent("keydown", { key }));
  }
  press("rows-before");
  if (document.getElementById("failing").hidden === false) press("failing");
  document.documentElement.dataset.pressed = "true";`;

/** Opens the page in a browser, uses its controls, and returns its DOM and its console output. */
async function opened(html: string, width: number): Promise<{ dom: string; said: string }> {
  const { page, said, close } = await openBrowser();
  try {
    await page.setViewportSize({ width, height: 900 });
    await page.setContent(html);
    await page.evaluate(`{ ${presses} }`);
    await page.evaluate(
      "new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame))",
    );
    return { dom: await page.content(), said: said.join("\n") };
  } finally {
    await close();
  }
}

describe("in a browser", { timeout: 90_000 }, () => {
  test.for([
    ["failed", 1400],
    ["good", 500],
  ] as const)("draws a %s run with working controls, at %s", async (run, context) => {
    const [which, width] = run;
    skipWithout(context, "browser", whyNoBrowser);
    const { dom, said } = await opened(htmlOf(which === "failed" ? failed : good), width);
    expect(said).toBe("");
    expect(dom).toMatch(/<p id="trouble"[^>]* hidden/);
    expect(Number(/data-drawn="(\d+)"/.exec(dom)?.[1])).toBeGreaterThan(0);
    expect(dom).toContain('data-pressed="true"');
    if (which === "failed") expect(dom).toMatch(/<p[^>]*>n?\w*: violation, step 3000/);
  });
});
