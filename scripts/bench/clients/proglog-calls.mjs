/** The rows on proglog, through the client of the checkout whose nodes run. */
import { connect as connectSocket } from "node:net";
import { pathToFileURL } from "node:url";

import { anyKey, backlog, below, inBatches, keyed } from "./workload.mjs";
import { recordsPerKey, settings, value } from "./workload.mjs";

const { checkout, servers, idle, records } = settings;
const { Client } = await import(checkout ? pathToFileURL(`${checkout}/dist/index.js`) : "proglog");
const options = { servers, readTimeoutMs: 60_000, deliveryTimeoutMs: 60_000 };
const connect = () => Client.connect(options);
const only =
  ({ address }) =>
  () =>
    Client.connect({ ...options, servers: [address], discovery: false });
/** Enough for 50 000 commits a second. */
const feedRecords = Math.ceil((settings.warmCalls + 50 * settings.runMs) / settings.clients);
const idlePerClient = 10;
/** The limit of a queue. Further idle workers wait at the queues of an empty log. */
const workersMax = 1000;

const inBulk = (log, count, make) =>
  inBatches({ count, size: 1000 }, make, (batch) => log.produceBatch(batch));

/** How each log is filled. */
const contents = {
  // An atomic append is stored apart from others, as the appends of a quiet cluster are.
  small: (log, client) =>
    inBatches({ count: records, size: 20, atOnce: 64 }, keyed, (batch) =>
      client.produceAtomic([{ log, records: batch }]),
    ),
  bulk: (log) => inBulk(log, records, keyed),
  feed: (log) => inBulk(log, feedRecords, () => "x"),
  async jobs(log) {
    await log.queue("q0").set({});
    await inBulk(log, idle === undefined ? backlog : settings.clients, () => value);
  },
};
const logsOf = {
  jobs: ["jobs", "empty"],
  last: ["small"],
  update: ["small"],
  commit: ["feed"],
  atomic: ["a", "b"],
  offset: ["bulk"],
  compressed: ["bulk"],
  append: [],
};
const filled = new Set();

export async function fill(row) {
  const client = await connect();
  for (const name of logsOf[row].filter((one) => !filled.has(one))) {
    filled.add(name);
    await client.createLog(name, { keys: name === "small" || name === "bulk" });
    await contents[name]?.(client.log(name), client);
  }
  await client.close();
}

/** A client of HTTP/1.1 that takes little of the processors. */
function connectHttp(address) {
  const [host, port] = address.split(":");
  const socket = connectSocket({ host, port, noDelay: true }).setEncoding("latin1");
  let text = "";
  let answered;
  socket.on("end", () => socket.destroy(new Error("The node has closed a connection.")));
  socket.on("data", (chunk) => {
    text += chunk;
    const headBytes = text.indexOf("\r\n\r\n") + 4;
    if (headBytes < 4) return;
    if (text.length < headBytes + Number(/content-length: (\d+)/i.exec(text)[1])) return;
    if (!text.startsWith("HTTP/1.1 200")) throw new Error(text);
    text = "";
    answered();
  });
  return {
    get: (path) =>
      new Promise((resolve) => {
        answered = resolve;
        socket.write(`GET ${path} HTTP/1.1\r\nhost: ${address}\r\n\r\n`);
      }),
    close: () => socket.destroy(),
  };
}

/** Leaves out the newest quarter, which may be cached or not yet compressed. */
async function readOffsets(load, { httpAddr }) {
  load.repeat(await load.open(() => connectHttp(httpAddr)), (client) =>
    client.get(`/logs/bulk/data?offset=${below(0.75 * records)}`),
  );
}

async function openIdle(load, make) {
  if (idle === undefined) return;
  const clients = await load.open(connect, Math.ceil(idle / idlePerClient));
  await load.open((at) => make(clients[at % clients.length], at), idle, 40);
}

/** Commits the last record of the feed, and then waits for one that never comes. */
async function idleCursor(client, at) {
  const stop = new AbortController();
  const terms = { cursor: `idle-${at}`, start: feedRecords - 1, follow: true, signal: stop.signal };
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

export const rows = {
  /** A backlog would leave no worker idle. So with idle workers, each job adds the next. */
  async jobs(load) {
    const [adder] = await load.open(connect, 1);
    const addNext = idle === undefined ? undefined : () => adder.log("jobs").produce(value);
    const work = (client, at) => {
      const queue = Math.floor(at / workersMax);
      return client
        .log(queue === 0 ? "jobs" : "empty")
        .queue(`q${queue}`)
        .work(() => load.job(addNext));
    };
    const clients = await load.open(connect);
    await openIdle(load, (client, at) => work(client, settings.clients + at));
    await load.open((at) => work(clients[at], 0));
  },
  async last(load, leader) {
    load.repeat(await load.open(only(leader)), async (client) => {
      const key = anyKey();
      const record = await client.log("small").stream(key).last();
      if (record?.key !== key) throw new Error(`The last record of ${key} is wrong.`);
    });
  },
  async update(load, leader) {
    const decide = (state) => {
      if (state.records.length < recordsPerKey) throw new Error("Records of a key are missing.");
      return value;
    };
    load.repeat(await load.open(only(leader)), (client) =>
      client.log("small").stream(anyKey()).update(decide),
    );
  },
  async commit(load) {
    const clients = await load.open(connect);
    await openIdle(load, idleCursor);
    const readers = await load.open((at) => {
      const loop = clients[at].log("feed").consume({ cursor: `c${at}` });
      return { loop, close: () => loop.return() };
    });
    load.repeat(readers, async ({ loop }) => (await loop.next()).value.commit());
  },
  async atomic(load) {
    load.repeat(await load.open(connect), (client) =>
      client.produceAtomic(
        logsOf.atomic.map((name) => ({ log: client.log(name), records: [value] })),
      ),
    );
  },
  offset: readOffsets,
  compressed: readOffsets,
  async append(load) {
    load.repeat(await load.open(connect), (client) => client.produce(value));
  },
};
