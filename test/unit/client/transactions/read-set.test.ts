/** A transaction reads some keys again, in case a restore has replaced their records. */
import { expect, test } from "vitest";

import { KeyLock } from "../../../../src/client/core/keys/key-lock.ts";
import { onVersion } from "../../../../src/client/core/keys/key-stream.ts";
import { LogLookup } from "../../../../src/client/core/calls/log-lookup.ts";
import { ReadSet } from "../../../../src/client/core/transactions/read-set.ts";
import { callsOf } from "../answers.ts";
import { ManualClock } from "../manual-clock.ts";

test("of each log's reads in one second, the one with the highest offset is checked", async () => {
  const clock = new ManualClock();
  const reads = new ReadSet({});
  const asked: string[] = [];
  let history = "first";
  const read = async (log: string, lastOffset: number | null) => {
    const key = `${log}${lastOffset}`;
    const last = async (options: object) => {
      asked.push(key);
      (Reflect.get(options, onVersion) as (seen: object) => void)({ lastOffset, tag: history });
    };
    const lookup = new LogLookup(log, callsOf(clock, {}));
    const place = { lookup, key, keyLock: new KeyLock(clock), stream: { last, read: last } };
    await reads.read(place, "last");
  };
  await Promise.all([read("a", 1), read("a", 5), read("a", 2), read("b", 0), read("c", null)]);
  await clock.advance(1000);
  await read("a", 9);
  await clock.advance(1000);
  await read("a", 10);
  asked.length = 0;
  history = "restored";
  await reads.checkOldReads(clock.now());
  expect(asked).toEqual(["a5", "b0", "a9"]);
  expect(reads.conflict).toMatchObject({ code: "key-changed" });
});
