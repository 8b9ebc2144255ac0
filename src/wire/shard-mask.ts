/**
 * The field `shards` of a ConsumeBatches request: 32 bytes, in which bit n % 8 of byte n / 8 stands
 * for shard n.
 */
import { ProglogError } from "../common/errors.ts";

const maskBytes = 32;

export function maskOf(shards: Iterable<number>): Buffer {
  const mask = Buffer.alloc(maskBytes);
  for (const shard of shards) mask[shard >> 3] = (mask[shard >> 3] ?? 0) | (1 << (shard & 7));
  return mask;
}

/** The shards in a mask, each from offset 0 on. @throws ProglogError `invalid-request` */
export function shardsIn(mask: Uint8Array): Map<number, number> {
  if (mask.length !== maskBytes) {
    const detail = `The field "shards" must have ${maskBytes} bytes, one bit for each shard.`;
    throw new ProglogError("invalid-request", detail, { fields: { field: "shards" } });
  }
  const shards = new Map<number, number>();
  for (let shard = 0; shard < 8 * maskBytes; shard += 1) {
    if (((mask[shard >> 3] ?? 0) & (1 << (shard & 7))) !== 0) shards.set(shard, 0);
  }
  return shards;
}
