/**
 * The benchmark cases (rows.ts) for etcd. They make unary gRPC calls with Node's own HTTP/2, and
 * don't decode answers. A general gRPC client would use more of the CPU, which the servers share
 * with it. The rows "etcd3-…" use the package etcd3 instead, as a Node.js application would.
 */
import { connect as connectHttp2 } from "node:http2";

import { loadPeerPackage } from "../peers/load-package.mjs";
import { anyKey, inBatches, keyed, settings, value } from "./workload.mjs";

const joined = (parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const varint = (number) =>
  number < 128 ? [number] : [(number & 127) | 128, ...varint(number >>> 7)];

/** A protobuf field of bytes, or one with a message. */
function field(number, ...parts) {
  const content = joined(parts);
  return Buffer.concat([Buffer.from([(number << 3) | 2, ...varint(content.length)]), content]);
}

let keysMade = 0;
const fresh = () => ({ key: `r${keysMade++}`, value });
const put = (record) => [field(1, record.key), field(2, record.value)];
/** `TxnRequest.success`, with a put. */
const thenPut = (record) => field(2, field(2, ...put(record)));
/** `TxnRequest.compare`, with "the version is above 0". It costs as much as one of revisions. */
const ifPresent = (key) => field(1, [0x08, 1], field(3, key), [0x20, 0]);
/** `RangeRequest.serializable`: the server asks no other, as proglog doesn't for an old offset. */
const serializable = [0x38, 1];

function connect() {
  const session = connectHttp2(`http://${settings.address}`);
  const headers = { ":method": "POST", "content-type": "application/grpc", te: "trailers" };
  const call = (method, ...fields) =>
    new Promise((resolve, reject) => {
      const message = joined([Buffer.alloc(5), ...fields]);
      message.writeUInt32BE(message.length - 5, 1);
      const judge = ({ "grpc-status": status, "grpc-message": reason }) => {
        if (status === "0") resolve();
        else if (status !== undefined) reject(new Error(reason));
      };
      const stream = session.request({ ":path": `/etcdserverpb.KV/${method}`, ...headers });
      stream.on("response", judge).on("trailers", judge).on("error", reject).resume().end(message);
    });
  return { call, close: () => session.destroy() };
}

let isFilled = false;

export async function fill(row) {
  if (isFilled || !["last", "update", "record", "offset"].includes(row)) return;
  isFilled = true;
  const { call, close } = connect();
  await inBatches({ count: settings.records, size: 100, atOnce: 10 }, keyed, (batch) =>
    call("Txn", ...batch.map(thenPut)),
  );
  close();
}

const repeated = (use) => async (load) =>
  load.repeat(await load.open(connect), ({ call }, at) => use(call, at, load.count));

/** grpc-js would otherwise share one connection among all clients of a process. */
const grpcOptions = { "grpc.use_local_subchannel_pool": 1 };

const withEtcd3 = (use) => async (load) => {
  const { Etcd3 } = loadPeerPackage("etcd3");
  const hosts = `http://${settings.address}`;
  load.repeat(await load.open(() => new Etcd3({ hosts, grpcOptions })), use);
};

const readLocally = repeated((call) => call("Range", field(1, anyKey()), serializable));

export const rows = {
  last: repeated((call) => call("Range", field(1, anyKey()))),
  update: repeated(async (call) => {
    const key = anyKey();
    await call("Range", field(1, key));
    await call("Txn", ifPresent(key), thenPut({ key, value }));
  }),
  commit: repeated((call, at, count) => call("Put", ...put({ key: `c${at}`, value: `${count}` }))),
  atomic: repeated((call) => call("Txn", thenPut(fresh()), thenPut(fresh()))),
  record: readLocally,
  offset: readLocally,
  append: repeated((call) => call("Put", ...put(fresh()))),
  "etcd3-append": withEtcd3((client) => client.put(fresh().key).value(value).exec()),
  "etcd3-last": withEtcd3(async (client) => {
    const key = anyKey();
    if ((await client.get(key).buffer()) === null) throw new Error(`The key ${key} is missing.`);
  }),
};
