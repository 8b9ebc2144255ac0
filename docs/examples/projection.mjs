/**
 * Keeps each customer's total, from a log of sales. Every sale counts exactly once.
 *
 *     node docs/examples/projection.mjs 127.0.0.1:8400
 */
import { Client } from "proglog";

const client = await Client.connect({ servers: process.argv.slice(2) });
const sales = client.log("sales", { json: true, create: true });
const totals = client.log("totals", { json: true, create: { keys: true } });

async function project(list) {
  const sums = new Map();
  for (const { data } of list) sums.set(data.customer, (sums.get(data.customer) ?? 0) + data.cents);
  const keys = [...sums.keys()];
  const states = await Promise.all(keys.map((key) => totals.stream(key).last()));
  const records = keys.map((key, nth) => ({ key, data: (states[nth]?.data ?? 0) + sums.get(key) }));
  const ifUnchanged = Object.fromEntries(
    keys.map((key, nth) => [key, states[nth]?.offset ?? null]),
  );
  await client.produceAtomic([{ log: totals, records, ifUnchanged }], { after: list.at(-1) });
}

for await (const list of sales.batches({ cursor: "totals", exclusive: true, max: 500 })) {
  for (;;) {
    try {
      await project(list);
      break;
    } catch (error) {
      if (error.code !== "key-changed") throw error;
    }
  }
}
await client.close();
