/** Frames of commands, as a replica makes them, and a helper that gets their results. */
import { encodeCommand } from "../../../src/state-machine/command.ts";
import type { CursorChange } from "../../../src/state-machine/cursors/table.ts";
import type { LogChanges } from "../../../src/state-machine/log-table.ts";
import type { Applied, AppliedPart } from "../../../src/state-machine/state-machine.ts";
import { frameKinds } from "../../../src/storage/frame.ts";

export function encodeCursorChanges(changes: readonly CursorChange[], timestampMs: number): Buffer {
  return encodeCommand(frameKinds.cursors, changes, timestampMs);
}

export function encodeLogChanges(changes: LogChanges, timestampMs: number): Buffer {
  return encodeCommand(frameKinds.logs, changes, timestampMs);
}

export function encodeFormat(format: number, timestampMs: number): Buffer {
  return encodeCommand(frameKinds.format, { format }, timestampMs);
}

export function encodeTrim(startOffset: number, timestampMs: number): Buffer {
  return encodeCommand(frameKinds.trim, { startOffset }, timestampMs);
}

/** The result for the first log of an entry. An entry without appends has added nothing. */
export function firstPart({ parts = [] }: Applied): Omit<AppliedPart, "log" | "isGone"> {
  const { offset = 0, timestampMs = 0, dropped = [] } = parts[0] ?? {};
  return { offset, timestampMs, dropped };
}
