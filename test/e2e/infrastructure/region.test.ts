/** Follows docs/operate/disaster-recovery.md, while a producer, a worker and a consumer run. */
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { NodeProcess, TestCluster } from "../../support/cluster/harness.ts";
import { longLink } from "../../support/cluster/long-link.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";

const root = join(import.meta.dirname, "../../..");
const runbook = readFileSync(join(root, "docs/operate/disaster-recovery.md"), "utf8");
const commands = runbook.split("\n").map((line) => line.trim());

async function twoRegions() {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const { directory, nodes } = cluster;
  for (const name of "abcxyz") {
    const ports = { httpPort: await freePort(), rpcPort: await freePort() };
    nodes.push(new NodeProcess({ name, directory, ...ports, join: [], flags: [] }));
  }
  const node = (name: string) => nodes.find((one) => one.name === name) ?? expect.unreachable();
  const addresses = (names: string) => Array.from(names, (name) => node(name).rpcAddr);
  return {
    cluster,
    node,
    addresses,
    start: (names: string, seeds: string, flags: string[] = []) => {
      for (const name of names) node(name).start(["--join", addresses(seeds).join(), ...flags]);
    },
    /** Runs a command line of the runbook on the host x. */
    run: async (line: string) => {
      const [program, ...args] = line
        .replace(/(\w):8400/, (_, name: string) => node(name).rpcAddr)
        .replace("/var/lib/proglog", node("x").dataDir)
        .split(" ");
      const options = { env: cleanEnvironment(), cwd: directory };
      await promisify(execFile)(process.execPath, [`${root}/bin/${program}.js`, ...args], options);
    },
  };
}

function commandWith(text: string): string {
  return (
    commands.find((line) => line.startsWith("proglog") && line.includes(text)) ??
    expect.unreachable()
  );
}

async function startPrograms(servers: string[]) {
  const client = new Client({ servers, onWarning: () => undefined });
  const log = client.log("orders", { create: true });
  await log.produce("first");
  const stop = new AbortController();
  const { signal } = stop;
  const [acknowledged, worked, consumed, endings]: [string[], string[], string[], string[]] = [
    [],
    [],
    [],
    [],
  ];
  const worker = log
    .queue("mail")
    .work((job) => void worked.push(job.text()), { onError: () => undefined });
  const produce = async () => {
    for (let nth = 0; !signal.aborted; nth += 1) {
      await log.produce(`${nth}`, { signal }).then(
        () => acknowledged.push(`${nth}`),
        () => undefined,
      );
      await sleep(100);
    }
  };
  const consumeOnce = async () => {
    for await (const record of log.consume({
      cursor: "c",
      exclusive: true,
      follow: true,
      signal,
    })) {
      consumed.push(record.text());
      await record.commit();
    }
  };
  const consume = async () => {
    while (!signal.aborted) {
      await consumeOnce().catch((error: unknown) => endings.push((error as { code: string }).code));
      await sleep(100);
    }
  };
  const running = Promise.all([produce(), consume()]);
  onTestFinished(async () => {
    stop.abort();
    await Promise.all([running, worker.close()]);
    await client.close();
  });
  const untilWorking = async (count = 3) => {
    const at = acknowledged.length + count;
    await until(
      "all programs to make progress",
      async () => {
        return (
          [worked, consumed].every((texts) => texts.includes(acknowledged[at] ?? "")) || undefined
        );
      },
      { timeoutMs: 60_000 },
    );
  };
  return { client, log, acknowledged, worked, consumed, endings, untilWorking };
}

test.each(["standby", "backup"])(
  "programs survive a failover to a %s, and a failback",
  { timeout: 400_000 },
  async (way) => {
    const { cluster, node, addresses, start, run } = await twoRegions();
    const killMainRegion = async () =>
      Promise.all(Array.from("abc", async (name) => node(name).kill9()));
    start("abc", "abc");
    const { clusterId } = await cluster.untilVoters(3);
    const programs = await startPrograms(addresses("abcyz"));
    const { client, log, acknowledged, untilWorking } = programs;
    const shape = { roundTripMs: 80 };
    if (way === "standby") {
      const link = await longLink(node("x").rpcAddr, shape);
      onTestFinished(link.close);
      start("x", "abc", ["--advertise-rpc-addr", link.address]);
      await cluster.untilVoters(3);
      await run(commandWith("demote x"));
    }
    await untilWorking();
    const saved = [...acknowledged];
    await log.produce("confirmed", { w: "all" });
    if (way === "backup") await run("proglog backup monday.backup --all --server a:8400");
    shape.roundTripMs = 600_000;
    await log.produce("lost");
    await untilWorking();
    await killMainRegion();

    if (way === "standby") {
      await node("x").terminate();
      await run(commandWith("--dry-run"));
      await run(commandWith("--yes-i-lose-data").replace("ID", clusterId));
    } else await run(commandWith("monday.backup"));
    const failoverAt = acknowledged.length;
    start("xyz", "xyz");
    const replacement = await cluster.untilVoters(3);
    await untilWorking();
    expect(programs.endings).not.toEqual([]);

    start("abc", "abc");
    await until(
      "the old region's leader",
      async () => (await node("a").status()).leader ?? undefined,
    );
    await untilWorking(40);
    await killMainRegion();

    for (const name of "abc") {
      rmSync(node(name).dataDir, { recursive: true });
      start(name, "xyz");
      await cluster.untilVoters(3);
      await run(commandWith("demote a").replace(" a ", ` ${name} `));
    }
    const first = commands.indexOf(commandWith("promote a"));
    for (const line of commands.slice(first, commands.indexOf("```", first))) await run(line);
    for (const name of "yz") expect(await node(name).exit()).toMatchObject({ code: 1 });
    expect(await client.cluster.status()).toMatchObject({
      clusterId: replacement.clusterId,
      members: Array.from("abcx", (name) => ({
        name,
        voter: name !== "x",
        isStandby: name === "x",
      })),
    });

    const since = acknowledged.slice(failoverAt);
    await untilWorking();
    const texts: string[] = [];
    for await (const record of log.consume()) texts.push(record.text());
    const kept = new Set([...saved, ...since]);
    expect(texts.filter((text) => kept.has(text))).toEqual([...kept]);
    expect([texts.includes("confirmed"), texts.includes("lost")]).toEqual([true, false]);
    expect(programs.consumed).toEqual(expect.arrayContaining(since));
    await expect
      .poll(() => programs.worked, { timeout: 60_000 })
      .toEqual(expect.arrayContaining(since));
  },
);

/** Appends until the test ends. */
function startHttpProducer(servers: string[]): string[] {
  const client = new HttpClient({ servers, onWarning: () => undefined });
  const log = client.log("orders");
  const acknowledged: string[] = [];
  const stop = new AbortController();
  const running = (async () => {
    for (let nth = 0; !stop.signal.aborted; nth += 1) {
      await log.produce(`http ${nth}`, { signal: stop.signal }).then(
        () => acknowledged.push(`http ${nth}`),
        () => undefined,
      );
      await sleep(100);
    }
  })();
  onTestFinished(async () => {
    stop.abort();
    await running;
    await client.close();
  });
  return acknowledged;
}

test("programs use the new cluster while its members copy, even if the old region returns", async () => {
  const { cluster, node, addresses, start, run } = await twoRegions();
  const urls = Array.from("abcyz", (name) => `http://${node(name).httpAddr}`);
  start("abc", "abc");
  const old = await cluster.untilVoters(3);
  const { client, log, acknowledged, untilWorking } = await startPrograms(addresses("abcyz"));
  const overHttp = startHttpProducer(urls);
  const untilBothWork = async (count: number) => {
    const wanted = overHttp.length + count;
    await untilWorking(count);
    await expect.poll(() => overHttp.length, { timeout: 60_000 }).toBeGreaterThan(wanted);
  };
  const history = client.log("history", { create: true });
  for (let nth = 0; nth < 40; nth += 1) await history.produce(randomBytes(500_000));
  await untilBothWork(3);
  await run("proglog backup monday.backup --all --server a:8400");
  await Promise.all(Array.from("abc", async (name) => node(name).kill9()));
  await run(commandWith("monday.backup"));
  const failoverAt = { grpc: acknowledged.length, http: overHttp.length };

  const shape = { roundTripMs: 1, bytesPerSecond: 50_000 };
  const link = await longLink(node("x").rpcAddr, shape);
  onTestFinished(link.close);
  start("x", "xyz", ["--advertise-rpc-addr", link.address]);
  start("yz", "xyz");
  await untilBothWork(3);

  const ask = async (path: string) => (await fetch(`http://${node("y").httpAddr}${path}`)).json();
  await expect
    .poll(async () => ask("/readyz?verbose"), { timeout: 30_000 })
    .toMatchObject({
      ready: false,
      recoveredFrom: [old.clusterId],
      checks: [{ ok: true }, { ok: true }, { detail: "copying the cluster's records" }],
    });
  expect(await ask("/Data?offset=0")).toMatchObject({ detail: expect.stringMatching(/copying/) });
  const { findings } = await client.cluster.explain();
  expect(findings.filter(({ severity }) => severity !== "info")).toEqual([]);
  expect(findings.map(({ detail }) => detail).join()).toContain("y is still copying the records");

  start("abc", "abc");
  await until("the old leader", async () => (await node("a").status()).leader ?? undefined);
  const onWarning = () => undefined;
  // With all three old nodes, a client would wait only briefly for the answers of y and z.
  const late = [
    new Client({ servers: addresses("bcyz"), onWarning }),
    new HttpClient({ servers: urls.slice(1), onWarning }),
  ];
  for (const one of late) {
    onTestFinished(async () => one.close());
    await expect(one.produce("late", { timeoutMs: 3000 })).rejects.toThrow("both have a leader");
  }
  await untilBothWork(30);
  expect(await ask("/readyz")).toMatchObject({ ready: false });

  const since = [...acknowledged.slice(failoverAt.grpc), ...overHttp.slice(failoverAt.http)];
  const texts: string[] = [];
  for await (const record of log.consume()) texts.push(record.text());
  expect(texts.filter((text) => since.includes(text)).sort()).toEqual(since.sort());
}, 400_000);
