/**
 * Shows the progress of a long command in one line on the terminal, and clears the line at the end.
 * Nothing is written if standard error isn't a terminal.
 */
import type { Timer } from "../../common/clock.ts";
import { clearLine } from "../terminal-text.ts";
import type { ProglogContext } from "./process-context.ts";

/** Commands that take less than this show no progress. */
const patienceMs = 1000;
const intervalMs = 250;

export class Progress {
  readonly #context: ProglogContext;
  readonly #text: () => string;
  #timer: Timer | undefined;
  #isShown = false;
  /** True if other output was written since the last interval. */
  #isInWay = false;

  /** @param text Returns what to show. */
  constructor(context: ProglogContext, text: () => string) {
    this.#context = context;
    this.#text = text;
  }

  start(): void {
    this.#isInWay = false;
    if (this.#context.terminals.stderr) this.#after(patienceMs);
  }

  #after(delayMs: number): void {
    this.#timer = this.#context.clock.setTimer(delayMs, () => {
      if (!this.#isInWay) {
        this.#isShown = true;
        this.#context.writeError(`${clearLine}${this.#text()}`);
      }
      this.#isInWay = false;
      this.#after(intervalMs);
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.hide();
  }

  /** Clears the line for other output. It's shown again once that output has paused. */
  hide(): void {
    this.#isInWay = true;
    if (this.#isShown) this.#context.writeError(clearLine);
    this.#isShown = false;
  }
}
