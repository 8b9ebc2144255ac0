/** What every API answers while the leader is missing, slow or deposed. */
import { expect, onTestFinished, test, vi } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { supportedApis } from "../../../src/kafka/api-versions.ts";
import type { Api } from "../../../src/kafka/api.ts";
import { Brokers } from "../../../src/kafka/brokers.ts";
import { retriedCodes, withRetriedCodes } from "../../../src/kafka/retried-codes.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";
import { uuid } from "../../../src/kafka/wire/types.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { batchOf, recordWith } from "../../support/kafka-batches.ts";
import { subscription } from "./group-node.ts";
import { randomRequest, tables } from "./random-requests.ts";
import { anyCall } from "./records/record-node.ts";

type Node = TestCluster["nodes"][number];
/** The codes in each API's answer other than `none`, by their names; or `close`. */
type Said = Record<string, readonly string[] | "close">;

const inTopic = (partition: unknown) => ({ topics: [{ name: "t", partitions: [partition] }] });
const member = { groupId: "live", generation: 1, memberId: "m", instanceId: null };
const missing = { topics: [{ id: uuid.absent, name: "missing" }], mayCreate: false };
const settings = { resources: [{ type: 2, name: "t", configs: [], edits: [] }], isTrial: false };

/** A request for each API of the table, and the code that a healthy leader answers it with. */
const requests: Readonly<Record<string, readonly [request: object, code?: string]>> = {
  Produce: [
    {
      ...{ transactionalId: null, acks: -1, timeoutMs: 5000 },
      ...inTopic({ index: 0, batch: batchOf([recordWith("a")]) }),
    },
  ],
  Fetch: [
    {
      ...{ sessionId: 0, waitMs: 0, bytesMin: 0, bytesMax: 1000 },
      ...inTopic({ index: 0, offset: 999, bytesMax: 1000 }),
    },
    "offsetOutOfRange",
  ],
  ListOffsets: [inTopic({ index: 0, timeMs: -1 })],
  OffsetForLeaderEpoch: [inTopic({ index: 0, epoch: 1 })],
  Metadata: [missing, "unknownTopicOrPartition"],
  FindCoordinator: [{ keyType: 0, keys: ["g"] }],
  JoinGroup: [
    {
      ...{ ...member, memberId: "", sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 10_000 },
      ...{ protocolType: "consumer", protocols: [{ name: "range", metadata: subscription("t") }] },
    },
    "memberIdRequired",
  ],
  SyncGroup: [{ ...member, assignments: [] }, "unknownMemberId"],
  Heartbeat: [member, "unknownMemberId"],
  LeaveGroup: [{ ...member, members: [member] }, "unknownMemberId"],
  OffsetCommit: [
    { groupId: "g", generation: -1, memberId: "", ...inTopic({ index: 0, offset: 0, note: "" }) },
  ],
  OffsetFetch: [{ groups: [{ groupId: "g", ...inTopic(0) }] }],
  OffsetDelete: [{ groupId: "none", ...inTopic(0) }, "groupIdNotFound"],
  DescribeGroups: [{ groupIds: ["g"] }],
  DeleteGroups: [{ groupIds: ["none"] }, "groupIdNotFound"],
  ListGroups: [{ states: [], types: [] }],
  CreateTopics: [
    {
      topics: [{ name: "new", partitions: 2, replicationFactor: 1, assignments: [], configs: [] }],
    },
  ],
  CreatePartitions: [{ topics: [{ name: "grown", count: 2, assignments: [] }] }],
  DeleteTopics: [{ topics: [], names: ["doomed"] }],
  DeleteRecords: [inTopic({ index: 0, offset: 0 })],
  DescribeConfigs: [
    { resources: [{ type: 2, name: "missing", keys: [] }] },
    "unknownTopicOrPartition",
  ],
  AlterConfigs: [settings],
  IncrementalAlterConfigs: [settings],
};

const adminCalls = Object.keys(requests).filter((name) =>
  /Metadata|ListGroups|Topics|Partitions|Records|Configs/.test(name),
);

function healthy(name: string): string[] {
  const code = requests[name]?.[1];
  return code === undefined ? [] : [code];
}

function codesIn(part: unknown): string[] {
  if (typeof part !== "object" || part === null || Buffer.isBuffer(part)) return [];
  const code: unknown = Reflect.get(part, "errorCode");
  const own = Object.entries(codes).flatMap(([name, one]) => (one === code && one ? [name] : []));
  return [...new Set([...own, ...Object.values(part).flatMap(codesIn)])];
}

class Broker {
  readonly node: Node;
  readonly #apis: readonly Api[];

  constructor(node: Node) {
    const { core, process: clock } = present(node.life, "the node runs");
    const brokers = new Brokers({
      cluster: core.cluster,
      isLeader: () => core.replica.isLeader,
      term: () => core.replica.term,
      kafkaAddrOf: () => "host:9092",
      hasFailed: () => false,
    });
    const offer = supportedApis({
      ...{ services: core, brokers, clock, budget: core.replica.budget, logger: silentLogger },
      ...{ newTopics: { partitions: 1, isOnDemand: true }, protocol: "PLAINTEXT" },
      limits: { recordBytesMax: 1024, appendBytesMax: 4096 },
      random: new SeededRandom(1),
      stopping: new AbortController().signal,
    });
    this.node = node;
    this.#apis = [...offer.values()].filter((api) => "handle" in api);
  }

  async ask(name: string, request = requests[name]?.[0]): Promise<unknown> {
    const api = present(
      this.#apis.find((one) => one.name === name),
      "the API is offered",
    );
    // From version 13 on, Fetch names topics by their ids.
    const version = Math.min(api.versions[1], 12);
    const { signal } = new AbortController();
    return api.handle(request, { ...anyCall, version, signal, proceed: () => undefined });
  }

  /** Sends a request to each of these APIs at once. */
  async askAll(names = Object.keys(requests)): Promise<Said> {
    const asking = names.map(async (name) => {
      const answer = await this.ask(name);
      return [name, answer === "close" ? answer : codesIn(answer)] as const;
    });
    return Object.fromEntries(await Promise.all(asking));
  }

  /** Asks the APIs that the table doesn't have, with the same invented requests each time. */
  async askOthers(): Promise<unknown[]> {
    const random = new SeededRandom(2);
    const others = this.#apis.filter(({ name }) => !(name in retriedCodes));
    const asking = others.map(async (api) => {
      const answer = await this.ask(api.name, randomRequest(random, [api]).request as object);
      return [api.name, answer === "close" ? answer : codesIn(answer)];
    });
    return Promise.all(asking);
  }
}

/** Three brokers, of which the first one leads. The group `g` has an offset. */
async function start(electionTimeoutMs = 1000) {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1, options: { electionTimeoutMs } });
  onTestFinished(async () => cluster.close());
  for (const name of ["t", "grown", "doomed"]) await cluster.client().createLog(name);
  await cluster.settle();
  const nodes = [present(cluster.leader(), "there is a leader"), ...cluster.followers()];
  const [leader, follower, third] = nodes.map((node) => new Broker(node)) as [
    Broker,
    Broker,
    Broker,
  ];
  /** Lets time pass until the promise has settled. */
  const run = async <Result>(promise: Promise<Result>): Promise<Result> => {
    let isOver = false;
    const end = (): boolean => (isOver = true);
    promise.then(end, end);
    await cluster.until(() => isOver);
    return promise;
  };
  await run(leader.ask("OffsetCommit"));
  return { cluster, leader, follower, third, run };
}

/** Each answer must be a healthy leader's, or one after which clients ask again. */
function expectRetried(said: Said): void {
  for (const [name, answer] of Object.entries(said)) {
    const row = retriedCodes[name] ?? [];
    if (answer !== "close") expect([...row, ...healthy(name)], name).containSubset(answer);
    else if (name !== "Metadata") expect(row, name).toEqual([]);
  }
}

test("a healthy leader answers a request for each API of the table", async () => {
  const { leader, run } = await start();
  const names = Object.keys(retriedCodes);
  const expected = Object.fromEntries(names.map((name) => [name, healthy(name)]));
  expect(await run(leader.askAll())).toEqual(expected);
});

test("the APIs that the table doesn't have answer the same without a leader", async () => {
  const { cluster, leader, follower, third, run } = await start();
  const usual = await run(follower.askOthers());
  for (const { node } of [leader, third]) node.pause();
  await cluster.advance(5000);
  expect(await run(follower.askOthers())).toEqual(usual);
});

test.each([
  ["a follower whose leader has just hung", "follower", 0],
  ["a follower without a quorum", "follower", 5000],
  ["a leader that has just lost its quorum", "leader", 0],
  ["a leader that has stepped down", "leader", 5000],
] as const)("%s sends only codes that clients retry", async (_, who, aloneMs) => {
  const { cluster, run, ...brokers } = await start();
  for (const node of cluster.nodes) if (node !== brokers[who].node) node.pause();
  await cluster.advance(aloneMs);
  const said = await run(brokers[who].askAll());
  expectRetried(said);
  expect(said).toMatchObject({
    Fetch: ["notLeaderOrFollower"],
    Metadata: "close",
    Heartbeat: ["notCoordinator"],
    OffsetFetch: "close",
    ListGroups: ["coordinatorNotAvailable"],
    CreateTopics: ["notController"],
    DescribeConfigs: "close",
    AlterConfigs: "close",
  });
});

// The longer the leader works on the requests before it hangs, the further they have come.
test.each([0, 2, 4, 6, 9])(
  "a leader that hangs after %i ms and is deposed sends only codes that clients retry",
  async (workMs) => {
    const { cluster, leader, follower, run } = await start();
    const asking = Promise.all([leader.askAll(), follower.askAll(["AlterConfigs", "Metadata"])]);
    await cluster.advance(workMs);
    leader.node.pause();
    await cluster.advance(4000);
    leader.node.resume();
    for (const said of await run(asking)) expectRetried(said);
  },
);

test.each([
  ["is slow", 10_000],
  ["is replaced", 1000],
])("admin calls succeed if the leader %s", async (_, electionTimeoutMs) => {
  const { cluster, leader, follower, run } = await start(electionTimeoutMs);
  leader.node.pause();
  const asking = follower.askAll(adminCalls);
  await cluster.advance(4000);
  leader.node.resume();
  const expected = Object.fromEntries(adminCalls.map((name) => [name, healthy(name)]));
  expect(await run(asking)).toEqual(expected);
});

test("a producer that asks for a missing topic is told to retry without a long wait", async () => {
  const { cluster, leader, follower } = await start(10_000);
  leader.node.pause();
  const asking = follower.ask("Metadata", { ...missing, mayCreate: true });
  await cluster.advance(1000);
  expect(codesIn(await asking)).toEqual(["leaderNotAvailable"]);
});

test("the brokers' lists add up to all groups if the leader hangs and is replaced", async () => {
  const { cluster, leader, follower, third, run } = await start();
  leader.node.pause();
  const listing = [follower, third].map(async (broker) => broker.ask("ListGroups"));
  await cluster.advance(4000);
  leader.node.resume();
  await cluster.settle();
  const lists = await run(Promise.all([...listing, leader.ask("ListGroups")]));
  expect(lists.flatMap((list) => (list as { groups: [] }).groups)).toMatchObject([
    { groupId: "g" },
  ]);
});

test("a node that can't tell the sizes of its logs doesn't report them as empty", async () => {
  const { follower, run } = await start();
  const { logs } = present(follower.node.life, "the node runs").core;
  vi.spyOn(logs, "list").mockRejectedValue(new ProglogError("cannot-confirm", "Not now."));
  expect(await run(follower.ask("DescribeLogDirs", { topics: null }))).toBe("close");
});

test("only the codes that an API's clients don't retry are replaced", async () => {
  const records = Buffer.from("kept");
  const answerWith = (...errorCodes: number[]) => ({
    topics: [{ partitions: errorCodes.map((errorCode, index) => ({ index, errorCode, records })) }],
  });
  const handle = () => answerWith(codes.none, codes.requestTimedOut, codes.offsetOutOfRange);
  const fetch = withRetriedCodes({ ...present(tables.get(1), "Fetch is offered"), handle });
  expect(await fetch.handle({}, anyCall as never)).toEqual(
    answerWith(codes.none, codes.notLeaderOrFollower, codes.offsetOutOfRange),
  );
});
