/**
 * Puts the conditional writes of an entry back into their order. The entry has their appends by
 * log (command.ts).
 *
 * Invariant: within a part, the order of the writes is the order of their records.
 */
import { assert, present } from "../common/assert.ts";
import { decodeConditions } from "./command.ts";
import type { Condition, DecodedPart } from "./command.ts";

/** One log's append within a write. */
export interface Member<Part> {
  readonly part: Part;
  readonly condition: Condition;
  /** Counts the blocks of its part, from 0. */
  readonly block: number;
}

/** A write with conditions. */
export interface EntryWrite<Part> {
  readonly isAtomic: boolean;
  /** One for a plain append. For an atomic one, in the order of the request. */
  readonly members: readonly Member<Part>[];
}

/** The writes of an entry, by their numbers, or in the order of their blocks if they have none. */
export function writesOf<Part extends DecodedPart>(parts: readonly Part[]): EntryWrite<Part>[] {
  const writes: { isAtomic: boolean; members: Member<Part>[] }[] = [];
  for (const part of parts) {
    for (const [block, condition] of decodeConditions(part.conditions).entries()) {
      const { write = writes.length, member = 0 } = condition.of ?? {};
      const { members } = (writes[write] ??= { isAtomic: member > 0, members: [] });
      const at = Math.max(0, member - 1);
      assert(members[at] === undefined, "each block has a place of its own");
      members[at] = { part, condition, block };
    }
  }
  // Spreading turns a gap into `undefined`.
  for (const write of [...writes])
    for (const member of [...present(write, "no write is missing").members])
      present(member, "no part of a write is missing");
  return writes;
}

/** The only write of an entry of the kind `atomicRecords`, whose parts may lack a block. */
export function atomicWriteOf<Part extends DecodedPart>(parts: readonly Part[]): EntryWrite<Part> {
  const members = parts.map((part) => {
    const whole = { firstRecord: 0, count: part.count, position: 0, bytes: part.records.length };
    return { part, condition: decodeConditions(part.conditions)[0] ?? whole, block: 0 };
  });
  return { isAtomic: true, members };
}
