/**
 * Fetches a snapshot into its own directory, and installs it.
 *
 * None of the node's own data is touched until the snapshot is installed. Every segment is checked
 * against the checkpoint's checksum before the core hears of the snapshot. If a transfer breaks,
 * the next one continues with what has arrived, from any member. The leader offers the snapshot,
 * but it's the busiest member. So it's asked only if no other member could provide the snapshot
 * (ADR-0018).
 *
 * Other nodes may share the disk, so the free space is checked throughout the transfer. A snapshot
 * that doesn't fit is deleted.
 *
 * Installing a snapshot can safely be interrupted at any point. The bytes that the older checkpoint
 * names are still there, because segments are the same on every node (rule R-S3).
 */
import { unlessAborted } from "../../common/abort.ts";
import { nextTurn } from "../../common/callbacks.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Member, NodeId } from "../../raft/index.ts";
import type { ProducerLimits } from "../../state-machine/producers.ts";
import { StateMachine } from "../../state-machine/state-machine.ts";
import { checkpointTexts } from "../../storage/checkpoint/checkpoint-text.ts";
import { allSegments, isLocal } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint, CheckpointStore } from "../../storage/checkpoint/checkpoint.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import { bytesIn, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import { IncomingSegments, incomingDirectory, isSame } from "./incoming-segments.ts";
import type { FetchedSnapshot, SnapshotPort } from "./snapshot-installer.ts";
import type { SnapshotSource } from "./snapshot-parts.ts";

export interface SnapshotReceiverParts {
  readonly disk: Disk;
  readonly logs: CommitLogs;
  readonly checkpoints: CheckpointStore;
  readonly source: SnapshotSource;
  /** As in `ReplicaOptions`. */
  readonly producers?: ProducerLimits | undefined;
  /** The members to ask, in this order, including the one that offers the snapshot. */
  readonly sources: (offering: NodeId) => readonly Member[];
  /** The free space that a snapshot must leave. Default: none. */
  readonly reserveBytes?: () => number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** Called for each chunk that arrives. */
  readonly onReceived: (bytes: number) => void;
  /** Called when a transfer has ended. */
  readonly onEnd?: (ms: number, isWhole: boolean) => void;
}

/** How long to wait before writing to a full disk again. */
const fullRetryMs = 500;
/** A snapshot that didn't fit is asked for again after this time, because it may have shrunk. */
const shortageMs = 10_000;
/** While measuring a checkpoint's size, yield to the event loop after this many bytes. */
const measuredBytesMax = 256 * 1024;

/** Thrown if a snapshot needs more disk space than this node has free. */
export class DiskSpaceError extends Error {
  readonly neededBytes: number;
  readonly freeBytes: number;

  constructor({ neededBytes, freeBytes }: Record<"neededBytes" | "freeBytes", number>) {
    super(`the snapshot needs ${neededBytes} free bytes, and the disk has ${freeBytes}`);
    this.neededBytes = neededBytes;
    this.freeBytes = freeBytes;
  }
}

export class SnapshotReceiver implements SnapshotPort {
  readonly #parts: SnapshotReceiverParts;
  /**
   * Local segments that differ from those that a checkpoint names. This node doesn't claim to have
   * them.
   */
  readonly #doubted = new Set<string>();
  /** Set while the last snapshot that was offered doesn't fit. */
  shortage: DiskSpaceError | undefined;
  #askAgainMs = 0;
  /** The disk space needed for the checkpoint of the last snapshot that was offered. */
  #checkpointBytes = 0;

  constructor(parts: SnapshotReceiverParts) {
    this.#parts = parts;
  }

  /**
   * Asks each member once for a snapshot. If no member can provide one, the leader repeats its
   * offer.
   */
  async fetch(from: NodeId, indexMin: number): Promise<FetchedSnapshot | undefined> {
    const { sources, logger, signal, disk, logs, clock } = this.#parts;
    const freeBytes = await disk.freeBytes();
    const isShort = freeBytes < (this.shortage?.neededBytes ?? 0);
    if (isShort && clock.now() < this.#askAgainMs) return undefined;
    const peers = sources(from);
    const active = await unlessAborted(logs.intactActive(), signal);
    const incoming = await IncomingSegments.open(disk, signal, active);
    for (const peer of peers) {
      signal.throwIfAborted();
      try {
        return await this.#fetchFrom(peer, indexMin, incoming);
      } catch (error) {
        if (error instanceof DiskSpaceError) await disk.removeTree(incomingDirectory);
        // An error of this node's own disk would occur with every member.
        if (error instanceof DiskError || error instanceof DiskSpaceError || signal.aborted)
          throw error;
        const fields = { from: peer.name, error: (error as Error).message };
        logger.warn(fields, "snapshot-fetch-failed");
      }
    }
    return undefined;
  }

  async #fetchFrom(
    peer: Member,
    indexMin: number,
    incoming: IncomingSegments,
  ): Promise<FetchedSnapshot> {
    try {
      const checkpoint = await this.#transfer(incoming, peer, indexMin);
      await incoming.finish((ref) => isSame(ref, this.#ownOf(ref)));
      return this.#fetched(checkpoint, incoming);
    } catch (error) {
      // The sender has found its segment to be damaged, so the part that has arrived may be wrong.
      // The next member has to send the segment from the beginning.
      if (error instanceof ProglogError && error.code === "data-damaged")
        await incoming.emptyLast();
      throw error;
    } finally {
      await incoming.close();
    }
  }

  /** Deletes the files of transfers. Must not be called during a transfer or an install. */
  async discard(): Promise<void> {
    this.shortage = undefined;
    await this.#parts.disk.removeTree(incomingDirectory);
  }

  async #transfer(incoming: IncomingSegments, peer: Member, indexMin: number): Promise<Checkpoint> {
    const { source, clock, logger, signal, onReceived } = this.#parts;
    const startMs = clock.now();
    const own = this.#ownSealed().filter((ref) => !incoming.has(ref));
    const resumed = incoming.held();
    const heldBytes = resumed.reduce((sum, segment) => sum + segment.bytes, 0);
    logger.info({ from: peer.name, indexMin, heldBytes }, "snapshot-fetching");
    let checkpoint: Checkpoint | undefined;
    let bytes = 0;
    let isWhole = false;
    let [keptBytes, neededBytes] = [0, 0];
    try {
      for await (const part of source(peer, { indexMin, held: [...own, ...resumed] }, signal)) {
        if (part.kind === "checkpoint") {
          checkpoint = part.checkpoint;
          this.#doubt(checkpoint, own);
          await incoming.adoptCheckpoint(checkpoint);
          keptBytes = incoming.fileBytes;
          neededBytes = keptBytes + (await this.#missingBytes(checkpoint, incoming));
          await this.#checkSpace({ neededBytes, receivedBytes: keptBytes });
        } else {
          await this.#checkSpace({ neededBytes, receivedBytes: keptBytes + bytes });
          bytes += part.chunk.data.length;
          onReceived(part.chunk.data.length);
          await incoming.take(part.chunk);
        }
      }
      if (checkpoint === undefined) throw new Error("a snapshot ended before its checkpoint");
      isWhole = true;
      return checkpoint;
    } finally {
      const ms = Math.round(clock.now() - startMs);
      logger.info({ from: peer.name, bytes, ms }, "snapshot-transfer-ended");
      this.#parts.onEnd?.(ms, isWhole);
    }
  }

  /**
   * The space that the snapshot still needs beside the old segments, which stay until the new ones
   * and their checkpoint are saved.
   */
  async #missingBytes(checkpoint: Checkpoint, incoming: IncomingSegments): Promise<number> {
    const lacking = allSegments(checkpoint).filter(
      (ref) => isLocal(ref) && (incoming.has(ref) || !isSame(ref, this.#ownOf(ref))),
    );
    this.#checkpointBytes = await this.#spaceFor(checkpoint);
    // The install copies one tail at a time, so it needs extra space for that copy.
    const tailBytes = incoming
      .tails()
      .reduce((most, { ref, own }) => Math.max(most, ref.bytes - own.bytes), 0);
    return bytesIn(lacking) - bytesIn(incoming.held()) + tailBytes + this.#checkpointBytes;
  }

  /** @throws DiskSpaceError, which counts the received bytes as free because they are deleted. */
  async #checkSpace(snapshot: Record<"neededBytes" | "receivedBytes", number>): Promise<void> {
    const { disk, clock, reserveBytes } = this.#parts;
    const neededBytes = snapshot.neededBytes + (reserveBytes?.() ?? 0);
    const freeBytes = snapshot.receivedBytes + (await disk.freeBytes());
    this.shortage =
      neededBytes > freeBytes ? new DiskSpaceError({ neededBytes, freeBytes }) : undefined;
    this.#askAgainMs = clock.now() + shortageMs;
    if (this.shortage !== undefined) throw this.shortage;
  }

  /**
   * Estimates the disk space for a checkpoint as twice its serialized size, because the checkpoint
   * store writes each row both to its log and to a table.
   */
  async #spaceFor(checkpoint: Checkpoint): Promise<number> {
    let [bytes, pausedBytes] = [0, 0];
    for (const text of checkpointTexts(checkpoint)) {
      bytes += Buffer.byteLength(text);
      if (bytes - pausedBytes < measuredBytesMax) continue;
      pausedBytes = bytes;
      await nextTurn(this.#parts.clock);
      this.#parts.signal.throwIfAborted();
    }
    return 2 * bytes;
  }

  /** @throws Error if this node's segments differ from those that the checkpoint names. */
  #doubt(checkpoint: Checkpoint, own: readonly SegmentRef[]): void {
    const named = new Map(allSegments(checkpoint).map((ref) => [segmentPath(ref), ref]));
    const others = own.filter((ref) => {
      const other = named.get(segmentPath(ref));
      return other !== undefined && !isSame(other, ref);
    });
    for (const ref of others) this.#doubted.add(segmentPath(ref));
    if (others.length > 0)
      throw new Error("segments of the snapshot differ from those on this node");
  }

  /** Sealed segments of this node's current logs, which need not be fetched again. */
  #ownSealed(): SegmentRef[] {
    return this.#parts.logs.all().flatMap((log) => this.#ownSealedOf(log));
  }

  #ownSealedOf(log: number): SegmentRef[] {
    const { logs } = this.#parts;
    if (!logs.has(log)) return [];
    return logs.localSealedOf(log).filter((ref) => !this.#doubted.has(segmentPath(ref)));
  }

  #ownOf({ log, baseOffset }: SegmentId): SegmentRef | undefined {
    const { logs } = this.#parts;
    const [ref] = logs.has(log) ? logs.sealedFrom(log, baseOffset, 1) : [];
    return ref?.baseOffset === baseOffset && !this.#doubted.has(segmentPath(ref)) ? ref : undefined;
  }

  #fetched(checkpoint: Checkpoint, incoming: IncomingSegments): FetchedSnapshot {
    const { disk, logs, checkpoints, clock } = this.#parts;
    return {
      index: checkpoint.appliedIndex,
      term: checkpoint.appliedTerm,
      configuration: checkpoint.configuration,
      install: async () => {
        await this.#retryWhileFull(async () => logs.sync());
        for (const tail of incoming.tails()) {
          await this.#retryWhileFull(async () => logs.addTail(tail));
          await disk.remove(tail.path);
        }
        await logs.install(checkpoint, incomingDirectory, incoming.names());
        await this.#retryWhileFull(async () => checkpoints.save(checkpoint));
        await logs.removeTrimmed(checkpoint);
        await disk.removeTree(incomingDirectory);
        return new StateMachine(logs, checkpoint, clock, this.#parts.producers).prepare(clock);
      },
    };
  }

  /**
   * Retries a write until the disk has space. The install can't be abandoned, because the core has
   * already replaced its log with the snapshot.
   */
  async #retryWhileFull(write: () => Promise<void>): Promise<void> {
    const { clock, signal } = this.#parts;
    for (;;) {
      try {
        await write();
        this.shortage = undefined;
        return;
      } catch (error) {
        if (!(error instanceof DiskError) || error.fault !== "full") throw error;
        this.shortage = new DiskSpaceError({ neededBytes: this.#checkpointBytes, freeBytes: 0 });
        await sleep(clock, fullRetryMs, signal);
      }
    }
  }
}
