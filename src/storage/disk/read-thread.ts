/**
 * Sends small reads to a worker thread in batches.
 *
 * Waking a thread of libuv's pool costs several times as much as a read from the page cache. The
 * main thread could read even more cheaply, but a disk that hangs would then freeze the node.
 *
 * This thread does one read at a time, so it only suits fast reads. It hands a read back for the
 * pool if the disk is slow, or at any error.
 *
 * Invariant: the shared memory belongs to the thread from a request until its answer. What it
 * reads after its time limit is never used, because a descriptor may mean another file by then.
 */
import type { Worker } from "node:worker_threads";

import type { Clock } from "../../common/clock.ts";
import { startHelperThread } from "../helper-thread.ts";

interface SmallRead {
  readonly descriptor: number;
  readonly position: number;
  readonly target: Buffer;
  /** Called once. With false, the target is untouched. */
  readonly done: (isFilled: boolean) => void;
}

/** For each read: its descriptor, its position, and its size. The answer says how many are made. */
type ReadBatch = number[];

const batchMax = { reads: 64, readBytes: 32 * 1024, ms: 100 };
/** The thread takes about 20 MB. So it starts only after this many reads have had to queue. */
const demandMin = 1000;

/** The page cache answers in microseconds. One or two slow reads may only have been preempted. */
const program = `
  const { readSync } = process.getBuiltinModule("fs");
  const { parentPort, workerData: memory } = process.getBuiltinModule("worker_threads");
  parentPort.on("message", (trip) => {
    let count = 0;
    try {
      for (let at = 0, slowCount = 0; 3 * count < trip.length && slowCount < 4; count += 1) {
        const [descriptor, position, bytes] = trip.slice(3 * count, 3 * count + 3);
        const startMs = performance.now();
        if (readSync(descriptor, memory, at, bytes, position) < bytes) break;
        if (performance.now() - startMs > 0.1) slowCount += 1;
        at += bytes;
      }
    } catch {}
    parentPort.postMessage(count);
  });`;

type Thread = Pick<Worker, "on" | "postMessage" | "ref" | "unref">;

function startThread(memory: Uint8Array): Thread {
  return startHelperThread(program, { workerData: memory });
}

export class ReadThread {
  readonly #clock: Pick<Clock, "defer" | "setTimer">;
  readonly #start: typeof startThread;
  #running: { readonly thread: Thread; readonly memory: Uint8Array } | undefined;
  /** `away` while the thread starts, while its answer is overdue, and after it has failed. */
  #state: "new" | "idle" | "busy" | "away" = "new";
  /** Rises while reads queue, and falls while they come alone. */
  #demand = 0;
  readonly #waiting: SmallRead[] = [];
  #onAnswer: ((count: number) => void) | undefined;

  constructor(clock: Pick<Clock, "defer" | "setTimer">, start = startThread) {
    this.#clock = clock;
    this.#start = start;
  }

  /** @returns False if the pool must make the read. `done` isn't called then. */
  take(read: SmallRead, isPoolFull: boolean): boolean {
    if (read.target.length > batchMax.readBytes) return false;
    const isQueued = isPoolFull || this.#state === "busy";
    this.#demand = Math.max(0, Math.min(2 * demandMin, this.#demand + (isQueued ? 1 : -1)));
    if (this.#demand < demandMin) return false;
    if (this.#state === "new") this.#launch();
    if (this.#state === "away") return false;
    this.#waiting.push(read);
    if (this.#state === "idle") this.#sendSoon();
    return true;
  }

  #launch(): void {
    this.#state = "away";
    try {
      const memory = new Uint8Array(new SharedArrayBuffer(batchMax.reads * batchMax.readBytes));
      const thread = this.#start(memory);
      this.#running = { thread, memory };
      // A thread that has failed never answers, so it stays away.
      thread.on("error", () => undefined);
      thread.on("message", (count: number) => {
        thread.unref();
        this.#sendSoon();
        this.#onAnswer?.(count);
      });
      thread.postMessage([]);
    } catch {
      // The runtime doesn't allow threads.
    }
  }

  /** The reads of one turn of the event loop share a batch. */
  #sendSoon(): void {
    this.#state = "busy";
    this.#clock.defer(() => this.#send());
  }

  #send(): void {
    const reads = this.#waiting.splice(0, batchMax.reads);
    if (reads.length === 0 || this.#running === undefined) {
      this.#state = "idle";
      return;
    }
    const { thread, memory } = this.#running;
    const timer = this.#clock.setTimer(batchMax.ms, () =>
      // After a long turn, the answer may be waiting already.
      this.#clock.defer(() => {
        if (this.#onAnswer !== end) return;
        this.#state = "away";
        end(0);
      }),
    );
    const end = (count: number): void => {
      timer.cancel();
      this.#onAnswer = undefined;
      let at = 0;
      for (const { target, done } of reads.slice(0, count)) {
        target.set(memory.subarray(at, (at += target.length)));
        done(true);
      }
      if (count === reads.length) return;
      this.#demand = Math.max(0, this.#demand - demandMin / 2);
      for (const { done } of [...reads.slice(count), ...this.#waiting.splice(0)]) done(false);
    };
    this.#onAnswer = end;
    const batch: ReadBatch = [];
    for (const one of reads) batch.push(one.descriptor, one.position, one.target.length);
    thread.ref();
    thread.postMessage(batch);
  }
}
