/**
 * Copies each record of a log into two others, as a worker or with a cursor. After the given number
 * of records, it kills itself while a call is in flight.
 */
import { Client } from "proglog";
import { HttpClient } from "proglog/http";

const { server, token, name, way, killAt } = JSON.parse(process.argv[2]);
const client = new (server.startsWith("http") ? HttpClient : Client)({ servers: [server], token });
const source = client.log(name);
let count = 0;

async function copy(after) {
  if (++count === killAt) setTimeout(() => process.kill(process.pid, "SIGKILL"), 1);
  const parts = ["a", "b"].map((to) => ({
    log: client.log(`${name}-${to}`),
    records: [after.text()],
  }));
  await client.produceAtomic(parts, { after });
}

if (way === "worker")
  source.queue("q", { leaseMs: 2000, attempts: 100, backoffMs: 10 }).work(copy, { concurrency: 4 });
while (way === "cursor") {
  try {
    for await (const record of source.consume({ cursor: "c", follow: true })) await copy(record);
  } catch (error) {
    // The last call of the killed process may be applied late.
    if (error.code !== "cursor-moved") throw error;
  }
}
