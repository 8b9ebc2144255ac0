/**
 * Uses the client as an application does, and measures how fast it is and what it costs. It runs on
 * plain Node.js in a process of its own, so its memory is that of an application.
 *
 * The only argument is a task as JSON (client-process.ts). The program does it once to warm up, and
 * once to measure it. It sends its parent a message in between, and the figures at the end.
 */
import { performance } from "node:perf_hooks";
import { pathToFileURL } from "node:url";

const task = JSON.parse(process.argv[2]);
const { use, checkout, servers, valueBytes, recordsMax, warmUpMs, measureMs } = task;
const { Client } = await import(checkout ? pathToFileURL(`${checkout}/dist/index.js`) : "proglog");
const client = await Client.connect({ servers });
const value = new Uint8Array(valueBytes).fill(0x61);

/** Each appends or reads records until the time is over, and returns their number. */
const uses = {
  /** One append at a time. */
  async "await produce"(isOver, waits) {
    while (!isOver()) {
      const startMs = performance.now();
      await client.produce(value);
      waits.push(performance.now() - startMs);
    }
    return waits.length;
  },

  /** The loop that docs/guide/client-records.md shows for many records. */
  async produce(isOver) {
    let count = 0;
    let failure;
    const failed = (error) => {
      failure ??= error;
    };
    for (; !isOver() && failure === undefined; count += 1) {
      await client.ready();
      client.produce(value).catch(failed);
    }
    await client.flush();
    if (failure !== undefined) throw failure;
    return count;
  },

  /** Reads the log from its start, again and again. */
  async consume(isOver) {
    let count = 0;
    while (!isOver()) {
      let rest = recordsMax;
      for await (const record of client.consume()) {
        if (record.value.length === 0) throw new Error(`record ${record.offset} is empty`);
        count += 1;
        rest -= 1;
        // Looking at the clock for each record would take longer than reading it.
        if (rest === 0 || (rest % 1024 === 0 && isOver())) break;
      }
    }
    return count;
  },
};

/** Returns a function that returns true once this time has passed. */
function after(ms) {
  const endMs = performance.now() + ms;
  return () => performance.now() >= endMs;
}

function cpuMicroseconds() {
  const { user, system } = process.cpuUsage();
  return user + system;
}

await uses[use](after(warmUpMs), []);
process.send({ kind: "begun" });
const begin = { ms: performance.now(), cpuMicroseconds: cpuMicroseconds() };
const waits = [];
const count = await uses[use](after(measureMs), waits);
process.send({
  kind: "figures",
  count,
  seconds: (performance.now() - begin.ms) / 1000,
  waits,
  cpuMicroseconds: cpuMicroseconds() - begin.cpuMicroseconds,
  residentBytesMax: process.resourceUsage().maxRSS * 1024,
});
await client.close();
process.disconnect();
