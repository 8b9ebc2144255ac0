/** The benchmark cases (rows.ts) for proglog. The client is from the same checkout as the nodes. */
import { rejects } from "node:assert/strict";
import { connect as connectSocket } from "node:net";
import { pathToFileURL } from "node:url";

import { increment, startConsumer, startWorker } from "../cloud/calls.mjs";
import { anyKey, below, inBatches, keyed, newName } from "./workload.mjs";
import { recordsPerKey, settings, spareJobsPerCaller, times, value } from "./workload.mjs";

const { checkout, servers, address, httpAddr, gatewayAddr, isCloud, idle, records } = settings;
const { Client } = await import(checkout ? pathToFileURL(`${checkout}/dist/index.js`) : "proglog");
const options = { servers, readTimeoutMs: 60_000, deliveryTimeoutMs: 60_000 };
const connectLeader = () => Client.connect({ ...options, servers: [address], discovery: false });
const connect = () => Client.connect(isCloud ? { servers } : options);
const feedRecords = 2000;
const readRecords = 20_000;
/** As long as BullMQ's lock. */
const leaseMs = 30_000;
/** More than the calls in flight, so that transactions which use them in turn don't conflict. */
const counterCount = 2000;
const dayMs = 86_400_000;
const idlePerClient = 10;
/** The limit of a queue. Further idle workers wait at the queues of an empty log. */
const workersMax = 1000;

/** With the default `--records`, the newest records are five times the node's 32 MiB for them. */
const largeValue = value.repeat(6).slice(0, 1000);
/** A prime. It spreads the popular keys over the log, so that they don't share batches. */
const keyStride = 1_000_003;

/** Zipf's law with s = 1: the key of rank n is chosen with a probability of about 1/n. */
function skewedKey() {
  const rank = Math.floor((records + 1) ** Math.random());
  return `key-${(rank * keyStride) % records}`;
}

const inBulk = (log, count, make) =>
  inBatches({ count, size: 1000 }, make, (batch) => log.produceBatch(batch));

/** How each log is filled. */
const contents = {
  // An atomic append is stored apart from others, as the appends of a quiet cluster are.
  small: (log, client) =>
    inBatches({ count: records, size: 20, atOnce: 64 }, keyed, (batch) =>
      client.produceAtomic([{ log, records: batch }]),
    ),
  default: (log) => inBulk(log, feedRecords, () => value),
  bulk: (log) => inBulk(log, records, keyed),
  skewed: (log) => inBulk(log, records, (at) => ({ key: `key-${at}`, value: largeValue })),
  feed: (log) => inBulk(log, feedRecords, () => "x"),
  long: (log) => inBulk(log, readRecords, () => value),
  tiny: (log) => inBulk(log, 10, keyed),
  reminders: (log) => log.queue("senders").set({}),
};
const keyedLogs = ["small", "bulk", "skewed", "wide", "tiny", "reminders"];
const logsOf = {
  jobs: ["empty"],
  tenants: ["empty"],
  last: ["small"],
  "last-skewed": ["skewed"],
  history: ["small"],
  update: ["small"],
  commit: ["feed"],
  atomic: ["a", "b"],
  record: ["bulk"],
  offset: ["bulk"],
  "http-get-node": ["default"],
  "http-get-gateway": ["default"],
  read: ["long"],
  "batch-keyed": ["wide"],
  cancel: ["reminders"],
  mixed: ["small", "a", "b", "tiny", "reminders", "tasks"],
};
const filled = new Set();

export async function fill(row) {
  const client = await connect();
  for (const name of (logsOf[row] ?? []).filter((one) => !filled.has(one))) {
    filled.add(name);
    if (name !== "default") await client.createLog(name, { keys: keyedLogs.includes(name) });
    await contents[name]?.(client.log(name), client);
  }
  await client.close();
}

/** A client of HTTP/1.1 that takes little of the processors. */
function connectHttp(server) {
  const [host, port] = server.split(":");
  const socket = connectSocket({ host, port, noDelay: true }).setEncoding("latin1");
  let text = "";
  let answered;
  socket.on("end", () => socket.destroy(new Error("The server has closed a connection.")));
  socket.on("data", (chunk) => {
    text += chunk;
    const headBytes = text.indexOf("\r\n\r\n") + 4;
    if (headBytes < 4) return;
    if (text.length < headBytes + Number(/content-length: (\d+)/i.exec(text)[1])) return;
    if (!/^HTTP\/1.1 20[01]/.test(text)) throw new Error(text);
    text = "";
    answered();
  });
  const send = (line, rest) =>
    new Promise((resolve) => {
      answered = resolve;
      socket.write(`${line} HTTP/1.1\r\nhost: ${server}\r\n${rest}`);
    });
  const body = JSON.stringify({ message: value });
  const content = `content-type: application/json\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
  return {
    get: (path) => send(`GET ${path}`, "\r\n"),
    post: (path) => send(`POST ${path}`, content),
    close: () => socket.destroy(),
  };
}

const httpRow = (server, call) => async (load) =>
  load.repeat(await load.open(() => connectHttp(server), load.inFlight), call);
/** Leaves out the newest quarter, which may be cached or not yet compressed. */
const getOld = (client) => client.get(`/logs/bulk/data?offset=${below(0.75 * records)}`);
const getData = (client) => client.get(`/Data?offset=${below(feedRecords)}`);
const postData = (client) => client.post("/Data");

const betweenClients = (start) => async (load) => {
  const clients = await load.open(connect, 2);
  load.repeat(await load.open(() => start(clients, value)), ({ call }) => call());
};

async function openIdle(load, make) {
  if (idle === undefined) return;
  const clients = await load.open(connect, Math.ceil(idle / idlePerClient));
  await load.open((at) => make(clients[at % clients.length], at), idle);
}

/** Commits the last record of the feed, and then waits for one that never comes. */
async function idleCursor(client) {
  const stop = new AbortController();
  const terms = { cursor: newName(), start: feedRecords - 1, follow: true, signal: stop.signal };
  const loop = client.log("feed").consume(terms);
  await (await loop.next()).value.commit();
  const ended = loop.next().catch((error) => {
    if (!stop.signal.aborted) throw error;
  });
  return {
    async close() {
      stop.abort();
      await ended;
    },
  };
}

/** Commits one record of the feed at a time. At the end of the feed, it starts again. */
function committer(client) {
  const [log, cursor] = [client.log("feed"), newName()];
  let loop = log.consume({ cursor });
  const commit = async () => {
    const next = await loop.next();
    if (!next.done) return next.value.commit();
    await log.deleteCursor(cursor);
    loop = log.consume({ cursor });
    return commit();
  };
  return { commit, close: () => loop.return() };
}

/** A job that runs twice would distort the figures. */
function onError(error, job) {
  console.error(error);
  if (job !== undefined) process.exit(1);
}

function decide(state) {
  if (state.records.length < recordsPerKey) throw new Error("Records of a key are missing.");
  return value;
}

async function readAll(log, expected) {
  let count = 0;
  for await (const _record of log.consume()) count += 1;
  if (count !== expected) throw new Error(`Read ${count} records instead of ${expected}.`);
}

async function readLast(log, key) {
  const record = await log.stream(key).last();
  if (record?.key !== key) throw new Error(`The last record of ${key} is wrong.`);
}

/** The calls that need nothing but a client. */
const calls = {
  append: (client) => client.produce(value),
  idempotent: (client) => client.produce(value, { idempotencyKey: newName() }),
  batch: (client) => Promise.all(times(1000, () => client.produce(value))),
  "batch-keyed": (client) =>
    Promise.all(times(1000, () => client.log("wide").produce(value, { key: anyKey() }))),
  atomic: (client) =>
    client.produceAtomic(
      logsOf.atomic.map((name) => ({ log: client.log(name), records: [value] })),
    ),
  read: (client) => readAll(client.log("long"), readRecords),
  history: (client) => client.log("small").stream(anyKey()).read(),
  update: (client) => client.log("small").stream(anyKey()).update(decide),
  hot: (client) => increment(client, "hot"),
  last: (client) => readLast(client.log("small"), anyKey()),
  "last-skewed": (client) => readLast(client.log("skewed"), skewedKey()),
  record: (client) => client.log("bulk").read(below(records)),
  async schedule(client) {
    const name = newName();
    await client.schedule(name, { everyMs: dayMs }, value);
    await client.unschedule(name);
  },
  async cancel(client) {
    const [queue, key] = [client.log("reminders").queue("senders"), newName()];
    await queue.add(value, { key, delayMs: dayMs });
    if ((await queue.cancel({ key })) !== 1) throw new Error(`The job ${key} wasn't cancelled.`);
  },
  async delete(client) {
    const name = newName();
    await client.log(name, { create: true }).produce(value);
    await client.deleteLog(name);
  },
};

function rowOf([name, call]) {
  const isAtLeader = !isCloud && ["read", "update", "last", "last-skewed"].includes(name);
  const open = isAtLeader ? connectLeader : connect;
  return [name, async (load) => load.repeat(await load.open(open), call)];
}

/** Many kinds of calls on one client. The cheap ones are the most frequent, to save time. */
async function mixed(load) {
  const [client] = await load.open(connect);
  const queue = client.log("tasks").queue("workers");
  await load.open(() => queue.work(() => {}, { concurrency: 100 }), 1);
  const { signal } = new AbortController();
  const commitOnce = async () => {
    const cursor = newName();
    for await (const record of client.log("tiny").consume({ cursor, limit: 2, signal })) {
      await record.commit();
    }
    await client.log("tiny").deleteCursor(cursor);
  };
  const turns = [
    [1200, () => client.produce("x")],
    [400, () => client.log("a").produce("x", { key: newName(), signal })],
    [150, calls.idempotent],
    [100, () => queue.add("x")],
    [80, calls.last],
    [30, calls.atomic],
    [20, calls.update],
    [10, () => client.log("tiny").read(below(10), { signal })],
    [
      2,
      () =>
        rejects(client.produce("x", { expectedOffset: 2 ** 40 }), {
          code: "expected-offset-mismatch",
        }),
    ],
    [2, calls.schedule],
    [2, calls.cancel],
    [1, commitOnce],
    [1, () => readAll(client.log("tiny"), 10)],
    [1, async () => (await client.log("tiny").table()).close()],
    [1, calls.delete],
  ].flatMap(([count, call]) => times(count, () => call));
  load.repeat([client], () => turns[load.count % turns.length](client));
}

export const rows = {
  ...Object.fromEntries(Object.entries(calls).map(rowOf)),
  mixed,
  offset: httpRow(httpAddr, getOld),
  "http-get-node": httpRow(httpAddr, getData),
  "http-get-gateway": httpRow(gatewayAddr, getData),
  "http-post-node": httpRow(httpAddr, postData),
  "http-post-gateway": httpRow(gatewayAddr, postData),
  consumer: betweenClients(startConsumer),
  result: betweenClients(startWorker),
  async transaction(load) {
    const call = (client) => increment(client, `${load.count % counterCount}`);
    load.repeat(await load.open(connect), call);
  },
  async alternating(load) {
    const call = (client) => (load.count % 2 === 0 ? calls.idempotent : calls.append)(client);
    load.repeat(await load.open(connect), call);
  },
  /** A backlog would leave no worker idle. So with idle workers, each job adds the next. */
  async jobs(load, hasTenants = false) {
    const [adder] = await load.open(connect, 1);
    const name = `jobs-${load.clients}-${load.depth}-${hasTenants}`;
    const log = adder.log(name, { create: true });
    await log.queue("q0").set({ leaseMs });
    // Another build runs the same jobs without the setting, which shows what fairness costs.
    if (hasTenants && !checkout) await log.queue("q0").set({ tenantSeparator: "/" });
    let serial = 0;
    const make = () => (hasTenants ? { key: `${serial % 100}/${serial++}`, value } : value);
    const add = (count) => inBulk(log, count, make);
    if (idle === undefined) load.supply = add;
    await add(load.inFlight * (idle === undefined ? spareJobsPerCaller : 1));
    const work = (client, at) => {
      const queue = Math.floor(at / workersMax);
      return client
        .log(queue === 0 ? name : "empty")
        .queue(`q${queue}`)
        .work(load.job, { concurrency: load.depth, onError });
    };
    const clients = await load.open(connect);
    await openIdle(load, (client, at) => work(client, load.clients + at));
    await load.open((at) => work(clients[at], 0));
    await load.repeatJobs(idle === undefined ? undefined : () => log.produce(value));
  },
  async tenants(load) {
    await this.jobs(load, true);
  },
  async commit(load) {
    const clients = await load.open(connect);
    await openIdle(load, idleCursor);
    const readers = await load.open((at) => committer(clients[at % load.clients]), load.inFlight);
    load.repeat(readers, (reader) => reader.commit());
  },
};
