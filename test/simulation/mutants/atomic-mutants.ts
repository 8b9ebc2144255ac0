/** Planted bugs in atomic appends. */
import type { Mutant } from "./mutant.ts";

export const atomicMutants: readonly Mutant[] = [
  {
    name: "atomic-append-is-overtaken",
    rule: "R-L19",
    why: "appends are sorted by log, so a later one changes a key that was already checked",
    file: "src/replica/proposals.ts",
    find: "const waiting = this.#waiting.filter((pending) => !pending.isDone);",
    replace:
      "const waiting = this.#waiting.filter((pending) => !pending.isDone).sort((one, other) => mainAppendOf(one.write).log - mainAppendOf(other.write).log);",
  },
  {
    name: "atomic-calls-go-alone-after-an-unknown-outcome",
    rule: "R-L19",
    why: "calls are sent again one by one, although their shared append was applied",
    file: "src/client/core/transactions/atomic/atomic-producer.ts",
    find: "if (isStuck && (await fenceAtomic(parts, request, limits))) delivery.markFenced();",
    replace: "if (delivery.unsureCount > 0) delivery.markFenced();",
  },
  {
    name: "atomic-calls-share-their-offsets",
    rule: "R-L19",
    why: "each call of a shared append is told the offset of the first",
    file: "src/client/core/writes/offers.ts",
    find: "next.set(lookup, offset + count);",
    replace: "",
  },
  {
    name: "atomic-part-is-checked-again",
    rule: "R-L19",
    why: "remembering one part evicts the producer of the next, which is then dropped alone",
    file: "src/state-machine/state-machine.ts",
    find: "        if (why !== undefined) {\n",
    replace:
      "        if (why === undefined && this.#plainFaultOf({ part, condition, block }, position)) {\n          part.dropped.push({ ...condition, block: -1, why: { type: 'void' } });\n          continue;\n        }\n        if (why !== undefined) {\n",
  },
  {
    name: "atomic-keys-are-decided-one-by-one",
    rule: "R-L19",
    why: "a key of the first log changes while the leader waits for one of the second",
    file: "src/service/keys/guard.ts",
    find: "at = verdict === undefined ? at + 1 : 0;",
    replace: "at = verdict === undefined ? at + 1 : at;",
    needs: ({ model }) => model?.atomic?.keys.length === 2 && model.waveActionsMax >= 8,
  },
  {
    name: "atomic-entry-checks-only-its-first-part",
    rule: "R-L19",
    why: "a transfer is applied although its second log has moved on",
    file: "src/state-machine/state-machine.ts",
    find: "for (const [nth, { part, condition }] of members.entries()) {",
    replace: "for (const [nth, { part, condition }] of members.slice(0, 1).entries()) {",
  },
  {
    name: "atomic-part-without-conditions-is-not-followed",
    rule: "R-L19",
    why: "a key counts as unchanged although a part that writes it is under way",
    file: "src/service/keys/guard.ts",
    find: "parts.filter(({ log }) => keepsKeys(this.#replica, log));",
    replace: "parts.filter((part) => parts.length === 1 || part.ifUnchanged !== undefined);",
  },
];
