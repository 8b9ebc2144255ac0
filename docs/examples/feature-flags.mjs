// Serves flags from memory: PORT=3000 node docs/examples/feature-flags.mjs 127.0.0.1:8400
import { createServer } from "node:http";
import { Client } from "proglog";
import { z } from "zod";

const client = new Client({ servers: process.argv.slice(2) });
const flags = await client.log("flags", { create: true, schema: z.boolean() }).table();
flags.onChange((name, flag) => console.log(`${name} is ${flag?.data ?? "removed"}`));

const server = createServer(({ url }, response) => {
  response.end(`${flags.get(url.slice(1))?.data ?? false}\n`);
});
server.listen(Number(process.env.PORT ?? 3000), "127.0.0.1", () => {
  console.log(`serving flags at http://127.0.0.1:${server.address().port}`);
});
