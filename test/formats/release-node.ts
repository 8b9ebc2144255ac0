/** A node of a release with a bucket in Garage, for the scripts that save what it has written. */
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";

import { openBucket } from "../../src/agent/bucket/open-bucket.ts";
import { listAll } from "../../src/storage/bucket/bucket.ts";
import type { Bucket } from "../../src/storage/bucket/bucket.ts";
import { TestCluster } from "../support/cluster/harness.ts";
import { until } from "../support/cluster/poll.ts";
import { s3Environment, S3Server } from "../support/s3-server.ts";
import { ask } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { pack } from "./packed.ts";

/** By then, a node has saved the checkpoints that follow a start or a rewrite. */
export const settleMs = 8000;
export const sizes = ["--segment-bytes", "1MiB", "--raft-log-file-bytes", "2MiB"];

interface Parts {
  readonly checkout: string;
  readonly server: S3Server;
  readonly cluster: TestCluster;
  readonly node: Awaited<ReturnType<TestCluster["prepare"]>>;
}

export class ReleaseNode {
  readonly node: Parts["node"];
  /** Has the files that `print` packs. */
  readonly directory: string;
  readonly #parts: Parts;

  static async prepare(checkout: string, flags: readonly string[]): Promise<ReleaseNode> {
    Object.assign(process.env, s3Environment);
    const server = await S3Server.start();
    const cluster = new TestCluster();
    const all = [...sizes, ...server.flags("old"), ...flags, "--log-level", "debug"];
    const node = await cluster.prepare(all, { launch: { checkout, env: s3Environment } });
    return new ReleaseNode({ checkout, server, cluster, node });
  }

  constructor(parts: Parts) {
    this.#parts = parts;
    this.node = parts.node;
    this.directory = join(parts.cluster.directory, "packed");
  }

  async start(): Promise<void> {
    this.node.start();
    await this.#parts.cluster.untilVoters(1);
    await this.untilLogged("backup-base-taken");
  }

  /** The stop saves a checkpoint. */
  async restart(): Promise<void> {
    await this.node.terminate();
    this.node.restart();
    await this.#parts.cluster.untilVoters(1);
  }

  async clusterId(): Promise<string> {
    return String((await this.must("GET /cluster"))["clusterId"]);
  }

  /** Makes a new cluster of the node. @returns The id of the former one. */
  async recover(): Promise<string> {
    const id = await this.clusterId();
    await this.node.terminate();
    const command = [join(this.#parts.checkout, "bin/proglog-node.js"), "recover"];
    const flags = ["--data-dir", this.node.dataDir, "--yes-i-lose-data", id];
    await promisify(execFile)(process.execPath, [...command, ...flags]);
    this.node.restart();
    await this.#parts.cluster.untilVoters(1);
    return id;
  }

  readonly must = async (
    request: string,
    body?: object,
    { httpAddr } = this.node,
  ): Promise<Answer> => {
    const answer = await ask(httpAddr, request, body);
    if (Number(answer["status"]) < 300) return answer;
    throw new Error(`${request}: ${JSON.stringify(answer)}`);
  };

  async proglog(...words: string[]): Promise<void> {
    const command = join(this.#parts.checkout, "bin/proglog.js");
    await promisify(execFile)(process.execPath, [command, ...words]);
  }

  async untilLogged(event: string): Promise<void> {
    const { logPath } = this.node;
    await until(event, async () => readFileSync(logPath, "utf8").includes(event) || undefined);
  }

  async withBucket(work: (bucket: Bucket, signal: AbortSignal) => Promise<void>): Promise<void> {
    const { server } = this.#parts;
    const bucket = await openBucket({ address: server.address("old"), endpoint: server.endpoint });
    await work(bucket, new AbortController().signal);
    bucket.close();
  }

  /** Kills the node, and writes `data/`, `answers.json`, `bucket/` and `all.backup`. */
  async save(answers: object): Promise<void> {
    const { node, directory } = this;
    // A backup saves a checkpoint, so the directory is copied first.
    await node.kill9();
    cpSync(node.dataDir, join(directory, "data"), { recursive: true });
    const text = JSON.stringify({ writtenMs: Date.now(), ...answers });
    writeFileSync(join(directory, "answers.json"), text);
    await this.withBucket(async (bucket, signal) => {
      for await (const { key } of listAll(bucket, { prefix: "" }, signal)) {
        const path = join(directory, "bucket", key);
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, await bucket.get(key, undefined, signal));
      }
    });
    node.restart();
    await this.#parts.cluster.untilVoters(1);
    await this.proglog("backup", join(directory, "all.backup"), "--all", "--server", node.rpcAddr);
  }

  print(): void {
    writeFileSync(process.stdout.fd, `${JSON.stringify(pack(this.directory))}\n`);
  }

  async close(): Promise<void> {
    await Promise.all([this.#parts.cluster.close(), this.#parts.server.close()]);
  }
}
