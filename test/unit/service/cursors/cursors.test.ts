/** Cursors and claims over real replicas, and a pipe from one log to another. */
import { afterEach, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import type { ReplicaOptions } from "../../../../src/replica/options.ts";
import type { Replica } from "../../../../src/replica/replica.ts";
import type { CursorRequest } from "../../../../src/service/api.ts";
import { Cursors, claimMs } from "../../../../src/service/cursors/cursors.ts";
import { ReplicatedLogs } from "../../../../src/service/logs/replicated-logs.ts";
import type { PeerCalls } from "../../../../src/service/peer-calls.ts";
import { ReplicaNet, append, until } from "../../replica/replica-net.ts";
import { manualClock, settled } from "../../storage/simulated.ts";
import type { ManualClock } from "../../storage/simulated.ts";
import { anybody, servicesOf } from "../calls.ts";

let net: ReplicaNet;
const open: Cursors[] = [];

afterEach(async () => {
  for (const cursors of open.splice(0)) cursors.close();
  await net.close();
});

interface Node {
  readonly logs: ReplicatedLogs;
  readonly cursors: Cursors;
  readonly clock: ManualClock;
  readonly call: ReturnType<typeof servicesOf>["call"];
}

function logsOn(replica: Replica, id: string, peers: PeerCalls): ReplicatedLogs {
  return new ReplicatedLogs({
    random: systemRandom,
    replica,
    peers,
    clock: systemClock,
    nodeName: id,
    options: {
      recordBytesMax: 1000,
      appendBytesMax: 10_000,
      requestTimeoutMs: 5000,
      forwardsWrites: true,
    },
    retention: () => ({ retentionBytes: 0, retentionMs: 0 }),
    logsMax: 10,
    onDamage: () => undefined,
  });
}

/** Its timers fire on time. A jump would count as a stall of the leader, which ends no lease. */
function steadyClock(): ManualClock {
  const clock = manualClock();
  const jump = clock.advance.bind(clock);
  clock.advance = (ms) => {
    for (let leftMs = ms; leftMs > 0; leftMs -= 1) jump(Math.min(1, leftMs));
  };
  return clock;
}

async function cluster(
  count: number,
  { claimMs: lastsMs, ...options }: Partial<ReplicaOptions> & { claimMs?: number | undefined } = {},
): Promise<Node[]> {
  net = new ReplicaNet(count, 5, options);
  await net.startVoters();
  const nodes: Node[] = [];
  const peers = {
    async call(rpcAddr, name, request, terms) {
      const node = nodes[net.members.findIndex((member) => member.rpcAddr === rpcAddr)];
      if (node === undefined) throw new ProglogError("unavailable", "There is no such node.");
      return node.call(name, request, { ...anybody, ...terms });
    },
  } as PeerCalls;
  for (const { id } of net.members) {
    const replica = net.replica(id);
    const logs = logsOn(replica, id, peers);
    const clock = steadyClock();
    const cursors = new Cursors({ replica, logs, clock, claimMs: lastsMs });
    open.push(cursors);
    nodes.push({
      logs,
      cursors,
      clock,
      call: servicesOf({ replica, peers }, { logs, cursors }).call,
    });
  }
  return nodes;
}

function recordsOf(...texts: string[]): { readonly records: Buffer } {
  return { records: encodeRecords(texts.map((text) => ({ value: Buffer.from(text) }))) };
}

type CursorRef = Pick<CursorRequest, "log" | "name">;

const billing = { log: "default", name: "billing" } as const;

test("a cursor moves forward on any node, and back only with reset", async () => {
  const [first, second] = await cluster(3);
  if (first === undefined || second === undefined) throw new Error("there are three nodes");
  await first.logs.default.produce(recordsOf("a", "b", "c", "d"));
  const put = async (offset: number, reset = false) =>
    (await second.call("changeCursor", { ...billing, type: "put", offset, reset }, anybody)).offset;
  expect(await put(2)).toBe(2);
  expect(await put(1)).toBe(2);
  expect(await put(4)).toBe(4);
  expect(await put(1, true)).toBe(1);
  await expect(put(5)).rejects.toMatchObject({ code: "invalid-request" });
  expect(await second.cursors.find("default", "billing")).toMatchObject({ offset: 1, lag: 3 });
  await second.call("putLog", { log: "orders", settings: {} }, anybody);
  await second.call(
    "changeCursor",
    { log: "orders", name: "billing", type: "put", offset: 0 },
    anybody,
  );
  expect(await first.cursors.list("default")).toMatchObject([{ ...billing, offset: 1 }]);
  expect(await first.cursors.list("orders")).toMatchObject([{ log: "orders", lag: 0 }]);
  await second.call("changeCursor", { ...billing, type: "delete" }, anybody);
  await expect(first.cursors.find("default", "billing")).rejects.toMatchObject({
    code: "unknown-cursor",
  });
});

test.each([
  [
    [1, 3],
    [1, 3],
  ],
  [
    [3, 1],
    [3, 3],
  ],
  [
    [2, 2],
    [2, 2],
  ],
])(
  "two readers that create a cursor together, at offsets %j, leave it at the higher one",
  async (offsets, answers) => {
    const [node] = await cluster(1);
    if (node === undefined) throw new Error("there is a node");
    const { cursors, logs } = node;
    await logs.default.produce(recordsOf("a", "b", "c"));
    const puts = offsets.map(async (offset) => cursors.change({ ...billing, type: "put", offset }));
    expect((await Promise.all(puts)).map(({ offset }) => offset)).toEqual(answers);
    expect(await cursors.find("default", "billing")).toMatchObject({
      offset: Math.max(...offsets),
    });
  },
);

test("one holder at a time moves a cursor; others wait in line", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs, clock } = node;
  await logs.default.produce(recordsOf("a", "b", "c"));
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = (holder: string, waitMs = 0, epoch?: number) =>
    cursors.change({ ...billing, type: "claim", holder, waitMs, epoch });
  const first = await claim("one");
  expect(first).toMatchObject({ holder: "one", epoch: 1 });
  await expect(claim("two")).rejects.toMatchObject({
    code: "cursor-taken",
    fields: { holder: "one" },
  });
  const commit = { ...billing, type: "put", id: first.id, offset: 1 } as const;
  await expect(cursors.change(commit)).rejects.toMatchObject({ code: "cursor-taken" });
  await cursors.change({ ...commit, epoch: 1 });
  const order: string[] = [];
  const waiting = ["two", "three"].map(async (holder) => {
    const { epoch } = await claim(holder, 10 * claimMs);
    order.push(holder);
    return epoch;
  });
  // A claim that doesn't wait is refused, and doesn't change who is next.
  await expect(claim("four")).rejects.toMatchObject({ code: "cursor-taken" });
  // While it renews its claim, the holder stays.
  for (let at = 0; at < 5; at += 1) {
    clock.advance(claimMs / 2);
    await claim("one", 0, 1);
  }
  expect(order).toEqual([]);
  // Once the holder stops renewing its claim, the next in line gets the cursor.
  for (let at = 0; at < 40 && order.length === 0; at += 1) {
    clock.advance(1000);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  expect(order).toEqual(["two"]);
  expect(await waiting[0]).toBe(3);
  await expect(
    cursors.change({ ...billing, type: "put", offset: 2, epoch: 1 }),
  ).rejects.toMatchObject({ code: "cursor-taken", fields: { holder: "two" } });
  await cursors.change({ ...billing, type: "release", epoch: 3 });
  await Promise.all(waiting);
  expect(order).toEqual(["two", "three"]);
});

test("a claim lasts for its lease, and the next in line gets the cursor when that is over", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, clock } = node;
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = { ...billing, type: "claim", holder: "one", leaseMs: 1500 } as const;
  for (const leaseMs of [999, 30_001]) {
    await expect(cursors.change({ ...claim, leaseMs })).rejects.toMatchObject({
      code: "invalid-request",
    });
  }
  const { epoch } = await cursors.change(claim);
  const next = cursors.change({ ...claim, holder: "two", waitMs: claimMs });
  await settled();
  clock.advance(1500);
  await cursors.change({ ...claim, epoch });
  for (const ms of [500, 500, 500]) clock.advance(ms);
  expect(await cursors.find("default", "billing")).toMatchObject({ holder: "one" });
  clock.advance(1);
  expect(await next).toMatchObject({ holder: "two" });
});

test("a new leader knows the lease of a claim, and only adds time to find the leader", async () => {
  const [first, second] = await cluster(3);
  if (first === undefined || second === undefined) throw new Error("there are three nodes");
  const [former, leader] = [net.replica("n1"), net.replica("n2")];
  await first.cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = { ...billing, type: "claim", holder: "one", leaseMs: 2000 } as const;
  await first.cursors.change(claim);
  await former.transfer(leader.status().id);
  await until(() => (leader.isLeader ? true : undefined));
  const next = second.cursors.change({ ...claim, holder: "two", waitMs: claimMs });
  await settled();
  second.clock.advance(7000);
  expect(await second.cursors.find("default", "billing")).toMatchObject({ holder: "one" });
  second.clock.advance(1);
  expect(await next).toMatchObject({ holder: "two" });
});

test("a renewal has the lease of its claim, and a later claim doesn't", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, clock } = node;
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = { ...billing, type: "claim", holder: "one" } as const;
  const { epoch } = await cursors.change({ ...claim, leaseMs: 2000 });
  await expect(cursors.change({ ...claim, epoch, leaseMs: 2001 })).rejects.toMatchObject({
    code: "invalid-request",
  });
  await cursors.change({ ...claim, epoch });
  clock.advance(2001);
  const next = await cursors.change({ ...claim, holder: "two", waitMs: 1 });
  await cursors.change({ ...claim, holder: "two", epoch: next.epoch });
  clock.advance(claimMs);
  expect(await cursors.find("default", "billing")).toMatchObject({ holder: "two" });
});

test("a holder that was silent for too long can't commit or append any more", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs, clock } = node;
  await logs.put("out", {});
  await logs.default.produce(recordsOf("a", "b", "c"));
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const { id, epoch } = await cursors.change({ ...billing, type: "claim", holder: "paused" });
  const appendAs = async (from: number, to: number, text: string): Promise<unknown> => {
    const cursor = { ...billing, id, from, to, epoch };
    return logs.records(1).produce({ ...recordsOf(text), cursor });
  };
  await appendAs(0, 1, "before the pause");
  const waiting = cursors.change({
    ...billing,
    type: "claim",
    holder: "next",
    waitMs: 2 * claimMs,
  });
  for (let at = 0; at < 32; at += 1) {
    clock.advance(1000);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
  const next = await waiting;
  expect(next).toMatchObject({ holder: "next", offset: 1 });

  const fenced = { code: "cursor-taken", fields: { holder: "next" } };
  await expect(appendAs(1, 2, "after the pause")).rejects.toMatchObject({
    ...fenced,
    outcome: "not_applied",
  });
  const commit = { ...billing, id, type: "put", offset: 2, epoch } as const;
  await expect(cursors.change(commit)).rejects.toMatchObject(fenced);
  const renewal = { ...billing, id, type: "claim", holder: "paused", epoch } as const;
  await expect(cursors.change(renewal)).rejects.toMatchObject(fenced);
  expect(await cursors.find("default", "billing")).toMatchObject({ holder: "next", offset: 1 });
  const page = await logs.records(1).list({ from: { kind: "earliest" }, limit: 9, bytesMax: 1e6 });
  expect(page.records.map(({ value }) => value.toString())).toEqual(["before the pause"]);
});

test("a free cursor goes to whoever has waited longest, not to a newer caller", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors } = node;
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = async (holder: string) =>
    cursors.change({ ...billing, type: "claim", holder, waitMs: claimMs });
  let { epoch } = await claim("first");
  for (let turns = 0; turns < 30; turns += 1) {
    const older = claim("older");
    await settled(1);
    const released = cursors.change({ ...billing, type: "release", epoch });
    await settled(turns % 6);
    for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
    const newer = claim("newer");
    await released;
    const held = await older;
    expect(held, `after ${String(turns)} turns`).toMatchObject({ epoch: epoch + 2 });
    await cursors.change({ ...billing, type: "release", epoch: held.epoch });
    ({ epoch } = await newer);
  }
});

test("a claim waits for five minutes at most, and leaves no timer and no listener", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, clock } = node;
  const replica = net.replica("n1");
  let listenerCount = 0;
  const counted =
    <Rest extends unknown[]>(subscribe: (listener: () => void, ...rest: Rest) => () => unknown) =>
    (...given: [listener: () => void, ...rest: Rest]) => {
      const end = subscribe(...given);
      listenerCount += 1;
      return () => {
        listenerCount -= 1;
        end();
      };
    };
  replica.onChange = counted(replica.onChange.bind(replica));
  replica.onApplied = counted(replica.onApplied.bind(replica));
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const { epoch } = await cursors.change({ ...billing, type: "claim", holder: "one" });
  const before = listenerCount;
  const timerCount = clock.pendingCount;
  // A platform timer that is set for more than 24 days fires at once.
  const claim = { ...billing, type: "claim", holder: "two", waitMs: 2 ** 32 } as const;
  let end: unknown;
  cursors.change(claim).catch((error: unknown) => (end = error));
  await settled();
  expect(listenerCount).toBeGreaterThan(before);
  for (let passedMs = 0; passedMs < 300_000; passedMs += claimMs / 2) {
    expect(end).toBeUndefined();
    clock.advance(claimMs / 2);
    await cursors.change({ ...billing, type: "claim", holder: "one", epoch });
    await settled();
  }
  expect(end).toMatchObject({ code: "cursor-taken", fields: { holder: "one" } });
  expect([listenerCount, clock.pendingCount]).toEqual([before, timerCount]);
});

test("if an entry is refused, all callers whose changes it has are told", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  await node.cursors.change({ ...billing, type: "put", offset: 0 });
  net.replica("n1").change = async () => {
    throw new ProglogError("overloaded", "Too much is waiting.");
  };
  const puts = [1, 2, 3].map(async () =>
    node.cursors.change({ ...billing, type: "put", offset: 0 }),
  );
  for (const end of await Promise.allSettled(puts)) {
    expect(end).toMatchObject({ reason: { code: "overloaded" } });
  }
});

test("a caller that leaves a follower loses its place in the leader's line", async () => {
  const [first, second] = await cluster(3);
  if (first === undefined || second === undefined) throw new Error("there are three nodes");
  await first.cursors.change({ ...billing, type: "put", offset: 0 });
  const { epoch } = await first.cursors.change({ ...billing, type: "claim", holder: "one" });
  const leaving = new AbortController();
  const claim = { ...billing, type: "claim", waitMs: 10 * claimMs } as const;
  const left = second.call(
    "changeCursor",
    { ...claim, holder: "two" },
    { ...anybody, signal: leaving.signal },
  );
  const hasLeft = expect(left).rejects.toThrow("the caller has gone");
  await settled();
  const next = second.call("changeCursor", { ...claim, holder: "three" }, anybody);
  await settled();
  leaving.abort(new Error("the caller has gone"));
  await first.cursors.change({ ...billing, type: "release", epoch });
  await hasLeft;
  expect(await next).toMatchObject({ holder: "three", epoch: epoch + 2 });
});

test("a change of a cursor never fails as an internal error because its log is deleted meanwhile", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs } = node;
  for (let turns = 0; turns < 20; turns += 1) {
    await logs.put("orders", {});
    const place = { log: "orders", name: "billing" };
    await cursors.change({ ...place, type: "put", offset: 0 });
    const deleted = logs.delete("orders");
    await settled(turns % 5);
    for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
    const changes = [
      cursors.change({ ...place, type: "claim", holder: "one" }),
      cursors.change({ ...place, type: "put", offset: 0 }),
      cursors.find("orders", "billing"),
      cursors.list("orders"),
    ];
    for (const end of await Promise.allSettled(changes)) {
      if (end.status === "fulfilled") continue;
      expect(end.reason).toMatchObject({ code: expect.stringMatching(/^unknown-/) as string });
    }
    await deleted;
  }
});

test("after it is closed, nothing watches the holders", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  await node.cursors.change({ ...billing, type: "put", offset: 0 });
  await node.cursors.change({ ...billing, type: "claim", holder: "one" });
  expect(node.clock.pendingCount).toBe(1);
  node.cursors.close();
  expect(node.clock.pendingCount).toBe(0);
  const member = { id: "new", name: "new", rpcAddr: "new:1", httpAddr: "new:2" };
  await net.replica("n1").changeConfiguration({ type: "addLearner", member });
  expect(node.clock.pendingCount).toBe(0);
});

test("waiting claims fail when their node loses leadership", async () => {
  const [first] = await cluster(3);
  if (first === undefined) throw new Error("there are three nodes");
  await first.logs.default.produce(recordsOf("a"));
  await first.cursors.change({ ...billing, type: "put", offset: 0 });
  await first.cursors.change({ ...billing, type: "claim", holder: "one" });
  const waiting = ["two", "three"].map(async (holder) =>
    first.cursors.change({ ...billing, type: "claim", holder, waitMs: 10 * claimMs }),
  );
  const endings = Promise.allSettled(waiting);
  await settled();
  net.cut("n1");
  // The node's clock stands still, so these claims can't have timed out.
  for (const end of await endings) {
    const code = expect.stringMatching(/^no-(leader|quorum)$/) as string;
    expect(end).toMatchObject({ status: "rejected", reason: { code } });
  }
});

test.each([
  [
    "the cursor",
    async ({ cursors }: Node, place: CursorRef) => cursors.change({ ...place, type: "delete" }),
  ],
  ["its log", async ({ logs }: Node, { log }: CursorRef) => logs.delete(log)],
])("claims that wait for a cursor end as soon as %s is deleted", async (_, remove) => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs, clock } = node;
  await logs.put("orders", {});
  const place = { log: "orders", name: "billing" };
  await cursors.change({ ...place, type: "put", offset: 0 });
  await cursors.change({ ...place, type: "claim", holder: "one" });
  const waiting = ["two", "three"].map(async (holder) =>
    cursors.change({ ...place, type: "claim", holder, waitMs: claimMs }),
  );
  const endings = Promise.allSettled(waiting);
  await settled();
  await remove(node, place);
  // If they still waited, they would now be told that the cursor is taken.
  await settled();
  clock.advance(claimMs);
  for (const end of await endings) {
    expect(end).toMatchObject({ status: "rejected", reason: { code: "unknown-cursor" } });
  }
});

test("a holder that renews its claim keeps it through all changes of leader", async () => {
  const nodes = await cluster(3);
  const [first] = nodes;
  if (first === undefined) throw new Error("there are three nodes");
  const { cursors, logs } = first;
  await logs.default.produce(recordsOf("a"));
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const { epoch } = await cursors.change({ ...billing, type: "claim", holder: "one" });
  for (const [from, to] of [
    [0, 1],
    [1, 0],
    [0, 1],
  ] as const) {
    const [former, next] = [from, to].map((at) => net.replica(`n${String(at + 1)}`));
    await former?.transfer(next?.status().id);
    await until(() => (next?.isLeader === true ? true : undefined));
    // Since the last renewal, less time has passed than a claim lasts.
    for (const { clock } of nodes) clock.advance(0.6 * claimMs);
    const renewal = nodes[to]?.cursors.change({ ...billing, type: "claim", holder: "one", epoch });
    expect(await renewal).toMatchObject({ holder: "one", epoch });
  }
});

test.each([undefined, 10_000, 90_000])(
  "each claim lasts its full time and no longer, however long its node has led (%s ms)",
  async (given) => {
    const [node] = await cluster(1, { claimMs: given });
    if (node === undefined) throw new Error("there is a node");
    const lastsMs = given ?? claimMs;
    const { cursors, clock } = node;
    await cursors.change({ ...billing, type: "put", offset: 0 });
    let renewLapsed: (() => Promise<unknown>) | undefined;
    for (const holder of ["one", "two"]) {
      const { epoch } = await cursors.change({ ...billing, type: "claim", holder });
      if (renewLapsed) await expect(renewLapsed()).rejects.toMatchObject({ code: "cursor-taken" });
      const renew = async () => cursors.change({ ...billing, type: "claim", holder, epoch });
      for (let round = 0; round < 3; round += 1) {
        clock.advance(0.9 * lastsMs);
        expect(await renew()).toMatchObject({ holder, epoch });
      }
      clock.advance(1.1 * lastsMs);
      renewLapsed = renew;
      await until(() =>
        net.replica("n1").state.cursors.rows()[0]?.holder === "" ? true : undefined,
      );
    }
  },
);

test("a node that has just become leader again accepts requests that depend on entries it hasn't applied yet", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  await node.logs.put("out", {});
  await node.logs.put("default", { keys: true });
  await node.logs.default.produce(recordsOf("a"));
  await node.cursors.change({ ...billing, type: "put", offset: 0 });
  const { epoch } = await node.cursors.change({ ...billing, type: "claim", holder: "one" });
  net.crash("n1");
  const replica = await net.start("n1");
  const peers = {} as PeerCalls;
  const logs = logsOn(replica, "n1", peers);
  const cursors = new Cursors({ replica, logs, clock: node.clock });
  open.push(cursors);
  const results = await new Promise<unknown[]>((resolve, reject) => {
    const end = replica.onChange(() => {
      if (!replica.isLeader) return;
      end();
      // At this moment, the node hasn't applied any of these entries yet.
      expect([replica.logs.has(1), replica.state.cursors.size]).toEqual([false, 0]);
      expect(replica.state.logTable.defaultRetention?.keys).toBeUndefined();
      const renewal = cursors.change({ ...billing, type: "claim", holder: "one", epoch });
      const move = { ...billing, from: 0, to: 1, epoch };
      const append = logs.default.produce({ ...recordsOf("b"), cursor: move });
      const ifUnchanged = [{ key: "k", lastOffset: null }];
      const conditional = logs.default.produce({ ...recordsOf("c"), ifUnchanged });
      const other = logs.records(1).produce(recordsOf("d"));
      Promise.all([renewal, append, conditional, other]).then(resolve, reject);
    });
  });
  const offsets = [{ offset: 1 }, { offset: 2 }, { offset: 0 }];
  expect(results).toMatchObject([{ holder: "one", epoch }, ...offsets]);
});

test("a node that has just become leader again refuses a reader that has lost its claim", async () => {
  const [node] = await cluster(1, { checkpointBytes: 1000 });
  if (node === undefined) throw new Error("there is a node");
  await node.cursors.change({ ...billing, type: "put", offset: 0 });
  const { epoch } = await node.cursors.change({ ...billing, type: "claim", holder: "one" });
  const claimed = net.replica("n1").appliedIndex;
  await node.logs.default.produce(recordsOf("x".repeat(900), "x".repeat(900)));
  await until(() => ((net.checkpoint("n1")?.appliedIndex ?? 0) > claimed ? true : undefined));
  await node.cursors.change({ ...billing, type: "release", epoch });
  await node.cursors.change({ ...billing, type: "claim", holder: "two" });
  net.crash("n1");
  const replica = await net.start("n1");
  const peers = {} as PeerCalls;
  const cursors = new Cursors({
    replica,
    clock: node.clock,
    logs: logsOn(replica, "n1", peers),
  });
  open.push(cursors);
  const renewal = new Promise<unknown>((resolve, reject) => {
    const end = replica.onChange(() => {
      if (!replica.isLeader) return;
      end();
      // At this moment, the node only knows the first claim.
      expect(replica.state.cursors.rows()).toMatchObject([{ holder: "one", epoch }]);
      cursors.change({ ...billing, type: "claim", holder: "one", epoch }).then(resolve, reject);
    });
  });
  await expect(renewal).rejects.toMatchObject({ code: "cursor-taken", fields: { holder: "two" } });
});

test("a claim stays in force if it's renewed while its lapse is being written", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, clock } = node;
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = { ...billing, type: "claim", holder: "one", leaseMs: 1000 } as const;
  const { epoch } = await cursors.change(claim);
  clock.advance(1000);
  clock.advance(1);
  await cursors.change({ ...claim, epoch });
  // This entry follows the lapse.
  await cursors.change({ ...billing, name: "other", type: "put", offset: 0 });
  expect(await cursors.find("default", "billing")).toMatchObject({ holder: "one", epoch });
});

test("two renewals at once both resume a claim that has just lapsed", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, clock } = node;
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const claim = { ...billing, type: "claim", holder: "one", leaseMs: 1000 } as const;
  const { epoch } = await cursors.change(claim);
  clock.advance(1000);
  clock.advance(1);
  await until(() => net.replica("n1").state.cursors.rows()[0]?.isLapsed);
  const renew = async () => cursors.change({ ...claim, epoch });
  const held = { holder: "one", epoch };
  expect(await Promise.all([renew(), renew()])).toMatchObject([held, held]);
});

test("a node that is behind finds a cursor where it stands now", async () => {
  const [first, second] = await cluster(3);
  if (first === undefined || second === undefined) throw new Error("there are three nodes");
  await first.logs.default.produce(recordsOf("a", "b"));
  await first.cursors.change({ ...billing, type: "put", offset: 0 });
  expect(await second.cursors.find("default", "billing")).toMatchObject({ offset: 0 });
  // The node still hears its leader.
  net.passes = ({ to, ...message }) =>
    to !== "n2" || message.type !== "appendRequest" || message.entries.length === 0;
  await first.cursors.change({ ...billing, type: "put", offset: 2 });
  net.passes = () => true;
  expect(await second.cursors.find("default", "billing")).toMatchObject({ offset: 2 });
});

test("10 000 cursors that move in one turn share entries of 2000 changes", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs } = node;
  const replica = net.replica("n1");
  await logs.default.produce(recordsOf("a", "b"));
  const names = Array.from({ length: 10_000 }, (_, at) => `cursor-${String(at)}`);
  const put = async (offset: number): Promise<void> => {
    const calls = names.map(async (name) =>
      cursors.change({ log: "default", name, type: "put", offset }),
    );
    await Promise.all(calls);
  };
  await put(0);
  const before = replica.appliedIndex;
  for (const offset of [1, 2]) await put(offset);
  expect(replica.appliedIndex - before).toBe(2 * 5);
  expect(replica.state.cursors.rows().filter(({ offset }) => offset === 2)).toHaveLength(10_000);
  const more = cursors.change({ log: "default", name: "one-more", type: "put", offset: 0 });
  await expect(more).rejects.toMatchObject({ code: "overloaded" });
});

test("a pipe that moves its cursor with each append has every output once, in order", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { logs, cursors } = node;
  await logs.put("in", {});
  await logs.put("out", {});
  const [input, output] = [logs.records(1), logs.records(2)];
  for (let at = 0; at < 60; at += 1) await input.produce(recordsOf(String(at)));
  const place = { log: "in", name: "pipe" } as const;
  await cursors.change({ ...place, type: "put", offset: 0 });
  /** Copies records until it is stopped at some point, as a killed program would be. */
  const run = async (steps: number): Promise<void> => {
    for (let step = 0; step < steps; step += 1) {
      const { offset, lag } = await cursors.find("in", "pipe");
      if (lag === 0) return;
      const record = await input.read(offset);
      const cursor = { ...place, from: offset, to: offset + 1 };
      const copy = { ...recordsOf(`copy ${record.value.toString()}`), cursor };
      const [one, two] = await Promise.allSettled([output.produce(copy), output.produce(copy)]);
      // Of two equal appends, one fails because the other has moved the cursor.
      expect([one.status, two.status].sort()).toEqual(["fulfilled", "rejected"]);
      const lost = one.status === "rejected" ? one : two;
      expect((lost as PromiseRejectedResult).reason).toMatchObject({
        code: "cursor-moved",
        outcome: "not_applied",
        fields: { offset: offset + 1 },
      });
    }
  };
  for (let round = 0; round < 30; round += 1) await run(1 + (round % 5));
  const page = await output.list({ from: { kind: "earliest" }, limit: 1000, bytesMax: 1e6 });
  expect(page.records.map(({ value }) => value.toString())).toEqual(
    Array.from({ length: 60 }, (_, at) => `copy ${String(at)}`),
  );
});

test("cursors are the same on all nodes after all of them restart, and on a new node", async () => {
  const nodes = await cluster(3, { checkpointBytes: 20_000, keepBytes: 1000 });
  const [first] = nodes;
  if (first === undefined) throw new Error("there are three nodes");
  const { logs, cursors } = first;
  await logs.put("orders", {});
  await logs.records(1).produce(recordsOf("a", "b", "c"));
  for (const name of ["moved", "claimed", "released", "deleted", "stepped"]) {
    await cursors.change({ log: "orders", name, type: "put", offset: 1 });
  }
  await cursors.change({ log: "orders", name: "moved", type: "put", offset: 3 });
  for (const name of ["claimed", "released"]) {
    await cursors.change({ log: "orders", name, type: "claim", holder: "x" });
  }
  await cursors.change({ log: "orders", name: "released", type: "release", epoch: 1 });
  await cursors.change({ log: "orders", name: "deleted", type: "delete" });
  const step = { log: "orders", name: "stepped", from: 1, to: 2 };
  await logs.default.produce({ ...recordsOf("x"), cursor: step });
  const rows = net.replica("n1").state.cursors.rows();
  expect(rows.map(({ name, offset, epoch, holder }) => [name, offset, epoch, holder])).toEqual([
    ["moved", 3, 0, ""],
    ["claimed", 1, 1, "x"],
    ["released", 1, 2, ""],
    ["stepped", 2, 0, ""],
  ]);

  // One node stops cleanly, and the others lose their power.
  await net.stop("n3");
  for (const id of ["n1", "n2"]) net.crash(id);
  for (const { id } of net.members) await net.start(id);
  const leader = await net.leader();
  // Without `confirm()`, all nodes may have the same `appliedIndex` but lack the newest entries.
  await leader.confirm();
  await until(() => (isLevel(leader) ? true : undefined));
  for (const { id } of net.members) expect(net.replica(id).state.cursors.rows(), id).toEqual(rows);

  const long = "x".repeat(10_000);
  for (let at = 0; at < 60; at += 1) await append(leader, [long]);
  const member = net.addMember();
  const added = await net.start(member.id);
  await leader.changeConfiguration({ type: "addLearner", member });
  await until(() => (added.appliedIndex === leader.appliedIndex ? true : undefined));
  expect(net.snapshotParts).toBeGreaterThan(0);
  expect(added.state.cursors.rows()).toEqual(rows);
});

/** True if all nodes have applied what the leader has. */
function isLevel({ appliedIndex }: Replica): boolean {
  return net.members.every(({ id }) => net.replica(id).appliedIndex === appliedIndex);
}

test("a cursor that is deleted and created again refuses the holders of the deleted one", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs } = node;
  await logs.default.produce(recordsOf("a", "b", "c"));
  const former = await cursors.change({ ...billing, type: "put", offset: 0 });
  const claimed = await cursors.change({ ...billing, type: "claim", holder: "one" });
  expect(claimed.id).toBe(former.id);
  await cursors.change({ ...billing, type: "delete" });
  const gone = { code: "unknown-cursor" };
  const { id, epoch } = claimed;
  const late = { ...billing, id, type: "put", offset: 2, epoch } as const;
  await expect(cursors.change(late)).rejects.toMatchObject(gone);
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const next = await cursors.change({ ...billing, type: "claim", holder: "two" });
  expect(next).toMatchObject({ epoch: epoch + 1, offset: 0 });
  await expect(cursors.change(late)).rejects.toMatchObject(gone);
  const renewal = { ...billing, id, type: "claim", holder: "one", epoch } as const;
  await expect(cursors.change(renewal)).rejects.toMatchObject(gone);
  const cursor = { ...billing, id, from: 0, to: 1, epoch };
  await expect(logs.default.produce({ ...recordsOf("x"), cursor })).rejects.toMatchObject(gone);
  expect(await cursors.find("default", "billing")).toMatchObject({ holder: "two", offset: 0 });
});

test("refuses invalid holders and epochs, and the node keeps working", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors, logs } = node;
  await logs.default.produce(recordsOf("a"));
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const invalid = { code: "invalid-request" };
  for (const holder of ["", "a\nb", "x".repeat(201)]) {
    const claim = cursors.change({ ...billing, type: "claim", holder });
    await expect(claim).rejects.toMatchObject(invalid);
  }
  for (const name of ["", "..", "a b", "x".repeat(250)]) {
    const put = cursors.change({ log: "default", name, type: "put", offset: 0 });
    await expect(put, name).rejects.toMatchObject(invalid);
  }
  for (const fields of [{ epoch: 2 ** 32 }, { epoch: -1 }, { from: 1, to: 0 }, { to: 0.5 }]) {
    const cursor = { ...billing, from: 0, to: 1, ...fields };
    const append = logs.default.produce({ ...recordsOf("x"), cursor });
    await expect(append).rejects.toMatchObject(invalid);
  }
  expect(await logs.default.produce(recordsOf("b"))).toMatchObject({ offset: 1 });
});

test("a claim from before a crash ends if nobody renews it", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  await node.logs.default.produce(recordsOf("a"));
  await node.cursors.change({ ...billing, type: "put", offset: 0 });
  await node.cursors.change({ ...billing, type: "claim", holder: "one" });
  net.crash("n1");
  const replica = await net.start("n1");
  const { clock } = node;
  const peers = {} as PeerCalls;
  const logs = logsOn(replica, "n1", peers);
  const cursors = new Cursors({ replica, logs, clock });
  open.push(cursors);
  await until(() => (replica.isLeader ? true : undefined));
  const claim = cursors.change({ ...billing, type: "claim", holder: "two", waitMs: 10 * claimMs });
  let isOver = false;
  void claim.finally(() => (isOver = true));
  for (let at = 0; at < 60 && !isOver; at += 1) {
    clock.advance(1000);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  expect(await claim).toMatchObject({ holder: "two" });
});

test("the next in line gets a cursor whose first claimant has gone", async () => {
  const [node] = await cluster(1);
  if (node === undefined) throw new Error("there is a node");
  const { cursors } = node;
  await cursors.change({ ...billing, type: "put", offset: 0 });
  const gone = new AbortController();
  const claiming = cursors.change({ ...billing, type: "claim", holder: "one" }, gone.signal);
  const next = cursors.change({ ...billing, type: "claim", holder: "two", waitMs: 60_000 });
  gone.abort(new Error("the caller has gone"));
  await expect(claiming).rejects.toThrow("the caller has gone");
  expect(await next).toMatchObject({ holder: "two", epoch: 3 });
});
