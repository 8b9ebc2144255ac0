/** Unary calls over gRPC: which are tried again, where, and for how long. */
import { expect, test } from "vitest";

import type { Client } from "../../../../src/client/client.ts";
import type { CallLimits } from "../../../../src/client/grpc/node-calls.ts";
import { present } from "../../../../src/common/assert.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import type { LogDescription } from "../../../../src/common/api/log-description.ts";
import { turns } from "../manual-clock.ts";
import { refusal } from "./fake-cluster.ts";
import { leaderIs, ManualNodes, watch } from "./manual-nodes.ts";

/** The calls with which a client finds the log that it deletes. */
const findsLog = {
  findLog: async ({ log }: { log: string }) =>
    Promise.resolve({ id: log === "a" ? 1 : 0 } as LogDescription),
  read: async () => Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: 0 } })),
};

/** Nodes that fail the calls with these errors in turn, and then keep failing with the last one. */
function failingWith(...errors: readonly ProglogError[]) {
  const nodes = new ManualNodes();
  const tries: { address: string; timeoutMs: number }[] = [];
  nodes.calls = (address) => {
    const fail = async (...given: readonly unknown[]): Promise<never> => {
      const error = present(errors[tries.length] ?? errors.at(-1), "there is an error");
      tries.push({ address, timeoutMs: (given.at(-1) as CallLimits).timeoutMs });
      // A client that never pauses would otherwise keep the test from ending.
      return Promise.reject(tries.length > 500 ? new Error("too many tries") : error);
    };
    // A deletion first looks up its cursor's id.
    const findCursor = async (...given: unknown[]): Promise<never> =>
      Reflect.get(Object(given[0]) as object, "name") === "known"
        ? ({ id: 1 } as never)
        : fail(...given);
    const reads = { listLogs: fail, findCursor, listCursors: fail, explain: fail };
    return {
      ...reads,
      ...findsLog,
      removeMember: fail,
      putLog: fail,
      deleteLog: fail,
      changeCursor: fail,
    };
  };
  return { nodes, tries, client: nodes.client() };
}

const changes: readonly (readonly [string, (client: Client) => Promise<unknown>])[] = [
  ["removeMember", async (client) => client.cluster.removeMember("m")],
  ["deleteLog", async (client) => client.deleteLog("a")],
  ["setCursor", async (client) => client.setCursor("c", 1)],
  ["deleteCursor", async (client) => client.deleteCursor("known")],
];

test.each(changes)(
  "%s gets all its time in one try, and isn't sent again if it may have been applied",
  async (_, change) => {
    const { nodes, tries, client } = failingWith(refusal("unavailable", { outcome: "unknown" }));
    const call = watch(change(client));
    await nodes.clock.advance(1000);
    expect(call.end).toMatchObject({ outcome: "unknown" });
    expect(tries).toEqual([{ address: "a:1", timeoutMs: 10_000 }]);
    expect(nodes.hold.count).toBe(0);
  },
);

test.each([
  ...(["not-leader", "no-leader", "no-quorum"] as const),
  ...(["cannot-confirm", "overloaded"] as const),
])("a change is tried again after %s, with pauses, and fails with it in the end", async (code) => {
  const { nodes, tries, client } = failingWith(refusal("no-leader"), refusal(code));
  const call = watch(client.deleteLog("a", { timeoutMs: 2000 }));
  await nodes.clock.advance(1999);
  expect(call.end).toBe("open");
  await nodes.clock.advance(1001);
  expect(call.end).toMatchObject({ code, outcome: refusal(code).outcome });
  expect(tries.length).toBeLessThan(20);
});

test("a change that the leader finds unsafe fails at once", async () => {
  const { tries, client } = failingWith(refusal("unsafe-change"));
  const call = watch(client.cluster.removeMember("m"));
  await turns();
  expect(call.end).toMatchObject({ code: "unsafe-change" });
  expect(tries).toHaveLength(1);
});

test("the creation of a log is repeated while a member is only silent", async () => {
  const { nodes, tries, client } = failingWith(refusal("unsafe-change"), refusal("too-many-logs"));
  const call = watch(client.createLog("a"));
  await nodes.clock.advance(2000);
  expect([call.end, tries.length]).toMatchObject([{ code: "too-many-logs" }, 2]);
});

test("a call of the cluster refuses options that it doesn't know", async () => {
  const { tries, client } = failingWith(refusal("unknown-member"));
  const call = watch(client.cluster.removeMember("m", { consistency: "local" } as object));
  await turns();
  expect([call.end, tries]).toMatchObject([{ code: "invalid-request" }, []]);
});

test("a change goes at once to the leader that a refusal names, although no list names it yet", async () => {
  const { nodes, tries, client } = failingWith(leaderIs("b:1"), refusal("unknown-log"));
  await client.status();
  nodes.leader = "";
  watch(client.deleteLog("a"));
  await turns();
  expect(tries.map(({ address }) => address)).toEqual(["a:1", "b:1"]);
});

test("a change goes to another node if the leader can't be reached", async () => {
  const { tries, client } = failingWith(refusal("unavailable"), refusal("unknown-log"));
  watch(client.deleteLog("a"));
  await turns();
  expect(tries.map(({ address }) => address === "a:1")).toEqual([true, false]);
});

test("the tries of a question start short and grow, but never outlast the call", async () => {
  const { nodes, tries, client } = failingWith(refusal("no-leader"));
  watch(client.logs({ timeoutMs: 9000 }));
  await nodes.clock.advance(10_000);
  const limitsMs = tries.splice(0).map(({ timeoutMs }) => timeoutMs);
  expect(limitsMs.slice(0, 5)).toEqual([1000, 2000, 4000, 8000, 8000]);
  expect(limitsMs.at(-1)).toBeLessThanOrEqual(1000);
  // The node asks other members before it explains anything.
  watch(client.cluster.explain());
  await turns();
  expect(tries[0]?.timeoutMs).toBe(4000);
});

test("logs() reads all pages, and starts again without repeats if a page fails", async () => {
  const nodes = new ManualNodes();
  const names = ["a", "p1", "p2", "p3", "p4", "p5"];
  const places = { id: 1, startOffset: 0, endOffset: 0, bytes: 0 };
  const rest = { ...places, retentionBytes: 0, retentionMs: 0 };
  let pages = 0;
  nodes.calls = () => ({
    listLogs: async ({ prefix = "", after = "" }) => {
      pages += 1;
      if (pages === 2) throw refusal("unavailable");
      if (pages > 10) throw new Error("too many pages");
      const left = names.filter((name) => name.startsWith(prefix) && name > after);
      const logs = left.slice(0, 2).map((name) => ({ name, ...rest }));
      return Promise.resolve({ logs, hasMore: left.length > 2 });
    },
  });
  const logs = await nodes.client().logs({ prefix: "p" });
  expect(logs.map(({ name }) => name)).toEqual(names.slice(1));
});

test("status() fails if every node refuses the caller, and works once they accept it", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  nodes.calls = () => ({ status: async () => Promise.reject(refusal("unauthenticated")) });
  await expect(client.status()).rejects.toMatchObject({ code: "unauthenticated" });
  nodes.calls = () => ({});
  expect(await client.status()).toMatchObject({ leader: { id: "a:1" } });
  expect([nodes.hold.count, nodes.clock.timerCount]).toEqual([0, 0]);
});

test("close() ends in time even if the connections never close", async () => {
  const nodes = new ManualNodes();
  nodes.close = async () => new Promise<void>((resolve) => nodes.clock.setTimer(60_000, resolve));
  const closed = watch(nodes.client().close());
  await nodes.clock.advance(2000);
  const { end } = closed;
  await nodes.clock.advance(60_000);
  expect(end).toBeUndefined();
});

test.each(["cursor-taken", "permission-denied"] as const)(
  "a commit stays unknown if its repeat is refused with %s",
  async (code) => {
    const nodes = new ManualNodes();
    const errors = [refusal("outcome-unknown"), refusal(code)];
    const cursor = {
      id: 1,
      name: "c",
      offset: 0,
      lag: 1,
      holder: null,
      epoch: 0,
      log: "default",
      movedAt: "",
    };
    nodes.calls = () => ({
      findCursor: async () => Promise.resolve(cursor),
      changeCursor: async () => Promise.reject(present(errors.shift(), "there is an error")),
    });
    const first = nodes.client().consume({ cursor: "c", exclusive: false, follow: true }).next();
    await turns();
    await nodes.reads.give(0, ["a"]);
    const commit = watch(Promise.resolve((await first).value?.commit()));
    await nodes.clock.advance(1000);
    expect(commit.end).toMatchObject({ code, outcome: "unknown" });
  },
);

test.each<(client: Client) => Promise<unknown>>([
  async (client) => client.deleteLog("a", { timeoutMs: 3001 }),
  async (client) => client.read(0, { timeoutMs: 3001 }),
])("a pause between tries ends at the call's deadline (%#)", async (make) => {
  const nodes = new ManualNodes();
  const fail = async (): Promise<never> => Promise.reject(refusal("unavailable"));
  nodes.calls = () => ({ findLog: fail, read: fail });
  const call = watch(make(nodes.client()));
  await nodes.clock.advance(3001);
  expect(call.end).toMatchObject({ code: "unavailable" });
});
