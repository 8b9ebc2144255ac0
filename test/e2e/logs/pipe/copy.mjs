/**
 * Copies the log `input` to the log `output` until it is killed:
 *
 *     node test/e2e/logs/pipe/copy.mjs 127.0.0.1:8400 127.0.0.1:8401
 */
import { Client, ProglogError } from "proglog";

const client = new Client({ servers: process.argv.slice(2) });
const output = client.log("output");
// Without a claim, a new process needn't wait for a killed one, and only `after` keeps them apart.
const options = { cursor: "pipe", exclusive: false, follow: true };
for (;;) {
  try {
    for await (const after of client.log("input").consume(options)) {
      await output.produce(after.value, { after });
    }
  } catch (error) {
    if (!(error instanceof ProglogError)) throw error;
    console.error(`starts again after ${error.code}: ${error.message}`);
  }
}
