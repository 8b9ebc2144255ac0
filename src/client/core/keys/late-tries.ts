/**
 * Keeps an earlier try of an append from being applied after the append was refused.
 *
 * A refusal with `key-changed` is usually final by itself, because offsets only rise. But a key can
 * be without records again, after an erasure or a trim. A try that is still on its way would then
 * meet a condition of `null`.
 */
import type { ProglogError } from "../../../common/errors.js";
import type { CallOptions } from "../calls.js";
import type { LogLookup } from "../log-lookup.js";

/** True if a try that arrives later may meet the conditions that this refusal is about. */
export function mayBeMetAgain(
  { code }: ProglogError,
  lastOffsets: readonly (number | null)[],
): boolean {
  return code === "key-changed" && lastOffsets.includes(null);
}

/**
 * Uses up the sequence of an append. @returns True if no try was applied, and none ever will be.
 */
export async function ruleOut(
  { calls, id, name }: LogLookup,
  producer: { readonly id: string; readonly sequence: number },
  options: CallOptions = {},
): Promise<boolean> {
  const request = { log: id ?? 0, logName: name, producer };
  const asking = calls.within(options, async (limits) => calls.ask("outcome", request, limits));
  return (await asking.catch(() => undefined))?.type === "never";
}
