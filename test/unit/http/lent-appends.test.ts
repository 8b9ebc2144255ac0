/** Appends with a lent producer: stored once, answered truthfully, and with few producers. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import {
  countRecords,
  decodeRecord,
  encodeRecords,
  recordPosition,
} from "../../../src/common/record.ts";
import { LentAppends, tryMsMin } from "../../../src/http/routes/lent-appends.ts";
import type { Attempt, Borrower } from "../../../src/http/routes/lent-appends.ts";
import { ProducerPool } from "../../../src/http/routes/producer-pool.ts";
import type { AppendAnswer, AppendRequest } from "../../../src/service/api.ts";
import { certaintyMs, Producers } from "../../../src/state-machine/producers.ts";
import { ManualClock } from "../client/manual-clock.ts";

const logs = { newProducerId: () => "~server" };
const lost = new ProglogError("outcome-unknown", "No answer came.", { retryable: true });
const refused = new ProglogError("no-leader", "An election is under way.");

/** A server, and a leader whose answers the test gives. */
function start() {
  const clock = new ManualClock();
  const producers = new Producers([], clock);
  const stored: string[] = [];
  const appends = new LentAppends({ clock, logs, position: () => stored.length });
  const sent: {
    request: AppendRequest;
    resolve: (answer: AppendAnswer) => void;
    reject: (error: Error) => void;
  }[] = [];
  const produce = (request: AppendRequest) =>
    new Promise<AppendAnswer>((resolve, reject) => sent.push({ request, resolve, reject }));
  const apply = ({ records, producer = expect.unreachable() }: AppendRequest) => {
    const verdict = producers.find(producer);
    if (verdict === "too-old") return undefined;
    if (verdict !== "new") return { ...verdict, isDuplicate: true as const };
    const count = countRecords(records, Infinity);
    const receipt = { offset: stored.length, count, timestampMs: 0 };
    for (let nth = 0; nth < count; nth += 1)
      stored.push(decodeRecord(records, recordPosition(records, nth)).value.toString());
    producers.note(producer.id, { ...receipt, sequence: producer.sequence });
    return receipt;
  };
  /** `values` are separated by spaces. */
  const sender = (values: string, terms: Partial<AppendRequest> = {}, more?: Partial<Attempt>) => {
    const borrower: Borrower = {};
    const records = encodeRecords(values.split(" ").map((one) => ({ value: Buffer.from(one) })));
    const request = { records, ...terms };
    const calls = { produce, outcome: async () => Promise.resolve({ type: "never" } as const) };
    const attempt = { request, logId: 0, timeoutMs: 8000, isAlone: false, ...calls, ...more };
    return {
      send: () => appends.send(borrower, attempt).catch((error: unknown) => error as ProglogError),
      leave: () => appends.leave(borrower),
      mayRepeat: () => appends.mayRepeat(borrower),
    };
  };
  const next = () => sent.shift() ?? expect.unreachable();
  const commit = (): void => {
    const { request, resolve } = next();
    resolve(apply(request) ?? expect.unreachable());
  };
  return { clock, sent, stored, apply, sender, next, commit, turn: () => clock.advance(0) };
}

test("concurrent appends share a sequence, and each gets its own offset after a repeat", async () => {
  const { sent, stored, apply, sender, next, commit, turn } = start();
  const senders = [sender("a b"), sender("c")];
  const firsts = senders.map(({ send }) => send());
  await turn();
  const first = next();
  apply(first.request);
  first.reject(lost);
  const unknown = { outcome: "unknown", retryable: false };
  expect(await Promise.all(firsts)).toMatchObject([unknown, unknown]);
  const seconds = senders.map(({ send }) => send());
  expect(first.request.producer?.since).toBeUndefined();
  expect(sent).toMatchObject([{ request: { producer: { ...first.request.producer, since: 0 } } }]);
  commit();
  expect(await Promise.all(seconds)).toEqual([
    { offset: 0, count: 2, timestampMs: 0 },
    { offset: 2, count: 1, timestampMs: 0 },
  ]);
  expect(stored).toEqual(["a", "b", "c"]);
});

test.each<[Partial<AppendRequest>, Partial<Attempt>]>([
  [{ expectedOffset: 0 }, {}],
  [{ writeConcern: "all" }, {}],
  [{ timeoutMs: 100 }, {}],
  [{}, { logId: 1 }],
  [{}, { isAlone: true }],
])("an append with %j and %j isn't joined to others", async (terms, more) => {
  const { sent, sender, turn } = start();
  for (const one of [sender("a"), sender("b", terms, more), sender("c")]) void one.send();
  await turn();
  const own = sent.find(({ request }) => request.records.includes("b"));
  expect(own?.request).toMatchObject({
    ...terms,
    records: encodeRecords([{ value: Buffer.from("b") }]),
  });
});

test("a record that the leader refuses doesn't fail the others of its group", async () => {
  const { stored, sender, next, commit, turn } = start();
  const large = new ProglogError("record-too-large", "It's too large.");
  const answers = [sender("large").send(), sender("small").send()];
  await turn();
  next().reject(large);
  await turn();
  next().reject(large);
  commit();
  expect(await Promise.all(answers)).toMatchObject([large, { offset: 0 }]);
  expect(stored).toEqual(["small"]);
});

test.each([
  [{ type: "never" }, ["small"], { offset: 0 }],
  [{ type: "applied", offset: 7, count: 2, timestampMs: 0 }, [], { offset: 8, count: 1 }],
  [{ type: "unknown" }, [], { code: "record-too-large" }],
] as const)(
  "if a group's repeat is refused, its outcome decides: %j",
  async (found, all, answer) => {
    const { sent, stored, sender, next, commit, turn } = start();
    const large = new ProglogError("record-too-large", "It's too large.");
    const outcome = async () => Promise.resolve(found);
    const senders = ["large", "small"].map((value) => sender(value, {}, { outcome }));
    let answers: Promise<unknown>[] = [];
    for (const error of [lost, large]) {
      answers = senders.map(({ send }) => send());
      await turn();
      next().reject(error);
      await turn();
    }
    expect(sent).toHaveLength(2 * all.length);
    if (sent.length > 0) {
      next().reject(large);
      commit();
    }
    expect(await answers[1]).toMatchObject(answer);
    expect(stored).toEqual(all);
  },
);

test("a forgotten producer leaves the outcome unknown, and isn't revealed", async () => {
  const { sender, next, turn } = start();
  const { send } = sender("a");
  for (const error of [lost, new ProglogError("sequence-too-old", "", { outcome: "unknown" })]) {
    const answer = send();
    await turn();
    next().reject(error);
    expect(await answer).toMatchObject({ code: "outcome-unknown", retryable: false });
  }
});

test("appends beyond the pool wait, and are sent together once a producer is free", async () => {
  const { clock, sent, stored, sender, commit, turn } = start();
  const holders = Array.from({ length: 128 }, () => sender("x", {}, { isAlone: true }));
  const held = holders.map(({ send }) => send());
  const hasty = sender("hasty", {}, { timeoutMs: 1000 }).send();
  const waiting = [sender("a").send(), sender("b").send()];
  await clock.advance(1000);
  expect(sent).toHaveLength(128);
  expect(await hasty).toMatchObject({ code: "unavailable", outcome: "not_applied" });
  commit();
  await held[0];
  holders[0]?.leave();
  await turn();
  while (sent.length > 0) commit();
  expect(await Promise.all(waiting)).toMatchObject([{ offset: 128 }, { offset: 129 }]);
  expect(stored.slice(128)).toEqual(["a", "b"]);
});

test.each<[string, Partial<AppendRequest>]>([
  ["x", { writeConcern: "all" }],
  ["x".repeat(1_100_000), {}],
])("an append that can't share never waits for a producer (%#)", async (value, terms) => {
  const { sent, sender, turn } = start();
  for (let nth = 0; nth < 128; nth += 1) void sender("held", terms, { isAlone: true }).send();
  const { send, mayRepeat } = sender(value, terms);
  const answer = send();
  await turn();
  expect(sent).toHaveLength(129);
  expect(sent[128]?.request.producer).toBeUndefined();
  sent[128]?.reject(lost);
  expect(await answer).toMatchObject({ outcome: "unknown" });
  // Without a producer, a repeat could store it twice.
  expect(mayRepeat()).toBe(false);
  expect(await send()).toMatchObject({ outcome: "unknown" });
  expect(sent).toHaveLength(129);
});

test.each<[string, Partial<AppendRequest>, Partial<Attempt>]>([
  ["x", { writeConcern: "majority" }, {}],
  ["x", { timeoutMs: 30_000 }, {}],
  ["x", {}, { isAlone: true }],
  ["x".repeat(600_000), {}, {}],
])("no neighbour costs a plain append its producer (%#)", async (value, terms, more) => {
  const { sent, sender, turn } = start();
  for (let nth = 0; nth < 128; nth += 1) void sender("held", {}, { isAlone: true }).send();
  for (const _ of [1, 2, 3]) {
    void sender("plain").send();
    void sender(value, terms, more).send();
  }
  await turn();
  const unprotected = sent.filter(({ request }) => request.producer === undefined);
  expect(
    unprotected.filter(({ request }) => Buffer.from(request.records).includes("plain")),
  ).toEqual([]);
});

test("appends with and without a write concern are sent in the order of their arrival", async () => {
  const { stored, sent, sender, commit, turn } = start();
  for (const value of "abcd")
    void sender(value, "ac".includes(value) ? { writeConcern: "all" } : {}).send();
  await turn();
  while (sent.length > 0) commit();
  expect(stored).toEqual([..."abcd"]);
});

test("whatever happens to the tries, each answer is true, and nothing is stored twice", async () => {
  const steps = ["new", "new", "turn", "commit", "refuse", "lose", "hide", "late"] as const;
  const script = fc.array(fc.tuple(fc.constantFrom(...steps), fc.nat(3)), { size: "large" });
  const property = fc.property(script, async (all) => {
    const { sent, stored, apply, sender, turn } = start();
    const delayed: AppendRequest[] = [];
    const results = new Map<string, number | "never">();
    const run = async (value: string, retryCount: number): Promise<void> => {
      const { send, leave } = sender(value);
      let isUnknown = false;
      for (let left = retryCount; left >= 0 && !results.has(value); left -= 1) {
        const answer = await send();
        if ("offset" in answer) results.set(value, answer.offset);
        isUnknown ||= "outcome" in answer && answer.outcome === "unknown";
      }
      if (!isUnknown && !results.has(value)) results.set(value, "never");
      leave();
    };
    for (const [nth, [step, number]] of all.entries()) {
      if (step === "new") void run(String(nth), number);
      else if (step === "turn") await turn();
      else if (step === "late") for (const one of delayed.splice(number, 1)) apply(one);
      else {
        for (const { request, resolve, reject } of sent.splice(number % 2, 1)) {
          if (step === "lose") delayed.push(request);
          if (step === "hide") apply(request);
          if (step === "commit") resolve(apply(request) ?? expect.unreachable());
          else reject(step === "refuse" ? refused : lost);
        }
      }
    }
    await turn();
    for (const one of delayed) apply(one);
    expect(new Set(stored).size).toBe(stored.length);
    for (const [value, result] of results)
      expect(stored.indexOf(value)).toBe(result === "never" ? -1 : result);
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

test("bursts in many logs use a limited number of producers, and stop no other log", async () => {
  const clock = new ManualClock();
  const pool = new ProducerPool(clock, logs);
  const burst = (log: number, waitsForReplication = false): string[] => {
    const loans = Array.from({ length: 500 }, () => pool.lend({ log, waitsForReplication }));
    for (const loan of loans) loan?.giveBack();
    return loans.flatMap((loan) => loan?.producer.id ?? []);
  };
  const ids = burst(0);
  expect(new Set(ids).size).toBe(128);
  expect(ids[0]).toBe("p/~server-0");
  expect(burst(0)).toEqual(ids);
  expect(burst(0, true).filter((id) => ids.includes(id))).toEqual([]);
  const counts = Array.from({ length: 100 }, (_, nth) => burst(nth + 1).length);
  expect(counts.reduce((sum, count) => sum + count, 2 * 128)).toBe(102 * 4 + 1024);
  expect(counts.at(-1)).toBe(4);
  await clock.advance(certaintyMs);
  expect(burst(100)).toEqual(ids);
});

test("a group has at most 1 MiB of records", async () => {
  const { sent, sender, turn } = start();
  for (const letter of "abc") void sender(letter.repeat(400 * 1024)).send();
  await turn();
  expect(sent.map(({ request }) => countRecords(request.records, Infinity))).toEqual([2, 1]);
});

test("a group's try ends at the earliest deadline, but a late one still gets some time", async () => {
  const { clock, sent, sender, next, turn } = start();
  const early = sender("a", {}, { timeoutMs: 1000 });
  const answers = [early.send(), sender("b").send()];
  await turn();
  const first = next();
  expect(first.request.timeoutMs).toBe(1000);
  await clock.advance(1000);
  first.reject(lost);
  await Promise.all(answers);
  void early.send();
  expect(sent).toMatchObject([{ request: { timeoutMs: tryMsMin } }]);
});

test("appends that wait for replication leave producers for the others", async () => {
  const { sent, sender, turn } = start();
  for (let nth = 0; nth < 200; nth += 1) void sender("slow", { writeConcern: "all" }).send();
  void sender("quick").send();
  await turn();
  expect(sent.filter(({ request }) => request.records.includes("quick"))).toHaveLength(1);
});

test("an id that is still lent when a period ends isn't lent again", async () => {
  const clock = new ManualClock();
  const pool = new ProducerPool(clock, logs);
  const lend = () => pool.lend({ log: 0, waitsForReplication: false })?.producer.id;
  const first = lend();
  await clock.advance(certaintyMs);
  expect([first, lend()]).toEqual(["p/~server-0", "p/~server-1"]);
});
