/**
 * All that a leader does with the bucket in one term (ADR-0054). It has two loops. One uploads the
 * journal. The other does the rest in rounds, one thing at a time, so none of it can race.
 *
 * Invariant: nothing is uploaded or deleted before the state names this node's bucket, and the
 * journal there is known to be this cluster's.
 * Tested in `test/unit/service/bucket/backup.test.ts`: "a leader that finds a journal beyond its
 * log stops uploading and deleting", "an address is recorded only once it works, and a node with
 * another says so".
 */
import { setRoutineTimer, sleep } from "../../common/clock.js";
import { SpareRateLimit } from "../../replica/rate-limit.js";
import { BucketError } from "../../storage/bucket/bucket.js";
import { formatWithGroups } from "../../storage/checkpoint/checkpoint.js";
import type { CompressBlock } from "../../storage/commit-log/compressed-file.js";
import { basePeriodMs, lacksBase, sealLarge, takeBase } from "./bases.js";
import type { BasesParts } from "./bases.js";
import { Deletion } from "./deletion.js";
import { Inheritance } from "./inheritance.js";
import { Journal } from "./journal.js";
import { Offloading } from "./offloading.js";
import { change, stateOf } from "./term.js";
import type { TermParts } from "./term.js";

export interface LeaderWorkParts extends TermParts {
  readonly intervalMs: number;
  readonly bytesPerSecond: number;
  readonly compress: CompressBlock | undefined;
}

/** However much is appended, segments and bases keep this share of the rate. */
const shareMin = 1 / 4;
const retryMsMin = 100;

export class BucketLeaderWork {
  readonly journal: Journal;
  readonly offloading: Offloading;
  readonly deletion: Deletion;
  /** True once uploads and deletions may be made. */
  isReady = false;
  readonly #parts: LeaderWorkParts & BasesParts;
  readonly #inheritance: Inheritance;
  /** Why each loop's last step has failed, unless the bucket was at fault. */
  readonly #errors = new Map<string, string>();
  /** The counters of the journal and of lost objects at this term's last base. */
  #based = { bytes: 0, lostCount: 0 };
  /** True between the seals before a base and that base, so that a retry seals nothing more. */
  #hasSealed = false;
  /** When a restore last could reach the journal's end, or else when the term began. */
  #hadBaseMs: number;

  constructor(parts: LeaderWorkParts) {
    const { logs } = parts.replica;
    const rateLimit = new SpareRateLimit({ ...parts, logs, creditMsMax: 50, shareMin });
    this.#parts = { ...parts, rateLimit };
    this.journal = new Journal(parts);
    this.offloading = new Offloading(this.#parts);
    this.deletion = new Deletion({ ...parts, journal: this.journal, offloading: this.offloading });
    this.#inheritance = new Inheritance(parts);
    this.#hadBaseMs = parts.clock.now();
  }

  get error(): string | undefined {
    return [...this.#errors.values()][0];
  }

  get backupLagMs(): number {
    const { clock } = this.#parts;
    return Math.max(this.journal.lagMs, this.#hasBase ? 0 : clock.now() - this.#hadBaseMs);
  }

  /** True if a restore can reach the journal's end. */
  get #hasBase(): boolean {
    const { state } = this.#parts.replica.bucket;
    return state !== undefined && !lacksBase(state) && !this.deletion.hasLostBase;
  }

  start(): void {
    void this.#repeat("round", async () => {
      if (!this.isReady) await this.#prepare();
      const isBusy = this.isReady && (await this.#round());
      if (!isBusy) await this.#untilNextLook();
    });
  }

  async #untilNextLook(): Promise<void> {
    const { clock, limits, signal } = this.#parts;
    const setTimer = (ms: number, fire: () => void) => setRoutineTimer(clock, ms, fire);
    await sleep({ setTimer }, limits.lookMs, signal);
  }

  /** Takes a step again and again, and pauses after a failure. Never rejects. */
  async #repeat(loop: string, step: () => Promise<void>): Promise<void> {
    const { clock, limits, logger, signal } = this.#parts;
    for (let failedCount = 0; !signal.aborted;) {
      try {
        await step();
        failedCount = 0;
        this.#errors.delete(loop);
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof BucketError)) {
          const { message } = error as Error;
          if (!this.#errors.has(loop)) logger.warn({ error: message }, "bucket-work-failed");
          this.#errors.set(loop, message);
        }
        const pauseMs = Math.min(limits.retryMsMax, retryMsMin * 2 ** failedCount);
        failedCount += 1;
        await sleep(clock, pauseMs, signal).catch(() => undefined);
      }
    }
  }

  async #prepare(): Promise<void> {
    const { replica, access, clock, logger, keepMs } = this.#parts;
    const { address } = access;
    if (replica.bucket.state?.address === undefined) {
      // A wrong address must not be recorded.
      if (!access.hasWritten) return;
      await this.#inheritance.checkAddress();
      await replica.formats.raise();
      replica.formats.require(formatWithGroups);
      const isNew = await change(this.#parts, { type: "attach", address });
      if (isNew) logger.info({ bucket: address }, "bucket-attached");
    }
    const state = stateOf(this.#parts);
    if (state.address !== address || state.isForked === true) return;
    if (!(await this.journal.find())) {
      // If the entries are those of a later leader, this one can't be committed.
      await change(this.#parts, { type: "forked" });
      return;
    }
    if (keepMs > 0) {
      await this.deletion.lookForBase();
      await this.journal.start();
      void this.#repeat("journal", async () => {
        await this.journal.untilDue();
        if (this.#hasBase) this.#hadBaseMs = clock.now() - this.journal.lagMs;
        await this.journal.step();
      });
    }
    this.isReady = true;
  }

  /**
   * A missing right to delete, or a full bucket, must not stop the other parts.
   *
   * @returns True if the next round should follow at once.
   */
  async #round(): Promise<boolean> {
    const { signal } = this.#parts;
    const faults: unknown[] = [];
    const steps = [
      async () => this.#upload(),
      async () => this.deletion.round(),
      async () => {
        if (await this.#inheritance.round()) this.deletion.sweepSoon();
      },
    ];
    for (const step of steps) {
      signal.throwIfAborted();
      await step().catch((error: unknown) => faults.push(error));
    }
    if (faults.length > 0) throw faults[0];
    return stateOf(this.#parts).sources !== undefined;
  }

  async #upload(): Promise<void> {
    const isBaseDue = this.#isBaseDue();
    if (isBaseDue && !this.#hasSealed) await sealLarge(this.#parts);
    this.#hasSealed = isBaseDue;
    const fault = await this.offloading.round();
    if (isBaseDue) {
      const based = { bytes: this.journal.bytes, lostCount: this.offloading.lostCount };
      await takeBase(this.#parts);
      [this.#based, this.#hasSealed] = [based, false];
    }
    if (fault !== undefined) throw fault;
  }

  #isBaseDue(): boolean {
    const { replica, limits, keepMs } = this.#parts;
    if (keepMs === 0) return false;
    const state = stateOf(this.#parts);
    const ageMs = Math.abs(replica.nowMs() - (state.bases.at(-1)?.atMs ?? 0));
    return (
      !this.#hasBase ||
      ageMs >= basePeriodMs(this.#parts) ||
      this.journal.bytes - this.#based.bytes >= limits.baseBytes ||
      // The earlier bases name the object that is lost.
      this.offloading.lostCount > this.#based.lostCount
    );
  }
}
