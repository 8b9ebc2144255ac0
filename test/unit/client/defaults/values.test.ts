/** A log stores what its readers get, or refuses the value. */
import { runInNewContext } from "node:vm";

import { expect, test } from "vitest";
import { z } from "zod";

import { asRead } from "../../../../src/client/core/typed/stored-form.ts";
import { json } from "../../../../src/index.ts";
import { simulated } from "./world.ts";

test.for([
  [Promise.resolve(1), "a promise"],
  [{ then: () => 1 }, "a promise"],
  [Object.assign(new Error("refused"), { code: "ECONNREFUSED" }), "an Error"],
  [new Map([["tea", 2]]), "a Map"],
  [runInNewContext("new Set([1])") as unknown, "a Set"],
  [new Uint8Array(2), "bytes"],
  [new ArrayBuffer(2), "bytes"],
  [new URLSearchParams("a=1"), "an instance of URLSearchParams"],
  [NaN, "NaN"],
  [-Infinity, "-Infinity"],
  [new Date(NaN), "an invalid Date"],
  [{ toJSON: () => NaN }, "NaN"],
] as const)("json() refuses %o, however late it comes", ([part, what]) => {
  const items = [...Array.from({ length: 5000 }, () => ({ a: 1 })), { part }];
  expect(() => json({ items })).toThrow(`has ${what} at items.5000.part`);
  expect(() => json(part)).toThrow(`is ${what}`);
});

test("json() keeps dates, toJSON, undefined fields and instances of classes", () => {
  class Order {
    id = 7;
  }
  const map = Object.assign(new Map([["a", 1]]), { toJSON: () => ({ a: 1 }) });
  const bare = Object.assign(Object.create(null) as object, { constructor: "x", then: 1 });
  const value = [new Date(0), { a: undefined }, new Order(), map, bare, Buffer.of(1), json({})];
  expect(json(value).text).toBe(JSON.stringify(value));
});

test("json() ignores inherited fields, and gives toJSON its key", () => {
  const model: Record<string, unknown> = { limit: Infinity };
  model["self"] = model;
  const row = Object.assign(Object.create(model) as object, { id: 7 });
  const named = { toJSON: (key: string) => key.toUpperCase() };
  expect(json({ row, named, list: [named] }).text).toBe(
    '{"row":{"id":7},"named":"NAMED","list":["0"]}',
  );
});

const id = z.string().default(() => crypto.randomUUID());
const price = z.string().transform(Number);

class Secret {
  readonly #value: unknown;

  constructor(value: unknown) {
    this.#value = value;
  }

  toJSON(): string {
    return this.#value === undefined ? "" : "hidden";
  }
}

async function stored(schema: z.ZodType, data: unknown): Promise<unknown> {
  const { client, warnings } = await simulated();
  const log = client.log("typed", { create: true, schema });
  const { offset } = await log.produce(data);
  const [first, second] = [await log.read(offset), await log.read(offset)];
  expect([first.data, warnings]).toEqual([second.data, []]);
  return first.json();
}

const anId = expect.stringMatching(/^[\da-f-]{36}$/) as unknown;
const renames = z.object({ first: z.string() }).transform(({ first }) => ({ name: first }));

test.for<[string, z.ZodType, unknown, unknown]>([
  ["without a dropped field", z.object({ a: z.number() }), { a: 1, secret: "x" }, { a: 1 }],
  ["with a generated id", z.object({ id }), {}, { id: anId }],
  [
    "as it's normalized",
    z.object({ mail: z.string().toLowerCase() }),
    { mail: "A" },
    { mail: "a" },
  ],
  ["with a date as a string", z.coerce.date(), new Date(0), "1970-01-01T00:00:00.000Z"],
  ["untransformed", z.object({ price }), { price: "1.5" }, { price: "1.5" }],
  ["unscaled", z.number().transform((euros) => euros * 100), 2, 2],
  ["with its old names", renames, { first: "Ada", secret: "x" }, { first: "Ada" }],
  [
    "untransformed, but with its id and without dropped fields",
    z.array(z.object({ id, price })),
    [{ price: "1", secret: "x" }],
    [{ price: "1", id: anId }],
  ],
  [
    "with the fields that another is computed from",
    z.strictObject({ id, n: z.number() }).transform((one) => ({ id: one.id, twice: one.n * 2 })),
    { n: 2 },
    { n: 2, id: anId },
  ],
  ["whole, if the output hides it", z.string().transform((a) => new Secret(a)), "x", "x"],
  [
    "whole, if a field hides it",
    z.unknown().transform((a) => ({ b: new Secret(a) })),
    { a: 1 },
    { a: 1 },
  ],
  ["as a list, if the output is a Set", z.array(price).transform((a) => new Set(a)), ["1"], ["1"]],
  ["as it is, if the output is null", z.unknown().transform(() => null), "x", "x"],
])("a value is stored %s", async ([, schema, data, expected]) => {
  expect(await stored(schema, data)).toEqual(expected);
});

test.for<[string, () => unknown]>([
  ["a random id", () => crypto.randomUUID()],
  ["the current time", () => new Date()],
])("a schema that computes %s is refused at each append", async ([, compute]) => {
  const { client } = await simulated();
  // Another schema's append to the same log must not count for this one.
  const earlier = z.object({ a: z.number().default(1) });
  await client.log("typed", { create: true, schema: earlier }).produce({});
  const schema = z.object({ a: z.number() }).transform((one) => ({ ...one, made: compute() }));
  const log = client.log("typed", { create: true, schema });
  for (let nth = 0; nth < 20; nth += 1)
    await expect(log.produce({ a: 1 })).rejects.toThrow("a different made each time");
  expect(await log.endOffset()).toBe(1);
});

test("a schema checks a value as JSON gives it back", () => {
  const odd = JSON.parse('{"__proto__":{"a":1}}') as object;
  const parts = [-0, undefined, () => 1, new Date(0), { a: undefined, b: [null] }, odd, Array(1)];
  expect(asRead({ parts })).toStrictEqual(JSON.parse(JSON.stringify({ parts })));
});

test("a log with a schema refuses a lossy value, and names its path", async () => {
  const { client } = await simulated();
  const log = client.log("typed", { create: true, schema: z.unknown() });
  await expect(log.produce({ a: [new Map()] })).rejects.toMatchObject({
    code: "invalid-value",
    message: expect.stringContaining("a Map at a.0") as unknown,
  });
});
