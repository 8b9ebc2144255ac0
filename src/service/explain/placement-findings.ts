/**
 * The findings about a slow disk, a failed leader, and a leader that isn't where it should be. They
 * belong together because the first two keep a node from taking the lead for its zone.
 */
import type { LeaderFailure } from "../../replica/watch/leader-health.ts";
import { timeText } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

export interface PlacementFacts {
  /** How long ago this node's disk was last too slow. */
  readonly diskSlowAgoMs: number;
  /** Set if this node has recently failed as the leader. */
  readonly failure?: LeaderFailure | undefined;
  /** Set on a leader outside its `--leader-zone`. Without `obstacle`, a transfer is pending. */
  readonly outside?: { readonly zone: string; readonly obstacle: string | undefined } | undefined;
}

/** A disk that was slow this recently counts as still slow. */
const stillMs = 5000;
/** The finding stays for this long, and so keeps leadership away (membership/leader-zone.ts). */
const rememberedMs = 120_000;

export function explainPlacement(
  facts: PlacementFacts,
  member: NamedMember,
  isLeader: boolean,
): Finding[] {
  return [
    ...explainDisk(facts, member, isLeader),
    ...(isLeader ? explainZone(facts, member) : explainFailure(facts, member)),
  ];
}

function explainDisk(facts: PlacementFacts, member: NamedMember, isLeader: boolean): Finding[] {
  const { diskSlowAgoMs: agoMs } = facts;
  if (agoMs > rememberedMs) return [];
  const isStill = agoMs < stillMs;
  const what = isStill
    ? "hangs, or is too slow for the cluster's write rate"
    : `hung or was too slow until ${timeText(agoMs)} ago`;
  const transfer =
    "If another voter doesn't have this finding, let it lead: proglog transfer-leader NAME. ";
  return [
    {
      code: "disk-slow",
      severity: isStill ? "warning" : "info",
      member,
      detail: `The disk of ${member.name} ${what}.`,
      action:
        (isLeader ? transfer : "") +
        "Check the volume's limits and burst credits, and what else uses it.",
    },
  ];
}

function explainFailure({ failure }: PlacementFacts, member: NamedMember): Finding[] {
  if (failure === undefined) return [];
  return [
    {
      code: "leader-failed",
      severity: "info",
      member,
      detail:
        `${member.name} has lost leadership, with the cause ${failure.cause}. --leader-zone ` +
        `won't choose it for another ${timeText(failure.leftMs)}.`,
      action: "If it happens again, check the node's disk, and its links to the other members.",
    },
  ];
}

function explainZone({ outside }: PlacementFacts, member: NamedMember): Finding[] {
  if (outside === undefined) return [];
  const { zone, obstacle } = outside;
  const why =
    obstacle ?? "it will transfer leadership once the voters have been stable for a while";
  return [
    {
      code: "leader-outside-zone",
      severity: obstacle === undefined ? "info" : "warning",
      member,
      detail: `The leader ${member.name} isn't in the zone ${zone}: ${why}.`,
      action:
        `If this persists, check that a healthy voter has --tag zone=${zone}, and that all nodes ` +
        "have the same --leader-zone.",
    },
  ];
}
