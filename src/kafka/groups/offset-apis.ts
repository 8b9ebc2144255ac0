/**
 * The APIs with which groups commit, fetch and delete their offsets.
 *
 * With the `read` permission, a caller can only move cursors that a group has created. Moving other
 * cursors and deleting any needs `write`, as in the other interfaces.
 */
import { partitionName, topicOf } from "../../common/api/log-description.ts";
import type { OffsetFault, StoredOffset } from "../../service/kafka/group-offsets.ts";
import type { Topics } from "../../service/kafka/topics.ts";
import { api, fullScanWork } from "../api.ts";
import type { Api, KafkaCall } from "../api.ts";
import { KafkaError, codes } from "../wire/codes.ts";
import {
  between,
  fixed,
  int16,
  int32,
  int64,
  boolean,
  list,
  nullableList,
  nullableString,
  since,
  string,
  struct,
  until,
} from "../wire/types.ts";
import type { Type, ValueOf } from "../wire/types.ts";
import { codeAfter, codeOf, distinct, reserveFor } from "./answers.ts";
import type { GroupsParts } from "./answers.ts";

interface ByTopic<Partition> {
  readonly name: string;
  readonly partitions: readonly Partition[];
}

function byTopic<Partition>(partition: Type<Partition>): Type<ByTopic<Partition>> {
  return struct({ name: string, partitions: list(partition) });
}

const outcomes = list(byTopic(struct({ index: int32, errorCode: int16 })));

/** The name of a partition's log. No log has the empty name. */
function logOf(topic: string, index: number): string {
  return topic.includes("~") ? "" : partitionName(topic, index);
}

const faultCodes: Readonly<Record<OffsetFault, number>> = {
  unknown: codes.unknownTopicOrPartition,
  foreign: codes.groupAuthorizationFailed,
  taken: codes.policyViolation,
  full: codes.policyViolation,
  "note-too-large": codes.offsetMetadataTooLarge,
  "commit-too-large": codes.invalidCommitOffsetSize,
};

const committed = struct({
  index: int32,
  offset: int64,
  leaderEpoch: fixed(since(6, int32)),
  timestamp: fixed(between([1, 1], int64)),
  note: string,
});

/**
 * Version 0 has no members. 1 adds the member, and a time for each offset. 2 replaces that time
 * with a retention, and 5 drops it again; both are ignored. 3 adds the throttle time. 4 adds
 * nothing. 6 adds the leader epoch, and 7 static members. 8 is flexible.
 */
export function offsetCommit({ coordinator, offsets }: GroupsParts): Api {
  return api({
    key: 8,
    name: "OffsetCommit",
    versions: [0, 8],
    flexibleFrom: 8,
    request: struct({
      groupId: string,
      generation: since(1, int32, -1),
      memberId: since(1, string),
      instanceId: since(7, nullableString),
      retentionMs: fixed(between([2, 4], int64)),
      topics: list(byTopic(committed)),
    }),
    response: struct({ throttleTimeMs: fixed(since(3, int32)), topics: outcomes }),
    async handle(request, call) {
      const allowed = new Set(request.topics.filter(({ name }) => call.may("read", name)));
      const wanted = [...allowed].flatMap(({ name, partitions }) =>
        partitions.map(({ index, offset, note }) => ({ log: logOf(name, index), offset, note })),
      );
      const canMoveAny = [...allowed].every(({ name }) => call.may("write", name));
      let goesBack: boolean[] = [];
      const allow = (): void => {
        coordinator.allowCommit(request.groupId, request);
        const find = offsets.finder(request.groupId);
        goesBack = wanted.map(({ log, offset }) => offset < (find(log)?.offset ?? -1));
        // The commit gets its place in the log in this step. If a client commits without waiting,
        // its commits would otherwise pile up in front of its heartbeats.
        call.proceed();
      };
      let errorCodes: number[];
      try {
        await coordinator.open();
        const committing = offsets.commit(request.groupId, wanted, { canMoveAny, allow });
        const faults = await committing.catch(async (error: unknown) => {
          // An entry proves that this node leads. A refusal doesn't have one, but it makes the
          // member give up its partitions.
          if (error instanceof KafkaError) await coordinator.confirm(request.groupId);
          throw error;
        });
        errorCodes = faults.map((fault) => (fault === undefined ? codes.none : faultCodes[fault]));
      } catch (error) {
        errorCodes = new Array<number>(wanted.length).fill(codeOf(error));
      }
      // Kafka has no API for resets. Tools commit from outside the group, as some readers do too.
      for (const [at, isBack] of goesBack.entries()) {
        if (!isBack && request.generation >= 0) continue;
        const log = wanted[at]?.log ?? "";
        const what = { log: isBack ? log : topicOf(log), name: request.groupId };
        const errorCode = errorCodes[at] ?? codes.none;
        if (errorCode !== codes.unknownTopicOrPartition)
          call.noteChange?.(what, errorCode, !isBack);
      }
      const inTurn = errorCodes.values();
      const topics = request.topics.map((topic) => ({
        name: topic.name,
        partitions: topic.partitions.map(({ index }) => {
          const errorCode = allowed.has(topic) ? inTurn.next().value : undefined;
          return { index, errorCode: errorCode ?? codes.topicAuthorizationFailed };
        }),
      }));
      return { topics };
    },
  });
}

const asked = nullableList(byTopic(int32));
const fetched = list(
  byTopic(
    struct({
      index: int32,
      offset: int64,
      leaderEpoch: fixed(since(5, int32), -1),
      note: string,
      errorCode: int16,
    }),
  ),
);

/**
 * Versions 0 and 1 are the same here. 2 can ask for all offsets, and has an error for the group. 3
 * adds the throttle time. 4 adds nothing. 5 adds the leader epoch. 6 is flexible. 7 can wait for
 * transactions, which changes nothing here. 8 asks about several groups.
 */
export function offsetFetch(parts: GroupsParts): Api {
  return api({
    key: 9,
    name: "OffsetFetch",
    versions: [0, 8],
    flexibleFrom: 6,
    request: struct({
      groupId: until(7, string),
      topics: until(7, asked),
      groups: since(8, list(struct({ groupId: string, topics: asked }))),
      isStableOnly: fixed(since(7, boolean)),
    }),
    response: struct({
      throttleTimeMs: fixed(since(3, int32)),
      topics: until(7, fetched),
      errorCode: between([2, 7], int16),
      groups: since(8, list(struct({ groupId: string, topics: fetched, errorCode: int16 }))),
    }),
    async handle(request, call) {
      const wanted = call.version < 8 ? [request] : distinct(request.groups, (one) => one.groupId);
      const errorCode = await codeAfter(async () => {
        await parts.coordinator.open();
        await parts.offsets.confirm();
        await call.turn(wanted.reduce((sum, { topics }) => sum + lookupWork(topics), 0));
        parts.coordinator.checkOpen();
      });
      const groups = wanted.map(({ groupId, topics }) => {
        // Versions 0 and 1 have errors only for partitions.
        if (errorCode !== codes.none && call.version > 1) return { groupId, topics: [], errorCode };
        const places =
          topics ?? placesOf(errorCode === codes.none ? parts.offsets.of(groupId) : [], call);
        return { groupId, errorCode, topics: fetch(parts, call, { groupId, places, errorCode }) };
      });
      const partitions = groups.flatMap(({ topics }) => topics.flatMap((one) => one.partitions));
      await reserveFor(
        call,
        partitions.map(({ note }) => note.length),
      );
      return { topics: groups[0]?.topics ?? [], errorCode, groups };
    },
  });
}

function lookupWork(topics: ValueOf<typeof asked>): number {
  return (
    topics?.reduce((sum, { partitions }) => sum + 1 + partitions.length / 2, 0) ?? fullScanWork
  );
}

/** The partitions of those offsets that the caller may see. */
function placesOf(stored: readonly StoredOffset[], call: KafkaCall): ByTopic<number>[] {
  return stored
    .map(({ log }) => ({ log, name: topicOf(log) }))
    .filter(({ name }) => call.may("read", name))
    .map(({ log, name }) => ({ name, partitions: [Number(log.slice(name.length + 1))] }));
}

interface Lookup {
  readonly groupId: string;
  readonly places: readonly ByTopic<number>[];
  readonly errorCode: number;
}

/** An unknown group or partition has the offset -1 and no error, or clients would stop. */
function fetch({ offsets }: GroupsParts, call: KafkaCall, lookup: Lookup): ValueOf<typeof fetched> {
  const indexes = new Map<string, Set<number>>();
  for (const { name, partitions } of lookup.places) {
    const known = indexes.getOrInsert(name, new Set());
    for (const index of partitions) known.add(index);
  }
  const find = offsets.finder(lookup.groupId);
  return Array.from(indexes, ([name, known]) => {
    const errorCode = call.may("read", name) ? lookup.errorCode : codes.topicAuthorizationFailed;
    const partitions = Array.from(known, (index) => {
      const stored = errorCode === codes.none ? find(logOf(name, index)) : undefined;
      return { index, offset: stored?.offset ?? -1, note: stored?.note ?? "", errorCode };
    });
    return { name, partitions };
  });
}

/** There is only version 0. */
export function offsetDelete(parts: GroupsParts, topics: Pick<Topics, "logOf">): Api {
  const { coordinator, offsets } = parts;
  return api({
    key: 47,
    name: "OffsetDelete",
    versions: [0, 0],
    request: struct({ groupId: string, topics: list(byTopic(int32)) }),
    response: struct({ errorCode: int16, throttleTimeMs: fixed(int32), topics: outcomes }),
    async handle({ groupId, topics: wanted }, call) {
      try {
        await coordinator.open();
        coordinator.find(groupId);
        await offsets.confirm();
        await call.turn(fullScanWork);
        const group = coordinator.findFor(call, groupId);
        if (group === undefined && offsets.of(groupId).length === 0) {
          throw new KafkaError("groupIdNotFound");
        }
        if (group !== undefined && group.state !== "Empty" && group.protocolType !== "consumer") {
          throw new KafkaError("nonEmptyGroup");
        }
        const subscribed = group?.topics();
        const find = offsets.finder(groupId);
        const doomed = new Map<number, StoredOffset>();
        const judge = (name: string, index: number): number => {
          if (!call.may("write", name)) return codes.topicAuthorizationFailed;
          if (topics.logOf(name, index) === undefined) return codes.unknownTopicOrPartition;
          const stored = find(logOf(name, index));
          const isRead = subscribed?.has(name) === true || stored?.isClaimed === true;
          if (isRead) return codes.groupSubscribedToTopic;
          if (stored !== undefined) doomed.set(stored.cursor, stored);
          return codes.none;
        };
        const answers = wanted.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map((index) => ({ index, errorCode: judge(name, index) })),
        }));
        await offsets.delete([...doomed.values()]);
        for (const { log } of doomed.values())
          call.noteChange?.({ log, name: groupId }, codes.none);
        return { errorCode: codes.none, topics: answers };
      } catch (error) {
        call.noteChange?.({ name: groupId }, codeOf(error));
        return { errorCode: codeOf(error), topics: [] };
      }
    },
  });
}
