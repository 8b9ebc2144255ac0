/**
 * A node's use of its bucket: it checks its rights, reads evicted segments, deletes their files,
 * and does a leader's work while it leads. Without `--bucket`, it only tells the facts.
 *
 * Invariant: nothing that an append or an election needs waits for anything here.
 * Tested in `test/e2e/bucket/faults.test.ts`: "with a dead endpoint, appends and elections go on,
 * and the new leader catches up".
 */
import { unlessAborted } from "../../common/abort.js";
import { present } from "../../common/assert.js";
import { setRoutineTimer, sleep } from "../../common/clock.js";
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import type { Random } from "../../common/random.js";
import type { Logger } from "../../observability/logger.js";
import type { Replica } from "../../replica/replica.js";
import { BucketError, isNotFound } from "../../storage/bucket/bucket.js";
import type { Bucket, ByteRange } from "../../storage/bucket/bucket.js";
import { ObjectReads } from "../../storage/bucket/object-reads.js";
import { probeName, segmentOfObject, withChecksum } from "../../storage/bucket/objects.js";
import type { CompressBlock } from "../../storage/commit-log/compressed-file.js";
import { bytesIn } from "../../storage/commit-log/segment.js";
import type { Disk } from "../../storage/disk/disk.js";
import { BucketAccess } from "./bucket-access.js";
import { EvictedFiles } from "./evicted-files.js";
import type { BucketFacts } from "./facts.js";
import { BucketLeaderWork } from "./leader-work.js";
import type { BucketLimits } from "./limits.js";
import { pendingSegments } from "./offloading.js";
import type { Offloading } from "./offloading.js";

export interface NodeBucketParts {
  readonly bucket: Bucket | undefined;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly limits: BucketLimits;
  readonly cacheBytes: number;
  readonly bytesPerSecond: number;
  readonly intervalMs: number;
  readonly keepMs: number;
  /** Only with `--compress`. */
  readonly compress: CompressBlock | undefined;
}

/** How long a leader that stops tries to upload its last entries. */
const flushMs = 2000;

export class NodeBucket {
  /** Where the commit logs read evicted segments. */
  readonly reads: ObjectReads | undefined;
  readonly #parts: NodeBucketParts;
  readonly #access: BucketAccess | undefined;
  readonly #stopping = new AbortController();
  #replica: Replica | undefined;
  /** The work of the term in which this node leads, or led when it began to stop. */
  #work: BucketLeaderWork | undefined;
  #hasPassed = false;
  /** The last problem with the cluster's bucket that was logged. */
  #told: string | undefined;

  constructor(parts: NodeBucketParts) {
    this.#parts = parts;
    const { bucket } = parts;
    if (bucket === undefined) return;
    const clusterId = (): string => this.#opened.clusterId;
    const access = new BucketAccess({ ...parts, bucket, clusterId });
    this.#access = access;
    this.reads = new ObjectReads({ ...parts, get: async (...call) => this.#get(access, ...call) });
  }

  /** How much of the Raft log this node keeps for the journal. */
  get heldBytesMax(): number {
    const { bucket, keepMs, limits } = this.#parts;
    return bucket === undefined || keepMs === 0 ? 0 : limits.heldBytesMax;
  }

  /** The replica needs `reads`, so it's opened after this object was made. */
  attach(replica: Replica): void {
    this.#replica = replica;
  }

  get #opened(): Replica {
    return present(this.#replica, "the replica is open");
  }

  start(): void {
    const [replica, access] = [this.#opened, this.#access];
    const { signal: stopping } = this.#stopping;
    const ends = [replica.onApplied(() => this.#tellProblem())];
    stopping.addEventListener("abort", () => ends.forEach((end) => end()));
    this.#tellProblem();
    if (access === undefined) return;
    ends.push(
      replica.whileLeading((term, signal) => {
        this.#work = new BucketLeaderWork({ ...this.#parts, replica, access, term, signal });
        signal.addEventListener("abort", () => {
          access.forgetCopies();
          if (!stopping.aborted) this.#work = undefined;
        });
        this.#work.start();
      }),
    );
    const touch = async ({ stored }: { stored: { name: string } }): Promise<Buffer> =>
      this.#get(access, stored.name, { position: 0, bytes: 1 }, stopping);
    const files = new EvictedFiles({ ...this.#parts, replica, touch });
    void this.#repeat(async () => this.#probe(access));
    void this.#repeat(async () => files.look());
    void this.#repeat(() => replica.journal.release());
  }

  #tellProblem(): void {
    const { address, isForked } = this.#opened.bucket.state ?? {};
    const differs = address !== undefined && address !== this.#access?.address;
    const problem = isForked === true ? "forked" : differs ? "differs" : undefined;
    if (problem === this.#told) return;
    this.#told = problem;
    const { logger } = this.#parts;
    if (problem === "forked") logger.error({ bucket: address }, "bucket-forked");
    else if (differs)
      logger.error({ bucket: address, own: this.#access?.address }, "bucket-differs");
  }

  /** Looks again and again, with longer pauses after failures. Never rejects. */
  async #repeat(look: () => Promise<void> | void): Promise<void> {
    const { clock, limits, logger } = this.#parts;
    const { signal } = this.#stopping;
    const setTimer = (ms: number, fire: () => void) => setRoutineTimer(clock, ms, fire);
    for (let failedCount = 0; !signal.aborted;) {
      try {
        await look();
        failedCount = 0;
      } catch (error) {
        failedCount += 1;
        const isNews = failedCount === 2 && !(error instanceof BucketError) && !signal.aborted;
        if (isNews) logger.warn({ error: (error as Error).message }, "bucket-work-failed");
      }
      const pauseMs = Math.min(limits.retryMsMax, limits.lookMs * 2 ** failedCount);
      await sleep({ setTimer }, pauseMs, signal).catch(() => undefined);
    }
  }

  /** Tries each kind of call: at the start, and after a failure that no other call clears. */
  async #probe(access: BucketAccess): Promise<void> {
    const { random, limits } = this.#parts;
    const { signal } = this.#stopping;
    if (this.#opened.clusterId === "" || this.#told === "differs") return;
    if (this.#hasPassed && !access.hasFailureOlderThan(3 * limits.retryMsMax)) return;
    const name = probeName(random);
    this.#hasPassed = false;
    await access.put(name, withChecksum(name, []), signal);
    const results = await Promise.allSettled([
      access.get(name, { position: 0, bytes: 1 }, signal),
      access.names("probes/", signal).next(),
    ]);
    await access.remove([name], signal);
    for (const result of results) if (result.status === "rejected") throw result.reason;
    this.#hasPassed = true;
  }

  /** Reads from the object of an evicted segment, or from a former cluster's. */
  async #get(
    access: BucketAccess,
    name: string,
    range: ByteRange,
    signal: AbortSignal,
  ): Promise<Buffer> {
    const replica = this.#opened;
    if (replica.clusterId === "") throw new ProglogError("unavailable", "The node is catching up.");
    const ids = [replica.clusterId, ...(replica.bucket.state?.sources ?? [])];
    for (const id of ids) {
      try {
        return await access.get(name, range, signal, id);
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    }
    if (this.#told === "differs") {
      const detail =
        "These records are only in the cluster's bucket, and this node has another one.";
      throw new ProglogError("unavailable", detail);
    }
    // A node that lags may name an object that has rightly been deleted.
    const isLevel = await replica.confirm().then(
      () => true,
      () => false,
    );
    const id = segmentOfObject(name);
    if (isLevel && id && replica.logs.holds(id)) throw new BucketError("not-found", name);
    throw new ProglogError(
      "unavailable",
      "This node's copy of these records is out of date. Retry.",
    );
  }

  /** As `Offloading.withObject`, for the rewrite of evicted segments. @throws ProglogError */
  readonly withObject: Offloading["withObject"] = async (...call) => {
    if (this.#work?.isReady === true) return this.#work.offloading.withObject(...call);
    throw new ProglogError("unavailable", "The leader can't use the cluster's bucket.");
  };

  facts(): BucketFacts {
    const { bucket, logs } = this.#opened;
    const { address: clusterAddress, isForked = false, sources } = bucket.state ?? {};
    const work = this.#work;
    return {
      address: this.#access?.address,
      clusterAddress,
      failure: this.#access?.failure,
      error: work?.error,
      isForked,
      backupLagMs: this.#parts.keepMs > 0 ? work?.backupLagMs : undefined,
      intervalMs: this.#parts.intervalMs,
      pendingBytes: work && bytesIn(pendingSegments(logs)),
      missingCount: work?.deletion.missing.filter((ref) => logs.holds(ref)).length ?? 0,
      isCopying: sources !== undefined,
    };
  }

  stop(): void {
    this.reads?.close();
    this.#stopping.abort(new ProglogError("unavailable", "The node is stopping."));
  }

  /** After `stop`, uploads the entries that this leader has left, if the bucket is quick. */
  async flush(): Promise<void> {
    const { clock, keepMs } = this.#parts;
    const work = this.#work;
    this.#work = undefined;
    if (work?.isReady !== true || keepMs === 0 || this.#access?.failure !== undefined) return;
    const limit = new AbortController();
    const timer = clock.setTimer(flushMs, () => limit.abort(new Error("the bucket is slow")));
    await unlessAborted(work.journal.flush(limit.signal), limit.signal).catch(() => undefined);
    timer.cancel();
  }
}
