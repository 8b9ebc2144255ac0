/** Planted bugs that show only on a bad day: with a busy key, a wrong clock or a late request. */
import type { Mutant } from "./mutant.ts";

export const adverseConditionMutants: readonly Mutant[] = [
  {
    name: "bad-day-busy-key-fills-the-lines",
    rule: "R-L9",
    why: "behind many jobs of one key, no job of another key starts",
    file: "src/service/queues/priority-class.ts",
    find: "this.tenants?.prepare() === true)) continue;",
    replace:
      "this.tenants?.prepare() === true)) continue;\n" +
      "if (this.#parts.room.jobs < 0 && !this.readyJobs.first && this.readyJobs.isHeld) return undefined;",
    also: [
      {
        file: "src/service/queues/ready-jobs.ts",
        find: "  /** A line that needs jobs from its gap. */",
        replace:
          "get isHeld() { return [...this.#keyQueues.values()].some((line) => line.heldCount); }",
      },
    ],
    needs: ({ limits, badDay }) => badDay?.busyRate === 0.9 && (limits.queues?.aheadMax ?? 0) <= 3,
  },
  {
    name: "bad-day-keys-share-their-crc",
    rule: "R-L9",
    why: "keys with the same CRC-32 hold each other up",
    file: "src/service/queues/job-keys.ts",
    find: "(other >>> 11) * 2 ** 32 + ",
    replace: "",
  },
  {
    name: "bad-day-parked-job-overtakes",
    rule: "R-L5",
    why: "a delayed job that a status has parked starts before the unread jobs of its key",
    file: "src/service/queues/priority-class.ts",
    find: "due <= Math.min(ready, next)",
    replace: "due < Infinity",
    also: [
      {
        file: "src/service/queues/priority-class.ts",
        find: "ready < next ||",
        replace: "ready < Infinity ||",
      },
    ],
  },
  {
    name: "bad-day-jump-counts-at-once",
    rule: "R-L10",
    why: "if all clocks jump for a moment, jobs run early, and timestamps stay ahead",
    file: "src/replica/watch/cluster-time.ts",
    find: "isCorrection ? 0 : this.#parts.patienceMs",
    replace: "0",
  },
  {
    name: "bad-day-leader-asks-no-voter",
    rule: "R-L10",
    why: "a leader that has started with a wrong clock decides by that clock",
    file: "src/replica/watch/cluster-time.ts",
    find: "if (offsets.length === 1) return undefined;",
    replace: "return undefined;",
    needs: ({ badDay }) => badDay?.hasWrongClocks === true,
    family: "takeovers",
  },
  {
    name: "bad-day-earlier-clock-wins",
    family: "takeovers",
    rule: "R-L10",
    why: "while one of three voters is down, a clock that is behind stops the time",
    file: "src/replica/watch/cluster-time.ts",
    find: "later ?? median",
    replace: "median",
  },
  {
    name: "bad-day-jobs-by-the-wall-clock",
    rule: "R-L10",
    why: "a jump of the leader's clock runs delayed jobs, and deletes dead ones",
    file: "src/service/queues/priority-class.ts",
    find: "const nowMs = this.#parts.replica.nowMs();",
    replace: "const nowMs = this.#parts.clock.wallNow();",
  },
  {
    name: "bad-day-retention-by-the-wall-clock",
    rule: "R-L10",
    why: "a jump of the leader's clock deletes records",
    file: "src/agent/node-core.ts",
    find: "wallNow: () => replica.nowMs()",
    replace: "wallNow: () => clock.wallNow()",
  },
  {
    name: "bad-day-client-takes-no-ticket",
    rule: "R-L11",
    why: "a request that was held up undoes a later change",
    file: "src/client/core/calls/calls.ts",
    find: "if (subjectOf(name, request) === undefined) return",
    replace: "return",
  },
  {
    name: "bad-day-leader-takes-old-tickets",
    rule: "R-L11",
    why: "a request that was held up undoes a later change in the same term",
    file: "src/service/tickets.ts",
    find: "if (!isInOrder) throw outdated();",
    replace: "void isInOrder;",
  },
];
