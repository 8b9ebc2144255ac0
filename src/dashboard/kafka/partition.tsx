/**
 * Says that a page covers only one partition, so that nobody takes it for the whole topic.
 * The first partition needs this most, because its log has the name of the topic.
 */
import type { VNode } from "preact";

import { partitionOf, topicOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { linkTo } from "../data/address.ts";
import { count } from "../data/format.ts";
import { visible } from "../data/record-text.ts";
import type { Parent } from "../components/basics.tsx";

/** A notice if the log is one of several partitions. Its children say what that means here. */
export function PartitionNotice(props: Parent & { readonly log: LogDescription }): VNode | null {
  const { name, partitions } = props.log;
  const topic = topicOf(name);
  if (partitions === undefined && topic === name) return null;
  return (
    <p class="notice plain partition">
      <strong>
        Partition {partitionOf(name)} {partitions !== undefined && `of ${count(partitions)}`}
      </strong>{" "}
      of the topic <a href={linkTo(["topics", topic])}>{visible(topic)}</a>. {props.children}
    </p>
  );
}
