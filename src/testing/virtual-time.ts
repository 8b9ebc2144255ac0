/**
 * Moves the time of a simulation, but only while the program awaits something from the simulation.
 *
 * Each event of the simulation gets its own turn of the real event loop. So the program finishes
 * reacting to one event before the next event runs, except for real I/O. Nothing here sleeps, and
 * this module uses the real event loop only while the program awaits something from the simulation.
 * An abandoned simulation therefore holds no timer and keeps no program alive.
 *
 * Invariant: every wait ends. A wait fails if the simulation runs out of events, or if
 * `followMsMax` passes while the program awaits only loops that follow the log.
 */
import { sleep } from "../common/clock.js";
import { SimulatedProcess } from "./simulated/process.js";
import { Simulation } from "./simulation.js";
import type { AfterMicrotasks } from "./simulation.js";

/** How much virtual time may pass while the program awaits only loops that follow the log. */
const followMsMax = 600_000;

/** What the program awaits. A loop that follows the log may never end. */
export type WaitKind = "operation" | "follow";

interface Wait {
  readonly kind: WaitKind;
  readonly fail: (error: Error) => void;
}

export class VirtualTime {
  readonly simulation: Simulation;
  /** The clock of the program under test. It doesn't belong to any node. */
  readonly clock: SimulatedProcess;
  readonly #afterMicrotasks: AfterMicrotasks;
  readonly #describe: (what: string, cause?: unknown) => Error;
  readonly #waits = new Set<Wait>();
  #operationCount = 0;
  /** The last time at which an operation was awaited. */
  #operationMs = 0;
  #running: Promise<void> | undefined;
  #ended: Error | undefined;

  /** @param describe Makes an error that says how to repeat the run. */
  constructor(
    afterMicrotasks: AfterMicrotasks,
    describe: (what: string, cause?: unknown) => Error,
  ) {
    this.#afterMicrotasks = afterMicrotasks;
    this.simulation = new Simulation(afterMicrotasks);
    this.clock = new SimulatedProcess(this.simulation);
    this.#describe = describe;
  }

  /** Virtual milliseconds since the start. */
  get nowMs(): number {
    return this.simulation.nowMs;
  }

  /** Moves time until the promise settles, and returns its value or throws its error. */
  async wait<T>(work: Promise<T>, kind: WaitKind = "operation"): Promise<T> {
    let fail: (error: Error) => void = () => undefined;
    const failed = new Promise<never>((_resolve, reject) => {
      fail = reject;
    });
    const wait: Wait = { kind, fail };
    this.#add(wait);
    try {
      return await Promise.race([work, failed]);
    } finally {
      this.#remove(wait);
      // If the wait has failed, nothing else would handle a later rejection of `work`.
      work.catch(() => undefined);
    }
  }

  /** Lets this much virtual time pass. */
  async advance(ms: number): Promise<void> {
    await this.wait(sleep(this.clock, ms));
  }

  /**
   * Ends all waits and stops time permanently. Resolves when nothing is scheduled in the real event
   * loop.
   */
  async end(error: Error): Promise<void> {
    this.#ended ??= error;
    // The waits don't fail at once. If the awaited work has just failed too, the program should get
    // the work's more specific error.
    await this.#running;
    this.#failAll(this.#ended, ["operation", "follow"]);
  }

  #add(wait: Wait): void {
    this.#waits.add(wait);
    if (wait.kind === "operation") {
      this.#operationCount += 1;
      this.#operationMs = this.nowMs;
    }
    const ended = this.#ended;
    // The wait doesn't fail at once. If the awaited work fails too, the program should get the
    // work's more specific error.
    if (ended !== undefined) this.#afterMicrotasks(() => wait.fail(ended));
    else this.#running ??= this.#run();
  }

  #remove(wait: Wait): void {
    if (!this.#waits.delete(wait) || wait.kind !== "operation") return;
    this.#operationCount -= 1;
    this.#operationMs = this.nowMs;
  }

  get #isStill(): boolean {
    if (this.#ended !== undefined || this.#waits.size === 0) return true;
    return this.#operationCount === 0 && this.nowMs - this.#operationMs > followMsMax;
  }

  async #run(): Promise<void> {
    let isStill = false;
    try {
      do {
        await this.simulation.run(() => (isStill = this.#isStill));
        // The program may have started a new wait in the meantime.
      } while (isStill && !this.#isStill);
      this.#running = undefined;
      this.#release(isStill);
    } catch (error) {
      this.#running = undefined;
      void this.end(this.#describe("The simulation failed because of a bug in proglog", error));
    }
  }

  /** Rejects the waits that would never end, because time has stopped. */
  #release(isStill: boolean): void {
    if (this.#ended !== undefined || this.#waits.size === 0) return;
    if (isStill) {
      const seconds = String(followMsMax / 1000);
      const what = `Only loops that follow the log were awaited for ${seconds} virtual seconds`;
      this.#failAll(this.#describe(what), ["follow"]);
    } else {
      const what =
        "The awaited result can't arrive, because nothing more will happen in the cluster";
      this.#failAll(this.#describe(what), ["operation", "follow"]);
    }
  }

  #failAll(error: Error, kinds: readonly WaitKind[]): void {
    for (const wait of [...this.#waits]) if (kinds.includes(wait.kind)) wait.fail(error);
  }
}
