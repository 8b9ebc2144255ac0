/** A log stores what its readers get, or refuses the value. */
import { runInNewContext } from "node:vm";

import { expect, test } from "vitest";
import { z } from "zod";

import type { Loss } from "../../../../src/client/core/options/json-losses.ts";
import { asRead } from "../../../../src/client/core/typed/as-read.ts";
import { json } from "../../../../src/index.ts";
import { raw } from "../typed/schemas.ts";
import { simulated } from "./world.ts";

class Money {
  readonly #cents = 500;
  readonly format = (): string => `${this.#cents}`;
}

test.for([
  [new Money(), "an instance of Money"],
  [Object.create({ cents: 500 }) as unknown, "an instance of a class"],
  [{ toJSON: () => new Money() }, "an instance of Money"],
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
  const losses: Loss[] = [];
  asRead({ items }, losses);
  expect(losses).toMatchObject([{ what, path: ["items", 5000, "part"] }]);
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

test("json() keeps empty objects of any origin", () => {
  const query: unknown = Object.create(Object.create(null) as object);
  expect(json([query, Object.create(null), runInNewContext("({})")]).text).toBe("[{},{},{}]");
});

test.for(["9007199254740993", "-0.10000000000000000001", "1e400", "1.5E-400"])(
  "json() inside a value keeps the number %s",
  (text) => {
    const inner = json({ id: raw(text), note: text, n: 1.5 });
    expect(json([inner]).text).toBe(`[{"id":${text},"note":"${text}","n":1.5}]`);
  },
);

test("json() ignores inherited fields, and gives toJSON its key", () => {
  const model: Record<string, unknown> = { limit: Infinity };
  model["self"] = model;
  const row = Object.assign(Object.create(model) as object, { id: 7 });
  const named = { toJSON: (key: string) => key.toUpperCase() };
  expect(json({ row, named, list: [named] }).text).toBe(
    '{"row":{"id":7},"named":"NAMED","list":["0"]}',
  );
});

test("a schema checks a value as JSON gives it back", () => {
  const odd = JSON.parse('{"__proto__":{"a":1}}') as object;
  const plain = [-0, undefined, () => 1, new Date(0), { a: undefined, b: [null] }, odd, Array(1)];
  const converted = [Buffer.of(1), Object("a"), raw("1.50"), json([1]), { toJSON: String }];
  const parts = [plain, converted, { gone: { toJSON: () => undefined } }, runInNewContext("({})")];
  const losses: never[] = [];
  expect(asRead({ parts }, losses)).toStrictEqual(JSON.parse(JSON.stringify({ parts })));
  expect(losses).toEqual([]);
});

test("a log with a schema refuses a lossy value, and names its path", async () => {
  const { client } = await simulated();
  const log = client.log("typed", { create: true, schema: z.unknown() });
  await expect(log.produce({ a: [new Map()] })).rejects.toMatchObject({
    code: "invalid-value",
    message: expect.stringContaining("a Map at a.0") as unknown,
  });
});
