/** The helpers on top of the disk port. */
import { expect, test } from "vitest";

import { readWholeFile, removeIfThere, replaceFile } from "../../../../src/storage/disk/disk.ts";
import { countingOpenFiles, quickDisk } from "../simulated.ts";
import { faultOf } from "./disk-contract.ts";

test("a file in a directory is replaced durably, even if an earlier try left a temporary file", async () => {
  const disk = quickDisk();
  await disk.makeDirectory("a/b");
  for (const directory of ["", "a"]) await disk.syncDirectory(directory);
  await (await disk.create("a/b/file.tmp")).close();
  await replaceFile(disk, "a/b/file", Buffer.from("new"));
  expect(disk.durableBytes("a/b/file")?.toString()).toBe("new");
});

test.each(["write", "sync", "rename", "size", "read"] as const)(
  "a failed %s leaves a small file as it was, and no file open",
  async (operation) => {
    const inner = quickDisk();
    const counted = countingOpenFiles(inner);
    await replaceFile(counted.disk, "a", Buffer.from("old"));
    inner.onCall = (call) => (call.operation === operation ? "io" : "ok");
    const copying = readWholeFile(counted.disk, "a").then(async (bytes) =>
      replaceFile(counted.disk, "a", bytes.reverse()),
    );
    expect(await faultOf(copying)).toBe("io");
    expect([inner.snapshotBytes("a")?.toString(), counted.openCount()]).toEqual(["old", 0]);
  },
);

test("the removal of a file that may be gone still reports every other fault", async () => {
  const disk = quickDisk();
  expect(await faultOf(removeIfThere(disk, "a"))).toBe("none");
  for (const fault of ["io", "denied", "full"] as const) {
    disk.onCall = () => fault;
    expect(await faultOf(removeIfThere(disk, "a"))).toBe(fault);
  }
});
