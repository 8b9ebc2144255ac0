/**
 * Reads what a node's metrics show. This runs once for each scrape.
 *
 * What a leader knows about the other members is only read on the leader.
 */
import type { Clock } from "../common/clock.js";
import { queueSubject, seriesPerQueue } from "../observability/bounded-gauges.js";
import type { BoundedReading, Subject } from "../observability/bounded-gauges.js";
import type { FollowerReading, NodeReading } from "../observability/metrics.js";
import { waitFor } from "../service/waiting.js";
import type { TlsFiles } from "../wire/tls-files.js";
import type { NodeCore } from "./node-core.js";

/** The servers of a node. */
export type Servers = Readonly<Record<"http" | "grpc", { readonly streams: number }>>;

/** @param servers undefined while the node starts. */
export function readingOf(
  core: NodeCore,
  tls: TlsFiles | undefined,
  servers: Servers | undefined,
): NodeReading {
  const { replica, history, damagedCount } = core;
  const { term, role, leaderId, commitIndex, lastIndex } = replica.status();
  const { startOffset, endOffset } = replica.logs.at(0);
  const { appliedIndex, raftLogBytes, pendingAppendBytes, isDiskLow, diskFreeBytes } = replica;
  return {
    term,
    commitIndex,
    lastIndex,
    startOffset,
    endOffset,
    appliedIndex,
    raftLogBytes,
    recordBytes: replica.logBytes,
    diskFreeBytes,
    pendingAppendBytes,
    isDiskLow,
    damagedCount,
    copyWaitCount: replica.copies.count,
    isLeader: role === "leader",
    hasLeader: leaderId !== null,
    hasQuorum: replica.contact().hasQuorum,
    memberCount: history.count,
    aliveMemberCount: history.aliveCount,
    lagMs: replica.lag.ms,
    followers: followersOf(core),
    httpStreamCount: servers?.http.streams ?? 0,
    grpcStreamCount: servers?.grpc.streams ?? 0,
    certificateExpiresMs: tls?.validity.toMs,
  };
}

/** Queues are read from the disk. If that hangs, the other metrics are needed all the more. */
const queuesWaitMs = 3000;

/** Reads only as many queues as can be shown. */
export async function boundedReadingOf(
  { queues, replica }: NodeCore,
  clock: Clock,
  seriesMax: number,
): Promise<BoundedReading> {
  let subjects: readonly Subject[] = [];
  const count = replica.isLeader ? replica.queues.all().length : 0;
  const reading = queues.readings(Math.floor(seriesMax / seriesPerQueue)).then((readings) => {
    subjects = readings.map(queueSubject);
  });
  await waitFor(clock, reading, { timeoutMs: queuesWaitMs });
  return { seriesMax, subjects, unreadCount: (count - subjects.length) * seriesPerQueue };
}

function followersOf({ replica, roundTrips }: NodeCore): readonly FollowerReading[] {
  const { id, role, followers, configuration, lastIndex } = replica.status();
  if (role !== "leader") return [];
  const members = [...configuration.voters, ...configuration.learners];
  const names = new Map(members.map((member) => [member.id, member.name]));
  return followers
    .filter((follower) => follower.id !== id)
    .map((follower) => ({
      name: names.get(follower.id) ?? follower.id,
      lagEntries: lastIndex - follower.matchIndex,
      roundTripMs: roundTrips.of(follower.id),
    }));
}
