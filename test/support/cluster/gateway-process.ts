/** Runs a gateway as a separate process next to the nodes of a test cluster. */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { join } from "node:path";

import { Run } from "./harness.ts";
import type { Exit, Launch } from "./harness.ts";
import { ask } from "./http-client.ts";
import { until } from "./poll.ts";
import { freePort } from "./ports.ts";
import { httpScheme } from "./secrets.ts";

export class GatewayProcess {
  readonly httpUrl: string;
  readonly #run: Run;
  readonly #logPath: string;

  private constructor(run: Run, httpUrl: string, logPath: string) {
    this.#run = run;
    this.httpUrl = httpUrl;
    this.#logPath = logPath;
  }

  /** @param members RPC addresses of nodes, which needn't be running yet. */
  static async start(
    directory: string,
    members: readonly string[],
    flags: readonly string[] = [],
    launch: Launch = {},
  ): Promise<GatewayProcess> {
    const port = await freePort();
    const logPath = join(directory, `gateway-${port}.log`);
    const address = `127.0.0.1:${port}`;
    const options = ["--node-name", "gw", "--http-addr", address, "--join", members.join(",")];
    const run = new Run(["gateway", ...options, ...flags], logPath, launch);
    const gateway = new GatewayProcess(run, `${httpScheme()}://${address}`, logPath);
    await until("the gateway to answer", async () => gateway.answers("/livez"));
    return gateway;
  }

  get pid(): number {
    return this.#run.pid;
  }

  async untilReady(): Promise<void> {
    await until("the gateway to be ready", async () => this.answers("/readyz"));
  }

  /** True if the path answers 200, otherwise undefined. */
  async answers(path: string): Promise<true | undefined> {
    const { status } = await ask(`${this.httpUrl}${path}`, { timeoutMs: 2_000 });
    return status === 200 ? true : undefined;
  }

  /** Number of open sockets of the process, of all kinds. */
  socketCount(): number {
    const directory = `/proc/${this.#run.pid}/fd`;
    return readdirSync(directory).filter((name) => {
      try {
        return readlinkSync(`${directory}/${name}`).startsWith("socket:");
      } catch {
        return false;
      }
    }).length;
  }

  log(bytesMax = 6_000): string {
    return `--- gateway\n${readFileSync(this.#logPath, "utf8").slice(-bytesMax)}`;
  }

  async terminate(): Promise<Exit> {
    this.#run.signal("SIGTERM");
    return this.#run.exit();
  }

  async close(): Promise<void> {
    if (this.#run.ended !== undefined) return;
    this.#run.signal("SIGKILL");
    await this.#run.exit();
  }
}
