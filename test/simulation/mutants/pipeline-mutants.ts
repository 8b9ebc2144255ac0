/** Planted bugs in calls that share commits (ADR-0070). */
import { favoursChains } from "../model/pipelines.ts";
import type { Mutant } from "./mutant.ts";

export const pipelineMutants: readonly Mutant[] = [
  {
    name: "pipeline-moves-only-past-its-first-record",
    rule: "R-L3",
    why: "the next loop appends the results of the other records again",
    file: "src/client/core/writes/joined-moves.ts",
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
    file: "src/client/core/appends/batches.ts",
    find: "batch.delivery.ended(result.outcome);",
    replace: 'batch.delivery.ended("not_applied");',
  },
  {
    name: "pipeline-after-overtakes-its-rows",
    rule: "R-C6",
    why: "a result is in the log before the records that the program has appended earlier",
    file: "src/client/core/writes/append-order.ts",
    find: "return this.#last && (this.#last.gate ??= new Gate());",
    replace: "return undefined;",
  },
  {
    name: "pipeline-chain-allows-a-gap",
    needs: favoursChains,
    rule: "R-C6",
    why: "an append overtakes the one before it, which was refused or lost",
    file: "src/state-machine/producers.ts",
    find: "return last?.sequence !== sequence - 1 || last.count === 0;",
    replace: "return false;",
  },
  {
    name: "pipeline-chain-is-taken-back-in-doubt",
    needs: favoursChains,
    rule: "R-C6",
    why: "appends that may be in the log get new sequences, and are appended again",
    file: "src/client/core/appends/batches.ts",
    find: "if (first !== this.#queue[0] || first.delivery.mayBeApplied) return;",
    replace: "if (first !== this.#queue[0]) return;",
  },
  {
    name: "pipeline-shared-append-ignores-earlier-calls",
    rule: "R-C6",
    why: "a result travels with its loop's other calls, ahead of earlier appends to its log",
    file: "src/client/core/writes/offers.ts",
    find: "if (offer.gates.some(({ isOpen }) => !isOpen)) return false;",
    replace: "",
  },
  {
    name: "pipeline-shared-append-hides-its-outcome",
    needs: favoursChains,
    rule: "R-C6",
    why: "a call that gives up is told not_applied, although its shared append is under way",
    file: "src/client/core/writes/offers.ts",
    find: "for (const call of calls) call.delivery = delivery;",
    replace: "",
  },
];
