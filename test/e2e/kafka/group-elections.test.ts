/** Groups of librdkafka's consumers through changes of the leader, and its static members. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

import type { Admin } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import type { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import {
  brokersOf,
  kafkaJs,
  needPython,
  pythonSources,
  startKafkaCluster,
} from "./kafka-cluster.ts";

const partitions = [0, 1, 2];

let cluster: TestCluster;
let client: Client;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await startKafkaCluster();
  client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
});

afterAll(async () => {
  await client.close();
  await cluster.close();
});

interface Report {
  readonly member: number;
  readonly event: "assigned" | "revoked" | "lost" | "read" | "error";
  readonly value: string | readonly number[];
}

/** One process with a consumer for each of the settings. */
class Members {
  readonly reports: Report[] = [];
  readonly #child;
  readonly #closed;

  constructor(python: string, topic: string, settings: readonly object[]) {
    const program = join(import.meta.dirname, "clients/members.py");
    const words = [brokersOf(cluster).join(), topic, ...settings.map((one) => JSON.stringify(one))];
    this.#child = spawn(python, [program, ...words], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#closed = once(this.#child, "close");
    createInterface(this.#child.stdout).on("line", (line) => {
      this.reports.push(JSON.parse(line) as Report);
    });
    onTestFinished(async () => this.kill());
  }

  valuesOf(event: Report["event"]): Report["value"][] {
    return this.reports.filter((one) => one.event === event).map(({ value }) => value);
  }

  /** Everything but the records. */
  get changes(): Report[] {
    return this.reports.filter(({ event }) => event !== "read");
  }

  /** The partitions of each consumer that has some now. */
  get shares(): Report["value"][] {
    const newest = new Map(this.changes.map((report) => [report.member, report]));
    return [...newest.values()].flatMap(({ event, value }) =>
      event === "assigned" ? [value] : [],
    );
  }

  async close(): Promise<void> {
    this.#child.stdin.end();
    await this.#closed;
  }

  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#closed;
  }
}

async function withAdmin<Result>(work: (admin: Admin) => Promise<Result>): Promise<Result> {
  const admin = kafkaJs(brokersOf(cluster)).admin();
  return work(admin).finally(async () => admin.disconnect());
}

async function create(topic: string): Promise<void> {
  const topics = [{ topic, numPartitions: partitions.length }];
  await withAdmin(async (admin) => admin.createTopics({ topics }));
}

async function memberIdsOf(groupId: string): Promise<string[]> {
  const { groups } = await withAdmin(async (admin) => admin.describeGroups([groupId]));
  expect(groups).toMatchObject([{ state: "Stable" }]);
  return groups.flatMap(({ members }) => members.map(({ memberId }) => memberId));
}

/** Appends to every partition until the result is called, which returns the values. */
function load(topic: string): () => Promise<string[]> {
  const done = new AbortController();
  const sent: string[] = [];
  const sending = Promise.all(
    partitions.map(async (partition) => {
      for (let round = 0; !done.signal.aborted; round += 1) {
        await client.log(`${topic}~${partition}`).produce(`${partition}-${round}`);
        sent.push(`${partition}-${round}`);
        await briefly();
      }
    }),
  );
  const stop = async (): Promise<string[]> => {
    done.abort();
    await sending;
    return sent;
  };
  onTestFinished(async () => {
    await stop();
  });
  return stop;
}

async function untilShared(count: number, ...processes: readonly Members[]): Promise<void> {
  await until("each partition to have one reader", async () => {
    const shares = processes.flatMap((one) => one.shares);
    return (shares.length === count && shares.flat().length === partitions.length) || undefined;
  });
}

/** Waits until the leader has taken commits of new records in every partition. */
async function untilProgress(topic: string): Promise<void> {
  await Promise.all(
    partitions.map(async (partition) => {
      const log = client.log(`${topic}~${partition}`);
      const [before] = await log.cursors();
      const endOffset = before === undefined ? 0 : before.offset + before.lag;
      await until(`a commit in partition ${partition}`, async () => {
        const [cursor] = await log.cursors();
        return (cursor?.offset ?? 0) > endOffset || undefined;
      });
    }),
  );
}

test("a consumer that asks a former leader for its offsets still starts to read", async (context) => {
  const python = needPython(context, "Debian");
  await create("late-offsets");
  await client.log("late-offsets~0").produce("first");
  const program = `
import sys
from confluent_kafka import Consumer, TopicPartition
settings = {"group.id": "late-offsets", "auto.offset.reset": "earliest", "log_level": 0}
consumer = Consumer({"bootstrap.servers": sys.argv[1], **settings})
consumer.committed([TopicPartition("late-offsets", 0)])
print("connected", flush=True)
input()
consumer.assign([TopicPartition("late-offsets", 0)])
message = consumer.poll()
print(message.error() or message.value().decode(), flush=True)
`;
  const child = spawn(python, ["-c", program, brokersOf(cluster).join()], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  expect((await lines.next()).value).toBe("connected");
  await client.cluster.transferLeader(undefined);
  child.stdin.write("\n");
  expect((await lines.next()).value).toBe("first");
});

test("three consumers have no rebalance in ten handovers and a stop, and read nothing twice", async (context) => {
  const python = needPython(context, "Debian");
  const topic = "handovers";
  await create(topic);
  const members = new Members(python, topic, [{}, {}, {}]);
  await untilShared(3, members);
  const [changes, ids] = [members.changes, await memberIdsOf(topic)];
  const stop = load(topic);
  for (let count = 0; count < 10; count += 1) {
    await untilProgress(topic);
    await client.cluster.transferLeader(undefined);
  }
  await untilProgress(topic);
  const leader = await cluster.leader();
  await leader.terminate();
  await untilProgress(topic);
  leader.restart();
  await cluster.untilVoters(3);
  const sent = await stop();
  await until("all records to be read", async () => {
    return new Set(members.valuesOf("read")).size === sent.length || undefined;
  });
  expect(members.changes).toEqual(changes);
  expect(await memberIdsOf(topic)).toEqual(ids);
  await members.close();
  expect(members.valuesOf("read").sort()).toEqual(sent.sort());
});

test.for(pythonSources)(
  "a static member of %s's librdkafka gets its partitions back without a rebalance, and fences its twin",
  async (source, context) => {
    const python = needPython(context, source);
    const topic = `static-${source}`;
    await create(topic);
    // No session ends during this test.
    const named = (id: string): Members =>
      new Members(python, topic, [{ "group.instance.id": id, "session.timeout.ms": 300_000 }]);
    const [other, killed] = [named("a"), named("b")];
    await untilShared(2, other, killed);
    const [{ changes }, { shares }] = [other, killed];
    load(topic);
    await killed.kill();
    await client.cluster.transferLeader(undefined);
    const restarted = named("b");
    await untilProgress(topic);
    expect(restarted.shares).toEqual(shares);
    const twin = named("b");
    await until("the earlier program to be fenced", async () =>
      restarted.valuesOf("error").find((text) => String(text).includes("fenced")),
    );
    await untilProgress(topic);
    expect(twin.shares).toEqual(shares);
    expect(other.changes).toEqual(changes);
  },
);
