/**
 * Decides which retention limits apply to a log. The leader's trims and the descriptions of logs
 * and topics all use this rule, so that they agree.
 */
import type { RetentionLimits } from "./log-trims.ts";

/**
 * A log's own limits come first, and the nodes' options fill in the others. A compacted log has
 * only its own, because retention would delete even the newest record of a key.
 */
export function retentionOf(
  own: Partial<RetentionLimits & { readonly compact: boolean }> | undefined,
  options: () => RetentionLimits,
): RetentionLimits {
  const limitOf = (name: keyof RetentionLimits): number =>
    own?.[name] ?? (own?.compact === true ? 0 : options()[name]);
  return { retentionBytes: limitOf("retentionBytes"), retentionMs: limitOf("retentionMs") };
}
