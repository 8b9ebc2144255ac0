/**
 * The file by which an outvoted node knows after a restart that it must not serve. It's JSON, with
 * the ids of the node and its cluster, and the difference.
 *
 * A replacement changes the first id, and a recovery the second. The file then means nothing.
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

/** A damaged file counts as none, because the comparison after the start decides again. */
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
