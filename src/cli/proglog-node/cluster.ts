/**
 * `proglog-node cluster`: a whole cluster on this machine, with a process for each node.
 *
 * Invariants: the same command line starts the cluster the first time and every later time. If a
 * node ends by itself, the command reports it and the others go on. When the command ends, all its
 * nodes end too.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

import { readAccess } from "../../agent/options/access-file.ts";
import { withDefaults } from "../../agent/options/option-kinds.ts";
import type { OptionRows, ValuesOf } from "../../agent/options/option-kinds.ts";
import { optionTable } from "../../agent/options/option-table.ts";
import { environmentNameOf, flagOf } from "../../agent/options/options.ts";
import { UsageError } from "../../common/usage-error.ts";
import { sleep } from "../../common/clock.ts";
import type { Access } from "../../security/access.ts";
import { NodeDisk } from "../../storage/disk/node-disk.ts";
import { readIdentity, refuseLostIdentity } from "../../storage/identity.ts";
import { TlsFiles } from "../../wire/tls/tls-files.ts";
import { exitCodes } from "../process-context.ts";
import type { ProcessContext } from "../process-context.ts";
import { quoted, variable } from "../shell-quoting.ts";
import type { CertificatePaths } from "./certs/certificate-files.ts";
import { curlArguments, tlsFlags } from "./certs/certs.ts";
import { ensureCertificates, keepCertificates } from "./certs/cluster-certificates.ts";
import type { ClusterCertificates } from "./certs/cluster-certificates.ts";
import { ChildNode, dataDirectoryIn } from "./child-node.ts";
import { formedCluster } from "./cluster-poll.ts";
import type { Formed } from "./cluster-poll.ts";
import { readFlags } from "./node-flags.ts";
import type { SplitArguments } from "./node-flags.ts";

/** The command's own options. */
export const clusterTable = {
  nodes: {
    kind: "integer",
    help: "Number of nodes.",
    default: 3,
    range: [1, 9],
  },
  dataDir: {
    kind: "path",
    help: "Directory for the data and the log file of each node.",
    default: "./proglog-data/cluster",
  },
  baseHttpPort: {
    kind: "integer",
    help: "HTTP port of the first node. The others use the ports after it.",
    default: 5000,
    range: [1, 65_527],
  },
  baseRpcPort: {
    kind: "integer",
    help: "gRPC port of the first node. The others use the ports after it.",
    default: 8400,
    range: [1, 65_527],
  },
  kafka: {
    kind: "boolean",
    help: "Listen for Kafka clients too.",
    default: false,
  },
  baseKafkaPort: {
    kind: "integer",
    help: "Kafka port of the first node, with `--kafka`. The others use the ports after it.",
    default: 9092,
    range: [1, 65_527],
  },
  tls: {
    kind: "boolean",
    help: "Use TLS, creating and renewing certificates automatically.",
    default: false,
  },
} as const satisfies OptionRows;

export interface ClusterOptions extends ValuesOf<typeof clusterTable> {
  /**
   * The content of the nodes' access file. The nodes get its path from the command's environment.
   */
  readonly access: Access | undefined;
}

const host = "127.0.0.1";
const pollIntervalMs = 100;
/** Until the cluster has formed, the command reports at this interval what it is waiting for. */
const reportIntervalMs = 5000;
/** Nodes that take longer to stop are killed. */
const stopTimeoutMs = 15_000;

/** Reads the command's own flags. @throws UsageError */
export function clusterOptions(
  split: SplitArguments,
  { env, hostname }: Pick<ProcessContext, "env" | "hostname">,
): ClusterOptions {
  const given = readFlags(clusterTable, split);
  const options = withDefaults(clusterTable, given, { hostname });
  if (given.baseKafkaPort !== undefined && !options.kafka) {
    throw new UsageError("--base-kafka-port also needs --kafka.");
  }
  checkApart(options, "baseHttpPort", "baseRpcPort");
  if (options.kafka) checkApart(options, "baseHttpPort", "baseKafkaPort");
  if (options.kafka) checkApart(options, "baseRpcPort", "baseKafkaPort");
  const { [environmentNameOf("accessFile")]: accessFile = "" } = env;
  const accessOptions = { requiresTls: options.tls };
  return {
    ...options,
    access: accessFile === "" ? undefined : readAccess(accessFile, accessOptions),
  };
}

type BasePort = `base${"Http" | "Rpc" | "Kafka"}Port`;

function checkApart(options: ValuesOf<typeof clusterTable>, one: BasePort, other: BasePort): void {
  if (Math.abs(options[one] - options[other]) >= options.nodes) return;
  const shown = (key: BasePort | "nodes"): string => `--${flagOf(key)} (${String(options[key])})`;
  throw new UsageError(
    `${shown(one)} and ${shown(other)} must be at least ${shown("nodes")} apart.`,
  );
}

/** The Kafka address of each node; empty without `--kafka`. */
function kafkaAddrsOf({ kafka, nodes, baseKafkaPort }: ClusterOptions): string[] {
  const addressAt = (_: unknown, at: number): string => `${host}:${String(baseKafkaPort + at)}`;
  return kafka ? Array.from({ length: nodes }, addressAt) : [];
}

/** Runs the cluster until the command is stopped or no node is left. */
export async function runCluster(
  options: ClusterOptions,
  context: ProcessContext,
): Promise<number> {
  const certificates = options.tls
    ? await ensureCertificates(options.dataDir, context.clock)
    : undefined;
  const stop = context.listenForStop();
  const nodes = await startNodes(options, certificates?.node, context);
  let isStopping = false;
  for (const node of nodes) {
    void node.ended.then((how) => {
      if (isStopping) return;
      const log = `Its log, ${node.logPath}, ends with: ${node.lastWords()}`;
      context.complain(`${node.name} stopped unexpectedly (${how}). ${log}`);
      // Don't suggest a restart if the node has never served, because the start would fail again.
      // The error that the node printed says what to change.
      if (!node.hasServed) return;
      const again = `To start ${node.name} again, run this in another terminal`;
      context.complain(`${again}:\n  ${node.commandAgain}`);
    });
  }
  void stop.forced.then(() => {
    for (const node of nodes) node.kill();
    context.exit(exitCodes.couldNotRun);
  });
  const stopping = new AbortController();
  const endless = (error: unknown): void => {
    if (!stopping.signal.aborted) throw error;
  };
  announceWhenFormed({ options, nodes, certificates }, context, stopping.signal).catch(endless);
  if (options.tls) keepCertificates(options.dataDir, context, stopping.signal).catch(endless);
  const allEnded = Promise.all(nodes.map(async (node) => node.ended)).then(() => "all ended");
  const end = await Promise.race([stop.asked, allEnded]);
  isStopping = true;
  stopping.abort(new Error("The cluster is stopping."));
  if (end === "all ended") {
    context.complain("No node is left.");
    return exitCodes.couldNotRun;
  }
  await stopAll(nodes, context);
  return exitCodes.asAsked;
}

async function startNodes(
  options: ClusterOptions,
  certificate: CertificatePaths | undefined,
  context: ProcessContext,
): Promise<ChildNode[]> {
  const numbers = Array.from({ length: options.nodes }, (_, at) => at + 1);
  const directoryOf = (number: number): string => join(options.dataDir, `node-${String(number)}`);
  const rpcAddrOf = (number: number): string =>
    `${host}:${String(options.baseRpcPort + number - 1)}`;
  // The first node forms the cluster, unless another node already belongs to one.
  const areFresh = await Promise.all(
    numbers.map(async (number) => isFresh(dataDirectoryIn(directoryOf(number)))),
  );
  const isNew = !areFresh.includes(false);
  const voters =
    options.nodes > optionTable.voters.default ? ["--voters", String(oddBelow(options.nodes))] : [];
  const tls = certificate === undefined ? [] : tlsFlags(certificate);
  return numbers.map((number) => {
    const others = numbers.filter((other) => other !== number).map(rpcAddrOf);
    // If the first node is fresh but another node belongs to a cluster, the first node joins too.
    const forms = number === 1 && (isNew || others.length === 0 || areFresh[0] === false);
    const join = others.length === 0 ? [] : ["--join", others.join(",")];
    const how = forms ? ["--bootstrap"] : ["--no-bootstrap", ...join];
    const kafkaAddr = kafkaAddrsOf(options)[number - 1];
    const kafka = kafkaAddr === undefined ? [] : ["--kafka-addr", kafkaAddr];
    return new ChildNode({
      name: `node-${String(number)}`,
      directory: directoryOf(number),
      httpAddr: `${host}:${String(options.baseHttpPort + number - 1)}`,
      rpcAddr: rpcAddrOf(number),
      flags: [...how, ...voters, ...tls, ...kafka],
      flagsAgain: [...join, ...voters, ...tls, ...kafka],
      env: context.env,
      program: context.nodeProgram,
    });
  });
}

/**
 * True if the node has never belonged to a cluster. Its directory isn't always empty: if the first
 * start was interrupted early, some nodes have a lock or an identity, but no cluster yet.
 */
async function isFresh(directory: string): Promise<boolean> {
  if (!existsSync(directory)) return true;
  const disk = new NodeDisk(directory);
  try {
    await refuseLostIdentity(disk);
    const identity = await readIdentity(disk);
    return identity === undefined || identity.clusterId === null;
  } catch {
    // The directory has data that can't be read. The node itself will report that.
    return false;
  }
}

/** The number of voters among this many nodes. It's always odd. */
function oddBelow(count: number): number {
  return count % 2 === 1 ? count : count - 1;
}

interface LocalCluster {
  readonly options: ClusterOptions;
  readonly nodes: readonly ChildNode[];
  /** Undefined without TLS. */
  readonly certificates: ClusterCertificates | undefined;
}

async function announceWhenFormed(
  cluster: LocalCluster,
  context: ProcessContext,
  signal: AbortSignal,
): Promise<void> {
  const { options, nodes, certificates } = cluster;
  const { clock, print } = context;
  const credentials = {
    token: options.access?.nodeToken,
    tls: certificates === undefined ? undefined : new TlsFiles(certificates.node, clock),
  };
  const what = nodes.length === 1 ? "1 node" : `${String(nodes.length)} nodes`;
  print(`Starting ${what} in ${options.dataDir} …`);
  let reportAtMs = clock.now() + reportIntervalMs;
  let lastReport = "";
  for (;;) {
    // Don't wait for nodes that have ended, for example because they were removed.
    const runningCount = nodes.filter(({ isRunning }) => isRunning).length;
    const found = await formedCluster(nodes, oddBelow(runningCount), clock, credentials);
    signal.throwIfAborted();
    if (typeof found !== "string") {
      announce(found, cluster, context);
      return;
    }
    if (found !== lastReport && clock.now() >= reportAtMs) {
      print(`Still waiting: ${found}`);
      lastReport = found;
      reportAtMs = clock.now() + reportIntervalMs;
    }
    await sleep(clock, pollIntervalMs, signal);
  }
}

function announce(formed: Formed, cluster: LocalCluster, { print }: ProcessContext): void {
  const { options, nodes, certificates } = cluster;
  const other = nodes.find((node) => node.isRunning && node.name !== formed.leader) ?? nodes[0];
  const { leader, voters } = formed;
  const here = String(nodes.length);
  const vote = voters > nodes.length ? `members vote, ${here} nodes run` : `of ${here} nodes vote`;
  print(`${leader} leads; ${String(voters)} ${vote}.`);
  const scheme = certificates === undefined ? "http" : "https";
  for (const node of nodes) {
    const state = node.isRunning ? `pid ${String(node.pid)}` : "stopped";
    const addresses = `${scheme}://${node.httpAddr}  rpc ${node.rpcAddr}`;
    print(`  ${node.name}  ${addresses}  ${state}  ${node.logPath}`);
  }
  const url = `${scheme}://${other?.httpAddr ?? host}`;
  const curl = curlFor(cluster);
  // A browser can sign in with a token, but doesn't have the client's certificate.
  if (certificates === undefined || options.access !== undefined) {
    print(`Dashboard: ${url}/ (every node has one)`);
  }
  if (options.kafka) print(`Brokers for Kafka's clients: ${kafkaAddrsOf(options).join(",")}`);
  print("Append a record, read it, and show the cluster:");
  const body = ["-H", "content-type: application/json", "-d", '{"message":"hello"}'];
  print(`  ${curl} -L ${body.map(quoted).join(" ")} ${url}/Data`);
  print(`  ${curl} ${quoted(`${url}/Data?offset=0`)}`);
  print(`  ${curl} ${url}/cluster`);
  print("Ctrl-C stops all nodes. The same command starts them again.");
}

/** The start of a curl command, with the token or certificate that the nodes require, if any. */
function curlFor({ options, certificates }: LocalCluster): string {
  if (options.access === undefined) {
    return certificates === undefined
      ? "curl"
      : curlArguments(certificates.client).map(quoted).join(" ");
  }
  const trust = certificates === undefined ? "" : ` --cacert ${quoted(certificates.client.ca)}`;
  return `curl${trust} -H "authorization: Bearer ${variable("TOKEN")}"`;
}

async function stopAll(
  nodes: readonly ChildNode[],
  { clock, print, complain }: ProcessContext,
): Promise<void> {
  print("Stopping …");
  for (const node of nodes) node.stop();
  const overdue = clock.setTimer(stopTimeoutMs, () => {
    for (const node of nodes) {
      if (!node.isRunning) continue;
      complain(`Killing ${node.name}: it took over ${String(stopTimeoutMs / 1000)} s to stop.`);
      node.kill();
    }
  });
  await Promise.all(nodes.map(async (node) => node.ended));
  overdue.cancel();
  print("All nodes have stopped.");
}
