/**
 * The finding about a member that isn't fit to lead (raft/fitness.ts). The leader makes it from its
 * followers' answers, so it also appears if the member is too slow to be asked.
 */
import type { MemberStatus } from "../api.js";
import type { Finding } from "./types.js";

const checkDisk = "Check its disk, and what else uses it.";
const reasons: Readonly<Record<string, readonly [why: string, action: string]>> = {
  "disk-full": ["it has too little free space", "Free some space there."],
  "writes-stuck": ["its writes wait for the disk", checkDisk],
  "reads-stuck": ["its reads wait for the disk", checkDisk],
  "applying-stuck": [
    "it's behind with applying committed entries",
    `This passes after a start or a large compaction. If it lasts: ${checkDisk.toLowerCase()}`,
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
  const [why, action] = reasons[fitness] ?? ["it has some trouble", "Look at its other findings."];
  const outlook = role === "leader" ? " It leads until a majority of fit voters replaces it." : "";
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
