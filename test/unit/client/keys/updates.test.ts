/** What the stream of a key asks of its log, and the options about keys. */
import { getEventListeners } from "node:events";

import { expect, test } from "vitest";

import { conditionsOf, matchOf } from "../../../../src/client/core/options/key-options.ts";
import type { IfUnchanged } from "../../../../src/client/core/options/key-options.ts";
import { KeyStream } from "../../../../src/client/core/keys/key-stream.ts";
import { LogLookup } from "../../../../src/client/core/calls/log-lookup.ts";
import type { KeyUpdateOptions } from "../../../../src/client/core/keys/key-stream.ts";
import { KeyLock } from "../../../../src/client/core/keys/key-lock.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { keyConditionsMax } from "../../../../src/common/api/keys/keys.ts";
import { randomFrom } from "../../storage/simulated.ts";
import { callsOf } from "../answers.ts";
import { watch } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualClock, turns } from "../manual-clock.ts";

interface Terms extends KeyUpdateOptions {
  readonly ifUnchanged?: IfUnchanged | undefined;
  readonly w?: string;
}

const fields = { key: "a", lastOffset: 9 };
const conflict = refusal("key-changed", { fields });

/** The stream of a key that has one record, at offset 0. Its first appends fail with `errors`. */
function start(...errors: Error[]) {
  const clock = new ManualClock();
  const reads: KeyUpdateOptions[] = [];
  const appends: (Terms & { readonly values: readonly unknown[] })[] = [];
  const record = { offset: 0, headers: {}, text: () => "" };
  const stream = new KeyStream<typeof record, unknown, Terms>("a", {
    log: new LogLookup("default", callsOf(clock, {})),
    keyLock: new KeyLock(clock),
    calls: callsOf(clock, {}, { random: { ...randomFrom(1), next: () => 1 } }),
    async *consume(options) {
      reads.push(options);
      yield await Promise.resolve(record);
    },
    transport: {
      readKey: async () => undefined,
      inputOf: (value) => ({ value: value as string }),
      itemOf: () => expect.unreachable("no call reads a page"),
      loopOf: () => expect.unreachable("no call has the option after"),
      append: async (records, terms) => {
        appends.push({ ...terms, values: records.map(({ value }) => value) });
        const error = errors.shift();
        return error === undefined ? { offset: 1, timestampMs: 0 } : Promise.reject(error);
      },
    },
  });
  return { clock, stream, reads, appends };
}

test("an update passes its options on, and adds its own condition", async () => {
  const { stream, appends } = start();
  const { signal } = new AbortController();
  await stream.update(() => "x", { w: "all", signal, ifUnchanged: { b: null } });
  expect(appends).toEqual([
    { values: ["x"], w: "all", signal, timeoutMs: 5000, ifUnchanged: { a: 0, b: null } },
  ]);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

test("an append without lastOffset has only the conditions that it is given", async () => {
  const { stream, appends } = start();
  await stream.append("x");
  await stream.append("x", { ifUnchanged: { b: 1 } });
  expect(appends.map(({ ifUnchanged }) => ifUnchanged)).toEqual([undefined, { b: 1 }]);
});

test.each([
  ["", [[""]]],
  [null, []],
])("an update that decides on %j appends %j", async (decision, expected) => {
  const { stream, appends } = start();
  await stream.update(() => decision);
  expect(appends.map(({ values }) => values)).toEqual(expected);
});

test.each([
  ["an unknown outcome", refusal("outcome-unknown", { fields })],
  ["a conflict that may have been applied", refusal("key-changed", { fields, outcome: "unknown" })],
  ["another refusal", refusal("invalid-request", { fields })],
])("an update doesn't start again after %s", async (_, error) => {
  const { clock, stream } = start(error);
  const update = watch(stream.update(() => "x"));
  await clock.advance(1000);
  expect(update.error).toBe(error);
});

test("each step of an update gets the time that is left, but at least a second", async () => {
  const { clock, stream, reads, appends } = start(conflict, conflict, conflict);
  const decide = async (): Promise<string> => sleep(clock, 2000).then(() => "x");
  const update = watch(stream.update(decide));
  await clock.advance(10_000);
  // The pauses after the conflicts last 4 and 8 ms. After a slow decision, the key is read again.
  expect(reads.map(({ timeoutMs }) => timeoutMs)).toEqual([5000, 3000, 2996, 1000, 1000, 1000]);
  expect(appends.map(({ timeoutMs }) => timeoutMs)).toEqual([3000, 1000, 1000]);
  expect(update.error).toMatchObject({ code: "key-changed", retryable: true, fields: { runs: 3 } });
  expect((update.error as Error).cause).toBe(conflict);
});

test("an update that is given up in the pause after a conflict ends at once", async () => {
  const { clock, stream } = start(conflict);
  const leaving = new AbortController();
  const update = watch(stream.update(() => "x", { signal: leaving.signal }));
  await turns();
  leaving.abort("enough");
  await turns();
  expect([update.error, clock.timerCount]).toEqual(["enough", 0]);
});

test("an append can have as many conditions as a node accepts, and no more", () => {
  const given = (length: number): object =>
    Object.fromEntries(Array.from({ length }, (_, at) => [String(at), at]));
  expect(conditionsOf(given(keyConditionsMax))).toHaveLength(keyConditionsMax);
  expect(() => conditionsOf(given(keyConditionsMax + 1))).toThrow("at most");
});

test.each([null, new Map([["a", 1]]), { a: undefined }, { a: 0.5 }, { a: 2 ** 53 }])(
  "the conditions %o are refused, not ignored",
  (given) => {
    expect(() => conditionsOf(given)).toThrow("Option ifUnchanged must");
  },
);

test.each(["key", "keyPrefix"])("a %s may be empty or an emoji, but not half of one", (name) => {
  for (const text of ["", "😀"]) expect(matchOf({ [name]: text })).toEqual({ [name]: text });
  expect(() => matchOf({ [name]: "\ud83d" })).toThrow("unpaired surrogates");
});

test.each([{ ifUnchanged: { a: null } }, { ifUnchanged: { a: 7 } }, { lastOffset: 7 }])(
  "an update keeps the condition %j about its own key",
  async (terms) => {
    const { stream, appends } = start();
    await expect(stream.update(() => "x", terms)).rejects.toMatchObject({
      code: "key-changed",
      outcome: "not_applied",
    });
    expect(appends).toEqual([]);
  },
);

test("an update with a condition about its own key doesn't start again", async () => {
  const { stream } = start(conflict);
  await expect(stream.update(() => "x", { ifUnchanged: { a: 0 } })).rejects.toBe(conflict);
});

test("an update with an idempotency key leaves an outdated condition to the cluster", async () => {
  const { stream, appends } = start();
  const terms = { ifUnchanged: { a: null }, idempotencyKey: "once" };
  await stream.update(() => "x", terms);
  expect(appends).toMatchObject([terms]);
});

test.each([{ a: 1 }, new Map([["b", 1]]), Promise.resolve({ b: 1 }), null])(
  "lastOffset doesn't hide wrong conditions %#",
  async (ifUnchanged) => {
    const call = start().stream.append("x", { lastOffset: 0, ifUnchanged } as never);
    await expect(call).rejects.toMatchObject({ code: "invalid-request" });
  },
);
