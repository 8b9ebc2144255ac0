/**
 * Real file systems that a test can fill, break and cut from power: ext4 on loop devices.
 *
 * They are mounted only inside a namespace, so each mount and its loop device end with the test.
 * Without a sync, the journal is written only every 300 s, and ext4 doesn't flush renamed files by
 * itself. So a power cut really loses everything that wasn't synced.
 */
import { statfs, truncate, writeFile } from "node:fs/promises";
import { mkdirSync } from "node:fs";
import { join } from "node:path";

import { until } from "../../support/cluster/poll.ts";
import { run } from "./namespace.ts";
import type { Namespace } from "./namespace.ts";

export interface LoopDiskOptions {
  /** The directory of the image and the mount point. */
  readonly directory: string;
  readonly name: string;
  readonly bytes: number;
}

/**
 * Tells ext4 to write nothing more to the given directories: FS_IOC_GOINGDOWN without flushing the
 * journal.
 */
const cutProgram = `
import fcntl, os, struct, sys
disks = [os.open(path, os.O_RDONLY) for path in sys.argv[1:]]
for disk in disks:
    fcntl.ioctl(disk, 0x8004587d, struct.pack("I", 2))
`;

export class LoopDisk {
  /** Mount point, as processes in the namespace see it. */
  readonly path: string;
  readonly #space: Namespace;
  readonly #image: string;

  private constructor(space: Namespace, { directory, name }: LoopDiskOptions) {
    this.#space = space;
    this.#image = join(directory, `${name}.img`);
    this.path = join(directory, `${name}-disk`);
  }

  static async make(space: Namespace, options: LoopDiskOptions): Promise<LoopDisk> {
    const disk = new LoopDisk(space, options);
    await writeFile(disk.#image, "");
    await truncate(disk.#image, options.bytes);
    await run(["mkfs.ext4", "-q", "-F", "-m", "0", disk.#image]);
    mkdirSync(disk.path);
    await disk.mount();
    return disk;
  }

  /** Cuts the power of all these disks, one right after another. */
  static async cutPower(space: Namespace, disks: readonly LoopDisk[]): Promise<void> {
    await space.run(["python3", "-c", cutProgram, ...disks.map((disk) => disk.path)]);
  }

  async mount(): Promise<void> {
    const options = "loop,commit=300,noauto_da_alloc,errors=remount-ro";
    await this.#space.run(["mount", "-o", options, this.#image, this.path]);
  }

  /** Unmounts the disk. Data that was lost in a power cut stays lost. */
  async unmount(): Promise<void> {
    await until(`${this.path} to be unmounted`, async () => {
      await this.#space.run(["umount", this.path]);
      return true;
    });
  }

  async remount(): Promise<void> {
    await this.unmount();
    await this.mount();
  }

  /** Triggers a file system error, after which the kernel makes the file system read-only. */
  async turnReadOnly(): Promise<void> {
    const source = await this.#space.run(["findmnt", "-n", "-o", "SOURCE", this.path]);
    const device = source.trim().replace("/dev/", "");
    await writeFile(`/sys/fs/ext4/${device}/trigger_fs_error`, "a test");
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.#space.seen(this.path));
    return bavail * bsize;
  }

  /** Fills the disk until only this many bytes are free. 0 fills it completely. */
  async fill(bytesLeft: number): Promise<void> {
    // The file system needs some blocks to record which ones the filler uses.
    const bytes = (await this.freeBytes()) - Math.max(bytesLeft, 2 * 1024 * 1024);
    await this.#space.run(["fallocate", "-l", String(bytes), join(this.path, "filler")]);
    if (bytesLeft > 0) return;
    const rest = ["if=/dev/zero", `of=${join(this.path, "filler-rest")}`, "bs=4k", "conv=fsync"];
    const ended = await this.#space.run(["dd", ...rest]).catch((error: unknown) => error);
    if (!String(ended).includes("No space left")) throw new Error(`dd ended: ${String(ended)}`);
  }

  /** Frees the space that `fill` took. */
  async makeRoom(): Promise<void> {
    const fillers = ["filler", "filler-rest"].map((name) => join(this.path, name));
    await this.#space.run(["rm", "-f", ...fillers]);
  }
}
