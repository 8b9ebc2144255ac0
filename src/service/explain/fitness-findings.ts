/**
 * The finding about a member that isn't fit to lead (raft/fitness.ts). The leader makes it from its
 * followers' answers, so it also appears if the member is too slow to be asked.
 */
import type { MemberStatus } from "../api.ts";
import type { Finding } from "./types.ts";

const checkDisk = "Check its disk, and what else uses it.";
const reasons: Readonly<Record<string, readonly [why: string, action: string]>> = {
  "disk-full": ["it has too little free space", "Free some space there."],
  "writes-stuck": ["its writes are waiting for the disk", checkDisk],
  "reads-stuck": ["its reads are waiting for the disk", checkDisk],
  "applying-stuck": [
    "it's behind in applying committed entries",
    "This is normal for a while after a start or a large compaction. If it persists, " +
      checkDisk.toLowerCase(),
  ],
};

export function explainFitness({
  id,
  name,
  role,
  voter,
  fitness = "fit",
}: MemberStatus): Finding[] {
  if (fitness === "fit" || !voter) return [];
  const [why, action] = reasons[fitness] ?? ["it reports a problem", "Look at its other findings."];
  const outlook =
    role === "leader"
      ? " It remains the leader until a majority of healthy voters replaces it."
      : "";
  return [
    {
      code: "member-unfit",
      severity: "warning",
      member: { id, name },
      detail: `${name} isn't fit to lead, because ${why}.${outlook}`,
      action,
    },
  ];
}
