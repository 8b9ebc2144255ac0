/** A compressed file that changes under its reader. */
import { expect, test } from "vitest";

import {
  compressAtOnce,
  CompressedFile,
  writeCompressed,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { quickDisk } from "../simulated.ts";

test.each([100, 200])("is damaged if a valid file of %i bytes overwrites it", async (bytes) => {
  const file = await quickDisk().create("segment");
  const write = async (plain: Buffer) => {
    const read = async () => Promise.resolve(plain);
    await writeCompressed(file, { bytes: plain.length, read, compress: compressAtOnce });
  };
  await write(Buffer.alloc(100, 1));
  const reader = new CompressedFile(file);
  await reader.read(0, 100);
  await write(Buffer.alloc(bytes, 2));
  await expect(reader.read(0, bytes, true)).rejects.toThrow(DamageError);
  expect(await reader.read(0, bytes)).toEqual(Buffer.alloc(100, 1));
});
