/** Planted bugs in pages of keys and of a key's history. */
import type { Mutant } from "./mutant.ts";

export const pageMutants: readonly Mutant[] = [
  {
    name: "page-without-confirmation",
    rule: "R-L20",
    why: "a node that lags lists a key as it was before an acknowledged append",
    file: "src/service/records/log-reads.ts",
    find: "await this.confirm(options.signal, options.span);",
    replace: "",
  },
  {
    name: "page-of-history-ignores-pending-erasures",
    rule: "R-L20",
    why: "a history shows the records of an erased key until they are removed",
    file: "src/service/keys/history.ts",
    find: "removed === undefined",
    replace: "false",
  },
  {
    name: "page-has-long-keys-in-the-wrong-order",
    rule: "R-L20",
    why: "a listing repeats or misses long keys",
    file: "src/service/keys/listing.ts",
    find: "nearest.inOrder().reverse()",
    replace: "nearest.inOrder()",
  },
];
