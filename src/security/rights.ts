/**
 * The permissions that a caller can have. Each permission includes the lower ones, so their order
 * must never change.
 */

/**
 * The permissions, lowest first: to read, to append, to change the cluster, and to act as one of
 * its nodes.
 */
export const rights = ["read", "write", "admin", "node"] as const;
export type Right = (typeof rights)[number];

export function includes(right: Right, needed: Right): boolean {
  return rights.indexOf(right) >= rights.indexOf(needed);
}
