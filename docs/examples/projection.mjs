/**
 * Keeps each customer's total, from a log of sales. Every sale counts exactly once.
 *
 *     node docs/examples/projection.mjs 127.0.0.1:8400
 */
import { Client } from "proglog";

const client = await Client.connect({ servers: process.argv.slice(2) });
const sales = client.log("sales", { json: true, create: true });
const totals = client.log("totals", { json: true, create: { keys: true } });

async function project(tx, list) {
  const sums = new Map();
  for (const { data } of list) sums.set(data.customer, (sums.get(data.customer) ?? 0) + data.cents);
  const add = async ([key, cents]) => {
    const last = await tx.last(totals, key);
    tx.produce(totals, (last?.data ?? 0) + cents, { key });
  };
  await Promise.all([...sums].map(add));
}

// If sales are keyed by customer, erasing a customer's sales also erases the total.
const onErased = ({ key }) => totals.erase(key);

for await (const list of sales.batches({ cursor: "totals", max: 500, onErased })) {
  await client.transaction((tx) => project(tx, list), { after: list.at(-1) });
}
await client.close();
