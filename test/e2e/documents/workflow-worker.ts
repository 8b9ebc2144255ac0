/**
 * A worker of the guide's import, for workflows.test.ts. It prints what its tasks do, and shuts down
 * gracefully at SIGTERM.
 */
import { setTimeout as sleep } from "node:timers/promises";

import { Client } from "proglog";

import { openImports } from "../../../docs/examples/workflows/document-import.ts";

const print = (...parts: unknown[]): void =>
  void process.stdout.write(`${JSON.stringify(parts)}\n`);
const client = new Client({ servers: process.argv.slice(2) });
const workers = openImports(client, {
  readPage: async (_file, page, signal) => {
    print("read", page);
    await sleep(300, undefined, { signal });
    return `page ${page} by ${process.pid}`;
  },
  email: async (text) => print("email", text),
  publish: async (_file, text) => print("publish", text),
}).work({ concurrency: 5, onError: () => undefined });

process.once(
  "SIGTERM",
  () => void workers.close({ graceMs: 100 }).then(async () => client.close()),
);
