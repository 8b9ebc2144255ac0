/** Planted bugs in calls that share commits (ADR-0070). */
import type { Mutant } from "./mutant.js";

export const pipelineMutants: readonly Mutant[] = [
  {
    name: "pipeline-moves-only-past-its-first-record",
    rule: "R-L3",
    why: "the next loop appends the results of the other records again",
    file: "src/client/core/cursors/joined-moves.ts",
    find: "{ ...first, to }",
    replace: "{ ...first }",
  },
  {
    name: "pipeline-series-goes-on-after-a-refusal",
    rule: "R-C6",
    why: "a small append overtakes a large one that the leader had no room for",
    file: "src/service/records/series-appends.ts",
    find: "if (isBroken) return notTried;",
    replace: "",
  },
  {
    name: "pipeline-series-forgets-a-lost-answer",
    rule: "R-C6",
    why: "a call is told not_applied, or is appended again, although its series was applied",
    file: "src/client/grpc/produce/producer-link.ts",
    find: "batch.delivery.ended(result.outcome);",
    replace: 'batch.delivery.ended("not_applied");',
  },
  {
    name: "pipeline-after-overtakes-its-rows",
    rule: "R-C6",
    why: "a result is in the log before the records that the program has appended earlier",
    file: "src/client/core/appends/append-order.ts",
    find: "return this.#last && (this.#last.gate ??= new Gate());",
    replace: "return undefined;",
  },
];
