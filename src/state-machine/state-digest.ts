/**
 * The checksums by which members compare their state: one for each table, and one for each log's
 * settings, start and end (ADR-0056).
 *
 * Invariant: they depend only on the entries that were applied. The order of rows and fields must
 * not count, nor how a node stores its segments, nor which release has written a row.
 *
 * Members compare only if their releases have the same newest disk format. So any change of these
 * checksums requires a new format.
 */
import { crc32 } from "node:zlib";

import type { Checksums } from "../common/api/comparison.ts";
import type { Steps } from "../common/work-budget.ts";
import { formatOf } from "../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import { rowCodecs } from "../storage/checkpoint/rows.ts";
import type { Rows } from "../storage/checkpoint/rows.ts";

export interface StateDigest {
  /** One checksum per table. The item `logs` covers all logs together. */
  readonly tables: Checksums;
  /** One checksum per log, by log number. */
  readonly logs: Checksums;
}

/** A row of this many characters is one unit of `WorkBudget`. */
const charactersPerWork = 200;

export function* digestOf(state: Checkpoint): Steps<StateDigest> {
  const tables: Record<string, number> = {};
  for (const [name] of rowCodecs) tables[name] = yield* sumOf(state[name]);
  tables["counters"] = yield* sumOf([countersOf(state)]);
  tables["bucket"] = yield* sumOf([state.bucket]);
  const logs: Record<string, number> = {};
  const { defaultRetention, logs: named = [] } = state.named ?? {};
  for (const one of [{ row: { log: 0, ...defaultRetention }, state }, ...named]) {
    logs[one.row.log] = yield* sumOf([[one.row, one.state.startOffset, one.state.endOffset]]);
  }
  tables["logs"] = Object.values(logs).reduce((sum, one) => (sum + one) >>> 0);
  return { tables, logs };
}

/** The fields for which `digestOf` computes separate checksums. */
type Summed = keyof Rows | "bucket" | "startOffset" | "endOffset";
/** The fields that need no comparison, because Raft keeps them consistent. */
type OfRaft = "appliedIndex" | "appliedTerm" | "configurationIndex" | "configuration" | "clusterId";
/**
 * The fields that aren't compared here. The scrub compares the segments. The other fields exist
 * only on some members, and don't affect how entries are applied.
 */
type Uncompared = "segments" | "raftFile" | "formerClusterId" | "restored";

/**
 * Returns the remaining fields to compare. A new field of the state causes a compile error until
 * it's added here, or to one of the types above.
 */
function countersOf(
  state: Checkpoint,
): Record<Exclude<keyof Checkpoint, Summed | OfRaft | Uncompared>, unknown> {
  const { timestampMs, segmentBytes, named, floors, wipes } = state;
  return {
    timestampMs,
    segmentBytes,
    wipes,
    format: formatOf(state),
    named: named && { ...named, logs: undefined, defaultRetention: undefined },
    // A member of release 0.3.0 drops the generation that a restore by 0.4.0 has set.
    floors: floors && { ...floors, generation: undefined },
  };
}

function* sumOf(rows: readonly unknown[]): Steps<number> {
  let sum = 0;
  for (const row of rows) {
    const text = textOf(row);
    sum = (sum + crc32(text)) >>> 0;
    yield text.length / charactersPerWork;
  }
  return sum;
}

/**
 * Serializes a value so that the result is the same after a round trip through a JSON checkpoint.
 */
function textOf(value: unknown): string {
  // Nobody parses this text, and escaping would be most of the work for idempotency keys.
  if (typeof value === "string") return `"${value}"`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`;
  let text = "{";
  for (const name of Object.keys(value).sort()) {
    const field: unknown = Reflect.get(value, name);
    if (field !== undefined) text += `${name}:${textOf(field)},`;
  }
  return `${text}}`;
}
