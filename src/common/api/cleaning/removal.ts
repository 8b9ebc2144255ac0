/**
 * The API types for removing records from inside a log: by compaction, or by the erasure of a key.
 * Browsers load this file.
 */

/** Marks a stub, which stands for a removed record. Stubs are made for readers, never stored. */
export const removedHeader = "proglog-removed";
/** Marks the tombstone of an erasure. */
export const erasedHeader = "proglog-erased";

/** The values of settings that a log hasn't been given. */
export const removalDefaults = { compactAfterMs: 0, tombstoneMs: 24 * 60 * 60 * 1000 } as const;

/** How long a node may hold a call that waits for a compaction or an erasure. */
export const removalWaitMsMax = 30_000;

interface Marked {
  readonly key?: unknown;
  readonly value: { readonly length: number };
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** The headers count only on a record without a value, so that copied headers hide nothing. */
function isMarked({ value, headers }: Marked, name: string): boolean {
  return value.length === 0 && headers?.[name] !== undefined;
}

/** True if the record only stands for one that was removed. */
export function isStub(record: Marked): boolean {
  return isMarked(record, removedHeader) && record.key === undefined;
}

/** True for the tombstone of an erasure, and for a writer's copy of one. Neither has any data. */
export function isErasure(record: Marked): boolean {
  return isMarked(record, erasedHeader);
}

/** The parts of a record that tell an erasure's tombstone from a copy. */
export interface TombstoneForm extends Pick<Marked, "headers"> {
  readonly isNull?: true | undefined;
  readonly producedAtMs?: unknown;
  readonly headerList?: unknown;
}

/**
 * True if the record's key was erased in this log. Only an erasure stores this exact form: a null
 * value, one header, and no time of a producer (ADR-0052).
 */
export function erasesKey({ isNull, producedAtMs, headerList, headers }: TombstoneForm): boolean {
  if (isNull !== true || producedAtMs !== undefined || headerList !== undefined) return false;
  return headers?.[erasedHeader] === "true" && Object.keys(headers).length === 1;
}

/** With `logId`, the call fails with `unknown-log` if another log has the name now. */
interface InLog {
  readonly log: string;
  readonly logId?: number | undefined;
}

/** Asks for a pass of compaction. The caller repeats the call until the answer has `isDone`. */
export interface CompactRequest extends InLog {
  /** The `offset` of the first answer. */
  readonly offset?: number | undefined;
  readonly waitMs?: number | undefined;
}

/** The progress of a compaction. */
export interface Compaction {
  /** It covers the records below this offset. */
  readonly offset: number;
  readonly isDone: boolean;
  /** From 0 to 1. It can fall after an election. */
  readonly progress: number;
  /** The log's size now. */
  readonly bytes: number;
}

export interface EraseRequest extends InLog {
  /** Bytes are for a key that isn't text, which only Kafka's producers write. */
  readonly key: string | Uint8Array;
}

/** Erases every key that starts with `keyPrefix`. */
export interface ErasePrefixRequest extends InLog {
  readonly keyPrefix: string;
}

/** Why an empty prefix is refused. */
export const emptyPrefixText =
  "keyPrefix can't be empty, because that would erase every key. To empty the log, use trim.";

/**
 * - `pending`: the key's records can still be read, or some member still has a copy.
 * - `values-removed`: no member has the records any more. The tombstone still has the key.
 * - `done`: no member has the key either.
 */
export const erasureStates = ["pending", "values-removed", "done"] as const;

/** The erasure of a key. It never includes the key itself. */
export interface Erasure {
  /** The offset of its tombstone, which identifies the erasure. */
  readonly offset: number;
  readonly state: (typeof erasureStates)[number];
  /** When it was requested (RFC 3339). */
  readonly startedAt: string;
  /** What must happen before it reaches its next state, in readable form. Empty once it is done. */
  readonly waitsFor: readonly string[];
  /**
   * Up to 10 cursors that haven't reached its tombstone, or whose consumers have skipped it. Only
   * `erasures()` reports this.
   */
  readonly unseenBy?: readonly string[];
  /** Copies that may remain even when it's done, in readable form. Missing if none are known. */
  readonly remains?: readonly string[];
}

/** The answer to the erasure of a key. */
export interface StartedErasure extends Erasure {
  /** 1 if the key had records, and 0 if not. Missing if the leader couldn't tell at once. */
  readonly keys?: number;
}

/** The answer to the erasure of a prefix. */
export interface PrefixErasure {
  /** How many keys with the prefix are being erased, including those of an earlier call. */
  readonly keys: number;
  /** Each key has its own erasure, and this is the last one. Missing if there are no keys. */
  readonly erasure?: Erasure;
  /** As in `Erasure`. */
  readonly remains?: readonly string[];
}

export interface ErasuresRequest extends InLog {
  /** The lowest offset to list. */
  readonly from?: number | undefined;
  readonly limit?: number | undefined;
  /** How long to wait for a change of the first erasure's state. */
  readonly waitMs?: number | undefined;
  /** True if nobody waits for the erasures, so the leader needn't hurry. */
  readonly isPassive?: boolean | undefined;
}

/** Erasures by offset. `next` is `from` for the next page, or null on the last one. */
export interface ErasuresPage {
  readonly erasures: readonly Erasure[];
  readonly next: number | null;
}

/** How far a member has cleared its disk of removed records (replica/cleaning/disk-wiper.ts). */
export interface WipeState {
  readonly id: string;
  /** Its disk has nothing that was removed before the entry with this index. */
  readonly index: number;
  /** What keeps a later wipe from ending. With `damaged`, even this one doesn't count. */
  readonly obstacle?: string | undefined;
}
