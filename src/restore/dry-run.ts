/**
 * Tries to apply the entries after a stopped node's checkpoint, to find one that fails (ADR-0016).
 *
 * It runs the code of a recovery, and changes nothing on disk.
 */
import type { Entry } from "../raft/index.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import { OverlayDisk, OverlayLimitError } from "../storage/disk/overlay-disk.ts";
import { EntryError } from "../storage/entry-error.ts";
import type { BadEntry } from "../storage/entry-error.ts";
import { replayed } from "./replay.ts";
import type { ReplayParts } from "./replay.ts";

export type DryRunResult =
  | { readonly kind: "applied"; readonly state: Checkpoint }
  | { readonly kind: "bad-entry"; readonly entry: BadEntry }
  /** Something else has ended the dry run, such as a damaged segment. */
  | { readonly kind: "unfinished"; readonly why: string };

/** Never rejects. */
export async function dryRunEntries(
  { disk, clock }: Pick<ReplayParts, "disk" | "clock">,
  checkpoint: Checkpoint,
  entries: AsyncIterable<Entry>,
): Promise<DryRunResult> {
  try {
    const state = await replayed({ disk: new OverlayDisk(disk), clock }, checkpoint, entries);
    return { kind: "applied", state };
  } catch (error) {
    if (error instanceof EntryError) return { kind: "bad-entry", entry: error.entry };
    const { message, cause } = error as Error;
    const isLarge = (cause ?? error) instanceof OverlayLimitError;
    return { kind: "unfinished", why: isLarge ? "that would take too much memory" : message };
  }
}
