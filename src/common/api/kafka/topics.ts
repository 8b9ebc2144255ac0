/**
 * The API types that describe Kafka's topics and consumer groups. A topic is made of logs, and a
 * group's offsets are cursors. These types show each of them as one thing.
 */
import { partitionName } from "../log-description.ts";
import type { CursorDescription, LogDescription, LogSettings } from "../log-description.ts";

/** Describes a topic, as GET /topics/{name} does. Every log belongs to one. */
export interface TopicDescription extends Pick<LogDescription, "name" | "id" | keyof LogSettings> {
  /** Number of offsets in all partitions. Those of removed records count too. */
  readonly records: number;
  /** Bytes of all partitions. */
  readonly bytes: number;
  /** The part of `bytes` that is on the nodes' disks, if the description of a partition has it. */
  readonly localBytesUsed?: number;
  /** The settings that Kafka's clients have given it. */
  readonly config: Readonly<Record<string, string>>;
  readonly partitions: readonly TopicPartition[];
}

type Extent = "startOffset" | "endOffset" | "bytes";

/** A partition of a topic. `log` and `id` are those of its log. */
export interface TopicPartition extends Pick<LogDescription, "id" | Extent> {
  readonly partition: number;
  readonly log: string;
}

/** Topics by name. `next` is `after` for the next page, or null on the last one. */
export interface TopicsPage {
  readonly topics: readonly TopicDescription[];
  readonly next: string | null;
}

/** The states of a group. An `empty` one has only offsets. */
export const groupStates = ["stable", "rebalancing", "empty"] as const;

/** A group in a list. Its sums cover the topics that the caller may read. */
export interface GroupSummary extends Pick<CursorDescription, "lag" | "deleted"> {
  /** As Kafka's clients know it. It can be any text. */
  readonly name: string;
  readonly state: (typeof groupStates)[number];
  readonly memberCount: number;
  /** The topics in which it has committed, or to which its members subscribe. */
  readonly topics: readonly { readonly topic: string; readonly lag: number }[];
}

/** Describes a group, as GET /groups/{group} does. */
export interface GroupDescription extends GroupSummary {
  /** How its members share the partitions, such as `range`. Empty unless it's stable. */
  readonly protocol: string;
  /** Empty if the caller may not read everything that the members work on. */
  readonly members: readonly GroupMember[];
  /** All partitions of its topics. */
  readonly partitions: readonly GroupPartition[];
}

/** A member of a group, with the partitions that it reads. */
export interface GroupMember {
  readonly id: string;
  /** Only a static member has one. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly assigned: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

/** A group in one partition. Without a commit, `offset`, `lag` and `movedAt` are null. */
export interface GroupPartition extends Pick<CursorDescription, "log" | "deleted"> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number | null;
  readonly endOffset: number;
  readonly lag: number | null;
  readonly movedAt: string | null;
  /** The id of the member that reads it. */
  readonly member: string | null;
}

/** Groups by name. `next` is `after` for the next page, or null on the last one. */
export interface GroupsPage {
  readonly groups: readonly GroupSummary[];
  readonly next: string | null;
}

/** Sets a group's offsets in all partitions of the topic `log`. */
export interface ResetGroupRequest {
  readonly name: string;
  readonly log: string;
  /** A number is a time in ms since 1970: the first record that was appended then or later. */
  readonly to: "earliest" | "latest" | number;
}

/** What a reset has done. */
export interface GroupReset {
  readonly group: string;
  readonly topic: string;
  /** True if the group had no offsets in this topic before. */
  readonly isNew: boolean;
  readonly partitions: readonly {
    readonly partition: number;
    readonly before: number | null;
    readonly offset: number;
    readonly lag: number;
  }[];
}

/**
 * The queues that probably take a partition for its topic: they are on the first of several
 * partitions, and another partition lacks a queue of their name.
 *
 * @param countOf The number of partitions of the topic with this name, or 1 if there is none.
 */
export function queuesOnFirstPartition<Queue extends Pick<CursorDescription, "log" | "name">>(
  queues: readonly Queue[],
  countOf: (topic: string) => number,
): Queue[] {
  const all = new Set(queues.map(({ log, name }) => `${log}/${name}`));
  return queues.filter(({ log, name }) => {
    for (let partition = countOf(log) - 1; partition > 0; partition -= 1) {
      if (!all.has(`${partitionName(log, partition)}/${name}`)) return true;
    }
    return false;
  });
}
