/** Planted bugs in transactions. */
import type { Mutant } from "./mutant.js";

export const transactionMutants: readonly Mutant[] = [
  {
    name: "transaction-checks-only-written-keys",
    rule: "R-L19",
    why: "write skew: a commit rests on a key that has changed",
    file: "src/client/core/transactions/draft.ts",
    find: "const { keys } = this.reads;",
    replace: "const keys = this.updated;",
  },
  {
    name: "transaction-returns-unchecked-reads",
    rule: "R-L19",
    why: "a reader sees half of another transaction",
    file: "src/client/core/transactions/transactions.ts",
    find: "else await draft.reads.checkSnapshot();",
    replace: "",
  },
  {
    name: "transaction-throws-on-unchecked-reads",
    rule: "R-L19",
    why: "an error is about a state that never existed",
    file: "src/client/core/transactions/transactions.ts",
    find: "return draft.reads.checkSnapshot().then(() => []);",
    replace: "return [];",
  },
  {
    name: "transaction-reads-its-later-writes",
    rule: "R-L19",
    why: "a read shows a write that came after its call",
    file: "src/client/core/transactions/draft.ts",
    find: "this.own.after(stored, place, writes)",
    replace: "this.own.after(stored, place, this.own.of(place))",
  },
];
