/**
 * ListOffsets: the start of a partition, its end, its first record from a time on, or the record
 * with the highest time.
 *
 * The leader confirms its lead first. With an outdated end, clients would skip or repeat records.
 *
 * Version 0 answers with a list of offsets, and version 1 with one offset and its time. Version 2
 * adds the isolation level, 4 the leader epoch, and 7 the highest time. Version 6 is flexible.
 * Versions 3 and 5 only change how clients handle throttling and errors.
 */
import { unlessAborted } from "../../common/abort.ts";
import type { Lane } from "../../common/work-budget.ts";
import { isEvicted } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import { api } from "../api.ts";
import type { Api, KafkaCall } from "../api.ts";
import { codes, failureOf, KafkaError } from "../wire/codes.ts";
import {
  fixed,
  int8,
  int16,
  int32,
  int64,
  list,
  since,
  string,
  struct,
  until,
} from "../wire/types.ts";
import type { ValueOf } from "../wire/types.ts";
import { logOf, onLeader } from "./partitions.ts";
import type { RecordParts } from "./partitions.ts";
import { TimeIndex } from "./time-index.ts";
import type { TimedOffset } from "./time-index.ts";

const wanted = struct({
  index: int32,
  leaderEpoch: fixed(since(4, int32)),
  timeMs: int64,
  countMax: fixed(until(0, int32), 1),
});

const request = struct({
  replicaId: fixed(int32),
  isolation: fixed(since(2, int8)),
  topics: list(struct({ name: string, partitions: list(wanted) })),
});

const result = struct({
  index: int32,
  errorCode: int16,
  offsets: until(0, list(int64)),
  timeMs: since(1, int64),
  offset: since(1, int64),
  leaderEpoch: fixed(since(4, int32), -1),
});

const response = struct({
  throttleTimeMs: fixed(since(2, int32)),
  topics: list(struct({ name: string, partitions: list(result) })),
});

/** The times that stand for the two ends, and for the highest time. */
const [latest, earliest, highest] = [-1, -2, -3];
const none: TimedOffset = { offset: -1, timeMs: -1 };
/** How long a request may search. Most clients wait 30 seconds for an answer. */
const searchMs = 20_000;

export function listOffsetsApi(parts: RecordParts): Api {
  const offsets = new Offsets(parts);
  return api({
    key: 2,
    name: "ListOffsets",
    versions: [0, 7],
    flexibleFrom: 6,
    request,
    response,
    handle: async (asked, call) => offsets.list(asked, call),
  });
}

function resultOf(index: number, errorCode: number, found: TimedOffset): ValueOf<typeof result> {
  return { index, errorCode, offsets: found.offset < 0 ? [] : [found.offset], ...found };
}

function noneIfDamaged(error: unknown): undefined {
  if (error instanceof DamageError) return undefined;
  throw error;
}

class Offsets {
  readonly #parts: RecordParts;
  readonly #lane: Lane;
  /** By the number of their log. */
  readonly #indexes = new Map<number, TimeIndex>();

  constructor(parts: RecordParts) {
    this.#parts = parts;
    this.#lane = parts.budget.lane("kafka-fetch");
  }

  async list(asked: ValueOf<typeof request>, call: KafkaCall): Promise<ValueOf<typeof response>> {
    const searching = new AbortController();
    // Every client asks again after this error.
    const giveUp = (): void => searching.abort(new KafkaError("leaderNotAvailable"));
    const timer = this.#parts.clock.setTimer(searchMs, giveUp);
    call.signal.addEventListener("abort", giveUp);
    if (call.signal.aborted) giveUp();
    try {
      return await this.#list(asked, call, searching.signal);
    } finally {
      timer.cancel();
      call.signal.removeEventListener("abort", giveUp);
    }
  }

  /** @param signal Aborts when the request may no longer search. */
  async #list(
    asked: ValueOf<typeof request>,
    call: KafkaCall,
    signal: AbortSignal,
  ): Promise<ValueOf<typeof response>> {
    const { services } = this.#parts;
    const checkLeader = await onLeader(this.#parts, async () => services.logs.confirmLead());
    const topics = [];
    for (const { name, partitions } of asked.topics) {
      const results: ValueOf<typeof result>[] = [];
      topics.push({ name, partitions: results });
      for (const { index, timeMs } of partitions) {
        await this.#lane.take(2);
        try {
          checkLeader();
          const log = logOf(this.#parts, call, "read", { topic: name, index });
          results.push(resultOf(index, codes.none, await this.#find(log, timeMs, signal)));
        } catch (error) {
          results.push(resultOf(index, failureOf(error, "partition").errorCode, none));
        }
      }
    }
    return { topics };
  }

  async #find(log: number, timeMs: number, signal: AbortSignal): Promise<TimedOffset> {
    const { startOffset, endOffset } = this.#parts.services.logs.records(log).bounds();
    if (timeMs === latest) return { ...none, offset: endOffset };
    if (timeMs === earliest) return { ...none, offset: startOffset };
    if (timeMs < highest) throw new KafkaError("unsupportedVersion");
    signal.throwIfAborted();
    const search = this.#indexOf(log).find(timeMs === highest ? "highest" : timeMs, signal);
    return (await unlessAborted(search, signal)) ?? none;
  }

  #indexOf(log: number): TimeIndex {
    const { services, stopping } = this.#parts;
    const { logs, topics, replica } = services;
    const known = this.#indexes.get(log);
    if (known !== undefined) return known;
    for (const other of this.#indexes.keys()) {
      if (topics.partitionOf(other) === undefined) this.#indexes.delete(other);
    }
    const index = new TimeIndex({
      records: logs.records(log),
      sealed: async () => replica.times.of(log),
      evicted: () => ({
        refs: (replica.logs.has(log) ? replica.logs.sealedFrom(log, 0) : []).filter(isEvicted),
        // The search then reads the segment, and that read reports what is wrong.
        marksAt: async (offset) =>
          replica.logs.has(log)
            ? replica.logs.at(log).evicted.timeMarksAt(offset).catch(noneIfDamaged)
            : undefined,
      }),
      generation: () =>
        (replica.logs.has(log) ? replica.logs.sealedFrom(log, 0) : []).reduce(
          (newest, { generation = 0 }) => Math.max(newest, generation),
          0,
        ),
      lane: this.#lane,
      stopping,
    });
    this.#indexes.set(log, index);
    return index;
  }
}
