/**
 * Shows the progress of a long command in one line on the terminal, and clears the line at the end.
 * Nothing is written if standard error isn't a terminal.
 */
import type { Timer } from "../../common/clock.js";
import { clearLine } from "../terminal-text.js";
import type { ProglogContext } from "./process-context.js";

/** Commands that take less than this show no progress. */
const patienceMs = 1000;
const intervalMs = 250;

export class Progress {
  readonly #surroundings: ProglogContext;
  readonly #text: () => string;
  #timer: Timer | undefined;
  #isShown = false;
  /** True if other output was written since the last interval. */
  #isInWay = false;

  /** @param text Returns what to show. */
  constructor(surroundings: ProglogContext, text: () => string) {
    this.#surroundings = surroundings;
    this.#text = text;
  }

  start(): void {
    this.#isInWay = false;
    if (this.#surroundings.terminals.stderr) this.#after(patienceMs);
  }

  #after(delayMs: number): void {
    this.#timer = this.#surroundings.clock.setTimer(delayMs, () => {
      if (!this.#isInWay) {
        this.#isShown = true;
        this.#surroundings.writeError(`${clearLine}${this.#text()}`);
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
    if (this.#isShown) this.#surroundings.writeError(clearLine);
    this.#isShown = false;
  }
}
