/**
 * Moves the time of a simulation, but only while the program awaits something from the simulation.
 *
 * The program finishes reacting to one event before the next event runs, except for real I/O. How
 * long real I/O takes must not change a run. So real timers and I/O get their turn when time stands
 * still, or while the program itself lets time pass.
 *
 * A loop that follows the log always waits, and nothing tells whether the program awaits that loop
 * or real I/O. So for loops alone, time moves just far enough to fetch what is on its way, and then
 * stands still. If the program does nothing for `realWaitMs`, it must be awaiting a loop, and time
 * moves on. Standing still leaves no trace in the run.
 *
 * Whatever the program awaits, time also stands still while one of its handlers waits for real I/O
 * (handlers.ts), for at most `realWaitMs`.
 *
 * Invariant: every wait ends. A wait fails if the simulation runs out of events, or if
 * `followMsMax` passes while the program awaits only loops that follow the log. So an abandoned
 * simulation doesn't keep a program alive for long.
 */
import { sleep } from "../common/clock.ts";
import type { EventLoop, Timer } from "../common/clock.ts";
import { Handlers } from "./handlers.ts";
import { SimulatedProcess } from "./simulated/process.ts";
import { Simulation } from "./simulation.ts";

/** How much virtual time may pass while the program awaits only loops that follow the log. */
const followMsMax = 600_000;
/** Time for a loop to get its next record from a healthy cluster. */
const fetchMs = 200;
/** Time for a loop to get over a fault. */
const recoverMs = 5000;
/** Real timers get a turn at least this often, so that a runner can end an endless test. */
const turnMsMax = 60_000;
/** After `count` waits in a row for handlers have run out, further waits are shorter. */
const vainHolds = { count: 3, share: 0.02 };
/** A condition is checked this often. After a long wait, it's checked less often. */
const pollMs = { least: 5, most: 1000, share: 0.001 };

/**
 * What the program awaits: a call, the passing of time, or a loop that follows the log. Such a loop
 * may never end.
 */
export type WaitKind = "operation" | "time" | "follow";

interface Wait {
  readonly kind: WaitKind;
  readonly fail: (error: Error) => void;
}

export interface VirtualTimeParts {
  readonly eventLoop: EventLoop;
  /** How long time stands still, in real milliseconds, for a handler or if only loops wait. */
  readonly realWaitMs: number;
  /** Wall-clock time at the start, if it isn't the simulation's default. */
  readonly epochMs?: number | undefined;
  /** Makes an error that says how to repeat the run. */
  readonly describe: (what: string, cause?: unknown) => Error;
}

export class VirtualTime {
  readonly simulation: Simulation;
  /** The clock of the program under test. It doesn't belong to any node. */
  readonly clock: SimulatedProcess;
  readonly handlers = new Handlers(() => this.#release());
  /** While time stands still for handlers: the limit of that, and what makes time move on. */
  #hold: { readonly timer: Timer; readonly run: () => void } | undefined;
  #vainCount = 0;
  readonly #parts: VirtualTimeParts;
  readonly #waits = new Set<Wait>();
  readonly #counts: Record<WaitKind, number> = { operation: 0, time: 0, follow: 0 };
  /** The last time at which something other than a loop was awaited. */
  #operationMs = 0;
  /** For loops alone, time moves up to here. */
  #fetchedMs = 0;
  #disturbedMs = 0;
  /** True once loops alone have waited for `realWaitMs`. */
  #isLoopAwaited = false;
  #standstill: Timer | undefined;
  /** The last time at which real timers and I/O had a turn. */
  #turnMs = 0;
  #running: Promise<void> | undefined;
  #ended: Error | undefined;

  constructor(parts: VirtualTimeParts) {
    this.#parts = parts;
    this.simulation = new Simulation((run) => this.#afterEvent(run), parts.epochMs);
    this.clock = new SimulatedProcess(this.simulation);
  }

  /** Virtual milliseconds since the start, including skipped time. */
  get nowMs(): number {
    return this.simulation.nowMs + this.simulation.sleptMs;
  }

  /** True while the program awaits a call to the cluster. */
  get isCallAwaited(): boolean {
    return this.#counts.operation > 0;
  }

  /** The time since the test last caused or ended a fault. */
  get calmMs(): number {
    return this.nowMs - this.#disturbedMs;
  }

  /** Sets a timer of the program. Skipped time counts. */
  setTimer(delayMs: number, fire: () => void): Timer {
    return this.clock.setDueTimer(delayMs, fire);
  }

  /** Moves time until the promise settles, and returns its value or throws its error. */
  async wait<T>(work: Promise<T>, kind: WaitKind = "operation"): Promise<T> {
    const { promise: failed, reject: fail } = Promise.withResolvers<never>();
    const wait: Wait = { kind, fail };
    const leaveCall = this.handlers.enterCall();
    this.#add(wait);
    this.#release();
    try {
      return await Promise.race([work, failed]);
    } finally {
      this.#remove(wait);
      leaveCall?.();
      // If the wait has failed, nothing else would handle a later rejection of `work`.
      work.catch(() => undefined);
    }
  }

  /** Lets this much virtual time pass. */
  async advance(ms: number, signal?: AbortSignal): Promise<void> {
    await this.wait(sleep(this, ms, signal), "time");
  }

  /** Lets time pass until the condition is true. @returns False if the time ran out first. */
  async until(isTrue: () => boolean | Promise<boolean>, timeoutMs: number): Promise<boolean> {
    const startMs = this.nowMs;
    while (!(await isTrue())) {
      if (this.nowMs >= startMs + timeoutMs) return false;
      const shareMs = (this.nowMs - startMs) * pollMs.share;
      await this.advance(Math.min(pollMs.most, Math.max(pollMs.least, shareMs)));
    }
    return true;
  }

  /** The test has caused or ended a fault, so loops may need longer for their next record. */
  disturb(): void {
    this.#disturbedMs = this.nowMs;
    this.#fetchedMs = this.nowMs + recoverMs;
    if (this.#waits.size > 0) this.#move();
  }

  /** The cluster has got over all faults. */
  calm(): void {
    this.#fetchedMs = this.nowMs;
  }

  /**
   * Ends all waits and stops time permanently. Resolves when nothing is scheduled in the real event
   * loop.
   */
  async end(error: Error): Promise<void> {
    this.#ended ??= error;
    this.handlers.clear();
    this.#release();
    this.#standstill?.cancel();
    // The waits don't fail at once. If the awaited work has just failed too, the program should get
    // the work's more specific error.
    await this.#running;
    this.#failAll(this.#ended);
  }

  #add(wait: Wait): void {
    this.#waits.add(wait);
    this.#count(wait, 1);
    const ended = this.#ended;
    // The wait doesn't fail at once. If the awaited work fails too, the program should get the
    // work's more specific error.
    if (ended !== undefined) this.#parts.eventLoop.nextTurn(() => wait.fail(ended));
    else this.#move();
  }

  #remove(wait: Wait): void {
    this.#waits.delete(wait);
    this.#count(wait, -1);
    if (this.#waits.size === 0) this.#standstill?.cancel();
  }

  #count({ kind }: Wait, change: number): void {
    this.#counts[kind] += change;
    if (kind !== "follow") this.#operationMs = this.nowMs;
    this.#fetchedMs = Math.max(this.#fetchedMs, this.nowMs + fetchMs);
    this.#isLoopAwaited = false;
  }

  #move(): void {
    this.#standstill?.cancel();
    this.#running ??= this.#run();
  }

  #afterEvent(run: () => void): void {
    // What the program awaits is known only after it has reacted to the event.
    this.handlers.apart(() => this.#parts.eventLoop.thisTurn(() => this.#beforeEvent(run)));
  }

  #beforeEvent(run: () => void, hadTurn = false): void {
    const { handlers } = this;
    if (!this.#isStill) {
      if (handlers.isHolding()) {
        handlers.apart(() => this.#holdBack(run));
        return;
      }
      if (!hadTurn && handlers.canStillSend) {
        handlers.apart(() => this.#parts.eventLoop.nextTurn(() => this.#beforeEvent(run, true)));
        return;
      }
      handlers.beforeEvent();
    }
    // While time passes, the program may be waiting for the result of its own real I/O.
    const isPassing = this.#counts.time > 0 || this.#isLoopAwaited;
    const isDue = handlers.isAnyAway || this.nowMs - this.#turnMs > turnMsMax;
    if (isPassing || (isDue && this.#counts.operation > 0)) {
      this.#turnMs = this.nowMs;
      this.#parts.eventLoop.nextTurn(run);
    } else run();
  }

  /** Lets time stand still for the real I/O of handlers. */
  #holdBack(run: () => void): void {
    const { eventLoop, realWaitMs } = this.#parts;
    const share = this.#vainCount < vainHolds.count ? 1 : vainHolds.share;
    const timer = eventLoop.setTimer(realWaitMs * share, () => {
      this.#hold = undefined;
      this.#vainCount += 1;
      this.handlers.giveUp();
      this.#afterEvent(run);
    });
    this.#hold = { timer, run };
  }

  /** Lets time move on once no handler waits for real I/O. */
  #release(): void {
    const hold = this.#hold;
    if (hold === undefined || this.handlers.isHolding()) return;
    this.#hold = undefined;
    this.#vainCount = 0;
    hold.timer.cancel();
    this.#afterEvent(hold.run);
  }

  get #areLoopsOverdue(): boolean {
    return this.nowMs - this.#operationMs > followMsMax;
  }

  get #isStill(): boolean {
    if (this.#ended !== undefined || this.#waits.size === 0) return true;
    if (this.#waits.size > this.#counts.follow) return false;
    return this.#areLoopsOverdue || (!this.#isLoopAwaited && this.nowMs >= this.#fetchedMs);
  }

  async #run(): Promise<void> {
    let isStill = false;
    try {
      do {
        await this.simulation.run(() => (isStill = this.#isStill));
        // The program may have started a new wait in the meantime.
      } while (isStill && !this.#isStill);
      this.#running = undefined;
      this.handlers.apart(() => this.#stopped(isStill));
    } catch (error) {
      this.#running = undefined;
      const what = "The simulation failed because of a bug in proglog";
      void this.end(this.#parts.describe(what, error));
    }
  }

  /** Time has stopped. Makes sure that the remaining waits still end. */
  #stopped(isStill: boolean): void {
    this.#turnMs = this.nowMs;
    if (this.#ended !== undefined || this.#waits.size === 0) return;
    const { describe, eventLoop, realWaitMs } = this.#parts;
    if (!isStill) {
      this.#failAll(
        describe(
          "The awaited result can't arrive, because nothing more will happen in the cluster",
        ),
      );
    } else if (this.#areLoopsOverdue) {
      const seconds = String(followMsMax / 1000);
      this.#failAll(
        describe(`The test awaited only consumers with follow for ${seconds} virtual seconds`),
      );
    } else {
      this.#standstill = eventLoop.setTimer(realWaitMs, () => {
        this.#isLoopAwaited = true;
        this.#move();
      });
    }
  }

  #failAll(error: Error): void {
    for (const wait of [...this.#waits]) wait.fail(error);
  }
}
