/**
 * How long the quick start's command takes to elect a leader, and that it leaves no process behind.
 *
 * The promise is a leader within 3 s on a quiet machine with two cores. The test also measures how
 * fast the machine is at the moment, with the program's shortest run: `--version`.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { performance } from "node:perf_hooks";

import { afterAll, expect, test } from "vitest";

import { Run } from "../../support/cluster/harness.ts";
import { clusterStatus } from "../../support/cluster/http-client.ts";
import { inTime, median, report, until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";

const promisedMs = 3_000;
const nodeCount = 3;
const scratch = mkdtempSync(join(tmpdir(), "proglog-startup-"));
const starts: QuickStart[] = [];

afterAll(async () => {
  for (const start of starts) start.kill();
  // The nodes exit by themselves when their command has ended.
  await until("all nodes to end", async () =>
    starts.some((start) => start.nodePids.some(isAlive)) ? undefined : true,
  );
  rmSync(scratch, { recursive: true, force: true });
});

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

/** One run of the README's command, with a new cluster. */
class QuickStart {
  readonly #logPath = join(scratch, `cluster-${starts.length}.log`);
  readonly #run: Run;
  readonly #url: string;

  constructor(http: number, rpc: number) {
    this.#url = `http://127.0.0.1:${http}`;
    this.#run = new Run(
      [
        ...["cluster", "--nodes", String(nodeCount)],
        ...["--data-dir", join(scratch, `data-${starts.length}`)],
        ...["--base-http-port", String(http), "--base-rpc-port", String(rpc)],
      ],
      this.#logPath,
      {},
    );
    starts.push(this);
  }

  get #said(): string {
    return readFileSync(this.#logPath, "utf8");
  }

  get nodePids(): number[] {
    return [...this.#said.matchAll(/ pid (\d+) /g)].map((found) => Number(found[1]));
  }

  async untilLed(): Promise<void> {
    await until(
      "a leader",
      async () => (await clusterStatus(this.#url, 1_000)).leader ?? undefined,
    );
  }

  async untilAnnounced(): Promise<void> {
    await until("the command to say that all nodes vote, and each node's process id", async () =>
      this.#said.includes("nodes vote") && this.nodePids.length === nodeCount ? true : undefined,
    );
  }

  /** Stops the command as Ctrl-C does. No process may be left. */
  async stop(): Promise<void> {
    expect(this.nodePids.every(isAlive)).toBe(true);
    this.#run.signal("SIGTERM");
    expect(await this.#run.exit()).toEqual({ code: 0, signal: null });
    expect([this.#run.pid, ...this.nodePids].filter(isAlive)).toEqual([]);
  }

  kill(): void {
    if (this.#run.ended === undefined) this.#run.signal("SIGKILL");
  }
}

/** Time that the program takes to print its version. */
async function versionMs(): Promise<number> {
  const start = performance.now();
  const run = new Run(["--version"], join(scratch, "version.log"), {});
  expect(await run.exit()).toEqual({ code: 0, signal: null });
  return performance.now() - start;
}

test("three nodes have a leader within ten times the run time of --version, or 3 s", async () => {
  const programMs = median([await versionMs(), await versionMs(), await versionMs()]);
  report(`--version ${Math.round(programMs)} ms (median of 3)`);
  await inTime("a leader", Math.max(promisedMs, 10 * programMs), async () => {
    const http = await freePorts(nodeCount);
    const rpc = await freePorts(nodeCount);
    const start = performance.now();
    const cluster = new QuickStart(http, rpc);
    await cluster.untilLed();
    const leaderMs = performance.now() - start;
    await cluster.untilAnnounced();
    await cluster.stop();
    return leaderMs;
  });
});
