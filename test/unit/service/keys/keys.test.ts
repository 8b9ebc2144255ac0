/**
 * Appends with conditions about keys, over real replicas: an accepted append has seen every earlier
 * record with these keys.
 */
import { afterEach, expect, test, vi } from "vitest";

import type { KeyCondition } from "../../../../src/common/api/keys/keys.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import type { AppendDone } from "../../../../src/replica/proposals.ts";
import type {
  AppendReceipt,
  CommittedAppend,
  LogService,
  ProduceOptions,
} from "../../../../src/service/api.ts";
import { ReplicatedLogs } from "../../../../src/service/logs/replicated-logs.ts";
import type { PeerCalls } from "../../../../src/service/peer-calls.ts";
import { KeyGuard } from "../../../../src/service/keys/guard.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { ReplicaNet, until } from "../../replica/replica-net.ts";

let net: ReplicaNet;
/** Damage that was reported. */
const damages: DamageError[] = [];

afterEach(async () => {
  damages.length = 0;
  await net.close();
});

const options = {
  recordBytesMax: 100_000,
  appendBytesMax: 400_000,
  requestTimeoutMs: 5000,
  forwardsWrites: true,
};

async function start(): Promise<ReplicatedLogs> {
  net = new ReplicaNet(3, 5, { checkpointBytes: 20_000, keepBytes: 1000 });
  await net.startVoters();
  const [{ id } = { id: "" }] = net.members;
  const replica = net.replica(id);
  return new ReplicatedLogs({
    random: systemRandom,
    replica,
    peers: {} as PeerCalls,
    clock: systemClock,
    nodeName: id,
    options,
    retention: () => ({ retentionBytes: 0, retentionMs: 0 }),
    logsMax: 10,
    onDamage: (damage) => damages.push(damage),
  });
}

function appendOf(keys: readonly string[], ifUnchanged?: readonly KeyCondition[]): CommittedAppend {
  const records = encodeRecords(keys.map((key) => ({ key, value: Buffer.from("x") })));
  return { records, ...(ifUnchanged === undefined ? {} : { ifUnchanged }) };
}

const only = (key: string, lastOffset: number | null): KeyCondition[] => [{ key, lastOffset }];

/** What a log does with these appends. */
interface KeyedLog {
  produce(append: CommittedAppend, options?: ProduceOptions): Promise<AppendReceipt>;
  bounds: LogService["bounds"];
  list: LogService["list"];
}

async function keyedLog(): Promise<KeyedLog> {
  const logs = await start();
  await logs.put("orders", { keys: true });
  return logs.records(1);
}

test("an append is accepted only if its keys are as it expects", async () => {
  const logs = await start();
  await logs.put("orders", {});
  const log = logs.records(1);
  await log.produce(appendOf(["ä", "b"]));
  await expect(log.produce(appendOf(["ä"], only("ä", 0)))).rejects.toMatchObject({
    code: "keys-not-kept",
  });
  // The index also covers the records from before it was turned on.
  await logs.put("orders", { keys: true });
  await expect(log.produce(appendOf(["ä"], only("ä", null)))).rejects.toMatchObject({
    code: "key-changed",
    outcome: "not_applied",
    fields: { key: "ä", lastOffset: 0 },
  });
  expect(await log.produce(appendOf(["ä"], only("ä", 0)))).toMatchObject({ offset: 2 });
  expect(await log.produce(appendOf(["c"], only("c", null)))).toMatchObject({ offset: 3 });
  const both = [...only("ä", 2), ...only("b", null)];
  await expect(log.produce(appendOf(["ä", "b"], both))).rejects.toMatchObject({
    fields: { key: "b", lastOffset: 1 },
  });
  const met = [...only("ä", 2), ...only("b", 1)];
  expect(await log.produce(appendOf(["x"], met))).toMatchObject({ offset: 4 });
});

test.each([
  [
    "its index is turned off",
    "keys-not-kept",
    async (logs: ReplicatedLogs) => logs.put("orders", { keys: false }),
  ],
  ["it's deleted", "unknown-log", async (logs: ReplicatedLogs) => logs.delete("orders")],
])("a condition is refused if %s while it's being checked", async (_, code, change) => {
  const logs = await start();
  await logs.put("orders", { keys: true });
  const waiting = logs.records(1).produce(appendOf(["a"], only("a", null)));
  const changing = change(logs);
  await expect(waiting).rejects.toMatchObject({ code, outcome: "not_applied" });
  await changing;
  expect(logs.records(1).bounds().endOffset).toBe(0);
});

test("an append whose caller leaves while its keys are checked isn't applied", async () => {
  const log = await keyedLog();
  await log.produce(appendOf(["b"], only("b", null)));
  net.passes = (message) => message.type !== "appendRequest" || message.entries.length === 0;
  const earlier = log.produce(appendOf(["a"]));
  const leaving = new AbortController();
  const { signal } = leaving;
  const late = log.produce(appendOf(["a"], only("a", null)), { signal });
  await new Promise(setImmediate);
  leaving.abort();
  await expect(late).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  net.passes = () => true;
  expect(await earlier).toMatchObject({ offset: 1 });
  expect(log.bounds().endOffset).toBe(2);
});

test("of many appends that expect the same, one is accepted", async () => {
  const log = await keyedLog();
  let last: number | null = null;
  for (let round = 0; round < 10; round += 1) {
    // Some appends without a condition are on their way, with another key.
    const others = Promise.all([1, 2, 3].map(async () => log.produce(appendOf(["other"]))));
    const all = Array.from({ length: 8 }, async () =>
      log.produce(appendOf(["a"], only("a", last))),
    );
    const ends = await Promise.allSettled(all);
    const accepted = ends.flatMap((end) => (end.status === "fulfilled" ? [end.value] : []));
    expect(accepted).toHaveLength(1);
    last = accepted[0]?.offset ?? null;
    for (const end of ends) {
      if (end.status === "rejected") {
        expect(end.reason).toMatchObject({ code: "key-changed", fields: { lastOffset: last } });
      }
    }
    await others;
  }
});

test("an unconditional append on its way counts as soon as it is applied", async () => {
  const log = await keyedLog();
  await log.produce(appendOf(["a"]));
  for (let round = 0; round < 20; round += 1) {
    const { endOffset } = log.bounds();
    const plain = log.produce(appendOf(["a"]));
    const conditional = log.produce(appendOf(["a"], only("a", endOffset - 1)));
    const { offset } = await plain;
    await expect(conditional).rejects.toMatchObject({ fields: { lastOffset: offset } });
  }
});

test("a repeated append gets the first one's answer, although its keys have changed since", async () => {
  const log = await keyedLog();
  const producer = { id: "p/till", sequence: 1 };
  const append = { ...appendOf(["a"], only("a", null)), producer };
  // The second one arrives while the first is on its way.
  const [first, second] = await Promise.all([log.produce(append), log.produce(append)]);
  expect(first).toMatchObject({ offset: 0 });
  expect(second).toMatchObject({ offset: 0, isDuplicate: true });
  await log.produce(appendOf(["a"]));
  expect(await log.produce(append)).toMatchObject({ offset: 0, isDuplicate: true });
});

test("an append of unknown outcome counts until it is applied, and no longer", async () => {
  const log = await keyedLog();
  await log.produce(appendOf(["b"]));
  net.passes = (message) => message.type !== "appendRequest" || message.entries.length === 0;
  await expect(log.produce({ ...appendOf(["a"]), timeoutMs: 20 })).rejects.toMatchObject({
    code: "outcome-unknown",
  });
  const early = log.produce(appendOf(["a"], only("a", null)));
  early.catch(() => undefined);
  await new Promise(setImmediate);
  net.passes = () => true;
  await expect(early).rejects.toMatchObject({ code: "key-changed", fields: { lastOffset: 1 } });
  expect(await log.produce(appendOf(["a"], only("a", 1)))).toMatchObject({ offset: 2 });
});

test("an append of unknown outcome counts while only earlier ones are applied", async () => {
  const log = await keyedLog();
  await log.produce(appendOf(["b"], only("b", null)));
  const { lastIndex } = net.replica("n1").status();
  net.passes = (message) => message.type !== "appendRequest" || message.entries.length === 0;
  // So large that it travels alone.
  const large = Array.from({ length: 4 }, () => ({ key: "c", value: Buffer.alloc(90_000) }));
  const earlier = log.produce({ records: encodeRecords(large) });
  await new Promise(setImmediate);
  await expect(log.produce({ ...appendOf(["a"]), timeoutMs: 20 })).rejects.toMatchObject({
    code: "outcome-unknown",
  });
  net.passes = (message) =>
    message.type !== "appendRequest" ||
    message.entries.every(({ index }) => index <= lastIndex + 1);
  await earlier;
  const late = log.produce(appendOf(["a"], only("a", null)));
  late.catch(() => undefined);
  // Time enough to accept it, if nothing held it back.
  for (let turn = 0; turn < 200; turn += 1) await new Promise(setImmediate);
  net.passes = () => true;
  await expect(late).rejects.toMatchObject({ code: "key-changed", fields: { lastOffset: 5 } });
});

test("conditions work again on a node that lost its leadership while it checked the first one", async () => {
  const log = await keyedLog();
  net.cut("n1");
  await expect(log.produce(appendOf(["a"], only("a", null)))).rejects.toMatchObject({
    outcome: "not_applied",
  });
  const next = await net.leader();
  net.heal();
  await next.transfer("n1");
  await until(() => (net.replica("n1").isLeader ? true : undefined));
  expect(await log.produce(appendOf(["a"], only("a", null)))).toMatchObject({ offset: 0 });
});

test("an append that was sent while the index was off counts once it is on again", async () => {
  const logs = await start();
  await logs.put("orders", { keys: true });
  const log = logs.records(1);
  let last: number | null = null;
  for (let round = 0; round < 10; round += 1) {
    const { offset: known } = await log.produce(appendOf(["a"], only("a", last)));
    await logs.put("orders", { keys: false });
    const turningOn = logs.put("orders", { keys: true });
    await new Promise(setImmediate);
    const plain = log.produce(appendOf(["a"]));
    await turningOn;
    const late = log.produce(appendOf(["a"], only("a", known)));
    late.catch(() => undefined);
    last = (await plain).offset;
    await expect(late).rejects.toMatchObject({ fields: { lastOffset: last } });
  }
});

test("a node that leads again counts what the log got from the leader in between", async () => {
  const log = await keyedLog();
  const { offset } = await log.produce(appendOf(["a"], only("a", null)));
  const [first, second] = [net.replica("n1"), net.replica("n2")];
  await first.transfer("n2");
  await until(() => (second.isLeader ? true : undefined));
  // n1 gets the next entry, but doesn't learn that it's committed.
  net.passes = (message) =>
    message.to !== "n1" || message.type !== "appendRequest" || message.entries.length > 0;
  const append = { log: 1, records: appendOf(["a"]).records, count: 1 };
  await new Promise((resolve) => second.propose(append, 5000, resolve));
  net.passes = ({ to, type }) => to !== "n1" || type !== "appendResponse";
  await second.transfer("n1");
  await until(() => (first.isLeader ? true : undefined));
  const late = log.produce(appendOf(["a"], only("a", offset)));
  late.catch(() => undefined);
  await new Promise(setImmediate);
  net.passes = () => true;
  await expect(late).rejects.toMatchObject({ fields: { lastOffset: offset + 1 } });
});

test("a key is free only after all appends with it have ended", async () => {
  await keyedLog();
  const guard = new KeyGuard(net.replica("n1"), systemClock);
  const { records } = appendOf(["a"]);
  const ends: AppendDone[] = [];
  let hasStarted = false;
  const propose = async (
    ifUnchanged: KeyCondition[] | undefined,
    start: (done: AppendDone) => void,
  ): Promise<void> => {
    const deadline = systemClock.now() + 20_000;
    const append = { repeat: () => undefined, signal: undefined, deadline };
    await guard.propose(
      { ...append, parts: [{ log: 1, records, ifUnchanged }] },
      () => undefined,
      start,
    );
  };
  for (let count = 0; count < 2; count += 1) await propose(undefined, (done) => ends.push(done));
  const applied = { offset: 0, count: 1, timestampMs: 0 };
  ends[0]?.(applied);
  const waiting = propose(only("a", null), () => {
    hasStarted = true;
  });
  // Another key takes the same steps, but doesn't wait.
  for (let count = 0; count < 2; count += 1)
    await propose(only("b", null), (done) => done(applied));
  expect(hasStarted).toBe(false);
  ends[1]?.(applied);
  await waiting;
  expect(hasStarted).toBe(true);
});

test("a read by key reports damage that is found while the index is opened", async () => {
  const log = await keyedLog();
  await log.produce(appendOf(["a"]));
  const damage = new DamageError("logs/0000000001/0.log", 0, "a frame is damaged");
  vi.spyOn(net.replica("n1").keys, "open").mockRejectedValue(damage);
  const page = log.list({
    from: { kind: "earliest" },
    limit: 1,
    bytesMax: 100,
    match: { key: "a" },
  });
  await expect(page).rejects.toMatchObject({ code: "data-damaged", retryable: true });
  expect(damages).toEqual([damage]);
});

test.each([1, 40, 100, 1000])("pages of %i bytes have all records with a key", async (bytesMax) => {
  const log = await keyedLog();
  for (let nth = 0; nth < 12; nth += 1) await log.produce(appendOf(["a", "b", "a", "a"]));
  const found: number[] = [];
  let offset = 0;
  while (offset < log.bounds().endOffset) {
    const from = { kind: "offset", offset } as const;
    const page = await log.list({ from, match: { key: "a" }, limit: 7, bytesMax });
    found.push(...page.records.map((record) => record.offset));
    expect(page.next).toBeGreaterThan(offset);
    offset = page.next;
  }
  expect(found).toEqual([...Array(48).keys()].filter((at) => at % 4 !== 1));
});

test("trimmed records count as if they had never been there", async () => {
  const log = await keyedLog();
  await log.produce(appendOf(["a"]));
  await log.produce(appendOf(["b"]));
  const [{ id } = { id: "" }] = net.members;
  await net.replica(id).changeLogs({ trim: [[1, 1]] });
  await expect(log.produce(appendOf(["a"], only("a", 0)))).rejects.toMatchObject({
    fields: { key: "a", lastOffset: null },
  });
  expect(await log.produce(appendOf(["a"], only("a", null)))).toMatchObject({ offset: 2 });
});

test.each([[{ key: "a", lastOffset: -1 }], [{ key: "a".repeat(70_000), lastOffset: 1 }]])(
  "refuses an impossible condition",
  async (condition) => {
    const log = await keyedLog();
    await expect(log.produce(appendOf(["a"], [condition]))).rejects.toMatchObject({
      code: "invalid-request",
    });
  },
);

test("an append with many keys to check looks at each of them only a few times", async () => {
  const logs = await start();
  await logs.put("orders", { keys: true });
  const log = logs.records(1);
  await log.produce(appendOf(["a"], only("a", null)));
  const index = net.replica("n1").keys.find(1);
  if (index === undefined) throw new Error("the log has an index");
  const looks = vi.spyOn(index, "lastOffset");
  const conditions = Array.from({ length: 1000 }, (_, nth) => only(`k${String(nth)}`, null)).flat();
  await log.produce(appendOf(["b"], conditions));
  expect(looks.mock.calls.length).toBeLessThan(10 * conditions.length);
});

test("an append that meets a full leader after its deadline fails alone", async () => {
  await keyedLog();
  const replica = net.replica("n1");
  const guard = new KeyGuard(replica, systemClock);
  const propose = async (timeoutMs: number): Promise<void> => {
    const append = { parts: [{ ...appendOf(["a"]), log: 1, ifUnchanged: only("a", null) }] };
    const terms = {
      repeat: () => undefined,
      signal: undefined,
      deadline: systemClock.now() + timeoutMs,
    };
    await guard.propose({ ...append, ...terms }, vi.fn(), vi.fn());
  };
  vi.spyOn(replica, "propose").mockImplementationOnce(() => {
    throw new ProglogError("overloaded", "Too many bytes are waiting to be committed.");
  });
  await expect(propose(0)).rejects.toMatchObject({ code: "unavailable" });
  // A rejection that nobody handles would fail the run here.
  await new Promise(setImmediate);
  await expect(propose(20_000)).resolves.toBeUndefined();
});
