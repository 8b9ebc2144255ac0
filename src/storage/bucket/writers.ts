/**
 * Identifies which fork of a cluster's history wrote an object (ADR-0060). A copy of a data
 * directory has the cluster's id, and goes through the same terms and indexes as its original. So
 * each leader draws an id for its term, commits it, and ends the names of its segments, journal and
 * markers with a writer mark:
 *
 *     _WRITER_INDEX   WRITER is 6 hex digits that depend on the cluster's id, and 10 random ones
 *                     INDEX is an entry that the leader had applied
 *
 * Before the mark, an object of the journal names what its first entry follows:
 *
 *     tTERMwWRITERwWRITER   the term of the entry before it, and up to two last writers by then
 */
import { crc32 } from "node:zlib";

import type { Random } from "../../common/random.ts";
import type { Checkpoint, WriterRow } from "../checkpoint/checkpoint.ts";

export interface WriterMark {
  readonly writer: string;
  readonly index: number;
}

/**
 * - `own`: this history wrote the object.
 * - `inherited`: a restore or a recovery has copied it from a former cluster.
 * - `foreign`: another history with the same cluster id wrote it.
 * - `unknown`: it's older than the writers that this history remembers, or has no mark.
 */
export type Origin = "own" | "inherited" | "foreign" | "unknown";

export interface History {
  readonly clusterId: string;
  /** Oldest first. */
  readonly writers: readonly WriterRow[];
}

function prefixOf(clusterId: string): string {
  return crc32(clusterId).toString(16).padStart(8, "0").slice(2);
}

/** The id of a leader for one term. */
export function newWriterId(clusterId: string, random: Random): string {
  return prefixOf(clusterId) + random.uuid().slice(-10);
}

/** Release 0.4.0 takes the mark for a piece of the name's random part. */
export function withMark(name: string, { writer, index }: WriterMark): string {
  return `${name}_${writer}_${index}`;
}

/** @returns undefined for a name without a mark. */
export function markOf(name: string): WriterMark | undefined {
  const [, writer, index] = /_([0-9a-f]{16})_(\d+)$/.exec(name) ?? [];
  return writer === undefined ? undefined : { writer, index: Number(index) };
}

/** What an object of the journal follows. The term 0 and an empty list mean that it's unknown. */
export interface Parent {
  readonly term: number;
  readonly writers: readonly string[];
}

/** Call it before `withMark`. */
export function withParent(name: string, { term, writers }: Parent): string {
  return [`${name}t${term}`, ...writers].join("w");
}

/** Release 0.4.0 names no parent. */
export function parentOf(name: string): Parent {
  const [, term = "0", ids = ""] = /-[0-9a-f]+t(\d+)((?:w[0-9a-f]{16})*)/.exec(name) ?? [];
  return { term: Number(term), writers: ids.split("w").slice(1) };
}

/** Judges a segment or an object of the journal. A later leader's objects look foreign. */
export function originOf(name: string, history: History): Origin {
  return originOfMark(markOf(name), history);
}

export function historyOf({ clusterId, bucket }: Checkpoint): History {
  return { clusterId, writers: bucket?.notes?.writers ?? [] };
}

/** The name of a base has no mark, but from format 5 on, its state ends with its writer. */
export function markOfBase(base: Checkpoint): WriterMark | undefined {
  const writer = historyOf(base).writers.at(-1)?.id;
  return writer === undefined ? undefined : { writer, index: base.appliedIndex };
}

export function originOfMark(
  mark: WriterMark | undefined,
  { clusterId, writers }: History,
): Origin {
  if (mark === undefined) return "unknown";
  if (!mark.writer.startsWith(prefixOf(clusterId))) return "inherited";
  const at = writers.findLastIndex(({ id }) => id === mark.writer);
  // A copy of a running node knows that writer too, but not its later entries.
  if (at >= 0) return mark.index <= (writers[at + 1]?.index ?? Infinity) ? "own" : "foreign";
  return mark.index <= (writers[0]?.index ?? Infinity) ? "unknown" : "foreign";
}
