/** Times the calls of the tables in this folder on plain Node.js, and sends the times to its parent. */
import { Client } from "proglog";
import { HttpClient } from "proglog/http";

import { clientCalls, fill } from "./client-calls.mjs";
import { commands, routes } from "./routes-and-commands.mjs";

const settings = JSON.parse(process.argv[2]);
const forCalls = { warmUps: 20, repetitions: 24, msMax: 350 };
const forCommands = { warmUps: 0, repetitions: 2, msMax: Infinity };
/** The tuned call runs before every second repetition, so a change in the host's speed hits both. */
const tunedSampleCount = forCalls.repetitions / 2;
const results = [];

/** A table's entry is a function, or a pair of an untimed preparation and a function. */
async function time(entry) {
  const [prepare, call] = Array.isArray(entry) ? entry : [undefined, entry];
  const prepared = await prepare?.();
  const startMs = performance.now();
  await call(prepared);
  return performance.now() - startMs;
}

/** Stops early after `msMax`, so that slow calls don't hold up the run. */
async function repeat(count, msMax, step) {
  const endMs = performance.now() + msMax;
  for (let at = 0; at < count && (at < 3 || performance.now() < endMs); at += 1) await step(at);
}

async function survey(prefix, table, [tuned, tunedCall], { warmUps, repetitions, msMax }) {
  const wanted = Object.entries(table)
    .map(([name, entry]) => [`${prefix} ${name}`, entry])
    .filter(
      ([name]) =>
        settings.only?.split(",").some((part) => name.toLowerCase().includes(part)) ?? true,
    );
  if (wanted.length > 0) await repeat(10 * warmUps, 4 * msMax, tunedCall);
  const tunedTimesMs = [];
  for (const [name, entry] of wanted) {
    const timesMs = [];
    try {
      await repeat(warmUps, msMax / 2, () => time(entry));
      await repeat(repetitions, msMax, async (at) => {
        if (at % 2 === 0) tunedTimesMs.push(await time(tunedCall));
        timesMs.push(await time(entry));
      });
      results.push({ name, timesMs, tuned, tunedTimesMs: tunedTimesMs.slice(-tunedSampleCount) });
    } catch (error) {
      results.push({ name, error: String(error) });
    }
  }
}

process.on("disconnect", () => process.exit());

const connect = () => Client.connect({ servers: [settings.rpcAddr] });
const connectHttp = () => new HttpClient({ servers: [settings.httpUrl] });
const client = await connect();
await fill(client);

// The commands come first, because the clients' calls leave many logs that some commands would list.
const cli = commands(settings, client);
await survey("proglog", cli, ["proglog --version", cli["--version"]], forCommands);

const grpc = await clientCalls("grpc", connect);
await survey("Client", grpc.reads, ["last()", grpc.reads["last()"]], forCalls);
await survey("Client", grpc.writes, ["produce()", grpc.writes["produce()"]], forCalls);
await grpc.close();

const http = await clientCalls("http", connectHttp);
const rest = routes(settings);
const [get, post] = ["GET /Data?offset=", "POST /Data"];
await survey("HttpClient", http.reads, [get, rest.reads[get]], forCalls);
await survey("HttpClient", http.writes, [post, rest.writes[post]], forCalls);
await http.close();
await survey("REST", rest.reads, [get, rest.reads[get]], forCalls);
await survey("REST", rest.writes, [post, rest.writes[post]], forCalls);

process.send(results);
