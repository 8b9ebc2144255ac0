/** Planted bugs in the rules for Kafka's clients. The model's seeds with Kafka find them. */
import type { Mutant } from "./mutant.js";

export const kafkaMutants: readonly Mutant[] = [
  {
    name: "kafka-generation-not-compared",
    rule: "R-L7",
    why: "a late commit sets a partition back under its new reader",
    file: "src/kafka/groups/group.ts",
    find: "generation !== this.#generation || member.isNew",
    replace: "member.isNew",
  },
  {
    name: "kafka-empty-group-takes-any-commit",
    rule: "R-L7",
    why: "after an election, members of the old leader's generation go on committing",
    file: "src/kafka/groups/coordinator.ts",
    find: 'state === "Empty" && membership.generation < 0',
    replace: 'state === "Empty"',
  },
  {
    name: "kafka-offsets-not-confirmed",
    rule: "R-L7",
    why: "a deposed or new leader answers with offsets that later commits have replaced",
    file: "src/service/cursors/group-offsets.ts",
    find: "this.#underWay.values());\n    await logs.confirmLead();",
    replace: "this.#underWay.values());",
  },
  {
    name: "kafka-commit-answered-early",
    rule: "R-L7",
    why: "an acknowledged commit is lost in an election",
    file: "src/service/cursors/group-offsets.ts",
    find: "this.#underWay.set(commit, applying);",
    replace: "void applying.catch(() => undefined);\n    if (rows.length > 0) return faults;",
  },
  {
    name: "kafka-reset-hidden-by-commit",
    rule: "R-L7",
    why: "a group goes on from its last commit, although its cursor was reset",
    file: "src/machine/cursor-table.ts",
    find: "if (row.commit === undefined) return { ...row, offset, movedMs };",
    replace: "if (movedMs > 0) return { ...row, offset, movedMs };",
  },
  {
    name: "kafka-topic-grows-by-one",
    rule: "R-L8",
    why: "a topic lacks partitions that were acknowledged",
    file: "src/service/logs/topics.ts",
    find: "{ log: this.#changeable(name).log, partitions }",
    replace: "{ log: this.#changeable(name).log, partitions: partitions - 1 }",
  },
  {
    name: "kafka-producer-may-leave-gaps",
    rule: "R-L8",
    why: "a request overtakes a lost one, whose records never get in",
    file: "src/machine/producers.ts",
    find: "return sequence !== this.nextSequence(id);",
    replace: "return false;",
  },
  {
    name: "kafka-new-producer-starts-anywhere",
    rule: "R-L8",
    why: "a producer's second request overtakes its first",
    file: "src/machine/producers.ts",
    find: "if (this.#gapless.forgottenBelow > 0) return false;",
    replace: "if (sequence > 0) return false;",
  },
];
