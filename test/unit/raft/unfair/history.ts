/**
 * The entries and leaders of an unfair run so far, and the checks of Raft's safety against them.
 *
 * A log is an array by index, which includes its compacted part. Entries are compared by identity.
 */
import { present } from "../../../../src/common/assert.ts";
import type { ConfigurationAt, Entry, Member } from "../../../../src/raft/index.ts";

export interface LoggedEntry extends Entry {
  /** The entry before this one, in the first log that stored it. */
  parent?: LoggedEntry;
  /** The term of the first node that committed it. */
  commitTerm?: number;
}

export type Log = LoggedEntry[];

export function check(isTrue: boolean, rule: string): asserts isTrue {
  if (!isTrue) throw new Error(rule);
}

export const entryAt = (log: Log, index: number): LoggedEntry => present(log.at(index), "an entry");

export function configurationsIn(log: Log): ConfigurationAt[] {
  return log.flatMap(({ index, configuration }) =>
    configuration === undefined ? [] : [{ index, configuration }],
  );
}

export class History {
  readonly committed: Log;
  /** The voters of the last committed configuration. */
  voters: readonly Member[];
  termMax = 1;
  readonly ledTerms = new Set<number>();

  constructor(voters: readonly Member[]) {
    const data = Buffer.alloc(0);
    const parent = { index: 0, term: 0, kind: "noop", data } as const;
    const configuration = { voters, learners: [] };
    this.voters = voters;
    this.committed = [
      parent,
      { index: 1, term: 1, kind: "configuration", configuration, data, parent, commitTerm: 1 },
    ];
  }

  /** A node stores an entry at the end of its log. */
  append(log: Log, entry: LoggedEntry): void {
    entry.parent ??= entryAt(log, -1);
    check(entry.parent === log.at(-1), "I2 logs that share an entry share all earlier ones");
    log.push(entry);
  }

  /** A node commits an entry. @returns True if no node had committed it before. */
  commit(entry: LoggedEntry, term: number): boolean {
    const isNew = entry.index === this.committed.length;
    if (isNew) {
      entry.commitTerm = term;
      this.committed.push(entry);
      this.voters = entry.configuration?.voters ?? this.voters;
    }
    check(this.committed[entry.index] === entry, "I4 an index has one committed entry");
    return isNew;
  }

  elect(log: Log, term: number): void {
    check(!this.ledTerms.has(term), "I1 a term has one leader");
    this.ledTerms.add(term);
    this.checkLeader(log, term, this.committed);
  }

  checkLeader(log: Log, term: number, entries: Log): void {
    const isHeld = (entry: LoggedEntry): boolean =>
      (entry.commitTerm ?? term) >= term || log[entry.index] === entry;
    check(entries.every(isHeld), "I3 a leader has all entries that earlier terms committed");
  }

  /** Checks that an entry would survive a power cut on all nodes, without waiting for one. */
  checkDurable(entry: LoggedEntry, disks: ReadonlyMap<string, Log>): void {
    for (const log of disks.values()) {
      if (log[entry.index] === entry) continue;
      const own = entryAt(log, -1);
      const { voters = [] } = log.findLast((one) => one.configuration)?.configuration ?? {};
      const votes = voters
        .map(({ id }) => entryAt(disks.get(id) ?? [], -1))
        .filter((last) => (own.term - last.term || own.index - last.index) >= 0);
      check(2 * votes.length <= voters.length, "I7 no disk without a committed entry could win");
    }
  }
}
