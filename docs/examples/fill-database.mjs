/**
 * Copies a log of sales into a table, with one transaction for many rows.
 *
 *     node docs/examples/fill-database.mjs ./sales.json 127.0.0.1:8400
 */
import { existsSync } from "node:fs";
import { readFile, rename, writeFile } from "node:fs/promises";

import { Client } from "proglog";

const [path, ...servers] = process.argv.slice(2);
const client = await Client.connect({ servers });
const sales = client.log("sales", { json: true, create: true });

/** Takes the place of a database: adds the rows whose ids are new, all of them or none. */
async function insert(rows) {
  const table = existsSync(path) ? JSON.parse(await readFile(path, "utf8")) : {};
  for (const row of rows) table[row.id] ??= row;
  await writeFile(`${path}.draft`, JSON.stringify(table), { flush: true });
  await rename(`${path}.draft`, path);
}

for await (const records of sales.batches({ cursor: "database", exclusive: true, max: 500 })) {
  await insert(records.map(({ offset, data }) => ({ ...data, id: offset })));
  await records.at(-1).commit();
}
await client.close();
