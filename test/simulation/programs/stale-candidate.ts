/**
 * Checks whether a committed entry could still be lost. It looks for a node that lacks the entry
 * and could be elected if every node lost power now (Raft §5.4).
 *
 * Actual loss takes a long sequence of events, for example figure 8, two configurations without a
 * common quorum, or a miscounted quorum. But as soon as an entry is committed, the durable bytes
 * already show whether it could be lost.
 */
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { DurableImage } from "../durable-image.ts";
import { durableImage } from "../durable-image.ts";

/** Returns the name of a node that lacks a committed entry and could be elected, or undefined. */
export function staleCandidateOf(
  nodes: readonly SimulatedNode[],
  index: number,
  term: number,
): string | undefined {
  const images = new Map<string, DurableImage>();
  for (const node of nodes) images.set(node.id, durableImage(node.disk));
  const isHeld = ({ checkpointIndex, terms }: DurableImage): boolean =>
    checkpointIndex >= index || terms.get(index) === term;
  return nodes.find(({ id }) => {
    const image = images.get(id);
    return image !== undefined && !isHeld(image) && isElectable(id, image, images);
  })?.name;
}

/**
 * Returns true if the voters of the node's own configuration would elect it, according to their
 * disks.
 */
function isElectable(
  id: string,
  { voters, lastIndex, lastTerm }: DurableImage,
  images: ReadonlyMap<string, DurableImage>,
): boolean {
  if (!voters.includes(id)) return false;
  const granting = voters.filter((voter) => {
    const image = images.get(voter);
    // A member whose disk is gone never votes again.
    if (image === undefined) return false;
    const isNewer = image.lastTerm > lastTerm;
    return !isNewer && (image.lastTerm < lastTerm || image.lastIndex <= lastIndex);
  });
  return 2 * granting.length > voters.length;
}
