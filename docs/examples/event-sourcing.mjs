/**
 * Accounts whose balance is the sum of their events. No account is ever overdrawn, however many
 * requests and programs withdraw from it at the same time.
 *
 *     node docs/examples/event-sourcing.mjs 127.0.0.1:8400
 */
import { Client, json } from "proglog";

class Account {
  #client;
  #log;
  #key;

  constructor(client, name) {
    this.#client = client;
    this.#log = client.log("accounts");
    this.#key = name;
  }

  async balance() {
    return balanceOf(await this.#log.stream(this.#key).read());
  }

  /** Deposits an amount, or withdraws a negative one. Returns false if too little is left. */
  async change(amount) {
    // If somebody else changes the account at the same time, this function is called again.
    return this.#client.transaction(async (tx) => {
      if (balanceOf(await tx.read(this.#log, this.#key)) + amount < 0) return false;
      tx.produce(this.#log, json({ amount }), { key: this.#key });
      return true;
    });
  }
}

function balanceOf({ records }) {
  return records.reduce((sum, record) => sum + record.json().amount, 0);
}

const servers = process.argv.slice(2);
const client = await Client.connect({ servers: servers.length > 0 ? servers : ["127.0.0.1:8400"] });

try {
  await client.createLog("accounts", { keys: true });
  const account = new Account(client, "account-7");
  await account.change(100);
  // Ten withdrawals of 30 at once, of which three can be paid.
  const withdrawals = Array.from({ length: 10 }, () => account.change(-30));
  const paid = (await Promise.all(withdrawals)).filter(Boolean).length;
  console.log(`${paid} withdrawals of 30 were paid; ${await account.balance()} is left`);
} finally {
  await client.close();
}
