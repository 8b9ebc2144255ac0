/**
 * Handles every record of a log, in order. Start it two or three times: one worker handles records,
 * and the others stand by. If it ends, another one goes on where it stopped and skips nothing.
 *
 *     node docs/examples/standby-worker.mjs 127.0.0.1:8400
 */
import { Client } from "proglog";

const servers = process.argv.slice(2);
const client = await Client.connect({ servers: servers.length > 0 ? servers : ["127.0.0.1:8400"] });

/** The work itself. It may see a record twice, so make it idempotent. */
async function handle(record) {
  console.log(`${record.offset} ${record.text()} (epoch ${record.epoch})`);
}

// Before it stops, a worker finishes its record. Then a standby takes over at once.
const stop = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => stop.abort());

const options = { cursor: "worker", follow: true, signal: stop.signal };
try {
  for await (const record of client.consume(options)) {
    await handle(record);
    await record.commit();
  }
} catch (error) {
  if (error !== stop.signal.reason) throw error;
} finally {
  await client.close();
}
