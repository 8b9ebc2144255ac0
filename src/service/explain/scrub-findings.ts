/**
 * The finding about a scrub that doesn't complete its pass, so that damage could go unnoticed. Each
 * node makes it for itself.
 */
import type { ScrubProgress } from "../../replica/repair/scrub.ts";
import { timeText } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

/** @param progress Undefined if the scrub is off. */
export function explainScrub(progress: ScrubProgress | undefined, member: NamedMember): Finding[] {
  if (progress === undefined || progress.ageMs <= progress.dueMs) return [];
  const detail =
    `The scrub on ${member.name} hasn't completed a pass for ${timeText(progress.ageMs)}, so ` +
    "damage in records that nobody reads may go unnoticed.";
  const action =
    "If the node was stopped for a long time, wait for the pass. " +
    "Otherwise, look for task-failing " +
    "in the other findings, or raise --scrub-bytes-per-second.";
  return [{ code: "scrub-overdue", severity: "warning", member, detail, action }];
}
