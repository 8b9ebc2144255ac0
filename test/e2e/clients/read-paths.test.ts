/**
 * Every way to read gives the same answer: each call, on each path, for each kind of data, in the
 * default log and a named one. The model is the list of the records that were written. A new call,
 * path or kind of data is one more row.
 */
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream";

import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";

type Log = ReturnType<Client["log"]>;
interface Seen {
  readonly offset: number;
  readonly key?: string | undefined;
  text(): string;
}
/** One kind of data in one log. Its keys start with `keyPrefix`, and `key` has the most records. */
interface Model {
  readonly from: number;
  readonly keyPrefix: string;
  readonly key: string;
  readonly records: Seen[];
}

const cluster = new TestCluster();
const closers: (() => unknown)[] = [];
const clients = new Map<string, Client>();
let [bucket, gateway, leader, follower, writer] = [] as unknown as [
  S3Server,
  GatewayProcess,
  NodeProcess,
  NodeProcess,
  Client,
];

const overGrpc = (address: string) => new Client({ servers: [address], discovery: false });
const overHttp = (url: string, send = fetch) =>
  new HttpClient({ servers: [url], fetch: send }) as unknown as Client;

const paths: Record<string, () => Client | Promise<Client>> = {
  "HttpClient through a gateway": () => overHttp(gateway.httpUrl),
  "HttpClient at the leader": () => overHttp(leader.httpUrl),
  "HttpClient at a follower": () => overHttp(follower.httpUrl),
  "HttpClient behind a proxy": async () => overHttp(`http://${await proxyTo("httpAddr")}`),
  "Client at the leader": () => overGrpc(leader.rpcAddr),
  "Client at a follower": () => overGrpc(follower.rpcAddr),
  "Client behind a proxy": async () => overGrpc(await proxyTo("rpcAddr")),
};

interface Data {
  readonly count: number;
  readonly bytes: number;
  /** Changes the log once it has the records. @returns The records that are left. */
  readonly change?: (name: string, model: Model) => Promise<Seen[]>;
}

const data: Record<string, Data> = {
  small: { count: 7, bytes: 10 },
  "more than a page": { count: 2100, bytes: 10 },
  // The records of one key exceed a page's 4 MiB.
  large: { count: 9, bytes: 850_000 },
  compacted: {
    count: 300,
    bytes: 100,
    async change(name, model) {
      await writer.createLog(name, { compact: true, force: true });
      await writer.log(name).compact();
      await writer.createLog(name, { compact: false });
      return newestOf(model).sort((one, other) => one.offset - other.offset);
    },
  },
  offloaded: {
    count: 40,
    bytes: 20_000,
    async change(name, { records }) {
      await writer.createLog(name, { localBytes: 2 ** 20 });
      const end = await writer.log(name).endOffset();
      for (let nth = 0; nth < 4; nth += 1) await writer.log(name).produce(randomBytes(900_000));
      await until("the records to leave the disks", async () => {
        const { localOffset = 0 } = await writer.createLog(name);
        return localOffset >= end || undefined;
      });
      bucket.proxy.delay(100);
      return records;
    },
  },
};

/** Each returns what it has read, and what the model expects. */
type Call = (
  log: Log,
  model: Model,
  client: Client,
) => Promise<[readonly (Seen | undefined)[], Seen[]]>;

const calls: Record<string, Call> = {
  async "stream(key).read"(log, model) {
    return [(await log.stream(model.key).read()).records, historyOf(model)];
  },
  async last(log, model) {
    expect(await log.stream(`${model.key}-unused`).last()).toBeUndefined();
    return [[await log.stream(model.key).last()], historyOf(model).slice(-1)];
  },
  async read(log, { records }) {
    const ends = [...records.slice(0, 1), ...records.slice(-1)];
    return [await Promise.all(ends.map(async ({ offset }) => log.read(offset))), ends];
  },
  async consume(log, { from, records }) {
    const seen: Seen[] = [];
    for await (const record of log.consume({ from })) if (record.key) seen.push(record);
    return [seen, records];
  },
  async history(log, model) {
    const stream = log.stream(model.key);
    const seen = await allPages<number>(async (before) => stream.history({ before, limit: 1000 }));
    return [seen, historyOf(model).reverse()];
  },
  async listKeys(log, model) {
    const options = { keyPrefix: model.keyPrefix, limit: 1000 };
    const seen = await allPages<string>(async (after) => log.listKeys({ ...options, after }));
    return [seen, newestOf(model)];
  },
  async table(log, model) {
    const table = await log.table({ keyPrefix: model.keyPrefix });
    const seen = newestOf(model).map(({ key = "" }) => table.get(key));
    expect(table.size).toBe(seen.length);
    await table.close();
    return [seen, newestOf(model)];
  },
  // The calls that append come last, so that the others read only the data of their row.
  async update(log, model) {
    const [seen, expected]: [Seen[], Seen[]] = [[], historyOf(model)];
    await log.stream(model.key).update(({ records }) => `${seen.push(...records)}`);
    await noteAppend(log, model, `${expected.length}`);
    return [seen, expected];
  },
  async transaction(log, model, client) {
    const { key } = model;
    const expected = [...historyOf(model), ...historyOf(model).slice(-1)];
    const seen = await client.transaction(async (tx) => {
      const all = [...(await tx.read(log, key)).records, await tx.last(log, key)];
      tx.produce(log, "committed", { key });
      return all as Seen[];
    });
    await noteAppend(log, model, "committed");
    return [seen, expected];
  },
};

function historyOf({ records, key }: Model): Seen[] {
  return records.filter((record) => record.key === key);
}

/** The newest record of each key, in the order of the keys. */
function newestOf({ records }: Model): Seen[] {
  const newest = new Map(records.map((record) => [record.key, record]));
  return [...newest.keys()].sort().flatMap((key) => newest.get(key) ?? []);
}

async function noteAppend(log: Log, { records, key }: Model, value: string): Promise<void> {
  records.push({ offset: (await log.endOffset()) - 1, key, text: () => value });
}

async function allPages<Next>(
  read: (next: Next | null) => Promise<{ records: readonly Seen[]; next: Next | null }>,
  from: Next | null = null,
): Promise<Seen[]> {
  const { records, next } = await read(from);
  return [...records, ...(next === null ? [] : await allPages(read, next))];
}

function lineOf(record: Seen | undefined): string {
  const text = record?.text() ?? "";
  const value = text.length > 100 ? createHash("sha1").update(text).digest("hex") : text;
  return [record?.offset, record?.key, value].join(" ");
}

/** Starts a balancer that gives each connection to the next node. @returns Its address. */
async function proxyTo(kind: "httpAddr" | "rpcAddr"): Promise<string> {
  let turn = 0;
  const server = createServer({ noDelay: true }, (socket) => {
    const [host, port] = cluster.node((turn += 1) % 3)[kind].split(":");
    pipeline(socket, connect(Number(port), host).setNoDelay(), socket, () => undefined);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  closers.push(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Every other record has the model's key, and the others have a key each. */
async function write(name: string, kind: string, { count, bytes, change }: Data): Promise<Model> {
  const log = writer.log(name);
  const [keyPrefix, from] = [`${kind}/`, await log.endOffset()];
  const model: Model = { from, keyPrefix, key: `${keyPrefix}main`, records: [] };
  const appends = Array.from({ length: count }, async (_, nth) => {
    const key = nth % 2 === 0 ? model.key : `${keyPrefix}${nth}`;
    const value = randomBytes(bytes / 2).toString("hex");
    model.records.push({ offset: from + nth, key, text: () => value });
    return log.produce(value, { key });
  });
  await Promise.all(appends);
  return { ...model, records: (await change?.(name, model)) ?? model.records };
}

beforeAll(async () => {
  const flags = [
    ...["--segment-bytes", "1MiB", "--tail-cache-bytes", "1MiB"],
    // The nodes must keep their roles on a busy machine.
    ...["--election-timeout-ms", "5000", "--heartbeat-ms", "250"],
  ];
  if (whyNoS3Server === undefined) {
    bucket = await S3Server.start();
    closers.push(async () => bucket.close());
    flags.push(...bucket.flags("read-paths"), "--bucket-cache-bytes", "4MiB");
  }
  closers.push(async () => cluster.close());
  for (let nth = 0; nth < 3; nth += 1)
    (await cluster.prepare(flags, { launch: { env: s3Environment } })).start();
  await cluster.untilVoters(3);
  leader = await cluster.leader();
  [follower = leader] = await cluster.followers();
  gateway = await GatewayProcess.start(cluster.directory, [leader.rpcAddr]);
  closers.push(async () => gateway.close());
  await gateway.untilReady();
  clients.set("writer", (writer = overGrpc(leader.rpcAddr)));
  for (const [path, open] of Object.entries(paths)) clients.set(path, await open());
});

afterAll(async () => {
  for (const client of clients.values()) await client.close();
  for (const close of closers.reverse()) await close();
});

describe.each(Object.entries(data))("%s", (kind, row) => {
  describe.each(["default", "named"])("in the %s log", (name) => {
    let writing: Promise<Model> | undefined;

    test.for(Object.entries(calls))("%s", async ([, call], context) => {
      if (kind === "offloaded") skipWithout(context, "garage", whyNoS3Server);
      writing ??= writer.createLog(name, { keys: true }).then(async () => write(name, kind, row));
      const model = await writing;
      for (const path of Object.keys(paths)) {
        const client = clients.get(path) ?? expect.unreachable();
        const [seen, expected] = await call(client.log(name), model, client);
        expect(seen.map(lineOf), path).toEqual(expected.map(lineOf));
      }
    });
  });
});

test("read() and last() of an HttpClient share its limit on concurrent requests", async () => {
  let count = 0;
  const counted: typeof fetch = async (...request) => {
    count += 1;
    return fetch(...request);
  };
  const client = overHttp(leader.httpUrl, counted);
  await writer.createLog("default", { keys: true });
  await client.stream("a").last();
  count = 0;
  const reads = Array.from({ length: 50 }, () => [
    client.stream("a").read(),
    client.stream("a").last(),
  ]);
  await new Promise((resolve) => process.nextTick(resolve));
  expect(count).toBe(64);
  await Promise.all(reads.flat());
  await client.close();
});
