/** What a leader proposes, waits for and refuses, while its state changes under an append. */
import { describe, expect, test, vi } from "vitest";

import { keyConditionsMax } from "../../../../../src/common/api/keys/keys.ts";
import type { KeyCondition } from "../../../../../src/common/api/keys/keys.ts";
import { ProglogError } from "../../../../../src/common/errors.ts";
import { erasureTombstone, holeOf, withoutErasures } from "../../../../../src/common/holes.ts";
import { encodeRecords } from "../../../../../src/common/record.ts";
import type { AppendRequest } from "../../../../../src/service/api.ts";
import { AtomicAppends } from "../../../../../src/service/transactions/atomic-appends.ts";
import { InFlightKeys } from "../../../../../src/service/keys/in-flight-keys.ts";
import { namedProducer, producerFrom } from "../../../../../src/service/records/producer.ts";
import { ReplicatedLog } from "../../../../../src/service/records/replicated-log.ts";
import { SeriesAppends } from "../../../../../src/service/records/series-appends.ts";
import type { SequenceOutcome } from "../../../../../src/state-machine/producers.ts";
import { refusedWith } from "../../../../support/refused.ts";
import { watch } from "../../../client/fetch/manual-http.ts";
import { turns } from "../../../client/manual-clock.ts";
import { full, indexOf, lost, place, recordsOf, scriptedLeader } from "./scripted-leader.ts";
import type { Scene } from "./scripted-leader.ts";

const records = recordsOf("k");
const producer = { id: "p/a", sequence: 2, since: 1 };
const cursor = { log: "a", name: "c", from: 1, to: 2, epoch: 7 };
const job = { log: "a", queue: "q", lease: "l" };
const duplicate = { type: "duplicate", original: { sequence: 2, ...place } } as const;
const tombstone = erasureTombstone(Buffer.from("k"));
const at = (lastOffset: number | null, key = "k") => ({ key, lastOffset });
const id = (key: string, queue = "q") => ({ ...at(null, key), unique: { queue } });

type Send = (scene: Scene, terms?: Partial<AppendRequest>) => Promise<unknown>;

const plain: Send = async ({ parts }, terms) =>
  new ReplicatedLog(parts, 1, terms?.logName).produce({ records, producer, ...terms });

const atomic: Send = async ({ parts }, terms = {}) => {
  const {
    logName: log = "a",
    expectedOffset,
    ifUnchanged,
    records: own = records,
    ...rest
  } = terms;
  const part = { log, logId: 1, records: own, count: 1, expectedOffset, ifUnchanged };
  const request = { parts: [part], producerId: "a", sequence: 2, since: 1, ...rest };
  return new AtomicAppends(parts, parts.guard).produce(request, {});
};

describe.each(Object.entries({ plain, atomic }))("an append of the kind %s", (kind, send) => {
  /** What has become of the append once the void append before it is applied. */
  async function fateOf(scene: Scene, terms: Partial<AppendRequest>): Promise<string> {
    const call = watch(send(scene, terms));
    expect(await scene.answer()).toMatchObject({ count: 0 });
    if (scene.proposals.length > 0) return "proposed";
    if (call.error !== undefined) return ProglogError.from(call.error).code;
    return call.isDone ? "answered" : "waiting";
  }

  test.each([place, full, lost])(
    "proposes all terms, and keeps its job while in doubt: %#",
    async (result) => {
      const scene = scriptedLeader();
      watch(send(scene, { cursor, job, expectedOffset: 0 }));
      const append = {
        log: 1,
        producer,
        expectedOffset: 0,
        job: { queue: 1 },
        cursor: { cursor: 4, from: 1, to: 2, epoch: 7 },
      };
      expect(await scene.answer(result)).toMatchObject(
        kind === "plain" ? append : { parts: [append] },
      );
      expect(scene.free.mock.calls).toEqual([[result === lost]]);
    },
  );

  test.each<Partial<AppendRequest>>([
    ...[
      { from: -1 },
      { from: 3 },
      { to: 2.5 },
      { epoch: -1 },
      { epoch: 0.5 },
      { epoch: 2 ** 32 },
    ].map((wrong) => ({ cursor: { ...cursor, ...wrong } })),
    { expectedOffset: -1 },
    { ifUnchanged: Array.from({ length: keyConditionsMax + 1 }, (_, nth) => at(0, `${nth}`)) },
    { timeoutMs: NaN },
    { producer: { ...producer, since: -1 } },
    { ifUnchanged: [at(0), at(-1, "x")] },
    { ifUnchanged: [at(0, "é".repeat(32_768))] },
    { ifUnchanged: [id("k"), id("x", "other")] },
    { ifUnchanged: [id("k"), { ...id("x"), lastOffset: 0 }] },
  ])("with wrong terms %# is refused at once", async (terms) => {
    const call = watch(send(scriptedLeader(), terms));
    await turns();
    expect(call.error).toEqual(refusedWith("invalid-request"));
  });

  test.each([{ cursor: { ...cursor, id: 3 } }, { cursor: { ...cursor, log: "b" } }, { job }])(
    "with the outdated %j waits for its first try",
    async (terms) => {
      for (const result of [place, lost, full, duplicate.original]) {
        const scene = scriptedLeader();
        scene.jobs.stepOf.mockReturnValue(new ProglogError("job-finished", "Over."));
        const call = watch(send(scene, terms));
        await turns();
        expect([call.isDone, scene.replica.confirm.mock.calls.length]).toEqual([false, 1]);
        if (result === duplicate.original) scene.state.repeatOf.mockReturnValue(duplicate);
        expect(await scene.answer(result)).not.toHaveProperty("producer");
        const end =
          result === duplicate.original
            ? { value: { timestampMs: 1 } }
            : { error: { outcome: "not_applied", retryable: result !== place } };
        expect([call, scene.proposals]).toMatchObject([end, []]);
      }
    },
  );

  test("doesn't get the receipt of another log that has its number", async () => {
    const scene = scriptedLeader();
    scene.state.repeatOf.mockReturnValue(duplicate);
    const call = watch(send(scene, { logName: "b" }));
    await scene.answer();
    expect(call.error).toEqual(refusedWith("unknown-log"));
  });

  test.each<[KeyCondition[], string]>([
    [[at(3), at(null, "x")], "proposed"],
    [[at(3), at(0, "x")], "key-changed"],
    [[at(2)], "key-changed"],
    [[at(4)], "key-changed"],
    [[id("x")], "proposed"],
    [[at(null, "x"), id("k")], "key-changed"],
    [[id("x", "other")], "unknown-queue"],
  ])("with %j is %s, and only a refusal is confirmed", async (ifUnchanged, fate) => {
    const scene = scriptedLeader();
    expect(await fateOf(scene, { ifUnchanged })).toBe(fate);
    expect(scene.replica.confirm).toHaveBeenCalledTimes(Number(fate !== "proposed"));
  });

  const holding = (own: Buffer) => [{ ...place, records: own }];

  test.each<[string, string, (scene: Scene) => unknown]>([
    ["is removed", "proposed", ({ stored }) => stored.read.mockResolvedValue([holeOf(3, 1, 1)])],
    ["is erased", "proposed", ({ stored }) => stored.read.mockResolvedValue(holding(tombstone))],
    [
      "has only a copied tombstone",
      "key-changed",
      ({ stored }) => stored.read.mockResolvedValue(holding(withoutErasures(tombstone))),
    ],
    ["isn't found in the log", "key-changed", ({ stored }) => stored.read.mockResolvedValue([])],
    [
      "can't be read",
      "unavailable",
      ({ stored }) => stored.read.mockRejectedValue(new Error("EIO")),
    ],
    [
      "is in a log that is just deleted",
      "unknown-log",
      ({ replica }) =>
        replica.confirm.mockImplementation(async () => (replica.logs.has = () => false)),
    ],
    ["has an index that lacks one record", "waiting", ({ index }) => (index.to = 9)],
    [
      "is on a leader without a quorum",
      "unavailable",
      ({ replica }) => replica.confirm.mockRejectedValue(lost),
    ],
    [
      "is on a former leader",
      "no-leader",
      ({ replica }) => replica.confirm.mockImplementation(async () => (replica.isLeader = false)),
    ],
    [
      "is its own first try",
      "answered",
      ({ replica, state }) =>
        replica.confirm.mockImplementation(async () => state.repeatOf.mockReturnValue(duplicate)),
    ],
  ])("that wants a free key, which %s, is %s", async (_, fate, arrange) => {
    const scene = scriptedLeader();
    arrange(scene);
    expect(await fateOf(scene, { ifUnchanged: [at(null)] })).toBe(fate);
  });

  test.each([
    [at(8), 10, "proposed"],
    [at(3), 10, "key-changed"],
    [at(8), 9, "waiting"],
    [at(null, "x"), 10, "waiting"],
  ])("with %j, and an index after damage that ends at %i, is %s", async (condition, to, fate) => {
    const scene = scriptedLeader();
    Object.assign(scene.index, { isStuck: true, to: 5 });
    scene.replica.keys.later.find.mockReturnValue(indexOf({ k: 8 }, to));
    expect(await fateOf(scene, { ifUnchanged: [condition] })).toBe(fate);
  });

  test.each([
    [[3], "key-changed"],
    [[3, 5], "proposed"],
  ])("with two ids, of whose jobs %j never run, is %s", async (voids, fate) => {
    const scene = scriptedLeader();
    Object.assign(scene.index, indexOf({ k: 3, x: 5 }));
    scene.ids.voidsAmong.mockResolvedValueOnce(voids);
    expect(await fateOf(scene, { ifUnchanged: [id("k"), id("x")], job })).toBe(fate);
    expect(scene.ids.isTaken).toHaveBeenCalledWith(3, { queue: "q" }, { queue: 1 });
  });

  test("is refused if its job ends after the first check", async () => {
    const scene = scriptedLeader();
    scene.jobs.stepOf
      .mockReturnValueOnce({})
      .mockReturnValue(new ProglogError("lease-lost", "Over."));
    const call = watch(send(scene, { job }));
    expect([await scene.answer(), call.error]).toEqual([undefined, refusedWith("lease-lost")]);
  });

  test("waits for earlier appends again after a failure, a new term or new settings", async () => {
    const scene = scriptedLeader();
    const terms = { ifUnchanged: [at(3)] };
    const failed = watch(send(scene, terms));
    await scene.answer(lost);
    expect(failed.error).toEqual(refusedWith("unavailable"));
    for (const change of [
      () => 0,
      () => (scene.replica.term += 1),
      () => scene.state.logTable.settingsOf.mockReturnValue({ keys: true }),
    ]) {
      change();
      expect(await fateOf(scene, terms)).toBe("proposed");
      await scene.answer();
    }
  });
});

test("a new leader confirms before it looks up the logs of an atomic append", async () => {
  const scene = scriptedLeader();
  scene.replica.hasAppliedInTerm = false;
  scene.replica.confirm.mockImplementation(async () =>
    Promise.resolve().then(() => (scene.replica.term += 1)),
  );
  const call = watch(atomic(scene));
  expect([await scene.answer(), call.error]).toEqual([undefined, refusedWith("no-leader")]);
});

test.each([{ job }, { cursor }, { ifUnchanged: [] }, { expectedOffset: 0 }])(
  "one copy isn't enough for %j",
  async (terms) => {
    const call = watch(plain(scriptedLeader(), { ...terms, writeConcern: 1 }));
    await turns();
    expect(call.error).toEqual(refusedWith("invalid-request"));
  },
);

test("a follower passes on the log's name, by which rights were checked", async () => {
  const { replica, peers, log } = scriptedLeader();
  replica.isLeader = false;
  await log.produce({ records, producer }, { relay: true });
  await log.outcome(producer);
  const sent = { log: 1, logName: "a", producer };
  expect([peers.produce.mock.lastCall?.[1], peers.call.mock.lastCall?.[2]]).toMatchObject([
    sent,
    sent,
  ]);
});

test.each([
  ["kkkkkkk", true],
  ["kkkkkk", false],
  ["kkkkkkkk", false],
  ["kkkkkkx", false],
])("%s repeats seven records with empty headers: %s", async (keys, isSame) => {
  const { state, stored, log } = scriptedLeader();
  const known = encodeRecords([{ key: "k", value: Buffer.from("v"), headers: {} }]);
  stored.read.mockResolvedValueOnce([{ ...place, records: known }]);
  state.repeatOf.mockReturnValue({ ...duplicate, original: { ...duplicate.original, count: 7 } });
  const end = await log
    .produce({ records: recordsOf(keys), producer })
    .catch((error: unknown) => error);
  expect(end).toMatchObject(isSame ? { isDuplicate: true } : { code: "sequence-reused" });
  expect(stored.read.mock.calls.map(([offset]) => offset)).toEqual([3, 4, 5, 6, 7, 8, 9]);
});

test.each<[SequenceOutcome, boolean, typeof place | ProglogError, object]>([
  ["open", false, { ...place, count: 0 }, { value: { type: "never" } }],
  ["open", false, place, { value: { type: "applied", ...place } }],
  ["open", false, full, { error: { code: "overloaded" } }],
  ["open", true, place, { error: { code: "overloaded" } }],
  ["open", true, lost, { error: { code: "cannot-confirm" } }],
  ["uncertain", false, { ...place, count: 0 }, { value: { type: "unknown" } }],
])(
  "an outcome that is %s uses up its sequence only if that is safe: %#",
  async (known, isBusy, result, end) => {
    const { replica, state, log, answer } = scriptedLeader();
    replica.mayForgetUnapplied = isBusy;
    state.settlementOf.mockReturnValue(known);
    const call = watch(log.outcome(producer));
    const append = await answer(result);
    expect([append?.log, append?.producer]).toEqual([
      1,
      known === "open" && !isBusy ? producer : undefined,
    ]);
    expect(call).toMatchObject(end);
  },
);

test.each<[string, string[], (scene: Scene) => unknown]>([
  ["is lost", ["unknown", "unknown"], () => undefined],
  [
    "is a repeat",
    ["applied", "unknown"],
    ({ state }) => state.repeatOf.mockReturnValueOnce(duplicate).mockReturnValueOnce(duplicate),
  ],
  [
    "is forgotten",
    ["not_applied", "not_applied"],
    ({ state }) => {
      const repeat = { type: "forgotten", position: 1 } as const;
      state.repeatOf.mockReturnValueOnce(repeat).mockReturnValueOnce(repeat);
    },
  ],
  [
    "finds no room",
    ["not_applied", "not_applied"],
    ({ replica }) => replica.propose.mockImplementationOnce((_, __, done) => done(full)),
  ],
])("a series whose first append %s ends with %j", async (_, outcomes, arrange) => {
  const scene = scriptedLeader();
  arrange(scene);
  const appends = ["a", "b"].map((idempotencyKey) => ({ records, idempotencyKey, since: 6 }));
  const call = new SeriesAppends(scene.parts).produce(scene.log, { log: "a", logId: 1, appends });
  for (const { done } of scene.proposals) done(lost);
  expect((await call).map(({ outcome }) => outcome)).toEqual(outcomes);
  expect(scene.state.repeatOf).toHaveBeenCalledWith({ id: "k/a", sequence: 0, since: 6 }, 1);
});

test("a large append blocks its key behind other large ones", async () => {
  const keys = new InFlightKeys(scriptedLeader().replica.budget.lane("conditions"));
  const add = (log: number, key: string) =>
    keys.add(log, encodeRecords([{ key, value: Buffer.alloc(20_000) }]));
  add(2, "a");
  for (const key of "bc") {
    add(1, key);
    await keys.blockerOf(1, ["x"]);
  }
  expect([..."abc"].map((key) => typeof keys.blockerOf(1, [key]))).toEqual([
    "undefined",
    "function",
    "function",
  ]);
});

test("a large append that ends while its keys are read doesn't come back", async () => {
  const lane = scriptedLeader().replica.budget.lane("conditions");
  const keys = new InFlightKeys(lane);
  const settle = keys.add(1, recordsOf("k".repeat(5000)));
  vi.spyOn(lane, "take")
    .mockReturnValueOnce(undefined)
    .mockImplementation(() => {
      settle();
      return undefined;
    });
  await keys.blockerOf(1, ["k"]);
  expect(keys.blockerOf(1, ["k"])).toBeUndefined();
});

test("an append of an earlier term doesn't block its key", async () => {
  const scene = scriptedLeader();
  watch(plain(scene));
  await scene.answer(lost);
  scene.replica.term += 1;
  watch(plain(scene, { ifUnchanged: [at(3)] }));
  expect([await scene.answer(), await scene.answer()]).toMatchObject([{ count: 0 }, { count: 1 }]);
});

test("an erased key is free even while its older records are still there", async () => {
  const scene = scriptedLeader();
  scene.stored.read.mockResolvedValue([{ ...place, records: tombstone }]);
  scene.index.firstFrom = async () => 2;
  watch(plain(scene, { ifUnchanged: [at(null)] }));
  expect([await scene.answer(), await scene.answer()]).toMatchObject([{ count: 0 }, { count: 1 }]);
});

test("an atomic append finds a log that the leader learns of while it confirms", async () => {
  const { parts, state, replica, answer } = scriptedLeader();
  replica.confirm.mockImplementation(async () =>
    Object.assign(state.logTable, { find: () => 1, nameOf: () => "b" }),
  );
  watch(
    new AtomicAppends(parts, parts.guard).produce({ parts: [{ log: "b", records, count: 1 }] }, {}),
  );
  expect(await answer()).toMatchObject({ parts: [{ log: 1 }] });
});

test.each([
  ["record-too-large", "ab", "k".repeat(60)],
  ["invalid-request", "aa", "k"],
])("the leader answers %s to parts for the logs %s", async (code, logs, keys) => {
  const { parts } = scriptedLeader();
  const request = {
    parts: [...logs].map((log) => ({ log, records: recordsOf(keys), count: keys.length })),
  };
  const call = watch(new AtomicAppends(parts, parts.guard).produce(request, {}));
  await turns();
  expect(call.error).toMatchObject({ code });
});

test.each([{}, { erases: true } as const])(
  "only an erasure stores its tombstone: %j",
  async (terms) => {
    const scene = scriptedLeader();
    watch(plain(scene, { records: tombstone, hasDetails: true, ...terms }));
    expect((await scene.answer())?.records.equals(tombstone)).toBe("erases" in terms);
  },
);

test("an outcome isn't taken from another log with the same number", async () => {
  const { parts, state } = scriptedLeader();
  state.settlementOf.mockReturnValue("never");
  await expect(new ReplicatedLog(parts, 1, "b").outcome(producer)).rejects.toMatchObject({
    code: "unknown-log",
  });
});

test("a node that has stopped serving doesn't answer a repeat", async () => {
  const scene = scriptedLeader();
  scene.state.repeatOf.mockReturnValue(duplicate);
  scene.replica.outvotedMembers.check.mockImplementation(() => {
    throw full;
  });
  await expect(plain(scene)).rejects.toBe(full);
});

test.each([
  { producerId: "a", idempotencyKey: "k" },
  ...[undefined, -1, 0.5, 2 ** 53].map((sequence) => ({ producerId: "a", sequence })),
  ...["", "\n", "\ud800", "\ufffd", "é".repeat(64)].flatMap((name) => [
    { producerId: name, sequence: 0 },
    { idempotencyKey: name },
  ]),
])("name %# can't be stored as it is, so it's refused", (fields) => {
  expect(() => producerFrom(fields, namedProducer)).toThrow(refusedWith("invalid-request"));
});

test("an append that can't wait for its copies isn't proposed", async () => {
  const scene = scriptedLeader();
  Object.assign(scene.replica, { replicationWaits: { isFull: true } });
  const call = watch(plain(scene, { writeConcern: "all" }));
  expect([await scene.answer(), call.error]).toEqual([undefined, refusedWith("overloaded")]);
});

test("an outcome that earlier entries decide needs no entry of its own", async () => {
  const { replica, state, log, answer } = scriptedLeader();
  replica.mayForgetUnapplied = true;
  state.settlementOf.mockReturnValueOnce("open").mockReturnValue(duplicate.original);
  const call = watch(log.outcome(producer));
  await answer();
  expect(call.value).toEqual({ type: "applied", ...place });
});
