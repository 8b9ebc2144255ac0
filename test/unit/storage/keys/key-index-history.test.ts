/** An index by key that meets the files of an older release, or damage while it is being built. */
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { writeAll } from "../../../../src/storage/disk/disk.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { encodeRows } from "../../../../src/storage/keys/key-rows.ts";
import { markOf } from "../../../../src/storage/keys/key-run.ts";
import { runName } from "../../../../src/storage/keys/key-runs.ts";
import { gatedDisk } from "../gated-disk.ts";
import { quickDisk, settled } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

const directory = "keys";

/** A log in memory with one record in each batch, and the faults that its index has reported. */
class Log {
  readonly generation = 0;
  readonly segments = [];
  readonly startOffset = 0;
  readonly batches: RecordBatch[] = [];
  readonly faults: Error[] = [];

  get endOffset(): number {
    return this.batches.length;
  }

  append(keys: Iterable<string>): void {
    for (const key of keys) {
      const records = encodeRecords([{ key, value: Buffer.from("x") }]);
      this.batches.push({ offset: this.endOffset, count: 1, timestampMs: 1, records });
    }
  }

  async read(offset: number): Promise<RecordBatch[]> {
    return this.batches.slice(offset, offset + 1);
  }
}

async function open(disk: Disk, log: Log, recentMax: number): Promise<KeyIndex> {
  const onFault = (error: Error): unknown => log.faults.push(error);
  const index = await KeyIndex.open({ ...sharedParts(disk), directory, log, onFault, recentMax });
  onTestFinished(async () => index.close());
  return index;
}

test("damage that is found while runs are being written leaves no run out of place", async () => {
  const { disk, hold, release } = gatedDisk();
  const log = new Log();
  const index = await open(disk, log, 2);
  log.append("aa");
  await index.catchUp();
  await settled();
  disk.corrupt(`${directory}/${runName(1)}`, 1, 1);
  hold(({ operation }) => operation === "write");
  log.append("aaaaaaaa");
  const following = index.catchUp();
  await settled();
  const finding = index.find({ key: "a" }, 0);
  await settled();
  release();
  await Promise.all([following, finding]);
  await index.catchUp();
  await settled();
  const all = [...log.batches.keys()];
  expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: all, to: 10 });
  expect(await index.newest("a", 10, { from: 0, to: 10 })).toEqual(all);
  expect(log.faults).toHaveLength(1);
});

/** A run of version 1 with the whole log, as 0.3.0 writes it: pages, a directory and a footer. */
function oldRunOf(log: Log, keys: readonly string[]): Buffer {
  const rows = keys.map((key, offset) => ({ key, offset }));
  rows.sort((one, other) => one.key.localeCompare(other.key));
  const pages: Buffer[] = [];
  const entries: Buffer[] = [];
  for (let at = 0; at < rows.length; at += 7) {
    const page = encodeRows(rows.slice(at, at + 7));
    const entry = Buffer.alloc(8);
    entry.writeUInt32BE(page.length, 0);
    entry.writeUInt32BE(crc32(page), 4);
    pages.push(page);
    entries.push(entry, encodeRows(rows.slice(at, at + 1)));
  }
  const footer = Buffer.alloc(44);
  footer.write("PLKR");
  footer.writeUInt32BE(1, 4);
  footer.writeBigUInt64BE(BigInt(log.endOffset), 16);
  footer.writeBigUInt64BE(BigInt(Buffer.concat(pages).length), 24);
  footer.writeUInt32BE(crc32(Buffer.concat(entries)), 32);
  footer.writeUInt32BE(markOf(log.batches.at(-1) ?? expect.unreachable()), 36);
  footer.writeUInt32BE(crc32(footer.subarray(0, 40)), 40);
  return Buffer.concat([...pages, ...entries, footer]);
}

test("a run of version 1 is used as it is, and later merged with new ones", async () => {
  const [disk, log] = [quickDisk(), new Log()];
  const keys = "abc".repeat(20).split("");
  log.append(keys);
  await disk.makeDirectory(directory);
  const file = await disk.create(`${directory}/${runName(1)}`);
  await writeAll(file, 0, oldRunOf(log, keys));
  await file.close();
  const index = await open(disk, log, 1000);
  const wanted = [...keys.keys()].filter((offset) => keys[offset] === "b");
  expect(await index.find({ key: "b" }, 0)).toEqual({ offsets: wanted, to: 60 });
  expect(await index.newest("b", 9, { from: 0, to: 60 })).toEqual(wanted.slice(-9));
  for (let run = 0; run < 3; run += 1) {
    log.append("b");
    await index.catchUp();
    await index.write();
  }
  await settled();
  expect([await disk.list(directory), log.faults]).toEqual([[runName(5)], []]);
  expect((await index.find({ key: "b" }, 0)).offsets).toEqual([...wanted, 60, 61, 62]);
});
