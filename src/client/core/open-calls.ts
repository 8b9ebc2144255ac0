/**
 * Keeps the process alive while a call is under way, and ends waits at a signal.
 *
 * The clock's timers don't keep the process alive, and while no node can be reached there is no
 * socket either. Without `Hold`, a program that awaits a retry would simply exit.
 */

/** Keeps the process alive while something is pending. */
export class Hold {
  #count = 0;
  #port: InstanceType<typeof MessageChannel>["port1"] | undefined;
  #isReleased = false;

  take(): void {
    this.#count += 1;
    if (this.#isReleased) return;
    if (this.#port === undefined) {
      this.#port = new MessageChannel().port1;
      this.#port.start();
    }
    if (this.#count === 1) this.#port.ref();
  }

  give(): void {
    this.#count -= 1;
    if (this.#count === 0) this.#port?.unref();
  }

  /** Stops keeping the process alive, permanently. */
  release(): void {
    this.#isReleased = true;
    this.#port?.close();
    this.#port = undefined;
  }
}

/** Waits for a promise, or rejects with the signal's reason if the signal aborts first. */
export async function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  signal.throwIfAborted();
  return new Promise<T>((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    signal.addEventListener("abort", abort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}
