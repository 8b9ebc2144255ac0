/**
 * How a NodeDisk uses the system's calls, when they do only a part of their work, fail or take
 * long.
 */
import fs from "node:fs";
import { mkdtemp, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test, vi } from "vitest";

import { syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import type { DiskFile } from "../../../../src/storage/disk/disk.ts";
import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";
import { settled } from "../simulated.ts";
import { faultOf } from "./disk-contract.ts";

type Done = (error: Error | null, bytes?: number) => void;

let directory: string;
/** Has ten bytes, knows its size, and has had a quick sync. */
let file: DiskFile;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-disk-"));
  file = await new NodeDisk(directory, "write", undefined, performance).create("a");
  await writeAll(file, 0, Buffer.from("0123456789"));
  await file.size();
  await syncTaking(0.1);
});

async function syncTaking(ms: number): Promise<void> {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  const synced = syncFile(file);
  now.mockReturnValue(ms);
  await synced;
  now.mockRestore();
}

afterEach(async () => {
  vi.restoreAllMocks();
  await file.close();
  await rm(directory, { recursive: true });
});

function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

/** Lets each write of the system take at most this many bytes. */
function shortenWrites(bytesMax: number): void {
  const part = (descriptor: unknown, buffers: unknown, position: unknown): number => {
    const bytes = Buffer.concat(buffers as Buffer[]).subarray(0, bytesMax);
    return fs.writeSync(descriptor as number, bytes, 0, bytes.length, position as number);
  };
  vi.spyOn(fs, "writevSync").mockImplementation(part);
  vi.spyOn(fs, "writev").mockImplementation((...[descriptor, buffers, at, done]: unknown[]) => {
    process.nextTick(done as Done, null, part(descriptor, buffers, at));
  });
  vi.spyOn(fs, "write").mockImplementation((...[descriptor, buffer, , , at, done]: unknown[]) => {
    process.nextTick(done as Done, null, part(descriptor, [buffer], at));
  });
}

test.each([
  ["inside the file", 1, "0abcdefgh9"],
  ["that grows the file", 6, "012345abcdefgh"],
])("a short write %s continues at the right position", async (_name, position, text) => {
  for (const bytesMax of [1, 2, 3, 4, 7]) {
    await writeAll(file, 0, Buffer.from("0123456789"));
    shortenWrites(bytesMax);
    await writeAll(file, position, ...["abc", "d", "efgh"].map((part) => Buffer.from(part)));
    vi.restoreAllMocks();
    expect(await readFile(join(directory, "a"), "latin1")).toBe(text);
  }
});

test("a write that makes no progress fails", async () => {
  vi.spyOn(fs, "write").mockImplementationOnce((...given: unknown[]) => {
    process.nextTick(given.at(-1) as Done, null, 0);
  });
  expect(await faultOf(writeAll(file, 10, Buffer.from("x")))).toBe("io");
});

test("a failed write inside the file is reported, and can be tried again", async () => {
  vi.spyOn(fs, "writevSync").mockImplementationOnce(() => {
    throw systemError("ENOSPC");
  });
  expect(await faultOf(writeAll(file, 0, Buffer.from("x")))).toBe("full");
  expect(await faultOf(writeAll(file, 0, Buffer.from("x")))).toBe("none");
});

test("only a small write that doesn't grow the file blocks the event loop", async () => {
  const blocking = vi.spyOn(fs, "writevSync");
  const blocks = async (position: number, bytes: number): Promise<boolean> => {
    blocking.mockClear();
    await writeAll(file, position, Buffer.alloc(bytes));
    return blocking.mock.calls.length > 0;
  };
  expect([await blocks(8, 2), await blocks(9, 2)]).toEqual([true, false]);
  await file.truncate(300_000);
  await file.size();
  expect(await blocks(0, 300_000)).toBe(false);
  await file.truncate(4);
  expect([await blocks(2, 2), await blocks(4, 2)]).toEqual([true, false]);
});

test("no write blocks the event loop on a disk whose syncs aren't quick", async () => {
  for (let count = 0; count < 32; count += 1) await syncTaking(1);
  const blocking = vi.spyOn(fs, "writevSync");
  await writeAll(file, 0, Buffer.from("x"));
  expect(blocking).not.toHaveBeenCalled();
});

test("a short read continues until it has all bytes or the file ends", async () => {
  vi.spyOn(fs, "read").mockImplementation((...given: unknown[]) => {
    const [descriptor, target, filled, bytes, position, done] = given as [
      number,
      Buffer,
      number,
      number,
      number,
      Done,
    ];
    const bytesRead = fs.readSync(descriptor, target, filled, Math.min(bytes, 3), position);
    process.nextTick(done, null, bytesRead);
  });
  expect((await file.read(1, 8)).toString()).toBe("12345678");
  expect((await file.read(2, 50)).toString()).toBe("23456789");
});

test("two reads of all files run at a time, and the others start in their order", async () => {
  const disk = new NodeDisk(directory, "write", undefined, performance);
  const [one, other] = [await disk.open("a"), await disk.open("a")];
  const positions: unknown[] = [];
  const running: Done[] = [];
  vi.spyOn(fs, "read").mockImplementation((...given: unknown[]) => {
    positions.push(given[4]);
    running.push(given[5] as Done);
  });
  const reads = [one, other, one, other, one].map(async (each, at) => each.read(at, 1));
  const counts: number[] = [];
  while (running.length > 0) {
    counts.push(running.length);
    running.shift()?.(null, 1);
  }
  await Promise.all(reads);
  for (const opened of [one, other]) await opened.close();
  expect(counts).toEqual([2, 2, 2, 2, 1]);
  expect(positions).toEqual([0, 1, 2, 3, 4]);
});

test("a sync that failed for lack of space is final, even if the next one would succeed", async () => {
  vi.spyOn(fs, "fdatasync").mockImplementationOnce((_descriptor, done) => {
    process.nextTick(done, systemError("ENOSPC"));
  });
  expect([await faultOf(syncFile(file)), await faultOf(syncFile(file))]).toEqual(["io", "io"]);
});

test("a descriptor is closed only after the last call in flight", async () => {
  const running: Done[] = [];
  const hold = (...given: unknown[]): void => {
    running.push(given.at(-1) as Done);
  };
  vi.spyOn(fs, "read").mockImplementation(hold);
  vi.spyOn(fs, "fdatasync").mockImplementation(hold);
  const close = vi.spyOn(fs, "close");
  const calls = [file.read(0, 1), syncFile(file), file.close()];
  const closeCounts: number[] = [];
  for (const done of running) {
    await settled(2);
    closeCounts.push(close.mock.calls.length);
    done(null, 1);
  }
  await Promise.all(calls);
  expect([...closeCounts, close.mock.calls.length]).toEqual([0, 0, 1]);
});

test("the names of a new root and of its new parents are synced, as is a directory on request", async () => {
  const synced: number[] = [];
  vi.spyOn(fs, "fsync").mockImplementation((descriptor, done) => {
    synced.push(fs.fstatSync(descriptor).ino);
    done(null);
  });
  const disk = new NodeDisk(join(directory, "b/c/root"), "write", undefined, performance);
  await disk.makeDirectory("d");
  await disk.syncDirectory("d");
  const wanted = ["b/c", "b", "", "b/c/root/d"].map(
    async (path) => (await stat(join(directory, path))).ino,
  );
  expect(synced).toEqual(await Promise.all(wanted));
});

test("several calls can create the same directories at once", async () => {
  const disk = new NodeDisk(join(directory, "root"), "write", undefined, performance);
  await Promise.all(["b/1", "b/2", "b/2"].map(async (path) => disk.makeDirectory(path)));
  expect(await disk.list("b")).toEqual(["1", "2"]);
});
