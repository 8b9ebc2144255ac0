/**
 * Lets proglog's own tests change the parts of a TestCluster's nodes, such as their bucket.
 *
 * It isn't part of the package's contract, so index.ts must never export it.
 */
import type { AdjustParts } from "./simulated/node.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** By the object that `TestCluster.start` gets as its options. Called once for each node. */
export const insidesOf = new WeakMap<object, (time: VirtualTime) => AdjustParts>();
