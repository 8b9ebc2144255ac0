/** For any schema and value, an append is refused, or reads back as the output that it saw. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { z } from "zod";

import { Values } from "../../../../src/client/core/typed/values.ts";
import { schemaWith, Secret } from "./schemas.ts";

/** A schema, and the values that mostly fit it. */
interface Drawn {
  readonly schema: z.ZodType;
  readonly values: fc.Arbitrary<unknown>;
}

type Fields = Record<string, unknown>;

let generatedCount = 0;
const texts = fc.stringMatching(/^ ?[a-dA-D%,0-9]{1,6}$/);
const dates = fc.date({ min: new Date(0), max: new Date(2e12), noInvalidDate: true });
const days = dates.map((date) => date.toISOString().slice(0, 10));
const names = fc.constantFrom("a", "b", "id", "constructor", "then");
const lossy = fc.constantFrom<unknown>(Uint8Array.of(1), new Map(), NaN, 1n, new Secret("s"));
const anything = fc.oneof(texts, dates, lossy, fc.jsonValue({ maxDepth: 2 }));
const absent = fc.option(texts, { nil: undefined, freq: 2 });

const leaves: Drawn[] = [
  { schema: z.string(), values: texts },
  { schema: z.number(), values: fc.double() },
  { schema: z.unknown(), values: anything },
  { schema: z.string().trim().toLowerCase(), values: texts },
  { schema: z.string().optional(), values: absent },
  { schema: z.string().default("default"), values: absent },
  { schema: z.string().nullable().catch(null), values: anything },
  { schema: z.coerce.date(), values: fc.oneof(dates, days) },
  { schema: z.coerce.number(), values: fc.nat().map(String) },
  { schema: z.number().transform((n) => n * 100), values: fc.nat(2) },
  { schema: z.string().transform(btoa), values: texts },
  { schema: z.string().transform(decodeURIComponent), values: texts },
  { schema: z.string().transform((text) => new Secret(text)), values: texts },
  { schema: z.string().transform((path) => new URL(path, "http://a.test")), values: texts },
  { schema: z.preprocess((text: string) => text.split(","), z.array(z.string())), values: texts },
];
const generated: Drawn = {
  schema: z.string().default(() => `id-${(generatedCount += 1)}`),
  values: absent,
};

const changes: (((fields: Fields) => unknown) | undefined)[] = [
  ...Array<undefined>(6),
  ({ a: _, ...rest }) => rest,
  ({ a, ...rest }) => ({ ...rest, renamed: a }),
  ({ a, ...rest }) => ({ ...rest, b: rest["b"] ?? a }),
  (fields) => ({ ...fields, count: Object.keys(fields).length }),
  (fields) => new Secret(fields),
];

function objectOf(fields: Record<string, Drawn>, isLoose: boolean, nth: number): Drawn {
  const entries = Object.entries(fields);
  const shape = Object.fromEntries(entries.map(([name, { schema }]) => [name, schema]));
  const known = fc.record(Object.fromEntries(entries.map(([name, { values }]) => [name, values])));
  const unknown = fc.dictionary(names, anything, { maxKeys: 2 });
  const schema = isLoose ? z.looseObject(shape) : z.object(shape);
  const change = changes[nth];
  return {
    schema: change === undefined ? schema : schema.transform(change),
    values: fc.tuple(unknown, known).map(([others, own]) => ({ ...others, ...own })),
  };
}

function drawn(of: readonly Drawn[], depth: number): fc.Arbitrary<Drawn> {
  const leaf = fc.constantFrom(...of);
  if (depth === 0) return leaf;
  const part = drawn(of, depth - 1);
  const fields = fc.dictionary(names, part, { minKeys: 1, maxKeys: 3 });
  const object = fc
    .tuple(fields, fc.boolean(), fc.nat(changes.length - 1))
    .map((given) => objectOf(...given));
  const array = part.map(({ schema, values }) => ({
    schema: z.array(schema),
    values: fc.array(values, { maxLength: 2 }),
  }));
  return fc.oneof(leaf, array, object, object);
}

/** The names and strings in a value's JSON. */
function stringsOf(text: string): string[] {
  return text.match(/"(?:[^"\\]|\\.)*"/g) ?? [];
}

/** Makes private fields comparable. Fields that are `undefined` count as missing, and -0 as 0. */
function shown(value: unknown): unknown {
  if (typeof value === "number") return value + 0;
  if (value instanceof Secret) return { secret: shown(value.reveal()) };
  if (Array.isArray(value)) return value.map(shown);
  if (typeof value !== "object" || value === null || "toJSON" in value) return value;
  const fields = Object.entries(value).filter(([, part]) => part !== undefined);
  return new Map(fields.map(([name, part]) => [name, shown(part)]));
}

test.for([undefined, "output", "input"] as const)("with store: %s", async (store) => {
  // An input doesn't fix a generated default.
  const schemas = drawn(store === "input" ? leaves : [...leaves, generated], 2);
  const cases = schemas.chain(({ schema, values }) => fc.tuple(fc.constant(schema), values));
  const counts = { stored: 0, refused: 0 };
  const outputs: unknown[] = [];
  let current: z.ZodType;
  const watched = schemaWith((value) => {
    const result = current["~standard"].validate(value);
    if ("value" in result) outputs.push(result.value);
    return result;
  });
  const property = fc.property(cases, ([schema, data]) => {
    current = schema;
    outputs.length = 0;
    let text: string;
    try {
      ({ text } = new Values(watched, store).encode(data));
    } catch (error) {
      expect(error).toMatchObject({ code: "invalid-value", outcome: "not_applied" });
      counts.refused += 1;
      return;
    }
    counts.stored += 1;
    const [output] = outputs;
    const read = new Values(schema, undefined).decode({ offset: 0, json: () => JSON.parse(text) });
    const jsonOf = (value: unknown): unknown => shown(JSON.parse(JSON.stringify(value)));
    if (store === "output") expect(jsonOf(read)).toEqual(jsonOf(output));
    else expect(shown(read)).toEqual(shown(output));
    if (store === "input") expect(text).toBe(JSON.stringify(data));
    else expect(stringsOf(JSON.stringify(output))).toEqual(expect.arrayContaining(stringsOf(text)));
  });
  const numRuns = 300;
  await fc.assert(property, { seed: 1, numRuns });
  expect(Math.min(counts.stored, counts.refused)).toBeGreaterThan(numRuns / 10);
});
