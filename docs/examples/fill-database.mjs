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

/** Takes the place of a database transaction: stores all changes to the table, or none. */
async function change(edit) {
  const table = existsSync(path) ? JSON.parse(await readFile(path, "utf8")) : {};
  edit(table);
  await writeFile(`${path}.draft`, JSON.stringify(table), { flush: true });
  await rename(`${path}.draft`, path);
}

/** Adds the rows whose ids are new. */
async function insert(rows) {
  await change((table) => {
    for (const row of rows) table[row.id] ??= row;
  });
}

/** Deletes the rows of a key that was erased in the log. */
async function onErased({ key }) {
  if (key === undefined) return; // a binary key, which no row has
  await change((table) => {
    for (const row of Object.values(table)) if (row.key === key) table[row.id] = undefined;
  });
}

const options = { cursor: "database", max: 500, onErased };
for await (const records of sales.batches(options)) {
  await insert(records.map(({ offset, key, data }) => ({ ...data, id: offset, key })));
  await records.at(-1).commit();
}
await client.close();
