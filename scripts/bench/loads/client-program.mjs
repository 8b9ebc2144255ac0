/**
 * Uses a client as an application does, and measures how fast it is and what it costs. It runs on
 * plain Node.js in a process of its own, so its memory is that of an application.
 *
 * The only argument is a target as JSON, and each message is a task (client-process.ts). The program
 * does a task once to warm up, and once to measure it. It sends its parent a message in between,
 * and the figures at the end.
 */
import { performance } from "node:perf_hooks";

const { system, servers } = JSON.parse(process.argv[2]);
const value = Buffer.alloc(128, 0x61);
/** `consume` finds at least this many records. */
const consumedMin = 200_000;
/** `consume` reads this many records from the start of the log, and then starts again. */
const consumedMax = 3_000_000;
const logCount = 1000;

async function connect() {
  if (system !== "proglog") return (await import("../peers/clients.mjs")).clients[system](servers);
  const { Client } = await import("proglog");
  return Client.connect({ servers });
}

const connected = connect();
let client;

/** Each prepares a use, and returns a function that works until the time is over. */
const uses = {
  "await produce": async () => produceSingly,
  produce: async () => produceTo([client]),
  async consume() {
    await produceTo([client])((count) => count >= consumedMin);
    return consumeAgain;
  },
  "produce to one log": async () => produceTo(await openLogs(1)),
  "produce to many logs": async () => produceTo(await openLogs(logCount)),
  "produce twice": async () =>
    producePairs((logs) => Promise.all(logs.map((log) => log.produce(value)))),
  "produce two parts": async () =>
    producePairs((logs) => client.produceAtomic(logs.map((log) => ({ log, records: [value] })))),
};

async function produceSingly(isOver, waits) {
  while (!isOver()) {
    const startMs = performance.now();
    await client.produce(value);
    waits.push(performance.now() - startMs);
  }
  return waits.length;
}

/** The loop that docs/guide/client-records.md shows for many records, over the logs in turn. */
function produceTo(logs) {
  /** Each log has a buffer of its own, so `ready()` alone would let millions of calls wait. */
  const waitingMax = logs.length === 1 ? Infinity : 16_384;
  return async (isOver) => {
    let [count, waiting] = [0, 0];
    let failure, wake;
    const answered = () => {
      waiting -= 1;
      wake?.();
      wake = undefined;
    };
    const failed = (error) => {
      failure ??= error;
      answered();
    };
    for (; !isOver(count) && failure === undefined; count += 1) {
      const log = logs[count % logs.length];
      if (waiting >= waitingMax) await new Promise((resolve) => (wake = resolve));
      await log.ready();
      waiting += 1;
      log.produce(value).then(answered, failed);
    }
    await client.flush();
    if (failure !== undefined) throw failure;
    return count;
  };
}

/** 64 callers, each of which appends a record to each of two logs, and waits for both. */
async function producePairs(append) {
  const logs = await openLogs(2);
  return async (isOver) => {
    let count = 0;
    const call = async () => {
      for (; !isOver(); count += 2) await append(logs);
    };
    await Promise.all(Array.from({ length: 64 }, call));
    return count;
  };
}

/** Creates logs, and gives each its first record, which costs more than the others. */
async function openLogs(count) {
  const logs = [];
  while (logs.length < count) {
    const names = Array.from(
      { length: Math.min(100, count - logs.length) },
      (_, at) => `log-${logs.length + at}-of-${count}`,
    );
    await Promise.all(names.map(async (name) => client.createLog(name)));
    await Promise.all(names.map(async (name) => client.log(name).produce(value)));
    logs.push(...names.map((name) => client.log(name)));
  }
  return logs;
}

/** Reads the log from its start, again and again. */
async function consumeAgain(isOver) {
  let count = 0;
  while (!isOver()) {
    let rest = consumedMax;
    for await (const record of client.consume()) {
      if (record.value.length === 0) throw new Error(`record ${record.offset} is empty`);
      count += 1;
      rest -= 1;
      // Looking at the clock for each record would take longer than reading it.
      if (rest === 0 || (rest % 1024 === 0 && isOver())) break;
    }
  }
  return count;
}

/** Returns a function that returns true once this time has passed. */
function after(ms) {
  const endMs = performance.now() + ms;
  return () => performance.now() >= endMs;
}

function cpuMicroseconds() {
  const { user, system } = process.cpuUsage();
  return user + system;
}

const prepared = new Map();

async function run({ use, warmUpMs, measureMs }) {
  client = await connected;
  if (!prepared.has(use)) prepared.set(use, await uses[use]());
  const work = prepared.get(use);
  await work(after(warmUpMs), []);
  process.send("begun");
  const begin = { ms: performance.now(), cpuMicroseconds: cpuMicroseconds() };
  const waits = [];
  const count = await work(after(measureMs), waits);
  process.send({
    count,
    seconds: (performance.now() - begin.ms) / 1000,
    waits,
    cpuMicroseconds: cpuMicroseconds() - begin.cpuMicroseconds,
    residentBytesMax: process.resourceUsage().maxRSS * 1024,
  });
}

process.on("message", run);
process.once("disconnect", () => process.exit());
