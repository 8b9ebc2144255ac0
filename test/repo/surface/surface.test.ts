/**
 * What programs are written against: the exports of the entry points, and /openapi.json. After a
 * change that keeps old programs working, run this file with `--update`.
 */
import { beforeAll, expect, test } from "vitest";

import { openApi } from "../../../src/http/routes/routes.ts";
import { exportsReader } from "./exports.ts";

const entries = {
  proglog: "src/index.ts",
  http: "src/client/http.ts",
  testing: "src/testing/index.ts",
};
let exportsOf: (entry: string) => string;

beforeAll(() => {
  exportsOf = exportsReader(Object.values(entries));
}, 120_000);

test.each(Object.entries(entries))(
  "%s exports what it did",
  { timeout: 120_000 },
  async (name, entry) => {
    const values = Object.keys((await import(`../../../${entry}`)) as object).sort();
    const listed = `Values: ${values.join(", ")}\n\n${exportsOf(entry)}`;
    await expect(listed).toMatchFileSnapshot(`${name}.txt`);
  },
);

/** Each export of the entry points, with one line for each member. */
function blocks(): string[] {
  return Object.values(entries).flatMap((entry) => exportsOf(entry).split(/\n(?! )/));
}

test("every option for a length of time takes a Temporal.Duration", () => {
  const inputs = blocks().filter((block) => /^\w*(Options|Spec|Filter|Part|NewJob)\n/.test(block));
  const lengths = inputs.flatMap(
    (block) => block.match(/^ +\w+Ms(Max)?\??: (?!boolean).*/gm) ?? [],
  );
  expect(lengths.length).toBeGreaterThan(100);
  expect(lengths.filter((line) => !/Milliseconds|Temporal\.Duration/.test(line))).toEqual([]);
});

test("/openapi.json says what it did", async () => {
  const { paths, components, ...rest } = openApi;
  const { schemas, ...others } = components;
  // One line for each part, so that a difference names the route or the schema.
  const parts = [
    ["document", { ...rest, components: others }],
    ...Object.entries(paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(
        ([method, operation]) => [`${method} ${path}`, operation] as const,
      ),
    ),
    ...Object.entries(schemas),
  ] as const;
  const lines = parts.map(([name, part]) => `${name} ${JSON.stringify(part)}\n`);
  await expect(lines.join("")).toMatchFileSnapshot("openapi.txt");
});
