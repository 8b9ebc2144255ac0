/** Long keys of both widths of the index are found in all that stores them (write-long-keys.ts). */
import { readdir, rm } from "node:fs/promises";

import { describe, expect, test } from "vitest";

import { Client } from "../../src/index.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";

let keys: readonly string[];

/** Checks look-ups, pages, conditions and an erasure. A key's offset is its place in `keys`. */
async function expectKeys({ rpcAddr }: Addresses, { rebuilds = false } = {}): Promise<void> {
  const client = new Client({ servers: [rpcAddr] });
  try {
    await client.createLog("raises-the-format");
    for (const name of ["cold", "local"]) {
      const log = client.log(name);
      for (const isOn of rebuilds ? [false, true] : [])
        await client.createLog(name, { keys: isOn });
      expect((await log.listKeys()).records.map(({ key }) => key)).toEqual(keys.toSorted());
      for (const [offset, key] of keys.entries()) {
        const stream = log.stream(key);
        expect(await stream.last()).toMatchObject({ offset });
        await expect(stream.append("x", { lastOffset: null })).rejects.toMatchObject({
          code: "key-changed",
        });
        await stream.append("x", { lastOffset: offset });
        expect((await stream.history()).records).toMatchObject([{}, { offset }]);
      }
      const erased = keys.findIndex(({ length }) => length === 100);
      await log.erase(keys[erased] ?? "");
      await expect
        .poll(async () => (await log.read(erased)).isRemoved, { timeout: 60_000 })
        .toBe(true);
    }
  } finally {
    await client.close();
  }
}

describe.each([
  [8, undefined],
  [9, true],
])("format %i", (format, hasWideKeys) => {
  unpackForEach(`${format}-long-keys`, (given) => ({ keys } = given as { keys: string[] }));

  const widthsIn = async (name: string) =>
    (await checkpointOf(name)).named?.logs.slice(0, 2).map(({ row }) => row.hasWideKeys);

  test.each(["its runs", "the bucket's notes", "a rebuilt index"])(
    "a directory, with %s",
    async (source) => {
      const options = await serveBucket(pathOf("bucket"));
      expect(await readdir(pathOf("data/keys/0000000001"))).not.toEqual([]);
      if (source === "the bucket's notes") await rm(pathOf("data/keys"), { recursive: true });
      const rebuilds = source === "a rebuilt index";
      await withNode("data", async (node) => expectKeys(node, { rebuilds }), options);
      expect(await widthsIn("data")).toEqual(Array(2).fill(rebuilds || hasWideKeys));
    },
  );

  test.each(["file", "bucket"])("a restore from a %s", async (source) => {
    const options = await serveBucket(pathOf("bucket"));
    const flags = [options.bucket, "--bucket-endpoint", options.bucketEndpoint];
    await restore(...(source === "file" ? [pathOf("all.backup")] : flags));
    await withNode("new", expectKeys, options);
    expect(await widthsIn("new")).toEqual([hasWideKeys, hasWideKeys]);
  });
});
