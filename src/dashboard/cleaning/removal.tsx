/**
 * The tab about removing records from inside a log: compaction, erasures, and what holds them up.
 * As in every call, a topic's name stands for all its partitions, and a later partition for itself.
 */
import type { VNode } from "preact";

import { useRefusal } from "../components/actions.tsx";
import { LoadStatus } from "../components/basics.tsx";
import { Findings } from "../components/findings.tsx";
import { useTopic } from "../kafka/topics.ts";
import { CompactionCard } from "./compaction.tsx";
import { Erasures } from "./erasures.tsx";

/** The tab of the log or topic with this name. */
export function Removal({ name }: { readonly name: string }): VNode {
  const polled = useTopic(name);
  const refusal = useRefusal(name, "admin");
  const partitions = polled.value?.logs ?? [];
  const [log] = partitions;
  if (log === undefined) return <LoadStatus of={polled} what="compaction and erasures" />;
  const isAtWork = partitions.some(({ compact, erasing }) => (compact ?? erasing) !== undefined);
  return (
    <>
      <CompactionCard log={log} partitions={partitions} refusal={refusal} />
      <Erasures log={log} partitions={partitions} refusal={refusal} />
      {isAtWork && (
        <Findings
          codes={[
            "compaction-behind",
            "compaction-with-retention",
            "erasure-stuck",
            "erasures-refused",
          ]}
        />
      )}
    </>
  );
}
