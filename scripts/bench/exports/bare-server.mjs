/**
 * The floor for exports: a `node:http` server that has the values in memory, and wraps each in the
 * same JSON as a node. It reads no disk, checks nothing, and formats its only timestamp once.
 */
import { createServer } from "node:http";
import { Readable } from "node:stream";

const timestamp = new Date().toISOString();
const values = [];

function recordsFrom(from, count) {
  return values
    .slice(from, from + count)
    .map((value, at) => `{"offset":${from + at},"message":${value},"timestamp":"${timestamp}"}`);
}

function* chunks() {
  for (let from = 0; from < values.length; from += 200)
    yield `${recordsFrom(from, 200).join("\n")}\n`;
}

const server = createServer(async (request, response) => {
  if (request.method === "POST") {
    const body = Buffer.concat(await request.toArray()).toString();
    for (const line of body.split("\n")) values.push(Buffer.from(line));
    response.end();
  } else if (request.headers.accept === "application/x-ndjson") {
    Readable.from(chunks()).pipe(response);
  } else {
    const from = Number(request.url.split("from=")[1]);
    response.end(`{"messages":[${recordsFrom(from, 1000).join()}]}`);
  }
});
server.listen(0, "127.0.0.1", () => process.send(server.address().port));
process.once("disconnect", () => process.exit());
