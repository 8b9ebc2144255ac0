/**
 * Gives a claim or a share back when its consumer stops, or when the client closes.
 *
 * Just letting it expire would keep the next consumer waiting, all the more because a new leader
 * restarts every lease. It does expire if all tries fail.
 */
import type { Calls } from "../calls/calls.ts";
import { isTransient } from "../calls/worker-calls.ts";
import type { Deadline } from "../servers/retries.ts";

/** How long a stopping consumer waits for the release. */
const firstTryMs = 2000;
/** How a release is retried during an outage. The tries span an hour or more. */
const lateRelease = { pauseMs: 1000, triesMax: 3600 };
/** How long a closing client waits for a release. */
const closingMs = 1000;

export class Release {
  readonly #calls: Calls;
  readonly #send: (limits: Deadline) => Promise<void>;
  readonly #isIdle: () => boolean;
  #state: "none" | "sent" | "done" = "none";

  /**
   * @param send Sends the request, with retries. It must be safe to repeat.
   * @param isIdle True if a closing client may release it, because no record is being worked on.
   */
  constructor(calls: Calls, send: (limits: Deadline) => Promise<void>, isIdle: () => boolean) {
    this.#isIdle = isIdle;
    this.#calls = calls;
    this.#send = send;
    calls.releases.add(this.#atClose);
  }

  /** `sent` means requested, but not yet confirmed. */
  get state(): "none" | "sent" | "done" {
    return this.#state;
  }

  /** Makes the first try. Retries continue in the background. Never rejects. */
  async start(): Promise<void> {
    this.#state = "sent";
    await this.#try(lateRelease.triesMax);
  }

  /** Makes one more try. @throws ProglogError */
  async confirm(limits: Deadline): Promise<void> {
    await this.#send(limits);
    this.#state = "done";
  }

  /** Says that the client needn't release the claim when it closes. */
  forget(): void {
    this.#calls.releases.delete(this.#atClose);
  }

  async #try(triesLeft: number): Promise<void> {
    if (this.#state === "done") return;
    try {
      await this.#calls.within({ timeoutMs: firstTryMs }, async (one) => this.confirm(one));
    } catch (error) {
      if (!isTransient(error) || this.#calls.isClosed || triesLeft === 1) return;
      const again = (): void => void this.#try(triesLeft - 1);
      this.#calls.parts.clock.setTimer(lateRelease.pauseMs, again).unref?.();
    }
  }

  /** Runs while the client is closing, when ordinary calls can no longer start. */
  readonly #atClose = async (): Promise<void> => {
    if (!this.#calls.releasesAll && !this.#isIdle()) return;
    const { clock } = this.#calls.parts;
    const late = new AbortController();
    const timer = clock.setTimer(closingMs, () => late.abort());
    const limits = { signal: late.signal, deadlineMs: clock.now() + closingMs };
    await this.confirm(limits).catch(() => undefined);
    timer.cancel();
  };
}
