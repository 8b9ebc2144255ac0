/** Pages of keys and of a key's history, on a real index: order, limits, costs and rewrites. */
import { describe, expect, test, vi } from "vitest";

import type { RecordPage } from "../../../../src/common/api/keys/pages.ts";
import { present } from "../../../../src/common/assert.ts";
import { randomInteger } from "../../../../src/common/random.ts";
import type { Random } from "../../../../src/common/random.ts";
import { PageCache } from "../../../../src/storage/page-cache.ts";
import { narrowKeys, wideKeys } from "../../../../src/storage/keys/key-width.ts";
import type { KeyWidth } from "../../../../src/storage/keys/key-width.ts";
import { stride } from "../../../support/sample.ts";
import { randomFrom } from "../../storage/simulated.ts";
import { startPagedLog } from "../records/paged-log.ts";

type World = Awaited<ReturnType<typeof startPagedLog>>;

const widths = [narrowKeys, wideKeys];
const numbered = (count: number, prefix = "k"): string[] =>
  Array.from({ length: count }, (_, at) => prefix + String(at).padStart(6, "0"));
const offsetsOf = ({ records }: RecordPage<unknown>): number[] =>
  records.map(({ offset }) => offset);

async function withKeys(
  keys: readonly (string | Buffer)[],
  recentMax?: number,
  width?: KeyWidth,
): Promise<World> {
  const world = await startPagedLog(recentMax, width);
  for (const key of keys) world.log.put(key);
  await world.index.catchUp();
  return world;
}

/** How many bytes of rows some work decodes, from the cache or from the disk. */
async function decodedBytes({ disk }: World, work: () => Promise<unknown>): Promise<number> {
  const cached = vi.spyOn(PageCache.prototype, "get");
  const kept = vi.spyOn(PageCache.prototype, "set");
  let total = 0;
  disk.onCall = ({ operation, path, bytes = 0 }) => {
    if (operation === "read" && path.startsWith("keys/")) total += bytes;
    return "ok";
  };
  await work();
  disk.onCall = undefined;
  for (const { value } of cached.mock.results) total += Number(value?.length ?? 0);
  // A section has no rows. It starts with a zero byte, and a page with the length of a key.
  for (const [, , bytes] of kept.mock.calls) if (bytes[0] === 0) total -= bytes.length;
  for (const spy of [cached, kept]) spy.mockRestore();
  return total;
}

describe.each([
  ["in memory", 1000, wideKeys],
  ["in runs", 2, wideKeys],
  ["in the memory of a narrow index", 1000, narrowKeys],
  ["in narrow runs", 2, narrowKeys],
])("keys %s are listed in the order of their bytes", (_, recentMax, width) => {
  const [start, most] = ["s".repeat(width.startBytes), width.wholeBytesMax];
  test.each([
    ["emoji", ["z", "é", "\ue000", "\uffff", "\uffffa", "😀", "😀a", "😁"]],
    ["prefixes of each other", ["a", "a\0", "a\0\0", "a/", "a/b", "aa", "aaa", "b"]],
    [
      "long keys among short ones",
      ["s", start, `${start}a`, `${start}a`.padEnd(most, "x"), `${start}a`.padEnd(most + 1, "x")]
        .concat(`${start}b`.padEnd(400, "x"), `${start}c`, `${start}😀`.padEnd(3000, "x"))
        .concat("t".repeat(65_535)),
    ],
    ["long keys that are cut inside a character", [..."abc"].map((end) => "😀".repeat(20) + end)],
  ])("%s", async (_name, keys) => {
    const world = await withKeys([...keys.toReversed(), ...keys.slice(1, 3)], recentMax, width);
    for (const limit of [1, 2, 100]) {
      expect((await world.pages({ limit })).flat()).toEqual(keys);
      expect((await world.pages({ limit, reverse: true })).flat()).toEqual(keys.toReversed());
    }
    for (const keyPrefix of keys) {
      const within = keys.filter((key) => key.startsWith(keyPrefix));
      expect((await world.pages({ keyPrefix, limit: 2 })).flat()).toEqual(within);
      const reversed = await world.pages({ keyPrefix, limit: 2, reverse: true });
      expect(reversed.flat()).toEqual(within.toReversed());
    }
  });
});

describe("a page of keys", () => {
  test("has no next if nothing follows, even if it's full and deleted keys follow", async () => {
    const world = await withKeys(["a", "b", "c", "d"]);
    world.log.put("c", "");
    world.log.erase("d");
    expect(await world.keys({ limit: 2 })).toMatchObject({ records: [{}, {}], next: null });
    world.log.put("e");
    expect((await world.keys({ limit: 2 })).next).toBe("b");
  });

  test.each([
    [{ after: "a" }, ["b1", "b2"]],
    [{ after: "b15" }, ["b2"]],
    [{ after: "c" }, []],
    [{ after: "z", reverse: true }, ["b2", "b1"]],
    [{ after: "b", reverse: true }, []],
  ])("stays within its prefix with %j", async (request, keys) => {
    const world = await withKeys(["a", "aa", "b1", "b2", "c", "d"]);
    expect(await world.pages({ keyPrefix: "b", ...request })).toEqual([keys]);
  });

  test("leaves out the empty key and keys that aren't UTF-8, without reading them", async () => {
    const bytes = [[0x61, 0xff], [0x80], [0xed, 0xa0, 0x80]].map((key) => Buffer.from(key));
    const long = numbered(10_001).map((end) =>
      Buffer.concat([Buffer.alloc(60, 0xff), Buffer.from(end)]),
    );
    const world = await withKeys(["", ...bytes, ...long, "a", "b"]);
    // Each step is late, so a page ends at the first key at which it can.
    vi.spyOn(world.clock, "now").mockImplementation(() => world.readCount * 1000);
    expect((await world.pages()).flat()).toEqual(["a", "b"]);
    expect((await world.pages({ reverse: true })).flat()).toEqual(["b", "a"]);
    expect(world.readCount).toBeLessThanOrEqual(4);
  });

  test("passes 100 000 tombstones in short pages, and lets other work run", async () => {
    const world = await withKeys(["a", "z"]);
    for (const key of numbered(100_000)) world.log.put(key, "");
    await world.index.catchUp();
    let [inTurn, most] = [0, 0];
    world.onRead = () => {
      world.clock.advance(10);
      if (inTurn === 0) setImmediate(() => (inTurn = 0));
      most = Math.max(most, (inTurn += 1));
    };
    const pages = await world.pages();
    expect(pages.flat()).toEqual(["a", "z"]);
    expect(pages.filter((page) => page.length === 0).length).toBeGreaterThan(3);
    expect(world.readCount).toBeLessThan(2000);
    expect(most).toBeLessThan(40);
  });

  test("ends at 4 MiB, but has at least one record", async () => {
    const world = await startPagedLog();
    for (const [at, mib] of [5, 1.5, 1.5, 1.5].entries())
      world.log.put(`k${at}`, "x".repeat(mib * 2 ** 20));
    expect(await world.pages()).toEqual([["k0"], ["k1", "k2"], ["k3"]]);
  });

  test("of large records reads little more than it returns", async () => {
    const world = await startPagedLog();
    for (const key of numbered(60)) world.log.put(key, "x".repeat(2 ** 20));
    expect((await world.keys({ reverse: true })).records).toHaveLength(3);
    expect(world.readCount).toBeLessThan(8);
  });

  test("doesn't end at a very long deleted key if it has passed a shorter one", async () => {
    const world = await withKeys(["a", "z"]);
    for (const end of "xy") world.log.put("b".repeat(2000) + end, "");
    world.onRead = (offset) => world.clock.advance(offset === 2 ? 600 : 0);
    expect((await world.keys()).next).toBe("a");
    expect((await world.pages()).flat()).toEqual(["a", "z"]);
  });

  test("doesn't show an older record if a key's newest one was removed", async () => {
    const world = await withKeys(["a", "b", "a"]);
    world.log.remove(world.log.rows.slice(2));
    expect(await world.pages()).toEqual([["b"]]);
  });

  test("costs the same among many keys and long histories as among few", async () => {
    const hot = Array.from({ length: 30_000 }, () => "k010050");
    const world = await withKeys([...numbered(30_000), ...hot], 4096);
    await world.index.write();
    for (const request of [{ after: "k010000" }, { after: "k010100", reverse: true }]) {
      expect(await decodedBytes(world, async () => world.keys(request))).toBeLessThan(60_000);
    }
    const middle = async () => world.history({ key: "k010050", before: 45_000 });
    expect(await decodedBytes(world, middle)).toBeLessThan(7000);
    expect(world.readCount).toBeLessThan(10);
  });

  test("reads a damaged index again from the log", async () => {
    const world = await withKeys(numbered(50), 10);
    await world.index.write();
    for (const name of await world.disk.list("keys")) world.disk.corrupt(`keys/${name}`, 3, 1);
    expect((await world.pages()).flat()).toEqual(numbered(50));
    expect(world.faults.splice(0)).not.toEqual([]);
  });

  test("says so if the index isn't built in time", async () => {
    const world = await startPagedLog();
    world.log.put("a");
    vi.spyOn(world.index, "reach").mockImplementation(async () => {
      setImmediate(() => world.clock.advance(5000));
      return new Promise(() => undefined);
    });
    await expect(world.keys()).rejects.toThrow("still building");
    await expect(world.history({ key: "a" })).rejects.toThrow("still building");
  });
});

describe.each(widths)("long keys with the same $startBytes bytes", (width) => {
  const start = "s".repeat(width.startBytes);
  const withOwn = async (keys: readonly (string | Buffer)[], recentMax?: number) =>
    withKeys(keys, recentMax, width);
  const long = `${start}/${"x".repeat(20)}`;

  test("never make next a key outside the prefix", async () => {
    const world = await startPagedLog();
    for (const owner of "abc") for (const key of numbered(5, long + owner)) world.log.put(key, "");
    vi.spyOn(world.clock, "now").mockImplementation(() => (world.readCount += 1000));
    for (const reverse of [false, true])
      expect((await world.pages({ keyPrefix: `${long}b`, reverse })).length).toBeGreaterThan(2);
  });

  test("fill a page even if reading them takes long", async () => {
    const world = await withOwn(numbered(2000, long), 500);
    world.onRead = () => world.clock.advance(width === wideKeys ? 40 : 100);
    expect((await world.keys({ after: `${long}000500` })).records).toHaveLength(100);
  });

  test("are refused if there are over 10 000, but pages before them are served", async () => {
    const world = await withOwn(["a", "b", ...numbered(10_000, long)], 4096);
    expect((await world.keys()).next).toBe(`${long}000097`);
    world.log.put(`${long}more`);
    await expect(world.keys()).rejects.toMatchObject({
      code: "invalid-request",
      message: expect.stringContaining(
        width === wideKeys ? "same first 239 bytes. Use" : "same first 49 bytes. To list",
      ) as string,
    });
    expect((await world.keys({ limit: 2 })).next).toBe("b");
    expect((await world.history({ key: `${long}more` })).records).toHaveLength(1);
  });

  test.each([false, true])(
    "that don't fit in memory are all listed, reverse: %s",
    async (reverse) => {
      const keys = numbered(170, start.padEnd(60_000, "x"));
      const world = await withOwn([`${start}a`, ...keys, `${start}z`]);
      for (const key of keys.slice(5, -5)) world.log.put(key, "");
      const pages = await world.pages({ reverse });
      const all = [`${start}a`, ...keys.slice(0, 5), ...keys.slice(-5), `${start}z`];
      expect(pages.flat()).toEqual(reverse ? all.reverse() : all);
      expect(pages.length).toBeGreaterThan(1);
    },
  );

  test("are looked for only once in a run that has none", async () => {
    const world = await withOwn(numbered(10_000, start));
    await world.index.write();
    const page = async () => world.keys({ after: `${start}005000`, limit: 2 });
    expect(await decodedBytes(world, page)).toBeGreaterThan(500_000);
    expect(await decodedBytes(world, page)).toBeLessThan(10_000);
    const later = `${start}005000`.padEnd(300, "x");
    world.log.put(later);
    await world.index.catchUp();
    await world.index.write();
    expect((await page()).records[0]?.key).toBe(later);
  });
});

describe("during a page", () => {
  /** Runs a change before the first read. */
  const once = (world: World, change: () => unknown): void => {
    world.onRead = async () => {
      world.onRead = () => undefined;
      await change();
    };
  };

  test("appends are ignored, even after they have moved to a run", async () => {
    const world = await withKeys(["a", "b", "c", "d", "e"], 3);
    for (const key of "abc") world.log.put(key, "");
    once(world, async () => {
      for (const key of ["dd", "d", "e", "f"]) world.log.put(key);
      await world.index.catchUp();
      await world.index.write();
    });
    expect(await world.keys({ limit: 2 })).toMatchObject({
      records: [{ offset: 3 }, { offset: 4 }],
      next: null,
    });
  });

  test.each([false, true])("a compaction loses no key, with a purged index: %s", async (purges) => {
    const world = await withKeys(numbered(6), 2);
    once(world, async () => {
      for (const key of numbered(6)) world.log.put(key);
      world.log.compact();
      if (purges) await world.index.purge();
    });
    expect(offsetsOf(await world.keys())).toEqual([6, 7, 8, 9, 10, 11]);
  });

  test("a trim loses no key that has a newer record", async () => {
    const world = await withKeys(["a", "b", "c"]);
    once(world, () => {
      world.log.put("a");
      world.log.startOffset = 2;
    });
    expect(offsetsOf(await world.keys())).toEqual([3, 2]);
  });

  test("endless rewrites end it with what it has, or with an error", async () => {
    const world = await startPagedLog();
    for (const key of numbered(3)) world.log.put(key, "x".repeat(10_000));
    const rewriteAt = (wanted: number) => (offset: number) => {
      world.clock.advance(100);
      if (offset === wanted) world.log.remove([]);
    };
    world.onRead = rewriteAt(2);
    expect(await world.keys()).toMatchObject({ records: [{}, {}], next: "k000001" });
    world.onRead = rewriteAt(0);
    await expect(world.keys()).rejects.toMatchObject({ code: "unavailable" });
  });

  test("a caller that leaves ends the work", async () => {
    const world = await withKeys(numbered(10));
    once(world, () => world.leaving.abort(new Error("gone")));
    await expect(world.keys()).rejects.toThrow("gone");
    await expect(world.history({ key: "k000001" })).rejects.toThrow("gone");
  });

  test("an unreadable record fails only the page that needs it", async () => {
    const world = await withKeys(["c", "b", "a"]);
    world.onRead = (offset) => (offset === 0 ? Promise.reject(new Error("damaged")) : undefined);
    expect(await world.keys({ limit: 2 })).toMatchObject({ records: [{}, {}], next: "b" });
    await expect(world.keys({ after: "b" })).rejects.toThrow("damaged");
  });
});

describe("a page of a history", () => {
  test("has the records below before, newest first, with tombstones", async () => {
    const world = await withKeys(["a", "ab", "a", "", "a"], 2);
    world.log.put("a", "");
    expect(await world.history({ key: "a", limit: 2 })).toMatchObject({
      records: [{ offset: 5 }, { offset: 4 }],
      next: 4,
    });
    const rest = await world.history({ key: "a", limit: 2, before: 4 });
    expect([offsetsOf(rest), rest.next]).toEqual([[2, 0], null]);
    expect(await world.history({ key: "a", before: 0 })).toEqual({ records: [], next: null });
    expect(offsetsOf(await world.history({ key: "", before: 99 }))).toEqual([3]);
  });

  test("has nothing from before a pending erasure, wherever it starts", async () => {
    const world = await withKeys(["a", "b", "a"]);
    for (const key of "cad") world.log.erase(key);
    for (const key of "aba") world.log.put(key);
    world.log.erase("e");
    const pages = [undefined, 8, 6, 5, 4, 3, 1].map(async (before) =>
      world.history({ key: "a", before }),
    );
    expect((await Promise.all(pages)).map(offsetsOf)).toEqual([[8, 6], [6], [], [], [], [], []]);
    expect((await world.history({ key: "a", limit: 2 })).next).toBeNull();
    expect(offsetsOf(await world.history({ key: "b", before: 2 }))).toEqual([1]);
  });
});

test.each([
  ["limit", 0],
  ["limit", 1001],
  ["limit", 1.5],
  ["before", -1],
  ["before", Number.NaN],
])("%s can't be %d", async (field, value) => {
  const page = (await startPagedLog()).history({ key: "a", [field]: value });
  await expect(page).rejects.toMatchObject({ code: "invalid-request", fields: { field } });
});

function pick<Item>(random: Random, items: readonly Item[]): Item {
  return present(items[randomInteger(random, items.length)], "there are items");
}

/** Keys around each length at which the index changes its form. */
function randomKey(random: Random, { startBytes }: KeyWidth): string {
  const [start, more] = ["s".repeat(startBytes), startBytes - 49];
  const starts = [
    "",
    "",
    start.slice(3),
    start,
    "s".repeat(62 + more),
    "t".repeat(70 + more),
    "😀".repeat(startBytes / 4),
  ];
  const letters = ["\0", "a", "s", "é", "\uffff", "😀", "z".repeat(20)];
  const end = Array.from({ length: randomInteger(random, 4) }, () => pick(random, letters));
  return pick(random, starts) + end.join("");
}

async function changeAtRandom(
  { log, index }: World,
  random: Random,
  keys: readonly string[],
): Promise<void> {
  for (let left = randomInteger(random, 300); left > 0; left -= 1) {
    const [key, chance] = [pick(random, keys), random.next()];
    if (chance < 0.02) log.erase(key);
    else if (chance < 0.06) log.put(Buffer.concat([Buffer.from(key), Buffer.of(0xff)]));
    else if (chance < 0.07) for (let nth = 0; nth < 400; nth += 1) log.put(key);
    else log.put(key, chance < 0.3 ? "" : "v");
  }
  if (random.next() < 0.15) log.compact();
  if (random.next() < 0.1) log.startOffset += (log.endOffset - log.startOffset) >> 1;
  if (random.next() < 0.3) await index.purge();
}

const seeds = Array.from({ length: 200 }, (_, seed) => seed).filter(
  (seed) => seed % stride(41) === 0,
);

test.each(widths.flatMap((width) => seeds.map((seed) => ({ seed, width }))))(
  "pages are those of a naive model, seed $seed, width $width.wholeBytesMax",
  async ({ seed, width }) => {
    const random = randomFrom(seed);
    const world = await startPagedLog(pick(random, [40, 700, 30_000]), width);
    const keys = Array.from({ length: pick(random, [10, 100, 600]) }, () =>
      randomKey(random, width),
    );
    for (let round = 0; round < 8; round += 1) {
      await changeAtRandom(world, random, keys);
      for (let nth = 0; nth < 12; nth += 1) {
        const limit = pick(random, [1, 2, 7, 100]);
        const letters = [...pick(random, keys)];
        const keyPrefix = pick(random, [
          "",
          letters.slice(0, randomInteger(random, letters.length + 1)).join(""),
        ]);
        const after = pick(random, ["", pick(random, keys), randomKey(random, width)]);
        const listing = { keyPrefix, after, limit, reverse: random.next() < 0.5 };
        const [all, page] = [world.log.listing(listing), await world.keys(listing)];
        expect(offsetsOf(page), JSON.stringify(listing)).toEqual(all.slice(0, limit));
        expect(page.next).toBe(all.length > limit ? page.records.at(-1)?.key : null);
        const before =
          random.next() < 0.5 ? undefined : randomInteger(random, world.log.endOffset + 2);
        const request = { key: pick(random, keys), before, limit };
        const [whole, part] = [world.log.history(request), await world.history(request)];
        expect(offsetsOf(part), JSON.stringify(request)).toEqual(whole.slice(0, limit));
        expect(part.next).toBe(whole.length > limit ? whole[limit - 1] : null);
      }
    }
  },
);
