/**
 * Tests what the chart's init container, deploy/helm/proglog/files/formation.mjs, tells a node:
 * whether to form a cluster, and its tags. The other nodes are small servers that say which cluster
 * they belong to.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo, Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, test } from "vitest";

import { until } from "../../support/cluster/poll.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { chartDirectory } from "./helm.ts";

const program = join(chartDirectory, "files", "formation.mjs");
const resolver = join(import.meta.dirname, "resolver.mjs");
const domain = "log-headless.default.svc.cluster.local";

let directory = "";
let port = 0;
const open: { servers: Server[]; children: ChildProcess[] } = { servers: [], children: [] };

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-formation-"));
  mkdirSync(join(directory, "data"));
  port = 0;
});

afterEach(async () => {
  for (const child of open.children.splice(0)) {
    child.kill("SIGKILL");
    if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
  }
  for (const server of open.servers.splice(0)) server.close();
  rmSync(directory, { recursive: true, force: true });
});

/** The address of the pod with this ordinal, if it runs. */
function addressOf(ordinal: number): string {
  return `127.0.0.${10 + ordinal}`;
}

/**
 * Starts a node that reports its cluster. With `status`, it answers with this HTTP status instead,
 * and doesn't name a cluster.
 */
async function startNode(
  ordinal: number,
  clusterId: string | null,
  { status, tls }: { readonly status?: number; readonly tls?: TlsParts } = {},
): Promise<void> {
  const ok = clusterId !== null;
  const checks = [
    { name: "leader", ok: false, detail: "the leader is not known" },
    { name: "cluster", ok, detail: clusterId ?? "not joined yet" },
  ];
  const answer = (request: IncomingMessage, response: ServerResponse): void => {
    expect(request.url).toBe("/readyz?verbose");
    response.writeHead(status ?? 503, { "content-type": "application/problem+json" });
    response.end(JSON.stringify(status === undefined ? { ready: false, checks } : { status }));
  };
  const server = tls === undefined ? createServer(answer) : createTlsServer(tls, answer);
  server.listen(port, addressOf(ordinal));
  await once(server, "listening");
  port = (server.address() as AddressInfo).port;
  open.servers.push(server);
}

/** The options that the node gets. */
interface Options {
  readonly bootstrap: boolean;
  readonly tag: readonly string[];
}

interface Run {
  readonly said: () => string;
  readonly options: Promise<Options>;
  /** Resolves to true if the node is told to form the cluster. */
  readonly decision: Promise<boolean>;
  readonly child: ChildProcess;
}

function decide(settings: {
  readonly pod?: string;
  readonly replicas?: number;
  readonly enabled?: boolean;
  /** Ordinals of the pods that the set's name resolves to. */
  readonly behind?: readonly number[];
  /** The authority that signs the nodes' certificates, if they require TLS. */
  readonly authority?: string;
  readonly environment?: Readonly<Record<string, string>>;
}): Run {
  const {
    pod = "log-0",
    replicas = 3,
    enabled = true,
    behind = [],
    authority,
    environment,
  } = settings;
  const settingsFile = join(directory, "settings.json");
  const optionsFile = join(directory, "options.json");
  const caFile = join(directory, "ca.crt");
  writeFileSync(settingsFile, JSON.stringify({ replicas, enabled }));
  writeFileSync(caFile, authority ?? "");
  const each = Array.from({ length: 8 }, (_, at) => [`log-${at}.${domain}`, [addressOf(at)]]);
  const hosts = { ...Object.fromEntries(each), [domain]: behind.map(addressOf) };
  const child = spawn(process.execPath, ["--import", resolver, program], {
    env: {
      PATH: process.env["PATH"],
      POD_NAME: pod,
      DOMAIN: domain,
      HTTP_PORT: String(port),
      HOSTS: JSON.stringify(hosts),
      SETTINGS_FILE: settingsFile,
      OPTIONS_FILE: optionsFile,
      DATA_DIRECTORY: join(directory, "data"),
      ...(authority === undefined ? {} : { CA_FILE: caFile }),
      ...environment,
    },
    stdio: ["ignore", "pipe", "pipe"],
  });
  open.children.push(child);
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (part: string) => (text += part));
  child.stderr.setEncoding("utf8").on("data", (part: string) => (text += part));
  const options = once(child, "close").then(([code]) => {
    if (code !== 0) throw new Error(`exit code ${String(code)}: ${text}`);
    const options = JSON.parse(readFileSync(optionsFile, "utf8")) as Options;
    expect(options).toEqual({ ...options, formation: false });
    return options;
  });
  const decision = options.then(({ bootstrap }) => bootstrap);
  decision.catch(() => undefined);
  return { said: () => text, options, decision, child };
}

async function untilSaid(run: Run, words: string): Promise<void> {
  await until(`"${words}"`, async () => (run.said().includes(words) ? true : undefined));
}

describe("the first pod", () => {
  test("forms the cluster once all others have said that they don't belong to one", async () => {
    await startNode(1, null);
    const run = decide({ behind: [0, 1] });
    await untilSaid(run, `Waiting for log-2.${domain}`);
    await startNode(2, null);
    expect(await run.decision).toBe(true);
  });

  test("forms the cluster at once if it's the only one", async () => {
    expect(await decide({ replicas: 1 }).decision).toBe(true);
  });

  test("joins if its volume was lost and another pod has the cluster", async () => {
    await startNode(1, null);
    await startNode(2, "6b3abd48");
    const run = decide({ behind: [0, 1, 2] });
    expect(await run.decision).toBe(false);
    expect(run.said()).toContain("There is cluster 6b3abd48");
  });

  test("joins if another pod has the cluster, even one beyond the configured number of replicas", async () => {
    await startNode(1, null);
    await startNode(2, null);
    await startNode(4, "6b3abd48");
    expect(await decide({ behind: [0, 1, 2, 4] }).decision).toBe(false);
  });

  test("waits while a node that may have the log gives no useful answer", async () => {
    await startNode(1, null);
    await startNode(2, "6b3abd48", { status: 503 });
    const run = decide({ behind: [0, 1, 2] });
    await untilSaid(run, `Waiting for log-2.${domain}`);
    expect(existsSync(join(directory, "options.json"))).toBe(false);
    run.child.kill("SIGTERM");
    await expect(run.decision).rejects.toThrow("exit code 1");
  });

  test("ignores answers without a node's certificate if the cluster requires TLS", async () => {
    const [ours, other] = [await TestAuthority.make(), await TestAuthority.make()];
    await startNode(1, null, { tls: await ours.node() });
    await startNode(2, null, { tls: await other.node() });
    await startNode(3, null, { tls: await ours.client() });
    await startNode(4, null);
    const run = decide({ replicas: 5, authority: ours.ca });
    const silent = [2, 3, 4].map((ordinal) => `log-${ordinal}.${domain}`);
    await untilSaid(run, `Waiting for ${silent.join(", ")} to answer`);
    expect(await decide({ replicas: 2, authority: ours.ca }).decision).toBe(true);
  });

  test("keeps its identity if its volume has one, and asks no other pod", async () => {
    writeFileSync(join(directory, "data", "identity.json"), "{}");
    expect(await decide({}).decision).toBe(false);
  });

  test("doesn't form a cluster if formation is turned off", async () => {
    await startNode(1, null);
    await startNode(2, null);
    expect(await decide({ enabled: false }).decision).toBe(false);
  });
});

test("any pod except the first joins, and asks no other pod", async () => {
  expect(await decide({ pod: "log-1" }).decision).toBe(false);
  expect(await decide({ pod: "log-10" }).decision).toBe(false);
});

test.each([
  ["the zone of its host", { POD_ZONE: "eu-1b" }, ["zone=eu-1b"]],
  [
    "the zone that the values give its pod",
    { POD_ZONE: "x", ZONES: "eu-1a,eu-1b" },
    ["zone=eu-1b"],
  ],
  [
    "the zone of its host if the values have no zone for its pod",
    { POD_ZONE: "x", ZONES: "a" },
    ["zone=x"],
  ],
  ["the tags of all nodes", { POD_ZONE: "x", TAGS: "a=b,c=d" }, ["a=b", "c=d", "zone=x"]],
  ["the zone in the tags of all nodes", { POD_ZONE: "x", TAGS: "a=b,zone=c" }, ["a=b", "zone=c"]],
  ["no zone if none is known", { POD_ZONE: "", ZONES: "", TAGS: "" }, []],
])("a node gets %s", async (_what, environment, tags) => {
  const { tag } = await decide({ pod: "log-1", environment }).options;
  expect(tag).toEqual(tags);
});
