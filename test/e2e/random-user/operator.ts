/** Starts, stops and backs up the nodes of one cluster, and notes what they complain about. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import type { Status } from "../../support/cluster/http-client.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { must } from "./state.ts";
import { brief, hangMs } from "./tally.ts";
import type { Tally } from "./tally.ts";
import type { Values } from "./values.ts";

/** Small files, so that segments are sealed, and a node that was away gets a snapshot. */
const flags = [
  "--segment-bytes 1MiB --checkpoint-bytes 1MiB --raft-log-file-bytes 2MiB",
  "--raft-log-keep-bytes 0 --scrub-rest-ms 5000 --shutdown-timeout-ms 100000",
].flatMap((line) => line.split(" "));
/** Every second node has these too. They must not make members differ. */
const otherFlags = ["--compress", "--tail-cache-bytes", "0", "--follower-writes", "forward"];
const badLine = /"level":("error"|"fatal"|50|60)|members-differ|(Invariant|Type|Range)Error/;

async function proglog(...words: string[]): Promise<void> {
  const bin = join(import.meta.dirname, "../../../bin/proglog.js");
  const options = { env: cleanEnvironment(), timeout: hangMs };
  await promisify(execFile)(process.execPath, [bin, ...words], options);
}

export class Operator {
  readonly cluster = new TestCluster();
  readonly tally: Tally;
  readonly #env: Readonly<Record<string, string>>;
  /** The nodes that should be running. */
  readonly #wanted = new Set<NodeProcess>();

  /** @param syncMs How much longer each sync takes. */
  constructor(tally: Tally, syncMs: number) {
    this.tally = tally;
    const NODE_OPTIONS = `--import=${new URL("slow-disk.mjs", import.meta.url).href}`;
    this.#env = syncMs > 0 ? { NODE_OPTIONS, SYNC_DELAY_MS: `${syncMs}` } : {};
  }

  /** Adds nodes until there are this many. @param backup The first node is restored from it. */
  async growTo(count: number, backup?: string): Promise<void> {
    const { cluster } = this;
    for (let at = cluster.nodes.length; at < count; at += 1) {
      const own = ["--kafka-addr", `127.0.0.1:${await freePort()}`, ...(at % 2 ? otherFlags : [])];
      const node = await cluster.prepare([...flags, ...calmFlags, ...own], {
        launch: { env: this.#env },
      });
      if (at === 0 && backup !== undefined)
        await proglog("restore", backup, "--data-dir", node.dataDir);
    }
    await this.startAll();
  }

  /** Starts the nodes that don't run, and waits until all are ready. */
  async startAll(): Promise<void> {
    for (const node of this.cluster.nodes.filter(({ isRunning }) => !isRunning)) {
      node.start();
      this.#wanted.add(node);
      void node.exit().then((exit) => {
        const isAsked = !this.#wanted.has(node) && (exit.code === 0 || exit.signal === "SIGKILL");
        if (!isAsked) this.tally.fault(`a node ended with ${brief(exit)}`, node.log());
      });
    }
    for (const node of this.cluster.nodes) await must(node, "GET /readyz");
  }

  async #stop(node: NodeProcess, how: "kill9" | "terminate"): Promise<void> {
    this.#wanted.delete(node);
    await node[how]();
  }

  async killAll(): Promise<void> {
    await Promise.all(this.cluster.awake.map(async (node) => this.#stop(node, "kill9")));
  }

  /** @returns The path of the file. */
  async backUp(): Promise<string> {
    const path = join(this.cluster.directory, "all.backup");
    const servers = this.cluster.nodes.map(({ rpcAddr }) => rpcAddr).join();
    await proglog("backup", path, "--all", "--server", servers);
    return path;
  }

  /** Makes a node the leader, unless it's a learner. */
  async handTo(node: NodeProcess): Promise<void> {
    const tryOnce = async (): Promise<true | undefined> => {
      const { leader, members } = await must<Status>(node, "GET /cluster");
      const member = members.find(({ name }) => name === node.name);
      if (member?.voter === false || leader?.name === node.name) return true;
      await must(node, "POST /cluster/leader", { id: member?.id });
      return undefined;
    };
    await until(`${node.name} to lead`, tryOnce, { timeoutMs: hangMs });
  }

  /**
   * Disturbs the cluster for this long, and at least once in each way. A fault ends it early. After
   * the first round, a new node joins, which needs a snapshot.
   */
  async disturb(values: Values, ms: number): Promise<void> {
    const endMs = performance.now() + ms;
    const acts: ((node: NodeProcess) => Promise<unknown>)[] = [
      async (node) => this.#stop(node, "kill9"),
      async (node) => this.#stop(node, "terminate"),
      async (node) => this.handTo(node),
      async () => this.backUp(),
    ];
    for (let isFirst = true; ; isFirst = false) {
      for (const act of values.shuffled(acts)) {
        await setTimeout(values.between(0.5, 1.5) * Math.min(ms / 8, 8000));
        if (this.tally.faults.size > 0 || (!isFirst && performance.now() > endMs)) return;
        await act(values.pick(this.cluster.nodes));
        await this.startAll();
        await this.checkFindings();
      }
      if (isFirst) await this.growTo(this.cluster.nodes.length + 1);
    }
  }

  async checkFindings(): Promise<void> {
    for (const node of this.cluster.nodes) {
      const { findings } = await must<{ findings: { code: string }[] }>(
        node,
        "GET /cluster/explain",
      );
      const found = findings.find(({ code }) => code === "members-differ");
      if (found !== undefined) this.tally.fault("members differ", brief(found));
    }
  }

  checkOutput(): void {
    for (const { name, logPath } of this.cluster.nodes.filter(({ pid }) => pid > 0)) {
      for (const line of readFileSync(logPath, "utf8").split("\n")) {
        if (!badLine.test(line)) continue;
        const event = /"msg":"([^"]+)"/.exec(line)?.[1] ?? "an error";
        this.tally.fault(`a node logged ${event}`, `${name}: ${line.slice(0, 3000)}`);
      }
    }
  }
}
