/** Planted bugs in the clients that only careless programs meet. */
import type { Trait } from "../model/careless/plan.ts";
import type { Plan } from "../plan.ts";
import type { Mutant } from "./mutant.ts";

function has({ model }: Plan, ...traits: Trait[]): boolean {
  return traits.every((trait) => (model?.careless?.rates[trait] ?? 0) > 0);
}

export const carelessMutants: readonly Mutant[] = [
  {
    name: "careless-condition-joins-a-batch",
    needs: (plan) => has(plan, "expectedOffset"),
    rule: "R-L4",
    why: "a call shares the request of a plain one, and so is sent without its condition",
    file: "src/client/core/appends/backlog.ts",
    find: "if (call.isAlone || call.options.w",
    replace: "if ((call.isAlone && call.options.expectedOffset === undefined) || call.options.w",
  },
  {
    name: "careless-commit-passes-an-unseen-failure",
    needs: (plan) => has(plan, "invalid"),
    rule: "R-L3",
    why: "a cursor passes a record whose append has failed, before the program can know",
    file: "src/client/core/writes/cursor-moves.ts",
    find: "const knownCount = this.#toldCount;",
    replace: "const knownCount = this.#failureCount;",
    also: [
      {
        file: "src/client/core/writes/cursor-moves.ts",
        find: "await this.#nextTask();\n        if (!isApplied)",
        replace: "if (!isApplied)",
      },
    ],
  },
  {
    name: "careless-callback-marks-its-log-as-deleted",
    rule: "R-C6",
    why: "a log gets a second producer, whose appends overtake those of the first",
    file: "src/client/core/logs/log-base.ts",
    find: "if (isReading && !signal.aborted) this.#log.note(error);",
    replace: "this.#log.note(error);",
    also: [
      {
        file: "src/client/core/calls/log-lookup.ts",
        find: "if ((Object(options) as CallOptions).signal?.aborted !== true) this.note(error);",
        replace: "this.note(error);",
      },
      {
        // The error names its log, which would hide the bug.
        file: "src/client/core/calls/log-lookup.ts",
        find: "if (log === this.name && logId === this.#id) this.#miss();",
        replace: "if (logId === this.#id) this.#miss();",
      },
    ],
  },
  {
    name: "careless-repeat-forgets-its-unknown-outcome",
    needs: (plan) => has(plan, "idempotencyKey"),
    rule: "R-C6",
    why: "a repeat is appended again once the cluster has forgotten its idempotency key",
    file: "src/client/core/writes/unknown-outcomes.ts",
    find: "return since < Infinity ? since : undefined;",
    replace: "return undefined;",
  },
  {
    name: "careless-progress-is-ahead-of-its-batch",
    rule: "R-L3",
    why: "a program that saves its progress skips the records of a batch that is still filling",
    file: "src/client/core/consumers/record-batcher.ts",
    find: "if (list.length === 0) {",
    replace:
      "if (this.#progress !== undefined) this.#options.onProgress(this.#progress); if (list.length === 0) {",
  },
];
