/**
 * Detects slots (volume.ts) that must not share a volume. A process takes whichever slot is free,
 * so with two clusters in a volume, chance would decide which one it serves. With two copies of one
 * node, it might take the older copy, which has forgotten its votes and acknowledgements.
 */
import { StartError } from "../start-error.ts";
import { hasCluster } from "./volume.ts";
import type { Slot } from "./volume.ts";

/** @throws StartError that names the slots. */
export function refuseConflicts(slots: readonly Slot[]): void {
  const conflict = conflictIn(slots);
  if (conflict === undefined) return;
  const imported = slots.some(({ content }) => content === "import")
    ? " An import is repeated at each start, until you empty its --data-dir."
    : "";
  const remedy = "Stop all replicas, and delete the slots that you don't want to keep.";
  throw new StartError(`${conflict} ${remedy}${imported}`);
}

function conflictIn(slots: readonly Slot[]): string | undefined {
  const clusters = groups(slots.filter(hasCluster), "clusterId");
  if (clusters.length > 1) {
    const listed = clusters.map(([id, names]) => `cluster ${id} is in ${names.join(", ")}`);
    return `The slots belong to different clusters: ${listed.join("; ")}.`;
  }
  const copies = groups(slots, "nodeId").find(([, names]) => names.length > 1);
  return copies && `There are copies of node ${copies[0]} in ${copies[1].join(" and ")}.`;
}

/** The names of the slots, by a field of their identities. */
function groups(slots: readonly Slot[], field: "clusterId" | "nodeId"): [string, string[]][] {
  const names = new Map<string, string[]>();
  for (const { name, content, identity } of slots) {
    if (identity === undefined) continue;
    const id = String(identity[field]);
    names.set(id, [...(names.get(id) ?? []), content === "import" ? `${name} (an import)` : name]);
  }
  return [...names];
}
