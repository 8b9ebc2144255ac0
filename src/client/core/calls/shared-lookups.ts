/**
 * Lets the calls of one log share the lookups that they wait for, such as that of a queue.
 *
 * Invariant: a caller gets the answer to a request that was sent after its call. So sharing never
 * makes an answer stale.
 */
import { unlessAborted } from "../../../common/abort.ts";
import { Semaphore } from "../../../common/semaphore.ts";
import type { Deadline } from "../servers/retries.ts";

/** One request, and the callers that wait for it. */
interface Round {
  readonly answer: Promise<unknown>;
  readonly unwanted: AbortController;
  callerCount: number;
  deadlineMs: number;
}

/** The most lookups of one log in flight. */
const inFlightMax = 32;

export class SharedLookups {
  /** The rounds that haven't been sent. The client's buffer limits the number of callers. */
  readonly #unsent = new Map<string, Round>();
  readonly #permits = new Semaphore({ placesMax: inFlightMax, waitingMax: Infinity });

  /**
   * @param question Callers with the same question share one call of `ask`.
   * @param limits The signal must abort at the deadline, because others may have a later one.
   * @throws what `ask` throws; the signal's reason.
   */
  async share<T>(
    question: string,
    { signal, deadlineMs }: Deadline,
    ask: (limits: Deadline) => Promise<T>,
  ): Promise<T> {
    const round = this.#unsent.get(question) ?? this.#start(question, ask);
    round.callerCount += 1;
    round.deadlineMs = Math.max(round.deadlineMs, deadlineMs);
    try {
      return (await unlessAborted(round.answer, signal)) as T;
    } finally {
      round.callerCount -= 1;
      if (round.callerCount === 0 && signal.aborted) {
        this.#close(question, round);
        round.unwanted.abort(signal.reason);
      }
    }
  }

  #start(question: string, ask: (limits: Deadline) => Promise<unknown>): Round {
    const unwanted = new AbortController();
    const { signal } = unwanted;
    const send = async (): Promise<unknown> => {
      this.#close(question, round);
      return ask({ signal, deadlineMs: round.deadlineMs });
    };
    // Calls that the program makes synchronously share the first request.
    const answer = Promise.resolve().then(async () => this.#permits.run(signal, send));
    const round = { answer, unwanted, callerCount: 0, deadlineMs: -Infinity };
    this.#unsent.set(question, round);
    return round;
  }

  #close(question: string, round: Round): void {
    if (this.#unsent.get(question) === round) this.#unsent.delete(question);
  }
}
