/** Schedules as a program uses them in a simulated cluster. */
import { expect, test } from "vitest";

import { json } from "../../../../src/index.ts";
import { all, start } from "./cluster.ts";

const dayMs = 86_400_000;
const hourly = { everyMs: 3_600_000 };

test("three nights of a schedule take no real waiting", async () => {
  const { cluster, client } = await start();
  const reports = client.log<{ kind: string }>("reports", { create: true, json: true });
  const rule = { cron: "0 6 * * *", timeZone: "Europe/Berlin" };
  await reports.schedule("daily", rule, { kind: "sales" });
  const runs: unknown[] = [];
  reports.queue("q").work(({ key, data, headers }) => runs.push([key, data, headers]));
  await cluster.advance(3 * dayMs);
  const times = [1, 2, 3].map((day) => `2026-01-0${day}T05:00:00.000Z`);
  expect(runs).toEqual(
    times.map((at) => ["daily", { kind: "sales" }, { "proglog-scheduled-at": at }]),
  );
  const nextMs = Date.parse("2026-01-04T05:00:00Z");
  expect(await reports.schedules()).toMatchObject([
    { name: "daily", ...rule, nextMs, lastOffset: 2 },
  ]);
  expect([await reports.unschedule("daily"), await reports.unschedule("daily")]).toEqual([
    true,
    false,
  ]);
}, 120_000);

test("the default log takes text, bytes and JSON, and a typed log checks its value", async () => {
  const { cluster, client } = await start();
  const values = ["text", Uint8Array.of(98), json("quoted"), { value: 1 }, [2]];
  for (const [at, value] of values.entries()) await client.schedule(`s${at}`, hourly, value);
  await cluster.advance(hourly.everyMs + 1000);
  const texts = (await all(client.consume())).map((record) => record.text());
  expect(texts).toEqual(["text", "b", '"quoted"', '{"value":1}', "[2]"]);

  const validate = () => ({ issues: [{ message: "no" }] });
  const typed = client.log("jobs", { schema: { "~standard": { version: 1, validate } } });
  await expect(typed.schedule("s", hourly, 1)).rejects.toMatchObject({ code: "invalid-value" });
});

test("a list has all schedules, beyond one page", async () => {
  const { log } = await start();
  const names = Array.from({ length: 1001 }, (_, at) => `s${1000 + at}`);
  await Promise.all(names.map(async (name) => log.schedule(name, hourly, "")));
  expect((await log.schedules()).map(({ name }) => name)).toEqual(names);
});

test("bad input names its field before anything is sent", async () => {
  const { cluster, client, log } = await start();
  cluster.partition([client], cluster.nodes);
  const cases: [string, unknown[]][] = [
    ["name", [undefined, hourly, ""]],
    ["rule", ["s", "0 6 * * *", ""]],
    ["cron or everyMs", ["s", { cron: undefined }, ""]],
    ["cron", ["s", { cron: 6 }, ""]],
    ["timezone", ["s", { cron: "@daily", timezone: "UTC" }, ""]],
    ["timeZone", ["s", { ...hourly, timeZone: "UTC" }, ""]],
    ["everyMs", ["s", { everyMs: 99 }, ""]],
    ["value", ["s", hourly, undefined]],
    ["value", ["s", hourly, new Map()]],
    ["headers", ["s", hourly, "", { headers: { a: 1 } }]],
    ["delayMs", ["s", hourly, "", { delayMs: 1 }]],
  ];
  for (const [field, given] of cases) {
    const message = expect.stringContaining(field) as string;
    const call = log.schedule(...(given as Parameters<typeof log.schedule>));
    await expect(call).rejects.toMatchObject({ code: "invalid-request", message });
  }
  await expect(log.unschedule(undefined as never)).rejects.toMatchObject({
    code: "invalid-request",
  });
});
