/** Topics and groups in the command, in the client and in `explain`, on a simulated cluster. */
import { PassThrough } from "node:stream";

import { afterEach, beforeEach, expect, test } from "vitest";

import { runProglog } from "../../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../../src/cli/proglog/exit-codes.ts";
import { partitionName } from "../../../../../src/common/api/log-description.ts";
import type { GroupDescription, GroupSummary } from "../../../../../src/common/api/kafka/topics.ts";
import { LogScope } from "../../../../../src/security/log-scope.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { drained } from "../../../../support/drained.ts";
import { anybody } from "../../../service/calls.ts";
import { surroundingsOf } from "../run-with.ts";

let cluster: TestCluster;
const quiet = { onWarning: () => undefined };
const partitions = [0, 1, 2].map((partition) => partitionName("clicks", partition));
const openingNames = [0, 1, 2].map((partition) => `clicks~${partition}`);

beforeEach(async () => {
  cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  await cluster.client().logs();
  await done(leader().topics.create("clicks", 3, { config: { "segment.ms": "60000" } }));
  await fill(60);
});
afterEach(async () => cluster.close());

function leader() {
  return (cluster.leader()?.life ?? expect.unreachable()).core;
}

function follower() {
  const node = cluster.nodes.find((one) => one !== cluster.leader());
  return (node?.life ?? expect.unreachable()).core;
}

/** Lets time pass until a call of a node has ended. */
async function done<T>(call: Promise<T>): Promise<T> {
  let isOver = false;
  const end = (): boolean => (isOver = true);
  call.then(end, end);
  await cluster.until(() => isOver);
  return call;
}

async function fill(count: number): Promise<void> {
  const client = cluster.client();
  for (const log of openingNames)
    await client.log(log).produceBatch(Array<string>(count).fill("x"));
}

async function commit(group: string, logs = partitions, offset = 0): Promise<void> {
  const offsets = logs.map((log) => ({ log, offset, note: "" }));
  await done(leader().cursors.groups.commit(group, offsets, { canMoveAny: true, allow: () => 0 }));
}

async function run(...words: string[]) {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const code = await runProglog(words, surroundingsOf(cluster.client(quiet), complaints, stdout));
  const printed = drained(stdout);
  const rows = printed.split("\n").map((line) => line.split(/ {2,}/));
  return { code, complaints, printed, rows };
}

async function json<T>(...words: string[]): Promise<T> {
  const { code, complaints, printed } = await run(...words, "--json");
  expect({ code, complaints }).toEqual({ code: exitCodes.done, complaints: [] });
  return JSON.parse(printed) as T;
}

async function offsetsOf(group: string): Promise<(number | null)[]> {
  const found = await json<GroupDescription>("groups", "show", `--name=${group}`);
  return found.partitions.map(({ offset }) => offset);
}

async function findings(): Promise<string[]> {
  const explanation = await cluster.client().cluster.explain();
  return explanation.findings.map(({ code, detail }) => `${code}: ${detail}`);
}

test("a topic is one row, with its partitions inside", async () => {
  await run("logs", "create", "clicks-old");
  const { rows } = await run("topics");
  expect(rows.slice(1, -1).map((row) => row.slice(0, 3).join())).toEqual([
    "clicks,3,180",
    "clicks-old,1,0",
    "default,1,0",
  ]);
  const shown = await run("topics", "show", "clicks");
  expect(shown.rows).toContainEqual(["setting", "segment.ms=60000"]);
  expect(shown.rows).toContainEqual(["2", "clicks~2", "0", "60", "60", expect.any(String)]);
  expect((await run("topics", "show", "none")).complaints.join()).toContain('no topic "none"');
  expect((await run("topics", "show", "clicks~1")).code).not.toBe(exitCodes.done);
});

test.each(["click stats", "a~20b", "a/b", "..", "größe 🐈", "-x", "a\u001b[2Jb"])(
  "the group %j is listed, reset and explained once, under its own name",
  async (name) => {
    await commit(name);
    const topics = [{ topic: "clicks", lag: 180 }];
    expect(await json("groups")).toEqual([
      { name, state: "empty", memberCount: 0, lag: 180, topics },
    ]);
    expect((await run("groups")).printed).not.toContain("\u001b");
    expect(await findings()).toEqual([
      `reader-behind: Up to 180 records are waiting for the group ${JSON.stringify(name)}.`,
    ]);
    expect(await json("cursors", "--all")).toMatchObject(
      partitions.map((log) => ({ log, group: name })),
    );
    await json("groups", "reset", `--name=${name}`, "--topic", "clicks", "--to", "latest");
    expect(await offsetsOf(name)).toEqual([60, 60, 60]);
    expect(await findings()).toEqual([]);
  },
);

test("a shared cursor with consumers is listed beside Kafka's groups", async () => {
  await commit("stats");
  await cluster.client().log("orders", { create: true }).produceBatch(["a", "b"]);
  const options = { cursor: "billing", shared: true, follow: true, holder: "pod-1" };
  const consumer = cluster.client().log("orders").consume(options);
  await done(consumer.next());
  expect((await run("groups")).rows.slice(1, -1)).toEqual([
    ["stats", "empty", "0", "180", "clicks"],
    ["billing", "shared", "1", "2", "orders"],
  ]);
  expect(await json("groups", "--topic", "clicks")).toMatchObject([{ name: "stats" }]);
  const { rows } = await run("groups", "show", "billing");
  expect(rows).toContainEqual(["orders", "pod-1", "256", "2"]);
  expect((await run("groups", "show", "none")).complaints.join()).toContain('no group "none"');
  await done(consumer.return());

  await done(cluster.client().log("orders").setCursor("plain", 0));
  expect((await run("groups", "--topic", "orders")).rows.slice(1, -1)).toEqual([
    ["billing", "stopped", "0", "2", "orders"],
  ]);
  expect(await json("groups", "show", "billing")).toMatchObject([{ state: "stopped" }]);
});

test("a reset goes to a time or to either end in one entry, and creates missing offsets", async () => {
  await commit("g", ["clicks~1"], 7);
  expect(await offsetsOf("g")).toEqual([null, 7, null]);
  await cluster.advance(10_000);
  const time = new Date(leader().replica.nowMs() - 5000).toISOString();
  await fill(5);
  const reset = async (to: string) => run("groups", "reset", "g", "--topic", "clicks", "--to", to);
  const index = leader().replica.appliedIndex;
  expect((await reset(time)).rows).toContainEqual(["1", "7", "60", "5"]);
  expect(leader().replica.appliedIndex).toBe(index + 1);
  expect(await offsetsOf("g")).toEqual([60, 60, 60]);
  expect((await reset("2999-01-01")).complaints.join()).toContain("a future time");
  const beyond = { name: "g", log: "clicks", to: Number.MAX_SAFE_INTEGER };
  await expect(done(leader().call("resetGroup", beyond, anybody))).rejects.toThrow("a future time");
  expect(await offsetsOf("g")).toEqual([60, 60, 60]);
  // The caller's clock may be ahead.
  await reset(new Date(cluster.clock.wallNow() + 5000).toISOString());
  expect(await offsetsOf("g")).toEqual([65, 65, 65]);
  await reset("earliest");
  await reset("latest");
  expect(await offsetsOf("g")).toEqual([65, 65, 65]);
  await reset("1960-01-01");
  await done(leader().topics.trim(leader().topics.logOf("clicks", 2) ?? 0, 20));
  expect(await json("groups")).toMatchObject([{ lag: 175, deleted: 20 }]);
  expect(await findings()).toEqual([
    `unread-deleted: Retention has deleted 20 records that the group "g" hadn't reached.`,
  ]);
  await reset("earliest");
  expect(await offsetsOf("g")).toEqual([0, 0, 20]);
  const other = await run("groups", "reset", "typo", "--topic", "clicks", "--to", "1960-01-01");
  expect(other.printed).toContain('created offsets for "typo"');
});

test("a cursor's move says where it was, and the node refuses a future time", async () => {
  await commit("g", ["clicks~1"], 7);
  const set = async (...words: string[]) => run("cursors", "set", "g", ...words, "--log=clicks~1");
  expect((await set("9")).printed).toBe("g is at offset 9; it was at 7\n");
  expect((await set("1960-01-01", "--reset")).printed).toBe("g is at offset 0; it was at 9\n");
  expect((await set("2999-01-01")).complaints.join()).toContain("in the future");
  for (const offset of ["2999-01-01T00:00:00Z", "soon"]) {
    const put = { type: "put", log: "clicks~1", name: "g", offset, reset: true } as const;
    const refusal = { code: "invalid-request" };
    await expect(done(follower().call("changeCursor", put, anybody))).rejects.toMatchObject(
      refusal,
    );
  }
  expect(await offsetsOf("g")).toEqual([null, 0, null]);
});

test("a group's cursor that moves to an early time gets the log's real start", async () => {
  await commit("g", ["clicks~1"], 30);
  await done(leader().topics.trim(leader().topics.logOf("clicks", 1) ?? 0, 20));
  await run("cursors", "set", "g", "1960-01-01", "--reset", "--log=clicks~1");
  expect(await offsetsOf("g")).toEqual([null, 20, null]);
});

test("explain names a group that is stuck in one partition", async () => {
  await commit("g", partitions.slice(0, 1), 59);
  await commit("g", partitions.slice(1), 60);
  await cluster.skip(61_000);
  expect(await findings()).toEqual([expect.stringMatching(/^reader-behind: .* the group "g"/)]);
});

test("a reset changes nothing while a reader has claimed one of the cursors", async () => {
  await commit("g");
  const claim = { type: "claim", log: "clicks~2", name: "g", holder: "me" } as const;
  await done(leader().call("changeCursor", claim, anybody));
  const { complaints } = await run("groups", "reset", "g", "--topic", "clicks", "--to", "latest");
  expect(complaints.join()).toContain("claimed the group's cursor in clicks~2");
  expect(await offsetsOf("g")).toEqual([0, 0, 0]);
});

test.each([
  "groups reset g --topic clicks",
  "groups reset g --to latest",
  "groups reset g --topic clicks --to 5",
  "groups show",
  "groups show g --to latest",
  "topics delete clicks",
])("%s is wrong usage", async (line) => {
  expect((await run(...line.split(" "))).code).toBe(exitCodes.usage);
});

test("a caller sees only its own topics and their groups, even through a relay", async () => {
  await run("logs", "create", "shop");
  await commit("both", [...partitions, "shop"]);
  await commit("foreign");
  const shop = { scope: new LogScope([{ shown: "The shop", logs: ["shop"] }]) };
  const { call } = follower();
  expect((await done(call("listTopics", {}, shop))).topics).toMatchObject([{ name: "shop" }]);
  expect((await done(call("listGroups", {}, shop))).groups).toMatchObject([
    { name: "both", lag: 0, topics: [{ topic: "shop" }] },
  ]);
  const both = await done(call("findGroup", { name: "both" }, shop));
  expect(both.partitions).toMatchObject([{ log: "shop" }]);
  await expect(done(call("findGroup", { name: "foreign" }, shop))).rejects.toMatchObject({
    code: "unknown-cursor",
  });
});

test("thousands of groups come in pages, each group once", async () => {
  const names = Array.from({ length: 2100 }, (_, at) => `group ${at}`);
  const { groups } = leader().cursors;
  const offsets = [{ log: "clicks", offset: 0, note: "" }];
  const terms = { canMoveAny: true, allow: () => 0 };
  await done(Promise.all(names.map(async (name) => groups.commit(name, offsets, terms))));
  const page = await done(follower().call("listGroups", {}, anybody));
  expect(page.groups).toHaveLength(1000);
  const listed: GroupSummary[] = [...page.groups];
  for (let after = page.next; after !== null;) {
    const more = await done(follower().call("listGroups", { after }, anybody));
    listed.push(...more.groups);
    after = more.next;
  }
  expect(listed.map(({ name }) => name)).toEqual(names.sort());
  const topics = await done(follower().call("listTopics", { limit: 1 }, anybody));
  expect(topics).toMatchObject({ topics: [{ name: "clicks" }], next: "clicks" });
});

test("without a Kafka port, stored members count until their sessions would end", async () => {
  const member = {
    ...{ group: "g", id: "m", instanceId: null, clientId: "c", clientHost: "h", protocols: [] },
    ...{ sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 1, topics: ["clicks"], isUnlimited: true },
    assignment: "",
  };
  const row = { group: "g", generation: 1, isStable: true, protocolType: "consumer" };
  const stored = { ...row, protocol: "range", leaderId: "m", memberIds: ["m"], members: [member] };
  await done(leader().cursors.groups.members.save(stored, 0));
  const reset = async () => run("groups", "reset", "g", "--topic", "clicks", "--to", "latest");
  expect(await json("groups")).toMatchObject([{ state: "stable", memberCount: 1 }]);
  expect((await reset()).complaints.join()).toMatch(/has members.*groups show to see/);
  await cluster.advance(61_000);
  expect((await reset()).code).toBe(exitCodes.done);
  expect(leader().replica.state.groups.all()).toEqual([]);
});

test.each([
  ["logs", "proglog topics"],
  ["logs set clicks --keys", "all 3 partitions"],
  ["logs delete clicks", "all 3 partitions"],
])("%s says which partitions it covers", async (line, note) => {
  const { code, complaints } = await run(...line.split(" "));
  expect({ code, complaints }).toEqual({ code: 0, complaints: [expect.stringContaining(note)] });
});

test("a queue on the first partition is named until every partition has it", async () => {
  const partial = async () => (await findings()).filter((one) => one.startsWith("queue-on-"));
  for (const log of openingNames) {
    await run("queues", "set", "q", "--log", log);
    const count = log === "clicks~2" ? 0 : 1;
    expect(await partial()).toEqual(Array(count).fill(expect.stringContaining("queue clicks/q")));
    expect((await run("queues")).complaints).toHaveLength(count);
  }
});

test.each(["cursors", "cursors set c 0", "queues set q", "schedules set s x --every 1h"])(
  "%s needs the name of a partition",
  async (line) => {
    expect(await run(...line.split(" "), "--log=clicks")).toMatchObject({
      code: exitCodes.couldNot,
      complaints: [expect.stringContaining("from clicks~0 to clicks~2")],
    });
    expect((await run(...line.split(" "), "--log=clicks~0")).code).toBe(exitCodes.done);
  },
);

test("a description has the queues of the first partition under its own name", async () => {
  await run("queues", "set", "q", "--log=clicks~0");
  await run("schedules", "set", "s", "x", "--every=1h", "--log=clicks~0");
  const { logs } = JSON.parse((await run("describe", "--json")).printed) as { logs: object };
  expect(logs).toMatchObject({ "clicks~0": { queues: { q: {} }, schedules: { s: {} } } });
  expect(logs).not.toHaveProperty("clicks.queues");
});
