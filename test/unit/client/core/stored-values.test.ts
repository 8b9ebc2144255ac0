/** A log stores what a program meant, or the append is refused. */
import { describe, expect, test, vi } from "vitest";

import { json } from "../../../../src/index.ts";
import type { Client } from "../../../../src/index.ts";
import { refusedWith } from "../../../support/refused.ts";
import { range, withHttp } from "../pipelines/fixture.ts";
import { all, start } from "../queues/cluster.ts";

const overHttp = withHttp();

async function watched() {
  const { cluster } = await start({ create: true });
  const warnings: string[] = [];
  const client = cluster.client({ onWarning: (text) => void warnings.push(text) });
  return { client, warnings };
}

test("a whole value that JSON would make a tombstone is refused", async () => {
  const { client } = await watched();
  const log = client.log("jobs", { json: true });
  for (const value of [NaN, Infinity, -Infinity, new Date(NaN)]) {
    expect(() => json(value)).toThrow("JSON can't store");
    await expect(log.produce(value)).rejects.toEqual(
      refusedWith("invalid-value", "JSON can't store"),
    );
  }
  for (const value of [null, json(null)]) await log.produce(value);
  expect(await log.endOffset()).toBe(2);
});

test("a part that JSON would lose is refused, with its path", async () => {
  const { client } = await watched();
  const log = client.log("jobs", { json: true });
  const losses: [unknown, string][] = [
    [{ items: [{ cents: NaN }] }, "has NaN at items.0.cents"],
    [new Map([[1, 2]]), "is a Map"],
    [{ tags: new Set([1]) }, "has a Set at tags"],
    [[new Date(NaN)], "has an invalid Date at 0"],
  ];
  for (const [data, text] of losses)
    await expect(log.produceBatch([{ data: 1 }, { data }])).rejects.toThrow(text);
  const fine = [null, {}, "null", new Date(0), Object.assign(new Map(), { toJSON: () => ({}) })];
  expect(await log.produce({ fine })).toMatchObject({ offset: 0 });
});

test("every value is searched, and all of it", async () => {
  const { client } = await watched();
  const log = client.log("busy", { create: true, json: true });
  await log.produceBatch(range(1000).map(() => ({ data: { coupon: null } })));
  await expect(log.produce({ cents: NaN })).rejects.toThrow("at cents");
  await expect(log.produce([...range(2000), NaN])).rejects.toThrow("at 2000");
});

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  test("refuses a loss in every kind of write", async () => {
    const client: Client = (await (kind === "Client" ? start({ create: true }) : overHttp()))
      .client;
    const data = { cents: Infinity };
    const log = client.log("lossy", { create: true, json: true });
    const writes = [
      async () => log.produce(data),
      async () => log.produceBatch([{ data }]),
      async () => client.log("lossy").queue("q").add({ cents: NaN }),
      async () => log.schedule("s", { everyMs: 3_600_000 }, data),
      async () => client.produceAtomic([{ log, records: [{ data }] }]),
      async () => client.transaction((tx) => tx.produce(log, data)),
    ];
    for (const write of writes) await expect(write()).rejects.toThrow(" at cents");
    expect(await log.endOffset()).toBe(0);
  });
});

test("a schema that leaves a value as it is runs once for each append", async () => {
  const { client } = await watched();
  const validate = vi.fn((value: unknown) => ({ value }));
  const schema = { "~standard": { version: 1 as const, validate } };
  await client.log("jobs", { schema }).produceBatch(range(8).map((data) => ({ data })));
  validate.mockClear();
  await client.log("jobs", { schema }).produce("x");
  expect(validate).toHaveBeenCalledOnce();
});

test("a typed consumer without onErased warns once that it skips an erasure", async () => {
  const { client, warnings } = await watched();
  for (const [nth, options] of [{}, { onInvalid: String }, { onErased: String }].entries()) {
    const log = client.log(`log-${nth}`, { create: { keys: true }, json: true });
    for (const key of ["ann", "bob"]) await log.erase(key);
    expect(await all(log.consume(options))).toEqual([]);
  }
  expect(warnings).toEqual([
    expect.stringMatching(/onErased.*"log-0"/),
    expect.stringMatching(/onErased.*"log-1"/),
  ]);
});
