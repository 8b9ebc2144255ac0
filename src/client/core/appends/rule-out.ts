/**
 * Keeps an earlier try of an append from being applied after the append was refused.
 * delivery.ts decides when that is needed.
 */
import type { CallOptions } from "../calls.js";
import type { LogLookup } from "../log-lookup.js";
import type { AppendName } from "./delivery.js";

/** Uses up the sequence of an append, unless it's applied. @throws ProglogError */
export async function outcomeOf(
  { calls, id, name }: LogLookup,
  producer: AppendName,
  options: CallOptions = {},
): Promise<string> {
  const request = { log: id ?? 0, logName: name, producer };
  return (await calls.within(options, async (limits) => calls.ask("outcome", request, limits)))
    .type;
}

/** Like `outcomeOf`. @returns True if no try was applied, and none ever will be. */
export async function ruleOut(...asked: Parameters<typeof outcomeOf>): Promise<boolean> {
  return (await outcomeOf(...asked).catch(() => undefined)) === "never";
}
