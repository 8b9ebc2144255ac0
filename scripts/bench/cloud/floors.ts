/** The minimum latency of each call under `--cloud`, in sequential syncs and round trips. */

export const syncMs = 2;
export const roundTripsMs = { zones: 2, regions: 40 };

export interface Floor {
  readonly syncs: number;
  /** Includes those between the client and a node. */
  readonly roundTrips: number;
}

export const floors = {
  /** The call, and the leader's replication. */
  append: { syncs: 1, roundTrips: 2 },
  /** The call, and the confirmation by a second node. */
  read: { syncs: 0, roundTrips: 2 },
  /** A read, and then an append. */
  update: { syncs: 1, roundTrips: 4 },
  /** Like an append, but the news of the commit returns by way of a follower. */
  consumer: { syncs: 1, roundTrips: 2.5 },
  /** Two appends: the job, and its result. */
  result: { syncs: 2, roundTrips: 4 },
} satisfies Record<string, Floor>;

export function floorMsOf({ syncs, roundTrips }: Floor, roundTripMs: number): number {
  return syncs * syncMs + roundTrips * roundTripMs;
}
