/**
 * Makes the table of APIs and versions in the guide for Kafka's clients, from the API versions that
 * a node supports. scripts/gen.ts uses it.
 */
import { readFileSync } from "node:fs";

import { format, resolveConfig } from "prettier";

import { tables } from "../test/unit/kafka/random-requests.ts";

const filepath = "docs/guide/kafka.md";

/** The up-to-date text of the guide, by its path. */
export async function kafkaFiles(): Promise<ReadonlyMap<string, string>> {
  const rows = [...tables.values()]
    .sort((one, other) => one.key - other.key)
    .map(
      ({ key, name, versions }) => `| ${key} | ${name} | ${[...new Set(versions)].join(" to ")} |`,
    );
  const table = ["| key | API | versions |", "| --- | --- | --- |", ...rows].join("\n");
  const page = readFileSync(filepath, "utf8");
  const generated = /(?<=<!-- Generated[^>]*-->\n)[^]*(?=<!-- End of the generated part -->)/;
  if (!generated.test(page)) throw new Error(`${filepath} lacks the marks of its table.`);
  const text = page.replace(generated, () => `\n${table}\n\n`);
  return new Map([
    [filepath, await format(text, { ...(await resolveConfig(filepath)), filepath })],
  ]);
}
