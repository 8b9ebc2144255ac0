/**
 * Compares proglog, in alternating runs, with BullMQ on one Redis that syncs each write. Both
 * systems add jobs in batches of 1000, four at a time, and process them in one worker with a
 * concurrency of 100.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";

import type { TestCluster } from "../../../test/support/cluster/harness.ts";
import { median } from "../../../test/support/cluster/poll.ts";
import { freePort } from "../../../test/support/cluster/ports.ts";
import { markdownTable } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { usePeerPackages } from "../peers/packages.ts";
import { QueueProcess, createQueue, serversOf, tell } from "./queue-process.ts";

/** Undefined if Redis isn't installed. */
export function redisVersion(): string | undefined {
  const { error, stdout } = spawnSync("redis-server", ["--version"], { encoding: "utf8" });
  return error === undefined ? /v=(\S+)/.exec(stdout)?.[1] : undefined;
}

/** proglog's nodes are compiled while they run, so they need more rounds to warm up than Redis. */
const warmUpRounds = 10;
const jobsPerRound = 20_000;
/** One worker reaches 3 to 5 times BullMQ's rate, depending on the host. The rest is for noise. */
const ratioMin = 2;

/** Runs Redis on a free port of 127.0.0.1, with its files in the directory. */
export async function withRedis<T>(
  directory: string,
  run: (port: number, pid: number) => Promise<T>,
  flags: readonly string[] = [],
): Promise<T> {
  const port = await freePort();
  const place = ["--bind", "127.0.0.1", "--port", String(port), "--dir", directory];
  const syncs = ["--appendonly", "yes", "--appendfsync", "always", "--save", ""];
  const redis = spawn("redis-server", [...place, ...syncs, ...flags], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(redis, "exit");
  const kill = (): void => void redis.kill("SIGKILL");
  process.once("exit", kill);
  try {
    // Only its own word shows that this Redis, and no other program, has the port.
    await new Promise<void>((resolve, reject) => {
      let output = "";
      redis.stdout.on("data", (chunk) => {
        output += String(chunk);
        if (output.includes("Ready to accept connections")) resolve();
      });
      ended.then(() => reject(new Error(`redis-server has ended:\n${output}`)), reject);
    });
    return await run(port, redis.pid ?? 0);
  } finally {
    kill();
    await ended;
  }
}

class Side {
  readonly name: string;
  readonly program: QueueProcess;
  readonly #rounds: (readonly [added: number, processed: number])[] = [];

  constructor(name: string, program: QueueProcess) {
    this.name = name;
    this.program = program;
  }

  async round(count: number): Promise<void> {
    const added = await this.program.run("add", { count });
    this.#rounds.push([added, await this.program.run("process", { count })]);
  }

  /** The medians of the last rounds, and the median time until an idle worker starts a job. */
  async figures(rounds: number) {
    const last = this.#rounds.slice(-rounds);
    return {
      name: this.name,
      added: median(last.map(([added]) => added)),
      processed: median(last.map(([, processed]) => processed)),
      startMs: median(await this.program.run("startTimes", { count: 100 })),
    };
  }
}

export async function compareBullmq(
  cluster: TestCluster,
  { rounds }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  await usePeerPackages();
  await (await createQueue(cluster)).close();
  const [own, peer] = await withRedis(cluster.directory, async (redisPort) => {
    const ours = new Side("proglog", new QueueProcess(serversOf(cluster)));
    const theirs = new Side("BullMQ", new QueueProcess({ redisPort }));
    try {
      await theirs.round(jobsPerRound);
      for (let round = 0; round < warmUpRounds; round += 1) await ours.round(jobsPerRound);
      for (let round = 0; round < rounds; round += 1) {
        for (const side of [ours, theirs]) await side.round(jobsPerRound);
      }
      return [await ours.figures(rounds), await theirs.figures(rounds)] as const;
    } finally {
      for (const { program } of [ours, theirs]) program.kill();
    }
  });
  const table = markdownTable<typeof own>(
    [
      { title: "queue", of: ({ name }) => name, isText: true },
      { title: "added/s", of: ({ added }) => added.toFixed(0) },
      { title: "processed/s", of: ({ processed }) => processed.toFixed(0) },
      { title: "ms from acknowledgement to start", of: ({ startMs }) => startMs.toFixed(2) },
    ],
    [own, peer],
  );
  say([...table, ""].join("\n"));
  const ratios = (["added", "processed"] as const).map((kind) => ({
    text: `${kind}: ${(own[kind] / peer[kind]).toFixed(1)} times as many as BullMQ (at least ${ratioMin})`,
    isMet: own[kind] >= ratioMin * peer[kind],
  }));
  const text = `an idle worker starts a job after ${own.startMs.toFixed(2)} ms (at most 5)`;
  tell([...ratios, { text, isMet: own.startMs <= 5 }], say);
  return { queues: [own, peer] };
}
