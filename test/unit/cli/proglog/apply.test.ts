/** `proglog apply` and `proglog describe` on simulated clusters. */
import { Readable } from "node:stream";

import { expect, onTestFinished, test } from "vitest";

import { json, JsonValue, ProglogError } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { intercept } from "../../client/core/apply-world.ts";
import { runWith } from "./run-with.ts";

async function start() {
  const cluster = await TestCluster.start({ nodes: 1 });
  onTestFinished(async () => cluster.close());
  const run = async (
    line: string,
    input: string | Buffer = "",
    parts: Parameters<typeof runWith>[2] = {},
  ) =>
    runWith({}, line.split(" "), {
      connect: async () => cluster.client(),
      stdin: Readable.from([Buffer.from(input)]),
      ...parts,
    });
  return { client: cluster.client(), run, cluster };
}

test.each(["describe", "describe --json"])(
  "%s fits its cluster, and makes an equal one",
  async (line) => {
    const [source, empty] = [await start(), await start()];
    const { client } = source;
    await client.createLog("default", { retentionMs: 90_001, retentionBytes: 2 ** 53 - 1 });
    await client.createLog("007", { compact: true, tombstoneMs: 0, localBytes: 2 ** 30 });
    const log = client.log("__proto__", { create: { keys: true } });
    await log.produce("old");
    await log.queue("constructor", { paused: true, only: "newest", priorities: true }).status();
    await client.queue("null", { events: log }).status();
    const texts = ["", "7d", "null", " a\r\n\n", "\ufeff\0\u001b\u0085é", "# a: b"];
    const others = [
      Uint8Array.of(255),
      json("a"),
      json(null),
      new JsonValue("12345678901234567891"),
    ];
    for (const [at, value] of [...texts, ...others, { ["__proto__"]: [], "<<": 1e21 }].entries()) {
      const options = {
        key: "",
        headers: { "proglog-attempts": "x", waitMs: "1" },
        backoffMs: 1000,
      };
      await log.schedule(`s${at}`, at % 2 ? { cron: "@daily" } : { everyMs: 36e5 }, value, options);
    }
    const { printed, complaints } = await source.run(line);
    expect(complaints).toEqual([expect.stringContaining("is paused")]);
    expect(printed).not.toMatch(/paused"?: false/);
    expect(await source.run("apply - --json", printed)).toMatchObject({ code: 0, printed: "[]\n" });
    expect(await empty.run("apply -", printed)).toMatchObject({ code: 0, complaints: [] });
    expect((await empty.run(line)).printed).toBe(printed);
  },
);

test("a file may have a byte-order mark, CRLF and UTF-16", async () => {
  const { run } = await start();
  const text = "\ufefflogs:\r\n  007:\r\n    retentionBytes: 1GiB\r\n    queues:\r\n      q:\r\n";
  for (const input of [text, Buffer.from(text, "utf16le"), Buffer.from(text, "utf16le").swap16()]) {
    const { printed } = await run("apply - --dry-run", input);
    expect(printed).toBe("create log 007\n  retentionBytes: 1GiB\ncreate queue q of log 007\n");
  }
});

test("many logs can share their settings", async () => {
  const { run } = await start();
  const others = Array.from({ length: 110 }, (_, at) => `a${at}: { keys: false, <<: *usual }`);
  const file = `logs: { a: &usual { keys: true, retentionMs: 1d }, ${others.join()} }`;
  const { printed } = await run("apply - --dry-run", file);
  expect(printed).toContain("log a109\n  keys: false\n  retentionMs: 1d\n");
});

test("a dangerous change is shown, and needs --force", async () => {
  const { run } = await start();
  await run("logs create a");
  const file = "logs: { a: { retentionMs: 1w } }";
  expect((await run("apply - --dry-run", file)).printed).toContain("no limit -> 7d\n  danger");
  expect(await run("apply -", file)).toMatchObject({
    code: 1,
    complaints: [expect.stringContaining("--force")],
  });
  expect((await run("apply - --force", file)).code).toBe(0);
});

test("an unlisted queue gets a warning, and --prune deletes it", async () => {
  const { client, run } = await start();
  await run("apply -", "logs: { a: { queues: { q: { leaseMs: 1s } } } }");
  const file = "logs: { a: { queues: {} } }";
  expect((await run("apply -", file)).complaints[0]).toMatch(/1 queue \(q\).* --prune/);
  for (const line of ["apply - --prune --dry-run", "apply - --prune"])
    expect((await run(line, file)).printed).toBe("delete queue q of log a\n  leaseMs: 1s\n");
  expect(await client.log("a").queues()).toEqual([]);
});

test.each([
  ["a signal", 130],
  ["a failure", 3],
])("after %s, apply lists exactly what it has changed", async (cause, code) => {
  const { client, run, cluster } = await start();
  const own = cluster.client();
  let count = 0;
  const asked = new Promise<"SIGINT">((resolve) => {
    intercept(own, async (name, send) => {
      if (name !== "putLog" || ++count !== 3) return send();
      if (cause === "a failure") throw new ProglogError("too-many-logs", "Full.");
      resolve("SIGINT");
      return send();
    });
  });
  const file = `logs: { ${Array.from({ length: 50 }, (_, at) => `a${10 + at}: {}`).join()} }`;
  const ended = await run("apply - --json", file, {
    connect: async () => own,
    listenForStop: () => ({ asked, forced: new Promise<never>(() => undefined) }),
  });
  const made = await client.logs({ prefix: "a" });
  expect(made.length).toBeLessThan(50);
  expect(JSON.parse(ended.printed)).toMatchObject(made.map(({ name }) => ({ log: name })));
  expect([ended.code, ended.complaints[0]]).toEqual([
    code,
    `Stopped after ${made.length} of 50 changes.`,
  ]);
});

test("describe warns if an empty cluster would refuse its output", async () => {
  const { client, run } = await start();
  await run("apply -", "logs: { gone: { keys: true }, a: { queues: { q: { events: gone } } } }");
  await client.deleteLog("gone");
  expect((await run("describe")).complaints).toEqual([
    expect.stringContaining("logs.a.queues.q: events names the log gone"),
  ]);
});

test("a mistake in the file is a usage error", async () => {
  const { run } = await start();
  for (const [input, message] of [
    ["", "needs the field logs"],
    ["logs:\n  a:\n  a:", "duplicate key at line"],
    ["logs: { a: { queues: { q: { atempts: 1 } } } }", "logs.a.queues.q.atempts"],
    ["logs: {}\n---\nlogs: {}", "second document at line 2"],
    ["cron: */5 * * * *", "starts with * in quotes"],
    ["value: { id: 1234567890123456789 }", "would lose digits"],
    ["logs: { a: { schedules: { s: { <<: { value: { zip: 01067 } } } } } }", "would lose digits"],
    ["logs: !include logs.yaml", "unknown tag"],
    ["logs:\n a:\n a.b:\n  queues:\n   q:\n    attempts: 0", "See line 6"],
    ["logs:\n a:\n  key: true", "See line 3"],
    ["logs: { a~1: {} }", "Kafka client"],
    [Buffer.from("logs: {} # é", "latin1"), "neither UTF-8 nor"],
  ] as const) {
    expect(await run("apply -", input)).toMatchObject({
      code: 2,
      complaints: [expect.stringContaining(message)],
    });
  }
  expect((await run("apply missing.yaml")).complaints.join()).toContain("doesn't exist");
});

test("the settings for tenants are applied, described and pruned", async () => {
  const [source, empty] = [await start(), await start()];
  const fileOf = (q: object) => JSON.stringify({ logs: { jobs: { queues: { q } } } });
  const settings = { tenantSeparator: ": ", tenantActiveMax: 5, tenantIntervalMs: 2000 };
  const applied = await source.run("apply -", fileOf({ ...settings, tenantIntervalMs: "2s" }));
  expect(applied).toMatchObject({ code: 0 });
  const { printed } = await source.run("describe");
  expect(printed).toMatch(/tenantIntervalMs: "?2s/);
  await empty.run("apply -", printed);
  const queue = empty.client.log("jobs").queue("q");
  expect(await queue.status()).toMatchObject(settings);
  expect(await empty.run("apply - --prune", fileOf({}))).toMatchObject({ code: 0 });
  expect(await queue.status()).toMatchObject({ tenantSeparator: null, tenantActiveMax: 0 });
});
