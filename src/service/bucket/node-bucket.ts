/**
 * A node's entry point to its bucket. It probes permissions, reads evicted segments, deletes their
 * local files, and runs the leader's tasks. Without `--bucket`, it only reports status.
 *
 * Invariant: nothing that an append or an election needs waits for anything here.
 * Tested in `test/e2e/bucket/faults.test.ts`: "with a dead endpoint, appends and elections go on,
 * and the new leader catches up".
 */
import { unlessAborted } from "../../common/abort.ts";
import type { BucketProgress, BucketReport, BucketTask } from "../../common/api/bucket/calls.ts";
import { present } from "../../common/assert.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Random } from "../../common/random.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Step } from "../../replica/background.ts";
import type { Replica } from "../../replica/replica.ts";
import { isForked } from "../../storage/bucket/bucket-state.ts";
import { BucketError, isNotFound } from "../../storage/bucket/bucket.ts";
import type { Bucket, ByteRange } from "../../storage/bucket/bucket.ts";
import { ObjectReads } from "../../storage/bucket/object-reads.ts";
import { segmentOfObject } from "../../storage/bucket/objects.ts";
import { markOf } from "../../storage/bucket/writers.ts";
import type { CompressBlocks } from "../../storage/commit-log/compressed-file.ts";
import { bytesIn } from "../../storage/commit-log/segment.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import type { PeerCalls } from "../peer-calls.ts";
import { BucketClient } from "./bucket-client.ts";
import { bucketTask } from "./bucket-task.ts";
import { EvictedFiles } from "./evicted-files.ts";
import type { BucketFacts } from "./facts.ts";
import { FailedReads } from "./failed-reads.ts";
import { BucketLeaderWork, refusal } from "./leader-work.ts";
import type { BucketLimits } from "./limits.ts";
import { pendingSegments } from "./offloading.ts";
import type { Offloading } from "./offloading.ts";

export interface NodeBucketParts {
  readonly bucket: Bucket | undefined;
  readonly disk: Disk;
  readonly peers: Pick<PeerCalls, "call">;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly limits: BucketLimits;
  readonly cacheBytes: number;
  readonly bytesPerSecond: number;
  readonly intervalMs: number;
  readonly keepMs: number;
  /** Only with `--compress`. */
  readonly compress: CompressBlocks | undefined;
}

/** The default timeout for uploading a leader's last entries at shutdown. */
const flushMs = 2000;

export class NodeBucket {
  /** Where the commit logs read evicted segments. */
  readonly reads: ObjectReads | undefined;
  readonly #parts: NodeBucketParts;
  readonly #client: BucketClient | undefined;
  readonly #stopping = new AbortController();
  #replica: Replica | undefined;
  readonly #failedReads = new FailedReads();
  /** The last term in which this node has led. */
  #led: { term: number; work: BucketLeaderWork; ending: AbortController } | undefined;
  #hasPassedProbe = false;
  /** The last problem with the cluster's bucket that was logged. */
  #loggedProblem: string | undefined;

  constructor(parts: NodeBucketParts) {
    this.#parts = parts;
    const { bucket } = parts;
    if (bucket === undefined) return;
    const clusterId = (): string => this.#opened.state.clusterId;
    const access = new BucketClient({ ...parts, bucket, clusterId });
    this.#client = access;
    this.reads = new ObjectReads({
      ...parts,
      get: async (...call) => this.#get(access, ...call),
      onDamage: (name) => this.#failedReads.damaged(name),
    });
  }

  /** How much of the Raft log this node keeps for the journal. */
  get heldBytesMax(): number {
    const { bucket, limits } = this.#parts;
    return bucket === undefined ? 0 : limits.heldBytesMax;
  }

  /** The replica needs `reads`, so it's opened after this object was made. */
  attach(replica: Replica): void {
    this.#replica = replica;
  }

  get #work(): BucketLeaderWork | undefined {
    return this.#led?.ending.signal.aborted === false ? this.#led.work : undefined;
  }

  get #opened(): Replica {
    return present(this.#replica, "the replica is open");
  }

  start(): void {
    const [replica, access] = [this.#opened, this.#client];
    const { signal: stopping } = this.#stopping;
    const unsubscribe = replica.onApplied(() => this.#logProblem());
    stopping.addEventListener("abort", unsubscribe);
    this.#logProblem();
    if (access === undefined) return;
    const startedMs = this.#parts.clock.now();
    const own = { ownKeepMs: this.#parts.keepMs, startedMs, report: () => this.report() };
    // This subscription outlives `stop`, because a node may be elected during shutdown.
    replica.whileLeading((term, leading) => {
      const ending = new AbortController();
      const { signal } = ending;
      const ofTerm = { replica, access, term, signal, leading };
      const work = new BucketLeaderWork({ ...this.#parts, ...own, ...ofTerm });
      this.#led = { term, work, ending };
      leading.addEventListener("abort", () => {
        ending.abort(new ProglogError("unavailable", "The node is no longer the leader. Retry."));
        access.endTerm();
      });
      if (stopping.aborted) ending.abort(stopping.reason);
      else work.start();
    });
    const get = async (name: string, range: ByteRange) => access.get(name, range, stopping);
    this.#startTask("repeating failed reads of the bucket", async () => {
      if (access.failure === undefined) await this.#failedReads.retry(get);
    });
    const touch = async ({ stored }: { stored: { name: string } }): Promise<Buffer> =>
      this.#get(access, stored.name, { position: 0, bytes: 1 }, stopping);
    const files = new EvictedFiles({ ...this.#parts, replica, touch });
    this.#startTask("probing the bucket", async () => this.#probe(access));
    this.#startTask("deleting offloaded files", async () => files.look());
  }

  #logProblem(): void {
    const { state } = this.#opened.state.bucket;
    const address = state?.address;
    const differs = address !== undefined && address !== this.#client?.address;
    const problem = differs ? "differs" : isForked(state) ? "forked" : undefined;
    if (problem === this.#loggedProblem) return;
    this.#loggedProblem = problem;
    const { logger } = this.#parts;
    if (problem === "forked") logger.error({ bucket: address }, "bucket-forked");
    else if (differs)
      logger.error({ bucket: address, own: this.#client?.address }, "bucket-differs");
  }

  #startTask(name: string, step: Step): void {
    const { limits, logger } = this.#parts;
    const task = bucketTask({ replica: this.#opened, logger, signal: this.#stopping.signal }, name);
    const retry = { firstMs: 2 * limits.lookMs, maxMs: limits.retryMsMax };
    void task.periodic({ intervalMs: limits.lookMs, startsAtOnce: true, retry }, step);
  }

  /** Probes the bucket at startup, and after a failure that no other request has cleared. */
  async #probe(access: BucketClient): Promise<void> {
    const { limits } = this.#parts;
    if (this.#opened.state.clusterId === "" || this.#loggedProblem === "differs") return;
    // The permission to delete may be withheld on purpose, so back off in that case.
    const refusedMs = access.refusesOnlyDeletions ? (access.failure?.forMs ?? 0) : 0;
    const pauseMs = Math.max(3 * limits.retryMsMax, Math.min(refusedMs / 2, limits.retiredMs));
    if (this.#hasPassedProbe && !access.hasFailureOlderThan(pauseMs)) return;
    this.#hasPassedProbe = false;
    await access.probe(this.#stopping.signal);
    this.#hasPassedProbe = true;
  }

  /** Reads from the object of an evicted segment, or from a former cluster's. */
  async #get(
    access: BucketClient,
    name: string,
    range: ByteRange,
    signal: AbortSignal,
  ): Promise<Buffer> {
    const replica = this.#opened;
    if (replica.state.clusterId === "")
      throw new ProglogError("unavailable", "The node is catching up.");
    const ids = [replica.state.clusterId, ...(replica.state.bucket.state?.sources ?? [])];
    for (const id of ids) {
      try {
        const bytes = await access.get(name, range, signal, id);
        this.#failedReads.succeeded(name, range);
        return bytes;
      } catch (error) {
        if (error instanceof BucketError) this.#failedReads.failed(name, range);
        if (!isNotFound(error)) throw error;
      }
    }
    if (this.#loggedProblem === "differs") {
      const detail =
        "These records are only in the cluster's bucket, but this node uses a different bucket. " +
        "Check its --bucket.";
      throw new ProglogError("unavailable", detail);
    }
    // A lagging node may still refer to an object that was deleted correctly.
    const isCaughtUp = await replica.confirm().then(
      () => true,
      () => false,
    );
    const id = segmentOfObject(name);
    if (isCaughtUp && id && replica.logs.holds(id)) throw new BucketError("not-found", name);
    throw new ProglogError(
      "unavailable",
      "This node's copy of these records is out of date. Retry.",
    );
  }

  /** Makes one try to read from a segment's object. @throws BucketError, ProglogError */
  readonly readObject = async (
    name: string,
    range: ByteRange,
    signal: AbortSignal,
  ): Promise<Buffer> => {
    if (this.#client !== undefined) return this.#get(this.#client, name, range, signal);
    throw new ProglogError("unavailable", "The node runs without --bucket.");
  };

  /**
   * True if this node's store has any object from the leader that wrote `name`. Objects of other
   * writers prove nothing, because a leader with a wrong endpoint also uploads to the wrong store.
   *
   * @throws BucketError
   */
  readonly isStoreOf = async (name: string, signal: AbortSignal): Promise<boolean> => {
    const { clusterId: own, bucket } = this.#opened.state;
    const writer = markOf(name)?.writer;
    for (const clusterId of [own, ...(bucket.state?.sources ?? [])]) {
      for (const folder of ["segments/", "journal/"]) {
        for await (const other of this.#client?.objects(folder, signal, { clusterId }) ?? []) {
          if (markOf(other.name)?.writer === writer) return true;
        }
      }
    }
    return false;
  };

  /** As `Offloading.withObject`, for the rewrite of evicted segments. @throws ProglogError */
  readonly withObject: Offloading["withObject"] = async (...call) => {
    if (this.#work?.isReady === true) return this.#work.offloading.withObject(...call);
    throw new ProglogError("unavailable", "The leader can't use the cluster's bucket.");
  };

  /** True if the store has shown this node that it keeps the versions of deleted objects. */
  readonly keepsVersions = (): boolean => this.#client?.keepsVersions === true;

  facts(): BucketFacts {
    const { logs } = this.#opened;
    const { bucket } = this.#opened.state;
    const { address: clusterAddress, sources } = bucket.state ?? {};
    const work = this.#work;
    const checks = work?.checks;
    const hasEvicted = (log: number): boolean =>
      logs.localOffsetOf(log) > logs.boundsOf(log).startOffset;
    return {
      address: this.#client?.address,
      clusterAddress,
      failure: this.#client?.failure,
      error: work?.error,
      isForked: isForked(bucket.state),
      backupLagMs: work?.backupLagMs,
      intervalMs: this.#parts.intervalMs,
      pendingBytes: work && bytesIn(pendingSegments(logs)),
      missingCount: checks?.lost.length ?? 0,
      checks,
      keepsVersions: this.keepsVersions(),
      hasEvicted: bucket.state !== undefined && logs.all().some(hasEvicted),
      isCopying: sources !== undefined && this.#client !== undefined,
    };
  }

  /** This node's report to the leader. Each suspect object is reported once. */
  report(): BucketReport {
    const keepMs = this.#client && this.#parts.keepMs;
    return { id: this.#opened.status().id, keepMs, suspects: this.#failedReads.take() };
  }

  /** Runs `proglog bucket base` or `expire` on the leader. @throws ProglogError */
  async task({ action, index }: BucketTask): Promise<BucketProgress> {
    if (action !== "base" && action !== "expire") {
      throw new ProglogError("invalid-request", "action must be base or expire.");
    }
    if (this.#work !== undefined && (this.#work.isReady || this.#loggedProblem === "forked"))
      return this.#work.task(action, index === 0 ? undefined : index);
    if (
      this.#opened.isLeader &&
      (this.#client === undefined || this.#loggedProblem === "differs")
    ) {
      throw refusal("The leader doesn't use a bucket. See proglog status --explain.");
    }
    throw new ProglogError("unavailable", "No leader is ready to use the bucket. Retry.");
  }

  stop(): void {
    const { signal } = this.#stopping;
    if (signal.aborted) return;
    this.reads?.close();
    this.#stopping.abort(new ProglogError("unavailable", "The node is stopping."));
    if (this.#led === undefined) return;
    this.#led.ending.abort(signal.reason);
    const replica = this.#opened;
    // A later leader has taken the backup over.
    if ((replica.termAt(replica.appliedIndex) ?? Infinity) > this.#led.term) this.#led = undefined;
  }

  /**
   * After `stop` and the last append, uploads the entries that are left if this node was the last
   * leader. It may have lost its majority, because the others have stopped first.
   *
   * @returns What the backup lacks, if the retries have failed.
   */
  async flush(timeoutMs = flushMs): Promise<string | undefined> {
    const { clock, logger } = this.#parts;
    const { work } = this.#led ?? {};
    this.#led = undefined;
    if (work?.journal.isKept !== true || this.#loggedProblem === "differs") return undefined;
    const limit = new AbortController();
    const timer = clock.setTimer(timeoutMs, () =>
      limit.abort(new Error("The bucket is too slow.")),
    );
    const error = await this.#retryFlush(work, limit.signal);
    timer.cancel();
    const left = error && work.journal.left;
    if (left === undefined && !work.lacksBase) return undefined;
    const lack = left
      ? `The backup lacks the entries ${left.first} to ${left.last}. ${error.message}`
      : "The backup lacks a base from which the newest entries can be restored.";
    logger.error({ error: lack }, "backup-incomplete");
    return `${lack} Keep the data directories: the next leader completes the backup.`;
  }

  /** @returns The last error, unless a try has worked. */
  async #retryFlush(
    { journal }: BucketLeaderWork,
    signal: AbortSignal,
  ): Promise<Error | undefined> {
    let last: Error | undefined;
    for (let pauseMs = 0; ; pauseMs = Math.min(500, 50 + 2 * pauseMs)) {
      try {
        if (pauseMs > 0) await sleep(this.#parts.clock, pauseMs, signal);
        await unlessAborted(journal.flush(signal), signal);
        return undefined;
      } catch (error) {
        if (!(error instanceof BucketError)) return last ?? (error as Error);
        last = error;
      }
    }
  }
}
