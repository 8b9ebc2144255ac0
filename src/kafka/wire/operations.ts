/**
 * The operations that a caller is allowed, as Kafka's answers report them: one bit for each of
 * Kafka's ACL operations. A client that has asked for them fails on the value for "not asked for".
 */
import type { Right } from "../../security/access.ts";

/** Stands for "not asked for" in place of a set of operations. */
export const operationsNotAsked = -(2 ** 31);

const bits = {
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
} as const;

/** What each right adds, for each kind of resource. */
const granted = {
  topic: {
    read: ["read", "describe", "describeConfigs"],
    write: ["write"],
    admin: ["create", "delete", "alter", "alterConfigs"],
  },
  group: { read: ["read", "describe"], write: ["delete"], admin: [] },
  cluster: { read: ["describe", "describeConfigs"], write: ["idempotentWrite"], admin: ["create"] },
} as const satisfies Record<string, Record<Exclude<Right, "node">, readonly (keyof typeof bits)[]>>;

/** The operations on a resource of a caller for whom `has` says which permissions it has there. */
export function allowedOperations(
  resource: keyof typeof granted,
  has: (right: Right) => boolean,
): number {
  return (["read", "write", "admin"] as const)
    .flatMap((right): readonly (keyof typeof bits)[] =>
      has(right) ? granted[resource][right] : [],
    )
    .reduce((set, operation) => set | (1 << bits[operation]), 0);
}
