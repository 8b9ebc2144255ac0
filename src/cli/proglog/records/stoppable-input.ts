/**
 * The standard input of `produce`, and how a signal ends it.
 *
 * Ctrl-C goes to every program of a pipe. The writer may then end in the middle of a line, or log
 * its shutdown first. So after a signal, a pipe is still read for a moment. Other input is cut at
 * once.
 *
 * Invariant: after a signal, the chunks end with an error. So the bytes after the last line end are
 * never mistaken for a line.
 */
import { onAbort } from "../../../common/abort.ts";
import { sleep } from "../../../common/clock.ts";
import type { Timer } from "../../../common/clock.ts";
import type { ProglogContext } from "../process-context.ts";

/** How long after a signal the writer of a pipe may continue. */
const shutdownMsMax = 3000;
/** How long after the end of a pipe the signal that caused it may arrive. */
const signalLagMs = 100;

export class StoppableInput {
  /** True once no more lines may be taken. An error of `chunks` is then no fault of the input. */
  isCut = false;
  readonly #context: ProglogContext;
  readonly #stopping: AbortSignal;

  constructor(context: ProglogContext, stopping: AbortSignal) {
    this.#context = context;
    this.#stopping = stopping;
  }

  /** Stops reading, even while no bytes arrive. */
  cut(): void {
    this.isCut = true;
    this.#context.stdin.destroy();
  }

  async *chunks(): AsyncGenerator<Buffer, void, undefined> {
    const { stdin, clock, isInputPiped } = this.#context;
    const isPiped = isInputPiped?.() === true;
    let timer: Timer | undefined;
    const stop = (): void => {
      if (isPiped) timer = clock.setTimer(shutdownMsMax, () => this.cut());
      else this.cut();
    };
    const forget = onAbort(this.#stopping, stop);
    if (this.#stopping.aborted) stop();
    try {
      yield* stdin as AsyncIterable<Buffer>;
      if (isPiped && !this.#stopping.aborted) {
        await sleep(clock, signalLagMs);
        // After a stall, timers fire before Node.js looks for signals.
        await new Promise<void>((resolve) => clock.defer(resolve));
      }
      if (this.#stopping.aborted) this.cut();
      this.#stopping.throwIfAborted();
    } finally {
      forget();
      timer?.cancel();
    }
  }
}
