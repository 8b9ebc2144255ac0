/**
 * Writes a node's log to standard output, which may be a full disk, a pipe that nobody reads, or a
 * terminal that is gone.
 *
 * Logging must never block or end a node. Lines that can't be written yet wait in memory. If too
 * many are waiting, further lines are dropped and counted.
 */
import { fstatSync, write, writeSync } from "node:fs";
import { isatty } from "node:tty";

import type { Clock } from "../../common/clock.ts";

/** Maximum bytes of waiting lines. Further lines are dropped. */
const waitingBytesMax = 4 * 1024 * 1024;
/** Time to wait before a failed write is tried again. */
const retryMs = 1000;

/** Where lines go. No method waits for a reader. */
export interface LogTarget {
  /** Writes some or all of the bytes, and calls back with the number of bytes written. */
  readonly write: (
    bytes: Buffer,
    done: (error: Error | null | undefined, written: number) => void,
  ) => void;
  /** Writes before the process ends, and doesn't report a failure. */
  readonly writeLast: (bytes: Buffer) => void;
  /** True if a write can succeed after an earlier write failed, as when disk space is freed. */
  readonly canRecover: boolean;
}

export class LogOutput {
  readonly #target: LogTarget;
  readonly #clock: Clock;
  #waiting: Buffer[] = [];
  #waitingBytes = 0;
  #droppedCount = 0;
  #isWriting = false;
  #isGone = false;
  #whenIdle: (() => void)[] = [];
  /** Called once there is room again, with the number of lines that were dropped. */
  onRoom: (droppedCount: number) => void = () => undefined;

  constructor(target: LogTarget, clock: Clock) {
    this.#target = target;
    this.#clock = clock;
  }

  write(line: string): void {
    const bytes = Buffer.from(line);
    if (this.#isGone || this.#waitingBytes + bytes.length > waitingBytesMax) {
      this.#droppedCount += 1;
      return;
    }
    this.#waiting.push(bytes);
    this.#waitingBytes += bytes.length;
    if (!this.#isWriting) this.#writeWaiting();
  }

  /** Makes a last attempt to write the waiting lines, before the process ends. */
  flush(): void {
    const bytes = Buffer.concat(this.#waiting);
    this.#waiting = [];
    this.#waitingBytes -= bytes.length;
    if (bytes.length > 0) this.#target.writeLast(bytes);
  }

  /** Resolves when all lines are written, or when the target has failed permanently. */
  async idle(): Promise<void> {
    if (!this.#isWriting) return;
    await new Promise<void>((resolve) => {
      this.#whenIdle.push(resolve);
    });
  }

  #writeWaiting(): void {
    if (this.#waiting.length === 0) {
      this.#rest();
      return;
    }
    this.#isWriting = true;
    const bytes = Buffer.concat(this.#waiting);
    this.#waiting = [];
    this.#target.write(bytes, (error, written) => {
      if (error === null || error === undefined) this.#written(bytes, written);
      else this.#failed(bytes);
    });
  }

  #written(bytes: Buffer, written: number): void {
    this.#waitingBytes -= written;
    if (written < bytes.length) this.#waiting.unshift(bytes.subarray(written));
    const droppedCount = this.#droppedCount;
    if (droppedCount > 0 && this.#waiting.length === 0) {
      this.#droppedCount = 0;
      this.onRoom(droppedCount);
    }
    this.#writeWaiting();
  }

  #failed(bytes: Buffer): void {
    if (!this.#target.canRecover) {
      this.#isGone = true;
      this.#waiting = [];
      this.#waitingBytes = 0;
      this.#rest();
      return;
    }
    this.#waiting.unshift(bytes);
    this.#clock.setTimer(retryMs, () => {
      this.#writeWaiting();
    });
  }

  #rest(): void {
    this.#isWriting = false;
    const idle = this.#whenIdle;
    this.#whenIdle = [];
    for (const resolve of idle) resolve();
  }
}

/**
 * Returns standard output as a target. To write without blocking, it uses one method for files, and
 * another for pipes and terminals.
 */
export function standardOutput(stdout: NodeJS.WriteStream): LogTarget {
  if (!isStream()) {
    return {
      write: (bytes, done) => {
        write(1, bytes, 0, bytes.length, null, done);
      },
      writeLast: (bytes) => {
        try {
          writeSync(1, bytes);
        } catch {
          // These lines are lost. The failure can't be logged, because this is the log.
        }
      },
      canRecover: true,
    };
  }
  stopBlocking(stdout);
  return {
    write: (bytes, done) => {
      stdout.write(bytes, (error) => {
        done(error, bytes.length);
      });
    },
    writeLast: (bytes) => {
      stdout.write(bytes);
    },
    canRecover: false,
  };
}

/**
 * Makes writes to a stream return at once. By default, Node.js writes to a terminal synchronously.
 * Then Ctrl-S would stop the whole node.
 */
export function stopBlocking(stream: NodeJS.WriteStream): void {
  const { _handle: handle } = stream as { _handle?: { setBlocking?: (isOn: boolean) => void } };
  handle?.setBlocking?.(false);
}

/**
 * True for a terminal, a pipe or a socket. `fs.write` could hang on these, even when the process
 * ends.
 */
function isStream(): boolean {
  try {
    const stats = fstatSync(1);
    return isatty(1) || stats.isFIFO() || stats.isSocket();
  } catch {
    return false;
  }
}
