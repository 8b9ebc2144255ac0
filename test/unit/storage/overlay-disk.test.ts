/** An overlay disk sees its own changes, and the underlying disk stays unchanged. */
import { expect, test } from "vitest";

import { randomInteger } from "../../../src/common/random.ts";
import { readWholeFile, replaceFile, writeAll } from "../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../src/storage/disk/disk.ts";
import { OverlayDisk, OverlayLimitError } from "../../../src/storage/disk/overlay-disk.ts";
import { quickDisk, randomFrom } from "./simulated.ts";

async function filesOf(disk: Disk): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const directory of await disk.list("")) {
    for (const path of (await disk.list(directory)).map((name) => `${directory}/${name}`)) {
      files[path] = (await readWholeFile(disk, path)).toString();
    }
  }
  return files;
}

async function change(disk: Disk): Promise<void> {
  const file = await disk.open("a/1");
  await writeAll(file, 2, Buffer.from("xy"), Buffer.from("z"));
  await file.truncate(4);
  await writeAll(file, 7, Buffer.from("end"));
  await disk.remove("a/2");
  await expect(disk.open("a/2")).rejects.toMatchObject({ fault: "not-found" });
  await expect(disk.create("a/3")).rejects.toMatchObject({ fault: "exists" });
  await disk.create("b/2");
  await disk.removeTree("b");
  await disk.makeDirectory("b");
  await disk.rename("a/3", "b/3");
  await replaceFile(disk, "a/4", Buffer.from("new"));
}

test("an overlay ends with the files that the real disk would have, and leaves that disk alone", async () => {
  const real = quickDisk();
  for (const path of ["a/1", "a/2", "a/3", "a/4", "b/1"]) {
    await real.makeDirectory(path.slice(0, 1));
    await replaceFile(real, path, Buffer.from(`bytes of ${path}`));
  }
  const before = await filesOf(real);
  const trial = new OverlayDisk(real);
  await change(trial);
  const tried = await filesOf(trial);
  expect(await filesOf(real)).toEqual(before);
  await change(real);
  expect(tried).toEqual(await filesOf(real));
});

test("an overlay accepts writes beyond its limit, but can't read them", async () => {
  const file = await new OverlayDisk(quickDisk(), 4).create("file");
  await writeAll(file, 0, Buffer.from("kept"));
  await writeAll(file, 4, Buffer.from("lost"));
  expect([await file.size(), (await file.read(0, 4)).toString()]).toEqual([8, "kept"]);
  await expect(file.read(0, 5)).rejects.toThrow(OverlayLimitError);
});

test.each([1, 2, 3])(
  "an overlay's file reads like a real one after any writes and cuts: %i",
  async (seed) => {
    const [real, random] = [quickDisk(), randomFrom(seed)];
    const pick = (): number => randomInteger(random, 30);
    await replaceFile(real, "file", Buffer.alloc(40, "abc"));
    const files = [await new OverlayDisk(real.fork("kill")).open("file"), await real.open("file")];
    for (let step = 1; step < 40; step += 1) {
      const [at, bytes, from] = [pick(), Buffer.from([step, step + 1, step + 2]), pick()];
      const seen = [];
      for (const file of files) {
        await (step % 3 === 0 ? file.truncate(at) : writeAll(file, at, bytes));
        seen.push([await file.size(), await file.read(from, 20)]);
      }
      expect(seen[0]).toEqual(seen[1]);
    }
    for (const file of files) await file.close();
  },
);
