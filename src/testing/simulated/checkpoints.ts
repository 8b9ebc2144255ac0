/**
 * Checkpoints on a simulated disk. A checkpoint is one file with a checksum, and is always replaced
 * as a whole.
 *
 * This store replaces LevelDB, which needs real files. The store promises only what the port
 * requires: after a crash, either the old or the new checkpoint is there in full.
 */
import { crc32 } from "node:zlib";

import { decodeCheckpoint, encodeCheckpoint } from "../../storage/checkpoint/checkpoint-text.ts";
import type { Checkpoint, CheckpointStore } from "../../storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../storage/damage.ts";
import { DiskError, readWholeFile, replaceFile } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";

export const checkpointFile = "checkpoint.json";

export class SimulatedCheckpoints implements CheckpointStore {
  readonly #disk: Disk;
  readonly #onSave: (checkpoint: Checkpoint) => void;
  #saving: Promise<void> = Promise.resolve();

  /** @param onSave Called with each checkpoint before it is written. */
  constructor(disk: Disk, onSave: (checkpoint: Checkpoint) => void = () => undefined) {
    this.#disk = disk;
    this.#onSave = onSave;
  }

  async load(): Promise<Checkpoint | undefined> {
    let bytes: Buffer;
    try {
      bytes = await readWholeFile(this.#disk, checkpointFile);
    } catch (error) {
      if (error instanceof DiskError && error.fault === "not-found") return undefined;
      throw error;
    }
    const body = bytes.subarray(4);
    const checkpoint = bytes.length > 4 ? decodeCheckpoint(body) : undefined;
    if (checkpoint === undefined || bytes.readUInt32LE(0) !== crc32(body)) {
      throw new DamageError(checkpointFile, 0, "the checkpoint is damaged");
    }
    return checkpoint;
  }

  async save(checkpoint: Checkpoint): Promise<void> {
    const body = encodeCheckpoint(checkpoint);
    this.#onSave(checkpoint);
    const bytes = Buffer.alloc(4 + body.length);
    bytes.writeUInt32LE(crc32(body), 0);
    body.copy(bytes, 4);
    const saving = this.#saving.then(async () => replaceFile(this.#disk, checkpointFile, bytes));
    this.#saving = saving.catch(() => undefined);
    await saving;
  }

  async close(): Promise<void> {
    await this.#saving;
  }
}
