/**
 * Three hosts that have IPv6 addresses only. Nodes that listen on all addresses find each other
 * over IPv6, and clients, gateways and health checks reach them.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, afterEach, expect } from "vitest";

import { Run } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { Namespace } from "./namespace.ts";
import { hostTest } from "./requirements.ts";

const root = join(import.meta.dirname, "../../..");
const addresses = ["fd00:7::1", "fd00:7::2", "fd00:7::3"];

const hosts: Namespace[] = [];
const runs: Run[] = [];
const directory = mkdtempSync(join(tmpdir(), "proglog-ipv6-"));

/** Starts `proglog-node` on a host. */
function start(at: number, ...words: readonly string[]): void {
  const { enter } = hostAt(at);
  runs.push(
    new Run([...words, "--allow-unauthenticated"], join(directory, `${at}.log`), {
      command: enter,
    }),
  );
}

function hostAt(at: number): Namespace {
  const host = hosts[at];
  if (host === undefined) throw new Error(`there is no host ${at}`);
  return host;
}

/** Runs `proglog` on a host. */
async function proglog(at: number, ...words: readonly string[]): Promise<string> {
  return hostAt(at).run([process.execPath, join(root, "bin", "proglog.js"), ...words]);
}

/** Requests a URL from a host, and returns the JSON of the answer. */
async function ask(at: number, url: string, options: RequestInit = {}): Promise<unknown> {
  const program = `const answer = await fetch(${JSON.stringify(url)}, ${JSON.stringify(options)});
    console.log(await answer.text());`;
  const words = [process.execPath, "--input-type=module", "--eval", program];
  return JSON.parse(await hostAt(at).run(words));
}

async function openHosts(): Promise<void> {
  const hub = await Namespace.open("net");
  for (const _ of addresses) hosts.push(await Namespace.open("net"));
  const cables = hosts.flatMap(({ pid }, at) => [
    `link add port${at} type veth peer name eth0 netns ${pid}`,
    `link set port${at} master switch up`,
  ]);
  const bridge = ["link add switch type bridge", "link set switch up"];
  await hub.run(["ip", "-batch", "-"], [...bridge, ...cables].join("\n"));
  for (const [at, address] of addresses.entries()) {
    const own = [`addr add ${address}/64 dev eth0 nodad`, "link set eth0 up"];
    await hostAt(at).run(["ip", "-batch", "-"], ["link set lo up", ...own].join("\n"));
  }
  // The hub is closed after the hosts.
  hosts.push(hub);
}

afterEach(({ task }) => {
  if (task.result?.state !== "fail") return;
  for (const name of readdirSync(directory).filter((entry) => entry.endsWith(".log")))
    process.stderr.write(readFileSync(join(directory, name), "utf8"));
});

afterAll(async () => {
  for (const run of runs) run.signal("SIGKILL");
  await Promise.all(runs.map(async (run) => run.exit()));
  for (const host of hosts) await host.close();
  rmSync(directory, { recursive: true, force: true });
});

hostTest("hosts without IPv4 form a cluster and serve clients", ["network"], async () => {
  await openHosts();
  const seeds = addresses.map((address) => `[${address}]:8400`).join(",");
  for (const at of addresses.keys()) {
    // Both ways to say "all addresses" must work.
    const all = at === 0 ? "[::]" : "0.0.0.0";
    const listen = ["--http-addr", `${all}:5000`, "--rpc-addr", `${all}:8400`];
    const own = ["--node-name", `n${at}`, "--data-dir", join(directory, `${at}`)];
    start(at, "start", ...own, ...listen, "--join", seeds);
  }
  const servers = ["--server", "[fd00:7::2]:8400"];
  const members = await until("three voters", async () => {
    const status = JSON.parse(await proglog(0, "status", "--json", ...servers)) as {
      members: { rpcAddr: string; httpAddr: string; voter: boolean }[];
    };
    return status.members.filter(({ voter }) => voter).length === 3 ? status.members : undefined;
  });
  expect(members.map(({ rpcAddr }) => rpcAddr).sort()).toEqual(
    addresses.map((address) => `[${address}]:8400`),
  );

  // Two of the three nodes redirect to the third.
  const headers = { "content-type": "application/json" };
  for (const [at, { httpAddr }] of members.entries()) {
    const append = { method: "POST", headers, body: JSON.stringify({ message: at }) };
    expect(await ask(0, `http://${httpAddr}/Data`, append)).toMatchObject({ offset: at });
  }
  expect(await proglog(1, "consume", ...servers)).toBe("0\n1\n2\n");

  start(2, "gateway", "--http-addr", "0.0.0.0:5001", "--join", seeds);
  const record = await until("the gateway", async () => {
    const answer = (await ask(0, "http://[fd00:7::3]:5001/Data?offset=2")) as { status?: number };
    return answer.status === undefined ? answer : undefined;
  });
  expect(record).toMatchObject({ offset: 2, message: 2 });
  const checks = [
    [process.execPath, join(root, "deploy/healthy.js")],
    ["bash", join(root, "deploy/healthy.sh")],
  ];
  for (const address of ["[::]:5000", "0.0.0.0:5001", "[fd00:7::3]:5000"])
    for (const check of checks)
      await hostAt(2).run(["env", `PROGLOG_HTTP_ADDR=${address}`, ...check]);
});
