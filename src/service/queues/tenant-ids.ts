/**
 * Finds the tenant of a job: its key up to the first `tenantSeparator`, or else its whole key. So
 * all jobs of a key have the same tenant. The leader knows a tenant only by an id, which is a hash
 * like that of a key (job-keys.ts). Jobs without a key share the id `noKey`.
 */
import type { LogRecord } from "../../common/record.ts";
import { keyIdAt, noKey } from "./job-keys.ts";

export type TenantId = number;

/** The tenant of the key between `start` and `end`. */
export function tenantAt(
  bytes: Uint8Array,
  { start, end }: { readonly start: number; readonly end: number },
  separator: Uint8Array,
): TenantId {
  for (let at = start; at + separator.length <= end; at += 1) {
    let length = 0;
    while (length < separator.length && bytes[at + length] === separator[length]) length += 1;
    if (length === separator.length) return keyIdAt(bytes, start, at);
  }
  return keyIdAt(bytes, start, end);
}

export function tenantOf(
  { key, keyBytes }: Pick<LogRecord, "key" | "keyBytes">,
  separator: string,
): TenantId {
  const bytes = key === undefined ? keyBytes : Buffer.from(key);
  if (bytes === undefined) return noKey;
  return tenantAt(bytes, { start: 0, end: bytes.length }, Buffer.from(separator));
}
