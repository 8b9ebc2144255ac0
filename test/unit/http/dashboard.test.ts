/**
 * The dashboard as it is served: its headers, its files, and how it computes numbers and texts.
 * test/e2e/dashboard tests it in a browser.
 */
import { execFile } from "node:child_process";
import { request } from "node:http";
import { join } from "node:path";
import { promisify } from "node:util";
import { gzipSync } from "node:zlib";

import { describe, expect, test } from "vitest";

import { assetsModule } from "../../../scripts/codegen/dashboard.ts";
import type { ClusterStatus } from "../../../src/common/api/cluster-status.ts";
import { queueDefaults } from "../../../src/common/api/queues/settings.ts";
import { dashboardOf, healthOf } from "../../../src/dashboard/data/cluster-health.ts";
import { logRows, queueConcerns } from "../../../src/dashboard/data/concerns.ts";
import { unreadAt } from "../../../src/service/cursors/unread.ts";
import { dashboardAssets } from "../../../src/gen/dashboard-assets.ts";
import { formatted, pageOf, recordOf, visible } from "../../../src/dashboard/data/record-text.ts";
import {
  latencyOf,
  niceAbove,
  percentile,
  rateOf,
  stepsOf,
  withPoint,
} from "../../../src/dashboard/data/samples.ts";
import type { Point } from "../../../src/dashboard/data/samples.ts";
import { Access } from "../../../src/security/access.ts";
import { filesUnder, read, root } from "../../repo/tidy/tree.ts";
import { accessContent, bearer } from "../../support/security/tokens.ts";
import { call, expectProblem, jsonOf, post, startGateway } from "./harness.ts";

const sources = filesUnder("src/dashboard").filter((path) => !path.endsWith(".json"));
const page = dashboardAssets["index.html"] ?? "";

describe("the dashboard's files", () => {
  test("are up to date; if not, run `npm run build`", async () => {
    expect(read("src/gen/dashboard-assets.ts") === (await assetsModule())).toBe(true);
  });

  test("have scripts that pass type checks", { timeout: 120_000 }, async () => {
    const compiler = join(root, "node_modules/@typescript/native/bin/tsc");
    const options = [compiler, "-p", join(root, "src/dashboard/tsconfig.json")];
    await promisify(execFile)(process.execPath, options);
  });

  test("have at most 100 kB together, compressed", () => {
    const bytes = Object.values(dashboardAssets).map((text) => gzipSync(text).length);
    expect(bytes.reduce((sum, length) => sum + length)).toBeLessThanOrEqual(100_000);
  });

  test("name no other server", () => {
    const names = /(?:https?:)?\/\/[a-z0-9-]+\.[a-z]|@import|\burl\(/i;
    const known = /"http:\/\/www\.w3\.org\/(2000\/svg|1999\/xhtml|1998\/Math\/MathML)"/g;
    for (const [name, text] of Object.entries(dashboardAssets)) {
      expect(text.replace(known, ""), name).not.toMatch(names);
    }
  });

  test("have no script or style inside the page", () => {
    expect(page).not.toMatch(/<style|\sstyle=|\son[a-z]+=|javascript:/i);
    const scripts = [...page.matchAll(/<script([^>]*)>([\s\S]*?)<\/script>/g)];
    expect(scripts.map(([, , body]) => body)).toEqual([""]);
  });

  test("never insert markup, and store nothing except the tab's token", () => {
    const markup = /innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\b|new Function/i;
    const kept = /cookie|localStorage|indexedDB|caches\b/i;
    for (const path of sources) expect(read(path), path).not.toMatch(markup);
    for (const path of sources) expect(read(path), path).not.toMatch(kept);
    const inTab = sources.filter((path) => /sessionStorage/i.test(read(path)));
    expect(inTab).toEqual(["src/dashboard/data/requests.ts"]);
  });
});

describe("GET /", () => {
  test("returns the page, and every file that it names exists", async () => {
    const gateway = await startGateway();
    const response = await call(gateway, "/");
    expect(response.status).toBe(200);
    expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
    const html = await response.text();
    expect(html).toBe(page);
    const named = [...html.matchAll(/(?:src|href)="(dashboard\/[^"]+)"/g)].map(([, path]) => path);
    expect(named.length).toBeGreaterThan(2);
    for (const path of named) {
      const file = await call(gateway, `/${path}`);
      expect(file.status, path).toBe(200);
      expect(file.headers.get("content-type")).not.toContain("octet-stream");
      expect(file.headers.get("content-security-policy")).toContain("default-src 'none'");
    }
  });

  test("allows scripts and data only from the same node", async () => {
    const { headers } = await call(await startGateway(), "/");
    const policy = (headers.get("content-security-policy") ?? "").split("; ");
    for (const rule of [
      "default-src 'none'",
      "script-src 'self'",
      "style-src 'self'",
      "connect-src 'self'",
      "frame-ancestors 'none'",
      "require-trusted-types-for 'script'",
    ]) {
      expect(policy).toContain(rule);
    }
    expect(headers.get("content-security-policy")).not.toMatch(/unsafe|\*|https?:|data:/);
    expect(headers.get("x-content-type-options")).toBe("nosniff");
    expect(headers.get("referrer-policy")).toBe("no-referrer");
    expect(headers.get("set-cookie")).toBeNull();
  });

  test("returns 304 to a client that sends the current tag", async () => {
    const gateway = await startGateway();
    for (const path of ["/", "/dashboard/main.js"]) {
      const { headers } = await call(gateway, path);
      const tag = headers.get("etag") ?? "";
      expect(tag).toMatch(/^"[\w-]{43}"$/);
      expect(headers.get("cache-control")).toBe("no-cache");
      const again = await call(gateway, path, { headers: { "if-none-match": `"x", ${tag}` } });
      expect(again.status).toBe(304);
      expect(again.headers.get("etag")).toBe(tag);
      expect(await again.text()).toBe("");
      const other = await call(gateway, path, { headers: { "if-none-match": '"x"' } });
      expect(other.status).toBe(200);
      const head = await call(gateway, path, { method: "HEAD" });
      expect(Number(head.headers.get("content-length"))).toBeGreaterThan(300);
      expect(await head.text()).toBe("");
    }
  });

  test("compresses a file only for a client that accepts gzip", async () => {
    const gateway = await startGateway();
    const tags = new Set<string | null>();
    for (const accepted of ["br, gzip;q=0.5", "identity", "gzip;q=0, br"]) {
      const headers = { "accept-encoding": accepted };
      const answer = await call(gateway, "/dashboard/main.js", { headers });
      expect(answer.headers.get("content-encoding")).toBe(accepted.includes("0.5") ? "gzip" : null);
      expect(answer.headers.get("vary")).toContain("Accept-Encoding");
      expect(await answer.text()).toBe(dashboardAssets["main.js"]);
      tags.add(answer.headers.get("etag"));
    }
    expect(tags.size).toBe(2);
  });

  test("returns 404 for other files", async () => {
    const gateway = await startGateway();
    for (const name of ["index.html", "tsconfig.json", "__proto__", "..%2Fgateway.js", "x.js"]) {
      await expectProblem(await call(gateway, `/dashboard/${name}`), 404, "not-found");
    }
    const wrong = await call(gateway, "/", { method: "POST" });
    await expectProblem(wrong, 405, "method-not-allowed");
    const asked = await call(gateway, "/dashboard/append");
    expect(asked.headers.get("allow")).toBe("POST");
  });
});

test("GET /logs/{name}/rights says why a caller may not write or administer", async () => {
  const limited = { name: "shop", right: "write", token: "shop-token-for-tests", logs: ["shop*"] };
  const access = new Access({ tokens: [...accessContent.tokens, limited] });
  const gateway = await startGateway({}, undefined, access);
  const ask = async (log: string, headers: Record<string, string>): Promise<Response> =>
    call(gateway, `/logs/${log}/rights`, { headers });
  const allowed = { canWrite: true, reason: null, canAdminister: true, adminReason: null };
  const writes = {
    ...allowed,
    canAdminister: false,
    adminReason: expect.stringContaining("append, but not"),
  };
  expect(await jsonOf(await ask("default", bearer("admin")))).toEqual(allowed);
  expect(await jsonOf(await ask("default", bearer("write")))).toEqual(writes);
  expect(await jsonOf(await ask("default", bearer("read")))).toEqual({
    canWrite: false,
    reason: "The token of reads may read, but not append.",
    canAdminister: false,
    adminReason: expect.stringContaining("may read, but not"),
  });
  const shop = { authorization: `Bearer ${limited.token}` };
  expect(await jsonOf(await ask("shop-1", shop))).toEqual(writes);
  expect(await jsonOf(await call(gateway, "/dashboard/rights", { headers: shop }))).toEqual(writes);
  await expectProblem(await ask("default", shop), 403, "permission-denied");
  expect(await jsonOf(await call(await startGateway(), "/logs/any/rights"))).toEqual(allowed);
});

describe("POST /dashboard/append", () => {
  test("appends as POST /Data does", async () => {
    const gateway = await startGateway();
    const headers = { "content-type": "application/json", "idempotency-key": "k" };
    const send = async (body: string): Promise<Response> =>
      await call(gateway, "/dashboard/append", { method: "POST", headers, body });
    const first = await send('{"message":9007199254740993,"key":"k"}');
    expect(first.status).toBe(201);
    expect(await jsonOf(first)).toMatchObject({ offset: 0 });
    expect(await jsonOf(await send('{"message":1}'))).toMatchObject({ offset: 0, duplicate: true });
    expect(await (await call(gateway, "/Data?offset=0")).text()).toContain("9007199254740993");
    await expectProblem(await send("{"), 400, "invalid-request");
    expect((await post(gateway, { message: "by the other path" })).status).toBe(201);
  });

  test("relays to the leader, unlike POST /Data", async () => {
    const gateway = await startGateway();
    const headers = { "content-type": "application/json" };
    const body = '{"message":1,"w":"all"}';
    await call(gateway, "/dashboard/append", { method: "POST", headers, body });
    await post(gateway, { message: 1 });
    const [fromDashboard, fromData] = gateway.node.terms;
    expect(fromDashboard?.relay).toBe(true);
    expect(fromDashboard?.signal).toBeInstanceOf(AbortSignal);
    expect(fromData).toEqual({ relay: false });
  });

  test("refuses web pages from another origin", async () => {
    const gateway = await startGateway();
    const statusFrom = async (origin: string): Promise<number> =>
      await new Promise((resolve, reject) => {
        const headers = { origin, "content-type": "text/plain" };
        const url = `${gateway.url}/dashboard/append`;
        const sent = request(url, { method: "POST", headers }, (answer) => {
          answer.resume();
          resolve(answer.statusCode ?? 0);
        });
        sent.on("error", reject).end("x");
      });
    expect(await statusFrom("http://evil.example")).toBe(403);
    expect(await statusFrom("null")).toBe(403);
    expect(gateway.node.endOffset).toBe(0);
    expect(await statusFrom(gateway.url)).toBe(201);
  });
});

describe("the plots", () => {
  const metrics = (counts: readonly number[]): string =>
    ["0.001", "0.01", "+Inf"]
      .map((le, at) => `proglog_append_seconds_bucket{le="${le}",outcome="applied"} ${counts[at]}`)
      .concat(
        'proglog_append_seconds_bucket{le="0.001",outcome="no-leader"} 77',
        'proglog_append_seconds_sum{outcome="applied"} 9',
      )
      .join("\n");

  test("show the latencies of the appends that were acknowledged between two scrapes", () => {
    const before = latencyOf(metrics([5, 5, 5]));
    const after = latencyOf(metrics([15, 25, 25]));
    expect(before).toEqual({ bounds: [0.001, 0.01, Infinity], counts: [5, 5, 5] });
    expect(percentile(before, after, 0.5)).toBeCloseTo(0.001);
    expect(percentile(before, after, 0.75)).toBeCloseTo(0.0055);
    expect(percentile(before, after, 1)).toBeCloseTo(0.01);
    const slow = latencyOf(metrics([5, 5, 6]));
    expect(
      percentile(before, slow, 0.5),
      "latencies above all bounds count as the last bound",
    ).toBe(0.01);
  });

  test("have a gap if the node was idle, restarted or didn't answer", () => {
    const some = latencyOf(metrics([5, 5, 5]));
    expect(percentile(some, some, 0.5)).toBeNull();
    expect(percentile(some, latencyOf(metrics([1, 1, 1])), 0.5)).toBeNull();
    expect(percentile(undefined, some, 0.5)).toBeNull();
    expect([rateOf(20, 1000), rateOf(4970, 59_000), rateOf(-5000, 1000), rateOf(1, 0)]).toEqual([
      20,
      null,
      null,
      null,
    ]);
    const points = withPoint([{ atMs: 0, values: [1] }], { atMs: 60_000, values: [2] });
    expect(points.map(({ values }) => values)).toEqual([[1], [null], [2]]);
  });

  test("keep the last five minutes", () => {
    let points: Point[] = [];
    for (let at = 0; at < 1000; at += 1)
      points = withPoint(points, { atMs: at * 1000, values: [at, null] });
    expect(points.length).toBe(301);
    const steps = stepsOf(points, 10_000);
    expect(steps.length).toBe(31);
    expect(steps[0]).toEqual({ atMs: 990_000, values: [994.5, null] });
  });

  test("have a scale that ends at a round number above all values", () => {
    expect([0, 0.3, 1, 1.1, 20, 21, 5001].map((value) => niceAbove(value))).toEqual([
      1, 0.5, 1, 2, 20, 50, 10_000,
    ]);
  });
});

describe("a shown record", () => {
  test("keeps the digits of JSON numbers", async () => {
    const gateway = await startGateway();
    const message = '{"a":9007199254740993,"b":[1.0,1e400],"message":"x","key":","}';
    const headers = '{"message":"y","z":"\\",\\"key\\":\\""}';
    await post(gateway, `{"message":${message},"key":"k\\"\\u2028","headers":${headers}}`);
    await post(gateway, '{"message":"9007199254740993"}');
    await post(gateway, '{"message":[9007199254740993]}');
    const shown = async (offset: number): Promise<unknown> =>
      recordOf(await (await call(gateway, `/Data?offset=${String(offset)}`)).text());
    expect(await shown(0)).toMatchObject({ offset: 0, message, form: "JSON", key: 'k"\u2028' });
    expect(await shown(0)).toMatchObject({ headers: JSON.parse(headers) });
    expect(await shown(1)).toMatchObject({ message: "9007199254740993", form: "text" });
    expect(await shown(2)).toMatchObject({ message: "[9007199254740993]", form: "JSON" });
    await call(gateway, "/Data", {
      method: "POST",
      headers: { "content-type": "image/png" },
      body: new Uint8Array([255, 0]),
    });
    expect(await shown(3)).toMatchObject({ message: "/wA=", form: "bytes" });
    const { records } = pageOf(await (await call(gateway, "/Data")).text());
    expect(records).toEqual(await Promise.all([0, 1, 2, 3].map(shown)));
  });

  test("is indented if it is JSON, with every token as it was", () => {
    const pieces = formatted('{"b":[1.0,{}], "b":"}\\"", "1":[]}') ?? [];
    expect(pieces.map(({ text }) => text).join("")).toBe(
      '{\n  "b": [\n    1.0,\n    {}\n  ],\n  "b": "}\\"",\n  "1": []\n}',
    );
    expect(formatted("{no JSON}")).toBeUndefined();
  });

  test("has escapes for invisible characters and for those that change the direction", () => {
    expect(visible("a\u0000b\u202egnp\u200b\ufeff\t\n\u{1f600}é")).toBe(
      "a\\u0000b\\u202Egnp\\u200B\\uFEFF\t\n\u{1f600}é",
    );
    expect(visible("\ud83dx\ude00")).toBe("\\uD83Dx\\uDE00");
    expect(visible("abcdef", 3)).toBe("abc");
  });
});

describe("the state of the cluster", () => {
  const member = { id: "a", name: "n1", alive: true };
  const healthy = {
    node: { id: "a", name: "n1" },
    leader: { id: "a", name: "n1", httpAddr: "h:1" },
    quorum: true,
    readOnly: false,
    source: "leader",
    members: [member, { id: "b", name: "n2", alive: true }],
  };
  test.each([
    ["Healthy", "good", {}],
    ["No leader, no quorum", "bad", { leader: null, quorum: false, readOnly: true }],
    ["No leader", "bad", { leader: null }],
    ["No quorum", "bad", { quorum: false, readOnly: true }],
    ["Read-only", "bad", { readOnly: true }],
    [
      "The leader doesn't answer",
      "warn",
      { source: "local", leader: { id: "b", name: "n2", httpAddr: "" } },
    ],
    ["1 of 2 unreachable", "warn", { members: [member, { id: "b", name: "n2", alive: false }] }],
    ["Healthy", "good", { members: [{ ...member, fitness: "fit" }] }],
    ["1 of 1 unfit", "warn", { members: [{ ...member, fitness: "writes-stuck" }] }],
  ])("is shown as %s", (title, tone, change) => {
    expect(healthOf({ ...healthy, ...change } as unknown as ClusterStatus)).toMatchObject({
      title,
      tone,
    });
  });

  test.each([
    ["address", "h:2", "n1 (h:1) leads"],
    ["id, if they share the address too", "h:1", "n1 (a) leads"],
  ])("tells members with one name apart by %s", (_by, rpcAddr, text) => {
    const members = [
      { ...member, rpcAddr: "h:1" },
      { ...member, id: "b", rpcAddr },
    ];
    expect(healthOf({ ...healthy, members } as unknown as ClusterStatus).text).toContain(text);
  });

  test("has links only to addresses that are a host and a port", () => {
    const plain = { protocol: "http:" };
    expect(dashboardOf("10.0.0.1:5000", plain)).toBe("http://10.0.0.1:5000/#/cluster");
    expect(dashboardOf("[::1]:5000", { protocol: "https:" })).toBe("https://[::1]:5000/#/cluster");
    for (const address of ["", "a", "a@b:1", "a/b:1", "javascript:1//:1", "a:1/x", "a b:1"]) {
      expect(dashboardOf(address, plain), address).toBeUndefined();
    }
  });
});

describe("what needs attention", () => {
  const counts = { waiting: 0, active: 0, delayed: 0, dead: 0, done: 0, skipped: 0, oldestMs: 0 };
  const queue = { ...queueDefaults, ...counts, log: "a", name: "q", id: 1, workers: [] };
  const workers = [{ name: "w", active: 1 }];

  test.each([
    [{ waiting: 5, workers, oldestMs: 59_000 }, []],
    [{ waiting: 5, workers, oldestMs: 180_000 }, ["Jobs wait 3 min"]],
    [{ waiting: 5 }, ["No workers"]],
    [{ waiting: 5, paused: true, dead: 1, skipped: 2 }, ["1 dead job", "2 skipped jobs", "Paused"]],
  ])("in a queue with %j is %j", (change, texts) => {
    expect(queueConcerns({ ...queue, ...change }).map(({ text }) => text)).toEqual(texts);
  });

  test("in a log covers all of its queues", () => {
    const sizes = { bytes: 0, retentionBytes: 0, retentionMs: 0, rate: null };
    const log = { name: "a", id: 1, startOffset: 0, endOffset: 1000, ...sizes };
    const changes = [
      { dead: 1 },
      { paused: true },
      { dead: 500, skipped: 5, erased: 3 },
      { paused: true },
    ];
    const queues = changes.map((change) => ({ ...queue, ...change }));
    const texts = logRows([log], [], queues)[0]?.concerns.map(({ text }) => text);
    expect(texts).toEqual(["501 dead jobs", "2 skipped jobs", "Paused"]);
  });

  test.each([
    [901, null, []],
    [900, null, ["Consumer behind"]],
    [900, 21, []],
    [500, 20, ["Consumer behind"]],
    [499, null, ["Unread records deleted"]],
  ])(
    "in a log from 500 to 1000 with its slowest reader at %i and the rate %s is %j",
    (slowest, rate, texts) => {
      const sizes = { bytes: 0, retentionBytes: 0, retentionMs: 0, rate };
      const log = { name: "a", id: 1, startOffset: 500, endOffset: 1000, ...sizes };
      const cursor = { log: "a", id: 1, holder: null, epoch: 0, movedAt: "" };
      const cursors = [999, slowest].map((offset) => ({
        ...cursor,
        name: `c${offset}`,
        offset,
        ...unreadAt(offset, log),
      }));
      const [row] = logRows([log], cursors, [{ ...queue, log: "other", dead: 1 }]);
      expect(row?.slowest?.offset).toBe(slowest);
      expect(row?.concerns.map(({ text }) => text)).toEqual(texts);
    },
  );
});
