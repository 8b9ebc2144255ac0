/** How many disks an append waits for, on whole replicas over an in-memory transport. */
import { afterEach, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { Replica } from "../../../../src/replica/replica.ts";
import type { AppendRequest, WriteConcern } from "../../../../src/service/api.ts";
import type { PeerCalls } from "../../../../src/service/peer-calls.ts";
import { ReplicatedLog } from "../../../../src/service/records/replicated-log.ts";
import { copiesOf, whenCopied } from "../../../../src/service/records/write-concern.ts";
import { ReplicaNet, until } from "../../replica/replica-net.ts";

/** Empty in tests that need no replica. */
let net = new ReplicaNet(0, 1);

afterEach(async () => {
  await net.close();
});

const nobody: PeerCalls = new Proxy({} as PeerCalls, {
  get: () => async () => Promise.reject(new ProglogError("unavailable", "No node answers.")),
});

function logOf(replica: Replica): ReplicatedLog {
  return new ReplicatedLog({
    replica,
    peers: nobody,
    clock: systemClock,
    nodeName: "n1",
    options: {
      recordBytesMax: 100_000,
      appendBytesMax: 400_000,
      requestTimeoutMs: 10_000,
      forwardsWrites: false,
    },
    onDamage: () => undefined,
  });
}

async function three(): Promise<Replica> {
  net = new ReplicaNet(3, 7);
  return net.startVoters();
}

function request(text: string, writeConcern?: WriteConcern, more?: object): AppendRequest {
  const records = encodeRecords([{ value: Buffer.from(text) }]);
  return { records, ...(writeConcern === undefined ? {} : { writeConcern }), ...more };
}

async function failure(promise: Promise<unknown>): Promise<ProglogError> {
  const error: unknown = await promise.then(
    () => "no failure",
    (thrown: unknown) => thrown,
  );
  if (error instanceof ProglogError) return error;
  throw new Error(`expected a failure, got ${String(error)}`);
}

test("only an append that needs all copies waits for an absent node, until the node returns", async () => {
  const leader = await three();
  const log = logOf(leader);
  await until(() => (leader.status().followers.every((one) => one.matchIndex > 0) ? 1 : undefined));
  net.cut("n3");
  let answered = false;
  const waiting = log.produce(request("patient", "all")).then((answer) => {
    answered = true;
    return answer;
  });
  const other = log.produce(request("patient too", 3));
  expect(await log.produce(request("quick"))).toMatchObject({ offset: 2 });
  expect(await log.produce(request("two of three", 2))).toMatchObject({ offset: 3 });
  expect(answered).toBe(false);
  net.heal();
  expect(await waiting).toMatchObject({ offset: 0, count: 1 });
  expect(await other).toMatchObject({ offset: 1 });
});

test("fails with write-concern-timeout if copies are late, although the record is in the log", async () => {
  const log = logOf(await three());
  net.cut("n3");
  const error = await failure(log.produce(request("a", 3, { timeoutMs: 300 })));
  expect(error).toMatchObject({ code: "write-concern-timeout", outcome: "applied" });
  expect(error.fields).toMatchObject({ offset: 0, count: 1, acks: 2 });
  expect((await log.read(0)).value.toString()).toBe("a");
});

test("an append stops waiting for copies when its caller leaves, even before the commit", async () => {
  const leader = await three();
  const log = logOf(leader);
  net.cut("n3");
  const gone = new AbortController();
  const terms = { signal: gone.signal };
  const first = failure(log.produce(request("a", "all", { timeoutMs: 60_000 }), terms));
  await until(() => (leader.replicationWaits.count === 1 ? 1 : undefined));
  const early = failure(log.produce(request("b", 3, { timeoutMs: 60_000 }), terms));
  gone.abort();
  expect(await first).toMatchObject({ code: "write-concern-timeout", fields: { offset: 0 } });
  expect(await early).toMatchObject({ code: "write-concern-timeout", fields: { offset: 1 } });
  expect(leader.replicationWaits.isEmpty).toBe(true);
});

test("an append whose copies exist at once leaves no listener on a longer-lived signal", async () => {
  net = new ReplicaNet(1, 1);
  await net.start("n1");
  const log = logOf(await net.leader());
  // The signal of a stream that carries many appends.
  const { signal } = new AbortController();
  const listeners = new Set<unknown>();
  const { addEventListener, removeEventListener } = signal;
  signal.addEventListener = (...given: Parameters<typeof addEventListener>) => {
    listeners.add(given[1]);
    addEventListener.apply(signal, given);
  };
  signal.removeEventListener = (...given: Parameters<typeof removeEventListener>) => {
    listeners.delete(given[1]);
    removeEventListener.apply(signal, given);
  };
  for (let nth = 0; nth < 3; nth += 1) await log.produce(request("a", "all"), { signal });
  expect(listeners.size).toBe(0);
});

test("a repeated append waits for its copies too, and gets the original offset", async () => {
  const log = logOf(await three());
  const producer = { id: "p/a", sequence: 1 };
  net.cut("n3");
  await log.produce(request("a", undefined, { producer }));
  const terms = { producer, timeoutMs: 300 };
  const error = await failure(log.produce(request("a", "all", terms)));
  expect(error).toMatchObject({ code: "write-concern-timeout", fields: { offset: 0, acks: 2 } });
  net.heal();
  const repeat = await log.produce(request("a", "all", { producer }));
  expect(repeat).toMatchObject({ offset: 0, isDuplicate: true });
});

test("if a repeated append asks for more copies than there are members, the error has its offset", async () => {
  const leader = await three();
  const log = logOf(leader);
  const producer = { id: "p/a", sequence: 1 };
  await log.produce(request("a", 3, { producer }));
  await leader.changeConfiguration({ type: "remove", id: "n3" });
  const repeat = await failure(log.produce(request("a", 3, { producer })));
  expect(repeat).toMatchObject({ code: "write-concern-timeout", outcome: "applied" });
  expect(repeat.fields).toMatchObject({ offset: 0, count: 1, acks: 2 });
  const fresh = await failure(
    log.produce(request("b", 3, { producer: { ...producer, sequence: 2 } })),
  );
  expect(fresh).toMatchObject({ code: "write-concern-unsatisfiable", outcome: "not_applied" });
  expect(log.bounds().endOffset).toBe(1);
});

test("an append that waits for 1 copy is answered once the leader has it on disk", async () => {
  const leader = await three();
  const log = logOf(leader);
  net.cut("n2");
  net.cut("n3");
  const { commitIndex } = leader.status();
  expect(await log.produce(request("early", 1))).toEqual({ isCommitted: false });
  expect(leader.status().commitIndex).toBe(commitIndex);
  expect(log.bounds().endOffset).toBe(0);
  net.heal();
  await until(() => (log.bounds().endOffset === 1 ? true : undefined));
});

test("on a single node, an append that waits for 1 copy is answered after the commit", async () => {
  net = new ReplicaNet(1, 1);
  await net.start("n1");
  const log = logOf(await net.leader());
  expect(await log.produce(request("a", 1))).toMatchObject({ offset: 0 });
});

test("a learner's copy counts, beyond the majority of voters", async () => {
  net = new ReplicaNet(2, 3);
  const leader = await net.start("n1");
  await net.leader();
  const [, member] = net.members;
  if (member === undefined) throw new Error("there are two members");
  await net.start(member.id);
  await leader.changeConfiguration({ type: "addLearner", member });
  const log = logOf(leader);
  expect(await log.produce(request("a", 2))).toMatchObject({ offset: 0 });
  net.cut("n2");
  const error = await failure(log.produce(request("b", "all", { timeoutMs: 200 })));
  expect(error).toMatchObject({ code: "write-concern-timeout", fields: { offset: 1, acks: 1 } });
});

/** The leader of a cluster with this many members, as far as a write concern depends on it. */
function leaderOf(voterCount: number, learnerCount: number): Replica {
  const members = (count: number) => Array.from({ length: count }, (_, at) => ({ id: `m${at}` }));
  const configuration = { voters: members(voterCount), learners: members(learnerCount) };
  const replica = { status: () => ({ configuration }), replicationWaits: { isFull: false } };
  return replica as unknown as Replica;
}

test.each([
  // voters, learners, and what an append waits for with w = 1, 2, 3 …
  [1, 0, ["majority"]],
  [1, 1, ["majority", 2]],
  [1, 3, ["majority", 2, 3, 4]],
  [3, 0, ["leader", "majority", 3]],
  [3, 1, ["leader", "majority", 3, 4]],
  [3, 4, ["leader", "majority", 3, 4, 5, 6, 7]],
  [5, 1, ["leader", "majority", "majority", 4, 5, 6]],
])(
  "with %d voters and %d learners, the commit is enough only if w is at most a majority of the voters",
  (voters, learners, expected) => {
    const leader = leaderOf(voters, learners);
    expect(expected.map((_, at) => copiesOf(leader, { writeConcern: at + 1 }, 0))).toEqual(
      expected,
    );
    expect(copiesOf(leader, { writeConcern: "all" }, 0)).toBe("all");
    expect(copiesOf(leader, {}, 0)).toBe("majority");
    const tooMany = { writeConcern: voters + learners + 1 };
    expect(() => copiesOf(leader, tooMany, 0)).toThrow(`has ${voters + learners} members`);
  },
);

test.each([
  [4, "write-concern-unsatisfiable"],
  [0, "write-concern-unsatisfiable"],
  [-1, "write-concern-unsatisfiable"],
  [1.5, "invalid-request"],
])("refuses %d copies in a cluster of three", async (writeConcern, code) => {
  const log = logOf(await three());
  const error = await failure(log.produce(request("a", writeConcern)));
  expect(error).toMatchObject({ code, outcome: "not_applied" });
  expect(log.bounds().endOffset).toBe(0);
});

test("refuses 1 copy with a condition, because the answer would come before the condition is checked", async () => {
  const log = logOf(await three());
  const cursor = { log: "default", name: "c", from: 0, to: 1 };
  for (const condition of [{ expectedOffset: 0 }, { cursor }]) {
    const error = await failure(log.produce(request("a", 1, condition)));
    expect(error.code).toBe("invalid-request");
  }
});

test("a former leader counts a majority of the voters' copies for a committed append", async () => {
  const replicationWaits = {
    // A node that has lost leadership doesn't know the disks of others.
    add: (...[, , , done]: Parameters<Replica["replicationWaits"]["add"]>) => {
      done({ isMet: false, acks: 0 });
      return () => undefined;
    },
  };
  const former = { ...leaderOf(3, 2), isLeader: false, appliedIndex: 9, replicationWaits };
  const limits = { deadline: Infinity, signal: undefined };
  const receipt = { offset: 4, count: 1, timestampMs: 1 };
  const waiting = whenCopied(former as unknown as Replica, 4, limits, receipt);
  await expect(waiting).rejects.toMatchObject({ fields: { offset: 4, acks: 2 } });
  await expect(waiting).rejects.toThrow("the leader changed before 4 members had confirmed it");
});
