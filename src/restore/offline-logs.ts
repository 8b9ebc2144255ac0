/**
 * Helpers that recovery and restore share. Both write logs without a running node, so they must
 * watch for a failure of the log themselves.
 */
import { assert } from "../common/assert.ts";
import { RaftLogStore, raftLogDefaults } from "../storage/raft-log/raft-log.ts";
import type { RaftLogPorts } from "../storage/raft-log/raft-log.ts";

/** The term of all restored entries. The node's first election is for the next term. */
export const restoredTerm = 1;
/** To limit memory use, the commit log is synced whenever this many bytes have been written. */
export const syncBytes = 16 * 1024 * 1024;
/** Disk space that must stay free for the checkpoint and the indexes. */
export const spareBytes = 4 * 1024 * 1024;

/**
 * Ends the wait for a log when the log fails. A failed log never calls back, and there is no
 * running node that would stop because of the failure.
 */
export class Failing {
  readonly #failure = Promise.withResolvers<never>();
  readonly onFailed: (error: Error) => void = this.#failure.reject;

  constructor() {
    this.#failure.promise.catch(() => undefined);
  }

  /** Settles like the promise, or rejects as soon as the log fails. */
  async unless<T>(promise: Promise<T>): Promise<T> {
    return Promise.race([promise, this.#failure.promise]);
  }
}

/** Creates a Raft log with a term and no entries. The checkpoint covers everything before it. */
export async function createRaftLog(
  parts: RaftLogPorts & { readonly raftLogFileBytes: number },
  term: number,
): Promise<void> {
  const failing = new Failing();
  const options = { ...raftLogDefaults, fileBytes: parts.raftLogFileBytes };
  const { log } = await RaftLogStore.open(parts, options, failing.onFailed);
  try {
    assert(log.locations.isEmpty, "a new Raft log is empty");
    const appended = new Promise<void>((resolve) => {
      log.append({ hardState: { term, vote: "" }, frames: [] }, resolve);
    });
    await failing.unless(appended);
  } finally {
    await log.close();
  }
}
