/**
 * Wraps a client's channels to refresh its token, if the `token` option is a function.
 *
 * A refused call is made again with a new token. A stream whose token has expired ends like one of
 * a node that stops. So producers and readers go on by their usual rules, except after the denial
 * of a single batch. The credentials put the token into each call (wire/credentials.ts).
 */
import { linkedAbort } from "../../common/abort.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { fromServiceError, isRefusal } from "../../wire/call-errors.ts";
import { describedError } from "../../wire/described-error.ts";
import type { ConnectionParts } from "../../wire/node-connection.ts";
import { lateToken } from "../core/servers/token.ts";
import type { TokenSource } from "../core/servers/token.ts";
import { Channels } from "./channel.ts";
import type { CallLimits, NodeCalls, StreamCall } from "./node-calls.ts";

export class RenewingChannels extends Channels {
  readonly tokens: TokenSource;
  readonly #clock: Clock;

  constructor(parts: ConnectionParts, tokens: TokenSource) {
    super({ ...parts, tokenEpoch: () => tokens.epoch });
    this.tokens = tokens;
    this.#clock = parts.clock;
  }

  override to(address: string): NodeCalls {
    const node = super.to(address);
    return {
      address,
      produceBatch: () => this.#watch(node.produceBatch()),
      consumeBatches: (request) => this.#watch(node.consumeBatches(request)),
      read: async (request, limits) => this.#call(limits, async (one) => node.read(request, one)),
      call: async (name, request, limits) =>
        this.#call(limits, async (one) => node.call(name, request, one)),
    };
  }

  override async close(): Promise<void> {
    this.tokens.close();
    await super.close();
  }

  async #call<T>(limits: CallLimits, ask: (limits: CallLimits) => Promise<T>): Promise<T> {
    const clock = this.#clock;
    const untilMs = clock.now() + limits.timeoutMs;
    const send = async (): Promise<T | ProglogError> =>
      ask({ ...limits, timeoutMs: Math.max(1, untilMs - clock.now()) }).catch((error: unknown) => {
        if (isRefusal(error) && error.outcome !== "unknown") return error;
        throw error;
      });
    const late = new AbortController();
    const timer = clock.setTimer(limits.timeoutMs, () => late.abort(lateToken()));
    const waiting = linkedAbort(limits.signal, late.signal);
    const answer = await this.tokens
      .call(send, (one) => (isRefusal(one) ? one.code : undefined), waiting.signal)
      .finally(() => {
        timer.cancel();
        waiting.end();
      });
    if (answer instanceof ProglogError) throw answer;
    return answer;
  }

  /** Replaces the stream's error, if a new token may help. */
  #watch<Call extends StreamCall<unknown>>(call: Call): Call {
    const mayRetry = this.tokens.watchStream();
    let wasAccepted = false;
    call.on("metadata", () => (wasAccepted = true));
    const replace = (thrown: unknown): unknown => {
      const cause = fromServiceError(thrown);
      if (!isRefusal(cause) || !mayRetry(wasAccepted, cause.code)) return thrown;
      const outcome = describedError(thrown)?.outcome ?? "unknown";
      return new ProglogError("unavailable", cause.message, { outcome, cause });
    };
    const listen = call.on.bind(call) as (event: string, hear: (value: unknown) => void) => unknown;
    const on: typeof listen = (event, hear) =>
      listen(event, event === "error" ? (thrown) => hear(replace(thrown)) : hear);
    return Object.assign(call, { on });
  }
}
