/**
 * One direction of a proxied connection. It passes what one socket receives to another, under a
 * rule that can change at any time. Invariants:
 *
 * - bytes keep their order
 * - the amount held here is bounded, and beyond the bound the sender has to wait
 * - the end of one socket reaches the other only after all bytes have, and never through a link
 *   that is cut or swallows data
 */
import type { Socket } from "node:net";
import { performance } from "node:perf_hooks";

export interface PipeRule {
  readonly isCut: boolean;
  readonly isSwallowed: boolean;
  readonly delayMs: number;
  readonly bytesPerSecond: number;
}

const heldBytesMax = 256 * 1024;
/** A throttled link splits a chunk into pieces that take this long. */
const sliceMs = 20;

export class TcpPipe {
  readonly #from: Socket;
  readonly #to: Socket;
  #rule: PipeRule | undefined;
  readonly #held: { readonly dueMs: number; readonly chunk: Buffer }[] = [];
  #heldBytes = 0;
  /** When a throttled link has finished sending what it was given. */
  #busyUntilMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #isWaitingForDrain = false;
  #isEnded = false;
  #isEnding = false;
  #passedBytes = 0;
  #swallowedBytes = 0;

  /** Reads nothing until the first rule is set. */
  constructor(from: Socket, to: Socket) {
    this.#from = from;
    this.#to = to;
    from.pause();
    from.on("data", (chunk: Buffer) => {
      this.#take(chunk);
    });
    from.on("error", () => {
      from.destroy();
    });
    from.on("close", () => {
      this.#isEnded = true;
      this.#pump();
    });
    to.on("drain", () => {
      this.#isWaitingForDrain = false;
      this.#pump();
    });
    to.on("close", () => {
      clearTimeout(this.#timer);
      this.#held.length = 0;
      this.#heldBytes = 0;
      // Keep reading to the end. Otherwise, the end of this socket would go unnoticed.
      from.resume();
    });
  }

  get passedBytes(): number {
    return this.#passedBytes;
  }

  get swallowedBytes(): number {
    return this.#swallowedBytes;
  }

  /** Bytes received but not passed on yet. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  set rule(rule: PipeRule) {
    this.#rule = rule;
    this.#pump();
    this.#balance();
  }

  #take(chunk: Buffer): void {
    if (this.#to.destroyed) return;
    if (this.#rule?.isSwallowed === true) {
      this.#swallowedBytes += chunk.length;
      return;
    }
    this.#held.push({ dueMs: performance.now() + (this.#rule?.delayMs ?? 0), chunk });
    this.#heldBytes += chunk.length;
    this.#pump();
    this.#balance();
  }

  #balance(): void {
    if (this.#heldBytes < heldBytesMax || this.#to.destroyed) this.#from.resume();
    else this.#from.pause();
  }

  /** Passes on what may pass, and schedules itself for the rest. */
  #pump(): void {
    clearTimeout(this.#timer);
    const rule = this.#rule;
    if (rule === undefined || rule.isCut || rule.isSwallowed) return;
    for (;;) {
      const next = this.#held[0];
      if (next === undefined || this.#isWaitingForDrain || this.#to.destroyed) break;
      const waitMs = Math.max(next.dueMs, this.#busyUntilMs) - performance.now();
      if (waitMs > 0) {
        this.#timer = setTimeout(() => {
          this.#pump();
        }, waitMs);
        return;
      }
      this.#pass(next, rule.bytesPerSecond);
    }
    this.#balance();
    if (!this.#isEnded || this.#held.length > 0 || this.#isEnding) return;
    this.#isEnding = true;
    this.#to.destroySoon();
  }

  /** Writes the oldest chunk, or one slice of it on a throttled link. */
  #pass({ chunk, dueMs }: { chunk: Buffer; dueMs: number }, bytesPerSecond: number): void {
    this.#held.shift();
    let part = chunk;
    if (bytesPerSecond !== Infinity) {
      part = chunk.subarray(0, Math.max(1, Math.ceil((bytesPerSecond * sliceMs) / 1000)));
      if (part.length < chunk.length) {
        this.#held.unshift({ dueMs, chunk: chunk.subarray(part.length) });
      }
      this.#busyUntilMs = performance.now() + (part.length * 1000) / bytesPerSecond;
    }
    this.#heldBytes -= part.length;
    this.#passedBytes += part.length;
    if (!this.#to.write(part)) this.#isWaitingForDrain = true;
  }
}
