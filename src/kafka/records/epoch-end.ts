/**
 * OffsetForLeaderEpoch: where the records of a leader epoch end. A consumer asks this to find out
 * whether an election has removed records that it has read.
 *
 * Consumers only see committed records, and no election removes those. So the answer is always the
 * end of the log. A consumer is only beyond that end after a restore.
 *
 * Version 1 adds the epoch to the answer, 2 the current leader epoch, and 3 the replica that
 * asks. Version 4 is flexible.
 */
import { api } from "../api.ts";
import type { Api, KafkaCall } from "../api.ts";
import { codes, failureOf } from "../wire/codes.ts";
import { fixed, int16, int32, int64, list, since, string, struct } from "../wire/types.ts";
import type { ValueOf } from "../wire/types.ts";
import { logOf, onLeader } from "./partitions.ts";
import type { RecordParts } from "./partitions.ts";

const wanted = struct({ index: int32, currentEpoch: fixed(since(2, int32)), epoch: int32 });

const request = struct({
  replicaId: fixed(since(3, int32)),
  topics: list(struct({ name: string, partitions: list(wanted) })),
});

const result = struct({ errorCode: int16, index: int32, epoch: since(1, int32), endOffset: int64 });

const response = struct({
  throttleTimeMs: fixed(since(2, int32)),
  topics: list(struct({ name: string, partitions: list(result) })),
});

export function epochEndApi(parts: RecordParts): Api {
  return api({
    key: 23,
    name: "OffsetForLeaderEpoch",
    versions: [0, 4],
    flexibleFrom: 4,
    request,
    response,
    handle: async (asked, call) => findEnds(parts, asked, call),
  });
}

async function findEnds(
  parts: RecordParts,
  asked: ValueOf<typeof request>,
  call: KafkaCall,
): Promise<ValueOf<typeof response>> {
  const { logs } = parts.services;
  const checkLeader = await onLeader(parts, async () => logs.confirmLead());
  const topics = [];
  for (const { name, partitions } of asked.topics) {
    const results: ValueOf<typeof result>[] = [];
    topics.push({ name, partitions: results });
    for (const { index, epoch } of partitions) {
      await call.turn(2);
      const none = { errorCode: codes.none, index, epoch: -1, endOffset: -1 };
      try {
        checkLeader();
        const log = logOf(parts, call, "read", { topic: name, index });
        const { endOffset } = logs.records(log).bounds();
        results.push(epoch < 0 ? none : { ...none, epoch, endOffset });
      } catch (error) {
        results.push({ ...none, errorCode: failureOf(error, "partition").errorCode });
      }
    }
  }
  return { topics };
}
