/**
 * Three etcd servers on 127.0.0.1, with etcd's default settings apart from names, addresses and
 * directories. Every process started here is ended here.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";

import { until } from "../../../test/support/cluster/poll.ts";
import { freePort } from "../../../test/support/cluster/ports.ts";
import type { ClusterPids } from "../points/measure.ts";

const names = ["e1", "e2", "e3"];

interface Member {
  readonly name: string;
  /** `host:port` for clients. */
  readonly address: string;
  readonly logPath: string;
  readonly process: ChildProcess;
}

interface Surroundings {
  /** Returns the address at which the other servers reach one. */
  readonly via?: (address: string) => Promise<string>;
  /** A command to run each server with. The server must get the command's process id. */
  readonly command?: readonly string[];
}

export class EtcdCluster {
  readonly #directory: string;
  readonly #members: readonly Member[];

  private constructor(directory: string, members: readonly Member[]) {
    this.#directory = directory;
    this.#members = members;
    process.once("exit", this.#killAll);
  }

  /** @param within Where to create the servers' directories. */
  static async start(
    within: string,
    { via, command = [] }: Surroundings = {},
  ): Promise<EtcdCluster> {
    const directory = mkdtempSync(join(within, "etcd-cluster-"));
    const places = [];
    for (const name of names) {
      const peer = `127.0.0.1:${await freePort()}`;
      const peerUrl = `http://${(await via?.(peer)) ?? peer}`;
      places.push({ name, client: await freePort(), peer, peerUrl });
    }
    const everyone = places.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(",");
    const members = places.map(({ name, client, peer, peerUrl }) => {
      const logPath = join(directory, `${name}.log`);
      const clientUrl = `http://127.0.0.1:${client}`;
      const child = launch(logPath, [
        ...command,
        "etcd",
        ...["--name", name, "--data-dir", join(directory, name)],
        ...["--listen-peer-urls", `http://${peer}`, "--initial-advertise-peer-urls", peerUrl],
        ...["--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl],
        ...["--initial-cluster", everyone],
      ]);
      return { name, address: `127.0.0.1:${client}`, logPath, process: child };
    });
    const cluster = new EtcdCluster(directory, members);
    try {
      await cluster.leader();
    } catch (error) {
      process.stderr.write(`${cluster.logs()}\n`);
      await cluster.close();
      throw error;
    }
    return cluster;
  }

  /** The leader's address for clients, and the ids of all processes. */
  async leader(): Promise<{ readonly address: string; readonly pids: ClusterPids }> {
    return until("etcd to have a leader", async () => {
      for (const member of this.#members) {
        if (!(await leads(member.address))) continue;
        const followers = this.#members.filter((other) => other !== member).map(pidOf);
        return { address: member.address, pids: { leader: pidOf(member), followers } };
      }
      return undefined;
    });
  }

  addressOf(at: number): string {
    return this.#members[at]?.address ?? "";
  }

  /** The last output of all servers. */
  logs(): string {
    return this.#members
      .map(({ name, logPath }) => `--- ${name}\n${readFileSync(logPath, "utf8").slice(-3_000)}`)
      .join("\n");
  }

  /** Ends the servers and removes their data. */
  async close(): Promise<void> {
    process.off("exit", this.#killAll);
    const running = this.#members
      .map((member) => member.process)
      .filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
    await Promise.all(
      running.map(
        async (child) =>
          new Promise((resolve) => {
            child.once("exit", resolve);
            child.kill("SIGKILL");
          }),
      ),
    );
    rmSync(this.#directory, { recursive: true, force: true });
  }

  readonly #killAll = (): void => {
    for (const member of this.#members) member.process.kill("SIGKILL");
  };
}

/** Starts a server without the environment variables that would change its settings. */
function launch(logPath: string, [program = "", ...args]: readonly string[]): ChildProcess {
  const kept = Object.entries(process.env).filter(([name]) => !name.startsWith("ETCD_"));
  const log = openSync(logPath, "a");
  const child = spawn(program, args, {
    stdio: ["ignore", log, log],
    env: Object.fromEntries(kept),
  });
  closeSync(log);
  return child;
}

function pidOf({ process: { pid } }: Member): number {
  return pid ?? 0;
}

/** Asks a server over its JSON gateway whether it is the leader. */
async function leads(address: string): Promise<boolean> {
  const response = await fetch(`http://${address}/v3/maintenance/status`, {
    method: "POST",
    body: "{}",
    signal: AbortSignal.timeout(1_000),
  });
  const status = (await response.json()) as { leader?: string; header?: { member_id?: string } };
  return status.leader !== undefined && status.leader === status.header?.member_id;
}
