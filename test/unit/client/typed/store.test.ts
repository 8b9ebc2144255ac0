/** What a log with a schema stores for each value of the option `store`, and what it refuses. */
import { describe, expect, expectTypeOf, test } from "vitest";
import { z } from "zod";

import type { Store } from "../../../../src/client/core/typed/stored-form.ts";
import { Values } from "../../../../src/client/core/typed/values.ts";
import { refusedWith } from "../../../support/refused.ts";
import { all, clientKinds, realNode } from "../defaults/world.ts";
import { raw, schemaWith, Secret } from "./schemas.ts";
import type { AnySchema } from "./schemas.ts";

const node = realNode();

function textOf(schema: AnySchema, data: unknown, store?: Store): string {
  return new Values(schema, store).encode(data).text;
}

let count = 0;
const named = z.object({ name: z.string() });
const form = { name: "ada", password: "secret" };
const signup = named.extend({ password: z.string() });
const renames = named.transform(({ name }) => ({ user: name }));
const link = z.object({ url: z.string().transform((url) => new URL(url)) });
const bigId = raw("9007199254740993");

class User {
  readonly password = "secret";

  get name(): string {
    return this.password && "ada";
  }
}

test.for<[string, AnySchema, unknown, unknown]>([
  ["without a dropped field", named, form, { name: "ada" }],
  ["without a dropped constructor", named, { name: "a", constructor: "secret" }, { name: "a" }],
  [
    "without a field beside a getter",
    z.object({ name: z.string().default("ada") }),
    new User(),
    { name: "ada" },
  ],
  ["with a default", z.object({ id: z.number().default(() => (count = 7)) }), {}, { id: 7 }],
  ["as it's normalized", z.string().toLowerCase(), "A", "a"],
  ["with a date", z.coerce.date(), new Date(0), "1970-01-01T00:00:00.000Z"],
  ["as it's coerced", z.coerce.date(), "2027-01-31", "2027-01-31T00:00:00.000Z"],
  ["as null", z.string().nullable().catch(null), 1, null],
  ["with an exact raw number", z.object({ n: z.number() }), { n: raw("1.50e3") }, { n: 1500 }],
  [
    "without a field that a transformation removes, if that is optional",
    signup.partial().transform(({ name }) => ({ name })),
    form,
    { name: "ada" },
  ],
  [
    "without a field that the schema deletes in place",
    schemaWith((value) => (Reflect.deleteProperty(value as object, "password"), { value })),
    form,
    { name: "ada" },
  ],
])("the output is stored %s", ([, schema, data, expected]) => {
  for (const store of [undefined, "output"] as const)
    expect(JSON.parse(textOf(schema, data, store))).toEqual(expected);
});

test.for<[string, AnySchema, unknown, string]>([
  ["removes a field", signup.transform(({ name }) => ({ name })), form, "refuses its own output"],
  ["renames a field", renames, form, "refuses its own output"],
  [
    "throws for its output",
    z.preprocess((text: string) => text.split(","), z.array(z.string())),
    "a",
    "refuses",
  ],
  ["scales", z.object({ n: z.number().transform((n) => n * 100) }), { n: 2 }, "a different n"],
  ["hashes", z.string().transform(btoa), "secret", "a different value"],
  ["counts", z.unknown().transform(() => [{ id: (count += 1) }]), 1, "a different 0.id"],
  ["adds the time", named.transform((one) => ({ ...one, at: new Date() })), form, "a different at"],
  ["needs a Date", z.object({ at: z.date().default(() => new Date(0)) }), {}, "refuses"],
  ["returns nothing", z.unknown().transform(() => undefined), 1, "can't be written"],
  ["returns NaN", z.unknown().transform(Number), "a", "is NaN"],
  ["returns a bigint", z.coerce.bigint(), "1", "is a bigint"],
  ["returns a Set", z.array(z.string()).transform((all) => new Set(all)), ["a"], "Set"],
  [
    "returns a cycle",
    named.transform((one) => Object.assign(one, { self: one })),
    form,
    "can't be written",
  ],
])('a schema that %s needs store: "input"', ([, schema, data, text]) => {
  for (const store of [undefined, "output"] as const) {
    for (let nth = 0; nth < 3; nth += 1)
      expect(() => textOf(schema, data, store)).toThrow(refusedWith("invalid-value", text));
  }
  expect(() => textOf(schema, data)).toThrow(/store to "input" .* or to "output"/);
  expect(textOf(schema, data, "input")).toBe(JSON.stringify(data));
});

test.for<[string, (value: unknown) => unknown]>([
  ["an instance of Secret", (value) => new Secret(value)],
  ["an instance of a class", () => Object.create({ toJSON: () => "<hidden>" }) as unknown],
  ["an instance of a class", () => ({ toJSON: () => "<hidden>" })],
  ["an instance of Buffer", (value) => Buffer.from(String(value))],
  ["a function", (value) => () => value],
])("an output with %s is refused by default", ([what, wrap]) => {
  const schema = z.array(z.object({ token: z.unknown().transform(wrap) }));
  expect(() => textOf(schema, [{ token: "t" }])).toThrow(`has ${what} at 0.token`);
});

test('store: "output" stores instances as their JSON', () => {
  const data = { url: "HTTP://a.test", password: "secret" };
  expect(() => textOf(link, data)).toThrow("an instance of URL at url");
  expect(textOf(link, data, "output")).toBe('{"url":"http://a.test/"}');
});

test("a date that would read back as a string is refused by default", () => {
  const schema = z.union([z.string(), z.number().transform((ms) => new Date(ms))]);
  expect(() => textOf(schema, 0)).toThrow("a different value");
});

test.for<[string, unknown]>([
  ["bytes", new Uint8Array(2)],
  ["a Map", new Map()],
  ["a promise", Promise.resolve()],
  ["NaN", NaN],
  ["a bigint", 1n],
  ["an invalid Date", new Date(NaN)],
  ["a number", bigId],
])("a value may have %s only in a field that the schema drops", ([what, part]) => {
  const bare = Object.assign(Object.create(null) as object, { name: "ada", part });
  for (const data of [{ name: "ada", part }, bare, { toJSON: () => bare }]) {
    expect(textOf(z.array(named), [data])).toBe('[{"name":"ada"}]');
    for (const kept of [z.unknown(), z.string(), z.object({}).catch({})])
      expect(() => textOf(named.extend({ part: kept }), data)).toThrow(`has ${what} at part`);
  }
  expect(() => textOf(named, { name: 1, part })).toThrow("doesn't fit the schema: name");
  const moves = z.looseObject({}).transform((one) => ({ moved: one["moved"] ?? one["part"] }));
  expect(() => textOf(moves, { part }, "output")).toThrow(`has ${what} at moved`);
});

test('store: "input" keeps all digits, and refuses what JSON would lose', () => {
  const schema = z.object({ id: z.number() });
  expect(textOf(schema, { id: bigId }, "input")).toBe('{"id":9007199254740993}');
  expect(() => textOf(schema, { id: 1, file: new Uint8Array(1) }, "input")).toThrow("has bytes");
  expect(() => textOf(schema, { id: "1" }, "input")).toThrow("doesn't fit the schema");
});

test("a value with a cycle, or without JSON, is invalid", () => {
  const cycle: Record<string, unknown> = {};
  for (const data of [Object.assign(cycle, { cycle }), undefined, Symbol()])
    expect(() => textOf(z.unknown(), data)).toThrow(refusedWith("invalid-value", "as JSON"));
});

describe.each(clientKinds)("%s", (kind) => {
  test("checks the option store", () => {
    const open = (options: object) => () => node.clientOf(kind).log("a", options);
    expect(open({ schema: named, store: "both" })).toThrow('must be "input" or "output"');
    expect(open({ json: true, store: "input" })).toThrow("needs a schema");
    expect(open({ store: "input" })).toThrow("needs a schema");
  });

  test("takes the schema's input, and returns its output", () => {
    const log = node.clientOf(kind).log("a", { schema: renames, store: "input" });
    expectTypeOf(log.produce).parameter(0).toEqualTypeOf<{ name: string }>();
    expectTypeOf(log.schedule).parameter(2).toEqualTypeOf<{ name: string }>();
    expectTypeOf(log.queue("q").add).parameter(0).toEqualTypeOf<{ name: string }>();
    expectTypeOf<Awaited<ReturnType<typeof log.read>>["data"]>().toEqualTypeOf<{ user: string }>();
  });

  test("keeps the digits of a record that is appended again", async () => {
    const client = node.clientOf(kind);
    const name = `${kind}-copies`.toLowerCase();
    const log = client.log<{ id: unknown }>(name, { create: true, json: true });
    await log.produce({ id: bigId });
    const [same, changed] = [await log.read(0), await log.read(0)];
    changed.data.id = 1;
    await log.produceBatch([same, changed]);
    const texts = (await all(log.consume({ from: 1 }))).map((record) => record.text());
    expect(texts).toEqual(['{"id":9007199254740993}', '{"id":1}']);
    const checked = client.log(name, { schema: z.object({ id: z.unknown() }) });
    await expect(checked.produceBatch([same])).rejects.toThrow("losing digits");
  });

  const given = { url: "HTTP://a.test", password: "secret" };
  test.for([
    [undefined, undefined],
    ["input", JSON.stringify(given)],
    ["output", '{"url":"http://a.test/"}'],
  ] as const)("applies store: %s to every kind of write", async ([store, expected]) => {
    const client = node.clientOf(kind);
    const name = `${kind}-${store}`.toLowerCase();
    const log = client.log(name, { create: { keys: true }, schema: link, store });
    const queue = log.queue("q", { create: true });
    const steps = client.log(`${name}-steps`, { create: true }).queue("q", { results: log });
    steps.work(() => given, { onError: () => undefined });
    const writes = [
      async () => log.produce(given),
      async () => log.produceBatch([{ data: given }]),
      async () => log.stream("a").append(given),
      async () => log.stream("b").update(() => given),
      async () => queue.add(given),
      async () => queue.addBatch([{ data: given }]),
      async () => client.produceAtomic([{ log, records: [{ data: given }] }]),
      async () => client.transaction((tx) => tx.produce(log, given)),
      async () => client.transaction((tx) => tx.add(queue, given)),
      async () => log.schedule("s", { cron: "@yearly" }, given).then(() => log.runSchedule("s")),
      async () => {
        const { error } = await steps.job((await steps.add("job")).offset, { waitMs: 60_000 });
        if (error !== null) throw new Error(error);
      },
    ];
    for (const write of writes) {
      if (expected === undefined) await expect(write()).rejects.toThrow("option store");
      else await write();
    }
    const records = await all(client.log(name, { schema: link }).consume());
    expect(records.map((record) => [record.text(), record.data.url.host])).toEqual(
      expected === undefined ? [] : writes.map(() => [expected, "a.test"]),
    );
  });
});
