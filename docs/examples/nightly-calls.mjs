// Calls a partner each night: PORT=3000 node docs/examples/nightly-calls.mjs 127.0.0.1:8400
import { createServer } from "node:http";
import { Client } from "proglog";

const client = new Client({ servers: process.argv.slice(2) });
const nights = client.log("nights", { create: true });
const calls = client.log("partner-calls", { create: true });
const customers = Array.from({ length: 30 }, (_, nth) => `customer ${nth}`);

await nights.schedule("sync", { cron: "0 3 * * *", timeZone: "Europe/Berlin" }, "sync");
nights.queue("planners").work((job) => calls.produceBatch(customers, { after: job }));

const callers = calls.queue("callers", { startsMax: 10, startsPerMs: 1000 });
const call = async (job) => console.log(`call the partner about ${job.text()}`);
await callers.work(call, { concurrency: 10 }).ready;

const server = createServer(async ({ url }, response) => {
  const [, offset] = /^\/jobs\/(\d+)$/.exec(url) ?? [];
  if (offset === undefined) return response.writeHead(404).end();
  try {
    const job = await callers.job(Number(offset));
    response.setHeader("content-type", "application/json").end(JSON.stringify(job));
  } catch (error) {
    response.writeHead(error.http ?? 500).end(error.message);
  }
});
server.listen(Number(process.env.PORT ?? 3000), "127.0.0.1", () => {
  console.log(`serving jobs at http://127.0.0.1:${server.address().port}`);
});
