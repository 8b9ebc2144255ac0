/**
 * Fetches snapshots in the background, and installs each between two of the core's `persist`
 * effects.
 *
 * The order is: the hard state, then the commit log and the checkpoint. Only then does the Raft log
 * drop its entries (R-S3). While a snapshot is being installed, nothing is applied, later persists
 * wait, and no other transfer may write to the directory that holds the snapshot's files.
 */
import type { Logger } from "../../observability/logger.ts";
import type { Event, NodeId, Persist } from "../../raft/index.ts";
import type { StateMachine } from "../../state-machine/state-machine.ts";
import type { StoredHardState } from "../../storage/raft-log/raft-log-recovery.ts";
import type { RaftLogStore, RaftLogAppend } from "../../storage/raft-log/raft-log.ts";
import type { Applier } from "../applier.ts";
import type { Checkpointer } from "../checkpointer.ts";
import type { DurableWaits } from "../durable-waits.ts";
import { parseConfiguration } from "../entry-frame.ts";

/** Fetches what a follower lacks. Resolves when that is durable and ready to be installed. */
export interface SnapshotPort {
  /** @returns undefined if no member could provide it now. */
  fetch(from: NodeId, indexMin: number): Promise<FetchedSnapshot | undefined>;
  /** Deletes the files that transfers have left behind. */
  discard(): Promise<void>;
}

/** A snapshot on this node's disk that isn't installed yet. */
export interface FetchedSnapshot {
  readonly index: number;
  readonly term: number;
  readonly configuration: string;
  /**
   * Installs the snapshot. Once this resolves, the commit log and the checkpoint are the
   * snapshot's.
   */
  install(): Promise<StateMachine>;
}

export interface SnapshotInstallerParts {
  readonly raftLog: Pick<RaftLogStore, "append">;
  readonly applier: Applier;
  readonly checkpointer: Checkpointer;
  readonly durable: DurableWaits;
  readonly logger: Pick<Logger, "warn">;
  /** The current hard state. */
  readonly hardState: () => StoredHardState;
  readonly dispatch: (event: Event) => void;
  readonly onPersisted: (token: number) => void;
  /** Called when a snapshot up to this index has been installed. */
  readonly onInstalled: (index: number) => void;
  readonly onFailed: (error: Error) => void;
}

export class SnapshotInstaller {
  /** True during an install, while the logs may already be replaced but the tables aren't yet. */
  areTablesBehind = false;
  readonly #parts: SnapshotInstallerParts;
  #snapshots: SnapshotPort | undefined;
  #fetched: FetchedSnapshot | undefined;
  /**
   * The transfer in progress. Offers that arrive meanwhile are ignored, because the leader repeats
   * them.
   */
  #fetching: Promise<void> | undefined;
  /** True if a transfer may have left files behind, perhaps before the last restart. */
  #hasLeftovers = true;
  #discarding: Promise<void> | undefined;
  /** The chain of persists that wait for their turn. The first of them has a snapshot. */
  #installing: Promise<void> | undefined;
  #isRefused = false;

  constructor(parts: SnapshotInstallerParts) {
    this.#parts = parts;
  }

  /** Sets where snapshots come from. Without this, none can be fetched. */
  start(snapshots: SnapshotPort | undefined): void {
    this.#snapshots = snapshots;
  }

  /** From now on, no snapshot replaces this node's state, because an operator may need it. */
  refuse(): void {
    this.#isRefused = true;
  }

  /** True while a snapshot is being installed. Persists must then go through `persist`. */
  get isBusy(): boolean {
    return this.#installing !== undefined;
  }

  /** Fetches a snapshot, one at a time, and tells the core how that ended. */
  fetch(from: NodeId, index: number): void {
    // A transfer writes to the files of the previous transfer. That must not happen while those
    // files are being installed.
    if (this.#installing !== undefined || this.#isRefused) {
      this.#parts.dispatch({ type: "snapshotFailed" });
      return;
    }
    this.#hasLeftovers = true;
    this.#fetching ??= this.#fetch(from, index).finally(() => {
      this.#fetching = undefined;
    });
  }

  async #fetch(from: NodeId, index: number): Promise<void> {
    const { dispatch, logger } = this.#parts;
    try {
      await this.#discarding;
      const fetched = await this.#snapshots?.fetch(from, index);
      const configuration = parseConfiguration(fetched?.configuration ?? "");
      if (fetched !== undefined && configuration !== undefined && !this.#isRefused) {
        this.#fetched = fetched;
        const { index: at, term } = fetched;
        dispatch({ type: "snapshotFetched", index: at, term, configuration });
        return;
      }
    } catch (error) {
      logger.warn({ from, error: (error as Error).message }, "snapshot-fetch-failed");
    }
    dispatch({ type: "snapshotFailed" });
  }

  /**
   * Deletes the files that transfers have left behind, once this node has caught up. A transfer
   * leaves files if it breaks, or if normal replication overtakes it. The files are useless by
   * then, and may be as large as the log.
   *
   * @param isNeeded True to try even if an earlier attempt has failed.
   */
  tidy(isNeeded = false): void {
    this.#hasLeftovers ||= isNeeded;
    const isBusy = (this.#fetching ?? this.#installing ?? this.#discarding) !== undefined;
    if (!this.#hasLeftovers || isBusy || this.#snapshots === undefined) return;
    this.#hasLeftovers = false;
    this.#discarding = this.#snapshots
      .discard()
      .catch((error: unknown) => {
        // The files take up space but do no harm. The next start tries again.
        this.#parts.logger.warn({ error: (error as Error).message }, "snapshot-not-discarded");
      })
      .finally(() => {
        this.#discarding = undefined;
      });
  }

  /**
   * Handles a persist with a snapshot, and the persists that come while `isBusy` is true. A
   * snapshot takes more than one write. Later persists wait until it's installed, and are then
   * passed on to the log. `isBusy` is false as soon as they are passed on, before they are durable.
   * Otherwise `isBusy` might stay true for as long as appends keep arriving.
   */
  persist(append: RaftLogAppend, { token, snapshot }: Persist): void {
    const { applier, raftLog, onPersisted, onFailed } = this.#parts;
    const before = this.#installing ?? Promise.resolve();
    // The hard state at this token. When this persist's turn comes, later persists may already have
    // changed the hard state.
    const hardState = this.#parts.hardState();
    const install = before.then(async () => {
      const done = (): void => {
        onPersisted(token);
      };
      if (snapshot === undefined) {
        raftLog.append(append, done);
        return;
      }
      await this.#install(snapshot, hardState);
      done();
    });
    this.#installing = install;
    applier.pause();
    install.then(
      () => {
        if (this.#installing !== install) return;
        this.#installing = undefined;
        applier.resume();
      },
      (error: unknown) => {
        onFailed(error as Error);
      },
    );
  }

  async #install(
    snapshot: NonNullable<Persist["snapshot"]>,
    hardState: StoredHardState,
  ): Promise<void> {
    const { applier, checkpointer, durable, onInstalled } = this.#parts;
    const fetched = this.#fetched;
    this.#fetched = undefined;
    if (fetched?.index !== snapshot.index) {
      throw new Error("the snapshot to install is not the one that was fetched");
    }
    // The hard state is written even if it hasn't changed. When this write ends, all earlier
    // persists are durable too, which they must be before this persist's token is reported. Also,
    // the checkpoint must never have a higher term than the durable hard state.
    await this.#append({ hardState, frames: [] });
    // A running checkpoint may wait for entries to be durable. They were persisted before, so they
    // are durable now. But the core has already replaced its log, and doesn't report them as
    // durable until the snapshot is installed. Without this call, the checkpoint would hang.
    durable.setAllDurable(true);
    await checkpointer.pause();
    durable.setAllDurable(false);
    this.areTablesBehind = true;
    applier.replace(await fetched.install());
    this.areTablesBehind = false;
    checkpointer.resume();
    if (!snapshot.keepsSuffix) {
      await this.#append({ truncateFrom: 1, coveredIndex: snapshot.index, frames: [] });
    }
    onInstalled(snapshot.index);
  }

  async #append(append: RaftLogAppend): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#parts.raftLog.append(append, resolve);
    });
  }

  /** Resolves when no transfer and no deletion of old files is in progress. */
  async whenFetched(): Promise<void> {
    await this.#fetching;
    await this.#discarding;
  }

  /**
   * Resolves when no snapshot is being installed. After a disk has failed, that may never happen.
   */
  async whenInstalled(): Promise<void> {
    await this.#installing?.catch(() => undefined);
  }
}
