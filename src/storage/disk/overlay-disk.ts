/**
 * A view of a disk that keeps all changes in memory, for dry runs.
 *
 * It never changes the disk beneath it. To limit its memory, it keeps only the first bytes that are
 * written. Later writes succeed too, but reading them fails.
 */
import { DiskError } from "./disk.ts";
import type { Disk, DiskCallback, DiskFile, DiskLock } from "./disk.ts";
import { ReadLatency } from "./read-latency.ts";

interface Written {
  readonly from: number;
  readonly to: number;
  /** Undefined beyond the limit. */
  readonly bytes: Buffer | undefined;
}

interface Content {
  /** The real file, and how many of its bytes still count. */
  readonly real?: { readonly path: string; bytes: number };
  /** Oldest first. */
  writes: Written[];
  size: number;
}

export class OverlayDisk implements Disk {
  readonly readAges = new ReadLatency();
  readonly #real: Pick<Disk, "open" | "list">;
  /** What was opened or created, by directory and name. A directory has no content. */
  readonly #known = new Map<string, Map<string, Content | undefined>>();
  /** Real files and directories that count as removed. */
  readonly #hidden = new Set<string>();
  #bytesLeft: number;

  constructor(real: Pick<Disk, "open" | "list">, keptBytesMax = 128 * 1024 * 1024) {
    this.#real = real;
    this.#bytesLeft = keptBytesMax;
  }

  async open(path: string): Promise<DiskFile> {
    return this.#fileOf(path, await this.#contentOf(path));
  }

  async create(path: string): Promise<DiskFile> {
    const { directory, name } = placeOf(path);
    if ((await this.list(directory)).includes(name)) throw new DiskError("exists", "create", path);
    const content = { writes: [], size: 0 };
    this.#put(path, content);
    return this.#fileOf(path, content);
  }

  async list(directory: string): Promise<string[]> {
    const prefix = directory === "" ? "" : `${directory}/`;
    const real = (await this.#real.list(directory)).filter((name) => this.#isShown(prefix + name));
    return [...new Set([...real, ...(this.#known.get(directory)?.keys() ?? [])])].sort();
  }

  async makeDirectory(directory: string): Promise<void> {
    for (let path = directory; path !== ""; path = placeOf(path).directory) this.#put(path);
  }

  async rename(from: string, to: string): Promise<void> {
    const content = await this.#contentOf(from);
    this.#drop(from);
    this.#put(to, content);
  }

  async remove(path: string): Promise<void> {
    await this.#contentOf(path);
    this.#drop(path);
  }

  async removeTree(directory: string): Promise<void> {
    for (const name of this.#known.get(directory)?.keys() ?? []) {
      await this.removeTree(`${directory}/${name}`);
    }
    this.#drop(directory);
  }

  async syncDirectory(): Promise<void> {
    // Nothing here becomes durable.
  }

  async freeBytes(): Promise<number> {
    return Number.MAX_SAFE_INTEGER;
  }

  async lock(): Promise<DiskLock> {
    throw new DiskError("denied", "lock", "");
  }

  #isShown(path: string): boolean {
    return path === "" || (!this.#hidden.has(path) && this.#isShown(placeOf(path).directory));
  }

  #put(path: string, content?: Content): void {
    const { directory, name } = placeOf(path);
    this.#known.getOrInsert(directory, new Map()).set(name, content);
  }

  #drop(path: string): void {
    const { directory, name } = placeOf(path);
    this.#known.get(directory)?.delete(name);
    this.#hidden.add(path);
  }

  async #contentOf(path: string): Promise<Content> {
    const { directory, name } = placeOf(path);
    const known = (): Content | undefined => this.#known.get(directory)?.get(name);
    const isReal = (): boolean => known() === undefined && this.#isShown(path);
    if (isReal()) {
      const size = await this.#withReal(path, async (file) => file.size());
      if (isReal()) this.#put(path, { real: { path, bytes: size }, writes: [], size });
    }
    const content = known();
    if (content === undefined) throw new DiskError("not-found", "open", path);
    return content;
  }

  async #withReal<T>(path: string, use: (file: DiskFile) => Promise<T>): Promise<T> {
    const file = await this.#real.open(path);
    try {
      return await use(file);
    } finally {
      await file.close();
    }
  }

  #fileOf(path: string, content: Content): DiskFile {
    const succeed = (done: DiskCallback): void => queueMicrotask(() => done(undefined));
    return {
      path,
      write: (from, buffers, done) => {
        const to = buffers.reduce((end, { length }) => end + length, from);
        this.#bytesLeft -= to - from;
        const bytes = this.#bytesLeft < 0 ? undefined : Buffer.concat(buffers);
        content.writes.push({ from, to, bytes });
        content.size = Math.max(content.size, to);
        succeed(done);
      },
      sync: succeed,
      read: async (position, bytes) => this.#read(path, content, { position, bytes }),
      size: async () => content.size,
      truncate: async (size) => {
        content.size = size;
        content.writes = content.writes.map((one) => ({ ...one, to: Math.min(one.to, size) }));
        if (content.real) content.real.bytes = Math.min(content.real.bytes, size);
      },
      close: async () => undefined,
    };
  }

  async #read(
    path: string,
    { real, writes, size }: Content,
    { position, bytes }: Record<"position" | "bytes", number>,
  ): Promise<Buffer> {
    const result = Buffer.alloc(Math.max(0, Math.min(bytes, size - position)));
    if (real !== undefined && position < real.bytes) {
      const count = Math.min(result.length, real.bytes - position);
      (await this.#withReal(real.path, async (file) => file.read(position, count))).copy(result);
    }
    for (const written of writes) {
      const from = Math.max(written.from, position);
      const to = Math.min(written.to, position + result.length);
      if (from >= to) continue;
      if (written.bytes === undefined) throw new OverlayLimitError("io", "read", path);
      written.bytes.copy(result, from - position, from - written.from, to - written.from);
    }
    return result;
  }
}

/** A read of bytes that weren't kept. The real disk isn't at fault. */
export class OverlayLimitError extends DiskError {}

function placeOf(path: string): Record<"directory" | "name", string> {
  const slash = path.lastIndexOf("/");
  return { directory: path.slice(0, Math.max(0, slash)), name: path.slice(slash + 1) };
}
