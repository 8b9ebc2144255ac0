/**
 * Shows the progress of a backup or restore in one line on the terminal.
 * It never writes to standard output, which is for the result.
 */
import { formatBytes } from "../../../agent/options/option-kinds.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import type { ProglogContext } from "../process-context.ts";

const everyMs = 200;
const stallMs = 10_000;
const mebibyte = 1024 * 1024;
/** Moves to the start of the line and clears it. */
const clearLine = "\r\u001b[K";

/** What replaces the line of progress; undefined if there is no terminal. */
export function progressLine({
  terminals,
  writeError,
}: ProglogContext): ((line: string) => void) | undefined {
  return terminals.stderr ? (line) => writeError(`${clearLine}${line}`) : undefined;
}

export class BackupProgress {
  readonly #clock: Clock;
  readonly #show: ((line: string) => void) | undefined;
  #shownMs = -Infinity;
  #hasMoved = false;
  #timer: Timer | undefined;

  /** @param show Replaces the line that was shown before; undefined if there is no terminal. */
  constructor(clock: Clock, show: ((line: string) => void) | undefined) {
    this.#clock = clock;
    this.#show = show;
  }

  /** Calls back once, if there is no progress for a while before the end. */
  onStall(tell: () => void): void {
    this.#hasMoved = false;
    this.#timer = this.#clock.setTimer(stallMs, () => {
      if (this.#hasMoved) this.onStall(tell);
      else {
        this.end();
        tell();
      }
    });
  }

  /** Shows how much is done, at most every 200 ms. Without `all`, `done` counts bytes. */
  at(what: string, done: number, all: number | undefined): void {
    this.#hasMoved = true;
    if (this.#show === undefined || this.#clock.now() - this.#shownMs < everyMs) return;
    this.#shownMs = this.#clock.now();
    if (all === undefined) {
      this.#show(`${what}: ${roundBytes(done)}`);
      return;
    }
    const percent = all === 0 ? 100 : Math.floor((100 * done) / all);
    this.#show(`${what}: ${String(percent)} %`);
  }

  /** Clears the line. */
  end(): void {
    this.#timer?.cancel();
    if (this.#shownMs !== -Infinity) this.#show?.("");
  }
}

/** Formats a size for people, in whole units. */
export function roundBytes(bytes: number): string {
  return bytes < mebibyte
    ? `${String(bytes)} bytes`
    : formatBytes(mebibyte * Math.round(bytes / mebibyte));
}
