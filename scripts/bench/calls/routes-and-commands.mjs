/** The REST routes that no call of a client covers, and the commands of `proglog`. */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { newName, value } from "./client-calls.mjs";

const command = join(import.meta.dirname, "../../../bin/proglog.js");

export function routes({ httpUrl }) {
  const send = async (path, init) => {
    const response = await fetch(`${httpUrl}${path}`, init);
    const text = await response.text();
    if (!response.ok) throw new Error(`${response.status} ${text}`);
  };
  const get = (path, accept) => () => send(path, accept && { headers: { accept } });
  const post = (path, body, type = "application/json") =>
    send(path, { method: "POST", body, headers: { "content-type": type } });
  const message = JSON.stringify({ message: value });
  const series = () => JSON.stringify({ parts: [{ message: value, idempotencyKey: newName() }] });
  const paths = [
    ...["/Data?limit=10", "/logs/keyed", "/logs/keyed/rights", "/topics", "/groups", "/ticket"],
    ...["/cluster/events", "/livez", "/readyz", "/metrics", "/openapi.json", "/"],
  ];
  return {
    reads: {
      "GET /Data?offset=": get("/Data?offset=5"),
      "GET /Data as NDJSON": get("/Data?limit=10", "application/x-ndjson"),
      "GET /Data as events": get("/Data?from=0&limit=10&follow=false", "text/event-stream"),
      ...Object.fromEntries(paths.map((path) => [`GET ${path}`, get(path)])),
    },
    writes: {
      "POST /Data": () => post("/Data", message),
      "POST /Data with bytes": () => post("/Data", value, "application/octet-stream"),
      "POST /Data?body=raw": () => post("/Data?body=raw", message),
      "POST /Data?body=lines": () => post("/Data?body=lines", `${message}\n`, "text/plain"),
      "POST /Data?body=array": () => post("/Data?body=array", `[${message}]`),
      "POST /logs/default/series": () => post("/logs/default/series", series()),
      "POST /Data/outcome": () =>
        send(`/Data/outcome?producerId=${newName()}&sequence=1`, { method: "POST" }),
    },
  };
}

/** Leaves out `bench`, and `bucket` and `transfer-leader`, which need a bucket or a second node. */
export function commands({ rpcAddr, directory }, client) {
  const options = { cwd: directory, env: { ...process.env, PROGLOG_SERVER: rpcAddr } };
  const run = (line) =>
    promisify(execFile)(process.execPath, [command, ...line.split(" ")], options);
  writeFileSync(join(directory, "logs.yaml"), "logs:\n  keyed:\n    keys: true\n");
  const lines = [
    ...["--version", "produce hello", "consume --limit 10", "keys --log keyed", "logs"],
    ...["cursors --log keyed", "queues --log parked", "queues jobs q --log parked"],
    ...["schedules --log keyed", "apply logs.yaml", "describe", "topics", "groups"],
    ...["erasures --log keyed", "status", "members", "completion"],
  ];
  const backup = async () => {
    const file = newName();
    await run(`backup ${file} --log keyed`);
    return file;
  };
  let backedUp;
  const addKey = () =>
    client.log("erased", { create: { keys: true } }).produce(value, { key: "erased" });
  return {
    ...Object.fromEntries(lines.map((line) => [line, () => run(line)])),
    erase: [addKey, () => run("erase erased --log erased")],
    backup,
    restore: [
      () => (backedUp ??= backup()),
      (file) => run(`restore ${file} --data-dir ${newName()}`),
    ],
  };
}
