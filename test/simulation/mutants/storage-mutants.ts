/** Planted bugs in storage (src/storage): the Raft log, its files and the commit log. */
import type { Mutant } from "./mutant.ts";

export const storageMutants: readonly Mutant[] = [
  {
    name: "hard-state-not-synced",
    rule: "R-P1",
    why: "a vote or a term is gone after a power cut",
    file: "src/storage/raft-log/raft-log.ts",
    find: "      active.file.sync((syncError) => {\n",
    replace:
      "      const isControl = group.every((queued) => queued.index === 0);\n" +
      "      const sync = (done: (error: Error | undefined) => void): void => {\n" +
      "        if (isControl) queueMicrotask(() => done(undefined));\n" +
      "        else active.file.sync(done);\n" +
      "      };\n" +
      "      sync((syncError) => {\n",
  },
  {
    name: "mark-is-not-checked",
    rule: "R-D10",
    why: "damage at the end of the Raft log is taken for a torn write, and its entries are lost",
    family: "alone",
    file: "src/storage/raft-log/raft-log-recovery.ts",
    find: "if (sequences.length > 0) checkMark(found, pathOf);",
    replace: "",
  },
  {
    name: "done-when-written",
    rule: "R-P7",
    why: "an append is acknowledged while it is only in the page cache",
    file: "src/storage/raft-log/raft-log.ts",
    find:
      "        if (syncError === undefined) this.#written(active, group, start + bytes);\n" +
      "        else this.#fail(syncError);\n",
    replace:
      "        if (syncError !== undefined) this.#fail(syncError);\n" +
      "        else {\n" +
      "          this.#isWriting = false;\n" +
      "          this.#durablePosition = start + bytes;\n" +
      "          this.#pump();\n" +
      "        }\n",
    also: [
      {
        file: "src/storage/raft-log/raft-log.ts",
        find: "      active.file.sync((syncError) => {\n",
        replace:
          "      for (const queued of group) queued.done?.();\n" +
          "      active.file.sync((syncError) => {\n",
      },
    ],
  },
  {
    name: "failed-sync-ignored",
    rule: "R-P5",
    why: "data that a failed sync didn't write is acknowledged",
    file: "src/storage/raft-log/raft-log.ts",
    find: "        else this.#fail(syncError);\n",
    replace: "        else this.#written(group, start + bytes);\n",
  },
  {
    name: "page-cache-trusted",
    rule: "R-P5",
    why: "data that a failed sync left in the page cache is read back, and never reaches the disk",
    file: "src/storage/raft-log/raft-log-recovery.ts",
    find: "if (last.length > 0) await writeAll(active, barrier, last);",
    replace: "void last;",
  },
  {
    name: "renamed-file-not-made-durable",
    rule: "R-P6",
    why: "a power cut removes the name of a Raft log file, and with it every entry in it",
    file: "src/storage/raft-log/raft-file-pool.ts",
    find: "    await this.#disk.rename(this.#draft, path);\n    await this.#disk.syncDirectory(directory);\n",
    replace: "    await this.#disk.rename(this.#draft, path);\n",
  },
  {
    name: "new-segment-not-made-durable",
    rule: "R-P6",
    why: "a checkpoint names a segment whose file name a power cut removes",
    file: "src/storage/commit-log/write-behind.ts",
    find: "      if (isDirectoryNew) await",
    replace: "      if (isDirectoryNew && !isDirectoryNew) await",
  },
  {
    name: "vote-lost-in-the-next-file",
    rule: "R-P2",
    why: "a node that has moved on to its next file votes again after a restart",
    file: "src/storage/raft-log/raft-log.ts",
    find: "const frame = hardStateFrame(this.#hardState, this.#position);",
    replace: 'const frame = hardStateFrame({ ...this.#hardState, vote: "" }, this.#position);',
  },
  {
    name: "term-lost-in-the-next-file",
    rule: "R-P2",
    why: "the term falls where one Raft log file ends and the next begins",
    file: "src/storage/raft-log/raft-log.ts",
    find: "const frame = hardStateFrame(this.#hardState, this.#position);",
    replace: 'const frame = hardStateFrame({ term: 1, vote: "" }, this.#position);',
  },
  {
    name: "torn-tail-taken-for-data",
    rule: "R-D2",
    why: "half of a write is read as an entry",
    file: "src/storage/raft-log/raft-file.ts",
    find: "if (header === undefined || !isBodyValid(bytes, end, header)) break;",
    replace: "if (header === undefined) break;",
  },
  {
    name: "damage-taken-for-a-torn-tail",
    rule: "R-D4",
    why: "damage in the middle of the log silently drops all later entries, even acknowledged ones",
    file: "src/storage/raft-log/raft-file.ts",
    find: "if (isRight && scanned.barrierBeyond <= scanned.end) return;",
    replace: "if (nextKey === undefined || isRight) return;",
  },
  {
    name: "barrier-beyond-what-is-durable",
    rule: "R-D3",
    why: "a torn tail is taken for damage, and the node doesn't start",
    file: "src/storage/raft-log/raft-log.ts",
    find: "stampLocation(queued.frame, active.salt, this.#durablePosition);",
    replace: "stampLocation(queued.frame, active.salt, start + bytes);",
  },
  {
    name: "frames-of-an-earlier-life",
    rule: "R-D1",
    why: "old frames in a recycled file are read as new entries",
    file: "src/storage/raft-log/raft-file.ts",
    find: "if (at + frameHeaderBytes > bytes.length || readFileId(bytes, at) !== salt) return undefined;",
    replace: "if (at + frameHeaderBytes > bytes.length || salt === 0) return undefined;",
  },
  {
    name: "configuration-not-reverted-at-the-start",
    rule: "R-M2",
    why: "a restarted node uses members that were cut from its log",
    file: "src/storage/raft-log/raft-log-recovery.ts",
    find: "while ((configurations.at(-1)?.index ?? 0) >= from) configurations.pop();",
    replace: "",
  },
  {
    name: "file-given-up-too-early",
    rule: "R-S3",
    why: "a Raft log file is recycled while its entries are still needed",
    file: "src/storage/raft-log/raft-log.ts",
    find: "if (oldest.lastIndex > this.#coveredIndex || oldest.bytes < bytesMin) return undefined;",
    replace: "if (this.#coveredIndex === 0 || oldest.bytes < bytesMin) return undefined;",
    needs: ({ options }) =>
      options.checkpointBytes > options.raftLogFileBytes && options.raftLogKeepBytes === 0,
  },
];
