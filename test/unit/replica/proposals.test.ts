/**
 * Appends in progress: each is answered exactly once, and never with something that may be false.
 */
import { beforeEach, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { Proposals } from "../../../src/replica/proposals.ts";
import type { Appended } from "../../../src/replica/proposals.ts";
import { refusalError } from "../../../src/replica/refusals.ts";
import {
  blockBytesOf,
  conditionBytesMax,
  decodeConditions,
  partBytes,
} from "../../../src/state-machine/command.ts";
import type { Append } from "../../../src/state-machine/command.ts";
import type { Applied, AppliedPart, Dropped } from "../../../src/state-machine/state-machine.ts";
import { framePreamble, readHeader } from "../../../src/storage/frame.ts";
import { manualClock } from "../storage/simulated.ts";
import type { ManualClock } from "../storage/simulated.ts";

let clock: ManualClock;
let proposals: Proposals;
/** All answers, in the order in which they came. */
let answers: { readonly name: string; readonly result: Appended | ProglogError }[];

beforeEach(() => {
  clock = manualClock();
  proposals = new Proposals(clock, { pendingBytesMax: 64 * 1024, entryBytesMax: 2000 });
  answers = [];
});

function ofDefault(part: Omit<AppliedPart, "log" | "isGone">): Applied {
  return { parts: [{ ...part, log: 0, isGone: false }] };
}

function appendOf(text: string, fields: Partial<Append> = {}): Append {
  return { log: 0, records: encodeRecords([{ value: Buffer.from(text) }]), count: 1, ...fields };
}

function add(name: string, timeoutMs = 1000, fields: Partial<Append> = {}): boolean {
  return proposals.add(appendOf(name, fields), timeoutMs, (result) => {
    answers.push({ name, result });
  });
}

/** Turns what is waiting into one entry, and gives it a place in the log. */
function place(index: number, term: number): void {
  for (const { id } of proposals.take()) expect(proposals.accepted(id, index, term)).toBe(true);
}

function codes(): string[] {
  return answers.map(({ name, result }) => {
    if (result instanceof ProglogError) return `${name} ${result.code} ${String(result.outcome)}`;
    return `${name} ${String(result.offset)}`;
  });
}

/** The append with this condition block was dropped. The leader needs no more to know which. */
function dropOf(block: number, why: Dropped["why"]): Dropped {
  return { block, why, firstRecord: 0, count: 0, position: 0, bytes: 0 };
}

const nothingDropped = { offset: 10, timestampMs: 7, dropped: [] };

test("appends that arrive together share an entry, and are answered in order with consecutive offsets", () => {
  expect(add("a")).toBe(true);
  expect(add("b")).toBe(false);
  const [proposal, ...others] = proposals.take();
  expect(others).toEqual([]);
  expect(readHeader(proposal?.data ?? Buffer.alloc(0), 0)).toMatchObject({ count: 2 });
  proposals.accepted(proposal?.id ?? 0, 5, 1);
  proposals.applied(5, 1, ofDefault(nothingDropped));
  expect(codes()).toEqual(["a 10", "b 11"]);
  expect(proposals.isEmpty).toBe(true);
  expect(proposals.pendingBytes).toBe(0);
});

test("a duplicate append gets the offset and time of the original", () => {
  add("again", 1000, { producer: { id: "p/a", sequence: 1 } });
  place(5, 1);
  const original = { sequence: 1, offset: 4, count: 1, timestampMs: 3 };
  const dropped = [dropOf(0, { type: "duplicate", original })];
  proposals.applied(5, 1, ofDefault({ offset: 10, timestampMs: 7, dropped }));
  expect(answers[0]?.result).toEqual({ offset: 4, count: 1, timestampMs: 3, isDuplicate: true });
});

test("an append of several records moves the offsets of the appends behind it", () => {
  const many = encodeRecords(["x", "y", "z"].map((text) => ({ value: Buffer.from(text) })));
  add("first", 1000, { records: many, count: 3 });
  add("second");
  place(1, 1);
  proposals.applied(1, 1, ofDefault(nothingDropped));
  expect(codes()).toEqual(["first 10", "second 13"]);
  expect(answers[0]?.result).toMatchObject({ count: 3, timestampMs: 7 });
});

test("the error of a dropped append has the offset that the next append then gets", () => {
  add("a");
  add("b", 1000, { expectedOffset: 99 });
  add("c");
  place(1, 1);
  const why = { type: "mismatch", actualOffset: 11 } as const;
  const dropped = [dropOf(0, why)];
  proposals.applied(1, 1, ofDefault({ ...nothingDropped, dropped }));
  expect(codes()).toEqual(["a 10", "b expected-offset-mismatch not_applied", "c 11"]);
  expect(answers[1]?.result).toMatchObject({ fields: { actualOffset: 11 } });
});

test("an append above the size of an entry goes alone, and doesn't hold up the others", () => {
  add("a");
  add("b".repeat(5000));
  add("c");
  const taken = proposals.take();
  const counts = taken.map(({ data }) => readHeader(data, 0)?.count);
  expect(counts).toEqual([1, 1, 1]);
  taken.forEach(({ id }, ordinal) => proposals.accepted(id, ordinal + 1, 1));
  taken.forEach((_taken, ordinal) => {
    proposals.applied(ordinal + 1, 1, ofDefault({ ...nothingDropped, offset: ordinal }));
  });
  expect(answers.map(({ name }) => name[0])).toEqual(["a", "b", "c"]);
});

test("an entry has no more conditions than fit into its preamble", () => {
  const large = new Proposals(clock, { pendingBytesMax: 2 ** 30, entryBytesMax: 2 ** 30 });
  const append = appendOf("x", { expectedOffset: 0 });
  const countMax = Math.floor((conditionBytesMax - partBytes) / blockBytesOf(append));
  for (let at = 0; at <= countMax; at += 1) {
    large.add(appendOf("x", { expectedOffset: at }), 1000, () => undefined);
  }
  const counts = large.take().map(({ data }) => {
    const header = readHeader(data, 0);
    return header === undefined ? -1 : decodeConditions(framePreamble(data, 0, header)).length;
  });
  expect(counts).toEqual([countMax, 1]);
});

test("appends with producers to thousands of logs fit into the preambles of their entries", () => {
  const large = new Proposals(clock, { pendingBytesMax: 2 ** 30, entryBytesMax: 2 ** 30 });
  const count = 3000;
  for (let log = 1; log <= count; log += 1) {
    const producer = { id: "n".repeat(20), sequence: 1 };
    large.add(appendOf("x", { log, producer }), 1000, () => undefined);
  }
  const headers = large.take().map(({ data }) => readHeader(data, 0));
  expect(headers.length).toBeGreaterThan(1);
  expect(headers.reduce((sum, header) => sum + (header?.count ?? 0), 0)).toBe(count);
});

test("an append that the core refuses is not applied", () => {
  add("a");
  const [proposal] = proposals.take();
  expect(proposals.rejected(proposal?.id ?? 0, "not-leader")).toBe(true);
  expect(codes()).toEqual(["a no-leader not_applied"]);
  expect(proposals.pendingBytes).toBe(0);
});

test("ignores answers for ids that it didn't assign", () => {
  expect(proposals.accepted(-1, 1, 1)).toBe(false);
  expect(proposals.rejected(-1, "not-leader")).toBe(false);
});

test("an append is not applied if an entry of another term is applied at its index", () => {
  add("a");
  place(5, 1);
  proposals.applied(5, 2, ofDefault(nothingDropped));
  expect(codes()).toEqual(["a no-leader not_applied"]);
});

test("an append that the next leader commits is answered as applied", () => {
  add("a");
  place(5, 1);
  proposals.leadershipLost(100);
  clock.advance(50);
  proposals.expire();
  proposals.applied(5, 1, ofDefault(nothingDropped));
  expect(codes()).toEqual(["a 10"]);
});

// With five nodes, another leader may still commit the entry that was cut here.
test("the outcome is unknown for an append whose entry was cut and replaced on this node", () => {
  add("a");
  place(6, 1);
  add("b");
  place(6, 3);
  proposals.applied(6, 3, ofDefault(nothingDropped));
  expect(codes()).toEqual(["a outcome-unknown unknown", "b 10"]);
});

test("after leadership is lost, the outcome is unknown once a grace period is over", () => {
  add("a", 10_000);
  place(5, 1);
  proposals.leadershipLost(100);
  clock.advance(99);
  proposals.expire();
  expect(codes()).toEqual([]);
  clock.advance(1);
  proposals.expire();
  expect(codes()).toEqual(["a outcome-unknown unknown"]);
});

test("a durable entry of a new leadership doesn't confirm an append of an earlier leadership", () => {
  const confirmed: string[] = [];
  const addQuick = (name: string): void => {
    const done = (): void => undefined;
    proposals.add(appendOf(name), 1000, done, () => confirmed.push(name));
  };
  addQuick("cut");
  place(6, 1);
  proposals.leadershipLost(1000);
  addQuick("new");
  place(5, 3);
  proposals.durable(5);
  expect(confirmed).toEqual(["new"]);
  proposals.durable(6);
  expect(confirmed).toEqual(["new"]);
});

test("losing leadership never makes an append wait longer than its timeout", () => {
  add("a", 50);
  place(5, 1);
  proposals.leadershipLost(10_000);
  clock.advance(50);
  proposals.expire();
  expect(codes()).toEqual(["a outcome-unknown unknown"]);
});

test("an append that times out before it has an entry is neither proposed nor applied", () => {
  add("a", 10);
  add("b", 1000);
  clock.advance(10);
  proposals.expire();
  expect(codes()).toEqual(["a overloaded not_applied"]);
  const [proposal, ...others] = proposals.take();
  expect(others).toEqual([]);
  expect(readHeader(proposal?.data ?? Buffer.alloc(0), 0)?.count).toBe(1);
});

test("an append that runs out of time in the log has an unknown outcome, and is answered once", () => {
  add("a", 10);
  add("b", 1000);
  place(5, 1);
  clock.advance(10);
  proposals.expire();
  clock.advance(10);
  proposals.expire();
  proposals.applied(5, 1, ofDefault(nothingDropped));
  expect(codes()).toEqual(["a outcome-unknown unknown", "b 11"]);
});

test("later appends still expire after earlier ones have", () => {
  for (const ms of [30, 10, 20]) add(String(ms), ms);
  place(5, 1);
  for (const name of ["10", "20", "30"]) {
    clock.advance(10);
    proposals.expire();
    expect(answers.at(-1)?.name).toBe(name);
  }
});

test("a snapshot makes outcomes up to its index unknown, and later ones are still awaited", () => {
  add("a");
  place(5, 1);
  add("b");
  place(6, 1);
  proposals.overtaken(5);
  expect(codes()).toEqual(["a outcome-unknown unknown"]);
  proposals.applied(6, 1, ofDefault(nothingDropped));
  expect(codes()).toEqual(["a outcome-unknown unknown", "b 10"]);
});

test("a stop answers waiting appends as not applied, and those that may be in a log as unknown", () => {
  add("placed");
  place(5, 1);
  add("proposed");
  proposals.take();
  add("waiting");
  proposals.close();
  proposals.close();
  expect(codes().sort()).toEqual([
    "placed outcome-unknown unknown",
    "proposed outcome-unknown unknown",
    "waiting unavailable not_applied",
  ]);
  expect(proposals.isEmpty).toBe(true);
  expect(proposals.pendingBytes).toBe(0);
});

test("refuses appends at once above the limit, and accepts them again when some are answered", () => {
  const half = "x".repeat(40 * 1024);
  add(half);
  expect(add(half)).toBe(false);
  expect(answers[0]?.result).toMatchObject({ code: "overloaded", outcome: "not_applied" });
  place(1, 1);
  proposals.applied(1, 1, ofDefault(nothingDropped));
  expect(add(half)).toBe(true);
});

test("accepts a single append above the limit when nothing else is waiting", () => {
  expect(add("x".repeat(100 * 1024))).toBe(true);
});

test("limits many tiny appends too, because each uses memory besides its bytes", () => {
  let taken = 0;
  while (taken < 64 * 1024 && answers.length === 0) {
    add("");
    taken += 1;
  }
  expect(answers[0]?.result).toMatchObject({ code: "overloaded" });
  expect(taken).toBeLessThan(2000);
});

test("every refusal by the core has an error, and none claims that something was applied", () => {
  const reasons = [
    ...["not-leader", "transferring", "overloaded", "change-pending", "no-commit-in-term"],
    ...["already-member", "address-taken", "unknown-member", "not-voter", "no-voter-left"],
    ...["no-live-quorum", "lagging", "is-leader", "transfer-aborted", "superseded"],
    ...["transfer-unconfirmed", "leadership-lost"],
  ] as const satisfies readonly Parameters<typeof refusalError>[0][];
  for (const reason of reasons) {
    const error = refusalError(reason);
    expect(error.outcome, reason).not.toBe("applied");
    expect(error.message.length, reason).toBeGreaterThan(10);
  }
});

test("a void append, which has no records, gets its own answer", () => {
  const nothing = { records: Buffer.alloc(0), count: 0 };
  add("a");
  add("void", 1000, { ...nothing, producer: { id: "p/a", sequence: 1 } });
  add("b", 1000, { expectedOffset: 3 });
  place(1, 1);
  const dropped = [dropOf(1, { type: "mismatch", actualOffset: 11 })];
  proposals.applied(1, 1, ofDefault({ ...nothingDropped, dropped }));
  expect(codes()).toEqual(["a 10", "void 11", "b expected-offset-mismatch not_applied"]);
});

test("appends that have no entry when leadership is lost never get into one", () => {
  add("a");
  add("b");
  proposals.leadershipLost(100);
  expect(codes()).toEqual(["a no-leader not_applied", "b no-leader not_applied"]);
  expect(proposals.pendingBytes).toBe(0);
  expect(add("c")).toBe(true);
  expect(proposals.take().map(({ data }) => readHeader(data, 0)?.count)).toEqual([1]);
});

test("counts the appends that may still be applied in a term, even if they are answered", () => {
  add("earlier");
  place(5, 1);
  for (const name of ["placed", "late"]) add(name, 10);
  place(6, 2);
  for (const name of ["a", "b", "c", "d"]) add(name);
  proposals.take();
  add("waiting");
  clock.advance(10);
  proposals.expire();
  expect(proposals.unappliedCount(2)).toBe(7);
  proposals.applied(6, 2, ofDefault(nothingDropped));
  expect(proposals.unappliedCount(2)).toBe(5);
});

test("appends to several logs are each answered from the part of their own log", () => {
  const logs = { a: 10, b: 2, c: 10, d: 9, e: 2, f: 9, g: 10, h: 10, i: 10 };
  for (const [name, log] of Object.entries(logs))
    add(name, 1000, { log, count: 2, expectedOffset: 0 });
  place(5, 1);
  const why = { type: "mismatch", actualOffset: 0 } as const;
  const dropped = [1, 3].map((block) => dropOf(block, why));
  const parts = [
    { ...nothingDropped, log: 2, offset: 200, isGone: false },
    { ...nothingDropped, log: 9, isGone: true },
    { ...nothingDropped, log: 10, offset: 1000, isGone: false, dropped },
  ];
  proposals.applied(5, 1, { parts });
  expect(codes()).toEqual([
    ...["a 1000", "b 200", "c expected-offset-mismatch not_applied", "d unknown-log not_applied"],
    ...["e 202", "f unknown-log not_applied", "g 1002"],
    ...["h expected-offset-mismatch not_applied", "i 1004"],
  ]);
  expect(proposals.pendingBytes).toBe(0);
});

test("only an append with a producer may be sent again after an unknown outcome", () => {
  add("plain");
  add("producer", 1000, { producer: { id: "p/a", sequence: 1 } });
  place(5, 1);
  proposals.overtaken(5);
  expect(answers.map(({ result }) => result)).toMatchObject([
    { outcome: "unknown", retryable: false },
    { outcome: "unknown", retryable: true },
  ]);
  expect(proposals.isEmpty).toBe(true);
});

test("an append is notified once when its entry is durable, unless it was already answered", () => {
  const confirmed: string[] = [];
  const addQuick = (name: string, timeoutMs: number): void => {
    const done = (): void => undefined;
    proposals.add(appendOf(name), timeoutMs, done, () => confirmed.push(name));
  };
  addQuick("late", 10);
  for (const index of [5, 6, 7]) {
    addQuick(String(index), 1000);
    place(index, 1);
  }
  clock.advance(10);
  proposals.expire();
  proposals.durable(6);
  expect(confirmed).toEqual(["5", "6"]);
  proposals.durable(7);
  expect(confirmed).toEqual(["5", "6", "7"]);
});

test("an entry is filled exactly up to its limit", () => {
  const bytes = appendOf("x").records.length;
  for (const [entryBytesMax, counts] of [
    [3 * bytes, [3, 3]],
    [3 * bytes - 1, [2, 2, 2]],
  ] as const) {
    proposals = new Proposals(clock, { pendingBytesMax: 2 ** 30, entryBytesMax });
    for (let at = 0; at < 6; at += 1) add("x");
    expect(proposals.take().map(({ data }) => readHeader(data, 0)?.count)).toEqual(counts);
  }
});

test("a producer's append doesn't overtake one whose time ran out before it was proposed", () => {
  add("first", 1000, { producer: { id: "a", sequence: 1 } });
  add("second", 1001, { producer: { id: "b", sequence: 1 } });
  add("plain", 1001);
  clock.advance(1000);
  proposals.expire();
  expect(answers).toMatchObject(
    ["first", "second"].map((name) => ({ name, result: { code: "overloaded" } })),
  );
});
