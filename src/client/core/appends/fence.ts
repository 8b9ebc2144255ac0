/**
 * Fences an append: asks the leader to mark its sequence as used, so that a delayed try can never
 * be applied. delivery.ts and producer-ids.ts decide when that is needed.
 */
import type { CallOptions } from "../calls/calls.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { AppendName } from "../writes/delivery.ts";

/** Returns an append's outcome, and fences the append unless it's applied. @throws ProglogError */
export async function outcomeOf(
  { calls, id, name }: LogLookup,
  producer: AppendName,
  options: CallOptions = {},
): Promise<string> {
  const request = { log: id ?? 0, logName: name, producer };
  return (await calls.within(options, async (limits) => calls.ask("outcome", request, limits)))
    .type;
}

/** Fences an append. Never rejects. @returns True if no try was applied, and none ever will be. */
export async function fence(...asked: Parameters<typeof outcomeOf>): Promise<boolean> {
  return (await outcomeOf(...asked).catch(() => undefined)) === "never";
}
