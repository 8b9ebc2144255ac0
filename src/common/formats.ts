/**
 * Which disk format each feature needs. docs/internals/formats.md describes the formats.
 *
 * Never change the number of a released feature: members of all releases must agree on it.
 */

/**
 * The oldest disk format that a cluster runs with. Every member must know it, and a leader raises
 * an older format to it. It's the format of the last release.
 */
export const formatVersionMin = 11;

/**
 * Says why a node can't be a member, or returns undefined if it can.
 *
 * @param node Its `format` is the newest one that it knows. The oldest releases don't report it.
 * @param needed The format that the cluster uses, if it's known.
 */
export function whyTooOld(
  { name, format = 0 }: { readonly name: string; readonly format?: number | undefined },
  needed = 0,
): string | undefined {
  if (format < formatVersionMin) {
    const what = `Node ${name} runs a release before 0.12.0, which can't be in one cluster with this one`;
    return `${what}. Stop all such nodes, and start them with the new release.`;
  }
  if (format >= needed) return undefined;
  return `Node ${name} runs a release without disk format ${needed}, which this cluster uses. Upgrade it.`;
}

/** The first disk format that has each feature. */
export const formatFor = {
  // Release 0.2.0
  logs: 2,
  cursors: 2,

  // Release 0.3.0
  queues: 3,
  /** Topics, and the offsets of Kafka's groups. */
  topics: 3,
  /** What a record of Kafka's clients can have besides its key, value and headers. */
  details: 3,
  /** A checkpoint has `Floors`, and counts its rows. */
  floors: 3,
  /** An entry raises the format. */
  formatEntries: 3,
  /** A claim stores its lease, and a move says where it starts. */
  cursorTerms: 3,
  /** Clients have a table of producers of their own, and `since` refers to it. */
  separateProducers: 3,
  /** Backups that start with a description. */
  describedBackups: 3,

  // Release 0.4.0
  /** The members of Kafka's groups, and how long a group has been idle. */
  groups: 4,
  schedules: 4,
  /** Records can be removed, by compaction or erasure. */
  holes: 4,
  wipes: 4,
  bucket: 4,
  compression: 4,
  /** The settings and changes of queues that release 0.3.0 doesn't have. */
  newerQueues: 4,
  /** The table of producers has the digests of appends. */
  producerDigests: 4,
  /** A checkpoint says which format it has. */
  statedFormat: 4,

  // Release 0.5.0
  /** No schedule gets the number of another one. */
  uniqueSchedules: 5,
  jobOutcomes: 5,
  /** A queue that was created without options takes the first ones that it gets. */
  provisionalQueues: 5,
  /** After a crash, a leader notes jobs before it gives them out. */
  notedJobs: 5,
  bucketNotes: 5,
  /** A rewrite can give up records that it can't read. */
  losses: 5,
  atomicAppends: 5,

  // Release 0.6.0
  /** A checkpoint names the clusters that its own was recovered from. */
  recoveries: 6,
  /** Priorities, ids, retries and progress of single jobs. */
  jobOptions: 6,

  // Release 0.7.0
  /** An append can depend on the one before it in its producer. */
  chainedAppends: 7,
  /** Every member answers Kafka's ConsumerGroupHeartbeat, so all may offer it. */
  newerGroupsRefused: 7,
  queueEvents: 7,

  // Release 0.8.0
  /** A million idempotency keys are remembered, as digests. */
  keyPages: 8,

  // Release 0.10.0
  /** A new index by key has whole keys of up to 254 bytes. */
  wideKeys: 9,

  // Release 0.11.0
  /** A queue's settings for tenants, and selecting jobs by `keyPrefix`. */
  tenants: 10,
  /** The event of a failed attempt has the error's code and causes. */
  eventCauses: 10,

  // Release 0.12.0
  /** Several consumers can share a cursor. */
  sharedCursors: 11,
  /** A cursor at offset 0 stands at the oldest record, wherever the log starts. */
  cursorsAtStart: 11,
} as const;
