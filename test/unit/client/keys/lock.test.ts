/** Updates of one key wait for each other, but never for long. */
import { getEventListeners } from "node:events";

import { expect, test } from "vitest";

import { KeyStream } from "../../../../src/client/core/keys/key-stream.ts";
import { LogLookup } from "../../../../src/client/core/calls/log-lookup.ts";
import { KeyLock } from "../../../../src/client/core/keys/key-lock.ts";
import { callsOf } from "../answers.ts";
import { ManualClock, turns } from "../manual-clock.ts";

/** Takes turns for the key `a`, and notes who has had one. */
function start() {
  const clock = new ManualClock();
  const keyTurns = new KeyLock(clock);
  const had: string[] = [];
  const take = (name: string, signal = new AbortController().signal, waitMs = 60_000) =>
    keyTurns.take("a", { signal, waitMs }).then(
      (leave) => {
        had.push(name);
        return leave;
      },
      () => () => undefined,
    );
  return { clock, had, take, keyTurns };
}

test("an update gets its turn at once when the one before it has ended", async () => {
  const { clock, had, take } = start();
  const first = await take("first");
  const second = take("second");
  const third = take("third");
  await turns();
  expect(had).toEqual(["first"]);
  first();
  await turns();
  expect(had).toEqual(["first", "second"]);
  (await second)();
  (await third)();
  expect(had).toEqual(["first", "second", "third"]);
  expect(clock.timerCount).toBe(0);
});

test("an update that is given up while it waits doesn't delay the next one", async () => {
  const { clock, had, take } = start();
  const leaving = new AbortController();
  const first = await take("first");
  void take("given up", leaving.signal);
  const third = take("third");
  leaving.abort();
  await turns();
  expect(had).toEqual(["first"]);
  first();
  await turns();
  expect(had).toEqual(["first", "third"]);
  (await third)();
  expect(clock.timerCount).toBe(0);
});

test("an update waits for at most a second for one that hangs, and not past its own time", async () => {
  const { clock, had, take } = start();
  await take("hangs");
  void take("hurried", undefined, 300);
  void take("patient");
  await clock.advance(299);
  expect(had).toEqual(["hangs"]);
  await clock.advance(1);
  expect(had).toEqual(["hangs", "hurried"]);
  await clock.advance(1000);
  expect(had).toEqual(["hangs", "hurried", "patient"]);
});

test("updates of a key follow each other without a pause, even after one that failed", async () => {
  const { clock, keyTurns } = start();
  const recordAt = (offset: number) => ({ offset, headers: {}, text: () => "" });
  const records: ReturnType<typeof recordAt>[] = [];
  const stream = new KeyStream<(typeof records)[number], number, object>("a", {
    log: new LogLookup("default", callsOf(clock, {})),
    keyLock: keyTurns,
    calls: callsOf(clock, {}),
    async *consume() {
      await Promise.resolve();
      yield* records;
    },
    transport: {
      readKey: async () => undefined,
      inputOf: (value) => ({ value: String(value) }),
      itemOf: () => expect.unreachable("no call reads a page"),
      loopOf: () => expect.unreachable("no call has the option after"),
      append: async (values) => {
        const offset = records.length;
        records.push(...values.map((_, at) => recordAt(offset + at)));
        return Promise.resolve({ offset, timestampMs: 0 });
      },
    },
  });
  const fail = (): never => {
    throw new Error("not allowed");
  };
  await expect(stream.update(fail)).rejects.toThrow("not allowed");
  const updates = [1, 2, 3].map(async (value) => stream.update(() => value));
  await turns();
  await turns();
  expect(records).toHaveLength(3);
  await Promise.all(updates);
  expect(clock.timerCount).toBe(0);
});

test("an update waits for the one under way after earlier ones have ended, but not for other keys", async () => {
  const { had, take, keyTurns } = start();
  const { signal } = new AbortController();
  const first = await take("first");
  void take("second", signal);
  first();
  await turns();
  void take("third");
  void keyTurns.take("b", { signal, waitMs: 60_000 }).then(() => had.push("another key"));
  await turns();
  expect(had).toEqual(["first", "second", "another key"]);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

test("the time that an update waits doesn't shorten its turn", async () => {
  const { clock, had, take } = start();
  const first = await take("first");
  void take("second");
  void take("third");
  await clock.advance(900);
  first();
  await clock.advance(999);
  expect(had).toEqual(["first", "second"]);
  await clock.advance(1);
  expect(had).toEqual(["first", "second", "third"]);
});

test("an update that is given up ends at once, although another has the turn", async () => {
  const { take } = start();
  await take("first");
  const leaving = new AbortController();
  let ended = 0;
  void take("waiting", leaving.signal).then(() => (ended += 1));
  leaving.abort();
  void take("too late", leaving.signal).then(() => (ended += 1));
  await turns();
  expect(ended).toBe(2);
});

test("a lock of several keys lasts from when it has them all, and longer after a slow run", async () => {
  const { clock, had, take, keyTurns } = start();
  const terms = { signal: new AbortController().signal, waitMs: 60_000 };
  await keyTurns.take("b", { ...terms, runMs: 2000 });
  void KeyLock.takeAll(
    ["a", "b"].map((key) => ({ keyLock: keyTurns, key })),
    terms,
  );
  // While it waits for one key, it keeps the other for only a second.
  const early = take("early");
  await turns();
  await clock.advance(999);
  expect(had).toEqual([]);
  await clock.advance(1);
  expect(had).toEqual(["early"]);
  (await early)();
  await clock.advance(4000);
  void take("next");
  await clock.advance(999);
  expect(had).toEqual(["early"]);
  await clock.advance(1);
  expect(had).toEqual(["early", "next"]);
});
