/**
 * Fetches topics and Kafka's groups, and says which partitions something covers. Each partition of
 * a topic is a log of its own.
 */
import { partitionOf, topicOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { pathOf } from "../data/address.ts";
import { rated } from "../data/logs.ts";
import type { RatedLogs } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import type { Polled } from "../data/poll.ts";

/** A log, or a topic with all its partitions, and why the user may not change it. */
export interface OfTopic {
  /** The first partition, which stands for the topic. */
  readonly log: LogDescription;
  readonly partitions: readonly LogDescription[];
  readonly refusal: string | undefined;
}

/** Polls the logs of a topic, in the order of their partitions. A plain log is its only one. */
export function useTopic(topic: string): Polled<RatedLogs> {
  return usePoll<RatedLogs>(topic, async (round, before) => {
    const first = await round.json<LogDescription>(pathOf(["logs", topic]));
    const named = await round.list<LogDescription>(["logs"], { prefix: `${topic}~` });
    const others = named.filter(({ name }) => topicOf(name) === topic);
    others.sort((one, other) => partitionOf(one.name) - partitionOf(other.name));
    return rated([first, ...others], before);
  });
}

/** The path of a group. Its name is in the query, because a path can't have the name `..`. */
export function groupPath(name: string, ...further: readonly string[]): string {
  return pathOf(["groups", "-", ...further], { name });
}
