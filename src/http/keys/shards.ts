/**
 * Reads the query parameter `shards`, with which a consumer of a group asks for only its own
 * records (ADR-0123).
 */
import { shardCount } from "../../common/api/cursors/shares.ts";
import type { Shards } from "../../common/api/keys/keys.ts";
import { ProglogError } from "../../common/errors.ts";

/**
 * Parses a list such as `3,4:120`, in which a colon adds a shard's first offset.
 *
 * @throws ProglogError `invalid-request`
 */
export function parseShards(text: string): Shards {
  const shards = new Map<number, number>();
  for (const item of text === "" ? [] : text.split(",", shardCount + 1)) {
    const [, shard = NaN, offset = 0] = /^(\d{1,3})(?::(\d{1,16}))?$/.exec(item) ?? [];
    if (!(+shard < shardCount) || shards.has(+shard) || !Number.isSafeInteger(+offset)) {
      const detail =
        `The parameter shards must list numbers from 0 to ${shardCount - 1}, each at most once ` +
        "and optionally with its first offset, as in 3,4:120.";
      throw new ProglogError("invalid-request", detail, { fields: { field: "shards" } });
    }
    shards.set(+shard, +offset);
  }
  return shards;
}
