/**
 * Debian's Prometheus collects the metrics of a real cluster. Every query of the dashboard returns
 * data, and a dead node causes exactly the alert that docs/troubleshooting.md names.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { rulesPath } from "../../deploy/monitoring/alerts.ts";
import { whyNoPrometheus } from "../../deploy/monitoring/promtool.ts";
import { read } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";

const reason = whyNoPrometheus();
let cluster: TestCluster;
let prometheus: ChildProcess;
let address: string;
showLogsOnFailure(() => cluster);

beforeEach((context) => {
  skipWithout(context, "prometheus", reason);
});

beforeAll(async () => {
  if (reason !== undefined) return;
  cluster = await TestCluster.start();
  await addReaders();
  await cluster.untilLevel();
  const directory = join(cluster.directory, "prometheus");
  mkdirSync(directory);
  const interval = "500ms";
  const targets = cluster.nodes.map(({ httpAddr }) => httpAddr);
  const configuration = {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: interval },
    rule_files: ["alerts.yaml"],
    scrape_configs: [{ job_name: "log", static_configs: [{ targets }] }],
  };
  // JSON is valid YAML.
  writeFileSync(join(directory, "prometheus.yml"), JSON.stringify(configuration));
  const rules = readFileSync(rulesPath, "utf8")
    .replaceAll(/for: \d+[mh]/g, "for: 1s")
    // The disk of a busy test machine may really be slow.
    .replace(/(sync_seconds_bucket.*) > 0\.1$/m, "$1 > 10");
  writeFileSync(join(directory, "alerts.yaml"), rules);
  address = `127.0.0.1:${await freePort()}`;
  const flags = [
    `--config.file=${join(directory, "prometheus.yml")}`,
    `--storage.tsdb.path=${join(directory, "data")}`,
    `--web.listen-address=${address}`,
  ];
  prometheus = spawn("prometheus", flags, { stdio: "ignore" });
  process.once("exit", stopPrometheus);
});

afterAll(async () => {
  stopPrometheus();
  await cluster?.close();
});

/** The log `orders` gets three records, a cursor after the first, and a queue without workers. */
async function addReaders(): Promise<void> {
  const client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  try {
    await client.createLog("orders");
    const orders = client.log("orders");
    await orders.produceBatch(["a", "b", "c"]);
    await orders.setCursor("billing", 1);
    await orders.queue("packers").set({ attempts: 3 });
  } finally {
    await client.close();
  }
}

function stopPrometheus(): void {
  prometheus?.kill("SIGKILL");
}

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

async function query(expression: string): Promise<readonly Sample[]> {
  const url = `http://${address}/api/v1/query?query=${encodeURIComponent(expression)}`;
  const { status, body } = await ask(url);
  expect([status, body]).toEqual([200, expect.objectContaining({ status: "success" })]);
  return (body as { readonly data: { readonly result: readonly Sample[] } }).data.result;
}

/** Waits until exactly these alerts fire, and no other one is about to. */
async function untilAlerts(...expected: readonly string[]): Promise<void> {
  await until(`exactly these alerts: ${expected.join(", ")}`, async () => {
    const alerts = (await query("ALERTS")).map(({ metric }) => {
      return `${metric["alertname"] ?? ""} ${metric["alertstate"] ?? ""}`;
    });
    expect(alerts).toEqual(expected.map((name) => `${name} firing`));
    return true;
  });
}

async function append(): Promise<void> {
  const { httpUrl } = await cluster.leader();
  const headers = { "content-type": "text/plain" };
  const { status } = await ask(`${httpUrl}/Data`, { method: "POST", headers, body: "hello" });
  expect(status).toBe(201);
}

interface Dashboard {
  readonly panels: readonly {
    readonly title: string;
    readonly targets?: readonly { readonly expr: string }[];
  }[];
}

test("every query of the dashboard returns data", async () => {
  const { panels } = JSON.parse(read("deploy/grafana/proglog.json")) as Dashboard;
  // This cluster has no bucket. test/unit/service/explain-bucket.test.ts covers those metrics.
  const queries = panels
    .flatMap(({ title, targets = [] }) => targets.map(({ expr }) => ({ title, expr })))
    .filter(({ expr }) => !/proglog_(backup|bucket)_/.test(expr));
  expect(queries.length).toBeGreaterThan(20);
  await until("data for every panel", async () => {
    await append();
    const answers = queries.map(async ({ title, expr }) => {
      const filled = expr
        .replaceAll("$job", "log")
        .replaceAll("$namespace", "")
        .replaceAll("$instance", ".*")
        .replaceAll("$__rate_interval", "10s");
      const samples = await query(filled);
      return samples.some(({ value }) => Number.isFinite(Number(value[1]))) ? [] : [title];
    });
    const empty = (await Promise.all(answers)).flat();
    if (empty.length > 0) throw new Error(`no data for ${empty.join(", ")}`);
    return true;
  });
});

test("only the leader has the metrics of logs, cursors and queues", async () => {
  await until("one value of each", async () => {
    const { httpAddr } = await cluster.leader();
    const selectors = [
      'proglog_per_log_end_offset{log="orders"}',
      'proglog_per_log_bytes{log="orders"} > bool 0',
      'proglog_cursor_lag{log="orders",cursor="billing"}',
      'proglog_queue_jobs{log="orders",queue="packers",state="waiting"}',
    ];
    const samples = (await Promise.all(selectors.map(query))).flat();
    expect(samples.map(({ metric, value }) => [metric["instance"], value[1]])).toEqual(
      ["3", "1", "2", "3"].map((value) => [httpAddr, value]),
    );
    return true;
  });
});

test("nothing fires until a node is killed, and then only ProglogMemberDown", async () => {
  await untilAlerts();
  const [follower] = await cluster.followers();
  await follower?.kill9();
  await untilAlerts("ProglogMemberDown");
});
