/**
 * The findings about members that have different data after the same entries: in their tables and
 * the ends of their logs (service/consistency-check), or in sealed segments
 * (replica/repair/scrub.ts).
 */
import type { SegmentMismatch } from "../../replica/repair/scrub.ts";
import { lostEntriesAdvice, outvotedIn } from "../consistency-check/difference.ts";
import type { Difference } from "../consistency-check/difference.ts";
import { joined } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

export interface DifferenceFacts {
  readonly state: Difference | undefined;
  readonly segment: SegmentMismatch | undefined;
}

const page = "docs/operate/damage.md#members-differ";

export function explainDifferences(
  { state, segment }: DifferenceFacts,
  self: NamedMember,
): Finding[] {
  return [
    ...(state ? explainState(state) : []),
    ...(segment ? [explainSegment(segment, self)] : []),
  ];
}

function explainState(difference: Difference): Finding[] {
  const { index, parts, sides, verdict } = difference;
  const who = sides
    .map((side) => joined(side.map(({ name }) => name)))
    .filter((names) => names !== "");
  const where = `${joined(parts)}, as of entry ${index}`;
  const what = `The members differ in ${where}: ${who.join(" against ")}.`;
  const finding = (member: NamedMember | null, effect: string): Finding => ({
    code: "members-differ",
    severity: "error",
    member,
    detail: `${what} ${effect}`,
    action: `Delete nothing yet, because either side may be right. Follow the steps in ${page}.`,
  });
  if (difference.hasLostEntries === true) {
    return outvotedIn(difference).map((one) => ({
      ...finding(one, ""),
      detail:
        `${one.name} has committed entries that the leader lacks, at entry ${index} or before. ` +
        "It keeps them, so it stops serving and stores no new entries.",
      action: lostEntriesAdvice.replace("this node", one.name),
    }));
  }
  if (verdict === "outvoted") {
    return outvotedIn(difference).map((one) =>
      finding(one, `${one.name} is outvoted, so it stops serving. It still votes.`),
    );
  }
  const why = verdict === "no-majority" ? "No side has a majority" : "Their releases differ";
  const effect = `${why}, so no member is stopped, and results depend on which node you ask.`;
  return [finding(null, `${effect} These members send no snapshots or backups.`)];
}

function explainSegment(
  { segment, others, hasEnded }: SegmentMismatch,
  member: NamedMember,
): Finding {
  const what = `The segment ${segment} of ${member.name}`;
  return {
    code: "scrub-mismatch",
    severity: hasEnded ? "warning" : "error",
    member,
    detail: hasEnded
      ? `${what} differed from that of ${joined(others)}. The copies no longer differ.`
      : `${what} is intact, but differs from that of ${joined(others)}.`,
    action: `This is a bug, or memory is failing. Report it, and see ${page}.`,
  };
}
