/** When a command takes failed reads for damage, and how much work it starts at once. */
import { expect, test, vi } from "vitest";

import { prefetch } from "../../../../../src/restore/bucket/prefetch.ts";
import {
  BucketError,
  BusyStore,
  StaleCredentials,
} from "../../../../../src/storage/bucket/bucket.ts";
import { settled } from "../../../storage/simulated.ts";
import { indexesOf, startBackup } from "./backup-fixture.ts";

const down = new BucketError("unavailable", "down");
const busy = new BusyStore("busy");
const contents = Buffer.alloc(10_000, "abcdefg");

/** Reads the object a, after it has read the smaller object b. */
async function read(
  faultOf: (key: string, bytes: number, nowMs: number) => Error | false,
  otherBytes = 4000,
) {
  const { calls, bucket, store, clock } = startBackup();
  for (const key of "ab") store.plant(key, contents);
  await calls.get({ key: "b", bytes: otherBytes });
  const get = bucket.get.bind(bucket);
  bucket.get = async (key, range, signal) => {
    const fault = faultOf(key, range?.bytes ?? Infinity, clock.now());
    if (fault) throw fault;
    return get(key, range, signal);
  };
  const ended = calls.get({ key: "a", bytes: contents.length }).then(
    (bytes) => (bytes.equals(contents) ? "whole" : "wrong"),
    (error: unknown) => (error as Error).name,
  );
  while (!(await Promise.race([ended, settled(1).then(() => false)]))) clock.advance(500);
  return ended;
}

test.each<[string, string, Parameters<typeof read>[0]]>([
  ["only its reads fail", "DamageError", (key) => key === "a" && down],
  ["they fail for 5 s", "whole", (key, _, nowMs) => key === "a" && nowMs < 5000 && down],
  ["all reads fail", "BucketError", () => down],
  ["it's busy for a minute", "whole", (key, _, nowMs) => key === "a" && nowMs < 60_000 && busy],
  ["it stays busy", "DamageError", (key) => key === "a" && busy],
  ["all stay busy", "BucketError", () => busy],
  ["all become busy", "BucketError", (key, bytes) => (key === "a" || bytes === 4000) && busy],
  ["only pieces arrive", "whole", (_, bytes) => bytes === Infinity && busy],
  ["credentials expire", "BucketError", (key) => key === "a" && new StaleCredentials("old")],
])("if %s, the read of an object ends as %s", async (_, end, faultOf) => {
  expect(await read(faultOf)).toBe(end);
});

test("a small object doesn't prove that the store delivers large ones", async () => {
  expect(await read((key) => key === "a" && busy, 3072)).toBe("BucketError");
});

test.each([
  [0, 16],
  [64, 2],
  [129, 1],
])("objects of %i MiB are read %i at a time, in order", async (size, count) => {
  const items = indexesOf(0, 39).map((at) => ({ at, bytes: size * 2 ** 20 }));
  const work = vi.fn(async ({ at }: (typeof items)[number]) => at);
  const seen: number[][] = [];
  for await (const at of prefetch(items, work)) seen.push([at, work.mock.calls.length]);
  expect(seen).toEqual(items.map(({ at }) => [at, Math.min(40, at + count)]));
});
