/**
 * The names of a cluster's objects, and the checksum that each one ends with.
 *
 * An object's key is the cluster's id, a slash, and its name. Numbers have leading zeros, so that a
 * listing is in their order.
 *
 *     segments/LOG/BASE-GENERATION-TERM-RANDOM   a sealed segment (segment-object.ts)
 *     journal/FIRST-LAST-TERM-RANDOM             these entries' frames; TERM is the last one's
 *     bases/INDEX-TERM/PART                      a backup of the cluster at that entry, without the
 *                                                bytes of the segments that have an object
 *     bases/INDEX-TERM/end                       JSON: `BaseEnd`. It's written after the parts
 *     markers/INDEX-TERM                         JSON: `Marker`. A leader has applied that entry
 *     probes/RANDOM                              shows a starting node that it has all permissions
 *
 * Each object ends with a u32, big-endian: the CRC-32 of its name and of all bytes before it.
 */
import { crc32 } from "node:zlib";

import type { Random } from "../../common/random.ts";
import { finish } from "../../common/work-budget.ts";
import type { Steps } from "../../common/work-budget.ts";
import { digits } from "../checkpoint/rows.ts";
import { segmentId } from "../commit-log/segment.ts";
import type { SegmentId } from "../commit-log/segment.ts";
import { DamageError } from "../damage.ts";

export const checksumBytes = 4;
const stepBytes = 256 * 1024;

/** Identifies a base. The term is that of the leader that wrote it. */
export interface BaseId {
  readonly index: number;
  readonly term: number;
}

export interface BaseEnd {
  readonly partCount: number;
  /**
   * The cluster's time when the base was taken. After a wrong clock, entries in it may be stamped
   * later.
   */
  readonly atMs: number;
}

export interface Marker {
  /** The former clusters whose objects the cluster still needs. */
  readonly sources: readonly string[];
}

/** The entries in an object of the journal. */
export interface JournalRange {
  readonly first: number;
  readonly last: number;
  readonly term: number;
}

function unique(random: Random): string {
  return random.uuid().slice(-12);
}

export function segmentObjectName(id: SegmentId, term: number, random: Random): string {
  const { log, baseOffset, generation = 0 } = id;
  const folder = `segments/${digits(log)}`;
  return `${folder}/${digits(baseOffset, 20)}-${generation}-${term}-${unique(random)}`;
}

/** @returns undefined for any other name. */
export function segmentOfObject(name: string): SegmentId | undefined {
  const [, log, base, generation] = /^segments\/(\d{10})\/(\d{20})-(\d+)-\d+-\w+$/.exec(name) ?? [];
  return log === undefined ? undefined : segmentId(Number(log), Number(base), Number(generation));
}

/** The names of all objects of the journal that start at this entry or later come after this. */
export function journalFrom(index: number): string {
  return `journal/${digits(index, 20)}`;
}

export function journalName({ first, last, term }: JournalRange, random: Random): string {
  return `${journalFrom(first)}-${digits(last, 20)}-${term}-${unique(random)}`;
}

/** @returns undefined for any other name. */
export function journalRangeOf(name: string): JournalRange | undefined {
  const [, first, last, term] = /^journal\/(\d{20})-(\d{20})-(\d+)-\w+$/.exec(name) ?? [];
  if (first === undefined) return undefined;
  return { first: Number(first), last: Number(last), term: Number(term) };
}

/** @param part Counts from 0. */
export function baseName({ index, term }: BaseId, part: number | "end"): string {
  return `bases/${digits(index, 20)}-${term}/${part === "end" ? part : digits(part)}`;
}

/** @returns undefined for any other name. */
export function basePartOf(name: string): (BaseId & { readonly part: number | "end" }) | undefined {
  const [, index, term, part] = /^bases\/(\d{20})-(\d+)\/(\d{10}|end)$/.exec(name) ?? [];
  if (part === undefined) return undefined;
  return { index: Number(index), term: Number(term), part: part === "end" ? part : Number(part) };
}

export function markerName({ index, term }: BaseId): string {
  return `markers/${digits(index, 20)}-${term}`;
}

/** The entry that a marker names. @returns undefined for any other name. */
export function entryOfMarker(name: string): BaseId | undefined {
  const [, index, term] = /^markers\/(\d{20})-(\d+)_\w+$/.exec(name) ?? [];
  return index === undefined ? undefined : { index: Number(index), term: Number(term) };
}

export function probeName(random: Random): string {
  return `probes/${unique(random)}`;
}

/** The checksum of an object while its bytes go by. */
export class ObjectChecksum {
  #value: number;

  constructor(name: string) {
    this.#value = crc32(name);
  }

  add(bytes: Buffer): void {
    // zlib takes an empty buffer without memory as a request to start again.
    if (bytes.length > 0) this.#value = crc32(bytes, this.#value);
  }

  /** What the object has to end with. */
  end(): Buffer {
    const end = Buffer.alloc(checksumBytes);
    end.writeUInt32BE(this.#value);
    return end;
  }
}

/** The buffers of a whole object with these contents. */
export function withChecksum(name: string, contents: readonly Buffer[]): Buffer[] {
  return finish(withChecksumInSteps(name, contents));
}

export function* withChecksumInSteps(name: string, contents: readonly Buffer[]): Steps<Buffer[]> {
  const checksum = new ObjectChecksum(name);
  for (const bytes of contents) {
    for (let at = 0; at < bytes.length; at += stepBytes) {
      const step = bytes.subarray(at, at + stepBytes);
      yield step.length / 8192;
      checksum.add(step);
    }
  }
  return [...contents, checksum.end()];
}

/** The contents of a whole object. @throws DamageError */
export function contentsOf(name: string, object: Buffer): Buffer {
  const contents = object.subarray(0, -checksumBytes);
  if (withChecksum(name, [contents])[1]?.equals(object.subarray(-checksumBytes)) === true) {
    return contents;
  }
  throw wrongChecksum(name);
}

export function wrongChecksum(name: string): DamageError {
  return new DamageError(name, 0, "the object's checksum is wrong");
}
