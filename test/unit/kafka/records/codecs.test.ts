/** The four codecs: valid input comes out whole, and no input escapes the limit or hangs. */
import { spawnSync } from "node:child_process";
import { gzipSync, zstdCompressSync } from "node:zlib";

import { describe, expect, test } from "vitest";
import type { TestContext } from "vitest";

import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { codecs, decompress } from "../../../../src/kafka/records/codecs/decompress.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { unsigned } from "../../../support/kafka-batches.ts";
import { skipWithout } from "../../../support/needs.ts";
import { damaged, forSeeds, fuzzing, outcomeOf, randomBytes } from "./seeds.ts";

const lane = new WorkBudget(systemClock).lane("reads");
const limit = 2 ** 20;

async function outcome(codec: number, input: Buffer, bytesMax = limit): Promise<Buffer | number> {
  return outcomeOf(async () => decompress(input, { codec, bytesMax, lane }));
}

/** Noise, text, runs and repeats, which make a compressor use all its kinds of blocks. */
function sample(random: SeededRandom, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  const kinds = random.shuffled([0, 1, 2, 3, 4]).slice(random.integer(0, 4));
  const partMax = random.pick([8, 100, 70_000]);
  for (let at = 0; at < length;) {
    const size = Math.min(length - at, random.integer(1, partMax));
    const kind = random.pick(kinds);
    if (kind === 0) randomBytes(random, size, random.pick([3, 20, 255])).copy(bytes, at);
    else if (kind === 1) randomBytes(random, size, 9).copy(bytes, at);
    else if (kind === 2) bytes.fill(random.integer(0, 1), at, at + size);
    else if (kind === 3)
      bytes.fill(`{"order":${random.integer(0, 9999)},"ok":true}`, at, at + size);
    else bytes.copyWithin(at, random.integer(0, at), at);
    at += size;
  }
  return bytes;
}

function run(program: string, words: readonly string[], input: Buffer): Buffer {
  const { status, stdout, stderr } = spawnSync(program, words, { input, maxBuffer: 2 ** 24 });
  if (status !== 0) throw new Error(`${program} failed: ${String(stderr)}`);
  return stdout;
}

/** A Snappy block with every kind of element. It only finds matches at a few distances. */
function snappyBlock(random: SeededRandom, plain: Buffer): Buffer {
  const parts = [unsigned(plain.length)];
  for (let at = 0, size = 0; at < plain.length; at += size) {
    const distance = random.pick([1, 2, 24, 300, 66_000]);
    const isSame = (): boolean =>
      at + size < plain.length && plain[at + size] === plain[at + size - distance];
    for (size = 0; size < 64 && isSame();) size += 1;
    const low = [distance & 255, (distance >> 8) & 255];
    if (size === 0) {
      size = Math.min(plain.length - at, random.pick([1, 60, 61, 300]));
      const start = size <= 60 ? [(size - 1) << 2] : [61 << 2, (size - 1) & 255, (size - 1) >> 8];
      parts.push(Buffer.from(start), plain.subarray(at, at + size));
    } else if (size >= 4 && size < 12 && distance < 2048) {
      parts.push(Buffer.of(1 | ((size - 4) << 2) | ((distance >> 8) << 5), distance & 255));
    } else if (distance < 65_536) parts.push(Buffer.of(2 | ((size - 1) << 2), ...low));
    else parts.push(Buffer.of(3 | ((size - 1) << 2), ...low, distance >> 16, 0));
  }
  return Buffer.concat(parts);
}

function snappy(random: SeededRandom, plain: Buffer): Buffer {
  if (random.chance(0.5)) return snappyBlock(random, plain);
  const middle = plain.length >> 1;
  const blocks = [plain.subarray(0, middle), plain.subarray(middle)].flatMap((part) => {
    const [size, block] = [Buffer.alloc(4), snappyBlock(random, part)];
    size.writeInt32BE(block.length);
    return [size, block];
  });
  return Buffer.concat([Buffer.from("\x82SNAPPY\0\0\0\0\x01\0\0\0\x01", "latin1"), ...blocks]);
}

const compressors = {
  gzip: (_random: SeededRandom, plain: Buffer) => gzipSync(plain),
  snappy,
  lz4(random: SeededRandom, plain: Buffer) {
    const flags = [
      ["-1", "-9"],
      ["-B4", "-B7"],
      ["-BD", "-BX", "--no-frame-crc"],
    ];
    return run("lz4", ["-c", ...flags.map((choice) => random.pick(choice))], plain);
  },
  zstd(random: SeededRandom, plain: Buffer) {
    const level = random.pick(["--fast=3", "-1", "-3", "-9", "-16"]);
    const flag = random.pick([`--stream-size=${plain.length}`, "--no-check", "--long=27"]);
    return run("zstd", ["-c", level, flag], plain);
  },
};

function needProgram(context: TestContext, name: string): void {
  const isMissing = ["lz4", "zstd"].includes(name) && spawnSync(name, ["-V"]).status !== 0;
  skipWithout(context, "kafka", isMissing ? `install ${name}` : undefined);
}

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("%s", (name) => {
  const [codec, compress] = [codecs[name], compressors[name]];

  test(
    "decompresses valid input, and stays within the limit if damaged",
    fuzzing,
    async (context) => {
      needProgram(context, name);
      await forSeeds(20, async (random) => {
        const plain = sample(random, random.pick([2, 60, 900, 900, 9000, 9000, 300_000]));
        const input = compress(random, plain);
        const output = await outcome(codec, input, plain.length);
        expect(typeof output === "number" ? output : output.equals(plain)).toBe(true);
        expect(await outcome(codec, input, plain.length - 1)).toBe(codes.messageTooLarge);
        expect(await outcome(codec, input.subarray(0, -1))).toBe(codes.invalidRecord);
        for (let left = plain.length > 9000 ? 2 : 30; left > 0; left -= 1) {
          const result = await outcome(codec, damaged(random, input));
          if (typeof result !== "number") expect(result.length).toBeLessThanOrEqual(limit);
        }
      });
    },
  );

  test("lets other work run while it decompresses 4 MiB", async (context) => {
    needProgram(context, name);
    const plain = Buffer.alloc(4 * limit);
    const input = compress(new SeededRandom(1), plain);
    let hasTurned = false;
    systemClock.defer(() => (hasTurned = true));
    expect(await outcome(codec, input, plain.length)).toHaveLength(plain.length);
    expect(hasTurned).toBe(true);
  });
});

test.each([
  ["a Snappy literal whose length wraps around", codecs.snappy, "0a fc faffffff 0000"],
  [
    "98 047 Zstandard matches of 64 KiB",
    codecs.zstd,
    "28b52ffd 0038 550000 00ffffff 54000034 0001",
  ],
])("refuses %s at once", async (_what, codec, hex) => {
  const input = Buffer.from(hex.replaceAll(" ", ""), "hex");
  expect(await outcome(codec, input)).toBe(codes.invalidRecord);
});

describe.each([
  ["on the event loop", 100],
  ["on another thread", 100_000],
])("several parts %s", (_where, length) => {
  const plain = randomBytes(new SeededRandom(1), length, 255);
  const twice = Buffer.concat([plain, plain]);
  const frame = zstdCompressSync(plain);
  const skippable = Buffer.from("502a4d18020000000102", "hex");

  test.each([
    ["gzip members", codecs.gzip, [gzipSync(plain), gzipSync(plain)]],
    ["Zstandard frames", codecs.zstd, [frame, frame]],
    ["frames among skippable ones", codecs.zstd, [skippable, frame, skippable, frame, skippable]],
  ])("joins %s, and limits their sum", async (_what, codec, parts) => {
    const input = Buffer.concat(parts);
    const output = await outcome(codec, input);
    expect(typeof output === "number" ? output : output.equals(twice)).toBe(true);
    expect(await outcome(codec, input, twice.length - 1)).toBe(codes.messageTooLarge);
  });

  test.each([
    ["a frame that is cut short", frame.subarray(0, -1)],
    ["half of a frame's magic number", frame.subarray(0, 2)],
    ["a skippable frame that is cut short", skippable.subarray(0, -1)],
    ["a zero byte and another frame", Buffer.concat([Buffer.of(0), frame])],
  ])("refuses %s after a Zstandard frame", async (_what, rest) => {
    expect(await outcome(codecs.zstd, Buffer.concat([frame, rest]))).toBe(codes.invalidRecord);
  });
});

test("Zstandard may use the window of its highest level, 128 MiB, but no larger one", async () => {
  const frameWith = (power: number) =>
    Buffer.from(`28b52ffd00${((power - 10) << 3).toString(16)}09000041`, "hex");
  expect(await outcome(codecs.zstd, frameWith(27))).toEqual(Buffer.from("A"));
  expect(await outcome(codecs.zstd, frameWith(28))).toBe(codes.invalidRecord);
});

test("stops at the limit of a Zstandard frame that would fill 16 GiB", async () => {
  // Each block repeats one byte for 128 KiB.
  const input = Buffer.from(`28b52ffd0038${"02001041".repeat(2 ** 17)}010000`, "hex");
  expect(await outcome(codecs.zstd, input)).toBe(codes.messageTooLarge);
});
