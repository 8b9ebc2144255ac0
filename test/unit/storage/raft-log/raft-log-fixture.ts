/**
 * Helpers that append to a Raft log and read it back, and a model of the log's contents.
 */
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { controlFrame, frameBody, frameKinds, readHeader } from "../../../../src/storage/frame.ts";
import type { FrameKind } from "../../../../src/storage/frame.ts";
import type { StoredHardState } from "../../../../src/storage/raft-log/raft-log-recovery.ts";
import { RaftLogStore } from "../../../../src/storage/raft-log/raft-log.ts";
import type {
  OpenedRaftLog,
  RaftLogAppend,
  RaftLogOptions,
} from "../../../../src/storage/raft-log/raft-log.ts";
import { manualClock, randomFrom } from "../simulated.ts";
import type { ManualClock } from "../simulated.ts";

export const smallFiles: RaftLogOptions = {
  directory: "raft",
  fileBytes: 8192,
  spareCount: 1,
  groupBytesMax: 2048,
  fullRetryMs: 500,
  mustExist: false,
  reachesFile: 0,
  dropsCovered: false,
};

let opening = 0;

export interface OpenLog extends OpenedRaftLog {
  readonly failures: Error[];
  readonly clock: ManualClock;
}

/** @param seed Decides the salts of the log's files. By default, each log gets a different seed. */
export async function openLog(
  disk: Disk,
  options: Partial<RaftLogOptions> = {},
  seed = (opening += 1),
): Promise<OpenLog> {
  const failures: Error[] = [];
  const clock = manualClock();
  const random = randomFrom(seed);
  const ports = { disk, clock, random };
  const opened = await RaftLogStore.open(ports, { ...smallFiles, ...options }, (error) => {
    failures.push(error);
  });
  return { ...opened, failures, clock };
}

/** A records entry that contains a text. */
export function entry(index: number, term: number, text = `entry ${String(index)}`) {
  return { index, term, frame: frameWith(frameKinds.records, index, term, text) };
}

export function configurationEntry(index: number, term: number, text: string) {
  return { index, term, frame: frameWith(frameKinds.configuration, index, term, text) };
}

function frameWith(kind: FrameKind, key: number, term: number, text: string): Buffer {
  return controlFrame(kind, { key, term }, Buffer.from(text));
}

/** Entries from one index to another, all of the same term. */
export function entries(from: number, to: number, term: number) {
  return Array.from({ length: to - from + 1 }, (_, at) => entry(from + at, term));
}

/** Resolves when everything is durable, and never after a failure. */
export async function append(log: RaftLogStore, what: RaftLogAppend): Promise<void> {
  await new Promise<void>((resolve) => {
    log.append(what, resolve);
  });
}

/** `index/term text` of each entry in the log. */
export async function contents(log: RaftLogStore): Promise<string[]> {
  const held: string[] = [];
  for (let index = log.locations.firstIndex; index <= log.locations.lastIndex;) {
    const frames = await log.read(index, 4096);
    if (frames.length === 0) throw new Error(`entry ${String(index)} can't be read`);
    for (const frame of frames) {
      held.push(textOf(frame));
      index += 1;
    }
  }
  return held;
}

export function textOf(frame: Buffer): string {
  const header = readHeader(frame, 0);
  if (header === undefined) return "damaged";
  const body = frameBody(frame, 0, header).toString();
  return `${String(header.key)}/${String(header.term)} ${body}`;
}

/** The state that a log has after a series of appends. */
export class JournalModel {
  hardState: StoredHardState = { term: 0, vote: "" };
  entries: string[] = [];
  #firstIndex = 1;

  /** The changes that an append makes, in the order in which they become durable. */
  static steps(what: RaftLogAppend): ((model: JournalModel) => void)[] {
    const { hardState, truncateFrom, frames } = what;
    const steps: ((model: JournalModel) => void)[] = [];
    if (hardState !== undefined) {
      steps.push((model) => {
        model.hardState = hardState;
      });
    }
    if (truncateFrom !== undefined) {
      steps.push((model) => {
        model.entries.length = Math.max(0, truncateFrom - model.#firstIndex);
      });
    }
    for (const { index, frame } of frames) {
      const text = textOf(frame);
      steps.push((model) => {
        if (model.entries.length === 0) model.#firstIndex = index;
        model.entries.length = index - model.#firstIndex;
        model.entries.push(text);
      });
    }
    return steps;
  }

  get firstIndex(): number {
    return this.#firstIndex;
  }

  get lastIndex(): number {
    return this.#firstIndex + this.entries.length - 1;
  }

  /** The hard state and the entries from an index on, as one text to compare. */
  textFrom(index: number): string {
    const { term, vote } = this.hardState;
    const held = this.entries.slice(Math.max(0, index - this.#firstIndex));
    return [`${String(term)} for ${vote}`, ...held].join("\n");
  }
}
