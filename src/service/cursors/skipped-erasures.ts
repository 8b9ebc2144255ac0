/**
 * Decides what an entry says about the erasures that a cursor's consumer has skipped.
 * Invariant: no entry has them before format 13, because older members would ignore them.
 */
import { invalid } from "../../common/errors.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";
import { isOffset } from "../records/log-handle.ts";
import { keepsFilters } from "./filters.ts";

type Skipped = CursorRow["skippedErasures"];

/** The field `skippedErasures` of a move. @throws ProglogError `invalid-request` */
export function skippedToStore(replica: Replica, { log }: CursorRow, given: Skipped): Skipped {
  if (given === undefined) return undefined;
  const { from, to } = given;
  const endOffset = replica.logs.has(log) ? replica.logs.boundsOf(log).endOffset : Infinity;
  if (!isOffset(from) || !isOffset(to) || from >= to || to > endOffset)
    throw invalid("skippedErasures must be a range of the log's offsets, with from below to.");
  return keepsFilters(replica) ? { from, to } : undefined;
}
