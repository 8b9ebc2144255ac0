/**
 * Planted bugs in the work with a bucket: what is deleted, what the journal has, and what a restore
 * brings back.
 */
import type { Mutant } from "./mutant.ts";

export const bucketMutants: readonly Mutant[] = [
  {
    name: "bucket-deletes-what-a-kept-base-needs",
    rule: "R-B1",
    why: "a restore can't bring back a log that was trimmed or deleted",
    file: "src/service/bucket/deletion.ts",
    find: "index <= floor && this.#deadlines",
    replace: "this.#deadlines",
  },
  {
    name: "bucket-sweep-ignores-uploads-under-way",
    rule: "R-B1",
    why: "an erasure's rewrite of evicted segments loses its only copy",
    file: "src/service/bucket/scan.ts",
    find: "listed.filter((name) => !offloading.underWay.has(name))",
    replace: "listed",
    needs: ({ model, bucket }) =>
      bucket?.slowsRewrites === true && model?.removal?.compactRate === 0,
  },
  {
    name: "bucket-evicts-without-reading-back",
    rule: "R-B1",
    why: "the only copy of a segment is a damaged object",
    file: "src/service/bucket/offloading.ts",
    find: "if (!(await this.#isIntact(ref.stored))) {",
    replace: "if (false) {",
    needs: ({ bucket }) => bucket?.spoilRate !== 0,
  },
  {
    name: "bucket-journal-goes-on-after-a-failed-put",
    rule: "R-B2",
    why: "the journal has a hole that nothing reports",
    file: "src/service/bucket/journal.ts",
    find: "await access.put(name, object, signal);",
    replace: "await access.put(name, object, signal).catch(() => signal.throwIfAborted());",
  },
  {
    name: "bucket-journal-skips-the-last-leaders-entries",
    rule: "R-B2",
    why: "what the last leader hadn't uploaded is never uploaded",
    file: "src/service/bucket/journal.ts",
    find: "this.#reach(index);",
    replace: "this.#reach(this.#startIndex);",
  },
  {
    name: "bucket-restore-without-copies",
    rule: "R-B2",
    why: "the restored cluster loses records when the original deletes them",
    file: "src/restore/bucket/restore-from-bucket.ts",
    find: "copies.hasBegun = refs.length > 0;",
    replace: "",
    needs: ({ options, bucket }) => bucket?.hasTwin === true && options.backupKeepMs > 0,
  },
  {
    name: "bucket-restore-brings-back-erased-keys",
    rule: "R-B2",
    why: "a restore to an earlier time undoes an erasure",
    file: "src/restore/bucket/later-erasures.ts",
    find: "await replay.erase(erasure);",
    replace: "",
    needs: ({ options, model }) => model?.removal !== undefined && options.backupKeepMs === 3000,
  },
  {
    name: "bucket-keeps-orphans",
    rule: "R-B3",
    why: "each upload whose answer was lost stays for ever",
    file: "src/service/bucket/scan.ts",
    find: "if (notes.isOfThisTerm(name)) found.needless.push(name);",
    replace: "if (notes.isOfThisTerm(name)) continue;",
  },
  {
    name: "bucket-erasure-done-before-the-backup-expires",
    rule: "R-B3",
    why: "the journal and the bases still have the erased values",
    file: "src/service/bucket/deletion.ts",
    find: "cleanIndex: Math.min(cleanIndex, backup.firstIndex),",
    replace: "cleanIndex: replica.appliedIndex,",
  },
  {
    name: "backup-read-back-ignores-damage",
    rule: "R-B4",
    why: "a backup with a damaged object is reported as whole",
    family: "backup",
    file: "src/service/bucket/read-back.ts",
    find: "await objectRepair.judge(after, await this.#read(object));",
    replace: "await this.#read(object);",
  },
];
