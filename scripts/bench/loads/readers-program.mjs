/**
 * Readers that follow the log, each on a connection of its own. They don't decode what they get,
 * because they share the processors with the nodes.
 *
 * The only argument has the settings as JSON (followed-load.ts). The program sends its parent a
 * message when all readers are connected, and another when all have got the record `lastValue`.
 */
import { once } from "node:events";
import { get } from "node:http";
import { connect } from "node:http2";

const { protocol, count, address, request, lastValue } = JSON.parse(process.argv[2]);

async function overGrpc() {
  const session = connect(`http://${address}`);
  const stream = session.request({
    ":method": "POST",
    ":path": "/log.v1.Log/ConsumeBatches",
    "content-type": "application/grpc",
    te: "trailers",
  });
  const prefix = Buffer.from([0, 0, 0, 0, request.length]);
  stream.end(Buffer.concat([prefix, Buffer.from(request)]));
  await once(session, "connect");
  return stream;
}

async function overHttp(accept) {
  const url = `http://${address}/Data?from=latest&follow=true`;
  const [response] = await once(get(url, { headers: { accept }, agent: false }), "response");
  if (response.statusCode !== 200) throw new Error(`a reader got ${response.statusCode}`);
  return response;
}

const open = {
  gRPC: overGrpc,
  SSE: () => overHttp("text/event-stream"),
  NDJSON: () => overHttp("application/x-ndjson"),
}[protocol];

function untilLast(stream) {
  return new Promise((resolve, reject) => {
    let tail = "";
    stream.on("data", (chunk) => {
      const text = tail + chunk.latin1Slice();
      if (text.includes(lastValue)) resolve();
      tail = text.slice(-lastValue.length);
    });
    stream.once("close", () => reject(new Error("a reader's stream has ended")));
  });
}

process.once("disconnect", () => process.exit());
const streams = await Promise.all(Array.from({ length: count }, open));
process.send("connected");
await Promise.all(streams.map(untilLast));
process.send("complete");
