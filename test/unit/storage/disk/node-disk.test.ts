import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import fs, { existsSync } from "node:fs";
import { mkdtemp, readdir, rm, stat, statfs, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { TestContext } from "vitest";

import { syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import { levelDbError, NodeDisk, unwritten } from "../../../../src/storage/disk/node-disk.ts";
import { skipWithout } from "../../../support/needs.ts";
import { diskContract, faultOf } from "./disk-contract.ts";

async function temporaryDirectory(): Promise<string> {
  return await mkdtemp(join(tmpdir(), "proglog-disk-"));
}

diskContract("a NodeDisk", async () => {
  const directory = await temporaryDirectory();
  return {
    disk: new NodeDisk(join(directory, "root")),
    dispose: async () => {
      await rm(directory, { recursive: true });
    },
  };
});

/** Skips a test that needs a special file of Linux. */
function skipWithoutFile(context: TestContext, path: string): void {
  skipWithout(context, "linux", existsSync(path) ? undefined : `there is no ${path}`);
}

describe("a NodeDisk", () => {
  let directory: string;
  let root: string;
  let disk: NodeDisk;
  const children: ChildProcess[] = [];

  beforeEach(async () => {
    directory = await temporaryDirectory();
    root = join(directory, "some", "root");
    disk = new NodeDisk(root);
  });

  afterEach(async () => {
    for (const child of children.splice(0)) await killed(child);
    await rm(directory, { recursive: true });
  });

  async function killed(child: ChildProcess): Promise<void> {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const exit = new Promise<void>((resolve) => {
      child.once("exit", () => {
        resolve();
      });
    });
    child.kill("SIGKILL");
    await exit;
  }

  /** Starts a process that takes the lock and keeps it. Resolves with its first output. */
  async function spawnOwner(): Promise<{ child: ChildProcess; said: string }> {
    const source = pathToFileURL(join(process.cwd(), "src/storage/disk/node-disk.ts")).href;
    const script = `
      const { NodeDisk } = await import(${JSON.stringify(source)});
      try {
        await new NodeDisk(${JSON.stringify(root)}).lock();
        console.log("held");
        setInterval(() => {}, 1000);
      } catch (error) {
        console.log(error.fault);
      }
    `;
    const options = ["--input-type=module", "--eval", script];
    const child = spawn(process.execPath, options, { stdio: ["ignore", "pipe", "inherit"] });
    children.push(child);
    const said = await new Promise<string>((resolve, reject) => {
      child.stdout.once("data", (data: Buffer) => {
        resolve(data.toString().trim());
      });
      child.once("exit", (code) => {
        reject(new Error(`the process ended with ${String(code)} and said nothing`));
      });
    });
    return { child, said };
  }

  test("gives only its own user access to files and directories", async () => {
    const lock = await disk.lock();
    await disk.makeDirectory("a/b");
    const file = await disk.create("a/b/c");
    await file.close();
    await lock.release();
    const modeOf = async (path: string): Promise<number> => (await stat(path)).mode & 0o777;
    expect(await modeOf(root)).toBe(0o700);
    expect(await modeOf(join(root, "lock"))).toBe(0o700);
    expect(await modeOf(join(root, "a"))).toBe(0o700);
    expect(await modeOf(join(root, "a/b"))).toBe(0o700);
    expect(await modeOf(join(root, "a/b/c"))).toBe(0o600);
  });

  test("creates nothing before it is asked to", async () => {
    expect(await disk.list("")).toEqual([]);
    expect(await faultOf(disk.freeBytes())).toBe("not-found");
    expect(existsSync(root)).toBe(false);
  });

  test("locks out a second process until the lock is released", async () => {
    const lock = await disk.lock();
    expect((await spawnOwner()).said).toBe("locked");
    await lock.release();
    expect((await spawnOwner()).said).toBe("held");
    expect(await faultOf(disk.lock())).toBe("locked");
  }, 30_000);

  test("can be locked as soon as a killed owner is gone", async () => {
    const { child, said } = await spawnOwner();
    expect(said).toBe("held");
    await expect(disk.lock()).rejects.toThrow(`lock ${root}: locked`);
    await killed(child);
    await (await disk.lock()).release();
  }, 30_000);

  test("keeps its lock if this process tries to lock the same directory again", async () => {
    const lock = await disk.lock();
    await symlink(root, join(directory, "other-name"));
    expect(await faultOf(new NodeDisk(root).lock())).toBe("locked");
    expect(await faultOf(new NodeDisk(join(directory, "other-name")).lock())).toBe("locked");
    // Closing any descriptor of the locked file would have released the kernel's lock.
    expect((await spawnOwner()).said).toBe("locked");
    await lock.release();
  }, 30_000);

  test("can be locked even if a power cut has damaged the files next to the lock", async () => {
    await (await disk.lock()).release();
    const names = (await readdir(join(root, "lock"))).filter((name) => name !== "LOCK");
    for (const name of names) await writeFile(join(root, "lock", name), "garbage");
    const lock = await disk.lock();
    expect((await spawnOwner()).said).toBe("locked");
    await lock.release();
  }, 30_000);

  test("goes on reading after reads that failed", async () => {
    await disk.makeDirectory("directory");
    await writeFile(join(root, "a"), "bytes");
    const reading = new NodeDisk(root, "read");
    // A directory can be opened, but not read like a file.
    const directories = await Promise.all([1, 2, 3].map(async () => reading.open("directory")));
    const file = await reading.open("a");
    const failing = directories.map(async (unreadable) => faultOf(unreadable.read(0, 5)));
    expect((await file.read(0, 5)).toString()).toBe("bytes");
    expect(await Promise.all(failing)).toEqual(["io", "io", "io"]);
    expect((await file.read(0, 5)).toString()).toBe("bytes");
    for (const opened of [file, ...directories]) await opened.close();
  });

  test("counts free space in bytes, not in blocks", async () => {
    await disk.makeDirectory("");
    const { bavail, bsize } = await statfs(root);
    expect((await disk.freeBytes()) / (bavail * bsize)).toBeCloseTo(1, 0);
  });

  test("doesn't follow symbolic links to files", async () => {
    await disk.makeDirectory("");
    await writeFile(join(directory, "outside"), "x");
    await symlink(join(directory, "outside"), join(root, "inside"));
    expect(await faultOf(disk.open("inside"))).toBe("denied");
    expect(await faultOf(disk.create("inside"))).toBe("exists");
  });

  test.each([
    ["ENOSPC", "full"],
    ["EDQUOT", "full"],
    ["EACCES", "denied"],
    ["EPERM", "denied"],
    ["EROFS", "denied"],
    ["EIO", "io"],
    ["EMFILE", "io"],
  ])("reports the system's %s as %s", async (code, fault) => {
    await disk.makeDirectory("");
    const file = await disk.create("a");
    const systemError = Object.assign(new Error(code), { code });
    const failing = vi.spyOn(fs, "write").mockImplementation((...given: unknown[]) => {
      process.nextTick(given.at(-1) as (error: Error) => void, systemError);
    });
    onTestFinished(() => failing.mockRestore());
    expect(await faultOf(writeAll(file, 0, Buffer.from("x")))).toBe(fault);
    await file.close();
  });

  test("reports denied if the system denies access", async (context) => {
    // These files are read-only even for root, who can write to any ordinary file.
    skipWithoutFile(context, "/proc/sys/kernel/ostype");
    expect(await faultOf(new NodeDisk("/proc/sys/kernel").open("ostype"))).toBe("denied");
  });

  test("reports not-found if the system can't create a directory there", async (context) => {
    skipWithoutFile(context, "/proc/self");
    expect(await faultOf(new NodeDisk("/proc/proglog/data").lock())).toBe("not-found");
  });

  test("reports full if the device has no space", async (context) => {
    skipWithoutFile(context, "/dev/full");
    const file = await new NodeDisk("/dev").open("full");
    expect(await faultOf(writeAll(file, 0, Buffer.from("x")))).toBe("full");
    await file.close();
  });

  test("treats a failed sync as final", async (context) => {
    // A device that can't be synced. No other sync fails without a broken disk.
    skipWithoutFile(context, "/dev/full");
    const file = await new NodeDisk("/dev").open("full");
    expect(await faultOf(syncFile(file))).toBe("io");
    expect(await faultOf(syncFile(file))).toBe("io");
    await expect(writeAll(file, 0, Buffer.from("x"))).rejects.toThrow("sync full: io");
    await expect(file.truncate(0)).rejects.toThrow("sync full: io");
    await file.close();
  });
});

test.each([
  ["No space left on device", "full"],
  ["Disk quota exceeded", "full"],
  ["Permission denied", "denied"],
  ["Read-only file system", "denied"],
  ["Input/output error", "io"],
])("an error of the database that says %s has the fault %s", (words, fault) => {
  const cause = new Error(`IO error: checkpoint/000005.log: ${words}`);
  expect(levelDbError("write", "checkpoint", cause).fault).toBe(fault);
  const wrapped = new Error("Database failed to open", { cause });
  expect(levelDbError("open", "checkpoint", wrapped).fault).toBe(fault);
});

describe("the rest of a short write", () => {
  const buffers = ["abc", "de", "f"].map((text) => Buffer.from(text));
  const textAfter = (bytes: number): string[] =>
    unwritten(buffers, bytes).map((buffer) => buffer.toString());

  test("starts in the middle of a buffer or at the next one", () => {
    expect(textAfter(0)).toEqual(["abc", "de", "f"]);
    expect(textAfter(1)).toEqual(["bc", "de", "f"]);
    expect(textAfter(3)).toEqual(["de", "f"]);
    expect(textAfter(4)).toEqual(["e", "f"]);
    expect(textAfter(6)).toEqual([]);
  });

  test("is refused for more bytes than the buffers have", () => {
    expect(() => textAfter(7)).toThrow("never longer");
  });
});
