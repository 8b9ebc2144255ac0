/**
 * Applies entries to the commit logs of a directory without a running node, as a node would.
 *
 * In a recovery, every file that the base checkpoint names must stay until a new checkpoint is
 * saved. A restore has no checkpoint yet, and is thrown away if it fails. So a restore deletes the
 * files of trimmed and evicted segments at once, and the disk needs only about the local size.
 */
import type { Clock } from "../common/clock.ts";
import type { Entry } from "../raft/index.ts";
import { inputOf } from "../replica/applier.ts";
import type { BucketChange } from "../state-machine/bucket/table.ts";
import type { RewriteChange } from "../state-machine/cleaning/table.ts";
import { decodeCommand, encodeCommand, encodeParts } from "../state-machine/command.ts";
import { StateMachine } from "../state-machine/state-machine.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../storage/commit-log/commit-log.ts";
import { CommitLogs } from "../storage/commit-log/commit-logs.ts";
import type { SegmentId } from "../storage/commit-log/segment.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { frameKinds, readHeader } from "../storage/frame.ts";
import { Failing, syncBytes } from "./offline-logs.ts";
import type { RestoreSpace } from "./restore-space.ts";

export interface ReplayParts {
  readonly disk: Disk;
  readonly clock: Clock;
  /** Only for a restore, which deletes files as early as it can to stay within this space. */
  readonly space?: RestoreSpace;
  /** True if a restore keeps the files of the segments that the entries evict. */
  readonly isLocal?: boolean | undefined;
  /** True if the data of some segments is missing. Rewriting those segments produces no file. */
  readonly lacksSegments?: boolean;
}

/** An erasure that the original cluster made after the restore target. */
export interface LaterErasure {
  readonly log: number;
  /** The encoded record. */
  readonly tombstone: Buffer;
  readonly atMs: number;
}

/** The changes in an entry about the bucket; none for any other entry. */
export function bucketChangesIn({ data }: Entry): readonly BucketChange[] {
  const header = readHeader(data, 0);
  return header?.kind === frameKinds.bucket ? (decodeCommand(data, header) as BucketChange[]) : [];
}

/**
 * Applies entries, and keeps all files of the base. The records are durable when this resolves, but
 * a node sees them only once the returned state has been saved.
 */
export async function replayed(
  { disk, clock }: Pick<ReplayParts, "disk" | "clock">,
  base: Checkpoint,
  entries: AsyncIterable<Entry>,
): Promise<Checkpoint> {
  const replay = await Replay.open({ disk, clock }, base);
  try {
    for await (const entry of entries) await replay.apply(entry);
    return await replay.finish();
  } finally {
    await replay.close();
  }
}

/** The methods throw an EntryError, a DamageError, a DiskError, or ProglogError `disk-full`. */
export class Replay {
  readonly #space: RestoreSpace | undefined;
  readonly #isLocal: boolean;
  readonly #logs: CommitLogs;
  readonly #failing: Failing;
  readonly #machine: StateMachine;
  readonly #evicted: SegmentId[] = [];
  #term: number;
  #unsyncedBytes = 0;

  /** @param base Its segments must be on disk. Its segment size decides where new ones end. */
  static async open(parts: ReplayParts, base: Checkpoint): Promise<Replay> {
    const failing = new Failing();
    const options = {
      ...commitLogDefaults,
      tailCacheBytes: 0,
      isRepairable: parts.lacksSegments === true,
    };
    const logs = await CommitLogs.open(parts.disk, parts.clock, base, options, failing.onFailed);
    return new Replay(parts, base, logs, failing);
  }

  private constructor(parts: ReplayParts, base: Checkpoint, logs: CommitLogs, failing: Failing) {
    this.#space = parts.space;
    this.#isLocal = parts.isLocal === true;
    this.#logs = logs;
    this.#failing = failing;
    this.#machine = new StateMachine(logs, base, parts.clock);
    this.#term = base.appliedTerm;
  }

  get index(): number {
    return this.#machine.appliedIndex;
  }

  logs(): readonly number[] {
    return this.#logs.all();
  }

  has(log: number): boolean {
    return this.#logs.has(log);
  }

  /** Applies the next entry. @returns A promise if the caller must wait for the disk. */
  apply(entry: Entry): Promise<void> | undefined {
    this.#machine.apply(inputOf(entry));
    this.#term = entry.term;
    for (const change of bucketChangesIn(entry)) {
      if (change.type === "evict" && !this.#isLocal) this.#evicted.push(change.id);
    }
    this.#unsyncedBytes += entry.data.length;
    return this.#unsyncedBytes < syncBytes && !this.#logs.isBehind
      ? undefined
      : this.#syncAndCleanUp();
  }

  /** Appends a tombstone as `erase` does. The first leader removes the key's records. */
  async erase({ log, tombstone: records, atMs }: LaterErasure): Promise<void> {
    const data = encodeParts([{ log, appends: [{ log, records, count: 1, erases: true }] }], atMs);
    await this.apply({ index: this.index + 1, term: this.#term, kind: "command", data });
  }

  /** Removes records as a leader does, so that queues finish their jobs. */
  async rewrite(change: RewriteChange, atMs: number): Promise<void> {
    const data = encodeCommand(frameKinds.cleaning, [change], atMs);
    await this.apply({ index: this.index + 1, term: this.#term, kind: "command", data });
  }

  /** Makes the logs durable. @returns Their state. */
  async finish(): Promise<Checkpoint> {
    await this.#syncAndCleanUp();
    return this.#machine.capture();
  }

  /** On a full disk, the sync fails instead of hanging. Only background writes wait for space. */
  async #syncAndCleanUp(): Promise<void> {
    const logs = this.#logs;
    await this.#failing.unless(logs.sync());
    this.#unsyncedBytes = 0;
    if (this.#space === undefined) return;
    for (const id of this.#evicted.splice(0)) {
      if (logs.has(id.log)) await logs.at(id.log).evicted.removeFiles(id);
    }
    if (logs.hasTrimmed) await this.#failing.unless(logs.removeTrimmed(this.#machine.capture()));
    this.#space.check(logs.bytes);
  }

  async close(): Promise<void> {
    await this.#logs.close();
  }
}
