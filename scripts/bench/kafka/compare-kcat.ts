/**
 * `npm run bench -- --kafka`: kcat with `acks=all` and our own client take turns on the same three
 * nodes, with records of 128 B. Then it counts the requests of a consumer that has nothing to read.
 *
 * kcat's times include its start and its connections.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";

import { brokersOf, startKafkaCluster } from "../../../test/e2e/kafka/kafka-cluster.js";
import { median, until } from "../../../test/support/cluster/poll.js";
import { ClientProcess } from "../loads/client-process.js";
import { usageOf } from "../machine/usage.js";
import { markdownTable } from "../markdown-table.js";
import type { BenchOptions } from "../options.js";
import { nodeFlags } from "../points/stage.js";
import { consumeFlags, hasKcat, produceFlags, recordCount, runKcat } from "./kcat.js";

const idle = { waitMs: 500, forMs: 5000 };

interface Round {
  readonly perSecond: number;
  /** The leader's processor time for each record, in microseconds. */
  readonly leaderMicroseconds: number;
}

interface Row {
  readonly use: string;
  readonly kcat: Round;
  readonly own: Round;
}

class Kcat {
  readonly #words: readonly string[];

  constructor(brokers: readonly string[]) {
    this.#words = ["-b", brokers.join(","), "-t", "kcat"];
  }

  /** Runs kcat to its end, which comes after `count` records. */
  async measure(words: readonly string[], count: number, leader: number): Promise<Round> {
    const [startMs, before] = [performance.now(), usageOf(leader)];
    await runKcat([...this.#words, ...words]);
    return roundOf(count, (performance.now() - startMs) / 1000, leader, before.cpuMicroseconds);
  }

  /** Counts all requests that a consumer sends while it waits at the end of the log. */
  async idleRequests(): Promise<number> {
    const words = ["-C", "-o", "end", "-X", `fetch.wait.max.ms=${idle.waitMs}`, "-d", "protocol"];
    const child = spawn("kcat", [...this.#words, ...words], {
      stdio: ["ignore", "ignore", "pipe"],
    });
    const exit = once(child, "exit");
    let text = "";
    child.stderr.on("data", (chunk) => (text += String(chunk)));
    try {
      await until("the first Fetch", async () => text.includes("Sent FetchRequest") || undefined);
      text = "";
      await pause(idle.forMs);
      return text.match(/Sent \w+Request/g)?.length ?? 0;
    } finally {
      child.kill("SIGKILL");
      await exit;
    }
  }
}

function roundOf(count: number, seconds: number, leader: number, cpuBefore: number): Round {
  const leaderMicroseconds = (usageOf(leader).cpuMicroseconds - cpuBefore) / count;
  return { perSecond: count / seconds, leaderMicroseconds };
}

function medianOf(rounds: readonly Round[]): Round {
  return {
    perSecond: median(rounds.map(({ perSecond }) => perSecond)),
    leaderMicroseconds: median(rounds.map(({ leaderMicroseconds }) => leaderMicroseconds)),
  };
}

function tableOf(rows: readonly Row[]): string[] {
  const rate = ({ perSecond }: Round): string => Math.round(perSecond).toLocaleString("en");
  return markdownTable<Row>(
    [
      { title: "128 B", of: ({ use }) => use, isText: true },
      { title: "kcat, records/s", of: ({ kcat }) => rate(kcat) },
      { title: "Client, records/s", of: ({ own }) => rate(own) },
      { title: "ratio", of: ({ kcat, own }) => (kcat.perSecond / own.perSecond).toFixed(2) },
      { title: "leader µs, kcat", of: ({ kcat }) => kcat.leaderMicroseconds.toFixed(2) },
      { title: "leader µs, Client", of: ({ own }) => own.leaderMicroseconds.toFixed(2) },
    ],
    rows,
  );
}

export async function compareKcat(
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  if (!hasKcat()) {
    throw new Error("--kafka needs the program kcat. On Debian: apt-get install kcat");
  }
  const cluster = await startKafkaCluster({ within: options.within, flags: nodeFlags });
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const client = new ClientProcess({ system: "proglog", servers });
  try {
    const kcat = new Kcat(brokersOf(cluster));
    const { pid } = await cluster.leader();
    const rows: Row[] = [];
    // Our own client reads up to three million records, too.
    const readCount = Math.min(3, options.rounds + 1) * recordCount;
    for (const [use, total, words] of [
      ["produce", recordCount, produceFlags(cluster.directory)],
      ["consume", readCount, consumeFlags("beginning", readCount)],
    ] as const) {
      const [theirs, ours]: [Round[], Round[]] = [[], []];
      // The first run warms the nodes up.
      await kcat.measure(words, total, pid);
      for (let round = 0; round < options.rounds; round += 1) {
        theirs.push(await kcat.measure(words, total, pid));
        let cpuBefore = 0;
        const begun = (): void => void (cpuBefore = usageOf(pid).cpuMicroseconds);
        const { count, seconds } = await client.run({ use, ...options.timing }, begun);
        ours.push(roundOf(count, seconds, pid, cpuBefore));
      }
      rows.push({ use, kcat: medianOf(theirs), own: medianOf(ours) });
    }
    say(tableOf(rows).join("\n"));
    const requests = await kcat.idleRequests();
    const implied = `a wait of ${idle.waitMs} ms implies ${idle.forMs / idle.waitMs}`;
    say(`\nAn idle consumer sent ${requests} requests in ${idle.forMs / 1000} s; ${implied}.`);
    return { kafka: { rows, idle: { ...idle, requests } } };
  } finally {
    await client.close();
    await cluster.close();
  }
}
