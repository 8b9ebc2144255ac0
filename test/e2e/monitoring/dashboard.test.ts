/**
 * The dashboard in a real browser, on real nodes.
 *
 * The tests also check the page's console and its requests. A page that works but violates its own
 * policy, or sends requests to another server, is broken.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.js";
import type { NodeProcess } from "../../support/cluster/harness.js";
import { ask, post, produce, readAll } from "../../support/cluster/http-client.js";
import { handOver } from "../../support/cluster/members.js";
import { until } from "../../support/cluster/poll.js";
import { showLogsOnFailure } from "../../support/cluster/show-logs.js";
import { skipWithout } from "../../support/needs.js";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.js";
import { BrowserPage, chromium } from "./browser.js";
import { contrastFaults } from "./contrast.js";

const hostile =
  '</textarea></script><script>document.title = "owned"</script>' +
  `<img src=x onerror="document.title='owned'"> \u202egnp.exe \u0007 ${"W".repeat(5000)}`;

let cluster: TestCluster;
let page: BrowserPage;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  if (chromium === undefined) return;
  cluster = await TestCluster.start();
  page = await BrowserPage.open(chromium);
});

beforeEach((context) => {
  skipWithout(context, "browser", chromium === undefined ? "no Chromium on the PATH" : undefined);
});

afterAll(async () => {
  await page?.close();
  await cluster?.close();
});

/** Opens a node's dashboard and waits until it shows the cluster. */
async function open(node: NodeProcess, width = 1280, scheme: "light" | "dark" = "light") {
  await page.look({ width, height: 900, scheme });
  await page.goto(`${node.httpUrl}/`);
  await page.until(`document.querySelectorAll("#members tr").length === 3`);
  page.said.length = 0;
  page.asked.length = 0;
}

/** Saves a picture if DASHBOARD_PICTURES names a directory. */
async function keep(name: string): Promise<void> {
  const directory = process.env["DASHBOARD_PICTURES"];
  if (directory === undefined) return;
  mkdirSync(directory, { recursive: true });
  await page.screenshot(join(directory, `${name}.png`));
}

async function click(selector: string): Promise<void> {
  await page.evaluate(`document.querySelector(${JSON.stringify(selector)}).click()`);
}

/** Puts text into a field as if it were typed there. */
async function fill(selector: string, text: string): Promise<void> {
  await page.evaluate(`(() => {
    const field = document.querySelector(${JSON.stringify(selector)});
    field.focus();
    field.select();
  })()`);
  await page.type(text);
}

/** Waits until an element's text matches, and returns the text. */
async function shows(selector: string, wanted: RegExp): Promise<string> {
  return until(`${selector} to show ${String(wanted)}`, async () => {
    const text = (await page.text(selector)).replaceAll("\u202f", "");
    if (!wanted.test(text)) throw new Error(`it shows ${text}`);
    return text;
  });
}

describe("the dashboard", () => {
  test("shows the leader and each member's role, health and lag on every node", async () => {
    const leader = await cluster.leader();
    for (const node of cluster.nodes) {
      await open(node);
      await shows("h1", new RegExp(`^${node.name}$`));
      await shows("#state-title", /^Healthy$/);
      await shows("#fact-leader", new RegExp(`^${leader.name}$`));
      for (const [at, member] of cluster.nodes.entries()) {
        const role = member === leader ? "leader" : "follower";
        const row = `#members tr:nth-child(${at + 1})`;
        await shows(row, new RegExp(`^${member.name}[^]*${role}[^]*voter[^]*[^n]reachable[^]*\\d`));
        const link = await page.evaluate(`document.querySelector("${row} a")?.href ?? "none"`);
        expect(link).toBe(member === node ? "none" : `${member.httpUrl}/`);
      }
      await page.until(`document.title.includes("${node.name}: Healthy")`);
      expect(page.said).toEqual([]);
      expect(page.asked.filter((url) => !url.startsWith(node.httpUrl))).toEqual([]);
    }
  });

  test("shows a new leader without a reload, and announces it to screen readers", async () => {
    const [follower] = await cluster.followers();
    if (follower === undefined) throw new Error("there is no follower");
    await open(follower);
    await handOver(cluster, follower);
    await shows("#fact-leader", new RegExp(`^${follower.name}$`));
    await shows("#state-title", /^Healthy$/);
    await shows("#announcer", new RegExp(`${follower.name} leads`));
    await cluster.untilVoters(3);
  });

  test("shows the cursors of the chosen log, and the names of their holders as text", async () => {
    const [node] = await cluster.followers();
    if (node === undefined) throw new Error("there is no follower");
    const headers = { "content-type": "application/json" };
    const send = async (path: string, method: string, body: object): Promise<void> => {
      const url = `${node.httpUrl}/logs/${path}`;
      await until(url, async () => {
        const { status } = await ask(url, { method, headers, body: JSON.stringify(body) });
        return status < 300 ? 1 : undefined;
      });
    };
    await produce(node.httpUrl, "for readers");
    await open(node);
    const isHidden = `document.querySelector("#cursors-card").hidden`;
    await page.until(isHidden);
    const holder = `<img src=x onerror="document.title='owned'"> \u202e${"W".repeat(140)}`;
    await send("default/cursors/mails", "PUT", { offset: 1 });
    await send("default/cursors/bills", "PUT", { offset: 0 });
    await send("default/cursors/bills/claim", "POST", { holder });
    await shows("#cursors", /mails\s+1\s+\d+\s+bills\s+held by <img src=x[^]*\\u202EWWW\S+\s+0\s/);
    await shows("#cursors-title", /^Cursors: 2$/);
    await keep("cursors");
    await open(node, 360, "dark");
    await shows("#cursors", /mails/);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(360);
    expect(await page.evaluate("document.title")).toContain(node.name);
    await keep("cursors-phone");
    for (const name of ["mails", "bills"]) {
      await ask(`${node.httpUrl}/logs/default/cursors/${name}`, { method: "DELETE" });
    }
    await page.until(isHidden);
    expect(page.said).toEqual([]);
  });

  test("shows, reads and appends the records of the chosen log", async () => {
    const [node] = await cluster.followers();
    if (node === undefined) throw new Error("there is no follower");
    await produce(node.httpUrl, "in the default log");
    const url = `${node.httpUrl}/logs/orders`;
    await until("a log", async () =>
      (await ask(url, { method: "PUT" })).status < 300 ? 1 : undefined,
    );
    const headers = { "content-type": "application/json" };
    const body = JSON.stringify({ messages: ["first order", "second order"] });
    await ask(`${(await cluster.leader()).httpUrl}/logs/orders/data`, {
      method: "POST",
      headers,
      body,
    });
    await open(node);
    await shows("#log", /default: \d[^]*orders: 2 records, \d+B/);
    await shows("#records", /in the default log/);
    const choose = async (name: string): Promise<void> => {
      await page.evaluate(`(() => {
        const chooser = document.querySelector("#log");
        chooser.selectedIndex = [...chooser.options].findIndex((one) => one.text.startsWith("${name}:"));
        chooser.dispatchEvent(new Event("change"));
      })()`);
    };
    await choose("orders");
    expect(await shows("#records", /second order[^]*first order/)).not.toContain("default");
    await fill("#message", "third order");
    await click("#append-button");
    await shows("#append-result", /Appended at offset 2/);
    await shows("#records", /third order/);
    await click("#append-result button");
    await shows("#read-result", /third order/);
    await keep("logs");
    await choose("default");
    expect(await shows("#records", /in the default log/)).not.toContain("order");
    expect(await page.text("#append-result")).toBe("");
    const longest = `${node.httpUrl}/logs/${"n".repeat(249)}`;
    await ask(longest, { method: "PUT" });
    await open(node, 360, "dark");
    await shows("#log", /n{249}/);
    await choose("n".repeat(249));
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(360);
    await keep("logs-phone");
    await ask(longest, { method: "DELETE" });
    await choose("orders");
    await shows("#records", /third order/);
    await ask(url, { method: "DELETE" });
    await shows("#records", /in the default log/);
    // The browser reports answers of the deleted log on the console.
    expect(page.said.filter((line) => !line.includes("404"))).toEqual([]);
    expect(page.asked.filter((one) => !one.startsWith(node.httpUrl))).toEqual([]);
  });

  // In each of these views, one text is longer than in the others.
  const roles = ["leader", "follower", "follower alone"];
  test.each(roles)("fits a phone with the longest names, %s", async (role) => {
    const [follower] = await cluster.followers();
    const node = role === "leader" ? await cluster.leader() : follower;
    if (node === undefined) throw new Error("there is no follower");
    await open(node, 360);
    await click("#pause");
    // The page gets an answer in which every name and number is as long as possible.
    const long = `"${"n".repeat(63)}"`;
    await page.evaluate(`(() => {
      const asked = window.fetch;
      window.fetch = async (path, init) => {
        const answer = await asked(path, init);
        if (path !== "cluster") return answer;
        const status = await answer.json();
        status.node.name = ${long};
        for (const member of status.members) {
          Object.assign(member, { name: ${long}, httpAddr: ${long} + ".example:5000" });
          Object.assign(member, { lag: 9007199254740991, lastContactMs: 123456, alive: false });
        }
        Object.assign(status.leader, { name: ${long}, httpAddr: ${long} + ".example:5000" });
        if (${role === "follower alone"}) status.source = "local";
        Object.assign(status, { endOffset: 9007199254740991, term: 9007199254740991 });
        return new Response(JSON.stringify(status));
      };
    })()`);
    await shows("h1", /^n{63}$/);
    await shows("#members", /9007199254740991/);
    const longest = { leader: ".verdict", follower: "#latency-note" }[role] ?? "#members-caption";
    await shows(longest, /n{63}/);
    const overflow = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    const squeezed = `[...document.querySelectorAll(".facts > *")]
      .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)
      .map(({ textContent }) => textContent.trim())`;
    for (const width of [360, 768, 1280]) {
      await page.look({ width, height: 900 });
      await page.until(`matchMedia("(width: ${width}px)").matches`);
      await keep(`long-${role.replace(" ", "-")}-${width}`);
      expect(await page.evaluate(overflow), `at ${width}`).toBe(0);
      expect(await page.evaluate(squeezed), `squeezed at ${width}`).toEqual([]);
    }
  });

  test("appends by keyboard on a follower, shows the record arrive, and reads it", async () => {
    const [follower] = await cluster.followers();
    if (follower === undefined) throw new Error("there is no follower");
    await open(follower);
    await fill("#message", "typed by hand");
    await page.press("Tab");
    await page.press("Tab");
    await page.type("my-key");
    await page.press("Enter");
    const offset = /offset (\d+)/.exec(await shows("#append-result", /^Appended at offset/))?.[1];
    await shows("#records tr:first-child", /my-key\s+typed by hand/);
    await click("#append-result button");
    await shows("#read-result", new RegExp(`${offset}[^]*my-key[^]*typed by hand`));
    await click(`#records button`);
    await shows("#records-note", new RegExp(`^Live\\. Newest at offset ${offset}`));
    expect(page.said).toEqual([]);
    const read = await ask(`${follower.httpUrl}/Data?offset=${offset}`);
    expect(read.body).toMatchObject({ message: "typed by hand", key: "my-key" });
  });

  test("appends JSON as it was typed, and refuses invalid JSON", async () => {
    await open(cluster.node(0));
    await click("[value=json]");
    await fill("#message", '{"a": 9007199254740993');
    await click("#append-button");
    await shows("#message-fault", /^This isn't JSON/);
    expect(await page.evaluate(`document.activeElement.id`)).toBe("message");
    await fill("#message", '{"a": 9007199254740993}');
    await click("#append-button");
    await shows("#append-result", /^Appended at offset/);
    await click("#append-result button");
    await shows("#read-result pre", /^\{"a":9007199254740993\}$/);
    expect(await page.evaluate(`document.querySelector("#message-fault").hidden`)).toBe(true);
  });

  test("reads the previous, next and newest record, and says if one doesn't exist", async () => {
    const node = cluster.node(1);
    const end = (await cluster.untilLevel()) - 1;
    await open(node);
    await fill("#offset", "first");
    await page.press("Enter");
    await shows("#read-fault", /whole number/);
    await fill("#offset", String(end + 1000));
    await page.press("Enter");
    await shows("#read-result", /no record at this offset/);
    await page.until(`document.querySelector("#fact-end").innerText !== "–"`);
    await click("#read-newest");
    await shows("#read-result", new RegExp(`^Offset\\s+${end}\\s`));
    await click("#read-before");
    await shows("#read-result", new RegExp(`^Offset\\s+${end - 1}\\s`));
    await click("#read-after");
    await shows("#read-result", new RegExp(`^Offset\\s+${end}\\s`));
  });

  test("shows a hostile record as text, and still fits a phone", async () => {
    const node = cluster.node(2);
    await post(node.httpUrl, {
      message: hostile,
      key: "<b>".repeat(60),
      headers: { "<i>": "<u>" },
    });
    for (const width of [1280, 360, 320]) {
      await open(node, width, width === 360 ? "dark" : "light");
      await shows("#records tr:first-child", /<script>document\.title[^]*\\u202Egnp\.exe \\u0007/i);
      await click("#records button");
      await shows("#read-result pre", /W{5000}/);
      const overflow =
        "document.documentElement.scrollWidth - document.documentElement.clientWidth";
      expect(await page.evaluate(overflow), `at ${width}`).toBe(0);
      await keep(`hostile-${width}`);
    }
    expect(await page.evaluate("document.title")).not.toContain("owned");
    expect(await page.evaluate(`document.querySelectorAll("main img, main script").length`)).toBe(
      0,
    );
    expect(page.said).toEqual([]);
  });

  test("plots the rate of appends and, on the leader, their latency", async () => {
    const leader = await cluster.leader();
    await open(leader);
    await until("both to be measured", async () => {
      await produce(leader.httpUrl, "to be measured");
      const shown = await Promise.all(
        ["#rate-now", "#p50-now", "#p99-now"].map((id) => page.text(id)),
      );
      return shown.every((text) => /[1-9]/.test(text)) ? true : undefined;
    });
    await page.until(`document.querySelector("#rate-plot .line").getAttribute("d").includes("L")`);
    await page.until(`document.querySelector("#latency-plot .p99").getAttribute("d") !== ""`);
    await click("summary");
    await shows("#value-rows", /^\d\d:\d\d:\d\d\s+[\d.]+\s+[\d.]+ (µs|ms|s)/);
    const label = await page.evaluate(`document.querySelector("#rate-plot svg").ariaLabel`);
    expect(label).toMatch(/records per second/);
    const follower = cluster.nodes.find((node) => node !== leader);
    if (follower === undefined) throw new Error("there is no follower");
    await open(follower);
    await shows("#latency-note", new RegExp(`See ${leader.name}`));
  });

  test("pauses and resumes the records, and shows at most a hundred", async () => {
    const node = cluster.node(0);
    await open(node);
    await page.until(`document.querySelectorAll("#records tr").length > 0`);
    await click("#pause");
    await shows("#records-note", /^Paused/);
    const messages = Array.from({ length: 10_000 }, (_, at) => `record ${at}`);
    await post(node.httpUrl, { messages });
    const end = await cluster.untilLevel();
    await shows("#fact-end", new RegExp(`^${end}$`));
    expect(await page.text("#records")).not.toContain("record 9999");
    await click("#pause");
    await shows("#records tr:first-child", /record 9999$/);
    expect(await page.evaluate(`document.querySelectorAll("#records tr").length`)).toBe(100);
    await shows("#pause", /^Pause$/);
  });

  test("shows only the records with a key", async () => {
    const node = await cluster.leader();
    const headers = { "content-type": "application/json" };
    const settings = { method: "PUT", headers, body: JSON.stringify({ keys: true }) };
    await open(node);
    await fill("#only", "order-7");
    await page.evaluate(`document.querySelector("#only").dispatchEvent(new Event("change"))`);
    await shows("#records-note", /keeps no index by key/);
    expect((await ask(`${node.httpUrl}/logs/default`, settings)).status).toBe(200);
    await post(node.httpUrl, { message: "placed", key: "order-7" });
    await post(node.httpUrl, { message: "other", key: "order-8" });
    await post(node.httpUrl, { message: "paid", key: "order-7" });
    await shows("#records tr:first-child", /order-7\s+paid$/);
    await shows("#records tr:nth-child(2)", /order-7\s+placed$/);
    expect(await page.evaluate(`document.querySelectorAll("#records tr").length`)).toBe(2);
    await page.evaluate(`(() => {
      const only = document.querySelector("#only");
      only.value = "";
      only.dispatchEvent(new Event("change"));
    })()`);
    await shows("#records tr:nth-child(2)", /order-8\s+other$/);
  });

  test("continues after the last record that it showed when its stream breaks", async () => {
    const node = cluster.node(0);
    await open(node);
    await produce(node.httpUrl, "before the break");
    await shows("#records tr:first-child", /before the break$/);
    await node.kill9();
    await shows("#records-note", /^Connecting/);
    const leader = await cluster.leader();
    await produce(leader.httpUrl, "in the break");
    page.asked.length = 0;
    node.restart();
    await shows("#records tr:first-child", /in the break$/);
    await shows("#records tr:nth-child(2)", /before the break$/);
    const streams = page.asked.filter((url) => url.includes("/Data?from="));
    expect(streams.at(-1)).toMatch(/from=\d+&/);
    await cluster.untilVoters(3);
  });

  test("continues near the log's end if the next records have been trimmed", async () => {
    const node = cluster.node(0);
    await open(node);
    await produce(node.httpUrl, "before the trim");
    await shows("#records tr:first-child", /before the trim$/);
    await click("#pause");
    await page.evaluate(`(() => {
      const asked = window.fetch;
      const problem = JSON.stringify({ title: "Trimmed", detail: "The log starts later." });
      window.fetch = async (path, init) =>
        /from=\\d/.test(path) ? new Response(problem, { status: 410 }) : asked(path, init);
    })()`);
    await click("#pause");
    await shows("#records-note", /^Trimmed\. The log starts later\.$/);
    await shows("#records-note", /^Live/);
    await produce(node.httpUrl, "after the trim");
    await shows("#records tr:first-child", /after the trim$/);
  });

  test("shows a record that arrives in many pieces", async () => {
    const node = cluster.node(1);
    await open(node);
    await shows("#records-note", /^Live/);
    await produce(node.httpUrl, "é\n".repeat(200_000));
    await shows("#records tr:first-child", /399400 more characters$/);
  });

  test("appends only once if the answer is lost and the button is pressed again", async () => {
    const [node] = await cluster.followers();
    if (node === undefined) throw new Error("there is no follower");
    await open(node);
    await fill("#message", "sent twice");
    await page.loseNextAnswer("/dashboard/append");
    await click("#append-button");
    await page.answerLost();
    await shows("#append-result", /didn't answer[^]*safe/);
    await click("#append-button");
    await shows("#append-result", /^Already appended at offset \d+/);
    const values = (await readAll(node.httpUrl)).map(({ message }) => message);
    expect(values.filter((value) => value === "sent twice")).toHaveLength(1);
  });
});

describe("accessibility", () => {
  test.each(["light", "dark"] as const)(
    "text has the contrast of WCAG level AA, %s",
    async (scheme) => {
      await open(cluster.node(0), 1280, scheme);
      await fill("#message", "seen");
      await click("#append-button");
      await shows("#append-result", /^Appended/);
      await click("#append-result button");
      await shows("#read-result pre", /seen/);
      expect(await page.evaluate(contrastFaults)).toEqual([]);
      await page.evaluate(`document.documentElement.classList.add("stale")`);
      await page.evaluate(`document.querySelector("#banner").hidden = false`);
      expect(await page.evaluate(contrastFaults)).toEqual([]);
    },
  );

  test("every control, table, image and region has a name", async () => {
    await open(cluster.node(0));
    await page.until(`document.querySelectorAll("#records tr").length > 0`);
    const nodes = await page.accessible();
    const named = [
      "button",
      "textbox",
      "link",
      "radio",
      "table",
      "image",
      "img",
      "region",
      "group",
    ];
    expect(nodes.filter(({ role, name }) => named.includes(role) && name === "")).toEqual([]);
    const roles = new Set(nodes.map(({ role }) => role));
    for (const role of ["banner", "main", "contentinfo", "table", "columnheader", "rowheader"]) {
      expect([...roles]).toContain(role);
    }
    const headings = nodes.filter(({ role }) => role === "heading").map(({ name }) => name);
    expect(headings).toEqual(expect.arrayContaining(["n1", "Members", "Append", "Read"]));
    expect(await page.evaluate("document.documentElement.lang")).toBe("en");
  });

  test("the keyboard reaches every control, and the focus is visible", async () => {
    await open(cluster.node(0));
    await page.until(`document.querySelectorAll("#records tr").length > 0`);
    await click("#pause");
    await page.evaluate("document.activeElement.blur(), scrollTo(0, 0)");
    const wanted = new Set(["pause", "scroller", "message", "key", "append-button", "offset"]);
    for (const id of ["read-before", "read-after", "read-newest"]) wanted.add(id);
    for (let pressed = 0; pressed < 200 && wanted.size > 0; pressed += 1) {
      await page.press("Tab");
      const [id, outline] = (await page.evaluate(
        `[document.activeElement.id, getComputedStyle(document.activeElement).outlineStyle]`,
      )) as [string, string];
      expect(outline, id).not.toBe("none");
      wanted.delete(id);
    }
    expect([...wanted]).toEqual([]);
  });

  test("the second link skips to the form for appending", async () => {
    await open(cluster.node(0));
    await page.evaluate("document.activeElement.blur(), scrollTo(0, 0)");
    for (const key of ["Tab", "Tab", "Enter"] as const) await page.press(key);
    await page.until(`document.activeElement.id === "message"`);
  });

  test("nothing moves if the reader prefers reduced motion", async () => {
    const moving = `document.getAnimations().length +
      [...document.querySelectorAll("*")].filter((element) => {
        const { animationName, transitionDuration } = getComputedStyle(element);
        return animationName !== "none" || parseFloat(transitionDuration) > 0;
      }).length`;
    await open(cluster.node(0));
    await page.until(`document.querySelectorAll("#records tr").length > 0`);
    expect(await page.evaluate(moving)).toBeGreaterThan(0);
    await page.look({ width: 1280, height: 900, isReducedMotion: true });
    expect(await page.evaluate(moving)).toBe(0);
  });
});

describe("during a failure", () => {
  test("shows that there is no leader, still reads, and recovers without a reload", async () => {
    const survivor = cluster.node(0);
    const others = cluster.nodes.filter((node) => node !== survivor);
    await open(survivor, 360);
    await page.until(`document.querySelectorAll("#records tr").length > 0`);
    await Promise.all(others.map(async (node) => node.kill9()));
    try {
      await shows("#state-title", /^No (leader|quorum)/);
      await shows("#fact-writes", /^refused$/);
      await shows("#members-caption", /n1/);
      await shows("#members tr:nth-child(2)", /unreachable[^]*unknown$/);
      await fill("#message", "refused");
      await click("#append-button");
      await shows("#append-result", /Nothing was appended\.$/);
      await fill("#offset", "0");
      await page.press("Enter");
      await shows("#read-result", /^Offset\s+0\s/);
      await shows("#announcer", /No (leader|quorum)/);
      await keep("no-leader-360");
    } finally {
      for (const node of others) node.restart();
    }
    await cluster.untilVoters(3);
    await shows("#state-title", /^Healthy$/);
    await click("#append-button");
    await shows("#append-result", /^Appended at offset/);
    await shows("#records tr:first-child", /refused$/);
  });

  test("shows that its node is gone, marks old data, and recovers without a reload", async () => {
    const node = cluster.node(1);
    await open(node);
    await page.until(`document.querySelectorAll("#records tr").length > 0`);
    await node.kill9();
    try {
      await shows("#banner", /Connection lost\.[^]*This page shows data from \d\d:\d\d:\d\d/);
      await shows("#freshness", /^As of/);
      await shows("#records-note", /^Connecting/);
      expect(await page.evaluate("document.title")).toMatch(/^No answer/);
      expect(await page.evaluate(`document.documentElement.className`)).toBe("stale");
      await fill("#message", "never arrives");
      await click("#append-button");
      await shows("#append-result", /^The node didn't answer/);
      await keep("lost-1280");
    } finally {
      node.restart();
    }
    await cluster.untilVoters(3);
    await click("#retry");
    await shows("#freshness", /^Live$/);
    await page.until(`document.querySelector("#banner").hidden`);
    expect(await page.evaluate(`document.documentElement.className`)).toBe("");
    const result = await produce(node.httpUrl, "after all");
    expect(result.kind).toBe("acknowledged");
    await shows("#records tr:first-child", /after all$/);
  });
});

describe("on a node that needs a token", () => {
  const guarded = new TestCluster();
  let node: NodeProcess;

  beforeAll(async () => {
    if (chromium === undefined) return;
    const file = join(guarded.directory, "access.json");
    writeFileSync(file, JSON.stringify(accessContent));
    node = await guarded.prepare(["--access-file", file]);
    node.start();
    await until("the node to be ready", async () =>
      (await fetch(`${node.httpUrl}/readyz`)).ok ? true : undefined,
    );
  });

  afterAll(async () => guarded.close());

  beforeEach(async () => {
    await page.look({ width: 1280, height: 900 });
    await page.goto(`${node.httpUrl}/`);
    await page.evaluate("sessionStorage.clear()");
    await page.goto(`${node.httpUrl}/`);
    await page.until(`document.activeElement.id === "token"`);
  });

  async function show(token: string): Promise<void> {
    await fill("#token", token);
    await page.press("Enter");
  }

  /** Appends a record without the page, with a token that may write. */
  async function append(message: string): Promise<void> {
    const headers = { ...bearer("write"), "content-type": "text/plain" };
    const { status } = await fetch(`${node.httpUrl}/Data`, {
      method: "POST",
      headers,
      body: message,
    });
    expect(status).toBe(201);
  }

  const isShown = (selector: string): string =>
    `(document.querySelector("${selector}")?.getClientRects().length > 0)`;

  test("asks for a token, shows no errors, and sends the node nothing else", async () => {
    await shows("h1", /^n1$/);
    for (const hidden of ["#banner", ".state", "#records-card", "#append", "#forget"]) {
      expect(await page.evaluate(isShown(hidden)), hidden).toBe(false);
    }
    page.asked.length = 0;
    await page.evaluate(`document.dispatchEvent(new Event("visibilitychange"))`);
    // This is longer than the page waits between two requests or two streams.
    await page.evaluate("new Promise((resolve) => setTimeout(resolve, 2500))");
    expect(page.asked).toEqual([]);
    const named = await page.accessible();
    const field = named.find(({ role }) => role === "textbox");
    expect(field?.name).toBe("Token");
    expect(await page.evaluate(`document.querySelector("#token").type`)).toBe("password");
  });

  test.each(["light", "dark"] as const)(
    "says that a token is wrong, and asks again, %s",
    async (scheme) => {
      await page.look({ width: 360, height: 740, scheme });
      await keep(`token-360-${scheme}`);
      for (const wrong of ["not-a-token-of-the-file", "пароль ☃"]) {
        await show(wrong);
        await shows("#token-fault", /doesn't accept/);
        await page.until(`document.activeElement.id === "token"`);
        expect(await page.evaluate(`document.querySelector("#token").value`)).toBe("");
        expect(await page.evaluate("sessionStorage.length")).toBe(0);
      }
      expect(await page.evaluate(contrastFaults)).toEqual([]);
      const overflow =
        "document.documentElement.scrollWidth - document.documentElement.clientWidth";
      expect(await page.evaluate(overflow)).toBe(0);
      await keep(`token-wrong-360-${scheme}`);
    },
  );

  test("shows the cluster and live records with a token that may only read", async () => {
    await show(tokenOf("read"));
    await shows("#state-title", /^Healthy$/);
    await shows("#members", /^n1[^]*leader/);
    await append("seen live");
    await shows("#records tr:first-child", /seen live$/);
    await fill("#message", "not allowed");
    await click("#append-button");
    await shows("#append-result", /may read, but not append\. Nothing was appended\.$/);
    expect(await page.evaluate(isShown("#access"))).toBe(false);
    await keep("token-read-1280");
    await page.look({ width: 360, height: 740, scheme: "dark" });
    await page.until(`matchMedia("(width: 360px)").matches`);
    await keep("token-read-360-dark");
  });

  test("keeps the token for the tab and its links until the reader forgets it", async () => {
    await show(tokenOf("write"));
    await shows("#state-title", /^Healthy$/);
    await fill("#message", "with the right");
    await click("#append-button");
    await shows("#append-result", /^Appended at offset/);
    await page.goto(`${node.httpUrl}/`);
    await shows("#state-title", /^Healthy$/);
    await click("footer a");
    await shows("body", /"clusterId"/);
    await page.goto(`${node.httpUrl}/`);
    await page.until(isShown("#forget"));
    await click("#forget");
    await page.until(`document.activeElement.id === "token"`);
    expect(await page.evaluate("sessionStorage.length")).toBe(0);
    expect(await page.evaluate(isShown("#forget"))).toBe(false);
    expect(await page.text("#records")).toBe("");
  });
});
