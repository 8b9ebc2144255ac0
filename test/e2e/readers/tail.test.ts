/**
 * Follows the log in every possible way while leaders change. Each reader must get each record once
 * and in order, whichever nodes die and come back meanwhile.
 *
 * PROGLOG_LEADER_CHANGES sets the number of changes (default 4): transfers and SIGKILLs in turn.
 */
import { performance } from "node:perf_hooks";

import { afterAll, beforeAll, expect, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { readAll } from "../../support/cluster/http-client.ts";
import { handOver } from "../../support/cluster/members.ts";
import { briefly, report, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { anyOf } from "../../support/cluster/workload.ts";
import { readersOf } from "./tails/tail-reader.ts";
import type { TailReader } from "./tails/tail-reader.ts";

const changeCount = Number(process.env["PROGLOG_LEADER_CHANGES"] ?? 4);
const nodeCount = 3;

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount });
});

afterAll(async () => {
  await cluster?.close();
});

test(
  `readers of every kind get each record once and in order through ${changeCount} leader changes`,
  async () => {
    const client = new Client({
      servers: cluster.nodes.map((node) => node.rpcAddr),
      deliveryTimeoutMs: 60_000,
    });
    const writers = new Writers(client, 3);
    await writers.untilMore(50);
    const from = await client.endOffset();
    const readers = readersOf(cluster.nodes, from, nodeCount);
    const start = performance.now();
    try {
      for (let change = 0; change < changeCount; change += 1) {
        await (change % 2 === 0 ? transfer() : kill());
        await writers.untilMore(50);
        await untilRead(readers, writers.highest);
      }
      await writers.end();
      await untilRead(readers, writers.highest);
    } finally {
      await Promise.all(readers.map(async (reader) => reader.end()));
      await client.close();
    }
    await cluster.untilLevel();
    const log = await readAll((await cluster.leader()).httpUrl);
    const values = log.map(({ message }) => String(message));
    expect(values.length).toBe(new Set(values).size);
    expect([...values].sort()).toEqual([...writers.acked].sort());
    const expected = log.slice(from).map(({ offset }) => `${offset} ${values[offset]}`);
    for (const reader of readers) {
      const seen = reader.seen.map(({ offset, value }) => `${offset} ${value}`);
      expect(seen, reader.name).toEqual(expected);
    }
    const breaks = readers.reduce((sum, reader) => sum + reader.breaks, 0);
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    report(
      `${readers.length} readers saw ${expected.length} records each through ${changeCount} ` +
        `leader changes in ${seconds} s; ${breaks} of their streams broke`,
    );
  },
  60_000 + changeCount * 30_000,
);

test("a loop of the HTTP client gets each record once while each node hangs in turn", async () => {
  const writer = new Client({ servers: cluster.nodes.map((node) => node.rpcAddr) });
  const reader = new HttpClient({ servers: cluster.nodes.map((node) => node.httpUrl) });
  const sent: string[] = [];
  const write = async (): Promise<number> => {
    const value = `hang-${sent.length}`;
    const { offset } = await writer.produce(value);
    sent.push(`${offset} ${value}`);
    return offset;
  };
  const seen: string[] = [];
  const follow = async (from: number): Promise<void> => {
    for await (const { offset, message } of reader.consume({ from, follow: true })) {
      seen.push(`${offset} ${String(message)}`);
    }
  };
  const untilSeen = async (): Promise<void> => {
    await until("the loop to have all", async () =>
      seen.length >= sent.length ? true : undefined,
    );
  };
  const following = follow(await write()).catch((error: unknown) => error);
  try {
    for (const node of cluster.nodes) {
      await untilSeen();
      node.stop();
      try {
        await write();
        await write();
        await untilSeen();
      } finally {
        node.cont();
      }
      await cluster.untilVoters(nodeCount);
      await write();
    }
    await untilSeen();
    expect(seen).toEqual(sent);
  } finally {
    void reader.close();
    await writer.close();
    await following;
  }
});

/** Transfers leadership to another node. */
async function transfer(): Promise<void> {
  const { term } = await cluster.untilVoters(nodeCount);
  const leader = await cluster.leader();
  await handOver(cluster, anyOf(cluster.awake.filter((node) => node !== leader)));
  await untilOther(leader, term);
}

/** Kills the leader, and restarts it when there is a new one. */
async function kill(): Promise<void> {
  const { term } = await cluster.untilVoters(nodeCount);
  const leader = await cluster.leader();
  await leader.kill9();
  await untilOther(leader, term);
  leader.restart();
  await cluster.untilVoters(nodeCount);
}

async function untilOther(old: NodeProcess, term: number): Promise<void> {
  await until(`another leader than ${old.name}`, async () => {
    const leader = await cluster.leader();
    const status = await leader.status(1_000);
    return leader !== old && status.term > term ? true : undefined;
  });
}

/** Waits until all readers have reached an offset. */
async function untilRead(readers: readonly TailReader[], offset: number): Promise<void> {
  await until(`all readers to reach ${offset}`, async () => {
    const behind = readers.filter(({ seen }) => (seen.at(-1)?.offset ?? -1) < offset);
    if (behind.length === 0) return true;
    const at = behind.map(({ name, seen }) => `${name} at ${seen.at(-1)?.offset}`);
    throw new Error(at.join(", "));
  });
}

/** Writers that append one text after another. */
class Writers {
  readonly acked: string[] = [];
  /** The highest acknowledged offset. */
  highest = -1;
  readonly #loops: Promise<void>[] = [];
  #isOver = false;

  constructor(client: Client, count: number) {
    for (let at = 0; at < count; at += 1) this.#loops.push(this.#write(client, `writer-${at}`));
  }

  async untilMore(count: number): Promise<void> {
    const goal = this.acked.length + count;
    await until(`${count} more appends`, async () =>
      this.acked.length >= goal ? true : undefined,
    );
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
  }

  async #write(client: Client, name: string): Promise<void> {
    for (let nth = 0; !this.#isOver; nth += 1) {
      const value = `${name}-${nth}`;
      const { offset } = await client.produce(value);
      this.acked.push(value);
      this.highest = Math.max(this.highest, offset);
      await briefly(5);
    }
  }
}
