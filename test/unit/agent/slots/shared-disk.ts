/** A simulated disk that several processes share, with a lock for each of its directories. */
import { DiskError } from "../../../../src/storage/disk/disk.ts";
import type { Disk, DiskFile } from "../../../../src/storage/disk/disk.ts";
import { ReadLatency } from "../../../../src/storage/disk/read-latency.ts";
import type { CrashMode, SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";

const never = async <T>(): Promise<T> => new Promise<T>(() => undefined);
const reading = new Set(["open", "list", "read", "size", "freeBytes"]);

export class SharedDisk {
  disk: SimulatedDisk;
  readonly locks = new Map<string, DiskUser>();

  constructor(disk: SimulatedDisk) {
    this.disk = disk;
  }

  /** The caller must have killed all users. */
  crash(mode: CrashMode): void {
    this.disk = this.disk.crash(mode);
  }
}

/** A process. Once it's killed, its locks are free, and its calls get no answer. */
export class DiskUser {
  isDead = false;
  /** Called before each call that changes something. It may kill the process. */
  onStep: (step: string) => void = () => undefined;
  readonly #shared: SharedDisk;

  constructor(shared: SharedDisk) {
    this.#shared = shared;
  }

  kill(): void {
    this.isDead = true;
    for (const [path, holder] of this.#shared.locks) {
      if (holder === this) this.#shared.locks.delete(path);
    }
  }

  at(root: string): Disk {
    const { disk, locks } = this.#shared;
    const full = (path: string): string => [root, path].filter((part) => part !== "").join("/");
    const byPath =
      (name: "makeDirectory" | "remove" | "removeTree" | "syncDirectory") => async (path: string) =>
        this.#call(name, full(path), async () => disk[name](full(path)));
    const opening = (name: "open" | "create") => async (path: string) =>
      this.#file(await this.#call(name, full(path), async () => disk[name](full(path))));
    return {
      readAges: new ReadLatency(),
      open: opening("open"),
      create: opening("create"),
      list: async (path) => this.#call("list", path, async () => disk.list(full(path))),
      makeDirectory: byPath("makeDirectory"),
      remove: byPath("remove"),
      removeTree: byPath("removeTree"),
      syncDirectory: byPath("syncDirectory"),
      rename: async (from, to) =>
        this.#call("rename", full(from), async () => disk.rename(full(from), full(to))),
      freeBytes: async () => this.#call("freeBytes", root, async () => disk.freeBytes()),
      lock: async () => {
        // As on a real disk, a lock creates its directory.
        await byPath("makeDirectory")("lock");
        if (locks.has(root)) throw new DiskError("locked", "lock", root);
        locks.set(root, this);
        return {
          release: async () => {
            if (locks.get(root) === this) locks.delete(root);
            return Promise.resolve();
          },
        };
      },
    };
  }

  #file(file: DiskFile): DiskFile {
    const { path } = file;
    const answering = (name: string, start: (done: (error?: DiskError) => void) => void) =>
      this.#call(name, path, async () => new Promise<DiskError | undefined>(start));
    return {
      path,
      write: (position, buffers, done) =>
        void answering("write", (end) => file.write(position, buffers, end)).then(done),
      sync: (done) => void answering("sync", (end) => file.sync(end)).then(done),
      read: async (position, bytes) =>
        this.#call("read", path, async () => file.read(position, bytes)),
      size: async () => this.#call("size", path, async () => file.size()),
      truncate: async (bytes) => this.#call("truncate", path, async () => file.truncate(bytes)),
      close: async () => file.close(),
    };
  }

  async #call<T>(name: string, path: string, run: () => Promise<T>): Promise<T> {
    if (!this.isDead && !reading.has(name)) this.onStep(`${name} ${path}`);
    if (this.isDead) return never();
    return run().finally(async () => (this.isDead ? never() : undefined));
  }
}
