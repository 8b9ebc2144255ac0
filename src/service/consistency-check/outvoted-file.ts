/**
 * Saves and loads `outvoted.json`, which keeps an outvoted node from serving after a restart. The
 * file has the node id, the cluster id and the difference.
 *
 * It's ignored once either id has changed, because the node was replaced or the cluster recovered.
 */
import { parseJson } from "../../common/text/parse-json.js";
import { DiskError, readWholeFile, replaceFile } from "../../storage/disk/disk.js";
import type { Disk } from "../../storage/disk/disk.js";
import type { Identity } from "../../storage/identity.js";
import type { Difference } from "./difference.js";

export interface OwnDirectory {
  readonly disk: Disk;
  readonly identity: Ids;
}

type Ids = Pick<Identity, "nodeId" | "clusterId">;

const fileName = "outvoted.json";

/** @throws DiskError */
export async function saveOutvoted(
  { disk, identity }: OwnDirectory,
  difference: Difference,
): Promise<void> {
  const { nodeId, clusterId } = identity;
  const text = JSON.stringify({ nodeId, clusterId, ...difference }, undefined, 2);
  await replaceFile(disk, fileName, Buffer.from(`${text}\n`));
}

/** A damaged file is ignored, because the comparison after startup decides again. */
export async function loadOutvoted({
  disk,
  identity,
}: OwnDirectory): Promise<Difference | undefined> {
  try {
    const text = (await readWholeFile(disk, fileName)).toString();
    const saved = (parseJson(text) ?? {}) as Partial<Ids & Difference>;
    const { nodeId, clusterId, index = 0, parts, sides } = saved;
    const isOwn = nodeId === identity.nodeId && clusterId === identity.clusterId;
    const isWhole = Array.isArray(parts) && Array.isArray(sides) && sides.every(Array.isArray);
    return isOwn && isWhole ? { index, parts, sides, verdict: "outvoted" } : undefined;
  } catch (error) {
    const isMissing = error instanceof DiskError && error.fault === "not-found";
    if (isMissing || error instanceof SyntaxError) return undefined;
    throw error;
  }
}
