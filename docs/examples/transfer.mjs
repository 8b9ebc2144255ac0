/**
 * Moves money from a checking account to a savings account. Each kind of account has its own log.
 *
 *     node docs/examples/transfer.mjs 127.0.0.1:8400 ada 30 transfer-1
 */
import { Client } from "proglog";

const [server, owner, amount, id] = process.argv.slice(2);
const client = await Client.connect({ servers: [server] });
const open = (name) => client.log(name, { json: true, create: { keys: true } });
const [checking, savings, transfers] = ["checking", "savings", "transfers"].map(open);

/** The part that changes a balance, if nobody else has changed it. A new account has 100. */
async function change(log, key, cents) {
  const last = await log.stream(key).last();
  const data = (last?.data ?? 100) + cents;
  return { log, records: [{ key, data }], ifUnchanged: { [key]: last?.offset ?? null } };
}

async function transfer(cents) {
  if (!Number.isSafeInteger(cents) || cents <= 0) return "not an amount";
  const note = { log: transfers, records: [{ key: id, data: cents }], ifUnchanged: { [id]: null } };
  for (;;) {
    const debit = await change(checking, owner, -cents);
    const credit = await change(savings, owner, cents);
    if (await transfers.stream(id).last()) return "already done";
    if (debit.records[0].data < 0) return "not enough money";
    try {
      await client.produceAtomic([note, debit, credit]);
      return "done";
    } catch (error) {
      if (error.code !== "key-changed") throw error;
    }
  }
}

console.log(await transfer(Number(amount)));
await client.close();
