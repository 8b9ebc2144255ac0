/** A log stores what a program meant, or the append is refused. */
import { describe, expect, test, vi } from "vitest";
import { z } from "zod";

import { json } from "../../../../src/index.ts";
import type { Client, StandardSchema } from "../../../../src/index.ts";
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

/** Appends a value through a schema. @returns What a reader without the schema gets. */
async function storedBy(client: Client, schema: StandardSchema<unknown, unknown>, data: unknown) {
  const { offset } = await client.log("jobs", { schema }).produce(data);
  return (await client.log("jobs", { json: true }).read(offset)).data;
}

test("a log stores the fields that its schema generates, and none that it drops", async () => {
  const { client } = await watched();
  let count = 0;
  const user = z.object({ name: z.string(), secret: z.string() });
  const data = { user: { name: "ada", secret: "s" } };
  const cases: [StandardSchema<unknown, unknown>, object][] = [
    [z.object({ user, id: z.number().default(() => (count += 1)) }), { ...data, id: 1 }],
    [
      z.object({ user, at: z.coerce.date().default(() => new Date(count)) }),
      { ...data, at: new Date(1).toISOString() },
    ],
    [z.object({ user: user.pick({ name: true }) }), { user: { name: "ada" } }],
    [z.object({ user }).transform((given) => ({ owner: new Set([given.user]) })), data],
    [z.object({ user, at: z.date().default(() => new Date(0)) }), data],
  ];
  for (const [schema, stored] of cases)
    expect(await storedBy(client, schema, data)).toEqual(stored);
});

test("a generated default that JSON can't bring back is refused", async () => {
  const { client } = await watched();
  let nowMs = 0;
  const schema = z.object({ at: z.date().default(() => new Date((nowMs += 1))) });
  await expect(storedBy(client, schema, {})).rejects.toEqual(
    refusedWith("invalid-value", "different at each time"),
  );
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
  ["looks only at its name", schemaOf((given) => ({ names: Object.keys(given) }))],
  ["hides it in a class", schemaOf((given) => new Wrapper(given))],
])("a field isn't dropped if the schema %s", async (_, schema) => {
  const { client } = await watched();
  for (const value of [false, null])
    expect(await storedBy(client, schema, { is_admin: value })).toEqual({ is_admin: value });
});

test("a reader gets a renamed field with the value that was appended", async () => {
  const { client } = await watched();
  const schema = admin.transform((given) => ({ isAdmin: given.is_admin }));
  const log = client.log("jobs", { schema });
  const values = [false, null, true];
  for (const value of values) await log.produce({ is_admin: value });
  expect((await all(log.consume())).map(({ data }) => data.isAdmin)).toEqual(values);
});

test("a schema that renames fields stores its input, without the fields that it ignores", async () => {
  const { client } = await watched();
  const schema = admin.transform((given) => ({ isAdmin: given.is_admin }));
  expect(await storedBy(client, schema, { is_admin: true, secret: "s" })).toEqual({
    is_admin: true,
  });
});

test("a schema that computes another value at each run is refused, whatever its size", async () => {
  const { client } = await watched();
  let count = 0;
  const wide = (depth: number): unknown => (depth === 0 ? 0 : Array(9).fill(wide(depth - 1)));
  const renaming = admin.transform((given) => ({ isAdmin: given.is_admin, id: (count += 1) }));
  const cases: [unknown, StandardSchema<unknown, unknown>][] = [
    [{ is_admin: false, secret: "s" }, renaming],
    ["", schemaOf(() => Buffer.of((count += 1)))],
    ["x".repeat(40_000), schemaOf(() => (count += 1))],
    ["", schemaOf(() => Array<number>(20_000).fill((count += 1)))],
    ["", schemaOf(() => [wide(4), (count += 1)])],
  ];
  for (const [data, schema] of cases)
    await expect(storedBy(client, schema, data)).rejects.toThrow(/different \S+ each time/);
  expect(await client.log("jobs").endOffset()).toBe(0);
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

const named = z.object({ name: z.string() });
const ada = { name: "ada" };
const adaWithSecret = { ...ada, secret: "s" };
test.each<[string, StandardSchema<unknown, unknown>, unknown, unknown]>([
  ["returns a string", named.transform(({ name }) => name), adaWithSecret, ada],
  [
    "renames the field's parent",
    z.object({ user: named }).transform(({ user }) => ({ owner: user })),
    { user: adaWithSecret },
    { user: ada },
  ],
  [
    "filters an array",
    z.array(named).transform((users) => users.slice(1)),
    [adaWithSecret, adaWithSecret],
    [ada, ada],
  ],
  [
    "uses only the names in another field",
    z.object({ flags: z.unknown().transform((flags) => Object.keys(flags as object)) }),
    { flags: { beta: true }, secret: "s" },
    { flags: { beta: true } },
  ],
  [
    "reduces its parent, and makes a URL elsewhere",
    z.object({
      url: z.string().transform((url) => new URL(url)),
      user: named.transform(({ name }) => name),
    }),
    { url: "http://a.test/", user: adaWithSecret },
    { url: "http://a.test/", user: ada },
  ],
  [
    "passes another field on unread",
    z.object({ extra: z.unknown() }).transform(({ extra }) => ({ more: extra })),
    { extra: ada, secret: "s" },
    { extra: ada },
  ],
])("an ignored field isn't stored if the schema %s", async (_, schema, data, stored) => {
  const { client } = await watched();
  expect(await storedBy(client, schema, data)).toEqual(stored);
});

test("a nested field isn't dropped if a class elsewhere in the output may hold it", async () => {
  const { client } = await watched();
  const schema = z
    .object({ id: z.number(), extra: z.unknown() })
    .transform(({ extra }) => ({ id: new Wrapper(extra) }));
  const data = { id: 1, extra: ada };
  expect(await storedBy(client, schema, data)).toEqual(data);
});

test.each<[string, StandardSchema<unknown, unknown>, unknown, unknown]>([
  ["is its output", named.transform((user) => new Wrapper(user)), adaWithSecret, ada],
  [
    "is a new field",
    named.transform((user) => ({ ...user, wrapped: new Wrapper(user) })),
    adaWithSecret,
    ada,
  ],
  [
    "holds the field's parent",
    z.object({ user: named }).transform(({ user }) => new Wrapper(user)),
    { user: adaWithSecret },
    { user: ada },
  ],
])("an ignored field is refused if a class %s", async (_, schema, data, clean) => {
  const { client } = await watched();
  await expect(storedBy(client, schema, data)).rejects.toThrow("doesn't read the field secret");
  expect(await storedBy(client, schema, clean)).toEqual(clean);
});

test.each(["file", "bytes"])(
  "a schema's bytes in %s are neither listed nor written",
  async (name) => {
    const { client } = await watched();
    const walks = vi.fn();
    const decoded = (text: string) =>
      Object.assign(Buffer.from(text, "base64"), { [Symbol.iterator]: walks, toJSON: walks });
    const schema = z
      .object({ file: z.string() })
      .transform(({ file }) => ({ [name]: decoded(file) }));
    expect(await storedBy(client, schema, { file: "cGRm" })).toEqual({ file: "cGRm" });
    expect(walks).not.toHaveBeenCalled();
  },
);

test("a schema that generates other bytes at each run is refused", async () => {
  const { client } = await watched();
  let runs = 0;
  const schema = named.transform((user) => ({ ...user, salt: Uint8Array.of(0, (runs += 1)) }));
  await expect(storedBy(client, schema, ada)).rejects.toThrow("a different salt each time");
});
