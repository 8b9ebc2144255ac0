/** Fills a node's limits on connections, streams, waiting calls and bytes in flight. */
import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import type { ClientHttp2Session, ClientHttp2Stream } from "node:http2";
import { connect } from "node:net";

import { encodeRecords } from "../../src/common/record.ts";
import { LogService, QueueName } from "../../src/gen/log/v1/log.ts";
import { workerCountMax } from "../../src/state-machine/queues/table.ts";
import { Overload, recordCount, value } from "../../test/e2e/infrastructure/overload.ts";
import { framed } from "../../test/e2e/kafka/raw-client.ts";
import { until } from "../../test/support/cluster/poll.ts";
import { empty, patienceMs } from "../bench/loads/bulk.ts";
import { longName, repeat } from "./fill.ts";
import type { Fill, Target } from "./fill.ts";

/** A few connections are left for the measurement itself. */
const connectionCount = 4090;
const streamCount = 1024;

async function appendOne({ stage }: Target): Promise<void> {
  await stage.http("POST", "/data", { body: { key: "k", message: "x".repeat(1000) } });
}

/** Streams that follow a whole log, and those with a filter, each have their own limit. */
const http: Fill = async (target) => {
  await target.stage.log("default", { keys: true });
  await appendOne(target);
  const port = Number(new URL(target.stage.leader.httpUrl).port);
  const streams = ["/data?from=0", "/data?from=0&key=k"];
  await repeat(connectionCount, async (at) => {
    const socket = connect(port, "127.0.0.1").on("error", () => undefined);
    target.atEnd(() => socket.destroy());
    const path = streams[Math.floor(at / streamCount)];
    const accept = path === undefined ? "*/*" : "text/event-stream";
    socket.write(
      `GET ${path ?? "/livez"} HTTP/1.1\r\nhost: 127.0.0.1\r\naccept: ${accept}\r\n\r\n`,
    );
    const answer = String(await once(socket, "data"));
    if (!answer.startsWith("HTTP/1.1 200")) throw new Error(answer);
  });
  for (let at = 0; at < 10; at += 1) await appendOne(target);
};

/** A bare connection, because thousands of gRPC channels would take much longer to open. */
async function openSession({ stage, atEnd }: Target): Promise<ClientHttp2Session> {
  const session = connectHttp2(`http://${stage.leader.rpcAddr}`).on("error", () => undefined);
  atEnd(() => session.destroy());
  await once(session, "remoteSettings");
  return session;
}

interface Method<Request> {
  readonly path: string;
  readonly requestSerialize: (request: Request) => Buffer;
  readonly requestDeserialize: (bytes: Buffer) => Request;
}

/** Sends one message, and leaves the call open. */
function call<Request>(
  session: ClientHttp2Session,
  { path, requestSerialize, requestDeserialize }: Method<Request>,
  fields: Partial<NoInfer<Request>>,
): ClientHttp2Stream {
  const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
  const stream = session.request(headers).on("error", () => undefined);
  const message = requestSerialize({ ...requestDeserialize(empty), ...fields });
  stream.write(Buffer.concat([Buffer.of(0), framed(message)]));
  return stream;
}

const grpc: Fill = async (target) => {
  await target.stage.log("default", { keys: true });
  await appendOne(target);
  const { consumeBatches, produceStream } = LogService;
  const emptyRecord = produceStream.requestDeserialize(Buffer.of(0x0a, 0));
  const kinds: readonly ((session: ClientHttp2Session) => ClientHttp2Stream)[] = [
    (session) => call(session, produceStream, emptyRecord),
    (session) => call(session, consumeBatches, { follow: true, key: "k" }).end(),
    (session) =>
      call(session, consumeBatches, { follow: true, offset: BigInt(streamCount - 1) }).end(),
  ];
  await repeat(connectionCount, async (at) => {
    const session = await openSession(target);
    // The checkpoint needs the last stream for appends.
    const stream = kinds[Math.floor((at + 1) / streamCount)]?.(session);
    if (stream !== undefined) await once(stream, "data", { signal: AbortSignal.timeout(60_000) });
  });
  for (let at = 0; at < 10; at += 1) await appendOne(target);
};

/** A call waits for a minute at most, in which a busy machine may not start them all. */
const workers: Fill = async (target) => {
  const { stage } = target;
  for (let queue = 0; queue < 16; queue += 1) {
    const [name, session] = [`q${queue}`, await openSession(target)];
    const path = `/logs/default/queues/${name}`;
    await stage.http("PUT", path, { body: { leaseMs: patienceMs } });
    const take = {
      queue: { ...QueueName.decode(empty), log: "default", name },
      max: 1,
      waitMs: 60_000,
    };
    const wait = (worker: string): void => {
      if (session.destroyed) return;
      const stream = call(session, LogService.takeJobs, { ...take, worker });
      stream.end().once("data", () => wait(worker));
    };
    for (let at = 0; at < workerCountMax; at += 1) wait(longName(at, 200));
    const isFull = async () =>
      (await stage.json<{ workers: unknown[] }>("GET", path)).workers.length === workerCountMax ||
      undefined;
    await until("the workers", isFull, { timeoutMs: patienceMs, everyMs: 500 });
  }
};

const overload: Fill = async ({ stage, kafkaAddr, atEnd }) => {
  await stage.log("topic");
  const records = encodeRecords([{ value }]);
  for (let at = 0; at < recordCount; at += 1) await stage.produce([{ records }]);
  const load = new Overload();
  atEnd(async () => load.close());
  const { httpUrl, rpcAddr } = stage.leader;
  await Promise.all([load.http(httpUrl), load.grpc(rpcAddr), load.kafka(kafkaAddr, "topic")]);
  const outcomes = JSON.stringify(load.outcomes);
  if (!outcomes.includes("overloaded")) throw new Error(`No buffer was full: ${outcomes}`);
};

export const connectionFills: Readonly<Record<string, Fill>> = {
  "16 000 workers that wait for jobs, 1000 in each queue": workers,
  "4090 HTTP connections, with 2048 streams": http,
  "4090 gRPC connections, with 3071 streams": grpc,
  "the buffers: 1090 writers and readers of 1 MB records, on all ports": overload,
};
