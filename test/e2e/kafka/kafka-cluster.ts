/** A cluster of real processes that listens for Kafka's clients, and those clients. */
import { execFile, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

import { Kafka, logLevel } from "kafkajs";
import type { KafkaConfig } from "kafkajs";
import type { TestContext } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { ClusterOptions, NodeProcess } from "../../support/cluster/harness.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { skipWithout } from "../../support/needs.ts";

process.env["KAFKAJS_NO_PARTITIONER_WARNING"] = "1";

/** Starts a cluster as `TestCluster.start` does. Each node keeps its Kafka port in a restart. */
export async function startKafkaCluster(options: ClusterOptions = {}): Promise<TestCluster> {
  const { nodeCount = 3, flags = [], checkout } = options;
  const cluster = new TestCluster(options);
  try {
    for (let at = 0; at < nodeCount; at += 1) {
      const address = `127.0.0.1:${await freePort()}`;
      (
        await cluster.prepare([...flags, "--kafka-addr", address], { launch: { checkout } })
      ).start();
    }
    await cluster.untilVoters(nodeCount);
  } catch (error) {
    process.stderr.write(`${cluster.logs()}\n`);
    await cluster.close();
    throw error;
  }
  return cluster;
}

export function kafkaAddrOf({ args, name }: NodeProcess): string {
  const at = args.lastIndexOf("--kafka-addr");
  if (at < 0) throw new Error(`${name} has no Kafka address`);
  return args[at + 1] ?? "";
}

export function brokersOf(cluster: TestCluster): string[] {
  return cluster.nodes.map(kafkaAddrOf);
}

/** A client of kafkajs that prints nothing, and retries soon. */
export function kafkaJs(brokers: readonly string[], config: Partial<KafkaConfig> = {}): Kafka {
  return new Kafka({
    brokers: [...brokers],
    logLevel: logLevel.NOTHING,
    connectionTimeout: 10_000,
    retry: { initialRetryTime: 50, maxRetryTime: 1000, retries: 15 },
    ...config,
  });
}

/** Only Debian's Python finds Debian's packages. */
const debianPython = "/usr/bin/python3";
let lack: { readonly reason: string | undefined } | undefined;

/** Skips the test unless the machine has kcat and the Python clients. */
export function needKafkaTools(context: TestContext): void {
  const works = (program: string, ...words: string[]): boolean =>
    spawnSync(program, words).status === 0;
  lack ??= {
    reason:
      works("kcat", "-V") && works(debianPython, "-c", "import kafka, confluent_kafka")
        ? undefined
        : "install kcat, python3-kafka and python3-confluent-kafka",
  };
  skipWithout(context, "kafka", lack.reason);
}

/** Who has packaged the Python clients. Debian's are old, and conda-forge's are current. */
export const pythonSources = ["Debian", "conda-forge"] as const;

/** The Python that has these clients. Skips the test if the machine lacks it. */
export function needPython(context: TestContext, source: (typeof pythonSources)[number]): string {
  if (source === "Debian") {
    needKafkaTools(context);
    return debianPython;
  }
  const cache = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");
  const place = join(cache, "proglog", "kafka-python");
  const advice = "run test/e2e/kafka/get-python-clients.sh, which needs micromamba";
  skipWithout(context, "conda", existsSync(join(place, "installed")) ? undefined : advice);
  return join(place, "bin", "python");
}

/**
 * Runs a program with this input, and returns its output. Rejects with what it complained about.
 */
export async function outputOf(
  program: string,
  words: readonly string[],
  input: string | Buffer = "",
  cwd?: string,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const limits = { timeout: 120_000, killSignal: "SIGKILL", maxBuffer: 2 ** 28 } as const;
    const child = execFile(program, words, { ...limits, cwd }, (error, output) => {
      if (error === null) resolve(output);
      else reject(new Error(error.message, { cause: error }));
    });
    // A program that fails early doesn't read its input. Its exit code says why.
    child.stdin?.on("error", () => undefined).end(input);
  });
}

export async function kcat(
  brokers: readonly string[],
  words: readonly string[],
  input?: string | Buffer,
): Promise<string> {
  return outputOf("kcat", ["-b", brokers.join(","), ...words], input);
}

/** Runs Python's source text. The brokers are in `sys.argv[1]`, separated by commas. */
export async function python(brokers: readonly string[], source: string): Promise<string> {
  return outputOf(debianPython, ["-", brokers.join(",")], source);
}
