/**
 * `npm run bench -- --followers 10000`: what idle followers of different keys cost one node, as
 * event streams and over gRPC. It fails if a figure misses its aim.
 */
import { get } from "node:http";

import { Channels } from "../../../src/client/grpc/channel.ts";
import { systemClock } from "../../../src/common/system.ts";
import { Client } from "../../../src/index.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { usageOf } from "../machine/usage.ts";
import type { BenchOptions } from "../options.ts";

const aims = { costFactor: 2, kibibytes: 50 };
const flags = ["--streams-max", "65536", "--http-connections-max", "65536", "--log-level", "warn"];
/** This many followers connect at once. */
const groupCount = 100;
/** With the default length of a round, a measurement covers one heartbeat of each event stream. */
const rounds = 6;

type Protocol = "sse" | "grpc";

class Crowd {
  readonly keys: string[] = [];
  /** The number of followers that have got their record. */
  served = 0;
  readonly #channels = new Channels({ clock: systemClock, credentials: () => credentialsWith({}) });
  readonly #cluster: TestCluster;
  readonly #protocol: Protocol;
  readonly #log: number;

  constructor(cluster: TestCluster, protocol: Protocol, log: number) {
    this.#cluster = cluster;
    this.#protocol = protocol;
    this.#log = log;
  }

  async growTo(count: number): Promise<void> {
    while (this.keys.length < count) {
      const length = Math.min(groupCount, count - this.keys.length);
      await Promise.all(Array.from({ length }, async () => this.#follow()));
    }
  }

  /** Resolves when the new follower has caught up. */
  async #follow(): Promise<void> {
    const key = `chat-${this.keys.length}`;
    this.keys.push(key);
    const { httpUrl, rpcAddr } = this.#cluster.node(0);
    return new Promise((resolve, reject) => {
      const hear = (bytes: Buffer): void => {
        if (bytes.includes(key)) this.served += 1;
        resolve();
      };
      if (this.#protocol === "sse") {
        const headers = { accept: "text/event-stream" };
        get(`${httpUrl}/logs/chats/data?key=${key}`, { headers, timeout: 0 }, (response) => {
          response.on("data", hear).on("error", reject);
        }).on("error", reject);
        return;
      }
      const terms = { log: this.#log, offset: 0, follow: true, consistency: "local" } as const;
      const call = this.#channels.to(rpcAddr).consumeBatches({ ...terms, match: { key } });
      call.on("data", ({ records }) => hear(records));
      call.on("error", reject);
    });
  }

  /** Event streams end with their node. */
  async close(): Promise<void> {
    await this.#channels.close();
  }
}

async function measure(protocol: Protocol, count: number, { within, timing }: BenchOptions) {
  const cluster = await TestCluster.start({ nodeCount: 1, flags, within });
  const { pid, rpcAddr } = cluster.node(0);
  const client = new Client({ servers: [rpcAddr] });
  const log = client.log("chats");
  const append = async () => {
    const before = usageOf(pid);
    const endMs = performance.now() + rounds * timing.measureMs;
    let appends = 0;
    for (; performance.now() < endMs; appends += 1) await log.produce("word", { key: "busy" });
    const { cpuMicroseconds, residentBytes } = usageOf(pid);
    return {
      us: Math.round((cpuMicroseconds - before.cpuMicroseconds) / appends),
      appends,
      residentBytes,
    };
  };
  let crowd: Crowd | undefined;
  try {
    crowd = new Crowd(cluster, protocol, (await client.createLog("chats", { keys: true })).id);
    await crowd.growTo(1);
    await append();
    const one = await append();
    await crowd.growTo(count);
    const many = await append();
    await Promise.all(crowd.keys.map(async (key) => log.produce("hello", { key })));
    await until("a record at each follower", async () =>
      Promise.resolve(crowd?.served === count || undefined),
    );
    const kibibytes = (many.residentBytes - one.residentBytes) / count / 1024;
    return { protocol, oneUs: one.us, manyUs: many.us, appends: many.appends, kibibytes };
  } finally {
    await Promise.all([crowd?.close(), client.close()]);
    await cluster.close();
  }
}

export async function tryFollowers(
  count: number,
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const followers = [];
  for (const protocol of ["sse", "grpc"] as const) {
    if (!protocol.includes(options.only ?? "")) continue;
    const row = await measure(protocol, count, options);
    const isMet = row.manyUs <= aims.costFactor * row.oneUs && row.kibibytes <= aims.kibibytes;
    if (!isMet) process.exitCode = 1;
    say(
      `${protocol}: an append takes ${row.oneUs} µs with one follower, and ${row.manyUs} µs with ` +
        `${count} (${row.appends} appends); a follower takes ` +
        `${row.kibibytes.toFixed(1)} KiB${isMet ? "" : " (MISSED)"}`,
    );
    followers.push({ ...row, isMet });
  }
  return { followers };
}
