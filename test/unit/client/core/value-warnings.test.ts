/** A program is told if what it stores, or reads, isn't what it meant. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";

import { json } from "../../../../src/index.js";
import type { Client, StandardSchema } from "../../../../src/index.js";
import { refusedWith } from "../../../support/refused.js";
import { range, withHttp } from "../pipelines/fixture.js";
import { all, start } from "../queues/cluster.js";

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
    expect(() => json(value)).toThrow("deletes a key");
    await expect(log.produce(value)).rejects.toEqual(refusedWith("invalid-value", "deletes a key"));
  }
  for (const value of [null, json(null)]) await log.produce(value);
  expect(await log.endOffset()).toBe(2);
});

test("each log warns once of a part that JSON loses", async () => {
  const { client, warnings } = await watched();
  const values = [
    { items: [{ cents: NaN }] },
    new Map([[1, 2]]),
    { tags: new Set([1]) },
    [new Date(NaN)],
    { fine: [null, {}, "null", new Date(0), Object.assign(new Map(), { toJSON: () => ({}) })] },
  ];
  for (const [nth, value] of values.entries()) {
    const log = client.log(`log-${nth}`, { create: true, json: true });
    await log.produceBatch([{ data: value }, { data: [value] }]);
  }
  expect(warnings.map((text) => text.replace(/\. Context.*/, ""))).toEqual([
    "A value contains NaN at items.0.cents, which JSON stores as null",
    "A value contains a Map, which JSON stores as {}",
    "A value contains a Set at tags, which JSON stores as {}",
    "A value contains an invalid Date at 0, which JSON stores as null",
  ]);
});

test("after the first values of a log, only a sample is searched", async () => {
  const { client, warnings } = await watched();
  const log = client.log("busy", { create: true });
  await log.produceBatch(range(1000).map(() => json({ coupon: null })));
  await log.produce(json({ cents: NaN }));
  expect(warnings).toEqual([]);
  await log.produceBatch(range(101).map(() => json({ cents: NaN })));
  expect(warnings).toHaveLength(1);
});

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  test("warns of a loss in every kind of write", async () => {
    const client: Client = (await (kind === "Client" ? start({ create: true }) : overHttp()))
      .client;
    const warn = vi.spyOn(console, "warn").mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const value = json({ cents: Infinity });
    const open = (name: string) => client.log(`lossy-${name}`, { create: true });
    await open("one").produce(value);
    await open("batch").produceBatch([value]);
    await open("job").queue("q").add({ cents: NaN });
    await open("schedule").schedule("s", { everyMs: 3_600_000 }, value);
    await client.produceAtomic([{ log: open("atomic"), records: [value] }]);
    await client.transaction((tx) => tx.produce(open("transaction"), value));
    expect(warn.mock.calls.filter((line) => line.join().includes(" at cents"))).toHaveLength(6);
  });
});

test("each log warns once of a schema that generates or drops fields", async () => {
  const { client, warnings } = await watched();
  let count = 0;
  const user = z.object({ name: z.string(), secret: z.string() });
  const schemas: Record<string, StandardSchema<unknown, unknown>> = {
    generated: z.object({ user, id: z.number().default(() => (count += 1)) }),
    slow: z.object({ user, at: z.date().default(() => new Date(slowMs)) }),
    dropped: z.object({ user: user.pick({ name: true }) }),
    renamed: z.object({ user }).transform((given) => ({ owner: new Set([given.user]) })),
    constant: z.object({ user, at: z.date().default(() => new Date(0)) }),
  };
  let slowMs = 0;
  for (const [name, schema] of Object.entries(schemas)) {
    for (slowMs = 0; slowMs < 3; slowMs += 1)
      await client.log(name, { create: true, schema }).produce({ user: { name, secret: "s" } });
  }
  expect(warnings).toEqual([
    expect.stringMatching(/different id each time.*"generated"/),
    expect.stringMatching(/different at each time.*"slow"/),
    expect.stringMatching(/drops the field user\.secret,.*"dropped"/),
  ]);
});

const schemaOf = (parse: (input: Record<string, unknown>) => unknown) => ({
  "~standard": {
    version: 1 as const,
    validate: (input: unknown) => ({ value: parse(input as never) }),
  },
});

class Wrapper {
  readonly #input: unknown;
  constructor(input: unknown) {
    this.#input = input;
  }
  unwrap(): unknown {
    return this.#input;
  }
}

const admin = z.object({ is_admin: z.boolean().nullable().default(false) });
test.each<[string, StandardSchema<unknown, unknown>]>([
  ["renames it", admin.transform((given) => ({ isAdmin: given.is_admin ?? false }))],
  ["looks only at its name", schemaOf((given) => ({ names: Object.keys(given) }))],
  ["hides it in a class", schemaOf((given) => new Wrapper(given))],
])("a field isn't reported as dropped if the schema %s", async (_, schema) => {
  const { client, warnings } = await watched();
  for (const value of [false, null])
    await client.log("jobs", { schema }).produce({ is_admin: value });
  expect(warnings).toEqual([]);
});

test("no warning advises storing the output of a schema, which may rename fields", async () => {
  const { client, warnings } = await watched();
  let id = 0;
  const schema = admin.transform((given) => ({ isAdmin: given.is_admin, id: (id += 1) }));
  await client.log("jobs", { schema }).produce({ is_admin: false, secret: "s" } as never);
  expect(warnings).toEqual([
    expect.stringMatching(/different id .* set it before/),
    expect.stringMatching(/drops the field secret, .* remove it before/),
  ]);
});

test("the check skips bytes, large values and large outputs", async () => {
  const { client, warnings } = await watched();
  let count = 0;
  const wide = (depth: number): unknown => (depth === 0 ? 0 : Array(9).fill(wide(depth - 1)));
  const cases: [string, () => unknown][] = [
    ["", () => Buffer.of((count += 1))],
    ["x".repeat(40_000), () => (count += 1)],
    ["", () => Array<number>(20_000).fill((count += 1))],
    ["", () => [wide(12), (count += 1)]],
  ];
  for (const [nth, [value, parse]] of cases.entries())
    await client.log(`log-${nth}`, { create: true, schema: schemaOf(parse) }).produce(value);
  expect(warnings).toEqual([]);
});

test("after a log's first appends, its schema runs once for each", async () => {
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
