/**
 * Keeps the process alive while a call is in flight.
 *
 * The clock's timers don't keep the process alive, and while no node can be reached there is no
 * socket either. Without `ProcessKeepAlive`, a program that awaits a retry would simply exit.
 */

/** Keeps the process alive while something is pending. */
export class ProcessKeepAlive {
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
