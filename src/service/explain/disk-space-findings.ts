/**
 * The findings about full disks: this node's own, and those that keep a leader from appending.
 * They advise a handover only if it can help.
 */
import { joined } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

export interface DiskSpaceFacts {
  readonly isDiskLow: boolean;
  /** Set on the leader if no majority has free space: the names of the voters with full disks. */
  readonly fullVoters?: readonly string[];
}

const freeSpaceAdvice =
  "Free some space outside of the data directory, or keep fewer records: find the largest " +
  "log with proglog logs, and run proglog logs set NAME --retention-bytes SIZE --force.";

export function explainDiskSpace(
  { isDiskLow, fullVoters = [] }: DiskSpaceFacts,
  member: NamedMember,
  isLeader: boolean,
): Finding[] {
  const findings: Finding[] = [];
  if (isDiskLow) {
    const effect = isLeader
      ? "it is the leader, so writes are refused with disk-full"
      : "it votes and serves reads, but would refuse writes as the leader";
    const mayHandOver = isLeader && fullVoters.length === 0;
    findings.push({
      code: "disk-low",
      severity: isLeader ? "error" : "warning",
      member,
      detail: `The disk of ${member.name} is nearly full: ${effect}.`,
      action:
        (mayHandOver ? "If another member has space, transfer leadership to it. " : "") +
        freeSpaceAdvice,
    });
  }
  if (fullVoters.length > Number(isDiskLow)) {
    findings.push({
      code: "voters-full",
      severity: "error",
      member: null,
      detail:
        "Writes are refused with disk-full, because too few reachable voters have free disk " +
        `space. Nearly full: ${joined(fullVoters)}.`,
      action: `Another leader wouldn't help. Start any voter that is down. ${freeSpaceAdvice}`,
    });
  }
  return findings;
}
