/**
 * What a queue remembers of its rewinds: which one last covered a job, and when.
 * A rewind covers the jobs from its `from` on. Before format 13, it also ended all other leases.
 */
import type { PastRewind, QueueRow, Rewound } from "../../storage/checkpoint/rows.ts";

type WithRewound = Pick<QueueRow, "rewound">;

/** How many rewinds before its last one a queue remembers. Part of format 12. */
const earlierRewindsMax = 100;

/** The rewinds that are the last ones for some jobs, by ascending offset and time. */
export function rewindsOf({ rewound }: WithRewound): PastRewind[] {
  if (rewound === undefined) return [];
  const { from, atMs, count, earlier = [], keptFrom } = rewound;
  return [...earlier, keptFrom === undefined ? [from, atMs] : [from, atMs, count]];
}

/**
 * Adds a rewind to those of a queue.
 *
 * @param rewind It has `skipped` from format 13 on.
 */
export function withRewind(
  queue: WithRewound,
  { atMs, from, skipped }: Pick<Rewound, "atMs" | "from" | "skipped">,
): Rewound {
  const { count = 0, keptFrom = count } = queue.rewound ?? {};
  const before = rewindsOf(queue).filter(([start]) => start < from);
  const rewound = { count: count + 1, atMs, from, earlier: before.slice(-earlierRewindsMax) };
  if (skipped === undefined) return rewound;
  const [, , forgotten = 0] = before.at(-earlierRewindsMax - 1) ?? [];
  return { ...rewound, skipped, keptFrom: Math.max(keptFrom, forgotten) };
}

/**
 * True if a rewind has ended a lease, so that its attempt can't be settled.
 *
 * @param lease `rewinds` is how often the queue had been rewound when the lease was given.
 */
export function isVoidedByRewind(
  queue: WithRewound,
  lease: { readonly offset: number; readonly rewinds?: number | undefined },
): boolean {
  const { rewound } = queue;
  if (lease.rewinds === rewound?.count) return false;
  const { offset, rewinds = 0 } = lease;
  if (rewound?.keptFrom === undefined || rewinds < rewound.keptFrom) return true;
  return rewindsOf(queue).some(([from, , count = 0]) => from <= offset && count > rewinds);
}
